//! Parses the sections of a template.

use std::collections::{BTreeSet, HashMap};

use super::constants::MappingValues;
use super::functions::{ALL_MAPPINGS, Parser, Result, macro_error};
use super::{Condition, Expr, ExprKind, Output, Template, equivalents, for_each, order, parameter};
use crate::diagnostic::{Diagnostics, error, suggest, warning};
use crate::document::{Budget, Kind, Node};

const SECTIONS: [&str; 11] = [
    "AWSTemplateFormatVersion",
    "Conditions",
    "Description",
    "Hooks",
    "Mappings",
    "Metadata",
    "Outputs",
    "Parameters",
    "Resources",
    "Rules",
    "Transform",
];

/// The rule with which the CDK checks its own deployment tooling.
const BOOTSTRAP_RULE: &str = "CheckBootstrapVersion";

const MAX_NAME_LENGTH: usize = 255;

/// Parses a template. The result is incomplete if `diagnostics` has errors afterwards.
pub(crate) fn parse(root: &Node, diagnostics: &mut Diagnostics) -> Template {
    let template = try_parse(root, diagnostics);
    diagnostics.check(template).unwrap_or_else(|| Template { file: root.at.file.to_string(), ..Template::default() })
}

fn try_parse(root: &Node, diagnostics: &mut Diagnostics) -> Result<Template> {
    check_top_level(root)?;
    let (root, looped) = for_each::expand(root, diagnostics)?;
    let root = &*root;
    check_sections(root, diagnostics)?;

    let mut parser = Parser {
        parameters: names(root, "Parameters", diagnostics)?,
        mappings: names(root, "Mappings", diagnostics)?,
        conditions: names(root, "Conditions", diagnostics)?,
        resources: names(root, "Resources", diagnostics)?,
        constant_conditions: HashMap::new(),
        needs_all_mappings: false,
        mapping_values: None,
        folds_lookups: false,
        budget: Budget::default(),
        diagnostics,
    };
    let description = optional_text(root, "Description")?;
    let mut template = Template { file: root.at.file.to_string(), description, ..Template::default() };

    for (name, node) in section(root, "Parameters")? {
        if parser.resources.contains(name) {
            let message = format!("`{name}` is both a parameter and a resource");
            parser.diagnostics.report(error(&node.at, message, "rename one of them"));
        }
        template.parameters.extend(parser.diagnostics.check(parameter::parse(name, node)));
    }
    template.mark_looped(&looped);
    for (name, node) in section(root, "Mappings")? {
        template.mappings.push((name.clone(), parser.expr(node)));
    }
    parser.mapping_values = Some(MappingValues::new(&template.mappings));
    template.conditions = parser.conditions(section(root, "Conditions")?);

    for (name, node) in section(root, "Resources")? {
        let resource = parser.resource(name, node);
        template.resources.extend(parser.diagnostics.check(resource));
    }

    names(root, "Outputs", parser.diagnostics)?;
    for (name, node) in section(root, "Outputs")? {
        let output = parser.output(name, node);
        template.outputs.extend(parser.diagnostics.check(output));
    }

    check_mappings(&template, parser.diagnostics);
    if parser.needs_all_mappings {
        let mut rows = Vec::new();
        for (name, mapping) in &template.mappings {
            rows.extend(mapping.entries().iter().map(|(key, row)| (format!("{name}/{key}"), row.clone())));
        }
        template.mappings.push((ALL_MAPPINGS.to_owned(), Expr { at: root.at.clone(), kind: ExprKind::Object(rows) }));
    }

    let resources = equivalents::replace(template.resources, &mut parser.budget)?;
    template.resources = order::resources(resources, parser.diagnostics);
    Ok(template)
}

fn check_top_level(root: &Node) -> Result<()> {
    if let Some(transform) = root.get("Transform") {
        let transforms = transform.items().unwrap_or(std::slice::from_ref(transform));
        if let Some(other) = transforms.iter().find(|it| it.text() != Ok("AWS::LanguageExtensions")) {
            return Err(macro_error(&other.at, other));
        }
    }
    if root.get("Resources").is_none() {
        let help = "name a CloudFormation template, and check the spelling and indentation of `Resources`";
        return Err(error(&root.at, "the file has no `Resources` section", help));
    }
    Ok(())
}

