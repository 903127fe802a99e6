//! Keywords that constrain combinations of properties.

use serde_json::{Value as Json, json};

use super::rule;

#[test]
fn property_groups_and_dependencies() {
    let inner = |keywords: Json, cases: &[(Json, &str)]| rule("inner", keywords, cases);
    inner(
        json!({ "requiredXor": ["One", "Two"] }),
        &[
            (json!({ "one": "a" }), ""),
            (json!({}), "inner: exactly one of one, two must be set"),
            (json!({ "one": "a", "two": "b" }), "inner: exactly one of one, two must be set, but one and two are set"),
            (json!({ "one": "$unknown" }), ""),
            (json!({ "one": "$unknown", "two": "b" }), ""),
            (json!({ "$secret": {} }), ""),
        ],
    );
    inner(
        json!({ "requiredOr": ["One", "Two"] }),
        &[
            (json!({ "one": "a", "two": "b" }), ""),
            (json!({ "three": 1 }), "inner: at least one of one, two must be set"),
        ],
    );

    for keyword in ["dependentRequired", "dependencies"] {
        inner(
            json!({ keyword: { "One": ["Two"] } }),
            &[
                (json!({ "two": "a" }), ""),
                (json!({ "one": "a", "two": "$unknown" }), ""),
                (json!({ "one": "a" }), "inner: one requires two"),
            ],
        );
    }
    inner(
        json!({ "dependentExcluded": { "One": ["Two"], "Two": ["One"] } }),
        &[(json!({ "one": "a" }), ""), (json!({ "one": "a", "two": "b" }), "inner: one conflicts with two")],
    );

    // Read-only properties are not required of the program.
    inner(json!({ "requiredOr": ["One", "Made"] }), &[(json!({}), "")]);
}

#[test]
fn alternatives() {
    let inner = |keywords: Json, cases: &[(Json, &str)]| rule("inner", keywords, cases);
    inner(
        json!({ "oneOf": [{ "required": ["One"] }, { "required": ["Two", "Three"] }] }),
        &[
            (json!({ "one": "a" }), ""),
            (json!({ "two": "a", "three": 1 }), ""),
            (json!({ "two": "a" }), "inner: exactly one of one, two with three must be set"),
            (
                json!({ "one": "a", "two": "a", "three": 1 }),
                "inner: exactly one of one, two with three must be set, but one and two with three are set",
            ),
        ],
    );
    inner(
        json!({ "anyOf": [{ "required": ["One"] }, { "required": ["Two"] }] }),
        &[
            (json!({ "one": "a", "two": "b" }), ""),
            (json!({ "three": 1 }), "inner: at least one of one, two must be set"),
        ],
    );
    inner(
        json!({ "allOf": [{ "required": ["One"] }, { "properties": { "Two": { "maxLength": 1 } } }] }),
        &[
            (json!({ "one": "a" }), ""),
            (
                json!({ "two": "ab" }),
                "inner: one must be set | inner.two: has 2 characters, but the schema allows at most 1",
            ),
        ],
    );

    inner(
        json!({ "not": { "required": ["One", "Two"] } }),
        &[(json!({ "one": "a" }), ""), (json!({ "one": "a", "two": "b" }), "inner: one, two must not be set together")],
    );
    for (not, given, expected) in [
        (json!({ "required": ["One"] }), json!({ "one": "a" }), "inner: one must not be set here"),
        (
            json!({ "properties": { "One": { "enum": ["a"] } }, "required": ["One"] }),
            json!({ "one": "a" }),
            "inner: the schema forbids this value of one",
        ),
        (
            json!({ "properties": { "One": { "enum": ["a"] } }, "required": ["One", "Two"] }),
            json!({ "one": "a", "two": "b" }),
            "inner: the schema forbids this combination of one, two",
        ),
        // Only the violated rule is reported.
        (
            json!({ "anyOf": [{ "required": ["Two"] }, { "required": ["One", "Three"] }] }),
            json!({ "one": "a", "three": 1 }),
            "inner: one, three must not be set together",
        ),
        (json!({ "type": "object" }), json!({ "one": "a" }), "inner: the schema forbids this value"),
    ] {
        inner(json!({ "not": not }), &[(given, expected)]);
    }

    for (not, value, expected) in [
        (
            json!({ "enum": ["admin", "root"] }),
            json!("root"),
            r#"inner.one: "root" is one of the forbidden values: "admin", "root""#,
        ),
        (json!({ "pattern": "^aws" }), json!("aws-x"), r#"inner.one: "aws-x" matches the forbidden pattern ^aws"#),
        (json!({ "maxLength": 2 }), json!("ab"), r#"inner.one: "ab" is forbidden by the schema"#),
        (
            json!({ "enum": ["hunter22"] }),
            json!({ "$secret": "hunter22" }),
            "inner.one: the secret value is forbidden by the schema",
        ),
    ] {
        inner(json!({ "properties": { "One": { "not": not } } }), &[(json!({ "one": value }), expected)]);
    }

    let condition = json!({
        "if": { "required": ["One"] },
        "then": { "required": ["Two"] },
        "else": { "properties": { "Three": { "minimum": 1 } } },
    });
    inner(
        condition,
        &[
            (json!({ "one": "a", "two": "b", "three": 0 }), ""),
            (json!({ "one": "a" }), "inner: two must be set"),
            (
                json!({ "three": 0 }),
                "inner.three: 0 is out of range; the schema allows at least 1; alternatively, set one",
            ),
            (json!({ "one": "$unknown", "three": 0 }), ""),
        ],
    );

    rule(
        "free",
        json!({ "anyOf": [{ "type": "string", "enum": ["ON"] }, { "pattern": "^[Oo][Nn]$" }] }),
        &[(json!("on"), ""), (json!("off"), "free: \"off\" is not one of the allowed values: \"ON\"")],
    );
    rule(
        "free",
        json!({ "oneOf": [{ "type": "object", "required": ["A"] }, { "type": "array" }, { "type": "string" }] }),
        &[
            (json!("x"), ""),
            (json!({ "A": 1 }), ""),
            (json!({}), "free: A must be set"),
            (json!(1), "free: matches none of the 3 alternatives in the schema"),
        ],
    );
    rule(
        "number",
        json!({ "oneOf": [{ "minimum": 1 }, { "maximum": 5 }] }),
        &[(json!(0), ""), (json!(3), "number: matches more than one of the 2 alternatives in the schema")],
    );

    // If only one alternative can apply, its violations are reported.
    let either = json!({ "oneOf": [
        { "type": "object", "properties": { "One": { "maxLength": 1 } }, "additionalProperties": false },
        { "type": "object", "properties": { "Kind": { "enum": ["k"] }, "Size": {} }, "required": ["Kind"], "additionalProperties": false },
    ] });
    rule(
        "either",
        either,
        &[
            (json!({ "one": "a" }), ""),
            (json!({ "kind": "k" }), ""),
            (json!({ "one": "ab" }), "either.one: has 2 characters, but the schema allows at most 1"),
            (json!({ "kind": "x" }), "either.kind: \"x\" is not one of the allowed values: \"k\""),
        ],
    );
}
