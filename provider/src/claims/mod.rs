//! Keeps a Delete from removing a resource that the state also lists under another entry.
//!
//! Two entries can have one identifier: a create handler overwrites (`Put…` APIs), a revert takes a replaced resource back, or
//! a program imports what an old entry still lists. The engine deletes the old entry at the end of this run or of a later
//! one, and Delete receives only that entry. But before any deletion, the engine obtains the current entry from Create or
//! passes it to Diff or Update. They claim the identifier, so the claims are rebuilt from the state in every run.
//!
//! | claim | made by | outranks |
//! |---|---|---|
//! | `Created` | the Create of a Cloud Control resource | every entry |
//! | `Current` | a Diff after a Check; any Update; the Create of an object or a custom resource | an entry with another [`Instance`] |
//! | `Listed` | any other Diff, as after a refresh | an entry with an earlier time or none |
//! | `Wanted` | a Diff after a Check, for an original that the program fits | nothing, but its Delete may be refused |
//!
//! A deployment never means to delete what it has just created. Other callers may, so for them a Diff must have carried the
//! identifier before the create, and the claim holds for one Delete.

mod facts;

use std::collections::{HashMap, HashSet};
use std::path::PathBuf;
use std::sync::{Mutex, MutexGuard, PoisonError};

use aws::journal::shared::{Caller, Shared, digest};
use lifecycle::model::existence;
use serde::{Deserialize, Serialize};

pub(crate) use facts::Fact;
use facts::Facts;

/// A digest that stands for one resource.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(crate) struct Key(String);

/// Distinguishes the entries that have one identifier.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub(crate) enum Instance {
    /// The time of the create or import, if the state has it.
    Time(Option<f64>),
    /// The instance of an object, or the request of a custom resource's Create event.
    Token(Option<String>),
}

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub(crate) enum Claim {
    Created,
    Current(Instance),
    Listed(f64),
    /// A process that does not know a kind of claim skips its line.
    Wanted,
}

/// The claims on one identifier.
#[derive(Debug, Default)]
struct Holders {
    is_created: bool,
    current: Option<Instance>,
    latest: Option<f64>,
    is_wanted: bool,
}

/// The claims of one run.
#[derive(Debug, Default)]
pub(crate) struct Claims {
    /// The first choice of a folder in which the provider processes of a run exchange their claims.
    folder: Option<PathBuf>,
    run: Mutex<Register>,
}

#[derive(Debug, Default)]
struct Register {
    is_deployment: bool,
    is_engine: bool,
    id: Option<String>,
    facts: Facts,
    holders: HashMap<Key, Holders>,
    /// Outside a deployment, URN and identifier of the resources that a Diff carried.
    compared: HashSet<(String, String)>,
    shared: Option<Shared>,
}

impl Key {
    pub(crate) fn new(type_name: &str, region: &str, identifier: &str) -> Self {
        let region = if existence::is_global(type_name) { String::new() } else { region.to_lowercase() };
        Self(digest(&[type_name, &region, identifier]))
    }
}

impl Holders {
    fn add(&mut self, claim: Claim) {
        match claim {
            Claim::Created => self.is_created = true,
            Claim::Current(instance) => self.current = Some(instance),
            Claim::Listed(time) => self.latest = Some(self.latest.map_or(time, |latest| latest.max(time))),
            Claim::Wanted => self.is_wanted = true,
        }
    }

    fn outranking(&self, instance: &Instance) -> Option<Claim> {
        if self.is_created {
            return Some(Claim::Created);
        }
        match (&self.current, self.latest, instance) {
            (Some(current), ..) => (current != instance).then(|| Claim::Current(current.clone())),
            // `None` sorts first, so an entry without a time is outranked by any entry with one.
            (None, Some(latest), Instance::Time(time)) if Some(latest) > *time => Some(Claim::Listed(latest)),
            (None, ..) => None,
        }
    }
}

impl Register {
    fn receive(&mut self) {
        for (key, claim) in self.shared.iter_mut().flat_map(Shared::receive::<(Key, Claim)>) {
            self.holders.entry(key).or_default().add(claim);
        }
    }
}

impl Claims {
    pub(crate) fn new(journal: Option<&std::path::Path>) -> Self {
        Self { folder: journal.map(|journal| journal.join("runs")), run: Mutex::default() }
    }

