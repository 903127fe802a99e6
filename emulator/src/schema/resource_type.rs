//! One resource type: identifiers, property classes and handlers, with the whole schema for validation.

use std::sync::OnceLock;
use std::time::Duration;

use serde_json::Value;

use super::instance_path::InstancePath;
use crate::codec::json;
use crate::schema::transform::Transforms;

/// A resource handler.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Handler {
    Create,
    Read,
    Update,
    Delete,
    List,
}

impl Handler {
    /// The key in a schema's `handlers` object.
    fn key(self) -> &'static str {
        match self {
            Handler::Create => "create",
            Handler::Read => "read",
            Handler::Update => "update",
            Handler::Delete => "delete",
            Handler::List => "list",
        }
    }

    /// The name in `UnsupportedActionException` messages.
    pub(crate) fn action(self) -> &'static str {
        match self {
            Handler::Create => "CREATE",
            Handler::Read => "READ",
            Handler::Update => "UPDATE",
            Handler::Delete => "DELETE",
            Handler::List => "LIST",
        }
    }
}

/// The default of `timeoutInMinutes`.
const DEFAULT_TIMEOUT: Duration = Duration::from_secs(120 * 60);

/// The parts of a primary identifier that a resource may lack, although its schema does not say so. Route 53 accepts a
/// `SetIdentifier` only with a routing policy. That the identifier then has an empty part is inferred.
const OPTIONAL_PARTS: [(&str, &str); 1] = [("AWS::Route53::RecordSet", "/properties/SetIdentifier")];

/// A parsed resource schema.
#[derive(Debug)]
pub(crate) struct ResourceType {
    pub(crate) name: String,
    pub(crate) primary_identifier: Vec<InstancePath>,
    pub(crate) additional_identifiers: Vec<Vec<InstancePath>>,
    pub(crate) read_only: Vec<InstancePath>,
    pub(crate) create_only: Vec<InstancePath>,
    pub(crate) write_only: Vec<InstancePath>,
    pub(crate) schema: Value,
    /// Whether cfn-lint's keywords for objects, and its conditions, are enforced.
    pub(crate) is_linted: bool,
    transforms: OnceLock<Transforms>,
}

impl ResourceType {
    /// Extracts the property lists from a schema. Missing or malformed lists are empty.
    pub(crate) fn new(name: String, schema: Value) -> ResourceType {
        let additional = schema.get("additionalIdentifiers").and_then(Value::as_array);
        ResourceType {
            primary_identifier: paths(schema.get("primaryIdentifier")),
            additional_identifiers: additional.into_iter().flatten().map(|list| paths(Some(list))).collect(),
            read_only: paths(schema.get("readOnlyProperties")),
            create_only: paths(schema.get("createOnlyProperties")),
            write_only: paths(schema.get("writeOnlyProperties")),
            name,
            schema,
            is_linted: false,
            transforms: OnceLock::new(),
        }
    }

    pub(crate) fn linted(self, is_linted: bool) -> ResourceType {
        ResourceType { is_linted, ..self }
    }

    pub(crate) fn transforms(&self) -> &Transforms {
        self.transforms.get_or_init(|| Transforms::of(&self.schema))
    }

    /// Whether Cloud Control serves the type at all.
    pub(crate) fn is_provisionable(&self) -> bool {
        let [create, read, update, delete, list] =
            [Handler::Create, Handler::Read, Handler::Update, Handler::Delete, Handler::List]
                .map(|handler| self.has(handler).then(cfn::schema::Handler::default));
        cfn::schema::Handlers { create, read, update, delete, list }.is_provisionable()
            && self.schema.get("provisioningType").and_then(Value::as_str) != Some("NON_PROVISIONABLE")
    }

    pub(crate) fn has(&self, handler: Handler) -> bool {
        self.handler(handler).is_some()
    }

    pub(crate) fn conditional_create_only(&self) -> Vec<InstancePath> {
        paths(self.schema.get("conditionalCreateOnlyProperties"))
    }

