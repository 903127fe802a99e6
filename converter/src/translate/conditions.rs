//! Translates conditions.
//!
//! Pulumi's generators can only make a resource conditional on a plain value: with an output, they create it in a
//! callback, after its dependents. Inside a condition, pseudo parameters are therefore config, not function results.

use std::collections::{BTreeSet, HashMap, HashSet};

use super::program::Translator;
use super::shape::Shape;
use crate::diagnostic::Location;
use crate::pcl::{Body, Declaration, Operator, Term};
use crate::template::{Condition, Expr, ExprKind, Template};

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
            Condition::Named(name) => self.conditions.get_mut(name.as_str()).map_or(Term::Null, |variable| {
                variable.is_used = true;
                Term::name(&variable.name)
            }),
            Condition::Equals(values) => {
                let [left, right] = &**values;
                let operands = vec![self.compared_value(left, right), self.compared_value(right, left)];
                self.note_if_eventual("condition", &operands, &left.at);
                Term::Operation(Operator::Equal, operands)
            }
            Condition::Not(operand) => self.condition(operand).negated(),
            Condition::And(operands) => self.operation(Operator::And, operands),
            Condition::Or(operands) => self.operation(Operator::Or, operands),
        }
    }

    /// Warns if a comparison reads an output, which generated code compares without waiting for its value.
    pub(super) fn note_if_eventual(&mut self, subject: &str, operands: &[Term], at: &Location) {
        // A component's input that may be secret has no wrapper here, so `has_output` does not find it.
        let inputs = self.eventual.keys().filter_map(|name| self.parameters.get(name));
        let inputs: HashSet<_> = inputs.map(|input| input.name.as_str()).collect();
        let mut is_input = |term: &Term| matches!(term, Term::Name(name) if inputs.contains(name.as_str()));

        if operands.iter().any(|operand| self.has_output(operand) || operand.any(&mut is_input)) {
            let message = format!("this {subject} is not known when the program starts");
            self.note(at, message, "in languages other than YAML, compare plain config instead");
        }
    }

    fn operation(&mut self, operator: Operator, operands: &'a [Condition]) -> Term {
        match operands {
            [only] => self.condition(only),
            _ => Term::Operation(operator, operands.iter().map(|operand| self.condition(operand)).collect()),
        }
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
            let body = Body::Local(variable.name.clone(), self.condition(condition));
            declarations.push(Declaration { comments: std::mem::take(&mut self.notes), body });
        }
        self.in_condition = false;
        declarations.reverse();
        declarations
    }
}
