//! A YAML or JSON file as a tree with locations. Short tags such as `!Ref` are in their long form.

pub(crate) mod edit;
mod json;
mod reader;
mod scalar;
mod writer;
mod yaml;

use std::collections::HashMap;

pub(crate) use reader::{BYTES_PER_NODE, Budget, MAX_BYTES, MAX_NODES, read};
pub(crate) use scalar::is_number;
pub(crate) use writer::to_json;

use crate::diagnostic::{Diagnostic, Diagnostics, Location, Severity, error};

#[derive(Debug, Clone)]
pub(crate) struct Node {
    /// The start of the node, or of its key in a mapping.
    pub at: Location,
    pub kind: Kind,
}

#[derive(Debug, Clone)]
pub(crate) enum Kind {
    Null,
    Boolean(bool),
    /// In JSON syntax, with the digits as written: `1.10` is a version as often as a number.
    Number(String),
    String(String),
    List(Vec<Node>),
    /// In the order of the file, without duplicate keys.
    Mapping(Vec<(String, Node)>),
}

impl Node {
    /// Returns the value of a key, if this is a mapping that has it.
    pub fn get(&self, key: &str) -> Option<&Node> {
        self.entries().ok()?.iter().find(|(name, _)| name == key).map(|(_, value)| value)
    }

    /// Returns the text of a scalar. CloudFormation accepts a number or boolean wherever it expects a string.
    pub fn text(&self) -> Result<&str, Diagnostic> {
        match &self.kind {
            Kind::String(text) | Kind::Number(text) => Ok(text),
            Kind::Boolean(value) => Ok(if *value { "true" } else { "false" }),
            _ => Err(self.expected("a string")),
        }
    }

    pub fn items(&self) -> Result<&[Node], Diagnostic> {
        match &self.kind {
            Kind::List(items) => Ok(items),
            _ => Err(self.expected("a list")),
        }
    }

    /// Returns the entries of a mapping. A key without a value counts as an empty mapping.
    pub fn entries(&self) -> Result<&[(String, Node)], Diagnostic> {
        match &self.kind {
            Kind::Mapping(entries) => Ok(entries),
            Kind::Null => Ok(&[]),
            _ => Err(self.expected("a mapping")),
        }
    }

    /// Returns the only entry of a mapping, which is how a template writes a function call.
    pub fn single_entry(&self) -> Option<(&str, &Node)> {
        match self.entries() {
            Ok([(key, value)]) => Some((key, value)),
            _ => None,
        }
    }

    pub fn expected(&self, expected: &str) -> Diagnostic {
        let found = match self.kind {
            Kind::Null => "no value",
            Kind::Boolean(_) => "a boolean",
            Kind::Number(_) => "a number",
            Kind::String(_) => "a string",
            Kind::List(_) => "a list",
            Kind::Mapping(_) => "a mapping",
        };
        error(&self.at, format!("expected {expected}, found {found}"), "correct the value, and check its indentation")
    }
}

/// Keeps the last value of each key, as CloudFormation does. An earlier one that differs is an error.
fn without_duplicates(mut entries: Vec<(String, Node)>, diagnostics: &mut Diagnostics) -> Vec<(String, Node)> {
    let mut next = HashMap::new();
    let mut is_last = Vec::new();
    for (key, value) in entries.iter().rev() {
        let later = next.insert(key, value);
        if let Some(later) = later {
            let is_same = to_json(later, false) == to_json(value, false);
            let message = format!("the key `{key}` appears again below, so CloudFormation ignores this value");
            let duplicate = error(&value.at, message, "remove it, or merge the two values");
            let severity = if is_same { Severity::Warning } else { Severity::Error };
            diagnostics.report(Diagnostic { severity, ..duplicate });
        }
        is_last.push(later.is_none());
    }
    entries.retain(|_| is_last.pop() == Some(true));
    entries
}
