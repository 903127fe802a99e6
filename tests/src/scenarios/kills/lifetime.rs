//! Creates, updates and destroys a stack, with one kill in each step.

use std::collections::BTreeSet;

use anyhow::{Result, bail, ensure};

use super::foreign::Foreign;
use super::oracle::{EXPLICITLY_NAMED, RESOURCES, Snapshot};
use super::point::{Point, Step, Victim};
use super::tally::{Outcome, Tally};
use super::trap::Trap;
use crate::harness::cloud::Cloud;
use crate::harness::engine::{Engine, signal};
use crate::harness::proxy::Proxy;
use crate::harness::sandbox::Sandbox;

const UP: &[&str] = &["up", "--yes", "--skip-preview"];
const DESTROY: &[&str] = &["destroy", "--yes", "--skip-preview"];
/// Verifies that the cloud, the state and the program agree.
const COMPARE: &[&str] = &["preview", "--refresh", "--expect-no-changes"];

const MAX_RERUNS: usize = 3;

pub struct Lifetime<'a> {
    cloud: &'a Cloud,
    trap: &'a Trap,
    sandbox: Sandbox,
    /// Plugins whose engine is gone.
    orphans: Vec<u32>,
    /// Untracked resources left by earlier kills.
    untracked: BTreeSet<(String, String)>,
}

/// The result of an interrupted command.
struct Interruption {
    fired: bool,
    printed: String,
    /// Tokens of requests that the state did not reflect.
    tokens: BTreeSet<String>,
}

impl<'a> Lifetime<'a> {
    pub fn new(cloud: &'a Cloud, proxy: &Proxy, trap: &'a Trap) -> Result<Self> {
        trap.set(None);
        Ok(Self {
            cloud,
            trap,
            sandbox: Sandbox::of_program("kills", proxy.url())?,
            orphans: Vec::new(),
            untracked: BTreeSet::new(),
        })
    }

    /// Runs all steps without kills and counts the calls of each.
    pub fn count_calls(&self) -> Result<[usize; 3]> {
        let mut calls = [0; 3];
        for step in Step::ALL {
            self.begin(step)?;
            self.trap.set(None);
            self.sandbox.succeed(command(step))?;
            calls[step as usize] = self.trap.end().0;
        }
        Ok(calls)
    }

    pub fn run(&mut self, points: &[Point; 3], tally: &mut Tally, listener: &mut dyn FnMut(&str)) -> Result<()> {
        for point in points {
            self.begin(point.step)?;
            let interruption = self.interrupt(point, false, tally)?;
            let (outcome, can_continue) = self.recover(point, &interruption, tally)?;
            listener(&format!("{point:?}: {outcome:?}"));
            tally.add(point.step, point.victim, outcome);
            if !can_continue {
                break;
            }
        }
        Ok(())
    }

    /// Ends a create at `point` while foreign resources have the program's names, by SIGINT if `graceful`. Then runs it
    /// again, with changed inputs if `edited`, and destroys the stack. Returns whether the point was reached.
    pub fn collide(&mut self, point: &Point, graceful: bool, edited: bool) -> Result<bool> {
        let foreign = Foreign::create(self.cloud)?;
        let interruption = self.interrupt(point, graceful, &mut Tally::default())?;
        foreign.ensure_untouched(self.cloud, &self.sandbox)?;
        if edited {
            self.begin(Step::Update)?;
        }
        let output = self.sandbox.run(&[UP, &["--continue-on-error"]].concat())?;
        ensure!(!output.ok && output.all().contains("AlreadyExists"), "no collision was reported:\n{}", output.all());
        foreign.ensure_untouched(self.cloud, &self.sandbox)?;
        self.sandbox.succeed(DESTROY)?;
        foreign.ensure_untouched(self.cloud, &self.sandbox)?;
        Ok(interruption.fired)
    }

    /// Prepares the program for a step.
    fn begin(&self, step: Step) -> Result<()> {
        if step == Step::Update {
            self.sandbox.edit("default: first", "default: second")?;
        }
        Ok(())
    }

