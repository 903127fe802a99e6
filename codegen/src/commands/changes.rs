//! The `report` command, and the change report that `generate` writes.

use std::fs;
use std::path::Path;

use anyhow::{Context, Result, bail};
use clap::ValueEnum;
use codegen::compat::changes::{Base, Changes, Impact, Review};
use codegen::compat::inventory::{Inventory, package_schema};

use super::accepted::{self, Accepted};
use super::console::{Console, counted};
use super::pipeline::Run;
use super::workspace::Workspace;
use super::{InputArgs, Outcome, inventory, names, pipeline, swap};

/// Decompression limit for a package schema.
const MAX_SCHEMA_BYTES: usize = 1 << 30;

const BASELINE_HINT: &str = "specify a complete package schema, an inventory folder or a name lock";

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum FailOn {
    /// A change that breaks programs or stacks
    Breaking,
}

#[derive(Debug)]
pub struct Options<'a> {
    /// The baseline, if not the accepted inventory.
    pub against: Option<&'a Path>,
    pub json: bool,
    pub output: Option<&'a Path>,
    pub fail_on: Option<FailOn>,
}

/// Prints the API changes between a baseline and the current inputs.
pub fn report(workspace: &Workspace, console: &Console, input: &InputArgs, options: &Options<'_>) -> Result<Outcome> {
    let committed = workspace.inventory();
    let uses_verified_inventory = options.against.is_none() && !input.without_lock;
    let accepted = if uses_verified_inventory {
        Accepted::load_verified(workspace, input)?
    } else {
        Accepted::load(workspace, input)?
    };
    // Read the baseline first so that a wrong path fails quickly.
    let path = options.against.unwrap_or(&committed);
    let (base, before) = match &accepted.inventory {
        Some(inventory) if uses_verified_inventory && !inventory.resources.is_empty() => {
            (Base::Inventory, inventory.clone())
        }
        _ => read_base(path)?,
    };
    let run = pipeline::run_with(workspace, console, input, accepted, pipeline::Keep::default())?;
    let changes = review(base, path, &before, &run, &run.inventory())?;
    let text = match options.json {
        true => serde_json::to_string_pretty(&changes)? + "\n",
        false => changes.markdown(),
    };
    match options.output {
        Some(file) => swap::write_file(file, text.as_bytes())?,
        None => console.result(&text).context("failed to write to standard output")?,
    }
    let breaking = changes.lines(Impact::Breaking);
    if options.fail_on != Some(FailOn::Breaking) || breaking.is_empty() {
        return Ok(Outcome::Done);
    }
    console.summary(&format!("{}, which --fail-on breaking forbids:", counted(breaking.len(), "breaking change")));
    for change in breaking {
        console.summary(&format!("  {change}"));
    }
    Ok(Outcome::Rejected)
}

/// Reads a baseline: an inventory folder, a package schema or a name lock.
fn read_base(path: &Path) -> Result<(Base, Inventory)> {
    if path.extension().is_some_and(|extension| extension == "lock") && path.is_file() {
        return Ok((Base::NameLock, names::read_file(path)?.unwrap_or_default().inventory()));
    }
    if path.is_dir() {
        let Some(inventory) = inventory::read(path)?.filter(|inventory| !inventory.resources.is_empty()) else {
            bail!("{}: no inventory: the folder has no .tsv file with resources", path.display());
        };
        // A neighboring name lock reveals an incomplete inventory.
        let lock = path.parent().map(|parent| parent.join("names.lock"));
        if let Some(names) = lock.map(|lock| names::read_file(&lock)).transpose()?.flatten() {
            names.agrees_with(&inventory).with_context(|| {
                format!("{} and the names.lock beside it are inconsistent; specify a complete baseline", path.display())
            })?;
        }
        return Ok((Base::Inventory, inventory));
    }
    let bytes = fs::read(path).with_context(|| {
        format!(
            "{}: cannot read; --against takes a folder with an inventory, a package schema or a name lock",
            path.display()
        )
    })?;
    let bytes = match path.extension().is_some_and(|extension| extension == "zst") {
        true => unpack(&bytes)
            .with_context(|| format!("{}: not compressed with zstd, or truncated; {BASELINE_HINT}", path.display()))?,
        false => bytes,
    };
    let document =
        serde_json::from_slice(&bytes).with_context(|| format!("{}: invalid JSON; {BASELINE_HINT}", path.display()))?;
    match package_schema::inventory(&document) {
        Some(inventory) => Ok((Base::PackageSchema, inventory)),
        None => bail!("{}: not a package schema: it has no resources; {BASELINE_HINT}", path.display()),
    }
}

fn unpack(bytes: &[u8]) -> std::io::Result<Vec<u8>> {
    let size = zstd::zstd_safe::get_frame_content_size(bytes).ok().flatten();
    let size = size.and_then(|size| usize::try_from(size).ok()).unwrap_or(MAX_SCHEMA_BYTES);
    zstd::bulk::decompress(bytes, size.min(MAX_SCHEMA_BYTES))
}

/// Returns a run's inventory and, unless nothing was ever accepted, its comparison with the accepted state.
/// Takes the accepted inventory out of the run.
pub fn since_accepted(workspace: &Workspace, run: &mut Run) -> Result<(Inventory, Option<Review>)> {
    let folder = workspace.inventory();
    let before = match run.accepted_inventory.take() {
        Some(before) => Some(before),
        // A run with `--without-lock` has not read it.
        None => inventory::read(&folder)?,
    };
    let after = run.inventory();
    let review = before.map(|before| review(Base::Inventory, &folder, &before, run, &after)).transpose()?;
    Ok((after, review))
}

/// Returns the review of a state that was just accepted.
pub fn none() -> Review {
    Review::new(Changes { base: Base::Inventory, limits: None, changes: Vec::new() }, &Default::default())
}

/// Compares a run with the baseline that was read from `path`.
fn review(base: Base, path: &Path, before: &Inventory, run: &Run, after: &Inventory) -> Result<Review> {
    let mut review = Review::new(Changes::between(base, before, after), &run.output.claims);
    if base == Base::Inventory
        && let Some(behavior) = accepted::behavior(path)?
    {
        review.add_behavior((before, &behavior), (after, &run.behavior));
    }
    Ok(review)
}
