//! `names.yaml`, whose fields `docs/schemas/names.json` explains, and the patterns of `service-names.tsv`.

use std::collections::{BTreeMap, BTreeSet};

use proc_macro2::TokenStream;
use quote::quote;
use serde::Deserialize;

use super::tokens::{option, strings};
use crate::Evidence;

const SERVICE_NAMES: &str = include_str!("../../../cf-schemas/semantics/service-names.tsv");

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Row {
    pattern: Option<String>,
    #[serde(default)]
    excluded_by: Vec<String>,
    nested: Option<String>,
    copy_of: Option<String>,
    zone_of: Option<String>,
    #[serde(rename = "source")]
    _source: String,
    #[serde(rename = "evidence")]
    _evidence: Evidence,
}

pub fn emit(table: &BTreeMap<String, Row>) -> TokenStream {
    let service_patterns: BTreeMap<&str, &str> = SERVICE_NAMES.lines().filter_map(service_pattern).collect();
    let types: BTreeSet<&str> = table.keys().map(String::as_str).chain(service_patterns.keys().copied()).collect();
    let rows = types.iter().map(|&cfn_type| {
        let row = table.get(cfn_type);
        let fields = row.map(|row| [&row.pattern, &row.nested, &row.copy_of, &row.zone_of].map(Option::as_ref));
        let [pattern, nested, copy_of, zone_of] = fields.unwrap_or_default().map(option);
        let excluded_by = strings(row.map_or(&[], |row| &row.excluded_by));
        let service_pattern = option(service_patterns.get(cfn_type));
        quote!(NameRule {
            cfn_type: #cfn_type,
            pattern: #pattern,
            service_pattern: #service_pattern,
            compiled: OnceLock::new(),
            excluded_by: #excluded_by,
            nested: #nested,
            copy_of: #copy_of,
            zone_of: #zone_of,
        })
    });
    let length = types.len();
    quote!(static RULES: [NameRule; #length] = [#(#rows),*];)
}

/// Returns the type and the pattern of a line that has one. Lowering applies the lengths.
fn service_pattern(line: &str) -> Option<(&str, &str)> {
    let mut cells = line.split('\t');
    Some((cells.next()?, cells.nth(3).filter(|pattern| !pattern.is_empty())?))
}
