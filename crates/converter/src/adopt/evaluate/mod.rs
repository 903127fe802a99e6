//! Computes the values that the converted program of a running stack gives its expressions.
//!
//! A value that cannot be read back, such as a `NoEcho` parameter or a dynamic reference, is unknown until
//! [`super::unknowns`] learns it. Secrets and unknowns spread to the values that are computed from them, but a secret in a
//! condition does not mark its branches.

use std::collections::{BTreeMap, HashMap, HashSet};

use base64::Engine as _;
use ipnet::IpNet;
use serde_json::Value as Json;
use value::{Map, Unknown, Value};

use super::deployed::{Deployed, url_suffix};
use super::parameters::{is_masked, is_unset};
use super::unknowns::Unknowns;
use crate::template::{Condition, DynamicReference, Expr, ExprKind, Parameter, Pseudo, Resource, Stack, Template};

pub(super) const UNKNOWN: Value = Value::Unknown(Unknown::String);

/// The limit of `Fn::Cidr`.
const MAX_SUBNETS: usize = 256;

/// Everything that the expressions of one stack can refer to.
pub(super) struct Scope<'a> {
    pub stack: &'a Stack,
    pub deployed: &'a Deployed,
    pub exports: &'a BTreeMap<String, String>,
    /// The Cloud Control model of each resource that was read so far.
    pub models: HashMap<String, Json>,
    /// The outputs of components as the program computes them. Without an entry, those of the nested stack count.
    pub outputs: HashMap<String, Map>,
    /// The values of `Ref` that are not the physical id.
    pub ids: HashMap<String, String>,
    pub unknowns: Unknowns,
    parameters: Map,
    conditions: HashMap<&'a str, bool>,
}

impl<'a> Scope<'a> {
    /// `passed` has the values that the parent gives a nested stack.
    pub fn new(stack: &'a Stack, deployed: &'a Deployed, exports: &'a BTreeMap<String, String>, passed: &Map) -> Self {
        let parameters = stack.template.parameters.iter();
        let parameters =
            parameters.map(|it| (it.name.clone(), parameter(it, deployed, passed.get(&it.name)))).collect();
        let (models, outputs, ids, unknowns, conditions) = Default::default();
        let mut scope = Self { stack, deployed, exports, models, outputs, ids, unknowns, parameters, conditions };
        // Where a secret decides, a resource with the condition shows the result.
        let mut shown = HashMap::new();
        for resource in stack.template.resources.iter().filter(|resource| resource.origin.is_none()) {
            if let Some(Condition::Named(name)) = &resource.condition {
                *shown.entry(name).or_default() |= deployed.resources.contains_key(&resource.name);
            }
        }
        for (name, condition) in &stack.template.conditions {
            if let Some(holds) = scope.holds(condition).or(shown.get(name).copied()) {
                scope.conditions.insert(name, holds);
            }
        }
        scope
    }

    /// Returns the values that a nested stack gets for its parameters.
    pub fn arguments(&self, nested: &Resource) -> Map {
        let passed = nested.property("Parameters").and_then(|passed| self.value(passed, &UNKNOWN));
        passed.as_ref().and_then(Value::as_object).cloned().unwrap_or_default()
    }

    /// Whether the user supplies the parameter's value, and CloudFormation hides it.
    pub fn is_hidden(&self, name: &str) -> bool {
        self.parameters.get(name).is_some_and(|value| value.is_secret() && value.unsecret().is_unknown())
            && self.stack.template.parameters.iter().all(|it| it.name != name || !it.is_ssm_name)
    }

    /// Returns `None` if the condition depends on an unknown value.
    pub fn holds(&self, condition: &Condition) -> Option<bool> {
        match condition {
            Condition::Constant(value) => Some(*value),
            Condition::Named(name) => self.conditions.get(name.as_str()).copied(),
            Condition::Equals(sides) => {
                let [left, right] = sides.each_ref().map(|side| comparable(&self.operand(side, &UNKNOWN)));
                Some(left? == right?)
            }
            Condition::Not(inner) => self.holds(inner).map(|holds| !holds),
            Condition::And(operands) => self.any_is(false, operands).map(|any| !any),
            Condition::Or(operands) => self.any_is(true, operands),
        }
    }

