//! Applies a patch locally, for example to check it before it is sent.
//!
//! If a patch does not apply to the model that it was built from, the provider has a bug.

use json_patch::PatchOperation;
use serde::Deserialize as _;
use serde_json::Value as Json;

/// An operation that does not apply to the model. It contains no property values.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{op} {path}: {why}")]
pub struct PatchError {
    /// The zero-based index of the operation.
    pub(crate) index: usize,
    /// The name of the operation.
    pub(crate) op: String,
    /// The pointer of the operation.
    pub(crate) path: String,
    /// The reason.
    pub(crate) why: &'static str,
}

/// Returns the patched model.
///
/// # Errors
///
/// An operation fails, or is not `add`, `replace` or `remove`.
pub fn applied(model: &Json, patch: &[Json]) -> Result<Json, PatchError> {
    let mut document = model.clone();
    for (index, operation) in patch.iter().enumerate() {
        apply(&mut document, operation).map_err(|why| {
            let field = |name: &str| operation[name].as_str().unwrap_or("?").to_owned();
            PatchError { index, op: field("op"), path: field("path"), why }
        })?;
    }
    Ok(document)
}

/// Applies one operation in place, which changes nothing if it fails. The library's messages may quote values, and are discarded.
pub(super) fn apply(document: &mut Json, operation: &Json) -> Result<(), &'static str> {
    let operation = PatchOperation::deserialize(operation).map_err(|_| "malformed operation")?;
    if !matches!(operation, PatchOperation::Add(_) | PatchOperation::Replace(_) | PatchOperation::Remove(_)) {
        return Err("unsupported operation");
    }
    json_patch::patch_unsafe(document, &[operation]).map_err(|_| "invalid path")
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn errors_name_the_path_and_reason() {
        let model = json!({ "A": { "B": 1 }, "L": ["x"] });
        let check = |operation: Json, expected: &str| {
            let fits = json!({ "op": "add", "path": "/New", "value": 1 });
            let error = applied(&model, &[fits, operation]).expect_err("an inapplicable operation");
            assert_eq!((error.index, error.to_string().as_str()), (1, expected));
        };
        check(json!({ "op": "replace", "path": "/C", "value": 1 }), "replace /C: invalid path");
        check(json!({ "op": "remove", "path": "/A/C" }), "remove /A/C: invalid path");
        check(json!({ "op": "remove", "path": "/L/1" }), "remove /L/1: invalid path");
        check(json!({ "op": "remove", "path": "/L/-" }), "remove /L/-: invalid path");
        check(json!({ "op": "remove", "path": "" }), "remove : invalid path");
        check(json!({ "op": "add", "path": "/C/D", "value": 1 }), "add /C/D: invalid path");
        check(json!({ "op": "add", "path": "/A/B/C", "value": 1 }), "add /A/B/C: invalid path");
        check(json!({ "op": "add", "path": "/L/2", "value": 1 }), "add /L/2: invalid path");
        check(json!({ "op": "add", "path": "/L/01", "value": 1 }), "add /L/01: invalid path");
        check(json!({ "op": "add", "path": "/A" }), "add /A: malformed operation");
        check(json!({ "op": "add", "path": "A", "value": 1 }), "add A: malformed operation");
        check(json!({ "op": "add", "path": "/A/~2", "value": 1 }), "add /A/~2: malformed operation");
        check(json!({ "op": "move", "path": "/A", "from": "/L" }), "move /A: unsupported operation");
        check(json!({ "path": "/A" }), "? /A: malformed operation");
        check(json!({ "op": "add" }), "add ?: malformed operation");
        check(json!([]), "? ?: malformed operation");
    }

    #[test]
    fn rfc_6902_examples_pass() {
        let vectors: Vec<Json> = serde_json::from_str(include_str!("../../../../../tests/vectors/rfc6902.json"))
            .expect("a document of the tests");
        let known =
            |operation: &Json| ["add", "replace", "remove"].into_iter().any(|op| operation["op"].as_str() == Some(op));
        let mut seen = 0;
        for vector in vectors {
            let patch = vector["patch"].as_array().cloned().unwrap_or_default();
            // Skip operations that updates never use, and one case that the RFC leaves undefined.
            if !patch.iter().all(known)
                || patch.iter().any(|operation| operation == &json!({ "op": "remove", "path": "" }))
            {
                continue;
            }
            seen += 1;
            let found = applied(&vector["doc"], &patch).map_err(|error| error.index as u64);
            let expected = vector
                .get("refused")
                .map_or_else(|| Ok(vector["expected"].clone()), |index| Err(index.as_u64().unwrap_or_default()));
            assert_eq!(found, expected, "{}", vector["about"]);
        }
        assert!(seen > 25, "{seen}");
    }
}
