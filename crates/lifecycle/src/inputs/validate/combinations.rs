//! Evaluates schema combinators and constraints between properties.
//!
//! Results are three-valued. Unknowns, incomplete secrets and an exhausted budget give an undecided result, which is
//! not reported.

use std::cell::Cell;

use serde_json::Value as Json;

use super::instance::{Instance, Members, Presence, Shape};
use super::keywords;
use super::messages::Violation;
use super::schema::{Node, names};

/// Whether a value satisfies a schema.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Validity {
    No,
    Unknown,
    Yes,
}

/// Whether a requirement for the property is met.
impl From<Presence> for Validity {
    fn from(presence: Presence) -> Self {
        match presence {
            Presence::Given => Self::Yes,
            Presence::Maybe => Self::Unknown,
            Presence::Absent => Self::No,
        }
    }
}

/// Evaluates subschemas within a budget, because nested alternatives multiply the work.
#[derive(Debug)]
pub(super) struct Evaluator {
    remaining: Cell<u32>,
    /// Whether the keywords count that only the pinned source has added, such as `requiredXor`.
    has_added_keywords: bool,
}

impl Evaluator {
    const MAX_STEPS: u32 = 50_000;
    /// Counts nested combinators as well as nested values.
    const MAX_DEPTH: usize = 160;

    pub(super) fn new() -> Self {
        Self { remaining: Cell::new(Self::MAX_STEPS), has_added_keywords: true }
    }

    /// An evaluator of only the keywords that Cloud Control validates.
    pub(super) fn of_cloud_control() -> Self {
        Self { has_added_keywords: false, ..Self::new() }
    }

    /// Consumes one step and returns whether evaluation may continue.
    pub(super) fn try_step(&self, depth: usize) -> bool {
        let remaining = self.remaining.get();
        self.remaining.set(remaining.saturating_sub(1));
        remaining > 0 && depth < Self::MAX_DEPTH
    }

    pub(super) fn evaluate(&self, instance: &Instance<'_>, node: Node<'_>, depth: usize) -> Validity {
        if matches!(instance.shape, Shape::Unknown) || !self.try_step(depth) {
            return Validity::Unknown;
        }
        let Some(node) = node.resolved() else { return Validity::Unknown };
        if !keywords::has_type(node, instance) {
            return Validity::No;
        }

        let mut validity = keywords::check(node, instance, &mut Vec::new());
        match &instance.shape {
            Shape::Members(members) => {
                let required = node.names("required").map(|name| members.presence(name, instance.secret).into());
                validity = required.fold(validity, Validity::min);
                // Most conditions fail here.
                if validity == Validity::No {
                    return validity;
                }

                let check = if self.has_added_keywords { groups } else { dependencies };
                validity = validity.min(check(node, members, instance.secret, &mut Vec::new()));
                for (name, _, member) in members.iter() {
                    validity = validity.min(match node.allows_member(name) {
                        Some(true) => Validity::Yes,
                        Some(false) => Validity::No,
                        None => Validity::Unknown,
                    });
                    for below in node.member(name) {
                        if validity == Validity::No {
                            return validity;
                        }
                        validity = validity.min(self.evaluate(member, below, depth + 1));
                    }
                }
            }
            Shape::Items(items) => {
                if let Some(wanted) = node.node("contains") {
                    let best = items.iter().map(|item| self.evaluate(item, wanted, depth + 1)).max();
                    validity = validity.min(best.unwrap_or(Validity::No));
                }
                for (index, item) in items.iter().enumerate() {
                    if let Some(below) = node.element(index).filter(|_| validity != Validity::No) {
                        validity = validity.min(self.evaluate(item, below, depth + 1));
                    }
                }
            }
            Shape::Unknown | Shape::Bool(_) | Shape::Number(_) | Shape::String(_) => {}
        }

        if validity == Validity::No {
            return validity;
        }
        validity.min(self.combinators(instance, node, depth))
    }

    /// Evaluates `allOf`, `anyOf`, `oneOf`, `not` and `if`.
    fn combinators(&self, instance: &Instance<'_>, node: Node<'_>, depth: usize) -> Validity {
        let mut validity = Validity::Yes;
        for arm in node.nodes("allOf") {
            validity = validity.min(self.evaluate(instance, arm, depth + 1));
        }
        for keyword in ["anyOf", "oneOf"] {
            let results = self.arms(instance, node, keyword, depth);
            if !results.is_empty() {
                validity = validity.min(combine(&results, keyword == "oneOf"));
            }
        }
        if !self.has_added_keywords {
            return validity;
        }
        if let Some(not) = node.node("not") {
            validity = validity.min(match self.evaluate(instance, not, depth + 1) {
                Validity::No => Validity::Yes,
                Validity::Unknown => Validity::Unknown,
                Validity::Yes => Validity::No,
            });
        }
        match self.branch(instance, node, depth) {
            Branch::None => validity,
            Branch::Unknown => validity.min(Validity::Unknown),
            Branch::Taken(branch) => validity.min(self.evaluate(instance, branch, depth + 1)),
        }
    }

