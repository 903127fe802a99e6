//! Update, and its preview.
//!
//! The stored outputs are only the last read, and a failed write leaves even the stored inputs in doubt. An update
//! therefore waits for any open request, reads the resource, bases the patch on that read, and records what the read
//! afterward shows. The patch holds the changes since the stored inputs or, after a failed write, since the inputs that
//! the read shows to be applied. For example, if a create failed before it applied `kmsKeyId`, the patch adds the key
//! although the program did not change.

use std::borrow::Cow;
use std::collections::BTreeSet;

use metadata::view::{Operation, Resource};
use tokio::time::Instant;
use value::{Map, PropertyPath, Value};

use super::advice::held_stack::{self, Unfinished};
use super::advice::hidden::RefreshStep;
use super::advice::refused_update::Attempt;
use super::advice::replacement::Order;
use super::converge::{Calls, UpdateOutcome};
use super::kept::Removed;
use super::second_attempt::converge_or_omit;
use super::sides::Sides;
use super::unreadable::ReadFallback;
use super::{Lifecycle, failed_write, operation, order, unconvertible};
use crate::change::kept::Edit;
use crate::change::patch::verify::PatchError;
use crate::change::patch::{self, Decision, Intent, Preserved, Refusal, Restored, Retry, Stop};
use crate::change::plan::{Plan, ignore};
use crate::change::{obstacles, predict};
use crate::cloud;
use crate::cloud::ending::Ending;
use crate::cloud::{CloudControl, CloudError, CloudErrorKind, Model, UpdateFailure};
use crate::compare::transforms::report;
use crate::diagnostics::commands::Pulumi;
use crate::diagnostics::manual::Topic;
use crate::diagnostics::redact::{self, Secrets};
use crate::inputs::autoname::origin::NameOrigin;
use crate::inputs::validate::Schema;
use crate::model::place::Object;
use crate::model::requests::{Code, Failure, UpdateRequest, UpdateResult};
use crate::model::resource_type::ResourceType;
use crate::model::status::FailedStatus;
use crate::model::{convert, detector};
use crate::operations::advice;
use crate::state::stored::{Creation, StoredState, Write};
use crate::state::unapplied::Unapplied;
use crate::state::{self, checkpoint, unlisted};
use crate::state_keys;

