//! How the commands report a value that the package cannot hold.

use std::fs;

use serde_json::{Value, json};
use tempfile::TempDir;

use crate::checkout::{pin, run, schema, write};

const LIMITS: &str = "cf-schemas/limits.yaml";
const LIMIT: &str = "- kind: large-integer\n  reason: Released.\n  places: [some:Thing.size]\n";
const GAP: &str = "\"some:Thing.size\": the schema allows more than the 32 bits of C# and Java (large-integer)";

fn with_size(type_name: &str, maximum: u64) -> String {
    let mut document: Value = schema(type_name, "Name").parse().unwrap();
    document["properties"]["Size"] = json!({"type": "integer", "maximum": maximum});
    document.to_string()
}

/// A checkout that has accepted a type with a small integer.
fn accepted() -> TempDir {
    let checkout = TempDir::new().unwrap();
    fs::create_dir_all(checkout.path().join("cf-schemas/overlays")).unwrap();
    pin(checkout.path(), &[("a.json", &with_size("AWS::Some::Thing", 100))]);
    let (has_succeeded, _, error) = run(checkout.path(), &["generate", "--strict"]);
    assert!(has_succeeded && !error.contains("warning"), "{error}");
    checkout
}

#[test]
fn new_limit_is_reported_and_fails_strict_until_it_is_listed() {
    let checkout = accepted();
    let path = checkout.path();
    let report = || fs::read_to_string(path.join("generated/report/changes.md")).unwrap();
    pin(path, &[("a.json", &with_size("AWS::Some::Thing", 1 << 40))]);

    for command in ["generate", "accept", "generate"] {
        let (has_succeeded, _, error) = run(path, &[command]);
        assert!(has_succeeded && error.contains(&format!("warning: {GAP}\n")), "{command}: {error}");
        assert!(report().contains("## Values that the package cannot hold (1)") && report().contains(GAP));
    }
    assert!(run(path, &["report"]).1.contains(GAP));
    let (has_succeeded, _, error) = run(path, &["generate", "--strict"]);
    assert!(!has_succeeded && error.contains(GAP) && error.contains("cannot hold 1 value, and --strict"), "{error}");

    write(&path.join(LIMITS), LIMIT.as_bytes());
    for arguments in [&["generate"][..], &["generate", "--strict"]] {
        let (has_succeeded, _, error) = run(path, arguments);
        assert!(has_succeeded && !error.contains("warning") && !report().contains(GAP), "{error}");
    }
}

#[test]
fn limit_that_no_longer_applies_fails_strict() {
    let checkout = accepted();
    write(&checkout.path().join(LIMITS), LIMIT.as_bytes());
    let (has_succeeded, _, error) = run(checkout.path(), &["generate", "--strict"]);
    assert!(!has_succeeded && error.contains(&format!("{LIMITS}:3:12: some:Thing.size has no such limit")), "{error}");
}

#[test]
fn added_schema_only_gets_a_warning() {
    let checkout = accepted();
    write(&checkout.path().join("mine/store.json"), with_size("Acme::Data::Store", 1 << 40).as_bytes());
    let (has_succeeded, _, error) = run(checkout.path(), &["generate", "--strict", "--add", "mine"]);
    assert!(has_succeeded && error.contains("warning: \"acmedata:Store.size\": the schema allows more"), "{error}");
}
