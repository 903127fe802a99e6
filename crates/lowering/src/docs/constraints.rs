//! Annotates property descriptions with allowed values and limits.

use std::fmt::Write as _;

use cfn::schema::JsonType;
use cfn::{Node, ResourceSchema};
use serde_json::Value;

use super::markdown::separate_escapes;
use crate::package::Text;
use crate::package::text::{value_text, visible};

/// The placeholder for an undocumented property.
pub const UNDESCRIBED: &str = "AWS publishes no description of this property.";

/// Allowed values beyond this number are only counted, unless just one remains.
const MAX_VALUES: usize = 12;

/// The same applies once the list of allowed values exceeds this length in bytes.
const MAX_VALUES_LENGTH: usize = 400;

/// Larger enums are not searched for in the description.
const MAX_SEARCHED_VALUES: usize = 1000;

/// Longer patterns are omitted.
const MAX_PATTERN_CHARS: usize = 40;

/// Larger length limits are omitted.
const MAX_SHOWN_LENGTH_LIMIT: u64 = 512;

/// Returns the description of a property, followed by its constraints.
pub(crate) fn describe(schema: &ResourceSchema, node: &Node) -> Text {
    let mut text = node.description.clone().unwrap_or_else(|| UNDESCRIBED.to_owned());
    let remarks: Vec<String> =
        [values(schema, node, &text), limits(schema, node, &text)].into_iter().flatten().collect();
    if !remarks.is_empty() {
        let _ = write!(text, "\n\n{}", remarks.join(" "));
    }
    Text::from(text)
}

/// Lists the allowed values, unless the description already does.
fn values(schema: &ResourceSchema, node: &Node, text: &str) -> Option<String> {
    let mut values = allowed(schema, node);
    if values.is_empty() {
        let list = schema.resolve(node).filter(|node| node.completed_types().only() == Some(JsonType::Array))?;
        values = allowed(schema, list.items.first()?);
    }
    let shown: Vec<String> = values.iter().map(|value| value_text(value)).collect();
    let is_mentioned = || shown.iter().all(|value| has_word(text, value));
    if shown.is_empty() || (shown.len() <= MAX_SEARCHED_VALUES && is_mentioned()) {
        return None;
    }
    let mut list = String::new();
    for (index, value) in shown.iter().enumerate() {
        let more = shown.len() - index;
        if index > 0 && more > 1 && (index >= MAX_VALUES || list.len() > MAX_VALUES_LENGTH) {
            let _ = write!(list, " and {more} more");
            break;
        }
        let _ = write!(list, "{}{}", if index > 0 { ", " } else { "" }, code(value));
    }
    Some(format!("Allowed values: {list}."))
}

/// Whether `text` contains `value` as a whole word.
fn has_word(text: &str, value: &str) -> bool {
    let is_part = |character: char| character.is_alphanumeric() || character == '_';
    // Punctuation at either end of the value is a word boundary.
    let (begins, ends) = (value.starts_with(is_part), value.ends_with(is_part));
    !value.is_empty()
        && text.match_indices(value).any(|(at, _)| {
            let before = text.get(..at).unwrap_or_default();
            let after = text.get(at + value.len()..).unwrap_or_default();
            let continues = begins && before.ends_with(is_part) || ends && after.starts_with(is_part);
            !continues
        })
}

/// Returns the values of an enum or of a union of enums. A union with another arm allows more than can be listed.
fn allowed<'a>(schema: &'a ResourceSchema, node: &'a Node) -> Vec<&'a Value> {
    let Some(node) = schema.resolve(node) else { return Vec::new() };
    if !node.enumeration.is_empty() {
        return node.enumeration.iter().collect();
    }
    let arms = node.any_of.iter().chain(&node.one_of);
    let enums: Option<Vec<_>> = arms.map(|arm| schema.resolve(arm).filter(|arm| !arm.enumeration.is_empty())).collect();
    enums.into_iter().flatten().flat_map(|arm| &arm.enumeration).collect()
}

/// Formats a value as one line of code, or in quotes if a code span cannot hold it.
pub(super) fn code(value: &str) -> String {
    let value = separate_escapes(visible(value).into_owned());
    match value.is_empty() || value.contains('`') || value.contains("*/") {
        true => format!("\"{}\"", value.replace('`', "'").replace("*/", "*&#47;")),
        false => format!("`{value}`"),
    }
}

