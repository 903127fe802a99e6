//! The accepted state: the inventory, the name lock and the token digests.
//!
//! A damaged baseline would hide breaking changes, so damage is an error and is never repaired automatically.

use std::path::Path;

use anyhow::{Context, Result, anyhow, bail};
use codegen::compat::behavior::Behavior;
use codegen::compat::digest::tokens;
use codegen::compat::inventory::Inventory;
use codegen::compat::names::NameLock;
use codegen::emit::OutputFile;

use super::files::read_optional;
use super::pipeline::Run;
use super::swap::Journal;
use super::workspace::{DIGESTS, INVENTORY, NAMES, Workspace};
use super::{inventory, names};

/// The behavior file in an inventory folder.
const BEHAVIOR: &str = "_behavior.json";

pub const RESTORE: &str = "restore both from version control (`git checkout -- cf-schemas/inventory cf-schemas/names.lock`); \
                           docs/dev/names.md explains merges and how to start over";

/// Fails after an interrupted run, or unless the inventory and the lock have the same names or are both missing.
pub fn verify(workspace: &Workspace) -> Result<()> {
    let folder = workspace.generated();
    if let Some(journal) = Journal::find(&folder)? {
        bail!(
            "{}: an interrupted run left {} files to be replaced or removed; run `make generate` to finish it",
            folder.display(),
            journal.len()
        );
    }
    agree(workspace, &names::read(workspace)?)
}

/// Fails unless the inventory can be read and has the names of this lock.
pub fn agree(workspace: &Workspace, names: &NameLock) -> Result<()> {
    let inventory = inventory::read(&workspace.inventory())?.unwrap_or_default();
    names.agrees_with(&inventory).with_context(|| format!("{INVENTORY} and {NAMES} are inconsistent; {RESTORE}"))
}

/// Reads the behavior recorded in an inventory folder. Older inventories have none.
pub fn behavior(folder: &Path) -> Result<Option<Behavior>> {
    let path = folder.join(BEHAVIOR);
    let behavior = read_optional(&path)?.map(|text| Behavior::parse(&text)).transpose();
    behavior.map_err(|error| anyhow!("{}: {error}; restore it from version control", path.display()))
}

/// Returns the files that make `run` the accepted state. Takes the name lock out of the run.
pub fn files(workspace: &Workspace, run: &mut Run, inventory: &Inventory) -> Result<Vec<OutputFile>> {
    let mut files = inventory::files(inventory);
    files.push(OutputFile::new(format!("{INVENTORY}/{BEHAVIOR}"), serde_json::to_string_pretty(&run.behavior)? + "\n"));
    files.push(names::file(&run.output.names.take().unwrap_or_default().after(&run.output.claims, inventory))?);
    if workspace.root().join(DIGESTS).parent().is_some_and(Path::is_dir) {
        let digests = tokens::digests(&serde_json::to_value(&run.output.package)?);
        files.push(OutputFile::new(DIGESTS, tokens::write(&digests)));
    }
    Ok(files)
}
