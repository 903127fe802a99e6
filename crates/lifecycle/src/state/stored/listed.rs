//! Finds out whether the items of a stored shared list are a program's.
//!
//! A refresh by the Go provider copies the items of separate resources into the stored inputs, where nothing tells them
//! from the program's. If a program then lacks an item, only the user knows whether it was dropped or never listed.
//!
//! A first program that lacks none causes no update, so the outputs cannot learn of it. But the engine stores the result
//! of Check, which therefore has a key of [`LISTED`] and the number of items, which a later copy would change.
//!
//! That key's value must be null, which the engine's comparison of inputs takes for absent. After a switch back, any other
//! value would make the Go provider update the resource, which removes the items of separate resources.

use std::collections::HashSet;

use value::{Map, Value};

use super::{Write, checkpoint};
use crate::model::ignore_changes::IgnoreChanges;
use crate::model::shared_lists::{self, Key, SharedList};
use crate::state::secrets::secret_if;
use crate::state::shared_lists::Ownership;
use crate::state_keys::{LISTED, SHARED, UNCLAIMED};

/// A stored item that the program lacks.
pub struct Item<'a> {
    pub list: &'static SharedList,
    /// It is secret if its list is.
    pub entry: &'a Value,
    pub index: usize,
    pub list_length: usize,
}

/// The stored lists of one resource, with the properties at the top level.
pub struct Lists<'a> {
    pub cfn_type: &'a str,
    pub outputs: &'a mut Map,
}

/// Marks the checked inputs of an existing resource.
pub fn mark(cfn_type: &str, inputs: &mut Map) {
    let count = count(cfn_type, inputs);
    inputs.extend((count > 0).then(|| (format!("{LISTED}{count}"), Value::Null)));
}

pub fn is_marked(inputs: &Map) -> bool {
    inputs.keys().any(|key| key.starts_with(LISTED))
}

/// Removes that mark, and returns its number.
pub fn unmark(inputs: &mut Map) -> Option<usize> {
    let key = inputs.keys().find(|key| key.starts_with(LISTED))?.clone();
    inputs.remove(&key);
    key.strip_prefix(LISTED)?.parse().ok()
}

fn count(cfn_type: &str, inputs: &Map) -> usize {
    shared_lists::of(cfn_type).filter_map(|list| list.entries(inputs)).map(<[_]>::len).sum()
}

/// The lists that have stored items of unknown origin. Those of an import [stay anyway](crate::state::adoption).
pub fn unverified(cfn_type: &str, outputs: &Map) -> Vec<&'static SharedList> {
    let Some(inputs) = checkpoint::inputs(outputs).filter(|_| !outputs.contains_key(UNCLAIMED)) else {
        return Vec::new();
    };
    let has_items = |list: &&SharedList| list.entries(inputs).is_some_and(|items| !items.is_empty());
    let mut lists = Vec::from_iter(shared_lists::of(cfn_type).filter(has_items));
    if !lists.is_empty() {
        let ownership = ownership(outputs);
        lists.retain(|list| !ownership.is_verified(list));
    }
    lists
}

fn ownership(outputs: &Map) -> Ownership {
    outputs.get(SHARED).map(Ownership::parse).unwrap_or_default()
}

impl Lists<'_> {
    /// Verifies the lists whose items the engine's inputs all have, if those have the mark `listed`.
    pub fn verify_by(&mut self, engine_inputs: &Map, listed: usize) {
        let lists = unverified(self.cfn_type, self.outputs);
        let stored = checkpoint::inputs_or_all(self.outputs);
        if lists.is_empty() || count(self.cfn_type, engine_inputs) != listed {
            return;
        }

        let mut ownership = ownership(self.outputs);
        for list in lists {
            let [own, all] = [engine_inputs, stored].map(|inputs| list.keys(list.entries(inputs).unwrap_or_default()));
            let own: HashSet<_> = own.iter().map(Key::id).collect();
            if !ownership.was_ignored(list) && all.iter().all(|key| own.contains(key.id())) {
                ownership.verify(list);
            }
        }
        self.store(ownership);
    }

    /// Asks `stays` about each unverified item that `news` lacks, and takes those that stay out of the checkpoint. A list
    /// whose items all have an answer is verified. Returns whether an update must store the result.
    pub fn settle(
        &mut self,
        news: &Map,
        ignore_changes: &IgnoreChanges,
        mut stays: impl FnMut(Item<'_>) -> Option<bool>,
    ) -> bool {
        let lists = unverified(self.cfn_type, self.outputs);
        if lists.is_empty() {
            return false;
        }

        let (mut ownership, mut is_changed) = (ownership(self.outputs), false);
        let mut inputs = checkpoint::inputs_or_all(self.outputs).clone();
        for list in lists {
            let is_ignored = ignore_changes.overlaps_property(&list.name().replace('.', "/"));
            if is_ignored {
                is_changed |= !ownership.was_ignored(list);
                ownership.note_ignored(list);
            }
            // The deployment has the values, and asks before it writes.
            let items = list.entries(&inputs).unwrap_or_default();
            if list.entries(news).is_none_or(|items| items.iter().any(Value::contains_unknown)) {
                continue;
            }

            let removed = ownership.removed(list, Write { old: &inputs, new: news, live: self.outputs });
            let answers = Vec::from_iter(removed.iter().map(|&index| {
                let entry = secret_if(list.is_secret(&inputs), items[index].clone());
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
            list.put(&mut inputs, &names, own);
            if !is_ignored {
                ownership.verify(list);
            }
            is_changed = true;
        }

        if is_changed {
            inputs.retain(|_, input| !input.unsecret().is_null());
            checkpoint::put(self.outputs, inputs);
            self.store(ownership);
        }
        is_changed
    }

    fn store(&mut self, ownership: Ownership) {
        self.outputs.extend(ownership.serialize().map(|notes| (SHARED.to_owned(), notes)));
    }
}
