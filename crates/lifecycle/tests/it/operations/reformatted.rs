//! Values that services reformat: JSON documents, enums and numbers.

use lifecycle::ChangeKind;
use metadata::model::Property;
use metadata::model::Type::{self, Any, Integer, Number, String as Text};
use metadata::view::Resource;
use serde_json::{Value as Json, json};

use crate::operations::equivalence::{assert_drift, assert_equivalent, patched, planned, refreshed_inputs};
use crate::operations::models::*;
use crate::operations::refresh::refreshed;
use crate::operations::values::{props, state};

/// A type with free-form, typed, string and enum properties.
fn mixed_type() -> Resource {
    resource(|model| {
        let redrive = object(model, [Property { cfn_name: "target".to_owned(), ..prop("target", Text) }]);
        let listed = Type::Enum(paths(&["ENABLED", "Disabled", "a", "A"]));
        model.properties = vec![
            prop("free", Any),
            prop("text", Text),
            prop("redrive", redrive),
            prop("labels", map(Text)),
            prop("list", list(Any)),
            prop("mode", listed.clone()),
            prop("either", Type::Union(vec![listed, Text])),
            prop("weight", Number),
            prop("count", Integer),
        ];
    })
}

#[tokio::test]
async fn json_value_equals_its_serialized_string() {
    for (name, cfn_name, document, other) in [
        ("free", "Free", json!({ "a": [1, { "b": true }] }), json!({ "a": [1] })),
        ("redrive", "Redrive", json!({ "target": "t" }), json!({ "target": "u" })),
        ("labels", "Labels", json!({ "a": "1", "b": "2" }), json!({ "a": "1" })),
    ] {
        assert_equivalent(mixed_type(), json!({ name: document }), json!({ cfn_name: document.to_string() })).await;
        assert_drift(mixed_type(), json!({ name: document }), json!({ cfn_name: other.to_string() })).await;
    }
    let document = json!({ "a": 1 });
    assert_equivalent(mixed_type(), json!({ "free": document.to_string() }), json!({ "Free": document })).await;
    // Only a whole property is a document.
    assert_drift(mixed_type(), json!({ "list": ["[1, 2]", { "a": 1 }] }), json!({ "List": [[1, 2], "{\"a\":1}"] }))
        .await;
    assert_drift(mixed_type(), json!({ "free": "5" }), json!({ "Free": [5] })).await;
    // Also inside a secret.
    let secret = json!({ "free": { "$secret": document } });
    let found = refreshed(mixed_type(), state(secret.clone(), secret.clone()), json!({ "Free": "{\"a\": 1}" })).await;
    assert_eq!(found.inputs, props(secret));
}

#[test]
fn removal_is_planned_when_service_returns_a_json_string() {
    use ChangeKind::{Add, Delete, Update};
    let (one, two) = (json!({ "a": "1" }), json!({ "a": "1", "b": { "c": "2" } }));
    let whole = |value: &Json| json!([{ "op": "replace", "path": "/Free", "value": value }]);
    for (old, new, expected) in [
        (&two, &one, vec![("free.b".to_owned(), Delete)]),
        (&one, &two, vec![("free.b".to_owned(), Add)]),
        (&two, &json!({ "a": "1", "b": {} }), vec![("free.b.c".to_owned(), Delete)]),
        (&one, &json!({ "a": "2" }), vec![("free.a".to_owned(), Update)]),
    ] {
        let (before, after) = (json!({ "free": old }), json!({ "free": new }));
        let model = json!({ "Free": old.to_string() });
        assert_eq!(planned(mixed_type(), &before, &after, &model).detailed.into_iter().collect::<Vec<_>>(), expected);
        assert_eq!(patched(mixed_type(), &before, &after, &model), whole(new));
    }
}

#[tokio::test]
async fn json_formatting_is_ignored_unless_the_program_changes_it() {
    let (own, printed) = ("{\"a\": [1, 2]}", "{\n  \"a\":[1,2]}");
    let inputs = |text: &str| json!({ "text": text, "free": text });
    let model = |text: &str| json!({ "Text": text, "Free": text });
    assert_eq!(refreshed_inputs(mixed_type(), &inputs(own), &model(printed)).await, inputs(own));
    // Some services treat the exact string as significant.
    let response = planned(mixed_type(), &inputs(printed), &inputs(own), &model(printed));
    assert_eq!(response.detailed.keys().collect::<Vec<_>>(), ["free", "text"]);
    let patch = patched(mixed_type(), &inputs(printed), &inputs(own), &model(printed));
    assert_eq!(patch.as_array().map(Vec::len), Some(2), "{patch}");
    for other in ["{\"a\": [2, 1]}", "{\"a\": \"[1, 2]\"}", "a: [1, 2]", "[1, 2]"] {
        assert_drift(mixed_type(), inputs(own), model(other)).await;
    }
    // Scalars are not treated as documents.
    assert_drift(mixed_type(), inputs("1.0"), model("1")).await;
    assert_drift(mixed_type(), inputs(" x"), model("x")).await;
}

