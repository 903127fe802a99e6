//! Generates a Pulumi YAML example for each resource.
//!
//! An example that fails type checking is regenerated from the package's types alone. If that also fails, it is omitted
//! and reported.

pub mod check;
pub(crate) mod groups;
mod strings;
pub(crate) mod validate;
pub(crate) mod values;
mod yaml;

use std::collections::BTreeMap;

use serde::Serialize;
use serde_json::Value;

use crate::package::Package;
use validate::Violation;
use values::TooLarge;

/// Inputs for an example.
pub(crate) struct Example {
    pub(crate) inputs: Value,
    /// Schema violations, or `None` if the inputs were not generated from a schema or validation was too expensive.
    pub(crate) violations: Option<Vec<Violation>>,
}

/// Validation results of the examples.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Examples {
    /// Number of examples in which validation found no violation.
    pub valid: usize,
    /// Property paths of examples that violate only patterns.
    pub break_patterns: BTreeMap<String, Vec<String>>,
    /// Property paths and keywords of examples that violate other constraints.
    pub break_rules: BTreeMap<String, Vec<String>>,
    /// Examples that were only type-checked against the package.
    pub unchecked: Vec<String>,
    /// Resources without an example, with the reason.
    pub without: BTreeMap<String, String>,
}

impl Examples {
    /// Records an example's validation result.
    pub(crate) fn add(&mut self, token: String, violations: Option<&[Violation]>) {
        let Some(violations) = violations else {
            self.unchecked.push(token);
            return;
        };
        let (patterns, rules): (Vec<_>, Vec<_>) = violations.iter().partition(|violation| violation.rule == "pattern");
        if !rules.is_empty() {
            let messages = rules.iter().map(|violation| format!("{}: {}", violation.path, violation.rule));
            self.break_rules.insert(token, messages.collect());
        } else if !patterns.is_empty() {
            let paths = patterns.iter().map(|violation| violation.path.clone());
            self.break_patterns.insert(token, paths.collect());
        } else {
            self.valid += 1;
        }
    }
}

/// Returns the `Example Usage` section, in Pulumi's documentation shortcodes, and its inputs. Fails if the example
/// is too large or none type-checks.
pub(crate) fn section(
    package: &Package,
    token: &str,
    candidate: Result<Example, TooLarge>,
) -> Result<(String, Example), String> {
    let candidate = candidate.map_err(|reason| reason.to_string())?;
    let example = match check::inputs(package, token, &candidate.inputs) {
        Ok(()) => candidate,
        Err(_) => {
            let inputs = values::from_types(package, token).map_err(|reason| reason.to_string())?;
            check::inputs(package, token, &inputs)?;
            Example { inputs, violations: None }
        }
    };
    let text = format!(
        "{{{{% examples %}}}}\n## Example Usage\n\n{{{{% example %}}}}\n### Required inputs\n\n```yaml\n{}```\n\n\
         {{{{% /example %}}}}\n{{{{% /examples %}}}}",
        program(token, &example.inputs)
    );
    Ok((text, example))
}

fn program(token: &str, inputs: &Value) -> String {
    let mut text = format!("resources:\n  example:\n    type: {token}\n");
    if inputs.as_object().is_some_and(|inputs| !inputs.is_empty()) {
        text.push_str("    properties:\n");
        yaml::write(inputs, 6, &mut text);
    }
    text
}
