//! Local schema sources, alone and merged.

use crate::checkout;

use std::fs;
use std::path::Path;

use checkout::{archive, checkout, names_in, run, schema, write};
use serde_json::{Value, json};

fn generate(checkout: &Path, sources: &[&str]) -> (bool, String) {
    let sources = sources.iter().flat_map(|source| ["--source", source]);
    let arguments: Vec<&str> = ["generate"].into_iter().chain(sources).collect();
    let (success, _, error) = run(checkout, &arguments);
    (success, error)
}

fn read(checkout: &Path, path: &str) -> String {
    fs::read_to_string(checkout.join(path)).unwrap()
}

#[test]
fn archive_and_folder_give_same_output() {
    let checkout = checkout();
    let at = |path: &str| checkout.path().join(path);
    let entries = ["a.json", "b.json", "c.json"].map(|name| (name, fs::read(at("schemas").join(name)).unwrap()));
    write(&at("schemas.zip"), &archive(&entries));
    let files = |out: &str, source: &str| {
        let (success, _, error) = run(checkout.path(), &["generate", "--out", out, "--source", source]);
        assert!(success, "{error}");
        let services = names_in(&at(out).join("src/services"));
        services.iter().map(|name| fs::read(at(out).join("src/services").join(name)).unwrap()).collect::<Vec<_>>()
    };
    assert_eq!(files("one", "schemas"), files("two", "schemas.zip"));
}

#[test]
fn regions_are_merged_in_order() {
    let checkout = checkout();
    let zip = |path: &str, entries: &[(&str, String)]| write(&checkout.path().join(path), &archive(entries));
    zip(
        "us-east-1.zip",
        &[("x.json", schema("AWS::Some::Thing", "FromEast")), ("y.json", schema("AWS::Some::Same", "Name"))],
    );
    zip(
        "west.zip",
        &[
            ("x.json", schema("AWS::Some::Thing", "FromWest")),
            ("y.json", schema("AWS::Some::Same", "Name").replace("For people.", "For other people.")),
            ("z.json", schema("AWS::Some::Late", "Name")),
        ],
    );
    let (success, error) = generate(checkout.path(), &["us-east-1.zip", "eu-west-1=west.zip"]);
    assert!(success, "{error}");
    assert!(error.contains("3 types in 2 sources: 1 differ, 1 are not in all\n"), "{error}");
    assert!(error.contains("; no schema skipped; "), "{error}");
    let service = read(checkout.path(), "generated/src/services/some.rs");
    assert!(service.contains("fromEast") && !service.contains("fromWest"));
    let report: Value = serde_json::from_str(&read(checkout.path(), "generated/report/regions.json")).unwrap();
    let expected = json!({
        "sources": ["us-east-1", "eu-west-1"], "types": 3,
        "differing": [{"type": "AWS::Some::Thing", "used": "us-east-1", "otherwise": ["eu-west-1"]}],
        "partial": [{"type": "AWS::Some::Late", "in": ["eu-west-1"]}],
    });
    assert_eq!(report, expected);
    let summary = read(checkout.path(), "generated/report/summary.md");
    assert!(summary.contains("\n| AWS::Some::Late | eu-west-1 |\n"), "{summary}");

    // Reverse the order, then use one source: the merge report is removed.
    assert!(generate(checkout.path(), &["eu-west-1=west.zip", "us-east-1.zip"]).0);
    assert!(read(checkout.path(), "generated/src/services/some.rs").contains("fromWest"));
    assert!(generate(checkout.path(), &["west.zip"]).0);
    assert!(!checkout.path().join("generated/report/regions.json").exists());
}

#[test]
fn conflicting_options_are_rejected() {
    let checkout = checkout();
    let check = |arguments: &[&str], expected: &str| {
        let (success, _, error) = run(checkout.path(), arguments);
        assert!(!success);
        assert_eq!(error, format!("error: {expected}\n"));
    };
    check(&["generate", "--region", "eu-west-1"], "--region requires --source aws");
    check(&["generate", "--source", "schemas", "--region", "eu-west-1"], "--region requires --source aws");
    check(&["fetch", "--source", "schemas"], "nothing to fetch: the specified sources are local");
    check(
        &["generate", "--source", "eu-west-1=schemas", "--source", "eu-west-1.zip"],
        "two sources are called eu-west-1; specify each region once, using REGION=PATH if the file name is misleading",
    );
    check(
        &["export", "schema", "--source", "aws", "--region", "nowhere"],
        "\"nowhere\" is not a region name, such as us-east-1",
    );
}

#[test]
fn vendor_types_are_added_to_the_pinned_ones() {
    let checkout = checkout();
    checkout::pin(
        checkout.path(),
        &[("a.json", &schema("AWS::IAM::User", "Name")), ("b.json", &schema("AWS::Some::Thing", "Name"))],
    );
    let add = |file: &str, content: &str| write(&checkout.path().join("vendor").join(file), content.as_bytes());
    add("user.json", &schema("Datadog::IAM::User", "Name"));
    add("user-configuration.json", r#"{"typeName": "Datadog::IAM::User", "properties": {}}"#);
    let users = |arguments: &[&str]| {
        let (success, output, error) = run(checkout.path(), &[&["export", "schema"], arguments].concat());
        assert!(success && !error.contains("skipped"), "{error}");
        let package: Value = serde_json::from_str(&output).unwrap();
        Vec::from_iter(
            package["resources"].as_object().unwrap().keys().filter(|token| token.contains(":User")).cloned(),
        )
    };
    assert_eq!(users(&["--add", "vendor"]), ["aws-native:datadogiam:User", "aws-native:iam:User"]);
    assert_eq!(users(&["--add", "vendor", "--services", "datadogiam"]), ["aws-native:datadogiam:User"]);
    assert_eq!(users(&["--source", "vendor/user.json"]), ["aws-native:datadogiam:User"]);

    add("thing.json", &schema("AWS::Some::Thing", "Newer"));
    let (_, shown, error) = run(checkout.path(), &["explain", "AWS::Some::Thing", "--add", "vendor"]);
    assert!(shown.contains("newer"), "{shown}{error}");
}
