//! Checks inputs against cfn-lint's rules on single resources: policy documents, state machines, relations between
//! properties and the dates of Lambda runtimes. The generator supplies the rules; no service is named here.
//! `unreadable` adds one rule of our own.
//!
//! The first Check of a type searches the embedded text for its rules, and a rule is parsed when it first applies.
//! Rules are evaluated on the checked inputs. A message is derived from the failed keyword and the conditions above it.
//!
//! The rules miss these:
//!
//! - In a state machine, a string with a placeholder from `definitionSubstitutions`, such as `${functionArn}`.
//! - The size of a Fargate task that has a unit, such as `0.5 vCPU`.
//! - A value that has no effect, but that AWS accepts.
//! - The inputs of a create that failed after the resource existed. The state has them, so they count as deployed.
//!
//! The runtimes' dates are those of the release, so a warning starts on the old date if AWS postpones a deprecation.

use std::sync::{Arc, Mutex, OnceLock, PoisonError};
use std::time::Duration;

use foldhash::HashMap;
use metadata::view::Properties;
use value::{Map, Value};

use super::combinations::Evaluator;
use super::findings::{Existing, Finding};
use super::instance::{Instance, Shape};
use super::path::Step;
use super::schema::{Node, Schema};
use crate::model::place::revealed;
use crate::model::requests::{CheckFailure, CheckResult};
use walker::{Context, Position, Walker};

pub(super) mod conditions;
mod scalars;
mod unreadable;
mod walker;

pub use unreadable::UNREADABLE_RULE;

#[cfg(test)]
mod tests;

/// The most warnings, and the most failures, for one resource. The others are counted.
const MAX_REPORTED: usize = 5;

/// The rules. The first Check of a type searches the text for it, and a rule is parsed when it first applies.
#[derive(Debug, Default)]
pub struct RuleSet {
    /// One line for each rule: its name, its locations and its schema, separated by tabs.
    text: &'static str,
    by_type: Mutex<HashMap<String, Arc<[Rule]>>>,
}

/// A rule at one of its locations.
#[derive(Debug)]
struct Rule {
    name: &'static str,
    /// CloudFormation names and `*`, separated by `/`. It is empty for the resource as a whole.
    path: &'static str,
    json: &'static str,
    /// Whether a finding may be about a date, and so count although the deployed inputs have it.
    has_dates: bool,
    schema: OnceLock<Option<Schema>>,
}

impl Rule {
    fn root(&self) -> Option<Node<'_>> {
        self.schema.get_or_init(|| Schema::parse(self.json)).as_ref()?.root()
    }

    /// Whether the rule can have a finding in a resource with these top-level properties, by CloudFormation name.
    fn may_apply(&self, present: &[&str]) -> bool {
        if let Some(first) = self.path.split('/').next().filter(|first| !first.is_empty()) {
            return present.contains(&first);
        }
        let Some(root) = self.root() else { return false };
        let is_conditional = root.keywords().all(|keyword| keyword == "if" || keyword == "then");
        let condition = root.node("if").and_then(Node::resolved).filter(|_| is_conditional);
        condition.is_none_or(|condition| condition.names("required").all(|name| present.contains(&name)))
    }
}

/// Where the inputs of a resource have its properties.
#[derive(Debug, Clone, Copy)]
pub enum Layout {
    /// At the top, under the SDK's names.
    Sdk(Properties),
    /// In the named input, under CloudFormation's names.
    Nested(&'static str),
}

impl Layout {
    /// The CloudFormation names of the top-level inputs, if the layout declares them.
    fn names(self, inputs: &Map) -> Option<Vec<&str>> {
        let Self::Sdk(properties) = self else { return None };
        Some(inputs.keys().map(|name| properties.get(name).map_or(name.as_str(), |it| it.cfn_name())).collect())
    }
}

/// The resource to check.
#[derive(Clone, Copy)]
pub struct Subject<'a> {
    pub cfn_type: &'a str,
    pub layout: Layout,
    /// The deployed inputs, whose findings are not reported. A new resource has none.
    pub olds: Option<&'a Map>,
    /// Whether findings are failures.
    pub strict: bool,
    pub is_ignored: &'a dyn Fn(&str) -> bool,
    /// The time since the Unix epoch.
    pub now: Duration,
}

impl RuleSet {
    pub fn new(text: &'static str) -> Self {
        Self { text, by_type: Mutex::default() }
    }

