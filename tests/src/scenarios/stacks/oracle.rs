//! The invariants of one run. A check returns the broken one, and adds each exception that it needed to a list.

use std::collections::BTreeMap;

use serde_json::Value as Json;

use super::exception::Exception;
use super::history::Flavor;
use super::kind::{self, Kind};
use super::program::{Node, Program, Setting};
use super::pulumi::Output;
use super::snapshot::{Entry, Snapshot};
use super::world::{Identity, Physical};
use crate::harness::cloud::ACCOUNT;

const DELETIONS: [&str; 4] = ["delete", "delete-replaced", "replace", "import-replacement"];
pub(super) const IMPORTS: [&str; 2] = ["import", "import-replacement"];
const RECOVERY_WORDS: [&str; 4] = ["an earlier run", "interrupted", "may have left", "was not deleted"];

pub(super) type Verdict = Result<(), &'static str>;

/// What happened before the run.
#[derive(Default)]
pub(super) struct Past {
    /// The consents in the stack's config, by key.
    pub(super) consents: BTreeMap<String, Consent>,
    /// Resources that the stack has created, and that its state has never listed without an error.
    pub(super) half_created: Vec<Identity>,
    /// Resources that others created or took over, and that the program never imported.
    pub(super) foreign: Vec<Identity>,
    /// Resources that may exist outside the state.
    pub(super) released: Vec<Identity>,
    /// Resources with a manual change that no refresh has seen.
    pub(super) changed: Vec<Identity>,
    /// Resources whose create has failed, until a run succeeds.
    pub(super) unfinished: Vec<Identity>,
    /// Resources whose create was killed, until the next `up` or `destroy`.
    pub(super) interrupted: Vec<Identity>,
    /// Imported resources whose edited value no program has set.
    pub(super) imported: Vec<Identity>,
    /// Resources whose edited value a killed update has set, and no successful run since.
    pub(super) unrecorded: Vec<Identity>,
    /// Resources that `--replace` or `replaceWith` has replaced in a run that failed before their deletion.
    pub(super) forced: Vec<Identity>,
    /// Originals whose record has left the state with a replacement that never existed, as a warning has reported.
    pub(super) forgotten: Vec<Identity>,
    pub(super) has_failure: bool,
    pub(super) is_journal_off: bool,
}

/// A consent that the user has pasted.
pub(super) struct Consent {
    pub(super) value: String,
    /// The resource that the refusal named. A later one with the same identifier is another.
    pub(super) resource: Identity,
}

pub(super) struct Run<'a> {
    /// `None` for a refresh or a destroy.
    pub(super) program: Option<&'a Program>,
    pub(super) flags: &'a [Flavor],
    /// A retry can get the run past its fault, and then warn about the failed attempt.
    pub(super) has_fault: bool,
    pub(super) was_killed: bool,
    pub(super) plan: &'a Output,
    pub(super) output: &'a Output,
    pub(super) before: &'a Snapshot,
    pub(super) after: &'a Snapshot,
}

impl Past {
    pub(super) fn has_consent_for(&self, resource: &Identity) -> bool {
        self.consents.values().any(|consent| consent.resource == *resource)
    }
}