    /// Evaluates each arm of `anyOf` or `oneOf`.
    pub(super) fn arms(&self, instance: &Instance<'_>, node: Node<'_>, keyword: &str, depth: usize) -> Vec<Validity> {
        node.nodes(keyword).map(|arm| self.evaluate(instance, arm, depth + 1)).collect()
    }

    /// Selects the `then` or `else` branch.
    pub(super) fn branch<'s>(&self, instance: &Instance<'_>, node: Node<'s>, depth: usize) -> Branch<'s> {
        let Some(condition) = node.node("if") else { return Branch::None };
        let branch = match self.evaluate(instance, condition, depth + 1) {
            Validity::Yes => node.node("then"),
            Validity::No => node.node("else"),
            Validity::Unknown => return Branch::Unknown,
        };
        branch.map_or(Branch::None, Branch::Taken)
    }
}

/// The branch of a condition.
#[derive(Debug, Clone, Copy)]
pub(super) enum Branch<'s> {
    None,
    Unknown,
    Taken(Node<'s>),
}

/// Combines the results of `anyOf` or `oneOf` arms.
pub(super) fn combine(results: &[Validity], exactly_one: bool) -> Validity {
    let count = |validity: Validity| results.iter().filter(|found| **found == validity).count();
    match (count(Validity::Yes), count(Validity::Unknown)) {
        (0, 0) => Validity::No,
        (yes, _) if exactly_one && yes > 1 => Validity::No,
        (1, 0) => Validity::Yes,
        (yes, _) if !exactly_one && yes > 0 => Validity::Yes,
        _ => Validity::Unknown,
    }
}

/// Reports missing required properties.
pub(super) fn required<'v>(node: Node<'v>, members: &Members<'_>, secret: bool, found: &mut Vec<Violation<'v>>) {
    let missing = node.names("required").filter(|name| members.presence(name, secret) == Presence::Absent);
    found.extend(missing.map(|name| Violation::Missing(members.sdk_name(name).to_owned())));
}

/// Reports violations of `requiredXor`, `requiredOr` and the dependency keywords, except schemas under `dependencies`.
pub(super) fn groups<'v>(
    node: Node<'v>,
    members: &Members<'_>,
    secret: bool,
    found: &mut Vec<Violation<'v>>,
) -> Validity {
    if node.lacks(["requiredXor", "requiredOr", "dependentRequired", "dependencies", "dependentExcluded"]) {
        return Validity::Yes;
    }
    let presence = |name: &str| members.presence(name, secret);
    let sdk = |name: &str| members.sdk_name(name).to_owned();
    let mut validity = Validity::Yes;

    for (keyword, exactly_one) in [("requiredXor", true), ("requiredOr", false)] {
        let listed = || node.names(keyword);
        if listed().next().is_none() || (!exactly_one && listed().any(|name| members.is_given(name))) {
            continue;
        }
        let results: Vec<Validity> = listed().map(|name| presence(name).into()).collect();
        let combined = combine(&results, exactly_one);
        if combined == Validity::No {
            found.push(Violation::of_group(listed().map(sdk).collect(), &results, exactly_one));
        }
        validity = validity.min(combined);
    }

    validity = validity.min(dependencies(node, members, secret, found));

    for (name, excluded) in node.entries("dependentExcluded").filter(|(name, _)| members.is_given(name)) {
        for excluded in names(Some(excluded)).filter(|excluded| members.is_given(excluded)) {
            validity = Validity::No;
            // Most schemas list both directions; report only one.
            let is_first = name < excluded || !excludes(node, excluded, name);
            if is_first {
                found.push(Violation::Excludes { name: sdk(name), excluded: sdk(excluded) });
            }
        }
    }
    validity
}

/// Reports the missing properties that a given one needs.
fn dependencies<'v>(node: Node<'v>, members: &Members<'_>, secret: bool, found: &mut Vec<Violation<'v>>) -> Validity {
    let sdk = |name: &str| members.sdk_name(name).to_owned();
    let mut validity = Validity::Yes;
    for keyword in ["dependentRequired", "dependencies"] {
        for (name, needed) in node.entries(keyword).filter(|(name, _)| members.is_given(name)) {
            for needed in names(Some(needed)) {
                validity = validity.min(match members.presence(needed, secret) {
                    Presence::Given => Validity::Yes,
                    Presence::Maybe => Validity::Unknown,
                    Presence::Absent => {
                        found.push(Violation::Needs { name: sdk(name), needed: sdk(needed) });
                        Validity::No
                    }
                });
            }
        }
    }
    validity
}

fn excludes(node: Node<'_>, name: &str, excluded: &str) -> bool {
    let listed = node.get("dependentExcluded").and_then(|names| names.get(name));
    listed.and_then(Json::as_array).is_some_and(|names| names.iter().any(|other| other == excluded))
}
