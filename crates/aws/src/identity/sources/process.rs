//! Runs a `credential_process`. The Rust SDK's provider captures standard error, which hides prompts.

use std::process::Stdio;
use std::time::Duration;

use aws_credential_types::{Credentials, provider};
use lifecycle::diagnostics::aws_for_profile;
use tokio::io::AsyncReadExt as _;
use tokio::process::Command;

use super::document::{Document, MAX_BYTES};
use crate::config::Secret;
use crate::identity::MissingCredentials;
use crate::identity::transient::failure;

const TIMEOUT: Duration = Duration::from_secs(60);

/// The `credential_process` of a profile.
#[derive(Debug)]
pub(crate) struct Process {
    pub(crate) profile: String,
    /// The profile as messages name it.
    pub(crate) origin: String,
    pub(crate) command: Secret,
}

impl Process {
    pub(super) async fn fetch(&self) -> provider::Result {
        let result = tokio::time::timeout(TIMEOUT, self.run()).await;
        result.unwrap_or_else(|_| Err(format!("it did not finish within {} s", TIMEOUT.as_secs()))).map_err(|reason| {
            let what = format!("the credential_process of {} failed: {reason}", self.origin);
            let next = format!(
                "test the command from `{}`",
                aws_for_profile("configure get credential_process", &self.profile)
            );
            failure(MissingCredentials::new(what, next), false)
        })
    }

    async fn run(&self) -> Result<Credentials, String> {
        let describe = |error: std::io::Error| error.to_string();
        // Standard input and standard error are inherited.
        let mut child =
            shell(self.command.expose()).stdout(Stdio::piped()).kill_on_drop(true).spawn().map_err(describe)?;
        let mut output = Vec::new();
        if let Some(stdout) = child.stdout.take() {
            stdout.take(MAX_BYTES as u64).read_to_end(&mut output).await.map_err(describe)?;
        }
        let status = child.wait().await.map_err(describe)?;
        if !status.success() {
            return Err(status.to_string());
        }
        let document = Document::parse(&output)?;
        if document.field("Version").is_none_or(|version| version != 1) {
            return Err("the response must have Version 1".to_owned());
        }
        document.credentials("SessionToken")
    }
}

#[cfg(windows)]
fn shell(line: &str) -> Command {
    let mut command = Command::new("cmd.exe");
    command.arg("/C").raw_arg(format!("\"{line}\""));
    command
}

#[cfg(not(windows))]
fn shell(line: &str) -> Command {
    let mut command = Command::new("sh");
    command.args(["-c", line]);
    command
}
