//! Schema reports for the published and the embedded schemas.

#![allow(clippy::unwrap_used, clippy::print_stderr, reason = "tests may panic and print")]

use crate::support::stale::assert_few_stale;
use emulator::{SchemaReport, SchemaSource, check_schemas};
use serde_json::Value;
use std::collections::BTreeSet;
use std::path::PathBuf;

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../cf-schemas/download/resources");
/// Types with a pattern that is unsupported because it has a backreference.
const NOT_CHECKED: [&str; 1] = ["AWS::SecurityHub::Insight"];

fn check(report: &SchemaReport) {
    eprintln!("{report}");
    assert!(report.provisionable * 10 > report.types * 8, "most types must be provisionable: {report}");
    let is_known = |warning: &str| NOT_CHECKED.iter().any(|type_name| warning.starts_with(type_name));
    let patterns: Vec<&String> =
        report.warnings.iter().filter(|warning| warning.contains("pattern") && !is_known(warning)).collect();
    assert_few_stale(&patterns, report.types);
    let others: Vec<&String> = report.warnings.iter().filter(|warning| !warning.contains("pattern")).collect();
    assert!(!others.iter().any(|warning| warning.contains("not a resource schema")), "{others:?}");
}

#[test]
fn embedded_schemas_load_completely() {
    let report = check_schemas(&SchemaSource::Embedded).expect("run `make generate` first");
    let bundle = std::fs::read(concat!(env!("CARGO_MANIFEST_DIR"), "/../generated/resource-schemas.zst")).unwrap();
    assert_eq!(report.types, cfn::bundle::Bundle::open(&bundle).unwrap().type_names().count());
    check(&report);
}

#[test]
fn published_schemas_load_completely() {
    let folder = PathBuf::from(FOLDER);
    let report = check_schemas(&SchemaSource::Path(folder)).expect("run `make generate` first");
    assert_eq!(report.types, std::fs::read_dir(FOLDER).unwrap().count());
    check(&report);
}

#[test]
fn nearly_all_patterns_compile() {
    let files = std::fs::read_dir(FOLDER).expect("run `make generate` first");
    let mut patterns = BTreeSet::new();
    for file in files {
        let schema: Value = serde_json::from_str(&std::fs::read_to_string(file.unwrap().path()).unwrap()).unwrap();
        collect(&schema, &mut patterns);
    }
    let failing: Vec<&String> =
        patterns.iter().filter(|pattern| cfn::java_pattern::compile(pattern).is_none()).collect();
    eprintln!("{} patterns, {} do not compile: {failing:?}", patterns.len(), failing.len());
    assert!(failing.len() * 500 < patterns.len(), "{failing:?}");
}

fn collect(node: &Value, patterns: &mut BTreeSet<String>) {
    match node {
        Value::Object(fields) => {
            if let Some(pattern) = fields.get("pattern").and_then(Value::as_str) {
                patterns.insert(pattern.to_owned());
            }
            if let Some(by_pattern) = fields.get("patternProperties").and_then(Value::as_object) {
                patterns.extend(by_pattern.keys().cloned());
            }
            fields.values().for_each(|field| collect(field, patterns));
        }
        Value::Array(items) => items.iter().for_each(|item| collect(item, patterns)),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
    }
}
