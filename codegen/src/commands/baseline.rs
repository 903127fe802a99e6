//! Prepares the released API for lowering, including the resources that left the schemas.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::Result;
use codegen::compat::baseline::Baseline;
use codegen::compat::names::NameLock;
use codegen::{Input, Source};

use super::accepted::{self, Accepted};
use super::inventory;
use super::schemas::Document;
use super::selection::Selection;
use super::workspace::{INVENTORY, Workspace};

/// The accepted state, indexed for lowering.
pub struct Preserved {
    pub names: Option<NameLock>,
    pub baseline: Option<Baseline>,
    /// The version of the accepted schemas.
    pub version: Option<String>,
    /// The source of `baseline`.
    pub text: Option<inventory::Text>,
}

impl Preserved {
    pub fn of(
        Accepted { names, inventory, text }: Accepted,
        workspace: &Workspace,
        selection: &Selection,
    ) -> Result<Self> {
        let needs_behavior = selection.is_pinned() || names.is_some();
        let behavior = if needs_behavior { accepted::behavior(&workspace.inventory())? } else { None };
        let version = behavior.as_ref().map(|behavior| behavior.schemas().to_owned());
        let baseline = names.as_ref().map(|names| Baseline::new(inventory.unwrap_or_default(), behavior, names));
        Ok(Self { names, baseline, version, text })
    }
}

/// Adds a rebuilt schema for each released type that is missing from `input` or has lost the handlers that it needs.
/// Returns the names of those types.
pub fn add_retired(
    baseline: &Baseline,
    input: &mut Input,
    documents: &mut BTreeMap<String, Document>,
) -> Result<BTreeSet<String>> {
    let schemas = input.sources.iter().filter_map(|source| source.schema.as_ref().ok());
    // Even for a type that is generated without handlers, such a placeholder never replaces a working schema.
    let unsupported = schemas.filter(|schema| {
        input.supported.skip_reason(schema).is_some()
            || (!schema.handlers.is_provisionable() && baseline.was_provisionable(schema.type_name.as_str()))
    });
    let unsupported: BTreeSet<&str> = unsupported.map(|schema| schema.type_name.as_str()).collect();
    let mut retired = BTreeSet::new();
    for (name, document) in baseline.retired_schemas(|name| documents.contains_key(name) && !unsupported.contains(name))
    {
        retired.insert(name.to_owned());
        documents.insert(name.to_owned(), Document { text: cfn::bundle::compact(&document)? });
        input.sources.retain(|source| !source.schema.as_ref().is_ok_and(|schema| schema.type_name.as_str() == name));
        // The only fault of a rebuilt schema is the keyword that marks it.
        input.sources.push(Source { faults: Vec::new(), ..Source::from_document(INVENTORY, document) });
    }
    Ok(retired)
}
