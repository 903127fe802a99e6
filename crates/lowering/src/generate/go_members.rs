//! Renames the enum members that would be declared twice in the Go SDK.
//!
//! For an enum `Kind` that is an input, Go has the function `KindPtr`, and for a list or map of it the type `KindArray`
//! or `KindMap`. A member's constant is named in the same way. Other enums keep such members, as in the Go provider.

use std::collections::BTreeSet;

use crate::package::{Package, Token, TypeDefinition, TypeSpec};

pub(super) fn rename(package: &mut Package) {
    for (token, wrapper) in wrappers(package) {
        let Some(TypeDefinition::Enum(enumeration)) = package.types.get_mut(&token) else { continue };
        let Some(position) = enumeration.values.iter().position(|member| member.name == wrapper) else { continue };
        let mut name = format!("{wrapper}Type");
        while enumeration.values.iter().any(|member| member.name == name) {
            name += "Type";
        }
        enumeration.values[position].name = name;
    }
}

/// Returns each enum that an input can hold, with the suffix of each of its wrappers.
fn wrappers(package: &Package) -> BTreeSet<(Token, &'static str)> {
    let inputs = package.resources.values().flat_map(|resource| resource.inputs.values());
    let mut pending = Vec::from_iter(inputs.map(|property| (&property.ty, "Ptr")));
    let (mut visited, mut found) = (BTreeSet::new(), BTreeSet::new());
    while let Some((ty, wrapper)) = pending.pop() {
        match ty {
            TypeSpec::Array(item) => pending.push((item, "Array")),
            TypeSpec::Map(value) => pending.push((value, "Map")),
            TypeSpec::Union(arms) => pending.extend(arms.iter().map(|arm| (arm, "Ptr"))),
            TypeSpec::Ref(token) => match package.types.get(token) {
                Some(TypeDefinition::Enum(_)) => found.extend([(token.clone(), "Ptr"), (token.clone(), wrapper)]),
                Some(TypeDefinition::Object(object)) if visited.insert(token) => {
                    pending.extend(object.properties.values().map(|property| (&property.ty, "Ptr")));
                }
                _ => {}
            },
            _ => {}
        }
    }
    found
}
