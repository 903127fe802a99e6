//! The constants and literals that the tables share.

use std::borrow::Borrow;
use std::collections::BTreeMap;

use proc_macro2::TokenStream;
use quote::{format_ident, quote};

/// A `&str`.
pub fn string(text: &impl Borrow<str>) -> TokenStream {
    let text: &str = text.borrow();
    quote!(#text)
}

/// An `Option<&str>`.
pub fn option(text: Option<&impl Borrow<str>>) -> TokenStream {
    text.map(string).map_or_else(|| quote!(None), |text| quote!(Some(#text)))
}

/// A `&[&str]`.
pub fn strings(items: &[impl Borrow<str>]) -> TokenStream {
    let items = items.iter().map(string);
    quote!(&[#(#items),*])
}

/// A tuple.
pub fn tuple<const N: usize>(items: [TokenStream; N]) -> TokenStream {
    quote!((#(#items),*))
}

/// A constant list of strings.
pub fn list(name: &str, items: &[impl Borrow<str>]) -> TokenStream {
    let (name, items) = (format_ident!("{name}"), strings(items));
    quote!(pub(crate) const #name: &[&str] = #items;)
}

/// A static array of pairs of strings.
pub fn pairs<'t, K: Borrow<str> + 't, V: Borrow<str> + 't>(
    name: &str,
    rows: impl IntoIterator<Item = (&'t K, &'t V)>,
) -> TokenStream {
    array(name, &quote!((&str, &str)), rows.into_iter().map(|(key, value)| tuple([string(key), string(value)])))
}

/// A static array of keys and their strings, sorted by key.
pub fn map(name: &str, rows: &BTreeMap<impl Borrow<str>, Vec<impl Borrow<str>>>) -> TokenStream {
    array(name, &quote!((&str, &[&str])), rows.iter().map(|(key, items)| tuple([string(key), strings(items)])))
}

/// A static array.
pub fn array(name: &str, row_type: &TokenStream, rows: impl Iterator<Item = TokenStream>) -> TokenStream {
    let (name, rows) = (format_ident!("{name}"), Vec::from_iter(rows));
    let length = rows.len();
    quote!(pub(crate) static #name: [#row_type; #length] = [#(#rows),*];)
}
