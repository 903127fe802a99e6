//! Opens a policy or another JSON document, so that an audit can follow its parts like those of any list or object.

use std::collections::HashMap;

use metadata::model::EqualityHint;
use metadata::view::Type;
use value::Value;

use super::{Versions, principals};
use crate::compare::{document, policy};
use crate::model::place::{Place, items, member, unsecret_mut};

const STATEMENT: &str = "Statement";

/// `live` must not be wrapped in a secret. Any string that has a JSON object or list counts.
pub(super) fn is_document(place: Place, live: &Value) -> bool {
    match live {
        Value::String(text) => text.trim_start().starts_with(['{', '[']),
        Value::Object(_) if place.holds_tags() => false,
        Value::Object(members) => {
            place.marks.hint() == Some(EqualityHint::JsonDocument)
                || (place.may_hold_policy() && members.contains_key(STATEMENT))
                || (matches!(place.ty, Type::Any) && place.name.is_some())
        }
        _ => false,
    }
}

/// The place of an opened document.
pub(super) fn free_form(place: Place) -> Place {
    Place { ty: Type::Any, name: None, ..place }
}

/// Parses each version, and spells their statements alike. Returns `None` unless the live and the patched one parse.
pub(super) fn open(versions: Versions<Option<&Value>>, place: Place) -> Option<Versions<Option<Value>>> {
    // A stored read that has known drift is no baseline, because no plan has shown that drift.
    let has_drifted = versions.old.map(Value::unsecret) != versions.drifted.map(Value::unsecret);
    let stored = if has_drifted { versions.old } else { versions.stored };
    let versions = Versions { stored, drifted: versions.old, ..versions };
    let mut opened = versions.map(|side| Some(document::parsed(side?)?.unsecret().clone()));
    opened.live.as_ref().zip(opened.patched.as_ref())?;

    let mut spellings = HashMap::new();
    let mut respell = |statement: &mut Value| {
        with_lists(statement);
        if let Some((canonical, _)) = policy::canonical_statement(statement) {
            *statement = spellings.entry(canonical.to_string()).or_insert_with(|| statement.clone()).clone();
        }
    };
    let Versions { old, new, stored, live, patched, drifted } = &mut opened;
    for document in [old, new, &mut *stored] {
        statements(document).iter_mut().for_each(&mut respell);
    }
    statements(live).iter_mut().for_each(with_lists);
    principals::restore_deleted(statements(live), items(member(stored.as_ref(), STATEMENT)), free_form(place));
    for document in [live, patched, drifted] {
        statements(document).iter_mut().for_each(&mut respell);
    }
    Some(opened)
}

fn statements(document: &mut Option<Value>) -> &mut [Value] {
    let members = document.as_mut().and_then(Value::as_object_mut);
    members.and_then(|members| members.get_mut(STATEMENT)).map(as_list).unwrap_or_default()
}

/// IAM returns a list of one as its only item.
fn with_lists(statement: &mut Value) {
    for (name, member) in unsecret_mut(statement).as_object_mut().into_iter().flatten() {
        match name.as_str() {
            "Action" | "NotAction" | "Resource" | "NotResource" => _ = as_list(member),
            "Principal" | "NotPrincipal" => members(member).for_each(|principals| _ = as_list(principals)),
            "Condition" => members(member).flat_map(members).for_each(|values| _ = as_list(values)),
            _ => {}
        }
    }
}

fn members(value: &mut Value) -> impl Iterator<Item = &mut Value> {
    unsecret_mut(value).as_object_mut().into_iter().flat_map(|members| members.values_mut())
}

fn as_list(value: &mut Value) -> &mut [Value] {
    if value.unsecret().as_array().is_none() {
        *value = vec![std::mem::take(value)].into();
    }
    match unsecret_mut(value) {
        Value::Array(items) => items,
        _ => &mut [],
    }
}
