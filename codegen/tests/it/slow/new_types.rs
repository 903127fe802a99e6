//! What a refresh does for new types: their aliases, and the question whether they hold data.

use std::fs;
use std::path::Path;

use codegen::compat::names::NameLock;
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::checkout::{pin, run, schema, write};

const EXISTENCE: &str = "cf-schemas/semantics/existence.yaml";

fn plain(type_name: &str) -> Value {
    schema(type_name, "Name").parse().unwrap()
}

/// Owns the object type `CageDoor` and the enum `CageMode`.
fn cage() -> Value {
    let mut cage = plain("AWS::Zoo::Cage");
    cage["definitions"] = json!({"Door": {"type": "object", "properties": {"Color": {"type": "string"}}}});
    cage["properties"]["Door"] = json!({"$ref": "#/definitions/Door"});
    cage["properties"]["Mode"] = json!({"type": "string", "enum": ["OPEN"]});
    cage
}

/// A checkout that has accepted the cage.
fn checkout() -> TempDir {
    let folder = TempDir::new().unwrap();
    fs::create_dir_all(folder.path().join("cf-schemas/overlays")).unwrap();
    refresh(folder.path(), &[], &["accept"]);
    folder
}

/// Pins the cage and `others`, and returns the output of a command that must succeed.
#[track_caller]
fn refresh(root: &Path, others: &[Value], command: &[&str]) -> String {
    let schemas = others.iter().cloned().chain([cage()]).enumerate();
    let files = Vec::from_iter(schemas.map(|(index, schema)| (format!("{index}.json"), schema.to_string())));
    pin(root, &Vec::from_iter(files.iter().map(|(name, text)| (name.as_str(), text.as_str()))));
    let (has_succeeded, output, error) = run(root, command);
    assert!(has_succeeded, "{error}");
    output
}

fn read(root: &Path, path: &str) -> String {
    fs::read_to_string(root.join(path)).unwrap()
}

/// Each resource that has an alias in the package schema, followed by that alias.
fn aliases(root: &Path, others: &[Value]) -> Vec<String> {
    let package: Value = refresh(root, others, &["export", "schema"]).parse().unwrap();
    let resources = package["resources"].as_object().unwrap().iter();
    let pairs = resources.filter_map(|(token, spec)| Some(format!("{token} {}", spec["aliases"][0]["type"].as_str()?)));
    pairs.map(|pair| pair.replace("aws-native:", "")).collect()
}