    pub(crate) fn timeout(&self, handler: Handler) -> Duration {
        let minutes = self.handler(handler).and_then(|handler| handler.get("timeoutInMinutes")?.as_u64());
        minutes.and_then(|minutes| minutes.checked_mul(60)).map_or(DEFAULT_TIMEOUT, Duration::from_secs)
    }

    /// Returns the IAM actions that a handler requires.
    pub(crate) fn permissions(&self, handler: Handler) -> impl Iterator<Item = &str> {
        json::strings(self.handler(handler).and_then(|handler| handler.get("permissions")))
    }

    /// Returns the schema of the list handler's inputs.
    pub(crate) fn list_schema(&self) -> Option<&Value> {
        self.handler(Handler::List)?.get("handlerSchema")
    }

    /// The property that an input of the list handler, or each of its elements, refers to.
    pub(crate) fn list_input(&self, name: &str) -> Option<&str> {
        let input = self.list_schema()?.get("properties")?.get(name)?;
        let reference = input.get("$ref").or_else(|| input.get("items")?.get("$ref"));
        reference?.as_str()?.strip_prefix("resource-schema.json#/properties/")
    }

    /// Whether a list input stands for the property of the same name. Some handlers take the parent's ARN as `Arn`.
    pub(crate) fn is_own_list_input(&self, name: &str) -> bool {
        self.schema["properties"].get(name).is_some() && self.list_input(name).is_none_or(|property| property == name)
    }

    /// Returns the paths of the primary and all additional identifiers.
    pub(crate) fn identifier_paths(&self) -> impl Iterator<Item = &InstancePath> {
        self.primary_identifier.iter().chain(self.additional_identifiers.iter().flatten())
    }

    pub(crate) fn is_optional_part(&self, path: &InstancePath) -> bool {
        OPTIONAL_PARTS.contains(&(self.name.as_str(), path.pointer()))
    }

    pub(crate) fn is_primary_identifier(&self, path: &InstancePath) -> bool {
        self.primary_identifier.iter().any(|part| part.segments() == path.segments())
    }

