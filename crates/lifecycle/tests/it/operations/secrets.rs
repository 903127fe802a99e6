//! Secrets stay secret wherever the service echoes them.

use metadata::model::Type::{Any, String as Text};
use metadata::view::Resource;
use serde_json::{Value as Json, json};

use crate::operations::models::*;
use crate::operations::types;
use crate::operations::values::{props, val};

fn shapes() -> Resource {
    resource(|model| {
        let origin = object(model, [prop("name", Text), prop("header", Text), prop("made", Text)]);
        model.properties = vec![
            prop("value", Text),
            prop("origins", list(origin.clone())),
            prop("ordered", list(Text)),
            prop("free", Any),
            prop("config", origin),
        ];
        tag_list(model);
        model.unordered = paths(&["origins"]);
        model.write_only = paths(&["origins/*/header"]);
    })
}

#[track_caller]
fn check(resource: Resource, inputs: Json, model: Json, expected: Json) {
    let mut found = crate::support::calls::stored_outputs(resource, &model, &props(inputs));
    found.remove("__inputs");
    assert_eq!(found, props(expected));
}

#[test]
fn echoes_of_secrets_are_secret_at_the_same_path() {
    check(
        types::function(),
        json!({ "environment": { "variables": { "TOKEN": { "$secret": "canary" }, "A": "1" } } }),
        json!({ "Environment": { "Variables": { "TOKEN": "canary", "A": "1" } } }),
        json!({ "environment": { "variables": { "TOKEN": { "$secret": "canary" }, "A": "1" } } }),
    );
    check(
        shapes(),
        json!({ "value": { "$secret": "canary" } }),
        json!({ "Value": "canary" }),
        json!({ "value": { "$secret": "canary" } }),
    );
    check(
        shapes(),
        json!({ "config": { "$secret": { "name": "n", "header": { "$secret": "h" } } } }),
        json!({ "Config": { "Name": "n", "Header": "h", "Made": "m" } }),
        json!({ "config": { "$secret": { "name": "n", "header": "h", "made": "m" } } }),
    );

    // Below lists in maps.
    check(
        shapes(),
        json!({ "free": { "a": [{ "n": "1", "p": { "$secret": "canary" } }] } }),
        json!({ "Free": { "a": [{ "n": "1", "p": "canary" }] } }),
        json!({ "free": { "a": [{ "n": "1", "p": { "$secret": "canary" } }] } }),
    );

    // The service returns a string for an object.
    check(
        shapes(),
        json!({ "free": { "password": { "$secret": "canary" } } }),
        json!({ "Free": "{\"password\":\"canary\"}" }),
        json!({ "free": { "$secret": "{\"password\":\"canary\"}" } }),
    );
}

#[test]
fn secret_renamed_out_of_band_stays_secret() {
    let variables = |variables: Json| json!({ "environment": { "variables": variables } });
    check(
        types::function(),
        variables(json!({ "TOKEN": { "$secret": "canary" }, "A": "1" })),
        json!({ "Environment": { "Variables": { "TOKEN_2": "canary", "A": "1" } } }),
        variables(json!({ "TOKEN_2": { "$secret": "canary" }, "A": "1" })),
    );

    // Another key may have a copy, also while the secret is under its own.
    check(
        types::function(),
        variables(json!({ "TOKEN": { "$secret": "canary" } })),
        json!({ "Environment": { "Variables": { "TOKEN": "canary", "B": "2" } } }),
        variables(json!({ "TOKEN": { "$secret": "canary" }, "B": { "$secret": "2" } })),
    );

    // In free-form objects, at any depth, and with secrets deeper down.
    check(
        shapes(),
        json!({ "free": { "a": { "b": { "$secret": "canary" }, "n": 1 } } }),
        json!({ "Free": { "a": { "c": ["canary"], "n": 1 } } }),
        json!({ "free": { "a": { "c": [{ "$secret": "canary" }], "n": 1 } } }),
    );
    check(
        shapes(),
        json!({ "free": { "a": [{ "p": { "$secret": "canary" } }] } }),
        json!({ "Free": { "b": [{ "p": "canary" }] } }),
        json!({ "free": { "b": [{ "p": { "$secret": "canary" } }] } }),
    );
    check(
        shapes(),
        json!({ "free": { "a": [{ "name": "x", "env": { "P": { "$secret": "canary" } } }] } }),
        json!({ "Free": { "a": [{ "name": "x", "env": { "Q": "canary" } }] } }),
        json!({ "free": { "a": [{ "name": "x", "env": { "Q": { "$secret": "canary" } } }] } }),
    );

    // Any new string may be the missing secret.
    check(
        shapes(),
        json!({ "config": { "header": { "$secret": "canary" } } }),
        json!({ "Config": { "Made": "m", "HeaderText": "canary" } }),
        json!({ "config": { "made": { "$secret": "m" }, "headerText": { "$secret": "canary" } } }),
    );
}

#[test]
fn secretness_follows_moved_elements() {
    let tag = |key: &str, value: Json| json!({ "key": key, "value": value });
    check(
        shapes(),
        json!({ "tags": [tag("a", json!({ "$secret": "s" })), tag("b", json!("1"))] }),
        json!({ "Tags": [{ "Key": "b", "Value": "1" }, { "Key": "a", "Value": "s" }] }),
        json!({ "tags": [tag("b", json!("1")), tag("a", json!({ "$secret": "s" }))] }),
    );
    // Write-only values also follow their element and stay secret.
    check(
        shapes(),
        json!({ "origins": [{ "name": "x", "header": { "$secret": "hx" } }, { "name": "y", "header": "hy" }] }),
        json!({ "Origins": [{ "Name": "y", "Made": "1" }, { "Name": "x", "Made": "2" }] }),
        json!({ "origins": [
            { "name": "y", "header": "hy", "made": "1" },
            { "name": "x", "header": { "$secret": "hx" }, "made": "2" },
        ] }),
    );
}

#[test]
fn ambiguous_match_makes_the_whole_list_secret() {
    check(
        shapes(),
        json!({ "ordered": [{ "$secret": "one" }, "two"] }),
        json!({ "Ordered": ["two", "changed"] }),
        json!({ "ordered": { "$secret": ["two", "changed"] } }),
    );
    check(
        shapes(),
        json!({ "ordered": [{ "$secret": "one" }, "two"] }),
        json!({ "Ordered": ["two", "one"] }),
        json!({ "ordered": ["two", { "$secret": "one" }] }),
    );
}

#[test]
fn write_only_field_does_not_restore_a_removed_parent() {
    let canary = resource(|model| {
        let run = object(model, [prop("env", Text), prop("timeout", Text)]);
        model.properties = vec![prop("run", run)];
        model.write_only = paths(&["run/env"]);
    });
    check(canary, json!({ "run": { "env": "e", "timeout": "1" } }), json!({}), json!({}));
    check(canary, json!({ "run": { "env": "e" } }), json!({}), json!({ "run": { "env": "e" } }));
    check(
        canary,
        json!({ "run": { "env": "e", "timeout": "1" } }),
        json!({ "Run": { "Timeout": "1" } }),
        json!({ "run": { "env": "e", "timeout": "1" } }),
    );
}

#[test]
fn test_notation_produces_secret_values() {
    assert_eq!(val(json!({ "$secret": 1 })), value::Value::secret(1));
}
