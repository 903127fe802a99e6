//! `names.yaml`, whose fields `docs/schemas/names.json` explains.

use std::collections::BTreeMap;

use proc_macro2::TokenStream;
use quote::quote;
use serde::Deserialize;

use super::tokens::{option, strings};
use crate::Evidence;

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
    let rows = table.iter().map(|(cfn_type, row)| {
        let [pattern, nested, copy_of, zone_of] =
            [&row.pattern, &row.nested, &row.copy_of, &row.zone_of].map(|field| option(field.as_ref()));
        let excluded_by = strings(&row.excluded_by);
        quote!(NameRule {
            cfn_type: #cfn_type,
            pattern: #pattern,
            compiled: OnceLock::new(),
            excluded_by: #excluded_by,
            nested: #nested,
            copy_of: #copy_of,
            zone_of: #zone_of,
        })
    });
    let length = table.len();
    quote!(static RULES: [NameRule; #length] = [#(#rows),*];)
}
