//! Runs the steps of one history, then recovers from any failure and destroys the stack.

use anyhow::Result;

use super::history::{Fault, Flavor, History, Step};
use super::kind::Kind;
use super::oracle::{Past, Run, Snapshot, has_namesake_groups};
use super::program::{Program, Setting, slot_of};
use super::pulumi::{Output, Pulumi};
use super::user::{Failure, User};
use super::world::{Identity, Physical, World};
use super::{Outcome, Runner};
use crate::harness::cloud::Cloud;

/// How often a user runs a command before giving up. Each resource can need advice of its own.
const MAX_ATTEMPTS: usize = 12;

struct Session<'a> {
    world: World<'a>,
    pulumi: Pulumi,
    program: Program,
    /// The last program that deployed, and its resources with explicit names.
    deployed: Option<(Program, Vec<Identity>)>,
    /// The flags, plan and output of the last run, if it failed.
    failed: Option<(Vec<Flavor>, Output, Output)>,
    fault: Option<(Kind, Fault)>,
    /// The engine has written a state that it refuses to read, or the emulator has allowed what AWS refuses.
    has_ended: bool,
    past: Past,
    outcome: Outcome,
}

pub(super) fn run(history: &History, cloud: &Cloud, runner: &Runner<'_>) -> Result<Outcome> {
    let world = World(cloud);
    world.reset()?;
    let pulumi = Pulumi::new(cloud.url(), &runner.provider)?;
    let (program, deployed, failed, fault, has_ended, past, outcome) = Default::default();
    let mut session = Session { world, pulumi, program, deployed, failed, fault, has_ended, past, outcome };
    for step in &history.0 {
        session.outcome.steps += 1;
        session.step(*step)?;
        if session.is_over() {
            return Ok(session.outcome);
        }
    }
    session.step(Step::Revert)?;
    if session.has_ended {
        return Ok(session.outcome);
    }
    if let (Some(peer), Some((program, _)), None) = (&runner.peer, session.deployed.clone(), &session.failed) {
        session.pulumi.use_provider(peer)?;
        let plan = session.pulumi.run(&program, &["preview"], || Ok(false))?;
        session.pulumi.use_provider(&runner.provider)?;
        if !plan.has_succeeded || plan.steps.iter().any(|(operation, _)| operation == "replace") {
            session.note(&plan);
            session.fail("a switch back to the Go provider plans a replacement, or fails");
        }
    }
    session.fault = None;
    if session.outcome.violation.is_none() && !session.command(None, &[])? {
        session.fail("destroy fails");
    }
    Ok(session.outcome)
}

