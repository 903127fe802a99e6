//! File system helpers. Those that read or remove treat a missing path as empty.

use std::fs;
use std::io::{self, Write as _};
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};

/// Maps "not found" to `None`, and adds the path and `action` to any other error.
pub fn optional<T>(result: io::Result<T>, action: &str, path: &Path) -> Result<Option<T>> {
    match result {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
        result => result.map(Some).with_context(|| format!("{}: cannot {action}", path.display())),
    }
}

pub fn read_optional(path: &Path) -> Result<Option<String>> {
    optional(read_text(path), "read", path)
}

/// Reads UTF-8, or what a byte order mark selects.
pub fn read_text(path: &Path) -> io::Result<String> {
    match encoding_rs::UTF_8.decode(&fs::read(path)?) {
        (_, _, true) => Err(io::Error::new(io::ErrorKind::InvalidData, "it is not UTF-8; save it as UTF-8")),
        (text, _, false) => Ok(text.into_owned()),
    }
}

/// Writes one file atomically, unless it is unchanged. A kill may leave a file whose name starts with a dot.
pub fn write_file(path: &Path, contents: &[u8]) -> Result<()> {
    if fs::read(path).is_ok_and(|bytes| bytes == contents) {
        return Ok(());
    }
    let write = || -> io::Result<()> {
        // `NamedTempFile::new_in` would make the file private.
        let folder = path.parent().unwrap_or(path);
        let mut file = tempfile::Builder::new().make_in(folder, |path| fs::File::create_new(path))?;
        file.write_all(contents)?;
        file.persist(path)?;
        Ok(())
    };
    write().with_context(|| format!("{}: cannot write", path.display()))
}

/// Returns the sorted entries of a folder.
pub fn list_folder(folder: &Path) -> Result<Vec<PathBuf>> {
    let entries = fs::read_dir(folder).and_then(|entries| entries.map(|entry| Ok(entry?.path())).collect());
    let mut paths: Vec<PathBuf> = optional(entries, "list", folder)?.unwrap_or_default();
    paths.sort();
    Ok(paths)
}

pub fn remove_file(path: &Path) -> Result<()> {
    optional(fs::remove_file(path), "remove", path).map(drop)
}

pub fn remove_folder(path: &Path) -> Result<()> {
    optional(fs::remove_dir_all(path), "remove", path).map(drop)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_is_read_as_editors_and_powershell_save_it() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("saved");
        let utf16 = Vec::from_iter("\u{feff}é\r\n".encode_utf16().flat_map(u16::to_le_bytes));
        for bytes in ["é\r\n".as_bytes(), "\u{feff}é\r\n".as_bytes(), &utf16] {
            write_file(&path, bytes).unwrap();
            assert_eq!(read_text(&path).unwrap(), "é\r\n");
        }
        write_file(&path, b"\xe9").unwrap();
        assert!(format!("{:#}", read_optional(&path).unwrap_err()).ends_with("save it as UTF-8"));
        assert_eq!(list_folder(folder.path()).unwrap(), [path]);
    }
}
