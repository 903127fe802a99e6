//! Reads the server's surroundings: environment variables, installed programs, paths, the host name and the clock.
#![allow(clippy::disallowed_methods, reason = "this is the only module that reads the environment")]

use std::env::{self, consts::EXE_SUFFIX};
use std::ffi::OsString;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::SystemTime;

use crate::backend::{self, Connection};
use crate::error::{Error, Result};
use crate::owner;

pub(crate) const TOKEN_VARIABLE: &str = "UBX_TOKEN";

/// Returns the access token. No flag takes it, because other users can read a command line.
pub(crate) fn token(file: Option<&Path>) -> Result<Option<String>> {
    // The path is not reported, because it may be the token itself.
    let unreadable = |error| {
        let reason =
            format!("cannot read the file: {error}; pass the path of a file, or the token in {TOKEN_VARIABLE}");
        Error::invalid("--token-file", reason)
    };
    let token = match file {
        Some(path) => Some(encoding_rs::UTF_8.decode(&fs::read(path).map_err(unreadable)?).0.into_owned()),
        // An empty value is kept and then rejected: it usually comes from a secret that is missing.
        None => env::var_os(TOKEN_VARIABLE).map(|token| token.to_string_lossy().into_owned()),
    };
    Ok(token.map(|token| token.trim().to_owned()))
}

/// Returns the name that the engine writes into its locks, or an empty string.
pub(crate) fn host_name() -> String {
    let uname = |_| Command::new("uname").arg("-n").output().map(|output| output.stdout);
    String::from_utf8_lossy(&fs::read("/proc/sys/kernel/hostname").or_else(uname).unwrap_or_default()).trim().to_owned()
}

pub(crate) fn now() -> time::OffsetDateTime {
    SystemTime::now().into()
}

/// Returns the backend that the Pulumi CLI would use in the server's folder.
pub(crate) fn backend() -> Result<Option<Connection>> {
    let resolve = |path: &str| canonical_folder(&expand_home(if path.is_empty() { "." } else { path }));
    variable(backend::VARIABLE).map(|url| Connection::from_variable(&url.to_string_lossy(), resolve)).transpose()
}

/// Replaces a leading `~`, as the Pulumi CLI does in the path of a backend.
pub(crate) fn expand_home(path: &str) -> String {
    match path.strip_prefix('~').filter(|rest| rest.is_empty() || rest.starts_with('/')).zip(env::home_dir()) {
        Some((rest, home)) => format!("{}{rest}", home.display()),
        None => path.to_owned(),
    }
}

/// Returns the name of an absolute `folder` in its Git repository. `None` without Git, a repository or an origin.
pub(crate) fn repository_folder(folder: &str) -> Option<String> {
    let git = |arguments: &[&str]| {
        // A Git hook sets these variables for its own repository.
        let mut git = Command::new("git");
        let output = git.args(arguments).current_dir(folder).env_remove("GIT_DIR").env_remove("GIT_WORK_TREE").output();
        let stdout = output.ok().filter(|output| output.status.success())?.stdout;
        Some(String::from_utf8(stdout).ok()?.trim_end_matches('\n').to_owned())
    };
    owner::repository_folder(&git(&["remote", "get-url", "origin"])?, &git(&["rev-parse", "--show-prefix"])?)
}

/// Returns the name that identifies a folder, which need not exist. A relative path starts at the server's folder.
pub(crate) fn canonical_folder(path: &str) -> String {
    let absolute = std::path::absolute(path).unwrap_or_default();
    // The links above a folder are still resolved after it has moved away.
    let resolve = |parent: &Path| Some(parent.canonicalize().ok()?.join(absolute.strip_prefix(parent).ok()?));
    let resolved = absolute.ancestors().find_map(resolve).unwrap_or_else(|| absolute.clone());
    resolved.components().collect::<PathBuf>().to_string_lossy().trim_start_matches(r"\\?\").to_owned()
}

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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn token_file_is_read_as_editors_and_powershell_save_it() {
        let file = tempfile::NamedTempFile::new().unwrap();
        let utf16 = Vec::from_iter("\u{feff}abc\r\n".encode_utf16().flat_map(u16::to_le_bytes));
        for bytes in [b"abc", "\u{feff}abc\r\n".as_bytes(), &utf16] {
            fs::write(&file, bytes).unwrap();
            assert_eq!(token(Some(file.path())).unwrap().as_deref(), Some("abc"));
        }
    }
}
