//! The store: the folder with artifacts, the working folder of each stack, and the default backend.

mod binding;
pub(crate) mod encryption;
pub(crate) mod workspace;

use std::fs;
use std::io::{self, Write as _};
use std::path::{Path, PathBuf};

use url::Url;

use crate::artifact::{Artifact, Files, address};
use crate::backend;
use crate::error::{Error, Result};

pub(crate) struct Store {
    root: PathBuf,
    holders: workspace::Holders,
}

impl Store {
    /// Folders are created on first use.
    pub(crate) fn new(root: &Path) -> Result<Self> {
        let root = std::path::absolute(root).map_err(Error::io(root))?;
        backend::file_url("--store", &root)?;
        Ok(Self { root, holders: workspace::Holders::default() })
    }

    /// Stores an artifact, replacing an altered copy, and returns its URI.
    pub(crate) fn save(&self, artifact: &Artifact) -> Result<String> {
        let parent = self.folder("artifacts")?;
        let folder = parent.join(address(&artifact.files));
        let is_stored = || read_files(&folder).is_ok_and(|files| files == artifact.files);
        if folder.exists() && !is_stored() {
            fs::remove_dir_all(&folder).map_err(Error::io(&folder))?;
        }
        let staging = tempfile::tempdir_in(&parent).map_err(Error::io(&parent))?;
        write_files(staging.path(), &artifact.files)?;
        if let Err(error) = fs::rename(&staging, &folder)
            && !is_stored()
        {
            return Err(Error::io(&folder)(error));
        }
        Url::from_file_path(&folder)
            .map(String::from)
            .map_err(|()| Error::invalid("--store", "expected a local folder"))
    }

    /// Reads an artifact of this store and verifies its digest.
    pub(crate) fn load(&self, uri: &str) -> Result<Artifact> {
        let invalid =
            |reason: &str| Error::invalid("artifact_uri", format!("{uri} {reason}; run Compile to get a valid one"));
        backend::reject_parent_segments("artifact_uri", uri)?;
        let folder = Url::parse(uri).ok().and_then(|url| url.to_file_path().ok());
        let folder = folder
            .filter(|folder| folder.parent() == Some(&self.root.join("artifacts")))
            .ok_or_else(|| invalid(&format!("is not an artifact of the store {}", self.root.display())))?;
        match read_files(&folder) {
            Ok(files) if folder.ends_with(address(&files)) => Artifact::from_files(files),
            Ok(_) => Err(invalid("was altered after compilation")),
            Err(error) => Err(invalid(&format!("is missing or unreadable ({error})"))),
        }
    }

    fn default_backend(&self) -> Result<String> {
        backend::file_url("--store", &self.folder("state")?)
    }

    /// Returns the store's random salt. Reusing it gives equal secrets an equal artifact address.
    pub(crate) fn salt(&self) -> Result<encryption::Salt> {
        let path = self.folder("")?.join("salt");
        let read = || fs::read(&path)?.as_slice().try_into().map_err(io::Error::other);
        let create = |_| {
            let salt = encryption::random_salt()?;
            let mut file = tempfile::NamedTempFile::new_in(&self.root)?;
            file.write_all(&salt)?;
            file.persist(&path)?;
            Ok(salt)
        };
        read().or_else(create).map_err(Error::io(&path))
    }

    fn folder(&self, name: &str) -> Result<PathBuf> {
        let (folder, is_new) = (self.root.join(name), !self.root.exists());
        fs::create_dir_all(&folder).map_err(Error::io(&folder))?;
        if is_new {
            // The default is relative, so a command in another folder would otherwise start a second stack unnoticed.
            let hint = "it has no local stacks yet; to use an existing store, set --store or UBX_STORE";
            let _ = writeln!(io::stderr(), "note: created the store {}; {hint}", self.root.display());
        }
        Ok(folder)
    }
}

fn read_files(folder: &Path) -> io::Result<Files> {
    let read =
        |entry: fs::DirEntry| Ok((entry.file_name().to_string_lossy().into(), fs::read_to_string(entry.path())?));
    fs::read_dir(folder)?.map(|entry| read(entry?)).collect()
}

fn write_files(folder: &Path, files: &Files) -> Result<()> {
    files.iter().try_for_each(|(name, content)| fs::write(folder.join(name), content).map_err(Error::io(folder)))
}
