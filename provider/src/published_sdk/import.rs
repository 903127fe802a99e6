//! Omits the imported inputs that the published SDK cannot express.
//!
//! The checkpoint in the outputs keeps them, so the next run treats them like any imported value that a program omits,
//! and leaves them unchanged in AWS.

use std::collections::BTreeSet;

use lifecycle::model::union;
use metadata::view::{Properties, Resource, Type};
use value::{Map, Value};

use super::missing::{Missing, SDK_VERSION};

/// Removes the inputs that the SDK lacks. Returns a warning if there are any, or if it lacks the whole type.
/// `token` is the one that the import names, which may be the resource's alias.
pub(crate) fn omit_missing(token: &str, resource: Resource, inputs: &mut Map) -> Option<String> {
    let missing = Missing::load();
    if missing.lacks_resource(token) {
        return Some(format!(
            "the published SDK {SDK_VERSION} has no class for {token}; if yours has none either, generate an SDK from \
             this provider to declare the resource"
        ));
    }
    let mut walk = Walk { missing, omitted: BTreeSet::new() };
    walk.visit_object(token, resource.properties(), inputs, "");
    let paths = Vec::from_iter(walk.omitted).join(", ");
    (!paths.is_empty()).then(|| {
        format!(
            "the imported inputs omit properties that the published SDK {SDK_VERSION} lacks: {paths}; their values stay in \
             AWS and in the outputs; to manage them, generate an SDK from this provider"
        )
    })
}

struct Walk {
    missing: Missing,
    /// Paths without indices and map keys, which may be secret.
    omitted: BTreeSet<String>,
}

impl Walk {
    fn visit_object(&mut self, owner: &str, properties: Properties, object: &mut Map, prefix: &str) {
        object.retain(|name, value| {
            let path = format!("{prefix}{name}");
            if self.missing.lacks_input(owner, name) {
                self.omitted.insert(path);
                return false;
            }
            if let Some(property) = properties.get(name) {
                self.visit(value, property.ty(), &path);
            }
            true
        });
    }

    fn visit(&mut self, value: &mut Value, ty: Type, path: &str) {
        match (ty, value) {
            (_, Value::Secret(inner)) => self.visit(inner, ty, path),
            (Type::Union(arms), value) => self.visit(value, union::choose(arms, value), path),
            (Type::Object(object), Value::Object(fields)) => {
                self.visit_object(object.token(), object.properties(), fields, &format!("{path}."));
            }
            (Type::Array(element) | Type::Map(element), value) => {
                value.each_child_mut(|child| self.visit(child, element.get(), &format!("{path}[*]")));
            }
            _ => {}
        }
    }
}
