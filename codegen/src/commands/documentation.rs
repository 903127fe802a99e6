//! Loads the optional documentation package.

use anyhow::Result;
use codegen::Docs;
use codegen::fetch::npm::{self, NpmPackage};

use super::InputArgs;
use super::console::Console;
use super::pipeline::Download;
use super::workspace::Workspace;

#[derive(Debug)]
pub struct Documentation {
    pub docs: Docs,
    /// The name of the source, or the reason that there is none.
    pub source: String,
    pub download: Download,
    /// A warning that the download failed.
    pub warning: Option<String>,
}

impl Documentation {
    fn none(reason: &str) -> Self {
        Self {
            docs: Docs::default(),
            source: format!("the schemas alone: {reason}"),
            download: Download::Cached,
            warning: None,
        }
    }
}

/// Reads the pinned documentation, downloading it if needed.
///
/// Without npm or a network, falls back to the schemas' descriptions. An integrity mismatch is an error.
pub fn load(workspace: &Workspace, console: &Console, input: &InputArgs) -> Result<Documentation> {
    if input.without_docs {
        return Ok(Documentation::none("--without-docs"));
    }
    let Some(package) = NpmPackage::read(&workspace.lock())? else {
        return Ok(Documentation::none("cf-schemas/lock.json names no documentation"));
    };

    let mut download = Download::Cached;
    let mut spinner = None;
    let contents = npm::ensure(&package, &workspace.download(), || {
        download = Download::Fetched;
        spinner = Some(console.spinner(format!("fetching {} with npm", package.specifier())));
    });
    if let Some(spinner) = spinner {
        spinner.finish_and_clear();
    }

    match contents {
        Ok(bytes) => {
            let docs = Docs::from_gzip(&package.file, &bytes)?;
            Ok(Documentation {
                docs,
                source: format!("{}, then the schemas, then property names", package.specifier()),
                download,
                warning: None,
            })
        }
        Err(error) if error.is_unavailable() => {
            let warning = Some(format!("descriptions come from the schemas alone: {error}"));
            Ok(Documentation { warning, ..Documentation::none("the documentation could not be downloaded") })
        }
        Err(error) => Err(error.into()),
    }
}
