//! Runs a sandbox's commands in one process of the engine, which saves the start of the CLI.
//!
//! `TEST_ENGINE=session` turns this on, and `tools/pulumi-cli/session` has the protocol. Otherwise each command starts
//! the CLI.

use std::io::{BufRead as _, BufReader, Read, Write as _};
use std::process::{Child, Command, Stdio};
use std::sync::mpsc::{Receiver, RecvTimeoutError, channel};
use std::sync::{MutexGuard, PoisonError};
use std::time::Duration;

use anyhow::{Context, Result, bail};
use serde_json::{Value as Json, json};

use super::{CliOutput, Sandbox};
use crate::harness::binaries;

/// The commands that `pulumi-session` has.
const COMMANDS: [&str; 7] = ["config", "destroy", "preview", "refresh", "stack", "state", "up"];
const WATCH_INTERVAL: Duration = Duration::from_millis(20);

/// The result of a command.
pub(crate) enum Outcome {
    Finished(CliOutput),
    /// The engine was killed or crashed. This has its output until then.
    Died(CliOutput),
}

/// A process of `pulumi-session` or of the CLI. Dropping it kills it.
pub(super) struct Process {
    child: Child,
    out: Receiver<String>,
    err: Receiver<String>,
}

/// Whether `TEST_ENGINE` selects the session.
#[allow(clippy::disallowed_methods, reason = "the environment selects the driver")]
pub(super) fn is_selected() -> Result<bool> {
    match std::env::var("TEST_ENGINE").as_deref() {
        Ok("session") => Ok(true),
        Ok("cli" | "") | Err(_) => Ok(false),
        Ok(other) => bail!("TEST_ENGINE is {other:?}; expected session or cli"),
    }
}

impl Sandbox {
    /// Runs a command, and meanwhile calls `watch` with the engine's process. An error of `watch` kills the engine.
    pub(crate) fn run_watched(
        &self,
        arguments: &[&str],
        watch: impl FnMut(&mut Child) -> Result<()>,
    ) -> Result<Outcome> {
        if self.uses_session && arguments.first().is_some_and(|command| COMMANDS.contains(command)) {
            return self.run_in_session(arguments, watch);
        }
        let mut cli = Process::start(self.command(arguments)?.stdin(Stdio::null())).context("starting pulumi")?;
        let (out, err) = cli.output(watch)?;
        let status = cli.child.wait()?;
        let output = CliOutput { ok: status.success(), out, err };
        Ok(if status.code().is_some() { Outcome::Finished(output) } else { Outcome::Died(output) })
    }

    fn run_in_session(&self, arguments: &[&str], watch: impl FnMut(&mut Child) -> Result<()>) -> Result<Outcome> {
        // A command that runs beside another one finds no idle session, and starts its own.
        let idle = self.idle_session().take();
        let mut session = match idle {
            Some(session) => session,
            None => self.start_session()?,
        };
        let environment = Json::from_iter(self.environment.iter().cloned());
        let request = json!({"arguments": arguments, "environment": environment});
        let requests = session.child.stdin.as_mut().context("pulumi-session has no input")?;
        requests.write_all(format!("{request}\n").as_bytes())?;
        let (out, err) = session.output(watch)?;
        let Ok(code) = session.out.recv() else { return Ok(Outcome::Died(CliOutput { ok: false, out, err })) };
        *self.idle_session() = Some(session);
        Ok(Outcome::Finished(CliOutput { ok: code == "0", out, err }))
    }

    fn start_session(&self) -> Result<Process> {
        let mut command = self.process(&binaries::tools()?.join("pulumi-session"))?;
        // The emulator has no TLS, and parsing the system's certificates is a third of the provider's time.
        let authority = binaries::repository().join("provider/tests/fixtures/resolution/authority.pem");
        for name in ["SSL_CERT_FILE", "SSL_CERT_DIR", "AWS_CA_BUNDLE"] {
            command.env(name, &authority);
        }
        Process::start(command.stdin(Stdio::piped()))
            .context("starting pulumi-session; build it with `scripts/tools.sh pulumi-session`")
    }

    fn idle_session(&self) -> MutexGuard<'_, Option<Process>> {
        self.session.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Process {
    fn start(command: &mut Command) -> Result<Self> {
        let mut child = command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn()?;
        let out = parts(child.stdout.take().context("no standard output")?);
        let err = parts(child.stderr.take().context("no standard error")?);
        Ok(Self { child, out, err })
    }

    /// Waits for the standard output and the standard error of the running command.
    fn output(&mut self, mut watch: impl FnMut(&mut Child) -> Result<()>) -> Result<(String, String)> {
        let out = loop {
            match self.out.recv_timeout(WATCH_INTERVAL) {
                Ok(out) => break out,
                Err(RecvTimeoutError::Disconnected) => break String::new(),
                Err(RecvTimeoutError::Timeout) => {}
            }
            if let Err(error) = watch(&mut self.child) {
                self.child.kill()?;
                let printed = [&self.out, &self.err].map(|stream| stream.recv().unwrap_or_default());
                bail!("{error:#}\n{}", printed.join("\n"));
            }
        };
        Ok((out, self.err.recv().unwrap_or_default()))
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        // The process may have exited already.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

/// The parts of a stream that end with a NUL byte or with the stream.
fn parts(stream: impl Read + Send + 'static) -> Receiver<String> {
    let (sender, receiver) = channel();
    std::thread::spawn(move || {
        let mut parts = BufReader::new(stream).split(0).map_while(Result::ok);
        parts.try_for_each(|part| sender.send(String::from_utf8_lossy(&part).into_owned()))
    });
    receiver
}
