//! Fuzzes conversion between inputs and models.

use lifecycle::model::Object;
use lifecycle::model::convert::{from_cfn, to_cfn};
use value::Value;

use super::{documents, feature, size, thing};

/// Converts up to four documents in both directions. Panics if a desired state does not round-trip.
pub fn run(data: &[u8]) -> u64 {
    let Some(resource) = thing::find(thing::TOKEN) else { return 0 };
    let mut behaviors = Vec::new();
    for document in documents(data).into_iter().take(4) {
        // Any model must convert or return an error.
        let read = from_cfn(&document, resource.properties());
        let Value::Object(inputs) = value::json::from_json(&document) else { continue };
        let sent = to_cfn(&inputs, Object::of(resource));
        behaviors.push((read.is_ok(), read.as_ref().map_or(0, |read| size(read.len())), sent.is_ok()));
        let Ok(model) = sent else { continue };
        let back = from_cfn(&model, resource.properties());
        assert!(back.is_ok(), "a desired state cannot be read: {model}");
        let again = back.ok().and_then(|back| to_cfn(&back, Object::of(resource)).ok());
        assert!(again.as_ref() == Some(&model), "{model} came back as {again:?}");
    }
    feature(behaviors)
}
