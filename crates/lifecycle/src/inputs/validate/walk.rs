//! Traverses inputs alongside their schema and reports violations.

use std::collections::HashSet;

use metadata::view::Resource;
use value::Map;

use super::combinations::{Branch, Evaluator, Validity, combine, groups, required};
use super::findings::Finding;
use super::forbidden::forbidden;
use super::instance::{Instance, Presence, Shape};
use super::messages::Violation;
use super::path::{Path, Step};
use super::rules::conditions::tested;
use super::schema::{Node, Schema};
use super::{keywords, outdated};
use crate::model::requests::CheckFailure;

/// Returns the violations, skipping the value of the `generated` property.
pub(super) fn walk(resource: Resource, inputs: &Map, schema: &Schema, generated: Option<&str>) -> Vec<Finding> {
    let Some(root) = schema.root() else { return Vec::new() };
    let instance = Instance::root(inputs, resource.properties());
    let mut walker = Walker { generated, resource: Some(resource), ..Walker::at_path(Path::default()) };
    walker.node(&instance, root, Required::Elsewhere, 0);
    walker.found
}

/// Returns the violations of a value that has no metadata.
pub(super) fn walk_free_form<'a>(instance: &Instance<'a>, path: Path<'a>, root: Node<'_>) -> Vec<Finding> {
    let mut walker = Walker::at_path(path);
    walker.node(instance, root, Required::Elsewhere, 0);
    walker.found
}

struct Walker<'a> {
    evaluator: Evaluator,
    path: Path<'a>,
    found: Vec<Finding>,
    /// Deduplicates findings from different arms, by message and identity.
    seen: HashSet<(String, String)>,
    /// A top-level property to skip.
    generated: Option<&'a str>,
    resource: Option<Resource>,
    /// Whether the current node is below an arm or a condition, which describes only some of the properties.
    is_conditional: bool,
    /// The absent properties that could select another branch than those which led here.
    selectors: Vec<String>,
}

/// Whether missing required properties are reported here or left to `kinds`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Required {
    Here,
    Elsewhere,
}

impl<'a> Walker<'a> {
    fn at_path(path: Path<'a>) -> Self {
        Self {
            evaluator: Evaluator::new(),
            path,
            found: Vec::new(),
            seen: HashSet::new(),
            generated: None,
            resource: None,
            is_conditional: false,
            selectors: Vec::new(),
        }
    }

    fn node(&mut self, instance: &Instance<'a>, node: Node<'_>, reported: Required, depth: usize) {
        if matches!(instance.shape, Shape::Unknown) || !self.evaluator.try_step(depth) {
            return;
        }
        let Some(node) = node.resolved() else { return };
        if !keywords::has_type(node, instance) {
            // `kinds` has already reported mismatches of declared types.
            if instance.is_free_form {
                self.report(instance, &[keywords::type_mismatch(node, instance)]);
            }
            return;
        }

        let mut violations = Vec::new();
        keywords::check(node, instance, &mut violations);
        if let Shape::Members(members) = &instance.shape {
            if reported == Required::Here {
                required(node, members, instance.secret, &mut violations);
            } else if !self.is_conditional {
                let root = self.resource.filter(|_| depth == 0);
                for (name, violation) in outdated::violations(node, members, instance.secret, root) {
                    let member = members.iter().find(|(other, ..)| members.sdk_name(other) == name);
                    let subject = member.map_or(instance, |(.., member)| member);
                    self.at(Step::Member(name), |walker| walker.report(subject, &[violation]));
                }
            }
            groups(node, members, instance.secret, &mut violations);
        }
        if let Some(not) = node.node("not")
            && self.evaluator.evaluate(instance, not, depth + 1) == Validity::Yes
        {
            violations.push(forbidden(&self.evaluator, instance, not, depth));
        }
        // A specific violation of a scalar is more useful than "matches no alternative".
        let has_specific_error =
            !violations.is_empty() && !matches!(instance.shape, Shape::Members(_) | Shape::Items(_));
        self.report(instance, &violations);

        for keyword in ["anyOf", "oneOf"] {
            if !has_specific_error && node.get(keyword).is_some() {
                self.alternatives(instance, node, keyword, depth);
            }
        }
        for arm in node.nodes("allOf") {
            self.node(instance, arm, Required::Here, depth + 1);
        }
        if let Branch::Taken(branch) = self.evaluator.branch(instance, node, depth) {
            let outer = self.selectors.len();
            self.selectors.extend(missing_selectors(instance, node));
            self.node(instance, branch, Required::Here, depth + 1);
            self.selectors.truncate(outer);
        }

        let outer = self.is_conditional;
        self.is_conditional |= reported == Required::Here;
        self.parts(instance, node, depth);
        self.is_conditional = outer;
    }

