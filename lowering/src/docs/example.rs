//! Chooses the Pulumi YAML example of each resource.
//!
//! A program in `cf-schemas/examples` takes precedence. Other examples are synthesized from the schema, or from the
//! package's types if those differ. An example that is invalid or misleading is omitted and reported.

pub mod check;
mod conditions;
pub(crate) mod groups;
mod quality;
pub(crate) mod strings;
pub(crate) mod validate;
pub(crate) mod values;
pub(crate) mod written;
mod yaml;

use std::collections::BTreeMap;

use serde::Serialize;
use serde_json::Value;

use crate::package::Package;
use crate::package::deprecation::{NOT_PROVISIONABLE, RETIRED_RESOURCE};
use validate::Violation;
use values::TooLarge;
use written::Written;

/// Sources of examples besides the parsed schemas.
#[derive(Default)]
pub(crate) struct ExampleSources<'a> {
    pub(crate) written: &'a [Written],
    /// The schemas as JSON, by CloudFormation type.
    pub(crate) documents: BTreeMap<&'a str, &'a str>,
}

/// Inputs for an example.
pub(crate) struct Example {
    pub(crate) inputs: Value,
    /// Schema violations, or `None` if the inputs were not generated from a schema or validation was too expensive.
    pub(crate) violations: Option<Vec<Violation>>,
    /// The input for which the provider generates a name.
    pub(crate) auto_named: Option<String>,
}

impl Example {
    /// Wraps inputs that were not generated from a schema.
    pub(crate) fn unchecked(inputs: Value) -> Example {
        Example { inputs, violations: None, auto_named: None }
    }

    /// Validates the inputs again if the schema's JSON has rules that the parsed schema lacks.
    pub(crate) fn validate_conditions(&mut self, document: &str) {
        if let Some(schema) = conditions::parse(document) {
            self.violations = validate::violations(&schema, &self.inputs);
        }
    }
}

/// Validation results of the examples.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Examples {
    /// Number of examples in which validation found no violation.
    pub valid: usize,
    /// Property paths of omitted examples that violate only patterns.
    pub break_patterns: BTreeMap<String, Vec<String>>,
    /// Property paths and keywords of omitted examples that violate other constraints.
    pub break_rules: BTreeMap<String, Vec<String>>,
    /// Examples that were only type-checked against the package, including the written ones.
    pub unchecked: Vec<String>,
    /// Resources without an example, with the reason.
    pub without: BTreeMap<String, String>,
}

impl Examples {
    /// Returns a resource's `Example Usage` section, or records why it has none.
    pub(crate) fn section(
        &mut self,
        package: &Package,
        token: &str,
        written: &[Written],
        candidate: Result<Example, TooLarge>,
    ) -> Option<String> {
        match self.choose(package, token, written, candidate) {
            Ok(section) => Some(section),
            Err(reason) => {
                self.without.insert(token.to_owned(), reason);
                None
            }
        }
    }

    fn choose(
        &mut self,
        package: &Package,
        token: &str,
        written: &[Written],
        candidate: Result<Example, TooLarge>,
    ) -> Result<String, String> {
        let resource = package.resources.get(token).ok_or_else(|| format!("there is no resource {token}"))?;
        let description = resource.description.as_deref().unwrap_or_default();
        if [RETIRED_RESOURCE, NOT_PROVISIONABLE].iter().any(|notice| description.starts_with(notice)) {
            return Err("the type is deprecated".to_owned());
        }
        if let Some(written) = written.iter().find(|written| written.describes(token)) {
            let (title, program) = written.checked(package)?;
            self.unchecked.push(token.to_owned());
            return Ok(markdown(title, program));
        }
        let example = type_checked(package, token, candidate)?;
        if let Some(violations @ [_, ..]) = example.violations.as_deref() {
            self.add_violations(token.to_owned(), violations);
            return Err("the synthesized inputs violate the schema".to_owned());
        }
        quality::check(resource, &example.inputs, example.auto_named.as_deref())?;
        match example.violations {
            Some(_) => self.valid += 1,
            None => self.unchecked.push(token.to_owned()),
        }
        Ok(markdown("Required inputs", &program(token, &example.inputs)))
    }

    fn add_violations(&mut self, token: String, violations: &[Violation]) {
        let (patterns, rules): (Vec<_>, Vec<_>) = violations.iter().partition(|violation| violation.rule == "pattern");
        if !rules.is_empty() {
            let messages = rules.iter().map(|violation| format!("{}: {}", violation.path, violation.rule));
            self.break_rules.insert(token, messages.collect());
        } else {
            let paths = patterns.iter().map(|violation| violation.path.clone());
            self.break_patterns.insert(token, paths.collect());
        }
    }
}

/// Returns the candidate, or else inputs from the package's types. Fails if they are too large or neither type-checks.
fn type_checked(package: &Package, token: &str, candidate: Result<Example, TooLarge>) -> Result<Example, String> {
    let candidate = candidate.map_err(|reason| reason.to_string())?;
    if check::inputs(package, token, &candidate.inputs).is_ok() {
        return Ok(candidate);
    }
    let inputs = values::from_types(package, token).map_err(|reason| reason.to_string())?;
    check::inputs(package, token, &inputs)?;
    Ok(Example::unchecked(inputs))
}

/// Wraps a program in Pulumi's documentation shortcodes.
fn markdown(title: &str, program: &str) -> String {
    format!(
        "{{{{% examples %}}}}\n## Example Usage\n\n{{{{% example %}}}}\n### {title}\n\n```yaml\n{program}```\n\n\
         {{{{% /example %}}}}\n{{{{% /examples %}}}}"
    )
}

fn program(token: &str, inputs: &Value) -> String {
    let mut text = format!("resources:\n  example:\n    type: {token}\n");
    if inputs.as_object().is_some_and(|inputs| !inputs.is_empty()) {
        text.push_str("    properties:\n");
        yaml::write(inputs, 6, &mut text);
    }
    text
}
