//! The subset of the Pulumi package schema that this package uses. Serialization sorts keys.

mod alias;
pub mod data;
pub(crate) mod deprecation;
mod download_url;
pub(crate) mod header;
pub(crate) mod list_unions;
pub mod rules;
pub mod rust_names;
pub mod slim;
mod spec;
pub(crate) mod tags;
pub mod text;
pub mod tokens;

pub use download_url::PublishedPackage;
pub(crate) use spec::ASSET;
pub(crate) use spec::DefaultValue;
pub use spec::{PropertySpec, TypeSpec};

use litemap::LiteMap;
use serde::Serialize;
use serde::ser::{SerializeMap, Serializer};
use std::collections::BTreeMap;
use std::sync::Arc;

/// A type, resource or function token, such as `aws-native:s3:Bucket`.
pub type Token = Arc<str>;

/// A description. Shared, because inputs, outputs and getters repeat it.
pub type Text = Arc<str>;

/// Properties by SDK name.
pub type Properties = LiteMap<String, PropertySpec>;

/// Serializes properties as a JSON object.
pub(crate) struct AsMap<'p>(pub(crate) &'p Properties);

impl Serialize for AsMap<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        as_map(self.0, serializer)
    }
}

pub(crate) fn as_map<S: Serializer>(properties: &Properties, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_map(properties)
}

/// An entry of [`Package::types`].
#[derive(Debug, Clone, PartialEq)]
pub enum TypeDefinition {
    /// An object type.
    Object(ObjectType),
    /// A string enum.
    Enum(EnumType),
}

impl Serialize for TypeDefinition {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self {
            TypeDefinition::Object(object) => object.serialize(serializer),
            TypeDefinition::Enum(enumeration) => enumeration.serialize(serializer),
        }
    }
}

/// An object type.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct ObjectType {
    /// Documentation.
    pub description: Option<Text>,
    /// Its properties.
    pub properties: Properties,
    /// Sorted names of the required properties.
    pub required: Vec<String>,
    /// The `irreversibleNames` of the Go provider's metadata. Not serialized.
    pub irreversible: BTreeMap<String, String>,
    /// CloudFormation names that differ from the capitalized SDK name. Not serialized.
    pub cfn_names: BTreeMap<String, String>,
}

impl Serialize for ObjectType {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut map = serializer.serialize_map(None)?;
        serialize_object(&mut map, &self.description, &self.properties, &self.required, true)?;
        map.end()
    }
}

fn serialize_object<M: SerializeMap>(
    map: &mut M,
    description: &Option<Text>,
    properties: &Properties,
    required: &[String],
    typed: bool,
) -> Result<(), M::Error> {
    if let Some(description) = description {
        map.serialize_entry("description", &**description)?;
    }
    if !properties.is_empty() {
        map.serialize_entry("properties", &AsMap(properties))?;
    }
    if !required.is_empty() {
        map.serialize_entry("required", required)?;
    }
    if typed {
        map.serialize_entry("type", "object")?;
    }
    Ok(())
}

/// An enum type over strings.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct EnumType {
    /// Documentation.
    pub description: Option<Text>,
    /// The values, in the order in which they are published.
    pub values: Vec<EnumValue>,
}

impl Serialize for EnumType {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut map = serializer.serialize_map(None)?;
        if let Some(description) = &self.description {
            map.serialize_entry("description", &**description)?;
        }
        map.serialize_entry("enum", &self.values)?;
        map.serialize_entry("type", "string")?;
        map.end()
    }
}

/// A value of an enum type.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct EnumValue {
    /// Documentation.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) description: Option<String>,
    /// The member name. If empty, SDK generators derive one from the value.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub name: String,
    /// The value.
    pub value: String,
}

/// A resource, or the provider.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct ResourceSpec {
    /// Documentation.
    pub description: Option<Text>,
    /// Input properties.
    pub inputs: Properties,
    /// Names of the inputs that programs must set.
    pub required_inputs: Vec<String>,
    /// Inputs of the list handler, if there is one.
    pub list_inputs: Option<FunctionObject>,
    /// Output properties.
    pub properties: Properties,
    /// Names of the outputs that SDKs declare as always present.
    pub required: Vec<String>,
    /// Whether to emit `type: object`, as generated resources do.
    pub(crate) typed: bool,
}

