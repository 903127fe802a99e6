//! What the engine stores for a resource, as types. Only this module knows the hidden keys.
//!
//! Any command can follow any other, on another machine and after a failure, so whatever a later run must know has to be
//! in the outputs or the inputs that the engine stores. An RPC decodes them once, and encodes its result once:
//!
//! | type | stored in | meaning |
//! |---|---|---|
//! | [`StateEntry`] | the outputs | the last read, and what is known to be applied |
//! | [`Placement`] | the outputs | the resource's place in its stack, which no rule for a single resource sees |
//! | [`InputMarks`] | the inputs | what shows whether a program has run since |
//! | [`StoredSchema`] | the inputs | AWS's schema, if the provider lacks the type or an input |
//!
//! `docs/dev/recipes.md` has the steps to remember a new fact.

mod codec;
mod input_marks;
mod keys;
pub(crate) mod logged;
mod pending;
mod placement;
mod schema;
mod summary;

use std::collections::BTreeSet;
use std::time::Duration;

use value::{Map, Value};

use super::last_write::LastWrite;
use super::origins::Origins;
use super::outline::Outline;
use super::shared_lists::Ownership;

pub use codec::without_envelopes;
pub use input_marks::{ImportMark, InputMarks};
pub use keys::{REPLACED, UNFINISHED, is_envelope};
pub use pending::Creation;
pub(super) use pending::Pending;
pub use placement::{MAX_PREDECESSORS, Placement, Predecessor, RETENTION, Takeover};
pub use schema::StoredSchema;
pub use summary::Summary;

/// The state of a resource between runs. The rules bind it to a resource type, as a [`super::stored::StoredState`].
#[derive(Clone, Default)]
pub struct StateEntry<Type = ()> {
    pub(super) resource_type: Type,
    /// The latest read. It has a hidden key only if that belongs to a hand-written resource or to a later release.
    pub outputs: Map,
    /// The *checkpoint*: the inputs that are applied, unless `pending` or `unsent` says otherwise.
    pub inputs: Option<Map>,
    /// Unix milliseconds. Of two entries with one identifier, the later one owns the resource.
    pub created_at: Option<f64>,
    pub(super) source: Source,
    /// Whether the resource was imported and has write-only inputs, whose values are then unknown.
    pub(super) lacks_write_only: bool,
    /// AWS's form of the inputs. `None` if the state has no record, which includes an empty one that was omitted.
    pub(super) last_write: Option<LastWrite>,
    /// Values whose absence from a read is drift, although `outputs` lacks them too.
    pub(super) expected: Map,
    /// The paths of the inputs that AWS did not apply in a write, until a read shows another value or a refresh reports them.
    pub(super) unapplied: Vec<String>,
    pub(super) is_unapplied_secret: bool,
    /// No refresh has changed an immutable value in `inputs`.
    pub(super) is_written: bool,
    /// The origins of the values in `outputs` that `inputs` lacks.
    pub(super) origins: Origins,
    pub(super) are_origins_secret: bool,
    pub(super) pending: Pending,
    /// The top-level inputs whose write-only values in AWS may differ, which no read can show. Empty means all.
    pub(super) unsent: Option<BTreeSet<String>>,
    /// The program's version of the inputs in which a refresh has stored a change beside a write-only secret.
    pub(super) program_values: Map,
    /// The inputs in which the last program had a secret. Those that still have one in `inputs` may be missing.
    pub(super) guarded: BTreeSet<String>,
    /// Every read drops it.
    pub(super) drift_note: Option<DriftNote>,
    /// The keys of the immutable tags that came from `defaultTags`. `None` if the create did not record them.
    pub(super) default_tags: Option<BTreeSet<String>>,
    pub(super) ownership: Ownership,
}

/// Where the checkpoint comes from.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum Source {
    #[default]
    Program,
    /// An import read it from AWS, defaults included.
    Import,
    /// A program has taken over an import or `Engine` inputs, but no update has supplied the write-only values.
    ClaimedImport,
    /// The state has none, so the engine's copy stands in. Its write-only values are unknown too. This is never stored.
    Engine,
}

/// A refresh has stored changes that only a plain refresh accepts.
#[derive(Clone)]
pub(crate) struct DriftNote {
    /// The only run in which the note counts.
    pub(super) run: String,
    /// The earlier values of the changed top-level outputs.
    pub(super) former: Map,
}

impl StateEntry {
    /// An entry of which nothing else is known. That of a preview has no checkpoint.
    pub fn new(outputs: Map, inputs: Option<Map>) -> Self {
        Self { outputs, inputs, ..Self::default() }
    }

    pub fn is_empty(&self) -> bool {
        self.outputs.is_empty() && self.inputs.is_none()
    }

