//! Reads and compares the inputs of the hand-written resources.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle::diagnostics::Pulumi;
use lifecycle::state::StateEntry;
use lifecycle::{ChangeKind, CheckFailure, Code, Failure};
use value::{Map, PropertyPath, Value};

/// Returns an input that is not null. Names match regardless of case, as in the Go provider.
pub(super) fn field<'a>(inputs: &'a Map, name: &str) -> Option<&'a Value> {
    let other_case = || inputs.iter().find(|(key, _)| key.eq_ignore_ascii_case(name)).map(|(_, value)| value);
    inputs.get(name).or_else(other_case).filter(|value| !value.unsecret().is_null())
}

/// Reads an input with `read`. It is `None` if it is absent or unknown.
pub(super) fn typed<'a, T>(
    inputs: &'a Map,
    name: &str,
    expected: &str,
    read: impl FnOnce(&'a Value) -> Option<T>,
) -> Result<Option<T>, CheckFailure> {
    let value = field(inputs, name).map(Value::unsecret).filter(|value| !value.is_unknown());
    value.map(|value| read(value).ok_or_else(|| invalid(name, format!("{name} must be {expected}")))).transpose()
}

/// Reads a string. It is empty if it is absent or unknown.
pub(super) fn string<'a>(inputs: &'a Map, name: &str) -> Result<&'a str, CheckFailure> {
    typed(inputs, name, "a string", Value::as_str).map(Option::unwrap_or_default)
}

/// Reads a string that must not be absent or empty. It is empty if it is unknown.
pub(super) fn required_string<'a>(inputs: &'a Map, name: &str) -> Result<&'a str, CheckFailure> {
    match string(inputs, name)? {
        "" if !is_unknown(inputs, name) => Err(invalid(name, format!("missing required property {name}"))),
        value => Ok(value),
    }
}

pub(super) fn is_unknown(inputs: &Map, name: &str) -> bool {
    field(inputs, name).is_some_and(|value| value.unsecret().is_unknown())
}

pub(super) fn invalid(property: &str, reason: impl Into<String>) -> CheckFailure {
    CheckFailure::invalid(property, reason)
}

/// Returns the inputs of the last operation: the state's checkpoint, or else the engine's copy.
pub(super) fn recorded<'a>(state: &'a StateEntry, engine_inputs: Option<&'a Map>) -> Result<&'a Map, Failure> {
    state.inputs.as_ref().or(engine_inputs.filter(|inputs| !inputs.is_empty())).ok_or_else(|| Failure::Refused {
        code: Code::FailedPrecondition,
        message: format!(
            "the state has no inputs for this resource; restore them from a backup, or run `{}`",
            Pulumi::UNKNOWN_STACK.state_delete(None)
        ),
    })
}

/// Returns the paths at or below the named inputs whose values differ, secrecy aside.
pub(super) fn changes(names: &[&str], olds: &Map, news: &Map) -> BTreeMap<String, ChangeKind> {
    let mut changes = BTreeMap::new();
    for name in names {
        compare(&PropertyPath::new().join(*name), field(olds, name), field(news, name), &mut changes);
    }
    changes
}

fn compare(path: &PropertyPath, old: Option<&Value>, new: Option<&Value>, changes: &mut BTreeMap<String, ChangeKind>) {
    let kind = match (lifecycle::model::present(old), lifecycle::model::present(new)) {
        (None, None) => return,
        (None, Some(_)) => ChangeKind::Add,
        (Some(_), None) => ChangeKind::Delete,
        // A secret object does not match this arm, so its keys stay out of the plan.
        (Some(Value::Object(old)), Some(Value::Object(new))) => {
            for key in old.keys().chain(new.keys()).collect::<BTreeSet<_>>() {
                compare(&path.join(key.as_str()), old.get(key), new.get(key), changes);
            }
            return;
        }
        (Some(old), Some(new)) if value::equality::equal_ignoring_secrets(old, new) => return,
        (Some(_), Some(_)) => ChangeKind::Update,
    };
    changes.insert(path.to_string(), kind);
}
