//! Benchmarks whole Pulumi commands in the real engine, against the emulator.
//!
//! The *floor* of a command is its time with a provider that only echoes its inputs. That provider has no outputs or
//! secrets, so the floor omits what the engine spends on storing and encrypting those. For a chain, the floor includes the
//! handler durations. Under the rate limit, it is the time that the reads need at [`RATE`] after a [`BURST`].
//!
//! As in a recording of AWS, the response to a submission has no RetryAfter. That of a later status predicts the end
//! exactly, which is the best case. A chain therefore also runs without any, which shows the provider's own poll schedule.

use std::path::Path;

use anyhow::Result;
use serde_json::{Value as Json, json};

use super::programs;
use super::stack::{Stack, UPDATE};
use super::usage::Cost;

/// The limit of the emulator's realistic profile, in requests per second.
const RATE: f64 = 30.0;
const BURST: f64 = 60.0;

/// A stack and the commands to measure on it. Each variant has the number of resources.
#[derive(Debug, Clone, Copy)]
pub enum Scenario {
    /// `preview`, `up`, `refresh` and `destroy` of independent resources, whose handlers take no time. A fifth result is for
    /// an update of every resource, which runs after `up`.
    Lifecycle(usize),
    /// `refresh` under a request rate limit.
    RateLimit(usize),
    /// `up` of a dependency chain with realistic handler durations. Only the responses to polls have a RetryAfter.
    Chain(usize),
    /// The same without any RetryAfter, so that the provider chooses when to poll.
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
    pub(super) handler_seconds: f64,
}

impl Scenario {
    /// Runs the scenario with each of `providers`, and with the `null-provider` binary for the engine's share of the floor.
    /// All run one command before any runs the next, so that the compared times are from the same few seconds.
    pub fn compare(self, null_provider: &Path, providers: &[impl AsRef<Path>]) -> Result<Vec<Comparison>> {
        self.compare_in(&self.profile(), null_provider, providers)
    }

    /// The same with the given profile of the emulator, in place of the scenario's own.
    pub fn compare_in(
        self,
        profile: &Json,
        null_provider: &Path,
        providers: &[impl AsRef<Path>],
    ) -> Result<Vec<Comparison>> {
        let engine = self.stack(null_provider, profile, false)?;
        let stacks = providers.iter().map(|binary| self.stack(binary.as_ref(), profile, true));
        let stacks: Vec<_> = stacks.collect::<Result<_>>()?;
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

    /// The emulator's profile for this scenario.
    #[must_use]
    pub fn profile(self) -> Json {
        match self {
            Self::Lifecycle(_) | Self::RateLimit(_) | Self::Providers(_) => json!({}),
            Self::Chain(_) => json!({"extends": "realistic"}),
            Self::ChainWithoutRetryAfter(_) => json!({"extends": "realistic", "switches": {"retry-after": "off"}}),
        }
    }

    /// Prepares a stack for the first command.
    fn stack(self, provider: &Path, profile: &Json, calls_aws: bool) -> Result<Stack> {
        let (count, program) = match self {
            Self::Lifecycle(count) | Self::RateLimit(count) => (count, programs::independent(count, "first")),
            Self::Providers(count) => (count, programs::with_providers(count)),
            Self::Chain(count) | Self::ChainWithoutRetryAfter(count) => (count, programs::chain(count)),
        };
        let stack = Stack::new(provider, &program, profile, count, calls_aws)?;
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

/// Returns the wall time in seconds of an `up` that creates `count` independent resources, `parallel` at a time, with
/// realistic handler durations and rate limits. Those are 30 calls per second for each API action; the limits of
/// individual services are not simulated.
pub fn time_to_create(provider: &Path, count: usize, parallel: usize) -> Result<f64> {
    let program = programs::independent(count, "first");
    let mut stack = Stack::new(provider, &program, &json!({"extends": "realistic"}), count, true)?;
    stack.parallel = parallel;
    Ok(stack.measure("up")?.cost.wall)
}
