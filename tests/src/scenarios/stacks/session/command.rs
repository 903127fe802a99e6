//! Runs one command with its fault, checks the invariants, and remembers what later checks need.

use anyhow::Result;

use super::recovery::MAX_ATTEMPTS;
use super::{Deployment, FailedRun, Session, Subject};
use crate::harness::cloud::ACCOUNT;
use crate::scenarios::stacks::engine::Interruption;
use crate::scenarios::stacks::exception::Exception;
use crate::scenarios::stacks::history::{Fault, Flavor, Operation};
use crate::scenarios::stacks::kind::Kind;
use crate::scenarios::stacks::oracle::{IMPORTS, Run};
use crate::scenarios::stacks::program::{Node, Program, REGIONS, slot_of};
use crate::scenarios::stacks::pulumi::{Output, Shell};
use crate::scenarios::stacks::snapshot::Snapshot;
use crate::scenarios::stacks::user::Refused;
use crate::scenarios::stacks::world::{Identity, Physical};

/// What a kill leaves for the user to do.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Kill {
    /// The engine has recorded the failure of a create.
    DuringCreate,
    /// The state has pending operations, or lacks the result of an update or a delete.
    NeedsRefresh,
}

impl Session<'_> {
    /// Runs a command, an `up` after its preview, and checks the invariants. Returns whether it succeeded.
    pub(super) fn command(&mut self, operation: Operation, flags: &[Flavor]) -> Result<bool> {
        let before = self.snapshot()?;
        let fault = self.fault.take();
        let program = self.program_for(operation, flags);
        let selection = self.selection(operation, flags, &before);
        let selection = Vec::from_iter(selection.iter().map(String::as_str));
        let (plan, mut refusals) = self.plan_with_consents(operation, &program, &selection, &before)?;
        // With this flag, the engine never answers a registration whose delete before the replacement has failed.
        let continues = flags.contains(&Flavor::ContinueOnError)
            && matches!(fault, None | Some((_, Fault::Denied | Fault::Halfway)))
            && !before.state.iter().any(|entry| entry.kind == Kind::Bucket)
            && !plan.as_ref().is_some_and(|plan| self.deletes_store_first_without_consent(plan, &before));
        let mut arguments = match operation {
            Operation::Up => vec!["up"],
            Operation::Refresh => vec!["refresh", "--clear-pending-creates"],
            Operation::Destroy => vec!["destroy"],
        };
        arguments.extend(["--yes", "--skip-preview"]);
        arguments.extend(selection);
        arguments.extend(continues.then_some("--continue-on-error"));
        let running = Program { throws: flags.contains(&Flavor::Throws), ..program.clone() };
        let (output, kill) = match &plan {
            Some(plan) if !plan.has_succeeded => (Output { errors: plan.errors.clone(), ..Output::default() }, None),
            _ => self.run_with_fault(&running, &arguments, fault)?,
        };
        let after = self.snapshot()?;
        if plan.as_ref().is_none_or(|plan| plan.has_succeeded) {
            refusals = self.refusals(&output, false, &after);
        }
        self.just_allowed.clear();
        if operation != Operation::Up && !refusals.is_empty() {
            self.fail("a destroy or a refresh needs a consent");
        }
        let plan = plan.unwrap_or_else(|| Output { steps: output.steps.clone(), ..Output::default() });
        let run = Run {
            program: (operation == Operation::Up).then_some(&program),
            flags,
            has_fault: fault.is_some(),
            was_killed: kill.is_some(),
            plan: &plan,
            output: &output,
            before: &before,
            after: &after,
        };
        self.transcribe(&arguments, &run);
        if operation != Operation::Refresh {
            self.check_resumption(&run);
        }
        let mut exceptions = Vec::new();
        let consents = match (run.check_consents(&self.past, self.outcome.uses_cli, &mut exceptions), self.subject) {
            (verdict, Subject::Tested { .. }) => verdict,
            (_, Subject::Peer { .. }) => Ok(()),
        };
        if let Err(violation) = consents.and_then(|()| run.check(&mut self.past, &mut exceptions)) {
            self.fail(violation);
        }
        if !output.has_succeeded && self.must_succeed(&run) {
            self.fail("a change of region or version alone fails a run");
        }
        exceptions.into_iter().for_each(|exception| self.allow(exception));
        // If the create of a renamed resource fails, the engine deletes the old one although it skips the dependents.
        let dangles = |error: &str| {
            ["missing dependency", "unknown provider"].iter().any(|it| error.contains(&format!("refers to {it}")))
        };
        self.outcome.has_ended_early |= continues && output.errors.iter().any(|(_, error)| dangles(error));
        // A targeted run does not deploy the program.
        let has_succeeded = output.has_succeeded && !flags.iter().any(Flavor::is_target);
        self.remember(&run, has_succeeded);
        match operation {
            Operation::Refresh => return Ok(has_succeeded),
            Operation::Destroy if has_succeeded => self.deployed = None,
            Operation::Up if has_succeeded => self.deployed = Some(deployment(program, &after)),
            Operation::Up | Operation::Destroy => {}
        }
        self.failed = (!has_succeeded).then(|| FailedRun { flags: flags.to_vec(), plan, output, refusals });
        // This is the manual's step after a kill.
        if kill == Some(Kill::NeedsRefresh)
            && !self.is_over()
            && !self.command(Operation::Refresh, &[Flavor::Refresh])?
        {
            self.fail("the refresh after a kill fails");
        }
        Ok(has_succeeded)
    }

    /// The provider in the state may take its region from the shell. If the entries show none either, any provider reads
    /// and deletes them in the wrong region. So only an `up` of the deployed resources gets another shell then.
    fn program_for(&self, operation: Operation, flags: &[Flavor]) -> Program {
        let mut program = self.program.clone();
        let deployed = self.deployed.as_ref().filter(|_| self.failed.is_none()).map(|deployed| &deployed.program);
        let changes_only_region = operation == Operation::Up
            && !flags.iter().any(|flag| matches!(flag, Flavor::Refresh | Flavor::Replace(_)))
            && deployed
                .is_some_and(|it| it.nodes == program.nodes && it.has_other_version == program.has_other_version);
        if self.is_unlocated && !changes_only_region {
            program.has_other_shell_region = program.default_region() == REGIONS[1];
        }
        program
    }

    /// The arguments that a preview has too.
    fn selection(&self, operation: Operation, flags: &[Flavor], before: &Snapshot) -> Vec<String> {
        let argument = |flag: &Flavor| match flag {
            Flavor::Refresh => Some("--refresh".to_owned()),
            Flavor::Replace(slot) => {
                let urn = self.program.nodes.get(slot)?.urn();
                before.state.iter().any(|entry| entry.urn == urn).then(|| format!("--replace={urn}"))
            }
            Flavor::Target(slot) => Some(format!("--target=**::r{slot}*")),
            Flavor::Plain | Flavor::ContinueOnError | Flavor::Throws => None,
        };
        flags.iter().filter(|_| operation == Operation::Up).filter_map(argument).collect()
    }

    /// Repeats the preview until it has no refusal, or one that the user answers by keeping the data.
    fn plan_with_consents(
        &mut self,
        operation: Operation,
        program: &Program,
        selection: &[&str],
        before: &Snapshot,
    ) -> Result<(Option<Output>, Vec<Refused>)> {
        let mut attempts = 1..MAX_ATTEMPTS;
        loop {
            let Some(plan) = self.plan(operation, program, selection, before)? else { return Ok((None, Vec::new())) };
            let refusals = self.refusals(&plan, true, before);
            let consents = !refusals.is_empty() && !refusals.iter().any(|refused| self.keeps(refused));
            if !consents || self.is_over() || attempts.next().is_none() {
                return Ok((Some(plan), refusals));
            }
            self.note(&plan);
            refusals.iter().try_for_each(|refused| self.paste(refused))?;
        }
    }

    /// Whether the plan has a Delete before a replacement that only the run itself can refuse.
    fn deletes_store_first_without_consent(&self, plan: &Output, before: &Snapshot) -> bool {
        let stores = before.state.iter().filter(|entry| entry.kind.is_store() && !entry.is_replaced);
        let mut unconsented =
            stores.filter(|entry| before.resource(entry).is_some_and(|it| !self.past.has_consent_for(&it.identity)));
        unconsented.any(|entry| {
            let first = plan.steps.iter().find(|(_, urn)| slot_of(urn) == entry.slot());
            first.is_some_and(|(operation, _)| operation == "delete-replaced")
        })
    }

    /// Returns `None` if the run's own steps stand for its plan.
    fn plan(
        &mut self,
        operation: Operation,
        program: &Program,
        selection: &[&str],
        before: &Snapshot,
    ) -> Result<Option<Output>> {
        Ok(match (operation, self.subject) {
            (Operation::Up, Subject::Peer { .. }) => None,
            (Operation::Up, Subject::Tested { .. }) => {
                Some(self.pulumi.run(self.shell(), program, &[&["preview"], selection].concat(), || Ok(None))?)
            }
            (Operation::Refresh, _) => Some(Output { has_succeeded: true, ..Output::default() }),
            (Operation::Destroy, _) => {
                let steps = before.state.iter().map(|entry| ("delete".to_owned(), entry.urn.clone())).collect();
                Some(Output { has_succeeded: true, steps, ..Output::default() })
            }
        })
    }

    fn run_with_fault(
        &mut self,
        program: &Program,
        arguments: &[&str],
        fault: Option<(Kind, Fault)>,
    ) -> Result<(Output, Option<Kill>)> {
        let Some((kind, fault)) = fault else {
            return Ok((self.pulumi.run(self.shell(), program, arguments, || Ok(None))?, None));
        };
        // The Go provider waits for its request after Ctrl-C, so for it the request just fails.
        let is_peer = matches!(self.subject, Subject::Peer { .. });
        let fault = if is_peer && fault == Fault::Abandoned { Fault::Denied } else { fault };
        self.world.arm(kind, fault)?;
        let interruption = match fault {
            Fault::Abandoned => Some(Interruption::CtrlC),
            Fault::ProviderKilled => Some(Interruption::KillProviders),
            Fault::EngineKilled => Some(Interruption::KillAll),
            Fault::Denied | Fault::Halfway | Fault::DeleteDenied => None,
        };
        let shell = Shell { writes_checkpoints: fault.is_kill(), ..self.shell() };
        let mut was_interrupted = false;
        let output = self.pulumi.run(shell, program, arguments, || {
            was_interrupted = interruption.is_some()
                && self.world.running()?.iter().any(|it| it.kind == kind && (it.is_create || fault.is_kill()));
            Ok(interruption.filter(|_| was_interrupted))
        })?;
        self.world.0.clear_rules()?;
        let running = if was_interrupted { self.world.running()? } else { Vec::new() };
        for request in &running {
            if fault.is_kill() {
                self.world.0.complete(&request.token)?;
            } else if request.kind == kind && request.is_create {
                // The provider may have canceled the request instead.
                let _ = self.world.0.fail(&request.token, "ServiceLimitExceeded");
            }
        }
        let kill = match fault == Fault::ProviderKilled && running.iter().all(|request| request.is_create) {
            true => Kill::DuringCreate,
            false => Kill::NeedsRefresh,
        };
        Ok((output, (was_interrupted && fault.is_kill()).then_some(kill)))
    }

    /// Whether the run has the resources that are deployed, and nothing works against it.
    fn must_succeed(&self, run: &Run<'_>) -> bool {
        let deployed = self.deployed.as_ref().filter(|_| self.failed.is_none());
        deployed.zip(run.program).is_some_and(|(deployed, program)| deployed.program.nodes == program.nodes)
            && !run.has_fault
            && self.account == ACCOUNT
            && !run.flags.iter().any(|flag| matches!(flag, Flavor::Throws | Flavor::Replace(_)))
    }

    /// With the journal, the same program resumes a killed create.
    fn check_resumption(&mut self, run: &Run<'_>) {
        let replacements = Vec::from_iter(run.flags.iter().copied().filter(Flavor::is_replace));
        let current = run.program.filter(|_| !self.past.is_journal_off).map(|program| (program.clone(), replacements));
        let is_resumable = current.is_some() && self.resumable == current && self.account == ACCOUNT;
        for identity in std::mem::take(&mut self.past.interrupted) {
            if run.after.lists(&identity) || run.after.find(&identity).is_none() {
                continue;
            }
            // The collision of another type can end the run before this create.
            let token = identity.kind.token();
            let collides =
                run.output.errors.iter().any(|(urn, error)| urn.contains(&token) && error.contains("already exists"));
            match is_resumable && (run.output.has_succeeded || collides) {
                true => self.fail("the same program does not resume a killed create"),
                false => self.allow(Exception::KilledCreate),
            }
        }
        self.resumable = current.filter(|_| run.was_killed);
    }

    fn remember(&mut self, run: &Run<'_>, has_succeeded: bool) {
        let Run { output, after, .. } = run;
        self.past.has_failure |= !has_succeeded;
        self.past.released.retain(|identity| !after.lists(identity));
        self.past.unfinished.extend(run.created().filter(|_| !has_succeeded).cloned());
        self.past.half_created.extend(run.created().cloned());
        self.past.half_created.retain(|it| !after.state.iter().any(|entry| entry.lists(it) && !entry.has_errors));
        let is_forgotten = |original: &&Identity| {
            let expected = format!("the provider forgets that it replaced {}.\n", original.id);
            output.warnings.iter().any(|(_, warning)| warning.contains(&expected))
        };
        self.past.forgotten.extend(run.before.cloud.iter().map(|found| &found.identity).filter(is_forgotten).cloned());
        let was_updated = |new: &&Physical| {
            let path = new.identity.kind.facts().edited;
            let old = run.before.find(&new.identity);
            old.zip(path).is_some_and(|(old, path)| old.model.pointer(path) != new.model.pointer(path))
        };
        let updated = after.cloud.iter().filter(was_updated).map(|found| found.identity.clone());
        self.past.unrecorded.extend(updated.filter(|_| run.was_killed));
        let Some(program) = run.program else { return };
        for (slot, node) in &program.nodes {
            if run.is_forced(*slot, node) {
                let replaced = after.state.iter().filter(|entry| entry.is_replaced && entry.slot() == Some(*slot));
                self.past.forced.extend(replaced.filter_map(|old| after.resource(old)).map(|old| old.identity.clone()));
            }
            let Some(found) = after.of_node(*slot, program).map(|found| &found.identity) else { continue };
            let is_imported = output.has_step(*slot, &IMPORTS);
            if is_imported {
                self.past.imported.push(found.clone());
            } else if has_succeeded && node.edited > 0 {
                self.past.imported.retain(|identity| identity != found);
                self.past.unrecorded.retain(|identity| identity != found);
            }
            // An import is declared for one run. Its id is JSON if the entry that it replaces has the same one.
            if node.import.as_ref().is_some_and(|id| *id == found.id || (is_imported && id.contains(&found.id))) {
                self.program.nodes.entry(*slot).and_modify(|node| node.import = None);
            }
        }
        if has_succeeded {
            self.past.unfinished.clear();
            self.past.forced.clear();
        }
    }

    fn transcribe(&mut self, arguments: &[&str], run: &Run<'_>) {
        self.outcome.commands += 1;
        let region = self.program.default_region();
        let command = format!("  $ {} # {} {region}\n  plan: {:?}", arguments.join(" "), self.account, run.plan.steps);
        self.outcome.transcript.push(command);
        self.note(run.output);
        self.outcome.transcript.extend(run.after.state.iter().map(|entry| {
            format!("  state: {} {} {}", entry.urn, entry.id, if entry.is_replaced { "(replaced)" } else { "" })
        }));
        self.outcome.transcript.extend(run.after.cloud.iter().map(|found| format!("  cloud: {:?}", found.identity)));
    }
}

fn deployment(mut program: Program, after: &Snapshot) -> Deployment {
    program.nodes.values_mut().for_each(|node| node.import = None);
    // A policy's create-only reference can force its replacement.
    let is_kept = |node: &Node| node.kind.holds_data() || (node.name > 0 && node.kind != Kind::Policy);
    let kept = program.nodes.iter().filter(|(_, node)| is_kept(node));
    let originals = kept.filter_map(|(slot, _)| Some((*slot, after.of_node(*slot, &program)?.identity.clone())));
    Deployment { originals: originals.collect(), program }
}
