//! What exported outputs show while their secrets are still encrypted.

use std::time::Duration;

use value::{Map, Value};

use super::{StateEntry, keys};

pub struct Summary {
    pub state: StateEntry,
    /// It may be a secret.
    pub region: Option<Value>,
    pub account: Option<String>,
    /// See [`super::Placement::spent`].
    pub spent: Vec<String>,
    pub has_predecessors: bool,
    /// Whether this provider stored the outputs, even if only in a refresh. Some outputs have no sign of it.
    pub is_stored_by_this_provider: bool,
    /// Whether this provider has created, updated or imported the resource. Some outputs have no sign of it.
    pub is_written_by_this_provider: bool,
}

impl Summary {
    /// `stored` has an empty secret in place of each encrypted value.
    pub fn of(stored: Map) -> Self {
        let signs = [keys::ACCOUNT, keys::PENDING, keys::REGION, keys::OWNERSHIP, keys::STACK];
        let is_stored_by_this_provider = signs.iter().any(|key| stored.contains_key(*key));
        let (region, has_predecessors) = (stored.get(keys::REGION).cloned(), stored.contains_key(keys::PREDECESSORS));
        let (state, placement) = StateEntry::decode(stored, Duration::ZERO);
        Self {
            is_written_by_this_provider: state.created_at.is_some() || state.is_written,
            state,
            region,
            account: placement.account,
            spent: placement.spent,
            has_predecessors,
            is_stored_by_this_provider,
        }
    }
}