    fn parts(&mut self, instance: &Instance<'a>, node: Node<'_>, depth: usize) {
        match &instance.shape {
            Shape::Members(members) => {
                for (name, step, member) in members.iter() {
                    if let (0, Step::Member(name)) = (depth, step)
                        && self.generated == Some(name)
                    {
                        continue;
                    }
                    for below in node.member(name) {
                        self.at(step, |walker| walker.node(member, below, Required::Elsewhere, depth + 1));
                    }
                }
            }
            Shape::Items(items) => {
                for (index, item) in items.iter().enumerate() {
                    if let Some(below) = node.element(index) {
                        self.at(Step::Index(index), |walker| walker.node(item, below, Required::Elsewhere, depth + 1));
                    }
                }
            }
            Shape::Unknown | Shape::Bool(_) | Shape::Number(_) | Shape::String(_) => {}
        }
    }

    /// Reports a violation of `anyOf` or `oneOf`.
    fn alternatives(&mut self, instance: &Instance<'a>, node: Node<'_>, keyword: &str, depth: usize) {
        let results = self.evaluator.arms(instance, node, keyword, depth);
        let exactly_one = keyword == "oneOf";
        if results.is_empty() || combine(&results, exactly_one) != Validity::No {
            return;
        }

        if let Some(names) = groups_of_names(node, keyword, instance) {
            return self.report(instance, &[Violation::of_group(names, &results, exactly_one)]);
        }
        if results.contains(&Validity::Yes) {
            return self.report(instance, &[Violation::ManyAlternatives(results.len())]);
        }

        // If only one arm is plausible, or else has the value's type, report its violations instead.
        let mut plausible = node.nodes(keyword).filter_map(Node::resolved).filter(|arm| is_plausible(*arm, instance));
        let mut typed = node.nodes(keyword).filter_map(Node::resolved).filter(|arm| keywords::has_type(*arm, instance));
        let first = plausible.next().or_else(|| typed.next().filter(|_| typed.next().is_none()));
        match (first, plausible.next()) {
            (Some(arm), None) => {
                let before = self.found.len();
                self.node(instance, arm, Required::Here, depth + 1);
                if self.found.len() > before {
                    return;
                }
            }
            (Some(arm), Some(_)) if arm.get("enum").is_some() => {
                let mut violations = Vec::new();
                keywords::check(arm, instance, &mut violations);
                return self.report(instance, &violations);
            }
            _ => {}
        }

        self.report(instance, &[Violation::NoAlternative(results.len())]);
    }

    fn at(&mut self, step: Step<'a>, visit: impl FnOnce(&mut Self)) {
        self.path.push(step);
        visit(self);
        self.path.pop();
    }

    fn report(&mut self, instance: &Instance<'_>, violations: &[Violation<'_>]) {
        for violation in violations {
            let mut reason = violation.text(&self.path.for_warning());
            if !self.selectors.is_empty() {
                reason.push_str(&format!("; alternatively, set {}", self.selectors.join(" or ")));
            }
            let identity = format!("{} {}", self.path.without_indexes(), violation.identity());
            if !self.seen.insert((reason.clone(), identity.clone())) {
                continue;
            }
            // An edit inside a container leaves the container's own violation as it is.
            let mut value = String::new();
            let is_known = matches!(instance.shape, Shape::Members(_) | Shape::Items(_))
                || keywords::serialize(instance, &mut value);
            let message = CheckFailure::invalid(self.path.property(), reason);
            self.found.push(Finding { message, identity, value: is_known.then_some(value), is_dated: false });
        }
    }
}

/// Returns the absent properties on which the condition of `node` depends. The user may have forgotten one.
fn missing_selectors(instance: &Instance<'_>, node: Node<'_>) -> Vec<String> {
    let (Shape::Members(members), Some(condition)) = (&instance.shape, node.node("if")) else { return Vec::new() };
    let evaluate = |instance: &Instance<'_>| Evaluator::new().evaluate(instance, condition, 0);
    let is_decisive = |name: &str| {
        let shape = Shape::Members(members.with_placeholder(name));
        let trial = Instance { shape, secret: instance.secret, is_free_form: instance.is_free_form };
        evaluate(&trial) != evaluate(instance)
    };
    let names = tested(condition).into_iter().map(|test| test.name);
    let names = names.filter(|name| members.get(name).is_none() && is_decisive(name));
    names.map(|name| members.sdk_name(name).to_owned()).collect()
}

/// Returns the required names of each arm, if the arms contain only `required`.
fn groups_of_names(node: Node<'_>, keyword: &str, instance: &Instance<'_>) -> Option<Vec<String>> {
    let Shape::Members(members) = &instance.shape else { return None };
    let arms = node.nodes(keyword).map(|arm| {
        let arm = arm.resolved()?;
        let names: Vec<&str> = arm.names("required").map(|name| members.sdk_name(name)).collect();
        let has_only_required = arm.keywords().all(|keyword| keyword == "required");
        (has_only_required && !names.is_empty()).then(|| names.join(" with "))
    });
    arms.collect()
}

/// Whether the value has the arm's type, may have all its required properties, and has none that
/// `additionalProperties: false` rejects.
pub(super) fn is_plausible(arm: Node<'_>, instance: &Instance<'_>) -> bool {
    keywords::has_type(arm, instance)
        && match &instance.shape {
            Shape::Members(members) => {
                let has = |name| members.presence(name, instance.secret) != Presence::Absent;
                arm.names("required").all(has)
                    && members.iter().all(|(name, ..)| arm.allows_member(name) != Some(false))
            }
            _ => true,
        }
}
