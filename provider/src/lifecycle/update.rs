//! Update, and its preview.

use std::collections::BTreeSet;
use std::sync::{Mutex, PoisonError};

use metadata::view::{Operation, Resource};
use tokio::time::Instant;
use value::Map;

use super::converge::{Calls, Sent, converge};
use super::sides::Sides;
use super::unreadable::ReadFallback;
use super::{Code, Failure, UpdateAnswer, UpdateRequest, operation, unconvertible};
use crate::aws::cloud_control::{CloudControl, CloudError, Model, UpdateFailure};
use crate::change::patch::verify::Misfit;
use crate::change::patch::{self, Resend, Update};
use crate::change::plan::ignore;
use crate::change::predict;
use crate::compare::transforms::report;
use crate::diagnostics::redact::Secrets;
use crate::lifecycle::advice;
use crate::model::convert;
use crate::model::place::Object;
use crate::model::resource_type::Subject;
use crate::state::checkpoint;
use crate::state::interrupted_update::Unsure;
use crate::state::last_write::LastWrite;
use crate::state::{self, refresh, secrets};
use crate::state_keys;

/// Updates the resource, or says what its outputs would be.
///
/// The live model is read first and the patch is decided on it ([`super::converge`]). When nothing is left to send, nothing
/// is sent, and the new inputs are recorded with what was read.
///
/// # Errors
///
/// [`Failure::Refused`] when the resource is as it was; [`Failure::InitFailed`] with fresh outputs and the old inputs
/// when the update failed and left the resource changed, or when nobody knows what it did: the engine then reads the
/// resource before it compares anything, so that it does not matter what the program wants by then.
pub async fn update<C: CloudControl>(
    subject: impl Into<Subject>,
    request: UpdateRequest,
    cloud: &C,
) -> Result<UpdateAnswer, Failure> {
    let subject = subject.into();
    let resource = subject.resource;
    let object = Object::of(subject);
    let state = (&request.olds, request.old_inputs.as_ref());
    let sides = Sides::new(subject, &request.urn, state, &request.news, &request.ignore_changes);
    let (olds, news, recorded) = (&*sides.olds, &*sides.news, sides.recorded());
    if request.preview {
        return Ok(preview(subject, &sides));
    }
    advice::check_recorded_id(resource, &request.id)?;
    let secrets = Secrets::of([news, &request.olds].into_iter().chain(&request.old_inputs));
    let cloud = &ReadFallback::new(cloud, subject, recorded.inputs);
    let started = Instant::now();
    let call = operation(resource, Operation::Read, &request.urn, request.timeout, None);
    let model = match cloud.read(&call, &request.id).await {
        Ok(Some(model)) => model,
        Ok(None) => return Err(gone(resource, &request.id)),
        Err(error) => return Err(unread(resource, &request.id, &error)),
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
        let applied = applied_inputs(subject, old, &last_write, &before);
        ignore::reset(&request.ignore_changes, old, &applied).unwrap_or(applied)
    });
    let applied = applied.as_ref().unwrap_or(old);
    let with_tags = last_write.with_unowned_tags(subject, (applied, news), &before);
    let resend = if sides.has_unsent_values() { Resend::Always } else { Resend::WithChanges };
    let patch = |model: &Model| {
        let update = Update { old: Some(applied), new: with_tags.as_ref().unwrap_or(news), model };
        let patch = patch::patch_with(subject, update, resend).map_err(|error| unconvertible(resource, &error))?;
        unreadable.lock().unwrap_or_else(PoisonError::into_inner).extend(patch.unreadable().iter().copied());
        if !patch.is_empty() && resource.handler(Operation::Update).is_none() {
            // What an import could not read may be given; that is recorded, and there is nothing that could be sent.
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
        Sent::Nothing(model) | Sent::Updated(model) => {
            let mut outputs = state::outputs_of(subject, live(&model)?, news.clone());
            secrets::mark_former((old, olds), news, &mut outputs);
            let mut after = live(&model)?;
            secrets::mark(&outputs, &mut after, object);
            last_write.updated(subject, (applied, news), (&before, &after)).store(subject, &mut outputs);
            Ok(outputs)
        }
        Sent::Gone => Err(gone(resource, &request.id)),
        Sent::Unread(error) => Err(unread(resource, &request.id, &error)),
        Sent::Misfit(misfit) => Err(does_not_fit(resource, &misfit)),
        Sent::Failed(before, UpdateFailure { model: after, unsettled, error }) => {
            let text = match unsettled {
                true => advice::unsettled_update(resource, &plan, &request.urn, &error),
                false => advice::update(resource, &plan, &request.urn, &error),
            };
            let message = format!("updating resource: {text}");
            let old = old.clone();
            // It may have set what only the new inputs keep secret.
            let left = |model: &Model, inputs: Map| {
                let mut live = convert::from_cfn(model, resource.properties()).ok()?;
                secrets::mark(news, &mut live, object);
                let mut outputs = state::outputs_of(subject, live, inputs);
                secrets::mark_former((&old, olds), &old, &mut outputs);
                Some(outputs)
            };
            let changed = after.filter(|after| *after != before);
            let properties = match (changed, unsettled) {
                (changed, true) => {
                    let model = changed.as_ref().unwrap_or(&before);
                    let found = match request.reads_first {
                        true => {
                            let unsure = Unsure::of(&old, news, object);
                            left(model, unsure.inputs.clone()).map(|mut outputs| {
                                unsure.complete(&mut outputs);
                                outputs
                            })
                        }
                        false => left(model, old.clone()),
                    };
                    Some(found.unwrap_or_else(|| request.olds.clone()))
                }
                (Some(changed), false) => left(&changed, old.clone()),
                (None, false) => None,
            };
            match properties {
                Some(mut properties) => {
                    checkpoint::copy_flags(&[state_keys::IMPORTED, state_keys::UNSENT], olds, &mut properties);
                    last_write.store(subject, &mut properties);
                    Err(Failure::InitFailed { id: request.id.clone(), properties, inputs: old, message })
                }
                None => Err(advice::refused(&error, message)),
            }
        }
    }
}

