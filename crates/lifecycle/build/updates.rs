//! `updates.yaml`.

use std::collections::BTreeMap;

use proc_macro2::TokenStream;
use quote::quote;
use serde::Deserialize;

use super::tokens::{array, list, option, strings};
use crate::Evidence;

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Table {
    not_resent: Vec<Row>,
    resent: Vec<Row>,
    actions: Vec<Row>,
    protective: Vec<String>,
    not_protective: Vec<Row>,
    removed: Vec<Row>,
    request_options: Vec<String>,
    formats: Vec<Row>,
    unchangeable: Vec<Row>,
    conditional: Vec<Row>,
    accepted: Vec<Row>,
    excluded: Vec<Row>,
    rejected_empty: Vec<Row>,
    rejected_items: Vec<Row>,
    rejected_defaults: Vec<Row>,
    kept: Vec<Row>,
    growing: Vec<Row>,
    ordered: Vec<Row>,
    independent: Vec<Row>,
    not_imported: Vec<Row>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
struct Row {
    r#type: String,
    paths: Vec<String>,
    when: Option<OneOrMore>,
    #[serde(default)]
    is: Vec<String>,
    #[serde(default)]
    unless_changed: Vec<String>,
    #[serde(default)]
    if_changed: Vec<String>,
    #[serde(default)]
    if_ignored: bool,
    #[serde(default)]
    on_change: bool,
    #[serde(default)]
    assumed: bool,
    #[serde(default)]
    one_time: bool,
    #[serde(default)]
    tags_only: bool,
    #[serde(default)]
    not_imported: bool,
    value: Option<String>,
    mentions: Option<String>,
    reset: Option<String>,
    advice: Option<String>,
    effect: Option<String>,
    #[serde(default)]
    entries: bool,
    #[serde(default)]
    entry: BTreeMap<String, String>,
    key: Option<String>,
    #[serde(default)]
    items: Vec<String>,
    of: Option<String>,
    #[serde(default)]
    only: Vec<Only>,
    #[serde(rename = "source")]
    _source: String,
    #[serde(rename = "evidence")]
    _evidence: Evidence,
}

#[derive(Deserialize)]
#[serde(untagged)]
enum OneOrMore {
    One(String),
    More(Vec<String>),
}

#[derive(Deserialize)]
#[serde(rename_all = "lowercase")]
enum Only {
    First,
    Removal,
    Existing,
}

pub fn emit(table: &Table) -> TokenStream {
    TokenStream::from_iter([
        rows("NOT_RESENT", &table.not_resent),
        rows("RESENT", &table.resent),
        rows("ACTIONS", &table.actions),
        list("PROTECTIVE", &table.protective),
        rows("NOT_PROTECTIVE", &table.not_protective),
        rows("REMOVED", &table.removed),
        list("REQUEST_OPTIONS", &table.request_options),
        rows("FORMATS", &table.formats),
        rows("UNCHANGEABLE", &table.unchangeable),
        rows("CONDITIONAL", &table.conditional),
        rows("ACCEPTED", &table.accepted),
        rows("EXCLUDED", &table.excluded),
        rows("REJECTED_EMPTY", &table.rejected_empty),
        rows("REJECTED_ITEMS", &table.rejected_items),
        rows("REJECTED_DEFAULTS", &table.rejected_defaults),
        rows("KEPT", &table.kept),
        rows("GROWING", &table.growing),
        rows("ORDERED", &table.ordered),
        rows("INDEPENDENT", &table.independent),
        rows("NOT_IMPORTED", &table.not_imported),
    ])
}

/// Emits a row once for each of its `when` values.
fn rows(name: &str, rows: &[Row]) -> TokenStream {
    let rows = rows.iter().flat_map(|row| match &row.when {
        None => vec![literal(row, None)],
        Some(OneOrMore::One(when)) => vec![literal(row, Some(when))],
        Some(OneOrMore::More(whens)) => whens.iter().map(|when| literal(row, Some(when))).collect(),
    });
    let table = array(name, &quote!(Row), rows.collect::<Vec<_>>().into_iter());
    quote!(pub(crate) #table)
}

fn literal(row: &Row, when: Option<&String>) -> TokenStream {
    let Row { r#type: cfn_type, if_ignored, on_change, assumed, one_time, tags_only, not_imported, entries, .. } = row;
    let [paths, is, unless_changed, if_changed, items] =
        [&row.paths, &row.is, &row.unless_changed, &row.if_changed, &row.items].map(|field| strings(field));
    let when = option(when);
    let [value, mentions, reset, advice, effect, of] =
        [&row.value, &row.mentions, &row.reset, &row.advice, &row.effect, &row.of].map(|field| option(field.as_ref()));
    let only = row.only.iter().map(|only| match only {
        Only::First => quote!(Only::First),
        Only::Removal => quote!(Only::Removal),
        Only::Existing => quote!(Only::Existing),
    });
    let entry = row.entry.iter().map(|(name, value)| quote!((#name, #value)));
    let key = row.key.as_deref().unwrap_or("Key");

    quote!(Row {
        cfn_type: #cfn_type,
        paths: #paths,
        when: #when,
        is: #is,
        unless_changed: #unless_changed,
        if_changed: #if_changed,
        if_ignored: #if_ignored,
        on_change: #on_change,
        assumed: #assumed,
        one_time: #one_time,
        tags_only: #tags_only,
        not_imported: #not_imported,
        value: #value,
        mentions: #mentions,
        reset: #reset,
        advice: #advice,
        effect: #effect,
        entries: #entries,
        entry: &[#(#entry),*],
        key: #key,
        items: #items,
        of: #of,
        only: &[#(#only),*],
    })
}
