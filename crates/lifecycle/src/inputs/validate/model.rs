//! Evaluates a schema on parts of a resource model, under CloudFormation names.
//!
//! Cloud Control validates every updated model with the keywords that resource schemas may use. The pinned source adds
//! `if`, `not`, `requiredXor` and `dependentExcluded`, which describe service calls. AWS itself returns models that
//! violate those, such as a load balancer with both `Subnets` and `SubnetMappings`, so they exclude a non-empty
//! property only if the update changes the input that they depend on or, for `not`, any input of the object.

use std::collections::BTreeSet;

use serde_json::{Map as JsonMap, Value as Json};
use value::Value;

use super::combinations::{Branch, Evaluator, Validity};
use super::instance::Instance;
use super::keywords;
use super::schema::{Node, Schema, names};
use super::walk::is_plausible;

/// Bounds the subschemas of one value, because `allOf` can be circular.
const MAX_NODES: usize = 256;

/// The subschemas that apply to one value. Without a schema there are none, and everything is valid.
#[derive(Debug, Clone, Default)]
pub(crate) struct Rules<'s>(Vec<Node<'s>>);

/// The properties of an object that can exclude others.
#[derive(Debug, Default)]
pub(crate) struct Written<'a> {
    /// The properties that the program sets.
    pub(crate) all: BTreeSet<&'a str>,
    /// Those of them that the update changes, except write-only ones.
    pub(crate) changed: BTreeSet<&'a str>,
}

impl<'s> Rules<'s> {
    pub(crate) fn of(schema: Option<&'s Schema>) -> Self {
        Self(schema.and_then(Schema::root).into_iter().collect())
    }

    /// Follows references, `allOf`, and the alternative that `json` selects.
    pub(crate) fn expanded(&self, json: &Json) -> Self {
        let (mut nodes, mut pending) = (Vec::new(), self.0.clone());
        while let Some(node) = pending.pop().filter(|_| nodes.len() < MAX_NODES) {
            nodes.push(node);
            if node.text("$ref").is_some() {
                pending.extend(node.resolved());
            }
            pending.extend(node.nodes("allOf"));
            for keyword in ["anyOf", "oneOf"].into_iter().filter(|keyword| node.get(keyword).is_some()) {
                pending.extend(selected_arm(node, keyword, &value::json::from_json(json)));
            }
        }
        Self(nodes)
    }

    pub(crate) fn member(&self, name: &str) -> Self {
        Self(self.0.iter().flat_map(|node| node.member(name)).collect())
    }

    pub(crate) fn element(&self, index: usize) -> Self {
        Self(self.0.iter().filter_map(|node| node.element(index)).collect())
    }

    pub(crate) fn requires(&self, name: &str) -> bool {
        self.0.iter().any(|node| requires(*node, name))
    }

    /// Whether `object` would violate a rule without this property, as far as it does not already.
    pub(crate) fn needs(&self, name: &str, object: &JsonMap<String, Json>) -> bool {
        let dependencies =
            self.0.iter().flat_map(|node| node.entries("dependencies").chain(node.entries("dependentRequired")));
        let mut dependencies = dependencies.filter(|(source, _)| object.contains_key(*source));
        let mut rest = object.clone();
        rest.remove(name);
        self.requires(name)
            || dependencies.any(|(_, needed)| names(Some(needed)).any(|needed| needed == name))
            || (self.rejects(&rest.into()) && !self.rejects(&object.clone().into()))
    }

    pub(crate) fn rejects(&self, json: &Json) -> bool {
        self.violates(json, Evaluator::new)
    }

    /// [`Self::rejects`] without the added keywords.
    pub(crate) fn fails_validation(&self, json: &Json) -> bool {
        self.violates(json, Evaluator::of_cloud_control)
    }

    fn violates(&self, json: &Json, evaluator: fn() -> Evaluator) -> bool {
        let value = value::json::from_json(json);
        // The keywords beside a `$ref` count too.
        let own_keywords = |node: Node<'_>| keywords::check(node, &Instance::free_form(&value), &mut Vec::new());
        let evaluate = |node: Node<'_>| evaluator().evaluate(&Instance::free_form(&value), node, 0);
        self.0.iter().any(|node| evaluate(*node) == Validity::No || own_keywords(*node) == Validity::No)
    }

    /// The properties of `object` that the program does not set and that the written ones exclude.
    pub(crate) fn excluded(&self, object: &JsonMap<String, Json>, written: &Written<'_>) -> BTreeSet<&'s str> {
        let mut excluded = BTreeSet::new();
        if written.all.is_empty() || written.all.len() == object.len() {
            return excluded;
        }
        let conflict = Conflict { object, written };
        let (mut pending, mut visited) = (self.0.clone(), 0);
        while let Some(node) = pending.pop().filter(|_| visited < MAX_NODES) {
            visited += 1;
            for keyword in ["anyOf", "oneOf"].into_iter().filter(|keyword| node.get(keyword).is_some()) {
                excluded.extend(conflict.of_other_arms(node, keyword));
            }
            excluded.extend(conflict.of_groups(node));
            if !written.changed.is_empty() {
                excluded.extend(node.node("not").map(|not| conflict.of_not(not)).unwrap_or_default());
                pending.extend(written.changed.iter().filter_map(|name| node.below("dependencies", name)));
                pending.extend(conflict.branch(node));
            }
        }
        excluded.retain(|name| object.contains_key(*name) && !written.all.contains(name));
        excluded
    }
}

/// An object that has both written and filled-in properties.
struct Conflict<'a> {
    object: &'a JsonMap<String, Json>,
    written: &'a Written<'a>,
}

