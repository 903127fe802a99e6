//! `install --project`, which copies the binary below the project and edits none of the user's files.

use std::env::consts::OS;
use std::fs;
use std::io::Write;
use std::path::Path;

use anyhow::{Context, Result, bail};
use semver::Version;

use super::PROGRAM;
use super::install::explain_denial;
use super::plugin_cache::{DIRECTORY_PREFIX, PluginCache, binary_in, copy_atomically};
use super::plugin_report::newer_than_binary;
use super::project::{INSTALL_FOLDER, PACKAGE, Project};
use super::project_file::Block;
use super::sst::Sst;
use crate::published_sdk;

pub(super) fn run(versions: &[Version], out: &mut impl Write) -> Result<()> {
    let project = find_project(versions.first(), true)?;
    let version = folder_version(&project, versions)?;
    copy(&project, &version, versions.first(), out)?;

    let file = project.file.display();
    if is_selected(&project, &version) {
        return Ok(writeln!(out, "{file} names this copy, so it serves every SDK version.")?);
    }
    writeln!(out, "The project is not switched to this copy yet. {}\n", edit_by_hand(&project, &version))?;
    writeln!(out, "That sets no lock. `{PROGRAM} switch --as {version}` does, and adds the block where it can.")?;
    Ok(writeln!(out, "Commit the project file. On other machines and in CI, run `{PROGRAM} install --project`.")?)
}

/// The error for an SST project has its recipe, with this version and with or without the lock.
pub(super) fn find_project(version: Option<&Version>, has_lock: bool) -> Result<Project> {
    let project = Project::find()?;
    if let Some(sst) = Sst::find(project.as_ref())? {
        bail!("nothing was changed, because this is an SST project.\n{}", sst.recipe(version, has_lock));
    }
    project.context("found no Pulumi.yaml in this folder or above it; run this in the project")
}

/// The version only decides whether imports suit a published SDK. So the folder that the project names stays after an
/// SDK upgrade; a copy in a new folder would not run.
pub(super) fn folder_version(project: &Project, requested: &[Version]) -> Result<Version> {
    match (requested, project.declared_version()) {
        ([], Some(declared)) => Ok(declared),
        ([version], Some(declared)) if published_sdk::has_version(version) == published_sdk::has_version(&declared) => {
            Ok(declared)
        }
        ([version], _) => Ok(version.clone()),
        ([], None) => bail!(
            "the project file has no `plugins` block for a binary in {INSTALL_FOLDER}; run `switch`, or restore the \
             block if it was lost. To install without switching, add `--as VERSION` with the version of the \
             {PACKAGE} SDK, which `pulumi about` lists"
        ),
        _ => bail!("a project's copy serves every version; pass `--as` once, with the version of the SDK"),
    }
}

/// The copy's folder, relative to the project.
pub(super) fn folder(version: &Version) -> String {
    format!("{INSTALL_FOLDER}/{DIRECTORY_PREFIX}{version}")
}

/// The entries that select the copy. A YAML program that has no SDK's version gets a key for the schema cache.
pub(super) fn block(project: &Project, version: &Version) -> Block {
    // The cache serves the whole machine, on which another project may have another build.
    let name = project.name().replace(|it: char| !it.is_ascii_alphanumeric(), "-");
    let key = format!("{}.{}.{}+{name}", version.major, version.minor, version.patch);
    let needs_key = project.is_yaml() && !published_sdk::has_version(version) && !name.is_empty();
    Block { path: folder(version), cache_key: needs_key.then_some(key) }
}

/// Whether the project file selects the copy of this version for every SDK version.
pub(super) fn is_selected(project: &Project, version: &Version) -> bool {
    project.declared_version().as_ref() == Some(version) && project.entry().is_some_and(|it| it.serves_every_version())
}

/// Copies the binary into the folder of `version`. `sdk` is the SDK's version, if the user has named it.
pub(super) fn copy(project: &Project, version: &Version, sdk: Option<&Version>, out: &mut impl Write) -> Result<()> {
    let directory = project.directory.join(INSTALL_FOLDER).join(format!("{DIRECTORY_PREFIX}{version}"));
    let binary = binary_in(&directory);
    copy_into(&directory)
        .map_err(|error| explain_denial(error, OS))
        .with_context(|| format!("failed to install {}", binary.display()))?;
    PluginCache::locate()?.remove_cached_schemas(None)?;

    writeln!(out, "Installed {}", binary.display())?;
    if let Some(warning) = newer_than_binary(sdk.unwrap_or(version)) {
        writeln!(out, "warning: {warning}")?;
    }
    Ok(())
}

fn copy_into(directory: &Path) -> Result<()> {
    let source = std::env::current_exe().context("failed to locate the running binary")?;
    fs::create_dir_all(directory)?;
    // Not in the parent, where a file backend may keep a state that is committed.
    fs::write(directory.join(".gitignore"), "*\n")?;
    Ok(copy_atomically(&source, &binary_in(directory))?)
}

/// The edit that makes the project file select the copy: a sentence, an empty line and the block.
pub(super) fn edit_by_hand(project: &Project, version: &Version) -> String {
    let file = project.file.display();
    let step = match project.entry() {
        Some(_) => format!("Replace the {PACKAGE} entry of {file} with this"),
        None if project.has_plugins() => format!("Merge this into `plugins` of {file}"),
        None => format!("Add this to {file}"),
    };
    let block = match project.file.extension().is_some_and(|extension| extension == "json") {
        true => format!("\"plugins\": {}", block(project, version).json()),
        false => block(project, version).yaml(),
    };
    format!("{step}:\n\n{block}")
}
