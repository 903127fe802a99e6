//! Reads an exported state into the values that the engine sends to a provider.

use bytes::Bytes;
use serde_json::{Value as Json, json};
use tests::harness::provider::structure;

use super::journal::shift_times;
use super::release::Release;
use crate::support::secret;

pub(super) struct State(Vec<Json>);

/// One resource or provider.
#[derive(Clone)]
pub(super) struct Entry {
    pub(super) urn: String,
    pub(super) id: String,
    pub(super) inputs: Bytes,
    pub(super) outputs: Bytes,
    /// The stored inputs, as the starting point of a program.
    program: Json,
}

impl State {
    pub(super) fn load(release: Release, file: &str) -> Self {
        Self(decode_secrets(&release.json(file)["deployment"]["resources"]).as_array().unwrap().clone())
    }

    /// Loads the state of a folder as if the release had just written it, because the record of a replacement expires.
    pub(super) fn load_as_recent(release: Release, folder: &str) -> Self {
        let mut state = Self::load(release, &format!("{folder}/state.json"));
        let age = release.age(folder);
        state.0.iter_mut().for_each(|resource| shift_times(resource, age));
        state
    }

    /// The current entry with this name.
    pub(super) fn entry(&self, name: &str) -> Entry {
        self.find(name, false)
    }

    /// The replaced entry with this name, which awaits its deletion.
    pub(super) fn replaced(&self, name: &str) -> Entry {
        self.find(name, true)
    }

    fn find(&self, name: &str, is_replaced: bool) -> Entry {
        let has_name = |resource: &&Json| resource["urn"].as_str().unwrap().ends_with(&format!("::{name}"));
        let resource = self.0.iter().filter(has_name).find(|it| (it["delete"] == true) == is_replaced).unwrap();
        Entry {
            urn: resource["urn"].as_str().unwrap().to_owned(),
            id: resource["id"].as_str().unwrap().to_owned(),
            inputs: structure(&resource["inputs"]),
            outputs: structure(&resource["outputs"]),
            program: resource.get("inputs").cloned().unwrap_or_else(|| json!({})),
        }
    }
}

impl Entry {
    /// The inputs of a program that changes nothing.
    pub(super) fn program(&self) -> Json {
        let mut program = self.program.clone();
        program.as_object_mut().unwrap().retain(|name, _| !name.starts_with("__"));
        program
    }

    /// The inputs of a program that changes the value at each JSON pointer.
    pub(super) fn program_with(&self, changes: &[(&str, Json)]) -> Json {
        let mut program = self.program();
        for (pointer, value) in changes {
            *program.pointer_mut(pointer).unwrap() = value.clone();
        }
        program
    }

    /// The inputs of a program that omits a property.
    pub(super) fn program_without(&self, name: &str) -> Json {
        let mut program = self.program();
        program.as_object_mut().unwrap().remove(name).unwrap();
        program
    }
}

/// An export has the value of a secret as JSON text.
fn decode_secrets(json: &Json) -> Json {
    match json {
        Json::Object(fields) => match fields.get("plaintext").and_then(Json::as_str) {
            Some(text) => secret(decode_secrets(&text.parse().unwrap())),
            None => fields.iter().map(|(name, field)| (name, decode_secrets(field))).collect(),
        },
        Json::Array(items) => items.iter().map(decode_secrets).collect(),
        scalar => scalar.clone(),
    }
}
