//! The process that runs all commands of a history; see `tools/pulumi-cli/session`.

use std::io::{BufRead as _, BufReader, Write as _};
use std::process::{Child, ChildStdin, Stdio};
use std::sync::mpsc::{Receiver, RecvTimeoutError, channel};
use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail, ensure};
use serde_json::{Value as Json, json};

use crate::harness::binaries;
use crate::harness::engine::{plugins, signal};
use crate::harness::sandbox::Sandbox;

const TICK: Duration = Duration::from_millis(20);
const HANG: Duration = Duration::from_secs(120);

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Interruption {
    CtrlC,
    KillProviders,
    /// The engine and its providers, as when a CI job is canceled.
    KillAll,
}

/// Dropping it kills the process.
pub(super) struct Engine {
    child: Child,
    commands: ChildStdin,
    lines: Receiver<String>,
}

impl Engine {
    pub(super) fn start(sandbox: &Sandbox) -> Result<Self> {
        let (reader, writer) = std::io::pipe()?;
        let mut child = sandbox
            .process(&binaries::tools()?.join("pulumi-session"))?
            .stdin(Stdio::piped())
            .stdout(writer.try_clone()?)
            .stderr(writer)
            .spawn()
            .context("starting pulumi-session; build it with `scripts/tools.sh pulumi-session`")?;
        let (sender, lines) = channel();
        std::thread::spawn(move || {
            BufReader::new(reader).lines().map_while(Result::ok).try_for_each(|it| sender.send(it))
        });
        Ok(Self { commands: child.stdin.take().context("pulumi-session has no input")?, child, lines })
    }

    /// Returns a command's events, and its error if it fails. It gets the first interruption that `interrupts` returns.
    pub(super) fn run(
        &mut self,
        arguments: &[&str],
        mut interrupts: impl FnMut() -> Result<Option<Interruption>>,
    ) -> Result<(Vec<Json>, Option<String>)> {
        writeln!(&self.commands, "{}", json!(arguments))?;
        let started = Instant::now();
        let mut events = Vec::new();
        let mut text = String::new();
        let mut interruption = None;
        loop {
            ensure!(started.elapsed() < HANG, "pulumi {} hangs:\n{}\n{text}", arguments.join(" "), json!(events));
            match self.lines.recv_timeout(TICK) {
                Ok(line) => match line.parse::<Json>() {
                    Ok(end) if end["exit"].is_object() => {
                        return Ok((events, end["exit"]["error"].as_str().map(|error| text + error)));
                    }
                    Ok(event) => events.push(event),
                    Err(_) => text.extend([&line, "\n"]),
                },
                Err(RecvTimeoutError::Timeout) if interruption.is_none() => {
                    interruption = interrupts()?;
                    interruption.map(|interruption| self.interrupt(interruption)).transpose()?;
                }
                Err(RecvTimeoutError::Timeout) => {}
                Err(RecvTimeoutError::Disconnected) if interruption == Some(Interruption::KillAll) => {
                    return Ok((events, Some("the engine was killed".to_owned())));
                }
                Err(RecvTimeoutError::Disconnected) => bail!("pulumi {} crashed:\n{text}", arguments.join(" ")),
            }
        }
    }

    pub(super) fn has_exited(&mut self) -> Result<bool> {
        Ok(self.child.try_wait()?.is_some())
    }

    fn interrupt(&mut self, interruption: Interruption) -> Result<()> {
        let engine = self.child.id().to_string();
        match interruption {
            Interruption::CtrlC => signal("INT", &engine)?,
            Interruption::KillProviders => self.kill_providers(),
            Interruption::KillAll => {
                // Neither process may react to the death of the other.
                signal("STOP", &engine)?;
                self.kill_providers();
                self.child.kill()?;
                self.child.wait()?;
            }
        }
        Ok(())
    }

    fn kill_providers(&self) {
        for provider in plugins(self.child.id()) {
            // The engine stops the others when the first one dies.
            let _ = signal("KILL", &provider.to_string());
        }
    }
}

impl Drop for Engine {
    fn drop(&mut self) {
        // The process may have exited already.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}
