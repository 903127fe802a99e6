//! Runs one command of the Pulumi CLI.

use std::process::Stdio;
use std::time::Duration;

use tokio::io::AsyncWriteExt as _;
use tokio::process::Command;

use super::lock::Acquisition;
use super::process::{self, Interrupter, Spool};
use super::{Engine, EventSink, lock};
use crate::error::{Error, Result};
use crate::report::engine_event::EngineEvent;
use crate::{backend, environment};

const POLL_INTERVAL: Duration = Duration::from_millis(10);

impl Engine<'_> {
    /// Runs a short command on the stack, and returns its stdout.
    pub(super) async fn output(&self, arguments: &[&str], stdin: &[u8]) -> Result<Vec<u8>> {
        self.capture(&mut self.command(arguments)?, stdin).await
    }

    pub(super) async fn capture(&self, command: &mut Command, stdin: &[u8]) -> Result<Vec<u8>> {
        if !stdin.is_empty() {
            command.stdin(Stdio::piped());
        }
        let mut child = command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().map_err(Error::io("pulumi"))?;
        if let Some(mut pipe) = child.stdin.take() {
            // If the engine exits before reading, its own error is more useful than a broken pipe.
            let _ = pipe.write_all(stdin).await;
        }

        let output = child.wait_with_output().await.map_err(Error::io("pulumi"))?;
        // The CLI only logs this error, and prints an empty set of tags.
        let lacks_tags = String::from_utf8_lossy(&output.stderr).contains("failed to load stack tags");
        if output.status.success() && !lacks_tags {
            Ok(output.stdout)
        } else {
            Err(self.classify(output.status, &output.stderr))
        }
    }

    /// Runs a command and forwards its events. `locks` is whether it takes the stack's lock in the backend.
    pub(super) async fn events(&self, arguments: &[&str], locks: bool, sink: EventSink<'_>) -> Result<()> {
        let io_error = Error::io(&self.workspace.folder);
        let (mut stdout, stdout_file) = Spool::new(&self.workspace.folder).map_err(&io_error)?;
        let (mut stderr, stderr_file) = Spool::new(&self.workspace.folder).map_err(&io_error)?;
        let after = environment::now().unix_timestamp();
        let mut command = self.command(arguments)?;
        let mut child = command.stdout(stdout_file).stderr(stderr_file).spawn().map_err(Error::io("pulumi"))?;
        let mut interrupter = Interrupter::start(&child);

        // An engine that is refused the lock sends no event, and so is never recorded as its holder.
        let mut unrecorded = if locks { child.id() } else { None };
        let (mut errors, mut plugin_stderr) = (Vec::new(), Vec::new());
        let mut exit = None;
        let status = loop {
            while let Some(line) = stdout.next_line() {
                let Ok(event) = serde_json::from_slice::<EngineEvent>(&line) else { continue };
                interrupter.arm();
                if let Some(pid) = unrecorded.take() {
                    let (host, before) = (environment::host_name(), environment::now().unix_timestamp());
                    self.record(Some(Acquisition { host, pid, after, before }));
                }

                for (severity, messages) in [("error", &mut errors), ("info#err", &mut plugin_stderr)] {
                    if let Some(diagnostic) = &event.diagnostic
                        && diagnostic.severity == severity
                    {
                        messages.push(diagnostic.text());
                    }
                }
                sink(event);
            }

            if let Some(status) = exit {
                break status;
            }
            if self.cancel.is_cancelled() {
                interrupter.interrupt();
            }
            exit = tokio::time::timeout(POLL_INTERVAL, child.wait()).await.ok();
        };
        interrupter.stop().await;

        // A YAML host reports type errors only on stderr.
        let errors = if errors.is_empty() { plugin_stderr } else { errors };
        match status.map_err(Error::io("pulumi"))? {
            status if status.success() => {
                if locks {
                    self.record(None);
                }
                Ok(())
            }
            _ if self.cancel.is_cancelled() => Err(Error::Canceled),
            _ if !errors.is_empty() => {
                Err(Error::Process(self.workspace.backend.connection.redact(&errors.join("\n"))))
            }
            status => Err(self.classify(status, &stderr.rest())),
        }
    }

    fn command(&self, arguments: &[&str]) -> Result<Command> {
        if self.cancel.is_cancelled() {
            return Err(Error::Canceled);
        }
        self.cli(&[arguments, &[&format!("--stack={}", self.artifact.manifest.stack)]].concat())
    }

    /// Returns a command that names no stack, even if the call was canceled.
    pub(super) fn cli(&self, arguments: &[&str]) -> Result<Command> {
        let mut command = process::interruptible(&environment::pulumi()?);
        command
            .args(arguments)
            .args(["--non-interactive", "--color=never"])
            .current_dir(&self.workspace.folder)
            // The engine shares this file's lock through its stdin, so the lock lasts as long as the engine does.
            .stdin(self.workspace.engine_lock.try_clone().map_err(Error::io(&self.workspace.folder))?)
            .env(backend::VARIABLE, &self.workspace.backend.connection.engine_url)
            .env("PULUMI_SKIP_UPDATE_CHECK", "true")
            .env("PULUMI_HIDE_NOTIFICATIONS", "true")
            .env("PULUMI_ENABLE_STREAMING_JSON_PREVIEW", "true")
            // The provider then advises a change of the IR, instead of a command of the CLI.
            .env("UBX_ENGINE", "true")
            // A stack that was created from another store has no settings file in this one.
            .env("PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER", "true");
        Ok(command)
    }

    /// Interprets an error that the CLI printed outside a deployment.
    fn classify(&self, status: std::process::ExitStatus, stderr: &[u8]) -> Error {
        let stderr = String::from_utf8_lossy(stderr);
        // Warnings may come first.
        let message = match stderr.split_once("\nerror: ") {
            Some((_warnings, error)) if !stderr.starts_with("error: ") => error,
            _ => &*stderr,
        };
        let message = message.trim().trim_start_matches("error: ");

        let connection = &self.workspace.backend.connection;
        let (stack, backend) = (self.artifact.manifest.stack.clone(), connection.url.clone());
        if message.is_empty() {
            Error::Process(format!("the engine stopped with {status}"))
        } else if let Some(locks) = lock::listed_in(message) {
            Error::BackendLocked { stack, locks }
        } else if message.contains("no stack named") {
            Error::MissingStack { stack, backend }
        } else if message.contains("incorrect passphrase") {
            Error::WrongPassphrase("the stack")
        } else if ["unable to open", "could not list bucket", "meta.yaml"]
            .iter()
            .any(|pattern| message.contains(pattern))
        {
            self.inaccessible(&connection.redact(message))
        } else {
            Error::Process(connection.redact(message))
        }
    }

    pub(super) fn inaccessible(&self, cause: &str) -> Error {
        let (backend, hint) =
            (&self.workspace.backend.connection.url, "check that it exists and that the server has access to it");
        Error::Process(format!("cannot open the backend {backend}: {cause}; {hint}"))
    }
}
