//! Serves Cloud Control. The emulator validates and stores the resources; requests live here, so that faults can give
//! them any outcome.

use anyhow::{Context, Result, bail};
use serde_json::{Value as Json, json};

use super::request::{Outcome, Request, now};
use super::{Answer, World, error};
use crate::scenarios::histories::history::{Action, Fault};
use crate::scenarios::histories::kind::{Field, Kind, MAX_VALUE, Subject};
use crate::scenarios::histories::ledger::{REGION, overwrite, unapplied};

/// A status and a body.
type Response = (u16, String);

impl World {
    pub(super) fn cloud_control(&mut self, operation: &str, call: &Json) -> Result<Answer> {
        let request = self.requests.iter().position(|request| call["RequestToken"] == request.token);
        let index = request.map(|request| self.requests[request].index).or_else(|| self.history_of(call));
        self.activity += usize::from(request.is_none());
        let response = match (operation, index, request) {
            ("CreateResource", Some(index), _) => self.submit(index, Action::Create, call)?,
            ("UpdateResource", Some(index), _) => self.submit(index, Action::Update, call)?,
            ("DeleteResource", Some(index), _) => self.submit(index, Action::Delete, call)?,
            ("CreateResource" | "UpdateResource" | "DeleteResource", ..) => bail!("no history has sent {call}"),
            ("GetResource", Some(index), _) => Some(self.read(index, call)?),
            ("GetResourceRequestStatus", Some(index), Some(request)) => {
                self.ledgers[index].is_stalled |= self.requests[request].is_stalled;
                Some(progress(&self.requests[request].event()))
            }
            ("CancelResourceRequest", _, Some(request)) => Some(self.cancel(request)),
            ("ListResourceRequests", ..) => Some(self.list(&call["ResourceRequestStatusFilter"])),
            _ => Some(self.forward(operation, call)?),
        };
        if let Some(index) = index {
            let answer = response.as_ref().map_or("no answer", |(_, body)| body);
            self.ledgers[index].calls.push(format!("{operation} {call} -> {answer}"));
        }
        Ok(response.map_or(Answer::Never, |(status, body)| Answer::Now(status, body)))
    }

    pub(super) fn finish_requests(&mut self) -> Result<()> {
        for position in 0..self.requests.len() {
            self.requests[position].is_stalled = false;
            if self.requests[position].outcome.is_none()
                && let Some((_, rejection)) = self.handle(position)?
            {
                let code = if rejection.contains("NotFound") { "NotFound" } else { "InvalidRequest" };
                self.requests[position].outcome = Some(Outcome::Failed(code.to_owned(), "rejected".to_owned()));
            }
        }
        Ok(())
    }

    fn history_of(&self, call: &Json) -> Option<usize> {
        let named = Subject::index_in(call["Identifier"].as_str().or(call["DesiredState"].as_str())?);
        let has_id = |index: &usize| self.ledgers[*index].objects.iter().any(|object| call["Identifier"] == object.id);
        named.filter(|index| *index < self.ledgers.len()).or_else(|| (0..self.ledgers.len()).find(has_id))
    }

    fn forward(&self, operation: &str, call: &Json) -> Result<Response> {
        let target = format!("CloudApiService.{operation}");
        let headers =
            [("x-amz-target", &*target), ("x-emu-region", REGION), ("content-type", "application/x-amz-json-1.0")];
        self.cloud.post(&headers, call.to_string().as_bytes())
    }

    fn read(&mut self, index: usize, call: &Json) -> Result<Response> {
        let (ledger, id) = (&mut self.ledgers[index], call["Identifier"].as_str().unwrap_or_default());
        if !ledger.listed.iter().any(|listed| listed == id)
            && ledger.armed.take_if(|(fault, _)| *fault == Fault::DenyRead).is_some()
        {
            ledger.fired = Some(Fault::DenyRead);
            return Ok(error("AccessDeniedException", "not authorized to perform: cloudformation:GetResource"));
        }
        if ledger.existing(id).is_some_and(|object| object.is_unreadable) {
            return Ok(not_found());
        }
        match ledger.stale.take() {
            Some(response) => Ok(response),
            None => self.forward("GetResource", call),
        }
    }