/// Describes a string's length range and pattern, unless they are too large or `text` has the word for them.
fn limits(schema: &ResourceSchema, node: &Node, text: &str) -> Option<String> {
    let node = schema.resolve(node)?;
    if node.completed_types().only() != Some(JsonType::String) || !node.enumeration.is_empty() {
        return None;
    }
    let mut remarks = Vec::new();
    let max = node.max_length().filter(|max| *max <= MAX_SHOWN_LENGTH_LIMIT && !text.to_lowercase().contains("length"));
    if let Some(max) = max {
        remarks.push(match node.min_length().unwrap_or(0) {
            0 => format!("At most {max} characters."),
            min if min == max => format!("Exactly {max} characters."),
            min => format!("{min} to {max} characters."),
        });
    }
    let pattern = node.constraints.as_ref().and_then(|constraints| constraints.pattern.as_deref());
    let is_helpful = |pattern: &&str| {
        pattern.chars().count() <= MAX_PATTERN_CHARS
            && pattern.chars().all(|character| (' '..='\u{7e}').contains(&character) && character != '`')
            && !pattern.contains("*/")
            && !text.to_lowercase().contains("pattern")
    };
    if let Some(pattern) = pattern.filter(is_helpful) {
        remarks.push(separate_escapes(format!("Pattern: `{pattern}`.")));
    }
    (!remarks.is_empty()).then(|| remarks.join(" "))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests may panic")]

    use serde_json::json;

    use super::*;

    #[test]
    fn values_match_whole_words() {
        for (text, value, expected) in [
            ("Either A or B.", "A", true),
            ("one of `private`, `public`", "private", true),
            ("assigned privately", "private", false),
            ("ObjectLockEnabled says so", "Enabled", false),
            ("ObjectLockEnabled is Enabled", "Enabled", true),
            ("SOME_VALUE", "VALUE", false),
            ("v1.0, v1.1", "v1.1", true),
            ("V11", "V1", false),
            ("s3:*x", "s3:*", true),
            ("größer", "größ", false),
            ("anything", "", false),
        ] {
            assert_eq!(has_word(text, value), expected, "{value:?} in {text:?}");
        }
    }

    #[test]
    fn docs_have_allowed_values_and_limits() {
        let numbers: Vec<String> = (1..=20).map(|number| format!("V{number}")).collect();
        let schema = ResourceSchema::from_value(json!({
            "typeName": "AWS::Zoo::Cage",
            "properties": {
                "Mood": {"$ref": "#/definitions/Mood", "description": "How it feels."},
                "Moods": {"type": "array", "items": {"$ref": "#/definitions/Mood"}},
                "Said": {"type": "string", "enum": ["A", "B"], "description": "Either A or B."},
                "Many": {"type": "string", "enum": numbers},
                "Name": {"type": "string", "minLength": 1, "maxLength": 64, "pattern": "^[a-z]+$"},
                "Long": {"type": "string", "maxLength": 9000, "pattern": "x".repeat(99)},
                "Enums": {"oneOf": [{"$ref": "#/definitions/Mood"}, {"enum": ["BAD"]}]},
                "ArnOrEmpty": {"type": "string", "anyOf": [{"format": "AWS::KMS::Key.Arn"}, {"enum": [""]}]},
                "OpenList": {"type": "array", "items": {"anyOf": [{"enum": ["A"]}, {"type": "string"}]}},
                "StringOrList": {"type": ["string", "array"], "items": {"$ref": "#/definitions/Mood"}},
            },
            "definitions": {
                "Mood": {"type": "string", "enum": ["GOOD", ""]},
            },
        }))
        .unwrap();

        let text = |name: &str| describe(&schema, schema.properties.get(name).unwrap()).to_string();
        assert_eq!(text("Mood"), "How it feels.\n\nAllowed values: `GOOD`, \"\".");
        assert_eq!(text("Moods"), format!("{UNDESCRIBED}\n\nAllowed values: `GOOD`, \"\"."));
        assert_eq!(text("Said"), "Either A or B.");
        assert!(text("Many").ends_with("`V11`, `V12` and 8 more."), "{}", text("Many"));
        let name = format!("{UNDESCRIBED}\n\n1 to 64 characters. Pattern: `^[a-z]+$`.");
        assert_eq!(text("Name"), name);
        assert_eq!(text("Enums"), format!("{UNDESCRIBED}\n\nAllowed values: `GOOD`, \"\", `BAD`."));
        for name in ["Long", "ArnOrEmpty", "OpenList", "StringOrList"] {
            assert_eq!(text(name), UNDESCRIBED, "{name}");
        }
    }
}
