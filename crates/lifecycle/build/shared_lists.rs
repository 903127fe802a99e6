//! `shared-lists.yaml`.

use cfn::shared_list::SharedList;
use proc_macro2::TokenStream;
use quote::quote;
use serde::Deserialize;

use super::tokens::{array, option, strings};
use crate::Evidence;

#[derive(Deserialize)]
pub struct Table(Vec<SharedList<Evidence>>);

pub fn emit(table: &Table) -> TokenStream {
    let rows = table.0.iter().map(|row| {
        let SharedList { r#type: cfn_type, path, ip_permission, .. } = row;
        let key = if row.key.is_empty() { quote!(&["."]) } else { strings(&row.key) };
        let caseless = strings(&row.caseless);
        let [filled_in, alias] = [&row.filled_in, &row.alias].map(|field| option(field.as_ref()));
        let secret = strings(&row.secret);
        let separate =
            row.separate.as_ref().map_or(quote!(None), |(cfn_type, owner)| quote!(Some((#cfn_type, #owner))));
        let default = row.default.iter().map(|entry| {
            let members = entry.iter().map(|(name, value)| quote!((#name, #value)));
            quote!(&[#(#members),*])
        });
        quote!(SharedList {
            cfn_type: #cfn_type,
            path: #path,
            key: #key,
            caseless: #caseless,
            filled_in: #filled_in,
            alias: #alias,
            ip_permission: #ip_permission,
            default: &[#(#default),*],
            secret: #secret,
            separate: #separate,
        })
    });
    array("LISTS", &quote!(SharedList), rows)
}
