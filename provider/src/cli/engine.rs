//! Runs the Pulumi CLI on `PATH`.

use std::process::Command;

use anyhow::{Context, Result};
use semver::Version;

/// The CLI, without the requests to Pulumi's servers that a command does not need.
pub(super) fn command() -> Command {
    let mut command = Command::new("pulumi");
    command.env("PULUMI_SKIP_UPDATE_CHECK", "true").env("PULUMI_HIDE_NOTIFICATIONS", "true");
    // Without a login, the CLI could otherwise create a Pulumi Cloud account.
    command.env("PULUMI_ENABLE_AUTOMATIC_AGENT_SIGNUP", "false");
    command
}

pub(super) fn version() -> Result<Version> {
    let output = command().arg("version").output().context("failed to run `pulumi`")?;
    let printed = String::from_utf8_lossy(&output.stdout);
    Version::parse(printed.trim().trim_start_matches('v')).ok().context("`pulumi version` printed no version")
}
