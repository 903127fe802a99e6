//! Omits imported inputs that exclude each other, so that the program could also create the resource.
//!
//! A read returns both `AvailabilityZone` and `AvailabilityZoneId`, although a create accepts only one. Of such a group,
//! required properties and selectors come first. Next is a scalar, such as `SubnetId` beside the `NetworkInterfaces`
//! that AWS made from it. Otherwise the property with the most values stays: `SubnetMappings` if it has addresses
//! beside the subnets, else `Subnets`.

use std::cmp::Reverse;

use metadata::view::Resource;
use serde_json::Value as Json;
use value::{Map, Value};

use super::combinations::{Branch, Evaluator, Validity};
use super::instance::{Instance, Members, Shape};
use super::path::Step;
use super::schema::{Node, Schema, names};
use super::walk::is_plausible;

/// Removes all but one property of each exclusive group, at any depth. Required properties always stay.
pub(crate) fn keep_one(resource: Resource, schema: &Schema, inputs: &mut Map) {
    let Some(root) = schema.root() else { return };
    let original = inputs.clone();
    let mut value = Value::Object(std::mem::take(inputs));
    prune(&Evaluator::new(), &Instance::root(&original, resource.properties()), root, &mut value, 0);
    if let Value::Object(pruned) = value {
        *inputs = pruned;
    }
}

/// `value` is a copy of the value that `instance` describes.
fn prune(evaluator: &Evaluator, instance: &Instance<'_>, node: Node<'_>, value: &mut Value, depth: usize) {
    if let Value::Secret(inner) = value {
        return prune(evaluator, instance, node, inner, depth);
    }
    let is_container = matches!(value, Value::Object(_) | Value::Array(_));
    let Some(node) = node.resolved().filter(|_| is_container && evaluator.try_step(depth)) else { return };

    match (&instance.shape, &mut *value) {
        (Shape::Members(members), Value::Object(inputs)) => {
            let surplus = surplus(evaluator, instance, members, node);
            for (name, step, member) in members.iter() {
                let (Step::Member(key) | Step::Key(key) | Step::SecretKey(key)) = step else { continue };
                if surplus.contains(&name) {
                    inputs.remove(key);
                } else if let Some(input) = inputs.get_mut(key) {
                    node.member(name).for_each(|below| prune(evaluator, member, below, input, depth + 1));
                }
            }
        }
        (Shape::Items(items), Value::Array(inputs)) => {
            for (index, (item, input)) in items.iter().zip(inputs).enumerate() {
                node.element(index).into_iter().for_each(|below| prune(evaluator, item, below, input, depth + 1));
            }
        }
        _ => {}
    }

    // Properties may also be declared in the arm that applies.
    let arms: Vec<_> = node.nodes("oneOf").chain(node.nodes("anyOf")).filter_map(Node::resolved).collect();
    let plausible: Vec<_> = arms.into_iter().filter(|arm| is_plausible(*arm, instance)).collect();
    let only = plausible.first().copied().filter(|_| plausible.len() == 1);
    for arm in node.nodes("allOf").chain(only) {
        if let Some(arm) = arm.resolved().filter(|arm| arm.get("type").is_some() || arm.get("properties").is_some()) {
            prune(evaluator, instance, arm, value, depth + 1);
        }
    }
}

/// Adds the properties in order of preference, and returns those that would conflict with the earlier ones.
fn surplus<'a>(evaluator: &Evaluator, instance: &Instance<'a>, members: &Members<'a>, node: Node<'_>) -> Vec<&'a str> {
    let initial = conflicts(evaluator, instance, node, 0);
    if initial == 0 {
        return Vec::new();
    }
    let selectors = selectors(node);
    let is_required = |name: &str| node.names("required").any(|required| required == name);
    let mut order: Vec<_> = members.iter().collect();
    order.sort_by_cached_key(|(name, _, member)| {
        let (values, containers) = size(member);
        (!is_required(name), !selectors.contains(name), values == 0, containers > 0, Reverse(values), containers)
    });
    let conflicts_among = |names: &[&str]| {
        let trial = Instance { shape: Shape::Members(members.select(names)), secret: false, is_free_form: false };
        conflicts(evaluator, &trial, node, 0)
    };
    let (mut kept, mut surplus, mut kept_conflicts) = (Vec::new(), Vec::new(), conflicts_among(&[]));
    for (name, ..) in order {
        kept.push(name);
        match conflicts_among(&kept) {
            count if count > kept_conflicts && !is_required(name) => surplus.extend(kept.pop()),
            count => kept_conflicts = count,
        }
    }
    if kept_conflicts < initial { surplus } else { Vec::new() }
}

