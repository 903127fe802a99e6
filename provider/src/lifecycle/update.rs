//! Update, and its preview.

use std::collections::BTreeSet;
use std::sync::{Mutex, PoisonError};

use metadata::view::{Operation, Resource};
use tokio::time::Instant;
use value::Map;

use super::converge::{Calls, UpdateOutcome, converge};
use super::sides::Sides;
use super::unreadable::ReadFallback;
use super::{Code, Failure, UpdateRequest, UpdateResult, operation, unconvertible};
use crate::aws::cloud_control::{CloudControl, CloudError, Model, UpdateFailure};
use crate::change::patch::verify::PatchError;
use crate::change::patch::{self, Resend, Update};
use crate::change::plan::ignore;
use crate::change::predict;
use crate::compare::transforms::report;
use crate::diagnostics::redact::Secrets;
use crate::lifecycle::advice;
use crate::model::convert;
use crate::model::place::Object;
use crate::model::resource_type::ResourceType;
use crate::state::checkpoint;
use crate::state::interrupted_update::InterruptedUpdate;
use crate::state::last_write::LastWrite;
use crate::state::{self, refresh, secrets};
use crate::state_keys;

/// Updates the resource, or previews its outputs.
///
/// The patch is computed from a fresh read. If it is empty, only the state changes.
///
/// # Errors
///
/// [`Failure::Refused`] if the resource is unchanged. [`Failure::InitFailed`], with fresh outputs and the old inputs,
/// if it changed or the outcome is unknown; the engine then refreshes it before the next diff.
pub async fn update<C: CloudControl>(
    resource_type: impl Into<ResourceType>,
    request: UpdateRequest,
    cloud: &C,
) -> Result<UpdateResult, Failure> {
    let resource_type = resource_type.into();
    let resource = resource_type.resource;
    let object = Object::of(resource_type);
    let state = (&request.olds, request.old_inputs.as_ref());
    let sides = Sides::new(resource_type, &request.urn, state, &request.news, &request.ignore_changes);
    let (olds, news, recorded) = (&*sides.olds, &*sides.news, sides.recorded());
    if request.preview {
        return Ok(preview(resource_type, &sides));
    }
    advice::check_recorded_id(resource, &request.id)?;
    let secrets = Secrets::of([news, &request.olds].into_iter().chain(&request.old_inputs));
    let cloud = &ReadFallback::new(cloud, resource_type, recorded.inputs);
    let started = Instant::now();
    let call = operation(resource, Operation::Read, &request.urn, request.timeout, None);
    let model = match cloud.read(&call, &request.id).await {
        Ok(Some(model)) => model,
        Ok(None) => return Err(not_found(resource, &request.id)),
        Err(error) => return Err(read_failure(resource, &request.id, &error)),
    };
    let live = |model: &Model| {
        convert::from_cfn(model, resource.properties()).map_err(|error| unconvertible(resource, &error))
    };
    let before = live(&model)?;
    let unreadable = Mutex::new(BTreeSet::new());
    let (plan, last_write) = (sides.plan(), sides.last_write());
    let none = Map::new();
    let old = recorded.inputs.unwrap_or(&none);
    // After a failed create the engine requests an update even if nothing differs, in order to finish the create.
    let applied = (plan.is_empty() || sides.has_unsent_values()).then(|| {
        let applied = applied_inputs(resource_type, old, &last_write, &before);
        ignore::reset(&request.ignore_changes, old, &applied).unwrap_or(applied)
    });
    let applied = applied.as_ref().unwrap_or(old);
    let with_tags = last_write.with_unowned_tags(resource_type, (applied, news), &before);
    let resend = if sides.has_unsent_values() { Resend::Always } else { Resend::WithChanges };
    let patch = |model: &Model| {
        let update = Update { old: Some(applied), new: with_tags.as_ref().unwrap_or(news), model };
        let patch =
            patch::patch_with(resource_type, update, resend).map_err(|error| unconvertible(resource, &error))?;
        unreadable.lock().unwrap_or_else(PoisonError::into_inner).extend(patch.unreadable().iter().copied());
        if !patch.is_empty() && resource.handler(Operation::Update).is_none() {
            // Write-only values supplied after an import are only recorded.
            return match plan.detailed.is_empty() {
                true => Ok(Vec::new()),
                false => Err(advice::no_update(resource, &request.urn)),
            };
        }
        Ok(patch.into_operations())
    };
    let update = operation(resource, Operation::Update, &request.urn, request.timeout, Some(&secrets));
    let calls = Calls { read: call, update, identifier: &request.id, started };
    let sent = converge(cloud, &calls, model, patch).await?;
    let unreadable = unreadable.into_inner().unwrap_or_else(PoisonError::into_inner);
    for warning in report::unreadable(resource, unreadable) {
        cloud.warn_once(request.urn.as_str(), &warning).await;
    }
    match sent {
        UpdateOutcome::Nothing(model) | UpdateOutcome::Updated(model) => {
            let mut outputs = state::outputs_of(resource_type, live(&model)?, news.clone());
            secrets::mark_former((old, olds), news, &mut outputs);
            let mut after = live(&model)?;
            secrets::mark(&outputs, &mut after, object);
            last_write.updated(resource_type, (applied, news), (&before, &after)).store(resource_type, &mut outputs);
            Ok(outputs)
        }
        UpdateOutcome::Gone => Err(not_found(resource, &request.id)),
        UpdateOutcome::ReadFailed(error) => Err(read_failure(resource, &request.id, &error)),
        UpdateOutcome::PatchError(patch_error) => Err(patch_failure(resource, &patch_error)),
        UpdateOutcome::Failed(before, UpdateFailure { model: after, unsettled, error }) => {
            let text = match unsettled {
                true => advice::unsettled_update(resource, &plan, &request.urn, &error),
                false => advice::update(resource, &plan, &request.urn, &error),
            };
            let message = format!("updating resource: {text}");
            let old = old.clone();
            // The failed update may have applied values that are secret only in the new inputs.
            let partial_state = |model: &Model, inputs: Map| {
                let mut live = convert::from_cfn(model, resource.properties()).ok()?;
                secrets::mark(news, &mut live, object);
                let mut outputs = state::outputs_of(resource_type, live, inputs);
                secrets::mark_former((&old, olds), &old, &mut outputs);
                Some(outputs)
            };
            let changed = after.filter(|after| *after != before);
            let properties = match (changed, unsettled) {
                (changed, true) => {
                    let model = changed.as_ref().unwrap_or(&before);
                    let found = match request.reads_first {
                        true => {
                            let uncertain = InterruptedUpdate::of(&old, news, object);
                            partial_state(model, uncertain.inputs.clone()).map(|mut outputs| {
                                uncertain.complete(&mut outputs);
                                outputs
                            })
                        }
                        false => partial_state(model, old.clone()),
                    };
                    Some(found.unwrap_or_else(|| request.olds.clone()))
                }
                (Some(changed), false) => partial_state(&changed, old.clone()),
                (None, false) => None,
            };
            match properties {
                Some(mut properties) => {
                    checkpoint::copy_flags(&[state_keys::IMPORTED, state_keys::UNSENT], olds, &mut properties);
                    last_write.store(resource_type, &mut properties);
                    Err(Failure::InitFailed { id: request.id.clone(), properties, inputs: old, message })
                }
                None => Err(advice::to_failure(&error, message)),
            }
        }
    }
}

