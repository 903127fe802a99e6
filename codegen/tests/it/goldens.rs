//! Golden tests: `golden/NAME/schema.json` holds one or more schemas, and `expected.txt` their output.
//!
//! `ACCEPT_GOLDENS=1 cargo test --workspace --test it goldens` rewrites the expected files.
#![allow(clippy::disallowed_methods, reason = "the switch that rewrites goldens is read from the environment")]

use crate::common;

use codegen::source::semantics::{FILES, Semantics};
use common::facts::facts;
use common::run_with;
use serde_json::Value;
use std::fs;
use std::path::{Path, PathBuf};

fn goldens() -> Vec<PathBuf> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/golden");
    let mut goldens: Vec<PathBuf> = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()).collect();
    goldens.sort();
    goldens
}

/// Loads the committed semantics, on which some goldens depend.
fn semantics() -> Semantics {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../cf-schemas/semantics");
    let contents = FILES.map(|name| fs::read_to_string(folder.join(name)).unwrap());
    Semantics::parse([0, 1, 2].map(|index| (FILES[index], contents[index].as_str()))).unwrap()
}

#[test]
fn output_matches_goldens() {
    let semantics = semantics();
    let accept = std::env::var_os("ACCEPT_GOLDENS").is_some();
    let mut differing = Vec::new();
    for golden in goldens() {
        let name = golden.file_name().unwrap().to_string_lossy().into_owned();
        let text = fs::read(golden.join("schema.json")).unwrap_or_else(|error| unreachable!("{name}: {error}"));
        let schemas = match serde_json::from_slice(&text).unwrap() {
            Value::Array(schemas) => schemas,
            schema => vec![schema],
        };
        let found = facts(&run_with(semantics.clone(), schemas));

        let expected = golden.join("expected.txt");
        let known = fs::read_to_string(&expected).unwrap_or_default();
        if found == known {
            continue;
        }
        if accept {
            fs::write(&expected, found).unwrap();
            continue;
        }

        let first = found.lines().zip(known.lines()).find(|(found, known)| found != known);
        let first = first.map(|(found, known)| format!("\n    expected {known}\n    found    {found}"));
        differing.push(format!("\n  tests/golden/{name}/expected.txt{}", first.unwrap_or_default()));
    }

    assert!(
        differing.is_empty(),
        "{} goldens differ:{}\nIf that is right, run `ACCEPT_GOLDENS=1 cargo test --workspace --test it goldens` and read the diff.",
        differing.len(),
        differing.concat()
    );
    check_files();
}

/// Rejects stray files in golden folders.
fn check_files() {
    for golden in goldens() {
        let mut files: Vec<_> = fs::read_dir(&golden).unwrap().map(|entry| entry.unwrap().file_name()).collect();
        files.sort();
        assert_eq!(files, ["expected.txt", "schema.json"], "{}", golden.display());
    }
}