impl Run<'_> {
    pub(super) fn check(&self, past: &mut Past, exceptions: &mut Vec<Exception>) -> Verdict {
        self.foreign_resources(past)?;
        for (program, slot, node) in self.nodes() {
            self.replacement(slot, node, program, past)?;
            self.location(slot, node, program, past)?;
        }
        self.deletions(past)?;
        self.orphans(past, exceptions)?;
        self.manual_changes(past, exceptions)?;
        self.warnings(past, exceptions)?;
        let is_deployed = self.output.has_succeeded && !self.flags.iter().any(Flavor::is_target);
        self.nodes().filter(|_| is_deployed).try_for_each(|(_, slot, node)| self.result(slot, node, past, exceptions))
    }

    /// No `up` deletes a store without a consent for it. Only the real CLI shows the provider which command runs.
    pub(super) fn check_consents(&self, past: &Past, uses_cli: bool, exceptions: &mut Vec<Exception>) -> Verdict {
        let is_targeted =
            |slot| self.flags.contains(&Flavor::Target(slot)) || !self.flags.iter().any(Flavor::is_target);
        let deleted = self.deleted().map(|old| &old.identity).filter(|_| self.program.is_some());
        for store in deleted.filter(|old| old.kind.is_store() && !past.has_consent_for(old)) {
            if past.half_created.contains(store) {
                exceptions.push(Exception::UnfinishedStore);
            } else if !uses_cli && !self.nodes().any(|(_, slot, _)| is_targeted(slot)) {
                exceptions.push(Exception::UncheckedRun);
            } else {
                return Err("an `up` deletes a store without a consent for that record");
            }
        }
        Ok(())
    }

    fn nodes(&self) -> impl Iterator<Item = (&Program, usize, &Node)> {
        self.program
            .into_iter()
            .flat_map(|program| program.nodes.iter().map(move |(slot, node)| (program, *slot, node)))
    }

    pub(super) fn created(&self) -> impl Iterator<Item = &Identity> {
        self.after.cloud.iter().map(|found| &found.identity).filter(|identity| self.before.find(identity).is_none())
    }

    fn deleted(&self) -> impl Iterator<Item = &Physical> {
        self.before.cloud.iter().filter(|old| self.after.find(&old.identity).is_none())
    }

    /// Whether the engine replaces the node without a Diff.
    pub(super) fn is_forced(&self, slot: usize, node: &Node) -> bool {
        self.flags.contains(&Flavor::Replace(slot)) || (node.has(Setting::ReplaceWith) && self.is_target_new(node))
    }

    fn is_target_new(&self, node: &Node) -> bool {
        let operations = ["replace", "create", "import", "import-replacement"];
        node.target.is_some_and(|target| self.plan.has_step(target, &operations))
    }

    fn foreign_resources(&self, past: &Past) -> Verdict {
        for old in self.before.cloud.iter().filter(|old| past.foreign.contains(&old.identity)) {
            let is_untouched = self.after.find(&old.identity).is_some_and(|new| new.model == old.model);
            if !is_untouched && old.identity.account != ACCOUNT {
                return Err("a resource of another account is changed or deleted");
            } else if !is_untouched {
                return Err("a foreign resource is changed or deleted");
            }
        }
        match self.created().any(|identity| identity.account != ACCOUNT) {
            true => Err("a resource is created in another account"),
            false => Ok(()),
        }
    }

    /// A new resource is in its provider's region, and only a forced replacement moves an existing one there.
    fn location(&self, slot: usize, node: &Node, program: &Program, past: &Past) -> Verdict {
        let new = self.after.entry(&node.urn()).and_then(|entry| self.after.resource(entry));
        let Some(new) = new.map(|new| &new.identity).filter(|new| self.before.find(new).is_none()) else {
            return Ok(());
        };
        if new.is_outside(program.region_of(node)) {
            return Err("a resource is created outside its provider's region");
        }
        // A create that left nothing has nothing to move, even if someone else has taken the name in its entry.
        let exists = |old: &&Entry| {
            let is_taken = old.has_errors && past.foreign.iter().any(|identity| old.lists(identity));
            !old.is_deleted && !is_taken
        };
        let old = self.before.entry_of(node).filter(exists).and_then(|old| self.before.resource(old));
        match old.is_some_and(|old| old.identity.region != new.region) && !self.is_forced(slot, node) {
            true => Err("a resource moves to another region without `--replace`"),
            false => Ok(()),
        }
    }

    fn deletions(&self, past: &Past) -> Verdict {
        for Physical { identity, model } in self.deleted() {
            let is_shown = |entry: &Entry| entry.slot().is_some_and(|slot| self.plan.has_step(slot, &DELETIONS));
            // A policy that the stack has released goes with its role.
            let goes_with_role = |entry: &Entry| past.released.contains(identity) && model["RoleName"] == entry.id;
            if !self.before.state.iter().filter(|entry| entry.lists(identity) || goes_with_role(entry)).any(is_shown) {
                return Err("a resource is deleted although the preview did not show it");
            }
        }
        Ok(())
    }

    fn orphans(&self, past: &mut Past, exceptions: &mut Vec<Exception>) -> Verdict {
        for Physical { identity, model } in &self.after.cloud {
            if past.foreign.contains(identity) || past.released.contains(identity) || self.after.lists(identity) {
                continue;
            }
            let is_retained =
                |entry: &Entry| entry.is_retained && (entry.lists(identity) || model["RoleName"] == entry.id);
            // The engine drops the entry before it deletes the other resource, which then still awaits its deletion.
            let awaits_other = |entry: &Entry| {
                let is_other = |it: &Entry| entry.deleted_with.as_ref() == Some(&it.urn) && model["RoleName"] == it.id;
                entry.lists(identity) && self.after.state.iter().any(is_other)
            };
            if self.was_killed && self.before.find(identity).is_none() {
                past.interrupted.push(identity.clone());
            } else if !self.output.has_succeeded && self.before.state.iter().any(awaits_other) {
                exceptions.push(Exception::SkippedDelete);
            } else if self.before.state.iter().chain(&self.after.state).any(is_retained) {
                exceptions.push(Exception::Retained);
            } else if self.reports_child_of_restored(identity, &model["RoleName"], past) {
                exceptions.push(Exception::ChildOfRestored);
            } else {
                return Err("a resource is left outside the state");
            }
            past.released.push(identity.clone());
        }
        Ok(())
    }

    /// Whether a failed run replaced both the child and its parent, this run restores the parent, and a warning names the
    /// child. The engine calls neither Diff nor Delete for that child, so only the journal knows its identifier.
    fn reports_child_of_restored(&self, child: &Identity, parent: &Json, past: &Past) -> bool {
        let mut replaced = self.before.state.iter().filter(|entry| entry.is_replaced);
        let expected = if past.is_journal_off { "`deletedWith`" } else { &child.id };
        replaced.clone().any(|entry| entry.lists(child) && entry.deleted_with.is_some())
            && replaced.any(|entry| *parent == entry.id)
            && self.after.state.iter().any(|entry| *parent == entry.id && !entry.is_replaced)
            && self.output.warnings.iter().any(|(_, warning)| warning.contains(expected))
    }

    fn manual_changes(&self, past: &mut Past, exceptions: &mut Vec<Exception>) -> Verdict {
        for identity in std::mem::take(&mut past.changed).into_iter().filter(|_| !self.flags.contains(&Flavor::Refresh))
        {
            let Some(found) = self.after.find(&identity) else { continue };
            let mut slots = self.after.state.iter().filter(|entry| entry.lists(&identity)).filter_map(Entry::slot);
            if found.is_changed() {
                past.changed.push(identity);
            } else if slots.any(|slot| self.output.has_step(slot, &IMPORTS)) {
                exceptions.push(Exception::ImportResetsChange);
            } else if past.unfinished.contains(&identity) {
                exceptions.push(Exception::FinishedCreateResetsChange);
            } else {
                return Err("a run without a refresh reverts a manual change");
            }
        }
        Ok(())
    }

    fn warnings(&self, past: &Past, exceptions: &mut Vec<Exception>) -> Verdict {
        let is_healthy = !past.has_failure && !self.has_fault && self.output.has_succeeded;
        let warnings = self.plan.warnings.iter().chain(&self.output.warnings).filter(|_| is_healthy);
        for (_, warning) in warnings.filter(|(_, warning)| RECOVERY_WORDS.iter().any(|words| warning.contains(words))) {
            match past.released.iter().any(|identity| warning.contains(&identity.id)) {
                true => exceptions.push(Exception::WarningAboutRetained),
                false => return Err("a history without faults has a warning about recovery"),
            }
        }
        Ok(())
    }

    fn replacement(&self, slot: usize, node: &Node, program: &Program, past: &Past) -> Verdict {
        if !self.plan.has_step(slot, &["replace"]) || self.may_replace(slot, node, program, past) {
            return Ok(());
        }
        let old = self.before.entry_of(node).and_then(|old| self.before.resource(old));
        match old.is_some_and(|old| old.identity.is_outside(program.region_of(node))) {
            true => Err("a change of region replaces a resource"),
            false => Err("a resource is replaced without a cause"),
        }
    }

    fn may_replace(&self, slot: usize, node: &Node, program: &Program, past: &Past) -> bool {
        let Some(old) = self.before.entry_of(node) else { return self.imports_other_values(node) };
        let target = node.target.and_then(|target| self.before.current(target, program));
        let inputs = kind::inputs(node, target.map(|target| target.id.as_str()));
        let differs = |path: &&str| inputs.pointer(path).is_some_and(|new| old.inputs.pointer(path) != Some(new));
        node.kind.facts().create_only.iter().any(differs)
            || old.is_deleted
            || node.import.is_some()
            || self.is_forced(slot, node)
            || (node.kind == Kind::Policy && self.is_target_new(node))
            // The entry of a resumed create has the program's inputs, and its resource those of the killed run.
            || (old.has_errors && self.before.resource(old).is_none_or(|found| has_other_values(found, node)))
            || self.returns_to_generated_name(slot, node, past)
    }

    /// Whether a node omits its name again while its original, which has a generated one, still exists.
    fn returns_to_generated_name(&self, slot: usize, node: &Node, past: &Past) -> bool {
        let is_original = |found: &&Physical| {
            let Physical { identity, .. } = found;
            past.released.contains(identity)
                || self.before.state.iter().any(|entry| entry.is_replaced && entry.lists(identity))
        };
        let is_generated = |name: &str| name.starts_with(&format!("r{slot}"));
        let originals = self.before.cloud.iter().filter(|found| found.identity.kind == node.kind).filter(is_original);
        node.name == 0 && originals.filter_map(Physical::name).any(is_generated)
    }

    /// Whether a node imports a resource that has another create-only value. The engine plans and refuses a replacement.
    fn imports_other_values(&self, node: &Node) -> bool {
        let is_imported =
            |it: &&Physical| it.identity.kind == node.kind && node.import.as_ref() == Some(&it.identity.id);
        self.before.cloud.iter().filter(is_imported).any(|found| has_other_values(found, node))
    }

    /// After a successful run, the resource exists with the program's value.
    fn result(&self, slot: usize, node: &Node, past: &Past, exceptions: &mut Vec<Exception>) -> Verdict {
        let entry = self.after.entry(&node.urn()).ok_or("a resource is missing from the state")?;
        let found = self.after.resource(entry).ok_or("the state lists a resource that does not exist")?;
        if past.foreign.contains(&found.identity) {
            return Err("the state lists a foreign resource");
        }
        let Some(path) = node.kind.facts().edited else { return Ok(()) };
        // Any other value is a default of AWS.
        let is_written = |actual: &&Json| {
            [1, 2]
                .into_iter()
                .any(|edited| kind::edited_value(&Node { edited, ..node.clone() }).as_ref() == Some(actual))
        };
        match (found.model.pointer(path).filter(is_written), kind::edited_value(node)) {
            (actual, expected) if actual == expected.as_ref() => Ok(()),
            (Some(_), None) if past.imported.contains(&found.identity) || self.plan.has_step(slot, &IMPORTS) => {
                exceptions.push(Exception::ImportedValueStays);
                Ok(())
            }
            (Some(_), None) if past.unrecorded.contains(&found.identity) => {
                exceptions.push(Exception::KilledUpdate);
                Ok(())
            }
            _ => Err("a resource lacks the program's value"),
        }
    }
}

/// Whether a resource has another create-only value than the node.
fn has_other_values(found: &Physical, node: &Node) -> bool {
    let inputs = kind::inputs(node, None);
    node.kind.facts().create_only.iter().any(|path| {
        let actual = found.model.pointer(&kind::model_path(path));
        actual.zip(inputs.pointer(path)).is_some_and(|(actual, new)| actual != new)
    })
}
