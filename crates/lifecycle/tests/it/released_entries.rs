//! The entries that earlier releases and the Go provider have stored.
#![allow(clippy::disallowed_methods, reason = "the fixtures are files")]

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use lifecycle::model::is_reserved;
use lifecycle::state::{InputMarks, StateEntry};
use serde_json::Value as Json;
use value::json::{SIGNATURE_KEY, from_json};
use value::{Map, Value};

/// Returns the path of each fixture, with the JSON of each resource of this provider in it.
fn entries() -> Vec<(PathBuf, Json)> {
    let (mut pending, mut entries) =
        (vec![Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/states")], Vec::new());
    while let Some(path) = pending.pop() {
        if path.is_dir() {
            pending.extend(fs::read_dir(path).unwrap().map(|entry| entry.unwrap().path()));
        } else if let Ok(file) = serde_json::from_slice::<Json>(&fs::read(&path).unwrap()) {
            let resources = ["/deployment/resources", "/checkpoint/latest/resources"].map(|at| file.pointer(at));
            let resources = resources.into_iter().flatten().filter_map(Json::as_array).flatten();
            let own = resources.filter(|it| it["type"].as_str().is_some_and(|token| token.starts_with("aws-native:")));
            // No provider receives an encrypted value.
            entries.extend(
                own.filter(|it| !it.to_string().contains("\"ciphertext\"")).map(|it| (path.clone(), it.clone())),
            );
        }
    }
    entries
}

fn properties(json: &Json) -> Map {
    fn restore_secrets(value: &mut Value) {
        if let (Some(_), Some(text)) = (value.get(SIGNATURE_KEY), value.get("plaintext").and_then(Value::as_str)) {
            let mut inner = from_json(&text.parse().unwrap());
            restore_secrets(&mut inner);
            *value = Value::secret(inner);
        } else {
            value.each_child_mut(restore_secrets);
        }
    }
    let mut value = from_json(json);
    restore_secrets(&mut value);
    value.as_object().cloned().unwrap_or_default()
}

#[test]
fn every_entry_is_encoded_as_it_was_decoded() {
    let (mut decoded, mut left) = (BTreeSet::new(), BTreeSet::new());
    for (path, entry) in entries() {
        let (stored, place) = (properties(&entry["outputs"]), format!("{} in {}", entry["urn"], path.display()));
        let (state, placement) = StateEntry::decode(stored.clone(), Duration::ZERO);
        decoded.extend(stored.keys().filter(|key| !state.outputs.contains_key(*key)).cloned());
        left.extend(state.outputs.keys().filter(|key| is_reserved(key)).cloned());
        assert_eq!(state.encode(placement), stored, "{place}");

        let stored = properties(&entry["inputs"]);
        let mut inputs = stored.clone();
        InputMarks::take(&mut inputs).put(&mut inputs);
        assert_eq!(inputs, stored, "{place}");
    }

    // The hand-written resources read their own keys.
    let own = ["__createFailed", "__createRequest", "__object", "__replaced", "__unconfirmed", "__unfinished"];
    assert!(left.iter().all(|key| own.contains(&key.as_str())), "{left:?}");
    assert!(decoded.len() >= 22, "{decoded:?}");
}
