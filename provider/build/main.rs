//! Compiles some of the tables in `cf-schemas/semantics/` to Rust constants, records the git commit and sets linker options.
#![allow(clippy::disallowed_methods, reason = "a build script reads Cargo's environment")]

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
#[path = "build/linker.rs"]
mod linker;

use std::path::Path;
use std::process::Command;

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
    record_commit();
    linker::configure();
    // In place of `debug_assertions`, which the development profile turns off.
    println!("cargo::rustc-check-cfg=cfg(development)");
    if !is_release() {
        println!("cargo::rustc-cfg=development");
    }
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

/// Sets `GIT_COMMIT` for `--version`. Development builds update it only when the sources change, so that a commit
/// alone does not recompile the crate.
fn record_commit() {
    println!("cargo::rerun-if-changed=src");
    if is_release()
        && let Some(reflog) = rev_parse(&["--git-path", "logs/HEAD"])
    {
        println!("cargo::rerun-if-changed={reflog}");
    }
    println!("cargo::rustc-env=GIT_COMMIT={}", rev_parse(&["--short", "HEAD"]).as_deref().unwrap_or("unknown"));
}

/// Whether the profile is `release` or inherits from it.
fn is_release() -> bool {
    std::env::var("PROFILE").is_ok_and(|profile| profile == "release")
}

fn rev_parse(arguments: &[&str]) -> Option<String> {
    let output = Command::new("git").args(["--git-dir=../.git", "rev-parse"]).args(arguments).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).trim().to_owned())
}

fn compile<T: DeserializeOwned>(name: &str, emit: fn(&T) -> TokenStream) -> Result<()> {
    let path = format!("../cf-schemas/semantics/{name}.yaml");
    println!("cargo::rerun-if-changed={path}");
    let yaml = std::fs::read_to_string(&path).map_err(|error| format!("{path}: {error}"))?;
    let table = serde_saphyr::from_str(&yaml).map_err(|error| format!("{path}: {error}"))?;
    let output = Path::new(&std::env::var("OUT_DIR")?).join(format!("{name}.rs"));
    Ok(std::fs::write(output, emit(&table).to_string())?)
}
