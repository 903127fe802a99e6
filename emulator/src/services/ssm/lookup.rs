//! Looks up parameters from `PutParameter`, Cloud Control resources and the public parameters.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::public;
use crate::api::scope::Scope;
use crate::codec::json;
use crate::engine::persist::Table;
use crate::engine::store::{Resource, TableKey, Txn};

pub(super) const TYPE: &str = "AWS::SSM::Parameter";

/// A stored parameter.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Parameter {
    /// `String`, `StringList` or `SecureString`.
    pub(super) kind: String,
    pub(super) value: String,
    pub(super) data_type: String,
    pub(super) version: u64,
    /// Unix milliseconds on the emulator's clock.
    pub(super) modified: u64,
}

pub(super) fn key(scope: &Scope, name: &str) -> String {
    format!("{}\0{}\0{name}", scope.account, scope.region)
}

/// Finds a parameter. If both `PutParameter` and Cloud Control define it, the newer value wins.
pub(super) fn find(txn: &Txn<'_>, scope: &Scope, table: &TableKey, name: &str) -> Option<Parameter> {
    let put = txn.blob(Table::Parameters, &key(scope, name)).and_then(|record| serde_json::from_slice(record).ok());
    let managed = txn.resource(table, name).map(from_resource);
    match (put, managed) {
        (Some(put), Some(managed)) => Some(newer(put, managed)),
        (put, managed) => put.or(managed).or_else(|| find_public(txn, scope, name)),
    }
}

fn newer(put: Parameter, managed: Parameter) -> Parameter {
    if managed.modified > put.modified { managed } else { put }
}

fn find_public(txn: &Txn<'_>, scope: &Scope, name: &str) -> Option<Parameter> {
    let value = public::value(&txn.core().service_data.regions, scope, txn.core().options.seed, name)?;
    let kind = "String".to_owned();
    Some(Parameter { kind, value, data_type: "text".to_owned(), version: 1, modified: 0 })
}

/// Converts a resource to a parameter. Updates are not counted, so the version is 1, or 2 after a later change.
fn from_resource(resource: &Resource) -> Parameter {
    let model = json::stored(&resource.model);
    let text = |name: &str| model.get(name).and_then(Value::as_str).map(str::to_owned);
    Parameter {
        kind: text("Type").unwrap_or_else(|| "String".to_owned()),
        value: text("Value").unwrap_or_default(),
        data_type: text("DataType").unwrap_or_else(|| "text".to_owned()),
        version: if resource.changed > resource.created { 2 } else { 1 },
        modified: resource.changed,
    }
}

/// Returns the sorted names under a path.
pub(super) fn below(
    txn: &Txn<'_>,
    scope: &Scope,
    table: &TableKey,
    path: &str,
    is_recursive: bool,
) -> BTreeSet<String> {
    let prefix = key(scope, "");
    let put = txn.blobs(Table::Parameters, &prefix).filter_map(|(key, _)| Some(key.get(prefix.len()..)?.to_owned()));
    let managed = txn.after(table, 0, None).map(|resource| resource.identifier.to_string());
    let public = if path.starts_with("/aws/service") {
        public::below(&txn.core().service_data.regions, scope, path)
    } else {
        Vec::new()
    };
    let folder = format!("{}/", path.trim_end_matches('/'));
    let is_below = |name: &String| {
        name.strip_prefix(&folder).is_some_and(|rest| !rest.is_empty() && (is_recursive || !rest.contains('/')))
    };
    put.chain(managed).chain(public).filter(is_below).collect()
}
