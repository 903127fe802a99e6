//! The stored facts that relate a resource to the rest of its stack. They are the same for every kind of resource, so they
//! are taken off its outputs before an operation and put back afterward.

use std::time::Duration;

use value::{Map, Value};

use super::first_program::AssumedPaths;
use super::{Earlier, StoredState, checkpoint, is_set};
use crate::model::place::items;
use crate::model::resource_type::ResourceType;
use crate::state::adoption::Gap;
use crate::state_keys::{
    ACCOUNT, ASSUMED, CREATED, FORCE_DESTROY, MARKED, PREVIOUS, REGION, SINCE, SPENT, STACK, UNCLAIMED, is_envelope,
};

/// How long a replaced state is kept. No call reports its deletion to the state that replaced it.
pub const RETENTION: Duration = Duration::from_hours(30 * 24);
pub const MAX_PREVIOUS: usize = 3;
/// A value of [`UNCLAIMED`] in the engine's inputs.
const WITHOUT_SECRETS: &str = "withoutSecrets";

/// It has no `Debug`, because earlier states contain secrets.
#[derive(Clone, Default)]
pub struct Annotations {
    pub region: Option<String>,
    pub account: Option<String>,
    /// A digest of the names of the project and the stack that own the resource.
    pub stack: Option<String>,
    /// The latest first.
    pub previous: Vec<Predecessor>,
    /// The digests of inputs that `allowDataLossOnce` had when the stack got this resource, so that they do not cover it.
    pub spent: Vec<String>,
    /// The time of the create in Unix milliseconds, if the outputs need none to order the entries of one identifier.
    pub since: Option<f64>,
    /// Set until a program has repeated the inputs.
    pub takeover: Option<Takeover>,
    /// True, possibly as a secret.
    pub force_destroy: Option<Value>,
}

/// How an existing resource came into the stack.
#[derive(Clone)]
pub enum Takeover {
    Import,
    /// The converter supplied the state, without these paths.
    Converted(AssumedPaths),
}

/// A resource that was replaced by creating first, and that exists until a run ends successfully.
#[derive(Clone)]
pub struct Predecessor {
    pub id: String,
    pub region: String,
    /// Its outputs, without annotations.
    pub state: Map,
    /// Its unique id or creation time from the service's own API.
    pub stamp: Option<String>,
    /// The time of the replacement, since the Unix epoch.
    pub replaced_at: Duration,
    /// Whether the inputs of its replacement fit it too, so that they are no sign of a revert.
    pub is_superseded: bool,
}

impl Annotations {
    /// Removes the annotations from stored outputs. Malformed ones count as absent.
    pub fn take(outputs: &mut Map, now: Duration) -> Self {
        let previous = outputs.remove(PREVIOUS);
        let previous = items(previous.as_ref());
        let is_recent = |predecessor: &Predecessor| now.saturating_sub(predecessor.replaced_at) < RETENTION;
        let mut text = |key| Some(outputs.remove(key)?.unsecret().as_str()?.to_owned());
        let [region, account, stack] = [REGION, ACCOUNT, STACK].map(&mut text);
        let spent = outputs.remove(SPENT);
        let import = is_set(outputs.remove(MARKED)).then_some(Takeover::Import);
        Self {
            region,
            account,
            stack,
            previous: previous.iter().filter_map(Predecessor::parse).filter(is_recent).collect(),
            spent: items(spent.as_ref()).iter().filter_map(|it| it.unsecret().as_str()).map(str::to_owned).collect(),
            since: outputs.remove(SINCE).and_then(|time| time.unsecret().as_number()),
            takeover: outputs.remove(ASSUMED).map(|paths| Takeover::Converted(AssumedPaths::parse(&paths))).or(import),
            force_destroy: outputs.remove(FORCE_DESTROY).filter(|flag| flag.unsecret().as_bool() == Some(true)),
        }
    }

