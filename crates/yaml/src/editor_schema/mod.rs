//! A JSON Schema (draft 7) for programs, from which editors complete and check them.
//!
//! It accepts an expression wherever the host does, and leaves their types to `check`.

mod language;
mod package;

use serde_json::{Map, Value as Json, json};

use crate::diagnostic::Result;

/// A package schema, and the modules to describe.
pub(crate) struct Selection<'a> {
    pub name: &'a str,
    pub schema: Json,
    /// `None` selects all.
    pub modules: Option<Vec<&'a str>>,
}

/// What packages add to the language.
#[derive(Default)]
struct Additions {
    definitions: Map<String, Json>,
    /// The conditions that give a resource of each type its properties.
    resource_rules: Vec<Json>,
    resource_tokens: Vec<String>,
    /// The arguments of provider functions, by their short form `fn::TOKEN`.
    functions: Map<String, Json>,
}

pub(crate) fn program_schema(packages: &[Selection<'_>]) -> Result<Json> {
    let mut additions = Additions::default();
    packages.iter().try_for_each(|selection| package::add(selection, &mut additions))?;
    Ok(language::program(additions))
}

fn reference(definition: &str) -> Json {
    json!({"$ref": format!("#/definitions/{definition}")})
}

/// Also accepts a reference or a function call. With `anyOf`, editors would complete and report only the call.
fn computable(schema: Json) -> Json {
    json!({"if": reference("expression"), "then": reference("value"), "else": schema})
}

/// Null omits a property or option of any type.
fn typed(name: &str) -> Json {
    json!({"type": [name, "null"]})
}

fn list(item: Json) -> Json {
    json!({"type": ["array", "null"], "items": item})
}

/// An object with no keys but those of `properties`. As for the host, it can be empty.
fn record(properties: Json, required: Json) -> Json {
    json!({"type": ["object", "null"], "properties": properties, "required": required, "additionalProperties": false})
}
