//! Rejects deletes according to the `not-found`, `contents` and `blocks` rules of `data/handlers.yaml`, and the delete of a
//! bucket that has objects.

use serde_json::Value;

use super::Call;
use crate::api::handler_error::HandlerErrorCode;
use crate::codec::json;
use crate::config::service_data::handler_rules::{Action, HandlerRule};
use crate::engine::lifecycle::plan::HandlerError;
use crate::engine::store::{Operation, Status, TableKey, Txn};
use crate::entropy::{Digest, digest};
use crate::services::s3;

/// The time for which a deleted resource can still block a delete. It is not scaled, so that tests observe it.
const SETTLING_MILLIS: u64 = 60_000;

/// Returns the handler's error for a delete, if any, and records the resources that the deleted one refers to.
pub(super) fn rejection(
    call: &Call<'_>,
    txn: &mut Txn<'_>,
    table: &TableKey,
    identifier: &str,
) -> Option<HandlerError> {
    let resource = txn.resource(table, identifier)?;
    if &*table.type_name == "AWS::S3::Bucket" && s3::has_objects(txn, identifier, resource.created) {
        let message = Some("The bucket you tried to delete is not empty (Service: S3, Status Code: 409)".to_owned());
        return Some(HandlerError { code: HandlerErrorCode::GeneralServiceException, message });
    }

    let text = resource.model.clone();
    let rules = call.core.handler_rules(&table.type_name);
    if rules.is_not_found(|| json::stored(&text)) {
        return Some(HandlerError { code: HandlerErrorCode::NotFound, message: None });
    }

    for rule in rules.rules.iter().filter(|rule| matches!(rule.then, Action::Blocks { .. })) {
        // A finished delete has no model, so its references are recorded as counters, which are persisted.
        for target in targets(rule, &json::stored(&text)) {
            txn.count_occurrence(reference(identifier, target));
        }
    }

    let message = match rules.contents_message(|| json::stored(&text)) {
        Some(message) => message.to_owned(),
        None => blocked_message(call, txn, table, identifier)?,
    };
    let message = Some(message.replace("{identifier}", identifier));
    Some(HandlerError { code: HandlerErrorCode::InvalidRequest, message })
}

fn blocked_message(call: &Call<'_>, txn: &Txn<'_>, table: &TableKey, identifier: &str) -> Option<String> {
    for (blocking_type, rules) in &call.core.service_data.handler_rules {
        for rule in rules.iter().filter(|rule| call.core.is_enabled(rule)) {
            let Action::Blocks { r#type, message } = &rule.then else { continue };
            if **r#type != *table.type_name {
                continue;
            }
            let blocking_table = call.core.table_key(call.scope, blocking_type);
            let existing = txn
                .after(&blocking_table, 0, None)
                .find(|other| targets(rule, &json::stored(&other.model)).contains(&identifier));
            let blocker = match existing {
                Some(existing) => Some(existing.identifier.clone()),
                None => just_deleted(call, txn, &blocking_table, identifier),
            };
            if let Some(blocker) = blocker {
                return Some(message.replace("{blocker}", &blocker));
            }
        }
    }
    None
}

/// Finds a resource that referred to `identifier` and was deleted a moment ago. Only the first attempt after that is
/// blocked, so the result does not depend on how fast the client repeats it.
fn just_deleted(call: &Call<'_>, txn: &Txn<'_>, blocking_table: &TableKey, identifier: &str) -> Option<Box<str>> {
    let deletes = txn.newest_before(call.scope, u64::MAX).filter(|request| request.operation == Operation::Delete);
    let blocker = deletes.take_while(|request| *request.identifier != *identifier).find(|request| {
        request.table == *blocking_table
            && request.status == Status::Success
            && txn.now_ms() < request.event_time.saturating_add(SETTLING_MILLIS)
            && txn.occurrence(reference(&request.identifier, identifier)) > 0
    });
    blocker.map(|request| request.identifier.clone())
}

/// The identifiers of the resources that a model refers to.
fn targets<'m>(rule: &HandlerRule, model: &'m Value) -> Vec<&'m str> {
    rule.paths.iter().flat_map(|path| path.find(model)).filter_map(|(_, value)| value.as_str()).collect()
}

fn reference(from: &str, to: &str) -> Digest {
    digest(&["blocks", from, to])
}
