//! The invariants of the lifecycle. Each function checks one for a type and its inputs.
//!
//! - Check is idempotent, and inputs survive the conversion to a model and back.
//! - An unchanged resource has no diff, also after a refresh. A refresh is idempotent, also after drift.
//! - A patch produces the desired model.
//! - The order of an unordered list never matters.
//! - No secret appears in plaintext.

use lifecycle::model::Object;
use lifecycle::model::convert::{from_cfn, to_cfn};
use metadata::view::{Operation, Resource};
use serde_json::Value as Json;
use value::Map;

use super::driver::{Driver, hidden, same};
use crate::support::record::Record;
use crate::support::stored::Failure;

/// How an edit ended. A provider that never updates would satisfy most invariants, so callers count these.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Exit {
    /// The update succeeded, and the model was checked.
    Completed,
    Replaced,
    /// The run warned, and the edit was not planned or the model differs.
    Warned,
    /// The update failed before it sent anything.
    Stopped,
}

fn stopped(driver: &Driver, failure: &Failure) -> Result<Exit, String> {
    match failure {
        Failure::Refused { .. } if driver.cloud.patches().is_empty() => Ok(Exit::Stopped),
        _ => Err(format!("the update failed after it had begun: {failure}")),
    }
}

pub fn model_of(resource: Resource, inputs: &Map) -> Result<Json, String> {
    to_cfn(inputs, Object::of(resource)).map_err(|error| error.to_string())
}

fn has_update(driver: &Driver) -> bool {
    driver.resource.handler(Operation::Update).is_some()
}

pub fn check_is_idempotent(driver: &Driver, inputs: Map) -> Result<(), String> {
    let once = driver.checked(inputs)?;
    same("checked again", driver.checked(once.clone())?, once)
}

pub fn unchanged_resource_has_no_diff(driver: &Driver, inputs: &Map) -> Result<(), String> {
    let record = driver.created(inputs);
    same("after create", driver.changes(&record, inputs), Vec::new())?;
    let (first, read) = driver.refreshed(&record);
    same("inputs read", &read, inputs)?;
    same("after refresh", driver.changes(&first, inputs), Vec::new())?;
    same("refreshed again", &driver.refreshed(&first).0.state, &first.state)
}

pub fn refresh_is_idempotent_after_drift(driver: &Driver, inputs: &Map, drifted: &Map) -> Result<(), String> {
    let record = driver.created(inputs);
    driver.cloud.set(model_of(driver.resource, drifted)?);
    let (first, _) = driver.refreshed(&record);
    let mut last = first.clone();
    for number in 2..=10 {
        last = driver.refreshed(&last).0;
        same(&format!("refresh {number}"), &last.state, &first.state)?;
    }
    Ok(())
}

pub fn conversion_round_trips(resource: Resource, inputs: Map) -> Result<(), String> {
    let back = from_cfn(&model_of(resource, &inputs)?, resource.properties()).map_err(|error| error.to_string())?;
    same("there and back", back, inputs)
}

/// With `news`, it also holds after an update to them.
pub fn secrets_never_appear_in_plaintext(driver: &Driver, inputs: &Map, news: Option<Map>) -> Result<(), String> {
    let refreshed = |record: &Record, inputs: &Map| {
        hidden(&record.state, inputs)?;
        let (record, read) = driver.refreshed(record);
        hidden(&record.state, inputs)?;
        hidden(&read, inputs).map(|()| record)
    };
    let record = refreshed(&driver.created(inputs), inputs)?;
    if let Some(news) = news {
        let news = driver.without_replacement(&record, inputs, news);
        refreshed(&driver.updated(&record, &news), &news)?;
    }
    Ok(())
}

/// Returns the record and the inputs of the update, which omits the changes that would force a replacement.
pub fn patch_produces_the_desired_model(driver: &Driver, old: &Map, new: Map) -> Result<(Record, Map), String> {
    let record = driver.created(old);
    let new = driver.without_replacement(&record, old, new);
    let record = driver.updated(&record, &new);
    same("after the update", driver.changes(&record, &new), Vec::new())?;
    let mut wanted = model_of(driver.resource, &new)?;
    // AWS reads every document as JSON, so the read's format is not the program's to remove.
    if driver.resource.cfn_type() == "AWS::SSM::Document"
        && wanted.get("DocumentFormat").is_none()
        && let Some(format) = driver.cloud.model().get("DocumentFormat")
    {
        wanted["DocumentFormat"] = format.clone();
    }
    same("the model", driver.normalized(&driver.cloud.model()), driver.normalized(&wanted))?;
    Ok((record, new))
}

