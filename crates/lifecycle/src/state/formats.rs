//! Documents that a read returns in another format than they were written in.
//!
//! An SSM document with `documentFormat: YAML` reads as `JSON`, with its content converted. Recording that would make
//! every later update change the format, which the handler rejects.

use std::borrow::Cow;

use metadata::view::Resource;
use value::{Map, Value};

use crate::compare::{Against, Hidden, document};
use crate::model::updates::{self, FORMATS};

/// Returns a read with the program's format, and with the program's content if it is the same document.
pub(super) fn as_written<'a>(resource: Resource, inputs: &Map, live: &'a Map) -> Cow<'a, Map> {
    let mut live = Cow::Borrowed(live);
    for (format, content) in names(resource) {
        if let Some(input) = inputs.get(&format).filter(|_| is_format(&live, &format, "JSON")) {
            live.to_mut().insert(format.clone(), input.clone());
            if let Some(input) = same_yaml(inputs, &live, (&format, &content)) {
                live.to_mut().insert(content, input.clone());
            }
        }
    }
    live
}

/// The program's formats and documents, where `recorded` has only their JSON form, as an import does.
pub(super) fn respelled(resource: Resource, news: &Map, recorded: &Map) -> Map {
    let mut respelled = Map::new();
    for (format, content) in names(resource) {
        if is_format(recorded, &format, "JSON") && same_yaml(news, recorded, (&format, &content)).is_some() {
            respelled.extend(
                [format, content].into_iter().filter_map(|name| Some((name.clone(), news.get(&name)?.clone()))),
            );
        }
    }
    respelled
}

/// The SDK names of each format and of the value that it describes.
fn names(resource: Resource) -> impl Iterator<Item = (String, String)> {
    updates::targets(&FORMATS, resource)
        .filter_map(move |(row, format)| Some((format.path, updates::resolve(resource, row.of?)?.path)))
}

fn is_format(values: &Map, name: &str, format: &str) -> bool {
    values.get(name).and_then(|value| value.unsecret().as_str()) == Some(format)
}

/// The content in `inputs`, if its format is YAML and `other` has the same document, as it is or as JSON.
fn same_yaml<'a>(inputs: &'a Map, other: &Map, (format, content): (&str, &str)) -> Option<&'a Value> {
    let input = inputs.get(content).filter(|_| is_format(inputs, format, "YAML"))?;
    if other.get(content)?.unsecret() == input.unsecret() {
        return Some(input);
    }
    let parsed = match input.unsecret() {
        // The parser limits depth and alias expansion.
        Value::String(text) => Cow::Owned(value::json::from_json(&serde_saphyr::from_str(text).ok()?)),
        structured => Cow::Borrowed(structured),
    };
    document::equivalent(&parsed, other.get(content)?, Against::Live(Hidden::Missing)).then_some(input)
}
