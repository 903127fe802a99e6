//! Schema overlays: JSON Patch (RFC 6902) fixes from `cf-schemas/overlays/`, applied before a schema is parsed.
//!
//! An overlay that no longer applies or has no effect is reported, so that it is removed once upstream is fixed.
//! Behavior that a schema cannot express belongs in [`crate::source::semantics`].

use std::collections::BTreeMap;

use json_patch::PatchOperation;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::source::yaml::{self, Located, Place, YamlError};

/// A patch for one resource type's schema.
#[derive(Debug, Clone, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Overlay {
    /// CloudFormation type name, for example `AWS::S3::Bucket`.
    #[serde(rename = "type")]
    type_name: Located<String>,
    /// The schema defect that this overlay fixes.
    reason: Located<String>,
    /// Link to supporting documentation.
    link: Located<String>,
    /// Operations, applied in order.
    patch: Located<Vec<Located<Operation>>>,
}

/// One operation of JSON Patch (RFC 6902). Paths are JSON pointers into the schema document.
#[derive(Debug, Clone, Deserialize, Serialize, JsonSchema)]
#[serde(tag = "op", rename_all = "lowercase", deny_unknown_fields)]
enum Operation {
    /// Adds or overwrites a value.
    Add {
        /// Target location.
        path: String,
        /// New value.
        value: Value,
    },
    /// Removes a value.
    Remove {
        /// Target location.
        path: String,
    },
    /// Replaces an existing value.
    Replace {
        /// Target location.
        path: String,
        /// New value.
        value: Value,
    },
    /// Moves a value.
    Move {
        /// Source location.
        from: String,
        /// Target location.
        path: String,
    },
    /// Copies a value.
    Copy {
        /// Source location.
        from: String,
        /// Target location.
        path: String,
    },
    /// Asserts a value.
    Test {
        /// Target location.
        path: String,
        /// Expected value.
        value: Value,
    },
}

/// A parsed overlay with source locations.
#[derive(Debug)]
struct Loaded {
    /// The location of the `type` field.
    place: Place,
    reason: String,
    link: String,
    patch: Vec<(Place, PatchOperation)>,
}

/// All overlays, by type.
#[derive(Debug, Default)]
pub struct Overlays {
    by_type: BTreeMap<String, Loaded>,
}

/// One operation of an overlay.
#[derive(Debug, Clone, Copy)]
pub struct Correction<'o> {
    /// Source location.
    pub place: &'o Place,
    /// The operation.
    pub operation: &'o PatchOperation,
    /// The overlay's reason.
    pub reason: &'o str,
    /// Link to supporting documentation.
    pub link: &'o str,
}

/// An invalid or obsolete overlay.
#[derive(Debug, thiserror::Error)]
pub enum OverlayError {
    /// The file is malformed.
    #[error("{0}; an overlay needs `type`, `reason`, `link` and `patch`, a list of JSON Patch operations")]
    Unreadable(#[source] YamlError),
    /// A path is not a JSON pointer.
    #[error("{place}: {message}; the path of an operation is a JSON pointer, for example /properties/Name/type")]
    Pointer {
        /// The operation.
        place: Place,
        /// The parser's message.
        message: String,
    },
    /// A required field is empty.
    #[error("{place}: `{member}` of the overlay for {type_name} is empty; provide a reason, a link and a patch")]
    Unexplained {
        /// The empty field.
        place: Place,
        /// The patched type.
        type_name: String,
        /// `reason`, `link` or `patch`.
        member: &'static str,
    },
    /// Two files patch the same type.
    #[error("{place}: {other} already patches {type_name}; merge the two files")]
    Repeated {
        /// The later one.
        place: Place,
        /// The file that came first.
        other: String,
        /// The patched type.
        type_name: String,
    },
    /// No schema has the type.
    #[error("{place}: there is no schema of the type {type_name}; remove the overlay")]
    UnknownType {
        /// The name of the type.
        place: Place,
        /// The patched type.
        type_name: String,
    },
    /// An operation failed.
    #[error("{place}: {type_name} at {pointer}: {source}; fix the overlay")]
    Refused {
        /// The operation.
        place: Place,
        /// The patched type.
        type_name: String,
        /// The operation's path.
        pointer: String,
        /// The JSON Patch error.
        #[source]
        source: json_patch::PatchErrorKind,
    },
    /// An operation changes or removes `typeName`.
    #[error("{place}: {type_name} at {pointer}: an overlay must not change or remove typeName")]
    OtherType {
        /// The operation.
        place: Place,
        /// The patched type.
        type_name: String,
        /// The operation's path.
        pointer: String,
    },
    /// An operation changes nothing.
    #[error("{place}: {type_name} at {pointer}: the schema already has this value; remove the operation")]
    NoEffect {
        /// The operation.
        place: Place,
        /// The patched type.
        type_name: String,
        /// The operation's path.
        pointer: String,
    },
}

impl Overlays {
    /// Parses overlays from file names and contents.
    ///
    /// # Errors
    ///
    /// Fails on a malformed or duplicate overlay.
    pub fn parse<'a>(files: impl IntoIterator<Item = (&'a str, &'a str)>) -> Result<Self, OverlayError> {
        let mut by_type: BTreeMap<String, Loaded> = BTreeMap::new();
        for (file, text) in files {
            let overlay: Overlay = yaml::read(file, text).map_err(OverlayError::Unreadable)?;
            let type_name = overlay.type_name.value.clone();
            let empty = [
                ("reason", overlay.reason.value.trim().is_empty(), overlay.reason.place(file)),
                ("link", overlay.link.value.trim().is_empty(), overlay.link.place(file)),
                ("patch", overlay.patch.value.is_empty(), overlay.patch.place(file)),
            ];
            if let Some((member, _, place)) = empty.into_iter().find(|(_, empty, _)| *empty) {
                return Err(OverlayError::Unexplained { place, type_name, member });
            }
            let place = overlay.type_name.place(file);
            if let Some(loaded) = by_type.get(&type_name) {
                return Err(OverlayError::Repeated { place, other: loaded.place.file.clone(), type_name });
            }
            let operation = |operation: &Located<Operation>| operation.value.to_patch(operation.place(file));
            let patch = overlay.patch.value.iter().map(operation).collect::<Result<_, _>>()?;
            let (reason, link) = (overlay.reason.value, overlay.link.value);
            by_type.insert(type_name, Loaded { place, reason, link, patch });
        }
        Ok(Self { by_type })
    }

