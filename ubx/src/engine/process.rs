//! Starts and interrupts child processes.

use std::path::Path;
use std::process::Stdio;

use tokio::io::{AsyncBufReadExt as _, AsyncRead, AsyncReadExt as _, BufReader};
use tokio::process::{Child, Command};

/// A child that serves gRPC on loopback. Dropping it kills the process.
pub(crate) struct ChildServer {
    pub address: String,
    _process: Child,
}

impl ChildServer {
    /// Starts a program that prints its port. The error is the last line of its stderr.
    pub(crate) async fn start(command: &mut Command) -> Result<Self, String> {
        let mut process = spawn(command.kill_on_drop(true)).map_err(|error| error.to_string())?;
        let stderr = tokio::spawn(read_all(process.stderr.take()));
        let stdout = process.stdout.as_mut().expect("stdout is piped");
        let line = BufReader::new(stdout).lines().next_line().await.ok().flatten();
        if let Some(port) = line.and_then(|line| line.trim().parse::<u16>().ok()) {
            return Ok(Self { address: format!("127.0.0.1:{port}"), _process: process });
        }
        drop(process);
        Err(stderr.await.unwrap_or_default().lines().last().unwrap_or("it printed no port").to_owned())
    }
}

/// Starts a child with piped streams.
pub(super) fn spawn(command: &mut Command) -> std::io::Result<Child> {
    // Ctrl-C in the terminal must not reach the engine as well: a second interrupt makes it abandon its operations.
    #[cfg(unix)]
    command.process_group(0);
    command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn()
}

pub(super) async fn read_all(stream: Option<impl AsyncRead + Unpin>) -> String {
    let mut bytes = Vec::new();
    if let Some(mut stream) = stream {
        // After a read error, the output so far is still useful.
        let _ = stream.read_to_end(&mut bytes).await;
    }
    String::from_utf8_lossy(&bytes).into_owned()
}

/// Returns a command that ignores SIGINT except while the program handles it.
///
/// The engine holds the stack's lock for longer than it handles the signal, and would otherwise die without releasing it.
pub(super) fn interruptible(program: &Path) -> Command {
    if cfg!(not(unix)) {
        return Command::new(program);
    }
    let mut command = Command::new("/bin/sh");
    command.args(["-c", r#"trap '' INT; exec "$0" "$@""#]).arg(program);
    command
}

/// Sends SIGINT. Without signals the engine runs to completion, because killing it could orphan resources.
pub(super) async fn interrupt(child: &Child) {
    if let Some(id) = child.id().filter(|_| cfg!(unix)) {
        let _ = Command::new("/bin/sh").args(["-c", &format!("kill -INT {id}")]).output().await;
    }
}
