//! `generate --schemas`: moves the pins to another version.
//!
//! The new packages and lock file wait in a scratch folder. The lock file is then written after the outputs, so a
//! failed or interrupted refresh never leaves new pins with old outputs.

use std::fs;

use anyhow::{Context, Result, bail};
use codegen::fetch::lock::Lock;
use codegen::fetch::resolve::{Version, resolve};
use codegen::fetch::{download, npm};

use super::console::Console;
use super::files::{optional, remove_folder};
use super::generate::{self, Options};
use super::workspace::Workspace;
use super::{InputArgs, accepted, files};

pub fn refresh(
    workspace: &Workspace,
    console: &Console,
    input: &InputArgs,
    version: &Version,
    options: &Options,
) -> Result<()> {
    let scratch = workspace.download().join("refresh");
    let _guard = download::lock_folder(&scratch)?;
    let candidate = workspace.with_candidate(scratch.join("candidate"));
    let current = Lock::read(&workspace.lock())?;
    let result = stage(&candidate, console, &current, version).and_then(|lock| {
        require_accepted(workspace, &current, &lock)?;
        generate::generate(&candidate, console, input, options)?;
        print_pins(console, &current, &lock);
        update_cache(workspace, &candidate, &lock)
    });
    result.and(remove_folder(&candidate.download()))
}

/// Downloads the new packages and writes the candidate's lock file.
fn stage(candidate: &Workspace, console: &Console, current: &Lock, version: &Version) -> Result<Lock> {
    let spinner = console.spinner(format!("downloading {} and the documentation", current.package));
    let lock = resolve(current, version, &candidate.download());
    spinner.finish_and_clear();
    let lock = lock.context("the pins are unchanged")?;
    files::write_file(&candidate.lock(), (serde_json::to_string_pretty(&lock)? + "\n").as_bytes())?;
    Ok(lock)
}

/// The next version is compared with the accepted one, so it could drop a type of the pinned one without a report.
fn require_accepted(workspace: &Workspace, current: &Lock, next: &Lock) -> Result<()> {
    let accepted = accepted::behavior(&workspace.inventory())?;
    if next.version != current.version && accepted.is_some_and(|it| it.schemas() != current.version) {
        bail!(
            "{} {} is pinned but not accepted, so the pins are unchanged: another version could drop a type that you \
             have deployed with it\n  next step: run `make accept`; if nothing uses that version, run `git checkout -- \
             cf-schemas codegen/compat generated/Cargo.toml scripts/service-names.txt` instead",
            current.package,
            current.version
        );
    }
    Ok(())
}

/// Moves the downloads into the checkout's cache. If this is interrupted, the next run repairs the cache.
fn update_cache(workspace: &Workspace, candidate: &Workspace, lock: &Lock) -> Result<()> {
    for name in [download::ARCHIVE, npm::ARCHIVE] {
        let target = workspace.download().join(name);
        optional(fs::rename(candidate.download().join(name), &target), "replace", &target)?;
    }
    download::ensure(lock, &workspace.download(), |_| ())?;
    Ok(())
}

fn print_pins(console: &Console, old: &Lock, new: &Lock) {
    let print = |package: &str, old: &str, new: &str| match old == new {
        true => console.summary(&format!("pinned {package} {new} (unchanged)")),
        false => console.summary(&format!("pinned {package} {new} (was {old})")),
    };
    print(&new.package, &old.version, &new.version);
    if let (Some(old), Some(new)) = (&old.documentation, &new.documentation) {
        print(&new.package, &old.version, &new.version);
    }
}
