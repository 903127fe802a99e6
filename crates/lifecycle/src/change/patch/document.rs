//! The patch document (RFC 6902) and its pointers (RFC 6901).

use std::collections::HashSet;
use std::fmt;

use json_patch::jsonptr::Token;
use serde_json::Value as Json;

use super::conflict::Conflict;
use super::operation::Operation;
use crate::model::marks::Rule;

/// A JSON patch under construction. `Debug` omits the values, which may be plaintext secrets.
#[derive(Default)]
pub(crate) struct Patch {
    operations: Vec<Operation>,
    pointer: String,
    /// The pointers of the `add` and `replace` operations.
    set: HashSet<String>,
    removed: HashSet<String>,
    /// The property transforms that failed to parse.
    pub(super) unreadable: Vec<Rule>,
    /// The property paths that the patch removes only because AWS has refused their values.
    pub(crate) refused: Vec<String>,
    /// Whether AWS has refused the removal of an object with a read-only value.
    pub(super) spares_read_only: bool,
    /// The pointers of the objects that stay for that reason.
    pub(crate) spared: Vec<String>,
    /// Whether the handler must run even if there is no operation.
    pub(crate) must_be_sent: bool,
    /// The reasons why the patch must not be sent.
    pub(super) conflicts: Vec<Conflict>,
}

impl Patch {
    /// Whether there is nothing to send.
    pub(crate) fn is_empty(&self) -> bool {
        self.operations.is_empty()
    }

    /// The operations, in order.
    pub(crate) fn operations(&self) -> &[Operation] {
        &self.operations
    }

    /// Returns the property transforms that failed to parse.
    pub(crate) fn unreadable(&self) -> &[Rule] {
        &self.unreadable
    }

    /// Consumes the patch and returns its operations.
    pub(crate) fn into_operations(self) -> Vec<Operation> {
        self.operations
    }

    /// The patched model, or `None` if the patch does not apply. A pass then does nothing, because the patch is verified
    /// before it is sent, and that reports the bug.
    pub(super) fn applied_to(&self, model: &Json) -> Option<Json> {
        super::verify::applied(model, &self.operations).ok()
    }

    /// Replaces the operations of a complete patch.
    pub(super) fn with_operations(self, operations: Vec<Operation>) -> Self {
        Self { operations, ..self }
    }

    /// Runs `visit` with `step` appended to the current pointer.
    pub(super) fn at<T>(&mut self, step: &str, visit: impl FnOnce(&mut Self) -> T) -> T {
        let length = self.pointer.len();
        self.pointer.push('/');
        self.pointer.push_str(Token::new(step).encoded());
        let result = visit(self);
        self.pointer.truncate(length);
        result
    }

    /// Sets the current path, whether or not it exists.
    pub(super) fn add(&mut self, value: Json) {
        self.operations.push(Operation::Add { path: self.pointer.clone(), value });
        self.set.insert(self.pointer.clone());
    }

    /// Replaces the current path, which must exist.
    pub(super) fn replace(&mut self, value: Json) {
        self.operations.push(Operation::Replace { path: self.pointer.clone(), value });
        self.set.insert(self.pointer.clone());
    }

    /// Removes the current path, which must exist.
    pub(super) fn remove(&mut self) {
        self.operations.push(Operation::Remove { path: self.pointer.clone() });
        self.removed.insert(self.pointer.clone());
    }

    /// Removes a path of the patched model, from the value of the operation that sets an ancestor if there is one.
    pub(super) fn discard(&mut self, pointer: &str) {
        if self.apply_inside(pointer, |path| Operation::Remove { path }) {
            return;
        }
        // The removal makes those below it redundant.
        let prefix = format!("{pointer}/");
        self.operations.retain(|operation| !operation.path().starts_with(&prefix));
        self.operations.push(Operation::Remove { path: pointer.to_owned() });
    }

    /// Sets a path whose parent the patched model has. If no operation sets an ancestor, `model` must have the path.
    pub(super) fn put(&mut self, pointer: &str, new: Json, model: &Json) {
        if self.apply_inside(pointer, |path| Operation::Add { path, value: new.clone() }) {
            return;
        }
        let is_inside =
            |path: &str| path.strip_prefix(pointer).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'));
        self.operations.retain(|operation| !is_inside(operation.path()));
        self.set.retain(|path| !is_inside(path));
        self.removed.retain(|path| !is_inside(path));
        if model.pointer(pointer) != Some(&new) {
            self.operations.push(Operation::Replace { path: pointer.to_owned(), value: new });
            self.set.insert(pointer.to_owned());
        }
    }

