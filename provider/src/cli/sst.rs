//! Projects of SST, which writes a new `Pulumi.yaml` for each run and loads plugins only from its own cache.
//!
//! The recipe leaves `protectData` unset, because `sst remove` would otherwise fail halfway on the stage of a pull
//! request.

use std::env::consts::OS;
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use aws::config::lock;
use lifecycle::diagnostics::{own_command, shell_quote};
use semver::Version;

use super::project::{PACKAGE, Project};
use super::variable;

const CONFIG_FILE: &str = "sst.config.ts";
const INSTALLED_SDK: &str = ".sst/platform/node_modules/@pulumi/aws-native/package.json";

pub(super) struct Sst {
    pub(super) file: PathBuf,
    /// The Pulumi home that SST sets.
    pub(super) home: PathBuf,
}

impl Sst {
    /// The SST project around the working directory, unless the Pulumi project is at least as near.
    pub(super) fn find(project: Option<&Project>) -> Result<Option<Self>> {
        let start = std::env::current_dir()?;
        let nearer = start.ancestors().take_while(|folder| project.is_none_or(|project| project.directory != *folder));
        let Some(file) = nearer.map(|folder| folder.join(CONFIG_FILE)).find(|file| file.is_file()) else {
            return Ok(None);
        };
        let folder = config_folder().context("cannot determine SST's folder, because the home directory is unknown")?;
        Ok(Some(Self { file, home: folder.join("sst") }))
    }

    /// Like [`Self::find`], for advice that must not fail its command.
    pub(super) fn current() -> Option<Self> {
        Self::find(Project::find().ok().flatten().as_ref()).ok().flatten()
    }

    /// The SDK's version in the configuration or else in the installed package.
    pub(super) fn version(&self) -> Option<Version> {
        let installed = || {
            let package = fs::read(self.file.with_file_name(INSTALLED_SDK)).ok()?;
            Version::parse(serde_json::from_slice::<serde_json::Value>(&package).ok()?["version"].as_str()?).ok()
        };
        fs::read_to_string(&self.file).ok().and_then(|source| declared_version(&source)).or_else(installed)
    }

    /// The command that copies the running binary into SST's cache.
    pub(super) fn install_command(&self, version: &str) -> String {
        let home = shell_quote(&self.home.to_string_lossy());
        format!("PULUMI_HOME={home} {}", own_command(&format!("install --as {version}")))
    }

    /// The steps that switch the project. SST drops a setting that is a boolean or a number.
    pub(super) fn recipe(&self, version: Option<&Version>, has_lock: bool) -> String {
        let known = version.cloned().or_else(|| self.version());
        let version = known.as_ref().map_or_else(|| "<VERSION>".to_owned(), Version::to_string);
        let install = self.install_command(&version);
        let lock = if has_lock { format!(", {}: \"{}\"", lock::KEY, lock::VALUE) } else { String::new() };
        let placeholder =
            if known.is_some() { "" } else { "\n<VERSION> stands for the version of the aws-native SDK." };
        format!(
            "SST loads plugins only from its own cache. Run this on each machine and in CI, also after an SDK upgrade:\n  \
             {install}\n\
             Add these settings to `providers` in {CONFIG_FILE}, as strings, and run `sst deploy` for each stage:\n  \
             \"{PACKAGE}\": {{ version: \"{version}\", region: \"<REGION>\"{lock} }}\n\
             `sst deploy` then asks for consent before it deletes data. To stop `sst remove` too, add \
             `protectData: \"true\"`, only for lasting stages.{placeholder}"
        )
    }
}

/// The folder of Go's `os.UserConfigDir`.
fn config_folder() -> Option<PathBuf> {
    let in_home = |path: &str| Some(Path::new(&variable("HOME")?).join(path));
    match OS {
        "windows" => variable("AppData").map(PathBuf::from),
        "macos" => in_home("Library/Application Support"),
        _ => variable("XDG_CONFIG_HOME").map(PathBuf::from).or_else(|| in_home(".config")),
    }
}

/// Finds `"aws-native": "1.84.0"`, or `"aws-native": {version: "1.84.0"}`. Anything computed is not found.
fn declared_version(source: &str) -> Option<Version> {
    const QUOTES: [char; 3] = ['"', '\'', '`'];
    fn after_key(rest: &str) -> Option<&str> {
        Some(rest.trim_start_matches(QUOTES).trim_start().strip_prefix(':')?.trim_start())
    }
    let literal = |rest: &str| Version::parse(rest.strip_prefix(QUOTES)?.split(QUOTES).next()?).ok();

    let code = Vec::from_iter(source.lines().filter(|line| !line.trim_start().starts_with("//"))).join("\n");
    let value = code.split(PACKAGE).skip(1).find_map(after_key)?;
    let Some(object) = value.strip_prefix('{') else { return literal(value) };

    // Keep the object's own properties, since a nested one may have a tag named `version`.
    let mut depth = 1;
    let own = object.chars().map_while(|it| {
        depth += i32::from(it == '{') - i32::from(it == '}');
        (depth > 0).then_some(if depth == 1 { it } else { ' ' })
    });
    String::from_iter(own).split("version").skip(1).find_map(|rest| literal(after_key(rest)?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_literal_version_of_this_package_is_found() {
        for (source, expected) in [
            (r#"providers: { aws: "7.0.0", "aws-native": "1.84.0" }"#, Some("1.84.0")),
            ("'aws-native' : {\r\n  region: 'eu-west-1',\r\n  'version': '1.80.0',\r\n}", Some("1.80.0")),
            (r#""aws-native": { defaultTags: { tags: { version: "2.0.0" } }, version: "1.84.0" }"#, Some("1.84.0")),
            ("// \"aws-native\": \"1.0.0\",\n\"aws-native\": \"1.84.0\"", Some("1.84.0")),
            (r#""aws-native": { region: "eu-west-1" }, aws: { version: "7.0.0" }"#, None),
            (r#""aws-native": true, aws: "7.0.0""#, None),
            (r#""aws-native": { version }"#, None),
            (r#"import * as native from "@pulumi/aws-native";"#, None),
        ] {
            assert_eq!(declared_version(source).map(|it| it.to_string()).as_deref(), expected, "{source}");
        }
    }
}
