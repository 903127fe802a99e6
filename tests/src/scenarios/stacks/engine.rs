//! The process that runs all commands of a history; see `tools/pulumi-cli/session`.

use std::io::{BufRead as _, BufReader, Write as _};
use std::process::{Child, ChildStdin, Stdio};
use std::sync::mpsc::{Receiver, RecvTimeoutError, channel};
use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail, ensure};
use serde_json::{Value as Json, json};

use crate::harness::binaries;
use crate::harness::engine::signal;
use crate::harness::sandbox::Sandbox;

const TICK: Duration = Duration::from_millis(20);
const HANG: Duration = Duration::from_secs(120);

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

    /// Returns a command's events, and its error if it fails. It gets Ctrl-C as soon as `interrupts` returns true.
    pub(super) fn run(
        &self,
        arguments: &[&str],
        mut interrupts: impl FnMut() -> Result<bool>,
    ) -> Result<(Vec<Json>, Option<String>)> {
        writeln!(&self.commands, "{}", json!(arguments))?;
        let (mut events, mut text, started, mut was_interrupted) = (Vec::new(), String::new(), Instant::now(), false);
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
                Err(RecvTimeoutError::Timeout) if !was_interrupted && interrupts()? => {
                    was_interrupted = signal("INT", &self.child.id().to_string()).is_ok();
                }
                Err(RecvTimeoutError::Timeout) => {}
                Err(RecvTimeoutError::Disconnected) => bail!("pulumi {} crashed:\n{text}", arguments.join(" ")),
            }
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
