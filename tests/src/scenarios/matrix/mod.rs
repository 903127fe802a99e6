//! The lifecycle matrix: takes every resource type through its whole lifecycle, calling a provider process over gRPC.
//!
//! `lifecycle` and `lookups` define the steps and their assertions, `engine` sends the RPCs, and `report` counts outcomes.
//! `testbed` is the cloud that the steps run in; `live` runs them in an AWS account.
//!
//! Besides a failed step, the matrix fails if a type of `expected_failures` passes, or if a step no longer applies to
//! enough models. It ignores the order of lists. With `PEER`, the Go provider's Diff need only report a change, because
//! its SDKs decide replacements.

pub(super) mod engine;
mod expected_failures;
pub(super) mod lifecycle;
pub(super) mod lookups;
pub(super) mod report;
pub(super) mod testbed;

use std::path::Path;
use std::sync::atomic::{AtomicUsize, Ordering};

use anyhow::{Result, anyhow, ensure};
use metadata::view::Resource;
use serde_json::json;
use tokio::runtime::Runtime;
use value::Map;

use super::models::Models;
use crate::harness::cloud::Cloud;
use crate::harness::provider::Process;
use crate::harness::random::Random;
use engine::{Engine, State};
use lifecycle::Lifecycle;
pub use report::{Coverage, Report};
use report::{Outcome, TypeReport};
use testbed::Emulated;

/// The number of types in progress, so that the provider's waits between polls overlap.
const CONCURRENCY: usize = 64;
const REGION: &str = "us-east-1";
/// The realistic profile without its delays and limits.
const EMULATOR_FLAGS: &[&str] =
    &["--profile", "realistic", "--time-scale", "0", "--throttle", "off", "--concurrency", "1024", "--seed", "1"];

/// The party that turns a change into a replacement.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ReplacedBy {
    /// The provider's Diff.
    Provider,
    /// The `replaceOnChanges` option that SDKs set, on which the Go provider relies. Diff need only report a change.
    Sdk,
}

/// Selects a seeded `percent` of the types whose CloudFormation name starts with one of `prefixes`.
#[must_use]
pub fn select(prefixes: &[&str], percent: usize, seed: u64) -> Vec<Resource> {
    let is_selected = |resource: &Resource| prefixes.iter().any(|prefix| resource.cfn_type().starts_with(prefix));
    let (mut types, mut random) = (generated::resources().filter(is_selected).collect::<Vec<_>>(), Random::new(seed));
    types.sort_by_cached_key(|_| random.draw());
    types.truncate((types.len() * percent).div_ceil(100));
    types
}

pub(super) fn is_expected_to_pass(resource: Resource) -> bool {
    expected_failures::find(resource.cfn_type()).is_none()
}

/// Runs the matrix with these executables. `progress` is called after each type.
///
/// # Errors
///
/// Fails if the harness fails. Failed steps are in the report instead.
pub fn run(
    provider: &Path,
    replaced_by: ReplacedBy,
    emulator: &Path,
    types: &[Resource],
    progress: &(dyn Fn() + Sync),
) -> Result<Report> {
    ensure!(!types.is_empty(), "no type is selected; expected a prefix of a CloudFormation type, such as AWS::S3");
    let matrix = Matrix::start(provider, emulator)?;
    let next = AtomicUsize::new(0);
    let work = || {
        let queue = std::iter::from_fn(|| types.get(next.fetch_add(1, Ordering::Relaxed)));
        queue
            .map(|resource| matrix.run_type(*resource, replaced_by))
            .inspect(|_| progress())
            .collect::<Result<Vec<_>>>()
    };
    let mut reports = Vec::new();
    for result in std::thread::scope(|scope| [(); CONCURRENCY].map(|()| scope.spawn(work)).map(|worker| worker.join()))
    {
        reports.extend(result.map_err(|_| anyhow!("a worker panicked"))??);
    }
    reports.sort_by_key(|report| report.type_name);
    Ok(Report(reports))
}

/// The processes that all types share.
struct Matrix {
    provider: Process,
    runtime: Runtime,
    cloud: Cloud,
    models: Models,
}

impl Matrix {
    fn start(provider: &Path, emulator: &Path) -> Result<Self> {
        let (cloud, models) =
            (Cloud::start_binary(emulator, EMULATOR_FLAGS)?, Models::start(emulator, EMULATOR_FLAGS, REGION)?);
        let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(1).enable_all().build()?;
        let environment =
            [("AWS_ENDPOINT_URL", cloud.url()), ("AWS_REGION", REGION), ("PULUMI_AWS_NATIVE_JOURNAL", "off")];
        let mut provider = runtime.block_on(Process::start_with_stub_engine(provider, &environment))?;
        runtime.block_on(provider.configure(&json!({})))?;
        Ok(Self { provider, runtime, cloud, models })
    }

    fn run_type(&self, resource: Resource, replaced_by: ReplacedBy) -> Result<TypeReport> {
        let mut report = TypeReport { type_name: resource.cfn_type(), runs: Vec::new(), coverage: Coverage::default() };
        let mut programs = vec![("minimal", self.models.minimal(resource)), ("maximal", self.models.maximal(resource))];
        let largest_valid =
            programs.iter().rev().find_map(|(_, program)| program.as_ref().ok()).cloned().unwrap_or_default();
        programs.extend(
            self.models.variants(resource, &largest_valid)?.into_iter().map(|program| ("variant", Ok(program))),
        );
        let urn = format!("urn:pulumi:dev::matrix::{}::thing", resource.token());
        let engine = Engine { runtime: &self.runtime, client: &self.provider.client, urn };
        let testbed = Emulated { cloud: &self.cloud, models: &self.models, resource, maximal: &largest_valid };
        for (model, program) in programs {
            let lifecycle = program.map(|program| Lifecycle {
                engine: &engine,
                replaced_by,
                testbed: &testbed,
                resource,
                program,
                state: State::default(),
                live: Map::new(),
                coverage: &mut report.coverage,
            });
            let no_program = |error| vec![Outcome::Failed(format!("no valid program: {error:#}"))];
            report.runs.push((model, lifecycle.map_or_else(no_program, Lifecycle::run)));
            self.cloud.remove_all(resource.cfn_type())?;
        }
        Ok(report)
    }
}
