//! Walks a resource's SDK types beside its schema. The types include what a refresh has preserved, so a property without a
//! schema is one that AWS has removed.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use metadata::model::{self, Property, TagsStyle, Type};
use serde::Serialize;
use serde_json::{Value, json};
use sha2::{Digest as _, Sha256};

use super::{Facts, LIMITS, Place, Places, ROOT};

/// Keywords whose subschemas describe the same value.
const ARMS: [&str; 5] = ["allOf", "anyOf", "oneOf", "then", "else"];
/// Keywords that Check validates and that have no fact of their own.
const RULES: [&str; 11] = [
    "const",
    "dependencies",
    "dependentExcluded",
    "dependentRequired",
    "enumCaseInsensitive",
    "if",
    "multipleOf",
    "not",
    "requiredOr",
    "requiredXor",
    "uniqueItems",
];
/// Limits circular references.
const MAX_NODES: usize = 512;

/// The subschemas that apply to one value: its own, then the arms of its combinations.
type Nodes<'s> = Vec<&'s Value>;

struct Walk<'a> {
    resource: &'a model::Resource,
    schema: &'a Value,
    /// Whether several resources have the type with this token.
    is_shared: &'a dyn Fn(&str) -> bool,
    /// Object types by index, with their subschemas and path. The shortest paths come first.
    pending: VecDeque<(u32, Nodes<'a>, String)>,
    places: Places,
}

pub(super) fn places(resource: &model::Resource, mut schema: Value, is_shared: &dyn Fn(&str) -> bool) -> Places {
    // Permissions change every week, and reach only error messages.
    schema.as_object_mut().map(|schema| schema.remove("handlers"));
    let mut walk = Walk { resource, schema: &schema, is_shared, pending: VecDeque::new(), places: Places::new() };
    let nodes = walk.expand([&schema]);
    walk.root(&nodes);
    walk.members(&resource.properties, None, &nodes, "");
    let mut visited = BTreeSet::new();
    while let Some((index, nodes, path)) = walk.pending.pop_front() {
        if let Some(object) = resource.types.get(index as usize).filter(|_| visited.insert(index)) {
            walk.members(&object.properties, Some(&object.token), &nodes, &format!("{path}/"));
        }
    }
    walk.places
}

impl<'a> Walk<'a> {
    fn root(&mut self, nodes: &Nodes<'a>) {
        let mut resource = self.resource.clone();
        let model::Handlers { create, read, update, delete, list } = &mut resource.handlers;
        [create, read, update, delete, list].into_iter().flatten().for_each(|handler| handler.permissions.clear());

        let tags = resource.tags.as_ref().filter(|tags| tags.style != TagsStyle::Unknown);
        let name = |name: &model::AutoName| {
            format!(
                "{}, length {} to {}, format {}",
                name.property,
                name.min_length,
                name.max_length,
                digest(&json!((name.form, &name.suffix_rule)), 2)
            )
        };
        let facts = [
            // As a `Value`, the resource has sorted keys.
            ("digest", Some(digest(&(self.schema, json!(resource)), 6))),
            ("retired", self.schema.get(cfn::RETIRED_KEYWORD).map(|_| String::new())),
            ("tags", tags.map(|tags| format!("{} ({:?})", tags.property, tags.style))),
            ("taggable", (self.schema["tagging"]["taggable"] == false && tags.is_some()).then(|| "false".to_owned())),
            ("name", resource.auto_name.as_ref().map(name)),
            ("rules", rules(nodes)),
        ];
        let facts = facts.into_iter().filter_map(|(name, value)| Some((name.to_owned(), value?))).collect();
        self.places.insert(ROOT.to_owned(), Place::new(&facts));

        let unordered = resource.unordered.iter().map(|path| (path, "unordered", String::new()));
        let transforms =
            resource.property_transforms.iter().map(|(path, it)| (path, "transform", digest(&json!(it), 3)));
        let hints = resource.equality.iter().map(|(path, hint)| (path, "equality", format!("{hint:?}")));
        let mut paths = BTreeMap::<String, Facts>::new();
        for (path, name, value) in unordered.chain(transforms).chain(hints) {
            paths.entry(format!("/{}", path.escape_debug())).or_default().insert(name.to_owned(), value);
        }
        self.places.extend(paths.into_iter().map(|(path, facts)| (path, Place::new(&facts))));
    }

    fn members(&mut self, properties: &[Property], owner: Option<&String>, nodes: &Nodes<'a>, parent: &str) {
        let is_named =
            |name: &str| owner.is_none() && self.resource.auto_name.as_ref().is_some_and(|it| it.property == name);
        let required = nodes.first().and_then(|node| node["required"].as_array());
        let is_shared = owner.is_some_and(|token| (self.is_shared)(token));
        for property in properties {
            let Property { name, cfn_name, .. } = property;
            let (path, mut facts) = (format!("{parent}{name}"), Facts::new());
            let below = self.expand(nodes.iter().filter_map(|node| node["properties"].get(cfn_name)));
            let is_required = required.is_some_and(|names| names.iter().any(|it| it == cfn_name));
            let is_optional = property.input && (is_shared || !property.required) && !is_named(name);
            facts.extend(is_shared.then(|| ("shared".to_owned(), String::new())));
            facts.extend((is_required && is_optional).then(|| ("required".to_owned(), String::new())));
            if below.is_empty() {
                facts.insert("removed".to_owned(), String::new());
            } else if property.input {
                facts.extend(property.default.clone().map(|default| ("default".to_owned(), default)));
                self.value(&property.ty, &below, &path, "", &mut facts);
            }
            let key =
                owner.map_or_else(|| name.clone(), |it| format!("{}.{name}", it.rsplit(':').next().unwrap_or(it)));
            let place = Place { path, owner: owner.cloned(), ..Place::new(&facts) };
            self.places.entry(key.escape_debug().to_string()).or_insert(place);
        }
    }

