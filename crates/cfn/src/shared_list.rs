//! The format of `cf-schemas/semantics/shared-lists.yaml`, which explains each field.
//!
//! The lowering, the converter and the provider's build script all read that file.

use std::collections::BTreeMap;

/// A list that other resources also fill. Only the provider's build script checks the value of `evidence`.
#[derive(serde::Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
#[non_exhaustive]
#[allow(missing_docs, reason = "the table explains its fields")]
pub struct SharedList<Evidence = String> {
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
    pub separate: Option<(String, String)>,
    pub source: String,
    pub evidence: Evidence,
}
