//! Turns the IR into a checked program. The passes run in the order of [`compile`].

mod lower;
mod order;
mod scope;
mod secrets;
mod tags;
mod types;
mod variables;

use std::collections::BTreeMap;
use std::sync::Arc;

use package_schema::Package;

use crate::error::{Error, Result};
use crate::ir::Ir;
use crate::program::Program;

/// Schemas by package name.
pub(crate) type Packages = BTreeMap<String, Arc<Package>>;

/// Compiles the IR. `packages` holds the schemas of those [`package_names`] that are installed.
pub(crate) fn compile(ir: &Ir, packages: &Packages) -> Result<Program> {
    let scope = scope::Scope::new(ir, packages)?;
    let mut program = lower::lower(ir, &scope)?;
    program.order = order::sort(&program, &scope)?;
    types::check(&mut program, &scope)?;
    secrets::extract(&mut program);
    Ok(program)
}

/// Returns the packages that the IR uses, without names that are unsafe as part of a file name.
pub(crate) fn package_names(ir: &Ir) -> impl Iterator<Item = &str> {
    let of_providers = ir.providers.iter().flatten().map(|provider| &provider.name);
    let of_resources = ir.resources.iter().filter_map(|resource| resource.type_path.first());
    of_providers.chain(of_resources).map(|name| scope::package_name(name)).filter(|name| is_simple_name(name))
}

/// Returns the stack's name: the request's if it is set, otherwise the IR's.
pub(crate) fn stack_name<'a>(ir: &'a Ir, requested: &'a str) -> Result<&'a str> {
    let (location, name) =
        if requested.is_empty() { ("stack_name", &*ir.stack_name) } else { ("meta.name", requested) };
    let reason = "expected 1 to 100 letters, digits, `-`, `_` or `.`, not starting with `.`";
    is_simple_name(name).then_some(name).ok_or_else(|| Error::invalid(location, reason))
}

fn is_simple_name(name: &str) -> bool {
    (1..=100).contains(&name.len())
        && !name.starts_with('.')
        && name.chars().all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c))
}
