//! Decides which events a state needs, and records their outcomes.
//!
//! CloudFormation rolls a failed operation back at once. The engine stops at the failure, so the state records what the
//! rollback needs, and the next run carries it out.

use std::collections::BTreeMap;

use aws::services::MAX_URL_VALIDITY;
use lifecycle::diagnostics::Secrets;
use lifecycle::model::detector;
use value::{Map, Value};

use super::{Creation, Physical, Request, State};
use crate::resources::custom::messages::{INPUTS, Inputs, PROPERTIES, Response, Status};
use crate::resources::inputs::changes;

/// The Update events that take a created resource to the program's inputs, in order.
pub(crate) struct Plan {
    /// The inputs of a failed update, to be undone by an Update back to the recorded inputs.
    pub roll_back: Option<Map>,
    /// Whether an Update from the recorded inputs to the program's follows.
    pub update: bool,
}

impl State {
    /// Returns the state after a Create event.
    pub(crate) fn created(request: Request, response: Option<&Response>) -> Self {
        let mut state = Self {
            inputs: request.inputs,
            physical_id: request.id.as_str().into(),
            data: Map::new().into(),
            no_echo: false.into(),
            creation: Creation::Unanswered,
            create_request: Some(request.id),
            failed_update: None,
            unanswered: Vec::new(),
            leftovers: BTreeMap::new(),
        };
        if let Some(response) = response {
            state.create_answered(response);
        }
        state
    }

    /// Returns the state after a Create event that CloudFormation sent.
    pub(crate) fn adopted(inputs: Map, physical_id: &str, data: Value) -> Self {
        Self {
            inputs,
            physical_id: physical_id.into(),
            no_echo: data.is_secret().into(),
            data,
            creation: Creation::Succeeded,
            create_request: None,
            failed_update: None,
            unanswered: Vec::new(),
            leftovers: BTreeMap::new(),
        }
    }

    /// Whether events are due even if the program is unchanged.
    pub(crate) fn is_unfinished(&self) -> bool {
        self.creation != Creation::Succeeded || self.failed_update.is_some() || !self.leftovers.is_empty()
    }

    /// Plans the events that lead to `wanted`.
    ///
    /// A function acts on the difference between the old and the new properties. After a failed A → B, neither A → C nor
    /// B → C covers every property that may differ from C, so B → A comes first. A retry of A → B needs no rollback.
    pub(crate) fn plan(&self, wanted: &Map) -> Plan {
        let failed = self.failed_update.as_ref().map(|request| &request.inputs);
        let update =
            !is_same(&INPUTS, &self.inputs, wanted) || failed.is_some_and(|failed| is_same(&INPUTS, failed, wanted));
        let is_retry = update && failed.is_some_and(|failed| is_same(&[PROPERTIES], failed, wanted));
        Plan { roll_back: failed.filter(|_| !is_retry).cloned(), update }
    }

    /// Returns the requests whose response may have arrived since the last run.
    pub(crate) fn open_requests(&self) -> Vec<Request> {
        let mut requests = self.unanswered.clone();
        if self.creation == Creation::Unanswered
            && let Ok(Inputs { route, .. }) = Inputs::parse(&self.inputs)
        {
            let id = self.physical_id().to_owned();
            requests.push(Request { response: route.response_object(&id), id, inputs: self.inputs.clone(), sent: 0 });
        }
        requests
    }

    /// Records an Update event that the function may have received.
    pub(crate) fn updated(&mut self, request: Request, response: Option<&Response>) {
        match response {
            Some(response) if response.status == Status::Success => return self.accept(request, response),
            Some(response) => self.abandon(&request, response),
            None => self.unanswered.push(request.clone()),
        }
        // After a failed rollback, the earlier update still has to be undone.
        if self.failed_update.is_none() || !is_same(&INPUTS, &request.inputs, &self.inputs) {
            self.failed_update = Some(request);
        }
    }

    /// Records the response to one of [`Self::open_requests`]. A successful update counts if it is the one that
    /// remains to be undone or retried, and the program still wants it.
    pub(crate) fn answered_late(&mut self, request: Request, response: &Response, wanted: Option<&Map>) {
        if self.creation == Creation::Unanswered && request.id == self.physical_id() {
            return self.create_answered(response);
        }
        self.unanswered.retain(|open| open.id != request.id);
        let is_failed_update = self.failed_update.as_ref().is_some_and(|failed| failed.id == request.id);
        let is_wanted = wanted.is_some_and(|wanted| is_same(&INPUTS, &request.inputs, wanted));
        if response.status == Status::Success && is_failed_update && is_wanted {
            return self.accept(request, response);
        }
        self.abandon(&request, response);
        // The function may have changed the current resource after a later update.
        let is_in_place = response.physical_id.as_deref().is_none_or(|id| id == self.physical_id());
        if is_in_place && !is_same(&[PROPERTIES], &request.inputs, &self.inputs) {
            self.failed_update.get_or_insert(request);
        }
    }