/// After an edit, the model is that of a fresh create, unless the run replaces, stops or warns.
pub fn edit_reaches_the_cloud(resource: Resource, old: &Map, new: &Map) -> Result<Exit, String> {
    let (edited, fresh) = (Driver::of(resource), Driver::of(resource));
    let record = edited.created(old);
    fresh.created(new);
    edited.cloud.with(|script| script.warnings.clear());

    let diff = record.diff(new);
    if !diff.replaces.is_empty() {
        return Ok(Exit::Replaced);
    }
    if diff.detailed.is_empty() {
        return if diff.warnings.is_empty() { Err("no change is planned".to_owned()) } else { Ok(Exit::Warned) };
    }
    if let Err(failure) = edited.try_update(&record, new, &[]) {
        return stopped(&edited, &failure);
    }

    match same("the model", edited.normalized(&edited.cloud.model()), fresh.normalized(&fresh.cloud.model())) {
        Err(_) if edited.cloud.with(|script| !script.warnings.is_empty()) => Ok(Exit::Warned),
        compared => compared.map(|()| Exit::Completed),
    }
}

/// A revert updates the old resource without the engine's inputs. That changes neither the plan nor the patch.
pub fn update_needs_no_engine_inputs(resource: Resource, old: &Map, new: Map) -> Result<(), String> {
    let (usual, reverted) = (Driver::of(resource), Driver::of(resource));
    let (record, mut bare) = (usual.created(old), reverted.created(old));
    bare.engine_inputs = None;
    let new = usual.without_replacement(&record, old, new);
    same("the plan", bare.plan(&new), record.plan(&new))?;

    usual.updated(&record, &new);
    reverted.updated(&bare, &new);
    same("patches", reverted.cloud.patches(), usual.cloud.patches())
}

/// An edit that an earlier provider suppressed is only in the engine's inputs. The unchanged program replaces nothing.
/// The edit takes the top-level create-only values of `other`. Returns whether it replaces the resource if it is new.
pub fn suppressed_edit_replaces_nothing(driver: &Driver, old: &Map, other: &Map) -> Result<bool, String> {
    let is_create_only = |(name, _): &(String, _)| driver.resource.create_only().contains(name.as_str());
    let kept = old.clone().into_iter().filter(|input| !is_create_only(input));
    let new = &kept.chain(other.clone().into_iter().filter(is_create_only)).collect::<Map>();

    let mut record = driver.created(old);
    let replaces = !record.diff(new).replaces.is_empty();
    record.skip_update(new);
    same(&format!("replaced by {new:?} after {old:?}"), record.diff(new).replaces, Vec::new())?;
    Ok(replaces)
}

/// An entry that someone adds to the list at `pointer` stops an edit before it sends anything. Once the entry is deleted
/// in AWS, the same edit completes.
pub fn added_entry_survives(driver: &Driver, old: &Map, new: &Map, pointer: &str, entry: &Json) -> Result<(), String> {
    let record = driver.created(old);
    let original = driver.cloud.model();
    let mut model = original.clone();
    let list = model.pointer_mut(pointer).and_then(Json::as_array_mut).unwrap();
    list.insert(list.len() / 2, entry.clone());
    driver.cloud.set(model);

    match driver.try_update(&record, new, &[]).err() {
        Some(failure) if failure.to_string().contains("explain E228") => stopped(driver, &failure)?,
        other => return Err(format!("expected a stop for the added entry, found {other:?}")),
    };

    driver.cloud.set(original);
    driver.try_update(&record, new, &[]).map_err(|failure| failure.to_string())?;
    same("the model", driver.normalized(&driver.cloud.model()), driver.normalized(&model_of(driver.resource, new)?))
}

/// `reversed` has the same inputs, with their unordered lists in another order. Returns the record after the refresh.
pub fn order_of_sets_never_matters(driver: &Driver, inputs: &Map, reversed: &Map) -> Result<Record, String> {
    let record = driver.created(inputs);
    same("another order", driver.changes(&record, reversed), Vec::new())?;
    let mut skipped = record.clone();
    skipped.skip_update(reversed);
    same("the next run", driver.changes(&skipped, reversed), Vec::new())?;
    same("the first order again", driver.changes(&skipped, inputs), Vec::new())?;

    driver.cloud.set(model_of(driver.resource, reversed)?);
    let (record, read) = driver.refreshed(&record);
    same("inputs read", &read, inputs)?;
    if has_update(driver) {
        driver.updated(&record, reversed);
        same("patches", driver.cloud.patches(), Vec::new())?;
    }
    Ok(record)
}
