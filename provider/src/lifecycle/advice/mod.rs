//! Adds a "next step" line to Cloud Control errors. Also checks IDs and formats warnings.
//!
//! The next step is added here rather than in the client, because it depends on the resource, its inputs and the plan.

use metadata::view::{Operation, Resource};
use value::{Map, Urn, Value};

use crate::aws::cloud_control::classify::ErrorClass;
use crate::aws::cloud_control::error::CloudErrorKind;
use crate::aws::cloud_control::status::code;
use crate::aws::cloud_control::{CloudError, failure};
use crate::change::plan::Plan;
use crate::diagnostics::hints::{CHECK_NETWORK, import_command_for, shell_quote};
use crate::model::marks::Mark;
use crate::model::place::{Object, lookup};
use crate::model::requests::{Code, Failure};

mod access_denied;
pub(super) mod beyond_update;
pub(crate) mod collision;
pub(crate) mod data;
pub(super) mod hidden;
pub mod interrupted;
mod mentions;
pub(super) mod refusal;
mod service_errors;
pub(super) mod shared_lists;
pub(super) mod unapplied;
pub(super) mod unfinished;
pub(super) mod unseen_inputs;

pub(crate) use access_denied::actions as iam_actions;
use interrupted::{CHECK_REQUESTS, REFRESH_FIRST, RESUME, RETRY};

/// Returns a failure with this message and the error's gRPC code.
pub fn to_failure(error: &CloudError, message: String) -> Failure {
    Failure::Refused { code: code(error), message }
}

