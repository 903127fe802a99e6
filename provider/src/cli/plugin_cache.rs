//! Reads and changes the `aws-native` entries of the engine's plugin cache.

use std::env::consts::EXE_SUFFIX;
use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use semver::Version;

use super::{PROGRAM, home};

pub(super) const DIRECTORY_PREFIX: &str = "resource-aws-native-v";
/// A string that every release of this provider contains and the Go provider does not.
const SIGNATURE: &[u8] = b"PULUMI_AWS_NATIVE_JOURNAL";

/// The plugin cache of one Pulumi home.
pub(super) struct PluginCache {
    home: PathBuf,
}

/// The result of [`PluginCache::uninstall`].
pub(super) enum Uninstalled {
    Restored,
    Removed,
}

impl PluginCache {
    /// The cache that the commands change.
    pub(super) fn locate() -> Result<Self> {
        Ok(Self { home: home::of_environment()? })
    }

    /// The cache from which the engine loads plugins.
    pub(super) fn of_engine() -> Result<Self> {
        Ok(Self { home: home::of_engine()? })
    }

    pub(super) fn of_home(home: PathBuf) -> Self {
        Self { home }
    }

    /// The completely installed versions, oldest first.
    pub(super) fn versions(&self) -> Result<Vec<Version>> {
        let mut versions: Vec<_> = file_names(&self.home.join("plugins"))?
            .iter()
            .filter_map(|name| Version::parse(name.strip_prefix(DIRECTORY_PREFIX)?).ok())
            .filter(|version| self.binary(version).is_file() && !self.partial_marker(version).exists())
            .collect();
        versions.sort();
        Ok(versions)
    }

    /// The directories that the engine considers, with or without a binary. It skips links and unfinished installations.
    pub(super) fn directories(&self) -> Result<Vec<(Version, PathBuf)>> {
        let (plugins, mut directories) = (self.home.join("plugins"), Vec::new());
        for name in file_names(&plugins)? {
            let directory = plugins.join(&name);
            let is_temporary = name.rsplit_once(".tmp").is_some_and(|(_, number)| number.parse::<u64>().is_ok());
            if let Some(version) = name.strip_prefix(DIRECTORY_PREFIX).and_then(tolerant_version)
                && directory.symlink_metadata().is_ok_and(|metadata| metadata.is_dir())
                && !directory.with_added_extension("partial").exists()
                && !is_temporary
            {
                directories.push((version, directory));
            }
        }
        Ok(directories)
    }

    pub(super) fn binary(&self, version: &Version) -> PathBuf {
        binary_in(&self.directory(version))
    }

    /// Installs `source` as `version` and returns the path of the backup, if there is one.
    ///
    /// The binary is replaced by a rename, so an interruption leaves either the old or the new plugin in place.
    pub(super) fn install(&self, version: &Version, source: &Path) -> Result<Option<PathBuf>> {
        let _lock = self.lock(version)?;
        let (directory, binary, backup) = (self.directory(version), self.binary(version), self.backup(version));
        let partial = self.partial_marker(version);
        if !directory.exists() {
            File::create(&partial)?;
            fs::create_dir(&directory)?;
        }
        // The remains of an interrupted download are not worth restoring.
        if binary.exists() && !partial.exists() && !is_this_provider(&binary)? {
            ensure!(
                !backup.exists() || fs::read(&backup)? == fs::read(&binary)?,
                "{} already holds a different plugin; move it elsewhere and try again",
                backup.display()
            );
            copy_atomically(&binary, &backup)?;
        }
        copy_atomically(source, &binary)?;
        if partial.exists() {
            fs::remove_file(partial)?;
        }
        self.remove_cached_schemas(Some(version))?;
        Ok(backup.exists().then_some(backup))
    }

    /// Removes this provider from `version`, restoring the backup if there is one.
    pub(super) fn uninstall(&self, version: &Version) -> Result<Uninstalled> {
        let (binary, backup) = (self.binary(version), self.backup(version));
        ensure!(binary.exists(), "it is not installed; `pulumi plugin ls` lists the installed versions");
        let _lock = self.lock(version)?;
        ensure!(is_this_provider(&binary)?, "it is not this provider; use `pulumi plugin rm` to remove it");
        self.remove_cached_schemas(Some(version))?;
        if backup.exists() {
            fs::rename(backup, binary)?;
            return Ok(Uninstalled::Restored);
        }
        fs::remove_dir_all(self.directory(version))?;
        Ok(Uninstalled::Removed)
    }

    fn directory(&self, version: &Version) -> PathBuf {
        self.home.join("plugins").join(format!("{DIRECTORY_PREFIX}{version}"))
    }

    fn backup(&self, version: &Version) -> PathBuf {
        self.binary(version).with_added_extension("original")
    }

    /// The file that makes the engine ignore a directory whose installation has not finished.
    fn partial_marker(&self, version: &Version) -> PathBuf {
        self.directory(version).with_added_extension("partial")
    }

    /// Takes the lock that the engine holds while it installs `version`.
    fn lock(&self, version: &Version) -> io::Result<File> {
        fs::create_dir_all(self.home.join("plugins"))?;
        let file = File::create(self.directory(version).with_added_extension("lock"))?;
        file.lock()?;
        Ok(file)
    }

    /// The engine caches schemas by version, and would go on serving that of the replaced plugin.
    /// `None` stands for every version.
    pub(super) fn remove_cached_schemas(&self, version: Option<&Version>) -> Result<()> {
        let schemas = self.home.join("schemas");
        let prefix = format!("aws-native-{}", version.map(Version::to_string).unwrap_or_default());
        for name in file_names(&schemas)?.iter().filter(|name| name.starts_with(&prefix)) {
            fs::remove_file(schemas.join(name))?;
        }
        Ok(())
    }
}

/// The path of the plugin binary in `directory`.
pub(super) fn binary_in(directory: &Path) -> PathBuf {
    directory.join(format!("{PROGRAM}{EXE_SUFFIX}"))
}

/// Whether `binary` is any release of this provider. Does not run it.
pub(super) fn is_this_provider(binary: &Path) -> Result<bool> {
    let contents = fs::read(binary).with_context(|| format!("failed to read {}", binary.display()))?;
    Ok(memchr::memmem::find(&contents, SIGNATURE).is_some())
}

/// Whether `binary` has the same contents as the running program.
pub(super) fn is_running_build(binary: &Path) -> io::Result<bool> {
    let running = std::env::current_exe()?;
    Ok(binary.canonicalize()? == running || fs::read(binary)? == fs::read(running)?)
}

/// The engine reads `1.84` as 1.84.0.
pub(super) fn tolerant_version(version: &str) -> Option<Version> {
    ["", ".0", ".0.0"].iter().find_map(|padding| Version::parse(&format!("{version}{padding}")).ok())
}

pub(super) fn copy_atomically(from: &Path, to: &Path) -> io::Result<()> {
    let staged = tempfile::NamedTempFile::new_in(to.parent().unwrap_or(to))?.into_temp_path();
    fs::copy(from, &staged)?;
    Ok(staged.persist(to)?)
}

fn file_names(directory: &Path) -> Result<Vec<String>> {
    if !directory.exists() {
        return Ok(Vec::new());
    }
    let entries = fs::read_dir(directory).with_context(|| format!("failed to list {}", directory.display()))?;
    entries.map(|entry| Ok(entry?.file_name().to_string_lossy().into_owned())).collect()
}
