//! Read: refresh, import and get.

use metadata::view::Operation;
use value::{Map, Urn};

use super::failed_write::after_request;
use super::unreadable::ReadFallback;
use super::{Lifecycle, operation, unconvertible};
use crate::cloud::classify::ErrorClass;
use crate::cloud::ending::{Cause, Ending};
use crate::cloud::message_patterns::may_pass;
use crate::cloud::{self, CloudControl, CloudError, CloudErrorKind, Created};
use crate::compare::transforms::report;
use crate::diagnostics::commands::Pulumi;
use crate::diagnostics::redact::Secrets;
use crate::inputs::validate::Schema;
use crate::model::convert;
use crate::model::place::Object;
use crate::model::requests::Code;
use crate::model::resource_type::ResourceType;
use crate::model::status::FailedStatus;
use crate::operations::advice::held_stack::{self, Unfinished};
use crate::operations::advice::{self, collision, failed_status, unfinished};
use crate::requests::{Failure, ReadFound, ReadRequest, ReadResult};
use crate::state::entry::Creation;
use crate::state::import;
use crate::state::stored::StoredState;
use crate::state::stored::undeclared::Undeclared;

impl Lifecycle<'_> {
    /// Reads the resource, returning `None` if it does not exist or an interrupted create turns out not to own it.
    ///
    /// With a checkpoint or stored inputs this is a refresh, which corrects those inputs from the read. Otherwise
    /// it is an import.
    ///
    /// # Errors
    ///
    /// The ID is invalid, the read fails, or the model cannot be converted. [`Failure::InitFailed`] carries the refreshed
    /// state after a failed or unread create, and the stored one during an open request or while a failed update has left
    /// a failed status: any other result would erase the engine's record of that. It also carries the stored state if AWS
    /// refuses to read a resource whose create is unfinished: the engine refreshes that before every run, which an error
    /// would stop.
    pub async fn read(self, request: ReadRequest, cloud: &impl CloudControl) -> Result<ReadResult, Failure> {
        let resource_type = self.resource_type;
        let ReadRequest { id, urn, state, inputs, timeout } = request;
        let undeclared = Undeclared::find(Object::of(resource_type), &state, inputs.as_ref());
        let mut state = StoredState::of(resource_type, state, inputs.as_ref());
        if let Some(inputs) = &inputs {
            state.mark_secrets(inputs);
        }
        let call = operation(resource_type.resource, Operation::Read, &urn, timeout, None);
        let found = match state.inputs() {
            Some(_) => refresh(self, state, inputs.as_ref(), &call, &urn, id, cloud).await?,
            None => import(resource_type, state, &call, &id, self.schema().as_deref(), cloud).await?,
        };
        let Some(Found { id, state, not_read }) = found else { return Ok(None) };
        let inputs = inputs.unwrap_or_default();
        let mut inputs = if not_read.is_some() && !inputs.is_empty() { inputs } else { state.engine_inputs(&inputs) };
        let message = not_read.or_else(|| match state.is_missing() {
            true => Some(unfinished::missing(&id)),
            false => (state.creation() == Creation::Failed).then(|| unfinished::FAILED_CREATE.to_owned()),
        });
        let mut state = state.into_entry();
        if let Some(undeclared) = undeclared {
            undeclared.restore(&mut state, &mut inputs);
        }
        match message {
            Some(message) => Err(Failure::InitFailed { id, state: Box::new(state), inputs, message }),
            None => Ok(Some(ReadFound { id, state, inputs })),
        }
    }
}

struct Found {
    id: String,
    state: StoredState,
    /// The reason why the state has no new read, so that the engine keeps its inputs too.
    not_read: Option<String>,
}

impl Found {
    fn new(id: String, state: StoredState) -> Self {
        Self { id, state, not_read: None }
    }

    fn not_read(id: String, state: StoredState, reason: String) -> Self {
        Self { id, state, not_read: Some(reason) }
    }
}

struct ReadError {
    failure: Failure,
    /// Whether the next read is likely to fail in the same way.
    is_lasting: bool,
}

async fn import(
    resource_type: ResourceType,
    state: StoredState,
    call: &cloud::Operation<'_>,
    id: &str,
    schema: Option<&Schema>,
    cloud: &impl CloudControl,
) -> Result<Option<Found>, Failure> {
    advice::check_id(resource_type.resource, id)?;
    // An import may use JSON or a secondary identifier; dependents need the primary one.
    let found = find(resource_type, call, id, cloud).await.map_err(|error| error.failure)?;
    let Some((id, live)) = found else { return Ok(None) };
    let write_only = import::unreadable(&live, resource_type);
    if !write_only.is_empty() {
        let message = format!("Can't import write-only properties: {}", write_only.join(", "));
        cloud.warn(call.urn, &message).await;
    }
    Ok(Some(Found::new(id, state.imported(live, schema))))
}

