//! Stops a program whose config has a value that it cannot honor.
//!
//! A condition treats every value but one as "otherwise", so `Prod` for `prod` would delete production's resources.
//! CloudFormation rejects such a value. Config that only fills a property is not checked, so that it can take new values.
//!
//! Each check is a variable that nothing reads: a value that passed through the placeholder would lose its type.
//! Generated code evaluates it before any resource, and so does our YAML host. The exception is a check that calls
//! the provider: generated code does not wait for it, so there only a preview is sure to fail first.

use std::collections::{BTreeSet, HashSet};

use heck::ToSnakeCase;

use super::config::config_value;
use super::program::Translator;
use super::settings::{self, Purpose};
use super::shape::Shape;
use crate::pcl::{Body, Declaration, Operator, Term};
use crate::template::{Expr, ExprKind, Parameter};

/// The YAML host and `scripts/converter` recognize a check by this start of its note.
const PREFIX: &str = "invalid config: ";

/// A longer list, such as one of instance types, would fill the program.
const MAX_VALUES: usize = 100;

#[derive(Default)]
pub(super) struct Checks<'a> {
    /// The parameters that select a value of a mapping, or that a component receives.
    selectors: HashSet<&'a str>,
    /// The parameters that are read as booleans.
    pub booleans: HashSet<&'a str>,
    /// The variables of other config, each with its only valid values.
    pub settings: Vec<(String, Vec<String>)>,
}

impl<'a> Checks<'a> {
    pub fn add_selectors(&mut self, value: &'a Expr) {
        value.walk(&mut |expr| {
            if let ExprKind::Parameter(name) = &expr.kind {
                self.selectors.insert(name);
            }
        });
    }
}

impl<'a> Translator<'a> {
    pub(super) fn check_declarations(&mut self) -> Vec<Declaration> {
        let mut declarations = Vec::new();
        for parameter in &self.stack.template.parameters {
            declarations.extend(self.parameter_check(parameter));
        }
        for (name, values) in std::mem::take(&mut self.checks.settings) {
            let (terms, note) = (values.iter().map(Term::string).collect(), one_of(&name, &values));
            declarations.push(self.check(&name, &Term::name(&name), terms, &note));
        }
        self.check_pseudo_parameters();
        declarations
    }

    /// Compares the config that conditions read as the account or region with the provider's own.
    /// A component gets that config from the program, which checks it.
    fn check_pseudo_parameters(&mut self) {
        for (name, setting) in Vec::from_iter(self.settings.values().filter(|_| !self.is_component).cloned()) {
            let Purpose::Pseudo(pseudo) = setting.purpose else { continue };
            let Some((_, result)) = settings::function(pseudo) else { continue };
            let test = is_one_of(&Term::name(&name), [self.pseudo(pseudo, &setting.at)]);
            let note =
                format!("{name} must be the {} that this stack deploys to", result.to_snake_case().replace('_', " "));
            self.share_constant(&format!("{name} is valid"), Term::choice(test, Term::Boolean(true), stop(&note)));
        }
    }

    fn parameter_check(&mut self, parameter: &'a Parameter) -> Option<Declaration> {
        let name = parameter.name.as_str();
        if !self.is_checkable(parameter) {
            return None;
        }
        let variable = self.parameters.get_mut(name).filter(|it| it.is_used || parameter.expands.is_some())?;
        variable.is_used = true;
        let variable = variable.name.clone();
        let key = if self.is_component { variable.clone() } else { super::names::config_key(name) };

        if let Some(expanded) = parameter.expands {
            self.uses.entry(name).or_default().add(&Shape::String);
            return Some(self.default_check(parameter, expanded, &variable, &key));
        }
        let values = Some(self.known_values(parameter)).filter(|it| (1..=MAX_VALUES).contains(&it.len()))?;
        let shape = self.config_shape(parameter);
        let mut terms: Vec<_> = values.iter().filter_map(|value| shape.scalar(value)).collect();
        terms.extend(parameter.is_optional.then_some(Term::Null));
        (!terms.is_empty()).then(|| self.check(&variable, &Term::name(&variable), terms, &one_of(&key, &values)))
    }

    fn default_check(&mut self, parameter: &Parameter, expanded: &str, variable: &str, key: &str) -> Declaration {
        let default = parameter.default.as_deref().unwrap_or_default();
        let (value, expected) = if parameter.is_list {
            let items = Vec::from_iter(default.split(',').map(str::trim)).join(",");
            (Term::Call("join", vec![Term::string(","), Term::name(variable)]), config_value(&items, &Shape::String))
        } else {
            (Term::name(variable), config_value(default, &self.config_shape(parameter)))
        };
        let note = format!(
            "{key} must be {default}, for which {expanded} was expanded; convert the template again with another default"
        );
        self.check(variable, &value, vec![expected], &note)
    }

