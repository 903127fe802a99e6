//! Applies the schema's `propertyTransform` rules.
//!
//! A rule is a JSONata expression over the inputs. The service may store its result instead of the input: lowercased,
//! expanded to an ARN, or completed to match a regular expression. Rules explain live values, and can make two inputs
//! with the same result equivalent.
//!
//! For example, with the rule `$lowercase(Name)`, the input `Web` explains the live value `web`, so a refresh reports
//! no drift. Schemas also have rules that ignore the value, such as the constant `"default"`. That would explain the
//! live value `default` for every input and hide each edit, so it counts only where the inputs are unchanged; see
//! [`Constants`].

pub(crate) mod budget;
mod edit;
pub(crate) mod evaluate;
pub(crate) mod locate;
pub(crate) mod report;
pub(crate) mod split;
mod unknowns;

use std::cell::{OnceCell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::rc::Rc;

use foldhash::HashMap;
use serde_json::{Map as JsonMap, Value as Json};
use value::{Map, Value};

use super::input_context::Step;
use super::{Leniency, arn};
use crate::model::convert::{Select, value_to_cfn};
use crate::model::marks::Rule;
use crate::model::place::{Object, Place};
use crate::model::resource_type::ResourceType;
use budget::Budget;
use locate::Leaf;
use split::Alternative;
use unknowns::Unknowns;

pub(crate) use edit::EditTransforms;

/// Whether to accept results that do not depend on the value: constants, and patterns that start with `.*`.
///
/// `Allowed` also tells the comparison that the inputs are unchanged, which enables further equivalences.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Constants {
    /// Reject them, because they could hide a change in the program.
    Refused,
    /// Accept them, because the input is unchanged.
    Allowed,
}

/// The transforms over one operation's inputs, evaluated lazily.
pub(crate) struct Transforms<'a> {
    object: Object,
    desired: &'a Map,
    constants: Constants,
    document: OnceCell<Json>,
    unknowns: OnceCell<Unknowns>,
    /// The rules that have been split. One rule serves every element of a list.
    alternatives: RefCell<BTreeMap<Rule, Rc<[Alternative<'static>]>>>,
    results: RefCell<HashMap<String, Rc<Vec<Outcome>>>>,
    /// The results of expressions on scalars, which the elements of a long list often share.
    evaluations: RefCell<HashMap<Evaluation, Option<Json>>>,
    budget: Rc<Budget>,
    unreadable: RefCell<BTreeSet<Rule>>,
}

/// An expression and the properties that it reads.
type Evaluation = (String, JsonMap<String, Json>);

/// Omits the document, which contains unmarked secrets.
impl fmt::Debug for Transforms<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Transforms").field("constants", &self.constants).finish_non_exhaustive()
    }
}

/// The result of one alternative in one context.
struct Outcome {
    value: Json,
    constant: bool,
}

impl<'a> Transforms<'a> {
    /// Prepares the transforms for `desired`.
    pub(crate) fn of(resource_type: impl Into<ResourceType>, desired: &'a Map, constants: Constants) -> Self {
        Self {
            object: Object::of(resource_type),
            desired,
            constants,
            document: OnceCell::new(),
            unknowns: OnceCell::new(),
            alternatives: RefCell::default(),
            results: RefCell::default(),
            evaluations: RefCell::default(),
            budget: Rc::default(),
            unreadable: RefCell::default(),
        }
    }

    /// Shares the budget of `other`, which belongs to the same pass over the inputs.
    pub(crate) fn sharing(self, other: &Transforms<'_>) -> Self {
        Self { budget: Rc::clone(&other.budget), ..self }
    }

    /// Whether a rule was skipped because the [`budget`] was exhausted.
    pub(crate) fn is_budget_exhausted(&self) -> bool {
        self.budget.has_ended()
    }

    /// Whether results must depend on the value.
    pub(crate) fn rejects_constants(&self) -> bool {
        self.constants == Constants::Refused
    }

    /// Returns the rules that failed to parse.
    pub(crate) fn unreadable(&self) -> Vec<Rule> {
        self.unreadable.borrow().iter().copied().collect()
    }