    /// Starts a run. A deployment is recognized by the UUID that the engine assigns to the provider resource, and its
    /// processes by the engine's address. The id is empty in the preview of a new provider resource.
    pub(crate) fn begin_run(&self, provider_id: Option<&str>, engine: Option<&str>, caller: Caller) {
        let is_deployment = provider_id.is_some_and(|id| uuid::Uuid::parse_str(id).is_ok());
        let is_engine = is_deployment || provider_id == Some("");
        let id = engine.filter(|_| is_engine).map(|engine| digest(&[engine]));
        let share = |caller| Some(Shared::new(self.folder.clone(), engine.filter(|_| is_deployment)?, caller));
        let mut run = Register { is_deployment, is_engine, id, shared: share(caller), ..Register::default() };
        run.facts.shared = share(Caller::any());
        *self.run() = run;
    }

    /// Records the account that a lookup after Configure has found.
    pub(crate) fn set_account(&self, account: &str) {
        self.run().shared.iter_mut().for_each(|shared| shared.set_account(account));
    }

    /// Removes this process's files.
    pub(crate) fn end_run(&self) {
        let mut run = self.run();
        run.shared = None;
        run.facts.shared = None;
    }

    pub(crate) fn is_deployment(&self) -> bool {
        self.run().is_deployment
    }

    /// Like [`Self::is_deployment`], but also true in the preview of a new provider resource.
    pub(crate) fn is_engine(&self) -> bool {
        self.run().is_engine
    }

    /// What the processes of an engine's run have in common.
    pub(crate) fn run_id(&self) -> Option<String> {
        self.run().id.clone()
    }

    /// Passes a fact to the run's processes, and returns whether it is new to this one.
    pub(crate) fn announce(&self, fact: Fact) -> bool {
        self.run().facts.announce(fact)
    }

    pub(crate) fn holds(&self, fact: &Fact) -> bool {
        self.run().facts.holds(fact)
    }

    /// Whether a [`Fact::Lists`] has this item.
    pub(crate) fn lists(&self, list: &Key, item: &str) -> bool {
        self.run().facts.lists(list, item)
    }

    /// The stack of [`Fact::Deploys`]. It is `None` in a destroy.
    pub(crate) fn deployed_stack(&self) -> Option<String> {
        self.run().facts.deployed_stack()
    }

    /// The [`Fact::Refreshed`] of the run's processes, for one that is not configured yet.
    ///
    /// If a provider's settings change, the engine ends the process that did the refresh while it configures the new one.
    pub(crate) fn refreshed_so_far(journal: Option<&std::path::Path>, engine: &str) -> Vec<Fact> {
        let mut facts = Shared::new(Self::new(journal).folder, engine, Caller::any()).receive();
        facts.retain(|fact| matches!(fact, Fact::Refreshed(_)));
        facts
    }

    /// Returns whether the other processes of the run can see the claim.
    pub(crate) fn add(&self, key: Key, claim: Claim) -> bool {
        let mut run = self.run();
        let is_published = run.shared.as_mut().is_none_or(|shared| shared.publish(&(&key, &claim)));
        run.holders.entry(key).or_default().add(claim);
        is_published
    }

    pub(crate) fn can_publish(&self) -> bool {
        self.run().shared.as_mut().is_none_or(|shared| shared.file().is_some())
    }

    /// Records that a Diff carried this identifier, which a create may return again.
    pub(crate) fn expect_create(&self, urn: &str, identifier: &str) {
        let mut run = self.run();
        if !run.is_deployment {
            run.compared.insert((urn.to_owned(), identifier.to_owned()));
        }
    }

    /// Records that a create returned this identifier. `keys` has one for each of its spellings.
    pub(crate) fn created(&self, urn: &str, identifier: &str, keys: impl IntoIterator<Item = Key>) {
        if self.is_deployment() || self.forget(urn, identifier) {
            for key in keys {
                self.add(key, Claim::Created);
            }
        }
    }

    /// Undoes [`Self::expect_create`], as after a deletion. Returns whether a Diff had carried the identifier.
    pub(crate) fn forget(&self, urn: &str, identifier: &str) -> bool {
        self.run().compared.remove(&(urn.to_owned(), identifier.to_owned()))
    }

