//! `updates.yaml`.

use proc_macro2::TokenStream;
use quote::quote;
use serde::Deserialize;

use super::tokens::{array, option, strings};
use crate::Evidence;

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Table {
    not_resent: Vec<Row>,
    resent: Vec<Row>,
    unchangeable: Vec<Row>,
    excluded: Vec<Row>,
    rejected_empty: Vec<Row>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
struct Row {
    r#type: String,
    paths: Vec<String>,
    when: Option<String>,
    #[serde(default)]
    is: Vec<String>,
    #[serde(default)]
    unless_changed: Vec<String>,
    #[serde(default)]
    if_ignored: bool,
    #[serde(default)]
    on_change: bool,
    #[serde(rename = "source")]
    _source: String,
    #[serde(rename = "evidence")]
    _evidence: Evidence,
}

pub fn emit(table: &Table) -> TokenStream {
    TokenStream::from_iter([
        rows("NOT_RESENT", &table.not_resent),
        rows("RESENT", &table.resent),
        rows("UNCHANGEABLE", &table.unchangeable),
        rows("EXCLUDED", &table.excluded),
        rows("REJECTED_EMPTY", &table.rejected_empty),
    ])
}

fn rows(name: &str, rows: &[Row]) -> TokenStream {
    let rows = rows.iter().map(|row| {
        let Row { r#type: cfn_type, if_ignored, on_change, .. } = row;
        let [paths, is, unless_changed] = [&row.paths, &row.is, &row.unless_changed].map(|field| strings(field));
        let when = option(row.when.as_ref());
        quote!(Row {
            cfn_type: #cfn_type,
            paths: #paths,
            when: #when,
            is: #is,
            unless_changed: #unless_changed,
            if_ignored: #if_ignored,
            on_change: #on_change,
        })
    });
    let constant = array(name, &quote!(Row), rows);
    quote!(pub(crate) #constant)
}