    /// Applies the overlay of `type_name`, if any.
    ///
    /// # Errors
    ///
    /// Fails if an operation does not apply, changes the type or has no effect. `schema` is then unchanged.
    pub fn apply(&self, type_name: &str, schema: &mut Value) -> Result<(), OverlayError> {
        let Some(loaded) = self.by_type.get(type_name) else { return Ok(()) };
        let mut patched = schema.clone();
        for (place, operation) in &loaded.patch {
            let (place, type_name) = (place.clone(), type_name.to_owned());
            let pointer = match operation.path().as_str() {
                "" => "the whole document".to_owned(),
                pointer => pointer.to_owned(),
            };
            let before = patched.clone();
            if let Err(error) = json_patch::patch(&mut patched, std::slice::from_ref(operation)) {
                return Err(OverlayError::Refused { place, type_name, pointer, source: error.kind });
            }
            if patched.get("typeName").and_then(Value::as_str) != Some(&type_name) {
                return Err(OverlayError::OtherType { place, type_name, pointer });
            }
            if (patched == before && !matches!(operation, PatchOperation::Test(_))) || repeats_entry(operation, &before)
            {
                return Err(OverlayError::NoEffect { place, type_name, pointer });
            }
        }
        *schema = patched;
        Ok(())
    }

    /// Returns the operations for `type_name`.
    pub fn operations(&self, type_name: &str) -> impl Iterator<Item = Correction<'_>> {
        self.by_type.get(type_name).into_iter().flat_map(|loaded| {
            let (reason, link) = (loaded.reason.as_str(), loaded.link.as_str());
            loaded.patch.iter().map(move |(place, operation)| Correction { place, operation, reason, link })
        })
    }

    /// Drops the overlays for which [`Self::apply`] returned one of `errors`.
    pub fn without_failed(mut self, errors: &[OverlayError]) -> Self {
        for error in errors {
            if let OverlayError::Refused { type_name, .. }
            | OverlayError::OtherType { type_name, .. }
            | OverlayError::NoEffect { type_name, .. } = error
            {
                self.by_type.remove(type_name);
            }
        }
        self
    }

    /// Returns an [`OverlayError::UnknownType`] for every patched type that is not `known`.
    pub fn unknown_types(&self, known: impl Fn(&str) -> bool) -> impl Iterator<Item = OverlayError> {
        let unknown = self.by_type.iter().filter(move |(type_name, _)| !known(type_name));
        unknown.map(|(name, loaded)| OverlayError::UnknownType { place: loaded.place.clone(), type_name: name.clone() })
    }
}

