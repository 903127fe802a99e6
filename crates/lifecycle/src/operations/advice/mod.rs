//! Adds a next step and a pointer to the manual to Cloud Control errors. Also checks IDs and formats warnings.
//!
//! The next step is added here rather than in the client, because it depends on the resource, its inputs and the plan.
//! An error gets one step, and only if a fact supports it. The other cases belong in `docs/user/errors.md`.
//!
//! A message states what happened, then why, then the `next step:` and any `caution:` about data, each on its own line.
//! A command with a URN or an id comes from `diagnostics::commands`, and also gets its own line. `rpc` starts each warning
//! with the resource's logical name.

use metadata::view::{Operation, Resource};
use value::{Map, Urn, Value};

use crate::change::plan::Plan;
use crate::cloud::CloudError;
use crate::cloud::classify::ErrorClass;
use crate::cloud::error::CloudErrorKind;
use crate::cloud::message_patterns::{DELETION_PROTECTED, NOT_EMPTY, contains_any};
use crate::cloud::receipt::Existence;
use crate::cloud::status::code;
use crate::diagnostics::commands::Pulumi;
use crate::diagnostics::hints::CHECK_NETWORK;
use crate::diagnostics::manual::{Advice, Topic};
use crate::model::existence;
use crate::model::marks::Mark;
use crate::model::place::{Object, lookup};
use crate::model::requests::Code;
use crate::requests::Failure;

mod access_denied;
pub(super) mod beyond_update;
pub(super) mod changed_lists;
pub(crate) mod collision;
pub(crate) mod data;
pub(super) mod drift;
pub(super) mod failed_status;
pub(crate) mod held_stack;
pub(super) mod hidden;
pub(super) mod ignored;
pub(crate) mod interrupted;
pub(super) mod kept;
mod mentions;
pub(super) mod patch_size;
pub(super) mod refusal;
pub(super) mod refused_update;
pub(super) mod replacement;
mod service_errors;
pub(super) mod shared_lists;
pub(super) mod survivors;
pub(super) mod unapplied;
pub(super) mod unfinished;
pub(super) mod unseen_inputs;
mod unwritten;

pub use collision::{Facts as CollisionFacts, import as import_step};
pub use data::{cost as data_cost, loss_clause};
pub use held_stack::{Unfinished, with_exclusion};
pub use interrupted::next_step as interrupted_step;

pub use access_denied::actions as iam_actions;
use interrupted::{REFRESH_FIRST, RESUME, RETRY};
use refused_update::Attempt;
use replacement::Order;

/// Returns a failure with this message and the error's gRPC code.
pub fn to_failure(error: &CloudError, message: String) -> Failure {
    Failure::Refused { code: code(error), message }
}

fn advised(error: &CloudError, advice: &Advice) -> String {
    format!("{}{advice}", error.message)
}

fn class(error: &CloudError) -> Option<ErrorClass> {
    match &error.kind {
        CloudErrorKind::Service { code } => Some(ErrorClass::of(code)),
        CloudErrorKind::Unreachable
        | CloudErrorKind::Credentials { .. }
        | CloudErrorKind::TimedOut
        | CloudErrorKind::Canceled
        | CloudErrorKind::NotStarted
        | CloudErrorKind::Malformed
        | CloudErrorKind::MadeBefore => None,
    }
}

const CHECK_ENDPOINT: &str = "check that the endpoint is AWS Cloud Control and that no proxy alters its responses";
const EXTEND_TIMEOUT: &str = "increase the resource's `customTimeouts` if it needs more time, then ";
/// For a resource that is in the state but may not match the program.
const READ_FIRST: &str = "run the command again; the resource is in the state and will be refreshed first";

