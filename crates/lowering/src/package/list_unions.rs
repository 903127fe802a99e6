//! Publishes a union that has a list arm as an untyped value.
//!
//! Pulumi's Python runtime rejects a list wherever the declared type is a union, so `key_schema=[...]` would fail
//! before any RPC. Go declares unions as untyped anyway. The inventory and the runtime metadata keep the union.
//!
//! SDK generators omit classes that no resource refers to, and programs use those of the arms, such as
//! `GuardHookS3LocationArray` in Go. So the arms become the properties of an overlay resource, for which the generators
//! emit no class.
//!
//! That resource is the module's `UntypedUnionArms`, and it cannot be created.
//!
//! For programs, TypeScript then accepts more, and in .NET and Java the property becomes a plain object. Python does
//! not translate the keys of a dict in a union or an untyped value. The provider's Check therefore translates
//! `attribute_name` to `attributeName` if all keys belong to one object arm and no arm is a map.

use std::collections::BTreeMap;

use serde::Serialize;
use serde_json::{Value, json};

use super::tokens::{PACKAGE, module_of};
use super::{Package, Properties, ResourceSpec, TypeDefinition, TypeSpec};

/// The name of a module's overlay resource.
const HOLDER: &str = "UntypedUnionArms";

impl TypeSpec {
    /// Whether this is a union that SDKs see as an untyped value.
    pub(crate) fn is_list_union(&self) -> bool {
        matches!(self, TypeSpec::Union(_)) && self.admits_list()
    }

    fn admits_list(&self) -> bool {
        match self {
            TypeSpec::Union(arms) => arms.iter().any(TypeSpec::admits_list),
            other => matches!(other, TypeSpec::Array(_)),
        }
    }
}

/// An entry of the `resources` section.
#[derive(Serialize)]
#[serde(untagged)]
pub(crate) enum Entry<'a> {
    Resource(&'a ResourceSpec),
    Holder(Value),
}

/// Returns the `resources` section: the package's resources and the overlay resources.
pub(crate) fn resources(package: &Package) -> BTreeMap<String, Entry<'_>> {
    let objects = package.types.iter().filter_map(|(token, definition)| match definition {
        TypeDefinition::Object(object) => Some((&**token, &object.properties)),
        TypeDefinition::Enum(_) => None,
    });
    let owners = package.resources.iter().flat_map(|(token, resource)| {
        [&resource.inputs, &resource.properties].map(|properties: &Properties| (token.as_str(), properties))
    });
    let mut modules: BTreeMap<&str, Vec<&TypeSpec>> = BTreeMap::new();
    for (token, properties) in owners.chain(objects) {
        for property in properties.values() {
            hidden_arms(&property.ty, false, modules.entry(module_of(token)).or_default());
        }
    }
    let holders = modules.into_iter().filter(|(_, arms)| !arms.is_empty());
    let holders = holders.map(|(module, arms)| (format!("{PACKAGE}:{module}:{HOLDER}"), Entry::Holder(holder(&arms))));
    holders.chain(package.resources.iter().map(|(token, spec)| (token.clone(), Entry::Resource(spec)))).collect()
}

/// Collects the arms of list unions that refer to a named type.
fn hidden_arms<'a>(ty: &'a TypeSpec, is_arm: bool, found: &mut Vec<&'a TypeSpec>) {
    if let TypeSpec::Union(arms) = ty {
        for arm in arms {
            hidden_arms(arm, is_arm || ty.is_list_union(), found);
        }
        return;
    }
    if is_arm && has_reference(ty) && !found.contains(&ty) {
        found.push(ty);
    }
    if let TypeSpec::Array(element) | TypeSpec::Map(element) = ty {
        hidden_arms(element, false, found);
    }
}

fn has_reference(ty: &TypeSpec) -> bool {
    match ty {
        TypeSpec::Array(element) | TypeSpec::Map(element) => has_reference(element),
        TypeSpec::Union(arms) => arms.iter().any(has_reference),
        other => other.token().is_some(),
    }
}

fn holder(arms: &[&TypeSpec]) -> Value {
    let properties: BTreeMap<_, _> = arms.iter().enumerate().map(|(index, arm)| (format!("arm{index}"), arm)).collect();
    json!({
        "description": "Cannot be created. Keeps the classes that this module's untyped properties accept in the SDKs.",
        "inputProperties": properties,
        "isOverlay": true,
        "properties": properties,
        "type": "object",
    })
}
