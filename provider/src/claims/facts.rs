//! Facts about a whole run. Unlike claims, they reach each of its processes, whatever its credentials.

use std::collections::{HashMap, HashSet};

use aws::journal::shared::{Shared, digest};
use lifecycle::model::shared_lists::SharedList;
use serde::{Deserialize, Serialize};

use super::Key;

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(crate) enum Fact {
    /// The run deploys the program of this stack, as the CLI's command or a Check, probe, Create or Update shows.
    ///
    /// A destroy sends none of those calls, with one exception that only makes it ask for consent: under `--run-program
    /// --continue-on-error`, a skipped dependent can get an Update with `preview` set.
    Deploys(String),
    /// The program declares the URN with this digest.
    Declares(String),
    /// A provider of the program has the consent with this digest. An old entry may be deleted by another provider.
    Consents(String),
    /// A refresh has read the record or the item of a shared list with this digest, so the state has it.
    Refreshed(String),
    /// The program's shared list with this digest has the items with these.
    Lists(String, Vec<String>),
    /// The run is a preview in which a replacement depends on unknown values.
    Speculates,
}

impl Fact {
    pub(crate) fn declares(urn: &str) -> Self {
        Self::Declares(digest(&[urn]))
    }

    pub(crate) fn lists<'a>(list: &Key, items: impl Iterator<Item = &'a str>) -> Self {
        Self::Lists(list.0.clone(), items.map(|item| digest(&[item])).collect())
    }

    /// A separate resource has the item with this key in a list of the resource `owner`.
    pub(crate) fn refreshed_item(list: &SharedList, owner: &str, item: &str) -> Self {
        Self::Refreshed(digest(&[list.cfn_type, list.path, &owner.to_lowercase(), item]))
    }

    /// `created_at` distinguishes the records that have had one identifier.
    pub(crate) fn refreshed(key: &Key, account: Option<&str>, created_at: Option<f64>) -> Self {
        Self::Refreshed(digest(&[&key.0, account.unwrap_or_default(), &created_at.unwrap_or_default().to_string()]))
    }
}

#[derive(Debug, Default)]
pub(super) struct Facts {
    known: HashSet<Fact>,
    stack: Option<String>,
    lists: HashMap<String, Vec<String>>,
    pub(super) shared: Option<Shared>,
}

impl Facts {
    /// Returns whether the fact is new to this process.
    pub(super) fn announce(&mut self, fact: Fact) -> bool {
        if self.known.contains(&fact) {
            return false;
        }
        if let Some(shared) = &mut self.shared {
            shared.publish(&fact);
        }
        self.add(fact);
        true
    }

    pub(super) fn holds(&mut self, fact: &Fact) -> bool {
        if !self.known.contains(fact) {
            self.receive();
        }
        self.known.contains(fact)
    }

    pub(super) fn deployed_stack(&mut self) -> Option<String> {
        if self.stack.is_none() {
            self.receive();
        }
        self.stack.clone()
    }

    pub(super) fn lists(&mut self, list: &Key, item: &str) -> bool {
        if !self.lists.contains_key(&list.0) {
            self.receive();
        }
        self.lists.get(&list.0).is_some_and(|items| items.contains(&digest(&[item])))
    }

    fn receive(&mut self) {
        for fact in self.shared.as_mut().map(Shared::receive).unwrap_or_default() {
            self.add(fact);
        }
    }

    fn add(&mut self, fact: Fact) {
        if let Fact::Deploys(stack) = &fact {
            self.stack.get_or_insert_with(|| stack.clone());
        }
        match fact {
            Fact::Lists(list, items) => _ = self.lists.insert(list, items),
            other => _ = self.known.insert(other),
        }
    }
}
