//! GetResource and identifier lookup.

use std::borrow::Cow;

use serde_json::{Value, json};

use super::types::resource_type;
use super::{Call, also_listed};
use crate::api::error::ApiError;
use crate::api::members::Members;
use crate::codec::json;
use crate::engine::core::Core;
use crate::engine::injection;
use crate::engine::injection::{ReadFault, Subject};
use crate::engine::store::{Resource, TableKey, Txn};
use crate::entropy::digest_values;
use crate::model::identifier::{self, ParsedIdentifier};
use crate::model::mask;
use crate::schema::{Handler, ResourceType};

pub(super) fn get(call: &Call<'_>, members: &Members<'_>) -> Result<Value, ApiError> {
    let resource = resource_type(call, members, Handler::Read)?;
    let table = call.core.table_key(call.scope, &resource.name);
    let mut txn = call.txn();
    if let Some(error) = injection::handler(&mut txn, &call.subject(&resource.name, members.optional("Identifier"), ""))
    {
        return Err(error);
    }
    let found = match find(call, &txn, &resource, &table, members.text("Identifier")) {
        Ok(found) => found.clone(),
        Err(error) => {
            drop(txn);
            let (identifier, model) =
                also_listed::items(call, &resource, Some(members.text("Identifier"))).pop().ok_or(error)?;
            return Ok(response(&resource, &identifier, &model?));
        }
    };
    let subject = call.subject(&resource.name, Some(&found.identifier), "");
    let read_fault = injection::read_fault(&mut txn, &subject, &found);
    drop(txn);
    let visible = visible_model(call.core, &resource, &found, &read_fault)
        .ok_or_else(|| ApiError::not_found(&resource.name, &found.identifier, &call.core.next_request_id()))?;
    Ok(response(&resource, &found.identifier, &visible))
}

fn response(resource: &ResourceType, identifier: &str, model: &Value) -> Value {
    let description = json!({"Identifier": identifier, "Properties": model.to_string()});
    json!({"TypeName": resource.name, "ResourceDescription": description})
}

/// Returns the model that a read sees, or `None` if a fault hides the resource.
pub(super) fn visible_model(
    core: &Core,
    resource: &ResourceType,
    found: &Resource,
    read_fault: &ReadFault,
) -> Option<Value> {
    let (stored, variations) = match read_fault {
        ReadFault::Missing => return None,
        ReadFault::Stale(model) => (model, &[][..]),
        ReadFault::AsIs => (&found.model, &[][..]),
        ReadFault::With(variations) => (&found.model, variations.as_slice()),
    };
    let visible = core.handler_rules(&resource.name).read(resource, &json::stored(stored));
    Some(injection::apply_variations(resource, visible, variations))
}

/// Finds the resource for a request's identifier.
pub(super) fn find<'t>(
    call: &Call<'_>,
    txn: &'t Txn<'_>,
    resource: &ResourceType,
    table: &TableKey,
    given: &str,
) -> Result<&'t Resource, ApiError> {
    let identifier = resolve(txn, resource, table, given)?;
    let rules = call.core.handler_rules(&resource.name);
    txn.resource(table, &identifier)
        .filter(|found| !rules.is_not_found(|| json::stored(&found.model)))
        .ok_or_else(|| ApiError::not_found(&resource.name, &identifier, &call.core.next_request_id()))
}

/// Resolves a request's identifier to a primary identifier. The resource may not exist.
pub(super) fn resolve(
    txn: &Txn<'_>,
    resource: &ResourceType,
    table: &TableKey,
    given: &str,
) -> Result<Box<str>, ApiError> {
    // Not-found messages quote the identifier, so mask any secrets in it.
    let is_known = txn.resource(table, given).is_some();
    let masked = if is_known { Cow::Borrowed(given) } else { mask::request::identifier(resource, given) };
    let given = &*masked;
    // Called only for identifiers with extra separators.
    let model_of = |text: &str| txn.resource(table, text).map(|found| json::stored(&found.model));
    match identifier::parse(resource, given, model_of).map_err(ApiError::validation)? {
        ParsedIdentifier::Primary(text) => Ok(text.into()),
        ParsedIdentifier::Additional(index, values) => {
            let found = txn.find_additional(table, index, digest_values(&values));
            Ok(found.map_or_else(|| given.into(), |found| found.identifier.clone()))
        }
    }
}

impl<'c> Call<'c> {
    /// Describes this call for fault rules.
    pub(super) fn subject<'a>(&'a self, type_name: &'a str, identifier: Option<&'a str>, body: &str) -> Subject<'a> {
        Subject {
            operation: self.operation,
            type_name,
            scope: self.scope,
            identifier,
            digest: crate::entropy::digest(&[self.operation, type_name, identifier.unwrap_or_default(), body]),
            now: self.core.now(),
        }
    }
}
