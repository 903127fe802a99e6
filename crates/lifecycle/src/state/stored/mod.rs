//! The stored state of one Cloud Control resource, with its parser and serializer.
//!
//! Any command can follow any other, on another machine and after a failure, so whatever a later run must know has to be
//! in the outputs that the engine stores. [`transitions`] holds the effects of operations on that state, and
//! `docs/dev/stored-state.md` has the format and a worked example.

mod adopted;
mod ambiguous;
pub mod annotations;
mod assumed;
pub mod authorship;
pub mod checkpoint;
mod evidence;
mod extended;
pub mod first_program;
pub mod listed;
pub mod logged;
mod marks;
mod originals;
mod suppressed_edits;
#[cfg(test)]
mod tests;
mod transitions;
pub(crate) mod unaccepted;
pub(crate) mod undeclared;
mod unsent;

use std::collections::BTreeSet;

use value::{Map, Value};

use super::last_write::LastWrite;
use super::origins::{Cause, Origins};
use super::outline::Outline;
use super::shared_lists::{Finding, Foreign, Ownership, Reads};
use super::{credentials, echoes, immutable, secrets, unapplied_writes, unmarked};
use crate::model::place::Object;
use crate::model::resource_type::ResourceType;
use crate::model::shared_lists;
use crate::state_keys::{
    CREATED, DEFAULT_TAGS, DRIFT, EXPECTED, FOREIGN, GUARDED, IGNORED, IMPORTED, INPUTS, LAST_WRITE, ORIGINALS,
    PENDING, SHARED, UNCLAIMED, UNSENT, WRITTEN,
};

pub(crate) use ambiguous::{Ambiguous, Earlier};
pub(crate) use assumed::TakenOver;
pub(crate) use evidence::Evidence;
pub(crate) use transitions::Write;

/// The fields of [`PENDING`].
const CREATE: &str = "create";
const GENERATED: &str = "generated";
const MISSING: &str = "missing";
const REQUEST: &str = "request";
const RUNNING: &str = "running";
const SENT: &str = "sent";

/// A value of [`CREATE`]. Releases that do not know it take it for `failed`.
const IRREPARABLE: &str = "irreparable";

/// The state of a resource between runs. It has no `Debug`, because reads contain unmarked secrets.
#[derive(Clone)]
pub struct StoredState {
    resource_type: ResourceType,
    /// The latest read, without reserved keys.
    outputs: Map,
    /// The inputs that are applied, unless `pending` or `unsent` says otherwise. `None` if neither the outputs nor the
    /// engine have any.
    inputs: Option<Map>,
    origin: Origin,
    /// AWS's form of the inputs. `None` if the state has no record, which includes an empty one that was omitted.
    last_write: Option<LastWrite>,
    /// Values whose absence from a read is drift, although `outputs` lacks them too.
    expected: Map,
    /// The paths of the inputs that AWS did not apply in a write, until a read shows another value or a refresh reports them.
    unapplied: Vec<String>,
    /// No refresh has changed an immutable value in `inputs`.
    is_written: bool,
    /// The origins of the values in `outputs` that `inputs` lacks.
    unwritten: Origins,
    pending: Pending,
    /// The top-level inputs whose write-only values in AWS may differ, which no read can show. Empty means all.
    unsent: Option<BTreeSet<String>>,
    /// See [`originals`].
    originals: Map,
    /// The inputs in which the last program had a secret. Those that still have one in `inputs` may be missing.
    guarded: BTreeSet<String>,
    /// See [`unaccepted`]. Every read drops it.
    note: Option<Value>,
    /// Unix milliseconds. Of two states with one identifier, the later create owns the resource.
    created_at: Option<f64>,
    /// The keys of the immutable tags that came from `defaultTags`. `None` if the create did not record them.
    default_tags: Option<BTreeSet<String>>,
    ownership: Ownership,
}

