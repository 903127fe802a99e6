//! The scenario behind `make demo`: one stack from creation to destruction.
//!
//! Every step verifies its effect. Results are collected as [`Evidence`], so tests can inspect them without
//! rerunning the engine.

mod commands;
mod steps;

use anyhow::{Context, Result};
use serde_json::Value as Json;

use self::steps::{STEPS, Step};
use crate::harness::cloud::{Cloud, FaultCounts, LoggedCall};
use crate::harness::plan::Plan;
use crate::harness::sandbox::Sandbox;

/// The function's secret environment variable, which must never appear in plaintext.
pub const API_KEY: &str = "canary-api-key-7f3a91";
/// The parameter's secret value, which must never appear in plaintext.
pub const DB_PASSWORD: &str = "canary-db-password-c04d2e";

/// The results of all steps, in order.
#[derive(Debug, Default)]
pub struct Evidence {
    /// The plan of each step that had a preview, by step.
    pub plans: Vec<(&'static str, Plan)>,
    /// The mutating Cloud Control calls of each `up` and `destroy`, by step.
    pub mutations: Vec<(&'static str, Vec<LoggedCall>)>,
    /// The exported state after each `up`, by step.
    pub exports: Vec<(&'static str, Json)>,
    /// The output of every `up`, `refresh` and `destroy`.
    pub said: String,
    /// The injected faults of each `up`, `refresh` and `destroy`.
    pub weather: Vec<FaultCounts>,
    /// The number of retries, summed over all commands.
    pub repeated: usize,
}

impl Evidence {
    /// The plan of `step`, empty when it had none.
    #[must_use]
    pub fn plan(&self, step: &str) -> Plan {
        self.plans.iter().find(|(name, _)| *name == step).map(|(_, plan)| plan.clone()).unwrap_or_default()
    }

    /// The mutating calls of `step`.
    #[must_use]
    pub fn mutations(&self, step: &str) -> Vec<LoggedCall> {
        self.mutations.iter().find(|(name, _)| *name == step).map(|(_, calls)| calls.clone()).unwrap_or_default()
    }
}

/// A running demo.
pub struct Demo<'a> {
    cloud: Cloud,
    sandbox: Sandbox,
    evidence: Evidence,
    /// Maximum attempts per `up`, `refresh` or `destroy`.
    attempts: usize,
    listener: &'a mut dyn FnMut(&str),
}

/// Runs the demo, passing each output line to `listener`.
pub fn run(listener: &mut dyn FnMut(&str)) -> Result<Evidence> {
    run_with_profile("test", 1, listener)
}

/// Retries per command under fault injection.
const MAX_RETRIES: usize = 3;

/// Runs the demo with an emulator profile and seed. A failed `up`, `refresh` or `destroy` is retried, unless the
/// profile is `test`, `fast` or `realistic`.
pub fn run_with_profile(profile: &str, seed: u64, listener: &mut dyn FnMut(&str)) -> Result<Evidence> {
    run_steps(&STEPS, profile, seed, listener)
}

/// Runs only the create and destroy steps.
pub fn create_and_destroy(profile: &str, seed: u64, listener: &mut dyn FnMut(&str)) -> Result<Evidence> {
    let [create, .., destroy] = STEPS;
    run_steps(&[create, destroy], profile, seed, listener)
}

fn run_steps(steps: &[Step], profile: &str, seed: u64, listener: &mut dyn FnMut(&str)) -> Result<Evidence> {
    let cloud = Cloud::start_with(profile, seed)?;
    let sandbox = Sandbox::new("first-steps", cloud.url())?;
    let attempts = if ["test", "fast", "realistic"].contains(&profile) { 1 } else { 1 + MAX_RETRIES };
    let mut demo = Demo { cloud, sandbox, evidence: Evidence::default(), attempts, listener };
    demo.sandbox.configure("apiKey", API_KEY, true)?;
    demo.sandbox.configure("dbPassword", DB_PASSWORD, true)?;
    for (number, (title, step)) in (1..).zip(steps) {
        demo.print("");
        demo.print(&format!("Step {number} of {}: {title}", steps.len()));
        step(&mut demo).with_context(|| format!("step {number}"))?;
    }
    Ok(demo.evidence)
}

/// The URN, ID, inputs and outputs of each resource in an exported state, without the ciphertexts of secrets.
#[must_use]
pub fn resources(export: &Json) -> Vec<Json> {
    let resources = export["deployment"]["resources"].as_array().map(Vec::as_slice).unwrap_or_default();
    let comparable = |resource: &Json| {
        let fields = ["urn", "id", "inputs", "outputs"];
        let mut kept: Json = fields.iter().map(|field| ((*field).to_owned(), resource[field].clone())).collect();
        drop_ciphertexts(&mut kept);
        kept
    };
    resources.iter().map(comparable).collect()
}

/// Ciphertexts differ on every encryption, so they cannot be compared.
fn drop_ciphertexts(value: &mut Json) {
    match value {
        Json::Object(fields) => {
            fields.remove("ciphertext");
            fields.values_mut().for_each(drop_ciphertexts);
        }
        Json::Array(elements) => elements.iter_mut().for_each(drop_ciphertexts),
        Json::Null | Json::Bool(_) | Json::Number(_) | Json::String(_) => {}
    }
}