/// Returns the properties to prefer in a conflict: those whose value a condition tests, such as a type, and
/// those that several alternatives require.
fn selectors(node: Node<'_>) -> Vec<&str> {
    let rules = node.nodes("allOf").chain([node]).filter_map(Node::resolved);
    let conditions = rules.flat_map(|rule| [rule.node("if"), rule.node("not")]).flatten();
    let parts = conditions.flat_map(|condition| condition.nodes("allOf").chain([condition]));
    let tested = parts.flat_map(|part| part.entries("properties"));
    let by_value = tested.filter(|(_, test)| test.get("enum").or(test.get("const")).is_some()).map(|(name, _)| name);
    let required: Vec<&str> = node.nodes("oneOf").flat_map(|arm| arm.names("required")).collect();
    let shared = required.iter().copied().filter(|name| required.iter().filter(|other| *other == name).count() > 1);
    by_value.chain(shared).collect()
}

/// Counts the scalars that are not empty, false or zero, and the containers around them.
fn size(instance: &Instance<'_>) -> (usize, usize) {
    let add = |(values, containers): (usize, usize), child: &Instance<'_>| {
        let (more_values, more_containers) = size(child);
        (values + more_values, containers + more_containers)
    };
    match &instance.shape {
        Shape::Members(members) => members.iter().map(|(.., member)| member).fold((0, 1), add),
        Shape::Items(items) => items.iter().fold((0, 1), add),
        Shape::String("") | Shape::Bool(false) | Shape::Number(0.0) => (0, 0),
        _ => (1, 0),
    }
}

/// Counts the violations that come from an object having too many properties, not too few.
fn conflicts(evaluator: &Evaluator, instance: &Instance<'_>, node: Node<'_>, depth: usize) -> usize {
    let (Shape::Members(members), Some(node)) = (&instance.shape, node.resolved()) else { return 0 };
    if !evaluator.try_step(depth) {
        return 0;
    }

    let is_given = |name: &&str| members.get(name).is_some();
    let conflicts_in = |arm| conflicts(evaluator, instance, arm, depth + 1);
    let mut count = node.names("requiredXor").filter(is_given).count().saturating_sub(1);
    for (_, excluded) in node.entries("dependentExcluded").filter(|(name, _)| is_given(name)) {
        count += names(Some(excluded)).filter(is_given).count();
    }

    count +=
        node.entries("properties").filter(|(name, schema)| is_given(name) && **schema == Json::Bool(false)).count();
    // At depth 0, an undeclared property is one that the schema does not know, not an alternative.
    if depth > 0 {
        count += members.iter().filter(|(name, ..)| node.allows_member(name) == Some(false)).count();
    }
    let is_forbidden = |not| evaluator.evaluate(instance, not, depth + 1) == Validity::Yes;
    count += usize::from(node.node("not").is_some_and(is_forbidden));

    let valid =
        evaluator.arms(instance, node, "oneOf", depth).into_iter().filter(|validity| *validity == Validity::Yes);
    count += valid.count().saturating_sub(1);
    for keyword in ["oneOf", "anyOf"] {
        count += node.nodes(keyword).map(conflicts_in).min().unwrap_or(0);
    }

    let dependent_schemas = members.iter().filter_map(|(name, ..)| node.below("dependencies", name));
    count += node.nodes("allOf").chain(dependent_schemas).map(conflicts_in).sum::<usize>();
    if let Branch::Taken(branch) = evaluator.branch(instance, node, depth) {
        count += conflicts_in(branch);
    }
    count
}
