//! Matches schema property paths against instance documents.
//!
//! Published schemas contain irregular paths: dots for slashes, stray `properties` or `items` tokens, a missing `*`.
//! `parse` splits at dots. `find`, `remove` and `parent_objects` tolerate the rest by matching against the document
//! instead of the schema. `get` and `set` take the segments literally.

mod walk;

use cfn::{PropertyPath, Segment};
use serde_json::Value;

use self::walk::{find_at, remove_at};
use crate::codec::json;

/// A parsed property path.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct InstancePath {
    pointer: String,
    segments: Vec<Segment>,
}

impl InstancePath {
    /// Parses a pointer. Returns `None` if it is empty or points into `/definitions`.
    pub(crate) fn parse(pointer: &str) -> Option<InstancePath> {
        let path = PropertyPath::parse(pointer);
        let segments: Vec<Segment> = path.segments().iter().flat_map(split_dots).collect();
        if segments.is_empty()
            || (segments.len() > 1 && segments.first().and_then(Segment::name) == Some("definitions"))
        {
            return None;
        }
        Some(InstancePath { pointer: pointer.to_owned(), segments })
    }

    /// The original pointer, such as `/properties/Rules/*/Id`.
    pub(crate) fn pointer(&self) -> &str {
        &self.pointer
    }

    pub(crate) fn segments(&self) -> &[Segment] {
        &self.segments
    }

    /// The last property name, as used in JSON identifiers.
    pub(crate) fn short_name(&self) -> &str {
        self.segments.iter().rev().find_map(Segment::name).unwrap_or_default()
    }

    /// Returns the non-empty remainder of the path after a prefix.
    pub(crate) fn below(&self, prefix: &[Segment]) -> Option<InstancePath> {
        let rest = self.segments.strip_prefix(prefix).filter(|rest| !rest.is_empty())?;
        Some(InstancePath { pointer: self.pointer.clone(), segments: rest.to_vec() })
    }

    /// Whether the path contains `*`.
    pub(crate) fn has_wildcard(&self) -> bool {
        self.segments.contains(&Segment::Each)
    }

    /// Returns the value at a path without `*`.
    pub(crate) fn get<'v>(&self, document: &'v Value) -> Option<&'v Value> {
        self.segments.iter().try_fold(document, |value, segment| value.get(segment.name()?))
    }

    /// Sets the value at a path without `*`, creating parent objects. Returns false if a parent is not an object.
    pub(crate) fn set(&self, document: &mut Value, value: Value) -> bool {
        let mut slot = document;
        for segment in &self.segments {
            let (Some(name), Value::Object(fields)) = (segment.name(), slot) else { return false };
            slot = fields.entry(name).or_insert_with(|| Value::Object(serde_json::Map::new()));
        }
        *slot = value;
        true
    }

    /// Returns every matching value with its concrete pointer.
    pub(crate) fn find<'v>(&self, document: &'v Value) -> Vec<(String, &'v Value)> {
        let mut found = Vec::new();
        find_at(document, &self.segments, &mut String::new(), &mut found);
        found
    }

    /// Whether two documents have different values at the path.
    pub(crate) fn differs(&self, before: &Value, after: &Value) -> bool {
        let (before, after) = (self.find(before), self.find(after));
        before.len() != after.len() || before.iter().zip(&after).any(|((_, a), (_, b))| !json::equal(a, b))
    }

    /// Removes every matching value and any properties that become empty as a result.
    pub(crate) fn remove(&self, document: &mut Value) {
        remove_at(document, &self.segments);
    }

    /// Returns every object that could contain the path's last property, with its concrete pointer.
    pub(crate) fn parent_objects<'v>(&self, document: &'v Value) -> Vec<(String, &'v serde_json::Map<String, Value>)> {
        let Some((Segment::Name(_), prefix)) = self.segments.split_last() else { return Vec::new() };
        let mut found = Vec::new();
        find_at(document, prefix, &mut String::new(), &mut found);
        let mut parents = Vec::new();
        for (at, value) in found {
            match value {
                Value::Object(fields) => parents.push((at, fields)),
                // Assume a missing `*`.
                Value::Array(items) => {
                    let objects = items.iter().enumerate().filter_map(|(index, item)| Some((index, item.as_object()?)));
                    parents.extend(objects.map(|(index, fields)| (format!("{at}/{index}"), fields)));
                }
                Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
            }
        }
        parents
    }

    /// Whether the path matches a concrete location. Array indexes match `*`.
    pub(crate) fn matches(&self, location: &[String]) -> bool {
        let mut steps = location.iter();
        for segment in &self.segments {
            let Some(mut step) = steps.next() else { return false };
            // An index where the path has a name means that the path omits the `*`.
            if segment.name().is_some() && step.parse::<usize>().is_ok() {
                let Some(next) = steps.next() else { return false };
                step = next;
            }
            if segment.name().is_some_and(|name| name != step) {
                return false;
            }
        }
        steps.next().is_none()
    }
}