fn with_next_step(error: &CloudError, next: &str) -> String {
    format!("{}{NEXT_STEP}{next}", error.message)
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

const NEXT_STEP: &str = "\n  next step: ";
/// The first advice after a collision. An import of a renamed resource would work too, but loses its history.
pub(crate) const ALIASES: &str =
    "if the program has renamed or moved this resource, list its old name in the resource option `aliases`";
const CHECK_ENDPOINT: &str = "check that the endpoint is AWS Cloud Control and that no proxy alters its responses";
const EXTEND_TIMEOUT: &str = "increase the resource's `customTimeouts` if it needs more time, then ";
/// For a resource that is in the state but may not match the program.
const READ_FIRST: &str = "run the command again; the resource is in the state and will be refreshed first";
/// Returns the next step that does not depend on the inputs.
fn general(resource: Resource, operation: Operation, error: &CloudError) -> String {
    match &error.kind {
        CloudErrorKind::Service { code } => {
            service_errors::next_step(resource, operation, ErrorClass::of(code), failure::summary(&error.message))
        }
        CloudErrorKind::Credentials { next } => next.clone(),
        CloudErrorKind::Unreachable => CHECK_NETWORK.to_owned(),
        CloudErrorKind::TimedOut => match operation {
            Operation::Read | Operation::List => format!("{EXTEND_TIMEOUT}run the command again"),
            Operation::Create | Operation::Update | Operation::Delete => format!("{EXTEND_TIMEOUT}{REFRESH_FIRST}"),
        },
        CloudErrorKind::Canceled => match operation {
            Operation::Read | Operation::List => RETRY.to_owned(),
            Operation::Create | Operation::Update | Operation::Delete => REFRESH_FIRST.to_owned(),
        },
        CloudErrorKind::NotStarted => RETRY.to_owned(),
        CloudErrorKind::Malformed => CHECK_ENDPOINT.to_owned(),
        CloudErrorKind::MadeBefore => READ_FIRST.to_owned(),
    }
}

/// Formats the error message of a failed Create.
pub fn create(resource: Resource, urn: &Urn, inputs: &Map, error: &CloudError) -> String {
    // Prefer the inputs, because the reported identifier may not be importable.
    let id = printable_identifier(resource, inputs)
        .or_else(|| error.existing.as_deref().map(str::to_owned))
        .unwrap_or_else(|| id_format(resource));
    // An extension resource has no known primary identifier, and its import id includes the type name.
    let id = match (resource.primary_identifier().is_empty(), id.as_str()) {
        (true, "") => format!("{}#Identifier", resource.cfn_type()),
        (true, _) => format!("{}#{id}", resource.cfn_type()),
        (false, _) => id,
    };
    let import = import_command_for(resource.token(), urn.name(), &id);
    let next = match (class(error), &error.kind, error.kept) {
        (Some(ErrorClass::AlreadyExists), _, _) => {
            const KEEPERS: &str = "`retainOnDelete`, `deletedWith` or a failed replacement";
            // A forced replacement looks like any other create, so this cannot be limited to replacements.
            let retained = json_identifier(resource, &id)
                .map(|id| format!(";\n    if {KEEPERS} has left it, set `import: {id}` for one run"));
            format!(
                "{ALIASES};\n    if another resource of the stack has the name and gives it up in this run, delete it first: \
                 run `pulumi up` with a `--target` for it and for each of its dependents;\n    \
                 if this run replaces this resource, as with `--replace` or `replaceWith`, set the resource option \
                 `deleteBeforeReplace` and force the replacement with `--replace`{}{};\n    if the stack does not have it, run \
                 {import} to manage it, or choose another name",
                data::cost(resource.cfn_type()).map(|cost| format!(" ({cost})")).unwrap_or_default(),
                retained.unwrap_or_default()
            )
        }
        (Some(ErrorClass::ClientTokenConflict), _, _) => format!(
            "AWS may have executed a different request with the same client token; if the resource exists, run \
             {import}, otherwise retry"
        ),
        (Some(ErrorClass::RequestUnknown), _, false) => {
            format!("{CHECK_REQUESTS}; if the resource exists, run {import}")
        }
        (Some(class), _, _) if error.existing.is_some() && is_about_the_resource(class) => {
            format!(
                "{ALIASES}; if the existing resource is yours but not in the stack, run {import} to manage it, otherwise choose another name"
            )
        }
        (_, CloudErrorKind::TimedOut, true) => format!("{EXTEND_TIMEOUT}{RESUME}"),
        (_, CloudErrorKind::Canceled, true) => RESUME.to_owned(),
        (_, CloudErrorKind::Unreachable, true) => format!("{CHECK_NETWORK}, then {RESUME}"),
        (_, CloudErrorKind::Malformed, true) => format!("{RESUME}; if that does not help, {CHECK_ENDPOINT}"),
        // Neither the state nor the journal has the resource.
        (_, CloudErrorKind::TimedOut, false) => {
            format!("{EXTEND_TIMEOUT}{CHECK_REQUESTS}; if the resource exists, run {import}")
        }
        (_, CloudErrorKind::Canceled, false) => format!("{CHECK_REQUESTS}; if the resource exists, run {import}"),
        _ => general(resource, Operation::Create, error),
    };
    with_next_step(error, &next)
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
pub fn partly_created(resource: Resource, urn: &Urn, inputs: &Map, error: &CloudError) -> String {
    match &error.kind {
        CloudErrorKind::TimedOut => with_next_step(error, &format!("{EXTEND_TIMEOUT}{READ_FIRST}")),
        CloudErrorKind::Canceled | CloudErrorKind::MadeBefore => with_next_step(error, READ_FIRST),
        // A retry collided with its own earlier attempt.
        _ if class(error) == Some(ErrorClass::AlreadyExists) => with_next_step(error, READ_FIRST),
        CloudErrorKind::Service { .. }
        | CloudErrorKind::Unreachable
        | CloudErrorKind::Credentials { .. }
        | CloudErrorKind::NotStarted
        | CloudErrorKind::Malformed => create(resource, urn, inputs, error),
    }
}

/// Formats the error message of a Create that succeeded but whose resource could not be read.
pub(super) fn unread_create(resource: Resource, urn: &Urn, inputs: &Map, error: &CloudError) -> String {
    match class(error) {
        Some(ErrorClass::NotFound) => with_next_step(
            error,
            "AWS created the resource but cannot read it; it is in the state, so run the command again, which \
             replaces it if it is still not found; one that Cloud Control cannot reach must be deleted by hand",
        ),
        _ => partly_created(resource, urn, inputs, error),
    }
}

/// Formats the error message of a failed Read.
pub fn read(resource: Resource, id: &str, error: &CloudError) -> String {
    let next = wrong_id(resource, id, error).unwrap_or_else(|| general(resource, Operation::Read, error));
    with_next_step(error, &next)
}

/// Formats the error message of a failed List.
pub(crate) fn list(resource: Resource, error: &CloudError) -> String {
    with_next_step(error, &general(resource, Operation::List, error))
}

/// Suggests the ID format if AWS rejected an ID with the wrong number of parts.
fn wrong_id(resource: Resource, id: &str, error: &CloudError) -> Option<String> {
    let is_rejected = matches!(class(error), Some(ErrorClass::Validation | ErrorClass::InvalidRequest));
    // An extension resource has no known primary identifier, so any number of parts may be right.
    let has_wrong_part_count = ![0, id.split('|').count()].contains(&resource.primary_identifier().len());
    (is_rejected && has_wrong_part_count).then(|| format!("use an ID in the format `{}`", id_format(resource)))
}

/// Formats the error message of a failed Update.
pub fn update(resource: Resource, plan: &Plan, urn: &Urn, error: &CloudError) -> String {
    let next = beyond_update::next_step(resource, plan, urn, error);
    let next = next.unwrap_or_else(|| general(resource, Operation::Update, error));
    with_next_step(error, &next)
}

/// Formats the error message of an Update whose outcome is unknown.
pub fn unsettled_update(resource: Resource, plan: &Plan, urn: &Urn, error: &CloudError) -> String {
    match &error.kind {
        CloudErrorKind::TimedOut => with_next_step(error, &format!("{EXTEND_TIMEOUT}{READ_FIRST}")),
        CloudErrorKind::MadeBefore => with_next_step(error, READ_FIRST),
        CloudErrorKind::Canceled
        | CloudErrorKind::Service { .. }
        | CloudErrorKind::Unreachable
        | CloudErrorKind::Credentials { .. }
        | CloudErrorKind::NotStarted
        | CloudErrorKind::Malformed => update(resource, plan, urn, error),
    }
}

/// Returns the required, write-only, create-only top-level properties. Neither the live model nor a patch contains
/// them, so Cloud Control may reject every update.
pub fn unpatchable_properties(resource: Resource) -> Vec<&'static str> {
    let object = Object::of(resource);
    let properties = resource.properties().iter().filter(|property| property.required()).filter(|property| {
        let place = object.place(*property);
        place.is_write_only() && place.marks.covered(Mark::CreateOnly)
    });
    properties.map(metadata::view::Property::name).collect()
}

/// Explains why [`unpatchable_properties`] can prevent updates.
pub fn cannot_be_patched(unpatchable: &[&str]) -> String {
    format!(
        "the type requires {} in every update, but these properties are write-only and create-only, so the \
         resource may need to be replaced",
        unpatchable.join(", ")
    )
}

/// Formats the error message of a failed Delete.
pub fn delete(resource: Resource, id: &str, error: &CloudError) -> String {
    let next = wrong_id(resource, id, error).unwrap_or_else(|| general(resource, Operation::Delete, error));
    with_next_step(error, &next)
}

/// Returns the command that forces a replacement.
pub(crate) fn replace(urn: &Urn) -> String {
    format!("`pulumi up --replace {}`", shell_quote(urn.as_str()))
}

/// Returns the failure for updating a type that has no update handler.
pub fn no_update(resource: Resource, urn: &Urn) -> Failure {
    let message = format!(
        "{} cannot be updated in place: it has no update handler; run {} to replace it{}",
        resource.cfn_type(),
        replace(urn),
        data::cost_clause(resource.cfn_type())
    );
    Failure::Refused { code: Code::Unimplemented, message }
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

/// Cloud Control's other spelling of an ID, in YAML's quotes: `'{"FunctionName":"resize"}'`.
///
/// The engine imports nothing if the option `import` repeats the ID that the state has, so such an import needs this one.
fn json_identifier(resource: Resource, id: &str) -> Option<String> {
    let names = resource.primary_identifier();
    let part = |(name, part): (&str, &str)| Some((resource.properties().get(name)?.cfn_name().to_owned(), part.into()));
    let parts: serde_json::Map<_, _> =
        names.iter().zip(id.splitn(names.len(), '|')).map(part).collect::<Option<_>>()?;
    (!parts.is_empty()).then(|| format!("'{}'", serde_json::Value::Object(parts).to_string().replace('\'', "''")))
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
