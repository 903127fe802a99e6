//! A user who reads an error and does the first thing in it that fits their situation and that they have not tried yet.

use std::collections::BTreeSet;

use super::history::Flavor;
use super::kind::Kind;
use super::program::{Program, Setting, slot_of};
use super::pulumi::Output;
use super::snapshot::{Entry, Snapshot};

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Advice {
    Alias,
    HolderFirst,
    Refresh,
    DeleteFirst,
    Import,
    AnotherName,
    RestoreRegion,
    Replace,
    EmptyBucket,
    Rerun,
}

const RESTORE_REGION: &str = "set the provider's region to ";

/// The words by which each advice is recognized.
const WORDS: [(&str, Advice); 11] = [
    ("`aliases`", Advice::Alias),
    ("a `--target` for it", Advice::HolderFirst),
    ("add `--refresh`", Advice::Refresh),
    ("run `pulumi refresh`", Advice::Refresh),
    ("option `deleteBeforeReplace`", Advice::DeleteFirst),
    ("`import: ", Advice::Import),
    ("`pulumi import ", Advice::Import),
    ("choose another name", Advice::AnotherName),
    (RESTORE_REGION, Advice::RestoreRegion),
    ("`pulumi up --replace ", Advice::Replace),
    ("run the command again", Advice::Rerun),
];

pub(super) struct User {
    /// Whether a new name is acceptable. In a revert it is not.
    may_rename: bool,
    /// Each advice that the user has followed, with its slot.
    pub(super) followed: BTreeSet<(usize, Advice)>,
}

/// What the user knows about a failed run.
pub(super) struct Failure<'a> {
    pub(super) plan: &'a Output,
    pub(super) run: &'a Output,
    pub(super) snapshot: &'a Snapshot,
}

impl User {
    pub(super) fn new(may_rename: bool) -> Self {
        Self { may_rename, followed: BTreeSet::new() }
    }

    pub(super) fn has_followed(&self, advice: Advice) -> bool {
        self.followed.iter().any(|(_, followed)| *followed == advice)
    }

    /// Edits the program or the command. Returns false if the errors have no advice left that fits.
    pub(super) fn follow(&mut self, failure: &Failure<'_>, program: &mut Program, flags: &mut Vec<Flavor>) -> bool {
        let declared = program.clone();
        let mut has_acted = false;
        for (urn, message) in &failure.run.errors {
            // The engine rejects `--replace` for a resource that its refresh has dropped.
            if message.contains("could not be found in the stack") {
                has_acted |= flags.extract_if(.., |flag| flag.is_replace()).count() > 0;
            }
            let Some(slot) = slot_of(urn) else { continue };
            if message.contains("is not empty") {
                has_acted |= self.followed.insert((slot, Advice::EmptyBucket));
                continue;
            }
            let Some(node) = program.nodes.get_mut(&slot) else { continue };
            // The engine's own errors about an import.
            if message.contains("does not exist") {
                has_acted |= node.import.take().is_some();
            }
            // The import itself may have succeeded, and then the declaration is gone already.
            if message.contains("remove the `import` declaration") {
                node.import = None;
                has_acted = true;
            }
            let error = Error { failure, declared: &declared, slot, message };
            has_acted |= self.follow_advice(&error, program, flags).is_some();
        }
        has_acted
    }

