//! Describes the inputs that made a rule apply, as in "when fifoQueue is true".

use super::super::instance::{Instance, Shape};
use super::super::messages::truncate;
use super::super::schema::Node;
use super::scalars;

const MAX_FACTS: usize = 3;
const MAX_VALUE_CHARS: usize = 48;

/// An `if` schema and the value that it was decided on.
#[derive(Clone, Copy)]
pub(super) struct Condition<'a> {
    pub(crate) instance: &'a Instance<'a>,
    pub(crate) node: Node<'a>,
    /// Whether the value matches, so that `then` applies instead of `else`.
    pub(crate) holds: bool,
}

impl Condition<'_> {
    /// The value of an absent property that selects the other branch, if the condition names exactly one.
    fn other_value(&self, name: &str) -> Option<String> {
        let test = self.node.below("properties", name)?;
        let values = if !self.holds {
            scalars::allowed(test)
        } else if let Some(not) = test.node("not") {
            scalars::allowed(not)
        } else if scalars::allowed(test).concat().trim_matches('"') == "false" {
            vec!["true".to_owned()]
        } else {
            Vec::new()
        };
        <[String; 1]>::try_from(values).ok().map(|[value]| value)
    }
}

/// The parts of a message that describe the conditions. Either may be empty.
#[derive(Default)]
pub(super) struct Description {
    /// As in ` when fifoQueue is not set`.
    pub(crate) when: String,
    /// The second fix if the conditions only test absent properties, as in `, or set fifoQueue to true`.
    pub(crate) alternative: String,
}

/// A property that a schema tests.
pub(in super::super) struct Test<'s> {
    pub(crate) name: &'s str,
    /// The schema of its value, unless only its presence matters.
    pub(crate) value: Option<Node<'s>>,
}

/// Returns the properties that a schema and its arms test, each once.
pub(in super::super) fn tested(node: Node<'_>) -> Vec<Test<'_>> {
    let is_about_value = |value: &Node<'_>| {
        value.keywords().any(|keyword| keyword != "type")
            && value.node("not").is_none_or(|not| not.keywords().next().is_some())
    };
    let names = node.entries("properties").map(|(name, _)| name).chain(node.names("required"));
    let own = names.map(|name| Test { name, value: node.below("properties", name).filter(is_about_value) });
    let arms = ["allOf", "anyOf", "oneOf"].into_iter().flat_map(|keyword| node.nodes(keyword)).chain(node.node("not"));
    let mut tests: Vec<Test<'_>> = Vec::new();
    for test in own.chain(arms.flat_map(tested)) {
        match tests.iter_mut().find(|known| known.name == test.name) {
            Some(known) => known.value = known.value.or(test.value),
            None => tests.push(test),
        }
    }
    tests
}

/// Describes the conditions on the innermost object that has any. `path` is that of the finding.
pub(super) fn describe(conditions: &[Condition<'_>], path: &str) -> Description {
    let is_object = |condition: &&Condition<'_>| matches!(condition.instance.shape, Shape::Members(_));
    let Some(innermost) = conditions.iter().rfind(is_object) else { return Description::default() };

    let mut facts = Vec::new();
    let conditions = conditions.iter().filter(|condition| std::ptr::eq(condition.instance, innermost.instance));
    for condition in conditions.clone() {
        collect(condition.instance, condition.node, "", &mut facts);
    }
    let subject = path.rsplit('.').next().unwrap_or(path);
    facts.retain(|fact| fact.name != subject);
    if facts.is_empty() {
        return Description::default();
    }

    let mut alternative = String::new();
    if facts.iter().any(|fact| fact.state.is_some()) {
        // Most conditions test several properties of which few are set. Those explain the finding best.
        facts.retain(|fact| fact.state.is_some());
    } else {
        // The user may have forgotten one of the properties.
        let settings = facts.iter().take(MAX_FACTS).map(|Fact { name, cfn_name, .. }| {
            match conditions.clone().find_map(|condition| condition.other_value(cfn_name)) {
                Some(value) => format!("{name} to {value}"),
                None => name.clone(),
            }
        });
        alternative = format!(", or set {}", scalars::alternatives(&Vec::from_iter(settings)));
    }

    let facts = facts.iter().take(MAX_FACTS);
    let facts = facts.map(|Fact { name, state, .. }| format!("{name} is {}", state.as_deref().unwrap_or("not set")));
    Description { when: format!(" when {}", Vec::from_iter(facts).join(" and ")), alternative }
}

struct Fact<'s> {
    /// The path from the object of the condition.
    name: String,
    cfn_name: &'s str,
    /// The value or `set`; `None` if the property is absent.
    state: Option<String>,
}

fn collect<'s>(object: &Instance<'_>, node: Node<'s>, prefix: &str, facts: &mut Vec<Fact<'s>>) {
    let Shape::Members(members) = &object.shape else { return };
    for test in tested(node) {
        let name = format!("{prefix}{}", members.sdk_name(test.name));
        let state = match (members.get(test.name), test.value) {
            (None, _) => None,
            (Some(Instance { shape: Shape::Unknown, .. }), _) => continue,
            (Some(member @ Instance { secret: false, shape, .. }), Some(value)) => match shape {
                Shape::Members(_) if tested(value).is_empty() => Some("set".to_owned()),
                Shape::Members(_) => {
                    collect(member, value, &format!("{name}."), facts);
                    continue;
                }
                Shape::Items(items) => {
                    let shown = Vec::from_iter(items.iter().take(MAX_FACTS).map(scalars::shown));
                    Some(format!("[{}{}]", shown.join(", "), if items.len() > MAX_FACTS { ", …" } else { "" }))
                }
                _ => Some(scalars::shown(member)),
            },
            (Some(_), _) => Some("set".to_owned()),
        };
        let state = state.map(|state| truncate(&state, MAX_VALUE_CHARS));
        match facts.iter_mut().find(|known| known.name == name) {
            Some(known) if known.state.as_deref() == Some("set") => known.state = state,
            Some(_) => {}
            None => facts.push(Fact { name, cfn_name: test.name, state }),
        }
    }
}
