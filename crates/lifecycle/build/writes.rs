//! `writes.yaml`.

use std::collections::BTreeMap;

use proc_macro2::TokenStream;
use quote::quote;
use serde::Deserialize;

use super::tokens::{array, list, map, option};
use crate::Evidence;

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Table {
    overwriting: Vec<TypeRow>,
    one_at_a_time: Vec<Parent>,
    data_access: Vec<TypeRow>,
    irreparable: Vec<TypeRow>,
    unrelated_statuses: BTreeMap<String, Vec<String>>,
    adjusted: BTreeMap<String, Vec<String>>,
    inapplicable: BTreeMap<String, Vec<String>>,
    extended: BTreeMap<String, Vec<String>>,
    attributes: BTreeMap<String, Vec<String>>,
    extended_by_users: BTreeMap<String, Vec<String>>,
    echoes: Vec<Echo>,
    delete_only: Vec<UnseenInput>,
    unreadable: Vec<UnseenInput>,
    #[serde(rename = "pitfalls")]
    _pitfalls: Vec<Pitfall>,
    #[serde(rename = "captures")]
    _captures: Vec<Capture>,
    deletes: Vec<Delete>,
}

/// Only descriptions use these rows.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Pitfall {
    #[serde(rename = "type")]
    _type: String,
    #[serde(rename = "property")]
    _property: String,
    #[serde(rename = "note")]
    _note: String,
    #[serde(rename = "source")]
    _source: String,
    #[serde(rename = "evidence")]
    _evidence: Evidence,
}

/// Only descriptions use these rows.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Capture {
    #[serde(rename = "type")]
    _type: String,
    #[serde(rename = "of")]
    _of: String,
    #[serde(rename = "advice")]
    _advice: Option<String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Delete {
    r#type: String,
    effect: String,
    #[serde(rename = "source")]
    _source: String,
    #[serde(rename = "evidence")]
    _evidence: Evidence,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Echo {
    r#type: String,
    input: String,
    output: String,
    #[serde(rename = "source")]
    _source: String,
    #[serde(rename = "evidence")]
    _evidence: Evidence,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Parent {
    r#type: String,
    within: String,
    #[serde(rename = "source")]
    _source: String,
    #[serde(rename = "evidence")]
    _evidence: Evidence,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct TypeRow {
    r#type: String,
    #[serde(rename = "source")]
    _source: String,
    #[serde(rename = "evidence")]
    _evidence: Evidence,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct UnseenInput {
    r#type: String,
    property: String,
    assumed: Option<String>,
    advice: String,
    #[serde(rename = "source")]
    _source: String,
    #[serde(rename = "evidence")]
    _evidence: Evidence,
}

pub fn emit(table: &Table) -> TokenStream {
    let types = |rows: &[TypeRow]| Vec::from_iter(rows.iter().map(|row| row.r#type.clone()));
    let parents =
        table.one_at_a_time.iter().map(|Parent { r#type: cfn_type, within, .. }| quote!((#cfn_type, #within)));
    let deletes = table.deletes.iter().map(|Delete { r#type: cfn_type, effect, .. }| quote!((#cfn_type, #effect)));
    let echoes =
        table.echoes.iter().map(|Echo { r#type: cfn_type, input, output, .. }| quote!((#cfn_type, #input, #output)));
    TokenStream::from_iter([
        list("OVERWRITING", &types(&table.overwriting)),
        array("ONE_AT_A_TIME", &quote!((&str, &str)), parents),
        list("DATA_ACCESS", &types(&table.data_access)),
        list("IRREPARABLE", &types(&table.irreparable)),
        map("UNRELATED_STATUSES", &table.unrelated_statuses),
        map("ADJUSTED", &table.adjusted),
        map("INAPPLICABLE", &table.inapplicable),
        map("EXTENDED", &table.extended),
        map("ATTRIBUTES", &table.attributes),
        map("EXTENDED_BY_USERS", &table.extended_by_users),
        array("ECHOES", &quote!((&str, &str, &str)), echoes),
        unseen_inputs("DELETE_ONLY", &table.delete_only),
        unseen_inputs("UNREADABLE", &table.unreadable),
        array("DELETES", &quote!((&str, &str)), deletes),
    ])
}

fn unseen_inputs(name: &str, rows: &[UnseenInput]) -> TokenStream {
    let rows = rows.iter().map(|UnseenInput { r#type: cfn_type, property, assumed, advice, .. }| {
        let assumed = option(assumed.as_ref());
        quote!(UnseenInput { cfn_type: #cfn_type, property: #property, assumed: #assumed, advice: #advice })
    });
    array(name, &quote!(UnseenInput), rows)
}
