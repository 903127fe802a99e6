//! Runs the emulator as a child process and inspects it through its admin API.

use std::io::{BufRead, BufReader};
use std::path::Path;
use std::process::{Child, Command, Stdio};

use anyhow::{Context, Result, ensure};
use serde_json::{Value as Json, json};

use crate::harness::binaries;

mod admin;
mod resources;

/// The account that fake credentials belong to.
pub const ACCOUNT: &str = "123456789012";

/// A running `cloudcontrol-emulator`; dropping it ends the process.
pub struct Cloud {
    process: Child,
    url: String,
    /// Reuses connections for the frequent calls in `resources`.
    agent: ureq::Agent,
}

/// A Cloud Control call in the emulator's log.
#[derive(Debug, Clone)]
pub struct LoggedCall {
    /// For example `UpdateResource`.
    pub operation: String,
    /// For example `AWS::S3::Bucket`.
    pub type_name: String,
    /// The parsed patch document, for updates.
    pub patch: Vec<Json>,
    /// The faults injected into this call.
    pub met: Vec<Fault>,
    /// Whether it retries an accepted call.
    pub is_repeated: bool,
    /// Whether it returned an HTTP error.
    pub is_refused: bool,
}

/// An injected fault.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Fault {
    /// A call other than a status poll was throttled.
    Throttled,
    /// Accepted, and failed later.
    Failed,
    /// A status poll failed or was throttled.
    PollFailed,
    /// An existing resource was reported as missing.
    NotFound,
    /// Anything else.
    Other,
}

/// Injected faults by kind.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct FaultCounts {
    /// Throttled calls other than status polls.
    pub throttled: usize,
    /// Operations that were accepted and failed.
    pub failed: usize,
    /// Failed or throttled status polls.
    pub polls_failed: usize,
    /// Reads that missed an existing resource.
    pub not_found: usize,
    /// Everything else.
    pub other: usize,
}

impl FaultCounts {
    /// Counts the faults in `calls`.
    #[must_use]
    pub fn of(calls: &[LoggedCall]) -> Self {
        let count = |met: Fault| calls.iter().flat_map(|call| &call.met).filter(|other| **other == met).count();
        Self {
            throttled: count(Fault::Throttled),
            failed: count(Fault::Failed),
            polls_failed: count(Fault::PollFailed),
            not_found: count(Fault::NotFound),
            other: count(Fault::Other),
        }
    }
}

impl std::fmt::Display for FaultCounts {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let all = [
            (self.throttled, "calls throttled"),
            (self.failed, "operations failed"),
            (self.polls_failed, "polls failed"),
            (self.not_found, "stale not-found reads"),
            (self.other, "other faults"),
        ];
        let parts: Vec<String> =
            all.iter().filter(|(count, _)| *count > 0).map(|(count, what)| format!("{count} {what}")).collect();
        f.write_str(&parts.join(", "))
    }
}

impl Cloud {
    /// Starts an emulator on a free port and waits until it is ready.
    pub fn start() -> Result<Self> {
        Self::start_with("test", 1)
    }

    /// Like [`Cloud::start`], with a profile name or file and a seed.
    pub fn start_with(profile: &str, seed: u64) -> Result<Self> {
        let flags = ["--profile", profile, "--seed", &seed.to_string()];
        Self::start_binary(&binaries::built("cloudcontrol-emulator")?, &flags)
    }

    /// Like [`Cloud::start`], with the models and handler rules of the realistic profile, but not its delays and limits.
    pub fn realistic() -> Result<Self> {
        let flags = ["--profile", "realistic", "--time-scale", "0", "--throttle", "off", "--seed", "1"];
        Self::start_binary(&binaries::built("cloudcontrol-emulator")?, &flags)
    }

    /// Like [`Cloud::start`], with additional resource schemas.
    pub fn with_schemas(path: &Path) -> Result<Self> {
        let flags = ["--profile", "test", "--seed", "1", "--schemas", "embedded", "--schemas", &path.to_string_lossy()];
        Self::start_binary(&binaries::built("cloudcontrol-emulator")?, &flags)
    }

