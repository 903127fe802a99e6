//! The format of `cf-schemas/semantics/shared-lists.yaml`, which explains each field.
//!
//! The provider's build script and the converter include this file, so it may import only `std` and `serde`.
#![allow(dead_code, reason = "each reader uses some of the fields")]

use std::collections::BTreeMap;

/// A row. Only the build script checks the value of `evidence`.
#[derive(serde::Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub(crate) struct SharedList<Evidence = String> {
    pub r#type: String,
    pub path: String,
    /// Empty for a list of strings.
    #[serde(default)]
    pub key: Vec<String>,
    #[serde(default)]
    pub caseless: Vec<String>,
    pub filled_in: Option<String>,
    pub alias: Option<String>,
    #[serde(default)]
    pub ip_permission: bool,
    #[serde(default)]
    pub default: Vec<BTreeMap<String, String>>,
    #[serde(default)]
    pub secret: Vec<String>,
    pub filled_by: Vec<String>,
    source: String,
    evidence: Evidence,
}
