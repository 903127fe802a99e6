//! The root of a resource type schema.

use super::node::Node;
use super::node_map::NodeMap;
use super::primitives::{array, boolean, kind, object, strings, text};
use super::{pointers, read};
use crate::error::SchemaError;
use crate::location::Location;
use crate::path::PropertyPath;
use crate::type_name::TypeName;
use serde_json::{Map, Value};

/// The root keywords that are parsed into [`ResourceSchema::rules`].
const RULES: &[&str] = &[
    "allOf",
    "anyOf",
    "dependentRequired",
    "maxProperties",
    "minProperties",
    "not",
    "oneOf",
    "requiredOr",
    "requiredXor",
];

/// Maximum length of an invalid type name in an error message.
const MAX_QUOTED_CHARS: usize = 210;

/// The schema of one resource type.
#[derive(Debug, Clone, PartialEq)]
pub struct ResourceSchema {
    /// `typeName`
    pub type_name: TypeName,
    /// `description`
    pub description: Option<String>,
    /// `properties`: the top-level properties by CloudFormation name.
    pub properties: NodeMap,
    /// `definitions`
    pub definitions: NodeMap,
    /// `required`
    pub required: Vec<String>,
    /// Root-level constraints such as `oneOf`. They do not affect types, so all are dropped if one fails to parse.
    pub(crate) rules: Box<Node>,
    /// `readOnlyProperties`: set by the service.
    pub read_only: Vec<PropertyPath>,
    /// `writeOnlyProperties`: accepted, never returned.
    pub write_only: Vec<PropertyPath>,
    /// `createOnlyProperties`: accepted at creation only.
    pub create_only: Vec<PropertyPath>,
    /// `conditionalCreateOnlyProperties`: updatable under conditions that the schema does not state.
    pub conditional_create_only: Vec<PropertyPath>,
    /// `deprecatedProperties`
    pub deprecated: Vec<PropertyPath>,
    /// `primaryIdentifier`, in the order of the identifier's parts.
    pub primary_identifier: Vec<PropertyPath>,
    /// `additionalIdentifiers`: other sets of properties that identify a resource.
    pub additional_identifiers: Vec<Vec<PropertyPath>>,
    /// `handlers`
    pub handlers: Handlers,
    /// `tagging`, or the legacy `taggable` keyword.
    pub tagging: Option<Tagging>,
    /// `propertyTransform`: pointers and JSONata expressions, sorted by pointer. Non-string entries are skipped.
    pub property_transforms: Vec<(String, String)>,
    /// `replacementStrategy`
    pub replacement_strategy: Option<ReplacementStrategy>,
}

/// The type's handlers. `None` means that the operation is unsupported.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Handlers {
    /// `create`
    pub create: Option<Handler>,
    /// `read`
    pub read: Option<Handler>,
    /// `update`
    pub update: Option<Handler>,
    /// `delete`
    pub delete: Option<Handler>,
    /// `list`
    pub list: Option<Handler>,
}

impl Handlers {
    /// Whether the type supports create, read and delete.
    pub fn is_provisionable(&self) -> bool {
        self.create.is_some() && self.read.is_some() && self.delete.is_some()
    }
}

/// One handler.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Handler {
    /// `permissions`: the IAM actions that it needs.
    pub permissions: Vec<String>,
    /// `timeoutInMinutes`; the service assumes 120 where it is missing.
    pub timeout_minutes: Option<u32>,
    /// `handlerSchema` of a list handler: its inputs, as JSON.
    pub handler_schema: Option<Value>,
}

/// The type's tagging configuration.
#[derive(Debug, Clone, PartialEq)]
pub struct Tagging {
    /// `taggable`; defaults to true.
    pub taggable: bool,
    /// `tagProperty` as written, usually `/properties/Tags`.
    pub tag_property: Option<String>,
    /// `tagOnCreate`; defaults to true.
    pub tag_on_create: bool,
    /// `tagUpdatable`; defaults to true.
    pub tag_updatable: bool,
    /// `cloudFormationSystemTags`; defaults to true.
    pub(crate) cloudformation_system_tags: bool,
}

/// The order of operations in a replacement.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ReplacementStrategy {
    /// `create_then_delete`
    CreateThenDelete,
    /// `delete_then_create`
    DeleteThenCreate,
}

