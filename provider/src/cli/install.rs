//! The `install` and `uninstall` commands.

use std::io::Write;

use anyhow::{Context, Result};
use semver::Version;

use super::plugin_cache::{PluginCache, Uninstalled, is_this_provider};
use super::{PROGRAM, VERSION, plugin_report};

pub(super) fn install(mut versions: Vec<Version>, out: &mut impl Write) -> Result<()> {
    let cache = PluginCache::locate()?;
    let source = std::env::current_exe().context("failed to locate the running binary")?;
    if versions.is_empty() {
        versions.push(Version::parse(VERSION)?);
    }
    for version in &versions {
        let binary = cache.binary(version);
        let backup =
            cache.install(version, &source).with_context(|| format!("failed to install {}", binary.display()))?;
        writeln!(out, "Installed as aws-native {version}: {}", binary.display())?;
        if let Some(backup) = backup {
            writeln!(out, "Kept the previous plugin: {}", backup.display())?;
        }
    }
    writeln!(out, "To undo this, run `{PROGRAM} uninstall`.")?;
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
        match cache.uninstall(version).with_context(|| format!("failed to uninstall aws-native {version}"))? {
            Uninstalled::Restored => writeln!(out, "Restored the previous plugin for aws-native {version}.")?,
            Uninstalled::Removed => writeln!(out, "Removed aws-native {version}.")?,
        }
    }
    warn(&versions, false, out)
}

fn warn(versions: &[Version], is_installed: bool, out: &mut impl Write) -> Result<()> {
    for warning in plugin_report::warnings(versions, is_installed) {
        writeln!(out, "warning: {warning}")?;
    }
    Ok(())
}
