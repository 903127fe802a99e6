//! Admin endpoints for resources and drift.

use serde::Deserialize;
use serde_json::{Value, json};

use super::{form, invalid, read_body};
use crate::admin::{Admin, AdminError, Check, ResourceFilter, ResourceLocation, ResourceView};

/// Checks that the filter has both a type and an identifier.
fn require_identifier(filter: &ResourceFilter) -> Result<&ResourceFilter, AdminError> {
    filter.type_name.as_ref().ok_or_else(|| invalid("type is missing"))?;
    filter.identifier.as_ref().ok_or_else(|| invalid("identifier is missing"))?;
    Ok(filter)
}

pub(super) fn remove(admin: &Admin, filter: &ResourceFilter) -> Result<Value, AdminError> {
    let removed = admin.remove(require_identifier(filter)?)?;
    Ok(json!({"identifier": removed.identifier, "model": removed.model}))
}

/// Handles `POST drift` with the body `{"account"?, "region"?, "type", "identifier", "patch"}`.
pub(super) fn change(admin: &Admin, check: Check, body: &[u8]) -> Result<Value, AdminError> {
    #[derive(Deserialize)]
    struct Body {
        patch: Value,
    }
    let Body { patch } = read_body(body)?;
    let changed = admin.change(require_identifier(&read_filter(body)?)?, &patch, check)?;
    Ok(json!({"identifier": changed.identifier, "model": changed.model}))
}

/// Handles `resources/{account}/{region}/{type}/{identifier}`; `POST` omits the identifier. Segments are
/// percent-encoded.
pub(super) fn at_path(
    admin: &Admin,
    method: &str,
    endpoint: &str,
    check: Check,
    body: &[u8],
) -> Result<Value, AdminError> {
    let steps: Vec<String> = endpoint.split('/').skip(1).map(form::decode_percent).collect();
    let to_json = |view: ResourceView| view.to_json();
    match (method, steps.as_slice()) {
        ("POST", [account, region, type_name]) => {
            let model = if body.is_empty() { None } else { Some(read_body(body)?) };
            let location =
                ResourceLocation { account: account.clone(), region: region.clone(), type_name: type_name.clone() };
            admin.create(&location, model).map(to_json)
        }
        (_, [account, region, type_name, identifier]) => {
            let filter = ResourceFilter {
                account: Some(account.clone()),
                region: Some(region.clone()),
                type_name: Some(type_name.clone()),
                identifier: Some(identifier.clone()),
            };
            match method {
                "PATCH" => admin.change(&filter, &read_body(body)?, check).map(to_json),
                "DELETE" => admin.remove(&filter).map(to_json),
                "GET" => {
                    let missing = || AdminError::NotFound { what: format!("{type_name} with identifier {identifier}") };
                    admin.resources(&filter).pop().ok_or_else(missing).map(to_json)
                }
                _ => Err(AdminError::NotFound { what: format!("{method} /_emu/{endpoint}") }),
            }
        }
        _ => Err(AdminError::NotFound { what: format!("{method} /_emu/{endpoint}") }),
    }
}

/// Handles `POST resources` with the body `{"account", "region", "type", "model"?}`.
pub(super) fn create(admin: &Admin, body: &[u8]) -> Result<Value, AdminError> {
    #[derive(Deserialize)]
    struct Body {
        account: String,
        region: String,
        r#type: String,
        model: Option<Value>,
    }
    let Body { account, region, r#type: type_name, model } = read_body(body)?;
    admin.create(&ResourceLocation { account, region, type_name }, model).map(|view| view.to_json())
}

/// Handles `POST drift/random` with the body `{"account"?, "region"?, "type"?, "identifier"?, "count"?, "seed"?}`.
pub(super) fn random(admin: &Admin, body: &[u8]) -> Result<Value, AdminError> {
    #[derive(Deserialize)]
    struct Body {
        count: Option<usize>,
        seed: Option<u64>,
    }
    let body = if body.is_empty() { b"{}" } else { body };
    let Body { count, seed } = read_body(body)?;
    Ok(json!(admin.drift(&read_filter(body)?, count.unwrap_or(1), seed.unwrap_or(1))))
}

/// Reads the fields of a body that select resources.
fn read_filter(body: &[u8]) -> Result<ResourceFilter, AdminError> {
    #[derive(Deserialize)]
    struct Body {
        account: Option<String>,
        region: Option<String>,
        r#type: Option<String>,
        identifier: Option<String>,
    }
    let Body { account, region, r#type: type_name, identifier } = read_body(body)?;
    Ok(ResourceFilter { account, region, type_name, identifier })
}
