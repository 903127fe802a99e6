//! The mark `__unsent`: a failed update may have changed values that no read shows.
//!
//! The mark lasts as long as the program ignores those values. Diff must then know which they are, and only a read shows
//! which inputs are masked. So their paths stay in `__pending.sent` together with the mark.

use value::{Map, PropertyPath};

use super::{Creation, StoredState};
use crate::state::masks;
use crate::state::outline::Outline;

impl StoredState {
    /// Whether the mark is set, the create is complete, and no request may be running.
    pub(crate) fn awaits_restore(&self) -> bool {
        self.unsent.is_some() && self.creation() == Creation::Complete && self.open_request().is_none()
    }

    /// The paths that a failed update has left in doubt, or `None` if that is true of every input.
    pub(crate) fn pending_paths(&self) -> Option<Vec<PropertyPath>> {
        match &self.pending.sent {
            Some(sent) => Some(sent.paths()).filter(|paths| !paths.is_empty()),
            None => Some(Vec::new()),
        }
    }

    /// The updatable inputs that an unaltered read masks.
    pub(crate) fn masked_inputs(&self, read: &Map) -> Option<Outline> {
        let masked = masks::hidden(self.inputs.as_ref()?, read, self.object());
        (!masked.is_empty()).then(|| Outline::of(&masked, self.object()))
    }

    /// Whether a failed write may have changed a value of this top-level input that no read shows.
    pub(crate) fn is_in_doubt(&self, name: &str) -> bool {
        self.creation() != Creation::Complete
            || self.unsent.as_ref().is_some_and(|names| names.is_empty() || names.contains(name))
    }

    pub(crate) fn without_unsent(&self) -> Self {
        Self { unsent: None, ..self.clone() }
    }

    /// Keeps the mark of the `earlier` state after an update that wrote nothing.
    pub(crate) fn with_unsent(mut self, earlier: &Self, read: &Map) -> Self {
        self.pending.sent = self.masked_inputs(read);
        Self { unsent: earlier.unsent.clone(), ..self }
    }
}
