//! Compares JSON documents, which services may reformat.

mod digest;

use std::borrow::Cow;
use std::cell::RefCell;

use serde_json::Value as Json;
use value::Value;

use super::{Against, Hidden};
use digest::Digest;

/// Whether two values, each a JSON string or a structured value, are the same known document.
///
/// Formatting, key order and secretness are ignored. Null differs from absent (`"ResultPath": null` matters to a state
/// machine), except for a structured value under [`Hidden::Assumed`], because stored outputs may lack their nulls.
pub(crate) fn equivalent(one: &Value, other: &Value, against: Against) -> bool {
    if let (Value::String(one), Value::String(other)) = (one.unsecret(), other.unsecret()) {
        return are_same_texts(one, other);
    }
    let (Some(one), Some(other)) = (parsed(one), parsed(other)) else { return false };
    value::equality::equal_ignoring_secrets(&one, &other)
        && (against == Against::Live(Hidden::Assumed) || have_same_keys(&one, &other))
}

thread_local! {
    /// The last pairs of texts with the same tree. An update compares the old and the new input with their reads many times.
    static PROVEN: RefCell<[[String; 2]; 2]> = RefCell::default();
}

/// The digests rule out most edits, and most services change only whitespace, so the trees are seldom needed.
fn are_same_texts(one: &str, other: &str) -> bool {
    if Digest::of(one).is_none_or(|digest| Digest::of(other) != Some(digest)) {
        return false;
    }
    PROVEN.with_borrow_mut(|proven| {
        if proven.iter().any(|pair| *pair == [one, other]) {
            return true;
        }
        let [own, others] = [one, other].map(|text| text.bytes().filter(|byte| !byte.is_ascii_whitespace()));
        // Compare as JSON, because `Value` would round large integers.
        let are_same = own.eq(others) || json(one).zip(json(other)).is_some_and(|(one, other)| same(&one, &other));
        if are_same {
            proven.rotate_right(1);
            proven[0] = [one, other].map(str::to_owned);
        }
        are_same
    })
}

/// Whether two values that are equal in Pulumi's model, where null equals absent, also have the same keys.
fn have_same_keys(one: &Value, other: &Value) -> bool {
    match (one.unsecret(), other.unsecret()) {
        (Value::Object(one), Value::Object(other)) => {
            one.keys().eq(other.keys())
                && one.values().zip(other.values()).all(|(one, other)| have_same_keys(one, other))
        }
        (Value::Array(one), Value::Array(other)) => {
            one.iter().zip(other).all(|(one, other)| have_same_keys(one, other))
        }
        _ => true,
    }
}

fn json(text: &str) -> Option<Json> {
    // The parser limits its own recursion.
    serde_json::from_str(text.trim()).ok()
}

/// Compares numbers by value, and integers exactly.
fn same(one: &Json, other: &Json) -> bool {
    match (one, other) {
        (Json::Number(one), Json::Number(other)) => {
            let is_integer = |number: &serde_json::Number| number.is_i64() || number.is_u64();
            one == other || (!(is_integer(one) && is_integer(other)) && one.as_f64() == other.as_f64())
        }
        (Json::Array(one), Json::Array(other)) => {
            one.len() == other.len() && one.iter().zip(other).all(|(one, other)| same(one, other))
        }
        (Json::Object(one), Json::Object(other)) => {
            one.len() == other.len()
                && one.iter().all(|(name, member)| other.get(name).is_some_and(|other| same(member, other)))
        }
        (one, other) => one == other,
    }
}

/// Returns the array or object that a value is or encodes as a string.
pub(crate) fn parsed(value: &Value) -> Option<Cow<'_, Value>> {
    let document = match value.unsecret() {
        Value::String(text) => Cow::Owned(value::json::from_json(&json(text)?)),
        other => Cow::Borrowed(other),
    };
    let is_container = matches!(*document, Value::Object(_) | Value::Array(_));
    (is_container && !document.contains_unknown()).then_some(document)
}

#[cfg(test)]
mod tests {
    use serde_json::json;
    use value::Unknown;

