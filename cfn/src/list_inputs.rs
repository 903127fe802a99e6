//! Resolves the inputs of a list handler, such as the key of a parent resource.

use crate::{Node, ResourceSchema};
use serde::Serialize;
use serde_json::{Map, Value};
use std::collections::BTreeMap;

/// The inputs of a list handler by CloudFormation name, as the published runtime metadata has them.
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
    /// What it means.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub description: Option<String>,
    /// Its JSON type, where one is known.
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
        for (name, member) in raw.get("properties").and_then(Value::as_object).into_iter().flatten() {
            let Some(member) = member.as_object() else { continue };
            let reference = member.get("$ref").and_then(Value::as_str);
            let mut property = stated(member);
            if property.is_unknown() {
                // A member that says nothing about itself is the resource's property of that name.
                let node = reference.map_or_else(|| schema.properties.get(name), |reference| target(schema, reference));
                property = node.map(|node| described(schema, node, clean)).unwrap_or_default();
            }
            let key = reference
                .and_then(|reference| reference.strip_prefix("resource-schema.json#/properties/"))
                .filter(|target| *target != name && required.iter().any(|name| name == target))
                .unwrap_or(name);
            properties.insert(key.to_owned(), property);
        }
        for name in &required {
            if !properties.contains_key(name) {
                let node = schema.properties.get(name);
                properties.insert(name.clone(), node.map(|node| described(schema, node, clean)).unwrap_or_default());
            }
        }
        (!properties.is_empty()).then_some(Self { properties, required })
    }
}

fn stated(member: &Map<String, Value>) -> ListProperty {
    let text = |key: &str| member.get(key).and_then(Value::as_str).filter(|text| !text.is_empty()).map(str::to_owned);
    ListProperty { description: text("description"), ty: text("type") }
}

/// What a reference inside a handler schema points to: a top-level property or a root definition.
fn target<'a>(schema: &'a ResourceSchema, reference: &str) -> Option<&'a Node> {
    if let Some((_, name)) = reference.split_once("/properties/") {
        return schema.properties.get(name);
    }
    let (_, name) = reference.split_once("/definitions/")?;
    schema.definitions.get(name)
}

fn described(schema: &ResourceSchema, node: &Node, clean: fn(&str) -> String) -> ListProperty {
    let Some(node) = schema.resolve(node) else { return ListProperty::default() };
    ListProperty {
        description: node.description.as_deref().filter(|text| !text.is_empty()).map(clean),
        ty: node.completed_types().first().map(|ty| ty.as_str().to_owned()),
    }
}
