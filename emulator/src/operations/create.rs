//! CreateResource.

use serde_json::Value;

use super::idempotency::{IdempotencyKey, canonical};
use super::stored_model::{complete, prepare};
use super::submit::{content_digest, event_model, submit};
use super::types::resource_type;
use super::{Call, authorization, missing_reference};
use crate::api::error::ApiError;
use crate::api::handler_error::{HandlerErrorCode, MessageContext};
use crate::api::members::Members;
use crate::codec::json;
use crate::config::service_data::handler_rules::Write;
use crate::config::{Coerce, ConflictReporting, Nulls, OnReadOnly};
use crate::engine::core::Core;
use crate::engine::lifecycle::plan;
use crate::engine::lifecycle::plan::{Effect, HandlerError, Submission};
use crate::engine::store::Operation;
use crate::model::synthesize::context::Context;
use crate::model::{coerce, identifier, protection, tags};
use crate::schema::validate::Validator;
use crate::schema::{Handler, InstancePath, ResourceType};

pub(super) fn create(call: &Call<'_>, members: &Members<'_>) -> Result<Value, ApiError> {
    let core = call.core;
    let resource = resource_type(call, members, Handler::Create)?;
    let idempotency_key = IdempotencyKey::of(Operation::Create, members, &canonical(members.text("DesiredState")));
    if let Some(previous_response) = idempotency_key.previous_response(call, &call.txn())? {
        return Ok(previous_response);
    }

    let Desired { model: desired, rejection } = desired_state(core, &resource, members.text("DesiredState"))?;
    let rejection = authorization::rejection(call, members, &resource, Handler::Create).or(rejection);
    let is_named_by_caller =
        resource.primary_identifier.iter().all(|path| path.get(&desired).is_some() || resource.is_optional_part(path));
    let references = missing_reference::added(call, &resource, &desired, &[]);
    let prepared = prepare(core, call.scope, &resource, None, &desired);
    let digest = content_digest(call.scope, Operation::Create, &resource.name, "", &desired.to_string());

    loop {
        let occurrence = call.txn().occurrence(digest);
        let key = (core.options.seed, &desired, occurrence);
        let context = Context::new(&core.service_data, call.scope, &resource.name, key, core.now());
        let mut model = prepared.clone();
        if core.options.switches.system_tags {
            let token = plan::token(core.options.seed, call.scope, digest, occurrence);
            tags::add_system_tag(&resource, &mut model, &token.to_string());
        }
        complete(core, &resource, &context, None, &mut model);
        let record = core.record(&resource, &model).map_err(ApiError::validation)?;
        let event_model = Some(event_model(call, &resource, &model));

        let txn = call.txn();
        if txn.occurrence(digest) != occurrence {
            // An identical call won the race. Retry to generate different identifiers.
            continue;
        }
        if let Some(previous_response) = idempotency_key.previous_response(call, &txn)? {
            return Ok(previous_response);
        }

        let table = core.table_key(call.scope, &resource.name);
        let everywhere = core.service_data.is_globally_unique(&resource.name);
        if core.options.switches.already_exists == ConflictReporting::Sync
            && let Some(identifier) = txn.find_conflict(&table, &record, everywhere)
        {
            return Err(already_exists(core, &resource, &identifier));
        }

        let rejection =
            rejection.clone().or_else(|| missing_reference::rejection(call, &txn, &table, &model, &references));
        let submission = Submission {
            scope: call.scope,
            table,
            resource: &resource,
            operation: Operation::Create,
            identifier: record.identifier.clone(),
            is_named_by_caller,
            event_model,
            effect: Effect::Create { resource: record, everywhere },
            digest,
            occurrence,
            rejection,
            side_effects: Vec::new(),
        };
        return submit(call, txn, submission, idempotency_key);
    }
}

/// Builds the error for `already-exists=sync`.
fn already_exists(core: &Core, resource: &ResourceType, identifier: &str) -> ApiError {
    let code = HandlerErrorCode::AlreadyExists;
    let reason =
        code.text(&MessageContext { type_name: &resource.name, identifier, action: Operation::Create.name() }, "");
    ApiError::from_handler(code, &resource.name, &reason, &core.next_request_id())
}

/// A validated desired state.
struct Desired {
    model: Value,
    /// The error that the handler will report, if any.
    rejection: Option<HandlerError>,
}

/// Parses and validates a desired state.
fn desired_state(core: &Core, resource: &ResourceType, text: &str) -> Result<Desired, ApiError> {
    let switches = &core.options.switches;
    let mut desired = json::parse(text).map_err(|error| ApiError::validation(format!("DesiredState is {error}")))?;

    let given = protection::read_only_inputs(resource, &desired);
    if !given.is_empty() && switches.readonly_on_create == OnReadOnly::Reject {
        return Err(ApiError::validation(format!(
            "Invalid desired state: readOnlyProperties [{}] cannot be specified",
            given.join(", ")
        )));
    }
    let paths: Vec<InstancePath> = given.iter().filter_map(|pointer| InstancePath::parse(pointer)).collect();
    paths.iter().for_each(|path| path.remove(&mut desired));

    let mut rejection = None;
    if switches.nulls != Nulls::Reject {
        let with_nulls = desired.clone();
        json::prune_nulls(&mut desired);
        if switches.nulls == Nulls::Crash && desired != with_nulls {
            rejection = Some(HandlerError { code: HandlerErrorCode::InternalFailure, message: None });
        }
    }

    if switches.coerce == Coerce::Cfn {
        coerce::apply(resource, &mut desired);
    }
    Validator::of_requests(resource, &core.patterns).model(&desired).map_err(ApiError::validation)?;
    identifier::remove_empty_parts(resource, &mut desired).map_err(ApiError::validation)?;

    if rejection.is_none() && tags::sets_reserved(resource, &Value::Null, &desired) {
        let message = Some(tags::RESERVED_TAG_MESSAGE.to_owned());
        rejection = Some(HandlerError { code: HandlerErrorCode::InvalidRequest, message });
    }
    let by_rule = core.handler_rules(&resource.name).rejection(Write::Create, &desired);
    let rejection = rejection.or(by_rule.map(|(code, message)| HandlerError { code, message }));
    Ok(Desired { model: desired, rejection })
}
