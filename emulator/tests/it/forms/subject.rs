//! A resource under test, for the tests of handler rules and removals.

use emulator::ResourceFilter;
use serde_json::{Value, json};

use super::realistic::desired;
use super::support::Client;

/// A resource that was created from the minimal state of its type and some properties.
pub(super) struct Subject<'c> {
    client: &'c Client,
    pub(super) type_name: &'static str,
    pub(super) id: String,
}

impl<'c> Subject<'c> {
    pub(super) fn new(client: &'c Client, type_name: &'static str, properties: Value) -> Self {
        let event = client.create(type_name, &desired(client, type_name, &properties));
        assert_eq!(outcome(&event), "SUCCESS");
        Subject { client, type_name, id: event["Identifier"].as_str().unwrap().to_owned() }
    }

    pub(super) fn read(&self) -> Value {
        self.client.read(self.type_name, &self.id)
    }

    pub(super) fn filter(&self) -> ResourceFilter {
        let (type_name, identifier) = (Some(self.type_name.to_owned()), Some(self.id.clone()));
        ResourceFilter { type_name, identifier, ..ResourceFilter::default() }
    }

    pub(super) fn stored(&self) -> Value {
        self.client.emulator.admin().resources(&self.filter()).remove(0).model
    }

    /// Sets the values at some pointers and removes those that are null. Returns `SUCCESS` or the error.
    pub(super) fn update(&self, changes: Value) -> String {
        let operation = |(path, value): (&String, &Value)| match value {
            Value::Null => json!({"op": "remove", "path": path}),
            value => json!({"op": "add", "path": path, "value": value}),
        };
        let patch = changes.as_object().unwrap().iter().map(operation).collect();
        let response = self.client.update(self.type_name, &self.id, &patch);
        if response.status == 200 { outcome(&self.client.finish(&response)) } else { response.text }
    }

    pub(super) fn delete(&self) -> String {
        outcome(&self.client.delete(self.type_name, &self.id))
    }

    /// `changes` fail with `error`, and succeed if the same patch removes the values at `removals`.
    #[track_caller]
    pub(super) fn needs_removal(&self, mut changes: Value, error: &str, removals: &[&str]) {
        let before = self.read();
        assert_contains(&self.update(changes.clone()), error);
        assert_eq!(self.read(), before);
        removals.iter().for_each(|path| changes[*path] = Value::Null);
        assert_eq!(self.update(changes), "SUCCESS");
    }
}

pub(super) fn outcome(event: &Value) -> String {
    match event["ErrorCode"].as_str() {
        Some(code) => format!("{code}: {}", event["StatusMessage"].as_str().unwrap()),
        None => event["OperationStatus"].as_str().unwrap().to_owned(),
    }
}

#[track_caller]
pub(super) fn assert_contains(text: &str, expected: &str) {
    assert!(text.contains(expected), "expected {expected:?} in: {text}");
}

pub(super) fn tags() -> Value {
    json!([{"Key": "team", "Value": "shop"}])
}
