//! Recognizes the placeholders that a service returns instead of a value.

use value::{Map, PropertyPath, Value};

const STARS: &str = "****";

/// Whether text is a placeholder, or a URL with one for its password.
pub(crate) fn is_masked(text: &str) -> bool {
    let is_stars = text.starts_with(STARS) && text.bytes().all(|it| it == b'*');
    is_stars || text == "REDACTED" || text.contains("****@")
}

/// Returns the paths at which a read has a placeholder and the inputs have nothing. The real value may look the same.
pub(crate) fn omitted_masks(live: &Map, inputs: &Map) -> Vec<PropertyPath> {
    fn within(live: &Value, input: Option<&Value>, path: &PropertyPath, found: &mut Vec<PropertyPath>) {
        match live {
            // The parts of a value that is secret or unknown as a whole are all accounted for.
            _ if input.is_some_and(|it| it.is_secret() || it.is_unknown()) => {}
            Value::String(text) if input.is_none() && is_masked(text) => found.push(path.clone()),
            Value::Object(members) => {
                for (name, member) in members {
                    within(member, input.and_then(|it| it.get(name)), &path.join(name.as_str()), found);
                }
            }
            Value::Array(items) => {
                let inputs = input.and_then(Value::as_array).unwrap_or_default();
                for (index, item) in items.iter().enumerate() {
                    within(item, inputs.get(index), &path.join(index), found);
                }
            }
            _ => {}
        }
    }

    let mut found = Vec::new();
    for (name, value) in live {
        within(value, inputs.get(name), &PropertyPath::new().join(name.as_str()), &mut found);
    }
    found
}