/// The source of the stored inputs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Origin {
    Program,
    /// An import read them from AWS, defaults included.
    Import,
    /// A program has taken over an import or `Engine` inputs, but no update has supplied the write-only values.
    ClaimedImport,
    /// The outputs have no checkpoint, so the engine's copy stands in. Its write-only values are unknown too.
    Engine,
}

/// Writes whose effect is not known in full.
#[derive(Debug, Clone, Default, PartialEq)]
struct Pending {
    creation: Creation,
    /// The create is [`Creation::Open`] and was resumed, and the provider or the service generated its identifier.
    is_generated: bool,
    /// The create is [`Creation::Unread`], and a refresh did not find the resource either.
    is_missing: bool,
    /// The create is [`Creation::Failed`], and no update completes it.
    is_irreparable: bool,
    /// The token of a request that may still be running: the create if that is open, otherwise an update.
    request: Option<String>,
    /// An update may have taken effect after the stored read, and has no token.
    is_running: bool,
    /// The paths that failed or unfinished updates have changed, or that an earlier run's create has set.
    sent: Option<Outline>,
}

/// The progress of the resource's create.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Creation {
    #[default]
    Complete,
    /// AWS accepted the request, and its outcome is unknown.
    Open,
    /// AWS reported success, but no read has returned the resource.
    Unread,
    /// Any input may be unapplied, until an update succeeds.
    Failed,
}

impl StoredState {
    /// Reads the outputs and inputs that the engine sends. A malformed `__pending` counts as an unfinished write, and
    /// any other malformed reserved key as absent or empty.
    pub fn parse(resource_type: ResourceType, stored: &Map, engine_inputs: Option<&Map>) -> Self {
        let object = Object::of(resource_type);
        let engine_inputs = engine_inputs.map(|inputs| checkpoint::canonical_inputs(inputs, object));
        let stored = checkpoint::canonical(stored, object);
        let mut outputs = suppressed_edits::adopt(stored, engine_inputs.as_deref(), resource_type).into_owned();

        let default_tags = outputs.remove(DEFAULT_TAGS).as_ref().and_then(strings);
        let unapplied = outputs.remove(IGNORED).as_ref().and_then(strings).into_iter().flatten().collect();
        let originals = into_map(outputs.remove(ORIGINALS).map(Value::into_unsecret)).unwrap_or_default();
        let guarded = outputs.remove(GUARDED).as_ref().and_then(strings).unwrap_or_default();
        let note = outputs.remove(DRIFT).map(Value::into_unsecret);
        let is_written = is_set(outputs.remove(WRITTEN));
        let ownership = outputs.remove(SHARED).as_ref().map(Ownership::parse).unwrap_or_default();
        let unwritten = outputs.remove(FOREIGN).map_or(Origins::Foreign, |stored| Origins::parse(stored.unsecret()));
        let [checkpoint, imported, unclaimed, unsent, last_write, expected, pending, created] =
            [INPUTS, IMPORTED, UNCLAIMED, UNSENT, LAST_WRITE, EXPECTED, PENDING, CREATED]
                .map(|key| outputs.remove(key).map(Value::into_unsecret));

        let checkpoint = into_map(checkpoint);
        let origin = match (is_set(unclaimed), is_set(imported), &checkpoint) {
            (true, _, _) => Origin::Import,
            (false, true, _) => Origin::ClaimedImport,
            (false, false, Some(_)) => Origin::Program,
            (false, false, None) => Origin::Engine,
        };
        let mut inputs = checkpoint.or_else(|| Some(engine_inputs?.into_owned()).filter(|inputs| !inputs.is_empty()));
        if let Some(inputs) = &mut inputs {
            echoes::mark_stored(resource_type.cfn_type(), inputs, &mut outputs);
        }

        Self {
            resource_type,
            outputs,
            inputs,
            origin,
            last_write: last_write.as_ref().map(LastWrite::parse),
            expected: into_map(expected).unwrap_or_default(),
            unapplied,
            is_written,
            unwritten,
            pending: pending.as_ref().map(Pending::parse).unwrap_or_default(),
            unsent: unsent
                .as_ref()
                .and_then(strings)
                .filter(|names| !names.is_empty())
                .or_else(|| is_set(unsent).then(BTreeSet::new)),
            originals,
            guarded,
            note,
            created_at: created.as_ref().and_then(Value::as_number),
            default_tags,
            ownership,
        }
    }

