//! Implements `CustomResourceEmulator`, which drives a Lambda-backed CloudFormation custom resource.
//!
//! Anything that the function may have created stays in the state until the function has been sent a Delete event for it.

use std::time::Duration;

use tokio_util::sync::CancellationToken;
use value::Map;

use super::inputs::{changes, field, recorded};
use crate::aws::cloud_control::AwsCloud;
use crate::aws::services::Services;
use crate::diagnostics::redact::Secrets;
use crate::model::requests::{
    CheckRequest, CheckResult, Code, CreateRequest, CreateResult, DeleteRequest, DiffRequest, DiffResult, Failure,
    ReadFound, ReadRequest, ReadResult, UpdateRequest,
};

use invocation::{Call, InvocationError};
use messages::{Event, Inputs, Response};

mod invocation;
mod messages;
mod state;

pub(crate) const TOKEN: &str = "aws-native:cloudformation:CustomResourceEmulator";
const INPUTS: [&str; 6] =
    ["bucketKeyPrefix", "bucketName", "customResourceProperties", "resourceType", "serviceToken", "stackId"];
/// The default wait for a function that has already failed to respond to Create.
const ROLLBACK_TIMEOUT: Duration = Duration::from_secs(15 * 60);

pub(crate) fn check(request: CheckRequest) -> CheckResult {
    let mut inputs = request.news;
    if field(&inputs, "stackId").is_none() {
        inputs.insert("stackId".to_owned(), request.urn.stack().into());
    }
    CheckResult { failures: Inputs::parse(&inputs).err().into_iter().collect(), inputs, warnings: Vec::new() }
}

pub(crate) fn diff(request: &DiffRequest) -> Result<DiffResult, Failure> {
    let olds = recorded(&request.olds, request.old_inputs.as_ref())?;
    let is_unconfirmed = request.olds.contains_key(state::UNCONFIRMED);
    Ok(DiffResult {
        detailed: changes(&INPUTS, olds, &request.news),
        record_only: !state::replaced(&request.olds).is_empty(),
        // As after a rollback in CloudFormation, the function gets a Delete event and then a new Create event.
        replaces: is_unconfirmed.then(|| state::PHYSICAL_ID.to_owned()).into_iter().collect(),
        // A function may give the replacement the same physical id.
        delete_before_replace: true,
        ..DiffResult::default()
    })
}

/// Returns the state unchanged, because the protocol has no read event.
pub(crate) fn read(request: ReadRequest) -> Result<ReadResult, Failure> {
    let Some(properties) = request.properties.filter(|state| !state.is_empty()) else {
        let message = "a custom resource cannot be imported, because its protocol has no read event; create it instead";
        return Err(Failure::Refused { code: Code::Unimplemented, message: message.to_owned() });
    };
    let inputs = match request.inputs.filter(|inputs| !inputs.is_empty()) {
        Some(inputs) => inputs,
        None => recorded(&properties, None)?.clone(),
    };
    Ok(Some(ReadFound { id: request.id, properties, inputs }))
}

/// The operations of a custom resource that call AWS.
#[derive(Clone, Copy)]
pub(crate) struct CustomResource<'a> {
    pub services: &'a Services,
    /// Shows warnings in the engine.
    pub cloud: &'a AwsCloud,
    pub cancellation: &'a CancellationToken,
}

