//! Implements `refs=strict`, which rejects a create or update that refers to a resource which does not exist.
//!
//! The check runs at acceptance, because a handler calls its service first. `model::references` finds the references.

use std::collections::HashSet;

use serde_json::Value;

use super::Call;
use crate::api::handler_error::HandlerErrorCode;
use crate::codec::json;
use crate::config::References;
use crate::engine::lifecycle::plan::{Effect, HandlerError};
use crate::engine::store::{TableKey, Txn};
use crate::model::references::{Finder, Form, Reference, kind, namespace};
use crate::schema::{Handler, ResourceType};
use crate::services::ec2::default_vpc;

/// Returns the references to check: those of `desired` that no `earlier` model has and whose types the emulator can hold.
pub(super) fn added(call: &Call<'_>, resource: &ResourceType, desired: &Value, earlier: &[&Value]) -> Vec<Reference> {
    let core = call.core;
    if core.options.switches.refs != References::Strict {
        return Vec::new();
    }
    let library = core.library();
    let finder = Finder { library: &library, service_data: &core.service_data, resource, scope: call.scope };
    let known: HashSet<String> =
        earlier.iter().flat_map(|model| finder.find(model)).map(|reference| reference.value).collect();
    let mut references = finder.find(desired);
    references.retain(|reference| {
        !known.contains(&reference.value)
            && reference.types.iter().all(|type_name| core.resource_type(type_name, Handler::Create).is_ok())
    });
    references
}

/// Returns the handler's error for the first missing resource. `model` is the one that the request would store in `table`.
pub(super) fn rejection(
    call: &Call<'_>,
    txn: &Txn<'_>,
    table: &TableKey,
    model: &Value,
    references: &[Reference],
) -> Option<HandlerError> {
    let missing = references.iter().find(|reference| {
        let search = Search { call, reference, keys: reference.keys() };
        !search.finds_other(txn) && !search.finds_itself(table, model)
    })?;
    // NotFound would say that the requested resource itself is gone.
    let message = format!(
        "Invalid request provided: {} refers to the resource '{}' of type '{}', which does not exist.",
        missing.path,
        missing.value,
        missing.types.join("' or '")
    );
    Some(HandlerError { code: HandlerErrorCode::InvalidRequest, message: Some(message) })
}

/// The search for the resource of one reference.
struct Search<'s> {
    call: &'s Call<'s>,
    reference: &'s Reference,
    keys: Vec<&'s str>,
}

impl Search<'_> {
    fn finds_other(&self, txn: &Txn<'_>) -> bool {
        let (core, value) = (self.call.core, self.reference.value.as_str());
        let is_identifier = |type_name: &String| {
            let table = core.table_key(self.call.scope, type_name);
            self.keys.iter().any(|key| txn.resource(&table, key).is_some())
        };
        let is_stored = || {
            txn.tables().any(|(table, mut resources)| {
                let is_target = self.is_target(table);
                resources.any(|resource| self.matches_text(table, is_target, &resource.model))
            })
        };
        // On AWS a resource exists some time before its request ends.
        let is_being_created = || {
            txn.requests().any(|request| {
                matches!(&request.effect, Some(Effect::Create { resource, .. })
                    if self.matches_text(&request.table, self.is_target(&request.table), &resource.model))
            })
        };
        self.reference.types.iter().any(is_identifier)
            || (self.reference.form == Form::PrefixedId && default_vpc::has(core, txn, self.call.scope, value))
            || is_stored()
            || is_being_created()
    }

    fn finds_itself(&self, table: &TableKey, model: &Value) -> bool {
        // Otherwise the reference would be its own evidence.
        let mut model = model.clone();
        if let (Some(fields), Some(property)) = (model.as_object_mut(), self.reference.path.split('/').next()) {
            fields.remove(property);
        }
        self.is_target(table) && self.has_key(&model)
    }

    /// Whether a table has resources of the referenced kind. Services such as RDS and Neptune share theirs.
    ///
    /// Only an ARN gives a scope. Any other value may name a shared or peered resource.
    fn is_target(&self, table: &TableKey) -> bool {
        let scope = self.call.scope;
        let is_here = table.account == scope.account && (table.region.is_empty() || table.region == scope.region);
        (is_here || self.reference.form != Form::Arn)
            && self.reference.types.iter().any(|type_name| kind(type_name) == kind(&table.type_name))
            && self.is_same_service(table)
    }

    fn is_same_service(&self, table: &TableKey) -> bool {
        let service = |type_name: &str| self.call.core.service_data.arn_service(namespace(type_name));
        self.reference.types.iter().any(|type_name| service(type_name) == service(&table.type_name))
    }

    fn matches_text(&self, table: &TableKey, is_target: bool, model: &str) -> bool {
        if !is_target && !model.contains(&self.reference.value) {
            return false;
        }
        let model = json::stored(model);
        (is_target && self.has_key(&model)) || self.is_output(table, &model)
    }

    /// Whether a model has one of the keys outside its lists. Some services ignore case, and an ARN omits a leading slash.
    fn has_key(&self, model: &Value) -> bool {
        match model {
            Value::String(text) => {
                let text = text.trim_start_matches('/');
                self.keys.iter().any(|key| key.trim_start_matches('/').eq_ignore_ascii_case(text))
            }
            Value::Object(fields) => fields.values().any(|field| self.has_key(field)),
            Value::Null | Value::Bool(_) | Value::Number(_) | Value::Array(_) => false,
        }
    }

    /// Whether a model returns the value in a read-only property, as a VPC does its default security group.
    fn is_output(&self, table: &TableKey, model: &Value) -> bool {
        if self.reference.form == Form::Name && !self.is_same_service(table) {
            return false;
        }
        let Some(resource) = self.call.core.library().get(&table.type_name) else { return false };
        let mut outputs = resource.read_only.iter().flat_map(|path| path.find(model));
        outputs.any(|(_, output)| contains(output, &self.reference.value))
    }
}

fn contains(value: &Value, wanted: &str) -> bool {
    match value {
        Value::String(text) => text == wanted,
        Value::Array(elements) => elements.iter().any(|element| contains(element, wanted)),
        Value::Object(fields) => fields.values().any(|field| contains(field, wanted)),
        Value::Null | Value::Bool(_) | Value::Number(_) => false,
    }
}
