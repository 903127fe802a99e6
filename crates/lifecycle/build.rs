//! Compiles some of the tables in `cf-schemas/semantics/` to Rust constants.
#![allow(clippy::disallowed_methods, reason = "a build script reads its inputs and Cargo's environment")]

/// One module per table, named after its file, which explains each field.
mod build {
    pub mod equivalents;
    pub mod existence;
    pub mod names;
    pub mod replacement;
    pub mod shared_lists;
    pub mod stable_outputs;
    pub mod tokens;
    pub mod updates;
    pub mod writes;
}

use std::path::Path;

use proc_macro2::TokenStream;
use serde::Deserialize;
use serde::de::DeserializeOwned;

type Result<T> = std::result::Result<T, Box<dyn std::error::Error>>;

/// The `evidence` of a row. Like its `source`, it is required but not compiled.
#[derive(Deserialize)]
#[serde(rename_all = "lowercase")]
enum Evidence {
    Seen,
    Handler,
    Inferred,
}

fn main() {
    let results = [
        compile("equivalents", build::equivalents::emit),
        compile("existence", build::existence::emit),
        compile("names", build::names::emit),
        compile("replacement", build::replacement::emit),
        compile("shared-lists", build::shared_lists::emit),
        compile("stable-outputs", build::stable_outputs::emit),
        compile("updates", build::updates::emit),
        compile("writes", build::writes::emit),
    ];
    for error in results.into_iter().filter_map(Result::err) {
        error.to_string().lines().for_each(|line| println!("cargo::error={line}"));
    }
}

fn compile<T: DeserializeOwned>(name: &str, emit: fn(&T) -> TokenStream) -> Result<()> {
    let path = format!("../../cf-schemas/semantics/{name}.yaml");
    println!("cargo::rerun-if-changed={path}");
    let yaml = std::fs::read_to_string(&path).map_err(|error| format!("{path}: {error}"))?;
    let table = serde_saphyr::from_str(&yaml).map_err(|error| format!("{path}: {error}"))?;
    let output = Path::new(&std::env::var("OUT_DIR")?).join(format!("{name}.rs"));
    Ok(std::fs::write(output, emit(&table).to_string())?)
}
