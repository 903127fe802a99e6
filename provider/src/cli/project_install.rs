//! `install --project`, which copies the binary below the project and edits none of the user's files.

use std::env::consts::OS;
use std::fs;
use std::io::Write;
use std::path::Path;

use anyhow::{Context, Result, bail};
use semver::Version;
use serde_json::json;

use super::PROGRAM;
use super::install::explain_denial;
use super::plugin_cache::{DIRECTORY_PREFIX, PluginCache, binary_in, copy_atomically};
use super::plugin_report::newer_than_binary;
use super::project::{INSTALL_FOLDER, PACKAGE, Project};
use crate::published_sdk;

pub(super) fn run(versions: &[Version], out: &mut impl Write) -> Result<()> {
    let project =
        Project::find()?.context("found no Pulumi.yaml in this folder or above it; run this in the project")?;
    let declared = project.entry().and_then(|entry| project.installed_version(&entry.path));
    let version = folder_version(versions, declared.as_ref())?;
    let name = format!("{DIRECTORY_PREFIX}{version}");

    let directory = project.directory.join(INSTALL_FOLDER).join(&name);
    let binary = binary_in(&directory);
    copy_into(&directory)
        .map_err(|error| explain_denial(error, OS))
        .with_context(|| format!("failed to install {}", binary.display()))?;
    PluginCache::locate()?.remove_cached_schemas(None)?;
    writeln!(out, "Installed {}", binary.display())?;
    if let Some(warning) = newer_than_binary(versions.first().unwrap_or(version)) {
        writeln!(out, "warning: {warning}")?;
    }

    let file = project.file.display();
    let step = match project.entry() {
        Some(entry) if declared.as_ref() == Some(version) && entry.version.as_deref().is_none_or(str::is_empty) => {
            return Ok(writeln!(out, "{file} names this copy, so it serves every SDK version.")?);
        }
        Some(_) => format!("Replace the {PACKAGE} entry of {file} with this one, which has no `version`"),
        None if project.has_plugins() => format!("Merge this into `plugins` of {file}"),
        None => format!("Add this to {file}"),
    };
    let entry = entry(&project.file, &format!("{INSTALL_FOLDER}/{name}"));
    writeln!(out, "The project is not switched to this copy yet. {step}:\n\n{entry}\n")?;
    Ok(writeln!(out, "Commit that file. On other machines and in CI, run `{PROGRAM} install --project`.")?)
}

/// The version only decides whether imports suit a published SDK. So the folder that the project names stays after an
/// SDK upgrade; a copy in a new folder would not run.
fn folder_version<'a>(requested: &'a [Version], declared: Option<&'a Version>) -> Result<&'a Version> {
    match (requested, declared) {
        ([], Some(declared)) => Ok(declared),
        ([version], Some(declared)) if published_sdk::has_version(version) == published_sdk::has_version(declared) => {
            Ok(declared)
        }
        ([version], _) => Ok(version),
        ([], None) => bail!(
            "the project file names no copy in {INSTALL_FOLDER} yet; add `--as VERSION` with the version of the \
             {PACKAGE} SDK, which `pulumi about` lists"
        ),
        _ => bail!("a project's copy serves every version; pass `--as` once, with the version of the SDK"),
    }
}

fn copy_into(directory: &Path) -> Result<()> {
    let source = std::env::current_exe().context("failed to locate the running binary")?;
    fs::create_dir_all(directory)?;
    // Not in the parent, where a file backend may keep a state that is committed.
    fs::write(directory.join(".gitignore"), "*\n")?;
    Ok(copy_atomically(&source, &binary_in(directory))?)
}

fn entry(file: &Path, path: &str) -> String {
    if file.extension().is_some_and(|extension| extension == "json") {
        return format!("\"plugins\": {}", json!({"providers": [{"name": PACKAGE, "path": path}]}));
    }
    format!("plugins:\n  providers:\n    - name: {PACKAGE}\n      path: {path}")
}
