//! Writes a project and prints diagnostics.

use std::fs;
use std::io::{self, Write as _};
use std::path::{Component, Path};

use crate::diagnostic::{Diagnostic, error};
use crate::translate::Project;

/// Fails if `directory` already has one of `files`.
pub(crate) fn reject_existing<'a>(
    directory: &Path,
    files: impl IntoIterator<Item = &'a str>,
    help: &str,
) -> Result<(), Diagnostic> {
    let existing: Vec<_> = files.into_iter().filter(|file| directory.join(file).symlink_metadata().is_ok()).collect();
    if existing.is_empty() {
        return Ok(());
    }
    let message = format!("the project could overwrite files in {}: {}", directory.display(), existing.join(", "));
    Err(error(None, message, help))
}

/// Writes all files to a temporary directory first, so that a full disk leaves no partial project.
pub(crate) fn write(project: &Project, directory: &Path) -> Result<(), Diagnostic> {
    write_files(project, directory).map_err(|cause| {
        let message = format!("failed to write the project to {}: {cause}", directory.display());
        error(None, message, "choose a directory that you can write to")
    })
}

fn write_files(project: &Project, directory: &Path) -> io::Result<()> {
    fs::create_dir_all(directory)?;
    let staging = tempfile::tempdir_in(directory)?;
    for (index, (file, text)) in project.iter().enumerate() {
        // Parts of a file name come from the template.
        if !Path::new(file).components().all(|part| matches!(part, Component::Normal(_))) {
            return Err(io::Error::other(format!("{file} is outside the project")));
        }
        if directory.join(file).is_dir() {
            return Err(io::Error::other(format!("{file} is a directory")));
        }
        fs::write(staging.path().join(index.to_string()), text)?;
        fs::create_dir_all(directory.join(file).parent().unwrap_or(directory))?;
    }
    for (index, file) in project.keys().enumerate() {
        fs::rename(staging.path().join(index.to_string()), directory.join(file))?;
    }
    Ok(())
}

/// Prints the `noun` that a command produces. A reader that has closed the pipe is no error.
pub(crate) fn to_stdout(noun: &str, text: &str) -> Result<(), Diagnostic> {
    match io::stdout().lock().write_all(text.as_bytes()) {
        Err(cause) if cause.kind() != io::ErrorKind::BrokenPipe => {
            Err(error(None, format!("failed to print the {noun}: {cause}"), "check the redirection"))
        }
        _ => Ok(()),
    }
}

/// Prints a line on stderr, ignoring errors.
pub(crate) fn print(message: &impl ToString) {
    let _ = writeln!(io::stderr().lock(), "{}", printable(&message.to_string()));
}

/// Escapes control characters other than `\n`, with which a name in a template could command the terminal.
pub(crate) fn printable(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    for character in text.chars() {
        if character.is_control() && character != '\n' {
            escaped.extend(character.escape_default());
        } else {
            escaped.push(character);
        }
    }
    escaped
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn path_outside_the_project_writes_nothing() {
        let parent = tempfile::tempdir().unwrap();
        let directory = parent.path().join("project");
        let project = ["main.pp", "z/../../main.pp"].map(|file| (file.to_owned(), String::new())).into();
        assert!(write(&project, &directory).unwrap_err().message.ends_with("z/../../main.pp is outside the project"));
        assert_eq!(fs::read_dir(&directory).unwrap().count(), 0);
        assert_eq!(fs::read_dir(&parent).unwrap().count(), 1);
    }

    #[test]
    fn directory_in_place_of_a_file_writes_nothing() {
        let directory = tempfile::tempdir().unwrap();
        fs::create_dir(directory.path().join("main.pp")).unwrap();
        let project = ["Pulumi.yaml", "main.pp"].map(|file| (file.to_owned(), String::new())).into();
        assert!(write(&project, directory.path()).unwrap_err().message.ends_with("main.pp is a directory"));
        assert_eq!(fs::read_dir(&directory).unwrap().count(), 1);
    }

    #[test]
    fn control_characters_are_escaped() {
        assert_eq!(printable("a\u{1b}[2J\r\né"), "a\\u{1b}[2J\\r\né");
    }
}
