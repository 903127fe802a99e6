//! Reads schemas from files, folders, zip archives and the CloudFormation registry.

use std::collections::{BTreeMap, BTreeSet};
use std::error::Error;
use std::fs::{self, File};
use std::io::{self, BufReader, Read};
use std::path::{Path, PathBuf};

use aws::config;
use aws::identity::{self, Resolver};
use aws::services::Services;

use super::formats::Contents;
use super::layout::{self, PROJECT_FILE};
use super::{Arguments, MAX_SCHEMA_BYTES, PackageError};

/// The schemas that have been read, and the number of bytes read, which is limited.
#[derive(Debug, Default)]
pub(crate) struct Sources {
    pub contents: Contents,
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
        let services = connect(arguments, variables, &mut sources.contents.warnings)
            .map_err(|error| failed(first.as_str(), error.to_string()))?;
        for type_name in BTreeSet::from_iter(arguments.types.iter().map(cfn::TypeName::as_str)) {
            let json = services.describe_type(type_name).await.map_err(|error| failed(type_name, error.to_string()))?;
            sources.add(&format!("--type {type_name}"), json.as_bytes())?;
        }
        Ok(sources)
    }

    /// Reads files, folders and archives. A file may be skipped, so that a shell pattern can match more than schemas.
    pub(crate) fn add_paths(&mut self, paths: &[PathBuf]) -> Result<(), PackageError> {
        for path in paths {
            let (count, first_warning) = (self.count(), self.contents.warnings.len());
            if path.is_dir() {
                self.add_folder(path)?;
            } else if is_archive(path) {
                self.add_archive(path)?;
            } else {
                self.add_file(path)?;
                continue;
            }
            if self.count() == count {
                return Err(self.no_schemas(path, first_warning));
            }
        }

        if self.count() == 0
            && let Some(path) = paths.first()
        {
            return Err(self.no_schemas(path, 0));
        }
        Ok(())
    }

    fn count(&self) -> usize {
        self.contents.documents.len()
    }

    fn no_schemas(&self, path: &Path, first_warning: usize) -> PackageError {
        let skipped = self.contents.warnings.iter().skip(first_warning).map(|warning| format!("\n  {warning}"));
        PackageError::NoSchemas { path: path.display().to_string(), skipped: skipped.collect() }
    }

    /// Reads the first of these that gives a schema: the folder as a project, its JSON files, the projects below
    /// it, and its archives.
    fn add_folder(&mut self, folder: &Path) -> Result<(), PackageError> {
        let settings = folder.join(PROJECT_FILE);
        if settings.is_file() {
            let settings = self.read(&settings.display().to_string(), open(&settings)?)?;
            if let Some(schema) = layout::project_schema(folder, &settings, Path::is_file) {
                return self.add_file(&schema);
            }
        }
        let count = self.count();
        let paths = layout::entries(folder).map_err(|error| PackageError::unreadable(folder.display(), error))?;
        for path in paths.iter().filter(|path| layout::may_be_schema(path)) {
            self.add_file(path)?;
        }
        if self.count() == count {
            for project in layout::projects_below(folder) {
                self.add_folder(&project)?;
            }
        }
        if self.count() == count {
            for path in paths.iter().filter(|path| layout::has_extension(path, "zip")) {
                self.add_archive(path)?;
            }
        }
        Ok(())
    }

    /// Reads the schemas of an archive's projects, or its JSON files if no project has a schema.
    fn add_archive(&mut self, path: &Path) -> Result<(), PackageError> {
        let failed = |error| PackageError::unreadable(path.display(), error);
        let mut archive = zip::ZipArchive::new(BufReader::new(open(path)?)).map_err(failed)?;
        let mut entries = BTreeMap::new();
        for index in 0..archive.len() {
            let entry = archive.by_index_raw(index).map_err(failed)?;
            // Windows PowerShell's Compress-Archive separates folders with backslashes.
            entries.insert(PathBuf::from(entry.name().map_err(failed)?.replace('\\', "/")), index);
        }
        // Ignored folders are skipped unless they hold the only candidates, as in an archive of a `build` folder.
        if entries.keys().any(|name| layout::may_be_schema(name) && !layout::is_in_ignored_folder(name)) {
            entries.retain(|name, _| !layout::is_in_ignored_folder(name));
        }
        let origin = |name: &Path| format!("{}: {}", path.display(), name.display());
        let mut schemas = BTreeSet::new();
        for (name, index) in entries.iter().filter(|(name, _)| name.ends_with(PROJECT_FILE)) {
            let settings = self.read(&origin(name), archive.by_index(*index).map_err(failed)?)?;
            let folder = name.parent().unwrap_or(name);
            schemas.extend(layout::project_schema(folder, &settings, |schema| entries.contains_key(schema)));
        }
        for (name, index) in &entries {
            if schemas.contains(name) || (schemas.is_empty() && layout::may_be_schema(name)) {
                self.add(&origin(name), archive.by_index(*index).map_err(failed)?)?;
            }
        }
        Ok(())
    }

    fn add_file(&mut self, path: &Path) -> Result<(), PackageError> {
        self.add(&path.display().to_string(), open(path)?)
    }

    fn add(&mut self, origin: &str, reader: impl Read) -> Result<(), PackageError> {
        let bytes = self.read(origin, reader)?;
        self.contents.add_file(origin, &bytes)
    }

    fn read(&mut self, origin: &str, reader: impl Read) -> Result<Vec<u8>, PackageError> {
        let mut bytes = Vec::new();
        let read = reader.take(MAX_SCHEMA_BYTES as u64 + 1).read_to_end(&mut bytes);
        self.bytes_read += read.map_err(|error| PackageError::unreadable(origin, error))?;
        if self.bytes_read > MAX_SCHEMA_BYTES {
            Err(PackageError::SchemasTooLarge(origin.to_owned()))
        } else {
            Ok(bytes)
        }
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
    let configuration = config::read(&no_args, &settings, None, &variables)?;
    if arguments.region.is_none() && Resolver::load(&configuration.connection, &variables).fallback_region().is_none() {
        return Err("no region is set".into());
    }
    let session = identity::connect(&configuration, &variables, warnings)?;
    Ok(Services::new(&session, &configuration))
}

/// Opens a regular file. A named pipe could block forever.
fn open(path: &Path) -> Result<File, PackageError> {
    let file = fs::metadata(path).and_then(|metadata| match metadata.is_file() {
        true => File::open(path),
        false => Err(io::Error::other("not a regular file")),
    });
    file.map_err(|error| PackageError::unreadable(path.display(), error))
}

/// Also recognizes a handler package that was downloaded without its extension.
fn is_archive(path: &Path) -> bool {
    let mut start = [0; 4];
    layout::has_extension(path, "zip")
        || (open(path).is_ok_and(|mut file| file.read_exact(&mut start).is_ok()) && start == *b"PK\x03\x04")
}
