//! Validates properties under CloudFormation's names, as an `ExtensionResource` has them, against the schema alone.
//!
//! CloudFormation converts between strings, numbers and booleans, and between a document and its JSON text, so such a
//! mismatch is not a finding. A name is unknown only where the schema forbids additional properties.

use value::Value;

use super::findings::{Deployed, Existing, Finding};
use super::instance::{Instance, Presence, Shape};
use super::keywords::has_type;
use super::path::{Path, Step};
use super::schema::{Node, Schema};
use super::{outdated, walk};
use crate::diagnostics::suggest::closest;
use crate::model::place::reveal;
use crate::model::requests::{CheckFailure, FailureKind};

/// The result of the validation.
#[derive(Debug, Default)]
pub struct Report {
    /// The violations that the old properties lack.
    pub findings: Vec<CheckFailure>,
    /// The paths of the unknown names, including those that the old properties have.
    pub unknown: Vec<String>,
    /// The paths of the strings that an `enum` of the schema lists.
    pub listed: Vec<String>,
}

/// Validates `news`, and omits the violations that the deployed `olds` also have. Each path starts with `input`.
pub fn validate(schema: &Schema, input: &str, olds: Option<&Value>, news: &Value) -> Report {
    let (mut found, listed) = findings(schema, input, news);
    let unknown = found.iter().filter(|finding| matches!(finding.message.kind, FailureKind::Unknown { .. }));
    let unknown = Vec::from_iter(unknown.map(|finding| finding.message.property.clone()));
    if let Some(olds) = olds.filter(|_| !found.is_empty()) {
        let mut revealed = olds.clone();
        reveal(&mut revealed);
        Deployed([olds, &revealed].map(|olds| Existing::of(findings(schema, input, olds).0))).omit_from(&mut found);
    }
    let mut findings = Vec::from_iter(found.into_iter().map(|finding| finding.message));
    findings.sort_by(|one, other| one.reason.cmp(&other.reason));
    findings.dedup();
    Report { findings, unknown, listed }
}

fn findings(schema: &Schema, input: &str, properties: &Value) -> (Vec<Finding>, Vec<String>) {
    let Some(root) = schema.root() else { return Default::default() };
    let mut instance = Instance::free_form(properties);
    let mut pass = Pass { root, path: Path::default(), found: Vec::new(), listed: Vec::new() };
    pass.path.push(Step::Member(input));
    pass.value(&mut instance, Some(root));
    pass.found.extend(walk::walk_free_form(&instance, pass.path, root));
    (pass.found, pass.listed)
}

/// Converts the values for the walk of the schema, and checks the names, which that walk leaves to the metadata.
struct Pass<'a, 's> {
    root: Node<'s>,
    path: Path<'a>,
    found: Vec<Finding>,
    listed: Vec<String>,
}

impl<'a, 's> Pass<'a, 's> {
    /// An instance has a limited depth.
    fn value(&mut self, instance: &mut Instance<'a>, node: Option<Node<'s>>) {
        let node = node.and_then(Node::resolved);
        convert(instance, node.filter(|node| node.get("type").is_some()));
        if let Some(node) = node {
            self.names(instance, node);
        }
        match &mut instance.shape {
            Shape::Members(members) => {
                for (name, step, member) in members.iter_mut() {
                    self.at(step, |pass| pass.value(member, node.and_then(|node| node.member(name).next())));
                }
            }
            Shape::Items(items) => {
                for (index, item) in items.iter_mut().enumerate() {
                    self.at(Step::Index(index), |pass| pass.value(item, node.and_then(|node| node.element(index))));
                }
            }
            Shape::String(text) if node.is_some_and(|node| node.names("enum").any(|member| member == *text)) => {
                self.listed.push(self.path.property());
            }
            Shape::Unknown | Shape::Bool(_) | Shape::Number(_) | Shape::String(_) => {}
        }
    }

    fn names(&mut self, instance: &Instance<'a>, node: Node<'s>) {
        let Shape::Members(members) = &instance.shape else { return };
        // The walk checks the keys of a map.
        if node.get("properties").is_none() {
            return;
        }
        for (name, step, member) in members.iter() {
            // An unknown value may turn out to be absent.
            if matches!(member.shape, Shape::Unknown)
                || node.allows_member(name) != Some(false)
                || outdated::declares(node, name, 0)
            {
                continue;
            }
            let mut finding = self.finding(step, "unknown property", FailureKind::Unknown { has_suggestion: false });
            let declared = node.entries("properties").map(|(name, _)| name);
            if let Some(suggestion) = closest(name, declared).filter(|_| !instance.secret) {
                finding.message.suggest(suggestion);
            }
            self.found.push(finding);
        }
        for name in node.names("required") {
            // Some schemas require an output.
            let is_output = || self.root.names("readOnlyProperties").any(|path| path.rsplit('/').next() == Some(name));
            if members.presence(name, instance.secret) == Presence::Absent && !is_output() {
                let finding = self.finding(Step::Member(name), "missing required property", FailureKind::Missing);
                self.found.push(finding);
            }
        }
    }

