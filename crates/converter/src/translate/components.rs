//! Nested stacks, which become components if their templates are available.

use std::collections::{BTreeMap, HashMap, HashSet};

use heck::{ToKebabCase, ToUpperCamelCase};

use super::config::config_value;
use super::keys::Keys;
use super::names::{Names, without_hash};
use super::program::Translator;
use super::settings::{Purpose, Setting};
use super::shape::Shape;
use crate::diagnostic::{error, suggest};
use crate::pcl::{self, Term};
use crate::template::{Expr, ExprKind, Parameter, Pseudo, Resource, Stack};

/// The inputs and outputs of a component.
pub(super) struct Interface {
    pub directory: String,
    /// The name and type of the input for each parameter that the component uses.
    pub parameters: HashMap<String, (String, Shape)>,
    /// Further inputs, by their names.
    pub settings: Vec<(String, Setting)>,
    /// The name of each output by its name in the template.
    pub outputs: BTreeMap<String, String>,
    /// Only those of the root program are keys of a stack.
    pub keys: Keys,
    /// The config keys whose default is in `Pulumi.yaml`, each with that default.
    pub project_defaults: Vec<(String, String)>,
}

/// By the file of the template.
pub(super) type Interfaces<'a> = BTreeMap<&'a str, Interface>;

/// Returns the type token of the component that each nested template becomes, by its file.
pub(crate) fn component_tokens(stack: &Stack) -> BTreeMap<String, String> {
    let mut tokens = BTreeMap::new();
    for (nested, directory) in directories(stack) {
        tokens.insert(nested.template.file.clone(), format!("components:index:{}", directory.to_upper_camel_case()));
    }
    tokens
}

/// Lists each nested template once, after those inside it, with a directory that is named after one of its instances.
pub(super) fn directories(stack: &Stack) -> Vec<(&Stack, String)> {
    let mut found = Vec::new();
    collect(stack, &mut HashSet::new(), &mut Names::new(), &mut found);
    found
}

fn collect<'s>(
    stack: &'s Stack,
    files: &mut HashSet<&'s str>,
    names: &mut Names,
    found: &mut Vec<(&'s Stack, String)>,
) {
    for (logical_id, nested) in &stack.nested {
        if files.insert(&nested.template.file) {
            collect(nested, files, names, found);
            // The suffix keeps the Python module apart from the instance's variable, and from the standard library.
            let name = names.add(&format!("{} component", without_hash(logical_id)), "Nested");
            found.push((nested, name.to_kebab_case()));
        }
    }
}

/// Whether a nested stack has other tags than the one that SAM gives every application.
fn has_own_tags(tags: &Expr) -> bool {
    let is_from_sam = |tag: &Expr| {
        tag.entries().iter().any(|(field, it)| field == "Key" && it.constant() == Some("lambda:createdBy"))
    };
    match &tags.kind {
        ExprKind::List(items) => !items.iter().all(is_from_sam),
        kind => !matches!(kind, ExprKind::Null | ExprKind::NoValue),
    }
}

impl<'a> Translator<'a> {
    /// Returns the inputs of an instance. It includes defaults, which Pulumi's Python generator ignores in a component.
    pub(super) fn component_inputs(&mut self, resource: &'a Resource, interface: &Interface) -> Vec<(String, Term)> {
        let Some(nested) = self.stack.nested.get(&resource.name) else { return Vec::new() };
        for (name, value) in &resource.properties {
            let message = format!("`{name}` of a nested stack has no equivalent");
            match name.as_str() {
                "TemplateURL" | "Parameters" => {}
                "Tags" if has_own_tags(value) => {
                    self.lost_setting("stack tags", &value.at, message, "tag its resources, or set `defaultTags`");
                }
                _ => self.note(&value.at, message, "check that you do not need it"),
            }
        }

        let arguments = self.arguments(resource, nested);
        let mut inputs = Vec::new();
        for parameter in &nested.template.parameters {
            let argument = arguments.get(parameter.name.as_str());
            if argument.is_none() && parameter.default.is_none() && !parameter.is_optional {
                let message = format!("`{}` lacks the parameter `{}`", resource.name, parameter.name);
                self.diagnostics.report(error(&resource.at, message, "add it to `Parameters`"));
            }
            if let Some((input, shape)) = interface.parameters.get(&parameter.name) {
                argument.into_iter().for_each(|argument| self.checks.add_selectors(argument));
                let value = argument.map(|argument| self.argument(argument, parameter, shape));
                inputs.push((input.clone(), value.or_else(|| parameter.default_term(shape)).unwrap_or(Term::Null)));
            }
        }

        for (input, setting) in &interface.settings {
            inputs.push((input.clone(), self.inherited_setting(setting, resource, nested)));
        }
        inputs
    }

