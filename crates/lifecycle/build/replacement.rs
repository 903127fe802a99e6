//! `replacement.yaml`.

use std::collections::BTreeMap;

use proc_macro2::TokenStream;
use serde::Deserialize;

use super::tokens::{list, map};

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Table {
    unconstrained: Vec<String>,
    singletons: Vec<String>,
    singleton_suffixes: Vec<String>,
    exclusive_by_default: Vec<String>,
    exclusive: BTreeMap<String, Vec<String>>,
}

pub fn emit(table: &Table) -> TokenStream {
    TokenStream::from_iter([
        list("UNCONSTRAINED", &table.unconstrained),
        list("SINGLETONS", &table.singletons),
        list("SINGLETON_SUFFIXES", &table.singleton_suffixes),
        list("EXCLUSIVE_BY_DEFAULT", &table.exclusive_by_default),
        map("EXCLUSIVE", &table.exclusive),
    ])
}