    /// The names of the rules. A name may repeat.
    pub fn names(&self) -> impl Iterator<Item = &'static str> {
        self.text.lines().filter_map(|line| line.split('\t').next())
    }

    /// Adds the new findings in the checked inputs to the warnings or the failures.
    pub fn check(&self, subject: Subject<'_>, checked: &mut CheckResult) {
        unreadable::check(subject, checked);
        let all = self.of_type(subject.cfn_type);
        if all.is_empty() {
            return;
        }
        let has_no_new_findings = is_plain_repetition(subject.olds, &checked.inputs);
        let rules = Vec::from_iter(all.iter().filter(|rule| rule.has_dates || !has_no_new_findings));

        let mut found = findings(&rules, subject, &checked.inputs);
        if let Some(olds) = subject.olds.filter(|_| !found.is_empty()) {
            let mut is_new = which_are_new(&rules, subject, olds, &checked.inputs).into_iter();
            found.retain(|finding| is_new.next() != Some(false) || finding.is_dated);
        }
        let warnings = reported(found.iter().filter(|finding| !subject.strict || finding.is_dated));
        checked.warnings.extend(warnings.into_iter().map(|warning| warning.reason));
        let undated = reported(found.iter().filter(|finding| !finding.is_dated));
        if subject.strict { &mut checked.failures } else { &mut checked.findings }.extend(undated);
    }

    fn of_type(&self, cfn_type: &str) -> Arc<[Rule]> {
        let mut by_type = self.by_type.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(rules) = by_type.get(cfn_type) {
            return rules.clone();
        }
        // A malformed name, such as the empty one, could match at every offset.
        let text = if cfn_type.contains("::") { self.text } else { "" };
        let hits = memchr::memmem::find_iter(text.as_bytes(), cfn_type);
        let rules: Arc<[Rule]> = hits.filter_map(|at| self.rule_at(at, cfn_type)).collect();
        by_type.insert(cfn_type.to_owned(), rules.clone());
        rules
    }

    /// Returns the rule if one of its locations starts at this offset, with exactly this type.
    fn rule_at(&self, offset: usize, cfn_type: &str) -> Option<Rule> {
        let (before, after) = self.text.split_at_checked(offset)?;
        let (name, _) = before.rsplit('\n').next().filter(|start| start.ends_with([' ', '\t']))?.split_once('\t')?;
        let (locations, json) = after.lines().next()?.split_once('\t')?;
        let location = locations.split(' ').next()?;
        let (found, path) = location.split_once('/').unwrap_or((location, ""));
        (found == cfn_type).then(|| Rule {
            name,
            path,
            json,
            has_dates: json.contains(r#""lifecycle""#),
            schema: OnceLock::new(),
        })
    }
}

/// Whether the inputs are the deployed ones, without a secret or an unknown, which would change their findings.
fn is_plain_repetition(olds: Option<&Map>, news: &Map) -> bool {
    olds == Some(news) && !news.values().any(|value| value.contains_secret() || value.contains_unknown())
}

/// For each finding in `news`, whether the old inputs lack it. Marking a value as secret changes only its message.
fn which_are_new(rules: &[&Rule], subject: Subject<'_>, olds: &Map, news: &Map) -> Vec<bool> {
    let mut existing = Existing::of(findings(rules, subject, &revealed(olds)));
    findings(rules, subject, &revealed(news)).iter().map(|finding| !existing.take(finding)).collect()
}

fn findings(rules: &[&Rule], subject: Subject<'_>, inputs: &Map) -> Vec<Finding> {
    // Most rules are about properties that the inputs lack, and then the inputs need not be translated.
    if rules.is_empty()
        || subject.layout.names(inputs).is_some_and(|names| !rules.iter().any(|rule| rule.may_apply(&names)))
    {
        return Vec::new();
    }
    let mut start = Position::default();
    let resource = match subject.layout {
        Layout::Sdk(properties) => Instance::root(inputs, properties),
        Layout::Nested(name) => {
            let Some(properties) = inputs.get(name) else { return Vec::new() };
            start.path.push(Step::Member(name));
            Instance::free_form(properties)
        }
    };
    let mut found = Vec::new();
    for rule in rules.iter().filter(|rule| !(subject.is_ignored)(rule.name)) {
        locate(&resource, rule.path, start.clone(), &mut |instance, position| {
            let Some(root) = rule.root() else { return };
            let substitutions = root.text("substitutions").and_then(|name| resource.member(name));
            let context = Context { rule: rule.name, budget: Evaluator::new(), substitutions, now: subject.now };
            found.extend(apply(&context, instance, root, position));
        });
    }
    found
}

/// Visits each value at a location.
fn locate<'a>(
    instance: &'a Instance<'a>,
    path: &str,
    position: Position<'a>,
    visit: &mut dyn FnMut(&'a Instance<'a>, Position<'a>),
) {
    let (name, rest) = path.split_once('/').unwrap_or((path, ""));
    match (&instance.shape, name) {
        (_, "") => visit(instance, position),
        (Shape::Items(items), "*") => {
            for (index, item) in items.iter().enumerate() {
                locate(item, rest, position.below(instance, Step::Index(index)), visit);
            }
        }
        (Shape::Members(members), _) => {
            if let Some((_, step, member)) = members.iter().find(|(other, ..)| *other == name) {
                locate(member, rest, position.below(instance, step), visit);
            }
        }
        _ => {}
    }
}

/// Applies a rule to a value. Where the rule describes a document, a string is its JSON text.
///
/// Other text is not reported: it may be YAML, or become JSON only after AWS has replaced its placeholders.
fn apply(context: &Context<'_>, instance: &Instance<'_>, root: Node<'_>, position: Position<'_>) -> Vec<Finding> {
    let (Shape::String(text), Some("object")) = (&instance.shape, root.text("type")) else {
        return Walker::findings(context, instance, root, position);
    };
    let Ok(json) = serde_json::from_str(text.trim_start_matches('\u{feff}')) else { return Vec::new() };
    let document = value::json::from_json(&json);
    let document = if instance.secret { Value::Secret(Box::new(document)) } else { document };
    Walker::findings(context, &Instance::free_form(&document), root, position)
}

/// Returns the first distinct messages. The last one counts the rest.
fn reported<'a>(findings: impl Iterator<Item = &'a Finding>) -> Vec<CheckFailure> {
    let mut shown: Vec<CheckFailure> = Vec::new();
    let mut omitted = 0;
    for Finding { message, .. } in findings {
        if shown.contains(message) {
            continue;
        }
        if shown.len() < MAX_REPORTED {
            shown.push(message.clone());
        } else {
            omitted += 1;
        }
    }
    if let Some(last) = shown.last_mut()
        && omitted > 0
    {
        last.reason.push_str(&format!("; and {omitted} more in this resource"));
    }
    shown
}