    /// Forgets the requests that are older than the maximum validity of a response URL.
    pub(crate) fn expire(&mut self, now: u64) {
        self.unanswered.retain(|request| now.saturating_sub(request.sent) <= MAX_URL_VALIDITY.as_secs());
    }

    /// Gives up a rollback, so that a function which cannot perform it does not block other updates.
    pub(crate) fn rollback_skipped(&mut self) {
        self.failed_update = None;
    }

    pub(crate) fn deleted(&mut self, leftover: &Physical) {
        self.leftovers.remove(&leftover.id);
    }

    fn create_answered(&mut self, response: &Response) {
        self.creation = if response.status == Status::Success { Creation::Succeeded } else { Creation::Failed };
        self.set_outputs(response, &Secrets::of([&self.inputs]));
    }

    fn accept(&mut self, request: Request, response: &Response) {
        let failed = self.failed_update.take();
        let known = [&self.inputs, &request.inputs].into_iter().chain(failed.iter().map(|failed| &failed.inputs));
        let (secrets, old) = (Secrets::of(known), self.current());
        self.inputs = request.inputs;
        self.set_outputs(response, &secrets);
        // An earlier id may come back, and the current resource must never be deleted.
        self.deleted(&self.current());
        self.add_leftover(&old.id, &old.inputs, true);
    }

    /// Schedules the deletion of the resource that a response names, because it will not become the current one.
    /// A log stream name in a failure names none.
    fn abandon(&mut self, request: &Request, response: &Response) {
        let is_success = response.status == Status::Success;
        if let Some(id) = response.physical_id.as_deref().filter(|id| is_success || !is_log_stream(id)) {
            self.add_leftover(id, &request.inputs, is_success);
        }
    }

    pub(super) fn add_leftover(&mut self, id: &str, inputs: &Map, is_confirmed: bool) {
        let is_already_confirmed = self.leftovers.get(id).is_some_and(|known| known.is_confirmed);
        if id != self.physical_id() && !is_already_confirmed {
            self.leftovers.insert(id.to_owned(), Physical { id: id.to_owned(), inputs: inputs.clone(), is_confirmed });
        }
    }

    fn set_outputs(&mut self, response: &Response, secrets: &Secrets) {
        if let Some(id) = response.physical_id.as_deref() {
            self.physical_id = id.into();
            mark_echoed_secrets(&mut self.physical_id, secrets);
        }
        self.no_echo = response.no_echo.into();
        self.data = response.data.clone().into();
        match response.no_echo {
            true => self.data = Value::secret(std::mem::take(&mut self.data)),
            false => {
                mark_credentials(&mut self.data);
                mark_echoed_secrets(&mut self.data, secrets);
            }
        }
    }
}

fn is_same(names: &[&str], olds: &Map, news: &Map) -> bool {
    changes(names, olds, news).is_empty()
}

/// Whether an id is a Lambda log stream name, such as `2024/04/30/[$LATEST]0a1b`.
///
/// AWS's `cfn-response` module sends that if the function passes no id, which is usual in error handlers. It names no
/// resource, and a function that deletes by its properties would take a Delete event for it as one for the current
/// resource.
fn is_log_stream(id: &str) -> bool {
    let parts: Vec<_> = id.splitn(4, '/').collect();
    let [year, month, day, rest] = parts.as_slice() else { return false };
    rest.contains('[') && [year, month, day].iter().all(|part| part.parse::<u16>().is_ok())
}

/// Marks the credentials of a function that has not set `NoEcho`.
fn mark_credentials(value: &mut Value) {
    for (name, member) in value.as_object_mut().into_iter().flatten() {
        if member.as_str().is_some_and(|text| detector::is_credential(name, text)) {
            *member = Value::secret(std::mem::take(member));
        }
    }
    value.each_child_mut(|child| {
        if !child.is_secret() {
            mark_credentials(child)
        }
    });
}

/// Marks the strings and numbers in which [`Secrets::hide_json`] finds a secret input.
fn mark_echoed_secrets(value: &mut Value, secrets: &Secrets) {
    let scalar = match value {
        Value::String(string) => serde_json::Value::from(string.as_str()),
        Value::Number(number) => number.to_string().into(),
        Value::Secret(_) => return,
        _ => return value.each_child_mut(|child| mark_echoed_secrets(child, secrets)),
    };
    if secrets.hide_json(&scalar) != scalar {
        *value = Value::secret(std::mem::take(value));
    }
}
