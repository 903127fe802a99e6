//! Runs a gRPC server that prints its address or port as the first line.

use std::io::{BufRead as _, BufReader};
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};

use anyhow::{Context, Result, ensure};

use super::binaries::repository;

/// A running server, killed on drop.
pub struct Service {
    /// The server's process.
    pub process: Child,
    /// The first line of its output.
    pub address: String,
}

impl Service {
    /// Starts the server and waits until it listens.
    pub fn start(command: &mut Command) -> Result<Self> {
        let mut service = Self { process: command.stdout(Stdio::piped()).spawn()?, address: String::new() };
        let stdout = service.process.stdout.take().context("no standard output")?;
        service.address = BufReader::new(stdout).lines().next().context("the server exited")??;
        Ok(service)
    }
}

impl Drop for Service {
    fn drop(&mut self) {
        // The process may have exited already.
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

/// Runs a command to success and returns its trimmed output. The error is its stderr.
pub fn stdout_of(command: &mut Command) -> Result<String> {
    let output = command.output().with_context(|| format!("starting {}", command.get_program().display()))?;
    ensure!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    Ok(String::from_utf8(output.stdout)?.trim_end().to_owned())
}

/// The interpreter with `pulumi` and `grpcio` that `make test-slow` installs.
pub fn grpc_python() -> PathBuf {
    python_of("replay")
}

/// The interpreter with the requirements of `examples/python`, the published SDK among them, that `make test-slow` installs.
pub fn published_sdk_python() -> PathBuf {
    python_of("published-sdk")
}

fn python_of(environment: &str) -> PathBuf {
    repository().join(option_env!("CARGO_TARGET_DIR").unwrap_or("target")).join(environment).join("bin/python")
}
