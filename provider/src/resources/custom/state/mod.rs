//! The stored state of a custom resource: its type, parser and serializer.
//!
//! The outputs and `__inputs` are the Go provider's. It ignores the other keys and drops them in its next update.
//!
//! Each failure that needs a clean-up is recorded in a reserved output:
//!
//! | key | records that |
//! |---|---|
//! | `__createFailed` | Create failed with a physical id. Without one, nothing is stored |
//! | `__unconfirmed` | Create was unanswered |
//! | `__unfinished.failedUpdate` | An Update failed or was unanswered |
//! | `__unfinished.unanswered` | That Update was unanswered |
//! | `__unfinished.abandoned` | A failed Update named another physical id |
//! | `__replaced` | An Update returned a new physical id, and the Delete for the old one failed |
//!
//! `__createRequest` distinguishes a replacement from the old resource if both have the same physical id.

use std::collections::BTreeMap;

use aws::services::ObjectLocation;
use lifecycle::Failure;
use lifecycle::state::{Placement, REPLACED, StateEntry, UNFINISHED, without_envelopes};
use value::{Map, Unknown, Value};

use crate::resources::inputs::{field, recorded};

#[cfg(test)]
mod tests;
mod transitions;

pub(super) const PHYSICAL_ID: &str = "physicalResourceId";
const CREATE_REQUEST: &str = "__createRequest";
const CREATE_FAILED: &str = "__createFailed";
const UNCONFIRMED: &str = "__unconfirmed";

/// Everything that is known about a custom resource. Only the methods in [`transitions`] change it.
#[derive(Clone, PartialEq)]
#[cfg_attr(test, derive(Debug))]
pub(super) struct State {
    /// The inputs of the Create event or of the last successful Update event.
    inputs: Map,
    /// A string, which is secret if it repeats a secret input.
    physical_id: Value,
    data: Value,
    no_echo: Value,
    creation: Creation,
    /// The id of the Create request. It distinguishes a resource from a replacement with the same physical id.
    create_request: Option<String>,
    /// The Update that remains to be undone or retried. The function may have applied any part of it.
    failed_update: Option<Request>,
    /// Updates whose response may still arrive and name another physical resource.
    unanswered: Vec<Request>,
    /// Other physical resources that need a Delete event, by id.
    leftovers: BTreeMap<String, Physical>,
}

/// The outcome of the Create event.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Creation {
    Succeeded,
    Failed,
    /// There is no valid response. The physical id is the id of the request.
    Unanswered,
}

/// A Create or Update event.
#[derive(Clone, PartialEq)]
#[cfg_attr(test, derive(Debug))]
pub(super) struct Request {
    pub id: String,
    pub inputs: Map,
    pub response: ObjectLocation,
    /// The Unix time in seconds.
    pub sent: u64,
}

/// The target of a Delete event.
#[derive(Clone, PartialEq)]
#[cfg_attr(test, derive(Debug))]
pub(super) struct Physical {
    pub id: String,
    pub inputs: Map,
    /// Whether the id comes from a successful response. Otherwise the resource may never have existed.
    pub is_confirmed: bool,
}

impl State {
    /// Parses stored outputs. The Pulumi id cannot change, so it is only the first physical id.
    pub(super) fn parse(pulumi_id: &str, entry: &StateEntry, engine_inputs: Option<&Map>) -> Result<Self, Failure> {
        let (inputs, stored) = (recorded(entry, engine_inputs)?, &entry.outputs);
        let unfinished = object(stored.get(UNFINISHED));
        let part = |name| unfinished.and_then(|unfinished| unfinished.get(name));
        let physical_id = field(stored, PHYSICAL_ID).filter(|id| text(Some(id)).is_some());
        let creation = if stored.contains_key(UNCONFIRMED) {
            Creation::Unanswered
        } else if stored.contains_key(CREATE_FAILED) {
            Creation::Failed
        } else {
            Creation::Succeeded
        };

        let unanswered = part("unanswered").and_then(|requests| requests.unsecret().as_array());
        let mut state = Self {
            inputs: inputs.clone(),
            physical_id: physical_id.cloned().unwrap_or_else(|| pulumi_id.into()),
            data: field(stored, "data").cloned().unwrap_or_else(|| Map::new().into()),
            no_echo: field(stored, "noEcho").cloned().unwrap_or_else(|| false.into()),
            creation,
            create_request: text(stored.get(CREATE_REQUEST)).map(str::to_owned),
            failed_update: part("failedUpdate").and_then(Request::parse),
            unanswered: unanswered.into_iter().flatten().filter_map(Request::parse).collect(),
            leftovers: BTreeMap::new(),
        };

        for (entries, is_confirmed) in [(stored.get(REPLACED), true), (part("abandoned"), false)] {
            for (id, old_inputs) in object(entries).into_iter().flatten() {
                state.add_leftover(id, object(Some(old_inputs)).unwrap_or(inputs), is_confirmed);
            }
        }
        Ok(state)
    }

