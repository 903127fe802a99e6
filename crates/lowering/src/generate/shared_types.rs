//! Makes a type that several resources share fit all of them, and finds the inputs that the SDK types still lack.

use std::collections::HashSet;

use metadata::model::{self, Type};

use crate::package::{Package, Properties, PropertySpec, TypeDefinition, TypeSpec};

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

/// Returns the inputs that the provider accepts but a typed program cannot write, as `TOKEN.PATH`.
pub(super) fn unreachable_inputs(package: &Package, resources: &[model::Resource]) -> Vec<String> {
    let mut found = Vec::new();
    for resource in resources {
        let Some(spec) = package.resources.get(&resource.token) else { continue };
        let mut walk = Walk { package, resource, seen: HashSet::new(), pending: Vec::new(), found: &mut found };
        walk.members(&resource.properties, &spec.inputs, &resource.token);
        // A queue instead of recursion, because a chain of definitions can be long.
        while let Some(Pair { accepted, declared, path }) = walk.pending.pop() {
            walk.compare(accepted, declared, path);
        }
    }
    found.sort_unstable();
    found
}

/// The runtime type and the SDK type at one path.
struct Pair<'a> {
    accepted: &'a Type,
    declared: &'a TypeSpec,
    path: String,
}

struct Walk<'a, 'f> {
    package: &'a Package,
    resource: &'a model::Resource,
    /// The runtime objects that were compared, each with the token of the SDK type.
    seen: HashSet<(u32, &'a str)>,
    pending: Vec<Pair<'a>>,
    found: &'f mut Vec<String>,
}

impl<'a> Walk<'a, '_> {
    fn members(&mut self, accepted: &'a [model::Property], declared: &'a Properties, parent: &str) {
        for property in accepted.iter().filter(|property| property.input) {
            let path = format!("{parent}.{}", property.name);
            match declared.get(&property.name) {
                Some(spec) => self.pending.push(Pair { accepted: &property.ty, declared: &spec.ty, path }),
                None => self.found.push(path),
            }
        }
    }

    fn compare(&mut self, accepted: &'a Type, declared: &'a TypeSpec, path: String) {
        let accepted = if let Type::Union(arms) = accepted { arms.as_slice() } else { std::slice::from_ref(accepted) };
        let declared =
            if let TypeSpec::Union(arms) = declared { arms.as_slice() } else { std::slice::from_ref(declared) };
        // The provider accepts further formats of some values, so one arm that fits is enough.
        let mut fits = declared.contains(&TypeSpec::Any);
        for arm in accepted {
            for spec in declared {
                fits |= self.fits(arm, spec, declared.len() == 1 && accepted.len() == 1, &path);
            }
        }
        if !fits {
            self.found.push(path);
        }
    }

    /// Whether the outermost kinds agree. Queues the values inside them.
    fn fits(&mut self, accepted: &'a Type, declared: &'a TypeSpec, is_only_arm: bool, path: &str) -> bool {
        let package = self.package;
        let definition = declared.token().and_then(|token| Some((&**token, package.types.get(token)?)));
        match (accepted, declared, definition) {
            (Type::Array(accepted), TypeSpec::Array(declared), _)
            | (Type::Map(accepted), TypeSpec::Map(declared), _) => {
                self.pending.extend(is_only_arm.then(|| Pair { accepted, declared, path: path.to_owned() }));
                true
            }
            (Type::Object(index), _, Some((token, TypeDefinition::Object(object)))) => {
                let Some(own) = self.resource.types.get(*index as usize) else { return true };
                // A list of tags has a shared type with another token.
                if (is_only_arm || own.token == token) && self.seen.insert((*index, token)) {
                    self.members(&own.properties, &object.properties, path);
                }
                true
            }
            (Type::Any | Type::Union(_), ..)
            | (Type::Boolean, TypeSpec::Boolean, _)
            | (Type::Integer | Type::Number, TypeSpec::Integer | TypeSpec::Number, _)
            | (Type::String | Type::Enum(_), TypeSpec::String, _)
            | (Type::String | Type::Enum(_), _, Some((_, TypeDefinition::Enum(_)))) => true,
            _ => false,
        }
    }
}
