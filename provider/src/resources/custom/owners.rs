//! Tracks the resource that the program currently has under each URN.
//!
//! A replacement may get the physical id of the resource that it replaces. The engine deletes the old one afterwards,
//! in a later run if this one fails, and Delete receives only the old state. But before any deletion, the engine passes
//! the current state to Diff, or obtains it from Create. So this memory is rebuilt from the state in every run.

use std::collections::HashMap;
use std::sync::{Mutex, MutexGuard, PoisonError};

use value::Urn;

use super::state::State;

/// The current resources, by URN. Unrelated custom resources often share a constant physical id.
#[derive(Default)]
pub(crate) struct Owners(Mutex<HashMap<String, Owner>>);

#[derive(Default)]
struct Owner {
    /// Whether the next Diff is for the program's resource. A refresh also compares resources that await deletion, but
    /// calls no Check first.
    is_checked: bool,
    physical_id: Option<String>,
    create_request: Option<String>,
}

impl Owners {
    pub(super) fn checked(&self, urn: &Urn) {
        self.lock().entry(urn.as_str().to_owned()).or_default().is_checked = true;
    }

    pub(super) fn compared(&self, urn: &Urn, state: &State) {
        let is_checked = self.lock().get(urn.as_str()).is_some_and(|owner| owner.is_checked);
        if is_checked {
            self.set(urn, state);
        }
    }

    pub(super) fn set(&self, urn: &Urn, state: &State) {
        let owner = Owner {
            is_checked: false,
            physical_id: Some(state.physical_id().to_owned()),
            create_request: state.create_request().map(str::to_owned),
        };
        self.lock().insert(urn.as_str().to_owned(), owner);
    }

    /// Whether a physical id in `state` now belongs to a resource from another Create event.
    pub(super) fn is_taken_over(&self, urn: &Urn, state: &State, physical_id: &str) -> bool {
        self.lock().get(urn.as_str()).is_some_and(|owner| {
            owner.physical_id.as_deref() == Some(physical_id)
                && owner.create_request.as_deref() != state.create_request()
        })
    }

    fn lock(&self) -> MutexGuard<'_, HashMap<String, Owner>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
