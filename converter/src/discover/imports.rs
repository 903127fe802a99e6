//! Lists the resources for `pulumi import`. In a converted project, those are the ones that its program declares.

use std::collections::{BTreeSet, HashMap};
use std::path::Path;

use super::manifest::{Entry, FILE, Manifest};
use super::program::Builder;
use super::report::{count, examples};
use super::{Discovery, Request, declared, guard, require_owners, search};
use crate::adopt::Import;
use crate::diagnostic::{Diagnostic, Diagnostics, error, warning};
use crate::load;

fn manifest() -> Result<Option<Manifest>, Diagnostic> {
    load::text_in_project(FILE).map(|text| Manifest::parse(&text)).transpose()
}

pub(crate) async fn imports(request: &Request, diagnostics: &mut Diagnostics) -> Option<Vec<Import>> {
    let manifest = diagnostics.check(manifest())?;
    let region = request.region.clone().or_else(|| Some(manifest.as_ref()?.region.clone()));
    let discovery = diagnostics.check(search(&Request { region, ..request.clone() }, Path::new(".")).await)?;
    diagnostics.check(require_owners(&discovery))?;
    if let Some(cause) = &discovery.stopped {
        let message = format!("the search stopped early: {cause}");
        diagnostics.report(error(None, message, "run again; nothing was imported"));
        return None;
    }
    discovery.check(diagnostics)?;
    let builder = Builder::new(&discovery);
    match manifest {
        Some(manifest) => declared_imports(&discovery, &builder, &manifest, diagnostics),
        None => Some(discovery.kept().map(|it| builder.import(it, &discovery.names[it]).0).collect()),
    }
}

/// Returns the imports that let another stack of the program create its own resources.
pub(crate) fn guards_only() -> Result<Vec<Import>, Diagnostic> {
    let guards = manifest()?.map(|it| guards(&it)).filter(|guards| !guards.is_empty());
    guards.ok_or_else(|| error(None, "this project has no import guard", "run `pulumi up` without an import"))
}

/// Returns the guards that the program declares.
fn guards(manifest: &Manifest) -> Vec<Import> {
    let numbers: BTreeSet<_> = manifest.resources.iter().filter_map(|entry| entry.guard).collect();
    let guards: Vec<_> = numbers.into_iter().filter_map(guard::import).collect();
    let names = guards.iter().map(|it| &*it.name).chain(manifest.resources.iter().map(|it| &*it.name));
    let declared = declared::among(&names.collect(), &load::project_directory().unwrap_or_default());
    guards.iter().filter(|it| declared.contains(&*it.name)).cloned().collect()
}

fn declared_imports(
    discovery: &Discovery,
    builder: &Builder<'_>,
    manifest: &Manifest,
    diagnostics: &mut Diagnostics,
) -> Option<Vec<Import>> {
    diagnostics.check(manifest.require_place(&discovery.account, &discovery.region))?;
    let key = |position: usize| (discovery.found[position].type_name(), discovery.found[position].identifier.as_str());
    let mut remaining: HashMap<_, _> = discovery.kept().map(|position| (key(position), position)).collect();
    let declared = manifest.declared_in(&load::project_directory().unwrap_or_default());
    let mut imports = guards(manifest);
    let mut removed = Vec::new();
    let mut missing = Vec::new();
    let mut changed = Vec::new();
    for Entry { name, r#type, id, checksum, .. } in &manifest.resources {
        match remaining.remove(&(r#type.as_str(), id.as_str())) {
            _ if !declared.contains(name.as_str()) => removed.push(name.as_str()),
            None => missing.push(name.as_str()),
            Some(position) => {
                let (import, current) = builder.import(position, name);
                changed.extend((current != *checksum).then_some(name.as_str()));
                imports.push(import);
            }
        }
    }
    let again = format!("overwrite the program with `{}`", manifest.convert_command());
    if !missing.is_empty() {
        let number = count(missing.len(), "resource");
        let message = format!("the program declares {number} that the search did not find: {}", examples(&missing));
        let help = format!("run `{}`, or remove them from the program, or {again}", manifest.import_command());
        diagnostics.report(error(None, message, help));
    }
    if !removed.is_empty() {
        let number = count(removed.len(), "resource");
        let message = format!("the program no longer declares {number}, so the import skips {}", examples(&removed));
        let help =
            format!("if you have renamed one, rename it in {FILE} too and import again, or `pulumi up` creates it");
        diagnostics.report(warning(None, message, help));
    }
    if !changed.is_empty() {
        let message =
            format!("AWS has changed since the conversion, so the program may not match {}", examples(&changed));
        let help = "`pulumi preview --diff` shows each difference; edit the program, or `pulumi up` undoes the change";
        diagnostics.report(warning(None, message, help));
    }
    let mut added: Vec<_> = remaining.into_values().map(|it| discovery.names[it].as_str()).collect();
    added.sort_unstable();
    if !added.is_empty() {
        let message =
            format!("{FILE} lacks {}, so the import skips {}", count(added.len(), "resource"), examples(&added));
        diagnostics.report(warning(None, message, format!("to include them, {again}")));
    }
    Some(imports)
}
