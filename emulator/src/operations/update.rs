//! UpdateResource. The patch applies to the readable model, so by default write-only values are lost unless they are
//! resent.

use serde_json::Value;

use super::get::find;
use super::idempotency::{IdempotencyKey, canonical};
use super::stored_model::{complete, prepare};
use super::submit::{content_digest, event_model, submit};
use super::types::resource_type;
use super::{Call, authorization, missing_reference};
use crate::api::error::{ApiError, Code};
use crate::api::handler_error::HandlerErrorCode;
use crate::api::members::Members;
use crate::codec::json;
use crate::config::service_data::file::TypeFacts;
use crate::config::service_data::handler_rules::Write;
use crate::config::{Coerce, Conditional};
use crate::engine::core::Core;
use crate::engine::injection;
use crate::engine::lifecycle::plan::{Effect, HandlerError, Submission};
use crate::engine::store::{NewResource, Operation, Resource};
use crate::model::protection::Violation;
use crate::model::references::Reference;
use crate::model::synthesize::context::Context;
use crate::model::update::{SideEffect, Update};
use crate::model::{coerce, conditional, patch, protection, removals, shared_lists, tags};
use crate::schema::validate::Validator;
use crate::schema::{Handler, ResourceType};

/// Maximum attempts when the resource is modified concurrently.
const MAX_ATTEMPTS: usize = 3;

pub(super) fn update(call: &Call<'_>, members: &Members<'_>) -> Result<Value, ApiError> {
    let core = call.core;
    let resource = resource_type(call, members, Handler::Update)?;
    let body = canonical(members.text("PatchDocument"));
    let idempotency_key = IdempotencyKey::of(Operation::Update, members, &body);
    if let Some(previous_response) = idempotency_key.previous_response(call, &call.txn())? {
        return Ok(previous_response);
    }

    // An update starts by calling the read handler.
    authorization::check_read_handler(call, members, &resource, Handler::Read)?;
    let table = core.table_key(call.scope, &resource.name);
    for _ in 0..MAX_ATTEMPTS {
        let found = find(call, &call.txn(), &resource, &table, members.text("Identifier"))?.clone();
        let Patched { resource: updated, model, rejection, references, side_effects } =
            patched(call, &resource, &found, members)?;
        let rejection = authorization::rejection(call, members, &resource, Handler::Update).or(rejection);

        let txn = call.txn();
        if txn.resource(&table, &found.identifier).map(|resource| resource.version) != Some(found.version) {
            continue;
        }
        if let Some(previous_response) = idempotency_key.previous_response(call, &txn)? {
            return Ok(previous_response);
        }

        let rejection = rejection.or_else(|| missing_reference::rejection(call, &txn, &table, &model, &references));
        let digest = content_digest(call.scope, Operation::Update, &resource.name, &found.identifier, &body);
        let submission = Submission {
            scope: call.scope,
            table,
            resource: &resource,
            operation: Operation::Update,
            identifier: found.identifier,
            is_named_by_caller: true,
            event_model: Some(event_model(call, &resource, &model)),
            effect: Effect::Update { resource: updated, before: found.model },
            digest,
            occurrence: txn.occurrence(digest),
            rejection,
            side_effects,
        };
        return submit(call, txn, submission, idempotency_key);
    }

    Err(ApiError::new(
        Code::ConcurrentOperation,
        format!(
            "The resource of type '{}' with identifier '{}' changed while it was being read",
            resource.name,
            members.text("Identifier")
        ),
    ))
}

/// The result of patching a resource.
struct Patched {
    resource: NewResource,
    model: Value,
    /// The error that the handler will report, if any.
    rejection: Option<HandlerError>,
    /// The references that the patch adds, if they are checked.
    references: Vec<Reference>,
    side_effects: Vec<SideEffect>,
}

/// Patches and validates the readable model of a resource, and builds the model to store.
fn patched(
    call: &Call<'_>,
    resource: &ResourceType,
    found: &Resource,
    members: &Members<'_>,
) -> Result<Patched, ApiError> {
    let core: &Core = call.core;
    let switches = &core.options.switches;
    let rules = core.handler_rules(&resource.name);
    let stored = json::stored(&found.model);
    let current = rules.read(resource, &stored);

    let sent = patch::apply(members.text("PatchDocument"), &current).map_err(ApiError::validation)?;
    protection::check(resource, &current, &sent).map_err(|violation| match violation {
        Violation::ReadOnly(text) => ApiError::validation(text),
        Violation::CreateOnly(text) => ApiError::new(Code::NotUpdatable, text),
    })?;
    // Before write-only values are restored: the handler gets only those that the patch sends.
    let update = Update { stored: &stored, read: &current, sent: &sent };
    let (rules, removals) = (rules.for_update(resource, &update), core.removals(&resource.name));
    let by_removal = || Some((HandlerErrorCode::InvalidRequest, Some(removals::rejection(removals, &update)?)));
    let by_rule = rules.rejection(Write::Update, &sent).or_else(by_removal);
    let by_rule = by_rule.map(|(code, message)| HandlerError { code, message });

    let mut patched = sent.clone();
    if switches.writeonly_merge {
        restore_write_only(resource, &stored, &mut patched);
    }
    if switches.coerce == Coerce::Cfn {
        coerce::apply(resource, &mut patched);
    }
    Validator::of_requests(resource, &core.patterns).model(&patched).map_err(ApiError::validation)?;

    let facts = core.service_data.for_type(&resource.name);
    let rejection = rejection(&facts, switches.conditional, resource, &current, &patched).or(by_rule);
    tags::restore_reserved(resource, &stored, &mut patched);

    let subject = call.subject(&resource.name, Some(&found.identifier), members.text("PatchDocument"));
    if let Some(pointer) = injection::rejected_readback(&mut call.txn(), &subject, &patched) {
        let path = pointer.strip_prefix("/properties").unwrap_or(&pointer);
        return Err(ApiError::validation(format!(
            "Model validation failed (#{path}: failed validation constraint for keyword [pattern])"
        )));
    }

    let references = missing_reference::added(call, resource, &patched, &[&stored, &current]);
    let validator = Validator::new(resource, &core.patterns);
    // Before defaults are added, because some depend on the values that stay.
    removals::restore(removals, &update, |model| validator.model(model).is_ok(), &mut patched);
    rules.prefer_copies(&update, &mut patched);

    let mut model = prepare(core, call.scope, resource, Some(&stored), &patched);
    let identity = Value::from(&*found.identifier);
    let context =
        Context::new(&core.service_data, call.scope, &resource.name, (core.options.seed, &identity, 0), core.now());
    complete(core, resource, &context, Some(&stored), &mut model);
    // Only a create adds default entries: a group whose last egress rule is removed allows no traffic.
    for name in core.service_data.shared_lists.names(&resource.name) {
        if shared_lists::entries(&patched, name).is_empty() && !shared_lists::entries(&model, name).is_empty() {
            shared_lists::edit(&mut model, name, Vec::clear);
        }
    }
    rules.restore(&update, &mut model);
    crate::model::synthesize::refresh(resource, &core.patterns, &context, &mut model);

    let updated = core.record(resource, &model).map_err(ApiError::validation)?;
    if updated.identifier != found.identifier {
        // Reachable because some schemas have identifier parts that are neither read-only nor create-only.
        return Err(ApiError::new(
            Code::NotUpdatable,
            format!("Invalid patch update: the identifier of {} cannot be updated", found.identifier),
        ));
    }
    Ok(Patched { resource: updated, model, rejection, references, side_effects: rules.side_effects(&update) })
}

