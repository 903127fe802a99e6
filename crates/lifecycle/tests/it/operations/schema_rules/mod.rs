//! Validation of each JSON Schema keyword.

use lifecycle::inputs::Schema;
use lifecycle::{CheckRequest, Settings};
use metadata::model::Type::{self, Any, Boolean, Number, String as Text};
use metadata::view::Resource;
use serde_json::{Value as Json, json};

use crate::operations::models::*;
use crate::operations::values::{props, urn};
use crate::support::calls::check_against;
use crate::support::values::deployed;

mod documents;
mod property_groups;

fn thing() -> Resource {
    resource(|model| {
        let inner = object(model, [prop("one", Text), prop("two", Text), prop("three", Number), output("made", Text)]);
        let other = object(model, [required("kind", Text), prop("size", Number)]);
        model.properties = vec![
            prop("text", Text),
            prop("number", Number),
            prop("flag", Boolean),
            prop("items", list(Any)),
            prop("map", map(Text)),
            prop("inner", inner.clone()),
            prop("many", list(inner.clone())),
            prop("free", Any),
            prop("either", Type::Union(vec![inner, other])),
        ];
    })
}

/// Returns the warnings for `news` under a schema with these root keywords.
fn warned(schema: &Json, news: Json) -> Vec<String> {
    let schema = Schema::parse(&schema.to_string()).unwrap();
    let request = CheckRequest {
        urn: urn("thing"),
        olds: deployed(props(json!({}))),
        news: props(news),
        random_seed: vec![0; 32],
        naming: None,
    };
    check_against(thing(), request, &Settings::default(), Some(schema.into()), None).warnings
}

/// Checks cases against a single-property schema.
#[track_caller]
fn rule(property: &str, keywords: Json, cases: &[(Json, &str)]) {
    let cfn_name = property[..1].to_uppercase() + &property[1..];
    let schema = json!({ "properties": { cfn_name: keywords } });
    for (value, expected) in cases {
        let warnings = warned(&schema, json!({ property: value })).join(" | ");
        assert_eq!(warnings, *expected, "{property}: {value} by {schema}");
        // Unknowns are always valid.
        assert_eq!(warned(&schema, json!({ property: "$unknown" })), Vec::<String>::new());
    }
}

#[test]
fn string_constraints() {
    rule(
        "text",
        json!({ "type": "string", "minLength": 2, "maxLength": 3 }),
        &[
            (json!("äö"), ""),
            (json!("abc"), ""),
            (json!("ä"), "text: has 1 character, but the schema allows 2 to 3"),
            (json!("abcd"), "text: has 4 characters, but the schema allows 2 to 3"),
            (json!({ "$secret": "abcd" }), "text: the length of the secret value must be 2 to 3 characters"),
        ],
    );
    rule("text", json!({ "minLength": 2 }), &[(json!("a"), "text: has 1 character, but the schema allows at least 2")]);
    rule(
        "text",
        json!({ "maxLength": 1 }),
        &[(json!("ab"), "text: has 2 characters, but the schema allows at most 1")],
    );

    rule(
        "text",
        json!({ "pattern": "^a" }),
        &[
            (json!("ab"), ""),
            (json!("ba"), "text: \"ba\" does not match the pattern ^a"),
            (json!({ "$secret": "ba" }), "text: the secret value does not match the pattern ^a"),
        ],
    );

    // Invalid and overly expensive patterns are skipped.
    rule("text", json!({ "pattern": "(" }), &[(json!("x"), "")]);
    rule("text", json!({ "pattern": "^a$" }), &[(json!("a".repeat(100_000)), "")]);
    rule(
        "text",
        json!({ "pattern": "^b" }),
        &[(json!("a".repeat(90)), &format!("text: \"{}…\" does not match the pattern ^b", "a".repeat(80)))],
    );

    // Type mismatches are reported separately.
    rule("text", json!({ "type": "integer", "pattern": "^b" }), &[(json!("a"), "")]);
    rule("text", json!({ "format": "date-time" }), &[(json!("yesterday"), "")]);
}