fn check_sections(root: &Node, diagnostics: &mut Diagnostics) -> Result<()> {
    diagnostics.check(reject_unknown_keys(root, &SECTIONS));
    for (name, rule) in section(root, "Rules")?.iter().filter(|(name, _)| name != BOOTSTRAP_RULE) {
        let message = format!("the program does not check the rule `{name}`");
        diagnostics.report(warning(&rule.at, message, "check the config in the program if you need the rule"));
    }
    for (name, hook) in section(root, "Hooks")? {
        let message = format!("the hook `{name}` has no equivalent");
        diagnostics.report(warning(&hook.at, message, "start such deployments outside the program"));
    }
    Ok(())
}

/// A mapping that read a parameter or resource would hide that dependency from the order of the program.
fn check_mappings(template: &Template, diagnostics: &mut Diagnostics) {
    for (_, mapping) in &template.mappings {
        mapping.walk(&mut |expr| {
            if let ExprKind::Ref(_)
            | ExprKind::Attribute(..)
            | ExprKind::ComputedAttribute(..)
            | ExprKind::Parameter(_)
            | ExprKind::If { .. }
            | ExprKind::FindInMap { .. } = expr.kind
            {
                diagnostics.report(error(&expr.at, "a mapping can hold only constants", "move this value to its use"));
            }
        });
    }
}

impl Parser<'_> {
    fn conditions(&mut self, entries: &[(String, Node)]) -> Vec<(String, Condition)> {
        let mut conditions = Vec::new();
        for (name, node) in entries {
            let condition = self.condition(node);
            match self.diagnostics.check(condition) {
                Some(Condition::Constant(value)) => {
                    self.constant_conditions.insert(name.clone(), value);
                    conditions.push((name.clone(), Condition::Constant(value), node.at.clone()));
                }
                Some(condition) => conditions.push((name.clone(), condition, node.at.clone())),
                None => {}
            }
        }
        order::conditions(conditions, self.diagnostics)
    }

    fn output(&mut self, name: &str, node: &Node) -> Result<Output> {
        reject_unknown_keys(node, &["Condition", "Description", "Export", "Value"])?;
        let missing = || error(&node.at, format!("the output `{name}` has no `Value`"), "add one");
        Ok(Output {
            name: name.to_owned(),
            description: optional_text(node, "Description").ok().flatten(),
            condition: self.guard(node)?,
            value: self.expr(node.get("Value").ok_or_else(missing)?),
            export_name: node.get("Export").map(|export| self.expr(export.get("Name").unwrap_or(export))),
        })
    }
}

fn section<'n>(root: &'n Node, name: &str) -> Result<&'n [(String, Node)]> {
    root.get(name).map_or(Ok(&[]), Node::entries)
}

/// Returns the names that a section declares. Pulumi's generators write them into code without escaping.
fn names(root: &Node, name: &str, diagnostics: &mut Diagnostics) -> Result<BTreeSet<String>> {
    let entries = section(root, name)?;
    for (key, node) in entries {
        let is_plain = key.chars().all(|it| it.is_ascii_alphanumeric() || matches!(it, '_' | '-'));
        if key == "Fn::Transform" {
            return Err(macro_error(&node.at, node));
        } else if !is_plain || !(1..=MAX_NAME_LENGTH).contains(&key.len()) {
            let help =
                format!("use 1 to {MAX_NAME_LENGTH} letters and digits; in a loop, `&{{NAME}}` drops the others");
            diagnostics.report(error(&node.at, format!("`{}` is not a valid logical id", key.escape_debug()), help));
        }
    }
    Ok(entries.iter().map(|(key, _)| key.clone()).collect())
}

pub(super) fn optional_text(node: &Node, key: &str) -> Result<Option<String>> {
    let value = node.get(key).filter(|value| !matches!(value.kind, Kind::Null));
    value.map(|value| value.text().map(str::to_owned)).transpose()
}

pub(super) fn reject_unknown_keys(node: &Node, known: &[&str]) -> Result<()> {
    match node.entries()?.iter().find(|(key, _)| !known.contains(&key.as_str())) {
        Some((key, value)) if key == "Fn::Transform" => Err(macro_error(&value.at, value)),
        Some((key, value)) => {
            let help = suggest(key, known.iter().copied(), "check its indentation, or remove it");
            Err(error(&value.at, format!("unknown key `{key}`"), help))
        }
        None => Ok(()),
    }
}
