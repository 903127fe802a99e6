//! The `show` command.

use anyhow::{Context, Result, bail};
use codegen::emit::report;

use super::console::Console;
use super::workspace::Workspace;
use super::{InputArgs, describe, pipeline, suggest};

/// Prints the resource with this CloudFormation name or token, ignoring case.
pub fn show(workspace: &Workspace, console: &Console, input: &InputArgs, name: &str, json: bool) -> Result<()> {
    if name.trim().is_empty() {
        bail!("the name is empty; specify a token or a CloudFormation type, for example AWS::S3::Bucket");
    }
    let run = pipeline::run(workspace, console, input, pipeline::Keep::default())?;
    let resources = &run.output.resources;
    let same = |one: &str| one.eq_ignore_ascii_case(name);
    if let Some(resource) = resources.iter().find(|resource| same(&resource.token) || same(&resource.cfn_type)) {
        let text = match json {
            true => serde_json::to_string_pretty(resource).context("failed to serialize the metadata")? + "\n",
            false => describe::describe(resource, run.output.availability.describe(&resource.cfn_type).as_deref()),
        };
        return console.result(&text).context("failed to write to standard output");
    }
    if let Some(skip) = run.output.skips.iter().find(|skip| same(report::name(skip))) {
        bail!("{} was skipped: {}", report::name(skip), skip.reason);
    }
    run.require_readable().with_context(|| format!("{name} is not among the readable schemas"))?;
    let names = resources.iter().flat_map(|resource| [resource.cfn_type.as_str(), resource.token.as_str()]);
    match suggest::similar(name, names).as_slice() {
        [] => bail!("there is no resource type {name}; cf-schemas/inventory lists all of them"),
        similar => bail!("there is no resource type {name}; did you mean {}?", similar.join(", ")),
    }
}