/// Returns the advice that does not depend on the inputs.
fn general(resource: Resource, operation: Operation, pulumi: Pulumi<'_>, error: &CloudError) -> Advice {
    let retry = match operation {
        Operation::Read | Operation::List => RETRY.to_owned(),
        Operation::Create | Operation::Update | Operation::Delete => pulumi.fill_in(REFRESH_FIRST),
    };
    match &error.kind {
        CloudErrorKind::Service { .. } if !error.failed_hooks().is_empty() => {
            Topic::SERVICE_ERROR.step("meet the rule of the hook above, or ask the hook's owner for an exception")
        }
        CloudErrorKind::Service { code } => {
            service_errors::advice(resource, operation, pulumi, ErrorClass::of(code), error.aws_message())
        }
        CloudErrorKind::Credentials { next } => Topic::CREDENTIALS.step(next),
        CloudErrorKind::Unreachable => Topic::UNEXPECTED_RESPONSE.step(CHECK_NETWORK),
        // `delete` adds how to extend the timeout.
        CloudErrorKind::TimedOut if operation == Operation::Delete => Topic::INTERRUPTED.step(retry),
        CloudErrorKind::TimedOut => Topic::INTERRUPTED.step(format!("{EXTEND_TIMEOUT}{retry}")),
        CloudErrorKind::Canceled => Topic::INTERRUPTED.step(retry),
        CloudErrorKind::NotStarted => Topic::INTERRUPTED.step(RETRY),
        CloudErrorKind::Malformed => Topic::UNEXPECTED_RESPONSE.step(CHECK_ENDPOINT),
        CloudErrorKind::MadeBefore => Topic::INTERRUPTED.step(READ_FIRST),
    }
}

/// Formats the error message of a Create that has left nothing in the state.
pub fn create(resource: Resource, urn: &Urn, inputs: &Map, error: &CloudError, facts: &collision::Facts) -> String {
    if let Some(advice) = collision::advice(resource, urn, error, facts) {
        return advised(error, &advice);
    }

    // For a request that neither the state nor the journal has. Only its success proves whose the resource is.
    let check_outcome = |before: &str| {
        // Prefer the inputs, because the reported identifier may not be importable.
        let id = printable_identifier(resource, inputs).or_else(|| error.existing.as_deref().map(str::to_owned));
        Topic::UNKNOWN_OUTCOME.step(format!(
            "{before}check the outcome with:\n    {}\n  If the request succeeded, import the resource:\n    {}",
            facts.provider.request_status(None),
            collision::import_command(resource, urn, id.as_deref(), facts)
        ))
    };

    let advice = match (class(error), &error.kind, error.kept) {
        (Some(ErrorClass::ClientTokenConflict), _, _)
        | (Some(ErrorClass::RequestUnknown), _, false)
        | (_, CloudErrorKind::Canceled, false) => check_outcome(""),
        (_, CloudErrorKind::TimedOut, false) => check_outcome(EXTEND_TIMEOUT),
        (_, CloudErrorKind::TimedOut, true) => Topic::INTERRUPTED.step(format!("{EXTEND_TIMEOUT}{RESUME}")),
        (_, CloudErrorKind::Canceled, true) => Topic::INTERRUPTED.step(RESUME),
        (_, CloudErrorKind::Unreachable, true) => Topic::INTERRUPTED.step(format!("{CHECK_NETWORK}, then {RESUME}")),
        (_, CloudErrorKind::Malformed, true) => Topic::UNEXPECTED_RESPONSE.step(RESUME),
        (Some(class), _, _)
            if error.existing.is_some() && facts.existence != Existence::Absent && is_about_the_resource(class) =>
        {
            Advice { topic: Topic::NOT_RECORDED, ..general(resource, Operation::Create, Pulumi::for_step(urn), error) }
        }
        _ => general(resource, Operation::Create, Pulumi::for_step(urn), error),
    };
    advised(error, &advice)
}

/// Whether the error concerns the resource, rather than the caller, the region or a limit.
fn is_about_the_resource(class: ErrorClass) -> bool {
    match class {
        ErrorClass::AlreadyExists
        | ErrorClass::GeneralService
        | ErrorClass::HandlerFailure
        | ErrorClass::InvalidRequest
        | ErrorClass::NotFound
        | ErrorClass::NotStabilized
        | ErrorClass::NotUpdatable
        | ErrorClass::PrivateType
        | ErrorClass::ResourceConflict
        | ErrorClass::ServiceFailure
        | ErrorClass::Validation
        | ErrorClass::Other => true,
        ErrorClass::AccessDenied
        | ErrorClass::ClientTokenConflict
        | ErrorClass::ConcurrentOperation
        | ErrorClass::Hook
        | ErrorClass::InvalidCredentials
        | ErrorClass::RegionDisabled
        | ErrorClass::RequestUnknown
        | ErrorClass::ServiceLimitExceeded
        | ErrorClass::Throttling
        | ErrorClass::TypeNotFound
        | ErrorClass::Unreadable
        | ErrorClass::UnsupportedAction => false,
    }
}