    fn value(&mut self, ty: &Type, nodes: &Nodes<'a>, path: &str, prefix: &str, facts: &mut Facts) {
        let Some(own) = nodes.first() else { return };
        let mut add = |name: &str, value: Option<String>| facts.extend(value.map(|it| (format!("{prefix}{name}"), it)));
        let is_free_form = match ty {
            Type::Object(index) => self.resource.types.get(*index as usize).is_none_or(|it| it.properties.is_empty()),
            other => *other == Type::Any,
        };
        if is_free_form {
            return add("rules", Some(digest(&self.closure(own), 3)));
        }
        for keyword in LIMITS {
            let is_void = |limit: &f64| *limit == 0.0 && ["minLength", "minItems", "minProperties"].contains(&keyword);
            add(keyword, own[keyword].as_f64().filter(|limit| !is_void(limit)).map(|limit| limit.to_string()));
        }
        add("pattern", own.get("pattern").map(Value::to_string));
        add("rules", rules(nodes));
        add("integer", (*ty == Type::Number && own["type"] == "integer").then(String::new));
        match (ty, own["enum"].as_array()) {
            (Type::Enum(released), Some(_)) => {
                let allowed = nodes.iter().filter_map(|node| node["enum"].as_array()).flatten();
                let allowed = BTreeSet::from_iter(allowed.filter_map(Value::as_str));
                let lost = Vec::from_iter(released.iter().filter(|value| !allowed.contains(value.as_str())));
                add("lost", (!lost.is_empty()).then(|| json!(lost).to_string()));
            }
            (_, allowed) => add("allowed", allowed.map(|allowed| json!(allowed).to_string())),
        }
        self.descend(ty, nodes, path, prefix, facts);
    }

    fn descend(&mut self, ty: &Type, nodes: &Nodes<'a>, path: &str, prefix: &str, facts: &mut Facts) {
        match ty {
            Type::Object(index) => self.pending.push_back((*index, nodes.clone(), path.to_owned())),
            Type::Union(arms) => arms.iter().for_each(|arm| self.descend(arm, nodes, path, prefix, facts)),
            Type::Array(element) | Type::Map(element) => {
                let elements = nodes.iter().flat_map(|node| {
                    let values = node["patternProperties"].as_object().into_iter().flat_map(|map| map.values());
                    subschemas(&node["items"]).chain(values).chain(subschemas(&node["additionalProperties"]))
                });
                self.value(element, &self.expand(elements), &format!("{path}/*"), &format!("{prefix}*/"), facts);
            }
            _ => {}
        }
    }

    /// Follows references, and adds the arms of combinations.
    fn expand(&self, nodes: impl IntoIterator<Item = &'a Value>) -> Nodes<'a> {
        let (mut pending, mut found) = (VecDeque::from_iter(nodes), Nodes::new());
        for _ in 0..MAX_NODES {
            let Some(node) = pending.pop_front() else { break };
            match self.referenced(node) {
                Some(definition) => pending.push_front(definition),
                None => {
                    pending.extend(ARMS.iter().flat_map(|keyword| subschemas(&node[keyword])));
                    found.push(node);
                }
            }
        }
        found
    }

    fn referenced(&self, node: &Value) -> Option<&'a Value> {
        self.schema.pointer(node["$ref"].as_str()?.strip_prefix('#')?)
    }

    /// A subschema and all definitions that it refers to.
    fn closure(&self, node: &'a Value) -> Nodes<'a> {
        let (mut pending, mut found) = (vec![node], vec![node]);
        while let Some(node) = pending.pop() {
            let definition = self.referenced(node).filter(|it| !found.iter().any(|known| std::ptr::eq(*known, *it)));
            found.extend(definition);
            pending.extend(definition.into_iter().chain(node.as_array().into_iter().flatten()));
            pending.extend(node.as_object().into_iter().flat_map(|members| members.values()));
        }
        found
    }
}

/// The schemas under a keyword that takes one or a list.
fn subschemas(value: &Value) -> impl Iterator<Item = &Value> {
    value.as_array().map_or(std::slice::from_ref(value), Vec::as_slice).iter().filter(|node| node.is_object())
}

/// A digest of what the nodes demand beyond the facts of the first one.
fn rules(nodes: &Nodes<'_>) -> Option<String> {
    let mut found = Vec::new();
    for (position, node) in nodes.iter().enumerate() {
        let of_arm = LIMITS.iter().chain(&["enum", "pattern", "required", "type"]).filter(|_| position > 0);
        let values = RULES.iter().chain(of_arm).filter_map(|keyword| Some((keyword, node.get(keyword)?)));
        found.extend(values.filter(|(_, value)| **value != false).map(|rule| json!(rule)));
        found.extend(ARMS.iter().filter(|keyword| node.get(keyword).is_some()).map(|keyword| json!(keyword)));
        found.extend(node.get("type").filter(|types| types.is_array()).cloned());
        found.extend(node["patternProperties"].as_object().map(|patterns| patterns.keys().cloned().collect()));
    }
    (!found.is_empty()).then(|| digest(&Value::Array(found), 3))
}

pub(super) fn digest(value: &impl Serialize, bytes: usize) -> String {
    hex::encode(&Sha256::digest(serde_json::to_vec(value).unwrap_or_default())[..bytes])
}
