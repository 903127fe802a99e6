//! Locates the executables that tests and the demo run.

use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail};

/// The repository's root folder.
#[must_use]
pub fn repository() -> PathBuf {
    // The crate `demo`, which is one level deeper, also compiles this file.
    let mut folders = Path::new(env!("CARGO_MANIFEST_DIR")).ancestors();
    folders.find(|folder| folder.ends_with("tests")).and_then(Path::parent).map(Path::to_path_buf).unwrap_or_default()
}

/// Finds a built workspace executable. The error explains how to build it.
pub fn built(name: &str) -> Result<PathBuf> {
    let program = std::env::current_exe().context("finding the running program")?;
    // With Cargo's `build.build-dir`, test executables are stored apart from the workspace's binaries.
    let default_folder = repository().join("target/debug");
    // A test runs from `PROFILE/build/PACKAGE/HASH/out`.
    let folders = program.ancestors().skip(1).take(5).chain([default_folder.as_path()]);
    match folders.map(|folder| folder.join(name)).find(|path| path.is_file()) {
        Some(path) => Ok(path),
        None => bail!("{name} is not built; run `cargo build --workspace`"),
    }
}

/// The folder with the Pulumi CLI.
pub fn tools() -> Result<PathBuf> {
    let folder = repository().join("bin/tools");
    if !folder.join("pulumi").exists() {
        bail!("pulumi is not in {}; run `make pulumi`", folder.display());
    }
    Ok(folder)
}