#[test]
fn number_constraints() {
    rule(
        "number",
        json!({ "minimum": 1, "maximum": 2.5 }),
        &[
            (json!(1), ""),
            (json!(2.5), ""),
            (json!(0), "number: 0 is out of range; the schema allows 1 to 2.5"),
            (json!(3), "number: 3 is out of range; the schema allows 1 to 2.5"),
            (json!({ "$secret": 3 }), "number: the secret value is out of range; the schema allows 1 to 2.5"),
        ],
    );
    rule(
        "number",
        json!({ "exclusiveMinimum": 1 }),
        &[(json!(1.1), ""), (json!(1), "number: 1 is out of range; the schema allows more than 1")],
    );
    rule(
        "number",
        json!({ "maximum": 2, "exclusiveMaximum": true, "minimum": 0 }),
        &[(json!(1), ""), (json!(2), "number: 2 is out of range; the schema allows at least 0 and less than 2")],
    );

    rule(
        "number",
        json!({ "multipleOf": 0.1 }),
        &[(json!(0.3), ""), (json!(0.25), "number: 0.25 is not a multiple of 0.1")],
    );
    rule("number", json!({ "multipleOf": 0 }), &[(json!(3), "")]);

    rule(
        "number",
        json!({ "maximum": 1e6 }),
        &[(json!(3_000_000_000_u64), "number: 3000000000 is out of range; the schema allows at most 1000000")],
    );
}

#[test]
fn enum_constraints() {
    rule(
        "text",
        json!({ "enum": ["a", "b"] }),
        &[(json!("a"), ""), (json!("A"), "text: \"A\" is not one of the allowed values: \"a\", \"b\"")],
    );
    rule(
        "text",
        json!({ "enumCaseInsensitive": ["a", "b"] }),
        &[(json!("A"), ""), (json!("c"), "text: \"c\" is not one of the allowed values: \"a\", \"b\"")],
    );
    rule("text", json!({ "const": "a" }), &[(json!("b"), "text: \"b\" is not one of the allowed values: \"a\"")]);
    rule(
        "number",
        json!({ "enum": [1, 2] }),
        &[(json!(2), ""), (json!(3), "number: 3 is not one of the allowed values: 1, 2")],
    );
    rule("flag", json!({ "enum": [true] }), &[(json!(false), "flag: false is not one of the allowed values: true")]);
}

#[test]
fn size_constraints() {
    rule(
        "items",
        json!({ "minItems": 1, "maxItems": 2 }),
        &[
            (json!(["a"]), ""),
            (json!(["$unknown", "$unknown"]), ""),
            (json!([]), "items: has 0 elements, but the schema allows 1 to 2"),
            (json!([1, 2, 3]), "items: has 3 elements, but the schema allows 1 to 2"),
        ],
    );
    rule(
        "items",
        json!({ "uniqueItems": true }),
        &[
            (json!(["a", "b", 1, "1", true, "true", ["a"], { "a": 1 }, { "a": 2 }]), ""),
            (
                json!(["a", { "$secret": "b" }, "b"]),
                "items: elements [1] and [2] are equal, but elements must be unique",
            ),
            (
                json!([{ "a": 1, "b": [0] }, { "b": [0], "a": 1 }]),
                "items: elements [0] and [1] are equal, but elements must be unique",
            ),
            (json!(["$unknown", "$unknown"]), ""),
        ],
    );

    rule(
        "items",
        json!({ "items": { "enum": ["a"] } }),
        &[(json!(["a", "b"]), "items[1]: \"b\" is not one of the allowed values: \"a\"")],
    );
    rule(
        "items",
        json!({ "items": [{ "enum": ["a"] }, { "enum": ["b"] }] }),
        &[(json!(["a", "b", "c"]), ""), (json!(["b"]), "items[0]: \"b\" is not one of the allowed values: \"a\"")],
    );

    rule(
        "map",
        json!({ "minProperties": 1, "maxProperties": 1 }),
        &[
            (json!({ "k": "v" }), ""),
            (json!({}), "map: has 0 keys, but the schema allows exactly 1"),
            (json!({ "k": "$unknown", "l": "v" }), ""),
        ],
    );
    rule(
        "map",
        json!({ "patternProperties": { "^[a-z]+$": { "maxLength": 1 } }, "additionalProperties": false }),
        &[
            (json!({ "k": "v" }), ""),
            (json!({ "K": "v" }), "map: the key \"K\" does not match the pattern ^[a-z]+$"),
            (json!({ "$secret": { "K": "v" } }), "map: a key does not match the pattern ^[a-z]+$"),
            (json!({ "k": "vv" }), "map.k: has 2 characters, but the schema allows at most 1"),
        ],
    );
}

#[test]
fn types_declared_only_in_the_schema() {
    rule(
        "free",
        json!({ "type": "object" }),
        &[
            (json!({}), ""),
            (json!([]), "free: found an array, but the schema allows object"),
            (json!({ "$secret": "x" }), "free: found a string, but the schema allows object"),
        ],
    );
    rule(
        "free",
        json!({ "type": ["object", "string"] }),
        &[(json!("{}"), ""), (json!(1), "free: found a number, but the schema allows object or string")],
    );
}
