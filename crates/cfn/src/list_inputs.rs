//! Resolves the inputs of a list handler, such as the key of a parent resource.

use crate::schema::{Node, ResourceSchema};
use serde::Serialize;
use serde_json::{Map, Value};
use std::collections::BTreeMap;

/// The inputs of a list handler by CloudFormation name, in the Go provider's metadata format.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize)]
pub struct ListHandlerSchema {
    /// The inputs.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub properties: BTreeMap<String, ListProperty>,
    /// Names of the required ones, in schema order.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub required: Vec<String>,
}

/// One input of a list handler.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize)]
pub struct ListProperty {
    /// The input's description.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub description: Option<String>,
    /// Its JSON type, if known; the first one if the referenced schema has several.
    #[serde(rename = "type", skip_serializing_if = "Option::is_none")]
    pub ty: Option<String>,
}

impl ListProperty {
    fn is_unknown(&self) -> bool {
        self.description.is_none() && self.ty.is_none()
    }
}

impl ListHandlerSchema {
    /// Reads the list handler's schema; `None` if it takes no inputs. `clean` formats descriptions taken from properties.
    pub fn of(schema: &ResourceSchema, clean: fn(&str) -> String) -> Option<Self> {
        let raw = schema.handlers.list.as_ref()?.handler_schema.as_ref()?.as_object()?;
        let required: Vec<String> = raw
            .get("required")
            .and_then(Value::as_array)
            .map_or_else(Vec::new, |names| names.iter().filter_map(Value::as_str).map(str::to_owned).collect());
        let mut properties = BTreeMap::new();
        for (name, input) in raw.get("properties").and_then(Value::as_object).into_iter().flatten() {
            let Some(input) = input.as_object() else { continue };
            let reference = input.get("$ref").and_then(Value::as_str);
            let mut property = from_inline(input);
            if property.is_unknown() {
                // With neither a type nor a description, an input takes both from its `$ref` or, if it has no `$ref`,
                // from the same-named property.
                let node = reference.map_or_else(|| schema.properties.get(name), |reference| target(schema, reference));
                property = node.map(|node| from_node(schema, node, clean)).unwrap_or_default();
            }
            // `required` may list the input under the name of the property that it refers to. That name wins.
            let key = reference
                .and_then(|reference| reference.strip_prefix("resource-schema.json#/properties/"))
                .filter(|target| *target != name && required.iter().any(|name| name == target))
                .unwrap_or(name);
            properties.insert(key.to_owned(), property);
        }
        for name in &required {
            if !properties.contains_key(name) {
                let node = schema.properties.get(name);
                properties.insert(name.clone(), node.map(|node| from_node(schema, node, clean)).unwrap_or_default());
            }
        }
        (!properties.is_empty()).then_some(Self { properties, required })
    }
}

fn from_inline(input: &Map<String, Value>) -> ListProperty {
    let text = |key: &str| input.get(key).and_then(Value::as_str).filter(|text| !text.is_empty()).map(str::to_owned);
    ListProperty { description: text("description"), ty: text("type") }
}

/// Resolves a handler schema's `$ref` to a top-level property or definition.
fn target<'a>(schema: &'a ResourceSchema, reference: &str) -> Option<&'a Node> {
    if let Some((_, name)) = reference.split_once("/properties/") {
        return schema.properties.get(name);
    }
    let (_, name) = reference.split_once("/definitions/")?;
    schema.definitions.get(name)
}

fn from_node(schema: &ResourceSchema, node: &Node, clean: fn(&str) -> String) -> ListProperty {
    let Some(node) = schema.resolve(node) else { return ListProperty::default() };
    ListProperty {
        description: node.description.as_deref().filter(|text| !text.is_empty()).map(clean),
        ty: node.completed_types().first().map(|ty| ty.as_str().to_owned()),
    }
}
