//! Lists the resources for `pulumi import`. In a converted project, those are the ones that its program declares.

use std::collections::{BTreeSet, HashMap, HashSet};
use std::path::Path;

use super::manifest::{Entry, FILE, Manifest};
use super::own_stacks::OwnStacks;
use super::program::{Builder, Program};
use super::report::{count, examples};
use super::{Discovery, Request, guard, require_owners, search_for};
use crate::adopt::{self, Import, Imports};
use crate::commands;
use crate::diagnostic::{Diagnostic, Diagnostics, error, warning};
use crate::load::{self, declared};
use crate::withheld::{self, Values, Withheld};

/// Fails if a converted program has lost its manifest, because only that has the id behind each of its names.
fn manifest() -> Result<Option<Manifest>, Diagnostic> {
    let manifest = load::text_in_project(FILE).map(|text| Manifest::parse(&text)).transpose()?;
    if manifest.is_none()
        && load::project_directory().is_some_and(|it| declared::any(&it, |name| guard::number(name).is_some()))
    {
        let message = format!("the program has an import guard, but {FILE}, which lists its resources, is missing");
        let help = "restore the file beside Pulumi.yaml, or overwrite the program with `pulumi convert --from \
                    cloudformation --language LANGUAGE --out . -- --force --discover` and its filters";
        return Err(error(None, message, help));
    }
    Ok(manifest)
}

/// `target` is the stack that the import adds to. Without it, the selected stack is assumed.
pub(crate) async fn imports(request: &Request, target: Option<&str>, diagnostics: &mut Diagnostics) -> Option<Imports> {
    let manifest = diagnostics.check(manifest())?;
    let own = load::project_directory().map(|it| OwnStacks::read(&it, manifest.as_ref(), target, diagnostics));
    let region = request.region.clone().or_else(|| Some(manifest.as_ref()?.region.clone()));
    let request = Request { region, ..request.clone() };

    let searched = search_for(own.unwrap_or_default(), &request, Path::new("."), diagnostics).await;
    let mut discovery = diagnostics.check(searched)?;
    diagnostics.check(require_owners(&discovery))?;
    if let Some(cause) = &discovery.stopped {
        let message = format!("the search stopped early: {cause}");
        diagnostics.report(error(None, message, "run again; nothing was imported"));
        return None;
    }

    discovery.keep_names(manifest.as_ref().map_or(&[][..], |it| &it.resources));
    discovery.check(diagnostics)?;
    if !discovery.own.is_home_selected() && discovery.kept().any(|it| is_imported(&discovery, it)) {
        let stack = discovery.own.home_name();
        let message = format!("the stack {stack} manages some of these resources already");
        let help = format!("import only into {stack}, or a deletion in either stack deletes them for both");
        diagnostics.report(warning(None, message, help));
    }

    match manifest {
        Some(manifest) => declared_imports(&discovery, &manifest, &request, diagnostics),
        None => Some(Imports { resources: all_imports(&discovery, diagnostics), config: Values::new() }),
    }
}

/// Returns the imports that let another stack of the program create its own resources.
pub(crate) fn guards_only() -> Result<Vec<Import>, Diagnostic> {
    let discovered = manifest()?.map(|it| guards(&it, &[])).unwrap_or_default();
    let guards =
        Some(Vec::from_iter(discovered.into_iter().chain(adopt::guard::of_project()))).filter(|it| !it.is_empty());
    guards.ok_or_else(|| error(None, "this project has no import guard", "run `pulumi up` without an import"))
}

/// Returns the guards that the program declares.
fn guards(manifest: &Manifest, skipped: &[&Entry]) -> Vec<Import> {
    let numbers: BTreeSet<_> = manifest.resources.iter().filter_map(|entry| entry.guard).collect();
    let guards: Vec<_> = numbers.into_iter().filter_map(|number| guard::import(number, skipped)).collect();
    let names = guards.iter().map(|it| &*it.name).chain(manifest.resources.iter().map(|it| &*it.name));
    let declared = declared::among(&names.collect(), &load::project_directory().unwrap_or_default());
    guards.iter().filter(|it| declared.contains(&*it.name)).cloned().collect()
}

fn is_imported(discovery: &Discovery, position: usize) -> bool {
    discovery.own.entry_of(&discovery.records[position].found, discovery.scope()).is_some()
}

/// Like [`Builder::import`]. The engine accepts a resource that it has already only with the id as the state spells it.
fn import(
    discovery: &Discovery,
    builder: &Builder<'_>,
    position: usize,
    name: &str,
) -> (Import, String, Vec<Withheld>) {
    let (mut import, checksum, withheld) = builder.import(position, name);
    if let Some(listed) = discovery.own.entry_of(&discovery.records[position].found, discovery.scope()) {
        import.id = Some(listed.id.clone());
    }
    (import, checksum, withheld)
}

/// Returns the imports for a project that no conversion has written.
fn all_imports(discovery: &Discovery, diagnostics: &mut Diagnostics) -> Vec<Import> {
    let new = discovery.kept().filter(|it| !is_imported(discovery, *it));
    let new: Vec<_> = new.map(|it| discovery.records[it].name.as_str()).collect();
    if !new.is_empty() {
        let number = count(new.len(), "resource");
        let message =
            format!("there is no {FILE}, so the import adds {number}, all that the filters select: {}", examples(&new));
        let help = format!(
            "declare each under that name, or remove it with `{}`; otherwise `pulumi up` tries to delete it",
            commands::STATE_DELETE
        );
        diagnostics.report(warning(None, message, help));
    }
    let builder = Builder::new(discovery);
    discovery.kept().map(|it| import(discovery, &builder, it, &discovery.records[it].name).0).collect()
}

