//! What stored outputs show about the provider that stored them, without a secret being read.

use value::{Map, Value};

use crate::state_keys::{ACCOUNT, CREATED, PENDING, PREVIOUS, REGION, SHARED, SPENT, STACK, WRITTEN};

/// Whether this provider stored the outputs, even if only in a refresh. Some outputs have no sign of it.
pub fn is_stored_by_this_provider(stored: &Map) -> bool {
    [ACCOUNT, PENDING, REGION, SHARED, STACK].iter().any(|key| stored.contains_key(*key))
}

/// Whether this provider has created, updated or imported the resource. Some outputs have no sign of it.
pub fn is_written_by_this_provider(stored: &Map) -> bool {
    [CREATED, WRITTEN].iter().any(|key| stored.contains_key(*key))
}

/// Whether the outputs have the state of any resource that they replaced.
pub fn has_predecessors(stored: &Map) -> bool {
    stored.contains_key(PREVIOUS)
}

/// Whether the consent with this digest of inputs was meant for an earlier record.
pub fn has_spent(stored: &Map, digest: &str) -> bool {
    stored.get(SPENT).and_then(Value::as_array).is_some_and(|spent| spent.iter().any(|it| it.as_str() == Some(digest)))
}

/// The recorded region, which may be a secret.
pub fn region(stored: &Map) -> Option<&Value> {
    stored.get(REGION)
}

/// The recorded account.
pub fn account(stored: &Map) -> Option<&Value> {
    stored.get(ACCOUNT)
}
