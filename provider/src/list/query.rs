//! Validates a List query against the type's list handler and converts it to a Cloud Control resource model.

use cfn::ResourceSchema;
use cfn::list_inputs::ListHandlerSchema;
use lifecycle::inputs::{Given, Validation};
use lifecycle::model::{Object, convert, intern_type, remove_nulls};
use lifecycle::{Code, Failure, unconvertible};
use metadata::model;
use metadata::view::{Operation, Resource, Type};
use serde_json::Value as Json;
use value::Map;

/// A resource type that supports List, with the parent keys and filters for its list handler.
#[derive(Clone)]
pub(crate) struct Query {
    pub(super) resource: Resource,
    /// The `ResourceModel` as JSON; `None` for an empty query.
    pub(super) model: Option<String>,
}

impl Query {
    /// Validates `inputs`. `schema` returns the CloudFormation schema for a type name.
    pub(crate) fn new(
        resource: Resource,
        mut inputs: Map,
        schema: impl FnOnce(&str) -> Option<String>,
    ) -> Result<Self, Failure> {
        if resource.handler(Operation::List).is_none() {
            return Err(unsupported(resource.token()));
        }

        remove_nulls(&mut inputs);
        let schema = schema(resource.cfn_type()).and_then(|json| ResourceSchema::from_slice(json.as_bytes()).ok());
        let Some(handler) = schema.and_then(|schema| ListHandlerSchema::of(&schema, str::to_owned)) else {
            return match inputs.is_empty() {
                true => Ok(Self { resource, model: None }),
                false => Err(Failure::invalid_argument("List query is not supported for this resource type")),
            };
        };

        let query_type = query_type(&handler)?;
        let failures = Validation::of(query_type, &inputs, Given::default()).failures;
        if !failures.is_empty() {
            let mut reasons: Vec<_> = failures.into_iter().map(|failure| failure.reason).collect();
            reasons.sort_unstable();
            return Err(Failure::invalid_argument(reasons.join("; ")));
        }

        let mut model =
            convert::to_cfn(&inputs, Object::of(query_type)).map_err(|error| unconvertible(resource, &error))?;
        for (name, input) in model.as_object_mut().into_iter().flatten() {
            use_cfn_names(input, resource.properties().get_cfn(name).map_or(Type::Any, |property| property.ty()));
        }
        Ok(Self { resource, model: (!inputs.is_empty()).then(|| model.to_string()) })
    }
}

pub(crate) fn unsupported(token: &str) -> Failure {
    Failure::Refused { code: Code::Unimplemented, message: format!("resource type {token} does not support List") }
}

/// Renames the nested SDK names in an input that is also a property of the resource. Other keys are left for AWS to check.
fn use_cfn_names(input: &mut Json, ty: Type) {
    match (input, ty) {
        (Json::Array(items), Type::Array(element)) => {
            items.iter_mut().for_each(|item| use_cfn_names(item, element.get()))
        }
        (Json::Object(fields), Type::Object(object)) => {
            for property in object.properties().iter() {
                if let Some(mut field) = fields.remove(property.name()) {
                    use_cfn_names(&mut field, property.ty());
                    fields.insert(property.cfn_name().to_owned(), field);
                }
            }
        }
        (input, Type::Union(arms)) => arms.iter().for_each(|arm| use_cfn_names(input, arm)),
        _ => {}
    }
}

/// Describes the handler's inputs as a resource type, so that the validation and conversion of resources apply.
fn query_type(handler: &ListHandlerSchema) -> Result<Resource, Failure> {
    let properties = handler.properties.iter().map(|(cfn_name, property)| model::Property {
        name: cfn::naming::to_sdk(cfn_name),
        cfn_name: cfn_name.clone(),
        ty: match property.ty.as_deref() {
            Some("string") => model::Type::String,
            Some("integer") => model::Type::Integer,
            Some("number") => model::Type::Number,
            Some("boolean") => model::Type::Boolean,
            Some("array") => model::Type::Array(Box::default()),
            Some(_) | None => model::Type::Any,
        },
        input: true,
        required: handler.required.contains(cfn_name),
        default: None,
    });
    let mut properties: Vec<_> = properties.collect();
    // Two CloudFormation names can have the same SDK name. The required one sorts first and is retained.
    properties.sort_by(|left, right| (&left.name, !left.required).cmp(&(&right.name, !right.required)));
    properties.dedup_by(|left, right| left.name == right.name);
    intern_type(&model::Resource { properties, ..model::Resource::default() })
        .map_err(|error| Failure::invalid_argument(error.to_string()))
}
