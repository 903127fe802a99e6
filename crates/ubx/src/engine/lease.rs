//! The lease, which excludes every other server from a stack for the whole of a call.
//!
//! The engine's lock lasts for one command and does not cover tags, so a check before that command could be outdated.
//! A server adds an entry with a unique name to the backend, and has the lease once a listing shows no other entry.
//! In a folder the entry is a file. Elsewhere it is an empty stack in a project of its own, because the Pulumi CLI can
//! add, list and remove those one by one in every backend.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};
use std::{fs, io};

use serde::Deserialize;

use super::{Engine, EventSink, lock};
use crate::environment;
use crate::error::{Error, Result};
use crate::report::engine_event::EngineEvent;
use crate::store::{encryption, workspace};

/// The project of the entries, or their folder.
const LEASES: &str = "ubx-locks";
/// The workspace's folder with a file for each entry that this store may have added.
const RECORDS: &str = "leases";
/// How long the oldest of several simultaneous calls waits for the others to withdraw.
const WITHDRAWAL_TIMEOUT: Duration = Duration::from_secs(15);
/// A listing in PostgreSQL fails if a row is deleted meanwhile.
const MAX_LISTINGS: usize = 4;

#[must_use = "pass it to `release`"]
pub(super) struct Lease(pub(super) String);

#[derive(Deserialize)]
struct Summary {
    name: String,
}

impl Engine<'_> {
    /// Fails if another server has the lease. Removes the entries that a killed server of this store left.
    pub(super) async fn acquire(&self, sink: EventSink<'_>) -> Result<Lease> {
        let random = encryption::random_salt().map_err(Error::io(&self.workspace.folder))?;
        let (stack, records) = (&self.artifact.manifest.stack, self.workspace.folder.join(RECORDS));
        let name = lock::lease_name(stack, environment::now(), &environment::host_name(), &random);
        // Those servers and their commands have ended, because this one has both locks of the workspace.
        let dead = file_names(&records)?;
        create_file(&records, &name)?;
        match self.contend(&name, dead, sink).await {
            Ok(()) => Ok(Lease(name)),
            Err(error) => {
                // If this fails too, the record stays and the next call removes the entry.
                let _ = self.remove_lease(&name).await;
                Err(error)
            }
        }
    }

    pub(super) async fn release(&self, Lease(name): Lease, sink: EventSink<'_>) {
        if let Err(error) = self.remove_lease(&name).await {
            sink(EngineEvent::warning(format!(
                "cannot remove the lock {name}: {error}; the next call with this store or `ubx-pulumi unlock` removes it"
            )));
        }
    }

    /// Returns the names of the stack's entries, oldest first.
    pub(super) async fn leases(&self) -> Result<BTreeSet<String>> {
        let mut names = match self.lease_folder()? {
            Some(folder) => file_names(&folder)?,
            None => self.lease_stacks().await?,
        };
        let prefix = lock::lease_prefix(&self.artifact.manifest.stack);
        names.retain(|name| name.starts_with(&prefix));
        Ok(names)
    }

    /// Removes exactly this entry, if it exists. Also works after the call was canceled.
    pub(super) async fn remove_lease(&self, name: &str) -> Result<()> {
        if let Some(folder) = self.lease_folder()? {
            remove_file(&folder.join(name))?;
        } else {
            let remove = ["stack", "rm", "--yes", "--remove-backups", "--stack", name];
            let mut result = self.in_lease_project(&remove).await;
            // The entry's own engine lock stays if its server was killed while it added or removed the entry.
            if matches!(result, Err(Error::BackendLocked { .. })) {
                self.in_lease_project(&["cancel", "--yes", "--stack", name]).await?;
                result = self.in_lease_project(&remove).await;
            }
            if !matches!(result, Err(Error::MissingStack { .. })) {
                result?;
            }
        }
        remove_file(&self.workspace.folder.join(RECORDS).join(name))
    }

    async fn contend(&self, name: &str, mut dead: BTreeSet<String>, sink: EventSink<'_>) -> Result<()> {
        match self.lease_folder()? {
            Some(folder) => create_file(&folder, name)?,
            None => drop(self.in_lease_project(&["stack", "init", "--no-select", "--stack", name]).await?),
        }

        let start = Instant::now();
        loop {
            let mut others = self.leases().await?;
            if !others.remove(name) {
                let url = &self.workspace.backend.connection.url;
                return Err(Error::Process(format!(
                    "the backend {url} does not list the lock {name} that was just added; retry, and check that \
                     `pulumi stack ls --all` lists every stack"
                )));
            }

            for old in std::mem::take(&mut dead) {
                if others.remove(&old) {
                    self.remove_lease(&old).await?;
                    sink(EngineEvent::warning(format!("removed the lock of a server that was killed: {old}")));
                }
                remove_file(&self.workspace.folder.join(RECORDS).join(old))?;
            }

            let Some(oldest) = others.first() else { return Ok(()) };
            if oldest.as_str() < name || start.elapsed() > WITHDRAWAL_TIMEOUT {
                let locks = Vec::from_iter(others.iter().map(|name| lock::describe_lease(name))).join("\n");
                return Err(Error::BackendLocked { stack: self.artifact.manifest.stack.clone(), locks });
            }
            workspace::pause(self.cancel).await?;
        }
    }

    async fn lease_stacks(&self) -> Result<BTreeSet<String>> {
        let mut listings = 1;
        let json = loop {
            match self.in_lease_project(&["stack", "ls", "--json"]).await {
                Err(Error::Process(_)) if listings < MAX_LISTINGS => listings += 1,
                result => break result?,
            }
        };
        let stacks: Vec<Summary> = serde_json::from_slice(&json)
            .map_err(|_| Error::Process("unexpected output of `pulumi stack ls`; update the Pulumi CLI".to_owned()))?;
        // Pulumi Cloud can add the organization.
        Ok(stacks.iter().filter_map(|stack| stack.name.rsplit('/').next()).map(String::from).collect())
    }

    async fn in_lease_project(&self, arguments: &[&str]) -> Result<Vec<u8>> {
        let folder = self.workspace.folder.join(LEASES);
        fs::create_dir_all(&folder)
            .and_then(|()| fs::write(folder.join("Pulumi.yaml"), format!("name: {LEASES}\nruntime: yaml\n")))
            .map_err(Error::io(&folder))?;
        self.capture(self.cli(arguments)?.current_dir(folder), &[]).await
    }

    /// Returns `None` unless the backend is a folder.
    fn lease_folder(&self) -> Result<Option<PathBuf>> {
        let Some(root) = self.local_backend() else { return Ok(None) };
        // An entry must not create a backend whose path is misspelled.
        match root.parent().map(fs::read_dir) {
            Some(Err(cause)) => Err(self.inaccessible(&cause.to_string())),
            _ => Ok(Some(root.join(LEASES))),
        }
    }
}

fn file_names(folder: &Path) -> Result<BTreeSet<String>> {
    let names = match fs::read_dir(folder) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(BTreeSet::new()),
        entries => entries.and_then(|it| it.map(|entry| Ok(entry?.file_name().to_string_lossy().into())).collect()),
    };
    names.map_err(Error::io(folder))
}

fn create_file(folder: &Path, name: &str) -> Result<()> {
    fs::create_dir_all(folder).and_then(|()| fs::write(folder.join(name), "")).map_err(Error::io(folder))
}

pub(super) fn remove_file(path: &Path) -> Result<()> {
    match fs::remove_file(path) {
        Err(error) if error.kind() != io::ErrorKind::NotFound => Err(Error::io(path)(error)),
        _ => Ok(()),
    }
}