#[tokio::test]
async fn numbers_exchanged_between_keys_that_differ_only_in_whitespace_are_drift() {
    let (own, live) = (r#"{"a b": 1, "ab": 2}"#, r#"{"ab": 1, "a b": 2}"#);
    assert_drift(mixed_type(), json!({ "text": own }), json!({ "Text": live })).await;
}

#[tokio::test]
async fn enum_case_returned_by_the_service_is_ignored() {
    for (name, cfn_name) in [("mode", "Mode"), ("either", "Either")] {
        assert_equivalent(mixed_type(), json!({ name: "enabled" }), json!({ cfn_name: "ENABLED" })).await;
        assert_equivalent(mixed_type(), json!({ name: "DISABLED" }), json!({ cfn_name: "Disabled" })).await;
        // Unlisted values are compared exactly.
        assert_drift(mixed_type(), json!({ name: "newer" }), json!({ cfn_name: "NEWER" })).await;
        assert_drift(mixed_type(), json!({ name: "enabled" }), json!({ cfn_name: "Disabled" })).await;
        // Both spellings are enum values.
        assert_drift(mixed_type(), json!({ name: "a" }), json!({ cfn_name: "A" })).await;
        changes(json!({ name: "a" }), json!({ name: "A" }), json!({ cfn_name: "a" }));
    }
    assert_drift(mixed_type(), json!({ "text": "enabled" }), json!({ "Text": "ENABLED" })).await;

    #[track_caller]
    fn changes(old: Json, new: Json, model: Json) {
        assert!(!planned(mixed_type(), &old, &new, &model).detailed.is_empty(), "{old} {new}");
        assert_ne!(patched(mixed_type(), &old, &new, &model), json!([]), "{old} {new}");
    }
}

#[tokio::test]
async fn single_precision_rounding_is_ignored() {
    assert_equivalent(mixed_type(), json!({ "weight": 0.3 }), json!({ "Weight": f64::from(0.3_f32) })).await;
    assert_equivalent(mixed_type(), json!({ "weight": 1e21 }), json!({ "Weight": f64::from(1e21_f32) })).await;
    assert_drift(mixed_type(), json!({ "weight": 0.3 }), json!({ "Weight": 0.300_000_02 })).await;
    assert_drift(mixed_type(), json!({ "weight": 0.3 }), json!({ "Weight": 0.4 })).await;
    // Integers are compared exactly.
    assert_drift(mixed_type(), json!({ "count": 16_777_217 }), json!({ "Count": 16_777_216 })).await;
    for (own, held) in [
        (10_000_000_100.0, 1e10),
        (100_000_001.0, 1e8),
        (1_073_741_800.0, 1_073_741_824.0),
        (1_798_761_630.0, 1_798_761_600.0),
        (0.500_000_01, 0.5),
    ] {
        assert_drift(mixed_type(), json!({ "weight": own }), json!({ "Weight": held })).await;
    }
    // The new value is sent even if it matches the rounded live value.
    let (old, new) = (json!({ "weight": 0.3 }), json!({ "weight": 0.31 }));
    let model = json!({ "Weight": f64::from(0.3_f32) });
    assert_eq!(
        patched(mixed_type(), &old, &new, &model),
        json!([{ "op": "replace", "path": "/Weight", "value": 0.31 }])
    );
}

#[test]
fn reformatting_a_string_in_the_program_is_a_change() {
    for (old, new) in
        [("2026-01-01T00:00:00Z", "2026-01-01T01:00:00+01:00"), ("dead::beef", "DEAD::BEEF"), ("::/0", "0::/0")]
    {
        let inputs = |text: &str| json!({ "labels": { "a": text }, "text": text });
        let model = json!({ "Labels": { "a": old }, "Text": old });
        let plan = planned(mixed_type(), &inputs(old), &inputs(new), &model);
        assert_eq!(plan.detailed.keys().collect::<Vec<_>>(), ["labels.a", "text"], "{old} {new}");
        assert_eq!(
            patched(mixed_type(), &inputs(old), &inputs(new), &model).as_array().map(Vec::len),
            Some(2),
            "{old} {new}"
        );
    }
}