/// Formats the error message of a Create whose resource is recorded in the state.
pub fn partly_created(resource: Resource, urn: &Urn, error: &CloudError) -> String {
    let advice = match &error.kind {
        CloudErrorKind::TimedOut => Topic::INTERRUPTED.step(format!("{EXTEND_TIMEOUT}{READ_FIRST}")),
        CloudErrorKind::Canceled | CloudErrorKind::MadeBefore => Topic::INTERRUPTED.step(READ_FIRST),
        // A retry collided with its own earlier attempt.
        _ if class(error) == Some(ErrorClass::AlreadyExists) => Topic::INTERRUPTED.step(READ_FIRST),
        CloudErrorKind::Service { .. }
        | CloudErrorKind::Unreachable
        | CloudErrorKind::Credentials { .. }
        | CloudErrorKind::NotStarted
        | CloudErrorKind::Malformed => general(resource, Operation::Create, Pulumi::for_step(urn), error),
    };
    advised(error, &advice)
}

/// Formats the error message of a Create that succeeded but whose resource could not be read.
pub(super) fn unread_create(resource: Resource, urn: &Urn, error: &CloudError) -> String {
    const STEP: &str = "run the command again.\n  \
         AWS created the resource but cannot read it. It is in the state, and the next run replaces it if it is \
         still not found.\n  \
         In that case, look for the old resource in AWS and delete it by hand.";
    match class(error) {
        Some(ErrorClass::NotFound) => advised(error, &Topic::UNREADABLE.step(STEP)),
        _ => partly_created(resource, urn, error),
    }
}

/// Formats the error message of a failed Read.
pub fn read(resource: Resource, id: &str, error: &CloudError) -> String {
    let advice = wrong_id(resource, id, error);
    advised(error, &advice.unwrap_or_else(|| general(resource, Operation::Read, Pulumi::UNKNOWN_STACK, error)))
}

/// Formats the error message of a failed List.
pub fn list(resource: Resource, error: &CloudError) -> String {
    advised(error, &general(resource, Operation::List, Pulumi::UNKNOWN_STACK, error))
}

/// Suggests the ID format if AWS rejected an ID with the wrong number of parts.
fn wrong_id(resource: Resource, id: &str, error: &CloudError) -> Option<Advice> {
    let is_rejected = matches!(class(error), Some(ErrorClass::Validation | ErrorClass::InvalidRequest));
    // An extension resource has no known primary identifier, so any number of parts may be right.
    let has_wrong_part_count = ![0, id.split('|').count()].contains(&resource.primary_identifier().len());
    (is_rejected && has_wrong_part_count)
        .then(|| Topic::INVALID_ID.step(format!("use an ID in the format `{}`", id_format(resource))))
}

/// Formats the error message of a failed Update.
pub(super) fn update(attempt: Attempt<'_>, error: &CloudError) -> String {
    let otherwise = || general(attempt.resource, Operation::Update, Pulumi::for_step(attempt.urn), error);
    advised(error, &attempt.advice(error).unwrap_or_else(otherwise))
}

/// Formats the error message of an Update whose outcome is unknown.
pub fn unsettled_update(resource: Resource, plan: &Plan, urn: &Urn, error: &CloudError) -> String {
    match &error.kind {
        CloudErrorKind::TimedOut => advised(error, &Topic::INTERRUPTED.step(format!("{EXTEND_TIMEOUT}{READ_FIRST}"))),
        CloudErrorKind::MadeBefore
        | CloudErrorKind::Canceled
        | CloudErrorKind::Service { .. }
        | CloudErrorKind::Unreachable
        | CloudErrorKind::Credentials { .. }
        | CloudErrorKind::NotStarted
        | CloudErrorKind::Malformed => {
            update(Attempt { resource, urn, plan, order: Order::of_type(resource), write: None }, error)
        }
    }
}

