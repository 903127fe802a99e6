//! A user who reads an error and does the first thing in it that fits their situation and that they have not tried yet.

use std::collections::BTreeSet;

use super::history::Flavor;
use super::kind::Kind;
use super::program::{Program, Setting, slot_of};
use super::pulumi::Output;
use super::snapshot::{Entry, Snapshot};
use super::world::Identity;
use crate::scenarios::refusal::Refusal;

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
    RestoreDeclaration,
    DropReplaceWith,
}

/// Earlier releases print no `--stack` after it.
const REFRESH: &str = "run `pulumi refresh";
const UP_WITH_REFRESH: &str = "pulumi up --refresh";
/// A refusal that waits for the answer to another one.
const POSTPONED: &str = "Answer that first";
const RESTORE_REGION: &str = "set the provider's region to ";

/// The words by which each advice is recognized.
const WORDS: [(&str, Advice); 7] = [
    (UP_WITH_REFRESH, Advice::Refresh),
    (REFRESH, Advice::Refresh),
    ("`import: ", Advice::Import),
    ("choose another name", Advice::AnotherName),
    (RESTORE_REGION, Advice::RestoreRegion),
    ("pulumi up --replace ", Advice::Replace),
    ("run the command again", Advice::Rerun),
];

/// The errors whose remedy depends on who has the name, so that the user reads the manual's entry. Each has its pointer,
/// and the words and advice of the entry in the order in which the user tries them.
const ENTRIES: [(&str, &[(&str, Advice)]); 2] = [
    (
        "explain E146",
        &[
            ("Add its old URN to the resource option `aliases`", Advice::Alias),
            ("run `pulumi up` with a `--target URN` for it", Advice::HolderFirst),
            ("set `deleteBeforeReplace` and run `pulumi up --replace URN`", Advice::DeleteFirst),
            ("Set the resource option `import` for one run", Advice::Import),
            ("Choose another name", Advice::AnotherName),
        ],
    ),
    (
        "explain E214",
        &[
            ("list its old name in `aliases`", Advice::Alias),
            ("add `--refresh`", Advice::Refresh),
            ("import the object if it is yours", Advice::Import),
        ],
    ),
];

pub(super) struct User {
    /// Whether a new name is acceptable. In a revert it is not.
    may_rename: bool,
    /// Each advice that the user has followed, with its slot.
    pub(super) followed: BTreeSet<(usize, Advice)>,
    /// The resources for which the user has taken the step that keeps the data.
    pub(super) kept: Vec<Identity>,
}

/// A refusal, and the resource that it protects.
#[derive(Clone)]
pub(super) struct Refused {
    pub(super) refusal: Refusal,
    pub(super) message: String,
    pub(super) entry: Entry,
    pub(super) resource: Identity,
}

/// What the user knows about a failed run.
pub(super) struct Failure<'a> {
    pub(super) plan: &'a Output,
    pub(super) run: &'a Output,
    /// The refusals to which the user does not consent.
    pub(super) kept: &'a [Refused],
    pub(super) snapshot: &'a Snapshot,
}

impl User {
    pub(super) fn new(may_rename: bool) -> Self {
        Self { may_rename, followed: BTreeSet::new(), kept: Vec::new() }
    }

    pub(super) fn has_followed(&self, advice: Advice) -> bool {
        self.followed.iter().any(|(_, followed)| *followed == advice)
    }