impl Lifecycle<'_> {
    /// Updates the resource, or previews its outputs.
    ///
    /// The patch is computed from a fresh read. If it is empty, only the state changes.
    ///
    /// # Errors
    ///
    /// [`Failure::InitFailed`], with the latest read and the inputs that are known to be applied, if a failed request may
    /// have changed the resource. Otherwise [`Failure::Refused`], also for a change that needs a replacement.
    pub async fn update(self, request: UpdateRequest, cloud: &impl CloudControl) -> Result<UpdateResult, Failure> {
        let resource_type = self.resource_type;
        let name = self.name_origin(&request.urn, &request.news);
        let resource = resource_type.resource;
        let old_inputs = request.old_inputs.as_ref();
        let sides = Sides::new(
            resource_type,
            &request.urn,
            &request.olds,
            old_inputs,
            &request.news,
            name,
            &request.ignore_changes,
        )
        .for_update();
        let mut plan = sides.plan();
        plan.record_only |= self.has_drift_note(&request.olds);

        // A patch omits create-only changes, so a caller that disregards Diff would get a success without them. The preview
        // of a skipped dependent has no Diff to obey, and Diff plans nothing for a current state.
        if !plan.replaces.is_empty() && !request.preview && !StoredState::is_current(&request.olds, &request.news) {
            let order = order::of(resource, &request.urn, name, &sides);
            return Err(advice::needs_replacement(resource, &plan, &request.urn, order));
        }

        if request.preview
            && let Some(message) = advice::hidden::planned_guess(resource_type, &sides, &plan)
        {
            return Err(refused(message));
        }

        let removed = Removed::of(self, &request, &sides, &plan)?;
        let mut warnings = advice::unseen_inputs::of_update(resource, &sides);
        warnings.extend(removed.warnings(request.preview));
        warnings.extend(advice::unseen_inputs::resent(resource, &sides, &plan));
        warnings.extend(advice::hidden::of_update(resource_type, &sides, &plan));
        warnings.extend(advice::shared_lists::omitted(&sides.omitted));
        warnings.extend(advice::shared_lists::removed(resource_type, &sides.state, &sides.news, &request.urn));
        for warning in warnings {
            cloud.warn(request.urn.as_str(), &warning).await;
        }
        if request.preview {
            let outputs = sides.state.outputs();
            let changes = self.unaccepted(&request.id, &sides.state, &sides.news, outputs, &sides.ignore_changes);
            let accepted = (!changes.is_empty()).then(|| sides.state.clone().without_changes(&changes, outputs));
            return Ok(preview(
                resource_type,
                accepted.as_ref().map_or(outputs, StoredState::outputs).clone(),
                &sides,
                &plan,
            ));
        }

        advice::check_recorded_id(resource, &request.id)?;
        let secrets = Secrets::of([&*sides.news, &request.olds].into_iter().chain(&request.old_inputs));
        let schema = self.schema();
        let updater = Updater {
            lifecycle: self,
            resource_type,
            request: &request,
            schema: schema.as_deref(),
            plan,
            sides: &sides,
            removed: &removed,
            name,
            calls: Calls {
                read: operation(resource, Operation::Read, &request.urn, request.timeout, None),
                update: operation(resource, Operation::Update, &request.urn, request.timeout, Some(&secrets)),
                identifier: &request.id,
                started: Instant::now(),
            },
            cloud: ReadFallback::new(cloud, resource_type, sides.state.inputs()),
        };
        let outputs = updater.run(&sides.state, &sides.news).await.map_err(|error| match error {
            UpdateError::Failed(failure) if sides.state.is_unsettled() => {
                let is_created = sides.state.creation() == Creation::Complete;
                let write = if is_created { Unfinished::Update } else { Unfinished::Create };
                held_stack::with_exclusion(failure, write, Pulumi::for_step(&request.urn), &request.urn)
            }
            UpdateError::Failed(failure) | UpdateError::NeedsRefresh(failure) => failure,
        })?;
        removed.fail_once(&request.id, outputs)
    }

    /// Whether the state is settled with these inputs. [`Self::update`] would take that as a write to finish.
    pub fn has_nothing_to_apply(self, request: &UpdateRequest) -> bool {
        let (urn, news) = (&request.urn, &request.news);
        let (old_inputs, name) = (request.old_inputs.as_ref(), self.name_origin(urn, news));
        let sides = Sides::new(self.resource_type, urn, &request.olds, old_inputs, news, name, &request.ignore_changes);
        let plan = sides.plan();
        plan.detailed.is_empty()
            && !plan.record_only
            && !sides.state.is_unsettled()
            && !self.has_drift_note(&request.olds)
    }
}

/// One update of one resource.
struct Updater<'a, T> {
    lifecycle: Lifecycle<'a>,
    resource_type: ResourceType,
    request: &'a UpdateRequest,
    schema: Option<&'a Schema>,
    plan: Plan,
    /// The sides of the plan.
    sides: &'a Sides<'a>,
    removed: &'a Removed<'a>,
    name: Option<NameOrigin>,
    calls: Calls<'a>,
    cloud: T,
}

enum UpdateError {
    /// The resource has vanished or is not ours, so a refresh drops it from the state.
    NeedsRefresh(Failure),
    Failed(Failure),
}

impl From<Failure> for UpdateError {
    fn from(failure: Failure) -> Self {
        Self::Failed(failure)
    }
}

struct Sent {
    outcome: UpdateOutcome,
    /// The inputs of the last patch, if ignored values or kept items make them differ from the engine's.
    preserved: Option<Preserved>,
}

