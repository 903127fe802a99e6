//! Runs the Pulumi CLI on a workspace.

pub(crate) mod process;

use tokio::io::{AsyncBufReadExt as _, AsyncWriteExt as _, BufReader};
use tokio::process::{Child, Command};
use tokio_util::sync::CancellationToken;

use self::process::ChildServer;
use crate::artifact::{Artifact, SECRETS_FILE, SECRETS_KEY};
use crate::environment;
use crate::error::{Error, Result};
use crate::ir::Runtime;
use crate::report::engine_event::EngineEvent;
use crate::store::encryption;
use crate::store::workspace::Workspace;

/// The number of error diagnostics that the error of a run repeats.
const MAX_ERRORS: usize = 10;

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
    /// Runs `action`, on the URNs in `targets` if there are any. Preview and Apply create a missing stack.
    pub(crate) async fn run(&self, action: Action, targets: &[String], sink: EventSink<'_>) -> Result<()> {
        let passphrase = environment::passphrase()?;
        let mut arguments = match action {
            Action::Preview => vec!["preview", "--json"],
            Action::Apply => vec!["up", "--json", "--yes", "--skip-preview"],
            Action::Destroy => return self.pulumi(&["destroy", "--json", "--yes", "--skip-preview"], &[], sink).await,
        };
        if let Some(encrypted) = self.artifact.files.get(SECRETS_FILE) {
            let secrets = encryption::decrypt(&passphrase, encrypted).ok_or(Error::WrongPassphrase("the artifact"))?;
            // Other users can read a command line, so the value goes through stdin.
            self.pulumi_with_stack(&["config", "set", "--secret", SECRETS_KEY], &secrets, sink).await?;
        }
        let host = self.inline_host().await?;
        arguments.extend(host.iter().flat_map(|host| ["--client", &host.address]));
        arguments.extend(targets.iter().flat_map(|urn| ["--target", urn]));
        self.pulumi_with_stack(&arguments, &[], sink).await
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

    /// Creates the stack only after a command has missed it, which saves a process in every later run.
    async fn pulumi_with_stack(&self, arguments: &[&str], stdin: &[u8], sink: EventSink<'_>) -> Result<()> {
        match self.pulumi(arguments, stdin, sink).await {
            Err(Error::MissingStack { .. }) => {
                self.pulumi(&["stack", "init", "--no-select"], &[], sink).await?;
                self.pulumi(arguments, stdin, sink).await
            }
            result => result,
        }
    }

    async fn pulumi(&self, arguments: &[&str], stdin: &[u8], sink: EventSink<'_>) -> Result<()> {
        if self.cancel.is_cancelled() {
            return Err(Error::Canceled);
        }
        let mut child = self.spawn(arguments)?;
        let stderr = tokio::spawn(process::read_all(child.stderr.take()));
        if let Some(mut pipe) = child.stdin.take() {
            // If the engine exits before reading, its own error is more useful than a broken pipe.
            let _ = pipe.write_all(stdin).await;
        }
        let errors = self.forward_events(&mut child, sink).await;
        match child.wait().await.map_err(Error::io("pulumi"))? {
            status if status.success() => Ok(()),
            _ if self.cancel.is_cancelled() => Err(Error::Canceled),
            _ if !errors.is_empty() => Err(Error::Process(errors.join("\n"))),
            status => Err(match stderr.await.unwrap_or_default().trim() {
                "" => Error::Process(format!("the engine stopped with {status}")),
                stderr => self.classify(stderr.trim_start_matches("error: ")),
            }),
        }
    }

    fn spawn(&self, arguments: &[&str]) -> Result<Child> {
        let program = environment::pulumi()?;
        let mut command = process::interruptible(&program);
        command
            .args(arguments)
            .args(["--non-interactive", "--color=never", &format!("--stack={}", self.artifact.manifest.stack)])
            .current_dir(&self.workspace.folder)
            .env("PULUMI_BACKEND_URL", &self.workspace.backend)
            .env("PULUMI_SKIP_UPDATE_CHECK", "true")
            .env("PULUMI_ENABLE_STREAMING_JSON_PREVIEW", "true")
            // A stack that was created from another store has no settings file in this one.
            .env("PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER", "true");
        process::spawn(&mut command).map_err(Error::io(&program))
    }

    /// Reads events until the engine closes stdout, and returns its first errors.
    async fn forward_events(&self, child: &mut Child, sink: EventSink<'_>) -> Vec<String> {
        let mut lines = BufReader::new(child.stdout.take().expect("stdout is piped")).split(b'\n');
        let (mut errors, mut plugin_stderr) = (Vec::new(), Vec::new());
        // The first event shows that the engine has installed its signal handler.
        let (mut handles_signals, mut interrupted) = (false, false);
        loop {
            tokio::select! {
                () = self.cancel.cancelled(), if handles_signals && !interrupted => {
                    process::interrupt(child).await;
                    interrupted = true;
                }
                line = lines.next_segment() => {
                    let Ok(Some(line)) = line else { break };
                    let Ok(event) = serde_json::from_slice::<EngineEvent>(&line) else { continue };
                    handles_signals = true;
                    for (severity, messages) in [("error", &mut errors), ("info#err", &mut plugin_stderr)] {
                        let found = event.diagnostic.as_ref().filter(|diagnostic| diagnostic.severity == severity);
                        messages.extend(found.filter(|_| messages.len() < MAX_ERRORS).map(|found| found.text()));
                    }
                    sink(event);
                }
            }
        }
        // A YAML host reports type errors only on stderr.
        if errors.is_empty() { plugin_stderr } else { errors }
    }

    /// Interprets an error that the CLI printed outside a deployment.
    fn classify(&self, message: &str) -> Error {
        let (stack, backend) = (self.artifact.manifest.stack.clone(), self.workspace.backend.clone());
        if message.contains("no stack named") {
            Error::MissingStack { stack, backend }
        } else if message.contains("incorrect passphrase") {
            Error::WrongPassphrase("the stack")
        } else if ["unable to open", "could not list bucket", "meta.yaml"]
            .iter()
            .any(|pattern| message.contains(pattern))
        {
            let hint = "check that it exists and that the server has access to it";
            Error::Process(format!("cannot open the backend {backend}: {message}; {hint}"))
        } else {
            Error::Process(message.to_owned())
        }
    }
}
