//! The programs of `cf-schemas/examples`, and the check that one still fits the package.
//!
//! # Format
//!
//! A file has a header, then `---`, then Pulumi YAML without `name` and `runtime`. Descriptions show only the title and
//! the program.
//!
//! ```yaml
//! title: A log group that retains events for 30 days
//! types: [logs:LogGroup]
//! edits:
//!   - { from: "30", to: "90" }
//! steps: { logGroup: update }
//! ---
//! resources:
//!   logGroup:
//!     type: aws-native:logs:LogGroup
//!     properties:
//!       retentionInDays: 30
//! ```
//!
//! - `types`: the resources that show this program. Each type has at most one.
//! - `edits`: strings that the test replaces. Each must occur once in the program, or in the project's `file` if the
//!   edit names one.
//! - `steps`: every resource that the edits change, with `update` or `replace`.
//! - `project`, which is optional: a folder whose `Pulumi.yaml` has the program, after its first blank line. The file
//!   then ends with the header.
//!
//! # Programs that compile in every language
//!
//! - Use references only where a string or an untyped value is expected.
//! - Where a string is required, use `id` or an output that is always set; an optional one does not compile in Go or
//!   Java.
//! - Of a union of objects, set the required properties of only one member; the conversion picks the type by them.
//! - A map of objects does not compile in Java.

use std::collections::BTreeMap;

use serde::Deserialize;
use serde_json::{Map, Value};

use super::check;
use crate::package::Package;
use crate::package::tokens::PACKAGE;
use crate::source::yaml::{self, YamlError};

macro_rules! embed {
    ($($name:literal $(=> $project:literal)?)*) => {
        &[$(File {
            path: concat!("cf-schemas/examples/", $name, ".yaml"),
            text: include_str!(concat!("../../../../../cf-schemas/examples/", $name, ".yaml")),
            project: concat!($(include_str!(concat!("../../../../../", $project, "/Pulumi.yaml")))?),
        }),*]
    };
}

/// Every file of the folder, with the `project` of its header. A test fails for a file that is missing here.
pub(crate) const ALL: &[File] = embed! {
    "agent-gateway" "agent-runtime" "alarm" "api-logging" "bucket" "bucket-policy" "cluster" "database" "flow-log"
    "http-api" "ingress-rule" "instance" "internet-route" "job-definition" "key" "knowledge-base" "log-group"
    "nat-gateway" "parameter" "permission" "queue" "queue-policy" "repository" "rest-api" "rest-method" "role"
    "role-policy" "schedule" "security-group" "service" "site" "state-machine" "subnet" "table" "task-definition"
    "topic" "topic-policy" "usage-plan" "vpc" "vpc-endpoint"
    "function-from-folder" => "examples/function-from-folder"
};

/// A YAML header, followed by `---` and a Pulumi YAML program unless a project has the program.
pub(crate) struct File {
    pub(super) path: &'static str,
    text: &'static str,
    /// The project's `Pulumi.yaml`, or an empty string. Its program follows the first blank line.
    project: &'static str,
}

/// The other keys of a header are for the test that edits the program.
#[derive(Deserialize)]
struct Header {
    title: String,
    types: Vec<String>,
}

/// A parsed [`File`].
pub(super) struct Written {
    path: &'static str,
    pub(super) title: String,
    /// The resources that show this program, as `module:Resource`.
    types: Vec<String>,
    pub(super) program: &'static str,
}

#[derive(Deserialize)]
struct Program {
    resources: BTreeMap<String, Declaration>,
}

#[derive(Deserialize)]
struct Declaration {
    r#type: String,
    #[serde(default)]
    properties: Map<String, Value>,
}

impl File {
    pub(super) fn parse(&self) -> Result<Written, YamlError> {
        let in_project = self.project.split_once("\n\n").map_or("", |(_, program)| program);
        let (header, program) = self.text.split_once("\n---\n").unwrap_or((self.text, in_project));
        let Header { title, types } = yaml::read(self.path, header)?;
        Ok(Written { path: self.path, title, types, program })
    }
}

impl Written {
    /// Whether this is the example of the resource `token`.
    pub(super) fn describes(&self, token: &str) -> bool {
        self.types.iter().any(|name| token.split_once(':') == Some((PACKAGE, name)))
    }

    /// Returns the reason that the program does not fit `package` as an error.
    pub(super) fn check(&self, package: &Package) -> Result<(), String> {
        let path = self.path;
        let program: Program =
            yaml::read("program", self.program).map_err(|error| format!("{path} is invalid: {error}"))?;
        check_outputs(package, &program, self.program)
            .and_then(|()| check_inputs(package, program))
            .map_err(|reason| format!("{path} does not fit these schemas: {reason}; update the example"))
    }
}

/// Type-checks each resource. Interpolations and `fn::toJSON` calls count as strings.
fn check_inputs(package: &Package, program: Program) -> Result<(), String> {
    program.resources.into_values().try_for_each(|Declaration { r#type, properties }| {
        let mut inputs = Value::Object(properties);
        replace_json_calls(&mut inputs);
        check::inputs(package, &r#type, &inputs)
    })
}

fn replace_json_calls(value: &mut Value) {
    match value {
        Value::Object(fields) if fields.contains_key("fn::toJSON") => *value = Value::from(""),
        Value::Object(fields) => fields.values_mut().for_each(replace_json_calls),
        Value::Array(items) => items.iter_mut().for_each(replace_json_calls),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
    }
}

/// Checks that each `${resource.output}` exists.
fn check_outputs(package: &Package, program: &Program, text: &str) -> Result<(), String> {
    let references = text.split("${").skip(1).filter_map(|rest| rest.split_once('}')?.0.split_once('.'));
    for (name, path) in references {
        let output = path.split(['.', '[']).next().unwrap_or(path);
        if let Some(declaration) = program.resources.get(name)
            && let Some(resource) = package.resources.get(&declaration.r#type)
            && output != "id"
            && !resource.properties.contains_key(output)
        {
            return Err(format!("{} has no output {output}", declaration.r#type));
        }
    }
    Ok(())
}
