//! The invariants of one run. A check returns the broken one, and adds each exception that it needed to a list.

use std::collections::BTreeSet;

use serde_json::Value as Json;

use super::history::Flavor;
use super::kind::{self, Kind};
use super::program::{Node, Program, Setting, slot_of};
use super::pulumi::{Entry, Output};
use super::world::{Identity, Physical};

const DELETIONS: [&str; 4] = ["delete", "delete-replaced", "replace", "import-replacement"];
const RECOVERY_WORDS: [&str; 4] = ["an earlier run", "interrupted", "may have left", "was not deleted"];

pub(super) type Verdict = Result<(), &'static str>;

/// The cloud and the state at one time.
pub(super) struct Snapshot {
    pub(super) cloud: Vec<Physical>,
    pub(super) state: Vec<Entry>,
}

/// What happened before the run.
#[derive(Default)]
pub(super) struct Past {
    /// Resources that others created and that the program never imported.
    pub(super) foreign: Vec<Identity>,
    /// Resources that may exist outside the state.
    pub(super) released: Vec<Identity>,
    /// Resources with a manual change that no refresh has seen.
    pub(super) changed: Vec<Identity>,
    /// Resources whose create has failed, until a run succeeds.
    pub(super) unfinished: Vec<Identity>,
    /// Imported resources whose edited value no program has set.
    pub(super) imported: Vec<Identity>,
    /// Resources that `--replace` has replaced in a run that failed before their deletion.
    pub(super) forced: Vec<Identity>,
    pub(super) has_failure: bool,
}

pub(super) struct Run<'a> {
    /// `None` for a destroy.
    pub(super) program: Option<&'a Program>,
    pub(super) flags: &'a [Flavor],
    /// A retry can get the run past its fault, and then warn about the failed attempt.
    pub(super) has_fault: bool,
    pub(super) plan: &'a Output,
    pub(super) output: &'a Output,
    pub(super) before: &'a Snapshot,
    pub(super) after: &'a Snapshot,
}

impl Snapshot {
    pub(super) fn find(&self, identity: &Identity) -> Option<&Physical> {
        self.cloud.iter().find(|found| found.identity == *identity)
    }

    pub(super) fn current(&self, slot: usize) -> Option<&Entry> {
        self.state.iter().find(|entry| slot_of(&entry.urn) == Some(slot) && !entry.is_replaced)
    }

    pub(super) fn lists_in(&self, slot: usize, identity: &Identity) -> bool {
        self.state.iter().any(|entry| slot_of(&entry.urn) == Some(slot) && lists(entry, identity))
    }

    /// The resources with an entry's identifier, of which each region can have one.
    pub(super) fn named_by<'a>(&'a self, entry: &'a Entry) -> impl Iterator<Item = &'a Physical> {
        self.cloud.iter().filter(|found| lists(entry, &found.identity))
    }

    /// The resource of a node, in the region of its provider.
    pub(super) fn of_node(&self, slot: usize, program: &Program) -> Option<&Physical> {
        let region = program.region_of(program.nodes.get(&slot)?);
        self.named_by(self.current(slot)?)
            .find(|found| found.identity.kind.is_global() || found.identity.region == region)
    }
}

/// Whether two security groups in a region have one name, which AWS refuses but the emulator allows.
pub(super) fn has_namesake_groups<'a>(cloud: impl Iterator<Item = &'a Physical>) -> bool {
    let groups = cloud.filter(|found| found.identity.kind == Kind::Group);
    let mut names = groups.filter_map(|group| Some((&group.identity.region, group.model["GroupName"].as_str()?)));
    let mut seen = BTreeSet::new();
    names.any(|name| !seen.insert(name))
}

fn lists(entry: &Entry, identity: &Identity) -> bool {
    entry.kind == identity.kind && entry.id == identity.id
}