    /// Edits the value of the last operation that sets an ancestor of `pointer`. `edit` gets the rest of that pointer.
    fn apply_inside(&mut self, pointer: &str, edit: impl Fn(String) -> Operation) -> bool {
        let mut enclosing = self.operations.iter_mut().rev().filter_map(|operation| operation.enclosing(pointer));
        enclosing.any(|(value, below)| super::verify::apply(value, edit(below.to_owned())).is_some())
    }

    /// The operations, with `replace` for each `add` of a path that `model` has.
    pub(super) fn replacing(self, model: &Json) -> Vec<Operation> {
        let replacing = |operation| match operation {
            Operation::Add { path, value } if model.pointer(&path).is_some() => Operation::Replace { path, value },
            other => other,
        };
        self.operations.into_iter().map(replacing).collect()
    }

    pub(super) fn pointer(&self) -> &str {
        &self.pointer
    }

    pub(super) fn is_removed(&self) -> bool {
        self.removed.contains(&self.pointer)
    }

    pub(super) fn is_at_root(&self) -> bool {
        self.pointer.is_empty()
    }

    /// Whether an operation sets `pointer` or one of its ancestors.
    pub(super) fn sets(&self, pointer: &str) -> bool {
        self.set.contains(pointer) || pointer.match_indices('/').any(|(end, _)| self.set.contains(&pointer[..end]))
    }

    /// Whether an operation is at `pointer`, above it or below it.
    pub(super) fn overlaps(&self, pointer: &str) -> bool {
        self.operations.iter().any(|operation| overlap(operation.path(), pointer))
    }

    /// Whether every operation is in one of these top-level properties.
    pub(super) fn is_within(&self, cfn_names: &[&str]) -> bool {
        self.operations.iter().all(|operation| property_of(operation).is_some_and(|name| cfn_names.contains(&name)))
    }

    /// Drops the operations of a complete patch in these top-level properties.
    pub(super) fn leave_untouched(&mut self, cfn_names: &[&str]) {
        self.operations.retain(|operation| !property_of(operation).is_some_and(|name| cfn_names.contains(&name)));
    }

    /// Whether an operation sets exactly the current path.
    pub(super) fn is_set(&self) -> bool {
        self.set.contains(&self.pointer)
    }
}

fn property_of(operation: &Operation) -> Option<&str> {
    operation.path().split('/').nth(1)
}

/// Whether one pointer is the other or lies below it.
pub(super) fn overlap(one: &str, other: &str) -> bool {
    one.split('/').zip(other.split('/')).all(|(one, other)| one == other)
}

/// Appends a step to a pointer.
pub(super) fn child(pointer: &str, step: &str) -> String {
    [pointer, "/", Token::new(step).encoded()].concat()
}

impl fmt::Debug for Patch {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.operations.fmt(f)
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn values_are_not_printed() {
        let mut patch = Patch::default();
        patch.at("Password", |patch| patch.add("canary".into()));
        let text = format!("{patch:?} {patch:#?}");
        assert!(text.contains("/Password") && !text.contains("canary"), "{text}");
    }

    #[test]
    fn set_paths_are_tracked() {
        let mut patch = Patch::default();
        assert!(patch.is_empty());
        patch.at("A", |patch| patch.at("B", |patch| patch.add(json!(1))));
        patch.at("C", |patch| patch.replace(json!(2)));
        patch.at("D", Patch::remove);
        let mut check = |path: &[&str], expected: bool| {
            assert_eq!(is_set(&mut patch, path), expected, "{path:?}");
        };
        check(&[], false);
        check(&["A"], false);
        check(&["A", "B"], true);
        check(&["A", "B", "X"], false);
        check(&["C"], true);
        check(&["D"], false);
        assert!(!patch.is_empty());

        fn is_set(patch: &mut Patch, path: &[&str]) -> bool {
            match path.split_first() {
                Some((step, rest)) => patch.at(step, |patch| is_set(patch, rest)),
                None => patch.is_set(),
            }
        }
    }

    #[test]
    fn pointers_are_escaped() {
        let mut patch = Patch::default();
        patch.at("Tags", |patch| patch.at("a/b~c", |patch| patch.replace("x".into())));
        patch.at("Other", Patch::remove);
        let expected = json!([
            { "op": "replace", "path": "/Tags/a~1b~0c", "value": "x" },
            { "op": "remove", "path": "/Other" },
        ]);
        assert_eq!(json!(patch.into_operations()), expected);
    }
}