/// Returns the required, write-only, create-only top-level properties. Neither the live model nor a patch contains
/// them, so Cloud Control may reject every update.
pub(crate) fn unpatchable_properties(resource: Resource) -> Vec<&'static str> {
    let object = Object::of(resource);
    let properties = resource.properties().iter().filter(|property| property.required()).filter(|property| {
        let place = object.place(*property);
        place.is_write_only() && place.marks.covered(Mark::CreateOnly)
    });
    properties.map(metadata::view::Property::name).collect()
}

/// Explains why [`unpatchable_properties`] can prevent updates.
pub(crate) fn cannot_be_patched(unpatchable: &[&str]) -> String {
    format!(
        "the resource may need to be replaced, because AWS requires {} in every update.\n  \
         The provider cannot send such a value: AWS accepts it only at creation and never returns it.",
        unpatchable.join(", ")
    )
}

/// Formats the error message of a failed Delete. Some handlers fail every delete, so each rejection names a way out.
///
/// No edit of the program reaches an entry that `is_replaced`, and `pulumi state delete` finds its URN ambiguous.
pub fn delete(resource: Resource, urn: &Urn, id: &str, is_replaced: bool, error: &CloudError) -> String {
    let pulumi = Pulumi::UNKNOWN_STACK;
    let mut cause =
        wrong_id(resource, id, error).unwrap_or_else(|| general(resource, Operation::Delete, pulumi, error));
    // The engine takes the timeout of a delete from the state.
    if let (CloudErrorKind::TimedOut, false, Some(step)) = (&error.kind, is_replaced, &mut cause.step) {
        *step +=
            &format!(".\n  A larger `customTimeouts` applies to a delete only after you {}", deploy_alone(Some(urn)));
    }
    if class(error).is_none() || cause.topic == Topic::INTERRUPTED {
        return advised(error, &cause);
    }

    if cause.step.is_none()
        && let Some((topic, step)) = safeguard(resource, error.aws_message())
    {
        let mut step = step.to_owned();
        if is_replaced {
            step += &format!(
                ".\n  \
                 This resource is already replaced, so the program cannot change it.\n  \
                 To return to it instead, revert the program and {}, which deletes its replacement.",
                collision::import(None, id, "")
            );
        }
        return advised(error, &topic.step(step));
    }

    let mut way_out = format!("delete the resource directly in AWS, then run `{}`.", pulumi.refresh());
    if !is_replaced {
        way_out += &format!(
            "\n  To leave it in AWS, deploy the option `deletedWith` with `--target`, or run:\n    {}",
            pulumi.state_delete(Some(urn))
        );
    }
    let advice = match cause.step {
        Some(step) => cause.topic.step(format!("{step}.\n  If the delete keeps failing, {way_out}")),
        None => Topic::FAILED_DELETE.step(format!("if the delete keeps failing, {way_out}")),
    };
    advised(error, &advice)
}

/// The end of a sentence that says how to record an edit for a failed Delete. After a partial destroy, a plain `up`
/// would create the rest of the stack again.
pub fn deploy_alone(urn: Option<&Urn>) -> String {
    const WITHOUT_COMMAND: &str = "deploy it. A plain `pulumi up` also creates again whatever a destroy has deleted.";
    match urn.map(|urn| Pulumi::UNKNOWN_STACK.update(urn)) {
        Some(Ok(command)) => format!("deploy it:\n    {command}"),
        Some(Err(wildcard)) => format!("{WITHOUT_COMMAND} {wildcard}"),
        None => WITHOUT_COMMAND.to_owned(),
    }
}

/// The step that lifts the safeguard which AWS's message names.
fn safeguard(resource: Resource, message: &str) -> Option<(Topic, &'static str)> {
    if contains_any(message, DELETION_PROTECTED) {
        Some((
            Topic::FAILED_DELETE,
            "if you mean to delete it, turn off its deletion protection directly in AWS, then retry",
        ))
    } else if existence::must_be_empty(resource.cfn_type()) && contains_any(message, NOT_EMPTY) {
        Some((Topic::NOT_EMPTY, "if you no longer need its contents, empty it, then retry"))
    } else {
        None
    }
}