impl<T: CloudControl> Updater<'_, T> {
    async fn run(&self, state: &StoredState, news: &Map) -> Result<UpdateResult, UpdateError> {
        let (resource, id) = (self.resource_type.resource, self.calls.identifier);
        let (mut state, still_open) = self.await_open_request(state).await?;
        let finishes_create = failed_write::finishes_create(&state, &self.plan);
        let finishes_update = failed_write::has_unfinished_update(&state);
        let broken = |read: &Map| {
            let status = FailedStatus::of(resource, read).filter(|_| finishes_create)?;
            Some(advice::failed_status::after_create(resource, &self.request.urn, Some(status), self.order()))
        };
        // An empty plan finishes a failed write that the state does not record, such as the Go provider's.
        if self.plan.is_empty() && !state.is_unsettled() && !self.removed.has_failed_once {
            state = Cow::Owned(state.into_owned().with_unknown_failure());
        }

        let model = self.read().await?;
        if state.is_irreparable() {
            return Err(
                refused(advice::failed_status::after_create(resource, &self.request.urn, None, self.order())).into()
            );
        }
        let live = self.live(&model)?;
        let state = state.with_new_attributes(&live).map_or(state, Cow::Owned);
        let is_left_failed = finishes_update && FailedStatus::of(resource, &live).is_some();
        let retry = is_left_failed.then(|| failed_write::retry(self.request, &state)).flatten();
        let retry = retry.as_ref();
        let none = Map::new();
        let old = match state.has_pending_write() {
            true => {
                let mut applied = state.applied(&live);
                // An entry that has appeared since the plan may be anyone's, unless it is a tag that we have sent.
                let mut unlisted = state.unlisted(self.sides.recorded().inputs.unwrap_or(&none), news, &live);
                unlisted.retain(|list| !(list.are_tags && state.knows_sent_keys(&list.path)));
                unlisted::remove(&unlisted, &live, &mut applied, Object::of(self.resource_type));
                // The ignored paths take their values from `news`, so that drift there does not enter the patch.
                Cow::Owned(ignore::with_old_values(&self.sides.ignore_changes, news, applied))
            }
            false => Cow::Borrowed(self.sides.recorded().inputs.unwrap_or(&none)),
        };
        let write = Write { old: &old, new: news, live: &live };
        for warning in advice::shared_lists::unidentified(self.resource_type, &state, write, &self.request.urn) {
            self.cloud.warn(self.calls.update.urn, &warning).await;
        }

        // The mark of an earlier failure stays if the program ignores all that it would send, and nothing else is sent.
        let restored = self.restored(&state, write);
        let is_ignored = restored.as_ref().is_some_and(|restored| restored.are_ignored);
        let idle = is_ignored.then(|| self.idle_without_mark(&state, write, retry, &model)).flatten();
        let keeps_mark = idle.is_some();
        let (marked, state) =
            (&*state, if keeps_mark { Cow::Owned(state.without_unsent()) } else { Cow::Borrowed(&*state) });
        // Otherwise only an error says whether the mark was the reason to send, which takes a second patch of this read.
        let restored = restored.filter(|_| !is_ignored).map(|restored| (restored, model.clone()));

        let Sent { outcome, preserved } = self.send(&state, write, retry, model, idle).await?;
        let sent = preserved.as_ref().map_or(write, |it| Write { old: &it.old, new: &it.new, ..write });
        for warning in preserved.iter().flat_map(|preserved| advice::ignored::warnings(preserved, &self.plan)) {
            self.cloud.warn(self.calls.update.urn, &warning).await;
        }

        let record = |updated: StoredState| {
            let updated = updated.with_ignored_originals(&state, &self.sides.ignore_changes);
            let Some(Preserved { kept, .. }) = &preserved else { return updated };
            let written = kept.written_items(news);
            written.fold(updated.with_inputs(news), |state, (list, items)| state.with_written_items(list, &items))
        };
        let (updated, failure) = match outcome {
            UpdateOutcome::Nothing(model) => {
                // AWS accepts no second request while one runs. Without a second, the first may yet change what was read.
                if let Some(token) = still_open {
                    return Err(unknown_outcome(token).into());
                }
                let after = self.live(&model)?;
                if let Some(message) = broken(&after) {
                    return Err(refused(message).into());
                }
                if let paths @ [_, ..] = &self.still_in_use(sent, &after)[..] {
                    return Err(refused(advice::kept::still_in_use(paths)).into());
                }
                let updated = record(state.updated(sent, after));
                (if keeps_mark { updated.with_unsent(marked, &live) } else { updated }, None)
            }
            // A handler that accepts a patch, even one of tags or resent values, may not repeat what its create failed to do.
            UpdateOutcome::Updated(model) => {
                let after = self.live(&model)?;
                match broken(&after) {
                    Some(message) if self.plan.is_empty() => return Err(refused(message).into()),
                    Some(message) => (state.update_failed(write, after, None), Some(message)),
                    None => match self.verify(&state, sent, after).await {
                        Ok(updated) => (record(updated), None),
                        // Without a partial state, the engine also keeps the dependency on the resource that is in use.
                        Err((after, message)) if after == live && !self.needs_partial_state(&state, write) => {
                            return Err(refused(message).into());
                        }
                        Err((after, message)) => (state.update_failed(write, after, None), Some(message)),
                    },
                }
            }
            UpdateOutcome::Gone => return Err(not_found(resource, self.request)),
            UpdateOutcome::ReadFailed(error) => return Err(read_failure(resource, id, &error).into()),
            UpdateOutcome::PatchError(patch_error) => return Err(patch_failure(resource, &patch_error).into()),
            UpdateOutcome::TooLarge { document, error } => {
                return Err(advice::patch_size::failure(resource, &self.request.urn, &document, &error).into());
            }
            UpdateOutcome::Failed { base, mut failure } => {
                let still_open = still_open.filter(|_| !failure.error.accepted).map(str::to_owned);
                failure.open_request = failure.open_request.or(still_open);
                let restored = restored.and_then(|(restored, model)| {
                    self.idle_without_mark(&state, write, retry, &model).map(|_| restored)
                });
                let (partial, message) = self.failed(&state, write, &base, failure, restored)?;
                (partial, Some(message))
            }
        };
        if let Some(warning) = advice::shared_lists::new_entries(&updated, state.outputs()) {
            self.cloud.warn(self.calls.update.urn, &warning).await;
        }
        if failure.is_none() && state.awaits_restore() {
            let omitted = Restored::omitted(self.resource_type, &state, &self.sides.ignore_changes);
            if let Some(warning) = held_stack::never_restored(resource, &omitted) {
                self.cloud.warn(self.calls.update.urn, &warning).await;
            }
        }
        if failure.is_none()
            && finishes_update
            && let Some(status) = FailedStatus::of(resource, updated.outputs())
        {
            self.cloud.warn(self.calls.update.urn, &advice::failed_status::stays_failed(&status)).await;
        }
        let updated = self.without_unaccepted(updated, &live).await;
        let Some(message) = failure else { return Ok(updated.serialize()) };
        let inputs = updated.inputs().cloned().unwrap_or_default();
        Err(Failure::InitFailed { id: self.request.id.clone(), properties: updated.serialize(), inputs, message }
            .into())
    }

    /// Keeps the changes of others in the read `before` the write for the drift job.
    async fn without_unaccepted(&self, updated: StoredState, before: &Map) -> StoredState {
        let (Sides { state, news, ignore_changes, .. }, request) = (self.sides, self.request);
        let changes = self.lifecycle.unaccepted(&request.id, state, news, before, ignore_changes);
        // Diff has warned of a note, and a new entry has a warning of its own.
        if !changes.values.is_empty()
            && !self.lifecycle.has_drift_note(&request.olds)
            && let Some(warning) = advice::drift::unaccepted(&changes, &request.urn, [news, &request.olds])
        {
            self.cloud.warn(self.calls.update.urn, &warning).await;
        }
        updated.without_changes(&changes, before)
    }

    /// Also returns the request's token if it is not known to have ended.
    async fn await_open_request<'s>(
        &self,
        state: &'s StoredState,
    ) -> Result<(Cow<'s, StoredState>, Option<&'s str>), UpdateError> {
        let Some(token) = state.open_request() else { return Ok((Cow::Borrowed(state), None)) };
        let handler = if state.creation() == Creation::Open { Operation::Create } else { Operation::Update };
        match self.cloud.request_status(&self.calls.update, token, Some(handler)).await {
            ending if handler == Operation::Create && ending.disowns(state.is_identifier_chosen()) => {
                let reason = advice::unfinished::unowned(self.calls.identifier, ending);
                let refresh = Pulumi::for_step(&self.request.urn).refresh_one(&self.request.urn);
                let message = format!("updating resource: {reason}; run `{refresh}`, which leaves it in AWS");
                Err(UpdateError::NeedsRefresh(Failure::Refused { code: Code::AlreadyExists, message }))
            }
            ending if handler == Operation::Create && ending.may_disown(state.is_identifier_chosen()) => {
                Err(unknown_outcome(token).into())
            }
            ending => {
                let state = failed_write::after_request(state.clone(), ending);
                Ok((Cow::Owned(state), (ending == Ending::Open).then_some(token)))
            }
        }
    }

    fn intent<'i>(
        &'i self,
        state: &'i StoredState,
        Write { old, new, .. }: Write<'i>,
        retry: Option<&'i Retry>,
    ) -> Intent<'i> {
        let (resource_type, ignore_changes) = (self.resource_type, &self.sides.ignore_changes);
        // A failure that the state does not record may have changed anything.
        let stored = &self.sides.state;
        let is_known = !stored.has_unread_write() && (stored.has_pending_write() || !state.has_pending_write());
        let planned = self.sides.recorded().inputs.filter(|_| is_known);
        Intent { resource_type, schema: self.schema, state, plan: &self.plan, old, new, planned, ignore_changes, retry }
    }

    /// The inputs that the mark of an earlier failure sends, if there are any.
    fn restored(&self, state: &StoredState, write: Write<'_>) -> Option<Restored> {
        if !state.awaits_restore() {
            return None;
        }
        let masked = state.masked_inputs(write.live).map(|masked| masked.paths()).unwrap_or_default();
        Some(Restored::of(self.resource_type, state, masked, &self.sides.ignore_changes))
            .filter(|restored| !restored.paths.is_empty())
    }

    /// The decision for a state without that mark, if it is to send nothing.
    fn idle_without_mark(
        &self,
        state: &StoredState,
        write: Write<'_>,
        retry: Option<&Retry>,
        model: &Model,
    ) -> Option<Decision> {
        let unmarked = state.without_unsent();
        let decision = patch::decide(self.intent(&unmarked, write, retry), model, None).ok();
        decision.filter(
            |decision| matches!(decision, Decision::Send { patch, .. } if patch.is_empty() && !patch.must_be_sent),
        )
    }

    async fn read(&self) -> Result<Model, UpdateError> {
        let (resource, id) = (self.resource_type.resource, self.calls.identifier);
        match self.cloud.find(&self.calls.read.since(self.calls.started), id).await {
            Ok(Some(found)) => Ok(found.model),
            Ok(None) => Err(not_found(resource, self.request)),
            Err(error) => Err(read_failure(resource, id, &error).into()),
        }
    }

    fn live(&self, model: &Model) -> Result<Map, Failure> {
        let resource = self.resource_type.resource;
        convert::from_cfn(model, resource.properties()).map_err(|error| unconvertible(resource, &error))
    }

    /// `decided` is the decision for `model`, if the caller has it.
    async fn send(
        &self,
        state: &StoredState,
        write: Write<'_>,
        retry: Option<&Retry>,
        model: Model,
        mut decided: Option<Decision>,
    ) -> Result<Sent, Failure> {
        let resource = self.resource_type.resource;
        let secrets = self.secrets(state, write.new, [write.live.clone()]);
        let update = cloud::Operation { secrets: Some(&secrets), ..self.calls.update.clone() };
        let calls = Calls { read: self.calls.read.clone(), update, ..self.calls };

        let intent = self.intent(state, write, retry);
        let mut unreadable = BTreeSet::new();
        let mut sent = None;
        let patch = |model: &Model, message: Option<&str>| {
            let names = |name: &str| message.is_some_and(|message| advice::refusal::names(message, resource, name));
            let refusal = message.map(|message| Refusal { message, names: &names });
            let decision = decided.take().map_or_else(|| patch::decide(intent, model, refusal), Ok);
            match decision.map_err(|error| unconvertible(resource, &error))? {
                Decision::Send { patch, preserved, removals } => {
                    unreadable.extend(patch.unreadable().iter().copied());
                    sent = preserved;
                    Ok((*patch, advice::changed_lists::in_lookalikes(&removals.in_lookalikes)))
                }
                Decision::Stop(reason) => {
                    Err(self.stopped(&reason, &patch::reverted::by_refresh(intent, model, &reason)))
                }
            }
        };
        let outcome = converge_or_omit(&self.cloud, resource, &calls, model, patch).await?;

        for warning in report::unreadable(resource, unreadable) {
            self.cloud.warn_once(self.calls.update.urn, &warning).await;
        }
        Ok(Sent { outcome, preserved: sent })
    }

    /// The secrets of the request and of `reads`. AWS may quote one that only a read has, such as a credential, a value
    /// that was rotated in AWS, or that of another resource.
    fn secrets(&self, state: &StoredState, news: &Map, reads: impl IntoIterator<Item = Map>) -> Secrets {
        let inputs = || self.request.old_inputs.iter().chain([news]);
        let mut reads: Vec<_> = reads.into_iter().map(|read| state.marked(read)).collect();
        // The Go provider's outputs lack the marks of nested secrets.
        for read in &mut reads {
            inputs().for_each(|inputs| state::secrets::mark(inputs, read, Object::of(self.resource_type)));
        }
        // The detector marks a whole string, of which AWS may quote only the credential.
        let mut strings = BTreeSet::new();
        reads.iter().flat_map(Map::values).for_each(|value| redact::collect(value, false, &mut strings));
        let parts = strings.iter().flat_map(|string| detector::credential_parts(string));
        reads.push(Map::from([(String::new(), parts.map(Value::secret).collect())]));

        let secrets = Secrets::of(inputs().chain([&self.request.olds]).chain(&reads));
        self.cloud.conceal(&secrets);
        secrets
    }

    /// `reverted` has the other changes that an update with a refresh would undo.
    fn stopped(&self, reason: &Stop, reverted: &[String]) -> Failure {
        let (resource, urn) = (self.resource_type.resource, &self.request.urn);
        let refresh = RefreshStep { urn, reverted };
        match reason {
            Stop::UnlistedEntries(lists) => refused(advice::hidden::blocking(lists, refresh)),
            Stop::IgnoredValues(lists) => refused(advice::ignored::blocking(lists, refresh)),
            Stop::IgnoredKeys(lists) => refused(advice::ignored::unreliable_keys(lists)),
            Stop::Conflict(it) => refused(advice::changed_lists::conflict(it, refresh, &self.sides.ignore_changes)),
            Stop::Overwrites(changes) => refused(advice::changed_lists::overwrites(changes, refresh)),
            Stop::GuessedSecrets(paths) => refused(advice::hidden::guessed_secrets(paths)),
            Stop::NoUpdateHandler => advice::no_update_handler(resource, urn, self.order()),
            Stop::Inapplicable(error) => patch_failure(resource, error),
        }
    }

    fn order(&self) -> Order {
        order::of(self.resource_type.resource, &self.request.urn, self.name, self.sides)
    }

    fn still_in_use(&self, Write { old, new, live }: Write<'_>, after: &Map) -> Vec<PropertyPath> {
        Edit { resource_type: self.resource_type, olds: old, news: new }.still_in_use(live, after)
    }

    /// Whether a failed update must store a state although no read shows a change.
    fn needs_partial_state(&self, state: &StoredState, write: Write<'_>) -> bool {
        state.must_remember(write) || self.lifecycle.has_drift_note(&self.request.olds)
    }

    /// Returns the state after a successful update, and warns about changes that repeated reads do not show.
    ///
    /// # Errors
    ///
    /// The last read and a message, if that read still names a resource that the update has removed from the inputs.
    async fn verify(
        &self,
        state: &StoredState,
        write: Write<'_>,
        mut after: Map,
    ) -> Result<StoredState, (Map, String)> {
        let object = Object::of(self.resource_type);
        let mut repeats = 0;
        loop {
            let normalized = state.last_write(write.live).confirmed_by(object, write.old, write.new, &after);
            let in_use = self.still_in_use(write, &after);
            let failure = (!in_use.is_empty()).then(|| (after.clone(), advice::kept::still_in_use(&in_use)));
            let updated = state.updated(write, after);
            let mut unapplied = Unapplied::of_update(write.old, &updated, object);
            unapplied.retained.retain(|(path, _)| !self.removed.explains(path));
            let mut survivors = state.survivors(write, &updated);
            survivors.retain(|found| !found.labels.is_empty() && !normalized.contains(&found.property));

            let is_in_doubt =
                failure.is_some() || !unapplied.is_empty() || !normalized.is_empty() || !survivors.is_empty();
            if is_in_doubt
                && self.cloud.may_read_again(repeats).await
                && let Ok(model) = self.read().await
                && let Ok(reread) = self.live(&model)
            {
                (after, repeats) = (reread, repeats + 1);
                continue;
            }

            if let Some(failure) = failure {
                return Err(failure);
            }
            let mut warnings = advice::unapplied::warnings(&unapplied, &self.request.urn);
            warnings.extend(survivors.iter().filter_map(advice::survivors::warning));
            for warning in warnings.into_iter().chain(advice::unapplied::own_form(&normalized)) {
                self.cloud.warn(self.calls.update.urn, &warning).await;
            }
            return Ok(updated.with_unapplied(&unapplied.ineffective));
        }
    }

    /// The partial state and the message of a failed update that may have changed the resource. Otherwise its error.
    fn failed(
        &self,
        state: &StoredState,
        write: Write<'_>,
        base: &Model,
        failure: UpdateFailure,
        restored: Option<Restored>,
    ) -> Result<(StoredState, String), Failure> {
        let UpdateFailure { model, unsettled, open_request, error } = failure;
        let (resource, urn) = (self.resource_type.resource, &self.request.urn);
        let plan = obstacles::without_final_newlines(resource, &self.plan, write.live, write.new);
        let mut text = match unsettled && matches!(error.kind, CloudErrorKind::TimedOut) {
            true => advice::unsettled_update(resource, &plan, urn, &error),
            false => {
                advice::update(Attempt { resource, urn, plan: &plan, order: self.order(), write: Some(write) }, &error)
            }
        };
        text.extend(restored.map(|restored| held_stack::only_restores(resource, &restored.paths, &error)));
        let reads = model.iter().chain([base]).filter_map(|model| self.live(model).ok());
        let message = format!("updating resource: {}", self.secrets(state, write.new, reads).hide(text));

        let changed = model.filter(|after| after != base);
        // A read that shows no change may be stale, and it never shows write-only values.
        let must_remember = error.accepted && state.must_remember(write);
        // Without a partial state, the changes that this run's refresh has stored would stay accepted.
        if changed.is_none() && !unsettled && !must_remember && !self.lifecycle.has_drift_note(&self.request.olds) {
            return Err(advice::to_failure(&error, message));
        }
        let after = self.live(changed.as_ref().unwrap_or(base)).unwrap_or_else(|_| write.live.clone());
        Ok((state.update_failed(write, after, open_request).with_unknown_end(unsettled), message))
    }
}

