//! Finds out whether the items of a stored shared list are a program's.
//!
//! A refresh by the Go provider copies the items of separate resources into the stored inputs, where nothing tells them
//! from the program's. If a program then lacks an item, only the user knows whether it was dropped or never listed.
//!
//! A first program that lacks none causes no update, so only a [mark in the inputs](crate::state::entry::InputMarks::listed)
//! shows that it has run.

use std::collections::HashSet;

use value::{Map, Value};

use super::{Source, StateEntry, Write};
use crate::model::ignore_changes::IgnoreChanges;
use crate::model::shared_lists::{self, Key, SharedList};
use crate::state::secrets::secret_if;

/// A stored item that the program lacks.
pub struct Item<'a> {
    pub list: &'static SharedList,
    /// It is secret if its list is.
    pub entry: &'a Value,
    pub index: usize,
    pub list_length: usize,
}

/// The number of items that `inputs` has in shared lists, if it has any.
pub fn count(cfn_type: &str, inputs: &Map) -> Option<usize> {
    let count = shared_lists::of(cfn_type).filter_map(|list| list.entries(inputs)).map(<[_]>::len).sum();
    (count > 0).then_some(count)
}

/// The entry must have its properties at the top level.
impl StateEntry {
    /// The lists that have stored items of unknown origin. Those of an import [stay anyway](crate::state::adoption).
    pub fn unverified_lists(&self, cfn_type: &str) -> Vec<&'static SharedList> {
        let Some(inputs) = self.inputs.as_ref().filter(|_| self.source != Source::Import) else { return Vec::new() };
        let has_items = |list: &&SharedList| list.entries(inputs).is_some_and(|items| !items.is_empty());
        shared_lists::of(cfn_type).filter(has_items).filter(|list| !self.ownership.is_verified(list)).collect()
    }

    /// Verifies the lists whose items the engine's inputs all have, if those have the mark `listed`.
    pub fn verify_lists(&mut self, cfn_type: &str, engine_inputs: &Map, listed: usize) {
        for list in self.unverified_lists(cfn_type) {
            let keys = |inputs| list.keys(list.entries(inputs).unwrap_or_default());
            let (own, all) = (keys(engine_inputs), keys(self.inputs_or_outputs()));
            let own: HashSet<_> = own.iter().map(Key::id).collect();
            if count(cfn_type, engine_inputs) == Some(listed)
                && !self.ownership.was_ignored(list)
                && all.iter().all(|key| own.contains(key.id()))
            {
                self.ownership.verify(list);
            }
        }
    }

    /// Asks `stays` about each unverified item that `news` lacks, and takes those that stay out of the checkpoint. A list
    /// whose items all have an answer is verified. Returns whether an update must store the result.
    pub fn settle_lists(
        &mut self,
        cfn_type: &str,
        news: &Map,
        ignore_changes: &IgnoreChanges,
        mut stays: impl FnMut(Item<'_>) -> Option<bool>,
    ) -> bool {
        let lists = self.unverified_lists(cfn_type);
        let (Some(inputs), ownership) = (&mut self.inputs, &mut self.ownership) else { return false };
        let mut is_changed = false;
        for list in lists {
            let is_ignored = ignore_changes.overlaps_property(&list.name().replace('.', "/"));
            if is_ignored {
                is_changed |= !ownership.was_ignored(list);
                ownership.note_ignored(list);
            }
            // The deployment has the values, and asks before it writes.
            let items = list.entries(inputs).unwrap_or_default();
            if list.entries(news).is_none_or(|items| items.iter().any(Value::contains_unknown)) {
                continue;
            }

            let removed = ownership.removed(list, Write { old: inputs, new: news, live: &self.outputs });
            let answers = Vec::from_iter(removed.iter().map(|&index| {
                let entry = secret_if(list.is_secret(inputs), items[index].clone());
                stays(Item { list, entry: &entry, index, list_length: items.len() })
            }));
            if removed.is_empty() || answers.contains(&None) {
                continue;
            }

            let staying: HashSet<_> =
                removed.iter().zip(answers).filter(|(_, it)| *it == Some(true)).map(|(at, _)| at).collect();
            let own = Vec::from_iter(
                items.iter().enumerate().filter(|(at, _)| !staying.contains(at)).map(|(_, it)| it.clone()),
            );
            let own = if own.is_empty() && !list.is_set(news) { Value::Null } else { own.into() };
            let names = inputs.clone();
            list.put(inputs, &names, own);
            if !is_ignored {
                ownership.verify(list);
            }
            is_changed = true;
        }

        if is_changed {
            inputs.retain(|_, input| !input.unsecret().is_null());
        }
        is_changed
    }
}
