#![allow(clippy::unwrap_used, reason = "tests may panic")]

use codegen::package::{Properties, PropertySpec, TypeDefinition, TypeSpec};
use codegen::{Input, Source};
use serde_json::{Value, json};

use super::*;

const CAGE: &str = "aws-native:zoo:Cage";
const DOOR: &str = "aws-native:zoo:CageDoor";
const MODE: &str = "aws-native:zoo:CageDoorMode";

/// A resource with a list of doors, each of which has these properties.
fn cage(door: Value) -> Value {
    json!({
        "typeName": "AWS::Zoo::Cage",
        "definitions": {
            "Door": {"type": "object", "properties": door},
            "Document": {"type": "object"},
            "Marker": {"type": "object", "additionalProperties": false},
        },
        "properties": {
            "Arn": {"type": "string"},
            "Size": {"type": "number"},
            "Doors": {"type": "array", "items": {"$ref": "#/definitions/Door"}},
        },
        "readOnlyProperties": ["/properties/Arn"],
        "primaryIdentifier": ["/properties/Arn"],
        "handlers": {"create": {}, "read": {}, "update": {}, "delete": {}},
    })
}

fn usual_cage() -> Value {
    cage(json!({
        "Mode": {"type": "string", "enum": ["lowest-price", "lowestPrice", "spot"]},
        "Policy": {"$ref": "#/definitions/Document"},
        "Locked": {"$ref": "#/definitions/Marker"},
        "Next": {"$ref": "#/definitions/Door"},
        "Width": {"type": "integer", "maximum": i32::MAX, "format": "int64"},
        "Labels": {"type": "object", "additionalProperties": {"type": ["string", "boolean"]}},
    }))
}

/// Lowers the schema, lets `plant` damage the package, and returns the gaps.
fn gaps(schema: &Value, plant: impl FnOnce(&mut Output)) -> Vec<(Kind, String)> {
    let mut output = codegen::generate(Input::new(vec![Source::from_document("cage", schema.clone())]));
    assert!(output.skips.is_empty(), "{:?}", output.skips);
    plant(&mut output);
    let text = schema.to_string();
    compare::gaps(&output, |_| Some(&text)).into_iter().map(|gap| (gap.kind, gap.place)).collect()
}

fn door(output: &mut Output) -> &mut Properties {
    let Some(TypeDefinition::Object(door)) = output.package.types.get_mut(DOOR) else { panic!("no class") };
    &mut door.properties
}

fn retype(properties: &mut Properties, name: &str, ty: TypeSpec) {
    assert!(properties.insert(name.to_owned(), PropertySpec::new(ty)).is_some(), "{name}");
}

#[test]
fn faithful_package_has_no_gap() {
    assert_eq!(gaps(&usual_cage(), |_| {}), []);
}