/// The names of the resources that the import does not simply add.
#[derive(Default)]
struct Findings<'a> {
    missing: Vec<&'a str>,
    /// The stack has them under another name.
    duplicates: Vec<&'a str>,
    removed: Vec<&'a str>,
    changed: Vec<&'a str>,
    added: Vec<&'a str>,
}

fn declared_imports(
    discovery: &Discovery,
    manifest: &Manifest,
    request: &Request,
    diagnostics: &mut Diagnostics,
) -> Option<Imports> {
    diagnostics.check(manifest.require_place(&discovery.account, &discovery.region))?;
    let builder = Builder::new(discovery);
    let key = |position: usize| {
        (discovery.records[position].found.type_name(), discovery.records[position].found.identifier.as_str())
    };
    let mut remaining: HashMap<_, _> = discovery.kept().map(|position| (key(position), position)).collect();
    let declared = manifest.declared_in(&load::project_directory().unwrap_or_default());

    let mut imports = Vec::new();
    let mut withheld = Vec::new();
    let mut findings = Findings::default();
    for entry @ Entry { name, r#type, id, checksum, .. } in &manifest.resources {
        let position = remaining.remove(&(r#type.as_str(), id.as_str()));
        let stored = position.and_then(|it| discovery.own.entry_of(&discovery.records[it].found, discovery.scope()));
        let has_name = discovery.own.has_name_of(entry);
        match (position, stored) {
            _ if !declared.contains(name.as_str()) => findings.removed.extend(stored.is_none().then_some(&**name)),
            (None, _) => findings.missing.extend((!has_name).then_some(&**name)),
            (_, Some(stored)) if stored.name != *name => findings.duplicates.extend((!has_name).then_some(&**name)),
            // The stack has replaced it, and retained the original.
            (_, None) if has_name && discovery.own.is_home_selected() => {}
            (Some(position), _) => {
                let (import, current, inputs) = import(discovery, &builder, position, name);
                withheld.extend(inputs);
                findings.changed.extend((stored.is_none() && current != *checksum).then_some(&**name));
                imports.push(import);
            }
        }
    }

    let added = remaining.into_values().filter(|it| !is_imported(discovery, *it));
    findings.added = added.map(|it| discovery.records[it].name.as_str()).collect();
    findings.added.sort_unstable();
    let retry = if request.filters.flags() != manifest.filters {
        Some(format!("run `{}`, which has the filters of the conversion", manifest.import_command()))
    } else {
        (!discovery.is_complete()).then(|| "fix the problems of the search, and import again".to_owned())
    };
    findings.report(manifest, retry.as_deref(), diagnostics);

    let imported: HashSet<_> = imports.iter().map(|it| it.name.as_str()).collect();
    let skipped: Vec<_> = manifest.resources.iter().filter(|it| !imported.contains(it.name.as_str())).collect();
    let mut all = guards(manifest, &skipped);
    all.extend(imports);
    Some(Imports { resources: all, config: config(&builder, manifest, &withheld, diagnostics) })
}

/// Returns the config of the program for those of its inputs that are `withheld` now.
fn config(builder: &Builder<'_>, manifest: &Manifest, withheld: &[Withheld], diagnostics: &mut Diagnostics) -> Values {
    if let Some(record) = &manifest.config {
        return withheld::values(withheld, record);
    }
    let Program { stack, options, entries, withheld: all } = builder.program("", &|_| 1, &mut Diagnostics::default());
    let record = manifest.keys(&entries).resolve(&stack, &options, &all);
    let variables = withheld.iter().filter(|it| it.value.is_some()).filter_map(|it| it.variable.as_ref());
    let unknown: BTreeSet<_> =
        variables.filter(|it| !record.contains_key(&it.id)).map(|it| it.resource.as_str()).collect();
    if !unknown.is_empty() {
        let names = examples(&Vec::from_iter(unknown));
        let message = format!("{FILE} does not record its config keys, and those of {names} may have changed");
        let help = format!("set them yourself, or overwrite the program with `{}`", manifest.convert_command());
        diagnostics.report(warning(None, message, help));
    }
    withheld::values(withheld, &record)
}

impl Findings<'_> {
    /// `retry` is the step with which another search could find what is missing.
    fn report(&self, manifest: &Manifest, retry: Option<&str>, diagnostics: &mut Diagnostics) {
        let Self { missing, duplicates, removed, changed, added } = self;
        let again = format!("overwrite the program with `{}`", manifest.convert_command());

        if !missing.is_empty() {
            let number = count(missing.len(), "resource");
            let message = format!("the program declares {number} that the search did not find: {}", examples(missing));
            let gone = format!("remove from the program what is gone or has another owner, or {again}");
            diagnostics.report(error(None, message, retry.map_or(gone, str::to_owned)));
        }

        if !duplicates.is_empty() {
            let message = format!("the stack has these resources under other names: {}", examples(duplicates));
            diagnostics.report(error(None, message, format!("use the stack's names in the program, or {again}")));
        }

        if !removed.is_empty() {
            let number = count(removed.len(), "resource");
            let message = format!("the program no longer declares {number}, so the import skips {}", examples(removed));
            let help =
                format!("if you have renamed one, rename it in {FILE} too and import again, or `pulumi up` creates it");
            diagnostics.report(warning(None, message, help));
        }

        if !changed.is_empty() {
            let message =
                format!("AWS has changed since the conversion, so the program may not match {}", examples(changed));
            let help =
                "`pulumi preview --diff` shows each difference; edit the program, or `pulumi up` undoes the change";
            diagnostics.report(warning(None, message, help));
        }

        if !added.is_empty() {
            let message =
                format!("{FILE} lacks {}, so the import skips {}", count(added.len(), "resource"), examples(added));
            diagnostics.report(warning(None, message, format!("to include them, {again}")));
        }
    }
}
