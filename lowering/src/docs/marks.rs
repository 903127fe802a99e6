//! Annotates property descriptions with allowed values, limits, and replacement and write-only notes.

use std::collections::HashSet;
use std::fmt::Write as _;

use cfn::schema::JsonType;
use cfn::{Node, PropertyPath, ResourceSchema};
use serde_json::Value;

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

/// The create-only and write-only properties of a schema, by node address, which is stable while the schema is
/// borrowed.
#[derive(Debug, Default)]
pub(crate) struct Marks {
    create_only: HashSet<usize>,
    conditional: HashSet<usize>,
    write_only: HashSet<usize>,
}

impl Marks {
    pub(crate) fn new(schema: &ResourceSchema) -> Marks {
        let addresses = |paths: &[PropertyPath]| paths.iter().flat_map(|path| addresses(schema, path)).collect();
        Marks {
            create_only: addresses(&schema.create_only),
            conditional: addresses(&schema.conditional_create_only),
            write_only: addresses(&schema.write_only),
        }
    }

    /// Returns the annotated description. `declared` is the schema's own node; `node` may be a copy.
    pub(crate) fn text(&self, schema: &ResourceSchema, node: &Node, declared: &Node) -> Text {
        let mut text = node.description.clone().unwrap_or_else(|| UNDESCRIBED.to_owned());
        let remarks: Vec<String> = [values(schema, node, &text), limits(schema, node, &text)]
            .into_iter()
            .flatten()
            .chain(self.behavior(declared).map(str::to_owned))
            .collect();
        if !remarks.is_empty() {
            let _ = write!(text, "\n\n{}", remarks.join(" "));
        }
        Text::from(text)
    }

    fn behavior(&self, node: &Node) -> impl Iterator<Item = &'static str> {
        let address = address(node);
        [
            (&self.create_only, "Changes force replacement."),
            (&self.conditional, "Changes may force replacement."),
            (&self.write_only, "Write-only: cannot be read back."),
        ]
        .into_iter()
        .filter(move |(addresses, _)| addresses.contains(&address))
        .map(|(_, remark)| remark)
    }
}

fn address(node: &Node) -> usize {
    std::ptr::from_ref(node).addr()
}

/// Returns the addresses of the property nodes at `path`, without resolving their references.
fn addresses(schema: &ResourceSchema, path: &PropertyPath) -> Vec<usize> {
    let Some((last, parents)) = path.segments().split_last() else { return Vec::new() };
    let Some(name) = last.name() else { return Vec::new() };
    if parents.is_empty() {
        return schema.properties.get(name).map(address).into_iter().collect();
    }
    let parent = parents.iter().fold(String::from("/properties"), |mut pointer, segment| {
        let _ = write!(pointer, "/{}", segment.name().unwrap_or("*"));
        pointer
    });
    let holders = schema.nodes_at(&PropertyPath::parse(&parent));
    holders.into_iter().filter_map(|holder| holder.properties.get(name)).map(address).collect()
}

/// Lists the allowed values, unless the description already does.
fn values(schema: &ResourceSchema, node: &Node, text: &str) -> Option<String> {
    let mut values = allowed(schema, node);
    if values.is_empty() {
        values = schema.resolve(node).and_then(|node| node.items.first()).map(|item| allowed(schema, item))?;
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

fn allowed<'a>(schema: &'a ResourceSchema, node: &'a Node) -> Vec<&'a Value> {
    let Some(node) = schema.resolve(node) else { return Vec::new() };
    let mut values: Vec<&Value> = node.enumeration.iter().collect();
    if values.is_empty() {
        let branches = node.any_of.iter().chain(&node.one_of).filter_map(|branch| schema.resolve(branch));
        values = branches.flat_map(|branch| &branch.enumeration).collect();
    }
    values
}

/// Formats a value as one line of code, or in quotes if a code span cannot hold it.
fn code(value: &str) -> String {
    let value = visible(value);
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
        remarks.push(format!("Pattern: `{pattern}`."));
    }
    (!remarks.is_empty()).then(|| remarks.join(" "))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests may panic")]

    use serde_json::json;

    use super::*;

    fn text_of(marks: &Marks, schema: &ResourceSchema, node: &Node) -> String {
        marks.text(schema, node, node).to_string()
    }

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
    fn docs_have_allowed_values_and_marks() {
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
                "Lock": {"$ref": "#/definitions/Lock"},
                "Locks": {"type": "array", "items": {"$ref": "#/definitions/Lock"}},
            },
            "definitions": {
                "Mood": {"type": "string", "enum": ["GOOD", ""]},
                "Lock": {"type": "object", "properties": {"Key": {"type": "string"}, "Kind": {"type": "string"}}},
            },
            "createOnlyProperties": ["/properties/Name", "/properties/Locks/*/Kind"],
            "conditionalCreateOnlyProperties": ["/properties/Many"],
            "writeOnlyProperties": ["/properties/Lock/Key"],
        }))
        .unwrap();
        let marks = Marks::new(&schema);
        let text = |name: &str| text_of(&marks, &schema, schema.properties.get(name).unwrap());
        assert_eq!(text("Mood"), "How it feels.\n\nAllowed values: `GOOD`, \"\".");
        assert_eq!(text("Moods"), format!("{UNDESCRIBED}\n\nAllowed values: `GOOD`, \"\"."));
        assert_eq!(text("Said"), "Either A or B.");
        assert!(text("Many").ends_with("`V11`, `V12` and 8 more. Changes may force replacement."), "{}", text("Many"));
        let name = format!("{UNDESCRIBED}\n\n1 to 64 characters. Pattern: `^[a-z]+$`. Changes force replacement.");
        assert_eq!(text("Name"), name);
        assert_eq!(text("Long"), UNDESCRIBED);
        let lock = schema.definitions.get("Lock").unwrap();
        let member = |name: &str| text_of(&marks, &schema, lock.properties.get(name).unwrap());
        assert!(member("Key").ends_with("Write-only: cannot be read back."));
        assert!(member("Kind").ends_with("Changes force replacement."));
    }
}
