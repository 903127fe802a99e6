//! Reads the settings that the server shares with the engine.
#![allow(clippy::disallowed_methods, reason = "this is the only module that reads the environment")]

use std::env::{self, consts::EXE_SUFFIX};
use std::ffi::OsString;
use std::fs;
use std::path::{Path, PathBuf};

use crate::error::{Error, Result};

pub(crate) fn passphrase() -> Result<String> {
    env::var("PULUMI_CONFIG_PASSPHRASE").or_else(|_| {
        let path = variable("PULUMI_CONFIG_PASSPHRASE_FILE").ok_or(Error::MissingPassphrase)?;
        Ok(fs::read_to_string(&path).map_err(Error::io(&path))?.trim().to_owned())
    })
}

pub(crate) fn python() -> PathBuf {
    variable("PULUMI_PYTHON_CMD").unwrap_or_else(|| if cfg!(windows) { "python" } else { "python3" }.into()).into()
}

pub(crate) fn pulumi() -> Result<PathBuf> {
    on_path("pulumi")
        .ok_or_else(|| Error::Process("`pulumi` is not on the server's PATH; install the Pulumi CLI".into()))
}

/// Finds a plugin as the engine does: on `PATH`, beside the CLI, or the newest installed version.
pub(crate) fn plugin(kind: &str, name: &str) -> Option<PathBuf> {
    let file = format!("pulumi-{kind}-{name}");
    let bundled = || executable(on_path("pulumi")?.canonicalize().ok()?.parent()?, &file);
    on_path(&file).or_else(bundled).or_else(|| {
        let home = variable("PULUMI_HOME").map(PathBuf::from).or_else(|| Some(env::home_dir()?.join(".pulumi")))?;
        let prefix = format!("{kind}-{name}-v");
        let installed = fs::read_dir(home.join("plugins")).ok()?.flatten().filter_map(|folder| {
            let version = semver::Version::parse(folder.file_name().to_str()?.strip_prefix(&prefix)?).ok()?;
            Some((version, executable(&folder.path(), &file)?))
        });
        installed.max().map(|(_, path)| path)
    })
}

fn on_path(name: &str) -> Option<PathBuf> {
    env::split_paths(&variable("PATH")?).find_map(|folder| executable(&folder, name))
}

fn executable(folder: &Path, name: &str) -> Option<PathBuf> {
    std::path::absolute(folder.join(format!("{name}{EXE_SUFFIX}"))).ok().filter(|path| path.is_file())
}

fn variable(name: &str) -> Option<OsString> {
    env::var_os(name).filter(|value| !value.is_empty())
}
