//! Injects faults into reads and lists.

use serde_json::Value;

use super::rules::evaluate;
use super::{ReadFault, ReadVariation, Subject};
use crate::config::service_data::ordered_lists;
use crate::engine::store::{Resource, Txn};
use crate::faults::action::{Action, Case};
use crate::faults::stage::Stage;
use crate::model::read;
use crate::schema::{InstancePath, ResourceType};

/// Applies the read lag of a resource that a get or list has found, or else evaluates the read rules.
pub(crate) fn read_fault(txn: &mut Txn<'_>, subject: &Subject<'_>, resource: &Resource) -> ReadFault {
    if let Some(read_fault) = apply_read_lag(txn, subject, resource) {
        return read_fault;
    }
    let fired = evaluate(txn, Stage::Read, subject);
    let variations = fired.into_iter().filter_map(|fired| match fired.then {
        Action::Sparse => Some(ReadVariation::Sparse),
        Action::Reorder => Some(ReadVariation::Reorder),
        Action::Recase(recase) => {
            Some(ReadVariation::Recase { paths: recase.paths, to_upper: recase.to == Case::Upper })
        }
        _ => None,
    });
    let variations: Vec<ReadVariation> = variations.collect();
    if variations.is_empty() { ReadFault::AsIs } else { ReadFault::With(variations) }
}

/// Applies the read lag that an earlier request left on the resource.
fn apply_read_lag(txn: &mut Txn<'_>, subject: &Subject<'_>, resource: &Resource) -> Option<ReadFault> {
    let read_lag = resource.read_lag.as_deref()?;
    let now = txn.now_ms();
    let is_get = subject.operation == "GetResource";
    let is_hidden =
        if is_get { now < read_lag.missing_until || read_lag.missing_reads > 0 } else { now < read_lag.unlisted_until };
    let read_fault = match is_hidden {
        true => ReadFault::Missing,
        false if now < read_lag.stale_until => ReadFault::Stale(read_lag.stale.clone()?),
        false => return None,
    };
    if let Some(rule) = &read_lag.rule {
        txn.fired(rule);
    }
    if is_get && read_lag.missing_reads > 0 {
        let table = txn.core().table_key(subject.scope, subject.type_name);
        txn.update_read_lag(&table, &resource.identifier, |read_lag| read_lag.missing_reads -= 1);
    }
    Some(read_fault)
}

/// Returns the path of a `reject-readback` rule if the patched model has a value there.
pub(crate) fn rejected_readback(txn: &mut Txn<'_>, subject: &Subject<'_>, patched: &Value) -> Option<String> {
    let fired = evaluate(txn, Stage::Readback, subject).pop()?;
    let Action::RejectReadback(readback) = fired.then else { return None };
    let path = InstancePath::parse(&readback.path)?;
    (!path.find(patched).is_empty()).then_some(readback.path)
}

pub(crate) fn apply_variations(resource: &ResourceType, mut visible: Value, variations: &[ReadVariation]) -> Value {
    for variation in variations {
        match variation {
            ReadVariation::Sparse => visible = read::identifier_only(resource, &visible),
            ReadVariation::Reorder => reorder(resource, &mut visible),
            ReadVariation::Recase { paths, to_upper } => recase(&mut visible, paths, *to_upper),
        }
    }
    visible
}

fn recase(visible: &mut Value, paths: &[String], to_upper: bool) {
    for path in paths.iter().filter_map(|path| InstancePath::parse(path)) {
        let found: Vec<String> = path.find(visible).into_iter().map(|(pointer, _)| pointer).collect();
        for pointer in found {
            if let Some(Value::String(text)) = visible.pointer_mut(&pointer) {
                *text = if to_upper { text.to_uppercase() } else { text.to_lowercase() };
            }
        }
    }
}

/// Reverses top-level arrays that have `insertionOrder: false` and are not known to be ordered.
fn reorder(resource: &ResourceType, visible: &mut Value) {
    let Some(properties) = resource.schema.get("properties").and_then(Value::as_object) else { return };
    for (name, schema) in properties {
        if schema.get("insertionOrder") == Some(&Value::Bool(false))
            && !ordered_lists::contains(&resource.name, std::slice::from_ref(name))
            && let Some(Value::Array(elements)) = visible.get_mut(name)
        {
            elements.reverse();
        }
    }
}