    /// Starts the given emulator executable with additional flags.
    pub fn start_binary(binary: &Path, flags: &[&str]) -> Result<Self> {
        let mut process = Command::new(binary)
            // Tests inspect requests, including write-only values.
            .args(["--port", "0", "--json", "--show-secrets"])
            .args(flags)
            .stdout(Stdio::piped())
            .spawn()
            .context("starting the emulator")?;
        let stdout = process.stdout.take().context("the emulator has no standard output")?;
        let mut line = String::new();
        BufReader::new(stdout).read_line(&mut line)?;
        let ready: Json =
            serde_json::from_str(&line).with_context(|| format!("expected the emulator's address, got {line:?}"))?;
        let url = ready["url"].as_str().context("the emulator printed no address")?.to_owned();
        Ok(Self { process, url, agent: resources::agent() })
    }

    /// `http://127.0.0.1:PORT`.
    #[must_use]
    pub fn url(&self) -> &str {
        &self.url
    }

    /// The Cloud Control calls since the start or the last [`Cloud::clear_log`], in order, up to the log's size limit.
    pub fn requests(&self) -> Result<Vec<LoggedCall>> {
        Ok(self.admin_list("log", "requests")?.iter().map(parse_call).collect())
    }

    /// The logged creates, updates and deletes, excluding retries and injected failures.
    pub fn mutations(&self) -> Result<Vec<LoggedCall>> {
        let mutating = ["CreateResource", "UpdateResource", "DeleteResource"];
        let counts = |call: &LoggedCall| {
            let is_injected = call.is_refused && !call.met.is_empty();
            mutating.contains(&call.operation.as_str())
                && !is_injected
                && !call.is_repeated
                && !call.met.contains(&Fault::Failed)
        };
        Ok(self.requests()?.into_iter().filter(counts).collect())
    }

    /// Empties the call log.
    pub fn clear_log(&self) -> Result<()> {
        ureq::delete(format!("{}/_emu/log", self.url)).call()?;
        Ok(())
    }

    /// Modifies a resource out of band.
    pub fn drift(&self, type_name: &str, identifier: &str, patch: &Json) -> Result<()> {
        let body = json!({"type": type_name, "identifier": identifier, "patch": patch});
        let status = ureq::post(format!("{}/_emu/drift", self.url)).send_json(body)?.status();
        ensure!(status.is_success(), "the emulator rejected the change: {status}");
        Ok(())
    }
}

impl Drop for Cloud {
    fn drop(&mut self) {
        // The process may have exited already.
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

fn parse_call(entry: &Json) -> LoggedCall {
    let patch = match &entry["patchDocument"] {
        Json::String(text) => serde_json::from_str(text).unwrap_or_default(),
        Json::Array(operations) => operations.clone(),
        _ => Vec::new(),
    };
    let operation = text(&entry["operation"]);
    let is_refused = entry["status"].as_u64().is_some_and(|status| status >= 400);
    let met = faults(&operation, is_refused, entry);
    let is_repeated = entry["retry"] == true;
    LoggedCall { operation, type_name: text(&entry["typeName"]), patch, met, is_repeated, is_refused }
}

/// The faults that affected a call, including delayed effects of earlier ones.
fn faults(operation: &str, is_refused: bool, entry: &Json) -> Vec<Fault> {
    let decisions = entry["decisions"].as_array().map(Vec::as_slice).unwrap_or_default();
    if decisions.is_empty() {
        let has_rule = entry["rules"].as_array().is_some_and(|rules| !rules.is_empty());
        return if has_rule && is_refused { vec![Fault::NotFound] } else { Vec::new() };
    }
    let kind = |decision: &Json| {
        let name = decision["then"].as_object().and_then(|then| then.keys().next().cloned()).unwrap_or_default();
        match name.as_str() {
            "poll-error" | "throttle" if operation == "GetResourceRequestStatus" => Fault::PollFailed,
            "throttle" => Fault::Throttled,
            "fail" => Fault::Failed,
            _ => Fault::Other,
        }
    };
    let is_immediate = |decision: &&Json| decision["then"].get("not-found-after-create").is_none();
    decisions.iter().filter(is_immediate).map(kind).collect()
}

fn text(value: &Json) -> String {
    value.as_str().unwrap_or_default().to_owned()
}