    /// Returns the outputs for the engine to store. Optional reserved keys are omitted if they have their default.
    pub fn serialize(self) -> Map {
        let Self {
            resource_type,
            mut outputs,
            inputs,
            origin,
            last_write,
            expected,
            unapplied,
            is_written,
            unwritten,
            pending,
            unsent,
            originals,
            mut guarded,
            note,
            created_at,
            default_tags,
            ownership,
        } = self;
        credentials::mark(resource_type.cfn_type(), &mut outputs);
        let inputs = inputs.unwrap_or_default();

        // A missing record is derived from the outputs, so an empty one is stored if the derived one has entries.
        let last_write = last_write
            .filter(|record| !record.is_empty() || !LastWrite::implied(resource_type, &inputs, &outputs).is_empty());
        let is_imported = matches!(origin, Origin::Import | Origin::ClaimedImport);
        let has_filled_value = unwritten.has_filled_value(Object::of(resource_type), &outputs, &inputs);
        // The paths can include the keys of a secret map.
        let is_secret = unwritten != Origins::Filled && outputs.values().any(Value::contains_secret);
        let has_secret_path = unapplied_writes::enters_a_secret(&unapplied, &inputs);
        guarded.retain(|name| !unmarked::has_secret(resource_type.resource, &inputs, name));

        let reserved = [
            (DRIFT, note.map(Value::secret)),
            (GUARDED, (!guarded.is_empty()).then(|| guarded.into_iter().map(Value::from).collect())),
            (IMPORTED, flag(is_imported && !resource_type.write_only().is_empty())),
            (UNCLAIMED, flag(origin == Origin::Import)),
            (
                UNSENT,
                unsent.map(
                    |names| if names.is_empty() { true.into() } else { names.into_iter().map(Value::from).collect() },
                ),
            ),
            (ORIGINALS, (!originals.is_empty()).then(|| Value::secret(Value::Object(originals)))),
            (LAST_WRITE, last_write.map(|record| Value::secret(record.serialize()))),
            (EXPECTED, (!expected.is_empty()).then(|| Value::secret(Value::Object(expected)))),
            (
                IGNORED,
                (!unapplied.is_empty())
                    .then(|| secrets::secret_if(has_secret_path, unapplied.into_iter().map(Value::from).collect())),
            ),
            (WRITTEN, flag(is_written && immutable::any_can_drift(resource_type.resource))),
            (FOREIGN, has_filled_value.then(|| secrets::secret_if(is_secret, unwritten.serialize()))),
            (PENDING, pending.serialize()),
            (CREATED, created_at.map(Value::Number)),
            (DEFAULT_TAGS, default_tags.map(|keys| keys.into_iter().map(Value::from).collect())),
            (SHARED, ownership.serialize()),
        ];

        let mut stored = outputs;
        stored.extend(reserved.into_iter().filter_map(|(key, value)| Some((key.to_owned(), value?))));
        checkpoint::put(&mut stored, inputs);
        stored
    }

    /// Whether `stored` is settled with exactly these inputs. Most resources are, and this avoids parsing them.
    pub fn is_current(stored: &Map, news: &Map) -> bool {
        checkpoint::inputs(stored) == Some(news)
            && [PENDING, UNSENT, ORIGINALS].iter().all(|key| !stored.contains_key(*key))
    }

    /// The time of a create that may have overwritten another state's resource, without parsing the rest.
    pub fn creation_time(stored: &Map) -> Option<f64> {
        stored.get(CREATED)?.unsecret().as_number()
    }

