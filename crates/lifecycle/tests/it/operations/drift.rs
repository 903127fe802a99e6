//! Refresh after out-of-band changes.

use metadata::model::Type::{self, Integer, String as Text};
use serde_json::{Value as Json, json};

use crate::operations::models::*;
use crate::operations::refresh::{check, refreshed};
use crate::operations::values::{props, state};
use crate::support::calls::patch;

#[tokio::test]
async fn switched_union_arm_shows_as_drift() {
    let target = resource(|model| {
        let schema = object(model, [required("inline", Text), prop("note", Text)]);
        let lambda = object(model, [required("arn", Text), prop("note", Text)]);
        let arms = Type::Union(vec![schema, lambda]);
        model.properties = vec![prop("target", arms.clone()), prop("targets", map(arms))];
    });
    for (own, held, expected) in [
        (json!({ "inline": "x" }), json!({ "Arn": "a" }), json!({ "arn": "a" })),
        (json!({ "inline": "x", "note": "n" }), json!({ "Arn": "a", "Note": "n" }), json!({ "arn": "a", "note": "n" })),
        // The same arm, with a field that the service added.
        (json!({ "inline": "x" }), json!({ "Inline": "y", "Note": "n" }), json!({ "inline": "y" })),
    ] {
        let inputs = json!({ "target": own, "targets": { "k": own } });
        let live = json!({ "Target": held, "Targets": { "k": held } });
        check(target, inputs.clone(), inputs, live, json!({ "target": expected, "targets": { "k": expected } })).await;
    }
    // A value that replaces a secret is secret.
    let found = refreshed(
        target,
        state(json!({}), json!({ "target": { "inline": { "$secret": "x" } } })),
        json!({ "Target": { "Arn": "canary" } }),
    )
    .await;
    assert!(!format!("{:?}", found.properties).contains("canary"), "{:?}", found.properties);
}

#[tokio::test]
async fn empty_string_equals_an_absent_value() {
    let described = resource(|model| {
        let rule = object(model, [prop("id", Text), prop("note", Text)]);
        model.properties = vec![prop("description", Text), prop("rule", rule.clone()), prop("rules", list(rule))];
        model.unordered = paths(&["rules"]);
    });
    let inputs = json!({
        "description": "", "rule": { "id": "a", "note": "" }, "rules": [{ "id": "b", "note": "" }, { "id": "a" }],
    });
    let live = json!({ "Rule": { "Id": "a" }, "Rules": [{ "Id": "a" }, { "Id": "b" }] });
    check(described, inputs.clone(), inputs.clone(), live, inputs).await;
    // A missing non-empty string is drift.
    let rule = |note: Json| json!({ "rule": note });
    let given = rule(json!({ "id": "a", "note": "n" }));
    check(described, given.clone(), given, json!({ "Rule": { "Id": "a" } }), rule(json!({ "id": "a" }))).await;
}

/// Modeled on `AWS::DynamoDB::GlobalTable`, whose replicas have no name or ID property.
#[tokio::test]
async fn set_elements_are_matched_by_identifying_fields() {
    let table = resource(|model| {
        let replica = object(
            model,
            [
                prop("kind", Text),
                prop("class", Text),
                prop("size", Integer),
                prop("aliasName", Text),
                required("region", Text),
            ],
        );
        model.properties = vec![prop("replicas", list(replica))];
        model.unordered = paths(&["replicas"]);
    });
    let inputs = |kind: Json, sizes: [u32; 2]| {
        json!({ "replicas": [
            { "region": "a", "size": sizes[0], "kind": kind }, { "region": "b", "size": sizes[1], "aliasName": "x" },
        ] })
    };
    let held = |region: &str, kind: &str, size: u32| json!({ "Region": region, "Class": "made", "Kind": kind, "Size": size, "AliasName": "x" });

    // Both changed, and moved.
    let live = json!({ "Replicas": [held("b", "o", 2), held("a", "k", 3)] });
    check(table, json!({}), inputs(json!("k"), [1, 1]), live.clone(), inputs(json!("k"), [3, 2])).await;

    let (old, new) = (props(inputs(json!("k"), [3, 2])), props(inputs(json!("k"), [5, 6])));
    let patch = patch(table, &old, &new, &live);
    let sent = json!([held("a", "k", 5), held("b", "o", 6)]);
    assert_eq!(Json::Array(patch), json!([{ "op": "replace", "path": "/Replicas", "value": sent }]));

    // A name match is too weak to decide which element is secret.
    let secret = inputs(json!({ "$secret": "k" }), [1, 1]);
    let found = refreshed(table, state(secret.clone(), secret), live).await;
    assert!(found.properties["replicas"].is_secret(), "{:?}", found.properties);
}
