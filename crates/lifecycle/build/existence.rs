//! `existence.yaml`.

use std::collections::BTreeMap;

use proc_macro2::TokenStream;
use quote::quote;
use serde::Deserialize;

use super::tokens::{array, list, map};

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Table {
    global: Vec<String>,
    organization_wide: Vec<String>,
    stateful: BTreeMap<String, Class>,
    stateless_with: BTreeMap<String, String>,
    must_be_empty: Vec<String>,
    deletion_protections: BTreeMap<String, Vec<String>>,
    derived_identifiers: BTreeMap<String, String>,
    name_or_arn_parts: BTreeMap<String, String>,
    creation_stamps: Vec<StampCall>,
}

#[derive(Deserialize)]
#[serde(rename_all = "kebab-case")]
enum Class {
    Store,
    Identity,
    Machine,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct StampCall {
    r#type: String,
    service: String,
    request: StampRequest,
    result: String,
}

#[derive(Deserialize)]
#[serde(untagged, deny_unknown_fields, expecting = "`target`, `version` and `body`, or `action` and `path`")]
enum StampRequest {
    Json { target: String, version: String, body: String },
    Get { action: String, path: String },
}

pub fn emit(table: &Table) -> TokenStream {
    let identifiers = table.derived_identifiers.iter().map(|(cfn_type, format)| quote!((#cfn_type, #format)));
    let parts = table.name_or_arn_parts.iter().map(|(cfn_type, format)| quote!((#cfn_type, #format)));
    let members = table.stateless_with.iter().map(|(cfn_type, property)| quote!((#cfn_type, #property)));
    let classes = table.stateful.iter().map(|(cfn_type, class)| match class {
        Class::Store => quote!((#cfn_type, Class::Store)),
        Class::Identity => quote!((#cfn_type, Class::Identity)),
        Class::Machine => quote!((#cfn_type, Class::Machine)),
    });
    let calls = table.creation_stamps.iter().map(|StampCall { r#type: cfn_type, service, request, result }| {
        let request = match request {
            StampRequest::Json { target, version, body } => {
                quote!(StampRequest::Json { target: #target, version: #version, body: #body })
            }
            StampRequest::Get { action, path } => quote!(StampRequest::Get { action: #action, path: #path }),
        };
        quote!(StampCall { cfn_type: #cfn_type, service: #service, request: #request, result: #result })
    });
    TokenStream::from_iter([
        list("GLOBAL", &table.global),
        list("ORGANIZATION_WIDE", &table.organization_wide),
        array("STATEFUL", &quote!((&str, Class)), classes),
        array("STATELESS_WITH", &quote!((&str, &str)), members),
        list("MUST_BE_EMPTY", &table.must_be_empty),
        map("DELETION_PROTECTIONS", &table.deletion_protections),
        array("DERIVED_IDENTIFIERS", &quote!((&str, &str)), identifiers),
        array("NAME_OR_ARN_PARTS", &quote!((&str, &str)), parts),
        array("STAMP_CALLS", &quote!(StampCall), calls),
    ])
}
