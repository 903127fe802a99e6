//! Type and property specifications, serialized with sorted keys.

use super::{Text, Token, deprecation};
use serde::Serialize;
use serde::ser::{SerializeMap, Serializer};
use serde_json::json;
use std::collections::BTreeMap;

/// The type of a value.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum TypeSpec {
    /// `pulumi.json#/Any`
    Any,
    /// `boolean`
    Boolean,
    /// `integer`
    Integer,
    /// `number`
    Number,
    /// `string`
    String,
    /// A reference to an entry of [`Package::types`](super::Package::types), or to Pulumi's asset type.
    Ref(Token),
    /// A dangling reference that SDK generators treat as a string. Pointing it at the region enum would change the
    /// SDKs.
    Region,
    /// A list.
    Array(Box<TypeSpec>),
    /// A map with string keys.
    Map(Box<TypeSpec>),
    /// One of several types. It is serialized as `Any` if an arm is a list.
    Union(Vec<TypeSpec>),
}

/// The target of a [`TypeSpec::Ref`] to Pulumi's built-in asset type, for which SDKs also accept an archive.
pub(crate) const ASSET: &str = "pulumi.json#/Asset";

impl TypeSpec {
    /// A list of `items`.
    pub(crate) fn array(items: TypeSpec) -> TypeSpec {
        TypeSpec::Array(Box::new(items))
    }

    /// A map of `values`.
    pub fn map(values: TypeSpec) -> TypeSpec {
        TypeSpec::Map(Box::new(values))
    }

    /// The token that the type refers to.
    pub fn token(&self) -> Option<&Token> {
        match self {
            TypeSpec::Ref(token) => Some(token),
            _ => None,
        }
    }

    /// Returns the value of the `type` keyword.
    fn kind(&self) -> Option<&'static str> {
        match self {
            TypeSpec::Any | TypeSpec::Ref(_) | TypeSpec::Union(_) => None,
            TypeSpec::Boolean => Some("boolean"),
            TypeSpec::Integer => Some("integer"),
            TypeSpec::Number => Some("number"),
            TypeSpec::String | TypeSpec::Region => Some("string"),
            TypeSpec::Array(_) => Some("array"),
            TypeSpec::Map(_) => Some("object"),
        }
    }

    /// Writes the type's fields in key order. The callbacks run before `items`, `oneOf` and `type`, respectively.
    fn serialize_fields<M: SerializeMap>(
        &self,
        map: &mut M,
        before: impl FnOnce(&mut M) -> Result<(), M::Error>,
        between: impl FnOnce(&mut M) -> Result<(), M::Error>,
        after: impl FnOnce(&mut M) -> Result<(), M::Error>,
    ) -> Result<(), M::Error> {
        let published = if self.is_list_union() { &TypeSpec::Any } else { self };
        match published {
            TypeSpec::Any => map.serialize_entry("$ref", "pulumi.json#/Any")?,
            TypeSpec::Region => map.serialize_entry("$ref", "#/types/aws-native:index:region")?,
            TypeSpec::Ref(token) if **token == *ASSET => map.serialize_entry("$ref", ASSET)?,
            TypeSpec::Ref(token) => map.serialize_entry("$ref", &format_args!("#/types/{token}"))?,
            TypeSpec::Map(values) => map.serialize_entry("additionalProperties", values)?,
            TypeSpec::Boolean
            | TypeSpec::Integer
            | TypeSpec::Number
            | TypeSpec::String
            | TypeSpec::Array(_)
            | TypeSpec::Union(_) => {}
        }

        before(map)?;
        if let TypeSpec::Array(items) = self {
            map.serialize_entry("items", items)?;
        }
        between(map)?;
        if let TypeSpec::Union(arms) = published {
            map.serialize_entry("oneOf", arms)?;
        }
        after(map)?;
        self.kind().map_or(Ok(()), |kind| map.serialize_entry("type", kind))
    }
}