    fn arguments(&mut self, resource: &'a Resource, nested: &Stack) -> HashMap<&'a str, &'a Expr> {
        let entries = match resource.property("Parameters") {
            None | Some(Expr { kind: ExprKind::Null, .. }) => [].as_slice(),
            Some(Expr { kind: ExprKind::Object(entries), .. }) => entries,
            Some(other) => {
                let message = "the parameters of a nested stack must be a mapping";
                self.diagnostics.report(error(&other.at, message, "move the function to each parameter"));
                &[]
            }
        };
        let declared: HashSet<_> = nested.template.parameters.iter().map(|it| it.name.as_str()).collect();
        for (name, value) in entries.iter().filter(|(name, _)| !declared.contains(name.as_str())) {
            let help = suggest(name, declared.iter().copied(), "remove it, or declare it there");
            self.diagnostics.report(error(
                &value.at,
                format!("{} has no parameter `{name}`", nested.template.file),
                help,
            ));
        }
        entries.iter().map(|(name, value)| (name.as_str(), value)).collect()
    }

    /// Translates the value for a parameter. CloudFormation passes a list as one string with commas.
    fn argument(&mut self, value: &'a Expr, parameter: &Parameter, shape: &Shape) -> Term {
        match &value.kind {
            ExprKind::NoValue => parameter.default_term(shape).unwrap_or(Term::Null),
            ExprKind::If { condition, then, otherwise } => {
                self.choice(condition, [then, otherwise], |it, branch| it.argument(branch, parameter, shape))
            }
            _ if !matches!(shape, Shape::List(_)) => self.value(value, shape),
            ExprKind::Join(separator, list) if separator == "," => self.exact_list(list, &Shape::String),
            _ => match value.constant() {
                Some(text) => config_value(text, shape),
                None => self.split(",", value),
            },
        }
    }

    fn inherited_setting(&mut self, setting: &Setting, instance: &Resource, nested: &Stack) -> Term {
        match (&setting.purpose, &nested.id) {
            (Purpose::Pseudo(Pseudo::StackId), Some(id)) => Term::string(id),
            (Purpose::Pseudo(Pseudo::StackName), Some(id)) => Term::string(crate::template::stack_name(id)),
            (Purpose::Pseudo(Pseudo::StackName), None) => {
                let parent = self.pseudo(Pseudo::StackName, &instance.at);
                pcl::text(vec![parent, Term::String(format!("-{}", instance.name))])
            }
            (Purpose::Pseudo(pseudo), _) => self.setting(self.pseudo_setting(*pseudo, &setting.at)),
            // The same reference can name another value in each instance. The prefix is that of its resources' names.
            (Purpose::Secret(key) | Purpose::Value(key), _) => {
                let is_secret = matches!(setting.purpose, Purpose::Secret(_));
                self.setting(Setting {
                    purpose: if is_secret { Purpose::Secret } else { Purpose::Value }(format!(
                        "{}-{key}",
                        instance.name
                    )),
                    name: format!("{} {}", instance.name, setting.name),
                    ..setting.clone()
                })
            }
            (Purpose::ResponseBucket, _) => self.setting(setting.clone()),
        }
    }
}