    fn cancel(&mut self, position: usize) -> Response {
        let request = &mut self.requests[position];
        if !request.is_stalled {
            return error("ConcurrentModificationException", "the request has already ended");
        }
        (request.outcome, request.is_stalled) = (Some(Outcome::Canceled), false);
        progress(&request.event_with("CANCEL_IN_PROGRESS"))
    }

    fn list(&self, filter: &Json) -> Response {
        let allows = |name: &str, value: &Json| filter[name].as_array().is_none_or(|allowed| allowed.contains(value));
        let events = self.requests.iter().rev().map(Request::event).filter(|event| {
            allows("Operations", &event["Operation"]) && allows("OperationStatuses", &event["OperationStatus"])
        });
        (200, json!({"ResourceRequestStatusSummaries": Vec::from_iter(events)}).to_string())
    }

    /// Accepts or rejects a request. Returns `None` if the call stays unanswered.
    fn submit(&mut self, index: usize, action: Action, call: &Json) -> Result<Option<Response>> {
        let client_token = &call["ClientToken"];
        if let Some(earlier) = self.requests.iter().find(|request| request.call["ClientToken"] == *client_token)
            && client_token.is_string()
        {
            return Ok(Some(match earlier.call == *call {
                true => progress(&earlier.event()),
                false => error("ClientTokenConflictException", "the client token was used for another request"),
            }));
        }
        let ledger = &mut self.ledgers[index];
        let fault = ledger.fault(action).filter(|fault| self.stalls || !fault.is_stall());
        ledger.patches.extend(call["PatchDocument"].as_str().map(str::to_owned));
        ledger.is_stalled |= matches!(fault, Some(Fault::StallBefore | Fault::StallUnanswered));
        match fault {
            Some(Fault::StallBefore) => return Ok(None),
            Some(Fault::ThrottleCall) => return Ok(Some(error("ThrottlingException", "Rate exceeded"))),
            _ => {}
        }
        // AWS returns the requested name as a create's identifier at once, even if it is someone else's.
        let desired = desired(call);
        let name = ledger.subject.kind.name_property().and_then(|property| desired[property].as_str());
        let position = self.requests.len();
        let request = Request {
            index,
            action,
            token: format!("{index:08}-0000-4000-8000-{position:012}"),
            call: call.clone(),
            fault,
            id: call["Identifier"].as_str().or(name).map(str::to_owned),
            outcome: None,
            is_stalled: matches!(fault, Some(Fault::StallPending | Fault::StallRunning)),
            time: now(),
        };
        let accepted = progress(&request.event());
        self.requests.push(request);
        if fault != Some(Fault::StallPending)
            && let Some(rejection) = self.handle(position)?
        {
            self.requests.pop();
            return Ok(Some(rejection));
        }
        Ok((fault != Some(Fault::StallUnanswered)).then_some(accepted))
    }

