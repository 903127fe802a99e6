//! Omits the imported inputs that the published SDK cannot express.
//!
//! The checkpoint in the outputs keeps them, so the next run treats them like any imported value that a program omits,
//! and leaves them unchanged in AWS.

use std::collections::BTreeSet;

use lifecycle::model::choose_arm;
use metadata::view::{Properties, Resource, Type};
use semver::Version;
use value::{Map, Value};

use super::missing::{self, Missing, SDK_VERSION};

/// Removes the inputs that `sdk` is known to lack. Returns a warning if there are any, or if it lacks the whole type.
/// `token` is the one that the import names, which may be the resource's alias.
pub(crate) fn omit_missing(sdk: &Version, token: &str, resource: Resource, inputs: &mut Map) -> Option<String> {
    if !missing::describes(sdk) {
        return None;
    }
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
            (Type::Union(arms), value) => self.visit(value, choose_arm(arms, value), path),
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn table_applies_only_up_to_its_own_version() {
        let import = |sdk: &str, token: &str, inputs: &mut Map| {
            omit_missing(&Version::parse(sdk).unwrap(), token, generated::resource(token).unwrap(), inputs)
        };
        for (sdk, lacks) in
            [("1.9.0", true), ("1.84.0", true), ("1.85.0", false), ("1.89.0", false), ("1.100.0", false)]
        {
            let mut inputs = Map::from(["isLogging", "recursiveLogging"].map(|name| (name.to_owned(), true.into())));
            let warning = import(sdk, "aws-native:cloudtrail:Trail", &mut inputs);
            assert_eq!(
                (inputs.contains_key("isLogging"), inputs.contains_key("recursiveLogging")),
                (true, !lacks),
                "{sdk}"
            );
            assert_eq!(warning.map(|it| it.contains("lacks: recursiveLogging;")), lacks.then_some(true), "{sdk}");

            let warning = import(sdk, "aws-native:ecr:PublicRepository", &mut Map::new());
            assert_eq!(warning.map(|it| it.contains("has no class")), lacks.then_some(true), "{sdk}");
        }
    }
}
