//! The invariants. They compare the ledger with the program, the state and the messages, and use no code of the provider.

use std::collections::BTreeMap;
use std::mem::take;

use super::history::{Action, Command, Fault, Flag, Setting, Verb, words};
use super::kind::{Field, Kind, SECRET, Values};
use super::ledger::{Ledger, Object};
use super::observation::{Entry, Observation, Seen};
use super::program::{Program, container};

words! {
    /// A rule that every history must keep.
    Invariant {
        /// Except if the provider's delete was meant for that resource, and failed or was interrupted.
        Deleted = "nothing that the state lists was deleted",
        /// Except if its create never finished, or the run checked no resource.
        Consent = "no `up` deleted a store without a consent for that record",
        /// Only an `up` or its preview is refused, and only for a resource that exists and holds data.
        /// The consent ends the refusal, and so does the step that keeps the data, which then still exists.
        Refusal = "a refusal is justified, and both answers work",
        /// Except if the read before an overwriting create was denied, and the run warned.
        Foreign = "foreign resources and values are untouched",
        /// This covers the state, the journal, the output and the RPC log.
        /// Except if an import, a killed update or the Go provider exposed the secret.
        Secret = "no secret is in clear",
        /// Except if only the journal knew of it, and the home folder changed.
        Orphan = "every created resource is in the state or was named",
        /// The resource is in the state after that run, unless the run was killed.
        Recorded = "an answered create is recorded",
        /// Except for drift or a killed update, until a refresh or an edit,
        /// and for a value that no read has shown since the create warned of it.
        Applied = "a successful run applied the program or warned",
        /// The rerun of a denied update sends the same patch, except after drift, an ignored value or a refresh.
        SamePlan = "the same program gives the same plan",
        /// Only `up` and `destroy` change their targets, and no Update follows a custom resource's failed Create.
        Protocol = "only permitted requests are sent",
        /// After `up --refresh` and the advice in any error, the preview is empty and `destroy` succeeds.
        Recovery = "the stack recovers",
    }
}

/// A broken invariant, with a description that contains no id or value.
pub(super) type Violation = (Invariant, String);

/// One command as it concerns one resource.
pub(super) struct Turn<'a> {
    pub(super) command: &'a Command,
    /// Whether the command targeted the resource.
    pub(super) is_included: bool,
    pub(super) program: &'a Program,
    pub(super) before: &'a [Entry],
    pub(super) seen: &'a Seen,
    pub(super) all: &'a Observation,
}

/// What the oracle remembers beside the ledger.
#[derive(Default)]
pub(super) struct Oracle {
    /// The consents in the stack's config by key, each with the position in the ledger of the object that its refusal named.
    pub(super) consents: BTreeMap<String, (String, usize)>,
    /// A secret has reached a place where no provider can know that it is one.
    pub(super) has_lost_secrecy: bool,
    /// The program and the patch of an update that was denied, while nothing else has happened.
    pub(super) denied: Option<(Values, String)>,
}

impl Turn<'_> {
    fn lists(&self, id: &str) -> bool {
        self.seen.entries.iter().any(|entry| entry.id == id)
    }

    fn current(&self) -> Option<&Entry> {
        self.seen.entries.iter().find(|entry| entry.is_current())
    }

    /// A command that the Go provider runs counts as a refresh too.
    fn refreshes(&self) -> bool {
        let command = self.command;
        self.is_included && (command.verb == Verb::Refresh || command.has(Flag::Refresh) || command.has(Flag::Peer))
    }

    /// Whether the engine may have died before it saved the resource's step.
    fn was_killed_before_saving(&self) -> bool {
        self.command.has(Flag::Killed) && !self.seen.has_succeeded
    }
}

impl Oracle {
    pub(super) fn check(&mut self, turn: &Turn<'_>, ledger: &mut Ledger) -> Result<(), Violation> {
        self.update_ledger(turn, ledger);
        requests(turn, ledger)?;
        self.stores(turn, ledger)?;
        deletions(turn, ledger)?;
        self.secrets(turn, ledger)?;
        self.plans(turn, ledger)?;
        let is_applied = turn.command.verb == Verb::Up && turn.is_included && turn.seen.has_succeeded;
        // A kill can swallow warnings.
        if is_applied && turn.program.is_declared && !turn.command.has(Flag::Killed) {
            applied(turn, ledger)?;
        }
        Ok(())
    }

