//! What the state's history shows about the entries that AWS adds to a program's lists and maps.

use value::Map;

use super::{Creation, Source, StoredState, Write};
use crate::model::writes;
use crate::state::immutable;
use crate::state::last_write::{LastWrite, Removal, Survivors};
use crate::state::origins::Origins;

impl StoredState {
    /// Records the attributes that AWS has introduced since the stored read, before `live` replaces that read. Returns
    /// `None` if the type has no attributes, or if a new key may be the effect of an unfinished write.
    pub(crate) fn with_new_attributes(&self, live: &Map) -> Option<Self> {
        let lists = writes::attribute_lists(self.resource_type.cfn_type());
        let is_sent = |name: &&str| self.pending.sent.as_ref().is_some_and(|sent| sent.has(name));
        if lists.is_empty() || self.creation() != Creation::Complete || lists.iter().any(is_sent) {
            return None;
        }

        let record = self.last_write(live).with_new_attributes(self.resource_type, self.inputs()?, &self.outputs, live);
        Some(Self { last_write: Some(record), ..self.clone() })
    }

    /// The entries that `write` removed from this state, and that the `updated` one still has.
    pub(crate) fn survivors(&self, write: Write<'_>, updated: &Self) -> Vec<Survivors> {
        LastWrite::default().survivors(&self.removal(write, &updated.outputs))
    }

    pub(super) fn removal<'a>(&'a self, write: Write<'a>, after: &'a Map) -> Removal<'a> {
        // Our own refresh stores a new attribute in the outputs but not in the inputs, so it must not count.
        let read = || self.last_write(&self.outputs).translate(self.resource_type, &self.outputs);
        let switched_read = self.is_from_go_provider().then(read);
        Removal { resource_type: self.resource_type, olds: write.old, news: write.new, after, switched_read }
    }

    /// Whether the state has no trace of a create, an import or a successful update by this provider.
    pub(crate) fn is_from_go_provider(&self) -> bool {
        let has_form = || self.last_write.as_ref().is_some_and(|record| record.has_extended_form(self.resource_type));
        !self.is_written
            && matches!(self.source, Source::Program | Source::Engine)
            && self.origins == Origins::Foreign
            && self.created_at.is_none()
            // A user pool never stores `is_written`.
            && (immutable::any_can_drift(self.resource_type.resource) || !has_form())
    }
}