    fn finding(&self, step: Step<'_>, problem: &str, kind: FailureKind) -> Finding {
        let mut path = self.path.clone();
        path.push(step);
        Finding {
            message: CheckFailure {
                property: path.property(),
                reason: format!("{problem} {}", path.for_warning()),
                kind,
            },
            identity: format!("{} {problem}", path.without_indexes()),
            value: Some(String::new()),
            is_dated: false,
        }
    }

    fn at(&mut self, step: Step<'a>, visit: impl FnOnce(&mut Self)) {
        self.path.push(step);
        visit(self);
        self.path.pop();
    }
}

/// Gives a value the type that `typed` requires, or makes it unknown if only CloudFormation can tell the result.
fn convert(instance: &mut Instance<'_>, typed: Option<Node<'_>>) {
    if typed.is_some_and(|node| has_type(node, instance)) {
        return;
    }
    let fits = |shape: &Shape<'_>| {
        typed.is_some_and(|node| has_type(node, &Instance { shape: shape.clone(), secret: false, is_free_form: true }))
    };
    let may_be = |shape: &Shape<'_>| typed.is_none() || fits(shape);
    instance.shape = match instance.shape {
        Shape::String(text) => match scalar(text) {
            Some(scalar) if fits(&scalar) => scalar,
            Some(scalar) if may_be(&scalar) => Shape::Unknown,
            None if text.trim_start().starts_with(['{', '[']) => Shape::Unknown,
            _ => return,
        },
        Shape::Bool(_) | Shape::Number(_) if may_be(&Shape::String("")) => Shape::Unknown,
        Shape::Members(_) | Shape::Items(_) if fits(&Shape::String("")) => Shape::Unknown,
        _ => return,
    };
}

fn scalar(text: &str) -> Option<Shape<'static>> {
    let boolean = [("true", true), ("false", false)].into_iter().find(|(name, _)| name.eq_ignore_ascii_case(text));
    let number = || text.trim().parse().ok().filter(|number: &f64| number.is_finite()).map(Shape::Number);
    boolean.map(|(_, boolean)| Shape::Bool(boolean)).or_else(number)
}

#[cfg(test)]
mod tests {
    use serde_json::{Value as Json, json};
    use value::Unknown;
    use value::json::from_json;

    use super::*;

    fn reasons(olds: Option<&Value>, news: &Value) -> Vec<String> {
        let schema = json!({
            "additionalProperties": false,
            "required": ["Name", "Arn"],
            "readOnlyProperties": ["/properties/Arn"],
            "definitions": {"Wick": {"type": "object", "additionalProperties": false, "properties": {"Length": {"type": "integer", "maximum": 9}}}},
            "properties": {
                "Arn": {"type": "string"},
                "Name": {"type": "string", "pattern": "^[a-z0-9]+$"},
                "Lit": {"type": "boolean"},
                "Wicks": {"type": "array", "items": {"$ref": "#/definitions/Wick"}},
                "Glass": {"type": "object", "properties": {"Color": {"type": "string"}}},
                "Note": {"type": "string"},
                "Size": {"oneOf": [{"type": "integer"}, {"type": "object"}]},
            },
        });
        let report = validate(&Schema::parse(&schema.to_string()).unwrap(), "properties", olds, news);
        report.findings.into_iter().map(|finding| finding.reason).collect()
    }

    #[track_caller]
    fn check(news: Json, expected: &[&str]) {
        assert_eq!(reasons(None, &from_json(&news)), expected);
    }

    #[test]
    fn values_that_cloudformation_converts_are_valid() {
        check(json!({"Name": 7, "Lit": "True", "Wicks": [{"Length": "9"}], "Size": "3"}), &[]);
        check(json!({"Name": "7", "Glass": r#"{"Color": "red"}"#, "Note": {"a": 1}, "Arn": "a"}), &[]);
        check(json!({"Name": "a", "Glass": {"Tint": 1}}), &[]);
    }

    #[test]
    fn names_and_values_are_checked_at_any_depth() {
        check(json!({}), &["missing required property properties.Name"]);
        check(
            json!({"Name": "a", "Wicks": [{"Lenght": 1}]}),
            &[r#"unknown property properties.Wicks[0].Lenght; did you mean "Length"?"#],
        );
        check(
            json!({"Name": "a", "Lit": "yes", "Wicks": [{"Length": "10"}]}),
            &[
                "properties.Lit: found a string, but the schema allows boolean",
                "properties.Wicks[0].Length: 10 is out of range; the schema allows at most 9",
            ],
        );
    }

    #[test]
    fn deployed_findings_and_unknown_values_are_not_reported() {
        let olds = from_json(&json!({"Name": "A", "Smoke": 1}));
        let news = from_json(&json!({"Name": "A", "Smoke": 2}));
        assert_eq!(reasons(Some(&olds), &news), [""; 0]);
        assert_eq!(reasons(Some(&Value::secret(olds)), &news), [""; 0]);
        let unknown = || Value::from(Unknown::String);
        assert_eq!(reasons(None, &Value::object([("Name", unknown()), ("Smoke", unknown())])), [""; 0]);
    }

    #[test]
    fn keys_of_a_secret_stay_hidden() {
        let news = Value::secret(from_json(&json!({"Name": "a", "Lid": true})));
        assert_eq!(reasons(None, &news), ["unknown property properties.[secret]"]);
    }
}
