//! `report --stack`, with a planted change of each kind.

use std::fs;

use serde_json::{Value, json};
use tempfile::TempDir;

use crate::checkout::{pin, run, write};

const CONSTRAINTS: &str = "cf-schemas/inventory/_constraints.txt";
const UNAFFECTED: &str = "No listed change affects this stack.";

fn cage() -> Value {
    let (text, lock) = (json!({"type": "string"}), json!({"$ref": "#/definitions/Lock"}));
    json!({
        "typeName": "AWS::Zoo::Cage",
        "definitions": {
            "Tag": {"type": "object", "properties": {"Key": text, "Value": text}},
            "Lock": {"type": "object", "properties": {
                "Code": {"type": "string", "pattern": "^\\w+$"}, "Hint": text, "Mode": {"type": "string", "enum": ["VALUEA", "VALUEB"]},
            }},
            "Door": {"type": "object", "properties": {"Locks": {"type": "array", "items": lock}}},
        },
        "properties": {
            "Arn": text, "Url": text, "CageName": text, "Zone": text, "Unset": text, "Key": text, "Size": {"type": "number"},
            "Lock": lock, "Door": {"$ref": "#/definitions/Door"}, "Foods": {"type": "array", "items": text},
            "Tags": {"type": "array", "items": {"$ref": "#/definitions/Tag"}},
        },
        "tagging": {"tagProperty": "/properties/Tags"},
        "createOnlyProperties": ["/properties/CageName"],
        "readOnlyProperties": ["/properties/Arn", "/properties/Url"],
        "primaryIdentifier": ["/properties/Arn"],
        "handlers": {"create": {}, "read": {}, "update": {}, "delete": {}},
    })
}

/// Every string of it starts with `VALUE`. Its only `Lock` is not at the shortest path of that type.
fn entry(name: &str) -> Value {
    let secret =
        json!({"4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270", "plaintext": "\"VALUEKEY\""});
    json!({
        "urn": format!("urn:pulumi:prod::shop::aws-native:zoo:Cage::{name}"),
        "type": "aws-native:zoo:Cage",
        "inputs": {
            "cageName": "VALUENAME", "zone": "VALUEZONE", "key": secret, "size": 7654.5, "foods": ["VALUEHAY", "VALUEOATS"],
            "door": {"locks": [{"code": "VALUECODE", "mode": "VALUEA"}]}, "tags": [{"key": "VALUETEAM", "value": "VALUESHOP"}],
        },
        "outputs": {"url": "VALUEURL"},
    })
}

fn export(entries: impl IntoIterator<Item = Value>) -> String {
    json!({"version": 3, "deployment": {"resources": Value::from_iter(entries)}}).to_string()
}

struct Checkout(TempDir);

impl Checkout {
    fn new() -> Self {
        let checkout = Self(TempDir::new().unwrap());
        fs::create_dir_all(checkout.0.path().join("cf-schemas/overlays")).unwrap();
        checkout.change(&json!({}));
        assert!(run(checkout.0.path(), &["accept"]).0);
        checkout.export(export([entry("lions"), json!({"urn": "u", "type": "aws:s3/bucket:Bucket"})]).as_bytes());
        checkout
    }

    fn export(&self, bytes: &[u8]) {
        write(&self.0.path().join("prod.json"), bytes);
    }

    fn change(&self, patch: &Value) {
        let mut schema = cage();
        json_patch::merge(&mut schema, patch);
        pin(self.0.path(), &[("a.json", &schema.to_string())]);
    }

    /// Returns whether the command succeeds, and all that it prints.
    #[track_caller]
    fn run(&self, flags: &[&str]) -> (bool, String) {
        let (has_succeeded, output, error) = run(self.0.path(), &[&["report", "--stack", "prod.json"], flags].concat());
        let printed = output + &error;
        assert!(!printed.contains("VALUE") && !printed.contains("7654"), "{printed}");
        (has_succeeded, printed)
    }

    #[track_caller]
    fn report(&self, patch: &Value) -> String {
        self.change(patch);
        let (has_succeeded, printed) = self.run(&[]);
        assert!(has_succeeded, "{printed}");
        printed
    }
}

