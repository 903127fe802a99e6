//! Parameters and mappings, which become config.

use std::collections::{BTreeSet, HashSet};

use super::eventual::Eventual;
use super::names::config_key;
use super::numbers;
use super::program::Translator;
use super::shape::Shape;
use crate::commands;
use crate::diagnostic::warning;
use crate::pcl::{Body, Declaration, Operator, Term, comment_text};
use crate::template::{Expr, ExprKind, Parameter};

/// The parameter with which the CDK checks its own deployment tooling.
const BOOTSTRAP_PARAMETER: &str = "BootstrapVersion";

impl Parameter {
    /// A dynamic reference in the default would reach AWS as text, so the parameter is required instead.
    pub(super) fn has_dynamic_default(&self) -> bool {
        self.default.as_ref().is_some_and(|default| default.contains("{{resolve:"))
    }

    pub(super) fn default_term(&self, shape: &Shape) -> Option<Term> {
        match &self.default {
            _ if self.has_dynamic_default() => None,
            Some(default) => Some(config_value(default, shape)),
            None => self.is_optional.then_some(Term::Null),
        }
    }

    fn help_text(&self) -> String {
        let mut lines = Vec::from_iter(self.description.clone());
        lines.extend((self.is_list && !self.is_ssm_name).then(|| "A JSON list, not values with commas.".to_owned()));
        lines.extend(self.is_ssm_name.then(|| "The name of an SSM parameter.".to_owned()));
        lines.extend((!self.allowed_values.is_empty()).then(|| format!("One of: {}", self.allowed_values.join(", "))));
        lines.extend(self.constraints.iter().cloned());
        lines.iter().map(|line| line.trim()).collect::<Vec<_>>().join("\n")
    }
}

/// Converts the value of a parameter as CloudFormation receives it, with commas for a list.
pub(super) fn config_value(text: &str, shape: &Shape) -> Term {
    match shape {
        Shape::List(item) => Term::List(text.split(',').filter_map(|it| item.scalar(it.trim())).collect()),
        shape => shape.scalar(text).unwrap_or_else(|| Term::string(text)),
    }
}

impl<'a> Translator<'a> {
    /// Returns the type of the value that users set.
    pub(super) fn config_shape(&self, parameter: &Parameter) -> Shape {
        if parameter.is_ssm_name { Shape::String } else { numbers::shape(parameter, &self.known_uses) }
    }

    pub(super) fn parameter(&mut self, name: &'a str, expected: &Shape) -> Term {
        let Some(variable) = self.parameters.get_mut(name) else { return Term::Null };
        variable.is_used = true;
        self.uses.entry(name).or_default().add(expected);

        let parameter = variable.source;
        let mut term = Term::name(&variable.name);
        let eventual = self.arguments.outputs.get(name).copied();
        let is_secret =
            parameter.is_secret || parameter.has_dynamic_default() || eventual == Some(Eventual::MaybeSecret);
        if is_secret && !self.is_secret_config(parameter) && !self.in_condition {
            term = Term::Call("secret", vec![term]);
        } else if eventual == Some(Eventual::Public) {
            term = self.share_constant(&format!("{name} output"), term.into_output());
        }

        if parameter.is_ssm_name {
            let function = if parameter.is_list { "getSsmParameterList" } else { "getSsmParameterString" };
            let call = Term::invoke(function, vec![("name", term)]);
            term = self.share_call(&format!("{name} parameter"), call).attribute("value");
        }

        match (numbers::shape(parameter, &self.known_uses), expected) {
            // In free-form JSON, CloudFormation passes every parameter as a string.
            (Shape::Integer | Shape::Number, Shape::Any) => term.into_string(),
            (Shape::String, Shape::Boolean) if !parameter.is_optional => {
                self.checks.booleans.insert(name);
                truth(term, self.known_values(parameter).iter().map(String::as_str))
            }
            _ => term,
        }
    }

    /// Secret config is an output, which a condition cannot use, and a component cannot declare.
    /// There the config is plain, and is made secret where it is read.
    pub(super) fn is_secret_config(&self, parameter: &Parameter) -> bool {
        let is_secret = parameter.is_secret || parameter.has_dynamic_default();
        is_secret && !self.is_component && !self.compared.contains_key(parameter.name.as_str())
    }

    pub(super) fn parameter_declarations(&mut self) -> Vec<Declaration> {
        let mut declarations = Vec::new();
        let mut keys = HashSet::new();
        for parameter in &self.stack.template.parameters {
            let Some(variable) = self.parameters.get(parameter.name.as_str()).filter(|it| it.is_used) else {
                if parameter.name != BOOTSTRAP_PARAMETER {
                    let message =
                        format!("the parameter `{}` is omitted, because the program does not read it", parameter.name);
                    self.diagnostics.report(warning(&parameter.at, message, "nothing, unless you expected a use"));
                }
                continue;
            };

            let mut config = Config {
                name: variable.name.clone(),
                key: Some(config_key(&parameter.name)).filter(|key| !self.is_component && keys.insert(key.clone())),
                shape: self.config_shape(parameter),
                description: parameter.help_text(),
                // An instance passes every value. In TypeScript, a component's default would replace its `""` and 0.
                default: parameter
                    .default_term(&self.config_shape(parameter))
                    .filter(|default| !self.is_component || *default == Term::Null),
                is_secret: self.is_secret_config(parameter),
            };

            if parameter.is_secret && !config.is_secret && !self.is_component {
                let help = format!("set it with `{}`", commands::set_config(&config_key(&parameter.name), true));
                let message = format!("a condition reads `{}`, so its config is not declared secret", parameter.name);
                self.diagnostics.report(warning(&parameter.at, message, help));
            }
            if parameter.has_dynamic_default() {
                let help = format!("set it with `{}`", commands::set_config(&config_key(&parameter.name), true));
                let message = format!("the default of `{}` is a dynamic reference", parameter.name);
                self.diagnostics.report(warning(&parameter.at, message, help));
            }

            let key = config.key.as_ref().unwrap_or(&config.name).clone();
            if let Some(default) = parameter.default.as_ref().filter(|_| self.would_lose_empty(parameter, &config)) {
                config.default = None;
                config.description += &format!("\nPulumi.yaml has the default, {default}.");
                self.project_defaults.push((key.clone(), default.clone()));
            }
            self.keys.parameters.insert(parameter.name.clone(), (key, config.shape.clone()));
            declarations.push(config.declaration());
        }

        declarations
    }