    fn interrupt(&mut self, point: &Point, graceful: bool, tally: &mut Tally) -> Result<Interruption> {
        self.trap.set(Some(*point));
        if graceful {
            self.trap.interrupt_only();
        }
        let engine = Engine::start(&self.sandbox, command(point.step))?;
        self.trap.engine(engine.id());
        let output = engine.wait()?;
        let (_, fired, orphans) = self.trap.end();
        self.orphans.extend(orphans);
        if point.victim != Victim::Provider && fired && !graceful {
            // Recover as a user would: a killed engine leaves its lock, and possibly a partly written checkpoint.
            tally.torn += usize::from(self.sandbox.repair_checkpoint()?);
            self.sandbox.succeed(&["cancel", "--yes"])?;
        }
        let tokens = Snapshot::unrecorded_requests(self.cloud, &self.sandbox, point.step)?;
        Ok(Interruption { fired, printed: output.all(), tokens })
    }

    /// Reruns the command. Returns the outcome and whether the stack can continue to the next step.
    fn recover(&mut self, point: &Point, interruption: &Interruption, tally: &mut Tally) -> Result<(Outcome, bool)> {
        let mut printed = interruption.printed.clone();
        let mut done = false;
        for run in 0..MAX_RERUNS {
            let output = self.sandbox.run(command(point.step))?;
            printed.push_str(&output.all());
            done = output.ok;
            tally.repeated += usize::from(run > 0);
            if done {
                break;
            }
        }
        let snapshot = Snapshot::of(self.cloud, &self.sandbox)?;
        let mut outcome = match (interruption.fired, interruption.tokens.is_empty()) {
            (false, _) => Outcome::NotReached,
            (true, true) => Outcome::NothingCutOff,
            (true, false) => Outcome::PickedUp,
        };
        for resource in snapshot.untracked() {
            if !self.untracked.insert(resource.clone()) {
                continue;
            }
            let is_reported = snapshot.is_reported(resource, &printed);
            tally.named += usize::from(is_reported);
            tally.lost += usize::from(!is_reported);
            let is_doubled = EXPLICITLY_NAMED.contains(&resource.0.as_str())
                && snapshot.state.iter().any(|(name, _)| *name == resource.0);
            tally.doubled += usize::from(is_doubled);
            outcome = outcome.max(if is_reported { Outcome::Named } else { Outcome::Lost });
            tally
                .stories
                .push(format!("{}: {resource:?} after {point:?}", if is_reported { "reported" } else { "lost" }));
        }
        for entry in snapshot.stale_entries() {
            outcome = Outcome::Lost;
            tally.stories.push(format!("the state has {entry:?}, which is gone, after {point:?}"));
        }
        if snapshot.entries != snapshot.state.len() {
            outcome = Outcome::Lost;
            tally.stories.push(format!("a resource is in the state twice, after {point:?}"));
        }
        if point.step == Step::Create {
            tally.picked_up += snapshot.resumed(&interruption.tokens);
        }
        if !done {
            ensure!(outcome >= Outcome::Named, "the command keeps failing after {point:?}:\n{printed}");
            return Ok((outcome, false));
        }
        self.compare(point, &printed)?;
        match point.step {
            Step::Delete => ensure!(snapshot.entries == 0, "after the destroy the state has {:?}", snapshot.state),
            Step::Create | Step::Update => ensure!(snapshot.entries == RESOURCES, "the state has {:?}", snapshot.state),
        }
        Ok((outcome, true))
    }

    fn compare(&self, point: &Point, printed: &str) -> Result<()> {
        if point.step == Step::Delete {
            return Ok(());
        }
        let output = self.sandbox.run(COMPARE)?;
        if !output.ok {
            bail!("unexpected changes after {point:?}:\n{}\nbefore that:\n{printed}", output.all());
        }
        Ok(())
    }
}

fn command(step: Step) -> &'static [&'static str] {
    match step {
        Step::Create | Step::Update => UP,
        Step::Delete => DESTROY,
    }
}

impl Drop for Lifetime<'_> {
    fn drop(&mut self) {
        for orphan in &self.orphans {
            // Most have already exited.
            let _ = signal("KILL", &orphan.to_string());
        }
    }
}
