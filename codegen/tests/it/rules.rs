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
    assert_eq!(Vec::from_iter(output.lines().map(|line| &line[..2])), ["E1", "E2", "E3", "E4"]);
    let report = read("generated/report/changes.md");
    let changes = "- E2 (Names): changed\n\
                   - E3 (no longer in the package): kept as accepted at AWS::Some::Thing/Name until E5 is reviewed\n\
                   - E4 (Names): new\n- E5 (Names): omitted: its own code may skip findings\n\
                   - E6 (Names): omitted: it is a list that ages\n- E7 (Names): omitted: AWS accepts it\n";
    assert!(report.contains(changes) && !report.contains("E1"), "{report}");

    // AWS's own archives have no rules.
    write(&checkout.join("schemas/a.json"), schema("AWS::Some::Thing", "Name").as_bytes());
    let messages = succeed(checkout, &["generate", "--source", "schemas"]);
    assert!(!messages.contains("rules.yaml"), "{messages}");
    assert_eq!(read("generated/rules.tsv"), "");
    assert!(read("generated/report/changes.md").contains("- all rules are absent"));
}

/// Accepts the rules E1 and E2, which check the same name.
fn accepted_checkout() -> TempDir {
    let folder = TempDir::new().unwrap();
    fs::create_dir_all(folder.path().join("cf-schemas/overlays")).unwrap();
    pin(folder.path(), &[("E1", json!({"pattern": "^a"}), ""), ("E2", json!({"pattern": "^b"}), "")]);
    succeed(folder.path(), &["accept"]);
    folder
}

const CODE: &str = "    def validate(self): pass";

#[test]
fn rule_keeps_its_accepted_form_until_it_is_reviewed() {
    let folder = accepted_checkout();
    let checkout = folder.path();
    let read = |path: &str| fs::read_to_string(checkout.join(path)).unwrap();
    let accepted = read("generated/rules.tsv");
    pin(checkout, &[("E1", json!({"pattern": "^c"}), CODE), ("E2", json!({"pattern": "^d"}), CODE)]);
    succeed(checkout, &["generate"]);
    let report = read("generated/report/changes.md");
    assert!(report.contains("- E1 (Names): kept as accepted: its own code may skip findings"), "{report}");

    // Accepting the refresh is not a review.
    succeed(checkout, &["accept"]);
    let messages = succeed(checkout, &["generate", "--strict", "--without-docs"]);
    assert!(messages.contains("E1 keeps its accepted form until it is reviewed"), "{messages}");
    assert_eq!(read("generated/rules.tsv"), accepted);

    write(&checkout.join("cf-schemas/rules.yaml"), b"reviewed: [E1]\nomitted: {E2: AWS accepts it}");
    let messages = succeed(checkout, &["generate"]);
    assert!(!messages.contains("rules.yaml"), "{messages}");
    assert_eq!(read("generated/rules.tsv"), "E1\tAWS::Some::Thing/Name\t{\"pattern\":\"^c\"}\n");
}

#[test]
fn location_that_moves_to_an_unreviewed_rule_stays_checked() {
    let folder = accepted_checkout();
    let checkout = folder.path();
    let read = || fs::read_to_string(checkout.join("generated/rules.tsv")).unwrap();
    // E1 moves to another property, E2 disappears, and E3 takes their location.
    let (moved, heir) = (module("E1", "E1.json", "").replace("/Name", "/Size"), module("E3", "E1.json", CODE));
    let files = [
        ("some/rules/resources/E1.py", moved.as_str()),
        ("some/rules/resources/E3.py", heir.as_str()),
        ("some/schemas/extensions/thing/E1.json", "{}"),
    ];
    pin_with(checkout, &[("a.json", &schema("AWS::Some::Thing", "Name"))], &files);
    let expected = "E1\tAWS::Some::Thing/Size\t{}\nE1\tAWS::Some::Thing/Name\t{\"pattern\":\"^a\"}\n\
                    E2\tAWS::Some::Thing/Name\t{\"pattern\":\"^b\"}\n";
    for command in ["accept", "generate"] {
        let messages = succeed(checkout, &[command]);
        assert!(messages.contains("E3 is omitted until it is reviewed"), "{messages}");
        assert_eq!(read(), expected, "{command}");
    }

    write(&checkout.join("cf-schemas/rules.yaml"), b"reviewed: [E3]");
    succeed(checkout, &["generate"]);
    assert_eq!(read(), "E1\tAWS::Some::Thing/Size\t{}\nE3\tAWS::Some::Thing/Name\t{}\n");
    let report = fs::read_to_string(checkout.join("generated/report/changes.md")).unwrap();
    assert!(report.contains("- E2: removed"), "{report}");
}

#[test]
fn damaged_accepted_form_is_an_error() {
    let folder = accepted_checkout();
    write(&folder.path().join("cf-schemas/inventory/_rule-forms.txt"), b"# Forms\nE1\tAWS::Some::Thing/Name\t{\"pat");
    let (has_succeeded, _, error) = run(folder.path(), &["generate"]);
    assert!(!has_succeeded && error.contains("_rule-forms.txt:2: expected a rule; restore it"), "{error}");
}