/// Whether the operation appends a name or path that its list already has.
fn repeats_entry(operation: &PatchOperation, schema: &Value) -> bool {
    let PatchOperation::Add(add) = operation else { return false };
    let list = add.path.as_str().strip_suffix("/-").and_then(|list| schema.pointer(list)?.as_array());
    add.value.is_string() && list.is_some_and(|list| list.contains(&add.value))
}

impl Operation {
    fn to_patch(&self, place: Place) -> Result<(Place, PatchOperation), OverlayError> {
        let converted = serde_json::to_value(self).and_then(serde_json::from_value);
        match converted {
            Ok(operation) => Ok((place, operation)),
            Err(error) => Err(OverlayError::Pointer { place, message: error.to_string() }),
        }
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests may panic")]

    use super::*;
    use serde_json::json;

    const GOOD: &str = "\
type: A::B::C
reason: r
link: l
patch:
  - {op: test, path: /a, value: 1}
  - op: replace
    path: /a
    value: 2
";

    #[test]
    fn overlay_applies_only_to_its_type() {
        let overlays = Overlays::parse([("c.yaml", GOOD)]).unwrap();
        let mut schema = json!({"typeName": "A::B::C", "a": 1});
        overlays.apply("A::B::D", &mut schema).unwrap();
        assert_eq!(schema["a"], 1);
        overlays.apply("A::B::C", &mut schema).unwrap();
        assert_eq!(schema, json!({"typeName": "A::B::C", "a": 2}));
        assert_eq!(overlays.unknown_types(|type_name| type_name == "A::B::C").count(), 0);
    }

    #[test]
    fn ineffective_overlay_is_an_error() {
        let check = |patch: &str, message: &str| {
            let text = format!("type: A::B::C\nreason: r\nlink: l\npatch: [{patch}]\n");
            let result = Overlays::parse([("c.yaml", text.as_str())])
                .and_then(|overlays| overlays.apply("A::B::C", &mut json!({"typeName": "A::B::C", "a": 1})));
            assert_eq!(result.unwrap_err().to_string(), message);
        };
        check(
            "{op: replace, path: /a, value: 1}",
            "c.yaml:4:9: A::B::C at /a: the schema already has this value; remove the operation",
        );
        check("{op: remove, path: /b}", "c.yaml:4:9: A::B::C at /b: path is invalid; fix the overlay");
        check("{op: remove, path: ''}", "c.yaml:4:9: A::B::C at the whole document: path is invalid; fix the overlay");
        for (operation, pointer) in [
            ("{op: replace, path: /typeName, value: A::B::D}", "/typeName"),
            ("{op: remove, path: /typeName}", "/typeName"),
            ("{op: replace, path: '', value: []}", "the whole document"),
            ("{op: move, from: /a, path: /typeName}", "/typeName"),
        ] {
            check(
                operation,
                &format!("c.yaml:4:9: A::B::C at {pointer}: an overlay must not change or remove typeName"),
            );
        }
        check("{op: test, path: /a, value: 2}", "c.yaml:4:9: A::B::C at /a: value did not match; fix the overlay");
        check("", "c.yaml:4:8: `patch` of the overlay for A::B::C is empty; provide a reason, a link and a patch");
    }

    #[test]
    fn unknown_type_is_an_error() {
        let overlays = Overlays::parse([("c.yaml", GOOD)]).unwrap();
        assert_eq!(
            overlays.unknown_types(|_| false).next().unwrap().to_string(),
            "c.yaml:1:7: there is no schema of the type A::B::C; remove the overlay"
        );
    }

    #[test]
    fn two_files_for_one_type_are_an_error() {
        assert_eq!(
            Overlays::parse([("c.yaml", GOOD), ("d.yaml", GOOD)]).unwrap_err().to_string(),
            "d.yaml:1:7: c.yaml already patches A::B::C; merge the two files"
        );
    }

    #[test]
    fn unreadable_files_are_errors() {
        let check = |text: &str, beginning: &str| {
            let message = Overlays::parse([("c.yaml", text)]).unwrap_err().to_string();
            assert!(message.starts_with(beginning), "{message}");
        };
        check("", "c.yaml:1:1: ");
        check("[]", "c.yaml:1:1: ");
        check("type: A\nreason: r\nlink: l\n", "c.yaml:1:1: missing field `patch`");
        check("type: A\nx: 1\n", "c.yaml:2:1: unknown field `x`");
        check("type: A\nreason: r\nlink: l\npatch: [{op: remove, path: a}]\n", "c.yaml:4:9: ");
        check("type: A\nreason: r\nlink: l\npatch: [{op: destroy, path: /a}]\n", "c.yaml:4:10: ");
    }
}