impl Conflict<'_> {
    /// The object with only the written properties and `extra`.
    fn written_part(&self, extra: Option<&str>) -> Value {
        let entries =
            self.object.iter().filter(|(name, _)| self.written.all.contains(name.as_str()) || extra == Some(name));
        entries.map(|(name, json)| (name.clone(), value::json::from_json(json))).collect()
    }

    /// The properties of the alternatives that the program did not select, if they make the object invalid.
    fn of_other_arms<'s>(&self, node: Node<'s>, keyword: &str) -> Vec<&'s str> {
        let Some(selected) = selected_arm(node, keyword, &self.written_part(None)) else { return Vec::new() };
        let whole: Value =
            self.object.iter().map(|(name, json)| (name.clone(), value::json::from_json(json))).collect();
        let arms: Vec<Node<'s>> = node.nodes(keyword).filter_map(Node::resolved).collect();
        let matching: Vec<Node<'s>> =
            arms.iter().copied().filter(|arm| evaluate(&whole, *arm) != Validity::No).collect();
        match matching.len() {
            0 => {
                let declared = arms.iter().flat_map(|arm| arm.entries("properties").map(|(name, _)| name));
                declared.filter(|name| selected.allows_member(name) == Some(false)).collect()
            }
            2.. if keyword == "oneOf" => {
                matching.iter().flat_map(|arm| arm.names("required")).filter(|name| !requires(selected, name)).collect()
            }
            _ => Vec::new(),
        }
    }

    fn of_groups<'s>(&self, node: Node<'s>) -> Vec<&'s str> {
        let mut pairs = Vec::new();
        for one in node.names("requiredXor") {
            pairs.extend(node.names("requiredXor").map(|other| (one, other)));
        }
        for (one, others) in node.entries("dependentExcluded") {
            pairs.extend(names(Some(others)).flat_map(|other| [(one, other), (other, one)]));
        }
        // An empty value, such as `ArtifactStores: []`, is safe to remove in any update.
        pairs.retain(|(source, target)| {
            self.written.changed.contains(source)
                || (self.written.all.contains(source) && self.object.get(*target).is_some_and(is_empty))
        });
        pairs.into_iter().map(|(_, target)| target).collect()
    }

    /// The properties whose mere presence beside the written ones makes the object match a `not` schema.
    fn of_not<'s>(&self, not: Node<'s>) -> Vec<&'s str> {
        let mut parts = vec![not];
        parts.extend(not.nodes("allOf").chain(not.nodes("anyOf")));
        let mut required: Vec<&str> = parts.iter().flat_map(|part| part.names("required")).collect();
        required.retain(|name| parts.iter().all(|part| part.below("properties", name).is_none()));
        required.retain(|name| evaluate(&self.written_part(Some(name)), not) == Validity::Yes);
        if required.is_empty() || evaluate(&self.written_part(None), not) == Validity::No {
            required
        } else {
            Vec::new()
        }
    }

    /// The `then` or `else` schema, if a changed property is among those that select it.
    fn branch<'s>(&self, node: Node<'s>) -> Option<Node<'s>> {
        let condition = node.node("if")?;
        let mut tested = condition.names("required").chain(condition.entries("properties").map(|(name, _)| name));
        if !tested.any(|name| self.written.changed.contains(name)) {
            return None;
        }
        match Evaluator::new().branch(&Instance::free_form(&self.written_part(None)), node, 0) {
            Branch::Taken(branch) => Some(branch),
            Branch::None | Branch::Unknown => None,
        }
    }
}

/// Whether a value is null, an empty string, or a container of nothing else.
pub(crate) fn is_empty(json: &Json) -> bool {
    match json {
        Json::Null => true,
        Json::String(text) => text.is_empty(),
        Json::Array(items) => items.iter().all(is_empty),
        Json::Object(members) => members.values().all(is_empty),
        Json::Bool(_) | Json::Number(_) => false,
    }
}

fn requires(node: Node<'_>, name: &str) -> bool {
    node.names("required").any(|required| required == name)
}

fn evaluate(value: &Value, node: Node<'_>) -> Validity {
    Evaluator::new().evaluate(&Instance::free_form(value), node, 0)
}

/// The only alternative that the value can belong to.
fn selected_arm<'s>(node: Node<'s>, keyword: &str, value: &Value) -> Option<Node<'s>> {
    let instance = Instance::free_form(value);
    let mut arms: Vec<Node<'s>> = node.nodes(keyword).filter_map(Node::resolved).collect();
    arms.retain(|arm| is_plausible(*arm, &instance));
    if arms.len() > 1 {
        arms.retain(|arm| evaluate(value, *arm) != Validity::No);
    }
    arms.pop().filter(|_| arms.is_empty())
}
