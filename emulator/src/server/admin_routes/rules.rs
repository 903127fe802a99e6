//! Admin endpoints for fault rules and manual control of requests.

use serde::Deserialize;
use serde_json::{Value, json};

use super::{form, invalid, read_body, utf8};
use crate::admin::{Admin, AdminError, RequestAction};
use crate::api::handler_error::HandlerErrorCode;
use crate::codec::json;
use crate::faults::{Rule, RuleId};

pub(super) fn add_rules(admin: &Admin, body: &[u8]) -> Result<Value, AdminError> {
    let text = utf8(body)?;
    if text.trim().is_empty() {
        return Err(invalid("expected a rule or a list of rules, as JSON or YAML"));
    }
    let rules = Rule::read(text).map_err(|reason| AdminError::Invalid { reason })?;
    let warnings = admin.unreachable_rules(&rules);
    let ids = admin.add_rules(rules)?;
    Ok(if warnings.is_empty() { json!({"ids": ids}) } else { json!({"ids": ids, "warnings": warnings}) })
}

/// Adds rules that repeat the faults in call log entries, given as a JSON array or as newline-delimited JSON.
pub(super) fn replay(admin: &Admin, body: &[u8]) -> Result<Value, AdminError> {
    let malformed = |cause: &str| invalid(&format!("expected an array of log entries or one entry per line: {cause}"));
    let text = utf8(body)?;
    let entries = match json::parse(text) {
        Ok(Value::Array(entries)) => entries,
        Ok(_) if text.lines().count() < 2 && !text.contains("operation") => {
            return Err(malformed("missing field `operation`"));
        }
        Err(error) if text.trim_start().starts_with('[') => return Err(malformed(&error.to_string())),
        Ok(_) | Err(_) => {
            let lines = (1..).zip(text.lines()).filter(|(_, line)| !line.trim().is_empty());
            let parse =
                |(number, line)| json::parse(line).map_err(|error| malformed(&error.on_line(number).to_string()));
            lines.map(parse).collect::<Result<_, _>>()?
        }
    };
    Ok(json!({"ids": admin.replay(&entries)?}))
}

pub(super) fn remove_rule(admin: &Admin, endpoint: &str) -> Result<Value, AdminError> {
    let id = form::decode_percent(endpoint.strip_prefix("rules/").unwrap_or_default());
    match admin.remove_rules(Some(&RuleId::new(&id))) {
        0 => Err(AdminError::NotFound { what: format!("rule {id}") }),
        removed => Ok(json!({"removed": removed})),
    }
}

/// Handles `requests/{token}/complete`, `fail` and `release`.
pub(super) fn drive(admin: &Admin, endpoint: &str, body: &[u8]) -> Result<Value, AdminError> {
    let mut parts = endpoint.split('/').skip(1);
    let (token, action) = (parts.next().unwrap_or_default(), parts.next().unwrap_or_default());
    let action = match action {
        "complete" => RequestAction::Complete,
        "release" => RequestAction::Release,
        "fail" => {
            #[derive(Deserialize)]
            struct Body {
                code: Option<String>,
                message: Option<String>,
            }
            let Body { code, message } = read_body(body)?;
            let code = code.as_deref().and_then(HandlerErrorCode::parse);
            let code = code.ok_or_else(|| {
                let codes: Vec<&str> = HandlerErrorCode::ALL.iter().map(|code| code.name()).collect();
                invalid(&format!("code must be a handler error code: one of {}", codes.join(", ")))
            })?;
            RequestAction::Fail(code, message)
        }
        _ => return Err(AdminError::NotFound { what: format!("POST /_emu/{endpoint}") }),
    };
    admin.drive(token, &action).map(|request| request.to_json())
}
