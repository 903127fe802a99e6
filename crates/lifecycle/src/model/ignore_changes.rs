//! The paths of a resource's `ignoreChanges` option.

use value::{PropertyPath, Segment, Value};

/// The paths that select something. As in the engine, an invalid or empty path has no effect.
#[derive(Debug, Default)]
pub struct IgnoreChanges(Vec<PropertyPath>);

impl IgnoreChanges {
    pub fn parse(paths: &[String]) -> Self {
        Self(paths.iter().filter_map(|path| PropertyPath::parse(path).ok()).filter(|path| !path.is_empty()).collect())
    }

    pub(crate) fn paths(&self) -> &[PropertyPath] {
        &self.0
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Whether the value at `path`, one around it or one inside it is ignored.
    pub(crate) fn overlaps(&self, path: &PropertyPath) -> bool {
        self.0.iter().any(|ignored| ignored.contains(path) || path.contains(ignored))
    }

    /// [`Self::overlaps`] for a path of property names with `/` between them.
    pub fn overlaps_property(&self, names: &str) -> bool {
        self.overlaps(&names.split('/').map(Segment::from).collect())
    }

    /// Whether a top-level property is ignored as a whole.
    pub fn covers(&self, name: &str) -> bool {
        self.covers_value(&PropertyPath::new().join(name), None)
    }

    /// Whether `path` is ignored as a whole, or else every part of its value is.
    pub(crate) fn covers_value(&self, path: &PropertyPath, value: Option<&Value>) -> bool {
        let covers_parts = || match value.map(Value::unsecret) {
            Some(Value::Object(members)) if !members.is_empty() => {
                members.iter().all(|(name, member)| self.covers_value(&path.join(name.as_str()), Some(member)))
            }
            Some(Value::Array(items)) if !items.is_empty() => {
                items.iter().enumerate().all(|(index, item)| self.covers_value(&path.join(index), Some(item)))
            }
            _ => false,
        };
        self.0.iter().any(|ignored| ignored.contains(path)) || covers_parts()
    }

    /// Whether `name[*]` is listed.
    pub(crate) fn lists_entries_of(&self, name: &str) -> bool {
        self.0.contains(&PropertyPath::new().join(name).join("*"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parsed(path: &str) -> IgnoreChanges {
        IgnoreChanges::parse(&[path.to_owned()])
    }

    #[test]
    fn empty_and_invalid_paths_ignore_nothing() {
        for path in ["", "[", "rules["] {
            assert!(parsed(path).is_empty(), "{path:?}");
        }
    }

    #[test]
    fn path_overlaps_its_ancestors_and_descendants() {
        let filter = PropertyPath::new().join("rules").join(1).join("filter");
        for (path, expected) in [
            ("*", true),
            ("rules", true),
            ("rules[*].filter", true),
            ("rules[1].filter.prefix", true),
            ("rules[0].filter", false),
            ("rules[*].status", false),
        ] {
            assert_eq!(parsed(path).overlaps(&filter), expected, "{path}");
        }
    }

    #[test]
    fn only_a_whole_property_is_covered() {
        for (path, expected) in
            [("source", true), ("[\"source\"]", true), ("[*]", true), ("source.path", false), ("sources", false)]
        {
            assert_eq!(parsed(path).covers("source"), expected, "{path}");
        }
    }
}