    /// Whether the create never finished, so that the engine has given the resource to no dependent. Unlike
    /// [`Self::parse`], this does not count a malformed `__pending`, because the result waives the data guard.
    pub fn has_unfinished_create(stored: &Map) -> bool {
        let create = stored.get(PENDING).and_then(|pending| pending.unsecret().get(CREATE)?.as_str());
        matches!(create, Some("open" | "unread" | "failed" | IRREPARABLE))
    }

    /// Whether the only unfinished write is an update, without parsing the rest.
    pub fn has_only_pending_update(stored: &Map) -> bool {
        stored.get(PENDING).is_some_and(|pending| Pending::parse(pending.unsecret()).creation == Creation::Complete)
    }

    /// The top-level inputs that a failed or unfinished update sent, as placeholders, without parsing the rest.
    pub fn sent_properties(stored: &Map) -> Map {
        let sent = stored.get(PENDING).and_then(|pending| Pending::parse(pending.unsecret()).sent);
        into_map(sent.map(Outline::serialize)).unwrap_or_default()
    }

    /// Records in `stored` that write-only values may be set in AWS although its inputs lack them.
    pub fn mark_imported(stored: &mut Map) {
        stored.insert(IMPORTED.to_owned(), true.into());
    }

    /// Adopts secret marks that the engine has but an older checkpoint lacks.
    pub(crate) fn mark_secrets(&mut self, engine_inputs: &Map) {
        let object = self.object();
        if let Some(inputs) = &mut self.inputs {
            secrets::mark(&checkpoint::canonical_inputs(engine_inputs, object), inputs, object);
            echoes::mark_stored(self.resource_type.cfn_type(), inputs, &mut self.outputs);
        }
    }

    pub fn outputs(&self) -> &Map {
        &self.outputs
    }

    pub(crate) fn inputs(&self) -> Option<&Map> {
        self.inputs.as_ref()
    }

    /// The origins of the values in a new read that `inputs` lacks.
    pub(crate) fn origins(&self, live: &Map, inputs: &Map) -> Origins {
        match &self.unwritten {
            Origins::Foreign => Origins::Foreign,
            known => known.follow(self.object(), (&self.outputs, live), inputs, Cause::Unknown),
        }
    }

    pub(crate) fn default_tags(&self) -> Option<&BTreeSet<String>> {
        self.default_tags.as_ref()
    }

    pub(crate) fn ownership(&self) -> &Ownership {
        &self.ownership
    }

    /// The foreign entries of one kind in the shared lists. `earlier` is the read before the outputs.
    pub(crate) fn foreign_entries(&self, earlier: &Map, kind: Foreign) -> Vec<Finding> {
        let none = Map::new();
        self.ownership.foreign(
            self.resource_type,
            self.inputs.as_ref().unwrap_or(&none),
            Reads { earlier, live: &self.outputs },
            kind,
        )
    }

    /// A copy of the outputs, if the type has a shared list.
    pub(crate) fn shared_outputs(&self) -> Map {
        shared_lists::of(self.resource_type.cfn_type()).next().map(|_| self.outputs.clone()).unwrap_or_default()
    }

    /// Whether a refresh by the Go provider or an earlier release may have changed an immutable input.
    pub(crate) fn may_hold_immutable_drift(&self) -> bool {
        !self.is_written && self.origin != Origin::Import
    }

    /// The entries of shared lists that an import recorded and that the first program omits.
    pub(crate) fn omitted_entries(&self, news: &Map) -> Vec<Finding> {
        let imported = self.inputs.as_ref().filter(|_| self.origin == Origin::Import);
        imported.map(|imported| self.ownership.omitted(self.resource_type, imported, news)).unwrap_or_default()
    }

    /// Whether a write-only value may be set in AWS although the inputs lack it.
    pub(crate) fn is_imported(&self) -> bool {
        self.origin != Origin::Program
    }

    pub fn creation(&self) -> Creation {
        self.pending.creation
    }

