//! What an update starts from, once it has read the resource.
//!
//! The patch holds the changes since the stored inputs or, after a failed write, since the inputs that the read shows to
//! be applied. For example, if a create failed before it applied `kmsKeyId`, the patch adds the key although the program
//! did not change.

use std::borrow::Cow;
use std::collections::BTreeSet;

use value::{Map, Value};

use super::planned::Update;
use crate::change::patch::{self, Decision, Intent, Restored, Retry};
use crate::change::plan::ignore;
use crate::cloud::Model;
use crate::diagnostics::redact::{self, Secrets};
use crate::model::detector;
use crate::model::status::FailedStatus;
use crate::operations::{advice, failed_write};
use crate::requests::Failure;
use crate::state::stored::{StoredState, Write};
use crate::state::{secrets, unlisted};

/// The state after the wait for its open request, if it had one.
pub(super) struct Awaited<'a> {
    pub(super) state: Cow<'a, StoredState>,
    /// The token of that request, if it is not known to have ended.
    pub(super) still_open: Option<&'a str>,
}

pub(super) struct Start<'a> {
    pub(super) update: &'a Update<'a>,
    pub(super) state: Cow<'a, StoredState>,
    /// The inputs that are applied so far.
    old: Cow<'a, Map>,
    /// The read before the write.
    pub(super) live: Map,
    pub(super) recovery: Recovery<'a>,
    /// The decision for that read, if it was needed already.
    pub(super) decided: Option<Decision>,
    /// To be shown before the write.
    pub(super) warnings: Vec<String>,
}

/// What an earlier failure has left to do. An ordinary update has none of it.
#[derive(Default)]
pub(super) struct Recovery<'a> {
    pub(super) finishes_create: bool,
    pub(super) finishes_update: bool,
    pub(super) still_open: Option<&'a str>,
    /// The edits to send again, because AWS reports the resource as failed.
    retry: Option<Retry>,
    pub(super) unsent: Option<Unsent>,
}

/// What becomes of the mark that a failed update may have changed values which no read shows.
pub(super) enum Unsent {
    /// The program ignores all those values, and nothing else is sent. This state has the mark, which stays.
    Stays(Box<StoredState>),
    /// The values are sent. Only an error needs to know whether they were the sole reason, which takes a second patch of
    /// this read.
    Restored(Restored, Model),
}

impl<'a> Start<'a> {
    pub(super) fn of(update: &'a Update<'a>, awaited: Awaited<'a>, model: &Model) -> Result<Self, Failure> {
        let (Awaited { mut state, still_open }, urn) = (awaited, &update.request.urn);
        let mut recovery = Recovery {
            finishes_create: failed_write::finishes_create(&state, &update.plan),
            finishes_update: state.has_unfinished_update(),
            still_open,
            ..Recovery::default()
        };
        // An empty plan finishes a failed write that the state does not record, such as the Go provider's.
        if update.plan.is_empty() && !state.is_unsettled() && !update.removed.has_failed_once {
            state = Cow::Owned(state.into_owned().with_unknown_failure());
        }
        if state.is_irreparable() {
            return Err(Failure::refused(advice::failed_status::after_create(
                update.resource(),
                urn,
                None,
                update.order(),
            )));
        }

        let live = update.live(model)?;
        let state = state.with_new_attributes(&live).map_or(state, Cow::Owned);
        if recovery.finishes_update && FailedStatus::of(update.resource(), &live).is_some() {
            recovery.retry = failed_write::retry(update.request, &state);
        }
        let old = applied(update, &state, &live);
        let mut start = Self { update, state, old, live, recovery, decided: None, warnings: Vec::new() };
        start.warnings =
            advice::shared_lists::unidentified(update.lifecycle.resource_type, &start.state, start.write(), urn);
        if start.state.awaits_restore() {
            start.plan_restore(model);
        }
        Ok(start)
    }

