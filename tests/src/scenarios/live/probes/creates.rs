//! Probes of what a create accepts and stores.

use anyhow::{Context, Result};
use cfn::naming::to_sdk;
use serde_json::Value as Json;

use super::super::cases::Model;
use super::{Probe, Verdict};

/// Claim: a second create with the same name succeeds.
pub fn overwriting(probe: &Probe<'_>) -> Result<Verdict> {
    let response = probe.subject.create_directly(&probe.desired)?;
    Ok(match response.rejection()? {
        None if response.identifier.as_ref() == Some(&probe.id) => {
            Verdict::Confirmed("a second create succeeded".into())
        }
        None => Verdict::Contradicted("a second create returned another identifier".into()),
        Some(reason) => Verdict::Contradicted(format!("a second create failed with {reason}")),
    })
}

/// Claim: AWS can store another value than it was given. One model can only confirm that.
pub fn adjusted(probe: &Probe<'_>) -> Result<Verdict> {
    let mut observations = Vec::new();
    for name in probe.row.paths() {
        let mut found = None;
        for (property, value) in &probe.desired {
            let stored = named(property, &probe.live[property], name);
            let changed = named(property, value, name).into_iter().find(|sent| !stored.contains(sent));
            found = found.or(changed.zip(stored.first().copied()));
        }
        let (sent, stored) = found.with_context(|| format!("the model did not make AWS adjust {name}"))?;
        observations.push(format!("{name} {sent} was stored as {stored}"));
    }
    Ok(Verdict::Confirmed(observations.join("; ")))
}

/// The non-null scalars at any depth of the property `key` that have this SDK name.
fn named<'a>(key: &str, value: &'a Json, name: &str) -> Vec<&'a Json> {
    match value {
        Json::Array(items) => items.iter().flat_map(|item| named(key, item, name)).collect(),
        Json::Object(fields) => fields.iter().flat_map(|(key, field)| named(key, field, name)).collect(),
        Json::Null => Vec::new(),
        _ => Vec::from_iter((to_sdk(key) == name).then_some(value)),
    }
}

/// Claim: AWS adds entries to a list or map.
pub fn extended(probe: &Probe<'_>) -> Result<Verdict> {
    let length = |value: &Json| value.as_array().map(Vec::len).or(value.as_object().map(Model::len)).unwrap_or(0);
    let mut observations = Vec::new();
    for name in probe.row.paths() {
        let property = probe.cfn_name(name)?;
        let sent = length(probe.desired.get(property).with_context(|| format!("the model does not set {property}"))?);
        let stored = length(&probe.live[property]);
        observations.push(format!("{property} was sent with {sent} entries and read with {stored}"));
        if stored <= sent {
            return Ok(Verdict::Contradicted(observations.join("; ")));
        }
    }
    Ok(Verdict::Confirmed(observations.join("; ")))
}