impl CustomResource<'_> {
    pub(crate) async fn create(self, request: CreateRequest) -> Result<CreateResult, Failure> {
        const CONTEXT: &str = "failed to create custom resource";
        let inputs = request.properties;
        if request.preview {
            return Ok(CreateResult { id: String::new(), properties: state::preview(&inputs) });
        }
        let call = Call::new(self, &request.urn, request.timeout, Secrets::of([&inputs]));
        let request_id = new_request_id();
        let response = match call.invoke(Event::Create, Inputs::parse(&inputs)?, &request_id).await {
            Ok(response) => response,
            Err(InvocationError::NoResponse(problem)) => {
                let mut properties = state::from_response(&inputs, &request_id, &Response::default(), &call.secrets);
                properties.insert(state::UNCONFIRMED.to_owned(), true.into());
                return Err(Failure::InitFailed {
                    id: request_id,
                    properties,
                    inputs,
                    message: format!("{CONTEXT}: {problem}"),
                });
            }
            Err(error) => return Err(error.into_failure(CONTEXT)),
        };
        let id = response.physical_id.clone().unwrap_or(request_id);
        let properties = state::from_response(&inputs, &id, &response, &call.secrets);
        // Unrelated custom resources often share a constant physical id, so its scope is the URN.
        self.cloud.replacements.created(request.urn.as_str(), request.urn.as_str(), &id);
        let has_physical_id = response.physical_id.is_some();
        match require_success(Ok(response), CONTEXT) {
            Ok(_) => Ok(CreateResult { id, properties }),
            Err(failure) if has_physical_id => {
                Err(Failure::InitFailed { id, properties, inputs, message: failure.to_string() })
            }
            Err(failure) => Err(failure),
        }
    }

    pub(crate) async fn update(self, request: UpdateRequest) -> Result<Map, Failure> {
        if request.preview {
            return Ok(state::preview(&request.news));
        }
        let old_inputs = recorded(&request.olds, request.old_inputs.as_ref())?;
        let (old, new) = (Inputs::parse(old_inputs)?, Inputs::parse(&request.news)?);
        let call = Call::new(self, &request.urn, request.timeout, Secrets::of([&request.news, old_inputs]));
        let mut replaced = state::replaced(&request.olds);
        let only_cleanup_remains = !replaced.is_empty() && changes(&INPUTS, old_inputs, &request.news).is_empty();
        let mut state = if only_cleanup_remains {
            request.olds.clone()
        } else {
            let old_id = state::physical_id(&request.olds, &request.id);
            let result = call.invoke(Event::Update { physical_id: old_id, old }, new, &new_request_id()).await;
            let response = require_success(result, "failed to update custom resource")?;
            let new_id = response.physical_id.as_deref().unwrap_or(old_id);
            // In this order, the live resource is never scheduled for deletion, even if an earlier id comes back.
            replaced.insert(old_id.to_owned(), old_inputs.clone().into());
            replaced.remove(new_id);
            state::from_response(&request.news, new_id, &response, &call.secrets)
        };
        let cleanup = delete_replaced(&call, &mut replaced, new).await;
        state::set_replaced(&mut state, replaced);
        match cleanup {
            Ok(()) => Ok(state),
            Err(failure) => Err(Failure::InitFailed {
                id: request.id,
                properties: state,
                inputs: request.news,
                message: format!("{failure}\n  note: the update succeeded, and the next run retries the clean-up"),
            }),
        }
    }

    pub(crate) async fn delete(self, request: DeleteRequest, state: &Map, old_inputs: &Map) -> Result<(), Failure> {
        let old_inputs = recorded(state, Some(old_inputs))?;
        let (inputs, secrets) = (Inputs::parse(old_inputs)?, Secrets::of([old_inputs]));
        let physical_id = state::physical_id(state, &request.id);
        if state.contains_key(state::UNCONFIRMED) {
            let call = Call::new(self, &request.urn, request.timeout.or(Some(ROLLBACK_TIMEOUT)), secrets);
            return roll_back_create(&call, inputs, physical_id).await;
        }
        let call = Call::new(self, &request.urn, request.timeout, secrets);
        delete_replaced(&call, &mut state::replaced(state), inputs).await?;
        if self.cloud.replacements.retains(request.urn.as_str(), physical_id) {
            call.warn(format!(
                "{physical_id} was not deleted: the resource that this run created has the same identifier"
            ))
            .await;
            return Ok(());
        }
        send_delete(&call, inputs, physical_id).await?;
        self.cloud.replacements.deleted(request.urn.as_str(), physical_id);
        Ok(())
    }
}

async fn send_delete(call: &Call<'_>, inputs: Inputs<'_>, physical_id: &str) -> Result<(), Failure> {
    let result = call.invoke(Event::Delete { physical_id }, inputs, &new_request_id()).await;
    require_success(result, "failed to delete custom resource").map(drop)
}

/// Deletes whatever a Create event without a valid response may have created.
async fn roll_back_create(call: &Call<'_>, inputs: Inputs<'_>, request_id: &str) -> Result<(), Failure> {
    let object = inputs.route.response_object(request_id);
    let physical_id = call.late_response(&object).await?.and_then(|response| response.physical_id);
    match send_delete(call, inputs, physical_id.as_deref().unwrap_or(request_id)).await {
        // Nothing is known to exist, so a broken function must not block the stack.
        Err(failure) if physical_id.is_none() && !call.clients.cancellation.is_cancelled() => {
            call.warn(format!(
                "{failure}\n  note: manually delete anything that the function created for request {request_id}"
            ))
            .await;
        }
        result => result?,
    }
    call.discard(&object).await;
    Ok(())
}

/// Deletes replaced physical resources and removes each from `replaced`, up to the first failure.
async fn delete_replaced(call: &Call<'_>, replaced: &mut Map, current: Inputs<'_>) -> Result<(), Failure> {
    while let Some((physical_id, old_inputs)) = replaced.first_key_value() {
        let mut inputs = old_inputs.unsecret().as_object().map_or(Ok(current), Inputs::parse)?;
        let event = Event::Delete { physical_id };
        let mut result = call.invoke(event, inputs, &new_request_id()).await;
        // The same run may already have deleted the old function or bucket.
        if matches!(result, Err(InvocationError::NotSent(_))) && inputs.route != current.route {
            inputs.route = current.route;
            result = call.invoke(event, inputs, &new_request_id()).await;
        }
        require_success(result, &format!("failed to clean up old custom resource {physical_id:?}"))?;
        replaced.pop_first();
    }
    Ok(())
}

fn require_success(result: Result<Response, InvocationError>, context: &str) -> Result<Response, Failure> {
    let response = result.map_err(|error| error.into_failure(context))?;
    match &response.failure {
        Some(reason) => Err(Failure::Refused { code: Code::Unknown, message: format!("{context}: {reason}") }),
        None => Ok(response),
    }
}

fn new_request_id() -> String {
    uuid::Uuid::new_v4().to_string()
}