    /// Returns the values that the program honors, or none if it honors any.
    pub(super) fn known_values(&self, parameter: &'a Parameter) -> Vec<String> {
        let name = parameter.name.as_str();
        let (is_boolean, compared) = (self.checks.booleans.contains(name), self.compared.get(name));
        let mut values = Vec::from_iter(parameter.allowed_values.iter().map(String::as_str));
        if parameter.is_list || !(is_boolean || compared.is_some() || self.checks.selectors.contains(name)) {
            return Vec::new();
        }
        if values.is_empty() {
            if !is_boolean {
                return Vec::new();
            }
            values.extend(["true", "false"]);
            // A component cannot see what its instances pass.
            values.extend(["True", "False", "TRUE", "FALSE"].into_iter().filter(|_| self.is_component));
            // A condition may exempt a value such as `auto` from being read as a boolean.
            values.extend(compared.into_iter().flatten());
        }
        // CloudFormation does not check a default.
        values.extend(parameter.default.as_deref());
        let mut listed = BTreeSet::new();
        values.into_iter().filter(|value| listed.insert(*value)).map(str::to_owned).collect()
    }

    /// Returns the key or index of a lookup that CloudFormation fails unless `is_valid`, whereas TypeScript would
    /// continue with `undefined`. Under a condition, or with an output, the check must stay in its place.
    pub(super) fn checked_key(&mut self, subject: &str, key: Term, is_valid: Term, note: &str) -> Term {
        let stop = stop(note);
        if self.guards > 0 || self.has_output(&is_valid) {
            return Term::choice(is_valid, key, stop);
        }
        self.share_constant(&format!("{subject} is valid"), Term::choice(is_valid, Term::Boolean(true), stop));
        key
    }

    /// Returns the values that a key of a mapping can have, or `None` if it can have any.
    pub(super) fn possible_values(&self, key: &'a Expr) -> Option<Vec<&'a str>> {
        match &key.kind {
            ExprKind::Parameter(name) => {
                let parameter = self.parameters.get(name.as_str())?.source;
                let is_checked = self.is_checkable(parameter) && parameter.allowed_values.len() < MAX_VALUES;
                let values = parameter.allowed_values.iter().chain(&parameter.default).map(String::as_str);
                (is_checked && !parameter.allowed_values.is_empty()).then(|| values.collect())
            }
            ExprKind::FindInMap { mapping, keys, default: None } => {
                let (rows, column) = (self.mappings.get(mapping.as_str())?.source.entries(), keys[1].constant()?);
                let values = rows.iter().filter_map(|(row, _)| self.mapping_values.get(&[mapping, row, column]));
                values.map(|value| value.constant()).collect()
            }
            _ => key.constant().map(|text| vec![text]),
        }
    }

    /// Generated code cannot wait for an output in a check, and the config of an SSM-typed parameter is only a name.
    fn is_checkable(&self, parameter: &Parameter) -> bool {
        let is_output =
            self.is_secret_config(parameter) || self.arguments.outputs.contains_key(parameter.name.as_str());
        !is_output && !parameter.is_ssm_name && !parameter.has_dynamic_default()
    }

    fn check(&mut self, variable: &str, value: &Term, known: Vec<Term>, note: &str) -> Declaration {
        let test = is_one_of(value, known);
        let check = Term::choice(test, Term::Boolean(true), stop(note));
        let name = self.names.add(&format!("{variable} is valid"), "Check");
        Declaration { comments: Vec::new(), body: Body::Local(name, check) }
    }
}

/// A value that fails the program, in a place that needs no edit.
pub(super) fn stop(note: &str) -> Term {
    Term::placeholder(&format!("{PREFIX}{note}"))
}

pub(super) fn is_one_of(value: &Term, known: impl IntoIterator<Item = Term>) -> Term {
    let tests = known.into_iter().map(|known| Term::Operation(Operator::Equal, vec![value.clone(), known]));
    Term::joined_by(Operator::Or, tests.collect())
}

pub(super) fn one_of(key: &str, values: &[String]) -> String {
    let values = Vec::from_iter(values.iter().map(|value| if value.is_empty() { "empty" } else { value }));
    match values.split_last() {
        Some((last, others)) if !others.is_empty() => format!("{key} must be {} or {last}", others.join(", ")),
        _ => format!("{key} must be {}", values.concat()),
    }
}
