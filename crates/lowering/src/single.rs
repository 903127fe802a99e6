//! Lowers one schema to the runtime metadata that a later release would have for it.

use std::collections::{BTreeMap, BTreeSet};

use cfn::ResourceSchema;
use metadata::model;

use crate::compat::baseline::Baseline;
use crate::compat::names::Resolver;
use crate::docs::notes::PackageKind;
use crate::lower::resource::{self, Context};
use crate::package::tokens::Names;
use crate::source::semantics::Semantics;
use crate::source::skip::SkipReason;
use crate::source::supported::Supported;

/// Returns the metadata of the type, under its default token in the built-in package.
///
/// # Errors
///
/// Cloud Control does not support the type, or its schema is defective.
pub fn metadata(schema: &ResourceSchema, semantics: &Semantics) -> Result<model::Resource, SkipReason> {
    if let Some(reason) = (Supported::Handlers { extras: BTreeSet::new() }).skip_reason(schema) {
        return Err(reason);
    }
    let context = Context {
        resolver: &Resolver::new(None),
        baseline: &Baseline::default(),
        earlier_types: &BTreeMap::new(),
        semantics,
        kind: PackageKind::BuiltIn,
    };
    Ok(resource::assemble(schema, Names::new(&schema.type_name), None, context, None)?.model)
}
