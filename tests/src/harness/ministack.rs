//! Runs ministack, a third-party AWS mock that shares no code or schemas with our emulator.

use std::fs::File;
use std::net::Ipv4Addr;
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail, ensure};
use serde_json::{Value as Json, json};
use tokio::net::TcpSocket;

use crate::harness::binaries::repository;

const START_TIMEOUT: Duration = Duration::from_secs(60);

const STDERR_FILE: &str = "stderr";
/// Lines of stderr to include in errors.
const STDERR_TAIL_LINES: usize = 20;

/// ministack reads only the account and region from this header.
const AUTHORIZATION: &str = "AWS4-HMAC-SHA256 Credential=test/20300101/eu-west-1/cloudcontrolapi/aws4_request, \
                             SignedHeaders=host, Signature=none";

/// A running ministack; dropping it ends the process.
pub struct Ministack {
    process: Child,
    url: String,
    folder: tempfile::TempDir,
}

impl Ministack {
    /// Installs and starts ministack. Returns `None` if it cannot be installed, and fails on a checksum mismatch.
    pub fn start() -> Result<Option<Self>> {
        let script = Command::new(repository().join("scripts/ministack.sh")).stderr(Stdio::inherit()).output()?;
        ensure!(script.status.success(), "scripts/ministack.sh failed");
        let command = String::from_utf8(script.stdout)?.trim().to_owned();
        if command.is_empty() {
            return Ok(None);
        }
        Self::of_command(&mut Command::new(command)).map(Some)
    }

    /// Starts the program and waits until it responds.
    fn of_command(command: &mut Command) -> Result<Self> {
        let folder = tempfile::Builder::new().prefix("ministack-").tempdir()?;
        let (port, _reservation) = reserve_port()?;
        let process = command
            .env("BIND_HOST", "127.0.0.1")
            .env("GATEWAY_PORT", port.to_string())
            // These listeners have fixed ports.
            .envs([("IOT_MTLS_ENABLED", "0"), ("SFTP_ENABLED", "0")])
            .env("TMPDIR", folder.path())
            .current_dir(folder.path())
            .stdout(Stdio::null())
            .stderr(File::create(folder.path().join(STDERR_FILE))?)
            .spawn()
            .context("starting ministack")?;
        let mut ministack = Self { process, url: format!("http://127.0.0.1:{port}"), folder };
        ministack.wait()?;
        Ok(ministack)
    }

    /// `http://127.0.0.1:PORT`.
    #[must_use]
    pub fn url(&self) -> &str {
        &self.url
    }

    /// Calls Cloud Control. For GetResource, returns the parsed `Properties`.
    pub fn call(&self, operation: &str, request: &Json) -> Result<Json> {
        let mut response = ureq::post(&self.url)
            .header("x-amz-target", &format!("CloudApiService.{operation}"))
            .header("authorization", AUTHORIZATION)
            .config()
            .http_status_as_error(false)
            .build()
            .send_json(request)?;
        let status = response.status();
        let mut response: Json = response.body_mut().read_json()?;
        ensure!(status.is_success(), "{operation} failed: {response}");
        if let Some(text) = response["ResourceDescription"]["Properties"].as_str() {
            response = serde_json::from_str(text)?;
        }
        Ok(response)
    }

    /// The model of a resource.
    pub fn read(&self, type_name: &str, identifier: &str) -> Result<Json> {
        self.call("GetResource", &json!({"TypeName": type_name, "Identifier": identifier}))
    }

    /// The identifiers of the resources of a type.
    pub fn list(&self, type_name: &str) -> Result<Vec<String>> {
        let response = self.call("ListResources", &json!({"TypeName": type_name}))?;
        let list = response["ResourceDescriptions"].as_array().cloned().unwrap_or_default();
        Ok(list.iter().filter_map(|entry| entry["Identifier"].as_str().map(str::to_owned)).collect())
    }

    fn wait(&mut self) -> Result<()> {
        let begin = Instant::now();
        while self.list("AWS::S3::Bucket").is_err() {
            if let Some(status) = self.process.try_wait()? {
                bail!("ministack ended with {status}; {}", self.stderr_tail());
            }
            if begin.elapsed() > START_TIMEOUT {
                bail!("ministack does not respond at {}; {}", self.url, self.stderr_tail());
            }
            std::thread::park_timeout(Duration::from_millis(50));
        }
        Ok(())
    }

    fn stderr_tail(&self) -> String {
        let stderr = std::fs::read(self.folder.path().join(STDERR_FILE)).unwrap_or_default();
        let stderr = String::from_utf8_lossy(&stderr);
        let lines: Vec<&str> = stderr.lines().collect();
        let tail = lines.get(lines.len().saturating_sub(STDERR_TAIL_LINES)..).unwrap_or_default();
        format!("the end of its stderr:\n{}", tail.join("\n"))
    }
}

/// ministack cannot bind port 0, and takes seconds to start, during which another test could get a released port. On Linux,
/// a bound socket that does not listen keeps its port from being assigned, while a server that names it can still bind it.
fn reserve_port() -> Result<(u16, Option<TcpSocket>)> {
    let socket = TcpSocket::new_v4()?;
    socket.set_reuseaddr(true)?;
    socket.bind((Ipv4Addr::LOCALHOST, 0).into())?;
    Ok((socket.local_addr()?.port(), cfg!(target_os = "linux").then_some(socket)))
}

impl Drop for Ministack {
    fn drop(&mut self) {
        // The process may have exited already.
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

#[cfg(test)]
mod tests {
    use std::process::Command;

    #[test]
    fn startup_error_includes_stderr_tail() {
        let mut command = Command::new("sh");
        command.args(["-c", "for line in $(seq 1 30); do echo word-$line >&2; done; exit 3"]);
        let error = super::Ministack::of_command(&mut command).err().unwrap().to_string();
        assert!(error.contains("exit status: 3") && error.ends_with("word-29\nword-30"), "{error}");
        assert!(error.contains("word-11") && !error.contains("word-10"), "{error}");
    }
}