    /// Evaluates properties or other entries, without those that are `AWS::NoValue`.
    pub fn entries(&self, entries: &[(String, Expr)], item: &Value) -> Map {
        entries.iter().filter_map(|(key, value)| Some((key.clone(), self.value(value, item)?))).collect()
    }

    /// Returns `None` for `AWS::NoValue`. `item` is the value of [`ExprKind::Item`].
    pub fn value(&self, expr: &Expr, item: &Value) -> Option<Value> {
        if let Some(value) = self.unknown_value(expr) {
            return Some(value);
        }
        Some(match &expr.kind {
            ExprKind::NoValue => return None,
            ExprKind::Null => Value::Null,
            ExprKind::Boolean(value) => Value::Bool(*value),
            ExprKind::Number(digits) => number(digits),
            ExprKind::String(text) => text.as_str().into(),
            ExprKind::List(items) => items.iter().filter_map(|it| self.value(it, item)).collect(),
            ExprKind::Object(entries) => self.entries(entries, item).into(),
            ExprKind::Parameter(name) => return self.parameters.get(name).filter(|it| !it.is_null()).cloned(),
            ExprKind::Pseudo(pseudo) => self.pseudo(*pseudo),
            ExprKind::Ref(name) => {
                string(self.ids.get(name).or(self.deployed.resources.get(name).map(|member| &member.physical_id)))
            }
            ExprKind::ComputedAttribute(..) => UNKNOWN,
            ExprKind::Attribute(name, attribute) => {
                self.marked(expr, self.attribute(name, attribute).unwrap_or(UNKNOWN))
            }
            ExprKind::Item => item.clone(),
            ExprKind::Concat(parts) => join("", &parts.iter().filter_map(|it| self.value(it, item)).collect()),
            ExprKind::Join(separator, list) => join(separator, &self.operand(list, item)),
            ExprKind::Split(separator, text) => apply(&self.operand(text, item), |text| {
                Some(scalar(text)?.split(separator.as_str()).map(Value::from).collect())
            }),
            ExprKind::Select { index, list } => select(&self.operand(index, item), &self.operand(list, item)),
            ExprKind::If { condition, then, otherwise } => match self.holds(condition) {
                Some(holds) => return self.value(if holds { then } else { otherwise }, item),
                None => self.marked(expr, UNKNOWN),
            },
            ExprKind::FindInMap { mapping, keys, default } => {
                let keys: Value = keys.iter().map(|key| self.operand(key, item)).collect();
                return self.find_in_map(mapping, &keys, default.as_deref());
            }
            ExprKind::Base64(text) => apply(&self.operand(text, item), |text| {
                Some(base64::engine::general_purpose::STANDARD.encode(scalar(text)?).into())
            }),
            ExprKind::ImportValue(name) => {
                apply(&self.operand(name, item), |name| Some(string(self.exports.get(&scalar(name)?))))
            }
            ExprKind::Length(list) => {
                apply(&self.operand(list, item), |list| Some(Value::Number(list.as_array()?.len() as f64)))
            }
            ExprKind::ToJsonString(inner) => apply(&self.operand(inner, item), json_text),
            ExprKind::Cidr(arguments) => apply(&arguments.iter().map(|it| self.operand(it, item)).collect(), subnets),
            ExprKind::Dynamic(_) | ExprKind::GetAzs(_) | ExprKind::Supplied(_) | ExprKind::Invalid => {
                self.marked(expr, UNKNOWN)
            }
        })
    }

    fn operand(&self, expr: &Expr, item: &Value) -> Value {
        self.value(expr, item).unwrap_or_else(|| "".into())
    }

    /// Marks the value of `expr` as secret if anything in the expression is.
    fn marked(&self, expr: &Expr, value: Value) -> Value {
        let is_secret = has_secret(expr, &self.stack.template, &|part| match &part.kind {
            ExprKind::Parameter(name) => self.parameters.get(name).is_some_and(Value::is_secret),
            ExprKind::Attribute(name, attribute) if self.outputs.contains_key(name) => {
                self.attribute(name, attribute).is_some_and(|value| value.contains_secret())
            }
            _ => self.unknown_value(part).is_some_and(|value| value.is_secret()),
        });
        if is_secret { Value::secret(value) } else { value }
    }

