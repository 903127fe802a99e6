//! Create, and its preview.
//!
//! A failed create can leave a resource behind. A plain error would make the engine forget it, and the next run would
//! create a duplicate or collide with it. Once a resource is known to be ours, every failure therefore returns its
//! identifier and state. For example, if AWS reports success but the read afterward is denied, the inputs stand in for
//! the outputs and the state is marked `Creation::Unread`, so the next run reads the resource instead of creating it.

use metadata::view::Operation;
use value::Map;

use super::unreadable::ReadFallback;
use super::{Lifecycle, operation, unconvertible};
use crate::change::predict;
use crate::cloud::receipt::Receipt;
use crate::cloud::{CloudControl, CloudErrorKind, CreateFailure, Created};
use crate::diagnostics::redact::Secrets;
use crate::model::convert;
use crate::model::place::Object;
use crate::model::resource_type::ResourceType;
use crate::operations::advice;
use crate::requests::{CreateRequest, CreateResult, Failure};
use crate::state::entry::{Creation, StateEntry};
use crate::state::outline::Outline;
use crate::state::stored::StoredState;
use crate::state::unapplied::Unapplied;

impl Lifecycle<'_> {
    /// Creates the resource, or previews its outputs.
    ///
    /// # Errors
    ///
    /// [`Failure::InitFailed`] if the failed create owns a resource, otherwise [`Failure::Refused`].
    pub async fn create(self, request: CreateRequest, cloud: &impl CloudControl) -> Result<CreateResult, Failure> {
        let resource_type = self.resource_type;
        let (resource, object) = (resource_type.resource, Object::of(resource_type));
        let CreateRequest { urn, properties: inputs, timeout, preview, .. } = request;
        for warning in advice::unseen_inputs::warnings(resource, None, &inputs) {
            cloud.warn(urn.as_str(), &warning).await;
        }

        let namesake = || self.records?.namesake(resource, &inputs);
        if preview {
            if let Some(warning) = namesake().and_then(|holder| advice::collision::warning(resource, &urn, &holder)) {
                cloud.warn(urn.as_str(), &warning).await;
            }
            return Ok(CreateResult {
                id: String::new(),
                state: StateEntry::new(predict::create(resource_type, &inputs), None),
            });
        }

        let desired = convert::to_cfn(&inputs, object).map_err(|error| unconvertible(resource, &error))?;
        let secrets = Secrets::of([&inputs]);
        let operation = operation(resource, Operation::Create, &urn, timeout, Some(&secrets));
        let cloud = ReadFallback::new(cloud, resource_type, Some(&inputs));
        let (result, receipt) = cloud.create(&operation, &desired, &Outline::of(&inputs, object)).await;

        let has_handler_failed = matches!(
            &result,
            Err(CreateFailure::Partial { error, .. }) if matches!(error.kind, CloudErrorKind::Service { .. })
        );
        let (id, live, message) = match result {
            Ok(Created { identifier, model }) => match convert::from_cfn(&model, resource.properties()) {
                Ok(live) => {
                    let transition = if receipt.resumed { StoredState::resumed } else { StoredState::created };
                    let state = transition(resource_type, &inputs, live).with_creation_time(receipt.created_at);
                    let unapplied = Unapplied::of_create(&state, resource_type);
                    for warning in advice::unapplied::warnings(&unapplied, &urn) {
                        cloud.warn(urn.as_str(), &warning).await;
                    }
                    // The late read of a resumed create may show drift.
                    let state = if receipt.resumed { state } else { state.with_unapplied(&unapplied.ineffective) };
                    return Ok(CreateResult { id: identifier, state: state.into_entry() });
                }
                // The resource exists and must be recorded even if its model is invalid.
                Err(error) => (identifier, None, format!("failed to convert value for {}: {error}", resource.token())),
            },
            Err(CreateFailure::Nothing(error)) => {
                let facts = advice::collision::Facts {
                    existence: receipt.existence,
                    namesake: namesake(),
                    replaces: self.records.and_then(|records| records.planned_id(&urn)),
                    provider: self.records.map(|records| records.flags()).unwrap_or_default(),
                    secrets: secrets.clone(),
                };
                let text = self.collision_with_missing(&urn, &error);
                let text = text.unwrap_or_else(|| advice::create(resource, &urn, &inputs, &error, &facts));
                return Err(advice::to_failure(&error, format!("creating resource: {text}")));
            }
            Err(CreateFailure::Partial { identifier, model, error }) => {
                let mut text = match receipt.creation == Creation::Unread {
                    true => advice::unread_create(resource, &urn, &error),
                    false => advice::partly_created(resource, &urn, &error),
                };
                if has_handler_failed && receipt.creation == Creation::Failed {
                    text.extend(advice::beyond_update::unapplied_create_only(resource, &urn, &inputs, model.as_ref()));
                }
                (identifier, model.and_then(|model| convert::from_cfn(&model, resource.properties()).ok()), text)
            }
        };

        let state = partial_state(resource_type, &inputs, live, receipt);
        let state = Box::new(if has_handler_failed { state.handler_failed() } else { state }.into_entry());
        Err(Failure::InitFailed { id, state, inputs, message: format!("creating resource: {message}") })
    }
}

/// The state after a create that owns a resource but failed, may still be running, or has no usable read.
fn partial_state(resource_type: ResourceType, inputs: &Map, live: Option<Map>, receipt: Receipt) -> StoredState {
    let state = match (&receipt.earlier_inputs, live) {
        (Some(sent), Some(live)) => {
            StoredState::created_from(resource_type, sent, inputs, live).with_open_create(receipt.open_request)
        }
        (sent, live) => StoredState::create_failed(resource_type, inputs, live, receipt.creation, receipt.open_request)
            .with_earlier_inputs(sent.clone()),
    };
    state.with_creation_time(receipt.created_at).with_generated_identifier(receipt.is_identifier_generated)
}
