//! A user who reads an error and does the first thing in it that fits their situation and that they have not tried yet.

use std::collections::BTreeSet;

use super::history::Flavor;
use super::program::{Program, Setting, slot_of};
use super::pulumi::{Entry, Output};

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Advice {
    Alias,
    HolderFirst,
    Refresh,
    DeleteFirst,
    Import,
    AnotherName,
}

/// The words by which each advice is recognized.
const WORDS: [(&str, Advice); 8] = [
    ("`aliases`", Advice::Alias),
    ("a `--target` for it", Advice::HolderFirst),
    ("add `--refresh`", Advice::Refresh),
    ("run `pulumi refresh`", Advice::Refresh),
    ("option `deleteBeforeReplace`", Advice::DeleteFirst),
    ("`import: ", Advice::Import),
    ("`pulumi import ", Advice::Import),
    ("choose another name", Advice::AnotherName),
];

pub(super) struct User {
    /// Whether a new name is acceptable. In a revert it is not.
    may_rename: bool,
    tried: BTreeSet<(usize, Advice)>,
}

/// What the user knows about a failed run.
pub(super) struct Failure<'a> {
    pub(super) plan: &'a Output,
    pub(super) run: &'a Output,
    pub(super) state: &'a [Entry],
}

impl User {
    pub(super) fn new(may_rename: bool) -> Self {
        Self { may_rename, tried: BTreeSet::new() }
    }

    /// Edits the program or the command. Returns false if the errors have no advice left that fits.
    pub(super) fn follow(&mut self, failure: &Failure<'_>, program: &mut Program, flags: &mut Vec<Flavor>) -> bool {
        let (mut has_acted, declared) = (false, program.clone());
        for (urn, message) in &failure.run.errors {
            // The engine rejects `--replace` for a resource that its refresh has dropped.
            if message.contains("could not be found in the stack") {
                has_acted |= flags.extract_if(.., |flag| matches!(flag, Flavor::Replace(_))).count() > 0;
            }
            let Some((slot, node)) = slot_of(urn).and_then(|slot| Some((slot, program.nodes.get_mut(&slot)?))) else {
                continue;
            };
            // The engine's own errors about an import.
            if message.contains("does not exist") {
                has_acted |= node.import.take().is_some();
            }
            // The import itself may have succeeded, and then the declaration is gone already.
            if message.contains("remove the `import` declaration") {
                (node.import, has_acted) = (None, true);
            }
            let current = failure
                .state
                .iter()
                .find(|entry| slot_of(&entry.urn) == Some(slot) && entry.kind == node.kind && !entry.is_replaced);
            let former_label =
                current.and_then(|entry| entry.urn.rsplit("::").next()).filter(|label| *label != node.label);
            let is_replacement = failure.plan.has_step(slot, &["replace"]);
            let mut found =
                Vec::from_iter(WORDS.iter().filter_map(|(words, advice)| Some((message.find(words)?, *advice))));
            found.sort_unstable();
            let is_left = |entry: &Entry| slot_of(&entry.urn) == Some(slot) && (entry.is_retained || entry.is_replaced);
            let was_left = node.has(Setting::RetainOnDelete)
                || node.has(Setting::DeletedWith)
                || failure.state.iter().any(is_left);
            // Each advice to import has the condition that the stack does not manage the resource.
            let holder = failure.state.iter().find(|entry| {
                let is_other = entry.kind == node.kind && !entry.is_replaced && slot_of(&entry.urn) != Some(slot);
                is_other && message.contains(&format!("identifier '{}'", entry.id))
            });
            let leaving = holder.filter(|entry| gives_up_name(entry, &declared));
            let fits = |(at, advice): &(usize, Advice)| match advice {
                Advice::Alias => former_label.is_some() && node.alias.as_deref() != former_label,
                Advice::HolderFirst => leaving.is_some(),
                Advice::Refresh => is_replacement || message.contains("run `pulumi refresh`"),
                Advice::DeleteFirst => is_replacement,
                Advice::Import if holder.is_some() => false,
                Advice::Import => !message[..*at].ends_with("has left it, set ") || (was_left && is_replacement),
                Advice::AnotherName => self.may_rename,
            };
            let Some((at, advice)) =
                found.into_iter().filter(fits).find(|(_, advice)| self.tried.insert((slot, *advice)))
            else {
                continue;
            };
            match advice {
                Advice::Alias => node.alias = former_label.map(str::to_owned),
                Advice::HolderFirst => flags.extend(leaving.into_iter().flat_map(|it| targets(it, failure.state))),
                Advice::Refresh => flags.push(Flavor::Refresh),
                Advice::DeleteFirst => {
                    node.settings.insert(Setting::DeleteBeforeReplace);
                    flags.extend(message.contains("force the replacement").then_some(Flavor::Replace(slot)));
                }
                // A retained resource can have the name that an earlier retry chose, so this advice can be repeated.
                Advice::AnotherName => {
                    let first = 10 + u8::try_from(slot).unwrap_or_default();
                    (node.name, node.import) = (first.max(node.name.saturating_add(5)), None);
                    self.tried.remove(&(slot, advice));
                }
                Advice::Import => {
                    let command = message[at + 1..].split('`').next().unwrap_or_default();
                    node.import = command.rsplit(' ').next().map(|id| id.trim_matches('\'').to_owned());
                    flags.retain(|flag| *flag != Flavor::Replace(slot));
                }
            }
            has_acted = true;
        }
        has_acted
    }
}

/// Whether the program removes the entry's resource or names it otherwise. A resource keeps a name that is only omitted.
fn gives_up_name(entry: &Entry, program: &Program) -> bool {
    let node = slot_of(&entry.urn).and_then(|slot| program.nodes.get(&slot));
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
