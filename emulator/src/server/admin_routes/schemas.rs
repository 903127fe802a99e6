//! Admin endpoints for schemas.

use serde_json::{Value, json};

use crate::admin::{Admin, AdminError};
use crate::engine::core::Core;

/// Lists types, replaced types, skipped files and the patterns skipped so far, and counts aborted pattern searches.
/// `details` adds a report per type, which parses every schema.
pub(super) fn list(admin: &Admin, core: &Core, details: bool) -> Value {
    let library = core.library();
    let skipped: Vec<Value> =
        library.skipped().iter().map(|(file, reason)| json!({"file": file, "reason": reason})).collect();
    let type_names: Vec<&str> = library.type_names().collect();
    let mut response = json!({
        "types": type_names,
        "skippedFiles": skipped,
        "replacedTypes": library.replaced(),
        "skippedPatterns": core.patterns.skipped(),
        "patternsGivenUp": core.patterns.aborted(),
    });
    if details {
        let details: serde_json::Map<String, Value> = type_names
            .iter()
            .filter_map(|name| Some(((*name).to_owned(), serde_json::to_value(admin.type_report(name)?).ok()?)))
            .collect();
        response["details"] = Value::Object(details);
    }
    response
}

/// Returns the schema and report of one type.
pub(super) fn one(admin: &Admin, type_name: &str) -> Result<Value, AdminError> {
    let unknown = || AdminError::NotFound { what: format!("type {type_name}") };
    let report = admin.type_report(type_name).ok_or_else(unknown)?;
    Ok(json!({"type": type_name, "report": report, "schema": admin.schema(type_name)}))
}

pub(super) fn reload(admin: &Admin) -> Result<Value, AdminError> {
    let report = admin.reload().map_err(|error| AdminError::Impossible { reason: error.to_string() })?;
    Ok(json!({"types": report.types, "provisionable": report.provisionable, "warnings": report.warnings}))
}
