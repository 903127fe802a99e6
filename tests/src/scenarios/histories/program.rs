//! What the program says about one resource.

use std::collections::BTreeSet;

use protocol::pulumirpc::RegisterResourceRequest;
use protocol::pulumirpc::construct_request::CustomTimeouts;
use serde_json::{Value as Json, json};

use super::history::Setting;
use super::kind::{Field, Kind, SECRET, Subject, Values};
use crate::harness::provider::structure;

/// The timeout of a custom resource whose function will respond late.
const SHORT_TIMEOUT: &str = "2s";

pub(super) struct Program {
    subject: Subject,
    pub(super) is_declared: bool,
    pub(super) values: Values,
    pub(super) settings: BTreeSet<Setting>,
    /// The fields that a `set` has ever given a value, or that `ignoreChanges` has ever covered.
    pub(super) written: BTreeSet<Field>,
}

impl Program {
    pub(super) fn new(subject: Subject) -> Self {
        let values =
            subject.kind.fields().iter().filter(|field| field.is_required()).map(|field| (*field, 1)).collect();
        Self { subject, is_declared: true, values, settings: BTreeSet::new(), written: BTreeSet::new() }
    }

    pub(super) fn set(&mut self, field: Field, value: u8) {
        if value > 0 {
            self.values.insert(field, value);
            self.written.insert(field);
        } else if !field.is_required() {
            self.values.remove(&field);
        }
    }

    pub(super) fn ignores(&self, field: Field) -> bool {
        field == Field::Number && self.settings.contains(&Setting::IgnoreChanges)
    }

    /// The registration that an SDK would send.
    pub(super) fn registration(&self, import: Option<String>, is_impatient: bool) -> RegisterResourceRequest {
        let kind = self.subject.kind;
        // The engine ends the whole run if an import needs a replacement.
        let replaces_always = self.settings.contains(&Setting::ReplaceOnChanges) && import.is_none();
        let replace_on_changes = match kind {
            _ if replaces_always => vec!["*".to_owned()],
            // SDKs list the create-only properties, and the Go provider relies on that.
            Kind::Named | Kind::Generated | Kind::Vpc | Kind::Overwriting | Kind::Function | Kind::Store => {
                vec![self.path(Field::Key)]
            }
            Kind::Extension | Kind::Custom | Kind::CustomNamed => Vec::new(),
        };
        // No provider can replace these under the same name in the other order.
        let deletes_first = self.settings.contains(&Setting::DeleteBeforeReplace)
            || (replaces_always && matches!(kind, Kind::Named | Kind::Extension | Kind::Store));
        let timeout = SHORT_TIMEOUT.to_owned();
        RegisterResourceRequest {
            r#type: kind.token().to_owned(),
            name: self.subject.name(),
            custom: true,
            object: Some(structure(&self.inputs())),
            delete_before_replace: deletes_first,
            delete_before_replace_defined: deletes_first,
            ignore_changes: Vec::from_iter(self.ignores(Field::Number).then(|| self.path(Field::Number))),
            replace_on_changes,
            import_id: import.unwrap_or_default(),
            custom_timeouts: is_impatient.then(|| CustomTimeouts {
                create: timeout.clone(),
                update: timeout,
                ..Default::default()
            }),
            ..Default::default()
        }
    }

    fn inputs(&self) -> Json {
        let kind = self.subject.kind;
        let properties = input(self.subject.model(&self.values), container(kind).is_none());
        match kind {
            Kind::Extension => {
                json!({"type": kind.type_name(), "createOnly": ["LogGroupName"], "properties": properties})
            }
            Kind::Custom | Kind::CustomNamed => json!({
                "bucketName": "responses", "bucketKeyPrefix": self.subject.name(), "resourceType": kind.type_name(),
                "serviceToken": "arn:aws:lambda:eu-west-1:123456789012:function:things",
                "customResourceProperties": properties,
            }),
            _ => properties,
        }
    }

    fn path(&self, field: Field) -> String {
        let name = self.subject.kind.path(field)[0];
        match container(self.subject.kind) {
            Some(container) => format!("{container}.{name}"),
            None => camel_case(name),
        }
    }
}

/// The input that holds the CloudFormation properties, if the resource has no typed inputs.
pub(super) fn container(kind: Kind) -> Option<&'static str> {
    match kind {
        Kind::Extension => Some("properties"),
        Kind::Custom | Kind::CustomNamed => Some("customResourceProperties"),
        _ => None,
    }
}

/// Marks the secrets of a model, and gives its properties their Pulumi names if `is_typed`.
fn input(model: Json, is_typed: bool) -> Json {
    match model {
        Json::String(text) if text.starts_with(SECRET) => {
            json!({value::json::SIGNATURE_KEY: "1b47061264138c4ac30d75fd1eb44270", "value": text})
        }
        Json::Array(items) => items.into_iter().map(|item| input(item, is_typed)).collect(),
        Json::Object(members) => members
            .into_iter()
            .map(|(name, value)| (if is_typed { camel_case(&name) } else { name }, input(value, is_typed)))
            .collect(),
        other => other,
    }
}

fn camel_case(name: &str) -> String {
    name[..1].to_lowercase() + &name[1..]
}