    /// The claim that keeps the entry with this instance from deleting the resource.
    pub(crate) fn outranking(&self, key: &Key, instance: &Instance) -> Option<Claim> {
        let run = &mut *self.run();
        run.receive();
        let holders = run.holders.get_mut(key)?;
        let claim = holders.outranking(instance);
        holders.is_created &= run.is_deployment;
        claim
    }

    /// Tells the other processes that the program may ask for this original again. This process has the plan for that.
    pub(crate) fn publish_wanted(&self, urn: &str, identifier: &str) {
        if let Some(shared) = &mut self.run().shared {
            shared.publish(&(Key(digest(&[urn, identifier])), Claim::Wanted));
        }
    }

    pub(crate) fn is_wanted_by_another_process(&self, urn: &str, identifier: &str) -> bool {
        let mut run = self.run();
        run.receive();
        run.holders.get(&Key(digest(&[urn, identifier]))).is_some_and(|holders| holders.is_wanted)
    }

    fn run(&self) -> MutexGuard<'_, Register> {
        self.run.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests panic on failure")]
    use super::*;

    const PROVIDER: Option<&str> = Some("6f1e1c1e-0000-4000-8000-000000000000");

    #[test]
    fn claim_outranks_other_entries_only() {
        let at = |time| Instance::Time(Some(time));
        for (claims, deleted, is_retained) in [
            (vec![Claim::Created], at(9.0), true),
            (vec![Claim::Current(at(2.0))], at(2.0), false),
            (vec![Claim::Current(at(2.0))], at(3.0), true),
            (vec![Claim::Current(Instance::Time(None))], Instance::Time(None), false),
            (vec![Claim::Listed(2.0)], Instance::Time(None), true),
            (vec![Claim::Listed(2.0), Claim::Listed(1.0)], at(2.0), false),
            (vec![Claim::Listed(3.0), Claim::Current(at(2.0))], at(2.0), false),
        ] {
            let mut holders = Holders::default();
            claims.iter().for_each(|claim| holders.add(claim.clone()));
            assert_eq!(holders.outranking(&deleted).is_some(), is_retained, "{claims:?} {deleted:?}");
        }
    }

    #[test]
    fn claims_need_no_journal() {
        let file = tempfile::NamedTempFile::new().unwrap();
        let engine = file.path().to_string_lossy();
        for journal in [None, Some(file.path())] {
            let [creator, deleter] = [(); 2].map(|()| {
                let claims = Claims::new(journal);
                claims.begin_run(PROVIDER, Some(&engine), Caller::new("", Some("1"), "profile"));
                claims
            });
            let key = Key::new("AWS::DynamoDB::Table", "eu-west-1", "orders");
            assert!(creator.can_publish() && creator.add(key.clone(), Claim::Created));
            assert_eq!(deleter.outranking(&key, &Instance::Time(None)), Some(Claim::Created));
        }
    }

    #[test]
    fn claims_reach_the_running_processes_of_one_engine_and_account() {
        let folder = tempfile::tempdir().unwrap();
        let process = |engine, account: &str| {
            let claims = Claims::new(Some(folder.path()));
            claims.begin_run(PROVIDER, Some(engine), Caller::new("", Some(account), "profile"));
            claims
        };
        let role = |region| Key::new("AWS::IAM::Role", region, "deploy");
        let creator = process("127.0.0.1:1", "1");
        creator.add(role("eu-west-1"), Claim::Created);
        let sees =
            |engine, account| process(engine, account).outranking(&role("us-east-1"), &Instance::Time(None)).is_some();
        assert_eq!(
            [sees("127.0.0.1:1", "1"), sees("127.0.0.1:2", "1"), sees("127.0.0.1:1", "2")],
            [true, false, false]
        );
        creator.publish_wanted("urn", "original");
        let deleter = process("127.0.0.1:1", "1");
        assert!(deleter.is_wanted_by_another_process("urn", "original"));
        assert!(!deleter.is_wanted_by_another_process("other", "original"));
        creator.end_run();
        assert!(!sees("127.0.0.1:1", "1"));
        assert_eq!(std::fs::read_dir(folder.path()).unwrap().count(), 0);
    }
}
