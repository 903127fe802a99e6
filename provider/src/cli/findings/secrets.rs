//! The values that the Go provider has stored in clear, and that this provider stores as secrets.

use std::collections::BTreeMap;

use value::{Map, Value};

use super::records::{Record, Records};
use super::{Finding, Kind};
use crate::diagnostics::redact::Secrets;
use crate::resources::extension;
use crate::state::{credentials, masks};

/// Names the inputs with a secret that the outputs repeat in clear.
///
/// The Go provider also drops the marks in an `ExtensionResource`'s inputs, so its secrets show only after an `up` with
/// this provider.
pub(super) fn in_clear(record: &Record) -> Option<Finding> {
    let (inputs, outputs) = match record.token() {
        extension::TOKEN => (
            record.inputs.get(extension::PROPERTIES)?.as_object()?,
            record.outputs.get(extension::OUTPUTS)?.as_object()?,
        ),
        _ => (&record.inputs, &record.outputs),
    };
    let is_exposed = |name: &str, input: &Value| outputs.get(name).is_some_and(|output| exposes(&[input], &[output]));
    let names = inputs.iter().filter(|(name, input)| input.contains_secret() && is_exposed(name, input));
    let names = Vec::from_iter(names.map(|(name, _)| name.escape_debug().to_string()));
    (!names.is_empty()).then(|| Finding::about(Kind::ClearSecret, record, &names.join(", ")))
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
        Value::String(text) => !text.is_empty() && !masks::is_mask(value),
        _ => matches!(value, Value::Number(_) | Value::Bool(_)),
    }
}

/// The stack outputs that have, in clear, a credential which AWS has generated for a resource of the stack.
pub(super) fn exported_credentials(records: &Records) -> Vec<Finding> {
    let mut marked: Vec<Map> = Vec::new();
    for record in records.managed().filter(|record| credentials::paths(record.token()).next().is_some()) {
        let mut outputs = record.outputs.clone();
        credentials::mark(record.token(), &mut outputs);
        marked.push(outputs);
    }

    let known = Secrets::of(&marked);
    let has_credential = |value: &Value| value.as_str().is_some_and(|text| known.hide(text.to_owned()) != text);
    let exported = records.stack_outputs().filter(|(_, output)| output.any(&has_credential));
    exported.map(|(name, _)| Finding { kind: Kind::ExportedCredential, line: format!("{name:?}") }).collect()
}
