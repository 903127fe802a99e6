//! Generates one struct for the rows of several sections, so that the same code can read them all.

use std::collections::BTreeMap;

use proc_macro2::TokenStream;
use quote::{format_ident, quote};

use super::tokens::{array, option, strings};
use crate::fields::{Field, Row};

type Fields<'t> = BTreeMap<&'static str, Field<'t>>;

/// The name of a section's static, and its rows.
pub type Section<'t> = (String, Vec<Fields<'t>>);

/// Sections of a table, for [`emit`]. Each static has its section's name in capitals.
#[macro_export]
macro_rules! sections {
    ($table:ident: $($section:ident),* $(,)?) => {
        &[$($crate::compile::structs::section(stringify!($section), &$table.$section)),*]
    };
}

/// Returns a row once for each of its alternatives.
pub fn section<'t>(name: &str, rows: &'t [impl Row]) -> Section<'t> {
    let mut all = Vec::new();
    for row in rows {
        let mut variants = vec![Fields::from_iter(row.fields())];
        for (name, field) in row.fields() {
            if let Field::Alternatives(values) = field
                && !values.is_empty()
            {
                let with =
                    |row: &Fields<'t>, value| row.clone().into_iter().chain([(name, Field::Text(value))]).collect();
                variants = variants.iter().flat_map(|row| values.iter().map(|value| with(row, *value))).collect();
            }
        }
        all.extend(variants);
    }
    (name.to_uppercase(), all)
}

/// Emits a struct with the fields of all the sections' rows, and a static array of it for each section.
///
/// A field is empty or false in a section that lacks it. A string is an `Option` unless every row has one.
pub fn emit(name: &str, sections: &[Section]) -> TokenStream {
    let rows = || sections.iter().flat_map(|(_, rows)| rows);
    let mut empty = Fields::from_iter(rows().flatten().map(|(name, field)| (*name, emptied(field))));
    for (name, field) in &mut empty {
        if rows().all(|row| matches!(row.get(name), Some(Field::Text(_)))) {
            *field = Field::Text("");
        }
    }

    let (name, names) = (format_ident!("{name}"), Vec::from_iter(empty.keys().map(|name| format_ident!("{name}"))));
    let types = empty.values().map(rust_type);
    let statics = sections.iter().map(|(section, rows)| {
        let rows = rows.iter().map(|row| {
            let values = empty.iter().map(|(name, empty)| match (row.get(name).unwrap_or(empty), empty) {
                (Field::Text(text), Field::Optional(_)) => option(Some(text)),
                (field, _) => literal(field),
            });
            quote!(#name { #(#names: #values),* })
        });
        array(section, &quote!(#name), rows)
    });
    quote! {
        #[derive(Debug, Clone, Copy, PartialEq, Eq)]
        pub(crate) struct #name { #(pub(crate) #names: #types),* }
        #(#statics)*
    }
}

fn emptied(field: &Field) -> Field<'static> {
    match field {
        Field::Flag(_) => Field::Flag(false),
        Field::Text(_) | Field::Optional(_) | Field::Alternatives(_) => Field::Optional(None),
        Field::List(_) => Field::List(Vec::new()),
        Field::Map(_) => Field::Map(Vec::new()),
        Field::Only(_) => Field::Only(&[]),
    }
}

fn rust_type(field: &Field) -> TokenStream {
    match field {
        Field::Flag(_) => quote!(bool),
        Field::Text(_) => quote!(&'static str),
        Field::Optional(_) | Field::Alternatives(_) => quote!(Option<&'static str>),
        Field::List(_) => quote!(&'static [&'static str]),
        Field::Map(_) => quote!(&'static [(&'static str, &'static str)]),
        Field::Only(_) => quote!(&'static [Only]),
    }
}

fn literal(field: &Field) -> TokenStream {
    match field {
        Field::Flag(flag) => quote!(#flag),
        Field::Text(text) => quote!(#text),
        Field::Optional(text) => option(text.as_ref()),
        Field::Alternatives(values) => option(values.first()),
        Field::List(items) => strings(items),
        Field::Map(entries) => {
            let entries = entries.iter().map(|(key, value)| quote!((#key, #value)));
            quote!(&[#(#entries),*])
        }
        Field::Only(kinds) => {
            let kinds = kinds.iter().map(|kind| format_ident!("{}", format!("{kind:?}")));
            quote!(&[#(Only::#kinds),*])
        }
    }
}
