//! Implements `CustomResourceEmulator`, which drives a Lambda-backed CloudFormation custom resource.
//!
//! A physical resource that the function has named stays in the state until the function is sent a Delete event for it.
//! [`state`] decides which events are due; `create`, `update` and `delete` send them.
//!
//! An event is *unanswered* if it times out, is canceled, or gets a response that is invalid or over 16 MiB. A *late
//! response* arrives after the wait has ended; later runs look for it for seven days from the event.
//!
//! If a response has no physical id, Create uses the request id, and Update keeps the current id. If the function
//! responds twice, the first response that the provider reads counts. If a different one follows within 250 ms, the
//! provider warns.
//!
//! | What happened | Events of the next `pulumi up` |
//! |---|---|
//! | Create failed | Delete, if the response named a physical id. Then Create |
//! | Create was unanswered | Delete for the id in a late response, or else for the `RequestId`. Then Create |
//! | An Update A → B failed or was unanswered | The same Update, unless a late response reports success |
//! | The same, and the program now says C | An Update B → A, then A → C |
//! | A failed Update named another physical id | Delete for that id, unless it is the name of a log stream |
//! | The Delete for a replaced physical id failed | That Delete again, to the old function while it exists |
//!
//! `pulumi destroy` also sends Delete for each of these ids. A clean-up that fails is a warning; previews then show an
//! update, and each run tries again. Only two events are tried once: the rollback B → A before another Update, and a
//! Delete for an id that no successful response has named. A canceled rollback is an error, and the next run repeats
//! it.
//!
//! If a replacement has the old resource's physical id, the Delete for the old one would destroy both. It is omitted,
//! even in a later run, but only if one provider instance manages both resources.
//!
//! A run that is killed during an event stores nothing in the state. The next run with the same Pulumi home warns once,
//! with the physical id or the location of the response, and the user must delete what the function created.

use aws::cloud_control::AwsCloud;
use aws::journal::Journal;
use aws::services::Services;
use lifecycle::state::StateEntry;
use lifecycle::{
    CheckRequest, CheckResult, Code, DiffRequest, DiffResult, Failure, ReadFound, ReadRequest, ReadResult,
};
use tokio_util::sync::CancellationToken;
use value::{Map, Value};

use super::inputs::{changes, field, recorded};
use crate::claims::{Claims, Instance};
use messages::{INPUTS, Inputs};
use state::{Creation, State};

mod create;
mod delete;
pub(crate) mod guard;
mod invocation;
mod messages;
mod state;
mod update;

pub(crate) const TOKEN: &str = "aws-native:cloudformation:CustomResourceEmulator";

/// The operations of a custom resource that call AWS.
#[derive(Clone, Copy)]
pub(crate) struct CustomResource<'a> {
    pub services: &'a Services,
    /// Shows warnings in the engine.
    pub cloud: &'a AwsCloud,
    pub cancellation: &'a CancellationToken,
    /// Canceled when the process is ending, after which the engine may not receive a result.
    pub shutdown: &'a CancellationToken,
    pub journal: &'a Journal,
    pub claims: &'a Claims,
    pub region: &'a str,
}

pub(crate) fn check(request: &mut CheckRequest) -> CheckResult {
    let mut inputs = std::mem::take(&mut request.news);
    if field(&inputs, "stackId").is_none() {
        inputs.insert("stackId".to_owned(), request.urn.stack().into());
    }
    CheckResult { failures: Inputs::parse(&inputs).err().into_iter().collect(), inputs, ..CheckResult::default() }
}

pub(crate) fn diff(request: &DiffRequest) -> Result<DiffResult, Failure> {
    let state = State::parse(&request.id, &request.state, request.old_inputs.as_ref())?;
    // As after a rollback in CloudFormation, the function gets a Delete event and then a new Create event.
    let replaces = (state.creation() != Creation::Succeeded).then(|| state::PHYSICAL_ID.to_owned());
    Ok(DiffResult {
        detailed: changes(&INPUTS, state.inputs(), &request.news),
        record_only: state.is_unfinished(),
        replaces: replaces.into_iter().collect(),
        // A function may give the replacement the same physical id.
        delete_before_replace: true,
        ..DiffResult::default()
    })
}

/// The entry of a resource that CloudFormation has created, unless its service token is not a function.
pub(crate) fn adopted(inputs: &Map, physical_id: &str, data: Value) -> Option<StateEntry> {
    let function = field(inputs, "serviceToken")?.unsecret().as_str()?;
    messages::is_function_arn(function).then(|| State::adopted(inputs.clone(), physical_id, data).to_entry())
}

/// The physical id of a stored resource, and the request that created it.
pub(crate) fn identity(id: &str, entry: &StateEntry) -> Option<(String, Instance)> {
    let state = State::parse(id, entry, None).ok()?;
    Some((state.physical_id().to_owned(), mark(&state)))
}

fn mark(state: &State) -> Instance {
    Instance::Token(state.create_request().map(str::to_owned))
}

/// Returns the state unchanged, because the protocol has no read event.
pub(crate) fn read(request: ReadRequest) -> Result<ReadResult, Failure> {
    if request.state.is_empty() {
        let message = if request.id == guard::ID {
            let step = guard::import_step(&request.urn);
            format!("the program's resources are not imported yet, so this run would create them again; {step}")
        } else {
            "a custom resource cannot be imported, because its protocol has no read event; create it instead".to_owned()
        };
        return Err(Failure::Refused { code: Code::Unimplemented, message });
    }
    let inputs = match request.inputs.filter(|inputs| !inputs.is_empty()) {
        Some(inputs) => inputs,
        None => recorded(&request.state, None)?.clone(),
    };
    Ok(Some(ReadFound { id: request.id, state: request.state, inputs }))
}
