//! Runs the steps of one history, then recovers from any failure and destroys the stack.

mod command;
mod others;
mod recovery;
mod refusals;

use std::path::Path;

use anyhow::Result;

use super::Outcome;
use super::exception::Exception;
use super::history::{Answer, Fault, Flavor, History, Operation, Step};
use super::kind::Kind;
use super::oracle::Past;
use super::program::{Program, Setting};
use super::pulumi::{Output, Pulumi, STACK, Shell};
use super::snapshot::Snapshot;
use super::user::Refused;
use super::world::{Identity, SECOND_ACCOUNT, World};
use crate::harness::cloud::{ACCOUNT, Cloud};
use crate::scenarios::refusal;

pub(super) const CRASH: &str = "a command hangs or crashes, or the harness fails";

/// The provider that runs a history, and why.
#[derive(Clone, Copy)]
pub(super) enum Subject<'a> {
    /// With a peer, which previews the last program that deployed.
    Tested { provider: &'a Path, peer: Option<&'a Path> },
    /// The Go provider is slow, so it runs without previews, and only the steps that the comparison needs.
    /// It knows no consents, so it may delete a store without one.
    Peer { provider: &'a Path, steps: usize },
}

struct Session<'a> {
    subject: Subject<'a>,
    world: World<'a>,
    pulumi: Pulumi,
    program: Program,
    /// The account of the credentials.
    account: &'static str,
    deployed: Option<Deployment>,
    /// The last `up` or `destroy`, if it failed.
    failed: Option<FailedRun>,
    /// The program and the `--replace` flags with which the next run must resume a killed create.
    resumable: Option<(Program, Vec<Flavor>)>,
    fault: Option<(Kind, Fault)>,
    answer: Answer,
    /// The resources whose consent was pasted for the next `up`.
    just_allowed: Vec<Identity>,
    /// Whether the state lacks regions and accounts. No provider can then tell that either has changed.
    is_unlocated: bool,
    other_stacks: usize,
    past: Past,
    outcome: Outcome,
}

/// The last program that deployed.
#[derive(Clone)]
struct Deployment {
    program: Program,
    /// The resources that a revert must keep, with their slots.
    originals: Vec<(usize, Identity)>,
}

struct FailedRun {
    flags: Vec<Flavor>,
    plan: Output,
    output: Output,
    refusals: Vec<Refused>,
}

pub(super) fn run(history: &History, cloud: &Cloud, subject: Subject<'_>) -> Result<Outcome> {
    let world = World(cloud);
    world.reset()?;
    let (Subject::Tested { provider, .. } | Subject::Peer { provider, .. }) = subject;
    let pulumi = Pulumi::new(cloud.url(), provider)?;
    let outcome = Outcome { uses_cli: pulumi.sandbox.uses_cli(), ..Outcome::default() };
    let mut session = Session {
        subject,
        world,
        pulumi,
        program: Program::default(),
        account: ACCOUNT,
        deployed: None,
        failed: None,
        resumable: None,
        fault: None,
        answer: Answer::Consent,
        just_allowed: Vec::new(),
        is_unlocated: false,
        other_stacks: 0,
        past: Past::default(),
        outcome,
    };
    // One history must not cost a long search its results.
    if let Err(error) = session.run(history) {
        session.outcome.transcript.push(format!("{error:#}"));
        session.fail(CRASH);
    }
    Ok(session.outcome)
}