    fn plan_restore(&mut self, model: &Model) {
        let masked = self.state.masked_inputs(&self.live).map(|masked| masked.paths()).unwrap_or_default();
        let ignored = &self.update.sides.ignore_changes;
        let restored = Restored::of(self.update.lifecycle.resource_type, &self.state, masked, ignored);
        if restored.paths.is_empty() {
            return;
        }
        if !restored.are_ignored {
            self.recovery.unsent = Some(Unsent::Restored(restored, model.clone()));
        } else if let Some(idle) = self.idle_without_mark(model) {
            let unmarked = Cow::Owned(self.state.without_unsent());
            let marked = std::mem::replace(&mut self.state, unmarked).into_owned();
            (self.recovery.unsent, self.decided) = (Some(Unsent::Stays(Box::new(marked))), Some(idle));
        }
    }

    /// The decision for a state without the mark of unsent values, if it is to send nothing.
    pub(super) fn idle_without_mark(&self, model: &Model) -> Option<Decision> {
        let decision = patch::decide(self.intent(&self.state.without_unsent()), model, None).ok();
        decision.filter(|it| matches!(it, Decision::Send { patch, .. } if patch.is_empty() && !patch.must_be_sent))
    }

    pub(super) fn write(&self) -> Write<'_> {
        Write { old: &self.old, new: &self.update.sides.news, live: &self.live }
    }

    pub(super) fn intent<'i>(&'i self, state: &'i StoredState) -> Intent<'i> {
        let Update { lifecycle, sides, plan, schema, .. } = self.update;
        // A failure that the state does not record may have changed anything.
        let is_known =
            !sides.state.has_unread_write() && (sides.state.has_pending_write() || !state.has_pending_write());
        Intent {
            resource_type: lifecycle.resource_type,
            schema: schema.as_deref(),
            state,
            plan,
            old: &self.old,
            new: &sides.news,
            planned: sides.recorded().inputs.filter(|_| is_known),
            ignore_changes: &sides.ignore_changes,
            retry: self.recovery.retry.as_ref(),
        }
    }

    /// The secrets of the request and of `reads`. AWS may quote one that only a read has, such as a credential, a value
    /// that was rotated in AWS, or that of another resource.
    pub(super) fn secrets(&self, reads: impl IntoIterator<Item = Map>) -> Secrets {
        let mut reads: Vec<_> = reads.into_iter().map(|read| self.state.marked(read)).collect();
        // The Go provider's outputs lack the marks of nested secrets.
        for read in &mut reads {
            for inputs in self.update.request.old_inputs.iter().chain([self.write().new]) {
                secrets::mark(inputs, read, self.state.object());
            }
        }
        // The detector marks a whole string, of which AWS may quote only the credential.
        let mut strings = BTreeSet::new();
        reads.iter().flat_map(Map::values).for_each(|value| redact::collect(value, false, &mut strings));
        let parts = strings.iter().flat_map(|string| detector::credential_parts(string));
        reads.push(Map::from([(String::new(), parts.map(Value::secret).collect())]));
        Secrets::of(self.update.known().chain(&reads))
    }
}

/// The stored inputs or, after a failed write, those that `live` shows to be applied.
fn applied<'a>(update: &'a Update<'a>, state: &StoredState, live: &Map) -> Cow<'a, Map> {
    let (recorded, news) = (update.sides.recorded().inputs.unwrap_or(const { &Map::new() }), &update.sides.news);
    if !state.has_pending_write() {
        return Cow::Borrowed(recorded);
    }
    let mut applied = state.applied(live);
    // An entry that has appeared since the plan may be anyone's, unless it is a tag that we have sent.
    let mut unlisted = state.unlisted(recorded, news, live);
    unlisted.retain(|list| !(list.are_tags && state.knows_sent_keys(&list.path)));
    unlisted::remove(&unlisted, live, &mut applied, state.object());
    // The ignored paths take their values from `news`, so that drift there does not enter the patch.
    Cow::Owned(ignore::with_old_values(&update.sides.ignore_changes, news, applied))
}
