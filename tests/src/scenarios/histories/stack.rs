//! Runs histories together in one stack, then lets the stack recover and destroys it.

use std::collections::BTreeMap;
use std::sync::Arc;

use anyhow::{Context, Result, ensure};

use super::case::Case;
use super::gateway::Gateway;
use super::history::{Command, Flag, History, Selection, Setting, Step, Verb};
use super::kind::{Field, MAX_VALUE, Subject};
use super::ledger::Ledger;
use super::oracle::{Invariant, remains, satisfies};
use super::pulumi::{Pulumi, Scope};
use super::{Outcome, Providers};

/// The position of a history is part of an IP address.
pub(super) const MAX_HISTORIES: usize = 250;
/// How often a user runs a command before giving up.
const MAX_ATTEMPTS: usize = 4;

struct Stack<'a> {
    cases: Vec<Case<'a>>,
    gateway: Arc<Gateway>,
    pulumi: Pulumi<'a>,
}

pub(super) fn run(histories: &[History], providers: &Providers) -> Result<Vec<Outcome>> {
    ensure!(histories.len() <= MAX_HISTORIES, "a stack holds at most {MAX_HISTORIES} histories");
    let cases = histories.iter().enumerate();
    let cases = Vec::from_iter(cases.map(|(index, history)| Case::new(history, Subject { kind: history.kind, index })));
    let (gateway, url) = Gateway::start(cases.iter().map(|case| Ledger::new(case.subject)).collect())?;
    let mut stack = Stack { cases, gateway, pulumi: Pulumi::new(&url, providers)? };
    while let Some(command) = stack.next_command() {
        stack.advance(Some(command))?;
        stack.execute(command)?;
    }
    stack.advance(None)?;
    stack.recover()?;
    stack.preview()?;
    stack.destroy()?;
    Ok(stack.cases.into_iter().map(|case| case.outcome).collect())
}