    /// Whether the template gives `""` a meaning, which TypeScript and Go would replace with a default in the program.
    fn would_lose_empty(&self, parameter: &Parameter, config: &Config) -> bool {
        let compared = self.compared.get(parameter.name.as_str()).into_iter().flatten().copied();
        let mut values = compared.chain(parameter.allowed_values.iter().map(String::as_str));
        let has_default =
            matches!((&config.shape, &config.default), (Shape::String, Some(it)) if *it != Term::string(""));
        has_default && !parameter.is_secret && values.any(str::is_empty)
    }

    /// Declares the mappings that are read with a computed key.
    ///
    /// TypeScript cannot index an object literal with a string, and only config has a declared type in PCL.
    pub(super) fn mapping_declarations(&mut self) -> Vec<Declaration> {
        let mut declarations = Vec::new();
        for (name, mapping) in &self.stack.template.mappings {
            let Some(variable) = self.mappings.get(name.as_str()).filter(|it| it.is_used) else { continue };
            let name = variable.name.clone();
            let shape = table_shape(mapping);
            let value = self.table(mapping);
            declarations.push(match shape.filter(|_| !self.is_component) {
                Some(shape) => {
                    let (description, default) = (String::new(), Some(value));
                    Config { name, key: None, shape, description, default, is_secret: false }.declaration()
                }
                None => Declaration { comments: Vec::new(), body: Body::Local(name, value) },
            });
        }
        declarations
    }

    /// Translates a mapping. Its scalars are strings, as for CloudFormation.
    fn table(&mut self, value: &'a Expr) -> Term {
        match &value.kind {
            ExprKind::Object(entries) => {
                Term::Object(entries.iter().map(|(key, value)| (key.clone(), self.table(value))).collect())
            }
            ExprKind::List(items) => Term::List(items.iter().map(|item| self.table(item)).collect()),
            _ => self.string(value),
        }
    }
}

/// Converts a string to a boolean. Templates also spell it `True` or `TRUE`, which its known `values` reveal.
pub(super) fn truth<'v>(term: Term, values: impl Iterator<Item = &'v str>) -> Term {
    let capitalized = values.filter_map(|value| match value {
        "True" | "False" => Some("True"),
        "TRUE" | "FALSE" => Some("TRUE"),
        _ => None,
    });
    let equals = |spelling| Term::Operation(Operator::Equal, vec![term.clone(), Term::string(spelling)]);
    let mut test = equals("true");
    for spelling in BTreeSet::from_iter(capitalized) {
        test = Term::Operation(Operator::Or, vec![equals(spelling), test]);
    }
    test
}

/// Returns the type of a mapping, or `None` if it has dynamic references.
fn table_shape(mapping: &Expr) -> Option<Shape> {
    let mut is_constant = true;
    mapping.walk(&mut |it| {
        is_constant &= it.constant().is_some() || matches!(it.kind, ExprKind::List(_) | ExprKind::Object(_))
    });
    let mut values = mapping.entries().iter().flat_map(|(_, row)| row.entries()).map(|(_, value)| value);
    let value = if values.clone().all(|value| value.constant().is_some()) {
        Shape::String
    } else if values.all(|value| matches!(value.kind, ExprKind::List(_))) {
        Shape::strings()
    } else {
        Shape::Any
    };
    is_constant.then(|| Shape::Map(Box::new(Shape::Map(Box::new(value)))))
}

pub(super) struct Config {
    pub name: String,
    /// The key in the stack's config, if it is not the name.
    pub key: Option<String>,
    pub shape: Shape,
    pub description: String,
    pub default: Option<Term>,
    pub is_secret: bool,
}

impl Config {
    pub fn declaration(self) -> Declaration {
        let key = self.key.filter(|key| *key != self.name).map(|key| ("__logicalName", Term::String(key)));
        let description = Some(comment_text(&self.description)).filter(|text| !text.is_empty());
        let attributes = [
            key,
            description.map(|text| ("description", Term::String(text))),
            self.default.map(|default| ("default", default)),
            self.is_secret.then_some(("secret", Term::Boolean(true))),
        ];
        let attributes = attributes.into_iter().flatten().map(|(name, value)| (name.to_owned(), value)).collect();
        let labels = vec![self.name, type_name(&self.shape)];
        Declaration {
            comments: Vec::new(),
            body: Body::Block { keyword: "config", labels, attributes, options: Vec::new() },
        }
    }
}

fn type_name(shape: &Shape) -> String {
    match shape {
        Shape::Boolean => "bool".to_owned(),
        Shape::Integer => "int".to_owned(),
        Shape::Number => "number".to_owned(),
        Shape::String => "string".to_owned(),
        Shape::List(item) => format!("list({})", type_name(item)),
        Shape::Map(value) => format!("map({})", type_name(value)),
        Shape::Any | Shape::Object(_) | Shape::Union(_) => "any".to_owned(),
    }
}
