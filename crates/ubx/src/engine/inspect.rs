//! Reads a stack's record from its backend before a run.

use std::path::PathBuf;
use std::{fs, io};

use serde::Deserialize;
use serde::de::DeserializeOwned;
use tokio::task::block_in_place;

use super::Engine;
use crate::artifact::PROJECT;
use crate::error::{Error, Result};
use crate::owner::Tags;
use crate::stack::{Stack, State};

#[derive(Deserialize)]
struct Export {
    deployment: Option<State>,
}

#[derive(Deserialize)]
struct StateFile {
    checkpoint: Checkpoint,
}

#[derive(Deserialize)]
struct Checkpoint {
    latest: Option<State>,
}

#[derive(Deserialize)]
struct TagsFile {
    tags: Tags,
}

impl Engine<'_> {
    /// Returns `None` if the stack does not exist.
    pub(super) async fn inspect(&self) -> Result<Option<Stack>> {
        let (state, tags) = match block_in_place(|| self.read_files()) {
            Some(found) => found,
            None => {
                let (export, tags) = tokio::join!(
                    self.query::<Export>(&["stack", "export"]),
                    self.query::<Option<Tags>>(&["stack", "tag", "ls", "--json", "--logtostderr"])
                );
                if matches!(export, Err(Error::MissingStack { .. })) {
                    return Ok(None);
                }
                (export?.deployment, tags?.unwrap_or_default())
            }
        };
        Ok(Some(Stack { tags, state: state.unwrap_or_default() }))
    }

    /// Returns the engine's folder in a backend on this machine.
    pub(super) fn local_backend(&self) -> Option<PathBuf> {
        Some(PathBuf::from(self.workspace.backend.connection.url.strip_prefix("file://")?).join(".pulumi"))
    }

    /// Reads the state and tags from a local backend, which saves two engine processes. Returns `None` for anything
    /// unexpected, such as a compressed state, so that the engine reads it instead.
    fn read_files(&self) -> Option<(Option<State>, Tags)> {
        let folder = self.local_backend()?.join("stacks").join(PROJECT);
        let read = |extension: &str| fs::read(folder.join(format!("{}.{extension}", self.artifact.manifest.stack)));
        let state = serde_json::from_slice::<StateFile>(&read("json").ok()?).ok()?.checkpoint.latest;
        match read("pulumi-tags") {
            Ok(json) => Some((state, serde_json::from_slice::<TagsFile>(&json).ok()?.tags)),
            Err(error) => (error.kind() == io::ErrorKind::NotFound).then(|| (state, Tags::new())),
        }
    }

    async fn query<T: DeserializeOwned>(&self, arguments: &[&str]) -> Result<T> {
        // The parser's message could quote the state.
        serde_json::from_slice(&self.output(arguments, &[]).await?).map_err(|_| {
            Error::Process(format!("unexpected output of `pulumi {}`; update the Pulumi CLI", arguments.join(" ")))
        })
    }
}