/// Returns the failure for updating a type that has no update handler.
pub(super) fn no_update_handler(resource: Resource, urn: &Urn, order: Order) -> Failure {
    // The engine also sends this Update to finish a failed create, without a change for `replaceOnChanges`.
    let step = match (order, Pulumi::for_step(urn).replace(urn)) {
        (Order::CreatesFirst | Order::DeletesFirst, Ok(command)) => {
            format!(":\n    {command}{}", data::loss(resource.cfn_type()))
        }
        (Order::MayCollide | Order::SameName | Order::HoldsData, _) | (_, Err(_)) => {
            format!(".\n  {}", replacement::step(resource, urn, order))
        }
    };
    let message = format!(
        "{} cannot be updated in place: Cloud Control supports no updates of this type.\n  \
         next step: to apply the change, replace the resource{step}{}",
        resource.cfn_type(),
        Topic::REPLACEMENT
    );
    Failure::Refused { code: Code::Unimplemented, message }
}

/// Returns the failure for an update whose plan replaces the resource.
pub(super) fn needs_replacement(resource: Resource, plan: &Plan, urn: &Urn, order: Order) -> Failure {
    if resource.handler(Operation::Update).is_none() {
        return no_update_handler(resource, urn, order);
    }
    let message = format!(
        "updating resource: nothing was changed, because AWS cannot change {} in place.\n  \
         next step: revert that change, or replace the resource.{}{}",
        plan.replaces.iter().map(String::as_str).collect::<Vec<_>>().join(", "),
        data::loss(resource.cfn_type()),
        Topic::REPLACEMENT
    );
    Failure::Refused { code: Code::FailedPrecondition, message }
}

/// Returns a type's ID format: CloudFormation names joined by `|`. A nested part has its top-level property's name.
pub fn id_format(resource: Resource) -> String {
    let parts = resource.primary_identifier().iter().map(|path| {
        let mut names = path.split('/');
        let first = names.next().and_then(|name| resource.properties().get(name));
        first.map_or(path, metadata::view::Property::cfn_name).to_owned()
    });
    parts.collect::<Vec<_>>().join("|")
}

/// Checks the number of parts of an ID. JSON IDs pass, as do IDs with extra parts, because a part may contain `|`.
///
/// # Errors
///
/// The ID is empty or has too few parts.
pub fn check_id(resource: Resource, id: &str) -> Result<(), Failure> {
    let expected = resource.primary_identifier().len();
    let parts = id.split('|').count();
    if !id.is_empty() && (parts >= expected || id.starts_with('{')) {
        return Ok(());
    }
    let message = format!(
        "the ID `{id}` has {}, but {} requires {expected}; use the format `{}`",
        match id {
            "" => "no parts".to_owned(),
            _ if parts == 1 => "1 part".to_owned(),
            _ => format!("{parts} parts"),
        },
        resource.cfn_type(),
        id_format(resource)
    );
    Err(Failure::invalid_argument(message))
}

/// Checks an ID from the state, which may predate a change of the type's identifier.
///
/// # Errors
///
/// The ID is empty.
pub fn check_recorded_id(resource: Resource, id: &str) -> Result<(), Failure> {
    if id.is_empty() { check_id(resource, id) } else { Ok(()) }
}

/// The identifier that the inputs determine, if they have every part and no part is itself marked secret.
fn printable_identifier(resource: Resource, inputs: &Map) -> Option<String> {
    let parts = resource.primary_identifier();
    let parts = parts.iter().map(|path| match lookup(inputs, path)? {
        Value::String(text) => Some(text.clone()),
        Value::Number(number) => value::json::number(*number).map(|number| number.to_string()),
        _ => None,
    });
    parts.collect::<Option<Vec<_>>>().filter(|parts| !parts.is_empty()).map(|parts| parts.join("|"))
}

#[cfg(test)]
mod tests;
