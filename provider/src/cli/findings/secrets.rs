//! The values that the Go provider has stored in clear, and that this provider stores as secrets.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle::diagnostics::Secrets;
use lifecycle::state::{credential_paths, is_mask, mark_credentials};
use value::{Map, Value};

use super::records::{Record, Records};
use super::{Finding, Kind};
use crate::resources::extension;

/// Names the outputs that have, in clear, a secret of the inputs or a credential that AWS has generated.
///
/// The Go provider also drops the marks in an `ExtensionResource`'s inputs, so its secrets show only after an `up` with
/// this provider.
pub(super) fn in_clear(record: &Record) -> Option<Finding> {
    let (_, inputs, outputs) = model(record)?;
    let is_exposed = |name: &str, input: &Value| outputs.get(name).is_some_and(|output| exposes(&[input], &[output]));
    let secrets = inputs.iter().filter(|(name, input)| input.contains_secret() && is_exposed(name, input));

    let credentials = clear_credentials(record);
    let names = BTreeSet::from_iter(secrets.chain(&credentials).map(|(name, _)| name.escape_debug().to_string()));
    (!names.is_empty()).then(|| Finding::about(Kind::ClearSecret, record, &Vec::from_iter(names).join(", ")))
}

/// The type, the inputs and the outputs of the resource in AWS, which an `ExtensionResource` wraps.
fn model(record: &Record) -> Option<(&str, &Map, &Map)> {
    if record.token() != extension::TOKEN {
        return Some((record.token(), &record.inputs, &record.stored.state.outputs));
    }
    Some((
        record.inputs.get(extension::TYPE).and_then(Value::as_str).unwrap_or_default(),
        record.inputs.get(extension::PROPERTIES)?.as_object()?,
        record.stored.state.outputs.get(extension::OUTPUTS)?.as_object()?,
    ))
}

/// The outputs that have a credential in clear, with that credential marked. An encrypted one has nothing readable.
fn clear_credentials(record: &Record) -> Map {
    let has_credentials = |(type_name, ..): &(&str, &Map, &Map)| credential_paths(type_name).next().is_some();
    let Some((type_name, _, outputs)) = model(record).filter(has_credentials) else { return Map::new() };
    let mut marked = outputs.clone();
    mark_credentials(type_name, &mut marked);
    marked.retain(|_, output| output.any(&|part| part.is_secret() && part.any(&is_readable)));
    marked
}

/// Compares the values at one path, of which a list on the way gives several.
///
/// AWS reorders lists, and an encrypted value cannot be paired. So a path counts as exposed only if none of its outputs is
/// a secret.
fn exposes(inputs: &[&Value], outputs: &[&Value]) -> bool {
    if inputs.is_empty() || outputs.iter().any(|output| output.is_secret()) {
        return false;
    }
    if inputs.iter().any(|input| input.is_secret()) {
        return outputs.iter().any(|output| !output.contains_secret() && output.any(&is_readable));
    }

    let [inputs, outputs] = [inputs, outputs].map(children);
    inputs.iter().any(|(name, inputs)| outputs.get(name).is_some_and(|outputs| exposes(inputs, outputs)))
}

/// The children by their key. The elements of a list have none.
fn children<'v>(parents: &[&'v Value]) -> BTreeMap<Option<&'v str>, Vec<&'v Value>> {
    let mut children: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for parent in parents {
        for (name, member) in parent.as_object().into_iter().flatten() {
            children.entry(Some(name.as_str())).or_default().push(member);
        }
        children.entry(None).or_default().extend(parent.as_array().unwrap_or_default());
    }
    children
}

fn is_readable(value: &Value) -> bool {
    match value {
        Value::String(text) => !text.is_empty() && !is_mask(value),
        _ => matches!(value, Value::Number(_) | Value::Bool(_)),
    }
}

/// The stack outputs that have, in clear, a credential which AWS has generated for a resource of the stack.
///
/// Once a refresh has encrypted the resource's copy, nothing is left to compare the outputs with.
pub(super) fn exported_credentials(records: &Records) -> Vec<Finding> {
    let known = Secrets::of(&Vec::from_iter(records.managed().map(clear_credentials)));
    let has_credential = |value: &Value| value.as_str().is_some_and(|text| known.hide(text.to_owned()) != text);
    let exported = records.stack_outputs().filter(|(_, output)| output.any(&has_credential));
    exported.map(|(name, _)| Finding { kind: Kind::ExportedCredential, line: format!("{name:?}") }).collect()
}
