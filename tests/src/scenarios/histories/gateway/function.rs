//! The Lambda function of the custom resources, and the bucket that receives its responses.

use anyhow::{Context, Result};
use serde_json::{Value as Json, json};

use super::{Answer, World};
use crate::scenarios::histories::history::{Action, Fault};
use crate::scenarios::histories::kind::{Field, Kind, Subject};
use crate::scenarios::histories::ledger::{Ledger, unapplied};

/// The id with which the CDK's framework reports a Create that made nothing.
const CREATE_FAILED: &str = "CREATE_FAILED";

impl World {
    pub(super) fn invoke(&mut self, event: &Json) -> Result<Answer> {
        self.activity += 1;
        let url = event["ResponseURL"].as_str().unwrap_or_default();
        let path = url.find("/responses/").and_then(|at| url[at..].split('?').next()).context("no ResponseURL")?;
        let ledger =
            Subject::index_in(path).and_then(|index| self.ledgers.get_mut(index)).context("no such history")?;
        let action = Action::parse(&event["RequestType"].as_str().unwrap_or_default().to_lowercase())?;
        // The engine takes the timeout of a delete from the state, where it is too long to wait for.
        let fault = ledger.fault(action).filter(|fault| match fault {
            Fault::Late => action != Action::Delete,
            fault => self.stalls || !fault.is_stall(),
        });
        let call = format!("{} {} {}", event["RequestType"], event["PhysicalResourceId"], event["ResourceProperties"]);
        if fault == Some(Fault::StallBefore) {
            ledger.is_stalled = true;
            ledger.calls.push(format!("{call} -> no answer"));
            return Ok(Answer::Never);
        }
        let mut response = respond(ledger, action, fault, event);
        ledger.calls.push(format!("{call} -> {response}"));
        for name in ["RequestId", "StackId", "LogicalResourceId"] {
            response[name] = event[name].clone();
        }
        let is_withheld = fault.is_some_and(|fault| fault == Fault::Late || fault.is_stall());
        self.responses.insert(path.to_owned(), (response.to_string(), is_withheld));
        Ok(Answer::Now(202, String::new()))
    }

    pub(super) fn storage(&mut self, method: &str, path: &str) -> Answer {
        match (method, self.responses.get(path)) {
            ("DELETE", _) => {
                self.responses.retain(|known, (_, is_withheld)| known != path || *is_withheld);
                return Answer::Now(204, String::new());
            }
            (_, Some((response, false))) => return Answer::Now(200, response.clone()),
            (_, Some((_, true))) => {
                if let Some(ledger) = Subject::index_in(path).and_then(|index| self.ledgers.get_mut(index)) {
                    ledger.is_stalled = true;
                }
            }
            (_, None) => {}
        }
        Answer::Now(404, "<Error><Code>NoSuchKey</Code></Error>".to_owned())
    }
}

/// Handles an event as a well-behaved function does, apart from `fault`: Create overwrites, and Delete accepts any id.
fn respond(ledger: &mut Ledger, action: Action, fault: Option<Fault>, event: &Json) -> Json {
    let subject = ledger.subject;
    let old_id = event["PhysicalResourceId"].as_str().unwrap_or(CREATE_FAILED);
    let mut values = subject.values(&event["ResourceProperties"]);
    let key = values.get(&Field::Key).copied();
    let moves =
        action == Action::Update && ledger.object(old_id).is_none_or(|old| old.values.get(&Field::Key) != key.as_ref());
    let fails = matches!(fault, Some(Fault::Fail | Fault::Halfway | Fault::FailAfter));
    let status = if fails { "FAILED" } else { "SUCCESS" };
    if fault == Some(Fault::Fail) || (fails && moves) {
        return json!({"Status": status, "PhysicalResourceId": old_id, "Reason": "no room"});
    }
    let id = match subject.kind {
        _ if action != Action::Create && !moves => old_id.to_owned(),
        Kind::CustomNamed => format!("{}-key{}", subject.name(), key.unwrap_or_default()),
        _ => format!("{}-thing{:02}", subject.name(), ledger.objects.len()),
    };
    let addresses_broken = ledger.existing(old_id).is_some_and(|object| object.is_broken);
    let before = ledger.existing(&id).map(|object| object.values.clone());
    for field in unapplied(fault.filter(|_| fails), subject.kind) {
        values.remove(&field);
        values.extend(before.as_ref().and_then(|before| before.get(&field)).map(|value| (field, *value)));
    }
    ledger.record(action, &id, (action != Action::Delete).then_some(values));
    // An Update may answer with the id that an earlier Create failed on, but the provider did not address that one.
    if let Some(write) = ledger.writes.last_mut().filter(|_| moves) {
        write.hit_broken = addresses_broken;
    }
    if let Some(object) = ledger.existing(&id) {
        object.is_broken = action == Action::Create && fails && (before.is_none() || object.is_broken);
    }
    json!({"Status": status, "PhysicalResourceId": id, "Reason": "no room"})
}
