//! Type checking against package schemas.
//!
//! A program that the reference host runs must keep running, so in such a program, checks that it lacks only produce
//! warnings. The exceptions are misspelled names, and values of which a part would be lost.

mod assign;
mod infer;
mod nulls;
mod operation;
pub(crate) mod portable;
mod repetition;
pub(crate) mod signatures;

use std::cell::RefCell;
use std::collections::{HashMap, HashSet};
use std::mem::Discriminant;
use std::rc::Rc;

use assign::Assignment;
pub(crate) use operation::never_equal;

use crate::ast::{
    Config, ConfigType, Declaration, DeclarationKind, Expr, ExprKind, Name, OptionName, Pin, Resource, Target,
};
use crate::config::parse_number;
use crate::diagnostic::{Diagnostics, Severity};
use crate::graph::Graph;
use crate::packages::Packages;
use crate::packages::types::{ObjectType, Ty};
use crate::settings::Settings;

/// Checks every declaration of `graph`, which may have unknown names and cycles.
pub(crate) fn check(graph: &Graph<'_>, packages: &Packages<'_>, settings: Settings, diagnostics: &Diagnostics) {
    let mut checker = Checker {
        graph,
        packages,
        settings,
        diagnostics,
        declarations: HashMap::new(),
        expressions: HashMap::new(),
        failed_packages: HashSet::new(),
        locals: Vec::new(),
        in_attempt: false,
        searched_for_nulls: RefCell::default(),
    };

    for &index in graph.order.iter().take_while(|_| !diagnostics.is_full()) {
        let inferred = checker.declaration(&graph.body.declarations[index]);
        checker.declarations.insert(index, inferred);
    }
}

