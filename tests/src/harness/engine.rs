//! Runs the Pulumi CLI in the background, and finds and signals its plugins.
//!
//! Finding processes requires Linux's `/proc`; elsewhere nothing is found. Signals require a `kill` command.

use std::fs::File;
use std::io::{Read as _, Seek as _};
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};

use anyhow::{Context, Result, ensure};

use crate::harness::sandbox::{CliOutput, Sandbox};

/// The name of the plugin's executable.
const PLUGIN: &str = "pulumi-resource-aws-native";
/// Attempts to find a socket in `/proc/net/tcp`.
const MAX_READS: usize = 20;

/// A running CLI. Dropping it kills it.
pub struct Engine {
    child: Child,
    out: File,
    err: File,
}

impl Engine {
    /// Starts the CLI in its own process group, so that group signals do not reach the test.
    pub fn start(sandbox: &Sandbox, arguments: &[&str]) -> Result<Self> {
        // `out` is in append mode, so reading it does not move the position at which the CLI writes.
        let (out, err) = (tempfile::Builder::new().append(true).tempfile()?.into_file(), tempfile::tempfile()?);
        let mut command = sandbox.command(arguments)?;
        #[cfg(unix)]
        std::os::unix::process::CommandExt::process_group(&mut command, 0);
        let child = command
            .stdin(Stdio::null())
            .stdout(out.try_clone()?)
            .stderr(err.try_clone()?)
            .spawn()
            .context("starting pulumi")?;
        Ok(Self { child, out, err })
    }

    /// The process id of the CLI, which is also its group's.
    #[must_use]
    pub fn id(&self) -> u32 {
        self.child.id()
    }

    /// Waits for the CLI to exit.
    pub fn wait(mut self) -> Result<CliOutput> {
        let status = self.child.wait()?;
        Ok(CliOutput { ok: status.success(), out: read_all(&mut self.out)?, err: read_all(&mut self.err)? })
    }

    /// The size of the standard output so far, or `None` once the CLI has exited.
    pub(crate) fn progress(&mut self) -> Result<Option<u64>> {
        Ok(self.child.try_wait()?.is_none().then_some(self.out.metadata()?.len()))
    }

    /// The output so far.
    pub fn printed(&mut self) -> Result<String> {
        Ok(format!("{}\n{}", read_all(&mut self.out)?, read_all(&mut self.err)?))
    }
}

