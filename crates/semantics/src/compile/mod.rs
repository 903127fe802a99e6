//! What the build scripts of `lifecycle` and `lowering` share. They compile the rows, so that the provider has neither the
//! YAML nor its parsers.

pub mod structs;
pub mod tokens;

use std::collections::BTreeMap;

use proc_macro2::TokenStream;
use quote::{format_ident, quote};

use crate::formats::{Class, Equivalent};
use crate::names::CfnType;
use tokens::{array, map, string, tuple};

/// `EQUIVALENTS`: each type with the resources to use instead.
pub fn equivalents(table: &BTreeMap<CfnType, Equivalent>) -> TokenStream {
    map("EQUIVALENTS", &BTreeMap::from_iter(table.iter().map(|(name, row)| (&**name, row.r#use.clone()))))
}

/// `STATEFUL`: each type with its `Class`, sorted by type.
pub fn stateful(section: &BTreeMap<CfnType, Class>) -> TokenStream {
    let rows = section.iter().map(|(cfn_type, class)| {
        let class = format_ident!("{}", format!("{class:?}"));
        tuple([string(cfn_type), quote!(Class::#class)])
    });
    array("STATEFUL", &quote!((&str, Class)), rows)
}