    /// One operand with the result `wanted` decides, even if the others are unknown.
    fn any_is(&self, wanted: bool, operands: &[Condition]) -> Option<bool> {
        let results: Vec<_> = operands.iter().map(|operand| self.holds(operand)).collect();
        if results.contains(&Some(wanted)) { Some(true) } else { (!results.contains(&None)).then_some(false) }
    }

    fn pseudo(&self, pseudo: Pseudo) -> Value {
        let description = &self.deployed.description;
        match pseudo {
            Pseudo::AccountId => description.account().id.into(),
            Pseudo::NotificationArns => description.notification_arns.iter().map(|arn| string(Some(arn))).collect(),
            Pseudo::Partition => description.account().partition.into(),
            Pseudo::Region => description.account().region.into(),
            Pseudo::StackId => description.id.as_str().into(),
            Pseudo::StackName => description.name.as_str().into(),
            Pseudo::UrlSuffix => url_suffix(&description.account()).into(),
        }
    }

    fn attribute(&self, name: &str, attribute: &str) -> Option<Value> {
        if let Some(outputs) = self.outputs.get(name) {
            return outputs.get(attribute.strip_prefix("Outputs.")?).cloned();
        }
        if let Some(child) = self.deployed.nested.get(name) {
            let key = attribute.strip_prefix("Outputs.")?;
            let value = string(child.description.outputs.get(key));
            let template = &self.stack.nested.get(name)?.template;
            let output = template.outputs.iter().find(|output| output.name == key)?;
            let is_secret = has_secret(
                &output.value,
                template,
                &|part| matches!(&part.kind, ExprKind::Parameter(name) if template.parameters.iter().any(|it| it.is_secret && it.name == *name)),
            );
            return Some(if is_secret { Value::secret(UNKNOWN) } else { value });
        }
        let model = self.models.get(name)?;
        let found = model.get(attribute).or_else(|| model.get(attribute.replace('.', "")));
        let found = found.or_else(|| attribute.split('.').try_fold(model, |json, key| json.get(key)));
        found.map(value::json::from_json)
    }

    fn find_in_map(&self, mapping: &str, keys: &Value, default: Option<&Expr>) -> Option<Value> {
        let Some(path) = scalars(keys) else { return Some(apply(keys, |_| None)) };
        let mut found = entry(&self.stack.template.mappings, mapping);
        for key in &path {
            found = match found.map(|expr| &expr.kind) {
                Some(ExprKind::Object(entries)) => entry(entries, key),
                _ => None,
            };
        }
        let value = found.or(default).map_or(Some(UNKNOWN), |expr| self.value(expr, &UNKNOWN))?;
        Some(apply(keys, |_| Some(value)))
    }
}

/// Returns the text of a known string, number or boolean.
pub(super) fn scalar(value: &Value) -> Option<String> {
    match value.unsecret() {
        Value::String(text) => Some(text.clone()),
        Value::Number(number) => Some(number.to_string()),
        Value::Bool(value) => Some(value.to_string()),
        _ => None,
    }
}

/// Returns a value as JSON without secret marks. An unknown becomes an empty string.
pub(super) fn plain_json(value: &Value) -> Json {
    match value.unsecret() {
        Value::Array(items) => items.iter().map(plain_json).collect(),
        Value::Object(entries) => Json::Object(entries.iter().map(|(key, it)| (key.clone(), plain_json(it))).collect()),
        other => value::json::to_json(other).unwrap_or_else(|_| "".into()),
    }
}

pub(super) fn json_text(value: &Value) -> Option<Value> {
    (!value.contains_unknown()).then(|| plain_json(value).to_string().into())
}

/// Applies a function to its operand. The result is unknown if the function has none, and secret if the operand
/// contains a secret.
pub(super) fn apply(operand: &Value, function: impl FnOnce(&Value) -> Option<Value>) -> Value {
    let result = function(operand.unsecret()).unwrap_or(UNKNOWN);
    if operand.contains_secret() { Value::secret(result) } else { result }
}

