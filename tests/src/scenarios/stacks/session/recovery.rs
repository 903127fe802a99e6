//! Reverts and retries after a failed run, and the invariants of a revert.

use anyhow::Result;

use super::{Deployment, Session};
use crate::scenarios::stacks::exception::Exception;
use crate::scenarios::stacks::history::{Answer, Flavor, Operation};
use crate::scenarios::stacks::kind::Kind;
use crate::scenarios::stacks::program::{Node, Program, Setting, slot_of};
use crate::scenarios::stacks::pulumi::Output;
use crate::scenarios::stacks::snapshot::Snapshot;
use crate::scenarios::stacks::user::{Advice, Failure, User};
use crate::scenarios::stacks::world::{Identity, Physical};

/// How often a user runs a command before giving up. Each resource can need advice of its own.
pub(super) const MAX_ATTEMPTS: usize = 16;

impl Session<'_> {
    /// Deploys the same program, unless the user undoes its changes to keep the data that a refusal names.
    pub(super) fn retry(&mut self) -> Result<()> {
        self.recover(true)?;
        if self.must_undo() && !self.is_over() { self.revert(true) } else { Ok(()) }
    }

    fn must_undo(&self) -> bool {
        self.failed.iter().flat_map(|failed| &failed.refusals).any(|refused| self.keeps(refused))
    }

    /// The last program that deployed deploys again, and keeps the named and stateful resources that the failure has left.
    pub(super) fn revert(&mut self, keeps_version: bool) -> Result<()> {
        let Some(Deployment { program, originals }) = self.deployed.clone() else { return Ok(()) };
        let before = self.snapshot()?;
        let forced = self.past.forced.clone();
        let has_other_version = if keeps_version { &self.program } else { &program }.has_other_version;
        self.program = Program { has_other_version, ..program.clone() };
        let answer = std::mem::replace(&mut self.answer, Answer::Keep);
        let consents = self.outcome.consents;
        let refusals = self.failed.iter().flat_map(|failed| &failed.refusals).filter(|refused| self.keeps(refused));
        let mut kept = Vec::from_iter(refusals.map(|refused| refused.resource.clone()));
        let user = self.recover(false)?;
        self.answer = answer;
        kept.extend(user.kept.iter().cloned());
        self.outcome.keeps += usize::from(!kept.is_empty());
        if self.outcome.has_ended_early {
            return Ok(());
        }
        let after = self.snapshot()?;
        for (slot, identity) in originals.iter().filter(|(_, identity)| before.find(identity).is_some()) {
            let Some(node) = program.nodes.get(slot) else { continue };
            let original = Original {
                node,
                identity,
                before: &before,
                was_forced: forced.contains(identity),
                is_forgotten: self.past.forgotten.contains(identity),
                is_journal_off: self.past.is_journal_off,
            };
            if after.find(identity).is_none() {
                match original.excuse_for_loss(program.region_of(node)) {
                    _ if kept.contains(identity) => self.fail("the step that keeps the data loses it"),
                    // Without a consent, the run has already broken an invariant.
                    Some(_) if node.kind.is_store() => self.allow(Exception::RevertWithConsent),
                    Some(exception) => self.allow(exception),
                    None if node.name == 0 => self.fail("a revert loses a resource with a generated name"),
                    None => self.fail("a revert loses a resource"),
                }
            } else if user.followed.contains(&(*slot, Advice::Import)) && original.can_be_taken_back() {
                self.fail("a revert needs an import for an original that is untouched");
            } else if user.followed.contains(&(*slot, Advice::Refresh)) && original.can_be_taken_back_at_once() {
                self.fail("a revert needs a refresh for an original whose identity can be proven");
            }
        }
        self.past
            .forgotten
            .retain(|identity| after.state.iter().any(|entry| entry.is_replaced && entry.lists(identity)));
        let mut needs = Vec::from_iter(user.followed.iter().map(|(_, advice)| match advice {
            Advice::Refresh => Exception::RevertNeedsRefresh,
            Advice::Import => Exception::RevertNeedsImport,
            Advice::RestoreRegion | Advice::Replace => Exception::RevertNeedsRegion,
            _ => Exception::RevertNeedsStep,
        }));
        needs.extend((self.outcome.consents > consents).then_some(Exception::RevertNeedsConsent));
        needs.sort_unstable();
        needs.dedup();
        needs.into_iter().for_each(|exception| self.allow(exception));
        Ok(())
    }

    /// Runs `up` and follows the advice in its errors until it succeeds. A retry also ends if its changes must be undone.
    fn recover(&mut self, is_retry: bool) -> Result<User> {
        let mut user = User::new(is_retry);
        let earlier = self.failed.iter().filter(|_| is_retry).flat_map(|failed| &failed.flags);
        let mut flags = Vec::from_iter(earlier.copied().filter(Flavor::is_replace));
        let settings = Vec::from_iter(self.program.nodes.iter().map(|(slot, node)| (*slot, node.settings.clone())));
        for attempt in 0..MAX_ATTEMPTS {
            if is_retry && self.must_undo() {
                return Ok(user);
            }
            // The errors before a revert are those of another program.
            if let Some(failed) = self.failed.as_ref().filter(|_| is_retry || attempt > 0) {
                let snapshot = self.snapshot()?;
                if self.needs_taken_name(&failed.output, &snapshot, is_retry) {
                    self.allow(Exception::NameTaken);
                    return Ok(user);
                }
                let (kept, allowed): (Vec<_>, Vec<_>) = failed.refusals.iter().cloned().partition(|it| self.keeps(it));
                if !allowed.is_empty() {
                    // Another forced replacement would need a consent for the resource that this one has created.
                    let is_done = |slot| failed.output.has_step(slot, &["create", "create-replacement"]);
                    flags.retain(|flag| !matches!(flag, Flavor::Replace(slot) if is_done(*slot)));
                }
                let failure = Failure { plan: &failed.plan, run: &failed.output, kept: &kept, snapshot: &snapshot };
                // The first retry may only have to get past a fault.
                if !user.follow(&failure, &mut self.program, &mut flags) && allowed.is_empty() && attempt > 0 {
                    break;
                }
                allowed.iter().try_for_each(|refused| self.paste(refused))?;
                if user.has_followed(Advice::EmptyBucket) {
                    self.world.empty_buckets()?;
                }
            }
            let targets = Vec::from_iter(flags.extract_if(.., |flag| flag.is_target()));
            if !targets.is_empty() {
                self.deploy_targets(&targets)?;
            }
            if self.is_over() || self.command(Operation::Up, &flags)? || self.is_over() {
                // Options that were set on advice go again.
                for (slot, settings) in settings {
                    self.program.nodes.entry(slot).and_modify(|node| node.settings = settings);
                }
                return Ok(user);
            }
        }
        self.fail(if is_retry {
            "the advice does not get a program deployed"
        } else {
            "the last program that deployed does not deploy again"
        });
        Ok(user)
    }

    /// Frees a name as the manual says. The full run that follows would not show this run's refusals again.
    fn deploy_targets(&mut self, targets: &[Flavor]) -> Result<()> {
        for _ in 0..MAX_ATTEMPTS {
            self.command(Operation::Up, targets)?;
            let refusals = Vec::from_iter(self.failed.iter().flat_map(|failed| &failed.refusals).cloned());
            if refusals.is_empty() || self.must_undo() || self.is_over() {
                break;
            }
            refusals.iter().try_for_each(|refused| self.paste(refused))?;
        }
        Ok(())
    }

    /// Whether a create has failed because of a resource that the user must not or cannot import.
    fn needs_taken_name(&self, output: &Output, snapshot: &Snapshot, may_rename: bool) -> bool {
        output.errors.iter().filter(|(_, error)| error.contains("already exists")).any(|(urn, error)| {
            let Some(node) = slot_of(urn).and_then(|slot| self.program.nodes.get(&slot)) else { return false };
            match snapshot.namesake(node, &self.program) {
                Some(Physical { identity, .. }) => {
                    // A retained bucket keeps its name in every region, but only its own region can import it.
                    let is_retained_elsewhere =
                        self.past.released.contains(identity) && identity.is_outside(self.program.region_of(node));
                    self.past.foreign.contains(identity) || (is_retained_elsewhere && !may_rename)
                }
                None => node.name == 0 && self.past.foreign.iter().any(|it| error.contains(&it.id)),
            }
        })
    }
}

