//! Selects property names that satisfy an object's presence constraints, such as `oneOf` and `dependentRequired`.

use std::cell::Cell;
use std::collections::BTreeSet;

use cfn::schema::{AdditionalProperties, JsonType};
use cfn::{Node, ResourceSchema};

/// Limits the candidate sets, which multiply in nested alternatives.
const MAX_SETS: usize = 64;

/// Exceeds the nesting of any published schema.
const MAX_DEPTH: usize = 8;

/// Limits the work per object.
const MAX_STEPS: usize = 10_000;

type Names<'n> = BTreeSet<&'n str>;

/// Returns `always` plus the properties of the first combination of alternatives that satisfies all groups. Falls back
/// to the first combination whose properties are available, then to just `always`. A combination is filled up to
/// `minProperties` with other available properties.
pub(crate) fn members<'n>(
    schema: &'n ResourceSchema,
    node: &'n Node,
    always: impl Iterator<Item = &'n str>,
    is_available: impl Fn(&str) -> bool,
) -> Names<'n> {
    let groups = Groups { schema, steps: Cell::new(0) };
    let always: Names<'n> = always.collect();
    let mut sets = groups.extended(vec![always.clone()], node, 0);
    sets.retain(|set| set.difference(&always).all(|name| is_available(name)));
    let min = node.constraints.as_ref().and_then(|constraints| constraints.min_properties).unwrap_or(0);
    for set in &mut sets {
        let missing = usize::try_from(min).unwrap_or(0).saturating_sub(set.len());
        let others = node.properties.names().filter(|name| !set.contains(name) && is_available(name));
        let others: Vec<&str> = others.take(missing).collect();
        set.extend(others);
    }
    let best = sets.iter().position(|set| groups.satisfies(node, set, 0)).unwrap_or(0);
    if best < sets.len() { sets.swap_remove(best) } else { always }
}

struct Groups<'n> {
    schema: &'n ResourceSchema,
    steps: Cell<usize>,
}

impl<'n> Groups<'n> {
    fn resolve(&self, node: &'n Node) -> &'n Node {
        self.schema.resolve(node).unwrap_or(node)
    }

    /// Spends from the work budget. Returns false once it is exhausted.
    fn step(&self, steps: usize) -> bool {
        self.steps.set(self.steps.get().saturating_add(steps));
        self.steps.get() <= MAX_STEPS
    }

    /// Extends each set with names that the node's groups require. The results are candidates for `satisfies`.
    fn extended(&self, mut sets: Vec<Names<'n>>, node: &'n Node, depth: usize) -> Vec<Names<'n>> {
        if depth > MAX_DEPTH || !self.step(1) {
            return sets;
        }
        for part in &node.all_of {
            let part = self.resolve(part);
            sets.iter_mut().for_each(|set| set.extend(part.required.iter().map(String::as_str)));
            sets = self.extended(sets, part, depth + 1);
        }
        for branches in [&node.one_of, &node.any_of] {
            let options: Vec<Names<'n>> = branches
                .iter()
                .map(|branch| self.resolve(branch))
                .filter(|branch| may_be_object(branch))
                .flat_map(|branch| self.options(branch, depth))
                .collect();
            sets = product(sets, &options);
        }
        let Some(constraints) = &node.constraints else { return sets };
        for group in [&constraints.required_xor, &constraints.required_or] {
            let options: Vec<Names<'n>> = group.iter().map(|name| BTreeSet::from([name.as_str()])).collect();
            sets = product(sets, &options);
        }
        for set in &mut sets {
            // Terminates because each iteration adds a name.
            while self.step(constraints.dependent_required.len())
                && let Some((_, dependencies)) = constraints
                    .dependent_required
                    .iter()
                    .find(|(name, dependencies)| lacks_dependency(set, name, dependencies))
            {
                set.extend(dependencies.iter().map(String::as_str));
            }
        }
        sets
    }

