//! Secrecy and dependencies of values.
//!
//! Any part of a value can be wrapped in [`Value::Secret`] or [`Value::Output`]. An operation removes the wrappers
//! of the parts that it reads, collects them as [`Marks`], and applies those to its result.

use std::collections::BTreeSet;

use value::{Output, Unknown, Value};

pub(crate) const UNKNOWN: Value = Value::Unknown(Unknown::String);

/// An [`Output`] has one list of URNs, so those of [`Marks::ordering`] get this prefix. It never reaches the engine.
const ORDERING_PREFIX: &str = "after ";

/// Likewise for [`Marks::wrong_text`].
const WRONG_TEXT_PREFIX: &str = "wrong ";

#[derive(Debug, Clone, Default)]
pub(crate) struct Marks {
    pub secret: bool,
    /// A part that was read is unknown.
    pub unknown: bool,
    /// The value has a declared type: it comes from a provider, typed config, an operator or a loop, not from the
    /// spelling of a scalar.
    pub typed: bool,
    /// URNs of the resources that the value derives from.
    pub dependencies: BTreeSet<String>,
    /// URNs of the resources that only decided which items exist, or which one was taken.
    ///
    /// When the engine deletes a resource before it replaces it, it also deletes those that have a property with one
    /// of its `dependencies`. These become `dependsOn`, which only orders the operations.
    pub ordering: BTreeSet<String>,
    /// On a field of an object, the URNs that its key derives from. They are dependencies of the object as a whole.
    pub key: BTreeSet<String>,
    /// The value derives from text that is known to be wrong, such as `<nil>`. This is the index of that finding.
    pub wrong_text: Option<usize>,
}

impl Marks {
    pub fn merge(&mut self, other: &Self) {
        self.secret |= other.secret;
        self.unknown |= other.unknown;
        self.typed |= other.typed;
        self.wrong_text = self.wrong_text.or(other.wrong_text);
        self.dependencies.extend(other.dependencies.iter().chain(&other.key).cloned());
        self.ordering.extend(other.ordering.iter().cloned());
    }

    /// Returns the marks of a value that decides which items exist, or which one is taken.
    pub fn deciding(mut self) -> Self {
        self.ordering.append(&mut self.dependencies);
        Self { wrong_text: None, ..self }
    }

    /// Returns every resource that must exist before the value does.
    pub fn resources(&self) -> impl Iterator<Item = &String> {
        self.dependencies.iter().chain(&self.key).chain(&self.ordering)
    }

    /// Removes the outer wrappers of `value`.
    pub fn peel<'v>(&mut self, value: &'v Value) -> &'v Value {
        match value {
            Value::Secret(inner) => {
                self.secret = true;
                self.peel(inner)
            }
            Value::Output(output) => {
                self.secret |= output.secret;
                self.typed = true;
                for urn in &output.dependencies {
                    if let Some(urn) = urn.strip_prefix(ORDERING_PREFIX) {
                        self.ordering.insert(urn.to_owned());
                    } else if let Some(index) = urn.strip_prefix(WRONG_TEXT_PREFIX) {
                        self.wrong_text = index.parse().ok();
                    } else {
                        self.dependencies.insert(urn.clone());
                    }
                }
                self.peel(output.value.as_ref().unwrap_or(const { &UNKNOWN }))
            }
            _ => {
                self.unknown |= value.is_unknown();
                value
            }
        }
    }

    /// Removes the wrappers of `value` at every depth.
    pub fn flatten(&mut self, value: &Value) -> Value {
        match self.peel(value) {
            Value::Array(items) => items.iter().map(|item| self.flatten(item)).collect(),
            Value::Object(fields) => fields.iter().map(|(key, field)| (key, self.flatten(field))).collect(),
            leaf => leaf.clone(),
        }
    }

    /// Wraps `value`, or an unknown in its place if an unknown was read.
    pub fn apply(self, value: Value) -> Value {
        let value = Some(value).filter(|value| !self.unknown && !matches!(value, Value::Unknown(_)));
        if self.typed || self.resources().next().is_some() {
            let ordering = self.ordering.iter().map(|urn| format!("{ORDERING_PREFIX}{urn}"));
            let wrong_text = self.wrong_text.map(|index| format!("{WRONG_TEXT_PREFIX}{index}"));
            let dependencies =
                self.dependencies.into_iter().chain(self.key).chain(ordering).chain(wrong_text).collect();
            return Value::Output(Box::new(Output { value, secret: self.secret, dependencies }));
        }
        let value = value.unwrap_or(UNKNOWN);
        if self.secret { Value::secret(value) } else { value }
    }
}