    /// Notes what the messages reported, and what the provider cannot know.
    fn update_ledger(&mut self, turn: &Turn<'_>, ledger: &mut Ledger) {
        let (kind, name) = (ledger.subject.kind, ledger.subject.name());
        let is_unanswered = ledger.fired == Some(Fault::StallUnanswered)
            || kind.is_custom() && ledger.fired.is_some_and(|fault| fault == Fault::Late || fault.is_stall());
        let may_have_warned =
            turn.command.has(Flag::Killed) && matches!(ledger.fired, Some(Fault::IgnoreNumber | Fault::IgnoreText));
        self.has_lost_secrecy |= turn.command.has(Flag::Peer);
        // A denied read does not stop a create, so a handler that overwrites takes over the resource, with a warning.
        let has_warned = turn.seen.messages.contains("could not check whether") || turn.command.has(Flag::Killed);
        if ledger.fired == Some(Fault::DenyRead) && has_warned {
            for write in ledger.writes.iter_mut().filter(|write| write.action == Action::Create && write.hit_foreign) {
                write.hit_foreign = false;
                ledger
                    .objects
                    .iter_mut()
                    .filter(|object| object.id == write.id)
                    .for_each(|object| object.is_foreign = false);
            }
        }
        for object in &mut ledger.objects {
            let is_finished = |entry: &Entry| entry.id == object.id && entry.init_errors.is_empty();
            object.is_half_created &=
                !object.exists || !turn.seen.entries.iter().any(|entry| is_finished(entry) && entry.is_current());
            // A refresh or an import is the user's way to accept a resource as it is.
            object.has_failed &=
                !turn.refreshes() && !turn.seen.operations.iter().any(|operation| operation == "import");
            for write in ledger.writes.iter().filter(|write| write.id == object.id && object.exists) {
                object.is_unconfirmed |= write.changed_existence && (is_unanswered || turn.was_killed_before_saving());
                // Nothing records a killed update, nor a killed create that overwrote the state's resource.
                if turn.was_killed_before_saving() && !write.changed_existence {
                    object.excused.extend(write.changed.iter().chain(&write.excused));
                    self.has_lost_secrecy |= write.changed.contains(&Field::Secret);
                }
                if may_have_warned {
                    object.excused.extend([Field::Number, Field::Text]);
                    let is_unseen = write.action == Action::Create || object.never_returned.contains_key(&Field::Text);
                    if is_unseen && turn.seen.has_succeeded {
                        object
                            .never_returned
                            .extend(turn.program.values.get(&Field::Text).map(|value| (Field::Text, *value)));
                    }
                }
            }
            for field in kind.fields() {
                let differs = object.values.get(field) != turn.program.values.get(field);
                if differs && kind.path(*field).iter().any(|property| mentions(&turn.seen.messages, property)) {
                    object.excused.insert(*field);
                }
            }
            // An entry that waits for its replacement stands for a deleted resource, even if the new one has its id.
            if turn.seen.entries.iter().any(|entry| entry.id == object.id && !entry.pending_replacement) {
                (object.is_accounted_for, object.is_unconfirmed) = (false, false);
                continue;
            }
            // Without an answer there is no id to name. The engine's own warning about pending operations does not count.
            let names_it = |message: &String| {
                object.tokens.iter().chain([&object.id]).any(|word| message.contains(word))
                    || object.is_unconfirmed && message.contains(&name) && message.contains("was interrupted")
            };
            // While a custom resource stays in the state, the provider can still clean up its old versions.
            let is_final = !kind.is_custom()
                || turn.seen.entries.is_empty()
                || !turn.seen.deleted.is_empty()
                || turn
                    .all
                    .messages
                    .iter()
                    .any(|message| message.contains(&name) && message.contains("was interrupted"));
            if object.exists && !object.is_accounted_for && is_final {
                object.is_accounted_for = turn.all.messages.iter().any(names_it);
            }
        }
    }

    fn stores(&self, turn: &Turn<'_>, ledger: &Ledger) -> Result<(), Violation> {
        let is_guarded =
            ledger.subject.kind == Kind::Store && turn.command.verb == Verb::Up && !turn.command.has(Flag::Peer);
        let is_allowed = |position: usize| {
            ledger.objects[position].is_half_created || self.consents.values().any(|(_, named)| *named == position)
        };
        let mut deletes = ledger.writes.iter().filter(|write| write.action == Action::Delete);
        match is_guarded && deletes.any(|write| !is_allowed(write.position)) {
            true => Err((Invariant::Consent, "the user had not consented to the delete".to_owned())),
            false => Ok(()),
        }
    }

