//! `shared-lists.yaml`.

use std::collections::BTreeMap;

use proc_macro2::TokenStream;
use quote::quote;
use serde::Deserialize;

use super::tokens::{array, option, strings};
use crate::Evidence;

#[derive(Deserialize)]
pub struct Table(Vec<Row>);

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
struct Row {
    r#type: String,
    path: String,
    #[serde(default = "whole_entry")]
    key: Vec<String>,
    #[serde(default)]
    caseless: Vec<String>,
    filled_in: Option<String>,
    alias: Option<String>,
    #[serde(default)]
    ip_permission: bool,
    #[serde(default)]
    default: BTreeMap<String, String>,
    #[serde(rename = "filled-by")]
    _filled_by: Vec<String>,
    #[serde(rename = "source")]
    _source: String,
    #[serde(rename = "evidence")]
    _evidence: Evidence,
}

fn whole_entry() -> Vec<String> {
    vec![".".to_owned()]
}

pub fn emit(table: &Table) -> TokenStream {
    let rows = table.0.iter().map(|row| {
        let Row { r#type: cfn_type, path, ip_permission, .. } = row;
        let [key, caseless] = [&row.key, &row.caseless].map(|field| strings(field));
        let [filled_in, alias] = [&row.filled_in, &row.alias].map(|field| option(field.as_ref()));
        let default = row.default.iter().map(|(name, value)| quote!((#name, #value)));
        quote!(SharedList {
            cfn_type: #cfn_type,
            path: #path,
            key: #key,
            caseless: #caseless,
            filled_in: #filled_in,
            alias: #alias,
            ip_permission: #ip_permission,
            default: &[#(#default),*],
        })
    });
    array("LISTS", &quote!(SharedList), rows)
}
