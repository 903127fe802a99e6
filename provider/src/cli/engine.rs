//! Reads the version of the Pulumi CLI on `PATH`.

use std::process::Command;

use anyhow::{Context, Result};
use semver::Version;

pub(super) fn version() -> Result<Version> {
    let output = Command::new("pulumi")
        .arg("version")
        .env("PULUMI_SKIP_UPDATE_CHECK", "true")
        .output()
        .context("failed to run `pulumi`")?;
    let printed = String::from_utf8_lossy(&output.stdout);
    Version::parse(printed.trim().trim_start_matches('v')).ok().context("`pulumi version` printed no version")
}
