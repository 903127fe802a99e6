//! Verifies that the inventory and the name lock are intact.
//!
//! A damaged baseline would hide breaking changes, so damage is an error and is never repaired automatically.

use anyhow::{Context, Result, bail};
use codegen::compat::names::NameLock;

use super::swap::Journal;
use super::workspace::{INVENTORY, NAMES, Workspace};
use super::{inventory, names};

pub const RESTORE: &str = "restore both from version control (`git checkout -- cf-schemas/inventory cf-schemas/names.lock`); \
                           docs/dev/names.md explains merges and how to start over";

/// Fails unless the inventory and the lock have the same names, or neither exists.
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
