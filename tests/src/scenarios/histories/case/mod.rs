//! One history while it runs.

mod refusals;

use anyhow::Result;
use serde_json::json;

use super::history::{Command, Event, Fault, Flag, History, Selection, Setting, Step, Verb};
use super::kind::{Field, Kind, Subject};
use super::ledger::Ledger;
use super::observation::{Entry, Observation, Seen};
use super::oracle::{Oracle, Turn, Violation};
use super::program::Program;
use super::pulumi::{Pulumi, Scope};
use super::{Failure, Outcome};
use crate::harness::cloud::Cloud;
use crate::scenarios::refusal;

pub(super) struct Case<'a> {
    history: &'a History,
    pub(super) subject: Subject,
    /// The number of steps taken.
    position: usize,
    pub(super) program: Program,
    /// Its part in the current command.
    pub(super) selection: Selection,
    /// What the last command showed.
    pub(super) seen: Seen,
    /// The id that the current command imports, and whether that resource was foreign.
    importing: Option<(String, bool)>,
    oracle: Oracle,
    /// Whether the user answers a refusal by undoing the change.
    pub(super) keeps_data: bool,
    /// The position in the ledger of the object whose refusal the user has answered for the current command.
    answered: Option<usize>,
    /// It has left the stack, because it broke an invariant with either provider.
    pub(super) is_retired: bool,
    pub(super) outcome: Outcome,
}

impl<'a> Case<'a> {
    pub(super) fn new(history: &'a History, subject: Subject) -> Self {
        Self {
            history,
            subject,
            position: 0,
            program: Program::new(subject),
            selection: Selection::Skipped,
            seen: Seen::default(),
            importing: None,
            oracle: Oracle::default(),
            keeps_data: false,
            answered: None,
            is_retired: false,
            outcome: Outcome::default(),
        }
    }

    /// The commands that are still to run.
    pub(super) fn commands(&self) -> impl Iterator<Item = &'a Command> + use<'a> {
        let steps = if self.is_retired { &[] } else { &self.history.steps[self.position..] };
        steps.iter().filter_map(|step| if let Step::Run(command, _) = step { Some(command) } else { None })
    }

    /// Applies the events up to the next command or the end. Takes that command's step too, and sets `selection`.
    pub(super) fn advance(&mut self, ledger: &mut Ledger, cloud: &Cloud, pulumi: &Pulumi<'_>) -> Result<()> {
        while let Some(step) = self.history.steps.get(self.position) {
            self.position += 1;
            if let Step::Run(_, selection) = step {
                self.selection = *selection;
                break;
            }
            self.apply(step, ledger, cloud, pulumi)?;
        }
        Ok(())
    }

    pub(super) fn apply(&mut self, step: &Step, ledger: &mut Ledger, cloud: &Cloud, pulumi: &Pulumi<'_>) -> Result<()> {
        self.outcome.transcript.push(step.to_string());
        if matches!(step, Step::Drift(..) | Step::Option(..)) {
            self.oracle.denied = None;
        }
        match *step {
            Step::Set(field, value) => self.program.set(field, value),
            Step::Drift(field, value) => ledger.drift(cloud, field, value)?,
            Step::Option(setting, true) => drop(self.program.settings.insert(setting)),
            Step::Option(setting, false) => drop(self.program.settings.remove(&setting)),
            Step::Event(event @ (Event::Remove | Event::Declare)) => self.program.is_declared = event == Event::Declare,
            Step::Event(Event::Vanish) => ledger.vanish(cloud)?,
            Step::Event(Event::Foreign) => {
                ledger.add_foreign(cloud, *self.program.values.get(&Field::Key).unwrap_or(&1))?
            }
            Step::Event(Event::NewHome) => {
                pulumi.forget_in_home(&self.subject.name())?;
                for object in &mut ledger.objects {
                    object.is_accounted_for |= object.is_unconfirmed;
                }
            }
            Step::Event(event @ (Event::KeepData | Event::GiveConsent)) => self.keeps_data = event == Event::KeepData,
            Step::Event(Event::Unprotected) => refusal::turn_off(&pulumi.sandbox)?,
            Step::Fault(fault, action) => ledger.armed = Some((fault, action)),
            Step::Run(..) => {}
        }
        Ok(())
    }