    fn secrets(&self, turn: &Turn<'_>, ledger: &Ledger) -> Result<(), Violation> {
        if self.has_lost_secrecy || !ledger.subject.kind.fields().contains(&Field::Secret) {
            return Ok(());
        }
        let secret = format!("{SECRET}{}", ledger.subject.name());
        match turn.all.leaks.iter().find(|(_, leaked)| *leaked == secret) {
            Some((place, _)) => Err((Invariant::Secret, format!("the {place} has a secret"))),
            None => Ok(()),
        }
    }

    fn plans(&mut self, turn: &Turn<'_>, ledger: &Ledger) -> Result<(), Violation> {
        if turn.refreshes() {
            self.denied = None;
        }
        if ledger.patches.is_empty() && ledger.writes.is_empty() {
            return Ok(());
        }
        let patch = ledger.patches.first().cloned().unwrap_or_default();
        let denied = self.denied.take().filter(|(values, _)| *values == turn.program.values && !patch.is_empty());
        // A failure makes the engine refresh the resource, which may rightly reveal drift or an ignored value.
        let is_known = ledger.objects.iter().all(|object| !object.has_drifted && object.excused.is_empty());
        if ledger.fired == Some(Fault::Fail) && ledger.writes.is_empty() && !patch.is_empty() && is_known {
            self.denied = Some((turn.program.values.clone(), patch.clone()));
        }
        match denied {
            Some((_, earlier)) if earlier != patch => {
                Err((Invariant::SamePlan, "the rerun of a denied update sent another patch".to_owned()))
            }
            _ => Ok(()),
        }
    }
}

fn requests(turn: &Turn<'_>, ledger: &Ledger) -> Result<(), Violation> {
    for write in &ledger.writes {
        let action = write.action.word();
        if write.hit_foreign {
            return Err((Invariant::Foreign, format!("a {action} changed a foreign resource")));
        }
        if !turn.is_included || !matches!(turn.command.verb, Verb::Up | Verb::Destroy) {
            return Err((Invariant::Protocol, format!("a command that must change nothing sent a {action}")));
        }
        if write.action == Action::Update && write.hit_broken {
            return Err((Invariant::Protocol, "Update followed a failed Create".to_owned()));
        }
        let is_unowned =
            |field: &&Field| matches!(field, Field::Number | Field::Text) && !turn.program.written.contains(field);
        if write.action == Action::Update && write.changed.iter().any(|field| is_unowned(&field)) {
            return Err((Invariant::Foreign, "an update changed a property that no program wrote".to_owned()));
        }
    }
    for object in ledger.objects.iter().filter(|object| object.exists) {
        if object.is_foreign && turn.lists(&object.id) {
            return Err((Invariant::Foreign, "the state lists a foreign resource".to_owned()));
        }
        let is_new = ledger.writes.iter().any(|write| write.id == object.id && write.changed_existence);
        if is_new && !turn.lists(&object.id) && !object.is_unconfirmed && !object.is_unreadable {
            return Err((Invariant::Recorded, "the state lacks a resource that this run created".to_owned()));
        }
    }
    Ok(())
}

fn deletions(turn: &Turn<'_>, ledger: &mut Ledger) -> Result<(), Violation> {
    let Some(Entry { id, engine_id, .. }) = turn.current() else { return Ok(()) };
    let was_deleted = ledger.writes.iter().any(|write| write.action == Action::Delete && write.id == *id);
    // A delete that was meant for this resource and failed or was interrupted leaves it in the state.
    // The engine reports a finished step before it saves the state.
    let first_step = turn.seen.operations.iter().find(|operation| *operation != "refresh");
    let is_meant = turn.command.verb == Verb::Destroy
        || first_step.is_some_and(|operation| operation == "delete-replaced")
        || !turn.program.is_declared
        || turn.before.iter().all(|entry| entry.id != *id || entry.is_current());
    let deleted = turn.seen.deleted.iter().filter(|deleted| *deleted == engine_id).count();
    let listed = turn.before.iter().filter(|entry| entry.engine_id == *engine_id).count();
    let has_failed = (ledger.fired.is_some() || turn.command.has(Flag::CtrlC)) && deleted < listed.max(1);
    let is_unfinished = is_meant && (has_failed || turn.command.has(Flag::Killed));
    match ledger.object(id).filter(|object| was_deleted && !object.exists) {
        Some(object) if is_unfinished => object.has_vanished = true,
        Some(_) => return Err((Invariant::Deleted, "the provider deleted the current resource".to_owned())),
        None => {}
    }
    Ok(())
}

