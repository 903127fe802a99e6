//! Create, and its preview.

use metadata::view::Operation;
use value::Map;

use super::unreadable::ReadFallback;
use super::{CreateRequest, CreateResult, Failure, operation, unconvertible};
use crate::aws::cloud_control::{CloudControl, CreateFailure, Model};
use crate::change::patch;
use crate::change::predict;
use crate::diagnostics::redact::Secrets;
use crate::lifecycle::advice;
use crate::model::convert;
use crate::model::place::Object;
use crate::model::resource_type::ResourceType;
use crate::state;
use crate::state::checkpoint;
use crate::state::interrupted_update::InterruptedUpdate;
use crate::state::last_write::LastWrite;
use crate::state_keys;

/// Creates the resource, or previews its outputs.
///
/// # Errors
///
/// [`Failure::InitFailed`] if the failed create owns a resource, otherwise [`Failure::Refused`].
pub async fn create<C: CloudControl>(
    resource_type: impl Into<ResourceType>,
    request: CreateRequest,
    cloud: &C,
) -> Result<CreateResult, Failure> {
    let resource_type = resource_type.into();
    let resource = resource_type.resource;
    let CreateRequest { urn, properties, timeout, reads_first, preview } = request;
    if preview {
        return Ok(CreateResult { id: String::new(), properties: predict::create(resource_type, &properties) });
    }
    let desired =
        convert::to_cfn(&properties, Object::of(resource_type)).map_err(|error| unconvertible(resource, &error))?;
    let secrets = Secrets::of([&properties]);
    let operation = operation(resource, Operation::Create, &urn, timeout, Some(&secrets));
    match ReadFallback::new(cloud, resource_type, Some(&properties)).create(&operation, &desired).await {
        Ok(created) => match state::outputs(resource_type, &created.model, &properties) {
            Ok(mut outputs) => {
                LastWrite::capture(resource_type, &properties, &outputs).store(resource_type, &mut outputs);
                Ok(CreateResult { id: created.identifier, properties: outputs })
            }
            // The resource exists and must be recorded even if its model is invalid.
            Err(error) => {
                let message = format!("creating resource: failed to convert value for {}: {error}", resource.token());
                Err(partial(resource_type, created.identifier, None, properties, reads_first, message))
            }
        },
        Err(CreateFailure::Nothing(error)) => {
            let text = advice::create(resource, &urn, &properties, &error);
            Err(advice::to_failure(&error, format!("creating resource: {text}")))
        }
        Err(CreateFailure::Partial { identifier, model, error }) => {
            let text = advice::partly_created(resource, &urn, &properties, &error);
            let note = |model| advice::beyond_update::unapplied_create_only(resource, &urn, &properties, model, &error);
            let message = format!("creating resource: {text}{}", model.as_ref().and_then(note).unwrap_or_default());
            Err(partial(resource_type, identifier, model, properties, reads_first, message))
        }
    }
}

/// Returns the failure for a resource that exists but did not finish creating.
///
/// A refresh cannot distinguish an unapplied value from one that AWS never returns. If the engine refreshes before
/// updating, the inputs are therefore added to the outputs: the refresh drops those that AWS lacks, and the next update
/// sends them.
fn partial(
    resource_type: ResourceType,
    id: String,
    model: Option<Model>,
    inputs: Map,
    reads_first: bool,
    message: String,
) -> Failure {
    let mut outputs = model.and_then(|model| state::outputs(resource_type, &model, &inputs).ok());
    if let Some(outputs) = &mut outputs
        && reads_first
        && resource_type.resource.handler(Operation::Update).is_some()
    {
        InterruptedUpdate::of(&Map::new(), &inputs, Object::of(resource_type)).complete(outputs);
    }
    let mut properties = outputs.unwrap_or_else(|| {
        let mut properties = inputs.clone();
        checkpoint::put(&mut properties, inputs.clone());
        properties
    });
    LastWrite::default().store(resource_type, &mut properties);
    if patch::has_write_only_values(resource_type, &inputs) {
        properties.insert(state_keys::UNSENT.to_owned(), true.into());
    }
    Failure::InitFailed { id, properties, inputs, message }
}
