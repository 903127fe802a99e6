//! The old resources that a run has replaced without deleting them, each with the step that returns to it.
//!
//! A revert takes an old resource back only if the current record remembers it, and that list is encrypted. So the revert
//! is the step only where the records show that the list has it. The option `import` works in the other cases too.

use std::collections::HashMap;

use lifecycle::advice;
use lifecycle::change::deletes_first;
use lifecycle::diagnostics::import_option;
use lifecycle::inputs::has_generated_name;
use lifecycle::model::{existence, value_at};
use lifecycle::state::{MAX_PREDECESSORS, RETENTION};
use metadata::view::Resource;
use value::Value;

use super::records::{Record, Records};
use super::{Context, Finding, Kind};
use crate::resources::custom;

/// The records of one URN.
#[derive(Default)]
struct History<'a> {
    old: Vec<&'a Record>,
    current: Option<&'a Record>,
}

pub(super) fn find(records: &Records, context: Context<'_>) -> Vec<Finding> {
    let mut histories: HashMap<&str, History<'_>> = HashMap::new();
    for old in records.replaced() {
        histories.entry(old.urn.as_str()).or_default().old.push(old);
    }
    for current in records.current() {
        if let Some(history) = histories.get_mut(current.urn.as_str()) {
            history.current = Some(current);
        }
    }

    let olds = histories.values().flat_map(|history| history.old.iter().map(move |old| (history, *old)));
    olds.map(|(history, old)| Finding::about(Kind::OldResource, old, &history.step(old, context))).collect()
}

impl History<'_> {
    fn step(&self, old: &Record, context: Context<'_>) -> String {
        let resource = (context.resource_by_token)(old.token());
        if old.token() == custom::TOKEN {
            return "no step returns to it, because a custom resource cannot be imported".to_owned();
        }
        if self.current.is_some_and(|current| is_same_resource(old, current)) {
            return "the old record is of the current resource, so it needs no step".to_owned();
        }

        let is_secret = resource.is_some_and(|resource| old.has_secret_id(resource));
        let id = if is_secret { "the old resource" } else { &old.id };
        let region = old.stored.region.as_ref();
        let has_moved = self.current.is_some_and(|current| are_known_to_differ(region, current.stored.region.as_ref()));
        let revert = match region.and_then(Value::as_str) {
            Some(region) if has_moved => format!("set the provider's region to {region}, revert the program"),
            _ => "revert the program".to_owned(),
        };

        let current_id = self.current.map_or("", |current| &current.id);
        let action = if !has_moved && resource.is_some_and(|resource| self.remembers(old, resource, context)) {
            format!("run `{}`", context.pulumi.plain("up --refresh"))
        } else if is_secret {
            import_option(if old.id == current_id { "<ID AS JSON>" } else { "<ID>" })
        } else {
            advice::import_step(resource, &old.id, current_id)
        };
        format!("to return to {id}, {revert} and {action}")
    }

    /// Whether the current record lists `old`. That takes a recent replacement which the provider itself has planned.
    fn remembers(&self, old: &Record, resource: Resource, context: Context<'_>) -> bool {
        let Some(current) = self.current.filter(|current| current.stored.has_predecessors) else {
            return false;
        };
        if self.old.len() > MAX_PREDECESSORS {
            return false;
        }

        let others = || self.old.iter().copied().filter(|other| !std::ptr::eq(*other, old)).chain([current]);
        let replaced_at = others().filter_map(Record::created).filter(|time| Some(*time) >= old.created()).min();
        replaced_at.is_some_and(|time| context.now.saturating_sub(time) < RETENTION)
            && others().all(|other| differ_in_create_only_input(old, other, resource))
            && (existence::holds_data(resource.cfn_type(), old.stored.state.inputs_or_outputs())
                || deletes_first(resource, &old.urn, &old.inputs, &old.inputs))
    }
}

/// Resources in different regions or accounts can have one id. If a record does not show its region, the provider decides.
fn is_same_resource(old: &Record, current: &Record) -> bool {
    let is_in_same_region = match [old, current].map(|record| record.stored.region.as_ref()) {
        [Some(a), Some(b)] => !a.is_secret() && a == b,
        _ => old.provider == current.provider,
    };
    let accounts = old.stored.account.as_ref().zip(current.stored.account.as_ref());
    old.id == current.id && is_in_same_region && accounts.is_none_or(|(a, b)| a == b)
}

fn are_known_to_differ(a: Option<&Value>, b: Option<&Value>) -> bool {
    a.and_then(Value::as_str).zip(b.and_then(Value::as_str)).is_some_and(|(a, b)| a != b)
}

/// Two generated names do not count, because a forced replacement also generates a new one.
fn differ_in_create_only_input(a: &Record, b: &Record, resource: Resource) -> bool {
    let is_generated = |spec: &_| [a, b].iter().all(|it| has_generated_name(*spec, &it.urn, &it.inputs));
    let generated = resource.auto_name().filter(is_generated).map(|spec| spec.property);
    let mut paths = resource.create_only().iter().filter(|path| Some(*path) != generated);
    paths.any(|path| value_at(&a.inputs, path) != value_at(&b.inputs, path))
}
