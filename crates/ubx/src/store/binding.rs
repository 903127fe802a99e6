//! Selects the backend of a run, so that `PULUMI_BACKEND_URL` places new stacks and never moves an existing one.

use std::fs;
use std::io::{self, Write as _};
use std::path::PathBuf;

use super::Store;
use crate::artifact::{Manifest, PROJECT};
use crate::backend::{Connection, VARIABLE};
use crate::environment;
use crate::error::{Error, Result};

const STATE_EXTENSIONS: [&str; 3] = ["json", "json.gz", "json.zst"];

/// The backend of a stack.
pub(crate) struct Binding {
    pub connection: Connection,
    /// Whether the backend is the one in the store.
    pub is_own: bool,
    pub warning: Option<String>,
    /// The file that remembers the URL, if it came from the environment.
    record: Option<PathBuf>,
}

impl Store {
    /// `named` is the backend of the request or artifact.
    pub(super) fn bind(&self, manifest: &Manifest, named: Option<String>) -> Result<Binding> {
        let shared = |connection, record| Ok(Binding { connection, is_own: false, warning: None, record });
        let own = |warning| {
            let connection = Connection::new(self.default_backend()?);
            Ok(Binding { connection, is_own: true, warning, record: None })
        };

        let (stack, inherited) = (&manifest.stack, environment::backend());
        if let Some(url) = named {
            // The variable may have the password of the same backend.
            let same = inherited.ok().flatten().filter(|inherited| inherited.url == url);
            return shared(same.unwrap_or_else(|| Connection::new(url)), None);
        }
        if !manifest.inherits_backend {
            return own(None);
        }

        let record = self.root.join(format!("backends/{stack}.url"));
        let recorded = match fs::read_to_string(&record) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => None,
            result => Some(result.map_err(Error::io(&record))?.trim().to_owned()),
        };
        let state = |extension| self.root.join(format!("state/.pulumi/stacks/{PROJECT}/{stack}.{extension}"));
        if recorded.is_none() && STATE_EXTENSIONS.iter().any(|extension| state(extension).exists()) {
            return own((!matches!(inherited, Ok(None))).then(|| {
                format!(
                    "{VARIABLE} is ignored, because stack {stack:?} is already in the store {}; to confirm that, \
                     set the IR's backend to {{\"type\": \"local\"}}",
                    self.root.display()
                )
            }));
        }

        match (recorded, inherited?) {
            (None, None) => own(None),
            (Some(url), None) => shared(Connection::new(url), Some(record)),
            (Some(url), Some(inherited)) if url != inherited.url => Err(Error::invalid(
                VARIABLE,
                format!(
                    "this store deployed stack {stack:?} to {url}, not to {}; restore the variable, name the backend \
                     in the request, or, if the state has moved, delete {}",
                    inherited.url,
                    record.display()
                ),
            )),
            (_, Some(inherited)) => shared(inherited, Some(record)),
        }
    }
}

impl Binding {
    /// Makes later runs use this backend, also without the variable.
    pub(crate) fn remember(&self) -> Result<()> {
        let Some(record) = self.record.as_ref().filter(|record| !record.exists()) else { return Ok(()) };
        let write = |folder| -> io::Result<()> {
            fs::create_dir_all(folder)?;
            let mut file = tempfile::NamedTempFile::new_in(folder)?;
            writeln!(file, "{}", self.connection.url)?;
            file.persist(record)?;
            Ok(())
        };
        record.parent().map_or(Ok(()), write).map_err(Error::io(record))
    }

    pub(crate) fn forget(&self) {
        // If the file stays, a later run with another backend names it.
        let _ = self.record.as_ref().map(fs::remove_file);
    }
}