impl Session<'_> {
    fn step(&mut self, step: Step) -> Result<()> {
        self.outcome.transcript.push(format!("{step:?}"));
        step.edit(&mut self.program);
        match step {
            Step::Manual(slot) => {
                let found = self
                    .snapshot()?
                    .of_node(slot, &self.program)
                    .filter(|found| !found.is_changed())
                    .map(|found| found.identity.clone());
                if let Some(identity) = found.filter(|identity| !self.past.foreign.contains(identity))
                    && self.world.change(&identity)?
                {
                    self.past.changed.push(identity);
                }
            }
            Step::Foreign(slot) | Step::Adopt(slot) => self.create_foreign(slot, step == Step::Adopt(slot))?,
            Step::Fault(slot, fault) => {
                self.fault = self
                    .program
                    .nodes
                    .get(&slot)
                    .filter(|node| node.kind != Kind::Object)
                    .map(|node| (node.kind, fault));
            }
            Step::Up(flavor) => _ = self.command(Some(self.program.clone()), &[flavor])?,
            Step::Destroy => _ = self.command(None, &[])?,
            Step::Revert if self.failed.is_some() => self.revert()?,
            Step::Retry if self.failed.is_some() => self.recover(true)?,
            _ => {}
        }
        Ok(())
    }

    fn create_foreign(&mut self, slot: usize, is_imported: bool) -> Result<()> {
        let Some(node) = self.program.nodes.get(&slot) else { return Ok(()) };
        let snapshot = self.snapshot()?;
        // No provider can tell a resource in the state from one that has taken its place.
        let is_listed = snapshot.state.iter().any(|entry| {
            entry.kind == node.kind
                && !entry.has_errors
                && entry.inputs.pointer(node.kind.facts().name).and_then(|it| it.as_str())
                    == node.kind.name(node.name).as_deref()
        });
        let Some(identity) =
            (if is_listed { None } else { self.world.create_foreign(node, self.program.region_of(node))? })
        else {
            return Ok(());
        };
        if has_namesake_groups(self.world.resources()?.iter()) {
            self.end_with_namesakes();
        }
        if let (true, Some(node)) = (is_imported, self.program.nodes.get_mut(&slot)) {
            node.import = Some(identity.id.clone());
            self.past.released.push(identity);
        } else {
            self.past.foreign.push(identity);
        }
        Ok(())
    }

    /// The last program that deployed deploys again, and keeps the named resources that the failure has left.
    fn revert(&mut self) -> Result<()> {
        let Some((program, named)) = self.deployed.clone() else { return Ok(()) };
        let before = self.snapshot()?;
        self.program = program;
        self.recover(false)?;
        let after = self.snapshot()?;
        let is_lost = |identity: &&Identity| before.find(identity).is_some() && after.find(identity).is_none();
        if named.iter().any(|identity| is_lost(&identity)) && !self.has_ended {
            self.fail("a revert loses a resource");
        }
        Ok(())
    }

    /// Runs `up` and follows the advice in its errors until it succeeds.
    fn recover(&mut self, is_retry: bool) -> Result<()> {
        let (mut user, mut flags) = (User::new(is_retry), Vec::new());
        let mut is_fresh = !is_retry;
        if let (true, Some((earlier, ..))) = (is_retry, &self.failed) {
            flags.extend(earlier.iter().filter(|flag| matches!(flag, Flavor::Replace(_))));
        }
        let settings = Vec::from_iter(self.program.nodes.iter().map(|(slot, node)| (*slot, node.settings.clone())));
        for attempt in 0..MAX_ATTEMPTS {
            if let (false, Some((_, plan, run))) = (is_fresh, &self.failed) {
                let state = self.pulumi.state()?;
                let names_foreign = |(_, error): &(String, String)| {
                    error.contains("lready")
                        && self.past.foreign.iter().any(|it| {
                            error.contains(it.id.rsplit('/').next().unwrap_or_default())
                                && error.contains(it.kind.facts().cfn_type)
                        })
                };
                if run.errors.iter().any(names_foreign) {
                    self.outcome.exceptions.push("the program needs a name that someone else has");
                    return Ok(());
                }
                // The first retry may only have to get past a fault.
                if !user.follow(&Failure { plan, run, state: &state }, &mut self.program, &mut flags) && attempt > 0 {
                    break;
                }
            }
            is_fresh = false;
            let targets = Vec::from_iter(flags.extract_if(.., |flag| flag.is_target()));
            if !targets.is_empty() {
                self.command(Some(self.program.clone()), &targets)?;
            }
            if self.is_over() || self.command(Some(self.program.clone()), &flags)? || self.is_over() {
                // Options that were set on advice go again.
                for (slot, settings) in settings {
                    self.program.nodes.entry(slot).and_modify(|node| node.settings = settings);
                }
                return Ok(());
            }
        }
        self.fail(if is_retry {
            "the advice does not get a program deployed"
        } else {
            "the last program that deployed does not deploy again"
        });
        Ok(())
    }

    /// Previews and runs `up`, or without a program `destroy`, and checks the invariants. Returns whether it succeeded.
    fn command(&mut self, program: Option<Program>, flags: &[Flavor]) -> Result<bool> {
        let (before, fault) = (self.snapshot()?, self.fault.take());
        let mut arguments = Vec::new();
        for flag in flags {
            match (flag, &program) {
                (Flavor::Refresh, _) => arguments.push("--refresh".to_owned()),
                (Flavor::Replace(slot), Some(program)) => {
                    let node =
                        program.nodes.get(slot).filter(|node| before.state.iter().any(|entry| entry.urn == node.urn()));
                    arguments.extend(node.map(|node| format!("--replace={}", node.urn())));
                }
                (Flavor::Target(slot), _) => arguments.push(format!("--target=**::r{slot}*")),
                _ => {}
            }
        }
        let mut arguments = Vec::from_iter(arguments.iter().map(String::as_str));
        let plan = match &program {
            Some(program) => self.pulumi.run(program, &[&["preview"], &arguments[..]].concat(), || Ok(false))?,
            None => {
                let steps = before.state.iter().map(|entry| ("delete".to_owned(), entry.urn.clone())).collect();
                Output { has_succeeded: true, steps, ..Output::default() }
            }
        };
        // With this flag, the engine never answers a registration whose delete before the replacement has failed.
        let continues = flags.contains(&Flavor::ContinueOnError)
            && !matches!(fault, Some((_, Fault::DeleteDenied | Fault::Abandoned)));
        arguments.extend(continues.then_some("--continue-on-error"));
        arguments.splice(..0, [if program.is_some() { "up" } else { "destroy" }, "--yes", "--skip-preview"]);
        let running = Program { throws: flags.contains(&Flavor::Throws), ..program.clone().unwrap_or_default() };
        let output = match plan.has_succeeded {
            true => self.run_with_fault(&running, &arguments, fault)?,
            false => Output { errors: plan.errors.clone(), ..Output::default() },
        };
        let after = self.snapshot()?;
        self.outcome.commands += 1;
        self.outcome.transcript.push(format!("  $ {}\n  plan: {:?}", arguments.join(" "), plan.steps));
        self.note(&output);
        self.outcome.transcript.extend(after.state.iter().map(|entry| {
            format!("  state: {} {} {}", entry.urn, entry.id, if entry.is_replaced { "(replaced)" } else { "" })
        }));
        self.outcome.transcript.extend(after.cloud.iter().map(|found| format!("  cloud: {:?}", found.identity)));
        let run = Run {
            program: program.as_ref(),
            flags,
            has_fault: fault.is_some(),
            plan: &plan,
            output: &output,
            before: &before,
            after: &after,
        };
        if let Err(violation) = run.check(&mut self.past, &mut self.outcome.exceptions) {
            self.fail(violation);
        }
        // If the create of a renamed resource fails, the engine deletes the old one although it skips the dependents.
        let dangles = |error: &str| {
            ["missing dependency", "unknown provider"].iter().any(|it| error.contains(&format!("refers to {it}")))
        };
        if continues && output.errors.iter().any(|(_, error)| dangles(error)) {
            self.outcome.exceptions.push("with `--continue-on-error`, the engine drops a dependency from the state");
            self.has_ended = true;
        }
        // A renamed resource is created before the run deletes its namesake.
        let was_recreated = |old: &Physical| {
            self.program
                .nodes
                .keys()
                .any(|slot| plan.has_step(*slot, &["create"]) && before.lists_in(*slot, &old.identity))
        };
        // After `--replace`, the engine has not called Diff, so a revert cannot take the old resource back.
        let was_forced = |old: &Physical| self.past.forced.contains(&old.identity);
        let deleted = before.cloud.iter().filter(|old| after.find(&old.identity).is_none());
        let both = deleted.filter(|old| was_recreated(old) || was_forced(old));
        if has_namesake_groups(after.cloud.iter().chain(both)) {
            self.end_with_namesakes();
        }
        for flag in flags {
            let Flavor::Replace(slot) = flag else { continue };
            let replaced = after.state.iter().filter(|entry| entry.is_replaced && slot_of(&entry.urn) == Some(*slot));
            self.past.forced.extend(replaced.flat_map(|entry| after.named_by(entry)).map(|old| old.identity.clone()));
        }
        // A targeted run does not deploy the program.
        let has_succeeded = output.has_succeeded && !flags.iter().any(Flavor::is_target);
        let output = Output { has_succeeded, ..output };
        self.remember(program, &output, &before, &after);
        self.failed = (!has_succeeded).then(|| (flags.to_vec(), plan, output));
        Ok(has_succeeded)
    }

    fn run_with_fault(&self, program: &Program, arguments: &[&str], fault: Option<(Kind, Fault)>) -> Result<Output> {
        fault.map(|(kind, fault)| self.world.arm(kind, fault)).transpose()?;
        let mut abandoned = None;
        let output = self.pulumi.run(program, arguments, || {
            if let Some((kind, Fault::Abandoned)) = fault {
                abandoned = self.world.running_create(kind)?;
            }
            Ok(abandoned.is_some())
        })?;
        if let Some((kind, Fault::Abandoned)) = fault {
            // The provider may have canceled the request instead.
            let _ = self.world.running_create(kind)?.map(|token| self.world.0.fail(&token, "ServiceLimitExceeded"));
        }
        self.world.0.clear_rules()?;
        Ok(output)
    }

    fn remember(&mut self, program: Option<Program>, output: &Output, before: &Snapshot, after: &Snapshot) {
        self.past.has_failure |= !output.has_succeeded;
        let listed = |identity: &Identity| {
            after.state.iter().filter(|entry| !entry.is_deleted).any(|entry| {
                after.named_by(entry).all(|it| it.identity == *identity) && after.named_by(entry).next().is_some()
            })
        };
        self.past.released.retain(|identity| !listed(identity));
        let created =
            after.cloud.iter().map(|found| &found.identity).filter(|identity| before.find(identity).is_none());
        self.past.unfinished.extend(created.filter(|_| !output.has_succeeded).cloned());
        let Some(mut program) = program else {
            if output.has_succeeded {
                self.deployed = None;
            }
            return;
        };
        for (slot, node) in &program.nodes {
            let Some(found) = after.of_node(*slot, &program).map(|found| &found.identity) else { continue };
            if output.has_step(*slot, &["import", "import-replacement"]) {
                self.past.imported.push(found.clone());
            } else if output.has_succeeded && node.edited > 0 {
                self.past.imported.retain(|identity| identity != found);
            }
            // An import is declared for one run.
            if node.import.as_ref() == Some(&found.id) {
                self.program.nodes.entry(*slot).and_modify(|node| node.import = None);
            }
        }
        if output.has_succeeded {
            self.past.unfinished.clear();
            program.nodes.values_mut().for_each(|node| node.import = None);
            // An option or a create-only reference can force the replacement of a resource, and zones may share a name.
            let is_named = |node: &super::program::Node| {
                node.name > 0 && !matches!(node.kind, Kind::Policy | Kind::Zone) && !node.has(Setting::ReplaceWith)
            };
            let named = program
                .nodes
                .iter()
                .filter(|(_, node)| is_named(node))
                .filter_map(|(slot, _)| after.of_node(*slot, &program));
            self.deployed = Some((program.clone(), named.map(|found| found.identity.clone()).collect()));
        }
    }

    fn is_over(&self) -> bool {
        self.outcome.violation.is_some() || self.has_ended
    }

    fn snapshot(&self) -> Result<Snapshot> {
        Ok(Snapshot { cloud: self.world.resources()?, state: self.pulumi.state()? })
    }

    fn note(&mut self, output: &Output) {
        let messages = output.warnings.iter().chain(&output.errors);
        self.outcome.transcript.extend(messages.map(|(urn, message)| format!("  {urn}: {}", message.trim())));
    }

    fn end_with_namesakes(&mut self) {
        self.outcome.exceptions.push("two security groups have one name, which AWS would refuse");
        self.has_ended = true;
    }

    fn fail(&mut self, violation: &str) {
        self.outcome.violation.get_or_insert_with(|| violation.to_owned());
    }
}