#[test]
fn resource_named_like_a_nested_type_gets_its_published_token_as_an_alias() {
    let folder = checkout();
    let root = folder.path();
    let added = ["AWS::Zoo::CageDoor", "AWS::Zoo::CageMode", "AWS::Zoo::PondV2"].map(plain);
    let expected = ["zoo:CageDoor2 zoo:CageDoor", "zoo:CageMode2 zoo:CageMode"];
    assert_eq!(aliases(root, &added), expected);

    let before = read(root, "cf-schemas/names.lock");
    refresh(root, &added, &["accept"]);
    let lock = read(root, "cf-schemas/names.lock");
    assert!(lock.contains("resource\tCageDoor2\tAWS::Zoo::CageDoor\tgetCageDoor2\tCageDoor\n"), "{lock}");
    assert!(before.lines().all(|old| old.starts_with("module\tzoo") || lock.lines().any(|new| new == old)), "{lock}");
    let index = read(root, "generated/src/index.rs");
    assert!(index.contains(r#"("aws-native:zoo:CageDoor", "aws-native:zoo:CageDoor2")"#), "{index}");
    assert_eq!(aliases(root, &added), expected);
    // Stacks still need the token after AWS has retired the type.
    assert_eq!(aliases(root, &[]), expected);
}

#[test]
fn two_resources_never_share_a_token() {
    let folder = checkout();
    let root = folder.path();
    // The names of a generated and of a hand-written resource.
    assert_eq!(aliases(root, &["AWS::ZOO::Cage", "AWS::Index::ExtensionResource"].map(plain)), [""; 0]);

    refresh(root, &[plain("AWS::Zoo::CageDoor")], &["accept"]);
    let rivals = ["AWS::ZOO::CageDoor", "AWS::Zoo::CageDoor", "AWS::Zoo::CageDoor2"].map(plain);
    assert_eq!(aliases(root, &rivals), ["zoo:CageDoor2 zoo:CageDoor"]);
    refresh(root, &rivals, &["generate", "--forget-names", "aws-native:zoo:CageDoor"]);
    assert!(read(root, "cf-schemas/names.lock").contains("resource\tCageDoor3\tAWS::ZOO::CageDoor\tgetCageDoor3\n"));
}

#[test]
fn older_lock_gains_its_alias_and_a_contradicted_alias_is_an_error() {
    let parse =
        |rest: &str| NameLock::parse(&format!("module\tzoo\t1\nresource\tDoor2\tAWS::Zoo::Door\t-{rest}\nend\t1\n"));
    assert!(parse("").unwrap().render().contains("\tAWS::Zoo::Door\t-\tDoor\n"));
    assert_eq!(parse("\tDoor"), parse(""));
    for rest in ["\tGate", "\tDoor\ngone\tresource\tDoor\t-\t-", "\tDoor\nresource\tDoor3\tAWS::ZOO::Door\t-\tDoor"] {
        assert!(parse(rest).unwrap_err().reason.starts_with("the alias "), "{rest:?}");
    }
}

#[test]
fn report_lists_every_type_until_it_is_reviewed_and_fails_nothing() {
    let folder = checkout();
    let root = folder.path();
    for (file, text) in [("name-limits", "[]"), ("sets", "rules: []"), ("equality", "[]")] {
        write(&root.join(format!("cf-schemas/semantics/{file}.yaml")), text.as_bytes());
    }
    let mut keeper = plain("AWS::Zoo::Keeper");
    keeper["handlers"]["delete"]["permissions"] = json!(["zoo:DeleteKeeper", "zoo:DeleteTags", "zoo:DeleteMemory"]);
    let store: Value = schema("AWS::Zoo::SeedStore", "KmsKeyId").parse().unwrap();
    let added = [plain("AWS::Zoo::Bench"), plain("AWS::Zoo::Vault"), keeper, store];
    let listed = |existence: &str| {
        write(&root.join(EXISTENCE), existence.as_bytes());
        refresh(root, &added, &["generate", "--strict"]);
        assert_eq!(read(root, EXISTENCE), existence);
        let report = read(root, "generated/report/changes.md");
        Vec::from_iter(report.lines().filter_map(|line| Some(line.strip_prefix("- `AWS::Zoo::")?.replace('`', ""))))
    };
    let expected = [
        "SeedStore: its name, encryption (kmsKeyId)",
        "Keeper: may delete a store (zoo:DeleteMemory)",
        "Bench: no sign",
    ];
    let existence =
        "stateful: {AWS::Zoo::Vault: store}\nmust-be-empty: [AWS::Zoo::SeedStore]\nstateless: {AWS::Zoo: [Cage]}\n";
    assert_eq!(listed(existence), expected);
    let json: Value = refresh(root, &added, &["report", "--json", "--fail-on", "breaking", "--fail-on", "deployment"])
        .parse()
        .unwrap();
    assert_eq!(json["unreviewed"][2], json!({"type": "AWS::Zoo::Bench", "signs": []}));
    assert_eq!(listed("stateful: [").len(), added.len() + 1);

    refresh(root, &added, &["accept"]);
    assert_eq!(read(root, EXISTENCE), "stateful: [");
    assert_eq!(listed(existence), expected);
    assert_eq!(listed("stateless: {AWS::Zoo: [Bench, Cage, Keeper, SeedStore, Vault]}\n"), [""; 0]);
}