impl Serialize for ResourceSpec {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut map = serializer.serialize_map(None)?;
        if let Some(alias) = self.alias() {
            map.serialize_entry("aliases", &[BTreeMap::from([("type", alias)])])?;
        }
        deprecation::serialize_description(&mut map, self.description.as_deref())?;
        if !self.inputs.is_empty() {
            map.serialize_entry("inputProperties", &AsMap(&self.inputs))?;
        }
        if let Some(list_inputs) = &self.list_inputs {
            map.serialize_entry("listInputs", list_inputs)?;
        }
        if !self.properties.is_empty() {
            map.serialize_entry("properties", &AsMap(&self.properties))?;
        }
        if !self.required.is_empty() {
            map.serialize_entry("required", &self.required)?;
        }
        if !self.required_inputs.is_empty() {
            map.serialize_entry("requiredInputs", &self.required_inputs)?;
        }
        if self.typed {
            map.serialize_entry("type", "object")?;
        }
        map.end()
    }
}

/// The inputs or outputs of a function, or the inputs of a list handler.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct FunctionObject {
    /// The properties.
    pub properties: Properties,
    /// Names of the required properties. For getters, in identifier order.
    pub required: Vec<String>,
    /// Whether to emit `type: object`, as list inputs do.
    pub(crate) typed: bool,
}

impl Serialize for FunctionObject {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut map = serializer.serialize_map(None)?;
        serialize_object(&mut map, &None, &self.properties, &self.required, self.typed)?;
        map.end()
    }
}

/// A function.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct FunctionSpec {
    /// Documentation.
    pub(crate) description: Option<Text>,
    /// Its arguments, if any.
    pub inputs: Option<FunctionObject>,
    /// Its result.
    pub outputs: FunctionObject,
}

impl Serialize for FunctionSpec {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut map = serializer.serialize_map(None)?;
        deprecation::serialize_description(&mut map, self.description.as_deref())?;
        if let Some(inputs) = &self.inputs {
            map.serialize_entry("inputs", inputs)?;
        }
        map.serialize_entry("outputs", &self.outputs)?;
        map.end()
    }
}

/// The configuration variables of the package.
#[derive(Debug, Clone, PartialEq, Default, Serialize)]
pub(crate) struct Config {
    /// Names of the required variables.
    pub(crate) defaults: Vec<String>,
    /// The variables.
    #[serde(serialize_with = "as_map")]
    pub(crate) variables: Properties,
}

/// The whole package schema, without a version.
#[derive(Debug, Clone, PartialEq)]
pub struct Package {
    /// Configuration variables.
    pub(crate) config: Config,
    /// Documentation.
    pub(crate) description: &'static str,
    /// Human-readable name.
    pub(crate) display_name: &'static str,
    /// Functions by token.
    pub functions: BTreeMap<String, FunctionSpec>,
    /// Home page URL.
    pub(crate) homepage: &'static str,
    /// Registry keywords.
    pub(crate) keywords: &'static [&'static str],
    /// Settings of the SDK generators.
    pub(crate) language: serde_json::Value,
    /// SPDX identifier.
    pub(crate) license: &'static str,
    /// The package's name.
    pub(crate) name: &'static str,
    /// The provider.
    pub(crate) provider: ResourceSpec,
    /// Publisher name.
    pub(crate) publisher: &'static str,
    /// Source repository URL.
    pub(crate) repository: &'static str,
    /// Resources by token.
    pub resources: BTreeMap<String, ResourceSpec>,
    /// Types by token.
    pub types: BTreeMap<Token, TypeDefinition>,
}

impl Serialize for Package {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let types: BTreeMap<&str, _> = self.types.iter().map(|(token, definition)| (&**token, definition)).collect();
        let mut map = serializer.serialize_map(None)?;
        map.serialize_entry("config", &self.config)?;
        map.serialize_entry("description", &self.description)?;
        map.serialize_entry("displayName", &self.display_name)?;
        map.serialize_entry("functions", &self.functions)?;
        map.serialize_entry("homepage", &self.homepage)?;
        map.serialize_entry("keywords", &self.keywords)?;
        map.serialize_entry("language", &self.language)?;
        map.serialize_entry("license", &self.license)?;
        map.serialize_entry("name", &self.name)?;
        map.serialize_entry("provider", &self.provider)?;
        map.serialize_entry("publisher", &self.publisher)?;
        map.serialize_entry("repository", &self.repository)?;
        map.serialize_entry("resources", &list_unions::resources(self))?;
        map.serialize_entry("types", &types)?;
        map.end()
    }
}