fn preview(subject: Subject, sides: &Sides<'_>) -> Map {
    // Taking over an imported resource changes nothing in AWS, so its dependents must not see unknown outputs.
    if sides.adoption.is_some() && sides.plan().detailed.is_empty() {
        let mut outputs = state::outputs_of(subject, Map::clone(&sides.olds), Map::clone(&sides.news));
        outputs.retain(|name, _| !name.starts_with("__"));
        return outputs;
    }
    predict::update(subject, &sides.olds, &sides.news)
}

/// The part of the inputs that the service holds, in whatever form. The rest is still to be sent.
fn applied_inputs(subject: Subject, inputs: &Map, last_write: &LastWrite, live: &Map) -> Map {
    refresh::refresh(subject, inputs, &last_write.translate(subject, live), inputs).inputs
}

fn gone(resource: Resource, id: &str) -> Failure {
    let message =
        format!("updating resource: {} `{id}` does not exist any more; run `pulumi refresh`", resource.cfn_type());
    Failure::Refused { code: Code::NotFound, message }
}

fn unread(resource: Resource, id: &str, error: &CloudError) -> Failure {
    let text = advice::read(resource, id, error);
    advice::refused(error, format!("updating resource: {text}"))
}

/// A patch that the model has no place for. Nothing was sent, so nothing has happened.
fn does_not_fit(resource: Resource, misfit: &Misfit) -> Failure {
    let message = format!(
        "updating resource: the patch does not fit the resource, even after it was read again ({misfit}); this is a bug in \
         the aws-native provider, please report it with the type {}",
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
    fn a_patch_without_a_place_is_a_bug_of_ours() {
        let model = metadata::model::Resource { cfn_type: "AWS::Test::Thing".to_owned(), ..Default::default() };
        let resource = metadata::encode(&model).unwrap().leak().into();
        let misfit = crate::change::patch::verify::applied(&json!({}), &[json!({ "op": "remove", "path": "/A" })]);
        match misfit.map_err(|misfit| does_not_fit(resource, &misfit)) {
            Err(Failure::Refused { code: Code::FailedPrecondition, message }) => assert_eq!(
                message,
                "updating resource: the patch does not fit the resource, even after it was read again (remove /A: the model \
                 has nothing there); this is a bug in the aws-native provider, please report it with the type \
                 AWS::Test::Thing"
            ),
            other => panic!("{other:?}"),
        }
    }
}
