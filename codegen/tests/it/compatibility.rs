//! Tests that a schema refresh preserves the released API.

use codegen::compat::baseline::Baseline;
use codegen::compat::behavior::Behavior;
use codegen::compat::inventory::Inventory;
use codegen::compat::names::NameLock;
use codegen::{Input, Output};
use metadata::model::Type;
use serde_json::{Value, json};

use crate::common::{cage, members, output_type, run, run_with_names, sources, view, zoo_types};

const CAGE: &str = "aws-native:zoo:Cage";

fn release(document: Value) -> Output {
    run_with_names([document], NameLock::default())
}

/// Accepts `released`, forgets the names that match `forget`, and generates from the new schema, if there is one.
fn regenerate(released: &Output, document: Option<Value>, forget: &str) -> Output {
    let inventory = Inventory::of(released);
    let mut names = released.names.clone().unwrap().after(&released.claims, &inventory);
    names.forget(forget);
    let behavior =
        Behavior::new(String::new(), &[], &[].into()).with_getter_outputs(&released.resources, &released.package);
    let baseline = Baseline::new(inventory, Some(behavior), &names);
    let retired = baseline.retired_schemas(|_| document.is_some()).into_iter().map(|(_, schema)| schema);
    codegen::generate(Input {
        baseline: Some(&baseline),
        names: Some(names),
        ..Input::new(sources(retired.chain(document)))
    })
}

/// Refreshes to a new schema, and asserts that accepting the result and generating again changes nothing.
#[track_caller]
fn refresh(released: &Output, document: Option<Value>) -> Output {
    let first = regenerate(released, document.clone(), "");
    let second = regenerate(&first, document, "");
    assert!(first.package == second.package && first.resources == second.resources, "the second run differs");
    first
}

fn object(properties: Value) -> Value {
    json!({"type": "object", "properties": properties})
}

fn arm(name: &str) -> Value {
    json!({"type": "object", "properties": {name: string()}, "required": [name]})
}

fn string() -> Value {
    json!({"type": "string"})
}

fn strings(values: &[&str]) -> Value {
    json!({"type": "string", "enum": values})
}

fn inline(node: &Value) -> Value {
    cage(json!({"Door": node}), json!({}))
}

fn defined(name: &str, node: &Value) -> Value {
    cage(json!({"Door": {"$ref": format!("#/definitions/{name}")}}), json!({name: node}))
}

#[track_caller]
fn assert_preserved(old: Value, new: Option<Value>) -> Output {
    let released = release(old);
    let refreshed = refresh(&released, new.clone());
    assert_eq!(Inventory::of(&refreshed).to_files()["zoo"], Inventory::of(&released).to_files()["zoo"], "{new:?}");
    refreshed
}

fn is_deprecated(output: &Output, pointer: &str) -> bool {
    serde_json::to_value(&output.package).unwrap().pointer(pointer).unwrap()["deprecationMessage"].is_string()
}

#[test]
fn constraint_edits_preserve_types() {
    let formats = json!([{"format": "arn"}, {"enum": [""]}]);
    let map = |patterns: Value| json!({"type": "object", "patternProperties": patterns});
    for (old, new) in [
        (string(), json!({"type": "string", "anyOf": formats})),
        (string(), strings(&["a"])),
        (string(), json!({"allOf": [string(), {"default": "a"}]})),
        (strings(&["a", "b"]), strings(&["b"])),
        (strings(&["a"]), json!({"type": "string", "enum": ["a"], "anyOf": formats})),
        (json!({"type": "number"}), json!({"type": "integer"})),
        (json!({}), arm("A")),
        (map(json!({"a": string()})), map(json!({"a": string(), "b": {"type": "string", "maxLength": 9}}))),
        (map(json!({"a": arm("A")})), map(json!({"a": arm("A"), "b": arm("A")}))),
        (object(json!({"A": string()})), arm("A")),
        (arm("A"), json!({"oneOf": [arm("A")]})),
        (object(json!({"A": string(), "B": string()})), json!({"oneOf": [arm("A"), arm("B")]})),
        (json!({"oneOf": [arm("A"), arm("B"), arm("C")]}), json!({"oneOf": [arm("C"), arm("A")]})),
        (json!({"oneOf": [string(), arm("A")]}), json!({"oneOf": [arm("A"), string()]})),
    ] {
        assert_preserved(defined("Gate", &old), Some(defined("Gate", &new)));
        let nested = |node| inline(&object(json!({"Parts": {"type": "array", "items": node}})));
        assert_preserved(nested(old), Some(nested(new)));
    }
}

#[test]
fn conditions_preserve_unordered_lists() {
    let mut door = object(json!({"Keys": {"type": "array", "insertionOrder": false, "items": string()}}));
    door["allOf"] = json!([{"if": {"required": ["Keys"]}, "then": {"properties": {"Keys": {"minItems": 1}}}}]);
    assert_eq!(run([defined("Gate", &door)]).resources[0].unordered, ["door/keys"]);
}

