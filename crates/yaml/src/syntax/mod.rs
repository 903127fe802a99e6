//! YAML documents as trees of nodes with source spans.
//!
//! The reader enforces the limits that bound the recursion of all later stages.

mod lenient;
pub(crate) mod reader;
mod scalar;
pub(crate) mod writer;

use std::rc::Rc;

use value::Value;

use crate::diagnostic::{Diagnostic, Result, Span, error};

/// A YAML node. Clones share their content, so an alias costs nothing until it is expanded.
#[derive(Debug, Clone)]
pub(crate) struct Node {
    pub span: Span,
    pub kind: NodeKind,
}

#[derive(Debug, Clone)]
pub(crate) enum NodeKind {
    Null,
    Bool(bool),
    Number(f64),
    String(Rc<str>),
    List(Rc<[Node]>),
    /// Entries in file order, including duplicates, followed by those that `<<` merges in.
    Mapping(Rc<[Entry]>),
}

#[derive(Debug, Clone)]
pub(crate) struct Entry {
    pub key: Rc<str>,
    pub key_span: Span,
    /// The entry takes the place of one that `<<` would merge in.
    pub overrides_merged: bool,
    pub value: Node,
}

impl Node {
    /// Returns the entries of a mapping. Null counts as empty, so that a section can be commented out.
    pub fn entries(&self) -> Result<&[Entry]> {
        match &self.kind {
            NodeKind::Mapping(entries) => Ok(entries),
            NodeKind::Null => Ok(&[]),
            _ => Err(self.expected("a mapping").help("write indented `key: value` lines")),
        }
    }

    pub fn get(&self, key: &str) -> Option<&Node> {
        self.entries().ok()?.iter().rfind(|entry| &*entry.key == key).map(|entry| &entry.value)
    }

    pub fn string(&self) -> Result<&str> {
        match &self.kind {
            NodeKind::String(text) => Ok(text),
            NodeKind::Bool(_) | NodeKind::Number(_) => Err(self.expected("a string").help("put it in quotes")),
            _ => Err(self.expected("a string")),
        }
    }

    pub fn boolean(&self) -> Result<bool> {
        match self.kind {
            NodeKind::Bool(value) => Ok(value),
            _ => Err(self.expected("`true` or `false`")),
        }
    }

    /// Converts the node to data, without interpreting `${…}` or `fn::`.
    pub fn to_value(&self) -> Value {
        match &self.kind {
            NodeKind::Null => Value::Null,
            NodeKind::Bool(value) => Value::Bool(*value),
            NodeKind::Number(value) => Value::Number(*value),
            NodeKind::String(text) => Value::from(&**text),
            NodeKind::List(items) => items.iter().map(Node::to_value).collect(),
            NodeKind::Mapping(entries) => entries.iter().map(|entry| (&*entry.key, entry.value.to_value())).collect(),
        }
    }

    pub fn expected(&self, expected: &str) -> Diagnostic {
        let found = match self.kind {
            NodeKind::Null => "null",
            NodeKind::Bool(_) => "a boolean",
            NodeKind::Number(_) => "a number",
            NodeKind::String(_) => "a string",
            NodeKind::List(_) => "a list",
            NodeKind::Mapping(_) => "a mapping",
        };
        error(self.span, format!("expected {expected}, found {found}"))
    }
}
