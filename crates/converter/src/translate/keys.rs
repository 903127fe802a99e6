//! The keys of a program's config: how those of secrets are chosen, and which ones a translation has used.

use std::collections::HashMap;

use serde_json::Value as Json;

use super::shape::Shape;

/// Overrides the defaults for one secret config of the root program.
#[derive(Debug, Clone)]
pub(crate) struct Naming {
    /// The key from an earlier conversion.
    pub recorded_key: Option<String>,
    /// The words of a new key.
    pub words: Option<String>,
    /// The name of the variable, for messages.
    pub label: Option<String>,
    /// Whether the import can store the value.
    pub is_stored: bool,
}

#[derive(Default)]
pub(crate) struct Keys {
    /// The key of each secret that is not a parameter, by its purpose.
    pub secrets: HashMap<String, String>,
    /// The key and the type of each parameter that the program reads.
    pub(super) parameters: HashMap<String, (String, Shape)>,
}

impl Keys {
    /// Returns the key of a parameter, unless the program does not read it.
    pub fn of_parameter(&self, name: &str) -> Option<&str> {
        self.parameters.get(name).map(|(key, _)| key.as_str())
    }

    /// Returns the key and the config for a parameter's value as CloudFormation has it, with commas for a list.
    pub fn parameter(&self, name: &str, text: &str) -> Option<(String, String)> {
        let (key, shape) = self.parameters.get(name)?;
        let Shape::List(item) = shape else { return Some((key.clone(), text.to_owned())) };
        let item = |text: &str| match (&**item, text.parse()) {
            (Shape::Integer | Shape::Number, Ok(number)) => Json::Number(number),
            _ => text.into(),
        };
        Some((key.clone(), text.split(',').map(str::trim).map(item).collect::<Json>().to_string()))
    }
}
