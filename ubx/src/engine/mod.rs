//! Runs the Pulumi CLI on a workspace.

mod command;
mod inspect;
mod locations;
pub(crate) mod lock;
mod probe;
pub(crate) mod process;
mod provider_client;
mod recovery;

use tokio::process::Command;
use tokio_util::sync::CancellationToken;

use self::process::ChildServer;
use crate::artifact::{Artifact, PROJECT, SECRETS_FILE, SECRETS_KEY, Settings};
use crate::environment;
use crate::error::{Error, Result};
use crate::ir::Runtime;
use crate::report::engine_event::{EngineEvent, STACK_TYPE};
use crate::report::refresh::Refresh;
use crate::stack::{FOLDER_TAG, Stack};
use crate::store::encryption;
use crate::store::workspace::Workspace;

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Action {
    Preview,
    Apply,
    Destroy,
}

pub(crate) type EventSink<'a> = &'a mut (dyn FnMut(EngineEvent) + Send);

pub(crate) struct Engine<'a> {
    pub artifact: &'a Artifact,
    pub workspace: Workspace<'a>,
    /// Stops the engine gracefully.
    pub cancel: &'a CancellationToken,
}

impl Engine<'_> {
    /// Runs `action`, on `targets` if there are any. Preview and Apply create a missing stack.
    pub(crate) async fn run(&self, action: Action, targets: &[String], sink: EventSink<'_>) -> Result<()> {
        let passphrase = environment::passphrase()?;
        let (stack, targets) = self.prepare(action, targets, sink).await?;
        let secrets = self.artifact.files.get(SECRETS_FILE).filter(|_| action != Action::Destroy);
        let decrypt =
            |text: &String| encryption::decrypt(&passphrase, text).ok_or(Error::WrongPassphrase("the artifact"));
        let secrets = secrets.map(decrypt).transpose()?;
        let values: Settings = secrets.as_ref().and_then(|json| serde_json::from_slice(json).ok()).unwrap_or_default();
        let unsafe_refresh = self.check_locations(action, &stack, &values).await?;
        let mut arguments = match action {
            Action::Preview => vec!["preview", "--json"],
            Action::Apply => vec!["up", "--json", "--yes", "--skip-preview"],
            Action::Destroy => return self.locking(&["destroy", "--json", "--yes", "--skip-preview"], sink).await,
        };
        if let Some(secrets) = &secrets {
            // Other users can read a command line, so the value goes through stdin.
            self.output(&["config", "set", "--secret", SECRETS_KEY], secrets).await?;
        }
        if let Some(folder) = self.artifact.manifest.folder.as_ref().filter(|folder| !folder.is_empty())
            && action == Action::Apply
            && stack.folder.as_ref() != Some(folder)
        {
            self.output(&["stack", "tag", "set", FOLDER_TAG, folder], &[]).await?;
        }
        let host = self.inline_host().await?;
        arguments.extend(host.iter().flat_map(|host| ["--client", &host.address]));
        // A refresh rejects a literal target that is not in the state yet. This pattern matches only its URN.
        let patterns: Vec<_> = targets.iter().map(|urn| format!("*{urn}")).collect();
        arguments.extend(patterns.iter().flat_map(|pattern| ["--target", pattern]));
        match unsafe_refresh {
            Some(cause) => self.run_without_refresh(action, &arguments, &cause, sink).await?,
            None => self.refresh_and_run(action, &arguments, sink).await?,
        }
        if action == Action::Apply && targets.is_empty() && stack.state.pending_creates().next().is_some() {
            self.clear_pending_creates(sink).await;
        }
        Ok(())
    }

    /// Opens the stack, checks the request against it and sends the warnings that are known before the run.
    /// Also returns the URNs of the targets.
    async fn prepare(&self, action: Action, targets: &[String], sink: EventSink<'_>) -> Result<(Stack, Vec<String>)> {
        let manifest = &self.artifact.manifest;
        self.remove_partial_files();
        let stack = match self.inspect().await {
            Err(Error::MissingStack { .. }) if action != Action::Destroy => {
                self.locking(&["stack", "init", "--no-select"], sink).await?;
                Stack::default()
            }
            result => result?,
        };
        let mut warnings = Vec::from_iter(stack.check_folder(manifest)?);
        let targets = manifest.resolve_targets(targets, stack.state.urns())?;
        if action != Action::Destroy {
            warnings.extend(manifest.warnings.iter().cloned());
        }
        // With `--refresh`, the engine does not report these itself.
        let outcome = match action {
            Action::Destroy => "Destroy cannot delete what the state lacks",
            _ => "the provider resumes that request if it has a record of it and the IR still has the resource",
        };
        warnings.extend(stack.state.pending_creates().map(|urn| {
            let (name, token) = (urn.name(), urn.type_token());
            format!(
                "{name}: an earlier run was killed during its create; {outcome}; check for a {token} outside the stack"
            )
        }));
        for warning in warnings {
            sink(EngineEvent::warning(warning));
        }
        Ok((stack, targets))
    }

    /// A refresh uses the provider settings in the state. If those no longer work, only a run without it can fix them.
    async fn refresh_and_run(&self, action: Action, arguments: &[&str], sink: EventSink<'_>) -> Result<()> {
        let mut refresh = Refresh::default();
        let mut filter = |event| refresh.record(event).into_iter().for_each(&mut *sink);
        let result = self.deploy(action, &[arguments, &["--refresh"]].concat(), &mut filter).await;
        match result {
            Err(Error::Process(cause)) if refresh.has_failed(&cause) => {
                self.run_without_refresh(action, arguments, &cause, sink).await
            }
            result => {
                refresh.finish().into_iter().for_each(sink);
                result
            }
        }
    }

    async fn run_without_refresh(
        &self,
        action: Action,
        arguments: &[&str],
        cause: &str,
        sink: EventSink<'_>,
    ) -> Result<()> {
        sink(EngineEvent::warning(format!(
            "the refresh failed, so this run may miss changes that were made outside the stack: {cause}"
        )));
        self.deploy(action, arguments, sink).await
    }

    async fn deploy(&self, action: Action, arguments: &[&str], sink: EventSink<'_>) -> Result<()> {
        if action == Action::Preview {
            self.events(arguments, false, sink).await
        } else {
            self.locking(arguments, sink).await
        }
    }

    /// The engine keeps pending creates forever. A complete Apply has created or reported each of them.
    async fn clear_pending_creates(&self, sink: EventSink<'_>) {
        let stack = &self.artifact.manifest.stack;
        let root = format!("urn:pulumi:{stack}::{PROJECT}::{STACK_TYPE}::{PROJECT}-{stack}");
        let arguments = ["refresh", "--json", "--yes", "--skip-preview", "--clear-pending-creates", "--target", &root];
        if let Err(error) = self.locking(&arguments, &mut drop).await {
            sink(EngineEvent::warning(format!("the next Apply will report the interrupted creates again: {error}")));
        }
    }

    /// Starts a host for a Python program if the official language plugin is not installed.
    async fn inline_host(&self) -> Result<Option<ChildServer>> {
        if self.artifact.manifest.runtime != Runtime::Python || environment::plugin("language", "python").is_some() {
            return Ok(None);
        }
        let python = environment::python();
        let mut command = Command::new(&python);
        command.args(["-c", include_str!("inline_host.py")]).current_dir(&self.workspace.folder);
        ChildServer::start(&mut command).await.map(Some).map_err(|reason| {
            Error::Process(format!(
                "cannot run the program with {}: {reason}; run `pip install pulumi`, or set PULUMI_PYTHON_CMD to the \
                 absolute path of an interpreter that has it",
                python.display()
            ))
        })
    }
}