    /// The checkpoint, or else the outputs.
    pub fn inputs_or_outputs(&self) -> &Map {
        self.inputs.as_ref().unwrap_or(&self.outputs)
    }

    /// Whether the state is settled with exactly these inputs. Most resources are, and they need no comparison.
    pub fn is_current(&self, news: &Map) -> bool {
        self.inputs.as_ref() == Some(news) && !self.is_unsettled() && self.program_values.is_empty()
    }

    /// Whether the create never finished, so that the engine has given the resource to no dependent. A malformed record
    /// does not count, because the result waives the data guard.
    pub fn has_unfinished_create(&self) -> bool {
        self.creation() != Creation::Complete && !self.pending.is_malformed
    }

    /// The top-level inputs that a failed or unfinished update sent, as placeholders.
    pub fn sent_properties(&self) -> Option<&Map> {
        self.pending.sent.as_ref().map(Outline::members)
    }

    /// Whether any refresh has left a note about changes that no input shows.
    pub fn has_drift_note(&self) -> bool {
        self.drift_note.is_some()
    }

    /// All parts that can have a secret of the resource.
    pub fn maps(&self) -> impl Iterator<Item = &Map> {
        let optional = [self.inputs.as_ref(), self.drift_note.as_ref().map(|it| &it.former), self.sent_properties()];
        let forms = self.last_write.iter().flat_map(LastWrite::maps);
        [&self.outputs, &self.expected, &self.program_values]
            .into_iter()
            .chain(optional.into_iter().flatten())
            .chain(forms)
    }

    /// Records when the stack took an identifier that another of its entries may have.
    pub fn claim_at(&mut self, now: Duration) {
        self.created_at = Some((now.as_secs_f64() * 1000.0).round());
    }

    /// Records that write-only values may be set in AWS although the inputs lack them.
    pub fn mark_imported(&mut self) {
        (self.source, self.lacks_write_only) = (Source::ClaimedImport, true);
    }
}

impl<Type> StateEntry<Type> {
    pub fn creation(&self) -> Creation {
        self.pending.creation
    }

    /// Whether a write is unfinished, apart from the values that no read shows.
    pub(crate) fn has_pending_write(&self) -> bool {
        self.pending != Pending::default()
    }

    /// Whether the only unfinished write is a failed or interrupted update, which a read can examine.
    pub fn has_unfinished_update(&self) -> bool {
        self.creation() == Creation::Complete && self.has_pending_write()
    }

    /// Whether the stored inputs may be unapplied, so that only an update that compares them all settles the resource.
    pub(crate) fn is_unsettled(&self) -> bool {
        self.unsent.is_some() || self.has_pending_write()
    }

    /// The values from before the refresh of this run, if that has left a note.
    pub(crate) fn former_outputs(&self, run: &str) -> Option<&Map> {
        self.drift_note.as_ref().filter(|note| note.run == run).map(|note| &note.former)
    }

    pub(super) fn with_type<Other>(self, resource_type: Other) -> StateEntry<Other> {
        StateEntry {
            resource_type,
            outputs: self.outputs,
            inputs: self.inputs,
            created_at: self.created_at,
            source: self.source,
            lacks_write_only: self.lacks_write_only,
            last_write: self.last_write,
            expected: self.expected,
            unapplied: self.unapplied,
            is_unapplied_secret: self.is_unapplied_secret,
            is_written: self.is_written,
            origins: self.origins,
            are_origins_secret: self.are_origins_secret,
            pending: self.pending,
            unsent: self.unsent,
            program_values: self.program_values,
            guarded: self.guarded,
            drift_note: self.drift_note,
            default_tags: self.default_tags,
            ownership: self.ownership,
        }
    }
}

/// A bound entry has no `Debug`, because its reads may not have their secret marks yet.
impl std::fmt::Debug for StateEntry {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.debug_struct("StateEntry").field("outputs", &self.outputs).finish_non_exhaustive()
    }
}

fn is_set(flag: Option<&Value>) -> bool {
    flag.and_then(|flag| flag.unsecret().as_bool()) == Some(true)
}

fn flag(is_set: bool) -> Option<Value> {
    is_set.then_some(Value::Bool(true))
}

fn text(value: Option<&Value>) -> Option<String> {
    Some(value?.unsecret().as_str()?.to_owned())
}

fn into_map(value: Option<Value>) -> Option<Map> {
    value?.into_unsecret().as_object_mut().map(std::mem::take)
}

/// The members of a stored object, without those that have no value.
fn members<const N: usize>(fields: [(&str, Option<Value>); N]) -> impl Iterator<Item = (String, Value)> {
    fields.into_iter().filter_map(|(key, value)| value.map(|value| (key.to_owned(), value)))
}
