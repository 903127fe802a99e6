//! The accepted state: the inventory, the name lock and the token digests.
//!
//! A damaged baseline would hide breaking changes, so damage is an error and is never repaired automatically.

use std::path::Path;

use anyhow::{Context, Result, anyhow};
use codegen::compat::behavior::Behavior;
use codegen::compat::constraints::Constraints;
use codegen::compat::digest::tokens;
use codegen::compat::inventory::Inventory;
use codegen::compat::names::NameLock;
use codegen::emit::OutputFile;

use super::files::read_optional;
use super::pipeline::Run;
use super::workspace::{DIGESTS, INVENTORY, NAMES, Workspace};
use super::{InputArgs, inventory, names};

/// The behavior file in an inventory folder.
const BEHAVIOR: &str = "_behavior.json";

/// The constraints file in an inventory folder.
const CONSTRAINTS: &str = "_constraints.txt";

pub const RESTORE: &str = "restore both from version control (`git checkout -- cf-schemas/inventory cf-schemas/names.lock`); \
                           docs/dev/names.md explains merges and how to start over";

/// The part of the accepted state that a run preserves. It is empty with `--without-lock`.
#[derive(Debug, Default)]
pub struct Accepted {
    pub names: Option<NameLock>,
    /// Also `None` in a checkout that has accepted nothing yet.
    pub inventory: Option<Inventory>,
    /// The source of `inventory`.
    pub text: Option<inventory::Text>,
}

impl Accepted {
    pub fn load(workspace: &Workspace, input: &InputArgs) -> Result<Self> {
        if input.without_lock {
            return Ok(Self::default());
        }
        let (names, text) = (names::read(workspace)?, inventory::Text::read(&workspace.inventory())?);
        Ok(Self { names: Some(names), inventory: text.as_ref().map(inventory::Text::parse).transpose()?, text })
    }

    /// Like [`Self::load`], but fails on an inconsistent state.
    pub fn load_verified(workspace: &Workspace, input: &InputArgs) -> Result<Self> {
        let accepted = Self::load(workspace, input)?;
        accepted.require_consistent()?;
        Ok(accepted)
    }

    /// Fails unless the inventory and the lock have the same names or are both missing.
    pub fn require_consistent(&self) -> Result<()> {
        let Some(names) = &self.names else { return Ok(()) };
        names
            .agrees_with(self.inventory.as_ref().unwrap_or(&Inventory::default()))
            .with_context(|| format!("{INVENTORY} and {NAMES} are inconsistent; {RESTORE}"))
    }
}

/// Reads the behavior recorded in an inventory folder. Older inventories have none.
pub fn behavior(folder: &Path) -> Result<Option<Behavior>> {
    let path = folder.join(BEHAVIOR);
    let behavior = read_optional(&path)?.map(|text| Behavior::parse(&text)).transpose();
    behavior.map_err(|error| anyhow!("{}: {error}; restore it from version control", path.display()))
}

/// Reads the constraints recorded in an inventory folder. Older inventories have none.
pub fn constraints(folder: &Path) -> Result<Option<Constraints>> {
    let path = folder.join(CONSTRAINTS);
    let constraints = read_optional(&path)?.map(|text| Constraints::parse(&text)).transpose();
    constraints.map_err(|error| anyhow!("{}:{error}; restore it from version control", path.display()))
}

/// Returns the files that make `run` the accepted state. Takes the name lock out of the run.
pub fn files(workspace: &Workspace, run: &mut Run) -> Result<Vec<OutputFile>> {
    let inventory = &run.inventory();
    let mut files = inventory::files(inventory);
    files.push(OutputFile::new(format!("{INVENTORY}/{BEHAVIOR}"), serde_json::to_string_pretty(&run.behavior)? + "\n"));
    files.push(OutputFile::new(format!("{INVENTORY}/{CONSTRAINTS}"), run.constraints().to_string()));
    files.extend(run.rules.accepted(workspace));
    files.push(names::file(&run.output.names.take().unwrap_or_default().after(&run.output.claims, inventory))?);
    if workspace.root().join(DIGESTS).parent().is_some_and(Path::is_dir) {
        let digests = tokens::digests(&serde_json::to_value(&run.output.package)?);
        files.push(OutputFile::new(DIGESTS, tokens::write(&digests)));
    }
    Ok(files)
}
