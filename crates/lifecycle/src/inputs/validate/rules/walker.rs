//! Evaluates the schema of a rule, and describes its findings.
//!
//! The evaluator of resource schemas does not fit: cfn-lint converts between scalar types, reports unknown keys of
//! free-form documents, and has keywords of its own. Results are three-valued here too, and only `No` is reported.

use std::collections::HashSet;
use std::time::Duration;

use serde_json::Value as Json;

use super::super::combinations::{Evaluator, Validity, combine, groups};
use super::super::findings::Finding;
use super::super::instance::{Instance, Members, Presence, Shape};
use super::super::keywords::serialize;
use super::super::messages::{DisplayValue, Range, Violation, truncate};
use super::super::path::{Path, Step};
use super::super::schema::Node;
use super::conditions::{self, Condition, Description};
use super::scalars::{self, Problem};
use crate::diagnostics::suggest::closest;
use crate::model::requests::CheckFailure;

/// Limits each part of a message.
const MAX_PART_CHARS: usize = 150;
/// The most keys that a message names.
const MAX_KEYS: usize = 4;

/// The inputs of one application of a rule, apart from the value.
pub(super) struct Context<'a> {
    pub(crate) rule: &'static str,
    pub(crate) budget: Evaluator,
    /// The map whose keys AWS replaces where a string has `${key}`.
    pub(crate) substitutions: Option<&'a Instance<'a>>,
    pub(crate) now: Duration,
}

/// The part of a value that a finding is about.
#[derive(Clone, Copy, PartialEq, Eq)]
enum About {
    Value,
    Keys,
}

/// The path of a value, as far as it may be shown.
#[derive(Clone, Default)]
pub(super) struct Position<'a> {
    /// It ends at the outermost secret.
    pub(crate) path: Path<'a>,
    is_in_secret: bool,
}

impl<'a> Position<'a> {
    pub(super) fn below(&self, parent: &Instance<'_>, step: Step<'a>) -> Self {
        let mut position = self.clone();
        position.descend(parent, step);
        position
    }

    fn descend(&mut self, parent: &Instance<'_>, step: Step<'a>) {
        if parent.secret {
            self.is_in_secret = true;
        } else {
            self.path.push(step);
        }
    }
}

pub(super) struct Walker<'a> {
    context: &'a Context<'a>,
    /// `None` while only the result matters.
    position: Option<Position<'a>>,
    /// The `if` schemas that led here.
    conditions: Vec<Condition<'a>>,
    /// The object whose misspelled keys were just reported. That explains its missing keys.
    misspelled: Option<&'a Members<'a>>,
    found: Vec<Finding>,
}

impl<'a> Walker<'a> {
    pub(super) fn findings(
        context: &'a Context<'a>,
        instance: &'a Instance<'a>,
        node: Node<'a>,
        position: Position<'a>,
    ) -> Vec<Finding> {
        let mut walker = Self::new(context, Some(position));
        walker.node(instance, node, 0);
        walker.found
    }

    fn new(context: &'a Context<'a>, position: Option<Position<'a>>) -> Self {
        Self { context, position, conditions: Vec::new(), misspelled: None, found: Vec::new() }
    }

    /// Evaluates without reporting.
    fn test(&self, instance: &Instance<'_>, node: Node<'_>, depth: usize) -> Validity {
        Walker::new(self.context, None).node(instance, node, depth + 1)
    }

    fn node(&mut self, instance: &'a Instance<'a>, node: Node<'a>, depth: usize) -> Validity {
        if self.is_undecided(instance) || !self.context.budget.try_step(depth) {
            return Validity::Unknown;
        }
        let Some(node) = node.resolved() else { return Validity::Unknown };
        if !scalars::has_type(node, instance) {
            return self.report(instance, || scalars::wrong_type(node, instance));
        }
        if !scalars::is_listed(node, instance) {
            return self.report(instance, || scalars::unexpected(instance, node));
        }
        let outer = self.misspelled;
        let own = match &instance.shape {
            Shape::Members(members) => self.object(instance, members, node, depth),
            Shape::Items(items) => self.array(instance, items, node, depth),
            _ => self.scalar(instance, node),
        };
        let validity = own.min(self.combinators(instance, node, depth));
        self.misspelled = outer;
        validity
    }

