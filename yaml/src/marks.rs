//! Secrecy and dependencies of values.
//!
//! Any part of a value can be wrapped in [`Value::Secret`] or [`Value::Output`]. An operation removes the wrappers
//! of the parts that it reads, collects them as [`Marks`], and applies those to its result.

use std::collections::BTreeSet;

use value::{Output, Unknown, Value};

pub(crate) const UNKNOWN: Value = Value::Unknown(Unknown::String);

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
}

impl Marks {
    pub fn merge(&mut self, other: &Self) {
        self.secret |= other.secret;
        self.unknown |= other.unknown;
        self.typed |= other.typed;
        self.dependencies.extend(other.dependencies.iter().cloned());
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
                self.dependencies.extend(output.dependencies.iter().cloned());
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
        if self.typed || !self.dependencies.is_empty() {
            let dependencies = self.dependencies.into_iter().collect();
            return Value::Output(Box::new(Output { value, secret: self.secret, dependencies }));
        }
        let value = value.unwrap_or(UNKNOWN);
        if self.secret { Value::secret(value) } else { value }
    }
}
