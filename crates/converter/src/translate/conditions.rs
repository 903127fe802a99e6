//! Translates conditions.
//!
//! Pulumi's generators can only make a resource conditional on a plain value: with an output, they create it in a
//! callback, after its dependents. Inside a condition, pseudo parameters are therefore config, not function results.
//! A comparison that needs an output is written out in each property, and cannot decide whether a resource exists.

use std::collections::{BTreeSet, HashMap};

use super::program::Translator;
use super::shape::Shape;
use crate::pcl::{Body, Declaration, Operator, Term};
use crate::template::{Condition, Expr, ExprKind, Template};

const DEPLOYED_NOTE: &str = "As deployed. The template compares a value that is not known when the program starts.";

pub(super) fn compared_parameters(template: &Template) -> HashMap<&str, BTreeSet<&str>> {
    let mut names: HashMap<_, BTreeSet<_>> = HashMap::new();
    for (_, condition) in &template.conditions {
        condition.walk(&mut |operand| {
            let Condition::Equals(values) = operand else { return };
            for value in values.iter() {
                value.walk(&mut |expr| {
                    if let ExprKind::Parameter(name) = &expr.kind {
                        names.entry(name.as_str()).or_default().extend(values.iter().filter_map(Expr::constant));
                    }
                });
            }
        });
    }
    names
}

impl<'a> Translator<'a> {
    pub(super) fn condition(&mut self, condition: &'a Condition) -> Term {
        match condition {
            Condition::Constant(value) => Term::Boolean(*value),
            Condition::Named(name) => match self.eventual_conditions.inlined(name).filter(|_| !self.in_condition) {
                Some(definition) => self.condition(definition),
                None => self.conditions.get_mut(name.as_str()).map_or(Term::Null, |variable| {
                    variable.is_used = true;
                    Term::name(&variable.name)
                }),
            },
            Condition::Equals(values) => self.comparison(values),
            Condition::Not(operand) => self.condition(operand).negated(),
            Condition::And(operands) => self.operation(Operator::And, operands),
            Condition::Or(operands) => self.operation(Operator::Or, operands),
        }
    }

    /// Translates the condition of a resource.
    pub(super) fn plain_condition(&mut self, condition: &'a Condition) -> Term {
        let outer = std::mem::replace(&mut self.in_condition, true);
        let term = self.condition(condition);
        self.in_condition = outer;
        term
    }

    fn comparison(&mut self, values: &'a [Expr; 2]) -> Term {
        if self.eventual_conditions.are_never_equal(values) {
            return Term::Boolean(false);
        }
        let output = values.iter().find(|it| self.eventual_conditions.classify_operand(it).is_some());
        if let Some(output) = output.filter(|_| self.in_condition) {
            // Whoever replaces the placeholder needs the parameters.
            output.walk(&mut |it| {
                if let ExprKind::Parameter(name) = &it.kind {
                    self.parameters.entry(name).and_modify(|variable| variable.is_used = true);
                }
            });
            let subject = output.to_string().replace("${", "").replace('}', "");
            let message =
                format!("a resource's condition compares `{subject}`, which is not known when the program starts");
            let placeholder = self.placeholder(&output.at, message, "compare plain config instead");
            // The comparison gives the placeholder a type, without which the resource would be a list.
            return Term::Operation(Operator::Equal, vec![placeholder, Term::Boolean(true)]);
        }
        let [left, right] = values;
        Term::Operation(Operator::Equal, vec![self.compared_value(left, right), self.compared_value(right, left)])
    }

    fn operation(&mut self, operator: Operator, operands: &'a [Condition]) -> Term {
        Term::joined_by(operator, operands.iter().map(|operand| self.condition(operand)).collect())
    }

    /// Translates one side of `Fn::Equals`. CloudFormation compares text, so both sides need the same type.
    fn compared_value(&mut self, value: &'a Expr, other: &Expr) -> Term {
        match (self.shape_of(value), self.shape_of(other)) {
            _ if matches!(value.kind, ExprKind::NoValue) && !self.is_optional_parameter(other) => Term::string(""),
            (Shape::List(_), _) => self.joined(value),
            (own, theirs) if own.is_numeric() && theirs.is_numeric() => self.value(value, &own),
            (_, theirs) if theirs.is_numeric() && value.constant().is_some_and(|it| theirs.scalar(it).is_some()) => {
                self.value(value, &theirs)
            }
            (own, _) if own.is_numeric() && other.constant().is_some_and(|it| own.scalar(it).is_some()) => {
                self.value(value, &own)
            }
            (own, _) if own.is_numeric() => self.value(value, &own).into_string(),
            _ => self.string(value),
        }
    }

    pub(super) fn joined(&mut self, list: &'a Expr) -> Term {
        self.exact_list(list, &Shape::String).in_branches(&|list| Term::Call("join", vec![Term::string(","), list]))
    }

    fn shape_of(&self, value: &Expr) -> Shape {
        match &value.kind {
            ExprKind::Parameter(name) => self
                .parameters
                .get(name.as_str())
                .map_or(Shape::String, |it| super::numbers::shape(it.source, &self.known_uses)),
            ExprKind::Length(_) => Shape::Integer,
            ExprKind::List(_) | ExprKind::Split(..) => Shape::strings(),
            _ => Shape::String,
        }
    }

    fn is_optional_parameter(&self, value: &Expr) -> bool {
        let ExprKind::Parameter(name) = &value.kind else { return false };
        self.parameters.get(name.as_str()).is_some_and(|it| it.source.is_optional && it.source.default.is_none())
    }

    /// Declares the conditions that are used, directly or by another.
    pub(super) fn condition_declarations(&mut self) -> Vec<Declaration> {
        let mut declarations = Vec::new();
        self.in_condition = true;
        for (name, condition) in self.stack.template.conditions.iter().rev() {
            let Some(variable) = self.conditions.get(name.as_str()).filter(|it| it.is_used) else { continue };
            let variable = variable.name.clone();
            let deployed = self.stack.template.deployed_conditions.get(name);
            let value = match deployed.filter(|_| self.eventual_conditions.contains(name)) {
                Some(holds) => {
                    self.notes.push(DEPLOYED_NOTE.to_owned());
                    Term::Boolean(*holds)
                }
                None => self.condition(condition),
            };
            let body = Body::Local(variable, value);
            declarations.push(Declaration { comments: std::mem::take(&mut self.notes), body });
        }
        self.in_condition = false;
        declarations.reverse();
        declarations
    }
}