    /// Returns the sets that select an alternative. One without required properties is selected by its first property.
    fn options(&self, branch: &'n Node, depth: usize) -> Vec<Names<'n>> {
        let required: Names<'n> = branch.required.iter().map(String::as_str).collect();
        let mut options = self.extended(vec![required], branch, depth + 1);
        if options.iter().all(BTreeSet::is_empty) {
            options.splice(0..0, branch.properties.names().take(1).map(|name| BTreeSet::from([name])));
        }
        options
    }

    /// Whether a set of names satisfies the node's presence constraints. True beyond the depth or work limit.
    fn satisfies(&self, node: &'n Node, set: &Names<'n>, depth: usize) -> bool {
        let has = |name: &String| set.contains(name.as_str());
        if depth > MAX_DEPTH || !self.step(1) {
            return true;
        }
        if !node.required.iter().all(has) || !may_be_object(node) {
            return false;
        }
        let is_closed = node.additional_properties == AdditionalProperties::None && !node.properties.is_empty();
        if depth > 0 && is_closed && !set.iter().all(|name| node.properties.contains(name)) {
            return false;
        }
        let matching = |branches: &'n [Node]| {
            let matching = branches.iter().map(|branch| self.resolve(branch));
            matching.filter(|branch| self.satisfies(branch, set, depth + 1)).collect::<Vec<_>>()
        };
        let one_of = matching(&node.one_of);
        // Names cannot distinguish alternatives without required properties.
        let is_at_most_one = one_of.iter().filter(|branch| !branch.required.is_empty()).count() <= 1;
        let is_any = |branches: &[Node], matching: &[&Node]| branches.is_empty() || !matching.is_empty();
        is_at_most_one
            && is_any(&node.one_of, &one_of)
            && is_any(&node.any_of, &matching(&node.any_of))
            && matching(&node.all_of).len() == node.all_of.len()
            && node.constraints.as_ref().is_none_or(|constraints| {
                let excluded = constraints.not.as_ref().is_some_and(|not| {
                    not.properties.is_empty() && !not.required.is_empty() && not.required.iter().all(has)
                });
                let count_present = |group: &[String]| group.iter().filter(|name| has(name)).count();
                !excluded
                    && (constraints.required_xor.is_empty() || count_present(&constraints.required_xor) == 1)
                    && (constraints.required_or.is_empty() || count_present(&constraints.required_or) > 0)
                    && !constraints
                        .dependent_required
                        .iter()
                        .any(|(name, dependencies)| lacks_dependency(set, name, dependencies))
            })
    }
}

fn lacks_dependency(set: &Names<'_>, name: &str, dependencies: &[String]) -> bool {
    set.contains(name) && dependencies.iter().any(|dependency| !set.contains(dependency.as_str()))
}

fn may_be_object(node: &Node) -> bool {
    node.types.is_empty() || node.types.contains(JsonType::Object)
}

/// Combines each set with each option, unless the set already contains one.
fn product<'n>(sets: Vec<Names<'n>>, options: &[Names<'n>]) -> Vec<Names<'n>> {
    if options.is_empty() {
        return sets;
    }
    let mut all: Vec<Names<'n>> = Vec::new();
    for set in sets {
        if all.len() >= MAX_SETS {
            break;
        }
        if options.iter().any(|option| !option.is_empty() && option.is_subset(&set)) {
            all.push(set);
            continue;
        }
        all.extend(options.iter().take(MAX_SETS - all.len()).map(|option| &set | option));
    }
    all
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests may panic")]

    use serde_json::{Value, json};

    use super::*;

    #[track_caller]
    fn check(mut node: Value, expected: &[&str]) {
        node["type"] = json!("object");
        let document = json!({"typeName": "AWS::Zoo::Cage", "definitions": {"It": node, "B": {"required": ["B"]}}});
        let schema = ResourceSchema::from_value(document).unwrap();
        let node = schema.definitions.get("It").unwrap();
        let found = members(&schema, node, node.required.iter().map(String::as_str), |name| name != "Gone");
        assert_eq!(found.into_iter().collect::<Vec<_>>(), expected, "{node:?}");
    }

    #[test]
    fn groups_are_satisfied() {
        let of = |name: &str| json!({"required": [name]});
        check(json!({"required": ["A"]}), &["A"]);
        check(json!({"oneOf": [of("A"), of("B")]}), &["A"]);
        check(json!({"oneOf": [of("Gone"), {"$ref": "#/definitions/B"}]}), &["B"]);
        check(json!({"required": ["B"], "oneOf": [of("A"), of("B")]}), &["B"]);
        check(json!({"anyOf": [{"required": ["A"], "oneOf": [of("B"), of("C")]}]}), &["A", "B"]);
        check(json!({"allOf": [of("A"), {"anyOf": [of("C"), of("B")]}]}), &["A", "C"]);
        check(json!({"oneOf": [{"properties": {"P": {}}}, {"properties": {"Q": {}}}]}), &["P"]);
        check(json!({"requiredXor": ["A", "B"], "oneOf": [of("B"), of("C")]}), &["B"]);
        check(json!({"requiredOr": ["Gone", "A"]}), &["A"]);
        check(json!({"requiredOr": ["A"], "dependentRequired": {"A": ["C"], "C": ["D"]}}), &["A", "C", "D"]);
        check(
            json!({"minProperties": 2, "required": ["P"], "properties": {"Gone": {}, "P": {}, "Q": {}}}),
            &["P", "Q"],
        );
        check(json!({"not": of("A"), "anyOf": [of("A"), of("B")]}), &["B"]);
        check(json!({"anyOf": [{"type": "string"}, of("A")]}), &["A"]);
        check(json!({"anyOf": [{"type": "string"}]}), &[]);
        check(json!({"oneOf": [of("Gone")], "required": ["A"]}), &["A"]);
    }

    #[test]
    fn nested_alternatives_are_bounded() {
        let branches = vec![json!({"$ref": "#/definitions/It"}); 100];
        check(json!({"required": ["A"], "oneOf": branches, "anyOf": branches}), &["A"]);
    }
}
