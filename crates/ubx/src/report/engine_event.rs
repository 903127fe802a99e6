//! The events that `pulumi --json` prints, one per line. The engine has already masked secrets in them.

use std::collections::BTreeMap;

use serde::Deserialize;
use serde_json::value::RawValue;
use value::json::SIGNATURE_KEY;
use value::{Unknown, Urn, Value};

/// The type of the resource that represents the stack itself.
pub(crate) const STACK_TYPE: &str = "pulumi:pulumi:Stack";

/// At most one field is set.
#[derive(Deserialize)]
pub(crate) struct EngineEvent {
    #[serde(rename = "diagnosticEvent")]
    pub diagnostic: Option<Diagnostic>,
    #[serde(rename = "resourcePreEvent")]
    pub started: Option<StepEvent>,
    #[serde(rename = "resOutputsEvent")]
    pub completed: Option<StepEvent>,
    #[serde(rename = "resOpFailedEvent")]
    pub failed: Option<StepEvent>,
}

#[derive(Deserialize)]
pub(crate) struct Diagnostic {
    pub severity: String,
    #[serde(default)]
    urn: String,
    message: String,
}

#[derive(Deserialize)]
pub(crate) struct StepEvent {
    pub metadata: Step,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Step {
    pub op: String,
    pub urn: String,
    #[serde(rename = "type")]
    pub token: String,
    pub old: Option<State>,
    pub new: Option<State>,
    /// The properties that force a replacement.
    #[serde(default)]
    pub keys: Vec<String>,
    /// The changed top-level properties.
    #[serde(default)]
    pub diffs: Vec<String>,
    /// The changes by property path, if the provider reports them.
    pub detailed_diff: Option<BTreeMap<String, PropertyDiff>>,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct PropertyDiff {
    pub diff_kind: String,
}

/// Properties are parsed on demand, because most are never shown.
#[derive(Deserialize)]
pub(crate) struct State {
    inputs: Box<RawValue>,
    outputs: Box<RawValue>,
}

impl EngineEvent {
    /// Returns a warning of the server, to be reported like those of the engine.
    pub(crate) fn warning(message: String) -> Self {
        let diagnostic = Diagnostic { severity: "warning".to_owned(), urn: String::new(), message };
        Self { diagnostic: Some(diagnostic), started: None, completed: None, failed: None }
    }
}

impl Diagnostic {
    /// Returns the message, prefixed with the name of its resource, if it has one other than the stack.
    pub(crate) fn text(&self) -> String {
        match Urn::parse(&self.urn).ok().filter(|urn| urn.type_token() != STACK_TYPE) {
            Some(urn) => format!("{}: {}", urn.name(), self.message.trim()),
            None => self.message.trim().to_owned(),
        }
    }
}

impl Step {
    pub(crate) fn name(&self) -> &str {
        self.urn.splitn(4, "::").last().unwrap_or_default()
    }

    /// Whether the step concerns the stack or a provider instead of a cloud resource.
    pub(crate) fn is_internal(&self) -> bool {
        self.token.starts_with("pulumi:")
    }
}

impl State {
    pub(crate) fn inputs(&self) -> Value {
        value::json::parse(self.inputs.get().as_bytes()).unwrap_or(Value::Null)
    }

    pub(crate) fn outputs(&self) -> value::Map {
        let outputs = value::json::parse(self.outputs.get().as_bytes());
        outputs.ok().and_then(|outputs| outputs.as_object().cloned()).unwrap_or_default()
    }
}

pub(crate) fn is_masked(value: &Value) -> bool {
    value.get(SIGNATURE_KEY).is_some()
}

/// Formats a property as JSON, with placeholders for secrets and unknowns.
pub(crate) fn display(value: &Value) -> String {
    match value {
        _ if is_masked(value) => "[secret]".to_owned(),
        _ if value.as_str() == Some(Unknown::String.sentinel()) => "[unknown]".to_owned(),
        Value::Array(items) => format!("[{}]", items.iter().map(display).collect::<Vec<_>>().join(", ")),
        Value::Object(entries) => {
            let entries = entries.iter().map(|(key, value)| format!("{}: {}", serde_json::json!(key), display(value)));
            format!("{{{}}}", entries.collect::<Vec<_>>().join(", "))
        }
        scalar => value::json::to_json(scalar).unwrap_or_default().to_string(),
    }
}