    pub fn put(self, outputs: &mut Map, is_region_secret: bool) {
        let hide = |value: Value| if is_region_secret { Value::secret(value) } else { value };
        outputs.extend(self.region.map(|region| (REGION.to_owned(), hide(region.into()))));
        outputs.extend(self.account.map(|account| (ACCOUNT.to_owned(), account.into())));
        outputs.extend(self.stack.map(|stack| (STACK.to_owned(), stack.into())));
        outputs.extend(self.since.map(|time| (SINCE.to_owned(), time.into())));
        outputs.extend(self.takeover.is_some().then(|| (MARKED.to_owned(), true.into())));
        if let Some(Takeover::Converted(paths)) = self.takeover {
            outputs.insert(ASSUMED.to_owned(), paths.serialize());
        }
        outputs.extend(self.force_destroy.map(|flag| (FORCE_DESTROY.to_owned(), flag)));
        if !self.spent.is_empty() {
            outputs.insert(SPENT.to_owned(), self.spent.into_iter().map(Value::from).collect());
        }
        if !self.previous.is_empty() {
            let previous = self.previous.into_iter().take(MAX_PREVIOUS).map(Predecessor::serialize);
            outputs.insert(PREVIOUS.to_owned(), Value::secret(previous.collect::<Value>()));
        }
    }
}

impl Predecessor {
    fn parse(stored: &Value) -> Option<Self> {
        let text = |key| Some(stored.get(key)?.unsecret().as_str()?.to_owned());
        Some(Self {
            id: text("id")?,
            region: text("region")?,
            state: stored.get("state")?.as_object()?.clone(),
            stamp: text("stamp"),
            replaced_at: Duration::try_from_secs_f64(stored.get("at")?.as_number()?).ok()?,
            is_superseded: is_set(stored.get("superseded").cloned()),
        })
    }

    fn serialize(self) -> Value {
        // The list is secret as a whole. An envelope inside it would mark all that it wraps as a secret to redact.
        let unwrap =
            |(key, value): (String, Value)| if is_envelope(&key) { (key, value.into_unsecret()) } else { (key, value) };
        let fields = [
            ("id", Some(self.id.into())),
            ("region", Some(self.region.into())),
            ("state", Some(self.state.into_iter().map(unwrap).collect())),
            ("stamp", self.stamp.map(Value::from)),
            ("superseded", self.is_superseded.then(|| true.into())),
            ("at", Some(Value::Number(self.replaced_at.as_secs_f64().floor()))),
        ];
        fields.into_iter().filter_map(|(key, value): (&str, Option<Value>)| Some((key.to_owned(), value?))).collect()
    }
}

/// Whether the checkpoint in `outputs` is incomplete without the engine's inputs.
pub fn has_assumed_paths(outputs: &Map) -> bool {
    outputs.contains_key(ASSUMED)
}

/// Records when the stack took an identifier that another of its states may list.
pub fn mark_claimed_at(outputs: &mut Map, now: Duration) {
    outputs.insert(CREATED.to_owned(), Value::Number((now.as_secs_f64() * 1000.0).round()));
}

/// Marks the inputs that the engine stores for an import.
///
/// A program that repeats them causes no update, so the outputs cannot learn of it. But the engine then stores the
/// program's inputs, which lack this mark.
pub fn mark_import_inputs(inputs: &mut Map) {
    inputs.insert(UNCLAIMED.to_owned(), true.into());
}

/// Adds to the mark of [`mark_import_inputs`] that the inputs lack their secrets.
pub fn mark_omitted_secrets(inputs: &mut Map) {
    inputs.insert(UNCLAIMED.to_owned(), WITHOUT_SECRETS.into());
}

pub fn has_omitted_secrets(inputs: &Map) -> bool {
    inputs.get(UNCLAIMED).and_then(Value::as_str) == Some(WITHOUT_SECRETS)
}

/// Removes the mark of [`mark_import_inputs`], and returns whether it was there.
pub fn unmark_import_inputs(inputs: &mut Map) -> bool {
    inputs.remove(UNCLAIMED).is_some()
}

/// The outputs of an import once a program has repeated its inputs, so that a later omission is a removal.
pub fn claimed_import(resource_type: ResourceType, outputs: &Map, program: &Map) -> Map {
    let mut state = StoredState::parse(resource_type, outputs, None).without_rejected_entries(program);
    // The engine also stores the inputs of a program that omits values, if the update that was to record that has failed.
    if state.clone().claimed_by(program).1.is_some_and(|adoption| adoption.gap != Gap::None) {
        return outputs.clone();
    }
    // The first run kept these values without an update, and this one must not take them for edits.
    state.take_ambiguous(program, Earlier { checkpoint: checkpoint::inputs(outputs), engine: None });

    let inputs = state.inputs().cloned().unwrap_or_default();
    state.claimed_by(&inputs).0.serialize()
}
