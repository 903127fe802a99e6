//! Extracts resource schemas from a file, in the wrappers that AWS's tools and shells produce.

use cfn::schema::{document, faults, is_type_configuration};
use serde::de::IgnoredAny;
use serde_json::{Deserializer, Value as Json};

use super::{Document, PackageError};

/// An object with none of these keys is a wrapper or some other JSON file, such as a test input in a handler archive.
const SCHEMA_KEYS: [&str; 4] = ["typeName", "properties", "primaryIdentifier", "handlers"];
/// The field of a DescribeType response that holds the schema.
const SCHEMA_FIELD: &str = "Schema";
/// A response in a list in a string is the deepest form that any tool writes.
const MAX_WRAPPERS: usize = 4;

/// The schemas that have been read.
#[derive(Debug, Default)]
pub(crate) struct Contents {
    pub documents: Vec<Document>,
    pub warnings: Vec<String>,
}

impl Contents {
    pub(super) fn add_file(&mut self, origin: &str, bytes: &[u8]) -> Result<(), PackageError> {
        // A byte order mark selects UTF-16, which Windows PowerShell writes.
        let (text, _, is_malformed) = encoding_rs::UTF_8.decode(bytes);
        if is_malformed {
            return Err(PackageError::schema(origin, "the file is not UTF-8; save it as UTF-8"));
        }
        if is_type_configuration(origin, text.as_bytes()) {
            return Ok(());
        }
        if text.trim().is_empty() {
            return Err(PackageError::schema(
                origin,
                "the file is empty; check that the command that wrote it succeeded",
            ));
        }
        match schema_in_cli_output(&text) {
            Some(schema) => self.add_text(origin, &schema, 1),
            None => concatenated(&text).into_iter().try_for_each(|part| self.add_text(origin, part, 0)),
        }
    }

    fn add_text(&mut self, origin: &str, text: &str, depth: usize) -> Result<(), PackageError> {
        let (json, duplicate_keys) = document(text.as_bytes()).map_err(|error| PackageError::schema(origin, error))?;
        self.warnings
            .extend(duplicate_keys.iter().map(|fault| format!("{origin} at {}: {}", fault.pointer, fault.what)));
        self.add_json(origin, json, depth)
    }

    fn add_json(&mut self, origin: &str, json: Json, depth: usize) -> Result<(), PackageError> {
        let may_unwrap = depth < MAX_WRAPPERS;
        match json {
            // `--query Schema` prints the schema as a JSON string.
            Json::String(text) if may_unwrap => self.add_text(origin, &text, depth + 1)?,
            Json::Array(items) if may_unwrap && !items.is_empty() => {
                for (index, item) in items.into_iter().enumerate() {
                    self.add_json(&format!("{origin}[{index}]"), item, depth + 1)?;
                }
            }
            Json::Object(mut fields) if SCHEMA_KEYS.iter().all(|key| !fields.contains_key(*key)) => {
                let schema = fields.remove(SCHEMA_FIELD).filter(|schema| may_unwrap && may_be_schema(schema));
                match schema {
                    Some(schema) => self.add_json(origin, schema, depth + 1)?,
                    None => self.warnings.push(format!("skipped {origin}, which is not a resource schema")),
                }
            }
            json if is_hook_or_module(&json) => {
                self.warnings.push(format!("skipped {origin}, which describes a hook or module, not a resource"));
            }
            mut json => {
                super::remote::inline(&mut json);
                let faults = faults(&json).into_iter();
                self.warnings.extend(faults.map(|fault| format!("{origin} at {}: {}", fault.pointer, fault.what)));
                self.documents.push(Document { origin: origin.to_owned(), json });
            }
        }
        Ok(())
    }
}

/// Test inputs of a resource can have a property named `Schema` too.
fn may_be_schema(json: &Json) -> bool {
    json.as_str().map_or_else(|| json.get("typeName").is_some(), |text| text.contains("\"typeName\""))
}

/// Returns the schema in the output of `describe-type` with `--output text` or `--output yaml`.
fn schema_in_cli_output(text: &str) -> Option<String> {
    if text.starts_with("arn:") {
        let rest = &text[text.find("\t{")?..];
        let mut values = Deserializer::from_str(rest).into_iter::<IgnoredAny>();
        return values.next()?.ok().map(|_| rest[..values.byte_offset()].to_owned());
    }
    text.lines().find(|line| line.starts_with("Schema:"))?;
    let response: serde_json::Value = serde_saphyr::from_str(text).ok()?;
    response["Schema"].as_str().map(str::to_owned)
}

/// Splits the JSON values that a loop has appended to one file. Anything else stays whole, so that errors have its lines.
fn concatenated(text: &str) -> Vec<&str> {
    let mut values = Deserializer::from_str(text).into_iter::<IgnoredAny>();
    let (mut parts, mut start) = (Vec::new(), 0);
    while let Some(value) = values.next() {
        if value.is_err() {
            return vec![text];
        }
        parts.push(&text[start..values.byte_offset()]);
        start = values.byte_offset();
    }
    parts
}

/// The registry and vendors' repositories keep these beside resource types.
fn is_hook_or_module(json: &Json) -> bool {
    let mut handlers = json["handlers"].as_object().into_iter().flatten();
    json["typeName"].as_str().is_some_and(|name| name.ends_with("::MODULE"))
        || handlers.any(|(name, _)| matches!(name.as_str(), "preCreate" | "preUpdate" | "preDelete"))
}