impl<'a> Stack<'a> {
    /// The command that most work is waiting for. Histories that wait for another one are left out with `--target`.
    fn next_command(&self) -> Option<&'a Command> {
        let mut weights = BTreeMap::<&Command, usize>::new();
        for case in &self.cases {
            if let Some(command) = case.commands().next() {
                *weights.entry(command).or_default() += case.commands().count().pow(2);
            }
        }
        weights.into_iter().max_by_key(|(_, weight)| *weight).map(|(command, _)| command)
    }

    fn advance(&mut self, command: Option<&Command>) -> Result<()> {
        let world = &mut *self.gateway.world();
        for (case, ledger) in self.cases.iter_mut().zip(&mut world.ledgers) {
            case.selection = Selection::Skipped;
            if !case.is_retired && case.commands().next() == command {
                case.advance(ledger, &world.cloud, &self.pulumi)?;
            }
            if command.is_none() {
                ledger.armed = None;
            }
        }
        Ok(())
    }

    fn active(&mut self) -> impl Iterator<Item = &mut Case<'a>> {
        self.cases.iter_mut().filter(|case| !case.is_retired)
    }

    /// Runs a command for the selected histories, and checks the skipped ones too.
    fn execute(&mut self, command: &Command) -> Result<()> {
        self.retire()?;
        let reports = match command.verb {
            Verb::Up | Verb::Preview if !command.has(Flag::Peer) => self.answer_previews(command)?,
            _ => Vec::new(),
        };
        // An answer can fail its history.
        self.retire()?;
        let is_targeted = self.active().any(|case| case.selection == Selection::Skipped);
        let mut scope = Scope { targets: is_targeted.then(Vec::new), ..Scope::default() };
        for (case, ledger) in self.cases.iter_mut().zip(&mut self.gateway.world().ledgers) {
            if !case.is_retired {
                case.prepare(command, ledger, &mut scope);
            }
        }
        let is_empty = self.active().all(|case| case.selection == Selection::Skipped)
            || command.verb == Verb::Import && scope.imports.is_empty();
        if !is_empty {
            let label = Step::Run(command.clone(), Selection::Included).to_string();
            let mut observation = self.pulumi.run(&self.gateway, command, scope).context(label.clone())?;
            observation.messages.extend(reports);
            let world = &mut *self.gateway.world();
            world.failure.take().map_or(Ok(()), Err).context(label.clone())?;
            // Otherwise a command that cannot even start would keep every invariant.
            let is_explained = command.is_interrupted()
                || command.has(Flag::ProgramFails)
                || observation.resources.range(..MAX_HISTORIES).any(|(_, seen)| seen.has_error);
            ensure!(observation.has_succeeded || is_explained, "{label} failed:\n{}", observation.messages.join("\n"));
            for (case, ledger) in self.cases.iter_mut().zip(&mut world.ledgers).filter(|(case, _)| !case.is_retired) {
                case.observe(command, ledger, &observation);
                if !case.is_retired {
                    case.answer(&case.seen.messages.clone(), false, ledger, &self.pulumi)?;
                }
            }
        }
        self.gateway.world().ledgers.iter_mut().for_each(Ledger::end_command);
        Ok(())
    }

    /// Previews the replacements that may be refused, and answers each refusal. In the command itself, the first one would
    /// end the run for every history. Returns the messages without a resource, some of which the provider prints only once.
    fn answer_previews(&mut self, command: &Command) -> Result<Vec<String>> {
        let mut reports = Vec::new();
        let mut flags = command.flags.clone();
        flags.retain(|flag| matches!(flag, Flag::Refresh | Flag::RunProgram));
        let preview = Command::new(Verb::Preview, &flags);
        let mut pending = Vec::from_iter((0..self.cases.len()).filter(|index| self.cases[*index].may_be_refused()));
        // The faults are meant for the command.
        let faults = Vec::from_iter(self.gateway.world().ledgers.iter_mut().map(|ledger| ledger.armed.take()));
        while !pending.is_empty() {
            let mut scope = Scope { targets: Some(Vec::new()), ..Scope::default() };
            for index in &pending {
                self.cases[*index].prepare(&preview, &mut self.gateway.world().ledgers[*index], &mut scope);
            }
            let observation = self.pulumi.run(&self.gateway, &preview, scope).context("previewing replacements")?;
            let seen = || observation.resources.range(..MAX_HISTORIES);
            let is_general = |line: &&String| !seen().any(|(_, seen)| seen.messages.contains(line.trim_end()));
            reports.extend(observation.messages.iter().filter(is_general).cloned());
            let count = pending.len();
            for (index, seen) in seen() {
                let ledger = &self.gateway.world().ledgers[*index];
                if self.cases[*index].answer(&seen.messages, true, ledger, &self.pulumi)? || seen.has_error {
                    pending.retain(|other| other != index);
                }
            }
            if pending.len() == count {
                break;
            }
        }
        self.gateway.world().ledgers.iter_mut().zip(faults).for_each(|(ledger, fault)| ledger.armed = fault);
        Ok(reports)
    }

    /// Takes the histories that have failed out of the state, so that they cannot disturb the others.
    fn retire(&mut self) -> Result<()> {
        let mut names = Vec::new();
        for case in self.cases.iter_mut().filter(|case| case.is_retired && !case.seen.entries.is_empty()) {
            case.seen.entries.clear();
            names.push(case.subject.name());
        }
        if names.is_empty() { Ok(()) } else { self.pulumi.forget_in_state(&names) }
    }

    /// Runs `up --refresh` and follows the advice in its errors, until each history has recovered or failed.
    fn recover(&mut self) -> Result<()> {
        let command = Command::new(Verb::Up, &[Flag::Refresh, Flag::ContinueOnError]);
        let mut attempts = vec![0; self.cases.len()];
        self.active().for_each(|case| case.selection = Selection::Included);
        while self.active().any(|case| case.selection != Selection::Skipped) {
            self.execute(&command)?;
            let world = &mut *self.gateway.world();
            // An error in Check, Diff or a refresh ends the run before it reaches the other resources.
            let has_error = self.cases.iter().any(|case| !case.is_retired && case.seen.has_error);
            for (case, ledger) in self.cases.iter_mut().zip(&mut world.ledgers) {
                if case.is_retired || case.selection == Selection::Skipped {
                    continue;
                }
                case.selection = if has_recovered(case, ledger) { Selection::Skipped } else { Selection::Included };
                let attempts = &mut attempts[case.subject.index];
                *attempts += usize::from(case.seen.has_error || case.seen.has_succeeded || !has_error);
                if case.selection == Selection::Included && *attempts >= MAX_ATTEMPTS {
                    let problem = if case.seen.has_error { "keeps failing" } else { "leaves a difference" };
                    case.fail((Invariant::Recovery, format!("up --refresh {problem}")));
                } else if case.seen.messages.contains("pulumi up --replace '") && case.seen.has_error {
                    case.selection = Selection::Replaced;
                } else if let Some(step) = resolve_collision(case, ledger) {
                    case.apply(&step, ledger, &world.cloud, &self.pulumi)?;
                }
            }
        }
        Ok(())
    }

    fn preview(&mut self) -> Result<()> {
        // Undoing a change would hide a replacement that the preview must not have.
        self.active().for_each(|case| case.keeps_data = false);
        loop {
            self.active().for_each(|case| case.selection = Selection::Included);
            self.execute(&Command::new(Verb::Preview, &[]))?;
            let mut was_cut_short = false;
            for case in self.active() {
                was_cut_short |= case.seen.has_error;
                if case.seen.has_error || case.seen.operations.iter().any(|op| op != "same" && op != "refresh") {
                    case.fail((Invariant::Recovery, "the last preview is not empty".to_owned()));
                }
            }
            if !was_cut_short {
                return Ok(());
            }
        }
    }

    fn destroy(&mut self) -> Result<()> {
        for _ in 0..MAX_ATTEMPTS {
            self.execute(&Command::new(Verb::Destroy, &[Flag::ContinueOnError]))?;
            if self.active().all(|case| case.seen.entries.is_empty()) {
                break;
            }
        }
        for (case, ledger) in self.cases.iter_mut().zip(&self.gateway.world().ledgers) {
            let verdict = match case.seen.entries.is_empty() {
                true => remains(ledger),
                false => Err((Invariant::Recovery, "destroy keeps failing".to_owned())),
            };
            if let (Err(violation), false) = (verdict, case.is_retired) {
                case.fail(violation);
            }
        }
        Ok(())
    }
}

fn has_recovered(case: &Case<'_>, ledger: &mut Ledger) -> bool {
    let can_refresh = !case.subject.kind.is_custom();
    match case.seen.entries.as_slice() {
        [] => !case.program.is_declared,
        [entry] if case.program.is_declared && case.seen.has_succeeded && !case.seen.has_error => {
            ledger.object(&entry.id).is_some_and(|object| {
                if object.exists { satisfies(object, &case.program, can_refresh) } else { !can_refresh }
            })
        }
        _ => false,
    }
}

/// After AlreadyExists, a user imports the resource if it is theirs, and otherwise chooses another name.
fn resolve_collision(case: &Case<'_>, ledger: &Ledger) -> Option<Step> {
    let is_own = ledger.importable(&case.program.values).is_some_and(|object| !object.is_foreign);
    let step = if is_own { Step::Option(Setting::Import, true) } else { Step::Set(Field::Key, MAX_VALUE) };
    (case.seen.has_error && case.seen.messages.contains("AlreadyExists") && (is_own || case.subject.kind.is_named()))
        .then_some(step)
}
