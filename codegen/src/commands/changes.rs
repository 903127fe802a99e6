//! The `report` command, and the change report that `generate` writes.

use std::collections::BTreeSet;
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
use super::{InputArgs, Outcome, files, inventory, names, parallel, pipeline, stack_export};

/// Decompression limit for a package schema.
const MAX_SCHEMA_BYTES: usize = 1 << 30;

const FULL_REPORT: &str = "The full report is generated/report/changes.md.\n";

const BASELINE_HINT: &str = "specify a complete package schema, an inventory folder or a name lock";

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum FailOn {
    /// A change that breaks programs or stacks
    Breaking,
    /// A change that keeps compiling, but can fail or behave differently on AWS
    Deployment,
}

#[derive(Debug)]
pub struct Options<'a> {
    /// The baseline, if not the accepted inventory.
    pub against: Option<&'a Path>,
    /// An exported stack, to which the report is limited.
    pub stack: Option<&'a Path>,
    pub json: bool,
    pub output: Option<&'a Path>,
    pub fail_on: &'a [FailOn],
    /// A file with the changes that `fail_on` ignores.
    pub except: Option<&'a Path>,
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
    let exceptions = options.except.map(read_exceptions).transpose()?.unwrap_or_default();
    let stack = options.stack.map(stack_export::read).transpose()?;

    // Read the baseline first so that a wrong path fails quickly.
    let path = options.against.unwrap_or(&committed);
    let (base, before) = match &accepted.inventory {
        Some(inventory) if uses_verified_inventory && !inventory.resources.is_empty() => {
            (Base::Inventory, inventory.clone())
        }
        _ => read_base(path)?,
    };
    if options.fail_on.contains(&FailOn::Deployment) && (!path.is_dir() || accepted::constraints(path)?.is_none()) {
        bail!(
            "{}: --fail-on deployment needs an inventory with constraints, which `make accept` writes",
            path.display()
        );
    }

    let run = pipeline::run_with(workspace, console, input, accepted, pipeline::Keep::default())?;
    let mut changes = review(workspace, base, path, &before, &run, run.inventory())?;
    let text = match stack {
        Some(resources) => {
            let report = changes.for_stack(&resources, &before);
            changes.retain(&report);
            match options.json {
                true => serde_json::to_string_pretty(&report)? + "\n",
                false => report.text(&versions(path, &run)?) + FULL_REPORT,
            }
        }
        None => {
            changes.add_gaps(run.fidelity(workspace)?.new);
            if options.json { serde_json::to_string_pretty(&changes)? + "\n" } else { changes.markdown() }
        }
    };
    match options.output {
        Some(file) => files::write_file(file, text.as_bytes())?,
        None => console.result(&text).context("failed to write to standard output")?,
    }

    let mut outcome = Outcome::Done;
    for impact in options.fail_on {
        let (name, mut lines) = match impact {
            FailOn::Breaking => ("breaking", changes.lines(Impact::Breaking)),
            FailOn::Deployment => ("deployment", changes.deployment_lines()),
        };
        lines.retain(|line| !exceptions.contains(line));
        if !lines.is_empty() {
            outcome = Outcome::Rejected;
            console.summary(&format!(
                "{}, which --fail-on {name} forbids:",
                counted(lines.len(), &format!("{name} change"))
            ));
            lines.iter().for_each(|line| console.summary(&format!("  {line}")));
        }
    }
    Ok(outcome)
}

/// Names the schemas of the baseline in `path`, and those of the run.
fn versions(path: &Path, run: &Run) -> Result<String> {
    let behavior = if path.is_dir() { accepted::behavior(path)? } else { None };
    let before = behavior.map_or_else(|| path.display().to_string(), |it| it.schemas().to_owned());
    Ok(format!("Schemas {before} → {}", run.behavior.schemas()))
}

fn read_exceptions(path: &Path) -> Result<BTreeSet<String>> {
    let text = files::read_text(path).with_context(|| format!("{}: cannot read", path.display()))?;
    let lines = text.lines().map(str::trim).zip(1..);
    let change = |(line, number): (&str, usize)| match line.split_once('\t') {
        Some((change, _)) => Ok(change.trim_end().to_owned()),
        None => bail!("{}:{number}: expected a change, a tab and the reason to accept it", path.display()),
    };
    lines.filter(|(line, _)| !line.is_empty() && !line.starts_with('#')).map(change).collect()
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

/// Compares a run with the accepted state, unless nothing was ever accepted.
///
/// It parses `text`, the run's copy, again, because a second parsed copy would raise the peak memory of lowering.
/// A run with `--without-lock` has no copy.
pub fn since_accepted(workspace: &Workspace, run: &Run, text: Option<inventory::Text>) -> Result<Option<Review>> {
    let folder = workspace.inventory();
    let before = || text.map_or_else(|| inventory::read(&folder), |text| text.parse().map(Some));
    let (before, after) = parallel::join(before, || run.inventory());
    before?.map(|before| review(workspace, Base::Inventory, &folder, &before, run, after)).transpose()
}

/// Returns the review of a state that was just accepted.
pub fn none() -> Review {
    Review::new(Changes { base: Base::Inventory, limits: None, changes: Vec::new() }, &Default::default())
}

/// Compares a run with the baseline that was read from `path`.
fn review(
    workspace: &Workspace,
    base: Base,
    path: &Path,
    before: &Inventory,
    run: &Run,
    after: Inventory,
) -> Result<Review> {
    let (changes, constraints) = parallel::join(
        || Changes::between(base, before, &after),
        || (base == Base::Inventory).then(|| accepted::constraints(path)).transpose(),
    );

    let mut review = Review::new(changes, &run.output.claims);
    review.group_removed_types(before);
    if base == Base::Inventory
        && let Some(behavior) = accepted::behavior(path)?
    {
        review.add_behavior((before, &behavior), (&after, &run.behavior));
    }
    drop(after);

    match constraints? {
        Some(Some(constraints)) => {
            if let Some(token) = constraints.missing(before) {
                bail!("{}: _constraints.txt lacks {token}; restore it from version control", path.display());
            }
            review.add_constraints((before, &constraints), &run.constraints());
        }
        Some(None) => review.lack_constraints(),
        None => {}
    }

    if base == Base::Inventory {
        review.add_rules(run.rules.changes(path)?);
    }
    let semantics = workspace.semantics_rows()?;
    review.add_unreviewed(&run.output.resources, &semantics);
    review.add_rows(before, &semantics);
    Ok(review)
}
