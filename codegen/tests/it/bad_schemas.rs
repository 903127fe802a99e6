//! An unusable schema is skipped with a reason, and the others are still generated.

use crate::common;

use codegen::{Input, Source, generate};
use common::{cage, output_type, run, zoo_types};
use serde_json::{Value, json};

#[test]
fn unreadable_schemas_are_named_with_their_reason() {
    let handlers = r#""handlers": {"create": {}, "read": {}, "delete": {}}"#;
    for (text, type_name, reason) in [
        (
            "[1]".to_owned(),
            None,
            "the schema is an array, not an object; put the schema of one resource type into the file, or remove it",
        ),
        (
            "{".to_owned(),
            None,
            "the schema is not valid JSON: EOF while parsing an object at line 1 column 1; replace the file with \
             valid UTF-8 JSON, or remove it",
        ),
        (
            "{}".to_owned(),
            None,
            "the schema has no typeName of the form Organization::Service::Resource, each part of 2 to 64 letters and \
             digits (found nothing); fix it upstream, or remove the file",
        ),
        (
            format!(r#"{{"typeName": "AWS::Zoo::Bad", {handlers}, "properties": {{"A": {{"type": "text"}}}}}}"#),
            Some("AWS::Zoo::Bad"),
            r#"AWS::Zoo::Bad at #/properties/A/type: unknown type "text"; fix it upstream or with an overlay"#,
        ),
        (
            r#"{"typeName": "AWS::Zoo::Bad", "handlers": {"create": {}}}"#.to_owned(),
            Some("AWS::Zoo::Bad"),
            "not provisionable: no read, delete handler",
        ),
    ] {
        let good = cage(json!({"A": {"type": "string"}}), json!({}));
        let mut good_text = good;
        good_text["handlers"] = json!({"create": {}, "read": {}, "delete": {}});
        let sources = vec![
            Source::from_slice("bad.json", text.as_bytes()),
            Source::from_slice("good.json", good_text.to_string().as_bytes()),
        ];

        let output = generate(Input::new(sources));
        let [skip] = output.skips.as_slice() else { unreachable!("one skip for {text}, not {:?}", output.skips) };
        assert_eq!((skip.file.as_str(), skip.type_name.as_deref()), ("bad.json", type_name), "{text}");
        assert_eq!(skip.reason.to_string(), reason, "{text}");
        assert_eq!(skip.reason.is_defect(), !reason.starts_with("not provisionable"));
        assert_eq!(output_type(&output, "a"), "string");
    }
}

/// Returns the cage's skip reason and checks that it produced no output.
#[track_caller]
fn reason(properties: Value, definitions: Value) -> String {
    let output = run([cage(properties, definitions)]);
    assert_eq!(zoo_types(&output), [""; 0]);
    assert!(output.resources.is_empty());
    output.skips.first().unwrap().reason.to_string()
}

#[test]
fn recursion_without_an_object_is_rejected() {
    let to = |name: &str| json!({"$ref": format!("#/definitions/{name}")});
    let properties = json!({"A": {"properties": {"B": {"type": "string"}}}, "Z": to("Loop")});
    for definitions in [
        json!({"Loop": to("Loop")}),
        json!({"Loop": to("Pool"), "Pool": to("Loop")}),
        json!({"Loop": {"properties": {"Next": {"type": "array", "items": to("Pool")}}}, "Pool": to("Pool")}),
    ] {
        let text = reason(properties.clone(), definitions.clone());
        assert!(
            text.contains(" is only a reference to itself, ") && text.starts_with("#/definitions/"),
            "{definitions}: {text}"
        );
    }
}

#[test]
fn collision_error_names_both_properties() {
    let text = reason(json!({"VPCId": {"type": "string"}, "VpcId": {"type": "string"}}), json!({}));
    let step = "both become vpcId; remove or rename one of them upstream or with an overlay";
    assert_eq!(text, format!("#/properties/VpcId: VPCId and VpcId of Cage {step}"));
    let nested = json!({"properties": {"VPCId": {"type": "string"}, "VpcId": {"type": "string"}}});
    let text = reason(json!({"A": nested}), json!({}));
    assert_eq!(text, format!("#/properties/A/properties/VpcId: VPCId and VpcId of AProperties {step}"));
}

#[test]
fn invalid_identifiers_skip_the_type() {
    let text = json!({"type": "string"});
    let modes = json!({"type": "string", "enum": ["A"]});
    let object = |name: &str| json!({"type": "object", "properties": {name: text}});
    let to = |name: &str| json!({"P": {"$ref": format!("#/definitions/{name}")}});
    for (properties, definitions, pointer, name) in [
        (json!({"": text}), json!({}), "#/properties/", r#""""#),
        (json!({"a\rb": text}), json!({}), "#/properties/a\rb", r#""a\rb""#),
        (json!({"P": object("*/")}), json!({}), "#/properties/P/properties/*~1", r#""*/""#),
        (to("D"), json!({"D": object("0")}), "#/definitions/D/properties/0", r#""0""#),
        (to("a b"), json!({"a b": object("A")}), "#/definitions/a b", r#""Cagea b""#),
        (to("a\nb"), json!({"a\nb": modes}), "#/definitions/a\nb", r#""Cagea\nb""#),
        (to("ä"), json!({"ä": {"type": "array", "items": object("A")}}), "#/definitions/ä", r#""CageäItemProperties""#),
    ] {
        let reason = reason(properties, definitions);
        let message = format!("{pointer}: {name} is not a valid SDK identifier (an ASCII letter, then ");
        assert!(reason.starts_with(&message), "{reason}");
    }
    // Names that reach no SDK may be invalid, as in some published schemas.
    let output = run([cage(to("AWS::Zoo::Cage.Lock"), json!({"AWS::Zoo::Cage.Lock": text, "a b": object("A")}))]);
    assert_eq!(output_type(&output, "p"), "string");
}

#[test]
fn first_file_of_a_type_wins() {
    let output =
        run([cage(json!({"A": {"type": "string"}}), json!({})), cage(json!({"A": {"type": "integer"}}), json!({}))]);
    assert_eq!(output_type(&output, "a"), "string");
    assert_eq!(
        output.skips.first().unwrap().reason.to_string(),
        "#/typeName: 0.json describes the same type; remove one of the two files"
    );
    assert_eq!(output.report.counts.defective, 1);
}

#[test]
fn duplicate_keys_are_warnings() {
    let text = r#"{"typeName": "AWS::Zoo::Cage", "primaryIdentifier": ["/properties/A"],
        "handlers": {"create": {}, "read": {}, "delete": {}},
        "properties": {"A": {"type": "string"}, "A": {"type": "integer"}}}"#;
    let output = generate(Input::new(vec![Source::from_slice("zoo.json", text.as_bytes())]));
    assert_eq!(output_type(&output, "a"), "integer");
    let warnings = &output.report.warnings["aws-native:zoo:Cage"];
    let message = "AWS::Zoo::Cage (zoo.json) at #/properties/A: duplicate key, using the last value; ";
    assert!(warnings[0].starts_with(message) && warnings.len() == 1, "{warnings:?}");
}

#[test]
fn types_without_handlers_are_generated_when_published_sdks_have_them() {
    let extra = json!({"typeName": "AWS::SNS::TopicPolicy", "properties": {"A": {"type": "string"}}, "handlers": {}});
    let output = run([extra]);
    assert!(output.package.resources.contains_key("aws-native:sns:TopicPolicy"));
}

#[test]
fn non_fatal_problems_are_warnings() {
    let check = |key: &str, value: Value, expected: &str| {
        let mut document = cage(json!({"A": {"type": "string"}}), json!({"D": {"type": "object"}}));
        document["primaryIdentifier"] = json!(["/properties/A"]);
        document[key] = value;
        let output = run([document]);
        assert!(output.package.resources.contains_key("aws-native:zoo:Cage"), "{:?}", output.skips);
        assert_eq!(output.report.warnings["aws-native:zoo:Cage"], [format!("AWS::Zoo::Cage (0.json) at {expected}")]);
    };
    check(
        "$schema",
        json!("http://json-schema.org/draft-07/schema#"),
        "#/$schema: \"http://json-schema.org/draft-07/schema#\" is not the resource provider meta-schema; check that \
         the file is a resource type schema",
    );
    check(
        "properties",
        json!({"A": {"$ref": "#/definitions/Gone"}}),
        "#/properties/A/$ref: #/definitions/Gone is undefined, so any value is accepted; add the definition, or \
         correct the reference",
    );
    check(
        "properties",
        json!({"A": {"type": "string", "maxLenght": 3}}),
        "#/properties/A/maxLenght: unknown keyword ignored; correct its spelling, or remove it",
    );
}

mod slow {
    use super::*;

    #[test]
    fn oversized_schemas_are_skipped() {
        let to = |index: usize| json!({"$ref": format!("#/definitions/D{index}")});
        let chain: serde_json::Map<String, Value> =
            (0..5000).map(|index| (format!("D{index}"), to(index + 1))).collect();
        let text = reason(json!({"A": to(0)}), chain.into());
        assert!(
            text.starts_with("#/definitions/D199: types nest deeper than 200 levels; simplify it upstream "),
            "{text}"
        );

        let tree: serde_json::Map<String, Value> =
            (0..60).map(|index| (format!("D{index}"), json!({"oneOf": [to(index + 1), to(index + 1)]}))).collect();
        let text = reason(json!({"A": to(0)}), tree.into());
        let message = ": the schema expands to more than 1000000 nodes; simplify it upstream or with";
        assert!(text.starts_with("#/definitions/D") && text.contains(message), "{text}");
    }
}
