//! Reads a resource by the parts of its primary identifier.

use cfn::naming::to_sdk;
use lifecycle::cloud::message_patterns::{MAIN_ASSOCIATION, REDIRECTED, contains_any};
use lifecycle::cloud::{CloudError, CloudErrorKind, DEFAULT_DEADLINE, Model, Operation};
use lifecycle::model::convert;
use lifecycle::state::mark_result_credentials;
use lifecycle::{Failure, advice, unconvertible};
use metadata::view::{Resource, Type};
use value::{Map, Value};

use super::{Arguments, Context, not_found};

pub(super) async fn get(resource: Resource, arguments: Arguments<'_>, context: &Context<'_>) -> Result<Map, Failure> {
    let names = resource.getter().into_iter().flat_map(|getter| getter.ids.iter());
    let id = names.map(|name| identifier_part(resource, name, arguments)).collect::<Result<Vec<_>, _>>()?.join("|");
    let Some(mut outputs) = to_outputs(resource, &id, read(resource, &id, context).await)? else {
        return Err(not_found(&format!("resource not found: no {} {id:?}", resource.cfn_type()), context));
    };
    mark_result_credentials(resource, &mut outputs);
    // A resource renames properties that Pulumi reserves (`Id` is `awsId`). A function's result does not.
    let result_name =
        |name: String| resource.properties().get(&name).map_or(name, |property| to_sdk(property.cfn_name()));
    Ok(outputs.into_iter().map(|(name, value)| (result_name(name), value)).collect())
}

/// Returns the outputs of a listed resource, or `None` if it was deleted since or is not of this type and region.
pub(super) async fn read_listed(resource: Resource, id: &str, context: &Context<'_>) -> Result<Option<Map>, Failure> {
    match read(resource, id, context).await {
        Err(error) if is_foreign(&error) => Ok(None),
        model => to_outputs(resource, id, model),
    }
}

/// Only a message that AWS is known to give counts, because any other failure may hide a resource that matches.
fn is_foreign(error: &CloudError) -> bool {
    matches!(error.kind, CloudErrorKind::Service { .. })
        && [REDIRECTED, MAIN_ASSOCIATION].into_iter().any(|patterns| contains_any(error.aws_message(), patterns))
}

async fn read(resource: Resource, id: &str, context: &Context<'_>) -> Result<Option<Model>, CloudError> {
    let operation = Operation { urn: "", type_name: resource.cfn_type(), deadline: DEFAULT_DEADLINE, secrets: None };
    context.cloud.read(&operation, id).await
}

fn to_outputs(resource: Resource, id: &str, model: Result<Option<Model>, CloudError>) -> Result<Option<Map>, Failure> {
    let model = model.map_err(|error| advice::to_failure(&error, advice::read(resource, id, &error)))?;
    let outputs = model.map(|model| convert::from_cfn(&model, resource.properties()));
    outputs.transpose().map_err(|error| unconvertible(resource, &error))
}

fn identifier_part(resource: Resource, name: &str, arguments: Arguments<'_>) -> Result<String, Failure> {
    let property = resource.properties().iter().find(|property| to_sdk(property.cfn_name()) == name);
    let ty = property.map_or(Type::String, |property| property.ty());
    match (arguments.get(name), ty) {
        (None, _) => Err(Failure::invalid_argument(format!("missing identifier property {name:?}"))),
        (Some(Value::String(part)), _) => Ok(part.clone()),
        (Some(other), Type::String | Type::Enum(_)) => Err(Failure::invalid_argument(format!(
            "identifier property {name:?}, expected type string, found {:?}",
            other.type_name()
        ))),
        // Cloud Control writes parts of other types as JSON.
        (Some(other), _) => {
            let place =
                lifecycle::model::Object::of(resource).member(property.map_or(name, |property| property.name())).1;
            let json = convert::value_to_cfn(other, place, convert::Select::All);
            let json = json.map_err(|error| unconvertible(resource, &error.under(name)))?;
            Ok(json.unwrap_or_default().to_string())
        }
    }
}
