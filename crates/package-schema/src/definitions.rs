//! Resources, functions and named types. Descriptions and language settings are dropped.

use std::collections::BTreeMap;

use serde::{Deserialize, Deserializer};
use serde_json::Value as Json;

use crate::types::Type;

/// A property of a resource, function or object type.
#[derive(Debug, Clone, PartialEq, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Property {
    /// The type of the value.
    #[serde(flatten)]
    pub ty: Type,
    /// Whether the enclosing definition lists the property as required.
    #[serde(skip)]
    pub required: bool,
    /// Whether the value is always secret.
    #[serde(default)]
    pub secret: bool,
    /// Whether a change replaces the resource.
    #[serde(default)]
    pub replace_on_changes: bool,
    /// The only value that the property can have.
    #[serde(rename = "const")]
    pub constant: Option<Json>,
    /// The value that SDKs send when the property is omitted.
    pub default: Option<Json>,
}

/// A set of named properties.
#[derive(Debug, Clone, PartialEq, Default, Deserialize)]
#[serde(from = "ObjectSpec")]
pub struct Object {
    /// The properties by name.
    pub properties: BTreeMap<String, Property>,
}

/// A custom resource, component or provider.
#[derive(Debug, Clone, PartialEq, Default, Deserialize)]
#[serde(from = "ResourceSpec")]
pub struct Resource {
    /// The input properties.
    pub inputs: Object,
    /// The declared output properties. The implicit `id` and `urn` are not added.
    pub outputs: Object,
    /// Whether the resource is a component.
    pub is_component: bool,
    /// Tokens that the resource had in earlier versions.
    pub aliases: Vec<String>,
}

/// A provider function.
#[derive(Debug, Clone, PartialEq, Deserialize)]
pub struct Function {
    /// The arguments.
    #[serde(default)]
    pub inputs: Object,
    /// The result, if the schema declares one.
    #[serde(rename = "outputs")]
    pub returns: Option<Returns>,
}

/// The result of a function.
#[derive(Debug, Clone, PartialEq)]
pub enum Returns {
    /// An inline object type.
    Object(Object),
    /// Any other type.
    Type(Type),
}

/// A definition in the `types` section.
#[derive(Debug, Clone, PartialEq, Deserialize)]
#[serde(from = "NamedTypeSpec")]
pub enum NamedType {
    /// An object type.
    Object(Object),
    /// An enum type.
    Enum {
        /// The primitive type of the values.
        base: Type,
        /// The allowed values.
        values: Vec<Json>,
    },
}

impl Object {
    fn new(mut properties: BTreeMap<String, Property>, required: &[String]) -> Self {
        for name in required {
            if let Some(property) = properties.get_mut(name) {
                property.required = true;
            }
        }
        Self { properties }
    }

    /// Returns the property names in alphabetical order.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.properties.keys().map(String::as_str)
    }
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct ObjectSpec {
    properties: BTreeMap<String, Property>,
    required: Vec<String>,
}

impl From<ObjectSpec> for Object {
    fn from(spec: ObjectSpec) -> Self {
        Self::new(spec.properties, &spec.required)
    }
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct ResourceSpec {
    properties: BTreeMap<String, Property>,
    required: Vec<String>,
    input_properties: BTreeMap<String, Property>,
    required_inputs: Vec<String>,
    is_component: bool,
    /// Each alias is a token, or an object with the token under `type`.
    aliases: Vec<Json>,
}

impl From<ResourceSpec> for Resource {
    fn from(spec: ResourceSpec) -> Self {
        let aliases = spec.aliases.iter().filter_map(|alias| alias.get("type").unwrap_or(alias).as_str());
        Self {
            inputs: Object::new(spec.input_properties, &spec.required_inputs),
            outputs: Object::new(spec.properties, &spec.required),
            is_component: spec.is_component,
            aliases: aliases.map(str::to_owned).collect(),
        }
    }
}

impl<'de> Deserialize<'de> for Returns {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let spec = Json::deserialize(deserializer)?;
        let is_inline_object = spec.get("type").is_none_or(|ty| ty == "object")
            && ["$ref", "oneOf", "additionalProperties"].iter().all(|key| spec.get(key).is_none());
        let returns = match is_inline_object {
            true => Object::deserialize(spec).map(Self::Object),
            false => Type::deserialize(spec).map(Self::Type),
        };
        returns.map_err(serde::de::Error::custom)
    }
}

#[derive(Deserialize)]
struct NamedTypeSpec {
    #[serde(flatten)]
    object: Object,
    #[serde(flatten)]
    base: Type,
    r#enum: Option<Vec<EnumMember>>,
}

#[derive(Deserialize)]
struct EnumMember {
    value: Json,
}

impl From<NamedTypeSpec> for NamedType {
    fn from(spec: NamedTypeSpec) -> Self {
        match spec.r#enum {
            None => Self::Object(spec.object),
            Some(members) => {
                Self::Enum { base: spec.base, values: members.into_iter().map(|member| member.value).collect() }
            }
        }
    }
}