/// A resource of the last program that deployed, which still exists when the revert starts.
struct Original<'a> {
    node: &'a Node,
    identity: &'a Identity,
    before: &'a Snapshot,
    was_forced: bool,
    is_forgotten: bool,
    is_journal_off: bool,
}

impl Original<'_> {
    fn excuse_for_loss(&self, region: &str) -> Option<Exception> {
        let current = self.before.entry(&self.node.urn());
        // With an explicit name, the create collides, and the user can import the original. Zones may share a name.
        let is_generated = self.node.name == 0 || self.node.kind == Kind::Zone;
        // After a move nothing collides, and Delete refuses only an original in the provider's region.
        let has_moved = current
            .and_then(|entry| self.before.resource(entry))
            .is_some_and(|current| current.identity.region != self.identity.region && self.identity.is_outside(region));
        if self.node.has(Setting::ReplaceWith) || (self.was_forced && (is_generated || has_moved)) {
            return Some(Exception::RevertOfForcedReplacement);
        }
        let collides = !is_generated && !self.identity.is_outside(region);
        if self.is_forgotten && !collides {
            return Some(Exception::RevertWithoutRecord);
        }
        // The reverted program has no alias for the later logical name, so the engine sees two unrelated resources.
        let is_renamed =
            self.before.state.iter().any(|entry| entry.lists(self.identity) && entry.urn != self.node.urn());
        (is_renamed && !collides && current.is_none()).then_some(Exception::RevertOfAlias)
    }

    /// Whether it can be taken back without the proof that a refresh gives.
    fn can_be_taken_back_at_once(&self) -> bool {
        self.can_be_taken_back() && (self.node.kind.has_stamp() || self.node.name == 0)
    }

    /// Whether an edit has replaced it, and it has no manual change.
    fn can_be_taken_back(&self) -> bool {
        let Node { kind, name, .. } = *self.node;
        let urn = self.node.urn();
        self.before.state.iter().any(|entry| entry.urn == urn && entry.is_replaced && entry.lists(self.identity))
            // Without data, no warning reports that the record is dropped with a replacement that never existed.
            && self.before.entry(&urn).is_some_and(|current| kind.holds_data() || self.before.resource(current).is_some())
            && self.before.find(self.identity).is_some_and(|found| !found.is_changed())
            // A program that omits the name means only one that was generated from its logical name.
            && (name > 0 || self.before.find(self.identity).and_then(Physical::name).is_none_or(|it| it.starts_with(&self.node.label)))
            // Only the journal lets a later run recognize an object's mark.
            && !(kind == Kind::Object && self.is_journal_off)
            && !self.was_forced
            && !self.is_forgotten
            && !self.node.has(Setting::ReplaceWith)
    }
}