async fn refresh(
    lifecycle: Lifecycle<'_>,
    mut state: StoredState,
    engine_inputs: Option<&Map>,
    call: &cloud::Operation<'_>,
    urn: &Urn,
    id: String,
    cloud: &impl CloudControl,
) -> Result<Option<Found>, Failure> {
    let resource_type = lifecycle.resource_type;
    let resource = resource_type.resource;
    advice::check_recorded_id(resource, &id)?;

    let mut may_exist = false;
    if let Some(token) = state.open_request() {
        match cloud.request_status(call, token, None).await {
            // A read would show nothing final, and NotFound would drop a resource that is about to appear.
            Ending::Open => {
                let reason = unfinished::still_running(token);
                return Ok(Some(Found::not_read(id, state, reason)));
            }
            ending if state.creation() == Creation::Open && ending.disowns(state.is_identifier_chosen()) => {
                if ending == Ending::Failed(Cause::Collision) || !matches!(cloud.find(call, &id).await, Ok(None)) {
                    let facts = collision::Facts {
                        provider: lifecycle.records.map(|records| records.flags()).unwrap_or_default(),
                        secrets: Secrets::of(state.inputs()),
                        ..collision::Facts::default()
                    };
                    let import = collision::import_into(Pulumi::UNKNOWN_STACK, resource, urn, Some(&id), &facts);
                    cloud.warn(call.urn, &unfinished::disowned(&id, ending, &import)).await;
                } else if ending == Ending::Forgotten {
                    cloud.warn(call.urn, &unfinished::never_read(&id)).await;
                }
                return Ok(None);
            }
            ending => {
                may_exist =
                    state.creation() == Creation::Open && matches!(ending, Ending::Succeeded | Ending::Forgotten);
                state = after_request(state, ending);
            }
        }
    }

    let reader = ReadFallback::new(cloud, resource_type, state.inputs());
    let mut repeats = 0;
    let live = loop {
        let found = match find(resource_type, call, &id, &reader).await {
            Ok(found) => found,
            Err(ReadError { failure, .. }) if state.creation() == Creation::Complete => return Err(failure),
            Err(ReadError { failure: failure @ Failure::Refused { code: Code::Canceled, .. }, .. }) => {
                return Err(failure);
            }
            // Without a read, a missing resource would be replaced although it may have appeared.
            Err(ReadError { failure, is_lasting: true }) if !state.is_missing() => {
                return Ok(Some(Found::not_read(id, state, failure.to_string())));
            }
            Err(ReadError { failure, .. }) => {
                return Err(held_stack::with_exclusion(failure, Unfinished::Create, Pulumi::UNKNOWN_STACK, urn));
            }
        };
        match found {
            Some((_, live)) => break live,
            None if state.creation() != Creation::Complete && reader.may_read_again(repeats).await => repeats += 1,
            None if state.creation() == Creation::Unread => return Ok(Some(Found::new(id, state.not_found()))),
            None => {
                if may_exist {
                    cloud.warn(call.urn, &unfinished::never_read(&id)).await;
                }
                return Ok(None);
            }
        }
    };

    // The refresh would adopt the values that broke the resource, and no later plan would have an update of it.
    if state.has_unfinished_update()
        && let Some(status) = FailedStatus::of(resource, &live)
    {
        return Ok(Some(Found::not_read(id, state, failed_status::not_refreshed(&status))));
    }

    lifecycle.note_immutable_drift(call.urn, &id, &state, &live);
    let program = engine_inputs.or(state.inputs());
    let note = program.and_then(|program| lifecycle.drift_note(&id, &state, program, &live));
    let earlier = state.shared_outputs();
    let (state, refreshed, kept) = state.refreshed(live);

    for warning in report::unreadable(resource, refreshed.unreadable) {
        cloud.warn_once(call.urn, &warning).await;
    }
    for message in advice::shared_lists::foreign(&state, &earlier) {
        cloud.inform(call.urn, &message).await;
    }
    let mut warnings = advice::shared_lists::suspects(&state);
    warnings.extend(advice::shared_lists::new_entries(&state, &earlier));
    warnings.extend(advice::hidden::immutable_drift(resource, &kept));
    for warning in warnings {
        cloud.warn(call.urn, &warning).await;
    }
    if refreshed.rules_ended {
        cloud.warn(call.urn, &report::ended(resource)).await;
    }
    Ok(Some(Found::new(id, state.with_drift_note(note))))
}

/// Returns the primary identifier and the live model under SDK names.
async fn find(
    resource_type: ResourceType,
    call: &cloud::Operation<'_>,
    id: &str,
    cloud: &impl CloudControl,
) -> Result<Option<(String, Map)>, ReadError> {
    let resource = resource_type.resource;
    let found = cloud.find(call, id).await.map_err(|error| ReadError {
        failure: advice::to_failure(&error, format!("reading resource: {}", advice::read(resource, id, &error))),
        is_lasting: is_lasting(&error),
    })?;
    let Some(Created { identifier, model }) = found else { return Ok(None) };
    let live = convert::from_cfn(&model, resource.properties())
        .map_err(|error| ReadError { failure: unconvertible(resource, &error), is_lasting: true })?;
    Ok(Some((identifier, live)))
}

/// Under `replaceOnChanges: ["*"]`, the engine replaces a resource that a refresh reports as unhealthy. A failure that
/// comes and goes must therefore stay an error, or a run could replace what its preview showed as unchanged.
fn is_lasting(error: &CloudError) -> bool {
    let CloudErrorKind::Service { code } = &error.kind else { return false };
    let is_refusal = matches!(
        ErrorClass::of(code),
        ErrorClass::AccessDenied
            | ErrorClass::GeneralService
            | ErrorClass::HandlerFailure
            | ErrorClass::InvalidRequest
            | ErrorClass::PrivateType
            | ErrorClass::TypeNotFound
            | ErrorClass::UnsupportedAction
            | ErrorClass::Validation
    );
    is_refusal && !may_pass(error.aws_message())
}
