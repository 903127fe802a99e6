//! Resource methods. A schema declares each as the function `RESOURCE_TOKEN/NAME`.

use std::rc::Rc;

use super::Packages;
use super::types::{FunctionType, ObjectType, ResourceType};
use crate::ast::Name;
use crate::diagnostic::{Result, error};

/// The argument that holds the resource.
pub(crate) const SELF: &str = "__self__";

impl Packages<'_> {
    /// Finds a method by its name or token. The returned arguments omit [`SELF`].
    pub fn method(&self, resource: &ResourceType, written: &Name) -> Result<FunctionType> {
        let package = &resource.inputs.package;
        let prefix = format!("{}/", resource.token());
        let name = written.text.strip_prefix(&prefix).unwrap_or(&written.text);
        let token = format!("{prefix}{name}");
        let Some(mut method) = self.function_type(package, &token, written.span)? else {
            let methods = package.schema.functions.tokens().filter_map(|token| token.strip_prefix(&prefix));
            let unknown = error(written.span, format!("`{}` has no method `{name}`", resource.token()));
            return Err(unknown.suggest(name, methods));
        };
        let mut schema = method.arguments.schema.clone();
        schema.properties.remove(SELF);
        method.arguments = Rc::new(ObjectType { package: Rc::clone(package), token, schema });
        Ok(method)
    }
}
