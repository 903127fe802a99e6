//! Fuzz targets for several kinds of external input. None may panic or hang, and most also assert a property.

use std::cell::Cell;
use std::sync::{Arc, LazyLock};

use serde_json::{Value, json};

use crate::admin::Admin;
use crate::api::NAMES;
use crate::api::scope::Scope;
use crate::codec::json;
use crate::config::{Options, Profile};
use crate::engine::core::Core;
use crate::engine::store::CallTrace;
use crate::faults::Rule;
use crate::model::synthesize::sample::Size;
use crate::model::{identifier, patch};
use crate::operations;
use crate::operations::Call;
use crate::schema::ResourceType;
use crate::schema::library::SchemaSource;

/// A schema with a composite identifier and read-only, create-only and write-only properties.
static SCHEMA: LazyLock<Value> = LazyLock::new(|| {
    let text = json!({"type": "string", "maxLength": 64});
    json!({
        "typeName": "Test::Fuzz::Thing",
        "properties": {
            "Name": text, "Part": text, "Arn": text, "Secret": text,
            "Count": {"type": "integer"},
            "List": {"type": "array", "items": {"type": "object", "properties": {"Key": text}}},
            "Free": {"type": "object"},
        },
        "primaryIdentifier": ["/properties/Name", "/properties/Part"],
        "additionalIdentifiers": [["/properties/Arn"]],
        "readOnlyProperties": ["/properties/Arn"],
        "createOnlyProperties": ["/properties/Name", "/properties/Part"],
        "writeOnlyProperties": ["/properties/Secret"],
        "handlers": {"create": {}, "read": {}, "update": {}, "delete": {}, "list": {}},
    })
});

fn resource() -> ResourceType {
    ResourceType::new("Test::Fuzz::Thing".to_owned(), SCHEMA.clone())
}

/// Creates an emulator for one schema, or returns `None` if the schema is rejected.
fn core(schema: String) -> Option<Core> {
    Core::new(&SchemaSource::Texts(vec![schema]), Options::default()).ok()
}

fn call(core: &Core, operation: &str, body: &Value) -> Result<Value, String> {
    let scope = Scope::new("123456789012", "eu-west-1");
    let (trace, fault) = (CallTrace::default(), Cell::new(None));
    let principal = "arn:aws:iam::123456789012:root";
    let call = Call { core, scope: &scope, operation, trace: &trace, principal, fault: &fault };
    operations::call(&call, body).map_err(|error| error.to_string())
}

/// Sends a body to every operation. Each must return an object or an error message.
pub fn request_body(text: &str) {
    let Some(core) = core(SCHEMA.to_string()) else { return };
    let Ok(body) = json::parse(text) else { return };
    for operation in NAMES {
        match call(&core, operation, &body) {
            Ok(response) => assert!(response.is_object(), "{operation} must return an object"),
            Err(error) => assert!(!error.is_empty(), "{operation} must return an error message"),
        }
    }
    // Every created resource must be readable.
    let txn = core.txn();
    let created: Vec<String> =
        txn.tables().flat_map(|(_, table)| table.map(|resource| resource.identifier.to_string())).collect();
    drop(txn);
    for identifier in created {
        let request = json!({"TypeName": "Test::Fuzz::Thing", "Identifier": identifier});
        let found = call(&core, "GetResource", &request);
        // The only exception is an identifier that violates the request constraints.
        assert!(found.as_ref().err().is_none_or(|error| error.starts_with("ValidationException")), "{found:?}");
    }
}

/// Applies and masks a patch document. Errors must have the usual prefix, and top-level replacements be idempotent.
pub fn patch_document(text: &str) {
    let model = json!({"Name": "n", "Count": 1, "List": [{"Key": "a"}, {"Key": "b"}], "Free": {"a": {"b": null}}});
    match patch::apply(text, &model) {
        Err(reason) => assert!(reason.starts_with("Invalid patch update: "), "{reason}"),
        Ok(patched) => {
            let operations = json::parse(text).unwrap_or_default();
            let is_replacement = |operation: &Value| {
                let path = operation.get("path").and_then(Value::as_str).unwrap_or_default();
                operation.get("op").and_then(Value::as_str) == Some("replace") && patch::steps(path).len() == 1
            };
            if operations.as_array().is_some_and(|operations| operations.iter().all(is_replacement)) {
                assert_eq!(patch::apply(text, &patched).as_ref(), Ok(&patched), "replacements must be idempotent");
            }
        }
    }
    let mut masked = json::parse(text).unwrap_or_default();
    crate::model::mask::document(Some(&resource()), &mut masked);
}

/// Parses an identifier. An unambiguous identifier built from a model must round-trip.
pub fn identifier(text: &str) {
    let resource = resource();
    let known = |_: &str| Some(json!({"Name": "n", "Part": text}));
    if let Err(reason) = identifier::parse(&resource, text, known) {
        assert!(!reason.is_empty());
    }
    let model = json!({"Name": text, "Part": text});
    if let Some(own) = identifier::from_model(&resource, &model) {
        let parsed = identifier::parse(&resource, &own, |known| (known == own).then(|| model.clone()));
        let is_own = matches!(&parsed, Ok(identifier::ParsedIdentifier::Primary(found)) if *found == own);
        // An identifier that looks like JSON, or whose parts contain the separator, is inherently ambiguous.
        assert!(
            is_own || own.trim_start().starts_with('{') || text.contains('|') || text.is_empty(),
            "{own}: {parsed:?}"
        );
    }
}

/// Loads a schema file and, if it is accepted, calls the resource operations on its type.
pub fn schema_file(text: &str) {
    let Some(core) = core(text.to_owned()).map(Arc::new) else { return };
    let names: Vec<String> = core.library().type_names().map(str::to_owned).collect();
    for name in names {
        for desired in ["{}", "{\"Name\": \"n\"}"] {
            let body = json!({"TypeName": name, "Identifier": "n", "DesiredState": desired, "PatchDocument": "[]"});
            for operation in ["CreateResource", "GetResource", "UpdateResource", "ListResources", "DeleteResource"] {
                let _ = call(&core, operation, &body);
            }
        }
        let _ = Admin::new(Arc::clone(&core)).generate(&name, Size::Minimal);
    }
}

/// Converts a call log to rules, which must round-trip through JSON.
pub fn log_file(text: &str) {
    let entries: Vec<Value> = text.lines().filter_map(|line| json::parse(line).ok()).collect();
    if let Ok(rules) = crate::faults::replay::rules_from_log(&entries) {
        for rule in rules {
            let text = serde_json::to_string(&rule).unwrap_or_default();
            assert_eq!(Rule::read(&text).ok(), Some(vec![rule]), "rules must round-trip");
        }
    }
}

/// Parses a profile or rule. Profile errors must name the file, and parsed rules must round-trip.
pub fn profile_file(text: &str) {
    if let Err(error) = Profile::parse("profile", text) {
        assert!(error.to_string().starts_with("profile:"), "{error}");
    }
    if let Ok(rules) = Rule::read(text) {
        let again = serde_json::to_string(&rules).unwrap_or_default();
        assert_eq!(Rule::read(&again).ok(), Some(rules), "{again}");
    }
}