fn preview(resource_type: ResourceType, mut outputs: Map, sides: &Sides<'_>, plan: &Plan) -> Map {
    // An update that only corrects the state changes nothing in AWS, so its dependents must not see unknown outputs.
    if plan.detailed.is_empty() && (plan.record_only || sides.adoption.is_some()) && !sides.state.is_unsettled() {
        outputs = state::outputs(resource_type, outputs, Map::clone(&sides.news));
        outputs.retain(|name, _| !state_keys::is_reserved(name));
        return outputs;
    }

    if let Some(mut inputs) = sides.state.inputs().cloned() {
        // An import or an earlier provider's refresh stores AWS's form of an identifier, which the plan takes for no edit.
        let is_planned = |name: &str| plan.detailed.contains_key(name) || plan.replaces.contains(name);
        for name in resource_type.primary_identifier().iter().filter(|name| !is_planned(name)) {
            inputs.extend(sides.news.get(name).map(|new| (name.to_owned(), new.clone())));
        }
        checkpoint::put(&mut outputs, inputs);
    }
    predict::update(resource_type, &outputs, &sides.news)
}

fn not_found(resource: Resource, request: &UpdateRequest) -> UpdateError {
    let (id, refresh) = (&request.id, Pulumi::for_step(&request.urn).refresh_one(&request.urn));
    let (cfn_type, more) = (resource.cfn_type(), Topic::VANISHED);
    let message = format!("updating resource: {cfn_type} `{id}` no longer exists; run `{refresh}`{more}");
    UpdateError::NeedsRefresh(Failure::Refused { code: Code::NotFound, message })
}