    /// Edits the program or the command. Returns false if the errors have no advice left that fits.
    pub(super) fn follow(&mut self, failure: &Failure<'_>, program: &mut Program, flags: &mut Vec<Flavor>) -> bool {
        let declared = program.clone();
        let mut has_acted = false;
        for Refused { message, entry, resource, .. } in failure.kept {
            self.kept.push(resource.clone());
            let Some(slot) = entry.slot() else { continue };
            has_acted |=
                self.keep(&Error { failure, declared: &declared, slot, message }, entry, program, flags).is_some();
        }
        let is_refusal = |message: &str| Refusal::parse(message).is_some() || message.contains(POSTPONED);
        for (urn, message) in failure.run.errors.iter().filter(|(_, message)| !is_refusal(message)) {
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

    /// Takes the step that keeps a resource which the reverted program still would delete.
    fn keep(&mut self, error: &Error<'_>, entry: &Entry, program: &mut Program, flags: &mut Vec<Flavor>) -> Option<()> {
        let node = program.nodes.get_mut(&error.slot)?;
        let label = entry.urn.rsplit("::").next()?;
        if node.label != label && node.alias.as_deref() != Some(label) {
            (node.label, node.alias) = (label.to_owned(), None);
            self.followed.insert((error.slot, Advice::RestoreDeclaration)).then_some(())
        } else if !entry.is_replaced && flags.extract_if(.., |flag| *flag == Flavor::Replace(error.slot)).count() > 0 {
            Some(())
        } else if !entry.is_replaced && node.settings.remove(&Setting::ReplaceWith) {
            self.followed.insert((error.slot, Advice::DropReplaceWith)).then_some(())
        } else {
            self.follow_advice(error, program, flags)
        }
    }

    fn follow_advice(&mut self, error: &Error<'_>, program: &mut Program, flags: &mut Vec<Flavor>) -> Option<()> {
        let Error { failure, declared, slot, message } = *error;
        let state = &failure.snapshot.state;
        let node = program.nodes.get_mut(&slot)?;
        let in_slot = || state.iter().filter(|entry| entry.slot() == Some(slot));
        let current = in_slot().find(|entry| entry.kind == node.kind && !entry.is_replaced);
        let former_label = current.and_then(|entry| entry.urn.rsplit("::").next()).filter(|label| *label != node.label);
        let is_replacement = failure.plan.has_step(slot, &["replace"]);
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
        let fits = |advice: &Advice| match advice {
            Advice::Alias => former_label.is_some() && node.alias.as_deref() != former_label,
            Advice::HolderFirst => leaving.is_some(),
            Advice::Refresh => is_replacement || message.contains(REFRESH) || message.contains(UP_WITH_REFRESH),
            // A replacement that the error knows of has another name than the resource that it replaces.
            Advice::DeleteFirst => is_replacement && !message.contains("`import: "),
            Advice::Import => holder.is_none(),
            Advice::AnotherName => self.may_rename,
            Advice::RestoreRegion => !undoes_move,
            Advice::Replace | Advice::EmptyBucket | Advice::Rerun => true,
            Advice::RestoreDeclaration | Advice::DropReplaceWith => false,
        };
        let fitting = Vec::from_iter(offered(message).into_iter().filter(fits));
        let advice = fitting.into_iter().find(|advice| self.followed.insert((slot, *advice)))?;
        match advice {
            Advice::Alias => node.alias = former_label.map(str::to_owned),
            Advice::HolderFirst => flags.extend(leaving.into_iter().flat_map(|it| targets(it, state))),
            Advice::Refresh => flags.push(Flavor::Refresh),
            Advice::DeleteFirst => {
                node.settings.insert(Setting::DeleteBeforeReplace);
                flags.push(Flavor::Replace(slot));
            }
            // A retained resource can have the name that an earlier retry chose, so this advice can be repeated.
            Advice::AnotherName => {
                let first = 10 + u8::try_from(slot).unwrap_or_default();
                node.name = first.max(node.name.saturating_add(5));
                node.import = None;
                self.followed.remove(&(slot, advice));
            }
            Advice::Import => {
                let namesake = || Some(failure.snapshot.namesake(node, declared)?.identity.id.as_str());
                let id = group.map(String::as_str).or_else(|| advised_id(message)).or_else(namesake);
                let is_in_state = |id: &str| current.is_some_and(|entry| entry.id == id);
                node.import = id.map(|id| if is_in_state(id) { json_id(node.kind, id) } else { id.to_owned() });
                flags.retain(|flag| *flag != Flavor::Replace(slot));
            }
            Advice::RestoreRegion => {
                let region = message.split_once(RESTORE_REGION)?.1.split([',', '.']).next().unwrap_or_default();
                program.advised_regions.insert(node.has(Setting::SecondProvider), region.to_owned());
            }
            Advice::Replace => flags.push(Flavor::Replace(slot)),
            Advice::EmptyBucket | Advice::Rerun | Advice::RestoreDeclaration | Advice::DropReplaceWith => {}
        }
        Some(())
    }
}

/// The advice in an error, or in the entry that it points to.
fn offered(message: &str) -> Vec<Advice> {
    if let Some((_, rows)) = ENTRIES.iter().find(|(pointer, _)| message.contains(pointer)) {
        let first = message.contains(UP_WITH_REFRESH).then_some(Advice::Refresh);
        return first.into_iter().chain(rows.iter().map(|(_, advice)| *advice)).collect();
    }
    let mut found = Vec::from_iter(WORDS.iter().filter_map(|(words, advice)| Some((message.find(words)?, *advice))));
    found.extend(message.find("pulumi import ").map(|at| (at, Advice::Import)));
    found.sort_unstable();
    found.into_iter().map(|(_, advice)| advice).collect()
}

/// The id in the advice to import, or else the one that AWS has reported.
fn advised_id(message: &str) -> Option<&str> {
    let advised = message.split(['`', '\n']).map(str::trim).find_map(|part| match part.strip_prefix("import: ") {
        Some(id) => Some(id.trim_matches('\'')),
        // The id is the last quoted argument.
        None => part.strip_prefix("pulumi import ")?.rsplit('\'').nth(1),
    });
    advised.or_else(|| message.split_once(", identifier: ")?.1.split([',', '\n']).next())
}

/// The spelling that the manual advises for an id that the state has. An object has none.
fn json_id(kind: Kind, id: &str) -> String {
    let Some(resource) = generated::resource(&kind.token()) else { return id.to_owned() };
    let names = lifecycle::advice::id_format(resource);
    let parts = names.split('|').zip(id.split('|')).map(|(name, part)| (name.to_owned(), part.into()));
    serde_json::Value::Object(parts.collect()).to_string()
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

#[cfg(test)]
mod tests {
    use super::ENTRIES;

    #[test]
    fn manual_has_the_advice_that_the_user_takes_from_it() {
        let page = include_str!("../../../../docs/user/errors.md");
        let sections = ["# E146: ", "# E214: "].map(|heading| page.split("\n##").find(|it| it.starts_with(heading)));
        for ((pointer, rows), section) in ENTRIES.into_iter().zip(sections) {
            assert!(rows.iter().all(|(words, _)| section.is_some_and(|it| it.contains(words))), "{pointer}");
        }
    }
}