    pub(super) fn to_entry(&self) -> StateEntry {
        let mut stored = outputs(&self.inputs, self.physical_id.clone(), self.data.clone(), self.no_echo.clone());
        if let Some(request_id) = &self.create_request {
            stored.insert(CREATE_REQUEST.to_owned(), request_id.as_str().into());
        }
        match self.creation {
            Creation::Succeeded => None,
            Creation::Failed => stored.insert(CREATE_FAILED.to_owned(), true.into()),
            Creation::Unanswered => stored.insert(UNCONFIRMED.to_owned(), true.into()),
        };

        let (mut replaced, mut abandoned) = (Map::new(), Map::new());
        for Physical { id, inputs, is_confirmed } in self.leftovers.values().cloned() {
            if is_confirmed { &mut replaced } else { &mut abandoned }.insert(id, inputs.into());
        }

        let mut unfinished = Map::new();
        if let Some(request) = &self.failed_update {
            unfinished.insert("failedUpdate".to_owned(), request.to_value());
        }
        if !self.unanswered.is_empty() {
            unfinished.insert("unanswered".to_owned(), self.unanswered.iter().map(Request::to_value).collect());
        }
        if !abandoned.is_empty() {
            unfinished.insert("abandoned".to_owned(), abandoned.into());
        }

        for (key, content) in [(REPLACED, replaced), (UNFINISHED, unfinished)] {
            if !content.is_empty() {
                stored.insert(key.to_owned(), Value::secret(content));
            }
        }
        StateEntry::new(stored, Some(self.inputs.clone()))
    }

    pub(super) fn inputs(&self) -> &Map {
        &self.inputs
    }

    pub(super) fn physical_id(&self) -> &str {
        self.physical_id.unsecret().as_str().unwrap_or_default()
    }

    pub(super) fn creation(&self) -> Creation {
        self.creation
    }

    pub(super) fn create_request(&self) -> Option<&str> {
        self.create_request.as_deref()
    }

    pub(super) fn current(&self) -> Physical {
        let is_confirmed = self.creation == Creation::Succeeded;
        Physical { id: self.physical_id().to_owned(), inputs: self.inputs.clone(), is_confirmed }
    }

    pub(super) fn leftovers(&self) -> Vec<Physical> {
        self.leftovers.values().cloned().collect()
    }
}

impl Request {
    fn parse(stored: &Value) -> Option<Self> {
        let stored = object(Some(stored))?;
        let sent = stored.get("sent").and_then(|sent| sent.unsecret().as_number()).unwrap_or_default();
        Some(Self {
            id: text(stored.get("id"))?.to_owned(),
            inputs: object(stored.get("inputs"))?.clone(),
            response: ObjectLocation {
                bucket: text(stored.get("bucket"))?.to_owned(),
                key: text(stored.get("key"))?.to_owned(),
            },
            sent: sent as u64,
        })
    }

    fn to_value(&self) -> Value {
        let fields = [
            ("id", Value::from(self.id.as_str())),
            ("inputs", self.inputs.clone().into()),
            ("bucket", self.response.bucket.as_str().into()),
            ("key", self.response.key.as_str().into()),
            ("sent", (self.sent as f64).into()),
        ];
        fields.into_iter().map(|(name, value)| (name.to_owned(), value)).collect::<Map>().into()
    }
}

/// All values of an entry, with only the marks of real secrets.
pub(super) fn values(entry: &StateEntry) -> Map {
    without_envelopes(entry.clone().encode(Placement::default()))
}

/// Returns the outputs of an event that is not sent yet.
pub(super) fn preview(inputs: &Map) -> StateEntry {
    let unknown = || Value::from(Unknown::String);
    StateEntry::new(outputs(inputs, unknown(), unknown(), unknown()), None)
}

fn outputs(inputs: &Map, physical_id: Value, data: Value, no_echo: Value) -> Map {
    let input = |name| field(inputs, name).cloned().unwrap_or_else(|| "".into());
    let outputs = [
        (PHYSICAL_ID, physical_id),
        ("data", data),
        ("noEcho", no_echo),
        ("bucket", input("bucketName")),
        ("resourceType", input("resourceType")),
        ("serviceToken", input("serviceToken")),
        ("stackId", input("stackId")),
    ];
    outputs.into_iter().map(|(name, value)| (name.to_owned(), value)).collect()
}

fn object(value: Option<&Value>) -> Option<&Map> {
    value?.unsecret().as_object()
}

fn text(value: Option<&Value>) -> Option<&str> {
    value?.unsecret().as_str().filter(|text| !text.is_empty())
}
