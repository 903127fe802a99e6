//! Creates, changes and destroys a stack of many types in the real engine while the emulator injects faults.
//!
//! A failed command is run again, as a user would. Afterwards the program, the state and the cloud must agree.

mod stack;

use std::collections::BTreeSet;
use std::fmt;

use anyhow::{Context, Result, ensure};
use lifecycle::model::convert::from_cfn;
use serde_json::Value as Json;

use super::kills::oracle::Snapshot;
use super::models::Models;
use super::models::oracle::{self, Write};
use crate::harness::binaries::built;
use crate::harness::cloud::{Cloud, FaultCounts};
use crate::harness::sandbox::Sandbox;
use stack::Declaration;

const MAX_RUNS: usize = 24;
/// The region of a [`Sandbox`].
const REGION: &str = "eu-west-1";
const PARALLEL: &str = "--parallel=64";

/// One phase of a run that passed.
#[derive(Debug)]
pub struct Phase {
    name: &'static str,
    /// The number of resources afterwards.
    pub resources: usize,
    /// The number of commands that ran.
    pub runs: usize,
    /// The number of half-created resources that were destroyed on the provider's advice.
    recreated: usize,
    /// The injected faults.
    pub faults: FaultCounts,
}

impl fmt::Display for Phase {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { name, resources, runs, recreated, faults } = self;
        write!(f, "{name}: {resources} resources after run {runs}, {recreated} recreated ({faults})")
    }
}

/// Runs a stack with five resources of each of `types` types. `seed` determines the types and the emulator's faults.
///
/// # Errors
///
/// A command fails without an injected cause or keeps failing, or a resource is orphaned, duplicated or wrong.
pub fn run(types: usize, profile: &str, seed: u64, listener: &mut dyn FnMut(Phase)) -> Result<()> {
    let flags = ["--profile", profile, "--seed", &seed.to_string()];
    let stack = stack::generate(&Models::start(&built("cloudcontrol-emulator")?, &flags, REGION)?, types, seed)?;
    let cloud = Cloud::start_with(profile, seed)?;
    let mut sandbox = Sandbox::of_text(&stack::source(&stack, 0)?, cloud.url())?;
    // The engine is never killed here, so one checkpoint at the end of each command is enough.
    sandbox.set_env("PULUMI_EXPERIMENTAL", "true");
    sandbox.set_env("PULUMI_SKIP_CHECKPOINTS", "true");
    // The second version replaces resources of random types.
    sandbox.allow_losses()?;
    let mut deployment = Deployment { cloud, sandbox, half_created: BTreeSet::new() };
    for (version, name) in ["create", "update and replace"].into_iter().enumerate() {
        deployment.sandbox.write_program(&stack::source(&stack, version)?)?;
        let phase = deployment.phase(name, "up", stack.len()).context(name)?;
        deployment.verify(&stack, version).context(name)?;
        listener(phase);
    }
    listener(deployment.phase("destroy", "destroy", 0).context("destroy")?);
    Ok(())
}

struct Deployment {
    cloud: Cloud,
    sandbox: Sandbox,
    /// The URNs of the resources that a failed create has left in the state at some point.
    half_created: BTreeSet<String>,
}

impl Deployment {
    /// Runs a command until it succeeds, after which the stack must have `resources` resources.
    fn phase(&mut self, name: &'static str, command: &str, resources: usize) -> Result<Phase> {
        self.cloud.clear_log()?;
        let mut phase = Phase { name, resources, runs: 0, recreated: 0, faults: FaultCounts::default() };
        let snapshot = self.repeat(&[command], &mut phase)?;
        let stale: Vec<_> = snapshot.stale_entries().collect();
        ensure!(stale.is_empty(), "the state has resources that do not exist: {stale:?}");
        let counts = (snapshot.entries, snapshot.cloud.len());
        ensure!(counts == (resources, resources), "the state and the cloud have {counts:?} of {resources} resources");
        Ok(phase)
    }

