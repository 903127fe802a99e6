//! Reads the XML response of a service as JSON, so that the same paths and conditions work for every protocol.

use quick_xml::escape::unescape;
use quick_xml::events::Event;
use serde_json::{Map, Value as Json};

const MAX_DEPTH: usize = 32;

#[derive(Default)]
struct Element {
    name: String,
    /// It is still escaped.
    text: String,
    children: Map<String, Json>,
}

/// Returns the name and the content of the root. An element without children is a string, and a repeated one an array.
pub(super) fn parse(document: &str) -> Option<(String, Json)> {
    let mut reader = quick_xml::Reader::from_str(document);
    reader.config_mut().expand_empty_elements = true;
    let mut open = Vec::<Element>::new();

    while open.len() <= MAX_DEPTH {
        match (reader.read_event().ok()?, open.last_mut()) {
            (Event::Start(start), _) => {
                open.push(Element { name: start.local_name().into_inner().to_owned(), ..Element::default() });
            }
            (Event::Text(text), Some(element)) => element.text += &text.into_inner(),
            (Event::GeneralRef(name), Some(element)) => element.text += &format!("&{};", name.into_inner()),
            (Event::End(_), _) => {
                let Element { name, text, children } = open.pop()?;
                let value: Json =
                    if children.is_empty() { unescape(&text).ok()?.into_owned().into() } else { children.into() };
                let Some(parent) = open.last_mut() else { return Some((name, value)) };
                match parent.children.entry(name).or_insert(Json::Null) {
                    slot @ Json::Null => *slot = value,
                    Json::Array(items) => items.push(value),
                    slot => *slot = Json::Array(vec![slot.take(), value]),
                }
            }
            (Event::Eof, _) => break,
            _ => {}
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn repeated_elements_become_arrays() {
        let document =
            "<?xml version=\"1.0\"?>\n<R xmlns=\"urn:x\">\n <set><i>a &amp; b</i><i/><i><n>&#49;</n></i></set></R>";
        assert_eq!(parse(document), Some(("R".to_owned(), json!({"set": {"i": ["a & b", "", {"n": "1"}]}}))));
    }

    #[test]
    fn broken_and_deep_documents_are_rejected() {
        let deep = "<a>".repeat(50_000) + &"</a>".repeat(50_000);
        for document in ["", "<R><set>", "<R></S>", "</R>", "<R>&unknown;</R>", &deep] {
            assert_eq!(parse(document), None, "{document:.20}");
        }
    }
}
