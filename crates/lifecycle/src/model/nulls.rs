//! Separates nulls that mean "unset" from nulls that are data.
//!
//! SDKs send null for an omitted property, element or entry of a typed value. In free-form JSON a null is data:
//! `"ResultPath": null` makes a Step Functions state pass on its input, and `[null]` in an event pattern matches a null
//! field. Check removes the first kind, so the rest of the lifecycle treats every null in free-form JSON as data.
//!
//! An `ExtensionResource` keeps such nulls only if its type is built in. A private or third-party type loses them all.

use metadata::view::{Properties, Property, Resource, Type};
use value::{Map, Value};

use super::place::is_policy_name;
use super::union;
use super::writes::NOT_DOCUMENTS;

/// Removes the nulls that mean "unset", also inside secrets. Emptied containers stay, to match stored inputs.
pub(crate) fn remove_unset(resource: Resource, inputs: &mut Map) {
    if inputs.values().any(has_null) {
        UnsetRemover { resource, has_cfn_names: false }.members(inputs, resource.properties());
    }
}

/// [`remove_unset`] for properties under their CloudFormation names. Without a type, no null is known to be data.
pub fn remove_unset_cfn(resource: Option<Resource>, properties: &mut Map) {
    match resource {
        Some(resource) => UnsetRemover { resource, has_cfn_names: true }.members(properties, resource.properties()),
        None => remove_all(properties),
    }
}

/// Removes every null.
pub fn remove_all(members: &mut Map) {
    members.retain(|_, value| !is_null(value));
    members.values_mut().for_each(remove_inside);
}

/// Removes every null inside a value.
pub(crate) fn remove_inside(value: &mut Value) {
    remove_null_children(value);
    value.each_child_mut(remove_inside);
}

pub(crate) fn has_null(value: &Value) -> bool {
    value.any(&Value::is_null)
}

fn is_null(value: &Value) -> bool {
    value.unsecret().is_null()
}

fn remove_null_children(value: &mut Value) {
    match value {
        Value::Object(members) => members.retain(|_, member| !is_null(member)),
        Value::Array(items) => items.retain(|item| !is_null(item)),
        _ => {}
    }
}

#[derive(Clone, Copy)]
struct UnsetRemover {
    resource: Resource,
    has_cfn_names: bool,
}

impl UnsetRemover {
    fn members(self, members: &mut Map, properties: Properties) {
        members.retain(|_, value| !is_null(value));
        for (name, value) in members {
            let property = if self.has_cfn_names { properties.get_cfn(name) } else { properties.get(name) };
            match property {
                Some(property) if !self.rejects_nulls(property, value) => self.value(value, property.ty()),
                _ => remove_inside(value),
            }
        }
    }

    /// Whether the property is untyped and holds tags, a policy or another value in which null cannot be valid.
    fn rejects_nulls(self, property: Property, value: &Value) -> bool {
        let name = property.name();
        let is_untyped = match property.ty() {
            Type::Object(object) => object.properties().is_empty(),
            Type::Array(element) | Type::Map(element) => matches!(element.get(), Type::Any),
            Type::Union(arms) => arms.iter().all(|arm| !has_properties(arm)),
            _ => true,
        };
        // A filter policy of SNS is an event pattern.
        let is_listed =
            NOT_DOCUMENTS.contains(&name) || (is_policy_name(name) && !name.eq_ignore_ascii_case("filterPolicy"));
        is_untyped
            && ((is_listed && self.resource.cfn_type().starts_with("AWS::"))
                || self.resource.tags().is_some_and(|tags| tags.property == name)
                || value.unsecret().get("Statement").is_some())
    }

    fn value(self, value: &mut Value, ty: Type) {
        match (value, ty) {
            (Value::Secret(inner), _) => self.value(inner, ty),
            (value, Type::Union(arms)) => match union::choose(arms, value) {
                // An untyped arm beside a typed one is the same structure under CloudFormation names.
                Type::Any | Type::Union(_) if arms.iter().any(has_properties) => remove_inside(value),
                Type::Union(_) => {}
                arm => self.value(value, arm),
            },
            (Value::Object(members), Type::Object(object)) if !object.properties().is_empty() => {
                self.members(members, object.properties());
            }
            (_, Type::Any | Type::Object(_)) => {}
            (value, Type::Array(element) | Type::Map(element)) => {
                remove_null_children(value);
                value.each_child_mut(|child| self.value(child, element.get()));
            }
            (value, _) => remove_inside(value),
        }
    }
}

fn has_properties(ty: Type) -> bool {
    match ty {
        Type::Object(object) => !object.properties().is_empty(),
        Type::Array(element) | Type::Map(element) => has_properties(element.get()),
        Type::Union(arms) => arms.iter().any(has_properties),
        _ => false,
    }
}