fn preview(resource_type: ResourceType, sides: &Sides<'_>) -> Map {
    // Taking over an imported resource changes nothing in AWS, so its dependents must not see unknown outputs.
    if sides.adoption.is_some() && sides.plan().detailed.is_empty() {
        let mut outputs = state::outputs_of(resource_type, Map::clone(&sides.olds), Map::clone(&sides.news));
        outputs.retain(|name, _| !name.starts_with("__"));
        return outputs;
    }
    predict::update(resource_type, &sides.olds, &sides.news)
}

/// Returns the inputs that the live model already satisfies.
fn applied_inputs(resource_type: ResourceType, inputs: &Map, last_write: &LastWrite, live: &Map) -> Map {
    refresh::refresh(resource_type, inputs, &last_write.translate(resource_type, live), inputs).inputs
}

fn not_found(resource: Resource, id: &str) -> Failure {
    let message = format!("updating resource: {} `{id}` no longer exists; run `pulumi refresh`", resource.cfn_type());
    Failure::Refused { code: Code::NotFound, message }
}

fn read_failure(resource: Resource, id: &str, error: &CloudError) -> Failure {
    let text = advice::read(resource, id, error);
    advice::to_failure(error, format!("updating resource: {text}"))
}

fn patch_failure(resource: Resource, patch_error: &PatchError) -> Failure {
    let message = format!(
        "updating resource: the patch does not apply to the resource, even after a second read ({patch_error}); this \
         is a bug in the aws-native provider, please report it with the type {}",
        resource.cfn_type()
    );
    Failure::Refused { code: Code::FailedPrecondition, message }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, clippy::panic, reason = "a failure here is the test's failure")]
    use serde_json::json;

    use super::*;

    #[test]
    fn inapplicable_patch_is_reported_as_a_bug() {
        let model = metadata::model::Resource { cfn_type: "AWS::Test::Thing".to_owned(), ..Default::default() };
        let resource = metadata::encode(&model).unwrap().leak().into();
        let patch_error = crate::change::patch::verify::applied(&json!({}), &[json!({ "op": "remove", "path": "/A" })]);
        match patch_error.map_err(|patch_error| patch_failure(resource, &patch_error)) {
            Err(Failure::Refused { code: Code::FailedPrecondition, message }) => assert_eq!(
                message,
                "updating resource: the patch does not apply to the resource, even after a second read (remove \
                 /A: invalid path); this is a bug in the aws-native provider, please report it \
                 with the type AWS::Test::Thing"
            ),
            other => panic!("{other:?}"),
        }
    }
}
