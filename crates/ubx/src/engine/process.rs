//! Starts and interrupts child processes.

use std::fs::File;
use std::io::{self, BufRead as _, Read as _};
use std::path::Path;
use std::process::Stdio;

use protocol::channel;
use tokio::io::{AsyncBufReadExt as _, AsyncRead, AsyncReadExt as _, BufReader};
use tokio::process::{Child, Command};

use crate::environment::TOKEN_VARIABLE;

/// A child that serves gRPC on loopback. Dropping it kills the process.
pub(crate) struct ChildServer {
    pub address: String,
    _process: Child,
}

impl ChildServer {
    /// Starts a program that prints its port. If it prints none, the error is the last line of its stderr.
    pub(crate) async fn start(command: &mut Command) -> Result<Self, String> {
        let mut process = spawn(command.kill_on_drop(true)).map_err(|error| error.to_string())?;
        let stderr = tokio::spawn(read_all(process.stderr.take()));
        #[allow(clippy::expect_used, reason = "`spawn` pipes every stream")]
        let stdout = process.stdout.as_mut().expect("stdout is piped");
        let line = BufReader::new(stdout).lines().next_line().await.ok().flatten();
        if let Some(port) = line.and_then(|line| line.trim().parse::<u16>().ok()) {
            return Ok(Self { address: format!("127.0.0.1:{port}"), _process: process });
        }
        drop(process);
        Err(stderr.await.unwrap_or_default().lines().last().unwrap_or("it printed no port").to_owned())
    }
}

/// The output of a child, in a file without a name.
///
/// With a pipe, the engine would die of SIGPIPE at its first event after the server is killed. It reports a finished
/// create just before it saves it, so that would orphan the resource.
pub(super) struct Spool {
    reader: io::BufReader<File>,
    line: Vec<u8>,
}

impl Spool {
    /// Also returns the end that the child writes to.
    pub(super) fn new(folder: &Path) -> io::Result<(Self, File)> {
        let file = tempfile::NamedTempFile::new_in(folder)?;
        Ok((Self { reader: io::BufReader::new(file.reopen()?), line: Vec::new() }, file.into_file()))
    }

    /// Returns `None` until the child has written another complete line.
    pub(super) fn next_line(&mut self) -> Option<Vec<u8>> {
        self.reader.read_until(b'\n', &mut self.line).ok()?;
        self.line.ends_with(b"\n").then(|| std::mem::take(&mut self.line))
    }

    pub(super) fn rest(&mut self) -> Vec<u8> {
        // After a read error, the output so far is still useful.
        let _ = self.reader.read_to_end(&mut self.line);
        std::mem::take(&mut self.line)
    }
}

/// A shell that sends the engine one SIGINT when its stdin closes: on request, or because the server was killed.
///
/// On a platform without signals, the engine runs to completion, because killing it could orphan resources.
pub(super) struct Interrupter {
    shell: Option<Child>,
    is_armed: bool,
}

impl Interrupter {
    pub(super) fn start(engine: &Child) -> Self {
        let start = |pid| spawn(Command::new("/bin/sh").args(["-c", &format!("read -r line; kill -INT {pid}")])).ok();
        let shell = if cfg!(unix) { engine.id().and_then(start) } else { None };
        Self { shell, is_armed: false }
    }

    /// Records that the engine has installed its signal handler, which its first event shows.
    pub(super) fn arm(&mut self) {
        self.is_armed = true;
    }

    /// Does nothing before [`Self::arm`], when the signal would be lost, or a second time.
    pub(super) fn interrupt(&mut self) {
        if self.is_armed
            && let Some(shell) = &mut self.shell
        {
            shell.stdin = None;
        }
    }

    /// Ends the shell without a signal to the engine, whose id may be reused.
    pub(super) async fn stop(self) {
        if let Some(mut shell) = self.shell {
            // It may have exited already.
            let _ = shell.kill().await;
        }
    }
}

/// Starts a child with piped streams.
fn spawn(command: &mut Command) -> io::Result<Child> {
    isolate(command).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn()
}

fn isolate(command: &mut Command) -> &mut Command {
    // Ctrl-C in the terminal must not reach the engine as well: a second interrupt makes it abandon its operations.
    #[cfg(unix)]
    command.process_group(0);
    // The engine gets the token too, because it and the host of a Python program call each other.
    command.env_remove(TOKEN_VARIABLE).env(channel::TOKEN_VARIABLE, channel::child_token())
}

async fn read_all(stream: Option<impl AsyncRead + Unpin>) -> String {
    let mut bytes = Vec::new();
    if let Some(mut stream) = stream {
        // After a read error, the output so far is still useful.
        let _ = stream.read_to_end(&mut bytes).await;
    }
    String::from_utf8_lossy(&bytes).into_owned()
}

/// Returns a command that ignores SIGINT except while the program handles it.
///
/// The engine holds the stack's lock for longer than it handles the signal, and would otherwise die without releasing
/// it.
pub(super) fn interruptible(program: &Path) -> Command {
    let mut command = Command::new(if cfg!(unix) { Path::new("/bin/sh") } else { program });
    if cfg!(unix) {
        command.args(["-c", r#"trap '' INT; exec "$0" "$@""#]).arg(program);
    }
    isolate(&mut command);
    command
}

/// Whether this machine has no process with the id. A process of another user causes a different error.
pub(super) async fn has_exited(pid: u32) -> bool {
    let probe = Command::new("/bin/sh").args(["-c", &format!("kill -0 {pid}")]).env("LC_ALL", "C").output().await;
    probe.is_ok_and(|probe| String::from_utf8_lossy(&probe.stderr).contains("No such process"))
}
