//! Keeps the CLI's copy of an import out of Git.
//!
//! If an import fails or is declined, the CLI saves the converter's response with its secrets in clear. The conversion
//! cannot add the pattern, because Pulumi's generators overwrite `.gitignore`.

use std::fs::{self, File};
use std::io::{self, Write as _};
use std::path::Path;

use crate::adopt::Import;
use crate::conversion::output;
use crate::diagnostic::{Diagnostics, warning};
use crate::load;

const PATTERN: &str = "pulumi-import-*.json";
const RISK: &str = "Pulumi saves the secrets of a failed or declined import in such a file";

pub(super) fn keep_out_of_git(imports: &[Import], diagnostics: &mut Diagnostics) {
    let mut properties = imports.iter().flat_map(|import| import.inputs.iter().chain(import.outputs.iter()));
    // The provider's own keys, such as its copy of the inputs, are secret in every state.
    if !properties.any(|(name, value)| if name.starts_with("__") { value.unsecret() } else { value }.contains_secret())
    {
        return;
    }

    let path = load::project_directory().unwrap_or_default().join(".gitignore");
    match append(&path) {
        Ok(true) => output::print(&format!("Added {PATTERN} to .gitignore, because {RISK}")),
        Ok(false) => {}
        Err(cause) => {
            let message = format!("failed to add {PATTERN} to {}: {cause}", path.display());
            diagnostics.report(warning(None, message, format!("make Git ignore that pattern, because {RISK}")));
        }
    }
}

/// Returns whether the file lacked the pattern. Its other bytes stay.
fn append(path: &Path) -> io::Result<bool> {
    if path.symlink_metadata().is_ok_and(|metadata| !metadata.is_file()) {
        return Err(io::Error::other("Git reads it only if it is a regular file"));
    }
    let bytes = if path.exists() { fs::read(path)? } else { Vec::new() };
    if bytes.contains(&0) {
        return Err(io::Error::other("Git cannot read UTF-16, so it must be saved as UTF-8"));
    }

    let text = String::from_utf8_lossy(&bytes);
    if text.trim_start_matches('\u{feff}').lines().any(|line| line.trim_end_matches(' ') == PATTERN) {
        return Ok(false);
    }

    let ending = if text.contains("\r\n") { "\r\n" } else { "\n" };
    let start = if text.is_empty() || text.ends_with('\n') { "" } else { ending };
    File::options().create(true).append(true).open(path)?.write_all(format!("{start}{PATTERN}{ending}").as_bytes())?;
    Ok(true)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pattern_is_appended_once_on_a_line_of_its_own() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join(".gitignore");
        for (before, added) in [
            (&b""[..], "pulumi-import-*.json\n"),
            (b"caf\xe9", "\npulumi-import-*.json\n"),
            (b"venv\r\n.env", "\r\npulumi-import-*.json\r\n"),
            (b"#pulumi-import-*.json\n pulumi-import-*.json\n", "pulumi-import-*.json\n"),
            (b"\xef\xbb\xbfpulumi-import-*.json \r\n", ""),
        ] {
            fs::write(&path, before).unwrap();
            assert_eq!([(); 2].map(|()| append(&path).unwrap()), [!added.is_empty(), false]);
            assert_eq!(fs::read(&path).unwrap(), [before, added.as_bytes()].concat());
        }
    }

    #[test]
    fn file_that_git_cannot_read_is_an_error() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join(".gitignore");
        fs::write(&path, b"\xff\xfea\0").unwrap();
        assert!(append(&path).unwrap_err().to_string().contains("UTF-16"));
        assert_eq!(fs::read(&path).unwrap(), b"\xff\xfea\0");
        assert!(append(folder.path()).unwrap_err().to_string().contains("regular file"));
    }
}
