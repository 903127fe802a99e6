//! Probes of what an update handler rejects.

use anyhow::{Context, Result, bail, ensure};
use aws::cloud_control::api::Mutation;
use serde_json::{Value as Json, json};

use super::{Probe, Verdict, pointers};

const HIDDEN: &str = "but Cloud Control cannot show what AWS stored";

/// Claim: an update fails unless it removes values that AWS filled in.
pub fn must_be_removed(probe: &Probe<'_>) -> Result<Verdict> {
    let mut patch = edit(probe)?;
    patch.extend(condition(probe)?);
    let mut filled_in = matches(probe, &probe.live);
    if probe.row.section == "rejected-empty" {
        let empty = [json!(null), json!(""), json!([]), json!({})];
        filled_in.retain(|pointer| probe.live.pointer(pointer).is_some_and(|value| empty.contains(value)));
    }
    ensure!(!filled_in.is_empty(), "AWS did not return such a value for this model");
    let listed = filled_in.join(", ");
    let Some(reason) = update(probe, &patch)? else {
        return Ok(Verdict::Contradicted(format!("an update that kept {listed} succeeded")));
    };
    // In reverse, so that a removal shifts no later index.
    patch.extend(filled_in.iter().rev().map(|pointer| json!({"op": "remove", "path": pointer})));
    control(probe, &patch)?;
    Ok(Verdict::Confirmed(format!("an update succeeded without {listed}, and otherwise failed with {reason}")))
}

/// Claim: an update may omit a write-only value, and AWS keeps it. Only the first half is observable.
pub fn not_resent(probe: &Probe<'_>) -> Result<Verdict> {
    let (without, with) = resending(probe)?;
    let Some(reason) = update(probe, &without)? else { bail!("an update without the value succeeded, {HIDDEN}") };
    control(probe, &with)?;
    Ok(Verdict::Contradicted(format!("an update succeeded with the value, and otherwise failed with {reason}")))
}

/// Claim: an update may repeat a write-only value, and needs it.
pub fn resent(probe: &Probe<'_>) -> Result<Verdict> {
    let (without, with) = resending(probe)?;
    match (update(probe, &without)?, update(probe, &with)?) {
        (Some(reason), None) => Ok(Verdict::Confirmed(format!("an update without the value failed with {reason}"))),
        (None, Some(reason)) => Ok(Verdict::Contradicted(format!("an update with the value failed with {reason}"))),
        (None, None) => bail!("updates with and without the value succeeded, {HIDDEN}"),
        (Some(_), Some(reason)) => bail!("updates with and without the value failed with {reason}"),
    }
}

/// The harmless edit without and with the row's write-only values.
fn resending(probe: &Probe<'_>) -> Result<(Vec<Json>, Vec<Json>)> {
    let (desired, without) = (json!(probe.desired), edit(probe)?);
    let values: Vec<_> =
        matches(probe, &desired).iter().map(|pointer| add(pointer, desired.pointer(pointer))).collect();
    ensure!(!values.is_empty(), "the model does not set such a value");
    Ok((without.clone(), [without, values].concat()))
}

/// Claim: the handler rejects a change of these values. The case's `update` or `replace` provides the new ones.
pub fn unchangeable(probe: &Probe<'_>) -> Result<Verdict> {
    let case = &probe.subject.case;
    let changed = Json::Object(super::overlaid(&case.replace, &case.update));
    let change: Vec<_> =
        matches(probe, &changed).iter().map(|pointer| add(pointer, changed.pointer(pointer))).collect();
    ensure!(!change.is_empty(), "the model has no second value to change to");
    let Some(reason) = update(probe, &change)? else {
        return Ok(Verdict::Contradicted("the update succeeded".to_owned()));
    };
    control(probe, &edit(probe)?)?;
    Ok(Verdict::Confirmed(format!("the update failed with {reason}")))
}

/// The operation that makes the row's `when` hold, if it has one. A value is sent again, because it may be write-only.
fn condition(probe: &Probe<'_>) -> Result<Option<Json>> {
    let fields = &probe.row.fields;
    let Some(sibling) = fields["when"].as_str() else { return Ok(None) };
    let parent = probe.row.paths().first().and_then(|path| path.rsplit_once('/')).map(|(parent, _)| parent);
    let parents = parent.map_or_else(|| vec![String::new()], |parent| pointers(&probe.live, parent));
    let pointer = format!("{}/{sibling}", parents.first().context("the model lacks the enclosing object")?);
    let (desired, allowed) = (json!(probe.desired), fields["is"].as_array());
    let own = desired.pointer(&pointer).filter(|_| fields["on-change"] != true);
    let mut values =
        own.into_iter().chain(probe.subject.case.conditions.get(sibling)).chain(allowed.into_iter().flatten());
    let value = values.find(|value| allowed.is_none_or(|allowed| allowed.contains(value)));
    Ok(Some(add(&pointer, Some(value.with_context(|| format!("the model has no value for {sibling}"))?))))
}

/// The operations of the case's harmless edit.
fn edit(probe: &Probe<'_>) -> Result<Vec<Json>> {
    let update = &probe.subject.case.update;
    ensure!(!update.is_empty(), "the model has no update");
    Ok(update.iter().map(|(name, value)| add(&format!("/{name}"), Some(value))).collect())
}

fn add(pointer: &str, value: Option<&Json>) -> Json {
    json!({"op": "add", "path": pointer, "value": value})
}

/// The pointers of the row's paths in a model.
fn matches(probe: &Probe<'_>, model: &Json) -> Vec<String> {
    probe.row.paths().into_iter().flat_map(|path| pointers(model, path)).collect()
}

/// Returns the reason if AWS rejects the patch.
fn update(probe: &Probe<'_>, patch: &[Json]) -> Result<Option<String>> {
    let mutation = Mutation::Update { identifier: &probe.id, patch: &serde_json::to_string(patch)? };
    probe.subject.runner.aws.write(probe.subject.resource, mutation)?.rejection()
}

fn control(probe: &Probe<'_>, patch: &[Json]) -> Result<()> {
    match update(probe, patch)? {
        Some(reason) => bail!("the control update failed too, with {reason}"),
        None => Ok(()),
    }
}
