//! Records the git commit and sets linker options.
#![allow(clippy::disallowed_methods, reason = "a build script reads Cargo's environment")]

#[path = "build/linker.rs"]
mod linker;

use std::process::Command;

// Cargo.toml says why this is a dependency.
use getrandom as _;

fn main() {
    record_commit();
    linker::configure();
}

/// Sets `GIT_COMMIT` for `--version`. Development builds update it only when the sources change, so that a commit
/// alone does not recompile the crate.
fn record_commit() {
    println!("cargo::rerun-if-changed=src");
    if is_release()
        && let Some(reflog) = rev_parse(&["--git-path", "logs/HEAD"])
    {
        println!("cargo::rerun-if-changed={reflog}");
    }
    println!("cargo::rustc-env=GIT_COMMIT={}", rev_parse(&["--short", "HEAD"]).as_deref().unwrap_or("unknown"));
}

/// Whether the profile is `release` or inherits from it.
fn is_release() -> bool {
    std::env::var("PROFILE").is_ok_and(|profile| profile == "release")
}

fn rev_parse(arguments: &[&str]) -> Option<String> {
    let output = Command::new("git").args(["--git-dir=../.git", "rev-parse"]).args(arguments).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).trim().to_owned())
}
