//! Looks up types and positional parameters in schemas. A failed lookup gives no type; the later check reports it.

use std::cell::RefCell;
use std::collections::{BTreeMap, HashMap};

use bytes::Bytes;
use hcl_edit::expr::Expression;

use super::Translator;
use crate::ast::{Name, Pin, Target};
use crate::packages::SchemaSource;
use crate::packages::descriptor::Descriptor;
use crate::packages::types::{FunctionType, Ty};

const POSITIONAL_PARAMETERS: &str = "multiArgumentInputs";

/// A source of schemas that notes the order of positional parameters, which only PCL needs.
pub(crate) struct Schemas<'a> {
    source: &'a dyn SchemaSource,
    parameters: RefCell<HashMap<String, Vec<String>>>,
}

impl<'a> Schemas<'a> {
    pub fn new(source: &'a dyn SchemaSource) -> Self {
        Self { source, parameters: RefCell::default() }
    }
}

impl SchemaSource for Schemas<'_> {
    fn schema(&self, descriptor: &Descriptor) -> Result<Bytes, String> {
        let json = self.source.schema(descriptor)?;
        if memchr::memmem::find(&json, POSITIONAL_PARAMETERS.as_bytes()).is_some() {
            let schema: serde_json::Value = serde_json::from_slice(&json).map_err(|cause| cause.to_string())?;
            for (token, function) in schema["functions"].as_object().into_iter().flatten() {
                let names = serde_json::from_value::<Vec<String>>(function[POSITIONAL_PARAMETERS].clone());
                self.parameters
                    .borrow_mut()
                    .extend(names.ok().filter(|it| !it.is_empty()).map(|it| (token.clone(), it)));
            }
        }
        Ok(json)
    }
}

impl Translator<'_> {
    pub(super) fn resource_inputs(&self, token: &str, version: Option<&Expression>) -> Ty {
        let target = self.target(token, version);
        let resource = self.request.project.as_ref().and_then(|it| it.packages.resource(&target, &target.pin).ok());
        resource.map_or(Ty::Any, |resource| Ty::Object(resource.inputs.clone()))
    }

    pub(super) fn function_type(&self, token: &str, version: Option<&Expression>) -> Option<FunctionType> {
        let target = self.target(token, version);
        self.request.project.as_ref()?.packages.function(&target, &target.pin).ok()
    }

    pub(super) fn positional_parameters(&self, function: &FunctionType) -> Option<Vec<String>> {
        self.request.project.as_ref()?.schemas.parameters.borrow().get(&function.arguments.token).cloned()
    }

    pub(super) fn field_type(&self, object: &Ty, name: &str) -> Ty {
        match (object, &self.request.project) {
            (Ty::Map(item), _) => Ty::clone(item),
            (Ty::Object(object), Some(project)) => project.packages.property_type(object, name).unwrap_or(Ty::Any),
            _ => Ty::Any,
        }
    }

    fn target(&self, token: &str, version: Option<&Expression>) -> Target {
        let pin = Pin { version: version.and_then(Expression::as_str).map(str::to_owned), download_url: None };
        Target {
            token: Name { text: token.to_owned(), span: self.source.span(0, 0) },
            pin,
            options: BTreeMap::new(),
            component: None,
        }
    }
}
