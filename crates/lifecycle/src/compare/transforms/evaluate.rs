//! Evaluates JSONata expressions with resource limits.
//!
//! Expressions come from schemas and are trusted; values come from programs and are limited in depth and length. A
//! panic in the third-party evaluator counts as no result.

use bumpalo::Bump;
use jsonata_rs::{ArrayFlags, FunctionContext, JsonAta, Value};
use serde_json::{Map as JsonMap, Value as Json};

use crate::panics;

/// The timeout in milliseconds. Real expressions take microseconds, but a busy machine must not change a plan.
pub(crate) const TIMEOUT_MILLIS: usize = 1000;

/// The deepest expression in the schemas needs 45.
const MAX_EVALUATION_DEPTH: usize = 64;

const MAX_VALUE_DEPTH: usize = 32;

/// Longer strings are not evaluated, because a regular expression may take quadratic time.
pub(crate) const MAX_STRING_BYTES: usize = 4096;

/// The expression cannot be parsed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ParseError;

/// Evaluates an expression on an object. Returns `None` if it is undefined or null, fails, or exceeds a limit.
///
/// # Errors
///
/// The expression cannot be parsed.
pub fn evaluate(expression: &str, members: &JsonMap<String, Json>) -> Result<Option<Json>, ParseError> {
    evaluate_within(expression, members, TIMEOUT_MILLIS)
}

/// Like [`evaluate`], with a shorter timeout in milliseconds.
///
/// # Errors
///
/// The expression cannot be parsed.
pub(crate) fn evaluate_within(
    expression: &str,
    members: &JsonMap<String, Json>,
    timeout_millis: usize,
) -> Result<Option<Json>, ParseError> {
    if !members.values().all(|member| is_within_limits(member, MAX_VALUE_DEPTH)) {
        return Ok(None);
    }
    // Binding the object to a variable avoids serializing and parsing it. No schema uses this name.
    let expression = format!("$declared.({})", with_explicit_context(expression).replace("$match(", "$groups("));
    let evaluated = panics::caught(|| {
        let arena = Bump::new();
        let parsed = JsonAta::new(&expression, &arena).map_err(|_| ParseError)?;
        parsed.register_function("formatBase", 2, format_base);
        parsed.register_function("groups", 2, groups);
        parsed.assign_var("declared", object(members, &arena));
        let value =
            parsed.evaluate_timeboxed(None, Some(MAX_EVALUATION_DEPTH), Some(timeout_millis.min(TIMEOUT_MILLIS)));
        Ok(value.ok().map(|value| value.serialize(false)))
    });
    let text = evaluated.unwrap_or(Ok(None))?;
    Ok(text.and_then(|text| serde_json::from_str(&text).ok()).filter(|value: &Json| !value.is_null()))
}

fn is_within_limits(value: &Json, depth: usize) -> bool {
    let Some(depth) = depth.checked_sub(1) else { return false };
    match value {
        Json::String(text) => text.len() <= MAX_STRING_BYTES,
        Json::Array(items) => items.iter().all(|item| is_within_limits(item, depth)),
        Json::Object(members) => members.values().all(|member| is_within_limits(member, depth)),
        Json::Null | Json::Bool(_) | Json::Number(_) => true,
    }
}

fn object<'a>(members: &JsonMap<String, Json>, arena: &'a Bump) -> &'a mut Value<'a> {
    let object = Value::object_with_capacity(arena, members.len());
    for (name, member) in members {
        object.insert(name, value(member, arena));
    }
    object
}

fn value<'a>(json: &Json, arena: &'a Bump) -> &'a mut Value<'a> {
    match json {
        Json::Null => Value::null(arena),
        Json::Bool(boolean) => arena.alloc(Value::Bool(*boolean)),
        Json::Number(number) => Value::number(arena, number.as_f64().unwrap_or_default()),
        Json::String(text) => Value::string(arena, text),
        Json::Array(items) => {
            let array = Value::array_with_capacity(arena, items.len(), ArrayFlags::empty());
            items.iter().for_each(|item| array.push(value(item, arena)));
            array
        }
        Json::Object(members) => object(members, arena),
    }
}

/// Passes the context explicitly to calls such as `.$pad(8)`. JSONata does so implicitly, but the evaluator does not.
fn with_explicit_context(expression: &str) -> String {
    let mut rewritten = String::with_capacity(expression.len());
    let mut rest = expression;
    while let Some(start) = rest.find(".$") {
        let (before, call) = rest.split_at(start + ".$".len());
        rewritten.push_str(before);
        rest = call;
        let name_end = call.find(|character: char| !character.is_ascii_alphanumeric()).unwrap_or(call.len());
        if let Some(arguments) = call[name_end..].strip_prefix('(').filter(|_| name_end > 0) {
            rewritten.push_str(&call[..=name_end]);
            rest = arguments;
            if arguments.starts_with(')') {
                rewritten.push('$');
            } else if !arguments.starts_with("$,") && !arguments.starts_with("$)") {
                rewritten.push_str("$,");
            }
        }
    }
    rewritten + rest
}

