//! The schema of a type, or of an input, that is newer than the provider.
//!
//! It selects the type by which the rest of a request is decoded, so it is taken off the encoded fields, and added to
//! encoded ones. The caller passes the codec's function for that.

use value::Value;

use super::keys::SCHEMA;

/// The value in the format of the provider's registry.
#[derive(Clone, PartialEq)]
pub struct StoredSchema(pub Value);

impl StoredSchema {
    pub fn take<Fields>(fields: &mut Fields, remove: fn(&mut Fields, &str) -> Option<Value>) -> Option<Self> {
        remove(fields, SCHEMA).map(Self)
    }

    pub fn put<Encoded>(self, fields: &[u8], add: fn(&[u8], &str, Value) -> Encoded) -> Encoded {
        add(fields, SCHEMA, self.0)
    }

    /// The clause that tells the user where the damage is.
    pub fn damage(cause: &str) -> String {
        format!("the `{SCHEMA}` in its state is damaged ({cause})")
    }
}