impl ResourceSchema {
    /// Parses a schema from JSON text.
    ///
    /// # Errors
    ///
    /// See [`ResourceSchema::from_value`] and [`super::document()`].
    pub fn from_slice(text: &[u8]) -> Result<ResourceSchema, SchemaError> {
        ResourceSchema::from_value(super::document(text)?.0)
    }

    /// Parses a schema from a borrowed document.
    ///
    /// # Errors
    ///
    /// See [`ResourceSchema::from_value`].
    pub fn parse(document: &Value) -> Result<ResourceSchema, SchemaError> {
        ResourceSchema::from_value(document.clone())
    }

    /// Parses a schema, consuming the document.
    ///
    /// # Errors
    ///
    /// - [`SchemaError::NotAnObject`] or [`SchemaError::TypeName`] if the document is not a resource schema.
    /// - [`SchemaError::Keyword`] if a known keyword has an invalid value or nesting is too deep.
    pub fn from_value(document: Value) -> Result<ResourceSchema, SchemaError> {
        let Value::Object(mut root) = document else {
            return Err(SchemaError::NotAnObject { found: kind(&document) });
        };
        let type_name = type_name(&root)?;
        let owned_name = type_name.as_str().to_owned();
        let at = Location::root(&owned_name);
        let mut take = |key: &str| root.remove(key);

        let properties = optional(&at, "properties", &mut take, read::node_map)?;
        let definitions = optional(&at, "definitions", &mut take, read::node_map)?;
        let paths = |key: &'static str, value: Option<Value>| -> Result<Vec<PropertyPath>, SchemaError> {
            let Some(value) = value else { return Ok(Vec::new()) };
            let pointers = strings(&at.key(key), value)?;
            Ok(pointers.into_iter().map(|p| pointers::resolve(p, &properties, &definitions)).collect())
        };
        let rules = RULES.iter().filter_map(|key| Some(((*key).to_owned(), take(key)?)));
        let rules = read::node(&at, Value::Object(rules.collect())).unwrap_or_default();
        Ok(ResourceSchema {
            rules: Box::new(rules),
            description: take("description").map(|value| text(&at.key("description"), value)).transpose()?,
            required: optional(&at, "required", &mut take, strings)?,
            read_only: paths("readOnlyProperties", take("readOnlyProperties"))?,
            write_only: paths("writeOnlyProperties", take("writeOnlyProperties"))?,
            create_only: paths("createOnlyProperties", take("createOnlyProperties"))?,
            conditional_create_only: paths("conditionalCreateOnlyProperties", take("conditionalCreateOnlyProperties"))?,
            deprecated: paths("deprecatedProperties", take("deprecatedProperties"))?,
            primary_identifier: paths("primaryIdentifier", take("primaryIdentifier"))?,
            additional_identifiers: match take("additionalIdentifiers") {
                Some(value) => {
                    let sets = array(&at.key("additionalIdentifiers"), value)?;
                    sets.into_iter().map(|set| paths("additionalIdentifiers", Some(set))).collect::<Result<_, _>>()?
                }
                None => Vec::new(),
            },
            handlers: optional(&at, "handlers", &mut take, handlers)?,
            tagging: tagging(&at, take("tagging"), take("taggable"))?,
            property_transforms: optional(&at, "propertyTransform", &mut take, transforms)?,
            replacement_strategy: take("replacementStrategy").as_ref().and_then(Value::as_str).and_then(strategy),
            type_name,
            properties,
            definitions,
        })
    }

    /// The root definition that `node` refers to, if any.
    pub fn definition_of(&self, node: &Node) -> Option<&Node> {
        self.definitions.get(node.definition()?)
    }

    /// Follows a chain of `$ref`s. Returns `None` if it is circular or leads to anything but a root definition.
    pub fn resolve<'a>(&'a self, node: &'a Node) -> Option<&'a Node> {
        let mut node = node;
        // A chain longer than the number of definitions visits one of them twice.
        for _ in 0..=self.definitions.len() {
            if node.reference.is_none() {
                return Some(node);
            }
            node = self.definition_of(node)?;
        }
        None
    }

    /// Resolves a pointer against this schema, tolerating dots, a missing `*`, and `properties` or `items` tokens.
    pub fn understand(&self, pointer: &str) -> PropertyPath {
        pointers::resolve(pointer.to_owned(), &self.properties, &self.definitions)
    }

    /// All nodes that describe the value at `path`, including references and union branches. Empty for an unknown path.
    pub fn nodes_at<'a>(&'a self, path: &PropertyPath) -> Vec<&'a Node> {
        pointers::nodes_at(path.segments(), &self.properties, &self.definitions)
    }
}

