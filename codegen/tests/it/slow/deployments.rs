//! Changes that only a deployment notices, and the comparison with a second source, through the command line.

use std::fs;

use serde_json::{Value, json};
use tempfile::TempDir;

use crate::checkout::{pin, run, write};

/// A checkout that has accepted one schema.
struct Checkout(TempDir);

impl Checkout {
    fn accepting(schema: &Value) -> Self {
        let checkout = Self(TempDir::new().unwrap());
        fs::create_dir_all(checkout.0.path().join("cf-schemas/overlays")).unwrap();
        checkout.pin(schema);
        checkout.succeed(&["accept"]);
        checkout
    }

    fn pin(&self, schema: &Value) {
        pin(self.0.path(), &[("a.json", &schema.to_string())]);
    }

    fn write(&self, path: &str, text: &str) {
        write(&self.0.path().join(path), text.as_bytes());
    }

    #[track_caller]
    fn succeed(&self, arguments: &[&str]) -> String {
        let (has_succeeded, output, error) = run(self.0.path(), arguments);
        assert!(has_succeeded, "{error}");
        output
    }

    #[track_caller]
    fn fail(&self, arguments: &[&str]) -> String {
        let (has_succeeded, output, error) = run(self.0.path(), arguments);
        assert!(!has_succeeded, "{output}");
        error
    }

    /// The headings and items of the report after a refresh to `schema`.
    fn report(&self, schema: &Value) -> Vec<String> {
        self.pin(schema);
        let report = self.succeed(&["report"]).replace("aws-native:zoo:", "").replace('`', "");
        report.lines().skip(1).filter(|line| line.starts_with(['#', '-'])).map(str::to_owned).collect()
    }

    fn export(&self, what: &str) -> Value {
        self.succeed(&["export", what]).parse().unwrap()
    }
}

fn cage() -> Value {
    let text = json!({"type": "string"});
    json!({
        "typeName": "AWS::Zoo::Cage",
        "definitions": {
            "Tag": {"type": "object", "properties": {"Key": text, "Value": text}},
            "Pairs": {"type": "array", "items": {"$ref": "#/definitions/Tag"}},
            "Specification": {"type": "object", "properties": {
                "ResourceType": {"type": "string", "enum": ["cage"]}, "Tags": {"$ref": "#/definitions/Pairs"},
            }},
            "Lock": {"type": "object", "properties": {"Code": {"type": "string", "maxLength": 8}, "Mode": {"enum": ["A"], "type": "string"}}},
        },
        "properties": {
            "Arn": text, "Zone": text, "Note": text, "Lock": {"$ref": "#/definitions/Lock"}, "CageTags": {"$ref": "#/definitions/Pairs"},
            "TagSpecifications": {"type": "array", "items": {"$ref": "#/definitions/Specification"}},
        },
        "readOnlyProperties": ["/properties/Arn"],
        "primaryIdentifier": ["/properties/Arn"],
        "handlers": {"create": {}, "read": {}, "update": {}, "delete": {}},
    })
}

fn edited(edit: impl FnOnce(&mut Value)) -> Value {
    let mut schema = cage();
    edit(&mut schema);
    schema
}

fn tagged(property: &str) -> Value {
    edited(|schema| schema["tagging"] = json!({"tagProperty": format!("/properties/{property}")}))
}

#[test]
fn deployment_section_has_a_gate_of_its_own() {
    let checkout = Checkout::accepting(&cage());
    let report = checkout.report(&edited(|schema| {
        schema["required"] = json!(["Zone"]);
        schema["definitions"]["Lock"]["properties"]["Code"]["maxLength"] = json!(4);
        schema["properties"].as_object_mut().unwrap().remove("Note");
    }));
    let expected = [
        "## Can fail or behave differently on AWS (3)",
        "### Now required by AWS (1)",
        "- Cage.zone",
        "### Removed by AWS (1)",
        "- Cage.note",
        "### Limit tightened (1)",
        "- Cage.lock/code: maxLength 8 → maxLength 4",
    ];
    assert_eq!(report, expected);

    checkout.succeed(&["report", "--fail-on", "breaking"]);
    let gate = ["report", "--fail-on", "breaking,deployment", "--except", "known.tsv"];
    checkout.write("known.tsv", "\u{feff}# Reviewed.\r\naws-native:zoo:Cage.note: removed by AWS\tunused\r\n");
    assert!(checkout.fail(&gate).starts_with("2 deployment changes, which --fail-on deployment forbids:"));
    checkout.write("known.tsv", "aws-native:zoo:Cage.note: removed by AWS\n");
    assert!(checkout.fail(&gate).contains("known.tsv:1: expected a change, a tab and the reason"));

    checkout.succeed(&["accept"]);
    checkout.succeed(&gate[..3]);

    let constraints = checkout.0.path().join("cf-schemas/inventory/_constraints.txt");
    fs::write(&constraints, fs::read_to_string(&constraints).unwrap().lines().next().unwrap()).unwrap();
    assert!(checkout.fail(&["report"]).contains("_constraints.txt lacks aws-native:zoo:Cage"));

    fs::remove_file(constraints).unwrap();
    assert!(checkout.succeed(&["report"]).contains("The base has no `_constraints.txt`"));
    assert!(checkout.fail(&gate[..3]).contains("needs an inventory with constraints"));
}

