//! Benchmarks whole Pulumi commands in the real engine, against the emulator.

use std::path::Path;

use anyhow::{Result, ensure};
use serde_json::{Value as Json, json};

use super::programs;
use super::usage::{self, Cost};
use crate::harness::cloud::Cloud;
use crate::harness::sandbox::Sandbox;

/// The engine's default on a machine with 16 cores.
const PARALLEL: &str = "64";
/// The limit of the emulator's realistic profile, in requests per second.
const RATE: f64 = 30.0;
const BURST: f64 = 60.0;
/// The name of an `up` that changes every resource.
const UPDATE: &str = "update";

/// A stack and the commands to measure on it. Each variant has the number of resources.
#[derive(Debug, Clone, Copy)]
pub enum Scenario {
    /// `preview`, `up`, `refresh` and `destroy` of independent resources, whose handlers take no time. A fifth result is for
    /// an update of every resource, which runs after `up`.
    Lifecycle(usize),
    /// `refresh` under a request rate limit.
    RateLimit(usize),
    /// `up` of a dependency chain with realistic handler durations.
    Chain(usize),
    /// The same without RetryAfter, so that the provider chooses when to poll.
    ChainWithoutRetryAfter(usize),
    /// `up` with ten explicit providers.
    Providers(usize),
}

/// The results of one command.
#[derive(Debug, Clone)]
pub struct Comparison {
    /// The command and its stack.
    pub name: String,
    /// The seconds that the engine and AWS need, whatever the provider does.
    pub floor: f64,
    /// The measurement of each provider.
    pub providers: Vec<Measurement>,
}

/// One run of a command.
#[derive(Debug, Clone, Default)]
pub struct Measurement {
    /// Time and memory.
    pub cost: Cost,
    /// Cloud Control requests, including retries.
    pub requests: usize,
    /// The requests that a fault rule rejected, which these scenarios use only to throttle.
    pub throttled: usize,
    /// The total duration of the stack's operations so far.
    handler_seconds: f64,
}

impl Scenario {
    /// Runs the scenario with each of `providers`, and with the `null-provider` binary for the engine's share of the floor.
    /// All run one command before any runs the next, so that the compared times are from the same few seconds.
    pub fn compare(self, null_provider: &Path, providers: &[impl AsRef<Path>]) -> Result<Vec<Comparison>> {
        let engine = self.stack(null_provider, false)?;
        let stacks: Vec<_> = providers.iter().map(|binary| self.stack(binary.as_ref(), true)).collect::<Result<_>>()?;
        let commands: &[_] = match self {
            Self::Lifecycle(_) => &["preview", "up", UPDATE, "refresh", "destroy"],
            Self::RateLimit(_) => &["refresh"],
            Self::Chain(_) | Self::ChainWithoutRetryAfter(_) | Self::Providers(_) => &["up"],
        };
        let compare = |command: &&str| {
            let engine = engine.measure(command)?;
            let providers: Vec<_> = stacks.iter().map(|stack| stack.measure(command)).collect::<Result<_>>()?;
            let handler_seconds = providers.first().map_or(0.0, |run| run.handler_seconds);
            let floor = match self {
                Self::Lifecycle(_) | Self::Providers(_) => engine.cost.wall,
                // The engine works while requests wait.
                Self::RateLimit(count) => engine.cost.wall.max((count as f64 - BURST) / RATE),
                Self::Chain(_) | Self::ChainWithoutRetryAfter(_) => engine.cost.wall + handler_seconds,
            };
            Ok(Comparison { name: format!("{command}, {self}"), floor, providers })
        };
        let mut results: Vec<_> = commands.iter().map(compare).collect::<Result<_>>()?;
        results.sort_by_key(|result| result.name.starts_with(UPDATE));
        Ok(results)
    }

    /// Prepares a stack for the first command.
    fn stack(self, provider: &Path, calls_aws: bool) -> Result<Stack> {
        let (count, program, profile) = match self {
            Self::Lifecycle(count) | Self::RateLimit(count) => {
                (count, programs::independent(count, "first"), json!({}))
            }
            Self::Providers(count) => (count, programs::with_providers(count), json!({})),
            Self::Chain(count) => (count, programs::chain(count), json!({"extends": "realistic"})),
            Self::ChainWithoutRetryAfter(count) => {
                (count, programs::chain(count), json!({"extends": "realistic", "switches": {"retry-after": "off"}}))
            }
        };
        let stack = Stack::new(provider, &program, &profile, count, calls_aws)?;
        if matches!(self, Self::RateLimit(_)) {
            stack.measure("up")?;
            stack.cloud.rule(&json!({"then": {"throttle": {"rate": RATE, "burst": BURST}}}))?;
        }
        Ok(stack)
    }
}

impl std::fmt::Display for Scenario {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Lifecycle(count) => write!(formatter, "{count} resources"),
            Self::RateLimit(count) => write!(formatter, "{count} under a rate limit"),
            Self::Chain(count) => write!(formatter, "chain of {count}"),
            Self::ChainWithoutRetryAfter(count) => write!(formatter, "chain of {count}, no RetryAfter"),
            Self::Providers(count) => write!(formatter, "{count} on {} providers", programs::REGIONS.len()),
        }
    }
}

struct Stack {
    cloud: Cloud,
    sandbox: Sandbox,
    /// The number of resources in the program.
    count: usize,
    calls_aws: bool,
}

impl Stack {
    fn new(provider: &Path, program: &str, profile: &Json, count: usize, calls_aws: bool) -> Result<Self> {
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
        Ok(Self { cloud, sandbox, count, calls_aws })
    }

    /// Runs `command`, and verifies its effect on the emulator.
    fn measure(&self, command: &str) -> Result<Measurement> {
        if command == UPDATE {
            self.sandbox.write_program(&programs::independent(self.count, "second"))?;
        }
        let live = if self.calls_aws && !matches!(command, "preview" | "destroy") { self.count } else { 0 };
        let subcommand = if command == UPDATE { "up" } else { command };
        let mut arguments = vec![subcommand, "--suppress-progress", "--parallel", PARALLEL];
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
}