    /// Runs the handler of a request and sets its outcome. Returns the response if the emulator rejects the call.
    fn handle(&mut self, position: usize) -> Result<Option<Response>> {
        let Request { index, action, fault, .. } = self.requests[position];
        let (call, id) = (self.requests[position].call.clone(), self.requests[position].id.clone().unwrap_or_default());
        let subject = self.ledgers[index].subject;
        let is_unreadable = self.ledgers[index].existing(&id).is_some_and(|object| object.is_unreadable);
        let failure = match fault {
            Some(Fault::Fail) => Some(failed("AccessDenied", "the request was denied")),
            Some(Fault::Throttle) => Some(failed("Throttling", "Rate exceeded")),
            _ if is_unreadable && action != Action::Create => Some(failed("NotFound", "the resource does not exist")),
            _ => None,
        };
        if failure.is_some() {
            self.requests[position].outcome = failure;
            return Ok(None);
        }
        if action == Action::Create && subject.kind == Kind::Overwriting {
            if self.ledgers[index].existing(&id).is_some() {
                self.cloud.remove(subject.kind.type_name(), &id)?;
            }
        } else if action == Action::Create && subject.kind.is_named() && fault == Some(Fault::Race) {
            let key = subject.values(&desired(&call)).get(&Field::Key).copied().unwrap_or(1);
            self.ledgers[index].add_foreign(&self.cloud, key)?;
        }
        let stale = match (fault, action) {
            (Some(Fault::StaleRead), Action::Create) => Some(not_found()),
            (Some(Fault::StaleRead), Action::Update) => {
                Some(self.forward("GetResource", &json!({"TypeName": call["TypeName"], "Identifier": id}))?)
            }
            _ => None,
        };
        let event = match self.execute(action, call)? {
            Ok(event) => event,
            Err(rejection) => return Ok(Some(rejection)),
        };
        let [status, code, message, id] = ["OperationStatus", "ErrorCode", "StatusMessage", "Identifier"]
            .map(|name| event[name].as_str().unwrap_or_default());
        if status != "SUCCESS" {
            self.requests[position].outcome = Some(failed(code, message));
            return Ok(None);
        }
        self.ledgers[index].stale = stale;
        self.requests[position].id = Some(id.to_owned());
        self.requests[position].outcome = Some(match fault {
            Some(Fault::Halfway) => failed("NotStabilized", "the resource did not stabilize"),
            Some(Fault::FailAfter) => failed("GeneralServiceException", "the service reported an error"),
            Some(Fault::ThrottleAfter) => failed("Throttling", "Rate exceeded"),
            _ => Outcome::Succeeded,
        });
        self.record(position, id)?;
        Ok(None)
    }

    /// Runs a request in the emulator, and returns its final event or its rejection.
    fn execute(&self, action: Action, mut call: Json) -> Result<Result<Json, Response>> {
        call.as_object_mut().map(|members| members.remove("ClientToken"));
        let mut operation = match action {
            Action::Create => "CreateResource",
            Action::Update => "UpdateResource",
            Action::Delete => "DeleteResource",
        };
        loop {
            let (status, body) = self.forward(operation, &call)?;
            if status != 200 {
                return Ok(Err((status, body)));
            }
            let event = body.parse::<Json>()?["ProgressEvent"].take();
            if event["OperationStatus"] == "SUCCESS" || event["OperationStatus"] == "FAILED" {
                return Ok(Ok(event));
            }
            (operation, call) = ("GetResourceRequestStatus", json!({"RequestToken": event["RequestToken"]}));
        }
    }

    /// Reverts the fields that the request's fault leaves unapplied, and records the effect.
    fn record(&mut self, position: usize, id: &str) -> Result<()> {
        let Request { index, action, fault, token, call, .. } = &self.requests[position];
        let ledger = &mut self.ledgers[*index];
        let subject = ledger.subject;
        if *action == Action::Delete {
            ledger.record(*action, id, None);
            return Ok(());
        }
        let before = ledger.existing(id).map(|object| object.values.clone());
        // A new resource gets another number than the requested one, as from a service's default.
        let is_numbered = desired(call).get(subject.kind.path(Field::Number)[0]).is_some();
        let mut reverted = Vec::new();
        for field in unapplied(*fault, subject.kind) {
            let default = if field == Field::Number && is_numbered { MAX_VALUE } else { 0 };
            reverted.push((field, before.as_ref().and_then(|values| values.get(&field).copied()).unwrap_or(default)));
        }
        ledger.record(*action, id, Some(overwrite(&self.cloud, subject, id, &reverted)?));
        if before.is_none() {
            let object = ledger.existing(id).context("the created resource is not in the ledger")?;
            object.tokens =
                [Some(&**token), call["ClientToken"].as_str()].into_iter().flatten().map(Into::into).collect();
            object.has_failed = matches!(fault, Some(Fault::Halfway | Fault::FailAfter));
            object.is_unreadable = *fault == Some(Fault::Unreadable);
        }
        Ok(())
    }
}

fn desired(call: &Json) -> Json {
    call["DesiredState"].as_str().and_then(|text| text.parse().ok()).unwrap_or_default()
}

fn progress(event: &Json) -> Response {
    (200, json!({"ProgressEvent": event}).to_string())
}

fn not_found() -> Response {
    error("ResourceNotFoundException", "the resource was not found")
}

fn failed(code: &str, message: &str) -> Outcome {
    Outcome::Failed(code.to_owned(), message.to_owned())
}