fn split_dots(segment: &Segment) -> Vec<Segment> {
    match segment {
        Segment::Each => vec![Segment::Each],
        Segment::Name(name) => name.split('.').map(Segment::from_token).collect(),
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests may panic")]

    use serde_json::json;

    use super::*;

    #[test]
    fn irregular_paths_match_the_intended_values() {
        let document =
            json!({"Rules": [{"Id": "a", "To": {"Arn": "x"}}, {"Id": "b"}], "Map": {"k/1": {"V": 1}}, "One": {"A": 2}});
        for (pointer, expected) in [
            ("/properties/Rules/*/Id", vec!["/Rules/0/Id", "/Rules/1/Id"]),
            ("/properties/Rules/Id", vec!["/Rules/0/Id", "/Rules/1/Id"]),
            ("/properties/Rules/*/To.Arn", vec!["/Rules/0/To/Arn"]),
            ("/properties/Rules/items/properties/Id", vec!["/Rules/0/Id", "/Rules/1/Id"]),
            ("/properties/Map/*/V", vec!["/Map/k~11/V"]),
            ("/properties/One/properties/A", vec!["/One/A"]),
            ("/properties/None/A", vec![]),
        ] {
            let found = InstancePath::parse(pointer)
                .map(|path| path.find(&document).into_iter().map(|(at, _)| at).collect::<Vec<_>>());
            assert_eq!(found, Some(expected.into_iter().map(str::to_owned).collect()), "{pointer}");
        }
        assert!(InstancePath::parse("/definitions/Rule/Id").is_none());
    }

    #[test]
    fn parents_are_found_with_or_without_the_property() {
        let document = json!({"Rules": [{"Id": "a"}, {}, 1], "One": {}});
        for (pointer, expected) in [
            ("/properties/Rules/*/Id", vec!["/Rules/0", "/Rules/1"]),
            ("/properties/Rules/Id", vec!["/Rules/0", "/Rules/1"]),
            ("/properties/One/A", vec!["/One"]),
            ("/properties/A", vec![""]),
            ("/properties/None/A", vec![]),
        ] {
            let path = InstancePath::parse(pointer).unwrap();
            let found: Vec<String> = path.parent_objects(&document).into_iter().map(|(at, _)| at).collect();
            assert_eq!(found, expected, "{pointer}");
        }
    }

    #[test]
    fn removal_prunes_emptied_parents() {
        for (pointer, document, expected) in [
            ("/properties/A/B", json!({"A": {"B": 1}}), json!({})),
            ("/properties/A/B", json!({"A": {"B": 1, "C": 2}}), json!({"A": {"C": 2}})),
            ("/properties/A/B", json!({"A": {}}), json!({"A": {}})),
            ("/properties/L/*/B", json!({"L": [{"B": 1}, {"C": 1}]}), json!({"L": [{}, {"C": 1}]})),
            ("/properties/L/B", json!({"L": [{"B": 1}]}), json!({"L": [{}]})),
            ("/properties/L/*", json!({"L": [1, 2]}), json!({})),
            ("/properties/M/*", json!({"M": {"k": 1}, "N": 1}), json!({"N": 1})),
        ] {
            let mut after = document.clone();
            if let Some(path) = InstancePath::parse(pointer) {
                path.remove(&mut after);
            }
            assert_eq!(after, expected, "{pointer} of {document}");
        }
    }

    #[test]
    fn concrete_locations_are_matched() {
        let location = |text: &str| text.split('/').map(str::to_owned).collect::<Vec<_>>();
        for (pointer, at, expected) in [
            ("/properties/Rules/*/Id", "Rules/3/Id", true),
            ("/properties/Rules/Id", "Rules/3/Id", true),
            ("/properties/Rules/*/Id", "Rules/3/Ids", false),
            ("/properties/Rules/*/Id", "Rules/3", false),
            ("/properties/A", "A/B", false),
        ] {
            assert_eq!(
                InstancePath::parse(pointer).map(|path| path.matches(&location(at))),
                Some(expected),
                "{pointer} {at}"
            );
        }
    }
}