impl Run<'_> {
    pub(super) fn check(&self, past: &mut Past, exceptions: &mut Vec<&'static str>) -> Verdict {
        self.deletions(past)?;
        self.orphans(past, exceptions)?;
        self.manual_changes(past, exceptions)?;
        self.warnings(past, exceptions)?;
        let Some(program) = self.program else { return Ok(()) };
        for (slot, node) in &program.nodes {
            if self.plan.has_step(*slot, &["replace"]) && !self.may_replace(*slot, node, program) {
                return Err("a resource is replaced without a cause");
            }
            if self.output.has_succeeded && !self.flags.iter().any(Flavor::is_target) {
                self.result(*slot, node, program, past, exceptions)?;
            }
        }
        Ok(())
    }

    fn deletions(&self, past: &Past) -> Verdict {
        let deleted = self.before.cloud.iter().filter(|old| self.after.find(&old.identity).is_none());
        for Physical { identity, model } in deleted {
            if past.foreign.contains(identity) {
                return Err("a foreign resource is deleted");
            }
            let is_shown = |entry: &Entry| slot_of(&entry.urn).is_some_and(|slot| self.plan.has_step(slot, &DELETIONS));
            let is_listed = |entry: &&Entry| lists(entry, identity);
            // A policy that the stack has released goes with its role.
            let goes_with_role = |entry: &&Entry| past.released.contains(identity) && model["RoleName"] == entry.id;
            if !self.before.state.iter().filter(|entry| is_listed(entry) || goes_with_role(entry)).any(is_shown) {
                return Err("a resource is deleted although the preview did not show it");
            }
        }
        Ok(())
    }

    fn orphans(&self, past: &mut Past, exceptions: &mut Vec<&'static str>) -> Verdict {
        for Physical { identity, model } in &self.after.cloud {
            let count = |cloud: &[Physical]| {
                let is_owned = |it: &&Identity| !past.foreign.contains(it) && !past.released.contains(it);
                cloud
                    .iter()
                    .map(|it| &it.identity)
                    .filter(is_owned)
                    .filter(|it| (it.kind, &it.id) == (identity.kind, &identity.id))
                    .count()
            };
            // One identifier in two regions needs two entries.
            let entries = self.after.state.iter().filter(|entry| lists(entry, identity) && !entry.is_deleted).count();
            if past.foreign.contains(identity)
                || past.released.contains(identity)
                || count(&self.after.cloud) <= entries
            {
                continue;
            }
            let is_retained =
                |entry: &Entry| entry.is_retained && (lists(entry, identity) || model["RoleName"] == entry.id);
            let is_current = |program: &Program| {
                program
                    .nodes
                    .keys()
                    .any(|slot| self.after.of_node(*slot, program).is_some_and(|it| it.identity == *identity))
            };
            // The engine drops the entry before it deletes the other resource, which then still awaits its deletion.
            let awaits_other = |entry: &Entry| {
                let is_other = |it: &Entry| entry.deleted_with.as_ref() == Some(&it.urn) && model["RoleName"] == it.id;
                lists(entry, identity) && self.after.state.iter().any(is_other)
            };
            if entries == 0 && !self.output.has_succeeded && self.before.state.iter().any(awaits_other) {
                exceptions.push("a resource with `deletedWith` leaves the state before the other is deleted");
                past.released.push(identity.clone());
            } else if self.before.state.iter().chain(&self.after.state).any(is_retained) {
                if entries == 0 || !self.program.is_some_and(is_current) {
                    exceptions.push("`retainOnDelete` leaves a resource outside the state");
                    past.released.push(identity.clone());
                }
            } else if entries == 0 && self.reports_child_of_restored(identity, &model["RoleName"]) {
                exceptions.push("a resource with `deletedWith` stays, with a warning, when the other is taken back");
                past.released.push(identity.clone());
            } else if entries == 0 || !self.program.is_some_and(is_current) {
                return Err("a resource is left outside the state");
            }
        }
        Ok(())
    }

    /// Whether a failed run replaced both the child and its parent, this run restores the parent, and a warning names the
    /// child. The engine calls neither Diff nor Delete for that child.
    fn reports_child_of_restored(&self, child: &Identity, parent: &Json) -> bool {
        let mut replaced = self.before.state.iter().filter(|entry| entry.is_replaced);
        replaced.clone().any(|entry| lists(entry, child) && entry.deleted_with.is_some())
            && replaced.any(|entry| *parent == entry.id)
            && self.after.state.iter().any(|entry| *parent == entry.id && !entry.is_replaced)
            && self.output.warnings.iter().any(|(_, warning)| warning.contains(&child.id))
    }

    fn manual_changes(&self, past: &mut Past, exceptions: &mut Vec<&'static str>) -> Verdict {
        for identity in std::mem::take(&mut past.changed).into_iter().filter(|_| !self.flags.contains(&Flavor::Refresh))
        {
            let Some(found) = self.after.find(&identity) else { continue };
            let entry = self.before.state.iter().find(|entry| lists(entry, &identity) && !entry.is_replaced);
            let taken_back = format!("{} is taken back", identity.id);
            if found.is_changed() {
                past.changed.push(identity);
            } else if self.output.warnings.iter().any(|(_, warning)| warning.contains(&taken_back))
                || entry
                    .and_then(|it| slot_of(&it.urn))
                    .is_none_or(|slot| self.plan.has_step(slot, &["import-replacement"]))
            {
                exceptions.push("a resource that is imported or taken back gets the program's values");
            } else if past.unfinished.contains(&identity) {
                exceptions.push("the run that finishes a failed create applies every input");
            } else {
                return Err("a run without a refresh reverts a manual change");
            }
        }
        Ok(())
    }

    fn warnings(&self, past: &Past, exceptions: &mut Vec<&'static str>) -> Verdict {
        let warnings = self
            .plan
            .warnings
            .iter()
            .chain(&self.output.warnings)
            .filter(|_| !past.has_failure && !self.has_fault && self.output.has_succeeded);
        for (_, warning) in warnings.filter(|(_, warning)| RECOVERY_WORDS.iter().any(|words| warning.contains(words))) {
            match past.released.iter().any(|identity| warning.contains(&identity.id)) {
                true => exceptions.push("a warning names a resource that `retainOnDelete` has left"),
                false => return Err("a history without faults has a warning about recovery"),
            }
        }
        Ok(())
    }

    fn may_replace(&self, slot: usize, node: &Node, program: &Program) -> bool {
        let is_same_urn = |entry: &&Entry| {
            [Some(&node.label), node.alias.as_ref()]
                .into_iter()
                .flatten()
                .any(|label| entry.urn.ends_with(&format!("::{label}")))
        };
        let Some(old) =
            self.before.state.iter().filter(is_same_urn).find(|entry| !entry.is_replaced && entry.kind == node.kind)
        else {
            return self.imports_other_values(node);
        };
        // After a failed rename, a slot has an entry under each of its logical names.
        let named = |target: usize| {
            let urn = program.nodes.get(&target)?.urn();
            self.before.state.iter().find(|entry| entry.urn == urn && !entry.is_replaced)
        };
        let target = node.target.and_then(|target| named(target).or(self.before.current(target)));
        let is_target_new = node
            .target
            .is_some_and(|target| self.plan.has_step(target, &["replace", "create", "import", "import-replacement"]));
        let inputs = kind::inputs(node, target.map(|target| target.id.as_str()));
        let differs = |path: &&str| inputs.pointer(path).is_some_and(|new| old.inputs.pointer(path) != Some(new));
        let is_here = |found: &Physical| found.identity.region == program.region_of(node);
        // The region of an entry is ambiguous while another entry has the same identifier.
        let may_move = !node.kind.is_global() && !self.before.named_by(old).all(is_here);
        node.kind.facts().create_only.iter().any(differs)
            || may_move
            || old.is_deleted
            || node.import.is_some()
            || self.flags.contains(&Flavor::Replace(slot))
            || (is_target_new && (node.kind == Kind::Policy || node.has(Setting::ReplaceWith)))
            || (old.has_errors && self.before.named_by(old).next().is_none())
    }

    /// Whether a node imports a resource that has another create-only value. The engine plans and refuses a replacement.
    fn imports_other_values(&self, node: &Node) -> bool {
        let inputs = kind::inputs(node, None);
        let is_imported =
            |it: &&Physical| it.identity.kind == node.kind && node.import.as_ref() == Some(&it.identity.id);
        let differs = |model: &Json, path: &str| {
            let mut members = model.as_object().into_iter().flatten();
            let actual = members.find(|(name, _)| name.eq_ignore_ascii_case(&path[1..]));
            actual.zip(inputs.pointer(path)).is_some_and(|((_, actual), new)| actual != new)
        };
        let mut imported = self.before.cloud.iter().filter(is_imported);
        imported.any(|found| node.kind.facts().create_only.iter().any(|path| differs(&found.model, path)))
    }

    /// After a successful run, the resource exists in its provider's region with the program's value.
    fn result(
        &self,
        slot: usize,
        node: &Node,
        program: &Program,
        past: &Past,
        exceptions: &mut Vec<&'static str>,
    ) -> Verdict {
        let entry = self
            .after
            .state
            .iter()
            .find(|entry| entry.urn == node.urn() && !entry.is_replaced)
            .ok_or("a resource is missing from the state")?;
        let mut named = self.after.named_by(entry).peekable();
        named.peek().ok_or("the state lists a resource that does not exist")?;
        let is_here = |found: &&Physical| node.kind.is_global() || found.identity.region == program.region_of(node);
        let found = named.find(is_here).ok_or("a resource stays in its old region")?;
        let Some(path) = node.kind.facts().edited else { return Ok(()) };
        // Any other value is a default of AWS.
        let is_written = |actual: &&Json| {
            [1, 2]
                .into_iter()
                .any(|edited| kind::edited_value(&Node { edited, ..node.clone() }).as_ref() == Some(actual))
        };
        match (found.model.pointer(path).filter(is_written), kind::edited_value(node)) {
            (actual, expected) if actual == expected.as_ref() => Ok(()),
            (Some(_), None)
                if past.imported.contains(&found.identity)
                    || self.plan.has_step(slot, &["import", "import-replacement"]) =>
            {
                exceptions.push("an imported value that no program has repeated stays");
                Ok(())
            }
            _ => Err("a resource lacks the program's value"),
        }
    }
}