#[test]
fn moved_definitions_preserve_type_names() {
    for node in [strings(&["a"]), object(json!({"Lock": arm("A"), "Mode": strings(&["a"])}))] {
        assert_preserved(defined("Gate", &node), Some(defined("Hatch", &node)));
        assert_preserved(defined("Gate", &node), Some(inline(&node)));
        assert_preserved(inline(&node), Some(defined("Gate", &node)));
    }
}

#[test]
fn new_union_arms_get_new_numbers() {
    let released = release(inline(&json!({"oneOf": [arm("A"), arm("B")]})));
    let extended = object(json!({"A": string(), "Extra": string()}));
    let output = refresh(&released, Some(inline(&json!({"oneOf": [arm("New"), arm("B"), extended]}))));
    assert_eq!(output_type(&output, "door"), "(ref Door0Properties|ref Door1Properties|ref Door2Properties)");
    assert_eq!(members(&output, "Door0Properties"), ["a string", "extra string"]);
    assert_eq!(members(&output, "Door2Properties"), ["new! string"]);
}

#[test]
fn updatable_tags_keep_their_type() {
    let tags = json!({"Tags": {"type": "array", "items": object(json!({"Key": string(), "Value": string()}))}});
    let mut old = cage(tags.clone(), json!({}));
    old["createOnlyProperties"] = json!(["/properties/Tags"]);
    let output = refresh(&release(old), Some(cage(tags, json!({}))));
    assert_eq!(output_type(&output, "tags"), "[ref aws-native:index:CreateOnlyTag]");
    assert!(view(&output, "AWS::Zoo::Cage").create_only.is_empty());
}

#[test]
fn enum_that_becomes_a_string_accepts_both() {
    let output = refresh(&release(inline(&strings(&["a"]))), Some(inline(&string())));
    assert_eq!(output_type(&output, "door"), "(ref CageDoor|string)");
}

#[test]
fn incompatible_type_wins_and_the_old_one_stays_importable() {
    let output = refresh(&release(inline(&arm("A"))), Some(inline(&json!({"type": "integer"}))));
    assert_eq!(output_type(&output, "door"), "integer");
    assert_eq!(zoo_types(&output), ["DoorProperties"]);
}

#[test]
fn split_definition_keeps_the_properties_of_both_parts() {
    let reference = |name: &str| json!({"$ref": format!("#/definitions/{name}")});
    let definitions = json!({"Gate": arm("A"), "Hatch": arm("B")});
    let schema = |back| cage(json!({"Back": reference(back), "Front": reference("Gate")}), definitions.clone());
    let output = refresh(&release(schema("Gate")), Some(schema("Hatch")));
    assert_eq!([members(&output, "CageGate"), members(&output, "CageHatch")], [["a! string"], ["b! string"]]);
}

#[test]
fn newly_required_and_read_only_inputs_stay_optional_inputs() {
    let mut schema = cage(json!({"Door": string(), "Revision": string()}), json!({}));
    let released = release(schema.clone());
    schema["required"] = json!(["Door"]);
    schema["readOnlyProperties"] = json!(["/properties/Revision"]);
    let output = refresh(&released, Some(schema));
    assert!(output.package.resources[CAGE].required_inputs.is_empty());
    assert!(is_deprecated(&output, &format!("/resources/{CAGE}/inputProperties/revision")));
    assert!(!is_deprecated(&output, &format!("/resources/{CAGE}/inputProperties/door")));
}

fn full_schema() -> Value {
    let gate = json!({"$ref": "#/definitions/Gate"});
    json!({
        "typeName": "AWS::Zoo::Cage",
        "properties": {"Id": string(), "Name": string(), "ARN": string(), "Door": gate, "Backup": gate},
        "definitions": {"Gate": object(json!({"Next": gate, "PINCode": strings(&["a"]), "Lock": arm("A")}))},
        "required": ["Name"],
        "primaryIdentifier": ["/properties/Id"],
        "readOnlyProperties": ["/properties/Id", "/properties/ARN"],
        "createOnlyProperties": ["/properties/Backup"],
        "writeOnlyProperties": ["/properties/Door/PINCode"],
    })
}

#[test]
fn removed_properties_stay_deprecated() {
    let mut schema = full_schema();
    schema["properties"].as_object_mut().unwrap().retain(|name, _| name != "ARN" && name != "Backup");
    schema["definitions"]["Gate"]["properties"].as_object_mut().unwrap().retain(|name, _| name == "Next");
    schema["readOnlyProperties"] = json!(["/properties/Id"]);
    schema["createOnlyProperties"] = json!([]);
    schema["writeOnlyProperties"] = json!([]);
    let output = assert_preserved(full_schema(), Some(schema));
    assert_eq!(output.resources, release(full_schema()).resources);
    assert!(is_deprecated(&output, &format!("/resources/{CAGE}/inputProperties/backup")));
    assert!(is_deprecated(&output, "/types/aws-native:zoo:CageGate/properties/pinCode"));
    assert!(!is_deprecated(&output, "/types/aws-native:zoo:CageGate/properties/next"));
}

