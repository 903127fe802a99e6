//! A stack with its own emulator and provider, on which commands are measured.

use std::path::Path;

use anyhow::{Result, ensure};
use serde_json::Value as Json;

use super::commands::Measurement;
use super::{programs, usage};
use crate::harness::cloud::{Cloud, FaultCounts};
use crate::harness::sandbox::Sandbox;

/// The engine's default on a machine with 16 cores.
const PARALLEL: usize = 64;
/// The name of an `up` that changes every resource.
pub(super) const UPDATE: &str = "update";

pub(super) struct Stack {
    pub cloud: Cloud,
    pub sandbox: Sandbox,
    /// The value of `--parallel`.
    pub parallel: usize,
    /// The number of resources in the program.
    count: usize,
    calls_aws: bool,
}

impl Stack {
    pub(super) fn new(provider: &Path, program: &str, profile: &Json, count: usize, calls_aws: bool) -> Result<Self> {
        let file = tempfile::NamedTempFile::with_suffix(".yaml")?;
        std::fs::write(&file, profile.to_string())?;
        let cloud = Cloud::start_with(&file.path().to_string_lossy(), 1)?;
        let mut sandbox = Sandbox::empty(cloud.url())?;
        sandbox.write_program(&programs::independent(1, "first"))?;
        // With a passphrase, like the stacks of most users of a file backend.
        sandbox.succeed(&["stack", "init", "dev"])?;
        sandbox.use_plugin(env!("CARGO_PKG_VERSION"), provider)?;
        usage::skip_checkpoints(&mut sandbox);
        // Warm up, to exclude the cost of a plugin's first use.
        sandbox.succeed(&["preview"])?;
        sandbox.write_program(program)?;
        Ok(Self { cloud, sandbox, parallel: PARALLEL, count, calls_aws })
    }

    /// Runs `command`, and verifies its effect on the emulator.
    pub(super) fn measure(&self, command: &str) -> Result<Measurement> {
        if command == UPDATE {
            self.sandbox.write_program(&programs::independent(self.count, "second"))?;
        }
        let live = if self.calls_aws && !matches!(command, "preview" | "destroy") { self.count } else { 0 };
        let subcommand = if command == UPDATE { "up" } else { command };
        let parallel = self.parallel.to_string();
        let mut arguments = vec![subcommand, "--suppress-progress", "--parallel", &parallel];
        if command != "preview" {
            arguments.extend(["--yes", "--skip-preview"]);
        }
        self.cloud.clear_log()?;
        let cost = usage::run(&self.sandbox, &arguments)?;
        let found = self.cloud.all_resources()?.len();
        ensure!(found == live, "expected {live} resources after pulumi {command}, found {found}");
        let requests = self.cloud.requests()?;
        let updates = requests.iter().filter(|request| request.operation == "UpdateResource").count();
        ensure!(command != UPDATE || updates == live, "expected {live} updates, found {updates}");
        let duration = |request: &Json| Some(request["event"]["EventTime"].as_f64()? - request["accepted"].as_f64()?);
        Ok(Measurement {
            cost,
            requests: requests.len(),
            throttled: requests.iter().filter(|request| request.is_refused && !request.met.is_empty()).count(),
            handler_seconds: self.cloud.accepted()?.iter().filter_map(duration).sum(),
        })
    }

    /// The number of requests that a fault rule has failed since the last measurement started.
    pub(super) fn failed_handlers(&self) -> Result<usize> {
        Ok(FaultCounts::of(&self.cloud.requests()?).failed)
    }
}
