//! Nested types that several resources of a module share by name.

use crate::common;

use codegen::compat::baseline::Baseline;
use codegen::package::TypeDefinition;
use codegen::{Input, Output};
use common::{members, run, sources, view};
use metadata::model::Type;
use serde_json::{Value, json};

fn resource(name: &str, properties: Value) -> Value {
    json!({"typeName": format!("AWS::Zoo::{name}"), "properties": properties})
}

fn with_baseline(documents: impl IntoIterator<Item = Value>) -> Output {
    codegen::generate(Input { baseline: Some(&Baseline::default()), ..Input::new(sources(documents)) })
}

#[test]
fn shared_type_has_the_properties_of_all_its_users() {
    let options =
        |properties: Value, required: Value| json!({"Opts": {"properties": properties, "required": required}});
    let (integer, nest) = (json!({"type": "integer"}), json!({"properties": {"Depth": {"type": "integer"}}}));
    let documents = [
        resource("Ant", options(json!({"Age": integer, "Nest": nest}), json!(["Age", "Nest"]))),
        resource("Bee", options(json!({"Age": integer, "Wings": integer}), json!(["Age"]))),
        resource("Cat", options(json!({"Age": integer, "Lives": integer}), json!(["Age", "Lives"]))),
    ];
    let output = with_baseline(documents);
    let expected = ["age! integer", "lives integer", "nest ref OptsPropertiesNestProperties", "wings integer"];
    assert_eq!(members(&output, "OptsProperties"), expected);
    assert_eq!(view(&output, "AWS::Zoo::Bee").types[0].properties.len(), 2);
}

#[test]
fn conflicting_property_of_a_shared_type_is_still_generated() {
    let options = |size: Value| json!({"Opts": {"properties": {"Size": size}}});
    let output = with_baseline([
        resource("Ant", options(json!({"type": "array", "items": {"type": "string"}}))),
        resource("Bee", options(json!({"type": "integer"}))),
    ]);
    assert_eq!(output.resources.len(), 2);
}

#[test]
fn last_resource_defines_shared_type_without_a_baseline() {
    let a = resource("Ant", json!({"Opts": {"properties": {"Legs": {"type": "integer"}}}}));
    let b = resource("Bee", json!({"Opts": {"properties": {"Wings": {"type": "integer"}}}}));
    for documents in [[a.clone(), b.clone()], [b, a]] {
        let output = run(documents);
        assert_eq!(members(&output, "OptsProperties"), ["wings integer"]);
        // The metadata still has each resource's own properties.
        let ant = view(&output, "AWS::Zoo::Ant");
        assert_eq!(ant.types[0].token, "aws-native:zoo:OptsProperties");
        assert_eq!(ant.types[0].properties[0].cfn_name, "Legs");
        assert_eq!(view(&output, "AWS::Zoo::Bee").types[0].properties[0].cfn_name, "Wings");
    }
}

#[test]
fn an_enum_with_other_members_gets_a_name_of_its_own() {
    let values = |values: Value| json!({"type": "string", "enum": values});
    let ant = resource("Ant", json!({"HillMode": values(json!(["A", "B"]))}));
    // `AntHill` plus `Mode` makes the same name as `Ant` plus `HillMode`.
    let hill = resource("AntHill", json!({"Mode": values(json!(["C"]))}));
    let output = run([ant, hill]);
    let renamed = output.report.renamed_types.iter().next().unwrap();
    assert_eq!(renamed, (&"aws-native:zoo:AntHillMode".to_owned(), &"aws-native:zoo:AntHillModeEnum".to_owned()));
    for (token, count) in [("aws-native:zoo:AntHillMode", 2), ("aws-native:zoo:AntHillModeEnum", 1)] {
        let TypeDefinition::Enum(definition) = &output.package.types[token] else { unreachable!("an enum") };
        assert_eq!(definition.values.len(), count, "{token}");
    }
}

#[test]
fn repeated_inline_object_is_deduplicated() {
    let list = json!({"type": "array", "items": {"properties": {"K": {"type": "string"}}}});
    let mut document = resource("Ant", json!({"A": {"$ref": "#/definitions/L"}, "B": {"$ref": "#/definitions/L"}}));
    document["definitions"] = json!({"L": list});
    let output = run([document]);
    let ant = view(&output, "AWS::Zoo::Ant");
    assert_eq!(ant.types.len(), 1);
    assert!(ant.properties.iter().all(|property| property.ty == Type::Array(Box::new(Type::Object(0)))));
}
