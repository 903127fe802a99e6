//! Writes a document as JSON.

use super::{Kind, Node};

pub(crate) fn to_json(node: &Node, is_indented: bool) -> String {
    let level = is_indented.then_some(0);
    let mut text = String::new();
    write(node, level, &mut text);
    break_line(level, &mut text);
    text
}

/// `level` is the indentation, or `None` for compact JSON. `serde_json` would sort keys and turn `1.10` into `1.1`.
fn write(node: &Node, level: Option<usize>, text: &mut String) {
    let (brackets, children): (_, Vec<_>) = match &node.kind {
        Kind::Null => return text.push_str("null"),
        Kind::Boolean(value) => return text.push_str(&value.to_string()),
        Kind::Number(digits) => return text.push_str(digits),
        Kind::String(value) => return text.push_str(&quoted(value)),
        Kind::List(items) => (['[', ']'], items.iter().map(|item| (None, item)).collect()),
        Kind::Mapping(entries) => (['{', '}'], entries.iter().map(|(key, value)| (Some(key), value)).collect()),
    };
    let inner = level.map(|level| level + 1);
    text.push(brackets[0]);
    for (index, (key, child)) in children.iter().enumerate() {
        text.push_str(if index == 0 { "" } else { "," });
        break_line(inner, text);
        if let Some(key) = key {
            text.push_str(&quoted(key));
            text.push_str(if level.is_some() { ": " } else { ":" });
        }
        write(child, inner, text);
    }
    break_line(level.filter(|_| !children.is_empty()), text);
    text.push(brackets[1]);
}

fn break_line(level: Option<usize>, text: &mut String) {
    if let Some(level) = level {
        text.push('\n');
        text.push_str(&"  ".repeat(level));
    }
}

fn quoted(text: &str) -> String {
    serde_json::Value::from(text).to_string()
}