    /// Whether the value is unknown, or has a placeholder that AWS replaces.
    fn is_undecided(&self, instance: &Instance<'_>) -> bool {
        let Shape::String(text) = instance.shape else { return matches!(instance.shape, Shape::Unknown) };
        let is_replaced = |substitutions: &Instance<'_>| {
            let names = text.split("${").skip(1).filter_map(|rest| rest.split('}').next());
            names.flat_map(|names| names.split(',')).any(|name| {
                matches!(substitutions.shape, Shape::Unknown) || substitutions.member(name.trim()).is_some()
            })
        };
        text.contains("{{resolve:") || self.context.substitutions.is_some_and(is_replaced)
    }

    fn scalar(&mut self, instance: &'a Instance<'a>, node: Node<'a>) -> Validity {
        if let Some(problem) = scalars::deprecation(node, instance, self.context.now) {
            self.report(instance, || problem);
            if let Some(finding) = self.found.last_mut() {
                finding.is_dated = true;
            }
        }
        match scalars::satisfies(node, instance) {
            Validity::No => self.report(instance, || scalars::unexpected(instance, node)),
            other => other,
        }
    }

    fn object(
        &mut self,
        instance: &'a Instance<'a>,
        members: &'a Members<'a>,
        node: Node<'a>,
        depth: usize,
    ) -> Validity {
        let mut validity = self.unknown_keys(instance, members, node);
        validity = validity.min(self.required(instance, members, node));

        let range = Range::counts(node.count("minProperties"), node.count("maxProperties"));
        if node.get("minProperties").or(node.get("maxProperties")).is_some() {
            if members.iter().any(|(_, _, member)| matches!(member.shape, Shape::Unknown)) {
                validity = validity.min(Validity::Unknown);
            } else if !range.contains_count(members.iter().len()) {
                validity =
                    self.report(instance, || Problem::new("has the wrong number of keys", format!("set {range}")));
            }
        }

        for (name, step, member) in members.iter() {
            for below in node.member(name) {
                validity = validity.min(self.at(instance, step, |walker| {
                    walker.node(member, below, depth + 1).min(walker.relative_bounds(members, member, below))
                }));
            }
            if let Some(names) = node.node("propertyNames") {
                let key = Instance { shape: Shape::String(name), secret: instance.secret, is_free_form: true };
                validity = validity.min(match self.test(&key, names, depth) {
                    Validity::No => {
                        self.at(instance, step, |walker| walker.report(&key, || scalars::bad_key(name, names)))
                    }
                    other => other,
                });
            }
        }
        validity
    }

    fn unknown_keys(&mut self, instance: &Instance<'_>, members: &'a Members<'a>, node: Node<'_>) -> Validity {
        if node.get("additionalProperties") != Some(&Json::Bool(false)) {
            return Validity::Yes;
        }
        let names = members.iter().map(|(name, ..)| name);
        let unknown = Vec::from_iter(names.filter(|name| node.allows_member(name) == Some(false)));
        if unknown.is_empty() {
            return Validity::Yes;
        }
        let mut fixes = Vec::new();
        for name in unknown.iter().take(MAX_KEYS) {
            let unused = node.entries("properties").map(|(name, _)| name).filter(|name| members.get(name).is_none());
            fixes.push(match closest(name, unused) {
                Some(known) => {
                    self.misspelled = Some(members);
                    format!("rename {} to {known:?}", DisplayValue::String(name))
                }
                None => format!("correct or remove {}", DisplayValue::String(name)),
            });
        }
        let what = match unknown.len() {
            1 => "has an unknown key".to_owned(),
            count => format!("has {count} unknown keys"),
        };
        self.report_keys(instance, || Problem::new(what, fixes.join(", ")))
    }

    fn required(&mut self, instance: &Instance<'_>, members: &'a Members<'a>, node: Node<'a>) -> Validity {
        if self.misspelled.is_some_and(|object| std::ptr::eq(object, members)) {
            return Validity::Unknown;
        }

        let mut violations = Vec::new();
        let mut validity = groups(node, members, false, &mut violations);
        for violation in violations {
            self.report_keys(instance, || match violation {
                Violation::ExactlyOne { names, given } => {
                    let conflict = || format!("has the conflicting keys {}", given.join(" and "));
                    let what = if given.is_empty() { "lacks a key".to_owned() } else { conflict() };
                    Problem::new(what, format!("set exactly one of {}", names.join(", ")))
                }
                other => Problem::new(other.text(""), "set it"),
            });
        }

        let mut missing = Vec::new();
        for name in node.names("required") {
            let presence = members.presence(name, false);
            validity = validity.min(presence.into());
            if presence == Presence::Absent && self.position.is_some() {
                missing.push(name);
            }
        }
        match missing[..] {
            [] => validity,
            [name] => self.at(instance, Step::Key(members.sdk_name(name)), |walker| {
                walker.report_keys(instance, || scalars::missing(node.below("properties", name)))
            }),
            _ => {
                let names = Vec::from_iter(missing.iter().map(|name| members.sdk_name(name))).join(" and ");
                self.report_keys(instance, || Problem::new(format!("needs {names}"), "set them"))
            }
        }
    }

    /// Checks a `minimum` or `maximum` that names another property of the object.
    fn relative_bounds(&mut self, members: &Members<'_>, member: &Instance<'_>, node: Node<'_>) -> Validity {
        let mut validity = Validity::Yes;
        for (keyword, relation, sign) in [("minimum", "at least", 1.0), ("maximum", "at most", -1.0)] {
            let Some(name) = node.text(keyword) else { continue };
            validity = validity.min(match scalars::number(member).zip(members.get(name).and_then(scalars::number)) {
                Some((value, bound)) if (value - bound) * sign < 0.0 => self.report(member, || {
                    let what = format!("{} is out of range", scalars::shown(member));
                    Problem::new(what, format!("use {relation} the value of {}", members.sdk_name(name)))
                }),
                Some(_) => Validity::Yes,
                None => Validity::Unknown,
            });
        }
        validity
    }

    fn array(
        &mut self,
        instance: &'a Instance<'a>,
        items: &'a [Instance<'a>],
        node: Node<'a>,
        depth: usize,
    ) -> Validity {
        let range = Range::counts(node.count("minItems"), node.count("maxItems"));
        if !range.contains_count(items.len()) {
            let problem =
                || Problem::new(format!("has the wrong number of elements ({})", items.len()), format!("list {range}"));
            return self.report(instance, problem);
        }

        let mut validity = Validity::Yes;
        if let Some(wanted) = node.node("contains") {
            validity = items.iter().map(|item| self.test(item, wanted, depth)).max().unwrap_or(Validity::No);
            if items.is_empty() {
                self.report(instance, || Problem::new("is empty", "add an element"));
            } else if validity == Validity::No {
                // Any element can be changed to satisfy the rule.
                self.at(instance, Step::Index(0), |walker| walker.node(&items[0], wanted, depth + 1));
            }
        }

        if let Some(below) = node.node("items") {
            for (index, item) in items.iter().enumerate() {
                validity =
                    validity.min(self.at(instance, Step::Index(index), |walker| walker.node(item, below, depth + 1)));
            }
        }

        for name in node.names("uniqueKeys") {
            let mut seen = HashSet::new();
            for (index, item) in items.iter().enumerate() {
                let Some(key) = item.member(name).filter(|key| !self.is_undecided(key)) else { continue };
                // IAM accepts any number of empty statement IDs.
                if scalars::text(key).is_some_and(|text| !text.is_empty() && !seen.insert(text)) {
                    let what = || format!("{} is also in an earlier element", scalars::shown(key));
                    validity = self.at(instance, Step::Index(index), |walker| {
                        walker.at(item, Step::Key(name), |walker| {
                            walker.report(key, || Problem::new(what(), "use another value"))
                        })
                    });
                }
            }
        }
        validity
    }

    fn combinators(&mut self, instance: &'a Instance<'a>, node: Node<'a>, depth: usize) -> Validity {
        let mut validity = Validity::Yes;
        for arm in node.nodes("allOf") {
            validity = validity.min(self.node(instance, arm, depth + 1));
        }

        for keyword in ["anyOf", "oneOf"].into_iter().filter(|keyword| node.get(keyword).is_some()) {
            let results = Vec::from_iter(node.nodes(keyword).map(|arm| self.test(instance, arm, depth)));
            validity = validity.min(match combine(&results, keyword == "oneOf") {
                Validity::No if results.contains(&Validity::Yes) => {
                    self.report(instance, || Problem::new("mixes several alternatives", "keep only one"))
                }
                Validity::No => self.nearest_arm(instance, node, keyword, depth),
                other => other,
            });
        }

        if let Some(not) = node.node("not") {
            validity = validity.min(match self.test(instance, not, depth) {
                Validity::Yes => self.forbidden(instance, not),
                Validity::Unknown => Validity::Unknown,
                Validity::No => Validity::Yes,
            });
        }

        let Some(condition) = node.node("if") else { return validity };
        let holds = match self.test(instance, condition, depth) {
            Validity::Yes => true,
            Validity::No => false,
            Validity::Unknown => return validity.min(Validity::Unknown),
        };
        let Some(branch) = node.node(if holds { "then" } else { "else" }) else { return validity };
        self.conditions.push(Condition { instance, node: condition, holds });
        validity = validity.min(self.node(instance, branch, depth + 1));
        self.conditions.pop();
        validity
    }

    /// Reports a value that matches no alternative, with the findings of the one that needs the fewest changes.
    fn nearest_arm(&mut self, instance: &'a Instance<'a>, node: Node<'a>, keyword: &str, depth: usize) -> Validity {
        if self.position.is_none() || !matches!(instance.shape, Shape::Members(_) | Shape::Items(_)) {
            return self.report(instance, || scalars::unexpected(instance, node));
        }
        let outer = std::mem::take(&mut self.found);
        let arms = node.nodes(keyword).map(|arm| {
            self.node(instance, arm, depth + 1);
            std::mem::take(&mut self.found)
        });
        let arms = Vec::from_iter(arms.filter(|found| !found.is_empty()));
        // The property that most alternatives reject is the one that selects among them, so a tie keeps its value.
        let rejections = |found: &[Finding]| {
            let is_same = |other: &&Finding| other.message.property == found[0].message.property;
            arms.iter().flatten().filter(is_same).count()
        };
        let nearest = (0..arms.len()).min_by_key(|index| (arms[*index].len(), rejections(&arms[*index])));
        let nearest = nearest.and_then(|index| arms.into_iter().nth(index));
        self.found = outer;
        self.found.extend(nearest.unwrap_or_default());
        Validity::No
    }

    /// Reports a value that matches a `not` schema.
    fn forbidden(&mut self, instance: &'a Instance<'a>, not: Node<'_>) -> Validity {
        if is_empty(instance) {
            return Validity::Unknown;
        }
        if not.keywords().next().is_none() {
            // The value is not quoted: it may be a password that the program has not marked.
            return self.report(instance, || Problem::new("is not allowed", "remove it"));
        }
        match &instance.shape {
            Shape::Members(members) => {
                let tested = conditions::tested(not);
                for (name, step, member) in
                    members.iter().filter(|(name, _, member)| members.is_given(name) && !is_empty(member))
                {
                    let Some(test) = tested.iter().find(|test| test.name == name) else { continue };
                    self.at(instance, step, |walker| match test.value {
                        Some(value) => walker.report(member, || scalars::excluded(member, value)),
                        None => walker.report(member, || Problem::new("is not allowed", "remove it")),
                    });
                }
                Validity::No
            }
            _ => self.report(instance, || scalars::excluded(instance, not)),
        }
    }

    fn at(&mut self, parent: &Instance<'_>, step: Step<'a>, visit: impl FnOnce(&mut Self) -> Validity) -> Validity {
        // A large document has too many values to copy the path for each.
        let Some(position) = &mut self.position else { return visit(self) };
        let was_in_secret = position.is_in_secret;
        position.descend(parent, step);
        let validity = visit(self);

        if let Some(position) = &mut self.position {
            position.is_in_secret = was_in_secret;
            if !parent.secret {
                position.path.pop();
            }
        }
        validity
    }

    /// Reports a problem with a value.
    fn report(&mut self, instance: &Instance<'_>, problem: impl FnOnce() -> Problem) -> Validity {
        if self.position.is_some() {
            self.record(instance, About::Value, &problem());
        }
        Validity::No
    }

    /// Reports a problem with the keys of an object, which stays the same if the values change.
    fn report_keys(&mut self, instance: &Instance<'_>, problem: impl FnOnce() -> Problem) -> Validity {
        if self.position.is_some() {
            self.record(instance, About::Keys, &problem());
        }
        Validity::No
    }

    fn record(&mut self, instance: &Instance<'_>, about: About, Problem { what, fix }: &Problem) {
        let Some(position) = &self.position else { return };
        let rule = self.context.rule;
        let property = position.path.property();
        let is_secret_document = instance.secret && matches!(instance.shape, Shape::Members(_) | Shape::Items(_));
        let text = if position.is_in_secret || is_secret_document {
            "the secret value breaks a rule; to see where, preview a copy that has no secret".to_owned()
        } else {
            let Description { when, alternative } = conditions::describe(&self.conditions, &property);
            let [what, when, fix] = [what, &when, fix].map(|part| truncate(part, MAX_PART_CHARS));
            format!("{what}{when}; {fix}{alternative}")
        };
        let place = if property.is_empty() { "inputs" } else { &property };
        let reason = format!("{place}: {text} (cfn-lint rule {rule}, which `ignoreRules` can silence)");
        let mut value = String::new();
        let is_known = about == About::Keys || serialize(instance, &mut value);
        let identity = format!("{rule} {} {what} {fix}", position.path.without_indexes());
        let message = CheckFailure::invalid(property, reason);
        self.found.push(Finding { message, identity, value: is_known.then_some(value), is_dated: false });
    }
}

/// AWS returns empty values for properties that do not apply, so they are not reported as forbidden.
fn is_empty(instance: &Instance<'_>) -> bool {
    match &instance.shape {
        Shape::String(text) => text.is_empty(),
        Shape::Items(items) => items.is_empty(),
        Shape::Members(members) => members.iter().len() == 0,
        Shape::Unknown | Shape::Bool(_) | Shape::Number(_) => false,
    }
}