fn type_name(root: &Map<String, Value>) -> Result<TypeName, SchemaError> {
    let value = root.get("typeName");
    value.and_then(Value::as_str).and_then(TypeName::parse).ok_or_else(|| SchemaError::TypeName {
        found: match value {
            Some(value) => truncate(&value.to_string(), MAX_QUOTED_CHARS),
            None => "nothing".to_owned(),
        },
    })
}

fn truncate(text: &str, max_chars: usize) -> String {
    match text.char_indices().nth(max_chars) {
        Some((end, _)) => format!("{}…", text.get(..end).unwrap_or_default()),
        None => text.to_owned(),
    }
}

fn optional<T: Default>(
    at: &Location<'_>,
    key: &str,
    take: &mut impl FnMut(&str) -> Option<Value>,
    read: impl FnOnce(&Location<'_>, Value) -> Result<T, SchemaError>,
) -> Result<T, SchemaError> {
    take(key).map_or_else(|| Ok(T::default()), |value| read(&at.key(key), value))
}

fn handlers(at: &Location<'_>, value: Value) -> Result<Handlers, SchemaError> {
    let mut fields = object(at, value)?;
    let mut take = |key: &str| fields.remove(key).map(|value| handler(&at.key(key), value)).transpose();
    Ok(Handlers {
        create: take("create")?,
        read: take("read")?,
        update: take("update")?,
        delete: take("delete")?,
        list: take("list")?,
    })
}

fn handler(at: &Location<'_>, value: Value) -> Result<Handler, SchemaError> {
    let mut fields = object(at, value)?;
    let timeout = fields.get("timeoutInMinutes").and_then(Value::as_u64);
    Ok(Handler {
        permissions: fields
            .remove("permissions")
            .map_or_else(|| Ok(Vec::new()), |value| strings(&at.key("permissions"), value))?,
        timeout_minutes: timeout.and_then(|minutes| u32::try_from(minutes).ok()),
        handler_schema: fields.remove("handlerSchema"),
    })
}

fn tagging(at: &Location<'_>, block: Option<Value>, taggable: Option<Value>) -> Result<Option<Tagging>, SchemaError> {
    if block.is_none() && taggable.is_none() {
        return Ok(None);
    }
    let mut block = block.map_or_else(|| Ok(Map::new()), |value| object(&at.key("tagging"), value))?;
    let at = at.key("tagging");
    let boolean_or_true =
        |key: &str, value: Option<Value>| value.map_or(Ok(true), |value| boolean(&at.key(key), &value));
    Ok(Some(Tagging {
        taggable: boolean_or_true("taggable", block.remove("taggable").or(taggable))?,
        tag_on_create: boolean_or_true("tagOnCreate", block.remove("tagOnCreate"))?,
        tag_updatable: boolean_or_true("tagUpdatable", block.remove("tagUpdatable"))?,
        cloudformation_system_tags: boolean_or_true(
            "cloudFormationSystemTags",
            block.remove("cloudFormationSystemTags"),
        )?,
        tag_property: match block.remove("tagProperty") {
            Some(Value::String(pointer)) => Some(pointer),
            _ => None,
        },
    }))
}

fn transforms(at: &Location<'_>, value: Value) -> Result<Vec<(String, String)>, SchemaError> {
    let entries = object(at, value)?.into_iter().filter_map(|(pointer, expression)| match expression {
        Value::String(expression) => Some((pointer, expression)),
        _ => None,
    });
    let mut entries: Vec<_> = entries.collect();
    entries.sort();
    Ok(entries)
}

fn strategy(name: &str) -> Option<ReplacementStrategy> {
    match name {
        "create_then_delete" => Some(ReplacementStrategy::CreateThenDelete),
        "delete_then_create" => Some(ReplacementStrategy::DeleteThenCreate),
        _ => None,
    }
}
