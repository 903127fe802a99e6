//! The `export` command.

use std::path::Path;

use anyhow::{Context, Result, ensure};
use codegen::compat::digest;
use codegen::package::slim::select_services;

use super::console::Console;
use super::workspace::Workspace;
use super::{Export, InputArgs, files, pipeline};

pub fn export(
    workspace: &Workspace,
    console: &Console,
    input: &InputArgs,
    what: Export,
    services: &[String],
    file: Option<&Path>,
) -> Result<()> {
    ensure!(services.is_empty() || matches!(what, Export::Schema), "--services applies only to `export schema`");

    let run = pipeline::run(workspace, console, input, pipeline::Keep { runtime: true, ..pipeline::Keep::default() })?;
    let package = || serde_json::to_value(&run.output.package).context("failed to serialize the package schema");
    let metadata = || codegen::metadata_json(&run.output).context("failed to serialize the metadata");
    let mut text = match what {
        Export::Schema => serde_json::to_string(&run.output.package.with_download_url(input.download_url()))
            .context("failed to serialize the package schema")?,
        Export::Metadata => String::from_utf8(metadata()?).context("the metadata is not UTF-8")?,
        Export::Digests => {
            let metadata = serde_json::from_slice(&metadata()?).context("failed to serialize the metadata")?;
            digest::table::table(&package()?, &metadata)
        }
        Export::TokenDigests => digest::tokens::write(&digest::tokens::digests(&package()?)),
    };

    if !services.is_empty() {
        text = String::from_utf8(select_services(text.as_bytes(), services)?)?;
    }
    if !text.ends_with('\n') {
        text.push('\n');
    }

    match file {
        Some(file) => files::write_file(file, text.as_bytes()),
        None => console.result(&text).context("failed to write to standard output"),
    }
}