/// The static knowledge about a value.
#[derive(Clone)]
enum Inferred<'a> {
    /// A scalar, list, object or comprehension that is written in the program, so errors can point into it.
    Written(&'a Expr),
    Typed(Ty),
    /// String config that has its default, which is a number in quotes.
    QuotedNumber,
    /// One of several values, such as the branches of a conditional. None of them is an `Either`.
    Either(Rc<[Inferred<'a>]>),
    /// The built-in variable `pulumi`.
    Pulumi,
}

const ANY: Inferred<'static> = Inferred::Typed(Ty::Any);

struct Checker<'a> {
    graph: &'a Graph<'a>,
    packages: &'a Packages<'a>,
    settings: Settings,
    diagnostics: &'a Diagnostics,
    declarations: HashMap<usize, Inferred<'a>>,
    /// Keyed by address, because YAML aliases give several expressions the same span.
    expressions: HashMap<*const Expr, Inferred<'a>>,
    failed_packages: HashSet<(&'a str, Pin)>,
    /// The loop variables in scope, innermost last.
    locals: Vec<(&'a str, Inferred<'a>)>,
    /// `try` or `can` catches the errors of the current expression, so type mismatches and bad accesses are warnings.
    in_attempt: bool,
    /// A large variable is searched once per kind of type, not once per resource that uses it.
    searched_for_nulls: RefCell<HashSet<(*const Expr, Discriminant<Ty>)>>,
}

impl<'a> Checker<'a> {
    fn declaration(&mut self, declaration: &'a Declaration) -> Inferred<'a> {
        if let Some(resource) = declaration.as_resource() {
            resource.repetition.iter().for_each(|repetition| self.enter_repetition(&resource.logical_name, repetition));
            resource.instance_exprs().for_each(|expr| self.infer_tree(expr));
            self.locals.clear();
        } else if !self.graph.is_supplied(declaration) {
            declaration.exprs().into_iter().for_each(|expr| self.infer_tree(expr));
        }

        match &declaration.kind {
            DeclarationKind::Config(config) => self.config(&declaration.name, config),
            DeclarationKind::Resource(resource) => self.resource(&declaration.name, resource).unwrap_or(ANY),
            DeclarationKind::Variable(expr) | DeclarationKind::Output(expr) => self.type_of(expr),
            DeclarationKind::RequiredVersion(expr) => {
                self.expect(expr, &Ty::String, Severity::Error);
                ANY
            }
        }
    }

    fn config(&self, name: &Name, config: &'a Config) -> Inferred<'a> {
        let ty = config_type(&config.ty);
        if let Some(default) = &config.default {
            self.expect(default, &ty, Severity::Error);
        }

        let inputs = self.graph.inputs;
        let has_two_readings = inputs.other_readings.contains_key(inputs.local_name(&name.text));
        if self.settings.legacy_values || has_two_readings {
            return ANY;
        }

        let default = config.default.as_ref().filter(|_| inputs.get(&name.text).is_none());
        if matches!(ty, Ty::String) && default.is_some_and(is_quoted_number) {
            return Inferred::QuotedNumber;
        }
        Inferred::Typed(ty)
    }

    fn resource(&mut self, name: &Name, resource: &'a Resource) -> Option<Inferred<'a>> {
        let pin = self.target(&resource.target)?;
        let ty = self.diagnostics.recover(self.packages.resource(&resource.target, &pin))?;

        if let Some(id) = &resource.get_id {
            self.expect(id, &Ty::String, Severity::Error);
        }
        // A local component receives its nulls, and `get` writes nothing.
        let is_sent = resource.target.component.is_none() && resource.get_id.is_none();
        if let Some(properties) = resource.properties.as_ref().filter(|_| is_sent) {
            self.report_dropped_nulls(properties, Ty::Object(Rc::clone(&ty.inputs)));
        }
        match (&resource.properties, &resource.get_id) {
            (Some(state), Some(_)) => self.expect(state, &all_optional(&ty.outputs), Severity::Error),
            (Some(properties), None) => self.expect(properties, &Ty::Object(Rc::clone(&ty.inputs)), Severity::Error),
            (None, None) => self.warn_if_required(&ty.inputs, name),
            (None, Some(_)) => {}
        }

        Some(Inferred::Typed(self.instances(resource.repetition.as_ref(), Ty::Resource(ty))))
    }

    /// Checks the options of `target` and loads its package. A package that fails to load is reported once.
    fn target(&mut self, target: &'a Target) -> Option<Pin> {
        for (option, expr) in &target.options {
            match option {
                OptionName::DependsOn | OptionName::ReplaceWith => self.expect_resources(expr, *option),
                _ => self.expect(expr, &signatures::option(*option), Severity::Error),
            }
        }

        let pin = self.graph.body.pin(target);
        let Err(failure) = self.packages.candidates(target, &pin) else { return Some(pin) };
        if self.failed_packages.insert((target.package(), pin)) {
            self.diagnostics.report(failure);
        }
        if let Some(alternative) = self.packages.classic_alternative(target) {
            self.diagnostics.report(alternative);
        }
        None
    }

    fn warn_if_required(&self, object: &ObjectType, name: &Name) {
        if let Some(missing) = assign::missing_properties(object, |_| false, name.span) {
            self.diagnostics.report(missing.with_severity(Severity::Warning));
        }
    }

    fn expect(&self, expr: &'a Expr, expected: &Ty, on_mismatch: Severity) {
        let downgrade = self.settings.lenient_types || self.in_attempt;
        for problem in Assignment::check(self, expr, expected, on_mismatch) {
            self.diagnostics.report(if downgrade { problem.with_severity(Severity::Warning) } else { problem });
        }
    }

    fn type_of(&self, expr: &Expr) -> Inferred<'a> {
        self.expressions.get(&std::ptr::from_ref(expr)).cloned().unwrap_or(ANY)
    }
}

fn config_type(ty: &ConfigType) -> Ty {
    match ty {
        ConfigType::Any | ConfigType::Object => Ty::Any,
        ConfigType::String => Ty::String,
        ConfigType::Number | ConfigType::Integer => Ty::Number,
        ConfigType::Boolean => Ty::Boolean,
        ConfigType::List(item) => config_type(item).list(),
    }
}

fn is_quoted_number(expr: &Expr) -> bool {
    matches!(&expr.kind, ExprKind::Literal(value) if value.as_str().and_then(parse_number).is_some())
}

fn all_optional(object: &ObjectType) -> Ty {
    let mut schema = object.schema.clone();
    schema.properties.values_mut().for_each(|property| property.required = false);
    Ty::Object(Rc::new(ObjectType { package: Rc::clone(&object.package), token: object.token.clone(), schema }))
}