fn parameter(parameter: &Parameter, deployed: &Deployed, passed: Option<&Value>) -> Value {
    let running = &deployed.description;
    if is_unset(parameter, running.parameters.get(&parameter.name)) {
        return Value::Null;
    }
    let text = match running.resolved.get(&parameter.name).or(running.parameters.get(&parameter.name)) {
        _ if parameter.is_ssm_name => None,
        Some(text) if !is_masked(parameter, text) && !text.contains("{{resolve:") => Some(text.clone()),
        _ => passed.map_or_else(|| parameter.default.clone(), scalar),
    };
    let value = match text {
        Some(text) if parameter.is_list => text.split(',').map(|item| Value::from(item.trim())).collect(),
        text => string(text.as_ref()),
    };
    if parameter.is_secret || passed.is_some_and(Value::contains_secret) { Value::secret(value) } else { value }
}

/// Returns an expression and those inside it, except in conditions.
pub(super) fn parts(expr: &Expr) -> Vec<&Expr> {
    let mut parts = Vec::new();
    expr.walk(&mut |part| parts.push(part));
    parts
}

/// An attribute that repeats a property, such as the `Value` of an SSM parameter, is as secret as that property.
fn has_secret(expr: &Expr, template: &Template, is_secret: &dyn Fn(&Expr) -> bool) -> bool {
    let (mut pending, mut followed) = (parts(expr), HashSet::new());
    while let Some(part) = pending.pop() {
        match &part.kind {
            _ if is_secret(part) => return true,
            ExprKind::Dynamic(reference)
                if !matches!(**reference, DynamicReference::Parameter { is_secure: false, .. }) =>
            {
                return true;
            }
            ExprKind::Attribute(name, attribute) if followed.insert((name, attribute)) => {
                let resource = template.resources.iter().find(|resource| resource.name == *name);
                let property = attribute.split('.').next().and_then(|root| resource?.property(root));
                pending.extend(property.into_iter().flat_map(parts));
            }
            _ => {}
        }
    }
    false
}

/// `1.10` stays text, because as a number it would print as `1.1`.
fn number(digits: &str) -> Value {
    digits
        .parse::<f64>()
        .ok()
        .filter(|number| number.to_string() == digits)
        .map_or_else(|| digits.into(), Value::Number)
}

fn string(text: Option<&String>) -> Value {
    text.map_or(UNKNOWN, |text| text.as_str().into())
}

pub(super) fn replace_secrets(value: &mut Value, replacement: &Value) {
    if value.is_secret() {
        value.clone_from(replacement);
    } else {
        value.each_child_mut(|child| replace_secrets(child, replacement));
    }
}

pub(super) fn scalars(list: &Value) -> Option<Vec<String>> {
    list.unsecret().as_array()?.iter().map(scalar).collect()
}

/// Returns the text that CloudFormation compares or passes to a nested stack.
pub(super) fn comparable(value: &Value) -> Option<String> {
    scalar(value).or_else(|| Some(scalars(value)?.join(",")))
}

fn join(separator: &str, list: &Value) -> Value {
    apply(list, |list| Some(scalars(list)?.join(separator).into()))
}

fn subnets(arguments: &Value) -> Option<Value> {
    let [block, count, host_bits] = scalars(arguments)?.try_into().ok()?;
    let network: IpNet = block.parse().ok()?;
    let subnets = network.subnets(network.max_prefix_len().checked_sub(host_bits.parse().ok()?)?).ok()?;
    let count = count.parse().ok().filter(|count| *count <= MAX_SUBNETS)?;
    Some(subnets.take(count).map(|subnet| Value::from(subnet.to_string())).collect())
}

fn select(index: &Value, list: &Value) -> Value {
    let position = scalar(index).and_then(|text| text.parse::<usize>().ok());
    match position.and_then(|position| list.unsecret().as_array()?.get(position)) {
        Some(item) if !list.is_secret() && !index.is_secret() => item.clone(),
        item => apply(&vec![index.clone(), list.clone()].into(), |_| item.cloned()),
    }
}

fn entry<'e>(entries: &'e [(String, Expr)], key: &str) -> Option<&'e Expr> {
    entries.iter().find(|(name, _)| name == key).map(|(_, value)| value)
}

#[cfg(test)]
mod tests;
