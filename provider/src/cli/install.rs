//! The `install` and `uninstall` commands.

use std::env::consts::OS;
use std::io::{self, Write};

use anyhow::{Context, Result, anyhow};
use semver::Version;

use super::plugin_cache::{PluginCache, Uninstalled, is_this_provider};
use super::sst::Sst;
use super::{PROGRAM, VERSION, plugin_report, variable};
use crate::published_sdk;

pub(super) fn install(mut versions: Vec<Version>, out: &mut impl Write) -> Result<()> {
    let cache = PluginCache::locate()?;
    let source = std::env::current_exe().context("failed to locate the running binary")?;
    if versions.is_empty() {
        versions.push(Version::parse(VERSION)?);
    }
    for version in &versions {
        let binary = cache.binary(version);
        let backup = cache
            .install(version, &source)
            .map_err(|error| explain_denial(error, OS))
            .with_context(|| format!("failed to install {}", binary.display()))?;
        writeln!(out, "Installed as aws-native {version}: {}", binary.display())?;
        if let Some(backup) = backup {
            writeln!(out, "Kept the previous plugin: {}", backup.display())?;
        }
    }
    let home = if variable("PULUMI_HOME").is_some() { " with the same `PULUMI_HOME`" } else { "" };
    writeln!(out, "To undo this, run `{PROGRAM} uninstall`{home}.")?;
    if let Some(version) = versions.iter().filter(|version| published_sdk::has_version(version)).max() {
        let step = match Sst::current() {
            Some(_) => "Repeat this command with each new version.".to_owned(),
            None => format!("To keep a project switched, run `{PROGRAM} switch --as {version}` in it."),
        };
        writeln!(
            out,
            "An SDK upgrade ends this switch: the Go provider then runs again, and deletes data without consent. {step}"
        )?;
    }
    warn(&versions, true, out)
}

pub(super) fn uninstall(mut versions: Vec<Version>, out: &mut impl Write) -> Result<()> {
    let cache = PluginCache::locate()?;
    if versions.is_empty() {
        for version in cache.versions()? {
            if is_this_provider(&cache.binary(&version))? {
                versions.push(version);
            }
        }
    }
    if versions.is_empty() {
        writeln!(out, "This provider is not in the plugin cache.")?;
    }
    for version in &versions {
        let result = cache.uninstall(version).map_err(|error| explain_denial(error, OS));
        match result.with_context(|| format!("failed to uninstall aws-native {version}"))? {
            Uninstalled::Restored => writeln!(out, "Restored the previous plugin for aws-native {version}.")?,
            Uninstalled::Removed => writeln!(out, "Removed aws-native {version}.")?,
        }
    }
    warn(&versions, false, out)
}

/// Adds the next step to the errors with which Windows protects the file of a running program.
pub(super) fn explain_denial(error: anyhow::Error, os: &str) -> anyhow::Error {
    const SHARING_VIOLATION: i32 = 32;
    let is_denied = error.downcast_ref::<io::Error>().is_some_and(|error| {
        error.kind() == io::ErrorKind::PermissionDenied || error.raw_os_error() == Some(SHARING_VIOLATION)
    });
    if os == "windows" && is_denied {
        anyhow!(
            "{error:#}; Windows cannot replace or remove a running program, so run a copy from outside the plugin's \
             folder, while no deployment is running"
        )
    } else {
        error
    }
}

fn warn(versions: &[Version], is_installed: bool, out: &mut impl Write) -> Result<()> {
    for warning in plugin_report::warnings(versions, is_installed) {
        writeln!(out, "warning: {warning}")?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_denial_on_windows_advises_another_copy() {
        for (error, os, is_advised) in [
            (io::Error::from(io::ErrorKind::PermissionDenied), "windows", true),
            (io::Error::from_raw_os_error(32), "windows", true),
            (io::ErrorKind::StorageFull.into(), "windows", false),
            (io::ErrorKind::PermissionDenied.into(), "linux", false),
        ] {
            let cause = error.to_string();
            let message = explain_denial(error.into(), os).to_string();
            assert!(message.starts_with(&cause), "{message}");
            assert_eq!(message.contains("run a copy from outside"), is_advised, "{message}");
        }
    }
}