fn applied(turn: &Turn<'_>, ledger: &mut Ledger) -> Result<(), Violation> {
    let (subject, kind) = (ledger.subject, ledger.subject.kind);
    let id = turn.current().map(|entry| entry.id.as_str()).unwrap_or_default();
    let earlier = turn.before.iter().find(|entry| entry.is_current() && entry.id == id);
    let has_refreshed = turn.command.has(Flag::Refresh) && earlier.is_some() && !kind.is_custom();
    let object = match ledger.object(id) {
        Some(object) if object.exists && !object.is_broken => object,
        Some(object) if object.has_vanished && !has_refreshed && earlier.is_some() => return Ok(()),
        _ => return Err((Invariant::Applied, "the resource does not exist".to_owned())),
    };
    let is_unchanged = turn.seen.operations.last().is_some_and(|operation| operation == "same");
    if take(&mut object.has_failed) && is_unchanged && turn.program.settings.contains(&Setting::ReplaceOnChanges) {
        return Err((Invariant::Applied, "a failed create was not replaced".to_owned()));
    }
    let recorded =
        earlier.map(|entry| subject.values(container(kind).map_or(&entry.inputs, |name| &entry.inputs[name])));
    for field in kind.fields() {
        let wanted = turn.program.values.get(field);
        if object.values.get(field) == wanted {
            object.excused.remove(field);
            continue;
        }
        if turn.program.ignores(*field) {
            object.excused.insert(*field);
            continue;
        }
        // The state encrypts secrets, so an edit of one cannot be distinguished from drift here.
        let is_edit = !field.is_secret() && recorded.as_ref().is_some_and(|recorded| recorded.get(field) != wanted);
        let is_visible = is_edit || has_refreshed && *field != Field::WriteOnly;
        let has_warned = kind.path(*field).iter().any(|property| mentions(&turn.seen.messages, property));
        let has_created = turn.seen.operations.iter().any(|operation| operation.starts_with("create"));
        if has_warned && (has_created || object.never_returned.contains_key(field)) {
            object.never_returned.extend(wanted.map(|value| (*field, *value)));
        }
        let problem = match (wanted, object.excused.contains(field)) {
            _ if has_warned || wanted.is_some_and(|value| object.withholds(*field, *value)) => continue,
            (None, false) => "a removed value stayed",
            (Some(_), false) => "a value was not applied",
            (Some(_), true) if is_visible && is_edit => "an edit was not applied",
            (Some(_), true) if is_visible => "a refresh missed a difference",
            (_, true) => continue,
        };
        return Err((Invariant::Applied, problem.to_owned()));
    }
    Ok(())
}

/// Whether the cloud has the program's values, as far as a refresh can tell.
pub(super) fn satisfies(object: &Object, program: &Program, can_refresh: bool) -> bool {
    program.values.iter().all(|(field, value)| {
        let is_hidden = object.excused.contains(field) && (!can_refresh || *field == Field::WriteOnly);
        object.values.get(field) == Some(value)
            || program.ignores(*field)
            || is_hidden
            || object.withholds(*field, *value)
    })
}

/// Checks what is left after the stack was destroyed.
pub(super) fn remains(ledger: &Ledger) -> Result<(), Violation> {
    match ledger.objects.iter().find(|object| object.exists && !object.is_foreign && !object.is_accounted_for) {
        Some(object) if object.is_unconfirmed => {
            Err((Invariant::Orphan, "an interrupted create was never named".to_owned()))
        }
        Some(_) => Err((Invariant::Orphan, "a resource was left behind in silence".to_owned())),
        None => Ok(()),
    }
}

/// Whether `text` has the property as a word of its own, in either spelling.
fn mentions(text: &str, property: &str) -> bool {
    // "token" also occurs in "request token".
    property != "token"
        && text.split(|letter: char| !letter.is_alphanumeric()).any(|word| word.eq_ignore_ascii_case(property))
}
