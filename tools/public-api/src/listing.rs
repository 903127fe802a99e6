//! Turns rustdoc JSON into lines. `public-api` renders them; a change that breaks a program must remove one.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use public_api::{PublicApi, PublicItem};
use rustdoc_types::{Attribute, Crate, Id, Item, ItemEnum, StructKind, VariantKind};

use crate::names::{Names, first_path};
use crate::{Result, files};

/// These follow the schemas, and `make check-changes` guards them.
const GENERATED: [&str; 2] = ["generated::services::", "generated::types::"];

/// Traits that programs cannot name or hardly depend on.
const IGNORED_TRAITS: [&str; 7] =
    ["Freeze", "RefUnwindSafe", "StructuralPartialEq", "TrivialClone", "Unpin", "UnsafeUnpin", "UnwindSafe"];

/// The lines of each crate in `folder`. Types keep the names that they have in `released`.
pub fn of_folder(folder: &Path, released: &BTreeSet<String>) -> Result<BTreeMap<String, BTreeSet<String>>> {
    let declarations = released.iter().filter(|line| !line.starts_with("alias ") && !line.starts_with("impl"));
    let released_names = declarations.map(|line| first_path(line)).collect();
    let mut names = Names::default();
    let mut crates = Vec::new();
    for file in files::with_extension(folder, "json")? {
        let (json, api) = load(&file).map_err(|error| {
            format!("{}: {error}; after a compiler upgrade, update tools/public-api/Cargo.toml", file.display())
        })?;
        let mut aliases = BTreeSet::new();
        for (id, paths) in type_paths(&json, &api) {
            let name = names.add(&paths, json.paths.get(&id).map(|item| item.path.join("::")), &released_names);
            aliases.extend(paths.iter().filter(|path| *path != name).map(|path| format!("alias {path} = {name}")));
        }
        let lines: Vec<String> = api.items().filter_map(|item| line(&json, item)).collect();
        crates.push((file.file_stem().unwrap_or_default().to_string_lossy().into_owned(), aliases, lines));
    }

    let mut listing = BTreeMap::new();
    for (name, mut all, lines) in crates {
        all.extend(lines.iter().map(|line| names.apply(line)));
        all.retain(|line| !GENERATED.iter().any(|module| line.contains(module)));
        listing.insert(name, all);
    }
    Ok(listing)
}

fn load(file: &Path) -> Result<(Crate, PublicApi)> {
    let json = serde_json::from_slice(&std::fs::read(file)?)?;
    Ok((json, public_api::Builder::from_rustdoc_json(file).omit_blanket_impls(true).sorted(false).build()?))
}

/// The public paths of each type and trait.
fn type_paths(json: &Crate, api: &PublicApi) -> BTreeMap<Id, Vec<String>> {
    let mut paths: BTreeMap<Id, Vec<String>> = BTreeMap::new();
    for item in api.items() {
        if let Some(ItemEnum::Struct(_) | ItemEnum::Enum(_) | ItemEnum::Trait(_) | ItemEnum::TypeAlias(_)) =
            json.index.get(&item.id()).map(|item| &item.inner)
        {
            paths.entry(item.id()).or_default().push(first_path(&item.to_string()).to_owned());
        }
    }
    paths
}

fn line(json: &Crate, rendered: &PublicItem) -> Option<String> {
    let line = rendered.to_string();
    let Some(item) = json.index.get(&rendered.id()) else { return Some(line) };
    let parent = rendered.parent_id().and_then(|id| json.index.get(&id));
    match (&item.inner, parent.map(|parent| &parent.inner)) {
        // The trait determines these signatures.
        (ItemEnum::Function(_), Some(ItemEnum::Impl(block))) if block.trait_.is_some() => None,
        (ItemEnum::Impl(block), _) => match &block.trait_ {
            Some(name) if block.is_negative || IGNORED_TRAITS.contains(&name.path.as_str()) => None,
            None if !line.contains(": ") => None,
            _ => Some(line),
        },
        // An item of another crate, whose own listing has the signature.
        (ItemEnum::Use(import), _) if !import.is_glob => Some(format!("{line} = {}", import.source)),
        _ => match fixed_members(json, item) {
            Some(members) => Some(format!("{line} {{ {} }}", members.join(", "))),
            None => Some(line),
        },
    }
}

/// The members that a program has to name, in a literal, a `match` or an `impl`. One more would break it.
fn fixed_members<'a>(json: &'a Crate, item: &Item) -> Option<Vec<&'a str>> {
    if item.attrs.contains(&Attribute::NonExhaustive) {
        return None;
    }
    let ids = match &item.inner {
        ItemEnum::Struct(definition) => match &definition.kind {
            StructKind::Plain { fields, has_stripped_fields: false } => fields.as_slice(),
            StructKind::Unit => &[],
            _ => return None,
        },
        ItemEnum::Variant(variant) => match &variant.kind {
            VariantKind::Struct { fields, .. } => fields,
            _ => return None,
        },
        ItemEnum::Enum(definition) => &definition.variants,
        ItemEnum::Trait(definition) => &definition.items,
        _ => return None,
    };
    let members = ids.iter().filter_map(|id| json.index.get(id));
    let required = members.filter(|member| !matches!(&member.inner, ItemEnum::Function(method) if method.has_body));
    let mut names: Vec<&str> = required.filter_map(|member| member.name.as_deref()).collect();
    names.sort_unstable();
    Some(names)
}
