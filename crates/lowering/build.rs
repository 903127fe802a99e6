//! Compiles the rows of `cf-schemas/semantics/` that descriptions mention to Rust constants.
#![allow(clippy::disallowed_methods, reason = "a build script reads its inputs and Cargo's environment")]

use std::path::Path;

use proc_macro2::TokenStream;
use quote::quote;
use semantics::compile::tokens::{array, map, pairs, strings};
use semantics::compile::{equivalents, stateful, structs};
use semantics::{Tables, sections};

fn main() {
    if let Err(error) = compile() {
        error.to_string().lines().for_each(|line| println!("cargo::error={line}"));
    }
}

fn compile() -> Result<(), Box<dyn std::error::Error>> {
    let mut tables = Tables::default();
    for name in ["equivalents", "existence", "names", "shared-lists", "updates", "writes"] {
        let path = format!("../../cf-schemas/semantics/{name}.yaml");
        println!("cargo::rerun-if-changed={path}");
        let yaml = std::fs::read_to_string(&path).map_err(|error| format!("{path}: {error}"))?;
        tables.read(&format!("{name}.yaml"), &yaml).map_err(|error| format!("{path}: {error}"))?;
    }
    Ok(std::fs::write(Path::new(&std::env::var("OUT_DIR")?).join("tables.rs"), emit(&tables).to_string())?)
}

fn emit(tables: &Tables) -> TokenStream {
    let Tables { updates, writes, .. } = tables;
    let nested_names = tables.names.iter().filter_map(|(cfn_type, rule)| Some((cfn_type, rule.nested.as_ref()?)));
    let lists = tables.shared_lists.iter().map(|row| {
        let (cfn_type, path, filled_by) = (&*row.r#type, &*row.path, strings(&row.filled_by));
        let has_default = !row.default.is_empty();
        quote!(SharedList { cfn_type: #cfn_type, path: #path, filled_by: #filled_by, has_default: #has_default })
    });
    TokenStream::from_iter([
        equivalents(&tables.equivalents),
        stateful(&tables.existence.stateful),
        map("STATELESS", &tables.existence.stateless),
        pairs("NESTED_NAMES", nested_names),
        array("SHARED_LISTS", &quote!(SharedList), lists),
        structs::emit("Update", sections!(updates: removed, unchangeable, conditional, accepted)),
        structs::emit("Granting", sections!(updates: granting)),
        structs::emit("Overwriting", sections!(writes: overwriting)),
        map("ADJUSTED", &writes.adjusted),
        map("EXTENDED", &writes.extended),
        structs::emit("UnseenInput", sections!(writes: delete_only, unreadable)),
        structs::emit("Pitfall", sections!(writes: pitfalls)),
        structs::emit("Capture", sections!(writes: captures)),
        structs::emit("Delete", sections!(writes: deletes)),
    ])
}
