//! Placement of `replaceOnChanges`, including the gaps that match the Go provider.

use crate::common;

use common::{members, run, view};
use serde_json::{Value, json};

fn document(create_only: Value) -> Value {
    json!({
        "typeName": "AWS::Zoo::Cage",
        "definitions": {
            "Bar": {"type": "object", "properties": {"A": {"type": "string"}, "In": {"properties": {"B": {"type": "string"}}}}}
        },
        "properties": {
            "Id": {"type": "string"},
            "Bar": {"$ref": "#/definitions/Bar"},
            "Bars": {"type": "array", "items": {"$ref": "#/definitions/Bar"}},
            "Opts": {"properties": {"K": {"type": "string"}}},
            "Map": {"patternProperties": {".*": {"$ref": "#/definitions/Bar"}}}
        },
        "primaryIdentifier": ["/properties/Id"],
        "createOnlyProperties": create_only
    })
}

#[test]
fn marks_are_set_at_the_end_of_a_path() {
    for (path, name, expected) in [
        ("/properties/Bar/A", "CageBar", &["a* string", "in ref CageBarInProperties"][..]),
        ("/properties/Bars/*/A", "CageBar", &["a* string", "in ref CageBarInProperties"]),
        ("/properties/Bar/In", "CageBar", &["a string", "in* ref CageBarInProperties"]),
        // The getter does not rebuild inline types under a definition.
        ("/properties/Bar/In/B", "CageBarInProperties", &["b* string"]),
        // It does rebuild top-level ones, which clears the flag.
        ("/properties/Opts/K", "OptsProperties", &["k string"]),
    ] {
        // The other inputs of the same type are create-only as a whole.
        let others = ["/properties/Bar", "/properties/Bars", "/properties/Map"].into_iter();
        let others = others.filter(|other| !path.starts_with(&format!("{other}/")));
        let output = run([document(others.chain([path]).collect())]);
        assert_eq!(members(&output, name), expected, "{path}");
    }
}

#[test]
fn type_that_an_updatable_input_shares_has_no_mark() {
    let output = run([document(json!(["/properties/Bar/A", "/properties/Bar/In/B", "/properties/Bars"]))]);
    assert_eq!(members(&output, "CageBar"), ["a string", "in ref CageBarInProperties"]);
    assert_eq!(members(&output, "CageBarInProperties"), ["b string"]);
    assert_eq!(view(&output, "AWS::Zoo::Cage").create_only, ["bar/a", "bar/in/b", "bars"]);

    let output = run([document(json!(["/properties/Bar/A", "/properties/Bars/*/A", "/properties/Map/*/A"]))]);
    assert_eq!(members(&output, "CageBar"), ["a* string", "in ref CageBarInProperties"]);
}

#[test]
fn mark_survives_if_getter_omits_property() {
    let output = run([document(json!(["/properties/Opts/K", "/properties/Opts"]))]);
    assert_eq!(members(&output, "OptsProperties"), ["k* string"]);
}

#[test]
fn paths_that_cannot_be_marked_are_reported_and_still_known() {
    let output = run([document(json!(["/properties/Map/*/A", "/properties/Id", "/properties/Gone"]))]);
    let unmarked = &output.report.unmarked_create_only["aws-native:zoo:Cage"];
    assert_eq!(unmarked, &["gone", "id", "map/*/a"]);
    assert_eq!(view(&output, "AWS::Zoo::Cage").create_only, ["awsId", "gone", "map/*/a"]);
}
