//! Reads schemas from files, folders, zip archives and the CloudFormation registry.

use std::collections::{BTreeMap, BTreeSet};
use std::error::Error;
use std::fs::{self, File};
use std::io::{self, BufReader, Read};
use std::path::{Path, PathBuf};

use cfn::schema::{document, faults, is_type_configuration};

use super::{Arguments, Document, MAX_SCHEMA_BYTES, PackageError};
use crate::aws::identity::{self, Resolver};
use crate::aws::services::Services;
use crate::config::{self, Connection};

/// An object with none of these keys is some other JSON file, such as a test input in a handler archive.
const SCHEMA_KEYS: [&str; 4] = ["typeName", "properties", "primaryIdentifier", "handlers"];

/// The schemas that have been read.
#[derive(Debug, Default)]
pub(crate) struct Sources {
    pub documents: Vec<Document>,
    pub warnings: Vec<String>,
    bytes_read: usize,
}

impl Sources {
    /// Reads the `--type` arguments with DescribeType.
    pub(crate) async fn from_registry(
        arguments: &Arguments,
        variables: fn(&str) -> Option<String>,
    ) -> Result<Self, PackageError> {
        let mut sources = Self::default();
        let Some(first) = arguments.types.first() else { return Ok(sources) };
        let failed = |type_name: &str, cause| PackageError::Registry { type_name: type_name.to_owned(), cause };
        let services = connect(arguments, variables, &mut sources.warnings)
            .map_err(|error| failed(first.as_str(), error.to_string()))?;
        for type_name in BTreeSet::from_iter(arguments.types.iter().map(cfn::TypeName::as_str)) {
            let json = services.describe_type(type_name).await.map_err(|error| failed(type_name, error.to_string()))?;
            sources.add(format!("--type {type_name}"), json.as_bytes())?;
        }
        Ok(sources)
    }

    /// Reads files, folders and archives. A file may be skipped, so that a shell pattern can match more than schemas.
    pub(crate) fn add_paths(&mut self, paths: &[PathBuf]) -> Result<(), PackageError> {
        for path in paths {
            let count = self.documents.len();
            if path.is_dir() {
                self.add_folder(path)?;
            } else if has_extension(path, "zip") {
                self.add_archive(path)?;
            } else {
                self.add(path.display().to_string(), open(path)?)?;
                continue;
            }
            self.require_more_than(count, path)?;
        }
        paths.first().map_or(Ok(()), |path| self.require_more_than(0, path))
    }

    fn require_more_than(&self, count: usize, path: &Path) -> Result<(), PackageError> {
        if self.documents.len() > count { Ok(()) } else { Err(PackageError::NoSchemas(path.display().to_string())) }
    }

    fn add_folder(&mut self, folder: &Path) -> Result<(), PackageError> {
        let paths: io::Result<BTreeSet<_>> =
            fs::read_dir(folder).and_then(|entries| entries.map(|entry| Ok(entry?.path())).collect());
        let paths = paths.map_err(|error| PackageError::unreadable(folder.display(), error))?;
        paths
            .iter()
            .filter(|path| is_visible_json(path))
            .try_for_each(|path| self.add(path.display().to_string(), open(path)?))
    }

    fn add_archive(&mut self, path: &Path) -> Result<(), PackageError> {
        let failed = |error| PackageError::unreadable(path.display(), error);
        let mut archive = zip::ZipArchive::new(BufReader::new(open(path)?)).map_err(failed)?;
        for index in 0..archive.len() {
            let entry = archive.by_index(index).map_err(failed)?;
            let name = entry.name().map_err(failed)?.into_owned();
            if is_visible_json(Path::new(&name)) {
                self.add(format!("{}: {name}", path.display()), entry)?;
            }
        }
        Ok(())
    }

    fn add(&mut self, origin: String, reader: impl Read) -> Result<(), PackageError> {
        let mut bytes = Vec::new();
        let read = reader.take(MAX_SCHEMA_BYTES as u64 + 1).read_to_end(&mut bytes);
        self.bytes_read += read.map_err(|error| PackageError::unreadable(&origin, error))?;
        if self.bytes_read > MAX_SCHEMA_BYTES {
            return Err(PackageError::SchemasTooLarge(origin));
        }
        if is_type_configuration(&origin, &bytes) {
            return Ok(());
        }
        if std::str::from_utf8(&bytes).is_err() {
            return Err(PackageError::schema(&origin, "the schema is not encoded as UTF-8"));
        }
        let (json, duplicate_keys) = document(&bytes).map_err(|error| PackageError::schema(&origin, error))?;
        if json.is_object() && SCHEMA_KEYS.iter().all(|key| json.get(key).is_none()) {
            self.warnings.push(format!("skipped {origin}, which is not a resource schema"));
            return Ok(());
        }
        let faults = duplicate_keys.into_iter().chain(faults(&json));
        self.warnings.extend(faults.map(|fault| format!("{origin} at {}: {}", fault.pointer, fault.what)));
        self.documents.push(Document { origin, json });
        Ok(())
    }
}

/// Connects with the environment's settings, because `pulumi package add` passes no stack configuration.
fn connect(
    arguments: &Arguments,
    variables: fn(&str) -> Option<String>,
    warnings: &mut Vec<String>,
) -> Result<Services, Box<dyn Error>> {
    let flags = [("region", &arguments.region), ("profile", &arguments.profile)];
    let settings: BTreeMap<_, _> =
        flags.into_iter().filter_map(|(key, flag)| Some((key.to_owned(), flag.clone()?))).collect();
    let no_args = value::Map::new();
    let configuration = config::read(&no_args, &settings, &variables)?;
    let connection = Connection::read(&no_args, &settings)?;
    if arguments.region.is_none() && Resolver::load(&connection, &variables).fallback_region().is_none() {
        return Err("no region is set".into());
    }
    let session = identity::connect_with(&configuration, &connection, &variables, warnings)?;
    Ok(Services::new(&session, &configuration, connection.s3_use_path_style))
}

/// Opens a regular file. A named pipe could block forever.
fn open(path: &Path) -> Result<File, PackageError> {
    let file = fs::metadata(path).and_then(|metadata| match metadata.is_file() {
        true => File::open(path),
        false => Err(io::Error::other("not a regular file")),
    });
    file.map_err(|error| PackageError::unreadable(path.display(), error))
}

/// Excludes hidden files, such as the `._*` companions that macOS adds to archives.
fn is_visible_json(path: &Path) -> bool {
    has_extension(path, "json") && path.file_name().is_some_and(|name| !name.as_encoded_bytes().starts_with(b"."))
}

fn has_extension(path: &Path, expected: &str) -> bool {
    path.extension().is_some_and(|extension| extension.eq_ignore_ascii_case(expected))
}
