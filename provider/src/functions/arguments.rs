//! Reads typed arguments of a function. Secrets are unwrapped, and null counts as absent.

use std::ops::RangeInclusive;

use lifecycle::Failure;
use lifecycle::diagnostics::closest;
use value::{Map, Value};

#[derive(Clone, Copy)]
pub(super) struct Arguments<'a>(pub &'a Map);

impl<'a> Arguments<'a> {
    pub(super) fn get(self, name: &str) -> Option<&'a Value> {
        self.0.get(name).map(Value::unsecret).filter(|value| !value.is_null())
    }

    pub(super) fn required_string(self, name: &str) -> Result<&'a str, Failure> {
        self.string(name)?.ok_or_else(|| missing(name))
    }

    pub(super) fn string(self, name: &str) -> Result<Option<&'a str>, Failure> {
        self.typed(name, "a string", Value::as_str)
    }

    pub(super) fn strings(self, name: &str) -> Result<Option<Vec<&'a str>>, Failure> {
        self.typed(name, "a list of strings", |list| {
            list.as_array()?.iter().map(|item| item.unsecret().as_str()).collect()
        })
    }

    /// Reads a boolean; an absent one is false.
    pub(super) fn boolean(self, name: &str) -> Result<bool, Failure> {
        Ok(self.typed(name, "true or false", Value::as_bool)?.unwrap_or_default())
    }

    /// Reads a list of objects; an absent one is empty.
    pub(super) fn objects(self, name: &str) -> Result<Vec<Self>, Failure> {
        let read =
            |list: &'a Value| list.as_array()?.iter().map(|item| item.unsecret().as_object().map(Self)).collect();
        Ok(self.typed(name, "a list of objects", read)?.unwrap_or_default())
    }

    /// Reads an object; an absent one is empty.
    pub(super) fn object(self, name: &str) -> Result<&'a Map, Failure> {
        static EMPTY: Map = Map::new();
        Ok(self.typed(name, "an object", Value::as_object)?.unwrap_or(&EMPTY))
    }

    /// Reads an integer. A fraction is truncated, as in the Go provider.
    pub(super) fn integer(self, name: &str, range: RangeInclusive<u32>) -> Result<Option<u32>, Failure> {
        let expected = format!("a number between {} and {}", range.start(), range.end());
        self.typed(name, &expected, |value| {
            let integer = value.as_number().filter(|number| *number >= 0.0)? as u32;
            range.contains(&integer).then_some(integer)
        })
    }

    /// Rejects arguments other than `known`, for functions where a misspelled one would widen the result.
    pub(super) fn allow_only(self, known: &[&str]) -> Result<(), Failure> {
        match self.0.keys().find(|name| !known.contains(&name.as_str())) {
            Some(name) => Err(unknown("argument", name, known)),
            None => Ok(()),
        }
    }

    fn typed<T>(
        self,
        name: &str,
        expected: &str,
        read: impl FnOnce(&'a Value) -> Option<T>,
    ) -> Result<Option<T>, Failure> {
        let wrong_type = || Failure::invalid_argument(format!("'{name}' must be {expected}"));
        self.get(name).map(|value| read(value).ok_or_else(wrong_type)).transpose()
    }
}

pub(super) fn missing(name: &str) -> Failure {
    Failure::invalid_argument(format!("missing required property '{name}'"))
}

/// Rejects a name that is not among `known`, with a suggestion.
pub(super) fn unknown(noun: &str, name: &str, known: &[&str]) -> Failure {
    Failure::invalid_argument(match closest(name, known.iter().copied()) {
        Some(suggestion) => format!("unknown {noun} {name:?}; did you mean {suggestion:?}?"),
        None => format!("unknown {noun} {name:?}; expected one of {}", known.join(", ")),
    })
}