    /// Returns the names of the type's handlers, such as `CREATE`.
    pub(crate) fn handler_names(&self) -> Vec<&'static str> {
        let all = [Handler::Create, Handler::Read, Handler::Update, Handler::Delete, Handler::List];
        all.into_iter().filter(|handler| self.has(*handler)).map(Handler::action).collect()
    }

    fn handler(&self, handler: Handler) -> Option<&Value> {
        self.schema.get("handlers")?.get(handler.key())
    }

    pub(crate) fn is_read_only(&self, path: &InstancePath) -> bool {
        self.read_only.iter().any(|known| known.segments() == path.segments())
    }

    /// Whether a property is required in its parent object.
    pub(crate) fn is_required(&self, path: &InstancePath) -> bool {
        let Some((last, prefix)) = path.segments().split_last() else { return false };
        let parent = prefix.iter().try_fold(&self.schema, |node, segment| self.child(node, segment.name()));
        let required = parent.and_then(|parent| self.keyword(parent, "required")?.as_array());
        required.is_some_and(|names| names.iter().any(|name| name.as_str().is_some() && name.as_str() == last.name()))
    }

    /// Returns the schema at a path, following references and array items.
    pub(crate) fn node(&self, path: &InstancePath) -> Option<&Value> {
        let mut node = &self.schema;
        for segment in path.segments() {
            node = self.child(node, segment.name())?;
        }
        Some(node)
    }

    /// Whether a path resolves to a property, allowing for branches and stray keywords.
    pub(crate) fn resolves(&self, path: &InstancePath) -> bool {
        self.resolves_from(&self.schema, path.segments(), 0)
    }

    fn resolves_from(&self, node: &Value, segments: &[cfn::Segment], depth: usize) -> bool {
        let Some((segment, rest)) = segments.split_first() else { return true };
        // Branches may be recursive.
        if depth > 64 {
            return false;
        }
        let is_keyword = matches!(segment.name(), Some("properties" | "items" | "oneOf" | "anyOf" | "allOf"));
        if self.child(node, segment.name()).is_some_and(|child| self.resolves_from(child, rest, depth + 1)) {
            return true;
        }
        // A free-form object can contain any path.
        let is_free = self.keyword(node, "properties").is_none()
            && self.keyword(node, "items").is_none()
            && self.keyword(node, "type").is_some_and(|kind| kind == "object")
            && depth > 0;
        let mut alternatives =
            ["oneOf", "anyOf", "allOf"].into_iter().filter_map(|keyword| self.keyword(node, keyword)?.as_array());
        is_free
            || (is_keyword && self.resolves_from(node, rest, depth + 1))
            || alternatives
                .any(|branches| branches.iter().any(|branch| self.resolves_from(branch, segments, depth + 1)))
    }

    /// Returns the schema of a property (`Some`) or of a list's elements or a map's values (`None`).
    pub(crate) fn child<'n>(&'n self, node: &'n Value, name: Option<&str>) -> Option<&'n Value> {
        match name {
            Some(name) => self.property(node, name),
            None => self
                .keyword(node, "items")
                .or_else(|| self.keyword(node, "patternProperties")?.as_object()?.values().next())
                .or_else(|| self.keyword(node, "additionalProperties").filter(|schema| schema.is_object())),
        }
    }

    /// Returns the schema of a property of an object, or of the objects in a list, which may be nested.
    fn property<'n>(&'n self, mut node: &'n Value, name: &str) -> Option<&'n Value> {
        // `items` may refer to the list itself.
        for _ in 0..64 {
            if let Some(property) = self.keyword(node, "properties").and_then(|properties| properties.get(name)) {
                return Some(property);
            }
            node = self.keyword(node, "items")?;
        }
        None
    }

    /// A keyword of a node, looked up through `$ref`.
    pub(crate) fn keyword<'n>(&'n self, node: &'n Value, keyword: &str) -> Option<&'n Value> {
        let mut node = node;
        // References may form a cycle; no schema chains more than a handful of them.
        for _ in 0..16 {
            if let Some(value) = node.get(keyword) {
                return Some(value);
            }
            node = self.reference(node)?;
        }
        None
    }

    /// Resolves a node's `$ref` within this schema.
    pub(crate) fn reference<'n>(&'n self, node: &'n Value) -> Option<&'n Value> {
        let reference = node.get("$ref")?.as_str()?;
        let pointer = reference.strip_prefix("resource-schema.json").unwrap_or(reference);
        self.schema.pointer(pointer.strip_prefix('#')?)
    }
}

fn paths(list: Option<&Value>) -> Vec<InstancePath> {
    let pointers = list.and_then(Value::as_array).into_iter().flatten();
    pointers.filter_map(|pointer| InstancePath::parse(pointer.as_str()?)).collect()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::{DEFAULT_TIMEOUT, Handler, ResourceType};

    #[test]
    fn overflowing_timeout_is_the_default() {
        let handlers = json!({"create": {"timeoutInMinutes": u64::MAX}, "delete": {"timeoutInMinutes": 2}});
        let resource = ResourceType::new("A::B::C".to_owned(), json!({"handlers": handlers}));
        assert_eq!(resource.timeout(Handler::Create), DEFAULT_TIMEOUT);
        assert_eq!(resource.timeout(Handler::Delete).as_secs(), 120);
    }

    #[test]
    fn property_lookup_ends_in_a_list_of_itself() {
        let cyclic = json!({"items": {"$ref": "#/definitions/Cyclic"}});
        let resource = ResourceType::new("A::B::C".to_owned(), json!({"definitions": {"Cyclic": cyclic}}));
        assert_eq!(resource.child(&cyclic, Some("Name")), None);
        let nested = json!({"items": {"items": {"properties": {"Name": {"type": "string"}}}}});
        assert_eq!(resource.child(&nested, Some("Name")), Some(&json!({"type": "string"})));
    }
}
