//! The user's two answers to a refusal to delete data, and their invariant.

use anyhow::Result;

use super::Case;
use crate::scenarios::histories::history::{Command, Selection, Setting, Verb};
use crate::scenarios::histories::kind::Field;
use crate::scenarios::histories::ledger::Ledger;
use crate::scenarios::histories::observation::Entry;
use crate::scenarios::histories::oracle::{Invariant, Violation};
use crate::scenarios::histories::program::container;
use crate::scenarios::histories::pulumi::Pulumi;
use crate::scenarios::refusal::Refusal;

impl Case<'_> {
    /// Whether the next `up` is likely to plan the replacement of a resource that holds data.
    pub(in super::super) fn may_be_refused(&self) -> bool {
        let is_planned = self.selection != Selection::Skipped && self.program.is_declared && !self.is_retired;
        let replaces = |entry: &Entry| {
            self.program.settings.contains(&Setting::ReplaceOnChanges)
                || self.recorded_key(entry) != self.program.values.get(&Field::Key).copied()
        };
        is_planned && self.subject.kind.holds_data() && self.current().is_some_and(replaces)
    }

    /// Answers the refusal in `messages`, if they have one. `is_due` says that the refused command runs next.
    pub(in super::super) fn answer(
        &mut self,
        messages: &str,
        is_due: bool,
        ledger: &Ledger,
        pulumi: &Pulumi<'_>,
    ) -> Result<bool> {
        let Some(refusal) = Refusal::parse(messages) else { return Ok(false) };
        if is_due {
            self.outcome.transcript.extend(messages.lines().map(|line| format!("    preview: {line}")));
        }
        let position = match self.protected_by(&refusal, ledger) {
            Ok(position) => position,
            Err(violation) => {
                self.fail(violation);
                return Ok(true);
            }
        };
        self.answered = is_due.then_some(position);
        let current = self.current().filter(|entry| entry.id == ledger.objects[position].id);
        if let Some(key) = current.filter(|_| self.keeps_data).map(|entry| self.recorded_key(entry)) {
            self.outcome.transcript.push("    the user undoes the change".to_owned());
            self.program.is_declared = true;
            self.program.values.extend(key.map(|key| (Field::Key, key)));
            self.program.settings.remove(&Setting::ReplaceOnChanges);
            if self.selection == Selection::Replaced {
                self.selection = Selection::Included;
            }
            self.outcome.keeps += 1;
        } else {
            self.outcome.transcript.push(format!("    the user pastes {}", refusal.value));
            refusal.paste(&pulumi.sandbox)?;
            self.oracle.consents.insert(refusal.key, (refusal.value, position));
            self.outcome.consents += 1;
        }
        Ok(true)
    }

    /// Checks a command against the answer that preceded it.
    pub(super) fn check_answer(&self, command: &Command, ledger: &Ledger) -> Result<(), Violation> {
        if let Some(refusal) = Refusal::parse(&self.seen.messages) {
            if !matches!(command.verb, Verb::Up | Verb::Preview) {
                return Err(violation("another command than `up` needs a consent"));
            } else if self.answered == Some(self.protected_by(&refusal, ledger)?) {
                return Err(violation("a refusal returned after its answer"));
            }
        }
        let is_kept = |position: &usize| self.oracle.consents.values().all(|(_, named)| named != position);
        match self.answered.filter(is_kept).is_some_and(|position| !ledger.objects[position].exists) {
            true => Err(violation("the step that keeps the data lost it")),
            false => Ok(()),
        }
    }

    /// The position in the ledger of the object that a refusal names.
    fn protected_by(&self, refusal: &Refusal, ledger: &Ledger) -> Result<usize, Violation> {
        if self.oracle.consents.get(&refusal.key).is_some_and(|(value, _)| *value == refusal.value) {
            return Err(violation("a refusal returned after its consent was pasted"));
        }
        let id = refusal.id().or_else(|| Some(&self.current()?.id)).filter(|_| self.subject.kind.holds_data());
        id.and_then(|id| ledger.position(id)).ok_or_else(|| violation("a refusal protects no data"))
    }

    fn current(&self) -> Option<&Entry> {
        self.seen.entries.iter().find(|entry| entry.is_current())
    }

    fn recorded_key(&self, entry: &Entry) -> Option<u8> {
        let inputs = container(self.subject.kind).map_or(&entry.inputs, |name| &entry.inputs[name]);
        self.subject.values(inputs).get(&Field::Key).copied()
    }
}

fn violation(description: &str) -> Violation {
    (Invariant::Refusal, description.to_owned())
}
