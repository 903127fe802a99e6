//! The messages about the user's schemas that the generator skips.

use std::fs;

use serde_json::Value;
use tempfile::TempDir;

use crate::checkout::{pin, run, schema, write};

/// A checkout that has accepted one type, and skips another.
struct Checkout(TempDir);

impl Checkout {
    fn new() -> Self {
        let checkout = Self(TempDir::new().unwrap());
        fs::create_dir_all(checkout.0.path().join("cf-schemas/overlays")).unwrap();
        let (thing, idea) = (schema("AWS::Some::Thing", "Name"), without(&["create"], "AWS::Some::Idea"));
        pin(checkout.0.path(), &[("a.json", &thing), ("b.json", &idea)]);
        assert_eq!(checkout.skips(&["accept"]), [""; 0]);
        checkout
    }

    fn add(&self, file: &str, text: &str) {
        write(&self.0.path().join("mine").join(file), text.as_bytes());
    }

    /// The lines about skipped schemas of a command that must succeed.
    #[track_caller]
    fn skips(&self, arguments: &[&str]) -> Vec<String> {
        let (has_succeeded, _, error) = run(self.0.path(), arguments);
        assert!(has_succeeded, "{error}");
        error.lines().filter(|line| line.starts_with("skipped ")).map(str::to_owned).collect()
    }
}

fn without(handlers: &[&str], type_name: &str) -> String {
    let mut document: Value = schema(type_name, "Name").parse().unwrap();
    document["handlers"].as_object_mut().unwrap().retain(|name, _| !handlers.contains(&name.as_str()));
    document.as_object_mut().unwrap().retain(|_, value| value.as_object().is_none_or(|it| !it.is_empty()));
    document.to_string()
}

#[test]
fn added_schema_is_named_with_its_reason_and_strict_still_passes() {
    let checkout = Checkout::new();
    checkout.add("store.json", &without(&["create", "read", "delete"], "Acme::Data::Store"));
    checkout.add("b.json", &without(&["read"], "AWS::Some::Plan"));
    checkout.add("user.json", &schema("Acme::Data::User", "Name"));
    let expected = [
        "skipped AWS::Some::Plan (mine: b.json): not provisionable: no read handler",
        "skipped Acme::Data::Store (mine: store.json): not provisionable: no create, read, delete handler",
    ];
    // The second run repeats the messages of the first from its stamp.
    for command in [&["generate"][..], &["generate"], &["generate", "--strict"], &["export", "schema"]] {
        assert_eq!(checkout.skips(&[command, &["--add", "mine"]].concat()), expected, "{command:?}");
    }
}

#[test]
fn own_type_in_a_source_is_named_too() {
    let checkout = Checkout::new();
    checkout.add("store.json", &without(&["delete"], "Acme::Data::Store"));
    checkout.add("skill.json", &without(&["delete"], "Alexa::ASK::Skill"));
    assert_eq!(
        checkout.skips(&["generate", "--source", "mine"]),
        ["skipped Acme::Data::Store (store.json): not provisionable: no delete handler"]
    );
}

#[test]
fn archive_of_a_region_takes_one_line_and_hides_neither_own_types_nor_defects() {
    let checkout = Checkout::new();
    for number in 0..120 {
        checkout.add(&format!("{number}.json"), &without(&["create"], &format!("AWS::Old::Thing{number}")));
    }
    checkout.add("store.json", &without(&["read"], "Zeta::Data::Store"));
    let expected = [
        "skipped Zeta::Data::Store (mine: store.json): not provisionable: no read handler",
        "skipped 120 of the added AWS types; `generate --verbose` lists them",
    ];
    assert_eq!(checkout.skips(&["generate", "--strict", "--add", "mine"]), expected);
    assert_eq!(checkout.skips(&["generate", "--verbose", "--add", "mine"]).len(), 122);

    checkout.add("twice.json", &without(&["create"], "AWS::Old::Thing0"));
    let (has_succeeded, _, error) = run(checkout.0.path(), &["generate", "--add", "mine"]);
    assert!(!has_succeeded && error.contains("describes the same type"), "{error}");
}

#[test]
fn defect_in_an_added_schema_fails_instead_of_removing_the_built_in_type() {
    let checkout = Checkout::new();
    let mut thing: Value = schema("AWS::Some::Thing", "Name").parse().unwrap();
    thing["properties"]["Name"]["maximum"] = "10".into();
    checkout.add("thing.json", &thing.to_string());
    // A failed run leaves no stamp for the second.
    for _ in 0..2 {
        let (has_succeeded, _, error) = run(checkout.0.path(), &["generate", "--add", "mine"]);
        assert!(!has_succeeded, "{error}");
        assert!(
            error.contains("skipped AWS::Some::Thing (mine: thing.json)") && error.contains("nothing was written"),
            "{error}"
        );
    }
}
