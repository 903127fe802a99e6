//! Maintains the feature list in the otherwise hand-written `generated/Cargo.toml`.

use anyhow::{Context, Result};
use codegen::emit::{OutputFile, names, typed};
use metadata::model;

use super::files::read_optional;
use super::workspace::{MANIFEST, Workspace};

/// Returns the manifest with a feature for every service, or `None` if the checkout has no manifest.
pub fn manifest(workspace: &Workspace, resources: &[model::Resource]) -> Result<Option<OutputFile>> {
    let path = workspace.root().join(MANIFEST);
    let Some(current) = read_optional(&path)? else { return Ok(None) };
    let updated = typed::features::update(&current, &names::entries(resources)?).with_context(|| {
        format!(
            "{}: the marker comments around the service features are missing; restore them from version control",
            path.display()
        )
    })?;
    Ok(Some(OutputFile::new(MANIFEST, updated)))
}