/// Restores write-only values that the patch did not resend. Those inside arrays are still lost, since elements have no
/// identity.
fn restore_write_only(resource: &ResourceType, stored: &Value, patched: &mut Value) {
    for path in resource.write_only.iter().filter(|path| !path.has_wildcard()) {
        if let Some(write_only_value) = path.get(stored)
            && path.get(patched).is_none()
        {
            path.set(patched, write_only_value.clone());
        }
    }
}

/// Returns the handler's error for invalid tags or a rejected change to a conditional property, if any.
fn rejection(
    facts: &TypeFacts,
    mode: Conditional,
    resource: &ResourceType,
    current: &Value,
    patched: &Value,
) -> Option<HandlerError> {
    let invalid = |message: String| HandlerError { code: HandlerErrorCode::InvalidRequest, message: Some(message) };
    if tags::sets_reserved(resource, current, patched) {
        return Some(invalid(tags::RESERVED_TAG_MESSAGE.to_owned()));
    }
    if facts.refuses_empty_tags && tags::is_empty_list(resource, patched) {
        return Some(invalid("Invalid request provided: the list of tags must not be empty".to_owned()));
    }
    let rejected = conditional::rejected(resource, &facts.conditional, mode, current, patched);
    (!rejected.is_empty()).then_some(HandlerError { code: HandlerErrorCode::NotUpdatable, message: None })
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests may panic")]

    use serde_json::json;

    use super::*;

    /// Returns the handler's error for a change, given the type's service data.
    fn handler_error(
        facts: &str,
        mode: Conditional,
        before: &Value,
        after: &Value,
    ) -> Option<(HandlerErrorCode, String)> {
        let facts: TypeFacts = crate::codec::yaml::read("facts", facts).unwrap();
        let schema = json!({
            "properties": {"Tags": {"type": "array"}, "Version": {"type": "string"}},
            "tagging": {"tagProperty": "/properties/Tags"},
            "conditionalCreateOnlyProperties": ["/properties/Version"],
        });
        let resource = ResourceType::new("T::T::T".to_owned(), schema);
        rejection(&facts, mode, &resource, before, after)
            .map(|rejection| (rejection.code, rejection.message.unwrap_or_default()))
    }

    #[test]
    fn empty_tag_lists_are_rejected_if_service_data_requires_it() {
        let (tagged, empty, none) = (json!({"Tags": [{"Key": "k", "Value": "v"}]}), json!({"Tags": []}), json!({}));
        let known = "refuses-empty-tags: true";
        let text = "Invalid request provided: the list of tags must not be empty".to_owned();
        let rejected = Some((HandlerErrorCode::InvalidRequest, text));
        assert_eq!(handler_error("reason: nothing", Conditional::Accept, &tagged, &empty), None);
        assert_eq!(handler_error(known, Conditional::Accept, &tagged, &empty), rejected);
        assert_eq!(
            handler_error(known, Conditional::Accept, &tagged, &none),
            None,
            "omitting the property is accepted"
        );
        assert_eq!(handler_error(known, Conditional::Accept, &none, &tagged), None);
    }

    #[test]
    fn service_data_decides_conditional_changes() {
        let (old, new) = (json!({"Version": "8.0.9"}), json!({"Version": "8.0.10"}));
        let known = "conditional: [{ path: /properties/Version, rule: never-decreases }]";
        let rejected = Some((HandlerErrorCode::NotUpdatable, String::new()));
        for (facts, mode, before, after, expected) in [
            (known, Conditional::Rule, &old, &new, None),
            (known, Conditional::Rule, &new, &old, rejected.clone()),
            (known, Conditional::Accept, &new, &old, None),
            (known, Conditional::Reject, &old, &new, rejected),
            ("reason: nothing", Conditional::Rule, &new, &old, None),
        ] {
            assert_eq!(handler_error(facts, mode, before, after), expected, "{facts} {mode:?} {before} {after}");
        }
    }
}
