//! Describes the arms of the unions that SDKs see as untyped values.

use std::collections::BTreeMap;

use super::{MAX_PATHS, push_paragraph};
use crate::package::{Package, PropertySpec, Token, TypeDefinition, TypeSpec};

pub(super) fn append(package: &mut Package) {
    let types = Vec::from_iter(untyped(package).map(|property| property.ty.clone()));
    let shapes = Vec::from_iter(types.iter().map(|ty| describe(ty, &package.types)));
    for (property, shapes) in untyped(package).zip(shapes) {
        push_paragraph(&mut property.description, &format!("The value is {shapes}."));
    }
}

fn untyped(package: &mut Package) -> impl Iterator<Item = &mut PropertySpec> {
    let resources = package.resources.values_mut().flat_map(|it| [&mut it.inputs, &mut it.properties]);
    let results = package.functions.values_mut().map(|it| &mut it.outputs.properties);
    let objects = package.types.values_mut().filter_map(|definition| match definition {
        TypeDefinition::Object(object) => Some(&mut object.properties),
        TypeDefinition::Enum(_) => None,
    });
    let properties = resources.chain(results).chain(objects).flatten().map(|(_, property)| property);
    properties.filter(|property| has_list_union(&property.ty))
}

fn has_list_union(ty: &TypeSpec) -> bool {
    match ty {
        TypeSpec::Array(element) | TypeSpec::Map(element) => has_list_union(element),
        other => other.is_list_union(),
    }
}

fn describe(ty: &TypeSpec, types: &BTreeMap<Token, TypeDefinition>) -> String {
    match ty {
        TypeSpec::Any => "any JSON".to_owned(),
        TypeSpec::Boolean => "a boolean".to_owned(),
        TypeSpec::Integer => "an integer".to_owned(),
        TypeSpec::Number => "a number".to_owned(),
        TypeSpec::String | TypeSpec::Region => "a string".to_owned(),
        TypeSpec::Array(item) => format!("a list whose items are each {}", describe(item, types)),
        TypeSpec::Map(value) => format!("a map whose values are each {}", describe(value, types)),
        TypeSpec::Union(arms) => {
            // A collection comes last, so that the alternatives do not read as those of its items.
            let mut arms = Vec::from_iter(arms);
            arms.sort_by_key(|arm| matches!(arm, TypeSpec::Array(_) | TypeSpec::Map(_)));
            Vec::from_iter(arms.iter().map(|arm| describe(arm, types))).join(", or ")
        }
        TypeSpec::Ref(token) => {
            let name = token.rsplit(':').next().unwrap_or_default();
            match types.get(token) {
                Some(TypeDefinition::Object(object)) if !object.properties.is_empty() => {
                    let keys = object.properties.keys().take(MAX_PATHS).map(|key| format!("`{key}`"));
                    let more = (object.properties.len() > MAX_PATHS).then(|| "…".to_owned());
                    format!("`{name}` ({})", Vec::from_iter(keys.chain(more)).join(", "))
                }
                _ => format!("`{name}`"),
            }
        }
    }
}