#[test]
fn change_in_a_shared_type_is_listed_for_its_resource() {
    let schema = |name: &str, door: Value| {
        edited(|schema| (schema["typeName"], schema["properties"]["Door"]) = (json!(name), door)).to_string()
    };
    let door = |name: &str| json!({"type": "object", "properties": {name: {"type": "string"}}});
    let checkout = Checkout::accepting(&cage());
    let pin = |door_of_cage| {
        pin(
            checkout.0.path(),
            &[("a.json", &schema("AWS::Zoo::Cage", door_of_cage)), ("b.json", &schema("AWS::Zoo::Den", door("Key")))],
        );
    };
    pin(door("Key"));
    checkout.succeed(&["accept"]);
    let mut required = door("Key");
    required["required"] = json!(["Key"]);
    for (door, expected) in
        [(required, "Cage.door/key: now required by AWS"), (door("Bolt"), "Cage.DoorProperties.key: removed by AWS")]
    {
        pin(door);
        let error = checkout.fail(&["report", "--fail-on", "deployment"]);
        assert!(error.contains(expected), "{error}");
    }
}

#[test]
fn both_spellings_of_nested_tags_are_alike_and_a_lost_style_is_breaking() {
    let checkout = Checkout::accepting(&tagged("TagSpecifications"));
    let metadata = checkout.export("metadata");
    assert_eq!(metadata["resources"]["aws-native:zoo:Cage"]["tagsStyle"], "nestedKeyValueArrayWithResourceType");
    assert_eq!(
        checkout.report(&tagged("TagSpecifications/*/Tags")),
        ["## Compatible (1)", "### Changed otherwise (1)", "- Cage"]
    );
    assert_eq!(checkout.export("metadata"), metadata);
    checkout.pin(&tagged("Lock/Tags"));
    for impact in ["breaking", "deployment"] {
        assert!(checkout.fail(&["report", "--fail-on", impact]).contains("aws-native:zoo:Cage: tag style lost"));
    }
}

#[test]
fn declaring_or_dropping_a_tag_property_keeps_its_type() {
    for (old, new, kept) in [(cage(), tagged("CageTags"), "zoo:CageTag"), (tagged("CageTags"), cage(), "index:Tag")] {
        let checkout = Checkout::accepting(&old);
        assert!(!checkout.report(&new).concat().contains("Type changed"));
        let input = &checkout.export("schema")["resources"]["aws-native:zoo:Cage"]["inputProperties"]["cageTags"];
        assert_eq!(input["items"]["$ref"], format!("#/types/aws-native:{kept}"));
    }
}

#[test]
fn getter_is_listed_under_its_own_token() {
    let report = Checkout::accepting(&cage()).report(&edited(|schema| {
        schema["primaryIdentifier"] = json!(["/properties/Zone"]);
        schema["properties"]["Note"]["type"] = json!("integer");
    }));
    for line in ["- getCage: arn: string → zone: string", "- getCage.note: string → integer"] {
        assert!(report.iter().any(|it| it == line), "{report:#?}");
    }
}

#[test]
fn placeholder_never_replaces_a_working_schema() {
    let named = |mut schema: Value| {
        // This type is generated even without handlers.
        schema["typeName"] = json!("AWS::SageMaker::ExperimentTrialComponent");
        schema
    };
    let checkout = Checkout::accepting(&named(cage()));
    let placeholder = json!({"properties": {"Id": {"type": "string"}}, "primaryIdentifier": ["/properties/Id"]});
    let report = checkout.report(&named(placeholder)).concat();
    assert!(report.contains("Resource retired") && !report.contains("Identifier changed"), "{report}");
    for _ in 0..2 {
        checkout.succeed(&["accept"]);
        let token = "aws-native:sagemaker:ExperimentTrialComponent";
        assert!(checkout.export("schema")["resources"][token]["deprecationMessage"].is_string());
        assert_eq!(checkout.export("metadata")["resources"][token]["primaryIdentifier"], json!(["arn"]));
    }
}

#[test]
fn every_overlay_of_a_missing_type_is_listed() {
    let checkout = Checkout::accepting(&cage());
    for name in ["Ant", "Bee", "Cod"] {
        let text = format!("type: AWS::Zoo::{name}\nreason: r\nlink: l\npatch: [{{op: remove, path: /a}}]\n");
        checkout.write(&format!("cf-schemas/overlays/{name}.yaml"), &text);
    }
    assert_eq!(checkout.fail(&["accept"]).matches("there is no schema of the type").count(), 3);
    // The same for a version that is not accepted yet.
    let behavior = "cf-schemas/inventory/_behavior.json";
    checkout.write(behavior, &fs::read_to_string(checkout.0.path().join(behavior)).unwrap().replace("1.0", "0.9"));
    let error = checkout.fail(&["accept"]);
    assert!(error.contains("3 overlays did not apply") && error.matches("there is no schema").count() == 3, "{error}");
}