fn property(name: &str, patch: Value) -> Value {
    json!({"properties": {name: patch}})
}

fn of_lock(name: &str, patch: Value) -> Value {
    json!({"definitions": {"Lock": property(name, patch)}})
}

#[test]
fn each_kind_of_change_that_affects_the_stack_is_listed() {
    let checkout = Checkout::new();
    let paths = |names: &[&str]| Value::from_iter(names.iter().map(|name| format!("/properties/{name}")));
    for (patch, expected) in [
        (json!({"typeName": "AWS::Zoo::Den"}), "stop managing it\n  lions (zoo:Cage): resource retired"),
        (json!({"primaryIdentifier": paths(&["Zone"])}), ": identifier changed, arn → zone"),
        (json!({"handlers": {"update": null}}), " update: handler removed"),
        (
            json!({"createOnlyProperties": paths(&["CageName", "Door/Locks/*/Code"])}),
            " door.locks.code: newly create-only",
        ),
        (json!({"conditionalCreateOnlyProperties": paths(&["Zone"])}), " zone: newly conditionally create-only"),
        (json!({"replacementStrategy": "delete_then_create"}), "unspecified → delete first"),
        (
            json!({"writeOnlyProperties": paths(&["Zone"])}),
            "Behaves differently\n  lions (zoo:Cage) zone: newly write-only",
        ),
        (json!({"readOnlyProperties": paths(&["Arn", "Url", "Zone"])}), " zone: newly read-only"),
        (
            property("Zone", json!({"type": "integer"})),
            "to the program\n  lions (zoo:Cage) zone: type changed, string → integer",
        ),
        (of_lock("Code", json!({"type": "boolean", "pattern": null})), " CageLock.code: type changed"),
        (json!({"required": ["Unset"]}), "Can fail on AWS\n  lions (zoo:Cage) unset: now required by AWS"),
        (json!({"required": ["New"], "properties": {"New": {"type": "string"}}}), " new: required property added"),
        (json!({"definitions": {"Lock": {"required": ["Hint"]}}}), "hint: now required by AWS"),
        (property("Zone", Value::Null), " zone: removed by AWS"),
        (json!({"properties": {"Url": null}, "readOnlyProperties": paths(&["Arn"])}), " url: removed by AWS"),
        (of_lock("Mode", json!({"enum": ["VALUEB"]})), "mode: values no longer allowed\n"),
        (property("Zone", json!({"enum": ["north"]})), r#" zone: limit tightened, none → one of ["north"]"#),
        (property("Zone", json!({"maxLength": 8})), " zone: limit tightened, none → maxLength 8"),
        (property("Size", json!({"exclusiveMaximum": 10})), "exclusiveMaximum 10"),
        (property("Size", json!({"type": "integer"})), " size: "),
        (property("Foods", json!({"maxItems": 1})), "maxItems 1"),
        (property("Foods", json!({"items": {"minLength": 9}})), "*/minLength 9"),
        (json!({"definitions": {"Tag": property("Key", json!({"maxLength": 3}))}}), " tags.key: limit tightened"),
        (
            of_lock("Code", json!({"pattern": "^\\d+$"})),
            r"code: pattern or rule changed, pattern ^\w+$ → pattern ^\d+$",
        ),
        (property("Foods", json!({"insertionOrder": false})), " foods: comparison changed, exact → unordered"),
        (property("CageName", json!({"maxLength": 40})), ": generated name changed"),
        (json!({"tagging": {"taggable": false}}), ": tagging changed"),
        (json!({"tagging": {"tagProperty": "/properties/Lock/Tags"}}), ": tag style lost"),
    ] {
        let report = checkout.report(&patch);
        assert!(report.contains(expected), "{patch}: {report}");
        assert!(checkout.run(&["--json"]).1.contains("aws-native:zoo:Cage::lions"), "{patch}");
        assert!(!checkout.run(&["--fail-on", "breaking,deployment"]).0, "{patch}");
    }
}

#[test]
fn change_that_the_stack_lacks_or_meets_is_only_counted() {
    let checkout = Checkout::new();
    let (met, unchecked) = ("Your values satisfy 1 changed constraint.", "Not checked: lookups");
    for (patch, expected) in [
        (
            json!({"createOnlyProperties": ["/properties/CageName", "/properties/Unset", "/properties/Lock/Code"]}),
            unchecked,
        ),
        (json!({"required": ["Zone"], "properties": {"Unset": null}}), unchecked),
        (property("Unset", json!({"maxLength": 1})), unchecked),
        (property("Zone", json!({"maxLength": 9})), met),
        (property("Foods", json!({"minItems": 2})), met),
        (of_lock("Code", json!({"pattern": "^[A-Z]+$"})), met),
        (of_lock("Mode", json!({"enum": ["VALUEA"]})), met),
        (property("Key", json!({"maxLength": 1})), "Not checked: 1 change to secret inputs; "),
        (property("Foods", json!({"uniqueItems": true})), "Not checked: 1 changed rule about"),
        (json!({"oneOf": [{"required": ["Unset"]}]}), "Not checked: 1 changed rule about"),
    ] {
        let report = checkout.report(&patch);
        assert!(
            report.starts_with("Schemas 1.0 → 1.0, 1 resource\n") && report.contains(UNAFFECTED),
            "{patch}: {report}"
        );
        assert!(report.contains(expected), "{patch}: {report}");
        assert!(checkout.run(&["--fail-on", "breaking,deployment"]).0, "{patch}");
    }
}

#[test]
fn change_of_a_resource_is_not_that_of_a_nested_type_with_its_token() {
    let (checkout, root) = (Checkout(TempDir::new().unwrap()), |it: &Checkout| it.0.path().to_owned());
    fs::create_dir_all(root(&checkout).join("cf-schemas/overlays")).unwrap();
    let pin_lock = |limit: u32| {
        let mut lock: Value = crate::checkout::schema("AWS::Zoo::CageLock", "Code").parse().unwrap();
        lock["properties"]["Code"]["maxLength"] = limit.into();
        pin(&root(&checkout), &[("a.json", &cage().to_string()), ("b.json", &lock.to_string())]);
    };
    pin_lock(20);
    assert!(run(&root(&checkout), &["accept"]).0);
    pin_lock(2);
    checkout.export(export([entry("lions")]).as_bytes());
    assert!(checkout.run(&[]).1.contains(UNAFFECTED));
}

#[test]
fn digest_of_format_1_equals_its_pattern() {
    let checkout = Checkout::new();
    let path = checkout.0.path().join(CONSTRAINTS);
    let stored = fs::read_to_string(&path).unwrap();
    assert!(stored.contains(r#"pattern="^\\w+$""#), "{stored}");
    fs::write(&path, stored.replace("Format 2", "Format 1").replace(r#""^\\w+$""#, "c9de39")).unwrap();

    assert!(run(checkout.0.path(), &["report"]).1.contains("Nothing changes for users."));
    assert!(checkout.report(&of_lock("Code", json!({"pattern": "^x"}))).contains("another pattern → pattern ^x"));
}

#[test]
fn export_is_read_as_saved_and_many_resources_share_a_line() {
    let checkout = Checkout::new();
    let text = export((0..1000).map(|index| entry(&format!("cage{index}"))));
    checkout.export(&Vec::from_iter(format!("\u{feff}{text}\r\n").encode_utf16().flat_map(u16::to_le_bytes)));
    let report = checkout.report(&property("Zone", json!({"maxLength": 8})));
    assert!(report.contains("  cage0, cage1, cage2 and 997 more (zoo:Cage) zone: "), "{report}");

    checkout.export(br#"{"version": 3, "deployment": {"manifest": {}}}"#);
    assert!(checkout.run(&[]).1.contains("0 resources"));
    for (bytes, cause) in [(&text.as_bytes()[..500], "invalid JSON"), (br#"["VALUE"]"#, "not an exported stack")] {
        checkout.export(bytes);
        let (has_succeeded, error) = checkout.run(&[]);
        assert!(
            !has_succeeded && error.contains(&format!("prod.json: {cause}; write it with `pulumi stack export")),
            "{error}"
        );
    }
}