/// Implements `$match`, with empty strings for unmatched groups. The evaluator omits them, which shifts the indexes.
/// Unlike in JSONata, `index` counts the matches and is not an offset.
fn groups<'a>(context: FunctionContext<'a, '_>, arguments: &[&'a Value<'a>]) -> jsonata_rs::Result<&'a Value<'a>> {
    let (Some(Value::String(text)), Some(Value::Regex(pattern))) = (arguments.first(), arguments.get(1)) else {
        return Ok(Value::undefined());
    };
    let part = |range: std::ops::Range<usize>| text.as_str().get(range).unwrap_or_default();
    let arena = context.arena;
    let all = Value::array_with_capacity(arena, 1, ArrayFlags::empty());
    for (index, found) in pattern.get_regex().find_iter(text.as_str()).enumerate() {
        let groups = Value::array_with_capacity(arena, 4, ArrayFlags::empty());
        // The first group is the whole match.
        for group in found.groups().skip(1) {
            groups.push(Value::string(arena, group.map(part).unwrap_or_default()));
        }
        let object = Value::object_with_capacity(arena, 3);
        object.insert("match", Value::string(arena, part(found.range())));
        object.insert("index", Value::number(arena, index as f64));
        object.insert("groups", groups);
        all.push(object);
    }
    Ok(all)
}

/// Implements `$formatBase(number, base)`, which the evaluator lacks.
fn format_base<'a>(context: FunctionContext<'a, '_>, arguments: &[&'a Value<'a>]) -> jsonata_rs::Result<&'a Value<'a>> {
    let number = |index: usize| match arguments.get(index) {
        Some(Value::Number(number)) => Some(*number),
        _ => None,
    };
    let (Some(number), base) = (number(0), number(1).unwrap_or(10.0)) else { return Ok(Value::undefined()) };
    if !(2.0..=36.0).contains(&base) || number.abs() > crate::model::convert::MAX_EXACT_INTEGER {
        return Ok(Value::undefined());
    }
    let (mut remaining, base) = (number.round().abs() as u64, base as u32);
    let mut digits = Vec::new();
    loop {
        digits.extend(char::from_digit((remaining % u64::from(base)) as u32, base));
        remaining /= u64::from(base);
        if remaining == 0 {
            break;
        }
    }
    digits.extend((number < 0.0).then_some('-'));
    let text: String = digits.into_iter().rev().collect();
    Ok(Value::string(context.arena, &text))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[track_caller]
    fn check(expression: &str, on: Json, expected: Option<Json>) {
        let members = on.as_object().cloned().unwrap_or_default();
        assert_eq!(evaluate(expression, &members), Ok(expected), "{expression} on {on}");
    }

    #[test]
    fn expressions_are_evaluated() {
        check("$lowercase(Name)", json!({ "Name": "MyDB" }), Some(json!("mydb")));
        check("Name", json!({ "Name": "a \"b\"\n\\ é😀\u{0}" }), Some(json!("a \"b\"\n\\ é😀\u{0}")));
        check("Names", json!({ "Names": ["a"] }), Some(json!(["a"])));
        check("Names", json!({ "Names": [["a"], []] }), Some(json!([["a"], []])));
        check("A.B", json!({ "A": { "B": [{ "C": 1.5 }] } }), Some(json!([{ "C": 1.5 }])));
        check("A = null ? 1 : 2", json!({ "A": null }), Some(json!(1)));
        check("Missing", json!({}), None);
        check("null", json!({}), None);
        check("$number(A)", json!({ "A": "x" }), None);
        check("$unknownFunction(A)", json!({ "A": "x" }), None);
        assert_eq!(evaluate("$lowercase(", &JsonMap::new()), Err(ParseError));
    }

    #[test]
    fn functions_after_a_dot_receive_the_context() {
        check("$split(A, \".\").$number()", json!({ "A": "10.2" }), Some(json!([10, 2])));
        check("A.$pad(-4, \"0\")", json!({ "A": "7" }), Some(json!("0007")));
        check("A.$formatBase($, 2)", json!({ "A": [5, 255] }), Some(json!(["101", "11111111"])));
        check("A.$string()", json!({ "A": 7 }), Some(json!("7")));
        check("$formatBase(A, 36)", json!({ "A": -35 }), Some(json!("-z")));
        check("$formatBase(A, 1)", json!({ "A": 5 }), None);
        check("$formatBase(A, 2)", json!({ "A": 1e300 }), None);
        check("\".$\" & A", json!({ "A": "x" }), Some(json!(".$x")));
    }

    #[test]
    fn evaluation_always_terminates() {
        let long = "a".repeat(MAX_STRING_BYTES + 1);
        check("$uppercase(A)", json!({ "A": long }), None);
        let deep = (0..MAX_VALUE_DEPTH).fold(json!("x"), |value, _| json!([value]));
        check("A", json!({ "A": deep }), None);
        check("($f := function($n) { $f($n + 1) }; $f(A))", json!({ "A": 1 }), None);
        check("$sum($map([0..9999999], function($i) { $i * A }))", json!({ "A": 1 }), None);
    }
}
