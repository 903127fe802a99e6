//! The declarations of a template, with `Fn::ForEach` expanded and every reference checked.

mod constants;
mod equivalents;
mod expr;
mod for_each;
mod functions;
mod order;
mod parameter;
mod resource;
mod sections;
mod strings;

use std::collections::{BTreeMap, HashSet};

pub(crate) use expr::{Condition, DynamicReference, Expr, ExprKind, Pseudo, Supplied};
pub(crate) use for_each::expand as expand_loops;
pub(crate) use sections::parse;

use value::PropertyPath;

use crate::diagnostic::Location;

/// A template with the templates of its nested stacks.
#[derive(Debug, Clone)]
pub(crate) struct Stack {
    pub template: Template,
    /// By the logical id of the `AWS::CloudFormation::Stack`. One without an entry stays a CloudFormation stack.
    pub nested: BTreeMap<String, Stack>,
    /// The ARN of the stack if it is running. `AWS::StackId` and `AWS::StackName` then keep their values.
    pub id: Option<String>,
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Template {
    /// The name of the file. Nested stacks with the same file share a component.
    pub file: String,
    pub description: Option<String>,
    pub parameters: Vec<Parameter>,
    /// Objects with two levels of keys. A value may use pseudo parameters and some functions, but no declaration.
    pub mappings: Vec<(String, Expr)>,
    /// Each follows those that it uses.
    pub conditions: Vec<(String, Condition)>,
    /// The results of the conditions in a running stack, as far as they are known.
    pub deployed_conditions: BTreeMap<String, bool>,
    /// Each follows those that it depends on. Types with a native equivalent are already replaced.
    pub resources: Vec<Resource>,
    pub outputs: Vec<Output>,
}

#[derive(Debug, Clone)]
pub(crate) struct Parameter {
    pub name: String,
    pub at: Location,
    pub description: Option<String>,
    pub is_number: bool,
    /// `Ref` returns a list, although the value is written with commas.
    pub is_list: bool,
    /// The value is the name of an SSM parameter, and `Ref` returns the value of that.
    pub is_ssm_name: bool,
    /// `NoEcho`, or a running stack's value that has a dynamic reference.
    pub is_secret: bool,
    pub default: Option<String>,
    /// The default is `!Ref AWS::NoValue`.
    pub is_optional: bool,
    pub allowed_values: Vec<String>,
    /// The part of the template that was expanded for the default, as a noun phrase.
    pub expands: Option<&'static str>,
    /// The constraints of a `Number` do not rule out 0.
    pub admits_zero: bool,
    /// `MinLength`, `AllowedPattern` and the like, in words.
    pub constraints: Vec<String>,
}

#[derive(Debug, Clone)]
pub(crate) struct Resource {
    /// The logical name in Pulumi. It is the logical id. If one resource became several, all but the first add a suffix.
    pub name: String,
    pub at: Location,
    /// The CloudFormation type name, after replacement by a native equivalent.
    pub type_name: String,
    /// The declaration in the template, if this resource is a native equivalent.
    pub origin: Option<Origin>,
    pub condition: Option<Condition>,
    /// A computed list. There is one instance for each item, named `NAME-ITEM`; see [`ExprKind::Item`].
    pub for_each: Option<Expr>,
    /// With CloudFormation's names.
    pub properties: Vec<(String, Expr)>,
    /// The `name` of each resource in `DependsOn`.
    pub depends_on: Vec<String>,
    /// `Delete`, `Retain`, `RetainExceptOnCreate` or `Snapshot`, or a function that returns one.
    pub deletion_policy: Option<Expr>,
    pub update_replace_policy: Option<Expr>,
    /// Attributes that Pulumi has no equivalent for, such as `CreationPolicy`.
    pub unsupported: Vec<(&'static str, Location)>,
    /// Comments about how adoption has changed the declaration.
    pub comments: Vec<String>,
    /// The inputs that something else manages, with SDK names.
    pub ignored: Vec<PropertyPath>,
    /// It has `protect`, whether or not it is retained.
    pub is_protected: bool,
    /// It is an import guard, and stands for nothing in AWS.
    pub is_guard: bool,
}

#[derive(Debug, Clone)]
pub(crate) struct Origin {
    pub logical_id: String,
}

#[derive(Debug, Clone)]
pub(crate) struct Output {
    pub name: String,
    pub description: Option<String>,
    pub condition: Option<Condition>,
    pub value: Expr,
    pub export_name: Option<Expr>,
}

impl Template {
    /// Marks the parameters that [`expand_loops`] has returned.
    pub fn mark_looped(&mut self, names: &HashSet<String>) {
        self.mark_expanded(names, "a loop");
    }

    /// Marks the parameters for whose defaults `part` was expanded, so that the program accepts no other values.
    pub fn mark_expanded(&mut self, names: &HashSet<String>, part: &'static str) {
        self.parameters.iter_mut().filter(|it| names.contains(&it.name)).for_each(|it| it.expands = Some(part));
    }
}

impl Resource {
    /// Returns a protected declaration without properties.
    pub fn protected(name: String, type_name: &str, at: Location) -> Self {
        Self {
            name,
            type_name: type_name.to_owned(),
            origin: None,
            condition: None,
            for_each: None,
            properties: Vec::new(),
            depends_on: Vec::new(),
            // The default would retain a database, as CloudFormation does.
            deletion_policy: Some(Expr { at: at.clone(), kind: ExprKind::String("Delete".to_owned()) }),
            update_replace_policy: None,
            unsupported: Vec::new(),
            comments: Vec::new(),
            ignored: Vec::new(),
            is_protected: true,
            is_guard: false,
            at,
        }
    }

    pub fn property(&self, name: &str) -> Option<&Expr> {
        self.properties.iter().find(|(key, _)| key == name).map(|(_, value)| value)
    }

    /// Returns `for_each` and the values of the properties.
    pub fn values(&self) -> impl Iterator<Item = &Expr> {
        self.for_each.iter().chain(self.properties.iter().map(|(_, value)| value))
    }

    /// Returns the names of the resources in `for_each`, the properties and `DependsOn`, with repetitions.
    pub fn dependencies(&self) -> Vec<&str> {
        self.values().flat_map(Expr::resources).chain(self.depends_on.iter().map(String::as_str)).collect()
    }

    pub fn is_custom(&self) -> bool {
        self.type_name.starts_with("Custom::") || self.type_name == "AWS::CloudFormation::CustomResource"
    }

    pub fn is_nested_stack(&self) -> bool {
        self.type_name == "AWS::CloudFormation::Stack"
    }
}

/// Returns the name in the ARN of a stack. A name is returned as it is.
pub(crate) fn stack_name(id: &str) -> &str {
    id.split('/').nth(1).unwrap_or(id)
}
