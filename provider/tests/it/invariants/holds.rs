//! The invariants of the lifecycle. Each function checks one for a type and its inputs.

use metadata::view::{Operation, Resource};
use provider::model::convert::{from_cfn, to_cfn};
use provider::model::place::Object;
use serde_json::Value as Json;
use value::Map;

use super::driver::{Driver, hidden, same};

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
    let state = driver.created(inputs);
    same("after create", driver.changes(&state, inputs), Vec::new())?;
    let (first, read) = driver.refreshed(&state);
    same("inputs read", &read, inputs)?;
    same("after refresh", driver.changes(&first, inputs), Vec::new())?;
    same("refreshed again", &driver.refreshed(&first).0, &first)
}

pub fn refresh_is_idempotent_after_drift(driver: &Driver, inputs: &Map, drifted: &Map) -> Result<(), String> {
    let state = driver.created(inputs);
    driver.cloud.set(model_of(driver.resource, drifted)?);
    let (first, _) = driver.refreshed(&state);
    let mut last = first.clone();
    for number in 2..=10 {
        last = driver.refreshed(&last).0;
        same(&format!("refresh {number}"), &last, &first)?;
    }
    Ok(())
}

pub fn conversion_round_trips(resource: Resource, inputs: Map) -> Result<(), String> {
    let back = from_cfn(&model_of(resource, &inputs)?, resource.properties()).map_err(|error| error.to_string())?;
    same("there and back", back, inputs)
}

/// With `news`, it also holds after an update to them.
pub fn secrets_never_appear_in_plaintext(driver: &Driver, inputs: &Map, news: Option<Map>) -> Result<(), String> {
    let refreshed = |state: &Map, inputs: &Map| {
        hidden(state, inputs)?;
        let (state, read) = driver.refreshed(state);
        hidden(&state, inputs)?;
        hidden(&read, inputs).map(|()| state)
    };
    let state = refreshed(&driver.created(inputs), inputs)?;
    if let Some(news) = news {
        let news = driver.without_replacement(&state, inputs, news);
        refreshed(&driver.updated(&state, &news), &news)?;
    }
    Ok(())
}

/// Returns the state and the inputs of the update, which omits the changes that would force a replacement.
pub fn patch_produces_the_desired_model(driver: &Driver, old: &Map, new: Map) -> Result<(Map, Map), String> {
    let state = driver.created(old);
    let new = driver.without_replacement(&state, old, new);
    let state = driver.updated(&state, &new);
    same("after the update", driver.changes(&state, &new), Vec::new())?;
    let mut wanted = model_of(driver.resource, &new)?;
    // AWS reads every document as JSON, so the read's format is not the program's to remove.
    if driver.resource.cfn_type() == "AWS::SSM::Document"
        && wanted.get("DocumentFormat").is_none()
        && let Some(format) = driver.cloud.model().get("DocumentFormat")
    {
        wanted["DocumentFormat"] = format.clone();
    }
    same("the model", driver.normalized(&driver.cloud.model()), driver.normalized(&wanted))?;
    Ok((state, new))
}

/// After an edit, the model is that of a fresh create, unless the run replaces, stops or warns.
pub fn edit_reaches_the_cloud(resource: Resource, old: &Map, new: &Map) -> Result<(), String> {
    let (edited, fresh) = (Driver::of(resource), Driver::of(resource));
    let state = edited.created(old);
    fresh.created(new);
    edited.cloud.with(|script| script.warnings.clear());

    let diff = edited.diff(&state, new);
    if !diff.replaces.is_empty() || (diff.detailed.is_empty() && !diff.warnings.is_empty()) {
        return Ok(());
    }
    if diff.detailed.is_empty() {
        return Err("no change is planned".to_owned());
    }
    if edited.try_update(&state, new, &[]).is_err() || edited.cloud.with(|script| !script.warnings.is_empty()) {
        return Ok(());
    }

    same("the model", edited.normalized(&edited.cloud.model()), fresh.normalized(&fresh.cloud.model()))
}

/// An entry that someone adds to the list at `pointer` survives an edit, because it is kept or nothing is sent.
pub fn added_entry_survives(driver: &Driver, old: &Map, new: &Map, pointer: &str, entry: &Json) -> Result<(), String> {
    let state = driver.created(old);
    let mut model = driver.cloud.model();
    let list = model.pointer_mut(pointer).and_then(Json::as_array_mut).unwrap();
    list.insert(list.len() / 2, entry.clone());
    driver.cloud.set(model);

    if driver.try_update(&state, new, &[]).is_err() {
        return same("the patches of a stopped update", driver.cloud.patches(), Vec::new());
    }

    let model = driver.cloud.model();
    let survives = model.pointer(pointer).and_then(Json::as_array).is_some_and(|list| list.contains(entry));
    if survives { Ok(()) } else { Err(format!("{model} lacks {entry}")) }
}

/// `reversed` has the same inputs, with their unordered lists in another order. Returns the state after the refresh.
pub fn order_of_sets_never_matters(driver: &Driver, inputs: &Map, reversed: &Map) -> Result<Map, String> {
    let state = driver.created(inputs);
    same("another order", driver.changes(&state, reversed), Vec::new())?;
    driver.cloud.set(model_of(driver.resource, reversed)?);
    let (state, read) = driver.refreshed(&state);
    same("inputs read", &read, inputs)?;
    if has_update(driver) {
        driver.updated(&state, reversed);
        same("patches", driver.cloud.patches(), Vec::new())?;
    }
    Ok(state)
}