    /// Whether the identifier itself does not prove that this stack created the resource.
    pub(crate) fn is_identifier_chosen(&self) -> bool {
        self.created_at.is_some() && !self.pending.is_generated
    }

    pub(crate) fn open_request(&self) -> Option<&str> {
        self.pending.request.as_deref()
    }

    /// Whether a write of ours may have taken effect after the stored read.
    pub(crate) fn has_unread_write(&self) -> bool {
        self.creation() != Creation::Complete || self.pending.request.is_some() || self.pending.is_running
    }

    /// Whether no refresh has changed an immutable input, and no import has supplied one.
    pub(crate) fn has_written_inputs(&self) -> bool {
        self.is_written && !self.is_imported()
    }

    /// Whether the stored inputs may be unapplied, so that only an update that compares them all settles the resource.
    pub(crate) fn is_unsettled(&self) -> bool {
        self.unsent.is_some() || self.has_pending_write()
    }

    /// Whether AWS reported the create as successful, but neither the read after it nor a refresh found the resource.
    pub(crate) fn is_missing(&self) -> bool {
        self.pending.is_missing
    }

    /// Whether the handler has failed the create of a type that stays broken afterward.
    pub(crate) fn is_irreparable(&self) -> bool {
        self.pending.is_irreparable
    }

    /// Whether the next update must send the write-only values even if nothing else differs.
    pub(crate) fn has_unsent_values(&self) -> bool {
        self.unsent.is_some() || matches!(self.creation(), Creation::Open | Creation::Failed)
    }

    pub(crate) fn object(&self) -> Object {
        Object::of(self.resource_type)
    }
}

impl Pending {
    fn parse(stored: &Value) -> Self {
        let create = stored.get(CREATE).and_then(Value::as_str);
        let creation = match create {
            Some("open") => Creation::Open,
            Some("unread") => Creation::Unread,
            Some(_) => Creation::Failed,
            None => Creation::Complete,
        };
        let request = stored.get(REQUEST).and_then(Value::as_str).map(str::to_owned);
        // Anything that is not a create counts as an update, whose inputs are all compared with AWS.
        let sent = stored.get(SENT).map(Outline::parse);
        let is_missing = creation == Creation::Unread && is_set(stored.get(MISSING).cloned());
        Self {
            creation,
            is_generated: creation == Creation::Open && is_set(stored.get(GENERATED).cloned()),
            is_missing,
            is_irreparable: create == Some(IRREPARABLE),
            request,
            is_running: is_set(stored.get(RUNNING).cloned()),
            sent: sent.or_else(|| (creation == Creation::Complete).then(Outline::default)),
        }
    }

    fn serialize(self) -> Option<Value> {
        let creation = match self.creation {
            Creation::Complete => None,
            Creation::Open => Some("open"),
            Creation::Unread => Some("unread"),
            Creation::Failed if self.is_irreparable => Some(IRREPARABLE),
            Creation::Failed => Some("failed"),
        };
        let fields = [
            (CREATE, creation.map(Value::from)),
            (GENERATED, flag(self.is_generated)),
            (MISSING, flag(self.is_missing)),
            (REQUEST, self.request.map(Value::from)),
            (RUNNING, flag(self.is_running)),
            (SENT, self.sent.map(Outline::serialize)),
        ];
        let fields: Map = fields.into_iter().filter_map(|(key, value)| Some((key.to_owned(), value?))).collect();
        (!fields.is_empty()).then(|| fields.into())
    }
}

fn into_map(value: Option<Value>) -> Option<Map> {
    match value? {
        Value::Object(members) => Some(members),
        _ => None,
    }
}

fn strings(list: &Value) -> Option<BTreeSet<String>> {
    list.unsecret().as_array()?.iter().map(|item| Some(item.unsecret().as_str()?.to_owned())).collect()
}

fn is_set(flag: Option<Value>) -> bool {
    flag == Some(Value::Bool(true))
}

fn flag(is_set: bool) -> Option<Value> {
    is_set.then_some(Value::Bool(true))
}
