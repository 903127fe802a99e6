//! The `explain` command.

use anyhow::{Context, Result, bail};
use codegen::explain::{self, ExplainError};

use super::console::Console;
use super::workspace::Workspace;
use super::{InputArgs, pipeline, suggest};

pub fn explain(workspace: &Workspace, console: &Console, input: &InputArgs, name: &str, json: bool) -> Result<()> {
    if name.trim().is_empty() {
        bail!("the name is empty; specify a token or a CloudFormation type, for example AWS::S3::Bucket");
    }

    let run = pipeline::run(workspace, console, input, pipeline::Keep { traces: true, ..pipeline::Keep::default() })?;
    let error = match explain::explain(&run.output, &run.overlays, name) {
        Ok(explanation) => {
            let text = match json {
                true => {
                    serde_json::to_string_pretty(&explanation).context("failed to serialize the explanation")? + "\n"
                }
                false => explanation.to_string(),
            };
            return console.result(&text).context("failed to write to standard output");
        }
        Err(error) => error,
    };

    let similar = match &error {
        ExplainError::Unknown { name } => {
            run.require_readable().with_context(|| format!("{name} is not among the readable schemas"))?;
            suggest::similar(name, explain::known_names(&run.output))
        }
        ExplainError::UnknownMember { name, known, .. } => {
            suggest::similar_words(name, known.iter().map(String::as_str))
        }
        ExplainError::UnknownPointer { pointer, known, .. } => {
            suggest::similar_words(pointer, known.iter().map(String::as_str))
        }
        ExplainError::LeftOut { .. } => bail!(error),
    };
    match similar.as_slice() {
        [] => bail!("{error}; cf-schemas/inventory lists all names"),
        similar => bail!("{error}; did you mean {}?", similar.join(", ")),
    }
}
