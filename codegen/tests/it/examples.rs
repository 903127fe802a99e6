//! Generated examples and their validation report.

use crate::common;

use codegen::generate::generate_with_examples;
use codegen::{Input, Output};
use common::{run, sources};
use serde_json::{Value, json};

/// The lines of the example's inputs.
fn inputs(document: &Value) -> Vec<String> {
    let output = run([document.clone()]);
    let description = output.package.resources["aws-native:zoo:Cage"].description.as_deref().unwrap_or_default();
    let program = description.split("```yaml\n").nth(1).and_then(|rest| rest.split("```").next()).unwrap_or_default();
    program.lines().skip(4).map(|line| line.trim_start().to_owned()).collect()
}

/// Generates one type as the command does.
fn generate(document: &Value) -> Output {
    let text = document.to_string();
    let documents = [(document["typeName"].as_str().unwrap(), text.as_str())];
    generate_with_examples(Input::new(sources([document.clone()])), None, documents.into())
}

/// The reason that the type has no example.
fn omission(document: &Value) -> Option<String> {
    let mut output = generate(document);
    let token = &output.resources[0].token;
    let reason = output.report.examples.without.remove(token);
    let description = output.package.resources[token].description.as_deref().unwrap_or_default();
    assert_eq!(description.contains("```yaml"), reason.is_none(), "{description}");
    reason
}

fn document() -> Value {
    json!({
        "typeName": "AWS::Zoo::Cage",
        "required": ["Action", "Code", "Keys"],
        "properties": {
            "Action": {"type": "object", "oneOf": [{"required": ["Allow"]}, {"required": ["Block"]}], "properties": {
                "Allow": {"$ref": "#/definitions/Allow"}, "Block": {"$ref": "#/definitions/Allow"}}},
            "Code": {"type": "string", "pattern": "^zoo:[0-9]{3}(-[A-F])?$"},
            "Keys": {"type": "object", "additionalProperties": false, "patternProperties": {"^k[0-9]{2}$": {"type": "string"}}},
            "Large": {"type": "boolean"},
            "Made": {"type": "string"},
            "Small": {"type": "boolean"}
        },
        "definitions": {"Allow": {"type": "object", "required": ["Why"], "properties": {"Why": {"type": "string"}}}},
        "readOnlyProperties": ["/properties/Made"],
        "primaryIdentifier": ["/properties/Made"]
    })
}

#[test]
fn alternatives_groups_and_patterns_are_satisfied() {
    let mut document = document();
    let without_groups = ["action:", "allow:", "why: example", "code: \"zoo:012\"", "keys:", "k01: example"];
    assert_eq!(inputs(&document), without_groups);
    document["requiredXor"] = json!(["Made", "Small", "Large"]);
    assert_eq!(inputs(&document), [&without_groups[..], &["small: true"]].concat());
    document["anyOf"] = json!([{"required": ["Large"]}, {"required": ["Small"]}]);
    let examples = run([document.clone()]).report.examples;
    assert_eq!((examples.valid, examples.break_rules.len()), (1, 0), "{examples:?}");
}

#[test]
fn an_object_of_optional_objects_is_a_choice() {
    let mut document = document();
    if let Some(action) = document["properties"]["Action"].as_object_mut() {
        action.remove("oneOf");
    }
    assert_eq!(inputs(&document)[..2], ["action:", "allow:"]);
    document["properties"]["Action"]["properties"]["Block"] = json!({"type": "string"});
    assert_eq!(omission(&document).as_deref(), Some("action would be empty"));
}

#[test]
fn violations_are_reported() {
    let mut document = document();
    document["properties"]["Code"] = json!({"type": "string", "pattern": "^(?=b)a$"});
    let examples = run([document.clone()]).report.examples;
    assert_eq!(examples.break_patterns["aws-native:zoo:Cage"], ["code"]);
    document["requiredOr"] = json!(["Made"]);
    let examples = run([document]).report.examples;
    assert_eq!(examples.break_rules["aws-native:zoo:Cage"], [": requiredOr"]);
    assert_eq!((examples.valid, examples.without.len()), (0, 1));
}

#[test]
fn properties_of_alternatives_are_annotated() {
    let document = json!({
        "typeName": "AWS::Zoo::Cage",
        "properties": {"Lock": {"$ref": "#/definitions/Lock"}},
        "definitions": {"Lock": {
            "type": "object",
            "properties": {"Own": {"type": "string"}},
            "oneOf": [{"properties": {"Key": {"type": "string"}}}]
        }},
        "writeOnlyProperties": ["/properties/Lock/Key", "/properties/Lock/Own"]
    });
    let output = run([document]);
    let codegen::package::TypeDefinition::Object(lock) = &output.package.types["aws-native:zoo:CageLock"] else {
        unreachable!("a definition with properties is an object")
    };
    for name in ["own", "key"] {
        let text = lock.properties.get(name).unwrap().description.as_deref().unwrap_or_default();
        assert!(text.ends_with("Write-only: cannot be read back."), "{name}: {text}");
    }
}