impl Drop for Engine {
    fn drop(&mut self) {
        // The process may have exited already.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

/// The provider processes that descend from `ancestor`.
#[must_use]
pub fn plugins(ancestor: u32) -> Vec<u32> {
    all_pids().into_iter().filter(|pid| is_plugin(*pid) && descends_from(*pid, ancestor)).collect()
}

/// `ancestor` and all of its descendants.
#[must_use]
pub fn family(ancestor: u32) -> Vec<u32> {
    all_pids().into_iter().filter(|pid| descends_from(*pid, ancestor)).collect()
}

/// The provider process that owns the socket with local address `peer`.
#[must_use]
pub fn plugin_behind(peer: SocketAddr) -> Option<u32> {
    let wanted: Vec<PathBuf> =
        socket_inodes(peer).into_iter().map(|inode| PathBuf::from(format!("socket:[{inode}]"))).collect();
    all_pids().into_iter().filter(|pid| is_plugin(*pid)).find(|pid| {
        let Ok(open) = std::fs::read_dir(format!("/proc/{pid}/fd")) else { return false };
        open.filter_map(Result::ok).any(|entry| std::fs::read_link(entry.path()).is_ok_and(|to| wanted.contains(&to)))
    })
}

/// Sends a signal such as `KILL` to a process ID, or to a process group if `target` is negative.
pub fn signal(name: &str, target: &str) -> Result<()> {
    let status = Command::new("kill").args(["-s", name, "--", target]).stderr(Stdio::null()).status()?;
    ensure!(status.success(), "no process {target} to send SIG{name} to");
    Ok(())
}

/// Whether a process exists and is not a zombie.
#[must_use]
pub fn is_running(pid: u32) -> bool {
    stat(pid).is_some_and(|fields| fields.first().is_some_and(|state| state != "Z"))
}

fn read_all(file: &mut File) -> Result<String> {
    let mut bytes = Vec::new();
    file.rewind()?;
    file.read_to_end(&mut bytes)?;
    Ok(String::from_utf8_lossy(&bytes).into_owned())
}

fn all_pids() -> Vec<u32> {
    let Ok(entries) = std::fs::read_dir("/proc") else { return Vec::new() };
    entries.filter_map(|entry| entry.ok()?.file_name().to_str()?.parse().ok()).collect()
}

/// Uses the command line, because the executable may be a symlink to another name.
fn is_plugin(pid: u32) -> bool {
    let Ok(line) = std::fs::read(format!("/proc/{pid}/cmdline")) else { return false };
    let first = line.split(|byte| *byte == 0).next().unwrap_or_default();
    Path::new(&*String::from_utf8_lossy(first)).file_name().is_some_and(|name| name == PLUGIN)
}

fn descends_from(pid: u32, ancestor: u32) -> bool {
    let mut current = pid;
    while current > 1 {
        if current == ancestor {
            return true;
        }
        let parent = stat(current).and_then(|fields| fields.get(1)?.parse().ok());
        current = parent.unwrap_or_default();
    }
    false
}

/// The fields of `/proc/PID/stat` after the name, starting with state and parent.
fn stat(pid: u32) -> Option<Vec<String>> {
    let text = std::fs::read_to_string(format!("/proc/{pid}/stat")).ok()?;
    let (_, rest) = text.rsplit_once(')')?;
    Some(rest.split_whitespace().map(str::to_owned).collect())
}

/// The inodes of the sockets bound to `local`. Reading `/proc/net/tcp` is not atomic and can miss rows, so this
/// retries.
fn socket_inodes(local: SocketAddr) -> Vec<String> {
    let SocketAddr::V4(local) = local else { return Vec::new() };
    let address = format!("{:08X}:{:04X}", u32::from_ne_bytes(local.ip().octets()), local.port());
    (0..MAX_READS)
        .filter_map(|_| std::fs::read_to_string("/proc/net/tcp").ok())
        .map(|table| inodes_in(&table, &address))
        .find(|inodes| !inodes.is_empty())
        .unwrap_or_default()
}

/// Skips rows with inode 0, which are closed connections in TIME_WAIT.
fn inodes_in(table: &str, address: &str) -> Vec<String> {
    let rows = table.lines().map(|line| line.split_whitespace().collect::<Vec<_>>());
    rows.filter(|fields| fields.get(1) == Some(&address))
        .filter_map(|fields| fields.get(9).filter(|inode| **inode != "0").map(|inode| (*inode).to_owned()))
        .collect()
}

#[cfg(test)]
#[cfg(target_os = "linux")]
mod tests {
    use std::net::{TcpListener, TcpStream};

    use super::{descends_from, inodes_in, is_running, socket_inodes};

    #[test]
    fn finds_the_socket_of_a_connection() {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let stream = TcpStream::connect(listener.local_addr().unwrap()).unwrap();
        let (_, peer) = listener.accept().unwrap();
        assert_eq!(peer, stream.local_addr().unwrap());
        assert!(!socket_inodes(peer).is_empty());
    }

    #[test]
    fn closed_connections_are_skipped() {
        let row = |remote: &str, state: &str, inode: &str| {
            format!(
                "   0: 0100007F:A1B2 {remote} {state} 00000000:00000000 00:00000000 00000000     0        0 {inode} 1"
            )
        };
        let over = row("0100007F:1F90", "06", "0");
        let table = [over.clone(), row("0100007F:1F91", "01", "4711"), row("0100007F:1F92", "01", "4712")].join("\n");
        assert_eq!(inodes_in(&table, "0100007F:A1B2"), ["4711", "4712"]);
        assert!(inodes_in(&table, "0100007F:A1B3").is_empty() && inodes_in(&over, "0100007F:A1B2").is_empty());
    }

    #[test]
    fn finds_the_current_process() {
        let own = std::process::id();
        assert!(descends_from(own, own) && is_running(own) && !descends_from(own, u32::MAX));
    }
}
