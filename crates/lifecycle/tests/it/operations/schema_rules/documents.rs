//! Schema references, invalid schemas, strict validation and caching.

use lifecycle::inputs::{Schema, Schemas};
use lifecycle::{Absence, CheckRequest, Settings};
use serde_json::json;

use super::{thing, warned};
use crate::operations::values::{props, urn};
use crate::support::calls::check_against;
use crate::support::values::deployed;

#[test]
fn root_violation_has_no_path() {
    let schema = json!({ "requiredXor": ["Text", "Number"], "properties": {} });
    assert_eq!(warned(&schema, json!({})), ["exactly one of text, number must be set"]);
}

#[test]
fn references_are_followed_and_cycles_terminate() {
    let schema = json!({
        "definitions": {
            "Short": { "maxLength": 1 },
            "Alias": { "$ref": "#/definitions/Short" },
            "Self": { "$ref": "#/definitions/Self" },
            "Loop": { "allOf": [{ "$ref": "#/definitions/Loop" }], "anyOf": [{ "$ref": "#/definitions/Loop" }, { "$ref": "#/definitions/Loop" }] },
            "Tree": { "properties": { "Text": { "$ref": "#/definitions/Short" }, "Free": { "$ref": "#/definitions/Tree" } } },
        },
        "properties": {
            "Text": { "$ref": "#/definitions/Alias" },
            "Number": { "$ref": "#/definitions/Self" },
            "Flag": { "$ref": "#/definitions/Nothing" },
            "Items": { "$ref": "#/definitions/Loop" },
            "Free": { "$ref": "#/definitions/Tree" },
        },
    });
    let mut deep = json!({ "Text": "ab" });
    for _ in 0..400 {
        deep = json!({ "Free": deep });
    }
    let warnings = warned(&schema, json!({ "text": "ab", "number": 1, "flag": true, "free": deep }));
    assert_eq!(warnings, ["text: has 2 characters, but the schema allows at most 1"]);
    // A schema that includes itself twice must still terminate.
    assert_eq!(warned(&schema, json!({ "items": [1] })), Vec::<String>::new());
    let warnings = warned(&schema, json!({ "free": { "Free": { "Text": "ab" } } }));
    assert_eq!(warnings, ["free.Free.Text: has 2 characters, but the schema allows at most 1"]);
}

#[test]
fn invalid_schema_produces_no_warnings() {
    for text in ["", "[]", "1", "{"] {
        assert!(Schema::parse(text).is_none(), "{text}");
    }
    for schema in [json!({}), json!({ "properties": 1, "oneOf": {}, "items": true, "required": "x", "enum": 1 })] {
        assert_eq!(warned(&schema, json!({ "text": "a", "items": [1] })), Vec::<String>::new());
    }
}

#[test]
fn strict_validation_turns_warnings_into_failures() {
    let schema = Schema::parse(
        &json!({ "properties": { "Inner": { "properties": { "One": { "maxLength": 1 } } } } }).to_string(),
    )
    .unwrap();
    let request = CheckRequest {
        urn: urn("thing"),
        olds: deployed(props(json!({}))),
        news: props(json!({ "inner": { "one": "ab" } })),
        random_seed: vec![0; 32],
        naming: None,
    };
    let settings = Settings { strict: true, ..Settings::default() };
    let response = check_against(thing(), request, &settings, Some(schema.into()), None);
    assert!(response.warnings.is_empty());
    let [failure] = &response.failures[..] else { panic!("{response:?}") };
    assert_eq!(failure.property, "inner.one");
    assert_eq!(failure.reason, "inner.one: has 2 characters, but the schema allows at most 1");
}

#[test]
fn a_region_without_the_type_is_a_warning() {
    let request = CheckRequest {
        urn: urn("thing"),
        olds: deployed(props(json!({}))),
        news: props(json!({})),
        random_seed: vec![0; 32],
        naming: None,
    };
    let absent = Some(Absence { region: "us-east-2", offered_in: &["us-west-2"] });
    let response = check_against(thing(), request, &Settings::default(), None, absent);
    assert!(response.failures.is_empty());
    assert_eq!(
        response.warnings,
        ["AWS::Test::Thing is not known to be available in us-east-2; it is available in us-west-2"]
    );
}

#[test]
fn recent_schemas_are_cached() {
    use std::sync::atomic::{AtomicUsize, Ordering};
    static READ: AtomicUsize = AtomicUsize::new(0);
    let schemas = Schemas::new(|name| {
        READ.fetch_add(1, Ordering::Relaxed);
        (name != "AWS::No::Schema").then(|| "{}".to_owned())
    });
    assert!(schemas.get("AWS::A::B").is_some() && schemas.get("AWS::A::B").is_some());
    assert!(schemas.get("AWS::No::Schema").is_none() && schemas.get("AWS::No::Schema").is_none());
    assert_eq!(READ.load(Ordering::Relaxed), 2);
    for index in 0..200 {
        schemas.get(format!("AWS::Many::T{index}").leak());
    }
    let before = READ.load(Ordering::Relaxed);
    schemas.get("AWS::Many::T199");
    assert_eq!(READ.load(Ordering::Relaxed), before);
    schemas.get("AWS::A::B");
    assert_eq!(READ.load(Ordering::Relaxed), before + 1);
}