    /// Whether `rule` maps the input at `steps` to `live`. Alternatives that read an unknown do not count.
    pub(super) fn explains(
        &self,
        steps: &[Step<'_>],
        rule: Rule,
        live: &Value,
        place: Place,
        leniency: Leniency,
    ) -> bool {
        let Some(leaf) = self.leaf(steps) else { return false };
        let Some(live) = to_cfn_json(live, place) else { return false };
        let Some(desired) = leaf.value(self.document()) else { return false };
        if is_same(desired, &live) {
            return true;
        }

        // A pattern that adds to the end of an edited input, such as a revision, also matches what the old input selected.
        let ends_in_input = live.as_str().zip(desired.as_str()).is_some_and(|(live, input)| live.ends_with(input));
        let patterns_count = ends_in_input || self.constants == Constants::Allowed || leniency >= Leniency::Patterns;
        let is_result = self
            .outcomes(&leaf, rule)
            .iter()
            .filter(|outcome| self.constants == Constants::Allowed || !outcome.constant)
            .any(|outcome| {
                is_live_value(&outcome.value, &live, &leaf)
                    || (patterns_count && self.is_pattern_of(&outcome.value, &live, desired))
            });

        is_result || self.have_same_result(&leaf, rule, desired, &live, leniency)
    }

    /// Whether the rule's first alternative maps two inputs to the same result.
    pub(super) fn alike(&self, steps: &[Step<'_>], rule: Rule, other: &Self, other_steps: &[Step<'_>]) -> bool {
        let Some((leaf, other_leaf)) = self.leaf(steps).zip(other.leaf(other_steps)) else { return false };
        let alternatives = self.alternatives(rule);
        let Some(first) = alternatives.first().filter(|first| first.reads(&leaf.name)) else { return false };
        let values = leaf.value(self.document()).zip(other_leaf.value(other.document()));
        let Some((value, other_value)) = values.filter(|(value, other_value)| may_be_equivalent(value, other_value))
        else {
            return false;
        };
        let (result, other_result) =
            (self.result(&leaf, rule, first, value), other.result(&other_leaf, rule, first, other_value));
        result.as_ref().is_some_and(|result| !is_shared_fragment(result, value, other_value))
            && result == other_result
            && self.depends(&leaf, rule, first, value)
    }

    fn leaf(&self, steps: &[Step<'_>]) -> Option<Leaf> {
        Leaf::find(self.desired, self.object, self.unknowns.get_or_init(|| Unknowns::of(self.desired)), steps)
    }

    fn alternatives(&self, rule: Rule) -> Rc<[Alternative<'static>]> {
        let split = || split::alternatives(rule.expression).into();
        Rc::clone(self.alternatives.borrow_mut().entry(rule).or_insert_with(split))
    }

    /// Returns the declared inputs under CloudFormation names, without unknowns.
    fn document(&self) -> &Json {
        self.document.get_or_init(|| {
            let members = self.desired.iter().filter_map(|(name, member)| {
                let (property, place) = self.object.member(name);
                let json = to_cfn_json(&locate::known(member), place)?;
                Some((property?.cfn_name().to_owned(), json))
            });
            Json::Object(members.collect())
        })
    }

    /// Evaluates every alternative in every context of the leaf.
    fn outcomes(&self, leaf: &Leaf, rule: Rule) -> Rc<Vec<Outcome>> {
        if let Some(outcomes) = self.results.borrow().get(&leaf.pointer()) {
            return Rc::clone(outcomes);
        }
        let mut outcomes = Vec::new();
        for alternative in self.alternatives(rule).iter() {
            let constant = !alternative.reads(&leaf.name);
            for context in leaf.contexts(self.document(), alternative) {
                let value = self.evaluated(rule, alternative, &context.members);
                outcomes.extend(value.map(|value| Outcome { value, constant }));
            }
        }
        let outcomes = Rc::new(outcomes);
        self.results.borrow_mut().insert(leaf.pointer(), Rc::clone(&outcomes));
        outcomes
    }

    /// Whether a result is a regular expression that matches the live value.
    fn is_pattern_of(&self, outcome: &Json, live: &Json, desired: &Json) -> bool {
        match (outcome, live) {
            // An unchanged input is a literal, not a pattern.
            (Json::String(pattern), Json::String(text)) if outcome != desired => {
                let starts_with_wildcard = pattern.starts_with(".*");
                (self.constants == Constants::Allowed || !starts_with_wildcard) && matches_pattern(pattern, text)
            }
            _ => false,
        }
    }

    /// Whether an alternative maps the input and the live value to the same result.
    fn have_same_result(&self, leaf: &Leaf, rule: Rule, desired: &Json, live: &Json, leniency: Leniency) -> bool {
        // A transform that does more than change the case can discard the very part in which the two differ.
        let may_stand_in = |other: &Json| {
            leniency == Leniency::Guesses
                || desired.as_str().zip(other.as_str()).is_some_and(|(input, other)| input.eq_ignore_ascii_case(other))
        };
        may_stand_in(live)
            && may_be_equivalent(desired, live)
            && self.alternatives(rule).iter().filter(|alternative| alternative.reads(&leaf.name)).any(|alternative| {
                let result = self.result(leaf, rule, alternative, desired);
                result.as_ref().is_some_and(|result| may_stand_in(result) && !is_shared_fragment(result, desired, live))
                    && result == self.result(leaf, rule, alternative, live)
                    && self.depends(leaf, rule, alternative, desired)
            })
    }

    /// Whether an alternative's result depends on the leaf's value.
    fn depends(&self, leaf: &Leaf, rule: Rule, alternative: &Alternative<'_>, value: &Json) -> bool {
        // Reading a property is not enough, as in `Name ? "a" : "a"`, so the rule is probed with similar values.
        let probes = match value {
            Json::String(text) => vec![Json::String(format!("~{text}")), Json::String(format!("{text}~"))],
            Json::Number(number) => vec![Json::from(number.as_f64().unwrap_or_default() + 1.0)],
            Json::Bool(boolean) => vec![Json::Bool(!boolean)],
            Json::Null | Json::Array(_) | Json::Object(_) => Vec::new(),
        };
        let result = self.result(leaf, rule, alternative, value);
        probes.iter().any(|other| self.result(leaf, rule, alternative, other) != result)
    }

    /// Evaluates an alternative with `value` as the leaf, in the nearest context that gives a result.
    fn result(&self, leaf: &Leaf, rule: Rule, alternative: &Alternative<'_>, value: &Json) -> Option<Json> {
        leaf.contexts(self.document(), alternative).into_iter().find_map(|mut context| {
            context.put(value);
            self.evaluated(rule, alternative, &context.members)
        })
    }

    fn evaluated(&self, rule: Rule, alternative: &Alternative<'_>, members: &JsonMap<String, Json>) -> Option<Json> {
        let evaluate = || self.evaluate(rule, alternative, members);
        if members.values().any(|member| member.is_array() || member.is_object()) {
            return evaluate();
        }
        let key = (alternative.text.to_string(), members.clone());
        self.evaluations.borrow_mut().entry(key).or_insert_with(evaluate).clone()
    }

    fn evaluate(&self, rule: Rule, alternative: &Alternative<'_>, members: &JsonMap<String, Json>) -> Option<Json> {
        match self.budget.spend(members, |remaining_millis| {
            evaluate::evaluate_within(&alternative.text, members, remaining_millis)
        })? {
            Ok(value) => value.filter(|value| value.as_str() != Some("")),
            Err(evaluate::ParseError) => {
                self.unreadable.borrow_mut().insert(rule);
                None
            }
        }
    }
}

/// Whether a result is the live value. The transform operator, `$ ~> | … |`, returns the whole object.
fn is_live_value(outcome: &Json, live: &Json, leaf: &Leaf) -> bool {
    is_same(outcome, live) || outcome.get(&leaf.name).is_some_and(|member| is_same(member, live))
}

/// Converts a value to CloudFormation JSON. A mistyped value is passed through, because responses violate schemas.
fn to_cfn_json(value: &Value, place: Place) -> Option<Json> {
    match value_to_cfn(value, place, Select::All) {
        Ok(model) => model,
        Err(_) => value::json::to_json(value).ok(),
    }
}

/// Two ARNs can be equivalent only if they differ in case alone.
fn may_be_equivalent(one: &Json, other: &Json) -> bool {
    match (one, other) {
        (Json::String(one), Json::String(other)) if arn::is_arn(one) && arn::is_arn(other) => {
            one.to_lowercase() == other.to_lowercase()
        }
        _ => true,
    }
}

/// Whether the result is only a suffix or segment shared by two otherwise different strings.
fn is_shared_fragment(result: &Json, one: &Json, other: &Json) -> bool {
    let (Some(part), Some(one), Some(other)) = (result.as_str(), one.as_str(), other.as_str()) else { return false };
    arn::share_only_suffix(part, one, other) || arn::share_only_segment(part, one, other)
}

/// Compares JSON values, treating a number as equal to its string.
fn is_same(one: &Json, other: &Json) -> bool {
    match (one, other) {
        (Json::Number(one), Json::Number(other)) => one.as_f64() == other.as_f64(),
        (Json::Number(number), Json::String(text)) | (Json::String(text), Json::Number(number)) => {
            let number = number.as_f64().and_then(value::json::number);
            number.is_some_and(|number| number.to_string() == *text)
        }
        (Json::Array(one), Json::Array(other)) => {
            one.len() == other.len() && one.iter().zip(other).all(|(one, other)| is_same(one, other))
        }
        (Json::Object(one), Json::Object(other)) => {
            one.len() == other.len()
                && one.iter().all(|(name, member)| other.get(name).is_some_and(|other| is_same(member, other)))
        }
        (one, other) => one == other,
    }
}

/// Whether all of `text` matches `pattern`. A string whose only metacharacters are dots is not a pattern.
fn matches_pattern(pattern: &str, text: &str) -> bool {
    let pattern = pattern.strip_prefix('"').and_then(|rest| rest.strip_suffix('"')).unwrap_or(pattern);
    pattern.contains(['*', '+', '?', '[', '{', '(', '|', '\\', '^', '$'])
        && text.len() <= evaluate::MAX_STRING_BYTES
        && cfn::java_pattern::compile(&format!("^(?:{pattern})$")).and_then(|found| found.is_found(text)) == Some(true)
}
