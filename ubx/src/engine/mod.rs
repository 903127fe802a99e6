//! Runs the Pulumi CLI on a workspace.

mod command;
mod creates;
mod inspect;
mod lease;
mod locations;
pub(crate) mod lock;
mod probe;
pub(crate) mod process;
mod provider_client;
mod recovery;
mod tags;
mod unlock;

use tokio::process::Command;
use tokio_util::sync::CancellationToken;

use self::process::ChildServer;
use crate::artifact::{Artifact, SECRETS_FILE, SECRETS_KEY, Settings};
use crate::error::{Error, Result};
use crate::ir::Runtime;
use crate::report::engine_event::EngineEvent;
use crate::report::refresh::Refresh;
use crate::stack::Stack;
use crate::store::encryption;
use crate::store::workspace::Workspace;
use crate::{environment, owner};

const CREATE_STACK: [&str; 3] = ["stack", "init", "--no-select"];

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
        environment::passphrase()?;
        // A preview of a stack at rest writes nothing, so it needs neither the lease nor write access.
        if action == Action::Preview && !self.may_need_recovery() {
            let (stack, leases) = tokio::join!(self.inspect(), self.leases());
            if leases?.is_empty()
                && let Ok(Some(stack)) = stack
                && stack.state.pending_creates().next().is_none()
            {
                return self.check_and_run(action, Some(stack), targets, sink).await;
            }
        }
        let lease = self.acquire(sink).await?;
        self.remove_partial_files();
        let result = async { self.check_and_run(action, self.inspect().await?, targets, sink).await }.await;
        self.release(lease, sink).await;
        result
    }

    /// Every check comes before the first write to the backend. `stack` is `None` if it does not exist.
    async fn check_and_run(
        &self,
        action: Action,
        stack: Option<Stack>,
        targets: &[String],
        sink: EventSink<'_>,
    ) -> Result<()> {
        let (manifest, backend, exists) = (&self.artifact.manifest, &self.workspace.backend, stack.is_some());
        if !exists && action == Action::Destroy {
            return Err(Error::MissingStack { stack: manifest.stack.clone(), backend: backend.connection.url.clone() });
        }
        let stack = stack.unwrap_or_default();
        let claim = owner::claim(stack.owner(), manifest)?;
        let targets = manifest.resolve_targets(targets, stack.state.urns())?;
        let passphrase = environment::passphrase()?;
        let secrets = self.artifact.files.get(SECRETS_FILE).filter(|_| action != Action::Destroy);
        let decrypt =
            |text: &String| encryption::decrypt(&passphrase, text).ok_or(Error::WrongPassphrase("the artifact"));
        let secrets = secrets.map(decrypt).transpose()?;
        let values: Settings = secrets.as_ref().and_then(|json| serde_json::from_slice(json).ok()).unwrap_or_default();
        let (unsafe_refresh, locations) = self.check_locations(action, &stack, &values).await?;
        let host = if action == Action::Destroy { None } else { self.inline_host().await? };
        let tags = if action == Action::Apply { tags::changes(&stack.tags, claim.tags, locations) } else { Vec::new() };
        if !exists {
            self.locking(&CREATE_STACK, sink).await?;
        } else if stack.state.pending_creates().next().is_some() || !tags.is_empty() {
            self.check_access(sink).await?;
        }
        if action != Action::Destroy {
            self.check_pending_creates(&stack)?;
        }
        for warning in claim.warning.into_iter().chain(self.warnings(action, &stack)) {
            sink(EngineEvent::warning(warning));
        }
        let mut arguments = match action {
            Action::Preview => vec!["preview", "--json"],
            Action::Apply => vec!["up", "--json", "--yes", "--skip-preview"],
            Action::Destroy => {
                let arguments = ["destroy", "--json", "--yes", "--skip-preview"];
                return self.locking(&arguments, sink).await.inspect(|()| backend.forget());
            }
        };
        if let Some(secrets) = &secrets {
            // Other users can read a command line, so the value goes through stdin.
            self.output(&["config", "set", "--secret", SECRETS_KEY], secrets).await?;
        }
        if action == Action::Apply {
            backend.remember()?;
            self.write_tags(&tags).await?;
            self.mark_deployment()?;
        }
        arguments.extend(host.iter().flat_map(|host| ["--client", &host.address]));
        // A refresh rejects a literal target that is not in the state yet. This pattern matches only its URN.
        let patterns: Vec<_> = targets.iter().map(|urn| format!("*{urn}")).collect();
        arguments.extend(patterns.iter().flat_map(|pattern| ["--target", pattern]));
        let result = match unsafe_refresh {
            Some(cause) => self.run_without_refresh(action, &arguments, &cause, sink).await,
            None => self.refresh_and_run(action, &arguments, sink).await,
        };
        if action == Action::Apply && self.settle_creates(&stack, targets.is_empty(), &result, sink).await {
            self.unmark_deployment();
        }
        result
    }

    /// Returns whether the stack is without pending creates after an Apply. `before` is the stack at its start.
    async fn settle_creates(&self, before: &Stack, is_whole: bool, result: &Result<()>, sink: EventSink<'_>) -> bool {
        match (result, before.state.has_pending_create()) {
            (Ok(()), false) => true,
            // A complete Apply has created or reported each of them.
            (Ok(()), true) if is_whole => {
                let Err(error) = self.clear_pending_creates(&mut drop).await else { return true };
                let warning = format!("the next Apply will report the interrupted creates again: {error}");
                sink(EngineEvent::warning(warning));
                false
            }
            (_, true) => false,
            // The engine may have been killed.
            (Err(_), false) => matches!(self.inspect().await, Ok(Some(after)) if !after.state.has_pending_create()),
        }
    }

    /// Returns the warnings that are known before the run. Pending creates must be those of an unlocked stack.
    fn warnings(&self, action: Action, stack: &Stack) -> Vec<String> {
        let mut warnings = Vec::from_iter(self.workspace.backend.warning.clone());
        if action != Action::Destroy {
            warnings.extend(self.artifact.manifest.warnings.iter().cloned());
        }
        // With `--refresh`, the engine does not report these itself.
        let outcome = match action {
            Action::Destroy => "Destroy cannot delete what the state lacks",
            _ => "the provider resumes that request if it has a record of it and the IR still has the resource",
        };
        warnings.extend(stack.state.pending_creates().map(|urn| {
            let (name, token) = (urn.name(), urn.type_token());
            let advice = format!("check for a resource of type {token} outside the stack");
            format!("{name}: an earlier run was killed during its create; {outcome}; {advice}")
        }));
        warnings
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
