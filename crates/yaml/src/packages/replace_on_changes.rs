//! The property paths that a schema marks `replaceOnChanges`. The engine learns them only from the program.

use std::collections::HashMap;

use package_schema::Type;

use super::Packages;
use super::types::{ObjectType, ResourceType, Ty};

/// The paths below each object type that was visited, so that shared and recursive types are walked once.
type Visited = HashMap<String, Vec<String>>;

impl Packages<'_> {
    pub fn replace_on_changes<'r>(&self, resource: &'r ResourceType) -> &'r [String] {
        resource.replace_on_changes.get_or_init(|| self.marked_paths(&resource.outputs, &mut Visited::new()))
    }

    fn marked_paths(&self, object: &ObjectType, visited: &mut Visited) -> Vec<String> {
        let mut paths = Vec::new();
        for (name, property) in &object.schema.properties {
            let wildcard = match property.ty {
                Type::Array(_) => "[*]",
                Type::Map(_) => ".*",
                _ => "",
            };
            if property.replace_on_changes {
                paths.push(format!("{name}{wildcard}"));
            } else {
                let nested = self.nested_paths(object, &property.ty, visited);
                paths.extend(nested.iter().map(|path| format!("{name}{wildcard}.{path}")));
            }
        }
        paths
    }

    fn nested_paths(&self, parent: &ObjectType, ty: &Type, visited: &mut Visited) -> Vec<String> {
        let token = match ty {
            Type::Array(item) | Type::Map(item) => return self.nested_paths(parent, item, visited),
            Type::Named(name) => &name.token,
            _ => return Vec::new(),
        };
        if let Some(paths) = visited.get(token) {
            return paths.clone();
        }
        visited.insert(token.clone(), Vec::new());
        let Ty::Object(object) = self.resolve_type(&parent.package, ty) else { return Vec::new() };
        let paths = self.marked_paths(&object, visited);
        visited.insert(token.clone(), paths.clone());
        paths
    }
}