#[test]
fn lists_of_lists_have_no_example_and_a_reason() {
    let mut document = document();
    let to = |index: usize| json!({"$ref": format!("#/definitions/D{index}")});
    for index in 0..20 {
        document["definitions"][format!("D{index}")] = json!({"type": "array", "minItems": 10, "items": to(index + 1)});
    }
    document["definitions"]["D20"] = json!({"type": "string", "minLength": 500});
    document["required"] = json!(["Deep"]);
    document["properties"]["Deep"] = to(0);
    let output = run([document.clone()]);
    let reason = &output.report.examples.without["aws-native:zoo:Cage"];
    assert!(reason.starts_with("the required inputs take more than 65536 bytes: "), "{reason}");
    assert_eq!(inputs(&document), [""; 0]);

    // The same with nested objects.
    let names: Vec<String> = (0..10).map(|index| format!("M{index}")).collect();
    for index in 0..5 {
        let members: serde_json::Map<String, Value> = names.iter().map(|name| (name.clone(), to(index + 1))).collect();
        document["definitions"][format!("D{index}")] =
            json!({"type": "object", "required": names, "properties": members});
    }
    document["definitions"]["D5"] = json!({"type": "string"});
    let output = run([document]);
    assert!(output.report.examples.without.contains_key("aws-native:zoo:Cage"), "{:?}", output.skips);
}

#[test]
fn examples_that_violate_a_condition_are_omitted() {
    let (given, absent) = (json!({"required": ["Code"]}), json!({"required": ["Large"]}));
    for (rules, is_omitted) in [
        (json!({"if": given, "then": absent}), true),
        (json!({"if": given, "else": absent}), false),
        (json!({"if": absent, "then": absent}), false),
        (json!({"if": absent, "else": absent}), true),
        (json!({"allOf": [{"if": given, "then": {"properties": {"Keys": false}}}]}), true),
        (json!({"dependencies": {"Code": ["Large"]}}), true),
        (json!({"dependencies": {"Code": given, "Small": ["Large"]}}), false),
        (json!({"dependentExcluded": {"Code": ["Keys"]}}), true),
        (json!({"dependentExcluded": {"Code": ["Large"]}}), false),
        (json!({"if": 1, "then": [], "dependencies": 2}), false),
    ] {
        let mut document = document();
        document.as_object_mut().unwrap().extend(rules.as_object().unwrap().clone());
        assert_eq!(omission(&document).is_some(), is_omitted, "{rules}");
    }
}

#[test]
fn examples_with_a_misleading_value_are_omitted() {
    let string = || json!({"type": "string"});
    let list = |wanted: &str| json!({"type": "array", "items": string(), "contains": {"const": wanted}});
    let invalid = Some("the synthesized inputs violate the schema");
    for (name, schema, reason) in [
        ("Grant", json!({"type": "string", "enum": ["zoo:*"]}), Some("grant would have a wildcard")),
        ("Policy", json!({"type": "object"}), Some("policy would be empty")),
        ("Policy", string(), Some("policy needs a document")),
        ("Policy", json!({"type": "string", "enum": ["Retain"]}), None),
        ("DoorPassword", string(), Some("doorPassword would be a secret in plain text")),
        ("SecretId", string(), None),
        ("Kind", json!({"type": "string", "enumCaseInsensitive": ["open"]}), invalid),
        ("Kind", json!({"type": "string", "enumCaseInsensitive": ["EXAMPLE"]}), None),
        ("Kinds", list("open"), invalid),
        ("Kinds", list("example"), None),
    ] {
        let document = json!({"typeName": "AWS::Zoo::Cage", "required": [name], "properties": {name: schema}});
        assert_eq!(omission(&document).as_deref(), reason, "{document}");
    }
}

#[test]
fn only_a_resource_without_settings_has_an_empty_example() {
    let mut document = json!({"typeName": "AWS::Zoo::Cage", "properties": {"Name": {"type": "string"}}});
    assert_eq!(omission(&document), None);
    document["properties"]["Size"] = json!({"type": "integer"});
    assert_eq!(omission(&document).as_deref(), Some("the schema does not specify which inputs are needed"));
}

#[test]
fn a_name_that_cannot_be_generated_is_set() {
    let name = json!({"type": "string", "pattern": "^[a-z]+[.]com$"});
    let document = json!({"typeName": "AWS::Zoo::Cage", "required": ["Name"], "properties": {"Name": name}});
    assert_eq!(inputs(&document), ["name: example.com"]);
}

#[test]
fn a_written_example_that_no_longer_fits_is_omitted() {
    let group = |name: &str, ty: &str| json!({"typeName": "AWS::Logs::LogGroup", "properties": {name: {"type": ty}}});
    assert_eq!(omission(&group("RetentionInDays", "integer")), None);
    let other = |name: &str| json!({"typeName": name, "properties": {"Name": {"type": "string"}}});
    for (document, cause) in [
        (group("Retention", "integer"), "retentionInDays: there is no such property"),
        (group("RetentionInDays", "boolean"), "30 is not a valid boolean"),
        (other("AWS::SQS::Queue"), "aws-native:sqs:Queue has no output arn"),
        (other("AWS::IAM::Role"), "there is no resource aws-native:sqs:Queue"),
    ] {
        let reason = omission(&document).unwrap();
        assert!(reason.starts_with("cf-schemas/examples/") && reason.contains(cause), "{reason}");
    }
}
