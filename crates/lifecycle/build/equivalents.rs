//! `equivalents.yaml`.

use std::collections::BTreeMap;

use proc_macro2::TokenStream;
use serde::Deserialize;

use super::tokens::map;
use crate::Evidence;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Row {
    r#use: Vec<String>,
    #[serde(rename = "source")]
    _source: String,
    #[serde(rename = "evidence")]
    _evidence: Evidence,
}

pub fn emit(table: &BTreeMap<String, Row>) -> TokenStream {
    map("EQUIVALENTS", &table.iter().map(|(name, row)| (name.clone(), row.r#use.clone())).collect())
}
