//! Immutable values that share their parts, so that memory does not grow with a value's size times its uses.
//!
//! Expressions produce these. A [`Value`] is a copy, made where one is needed, as for a request or a function.

use std::collections::BTreeMap;
use std::rc::Rc;

use value::Value;

use super::operand::{describe, is_byte_string};
use super::size::Size;
use crate::diagnostic::{Diagnostic, Span, error};
use crate::marks::{Marks, UNKNOWN};

#[derive(Clone)]
pub(super) struct Shared(Rc<Node>);

struct Node {
    kind: Kind,
    size: Size,
    contents: Contents,
    other_reading: Option<Box<OtherReading>>,
}

#[derive(Clone)]
pub(super) enum Kind {
    /// A scalar, binary data, asset, archive, resource or unknown.
    Leaf(Value),
    List(Vec<Shared>),
    Object(BTreeMap<String, Shared>),
    /// A secret or typed value, such as an output. The inner value is not marked itself, but its parts can be.
    Marked(Box<Marks>, Shared),
}

/// The kinds of nodes that occur in a value, at any depth.
#[derive(Clone, Copy, Default)]
pub(super) struct Contents {
    pub unknown: bool,
    pub marks: bool,
    pub other_readings: bool,
}

/// The second meaning of a config value, such as the text `"14"` for the number 14.
pub(super) struct OtherReading {
    pub key: String,
    pub value: Shared,
}

impl Shared {
    pub fn new(kind: Kind) -> Self {
        let mut size = Size::default();
        let mut contents = Contents { marks: matches!(kind, Kind::Marked(..)), ..Contents::default() };
        let mut include = |part: &Self, key_bytes: usize| {
            size.include(part.size(), key_bytes);
            contents.unknown |= part.contents().unknown;
            contents.marks |= part.contents().marks;
            contents.other_readings |= part.contents().other_readings;
        };
        match &kind {
            Kind::Leaf(value) => {
                let contents = Contents { unknown: value.is_unknown(), ..contents };
                return Self(Rc::new(Node { size: Size::of_leaf(value), contents, kind, other_reading: None }));
            }
            Kind::List(items) => items.iter().for_each(|item| include(item, 0)),
            Kind::Object(fields) => fields.iter().for_each(|(key, field)| include(field, key.len())),
            Kind::Marked(_, inner) => include(inner, 0),
        }
        Self(Rc::new(Node { kind, size: size.enclosed(), contents, other_reading: None }))
    }

    pub fn unknown() -> Self {
        Self::new(Kind::Leaf(UNKNOWN))
    }

    pub fn with_other_reading(&self, other: OtherReading) -> Self {
        let mut marks = Marks::default();
        let Node { kind, size, contents, .. } = &*self.peel(&mut marks).0;
        let contents = Contents { other_readings: true, ..*contents };
        let node = Node { kind: kind.clone(), size: *size, contents, other_reading: Some(Box::new(other)) };
        Self(Rc::new(node)).marked(marks)
    }

    pub fn kind(&self) -> &Kind {
        &self.0.kind
    }

    pub fn size(&self) -> Size {
        self.0.size
    }

    pub fn contents(&self) -> Contents {
        self.0.contents
    }

    pub fn other_reading(&self) -> Option<&OtherReading> {
        self.0.other_reading.as_deref()
    }

    pub fn leaf(&self) -> Option<&Value> {
        if let Kind::Leaf(value) = self.kind() { Some(value) } else { None }
    }

    /// Adds marks. The result is unknown if an unknown was read.
    pub fn marked(&self, mut marks: Marks) -> Self {
        let inner = self.peel(&mut marks);
        let inner = if std::mem::take(&mut marks.unknown) { Self::unknown() } else { inner.clone() };
        marks.typed |= !marks.dependencies.is_empty();
        if marks.secret || marks.typed { Self::new(Kind::Marked(Box::new(marks), inner)) } else { inner }
    }

    /// Removes the outer marks, and adds them to `marks`.
    pub fn peel(&self, marks: &mut Marks) -> &Self {
        match self.kind() {
            Kind::Marked(own, inner) => {
                marks.merge(own);
                inner.peel(marks)
            }
            Kind::Leaf(value) => {
                marks.unknown |= value.is_unknown();
                self
            }
            Kind::List(_) | Kind::Object(_) => self,
        }
    }

    /// Removes the marks at every depth, and adds them to `marks`. Parts without marks stay shared.
    pub fn flatten(&self, marks: &mut Marks) -> Self {
        marks.unknown |= self.contents().unknown;
        let value = self.peel(marks);
        match value.kind() {
            Kind::List(items) if value.contents().marks => {
                Self::new(Kind::List(items.iter().map(|item| item.flatten(marks)).collect()))
            }
            Kind::Object(fields) if value.contents().marks => {
                Self::new(Kind::Object(fields.iter().map(|(key, field)| (key.clone(), field.flatten(marks))).collect()))
            }
            _ => value.clone(),
        }
    }

    pub fn to_value(&self) -> Value {
        match self.kind() {
            Kind::Leaf(value) => value.clone(),
            Kind::List(items) => items.iter().map(Self::to_value).collect(),
            Kind::Object(fields) => fields.iter().map(|(key, field)| (key, field.to_value())).collect(),
            Kind::Marked(marks, inner) => marks.clone().apply(inner.to_value()),
        }
    }

    /// Names the kind of the value, without its content.
    pub fn describe(&self) -> &'static str {
        match self.kind() {
            Kind::Leaf(value) => describe(value),
            Kind::List(_) => "a list",
            Kind::Object(_) => "an object",
            Kind::Marked(_, inner) => inner.describe(),
        }
    }

    pub fn expected(&self, expected: &str, span: Span) -> Diagnostic {
        error(span, format!("expected {expected}, found {}", self.describe()))
    }
}

impl From<&Value> for Shared {
    fn from(value: &Value) -> Self {
        let mut marks = Marks::default();
        let kind = match marks.peel(value) {
            Value::Array(items) => Kind::List(items.iter().map(Self::from).collect()),
            object @ Value::Object(fields) if !is_byte_string(object) => {
                Kind::Object(fields.iter().map(|(key, field)| (key.clone(), field.into())).collect())
            }
            leaf => Kind::Leaf(leaf.clone()),
        };
        Self::new(kind).marked(marks)
    }
}

impl From<Value> for Shared {
    fn from(value: Value) -> Self {
        if matches!(value, Value::String(_)) { Self::new(Kind::Leaf(value)) } else { Self::from(&value) }
    }
}
