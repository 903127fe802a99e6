//! The constants and literals that the tables share.

use std::collections::BTreeMap;

use proc_macro2::TokenStream;
use quote::{ToTokens, format_ident, quote};

/// A `&[&str]`.
pub fn strings(items: &[String]) -> TokenStream {
    quote!(&[#(#items),*])
}

pub fn option(value: Option<impl ToTokens>) -> TokenStream {
    value.map_or_else(|| quote!(None), |value| quote!(Some(#value)))
}

/// A constant list of strings.
pub fn list(name: &str, items: &[String]) -> TokenStream {
    let (name, items) = (format_ident!("{name}"), strings(items));
    quote!(const #name: &[&str] = #items;)
}

/// A static array of keys and their strings, sorted by key.
pub fn map(name: &str, rows: &BTreeMap<String, Vec<String>>) -> TokenStream {
    let rows = rows.iter().map(|(key, items)| {
        let items = strings(items);
        quote!((#key, #items))
    });
    array(name, &quote!((&str, &[&str])), rows)
}

/// A static array.
pub fn array(name: &str, row_type: &TokenStream, rows: impl ExactSizeIterator<Item = TokenStream>) -> TokenStream {
    let (name, length) = (format_ident!("{name}"), rows.len());
    quote!(static #name: [#row_type; #length] = [#(#rows),*];)
}