impl Serialize for TypeSpec {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut map = serializer.serialize_map(None)?;
        self.serialize_fields(&mut map, |_| Ok(()), |_| Ok(()), |_| Ok(()))?;
        map.end()
    }
}

/// A property of an object type, resource or function.
#[derive(Debug, Clone, PartialEq)]
pub struct PropertySpec {
    /// Type of the value.
    pub ty: TypeSpec,
    /// Documentation.
    pub description: Option<Text>,
    /// Rarely used attributes, boxed to save memory.
    pub(crate) extras: Option<Box<Extras>>,
    /// Whether a change needs a replacement.
    pub replace_on_changes: bool,
    /// Whether the value is secret.
    pub(crate) secret: bool,
}

/// A default in the package schema; only hand-written properties have one.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(untagged)]
pub(crate) enum DefaultValue {
    /// A boolean.
    Boolean(bool),
    /// An integer.
    Integer(i64),
}

/// Rarely used property attributes.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) struct Extras {
    /// The value that SDKs assume when none is given.
    pub(crate) default: Option<DefaultValue>,
    /// Environment variables that SDKs read when none is given, in order of preference.
    pub(crate) environment: &'static [&'static str],
    /// C# name override, for a property named like its class.
    pub(crate) csharp_name: Option<String>,
    /// False where Python must not translate the case of keys.
    pub(crate) python_map_case: Option<bool>,
}

impl PropertySpec {
    /// Inserts a paragraph before the description.
    pub(crate) fn prepend_notice(&mut self, notice: &str) {
        let description = format!("{notice}\n\n{}", self.description.as_deref().unwrap_or_default());
        self.description = Some(description.trim_end().into());
    }

    /// Creates a property with no attributes.
    pub fn new(ty: TypeSpec) -> PropertySpec {
        PropertySpec { ty, description: None, extras: None, replace_on_changes: false, secret: false }
    }

    /// Returns the extras, allocating them if needed.
    pub(crate) fn extras_mut(&mut self) -> &mut Extras {
        self.extras.get_or_insert_default()
    }
}

impl Serialize for PropertySpec {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut map = serializer.serialize_map(None)?;
        self.ty.serialize_fields(
            &mut map,
            |map| self.value_fields(map),
            |map| self.extras.as_ref().map_or(Ok(()), |extras| extras.language_fields(map)),
            |map| self.flag_fields(map),
        )?;
        map.end()
    }
}

impl PropertySpec {
    fn value_fields<M: SerializeMap>(&self, map: &mut M) -> Result<(), M::Error> {
        if let Some(extras) = &self.extras {
            extras.value_fields(map)?;
        }
        deprecation::serialize_description(map, self.description.as_deref())
    }

    fn flag_fields<M: SerializeMap>(&self, map: &mut M) -> Result<(), M::Error> {
        if self.replace_on_changes {
            map.serialize_entry("replaceOnChanges", &true)?;
        }
        if self.secret { map.serialize_entry("secret", &true) } else { Ok(()) }
    }
}

impl Extras {
    fn value_fields<M: SerializeMap>(&self, map: &mut M) -> Result<(), M::Error> {
        if let Some(default) = &self.default {
            map.serialize_entry("default", default)?;
        }
        if self.environment.is_empty() {
            return Ok(());
        }
        map.serialize_entry("defaultInfo", &BTreeMap::from([("environment", self.environment)]))
    }

    fn language_fields<M: SerializeMap>(&self, map: &mut M) -> Result<(), M::Error> {
        let csharp = self.csharp_name.as_ref().map(|name| ("csharp", json!({"name": name})));
        let python = self.python_map_case.map(|map_case| ("python", json!({"mapCase": map_case})));
        let languages: BTreeMap<_, _> = csharp.into_iter().chain(python).collect();
        if languages.is_empty() { Ok(()) } else { map.serialize_entry("language", &languages) }
    }
}
