//! Applies a patch locally, for example to check it before it is sent.
//!
//! If a patch does not apply to the model that it was built from, the provider has a bug.

use json_patch::{AddOperation, PatchOperation, RemoveOperation, ReplaceOperation};
use serde::Deserialize as _;
use serde_json::Value as Json;

use super::operation::Operation;

/// An operation that does not apply to the model. It contains no property values.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{operation}: invalid path")]
pub(crate) struct PatchError {
    operation: String,
}

/// Returns the patched model.
pub(crate) fn applied(model: &Json, patch: &[Operation]) -> Result<Json, PatchError> {
    let mut document = model.clone();
    for operation in patch {
        apply(&mut document, operation.clone()).ok_or_else(|| PatchError { operation: format!("{operation:?}") })?;
    }
    Ok(document)
}

/// The same for a patch in the form in which it is sent. Returns `None` if it is malformed or does not apply.
pub fn patched(model: &Json, document: &Json) -> Option<Json> {
    applied(model, &Vec::deserialize(document).ok()?).ok()
}

/// Applies one operation in place, which changes nothing if it fails. The library's messages may quote values, and are discarded.
pub(super) fn apply(document: &mut Json, operation: Operation) -> Option<()> {
    let operation = match operation {
        Operation::Add { path, value } => PatchOperation::Add(AddOperation { path: path.try_into().ok()?, value }),
        Operation::Replace { path, value } => {
            PatchOperation::Replace(ReplaceOperation { path: path.try_into().ok()?, value })
        }
        Operation::Remove { path } => PatchOperation::Remove(RemoveOperation { path: path.try_into().ok()? }),
    };
    json_patch::patch_unsafe(document, &[operation]).ok()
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
            let patch = Vec::deserialize(json!([fits, operation])).expect("a well-formed patch");
            assert_eq!(applied(&model, &patch).expect_err("an inapplicable operation").to_string(), expected);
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
        check(json!({ "op": "add", "path": "A", "value": 1 }), "add A: invalid path");
        check(json!({ "op": "add", "path": "/A/~2", "value": 1 }), "add /A/~2: invalid path");
        for malformed in
            [json!({ "op": "add", "path": "/A" }), json!({ "op": "move", "path": "/A", "from": "/L" }), json!([])]
        {
            assert_eq!(patched(&model, &json!([malformed])), None, "{malformed}");
        }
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
            let after = |count: usize| patched(&vector["doc"], &patch[..count].into());
            match vector["refused"].as_u64().map(|index| index as usize) {
                Some(index) => assert!(after(index).is_some() && after(index + 1).is_none(), "{}", vector["about"]),
                None => assert_eq!(after(patch.len()).as_ref(), Some(&vector["expected"]), "{}", vector["about"]),
            }
        }
        assert!(seen > 25, "{seen}");
    }
}
