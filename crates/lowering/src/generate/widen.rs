//! Adds the types in [`WIDENED`] to the finished package and to the runtime metadata.

use crate::compat::widened::{WIDENED, Widening};
use crate::package::{Package, Properties, TypeDefinition, TypeSpec};
use metadata::model::{self, Type};

/// Widens inputs and the matching outputs: the Python SDK fails on an output that is not a member of its enum.
pub(super) fn apply(package: &mut Package, resources: &mut [model::Resource]) {
    for token in WIDENED.keys() {
        if let Some(TypeDefinition::Object(object)) = package.types.get_mut(token.as_str()) {
            widen_specs(token, &mut object.properties);
        }
        if let Some(resource) = package.resources.get_mut(token) {
            widen_specs(token, &mut resource.inputs);
            widen_specs(token, &mut resource.properties);
        }
    }
    for resource in resources {
        if let Some(getter) = resource.getter.as_ref().and_then(|getter| package.functions.get_mut(&getter.token)) {
            for object in getter.inputs.iter_mut().chain([&mut getter.outputs]) {
                widen_specs(&resource.token, &mut object.properties);
            }
        }
        widen_views(&resource.token, &mut resource.properties);
        for object in &mut resource.types {
            widen_views(&object.token, &mut object.properties);
        }
    }
}

fn widen_specs(token: &str, properties: &mut Properties) {
    for (name, widening) in WIDENED.get(token).into_iter().flatten() {
        if let Some(property) = properties.get_mut(*name) {
            widen_spec(&mut property.ty, widening);
        }
    }
}

fn widen_spec(ty: &mut TypeSpec, widening: &Widening) {
    let extra = widening.extra.clone();
    match ty {
        // SDKs keep the list, whose elements name their keys. A union would change the Go type of the output.
        _ if matches!(extra, TypeSpec::Map(_)) => {}
        TypeSpec::Array(element) | TypeSpec::Map(element) if extra == TypeSpec::String => widen_spec(element, widening),
        TypeSpec::Union(arms) => *arms = with_arm(std::mem::take(arms), extra, widening),
        _ if *ty == extra => {}
        _ => *ty = TypeSpec::Union(with_arm(vec![ty.clone()], extra, widening)),
    }
}

fn widen_views(token: &str, properties: &mut [model::Property]) {
    for (name, widening) in WIDENED.get(token).into_iter().flatten() {
        if let Some(property) = properties.iter_mut().find(|property| property.name == *name) {
            widen_view(&mut property.ty, widening);
        }
    }
}

fn widen_view(ty: &mut Type, widening: &Widening) {
    let extra = if widening.extra == TypeSpec::String { Type::String } else { Type::Any };
    match ty {
        // The untyped map accepts entries as a template spells them.
        Type::Array(element) if matches!(widening.extra, TypeSpec::Map(_)) => {
            let map = Type::Map(element.clone());
            *ty = Type::Union(vec![ty.clone(), map, Type::Map(Box::new(Type::Any))]);
        }
        Type::Array(element) | Type::Map(element) if extra == Type::String => widen_view(element, widening),
        // A runtime enum already accepts any string; an unknown value is a warning by default.
        Type::Enum(_) if extra == Type::String => {}
        Type::Union(arms) => *arms = with_arm(std::mem::take(arms), extra, widening),
        _ if *ty == extra => {}
        _ => *ty = Type::Union(with_arm(vec![ty.clone()], extra, widening)),
    }
}

fn with_arm<T: PartialEq>(mut arms: Vec<T>, extra: T, widening: &Widening) -> Vec<T> {
    if !arms.contains(&extra) {
        arms.insert(if widening.released { 0 } else { arms.len() }, extra);
    }
    arms
}
