//! A row as a list of fields, from which a build script generates structs.

use std::collections::BTreeMap;

use crate::names::Text;
use crate::updates::{OneOrMore, Only};

/// A row of a section.
pub trait Row {
    /// The names and values of the fields, except for `source` and `evidence`. The type is `cfn_type`.
    fn fields(&self) -> Vec<(&'static str, Field<'_>)>;
}

/// The value of a field.
#[derive(Debug, Clone)]
pub enum Field<'t> {
    /// A boolean.
    Flag(bool),
    /// A required string.
    Text(&'t str),
    /// An optional string.
    Optional(Option<&'t str>),
    /// Optional strings, for each of which the row counts once.
    Alternatives(Vec<&'t str>),
    /// A list of strings.
    List(Vec<&'t str>),
    /// A map of strings.
    Map(Vec<(&'t str, &'t str)>),
    /// Kinds of changes.
    Only(&'t [Only]),
}

/// The types that the field of a [`Row`] can have.
pub(crate) trait AsField {
    fn as_field(&self) -> Field<'_>;
}

impl AsField for bool {
    fn as_field(&self) -> Field<'_> {
        Field::Flag(*self)
    }
}

impl<T: Text> AsField for T {
    fn as_field(&self) -> Field<'_> {
        Field::Text(self.borrow())
    }
}

impl<T: Text> AsField for Option<T> {
    fn as_field(&self) -> Field<'_> {
        Field::Optional(self.as_ref().map(T::borrow))
    }
}

impl AsField for Option<OneOrMore> {
    fn as_field(&self) -> Field<'_> {
        Field::Alternatives(self.iter().flat_map(OneOrMore::as_slice).map(|path| &**path).collect())
    }
}

impl<T: Text> AsField for Vec<T> {
    fn as_field(&self) -> Field<'_> {
        Field::List(self.iter().map(T::borrow).collect())
    }
}

impl<K: Text> AsField for BTreeMap<K, String> {
    fn as_field(&self) -> Field<'_> {
        Field::Map(self.iter().map(|(key, value)| (key.borrow(), value.as_str())).collect())
    }
}

impl AsField for Vec<Only> {
    fn as_field(&self) -> Field<'_> {
        Field::Only(self)
    }
}
