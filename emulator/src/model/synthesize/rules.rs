//! Generates values from the templates in service data.

use serde_json::Value;

use super::generate::Generator;
use crate::config::service_data::file::{ValueRule, When};
use crate::config::service_data::template::Template;
use crate::model::defaults::holds;
use crate::schema::InstancePath;

/// The result of applying a value rule.
pub(super) enum RuleResult {
    NoRule,
    Value(Value),
    /// No template applies to this model or can be expanded.
    Absent,
    /// The schema rejects the result.
    Invalid,
}

/// Applies the type's or service's rule for a path, using only the templates that `wanted` accepts.
pub(super) fn by_rule(
    generator: &Generator<'_>,
    path: &InstancePath,
    model: &Value,
    wanted: impl Fn(&str) -> bool,
) -> RuleResult {
    match generator.context.service_data.value_rule(&generator.resource.name, path) {
        Some(rule) => apply_rule(generator, rule, path, model, wanted),
        None => RuleResult::NoRule,
    }
}

/// Applies the rule that all services share for a property name.
pub(super) fn by_common_rule(generator: &Generator<'_>, path: &InstancePath, model: &Value) -> Option<Value> {
    let rule = generator.context.service_data.common_rule(path.short_name())?;
    match apply_rule(generator, rule, path, model, |_| true) {
        RuleResult::Value(value) => Some(value),
        RuleResult::NoRule | RuleResult::Absent | RuleResult::Invalid => None,
    }
}

fn apply_rule(
    generator: &Generator<'_>,
    rule: &ValueRule,
    path: &InstancePath,
    model: &Value,
    wanted: impl Fn(&str) -> bool,
) -> RuleResult {
    let templates: Vec<&Template> = match rule {
        ValueRule::One(template) => vec![template],
        ValueRule::Cases(cases) => {
            let applies = |when: &Option<When>| when.as_ref().is_none_or(|when| holds(when, model));
            cases.iter().filter(|case| applies(&case.when)).map(|case| &case.value).collect()
        }
    };
    let mut entropy = generator.context.entropy.within(path.pointer());
    let mut templates = templates.into_iter().map(Template::text).filter(|text| wanted(text));
    let Some(text) = templates.find_map(|text| generator.context.fill(text, model, &mut entropy)) else {
        return RuleResult::Absent;
    };
    match first_valid(generator, path, text) {
        Some(value) => RuleResult::Value(value),
        None => RuleResult::Invalid,
    }
}

/// Returns the string itself or its parsed JSON value, whichever the schema accepts.
fn first_valid(generator: &Generator<'_>, path: &InstancePath, text: String) -> Option<Value> {
    let Some(node) = generator.resource.node(path) else { return Some(Value::String(text)) };
    let parsed = serde_json::from_str(&text).ok().filter(|value: &Value| !value.is_null());
    [Some(Value::String(text)), parsed].into_iter().flatten().find(|value| generator.validator.accepts(node, value))
}