    /// Adds the resource to the arguments of a command, and records a planned import in the ledger and the oracle.
    pub(super) fn prepare(&mut self, command: &Command, ledger: &mut Ledger, scope: &mut Scope) {
        let (kind, name) = (self.subject.kind, self.subject.name());
        let is_included = self.selection != Selection::Skipped;
        let imports = match command.verb {
            Verb::Import => true,
            Verb::Up | Verb::Preview => self.program.is_declared && self.program.settings.contains(&Setting::Import),
            Verb::Refresh | Verb::Destroy => false,
        };
        let id =
            ledger.importable(&self.program.values).filter(|_| imports && is_included).map(|object| object.id.clone());
        if let Some(object) = id.as_ref().and_then(|id| ledger.existing(id)).filter(|_| command.verb != Verb::Preview) {
            self.importing = Some((object.id.clone(), object.is_foreign));
            self.oracle.has_lost_secrecy |= !object.is_foreign;
            object.excused.extend(kind.fields());
            (object.is_foreign, object.is_accounted_for) = (false, true);
        }
        let id = id.map(|id| if kind == Kind::Extension { format!("{}#{id}", kind.type_name()) } else { id });
        if command.verb == Verb::Import {
            scope.imports.extend(id.map(|id| json!({"type": kind.token(), "name": name, "id": id})));
        } else if self.program.is_declared && (self.position > 0 || is_included) {
            let is_impatient = ledger.armed.is_some_and(|(fault, _)| fault == Fault::Late);
            scope.program.push(self.program.registration(id, is_impatient));
        }
        if self.selection == Selection::Replaced && self.seen.entries.iter().any(Entry::is_current) {
            scope.replaced.push(name.clone());
        }
        if let Some(targets) = scope.targets.as_mut().filter(|_| is_included) {
            targets.push(name);
        }
    }

    /// Checks the result of a command.
    pub(super) fn observe(&mut self, command: &Command, ledger: &mut Ledger, all: &Observation) {
        let seen = all.resources.get(&self.subject.index).cloned().unwrap_or_default();
        let before = std::mem::replace(&mut self.seen, seen).entries;
        ledger.listed = self.seen.entries.iter().map(|entry| entry.id.clone()).collect();
        if let Some((id, was_foreign)) = self.importing.take()
            && ledger.listed.is_empty()
            && let Some(object) = ledger.existing(&id)
        {
            object.is_foreign = was_foreign && !command.has(Flag::Killed);
        }
        // The engine copies an ignored value from the state to the program's inputs, even one that was imported.
        let ignored = Vec::from_iter(self.subject.kind.fields().iter().filter(|field| self.program.ignores(**field)));
        self.program.written.extend(ignored);
        let is_included = self.selection != Selection::Skipped;
        let (program, seen) = (&self.program, &self.seen);
        let turn = Turn { command, is_included, program, before: &before, seen, all };
        let verdict = self.oracle.check(&turn, ledger).and_then(|()| self.check_answer(command, ledger));
        self.answered = None;
        self.outcome.commands += usize::from(is_included);
        self.outcome.faults.extend(ledger.fired);
        if is_included || verdict.is_err() {
            self.narrate(command, ledger, all);
        }
        match verdict {
            // This is no test of the Go provider.
            Err(_) if command.has(Flag::Peer) => self.is_retired = true,
            Err(violation) => self.fail(violation),
            Ok(()) => {}
        }
    }

    pub(super) fn fail(&mut self, violation: Violation) {
        self.outcome.failure = Some(Failure { violation, steps: self.position });
        self.is_retired = true;
    }

    fn narrate(&mut self, command: &Command, ledger: &Ledger, all: &Observation) {
        let name = self.subject.name();
        let lines = &mut self.outcome.transcript;
        lines.push(Step::Run(command.clone(), self.selection).to_string());
        lines.extend(ledger.calls.iter().map(|call| format!("    AWS: {call}")));
        lines.push(format!("    steps: {:?}", self.seen.operations));
        lines.extend(self.seen.messages.lines().map(|line| format!("    {line}")));
        let others =
            all.messages.iter().filter(|text| text.contains(&name) && !self.seen.messages.contains(text.trim_end()));
        lines.extend(others.map(|text| format!("    message: {}", text.trim_end())));
        lines.extend(self.seen.entries.iter().map(|entry| format!("    state: {entry}")));
        for object in ledger.objects.iter().filter(|object| object.exists) {
            let owner = if object.is_foreign { " (foreign)" } else { "" };
            lines.push(format!("    cloud: {}{owner} {:?}", object.id, object.values));
        }
    }
}
