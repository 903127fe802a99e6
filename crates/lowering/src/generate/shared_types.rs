//! Makes a type that several resources share fit all of them.

use crate::package::{PropertySpec, TypeDefinition};

/// Adds the properties of the type that `later` replaces. A property is required only if both require it.
pub(super) fn merge(later: &mut TypeDefinition, earlier: Option<&TypeDefinition>) {
    let (TypeDefinition::Object(later), Some(TypeDefinition::Object(earlier))) = (later, earlier) else { return };
    later.required.retain(|name| earlier.required.contains(name));
    for (name, spec) in &earlier.properties {
        if !later.properties.contains_key(name) {
            // SDKs would apply the flag to every resource with this type. The provider plans replacements itself.
            later.properties.insert(name.clone(), PropertySpec { replace_on_changes: false, ..spec.clone() });
            later.irreversible.extend(earlier.irreversible.get(name).map(|cfn_name| (name.clone(), cfn_name.clone())));
            later.cfn_names.extend(earlier.cfn_names.get(name).map(|cfn_name| (name.clone(), cfn_name.clone())));
        }
    }
}
