//! `stable-outputs.yaml`.

use std::collections::BTreeMap;

use proc_macro2::TokenStream;
use quote::quote;
use serde::Deserialize;

use super::tokens::{array, list, map, strings};

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Table {
    always: Vec<String>,
    fixed: BTreeMap<String, Vec<String>>,
    dependent: BTreeMap<String, Dependent>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Dependent {
    outputs: Vec<String>,
    inputs: Vec<String>,
}

pub fn emit(table: &Table) -> TokenStream {
    let dependent = table.dependent.iter().map(|(cfn_type, row)| {
        let (outputs, inputs) = (strings(&row.outputs), strings(&row.inputs));
        quote!((#cfn_type, #outputs, #inputs))
    });
    TokenStream::from_iter([
        list("ALWAYS", &table.always),
        map("FIXED", &table.fixed),
        array("DEPENDENT", &quote!((&str, &[&str], &[&str])), dependent),
    ])
}
