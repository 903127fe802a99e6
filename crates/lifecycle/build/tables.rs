//! The constants of each table.

use std::collections::{BTreeMap, BTreeSet};

use proc_macro2::TokenStream;
use quote::quote;
use semantics::compile::tokens::{array, list, map, option, pairs, string, strings, tuple};
use semantics::compile::{equivalents, stateful, structs};
use semantics::formats::{Existence, NameRule, Replacement, SharedList, StableOutputs, StampRequest};
use semantics::names::CfnType;
use semantics::updates::Updates;
use semantics::writes::{Copies, TypeRow, Writes};
use semantics::{Tables, sections};

const SERVICE_NAMES: &str = include_str!("../../../cf-schemas/semantics/service-names.tsv");

/// Returns the name and the code of each file.
pub fn emit(tables: &Tables) -> [(&'static str, TokenStream); 8] {
    [
        ("equivalents.rs", equivalents(&tables.equivalents)),
        ("existence.rs", existence(&tables.existence)),
        ("names.rs", names(&tables.names)),
        ("replacement.rs", replacement(&tables.replacement)),
        ("shared-lists.rs", array("LISTS", &quote!(SharedList), tables.shared_lists.iter().map(shared_list))),
        ("stable-outputs.rs", stable_outputs(&tables.stable_outputs)),
        ("updates.rs", updates(&tables.updates)),
        ("writes.rs", writes(&tables.writes)),
    ]
}

fn updates(table: &Updates) -> TokenStream {
    let sections = sections! { table:
        not_resent, resent, actions, not_protective, removed, formats, unchangeable, conditional, accepted,
        excluded, rejected_empty, rejected_items, rejected_defaults, kept, growing, ordered, independent, not_imported,
    };
    TokenStream::from_iter([
        structs::emit("Row", sections),
        structs::emit("Granting", sections! { table: granting }),
        structs::emit("Superseded", sections! { table: superseded }),
        list("PROTECTIVE", &table.protective),
        list("REQUEST_OPTIONS", &table.request_options),
    ])
}

/// Only descriptions use `pitfalls` and `captures`.
fn writes(table: &Writes) -> TokenStream {
    let types = |name, rows: &[TypeRow]| list(name, &Vec::from_iter(rows.iter().map(|row| &*row.r#type)));
    let copies = table.copies.iter().map(|Copies { r#type: cfn_type, names: (one, other), filled }| {
        tuple([string(cfn_type), tuple([string(one), string(other)]), strings(filled)])
    });
    let echoes = table.echoes.iter().map(|row| tuple([string(&row.r#type), string(&row.input), string(&row.output)]));
    TokenStream::from_iter([
        types("OVERWRITING", &table.overwriting),
        pairs("ONE_AT_A_TIME", table.one_at_a_time.iter().map(|row| (&row.r#type, &row.within))),
        types("DATA_ACCESS", &table.data_access),
        pairs("CRASHES_UNDER_NEW_PARENT", table.crashes_under_new_parent.iter().map(|row| (&row.r#type, &row.within))),
        types("IRREPARABLE", &table.irreparable),
        map("UNRELATED_STATUSES", &table.unrelated_statuses),
        map("ADJUSTED", &table.adjusted),
        map("INAPPLICABLE", &table.inapplicable),
        map("EXTENDED", &table.extended),
        map("ATTRIBUTES", &table.attributes),
        map("EXTENDED_BY_USERS", &table.extended_by_users),
        array("COPIES", &quote!((&str, (&str, &str), &[&str])), copies),
        list("NOT_DOCUMENTS", &table.not_documents),
        array("ECHOES", &quote!((&str, &str, &str)), echoes),
        structs::emit("UnseenInput", sections!(table: delete_only, unreadable)),
        pairs("DELETES", table.deletes.iter().map(|row| (&row.r#type, &row.effect))),
    ])
}

fn existence(table: &Existence) -> TokenStream {
    let calls = table.creation_stamps.iter().map(|call| {
        let (cfn_type, service, result) = (&*call.r#type, &call.service, &call.result);
        let request = match &call.request {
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
        stateful(&table.stateful),
        map("STATELESS", &table.stateless),
        pairs("STATELESS_WITH", &table.stateless_with),
        list("MUST_BE_EMPTY", &table.must_be_empty),
        map("DELETION_PROTECTIONS", &table.deletion_protections),
        pairs("DERIVED_IDENTIFIERS", &table.derived_identifiers),
        pairs("NAME_OR_ARN_PARTS", &table.name_or_arn_parts),
        array("STAMP_CALLS", &quote!(StampCall), calls),
    ])
}

/// Adds the patterns of `service-names.tsv`.
fn names(table: &BTreeMap<CfnType, NameRule>) -> TokenStream {
    let service_patterns: BTreeMap<&str, &str> = SERVICE_NAMES.lines().filter_map(service_pattern).collect();
    let types: BTreeSet<&str> = table.keys().map(|name| &**name).chain(service_patterns.keys().copied()).collect();
    let rows = types.iter().map(|&cfn_type| {
        let row = table.get(cfn_type);
        let pattern = option(row.and_then(|row| row.pattern.as_ref()));
        let paths = row.map(|row| [&row.nested, &row.copy_of, &row.zone_of].map(Option::as_ref));
        let [nested, copy_of, zone_of] = paths.unwrap_or_default().map(option);
        let excluded_by = strings(row.map_or(&[][..], |row| &row.excluded_by));
        let service_pattern = option(service_patterns.get(cfn_type));
        quote!(NameRule {
            cfn_type: #cfn_type,
            pattern: #pattern,
            service_pattern: #service_pattern,
            compiled: OnceLock::new(),
            excluded_by: #excluded_by,
            nested: #nested,
            copy_of: #copy_of,
            zone_of: #zone_of,
        })
    });
    array("RULES", &quote!(NameRule), rows)
}

/// Returns the type and the pattern of a line that has one. Lowering applies the lengths.
fn service_pattern(line: &str) -> Option<(&str, &str)> {
    let mut cells = line.split('\t');
    Some((cells.next()?, cells.nth(3).filter(|pattern| !pattern.is_empty())?))
}

fn replacement(table: &Replacement) -> TokenStream {
    TokenStream::from_iter([
        list("UNCONSTRAINED", &table.unconstrained),
        list("SINGLETONS", &table.singletons),
        list("SINGLETON_SUFFIXES", &table.singleton_suffixes),
        list("EXCLUSIVE_BY_DEFAULT", &table.exclusive_by_default),
        map("EXCLUSIVE", &table.exclusive),
    ])
}

fn shared_list(row: &SharedList) -> TokenStream {
    let (cfn_type, path, ip_permission) = (&*row.r#type, &*row.path, row.ip_permission);
    let key = if row.key.is_empty() { quote!(&["."]) } else { strings(&row.key) };
    let [caseless, secret] = [&row.caseless, &row.secret].map(|field| strings(field));
    let [filled_in, alias] = [&row.filled_in, &row.alias].map(|field| option(field.as_ref()));
    let separate = row.separate.as_ref().map(|(cfn_type, owner)| tuple([string(cfn_type), string(owner)]));
    let separate = separate.map_or(quote!(None), |separate| quote!(Some(#separate)));
    let default = row.default.iter().map(|entry| {
        let members = entry.iter().map(|(name, value)| tuple([string(name), string(value)]));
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
}

fn stable_outputs(table: &StableOutputs) -> TokenStream {
    let dependent = table.dependent.iter();
    let dependent = dependent.map(|(name, row)| tuple([string(name), strings(&row.outputs), strings(&row.inputs)]));
    TokenStream::from_iter([
        list("ALWAYS", &table.always),
        map("FIXED", &table.fixed),
        array("DEPENDENT", &quote!((&str, &[&str], &[&str])), dependent),
    ])
}
