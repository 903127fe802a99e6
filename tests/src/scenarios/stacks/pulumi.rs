//! Runs the commands of one stack, and reads their events and the state.

use std::path::Path;

use anyhow::{Result, ensure};
use serde_json::Value as Json;

use super::engine::Engine;
use super::kind::Kind;
use super::program::{PROJECT, Program, VERSIONS, slot_of};
use crate::harness::binaries::repository;
use crate::harness::inline::InlineHost;
use crate::harness::sandbox::{Sandbox, keys};

pub(super) struct Pulumi {
    engine: Engine,
    sandbox: Sandbox,
    host: InlineHost<Program>,
}

/// What a command printed.
#[derive(Default)]
pub(super) struct Output {
    pub(super) has_succeeded: bool,
    /// The operation and the URN of each step that is not `same`.
    pub(super) steps: Vec<(String, String)>,
    /// Each with its URN.
    pub(super) errors: Vec<(String, String)>,
    pub(super) warnings: Vec<(String, String)>,
}

/// A resource in the state.
#[derive(Debug, Clone)]
pub(super) struct Entry {
    pub(super) urn: String,
    pub(super) kind: Kind,
    pub(super) id: String,
    pub(super) inputs: Json,
    pub(super) dependencies: Vec<String>,
    /// It was replaced, and awaits its deletion.
    pub(super) is_replaced: bool,
    /// It was deleted, and awaits its replacement.
    pub(super) is_deleted: bool,
    pub(super) is_retained: bool,
    /// The URN in `deletedWith`.
    pub(super) deleted_with: Option<String>,
    pub(super) has_errors: bool,
}

impl Output {
    /// Whether a step of the resource in this slot has one of the operations.
    pub(super) fn has_step(&self, slot: usize, operations: &[&str]) -> bool {
        self.steps.iter().any(|(operation, urn)| slot_of(urn) == Some(slot) && operations.contains(&operation.as_str()))
    }
}

impl Pulumi {
    pub(super) fn new(endpoint: &str, provider: &Path) -> Result<Self> {
        let (mut sandbox, host) = (Sandbox::empty(endpoint)?, InlineHost::start()?);
        for name in [
            "PULUMI_ENABLE_STREAMING_JSON_PREVIEW",
            "PULUMI_DIY_BACKEND_DISABLE_CHECKPOINT_BACKUPS",
            "PULUMI_SKIP_CHECKPOINTS",
        ] {
            sandbox.set_env(name, "true");
        }
        sandbox.set_env("GOGC", "400");
        // The emulator has no TLS, and parsing the system's certificates is a third of the provider's time.
        for name in ["SSL_CERT_FILE", "SSL_CERT_DIR", "AWS_CA_BUNDLE"] {
            sandbox.set_env(
                name,
                &repository().join("provider/tests/fixtures/resolution/authority.pem").to_string_lossy(),
            );
        }
        sandbox.write_program(&host.project(PROJECT))?;
        let engine = Engine::start(&sandbox)?;
        let (_, error) = engine.run(&keys::INIT, || Ok(false))?;
        ensure!(error.is_none(), "creating the stack: {error:?}");
        let pulumi = Self { engine, sandbox, host };
        pulumi.use_provider(provider)?;
        Ok(pulumi)
    }

    pub(super) fn use_provider(&self, provider: &Path) -> Result<()> {
        self.sandbox.use_plugin(VERSIONS[0], provider)?;
        self.sandbox.add_plugin(VERSIONS[1], provider)
    }

    /// Runs a command. It gets Ctrl-C as soon as `interrupts` returns true.
    pub(super) fn run(
        &self,
        program: &Program,
        arguments: &[&str],
        interrupts: impl FnMut() -> Result<bool>,
    ) -> Result<Output> {
        *self.host.program() = program.clone();
        let region = format!("--config=aws-native:region={}", program.default_region());
        let mut arguments = [arguments, &["--json"]].concat();
        arguments.extend((arguments[0] != "destroy").then_some(region.as_str()));
        let (events, error) = self.engine.run(&arguments, interrupts)?;
        let mut output = Output { has_succeeded: error.is_none(), ..Output::default() };
        for event in events {
            let (step, diagnostic) = (&event["resourcePreEvent"]["metadata"], &event["diagnosticEvent"]);
            let message = (text(&diagnostic["urn"]), text(&diagnostic["message"]));
            match (step["op"].as_str(), diagnostic["severity"].as_str()) {
                (Some(operation), _) if operation != "same" => {
                    output.steps.push((operation.to_owned(), text(&step["urn"])))
                }
                (_, Some("error")) => output.errors.push(message),
                (_, Some("warning")) => output.warnings.push(message),
                _ => {}
            }
        }
        output.errors.extend(error.map(|error| (String::new(), error)));
        Ok(output)
    }

    pub(super) fn state(&self) -> Result<Vec<Entry>> {
        let state: Json =
            std::fs::read_to_string(self.sandbox.backend().join(format!("stacks/{PROJECT}/dev.json")))?.parse()?;
        let resources = state["checkpoint"]["latest"]["resources"].as_array().into_iter().flatten();
        let entry = |resource: &Json| {
            Some(Entry {
                urn: text(&resource["urn"]),
                kind: Kind::of_token(resource["type"].as_str()?)?,
                id: text(&resource["id"]),
                inputs: resource["inputs"].clone(),
                dependencies: resource["dependencies"].as_array().into_iter().flatten().map(text).collect(),
                is_replaced: resource["delete"] == true,
                is_deleted: resource["pendingReplacement"] == true,
                is_retained: resource["retainOnDelete"] == true,
                deleted_with: resource["deletedWith"].as_str().map(str::to_owned),
                has_errors: resource["initErrors"].is_array(),
            })
        };
        Ok(resources.filter_map(entry).collect())
    }
}

fn text(json: &Json) -> String {
    json.as_str().unwrap_or_default().to_owned()
}