#[test]
fn planted_faults_are_found() {
    let marker = || TypeSpec::Ref("aws-native:zoo:CageMarker".into());
    type Plant<'a> = &'a dyn Fn(&mut Output);
    let faults: [(Kind, &str, Plant<'_>); 10] = [
        (Kind::ClassWithoutFields, "zoo:CageDoor.policy", &|it| retype(door(it), "policy", marker())),
        (Kind::ClassWithoutFields, "zoo:CageDoor.labels", &|it| retype(door(it), "labels", marker())),
        (Kind::MissingMember, "zoo:CageDoor.labels *", &|it| retype(door(it), "labels", TypeSpec::Ref(DOOR.into()))),
        (Kind::MissingMember, "zoo:CageDoor.width", &|it| drop(door(it).remove("width"))),
        (Kind::MissingMember, "zoo:Cage.size", &|it| {
            it.package.resources.get_mut(CAGE).unwrap().inputs.remove("size");
        }),
        (Kind::MissingMember, "zoo:Cage.arn", &|it| {
            it.package.resources.get_mut(CAGE).unwrap().properties.remove("arn");
        }),
        (Kind::MissingEnumValue, "zoo:CageDoor.mode lowestPrice", &|it| {
            let Some(TypeDefinition::Enum(mode)) = it.package.types.get_mut(MODE) else { panic!("no enum") };
            mode.values.retain(|member| member.value != "lowestPrice");
        }),
        (Kind::MissingType, "zoo:CageDoor.labels boolean", &|it| {
            retype(door(it), "labels", TypeSpec::map(TypeSpec::String));
        }),
        (Kind::MissingType, "zoo:Cage.arn string", &|it| {
            retype(&mut it.package.resources.get_mut(CAGE).unwrap().properties, "arn", TypeSpec::Ref(MODE.into()));
        }),
        (Kind::MissingType, "zoo:Cage.size number", &|it| {
            let getter = it.package.functions.get_mut("aws-native:zoo:getCage").unwrap();
            retype(&mut getter.outputs.properties, "size", TypeSpec::Integer);
        }),
    ];
    for (kind, place, plant) in faults {
        assert_eq!(gaps(&usual_cage(), plant), [(kind, place.to_owned())]);
    }
}

#[test]
fn integer_is_large_only_if_the_schema_says_so() {
    for (width, is_large) in [
        (json!({"type": "integer", "maximum": 1_u64 << 31}), true),
        (json!({"type": "integer", "minimum": i64::MIN}), true),
        (json!({"type": "array", "items": {"type": "integer", "format": "int64"}}), true),
        (json!({"type": "integer", "format": "int64", "maximum": 100}), false),
        (json!({"type": "number", "maximum": 1_u64 << 40}), false),
        (json!({"type": "integer", "default": 1_u64 << 32}), true),
        (json!({"type": "integer", "exclusiveMaximum": 1_u64 << 31}), false),
        (json!({"type": "integer"}), false),
    ] {
        let expected = Vec::from_iter(is_large.then(|| (Kind::LargeInteger, "zoo:CageDoor.width".to_owned())));
        assert_eq!(gaps(&cage(json!({"Width": width})), |_| {}), expected, "{width}");
    }
}

#[test]
fn results_of_a_transform_and_defaults_are_values_of_the_enum() {
    let mut schema = cage(json!({"Mode": {"type": "string", "enum": ["ON", "OFF"], "default": "AUTO"}}));
    let transform = r#"Mode = "on" ? "ON" : "PARTLY_ON" $OR $join([Mode, "."]) $OR 'UNSET' $OR "x" & Mode"#;
    schema["propertyTransform"] = json!({"/properties/Doors/*/Mode": transform, "/properties/Arn": r#""none""#});
    let missing = |value| (Kind::MissingEnumValue, format!("zoo:CageDoor.mode {value}"));
    assert_eq!(gaps(&schema, |_| {}), ["AUTO", "PARTLY_ON", "UNSET"].map(missing));
}

#[test]
fn combination_that_only_limits_a_property_adds_no_type() {
    let mut schema = cage(json!({"Keys": {"type": "array", "items": {"type": "string"}}}));
    let limit = |keys: Value| json!([{"properties": {"Keys": keys}}]);
    schema["definitions"]["Door"]["allOf"] = limit(json!({"maxItems": 3, "items": {"maxLength": 8}}));
    assert_eq!(gaps(&schema, |_| {}), []);

    let mut schema = cage(json!({"Keys": {"anyOf": [{"type": "string"}, {"maxItems": 3}]}}));
    schema["definitions"]["Door"]["allOf"] = limit(json!({}));
    let found = gaps(&schema, |it| retype(door(it), "keys", TypeSpec::String));
    assert!(found.contains(&(Kind::MissingType, "zoo:CageDoor.keys array".to_owned())), "{found:?}");
}

#[test]
fn long_and_circular_chains_of_references_end() {
    let reference = |number: usize| json!({"$ref": format!("#/definitions/Part{}", number % 5000)});
    let mut schema = cage(json!({"Key": {"type": "string", "allOf": [reference(0)]}}));
    for number in 0..5000 {
        schema["definitions"][format!("Part{number}")] =
            json!({"anyOf": [reference(number + 1), reference(number + 1)]});
    }
    assert_eq!(gaps(&schema, |_| {}), []);
}

#[test]
fn accepted_limit_covers_only_its_own_kind_place_and_value() {
    let gap = |kind, place: &str| Gap { kind, place: place.to_owned() };
    let found = [
        gap(Kind::MissingEnumValue, "zoo:Cage.mode ON"),
        gap(Kind::MissingEnumValue, "zoo:Cage.mode OFF"),
        gap(Kind::LargeInteger, "zoo:Cage.size"),
    ];
    let limits =
        "- kind: missing-enum-value\n  reason: Retired.\n  places:\n    - zoo:Cage.mode ON\n    - zoo:Cage.size\n";
    let expected = Findings {
        new: vec![found[1].to_string(), found[2].to_string()],
        obsolete: vec![format!("{LIMITS}:5:7: zoo:Cage.size has no such limit, or is listed twice; remove it")],
    };
    assert_eq!(set_aside(found.clone().into(), limits).unwrap(), expected);
    assert_eq!(
        set_aside(found.clone().into(), &format!("\u{feff}{}", limits.replace('\n', "\r\n"))).unwrap(),
        expected
    );
    assert_eq!(set_aside(found.into(), "# None.\n").unwrap().new.len(), 3);
}

#[test]
fn place_of_a_warning_can_be_pasted() {
    for value in ["", "it's \"on\"", "a: b # c", "one\ntwo"] {
        let gap = Gap { kind: Kind::MissingEnumValue, place: format!("zoo:Cage.mode {value}") };
        let warning = gap.to_string();
        let (place, _) = warning.rsplit_once(": the enum lacks").unwrap();
        let limits = format!("- kind: missing-enum-value\n  reason: Retired.\n  places:\n    - {place}\n");
        assert_eq!(set_aside([gap].into(), &limits).unwrap(), Findings::default(), "{limits}");
    }
}

#[test]
fn malformed_limits_name_their_line() {
    for (limits, expected) in [
        ("- kind: large\n  reason: Old.\n  places: []\n", ":1:9: "),
        ("- kind: large-integer\n  reason: ' '\n  places: []\n", ":2:11: the reason is empty"),
        ("- kind: large-integer\n  places: []\n", "reason"),
    ] {
        let error = set_aside(BTreeSet::new(), limits).unwrap_err().to_string();
        assert!(error.starts_with(LIMITS) && error.contains(expected), "{error}");
    }
}

#[test]
fn shared_type_that_does_not_fit_one_of_its_resources_is_a_gap() {
    let (integer, list) = (json!({"type": "integer"}), json!({"type": "array", "items": {"type": "string"}}));
    let gaps_of = |ant: Value, bee: Value, baseline| {
        let schema = |name: &str, properties: Value| {
            let options = json!({"Opts": {"type": "object", "properties": properties}});
            let type_name = format!("AWS::Zoo::{name}");
            let handlers = json!({"create": {}, "read": {}, "update": {}, "delete": {}});
            (type_name.clone(), json!({"typeName": type_name, "properties": options, "handlers": handlers}))
        };
        let schemas = [schema("Ant", ant), schema("Bee", bee)];
        let sources = schemas.iter().map(|(name, schema)| Source::from_document(name, schema.clone())).collect();
        let output = codegen::generate(Input { baseline, ..Input::new(sources) });
        let texts = std::collections::BTreeMap::from(schemas.map(|(name, schema)| (name, schema.to_string())));
        let gaps = compare::gaps(&output, |name| texts.get(name).map(String::as_str));
        Vec::from_iter(gaps.into_iter().map(|gap| gap.kind))
    };
    let baseline = codegen::compat::baseline::Baseline::default();
    let (legs, wings) = (json!({"Legs": integer}), json!({"Wings": integer}));
    assert_eq!(gaps_of(legs.clone(), wings.clone(), Some(&baseline)), []);
    assert_eq!(gaps_of(legs, wings, None), [Kind::MissingMember]);
    assert_eq!(gaps_of(json!({"Size": list}), json!({"Size": integer}), Some(&baseline)), [Kind::MissingType]);
}