    fn follow_advice(&mut self, error: &Error<'_>, program: &mut Program, flags: &mut Vec<Flavor>) -> Option<()> {
        let Error { failure, declared, slot, message } = *error;
        let state = &failure.snapshot.state;
        let node = program.nodes.get_mut(&slot)?;
        let in_slot = || state.iter().filter(|entry| entry.slot() == Some(slot));
        let current = in_slot().find(|entry| entry.kind == node.kind && !entry.is_replaced);
        let former_label = current.and_then(|entry| entry.urn.rsplit("::").next()).filter(|label| *label != node.label);
        let is_replacement = failure.plan.has_step(slot, &["replace"]);
        let was_left = node.has(Setting::RetainOnDelete)
            || node.has(Setting::DeletedWith)
            || in_slot().any(|entry| entry.is_retained || entry.is_replaced);
        // AWS does not report the id of the security group that has a name, so the user looks it up.
        let group = failure.snapshot.namesake(node, declared).filter(|_| node.kind == Kind::Group);
        let group = group.map(|group| &group.identity.id);
        // Each advice to import has the condition that the stack does not manage the resource.
        let holder = state.iter().find(|entry| {
            let is_other = entry.kind == node.kind && !entry.is_replaced && entry.slot() != Some(slot);
            is_other && (message.contains(&format!("identifier '{}'", entry.id)) || group == Some(&entry.id))
        });
        let leaving = holder.filter(|entry| gives_up_name(entry, declared));
        // Only the user can see that a failed move has left the original in the provider's region.
        let mut originals =
            in_slot().filter(|entry| entry.is_replaced).filter_map(|entry| failure.snapshot.resource(entry));
        let undoes_move = originals.any(|original| !original.identity.is_outside(declared.region_of(node)));
        let fits = |(at, advice): &(usize, Advice)| match advice {
            Advice::Alias => former_label.is_some() && node.alias.as_deref() != former_label,
            Advice::HolderFirst => leaving.is_some(),
            Advice::Refresh => is_replacement || message.contains("run `pulumi refresh`"),
            Advice::DeleteFirst => is_replacement,
            Advice::Import if holder.is_some() => false,
            Advice::Import => !message[..*at].ends_with("has left it, set ") || (was_left && is_replacement),
            Advice::AnotherName => self.may_rename,
            Advice::RestoreRegion => !undoes_move,
            Advice::Replace | Advice::EmptyBucket | Advice::Rerun => true,
        };
        let mut found =
            Vec::from_iter(WORDS.iter().filter_map(|(words, advice)| Some((message.find(words)?, *advice))));
        found.sort_unstable();
        let (at, advice) = found.into_iter().filter(fits).find(|(_, advice)| self.followed.insert((slot, *advice)))?;
        match advice {
            Advice::Alias => node.alias = former_label.map(str::to_owned),
            Advice::HolderFirst => flags.extend(leaving.into_iter().flat_map(|it| targets(it, state))),
            Advice::Refresh => flags.push(Flavor::Refresh),
            Advice::DeleteFirst => {
                node.settings.insert(Setting::DeleteBeforeReplace);
                flags.extend(message.contains("force the replacement").then_some(Flavor::Replace(slot)));
            }
            // A retained resource can have the name that an earlier retry chose, so this advice can be repeated.
            Advice::AnotherName => {
                let first = 10 + u8::try_from(slot).unwrap_or_default();
                node.name = first.max(node.name.saturating_add(5));
                node.import = None;
                self.followed.remove(&(slot, advice));
            }
            Advice::Import => {
                let command = message[at + 1..].split('`').next().unwrap_or_default();
                let advised = command.rsplit(' ').next().map(|id| id.trim_matches('\'').to_owned());
                node.import = group.cloned().or(advised);
                flags.retain(|flag| *flag != Flavor::Replace(slot));
            }
            Advice::RestoreRegion => {
                let region = message[at + RESTORE_REGION.len()..].split([',', ';']).next().unwrap_or_default();
                program.advised_regions.insert(node.has(Setting::SecondProvider), region.to_owned());
            }
            Advice::Replace => flags.push(Flavor::Replace(slot)),
            Advice::EmptyBucket | Advice::Rerun => {}
        }
        Some(())
    }
}

/// One error of a failed run.
struct Error<'a> {
    failure: &'a Failure<'a>,
    /// The program before the user edits it.
    declared: &'a Program,
    slot: usize,
    message: &'a str,
}

/// Whether the program removes the entry's resource or names it otherwise. A resource keeps a name that is only omitted.
fn gives_up_name(entry: &Entry, program: &Program) -> bool {
    let node = entry.slot().and_then(|slot| program.nodes.get(&slot));
    node.is_none_or(|node| node.urn() != entry.urn || node.name > 0)
}

/// The resource and its dependents, which the state lists after their dependencies.
fn targets(resource: &Entry, state: &[Entry]) -> Vec<Flavor> {
    let mut urns = vec![&resource.urn];
    for entry in state {
        if entry.dependencies.iter().any(|urn| urns.contains(&urn)) {
            urns.push(&entry.urn);
        }
    }
    urns.into_iter().filter_map(|urn| slot_of(urn)).map(Flavor::Target).collect()
}
