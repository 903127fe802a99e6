//! Reads one schema source: a directory tree, archive, bundle, file or list of strings.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::io::Read;
use std::path::{Path, PathBuf};

use cfn::bundle::Bundle;
use serde::Deserialize;

use super::library::SchemaSource;
use crate::error::EmulatorError;

/// The maximum size of a schema file in a directory or archive, far above that of any published schema.
const MAX_FILE_BYTES: u64 = 16 << 20;

/// The maximum unpacked size of an archive.
const MAX_ARCHIVE_BYTES: usize = 512 << 20;

/// Stops the traversal of symlink cycles.
const MAX_DIRECTORY_DEPTH: usize = 16;

/// The content of one source.
#[derive(Debug, Default)]
pub(super) struct Root {
    /// The name in reports.
    pub(super) name: PathBuf,
    pub(super) bundle: Option<Cow<'static, [u8]>>,
    /// Types in the bundle.
    pub(super) bundled: Vec<String>,
    /// File name and content by type.
    pub(super) files: BTreeMap<String, (String, Box<str>)>,
    /// Files that are unreadable, too large or not resource schemas, with the reason.
    pub(super) skipped: Vec<(String, String)>,
}

impl Root {
    /// Reads a source that is not layered.
    pub(super) fn read(source: &SchemaSource) -> Result<Root, EmulatorError> {
        let mut root = Root { name: name(source), ..Root::default() };
        match source {
            SchemaSource::Embedded => root.add_bundle(Cow::Borrowed(generated::RESOURCE_SCHEMAS_ZST))?,
            SchemaSource::Texts(strings) => {
                for (index, text) in strings.iter().enumerate() {
                    root.add(&format!("#{index}"), text.clone())?;
                }
            }
            SchemaSource::Path(path) if path.is_dir() => root.add_folder(path, 0)?,
            SchemaSource::Path(path) => {
                let bytes = std::fs::read(path).map_err(|error| root.error(error))?;
                if bytes.starts_with(b"PK") {
                    root.add_zip(bytes)?;
                } else if path.extension().is_some_and(|extension| extension == "json") {
                    root.add_bytes(&path.to_string_lossy(), bytes)?;
                } else {
                    root.add_bundle(Cow::Owned(bytes))?;
                }
            }
            // The caller has already expanded the outer layers.
            SchemaSource::Layers(_) => return Err(root.error("schema layers cannot be nested")),
        }

        if root.bundled.is_empty() && root.files.is_empty() {
            let first = root.skipped.first().map_or_else(String::new, |(file, reason)| format!("; {file}: {reason}"));
            return Err(root.error(format!("no resource type schema found{first}")));
        }
        Ok(root)
    }

    fn error(&self, reason: impl ToString) -> EmulatorError {
        EmulatorError::SchemaSource { path: self.name.clone(), reason: reason.to_string() }
    }

    fn add_folder(&mut self, folder: &Path, depth: usize) -> Result<(), EmulatorError> {
        if depth > MAX_DIRECTORY_DEPTH {
            return Err(
                self.error(format!("{} is nested more than {MAX_DIRECTORY_DEPTH} directories deep", folder.display()))
            );
        }

        let failed =
            |error: std::io::Error| EmulatorError::SchemaSource { path: folder.to_owned(), reason: error.to_string() };
        let mut paths = Vec::new();
        for entry in std::fs::read_dir(folder).map_err(failed)? {
            paths.push(entry.map_err(failed)?.path());
        }
        paths.sort();

        for path in paths {
            if path.is_dir() {
                self.add_folder(&path, depth + 1)?;
            } else if path.extension().is_some_and(|extension| extension == "json") {
                let length = std::fs::metadata(&path).map_or(0, |metadata| metadata.len());
                let name = path.to_string_lossy().into_owned();
                match std::fs::read(&path) {
                    _ if length > MAX_FILE_BYTES => self.skip(name, format!("the file exceeds {MAX_FILE_BYTES} bytes")),
                    Ok(bytes) => self.add_bytes(&name, bytes)?,
                    Err(error) => self.skip(name, error.to_string()),
                }
            }
        }
        Ok(())
    }

    fn add_zip(&mut self, bytes: Vec<u8>) -> Result<(), EmulatorError> {
        let mut archive = zip::ZipArchive::new(std::io::Cursor::new(bytes)).map_err(|error| self.error(error))?;
        let mut unpacked = 0;
        for index in 0..archive.len() {
            let file = archive.by_index(index).map_err(|error| self.error(error))?;
            let name = file.name().map_err(|error| self.error(error))?.into_owned();
            if !name.ends_with(".json") {
                continue;
            }

            let mut bytes = Vec::new();
            file.take(MAX_FILE_BYTES + 1)
                .read_to_end(&mut bytes)
                .map_err(|error| self.error(format!("{name}: {error}")))?;
            unpacked += bytes.len();
            if unpacked > MAX_ARCHIVE_BYTES {
                return Err(self.error(format!("it unpacks to more than {MAX_ARCHIVE_BYTES} bytes")));
            }

            if bytes.len() as u64 > MAX_FILE_BYTES {
                self.skip(name, format!("the file exceeds {MAX_FILE_BYTES} bytes"));
            } else {
                self.add_bytes(&name, bytes)?;
            }
        }
        Ok(())
    }

    fn add_bundle(&mut self, bytes: Cow<'static, [u8]>) -> Result<(), EmulatorError> {
        let bundle = Bundle::open(&bytes).map_err(|error| {
            self.error(format!("expected a directory, .zip archive, .json file or bundle: {error}"))
        })?;
        self.bundled = bundle.type_names().map(str::to_owned).collect();
        self.bundle = Some(bytes);
        Ok(())
    }

    fn add_bytes(&mut self, file: &str, bytes: Vec<u8>) -> Result<(), EmulatorError> {
        match crate::codec::text::decode(bytes) {
            Ok(text) if cfn::schema::is_type_configuration(file, text.as_bytes()) => Ok(()),
            Ok(text) => self.add(file, text),
            Err(error) => {
                self.skip(file.to_owned(), error.to_string());
                Ok(())
            }
        }
    }

    fn skip(&mut self, file: String, reason: String) {
        self.skipped.push((file, reason));
    }

    fn add(&mut self, file: &str, text: String) -> Result<(), EmulatorError> {
        let plain = text.strip_prefix('\u{feff}').unwrap_or(&text);
        let type_name = match serde_json::from_str::<Head<'_>>(plain) {
            Ok(Head { type_name: Some(type_name) }) => type_name.into_owned(),
            Ok(Head { type_name: None }) => {
                self.skip(file.to_owned(), "it has no typeName".to_owned());
                return Ok(());
            }
            Err(error) => {
                self.skip(file.to_owned(), error.to_string());
                return Ok(());
            }
        };
        if let Some((first, _)) = self.files.get(&type_name) {
            let files = [first.clone(), file.to_owned()];
            return Err(EmulatorError::DuplicateType { type_name, path: self.name.clone(), files });
        }
        self.files.insert(type_name, (file.to_owned(), plain.into()));
        Ok(())
    }
}

fn name(source: &SchemaSource) -> PathBuf {
    match source {
        SchemaSource::Embedded => PathBuf::from("the embedded schemas"),
        SchemaSource::Path(path) => path.clone(),
        SchemaSource::Texts(_) | SchemaSource::Layers(_) => PathBuf::from("the given schemas"),
    }
}

/// Deserializes only the type name, skipping the rest of the schema.
#[derive(Deserialize)]
struct Head<'t> {
    #[serde(borrow, rename = "typeName")]
    type_name: Option<Cow<'t, str>>,
}
