//! Immutable values that share their parts, so that memory does not grow with a value's size times its uses.
//!
//! Expressions produce these. A [`Value`] is a copy, made where one is needed, as for a request or a function.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use value::Value;

use super::budget;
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
    note: Option<Box<Note>>,
}

enum Note {
    OtherReading(OtherReading),
    /// On an unknown list or object, its first items or some of its fields.
    KnownPart(Shared),
    /// On null that no one wrote: a field or an output that does not exist, or a resource whose condition is false.
    Missing,
}

impl Node {
    /// Estimates the memory, without that of the parts.
    fn bytes(&self) -> usize {
        size_of::<Self>()
            + match &self.kind {
                Kind::Leaf(_) => self.size.copied_bytes(),
                Kind::List(items) => size_of_val(items.as_slice()),
                Kind::Object(fields) => fields.keys().map(|key| 2 * size_of::<String>() + key.len()).sum(),
                Kind::Marked(marks, _) => size_of::<Marks>() + marks.resources().map(String::len).sum::<usize>(),
            }
    }
}

impl Drop for Node {
    fn drop(&mut self) {
        budget::release(self.bytes());
    }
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
    pub secret: bool,
    pub typed: bool,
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
        let mut contents = Contents::default();
        if let Kind::Marked(marks, _) = &kind {
            contents = Contents { marks: true, secret: marks.secret, typed: marks.typed, ..contents };
        }

        let mut include = |part: &Self, key_bytes: usize| {
            size.include(part.size(), key_bytes);
            contents.unknown |= part.contents().unknown;
            contents.marks |= part.contents().marks;
            contents.secret |= part.contents().secret;
            contents.typed |= part.contents().typed;
            contents.other_readings |= part.contents().other_readings;
        };

        match &kind {
            Kind::Leaf(value) => {
                let contents = Contents { unknown: value.is_unknown(), ..contents };
                return Self::of_node(Node { size: Size::of_leaf(value), contents, kind, note: None });
            }
            Kind::List(items) => items.iter().for_each(|item| include(item, 0)),
            Kind::Object(fields) => fields.iter().for_each(|(key, field)| include(field, key.len())),
            Kind::Marked(_, inner) => include(inner, 0),
        }
        Self::of_node(Node { kind, size: size.enclosed(), contents, note: None })
    }

    fn of_node(node: Node) -> Self {
        budget::allocate(node.bytes());
        Self(Rc::new(node))
    }

    pub fn unknown() -> Self {
        Self::new(Kind::Leaf(UNKNOWN))
    }

    /// Returns an unknown list or object, from which the items of `known` can already be taken.
    pub fn partly_known(known: Kind) -> Self {
        Self::unknown().with_note(Note::KnownPart(Self::new(known)))
    }

    pub fn missing() -> Self {
        Self::from(Value::Null).with_note(Note::Missing)
    }

    pub fn with_other_reading(&self, other: OtherReading) -> Self {
        let mut marks = Marks::default();
        self.peel(&mut marks).with_note(Note::OtherReading(other)).marked(marks)
    }

    fn with_note(&self, note: Note) -> Self {
        let Node { kind, size, contents, .. } = &*self.0;
        let other_readings = contents.other_readings || matches!(note, Note::OtherReading(_));
        let secret = contents.secret || matches!(&note, Note::KnownPart(known) if known.contents().secret);
        let contents = Contents { other_readings, secret, ..*contents };
        Self::of_node(Node { kind: kind.clone(), size: *size, contents, note: Some(Box::new(note)) })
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
        if let Note::OtherReading(other) = self.0.note.as_deref()? { Some(other) } else { None }
    }

    pub fn known_part(&self) -> Option<&Self> {
        if let Note::KnownPart(known) = self.0.note.as_deref()? { Some(known) } else { None }
    }

    pub fn is_null(&self) -> bool {
        self.unmarked().leaf().is_some_and(Value::is_null)
    }

    pub fn is_unknown(&self) -> bool {
        self.unmarked().leaf().is_some_and(Value::is_unknown)
    }

    pub fn is_missing(&self) -> bool {
        matches!(self.unmarked().0.note.as_deref(), Some(Note::Missing))
    }

    pub fn is_same(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }

    /// Returns the value inside the outer marks, for a decision that no result depends on.
    pub fn unmarked(&self) -> &Self {
        budget::spend(1, 0);
        if let Kind::Marked(_, inner) = self.kind() { inner } else { self }
    }

    pub fn leaf(&self) -> Option<&Value> {
        if let Kind::Leaf(value) = self.kind() { Some(value) } else { None }
    }

    /// Adds marks. The result is unknown if an unknown was read.
    pub fn marked(&self, mut marks: Marks) -> Self {
        let has_read_unknown = marks.unknown;
        let inner = self.peel(&mut marks);
        let is_replaced = std::mem::take(&mut marks.unknown) && (has_read_unknown || inner.known_part().is_none());
        let inner = if is_replaced { Self::unknown() } else { inner.clone() };
        let has_resources = marks.resources().next().is_some();
        marks.typed |= has_resources;
        if marks.secret || marks.typed { Self::new(Kind::Marked(Box::new(marks), inner)) } else { inner }
    }

    /// Returns the field of an object whose key derives from `key`.
    pub fn with_key(&self, key: BTreeSet<String>) -> Self {
        if key.is_empty() { self.clone() } else { self.marked(Marks { key, ..Marks::default() }) }
    }

    /// Takes a field out of its object. Returns what its key derives from, and the value, which those only precede.
    pub fn without_key(&self) -> (BTreeSet<String>, Self) {
        let Kind::Marked(marks, inner) = self.kind() else { return (BTreeSet::new(), self.clone()) };
        if marks.key.is_empty() {
            return (BTreeSet::new(), self.clone());
        }
        let mut own = marks.clone();
        own.ordering.append(&mut own.key);
        (marks.key.clone(), Self::new(Kind::Marked(own, inner.clone())))
    }

    /// Removes secrecy at every depth, and keeps the other marks.
    pub fn revealed(&self) -> Self {
        match self.kind() {
            _ if !self.contents().secret => self.clone(),
            Kind::Marked(marks, inner) => inner.revealed().marked(Marks { secret: false, ..(**marks).clone() }),
            Kind::List(items) => Self::new(Kind::List(items.iter().map(Self::revealed).collect())),
            Kind::Object(fields) => {
                Self::new(Kind::Object(fields.iter().map(|(key, field)| (key.clone(), field.revealed())).collect()))
            }
            Kind::Leaf(_) => self
                .known_part()
                .map_or_else(Self::unknown, |known| Self::partly_known(known.revealed().kind().clone())),
        }
    }

    /// Removes the outer marks, and adds them to `marks`.
    pub fn peel(&self, marks: &mut Marks) -> &Self {
        budget::spend(1, 0);
        match self.kind() {
            Kind::Marked(own, inner) => {
                budget::spend(own.dependencies.len() + own.ordering.len(), 0);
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
        budget::spend(0, self.0.bytes());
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