fn refused(message: String) -> Failure {
    Failure::Refused { code: Code::FailedPrecondition, message }
}

fn unknown_outcome(token: &str) -> Failure {
    Failure::Refused { code: Code::Aborted, message: advice::unfinished::unknown_outcome(token) }
}

fn read_failure(resource: Resource, id: &str, error: &CloudError) -> Failure {
    let text = advice::read(resource, id, error);
    advice::to_failure(error, format!("updating resource: {text}"))
}

fn patch_failure(resource: Resource, patch_error: &PatchError) -> Failure {
    let message = format!(
        "updating resource: the patch does not apply to the resource, even after a second read ({patch_error}); this \
         is a bug in the aws-native provider, please report it with the type {}",
        resource.cfn_type()
    );
    refused(message)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, clippy::panic, reason = "a failure here is the test's failure")]
    use serde_json::json;

    use super::*;

    #[test]
    fn inapplicable_patch_is_reported_as_a_bug() {
        let model = metadata::model::Resource { cfn_type: "AWS::Test::Thing".to_owned(), ..Default::default() };
        let resource = metadata::encode(&model).unwrap().leak().into();
        let patch_error = crate::change::patch::verify::applied(&json!({}), &[json!({ "op": "remove", "path": "/A" })]);
        match patch_error.map_err(|patch_error| patch_failure(resource, &patch_error)) {
            Err(Failure::Refused { code: Code::FailedPrecondition, message }) => assert_eq!(
                message,
                "updating resource: the patch does not apply to the resource, even after a second read (remove \
                 /A: invalid path); this is a bug in the aws-native provider, please report it \
                 with the type AWS::Test::Thing"
            ),
            other => panic!("{other:?}"),
        }
    }
}