    /// Runs a command until it succeeds. A failed run must have an injected cause or advise recreating a half-created
    /// resource, and no run may orphan a resource.
    fn repeat(&mut self, command: &[&str], phase: &mut Phase) -> Result<Snapshot> {
        loop {
            let output = self.sandbox.run(&[command, &["--yes", "--skip-preview", PARALLEL]].concat())?;
            let printed = output.all();
            let diagnostics = printed.rsplit("Diagnostics:").next().unwrap_or_default();
            let before = std::mem::replace(&mut phase.faults, FaultCounts::of(&self.cloud.requests()?));
            phase.runs += 1;
            let snapshot = Snapshot::of(&self.cloud, &self.sandbox)?;
            let orphans: Vec<_> = snapshot.untracked().collect();
            ensure!(orphans.is_empty(), "run {} orphaned {orphans:?}:{diagnostics}", phase.runs);
            if output.ok {
                return Ok(snapshot);
            }
            let beyond_repair = self.beyond_repair(diagnostics)?;
            let has_cause = phase.faults.failed > before.failed || !beyond_repair.is_empty();
            ensure!(has_cause, "run {} failed without an injected cause:{diagnostics}", phase.runs);
            ensure!(phase.runs < MAX_RUNS, "the command still fails after {MAX_RUNS} runs:{diagnostics}");
            if !beyond_repair.is_empty() {
                phase.recreated += beyond_repair.len();
                let targets = beyond_repair.iter().flat_map(|urn| ["--target", urn]);
                self.repeat(&Vec::from_iter(["destroy", "--target-dependents"].into_iter().chain(targets)), phase)?;
            }
        }
    }

    /// Returns the half-created resources for which the provider has printed a command to destroy or replace them.
    fn beyond_repair(&mut self, diagnostics: &str) -> Result<Vec<String>> {
        let failed = self
            .sandbox
            .state()?
            .into_iter()
            .filter(|entry| entry["initErrors"].to_string().contains("creating resource"));
        self.half_created.extend(failed.filter_map(|entry| entry["urn"].as_str().map(str::to_owned)));
        let is_advised = |urn: &&String| {
            ["--target", "--replace"].iter().any(|flag| diagnostics.contains(&format!("{flag} '{urn}'")))
        };
        Ok(self.half_created.iter().filter(is_advised).cloned().collect())
    }

    /// Compares the properties of every resource in the program, the state and the cloud.
    fn verify(&self, stack: &[Declaration], version: usize) -> Result<()> {
        // The provider encrypts the credentials that AWS generates.
        let mut export: Json =
            serde_json::from_str(&self.sandbox.succeed(&["stack", "export", "--show-secrets"])?.out)?;
        reveal(&mut export)?;
        let state = export["deployment"]["resources"].as_array().context("the state has no resources")?;
        for declaration @ Declaration { name, resource, .. } in stack {
            self.verify_resource(declaration, version, state)
                .with_context(|| format!("{} {name}", resource.cfn_type()))?;
        }
        self.sandbox.succeed(&["preview", "--refresh", "--expect-no-changes", "--diff", PARALLEL]).map(drop)
    }

    fn verify_resource(&self, declaration: &Declaration, version: usize, state: &[Json]) -> Result<()> {
        let Declaration { name, resource, versions } = declaration;
        let urn = format!("urn:pulumi:dev::chaos::{}::{name}", resource.token());
        let entry = state.iter().find(|entry| entry["urn"] == urn).context("not in the state")?;
        let live = self.cloud.resources(resource.cfn_type())?.into_iter().find(|(id, _)| entry["id"] == *id);
        let live = from_cfn(&live.context("not in the cloud")?.1, resource.properties())?;
        // Even in the first version, an update may have completed a failed create.
        oracle::ensure_applied(*resource, &versions[version], &live, Write::Update)?;
        let outputs = value::json::from_json(&entry["outputs"]);
        oracle::ensure_reported(*resource, outputs.as_object().context("no outputs")?, &live)
    }
}

/// Replaces each secret of an export by its value.
fn reveal(json: &mut Json) -> Result<()> {
    if let Some(plaintext) = json["plaintext"].as_str().filter(|_| json.get(value::json::SIGNATURE_KEY).is_some()) {
        *json = serde_json::from_str(plaintext)?;
        return reveal(json);
    }
    match json {
        Json::Array(items) => items.iter_mut().try_for_each(reveal),
        Json::Object(members) => members.values_mut().try_for_each(reveal),
        _ => Ok(()),
    }
}