    use super::*;

    const LIVE: Against = Against::Live(Hidden::Missing);

    #[test]
    fn shortcuts_for_texts_agree_with_the_trees() {
        for (one, other, expected) in [
            (r#"{"a": "b c"}"#, r#"{"a":"b c"}"#, true),
            (r#"{"a": "b c"}"#, r#"{"a": "bc"}"#, false),
            (r#"{"a": 1, "b": [-0.0]}"#, r#"{"b": [0], "\u0061": 1e0}"#, true),
            (r#"{"a": 1, "a": 2}"#, r#"{"a": 2}"#, true),
            (r#"{"a": 1, "a": 2}"#, r#"{"a": 1}"#, false),
            ("[9007199254740993]", "[9007199254740992]", false),
            ("[1 2]", "[12]", false),
            ("1", " 1", false),
        ] {
            // The second answer comes from the caches.
            assert_eq!([(); 2].map(|()| are_same_texts(one, other)), [expected; 2], "{one} {other}");
        }
    }

    #[test]
    fn formatting_is_ignored() {
        check(json!(r#"{"a": 1, "b": [true]}"#), json!("{\n  \"b\": [true],\n  \"a\": 1.0\n}\n"), true);
        check(json!(r#"{"a": 1}"#), json!({ "a": 1 }), true);
        check(json!({ "a": 1 }), json!({ "a": 1.0 }), true);
        check(json!("[1, 2]"), json!([1, 2]), true);
        check(json!("[9007199254740993]"), json!("[9007199254740993]"), true);
        check(json!("[9007199254740993, 5]"), json!("[9007199254740993, 5.0]"), true);
        check(json!("{\"a\": \"\\u0061\"}"), json!({ "a": "a" }), true);

        check(json!("[1, 2]"), json!([2, 1]), false);
        check(json!(r#"{"a": "1"}"#), json!({ "a": 1 }), false);
        check(json!(r#"{"a": 1}"#), json!({ "A": 1 }), false);
        check(json!(r#"{"a": 1}"#), json!(r#"{"a": 1, "b": 2}"#), false);
        check(json!(r#"{"a": null}"#), json!("{}"), false);
        check(json!(r#"{"a": null}"#), json!(r#"{"b": null}"#), false);
        check(json!("[9007199254740993]"), json!("[9007199254740992]"), false);
        // At least one of them is not a JSON document.
        check(json!("5"), json!(5), false);
        check(json!("true"), json!(true), false);
        check(json!("{"), json!("{ "), false);
        check(json!("a: 1"), json!({ "a": 1 }), false);
        check(json!("[".repeat(100_000)), json!([]), false);

        #[track_caller]
        fn check(one: Json, other: Json, expected: bool) {
            let (first, second) = (value::json::from_json(&one), value::json::from_json(&other));
            for against in [LIVE, Against::Exactly, Against::Desired] {
                assert_eq!(equivalent(&first, &second, against), expected, "{one} {other} {against:?}");
                assert_eq!(equivalent(&second, &first, against), expected, "{other} {one} {against:?}");
            }
        }
    }

    #[test]
    fn only_hidden_assumed_ignores_nulls_in_structured_values() {
        let (text, value) = (r#"{"a": null, "b": 1}"#.into(), Value::object([("b", 1.into())]));
        assert!(equivalent(&text, &value, Against::Live(Hidden::Assumed)));
        for against in [LIVE, Against::Exactly, Against::Desired] {
            assert!(!equivalent(&text, &value, against));
            assert!(equivalent(&text, &Value::object([("a", Value::Null), ("b", 1.into())]), against));
        }
    }

    #[test]
    fn secrets_are_unwrapped_and_unknowns_never_match() {
        assert!(equivalent(&Value::secret("{\"a\": 1}"), &Value::object([("a", Value::secret(1))]), Against::Desired));
        let unknown = || Value::object([("a", Unknown::String.into())]);
        assert!(!equivalent(&unknown(), &unknown(), LIVE));
    }
}
