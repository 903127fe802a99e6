//! Runs pip and npm.

use std::io;
use std::process::{Command, Output};

/// Windows usually has only `python` or the `py` launcher.
pub(super) const PYTHON: &[&str] = &["python3", "python", "py"];

/// On Windows, npm is a batch file, which is not found without its extension.
pub(super) const NPM: &[&str] = &["npm", "npm.cmd"];

/// The exit code of the Microsoft Store placeholder for a program that is not installed.
const NOT_INSTALLED: i32 = 9009;

/// pip lists every available version on one line.
const MAX_LINE_CHARS: usize = 240;

/// Runs the first installed program among `names`.
pub(super) fn run(names: &[&str], configure: impl Fn(&mut Command) -> &mut Command) -> io::Result<Output> {
    for name in names {
        match configure(&mut Command::new(name)).output() {
            Err(error) if error.kind() == io::ErrorKind::NotFound => {}
            Ok(output) if output.status.code() == Some(NOT_INSTALLED) => {}
            result => return result,
        }
    }
    Err(io::Error::new(io::ErrorKind::NotFound, format!("none of {} is in PATH", names.join(", "))))
}

/// Joins the last three non-empty lines of standard error. Without any, returns the exit status.
pub(super) fn failure(output: &Output) -> String {
    let text = String::from_utf8_lossy(&output.stderr);
    let lines: Vec<String> = text.lines().map(str::trim).filter(|line| !line.is_empty()).map(shorten).collect();
    match lines.as_slice() {
        [] => output.status.to_string(),
        lines => lines[lines.len().saturating_sub(3)..].join(" / "),
    }
}

fn shorten(line: &str) -> String {
    let mut characters: Vec<char> = line.chars().collect();
    if characters.len() > MAX_LINE_CHARS {
        characters.splice(MAX_LINE_CHARS / 2..characters.len() - MAX_LINE_CHARS / 2, ['…']);
    }
    characters.into_iter().collect()
}
