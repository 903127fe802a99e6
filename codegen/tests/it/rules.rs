//! cfn-lint's rules, from the pinned package to `rules.tsv` and the change report.

use std::fs;
use std::path::Path;

use serde_json::{Value, json};
use tempfile::TempDir;

use crate::checkout::{pin_with, run, schema, write};

fn module(name: &str, file: &str, code: &str) -> String {
    let keyword = "Resources/AWS::Some::Thing/Properties/Name";
    format!("class Rule(Base):\n    id = '{name}'\n    shortdesc = 'Names'\n    load('{keyword}', '{file}')\n{code}")
}

/// Pins a package with one rule for each name, schema and code.
fn pin(checkout: &Path, rules: &[(&str, Value, &str)]) {
    let mut files = Vec::new();
    for (name, schema, code) in rules {
        files.push((format!("some/rules/resources/{name}.py"), module(name, &format!("{name}.json"), code)));
        files.push((format!("some/schemas/extensions/thing/{name}.json"), schema.to_string()));
    }
    let files = Vec::from_iter(files.iter().map(|(name, text)| (name.as_str(), text.as_str())));
    pin_with(checkout, &[("a.json", &schema("AWS::Some::Thing", "Name"))], &files);
}

/// Returns the messages.
#[track_caller]
fn succeed(checkout: &Path, arguments: &[&str]) -> String {
    let (has_succeeded, _, messages) = run(checkout, arguments);
    assert!(has_succeeded, "{messages}");
    messages
}

#[test]
fn only_errors_are_embedded() {
    let folder = TempDir::new().unwrap();
    let checkout = folder.path();
    fs::create_dir_all(checkout.join("cf-schemas/overlays")).unwrap();
    write(&checkout.join("cf-schemas/rules.yaml"), b"adjusted: [{rules: [W2], reason: dates, lifecycle: true}]");
    pin(checkout, &["E1", "I1", "W1", "W2"].map(|name| (name, json!({"pattern": "^a"}), "")));
    succeed(checkout, &["generate"]);
    let output = fs::read_to_string(checkout.join("generated/rules.tsv")).unwrap();
    assert_eq!(Vec::from_iter(output.lines().map(|line| &line[..2])), ["E1", "W2"]);
}

#[test]
fn location_at_an_unusable_type_is_reported_until_it_has_successors() {
    let folder = TempDir::new().unwrap();
    let checkout = folder.path();
    fs::create_dir_all(checkout.join("cf-schemas/overlays")).unwrap();
    let module = module("E1", "E1.json", "").replace("Some::Thing", "Some::Legacy");
    let files = [("some/rules/resources/E1.py", module.as_str()), ("some/schemas/extensions/thing/E1.json", "{}")];
    pin_with(checkout, &[("a.json", &schema("AWS::Some::Thing", "Name"))], &files);
    let messages = succeed(checkout, &["generate"]);
    assert!(messages.contains("E1 applies to AWS::Some::Legacy, which Cloud Control does not support"), "{messages}");

    write(&checkout.join("cf-schemas/rules.yaml"), b"successors: {'AWS::Some::Legacy': ['AWS::Some::Thing']}");
    let messages = succeed(checkout, &["generate"]);
    assert!(!messages.contains("rules.yaml"), "{messages}");
    let output = fs::read_to_string(checkout.join("generated/rules.tsv")).unwrap();
    assert_eq!(output, "E1\tAWS::Some::Legacy/Name AWS::Some::Thing/Name\t{}\n");
}

#[test]
fn refresh_finds_new_rules_and_lists_the_changes() {
    let folder = TempDir::new().unwrap();
    let checkout = folder.path();
    let read = |path: &str| fs::read_to_string(checkout.join(path)).unwrap();
    fs::create_dir_all(checkout.join("cf-schemas/overlays")).unwrap();
    let letter = || json!({"pattern": "^a"});
    pin(checkout, &[("E1", letter(), ""), ("E2", letter(), ""), ("E3", letter(), "")]);
    succeed(checkout, &["accept"]);
    assert!(read("generated/rules.tsv").starts_with("E1\tAWS::Some::Thing/Name\t{\"pattern\":\"^a\"}\n"));

    let corrections = "omitted: {E7: AWS accepts it, E9: gone}\nadjusted: [{rules: [E8], reason: r, patch: [{op: remove, path: /x}]}]";
    write(&checkout.join("cf-schemas/rules.yaml"), corrections.as_bytes());
    let rules = [
        ("E1", letter(), ""),
        ("E2", json!({"pattern": "^b"}), ""),
        ("E4", letter(), ""),
        ("E5", letter(), "    def validate(self): pass"),
        ("E6", json!({"enum": Vec::from_iter(0..100)}), ""),
        ("E7", letter(), ""),
        ("E8", letter(), ""),
    ];
    pin(checkout, &rules);
    let messages = succeed(checkout, &["generate"]);
    for warning in ["E5 is omitted until it is reviewed", "E8 is omitted until it is reviewed", "there is no rule E9"] {
        assert!(messages.contains(warning), "{messages}");
    }
    let output = read("generated/rules.tsv");
    assert_eq!(Vec::from_iter(output.lines().map(|line| &line[..2])), ["E1", "E2", "E4"]);
    let report = read("generated/report/changes.md");
    let changes = "- E2 (Names): changed\n- E4 (Names): new\n- E5 (Names): omitted: its own code may skip findings\n\
                   - E6 (Names): omitted: it is a list that ages\n- E7 (Names): omitted: AWS accepts it\n";
    assert!(report.contains(changes) && report.contains("- E3: removed") && !report.contains("E1"), "{report}");

    // AWS's own archives have no rules.
    write(&checkout.join("schemas/a.json"), schema("AWS::Some::Thing", "Name").as_bytes());
    let messages = succeed(checkout, &["generate", "--source", "schemas"]);
    assert!(!messages.contains("rules.yaml"), "{messages}");
    assert_eq!(read("generated/rules.tsv"), "");
    assert!(read("generated/report/changes.md").contains("- all rules are absent"));
}
