//! Read: refresh, import and get.

use metadata::view::Operation;
use value::Map;

use super::unreadable::ReadFallback;
use super::{Failure, ReadFound, ReadRequest, ReadResult, operation, unconvertible};
use crate::aws::cloud_control::CloudControl;
use crate::compare::transforms::report;
use crate::lifecycle::advice;
use crate::model::convert;
use crate::model::place::Object;
use crate::model::resource_type::ResourceType;
use crate::state::checkpoint;
use crate::state::last_write::LastWrite;
use crate::state::{self, import, refresh, secrets};
use crate::state_keys;

/// Reads the resource, returning `None` if it does not exist.
///
/// With a checkpoint or stored inputs this is a refresh, which updates only the inputs that the program set. Otherwise
/// it is an import.
///
/// # Errors
///
/// The ID is invalid, the read fails, or the model cannot be converted.
pub async fn read<C: CloudControl>(
    resource_type: impl Into<ResourceType>,
    request: ReadRequest,
    cloud: &C,
) -> Result<ReadResult, Failure> {
    let resource_type = resource_type.into();
    let resource = resource_type.resource;
    let ReadRequest { id, urn, properties, inputs, timeout } = request;
    let object = Object::of(resource_type);
    let state = properties.unwrap_or_default();
    let state = checkpoint::with_suppressed_edits(checkpoint::canonical(&state, object), inputs.as_ref(), object);
    let inputs = inputs.filter(|inputs| !inputs.is_empty());
    let inputs = inputs.map(|inputs| checkpoint::canonical_inputs(&inputs, object).into_owned());
    let owned = match (checkpoint::inputs(&state), inputs) {
        (Some(owned), Some(recorded)) => {
            // The engine may have marked a value secret that an older checkpoint has in plaintext.
            let mut owned = owned.clone();
            secrets::mark(&recorded, &mut owned, object);
            Some(owned)
        }
        (Some(owned), None) => Some(owned.clone()),
        (None, recorded) => recorded,
    };
    match owned {
        Some(_) => advice::check_recorded_id(resource, &id)?,
        None => advice::check_id(resource, &id)?,
    }
    let call = operation(resource, Operation::Read, &urn, timeout, None);
    let (id, model) = match ReadFallback::new(cloud, resource_type, owned.as_ref()).find(&call, &id).await {
        // An import may use JSON or a secondary identifier; dependents need the primary one.
        Ok(Some(found)) => (if owned.is_none() { found.identifier } else { id }, found.model),
        Ok(None) => return Ok(None),
        Err(error) => {
            let text = advice::read(resource, &id, &error);
            return Err(advice::to_failure(&error, format!("reading resource: {text}")));
        }
    };
    let mut live = convert::from_cfn(&model, resource.properties()).map_err(|error| unconvertible(resource, &error))?;
    secrets::mark(&state, &mut live, object);
    let last_write = LastWrite::load(resource_type, &state).without_resolved(resource_type, &live);
    let (new_inputs, imported) = match &owned {
        Some(owned) => {
            let refreshed = refresh::refresh(resource_type, owned, &last_write.translate(resource_type, &live), &state);
            for warning in report::unreadable(resource, refreshed.unreadable) {
                cloud.warn_once(urn.as_str(), &warning).await;
            }
            if refreshed.rules_ended {
                cloud.warn(urn.as_str(), &report::ended(resource)).await;
            }
            (refreshed.inputs, checkpoint::is_imported(&state))
        }
        None => {
            let write_only = import::unreadable(&live, resource_type);
            if !write_only.is_empty() {
                let message = format!("Can't import write-only properties: {}", write_only.join(", "));
                cloud.warn(urn.as_str(), &message).await;
            }
            (import::project(&live, object), true)
        }
    };
    let mut outputs = state::outputs_of(resource_type, live, new_inputs);
    if imported && !resource.write_only().is_empty() {
        outputs.insert(state_keys::IMPORTED.to_owned(), true.into());
    }
    if owned.is_none() {
        outputs.insert(state_keys::UNCLAIMED.to_owned(), true.into());
    }
    checkpoint::copy_flags(&[state_keys::UNCLAIMED, state_keys::UNSENT], &state, &mut outputs);
    last_write.store(resource_type, &mut outputs);
    let inputs: Map = checkpoint::inputs(&outputs).cloned().unwrap_or_default();
    Ok(Some(ReadFound { id, properties: outputs, inputs }))
}