#[test]
fn rows_that_name_a_changed_path_or_type_are_listed() {
    let checkout = Checkout::accepting(&cage());
    let table = include_str!("../../../../cf-schemas/semantics/updates.yaml");
    let rows = "\nkept:\n  # AWS::Zoo::Cage Code\n  \
                - { type: AWS::Zoo::Cage, paths: [Lock/Code], source: s, evidence: seen }\n  \
                - { type: AWS::Zoo::Cage, paths: [Zone], source: Code, evidence: seen }\n  \
                - { type: AWS::Zoo::CageDoor, paths: [Code], source: s, evidence: seen }\n";
    let line = table.lines().position(|line| line == "kept:").unwrap() + 3;
    for (file, text) in [
        (
            "equality",
            "- hint: case-insensitive\n  paths: [{ type: AWS::Zoo::Cage, path: Lock/Code }]\n  reason: r\n  link: l",
        ),
        ("name-limits", "- { type: AWS::Zoo::Cage, property: Zone, max: 3, link: Code }"),
        ("sets", "rules:\n  - { names: [Code, AWS::Zoo::Cage/Zone], reason: r, link: l }"),
        ("stable-outputs", "always: [code]\nfixed:\n  AWS::Zoo::Ant: [code]\n  AWS::Zoo::Cage: [code]\ndependent: {}"),
        ("updates", &table.replacen("\nkept:\n", rows, 1)),
    ] {
        checkout.write(&format!("cf-schemas/semantics/{file}.yaml"), text);
    }
    let listed = |schema: Value| {
        let report = checkout.report(&schema);
        Vec::from_iter(report.iter().filter_map(|line| Some(line.strip_prefix("- cf-schemas/semantics/")?.to_owned())))
    };
    assert_eq!(
        listed(edited(|schema| schema["definitions"]["Lock"]["properties"]["Code"] = json!({"type": "integer"}))),
        ["equality.yaml:2", "stable-outputs.yaml:4", &format!("updates.yaml:{line}")].map(|place| {
            format!("{place}, for AWS::Zoo::Cage: Cage.lock/code: constraint relaxed, CageLock.code: type changed")
        })
    );
    assert_eq!(listed(edited(|schema| schema["primaryIdentifier"] = json!(["/properties/Note"]))).len(), 6);
}

#[test]
fn printed_overlay_removes_every_difference_from_a_second_source() {
    let checkout = Checkout::accepting(&edited(|schema| {
        schema["required"] = json!(["Zone", "Note"]);
        schema["writeOnlyProperties"] = json!(["/properties/Zone", "/properties/Note"]);
        // A limit that the second source does not state is no difference.
        schema["properties"]["Zone"]["maxLength"] = json!(3);
    }));
    let second = edited(|schema| {
        schema["createOnlyProperties"] = json!(["/properties/Lock/Code", "/properties/Zone", "/properties/Unknown"]);
        schema["primaryIdentifier"] = json!(["/properties/Zone"]);
        schema["handlers"] = json!({"create": {}, "read": {}, "delete": {}, "list": {}});
        let properties = json!({"Code": {"type": "string", "maxLength": 80}, "Mode": {"enum": ["A", "B: \"|\n"]}});
        schema["properties"]["Lock"] = json!({"properties": properties, "required": ["Code"]});
    });
    checkout.write("second/cage.json", &second.to_string());
    let comparison = checkout.succeed(&["compare", "second"]);
    let headings = Vec::from_iter(comparison.lines().filter_map(|line| line.strip_prefix("## ")));
    let expected =
        ["Identifier (1)", "Handler (2)", "Create-only (2)", "Write-only (2)", "Required (3)", "Stricter limit (2)"];
    assert_eq!(headings, expected);
    assert!(comparison.contains("| `AWS::Zoo::Cage Lock/Code` | `maxLength 8` | `maxLength 80` |"), "{comparison}");

    checkout.write("cf-schemas/overlays/cage.yaml", &checkout.succeed(&["compare", "second", "--overlays"]));
    assert_eq!(checkout.succeed(&["compare", "second", "--json"]), "{}\n");
    checkout.succeed(&["generate"]);
    checkout.write("other/a.json", "{");
    assert!(checkout.fail(&["compare", "other"]).contains("no schema of a type that the first source has"));
}

#[test]
fn overlay_of_a_mark_that_the_schema_has_gained_is_obsolete() {
    let checkout = Checkout::accepting(&cage());
    let patch = "[{op: add, path: /readOnlyProperties/-, value: /properties/Arn}]";
    checkout
        .write("cf-schemas/overlays/cage.yaml", &format!("type: AWS::Zoo::Cage\nreason: r\nlink: l\npatch: {patch}\n"));
    assert!(checkout.fail(&["generate"]).contains("the schema already has this value"));
}
