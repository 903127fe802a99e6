//! The change report counts the types of removed resources, and names unknown limits.

use std::fs;

use serde_json::{Value, json};
use tempfile::TempDir;

use crate::checkout::{pin, run, schema, write};

/// A checkout that has accepted `schemas`.
fn accepting(schemas: &[Value]) -> TempDir {
    let folder = TempDir::new().unwrap();
    fs::create_dir_all(folder.path().join("cf-schemas/overlays")).unwrap();
    let files = Vec::from_iter(schemas.iter().enumerate().map(|(index, it)| (format!("{index}.json"), it.to_string())));
    pin(folder.path(), &Vec::from_iter(files.iter().map(|(name, text)| (name.as_str(), text.as_str()))));
    assert!(run(folder.path(), &["accept"]).0);
    folder
}

/// The report on another source, which has only `schema`.
#[track_caller]
fn report(checkout: &TempDir, schema: &Value, options: &[&str]) -> String {
    write(&checkout.path().join("other/a.json"), schema.to_string().as_bytes());
    let (has_succeeded, output, error) = run(checkout.path(), &[&["report", "--source", "other"], options].concat());
    assert!(has_succeeded, "{error}");
    output.replace("aws-native:zoo:", "").replace('`', "")
}

fn items<'r>(report: &'r str, heading: &str) -> Vec<&'r str> {
    let lines = report.lines().skip_while(|line| *line != heading).skip(1);
    lines.take_while(|line| !line.starts_with('#')).filter_map(|line| line.strip_prefix("- ")).collect()
}

fn resource(name: &str, properties: &Value) -> Value {
    let mut resource: Value = schema(&format!("AWS::Zoo::{name}"), "Note").parse().unwrap();
    resource["definitions"] = json!({"Lock": {"type": "object", "properties": {
        "Mode": {"type": "string", "enum": ["OPEN"]}, "Next": {"$ref": "#/definitions/Lock"},
    }}});
    resource["properties"].as_object_mut().unwrap().extend(properties.as_object().unwrap().clone());
    resource
}

#[test]
fn types_of_a_removed_resource_are_counted_and_those_of_a_remaining_one_are_listed() {
    let lock = json!({"$ref": "#/definitions/Lock"});
    // Both resources that have this inline object share its type, `DoorProperties`.
    let door = json!({"type": "object", "properties": {"Key": {"type": "string"}}});
    let size = json!({"type": "string", "enum": ["BIG"]});
    let checkout = accepting(&[
        resource("Cage", &json!({"Locks": {"type": "array", "items": lock}, "Door": door})),
        resource("Pond", &json!({"Size": size})),
        // Its name, and so that of its type, starts with the name of a removed resource.
        resource("CageKeeper", &json!({"Size": size, "Door": door})),
    ]);
    let remaining = resource("CageKeeper", &json!({}));

    // The lock would preserve the types of the remaining resource.
    let text = report(&checkout, &remaining, &["--without-lock"]);
    let expected = ["CageKeeperSize", "DoorProperties", "2 in Cage", "1 in Pond"];
    assert_eq!(items(&text, "### Type removed (5)"), expected, "{text}");

    let json: Value = report(&checkout, &remaining, &["--without-lock", "--json"]).parse().unwrap();
    let removed = json["changes"].as_array().unwrap().iter().filter(|change| change["kind"] == "type-removed");
    let expected = ["CageKeeperSize", "CageLock", "CageLockMode", "DoorProperties", "PondSize"];
    assert_eq!(Vec::from_iter(removed.map(|change| change["token"].as_str().unwrap())), expected);

    let (has_succeeded, _, error) = run(checkout.path(), &["report", "--source", "other", "--fail-on", "breaking"]);
    assert!(!has_succeeded && error.contains("aws-native:zoo:CageLockMode: type removed"), "{error}");
}

#[test]
fn unknown_limit_of_a_name_is_rendered_as_none_and_still_stored_as_zero() {
    let named = |min: u32, max: Option<u32>| {
        let mut name = json!({"type": "string", "minLength": min});
        name.as_object_mut().unwrap().extend(max.map(|max| ("maxLength".to_owned(), json!(max))));
        resource("Cage", &json!({"Name": name}))
    };
    let checkout = accepting(&[named(0, None)]);
    let stored = fs::read_to_string(checkout.path().join("cf-schemas/inventory/_constraints.txt")).unwrap();
    assert!(stored.contains("\tname=name, length 0 to 0, format b89a"), "{stored}");
    assert!(report(&checkout, &named(0, None), &[]).contains("Nothing changes for users."));

    for (schema, limits) in [
        (named(10, Some(100)), "minLength 10, maxLength 100"),
        (named(1, None), "minLength 1, maxLength none"),
        (named(0, Some(64)), "minLength none, maxLength 64"),
    ] {
        let expected = format!("Cage: name, minLength none, maxLength none, format b89a → name, {limits}, format b89a");
        assert_eq!(items(&report(&checkout, &schema, &[]), "### Generated name changed (1)"), [expected]);
    }
}
