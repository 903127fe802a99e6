//! Stops a program whose config has a value that it cannot honor.
//!
//! A condition treats every value but one as "otherwise", so `Prod` for `prod` would delete production's resources.
//! CloudFormation rejects such a value. Config that only fills a property is not checked, so that it can take new values.
//!
//! Each check is a variable that nothing reads: a value that passed through the placeholder would lose its type, and C#
//! would then compare references. Generated code evaluates it before any resource, and so does our YAML host.

use std::collections::{BTreeSet, HashSet};

use super::config::config_value;
use super::program::Translator;
use super::shape::Shape;
use crate::pcl::{Body, Declaration, Operator, Term};
use crate::template::{Expr, ExprKind, Parameter};

/// The YAML host and `scripts/converter` recognize a check by this start of its note.
const PREFIX: &str = "invalid config: ";

/// A longer list, such as one of instance types, would nest deeper than Pulumi's generators allow.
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
        declarations
    }

    fn parameter_check(&mut self, parameter: &'a Parameter) -> Option<Declaration> {
        let name = parameter.name.as_str();
        // Generated code cannot wait for an output here, and the config of an SSM-typed parameter is only a name.
        let is_output = self.is_secret_config(parameter) || self.eventual.contains_key(name);
        if is_output || parameter.is_ssm_name || parameter.has_dynamic_default() {
            return None;
        }
        let variable = self.parameters.get_mut(name).filter(|it| it.is_used || parameter.decides_loop)?;
        variable.is_used = true;
        let variable = variable.name.clone();
        let key = if self.is_component { variable.clone() } else { super::names::config_key(name) };

        if parameter.decides_loop {
            self.uses.entry(name).or_default().add(&Shape::String);
            return Some(self.loop_check(parameter, &variable, &key));
        }
        let values = Some(self.known_values(parameter)).filter(|it| (1..=MAX_VALUES).contains(&it.len()))?;
        let shape = self.config_shape(parameter);
        let mut terms: Vec<_> = values.iter().filter_map(|value| shape.scalar(value)).collect();
        terms.extend(parameter.is_optional.then_some(Term::Null));
        (!terms.is_empty()).then(|| self.check(&variable, &Term::name(&variable), terms, &one_of(&key, &values)))
    }

    fn loop_check(&mut self, parameter: &Parameter, variable: &str, key: &str) -> Declaration {
        let default = parameter.default.as_deref().unwrap_or_default();
        let (value, expected) = if parameter.is_list {
            let items = Vec::from_iter(default.split(',').map(str::trim)).join(",");
            (Term::Call("join", vec![Term::string(","), Term::name(variable)]), config_value(&items, &Shape::String))
        } else {
            (Term::name(variable), config_value(default, &self.config_shape(parameter)))
        };
        let note = format!(
            "{key} must be {default}, for which a loop was expanded; convert the template again with another default"
        );
        self.check(variable, &value, vec![expected], &note)
    }

    /// Returns the values that the program honors, or none if it honors any.
    fn known_values(&self, parameter: &'a Parameter) -> Vec<String> {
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
            values.extend(self.passed_spellings());
            // A condition may exempt a value such as `auto` from being read as a boolean.
            values.extend(compared.into_iter().flatten());
        }
        // CloudFormation does not check a default.
        values.extend(parameter.default.as_deref());
        let mut listed = BTreeSet::new();
        values.into_iter().filter(|value| listed.insert(*value)).map(str::to_owned).collect()
    }

    /// The further spellings of a boolean that a component accepts, because it cannot see what its instances pass.
    pub(super) fn passed_spellings(&self) -> &'static [&'static str] {
        if self.is_component { &["True", "False", "TRUE", "FALSE"] } else { &[] }
    }

    fn check(&mut self, variable: &str, value: &Term, known: Vec<Term>, note: &str) -> Declaration {
        let equals = |known| Term::Operation(Operator::Equal, vec![value.clone(), known]);
        let tests = Vec::from_iter(known.into_iter().map(equals));
        let test =
            <[Term; 1]>::try_from(tests).map_or_else(|tests| Term::Operation(Operator::Or, tests), |[only]| only);
        let check = Term::choice(test, Term::Boolean(true), Term::placeholder(&format!("{PREFIX}{note}")));
        let name = self.names.add(&format!("{variable} is valid"), "Check");
        Declaration { comments: Vec::new(), body: Body::Local(name, check) }
    }
}

fn one_of(key: &str, values: &[String]) -> String {
    let values = Vec::from_iter(values.iter().map(|value| if value.is_empty() { "empty" } else { value }));
    match values.split_last() {
        Some((last, others)) if !others.is_empty() => format!("{key} must be {} or {last}", others.join(", ")),
        _ => format!("{key} must be {}", values.concat()),
    }
}