impl Session<'_> {
    fn run(&mut self, history: &History) -> Result<()> {
        for step in history.0.iter().chain([&Step::Revert]) {
            if self.start_step() {
                self.step(*step)?;
            }
        }
        if !self.start_step() {
            return Ok(());
        }
        self.switch_back()?;
        self.fault = None;
        self.world.empty_buckets()?;
        if !self.is_over() && !self.command(Operation::Destroy, &[])? {
            self.fail("destroy fails");
        }
        Ok(())
    }

    /// Returns false if the history is over.
    fn start_step(&mut self) -> bool {
        let is_compared = matches!(self.subject, Subject::Peer { steps, .. } if self.outcome.steps >= steps);
        let starts = !is_compared && !self.is_over();
        self.outcome.steps += usize::from(starts);
        starts
    }

    fn step(&mut self, step: Step) -> Result<()> {
        self.outcome.transcript.push(format!("{step:?}"));
        self.edit(step);
        match step {
            Step::JournalOff => self.past.is_journal_off = true,
            Step::ForgetLocations => self.forget_locations()?,
            Step::Manual(slot) => self.change_by_hand(slot)?,
            Step::Fill(slot) => self.fill(slot)?,
            Step::Foreign(slot) | Step::Adopt(slot) => self.create_foreign(slot, step == Step::Adopt(slot))?,
            Step::Neighbor(slot) => self.take_over(slot)?,
            Step::SecondAccount => self.deploy_in_second_account()?,
            Step::WrongAccount(operation) => self.use_wrong_account(operation)?,
            Step::Fault(slot, fault) => {
                let node = self.program.nodes.get(&slot).filter(|node| node.kind != Kind::Object);
                self.fault = node.map(|node| (node.kind, fault));
            }
            Step::Up(flavor) => _ = self.command(Operation::Up, &[flavor])?,
            Step::Destroy => _ = self.command(Operation::Destroy, &[])?,
            Step::Revert | Step::RevertKeepingVersion if self.failed.is_some() => {
                self.revert(step == Step::RevertKeepingVersion)?;
            }
            Step::Retry if self.failed.is_some() => self.retry()?,
            Step::Respond if self.failed.as_ref().is_some_and(|failed| !failed.refusals.is_empty()) => self.retry()?,
            Step::Answer(answer) => self.answer = answer,
            Step::Unprotected => refusal::turn_off(&self.pulumi.sandbox)?,
            _ => {}
        }
        Ok(())
    }

    fn edit(&mut self, step: Step) {
        let old = &self.program;
        let mut new = old.clone();
        step.edit(&mut new);
        let keeps_regions = old.default_region() == new.default_region()
            && new.nodes.iter().all(|(slot, node)| {
                old.nodes.get(slot).is_none_or(|former| old.region_of(former) == new.region_of(node))
            });
        if keeps_regions || !self.is_unlocated {
            self.program = new;
        }
    }

    /// Applies only while the program is deployed, and each resource is in its provider's region.
    fn forget_locations(&mut self) -> Result<()> {
        let snapshot = self.snapshot()?;
        let program = &self.program;
        let is_at_home = program.nodes.iter().all(|(slot, node)| {
            snapshot.of_node(*slot, program).is_some_and(|found| !found.identity.is_outside(program.region_of(node)))
        });
        if is_at_home && self.failed.is_none() && self.deployed.as_ref().is_some_and(|it| it.program == *program) {
            self.is_unlocated = true;
            self.pulumi.forget_locations()?;
        }
        Ok(())
    }

    /// Skips an `up` that creates a resource without a Diff, because nothing shows that create its stack's account.
    fn use_wrong_account(&mut self, operation: Operation) -> Result<()> {
        let snapshot = self.snapshot()?;
        let may_create =
            self.program.nodes.values().any(|node| {
                snapshot.entry_of(node).is_none() || node.import.is_some() || node.has(Setting::ReplaceWith)
            });
        if self.is_unlocated || self.failed.is_some() || (operation == Operation::Up && may_create) {
            return Ok(());
        }
        self.account = SECOND_ACCOUNT;
        self.command(operation, &[])?;
        self.account = ACCOUNT;
        Ok(())
    }

    /// The Go provider previews the last program that deployed.
    fn switch_back(&mut self) -> Result<()> {
        let Subject::Tested { provider, peer: Some(peer) } = self.subject else { return Ok(()) };
        let Some(deployed) = self.deployed.as_ref().filter(|_| self.failed.is_none()) else { return Ok(()) };
        self.pulumi.use_provider(peer)?;
        let plan = self.pulumi.run(self.shell(), &deployed.program, &["preview"], || Ok(None))?;
        self.pulumi.use_provider(provider)?;
        if !plan.has_succeeded || plan.steps.iter().any(|(operation, _)| operation == "replace") {
            self.note(&plan);
            self.fail("a switch back to the Go provider plans a replacement, or fails");
        }
        Ok(())
    }

    fn shell(&self) -> Shell<'static> {
        Shell {
            stack: STACK,
            account: self.account,
            is_journal_off: self.past.is_journal_off,
            writes_checkpoints: false,
        }
    }

    fn is_over(&self) -> bool {
        self.outcome.violation.is_some() || self.outcome.has_ended_early
    }

    fn snapshot(&self) -> Result<Snapshot> {
        Ok(Snapshot { cloud: self.world.resources()?, state: self.pulumi.state()? })
    }

    fn note(&mut self, output: &Output) {
        let messages = output.warnings.iter().chain(&output.errors);
        self.outcome.transcript.extend(messages.map(|(urn, message)| format!("  {urn}: {}", message.trim())));
    }

    fn allow(&mut self, exception: Exception) {
        self.outcome.transcript.push(format!("  exception: {}", exception.name()));
        self.outcome.exceptions.push((self.outcome.steps, exception));
    }

    fn fail(&mut self, violation: &str) {
        self.outcome.violation.get_or_insert_with(|| violation.to_owned());
    }
}
