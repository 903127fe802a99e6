//! Reads plugin overrides and provider settings from the Pulumi project that contains the working directory.

use std::collections::BTreeMap;
use std::fs;
use std::path::PathBuf;
use std::process::Command;

use anyhow::{Context, Result, anyhow, ensure};
use serde::Deserialize;

const FILE_NAMES: [&str; 3] = ["Pulumi.json", "Pulumi.yaml", "Pulumi.yml"];

#[derive(Deserialize)]
pub(super) struct Project {
    #[serde(skip)]
    directory: PathBuf,
    plugins: Option<Plugins>,
}

#[derive(Deserialize)]
struct Plugins {
    providers: Option<Vec<Plugin>>,
}

#[derive(Deserialize)]
struct Plugin {
    name: String,
    path: PathBuf,
    version: Option<String>,
}

/// One entry of `pulumi config --json`.
#[derive(Deserialize)]
struct ConfigEntry {
    value: Option<String>,
}

impl Project {
    pub(super) fn find() -> Result<Option<Self>> {
        let current = std::env::current_dir()?;
        let mut paths = current.ancestors().flat_map(|directory| FILE_NAMES.map(|name| directory.join(name)));
        let Some(path) = paths.find(|path| path.is_file()) else { return Ok(None) };
        let source = fs::read_to_string(&path).with_context(|| format!("failed to read {}", path.display()))?;
        // The parser's own message quotes the file, which may contain secrets.
        let project: Self = serde_saphyr::from_str(&source).map_err(|error| {
            let line = error.location().map_or(1, |location| location.line());
            anyhow!("{}:{line}: invalid project file; `pulumi preview` shows details", path.display())
        })?;
        Ok(Some(Self { directory: path.with_file_name(""), ..project }))
    }

    /// The directory and version of each `aws-native` entry in `plugins.providers`.
    pub(super) fn plugins(&self) -> impl Iterator<Item = (PathBuf, Option<String>)> {
        let providers = self.plugins.iter().flat_map(|plugins| plugins.providers.iter().flatten());
        providers
            .filter(|plugin| plugin.name == "aws-native")
            .map(|plugin| (self.directory.join(&plugin.path), plugin.version.clone()))
    }
}

/// The decrypted `aws-native:*` settings of a stack, keyed as the `variables` of Configure.
pub(super) fn stack_settings(stack: Option<&str>) -> Result<BTreeMap<String, String>> {
    let output = Command::new("pulumi")
        .args(["config", "--json", "--show-secrets", "--non-interactive", "--color=never"])
        .args(stack.map(|stack| format!("--stack={stack}")))
        .output()
        .context("failed to run `pulumi`; add it to PATH")?;
    let stderr = String::from_utf8_lossy(&output.stderr);
    let cause = stderr.lines().find_map(|line| line.strip_prefix("error: ")).unwrap_or("run it for details");
    ensure!(output.status.success(), "`pulumi config` failed: {cause}");

    let entries: BTreeMap<String, ConfigEntry> =
        serde_json::from_slice(&output.stdout).ok().context("`pulumi config --json` printed unexpected output")?;
    let settings = entries.into_iter().filter_map(|(key, entry)| {
        Some((format!("aws-native:config:{}", key.strip_prefix("aws-native:")?), entry.value?))
    });
    Ok(settings.collect())
}