#[test]
fn removed_resource_stays_deprecated_until_it_returns() {
    let retired = assert_preserved(full_schema(), None);
    assert!(is_deprecated(&retired, &format!("/resources/{CAGE}")));
    assert!(is_deprecated(&retired, "/functions/aws-native:zoo:getCage"));
    assert!(refresh(&retired, Some(full_schema())).package == release(full_schema()).package);
}

#[test]
fn getter_still_returns_a_property_that_becomes_create_only() {
    let mut schema = full_schema();
    schema["createOnlyProperties"] = json!(["/properties/Backup", "/properties/Name"]);
    let output = refresh(&release(full_schema()), Some(schema));
    let outputs = &output.package.functions["aws-native:zoo:getCage"].outputs.properties;
    assert_eq!(outputs.keys().collect::<Vec<_>>(), ["arn", "door", "id", "name"]);
}

#[test]
fn forgotten_names_are_not_preserved() {
    let released = release(inline(&string()));
    assert!(regenerate(&released, None, CAGE).resources.is_empty());
    let retyped = regenerate(&released, Some(inline(&strings(&["a"]))), &format!("{CAGE}.door"));
    assert_eq!(output_type(&retyped, "door"), "ref CageDoor");
}

#[test]
fn runtime_type_has_every_listed_json_type() {
    let element = || Box::new(Type::String);
    for (node, first) in [
        (json!({"type": ["object", "string"], "properties": {"A": string()}}), Type::Object(0)),
        (json!({"type": ["object", "string"], "additionalProperties": string()}), Type::Map(element())),
        (json!({"type": ["string", "array", "null"], "items": string()}), Type::Array(element())),
    ] {
        for schema in [inline(&node), defined("Gate", &node)] {
            assert_eq!(run([schema]).resources[0].properties[0].ty, Type::Union(vec![first.clone(), Type::String]));
        }
    }
}

fn closed() -> Value {
    json!({"type": "object", "additionalProperties": false})
}

#[test]
fn new_definition_without_properties_is_a_class_only_if_it_forbids_every_key() {
    let patterns = |second: Value| json!({"type": "object", "additionalProperties": false, "patternProperties": {"^a": string(), "^b": second}});
    for (definition, expected) in [
        (json!({"type": "object"}), "any"),
        (json!({"type": ["object", "string"], "additionalProperties": true, "properties": {}}), "any"),
        (patterns(json!({"type": "string", "maxLength": 9})), "{string}"),
        (patterns(json!({"type": "integer"})), "{(string|integer)}"),
        (closed(), "ref CageGate"),
    ] {
        // As a new type, and as a new property of a released one.
        let refreshed = refresh(&release(cage(json!({}), json!({}))), Some(defined("Gate", &definition)));
        for output in [release(defined("Gate", &definition)), refreshed] {
            assert_eq!(output_type(&output, "door"), expected, "{definition}");
            assert_eq!(zoo_types(&output).is_empty(), definition != closed(), "{definition}");
        }
    }
}

#[test]
fn released_marker_stays_a_class_and_released_document_stays_untyped() {
    let open = json!({"type": "object"});
    assert_preserved(defined("Gate", &closed()), Some(defined("Gate", &open)));
    assert_preserved(defined("Gate", &open), Some(defined("Gate", &arm("Version"))));
}

#[test]
fn released_class_of_a_document_stays_beside_an_untyped_value_whatever_its_schema_gains() {
    let policy = |node: Value, definition: Value| {
        let (properties, definitions) = (json!({"Policy": node}), json!({"Policy": definition}));
        json!({"typeName": "AWS::Lex::ResourcePolicy", "properties": properties, "definitions": definitions})
    };
    let reference = || json!({"$ref": "#/definitions/Policy"});
    let class = "aws-native:lex:ResourcePolicyPolicy";
    let mut output = release(policy(reference(), closed()));
    for document in [
        policy(reference(), json!({"type": "object"})),
        policy(reference(), object(json!({"Version": string(), "Statement": {}}))),
        policy(arm("Version"), json!({})),
    ] {
        output = refresh(&output, Some(document.clone()));
        let package = serde_json::to_value(&output.package).unwrap();
        let arms = json!([{"$ref": "pulumi.json#/Any"}, {"$ref": format!("#/types/{class}")}]);
        for section in ["inputProperties", "properties"] {
            assert_eq!(package["resources"]["aws-native:lex:ResourcePolicy"][section]["policy"]["oneOf"], arms);
        }
        assert_eq!(package["types"][class], json!({"type": "object"}), "{document}");
        // The provider sends the keys of an object without properties as they are written.
        let resource = view(&output, "AWS::Lex::ResourcePolicy");
        assert_eq!((&resource.properties[0].ty, resource.types[0].properties.len()), (&Type::Object(0), 0));
    }
}
