//! Finds the entries whose key `ignoreChanges` has made unreliable.
//!
//! If an ignored part of a key changes in AWS, the entry becomes a foreign one, so nothing supplies its live value. An update
//! would add the former entry again. After a refresh it is worse: the inputs lack the entry, and the engine copies the ignored
//! value from the next one. A rule for port 22 then gets the address of the rule for port 443.

use value::{Map, PropertyPath};

use super::{Compared, Ownership};
use crate::model::resource_type::ResourceType;
use crate::model::shared_lists::SharedList;
use crate::state::stored::Write;

impl Ownership {
    /// The lists to which sending the new inputs would add such an entry.
    pub(crate) fn with_unreliable_keys(
        &self,
        resource_type: ResourceType,
        write: Write<'_>,
        ignored: &[PropertyPath],
    ) -> Vec<&'static SharedList> {
        let lists = self.compare_all(resource_type, write.new, write.live).into_iter();
        lists.filter(|new| new.adds_unreliable_key(write.old, ignored)).map(|new| new.list).collect()
    }
}

impl Compared<'_> {
    fn adds_unreliable_key(&self, olds: &Map, ignored: &[PropertyPath]) -> bool {
        let Self { list, notes, pairing, .. } = self;
        let has_suspects = pairing.foreign().into_iter().any(|at| notes.suspects.contains(pairing.live[at].id()));

        // An entry that was deleted in AWS leaves no suspect, but the one that supplied the value has moved.
        let old_keys = list.keys(list.entries(olds).unwrap_or_default());
        let is_copied =
            |at: usize| old_keys.get(at).is_some_and(|old| *old != pairing.listed[at] && pairing.listed.contains(old));

        let mut added = (0..self.listed.len()).filter(|at| pairing.partners[*at].is_none());
        added.any(|at| ignored.iter().any(|path| list.is_key_selected(path, at)) && (has_suspects || is_copied(at)))
    }
}
