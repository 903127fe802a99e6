//! Runs the commands of one project, and reads their events and the state of the stack under test.

use std::path::{Path, PathBuf};

use anyhow::Result;
use serde_json::Value as Json;

use super::engine::{self, Interruption};
use super::kind::Kind;
use super::program::{PROJECT, Program, VERSIONS, slot_of};
use super::snapshot::Entry;
use crate::harness::cloud::ACCOUNT;
use crate::harness::inline::InlineHost;
use crate::harness::sandbox::{Sandbox, keys};

/// The stack under test.
pub(super) const STACK: &str = "dev";
const REGION_KEY: &str = "  aws-native:region:";

pub(super) struct Pulumi {
    pub(super) sandbox: Sandbox,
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

/// The surroundings of a command.
#[derive(Clone, Copy)]
pub(super) struct Shell<'a> {
    pub(super) stack: &'a str,
    pub(super) account: &'a str,
    pub(super) is_journal_off: bool,
    /// Whether the engine writes the state after each step, and not only at the end. That is slow.
    pub(super) writes_checkpoints: bool,
}

impl Output {
    /// Whether a step of the resource in this slot has one of the operations.
    pub(super) fn has_step(&self, slot: usize, operations: &[&str]) -> bool {
        self.steps.iter().any(|(operation, urn)| slot_of(urn) == Some(slot) && operations.contains(&operation.as_str()))
    }
}

impl Pulumi {
    pub(super) fn new(endpoint: &str, provider: &Path) -> Result<Self> {
        let mut sandbox = Sandbox::empty(endpoint)?;
        let host = InlineHost::start()?;
        for name in ["PULUMI_ENABLE_STREAMING_JSON_PREVIEW", "PULUMI_DIY_BACKEND_DISABLE_CHECKPOINT_BACKUPS"] {
            sandbox.set_env(name, "true");
        }
        sandbox.set_env("GOGC", "400");
        // Killed processes leave their temporary files behind.
        sandbox.set_env("TMPDIR", &sandbox.home().to_string_lossy());
        sandbox.write_program(&host.project(PROJECT))?;
        let pulumi = Self { sandbox, host };
        pulumi.create_stack(STACK)?;
        pulumi.use_provider(provider)?;
        Ok(pulumi)
    }

    pub(super) fn create_stack(&self, stack: &str) -> Result<()> {
        let arguments = keys::INIT.map(|argument| if argument == STACK { stack } else { argument });
        self.sandbox.succeed(&arguments).map(drop)
    }

    pub(super) fn use_provider(&self, provider: &Path) -> Result<()> {
        self.sandbox.use_plugin(VERSIONS[0], provider)?;
        self.sandbox.add_plugin(VERSIONS[1], provider)
    }

    /// Runs a command. It gets the first interruption that `interrupts` returns.
    pub(super) fn run(
        &mut self,
        shell: Shell<'_>,
        program: &Program,
        arguments: &[&str],
        interrupts: impl FnMut() -> Result<Option<Interruption>>,
    ) -> Result<Output> {
        *self.host.program() = program.clone();
        self.configure(shell.stack, program.configured_region())?;
        self.sandbox.set_env("AWS_REGION", program.shell_region());
        // The emulator takes a key of twelve digits for the account.
        self.sandbox.set_env("AWS_ACCESS_KEY_ID", shell.account);
        self.sandbox.set_env("PULUMI_AWS_NATIVE_JOURNAL", if shell.is_journal_off { "off" } else { "" });
        self.sandbox.set_env("PULUMI_SKIP_CHECKPOINTS", &(!shell.writes_checkpoints).to_string());
        let printed =
            engine::run(&self.sandbox, &[arguments, &["--json", "--stack", shell.stack]].concat(), interrupts)?;
        let mut output = Output { has_succeeded: printed.ok, ..Output::default() };
        for event in printed.out.lines().filter_map(|line| line.parse::<Json>().ok()) {
            let step = &event["resourcePreEvent"]["metadata"];
            let diagnostic = &event["diagnosticEvent"];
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
        if !printed.ok {
            output.errors.push((String::new(), printed.err));
        }
        Ok(output)
    }

    /// No flag of a command removes a setting, so this edits the stack's file.
    fn configure(&self, stack: &str, region: Option<&str>) -> Result<()> {
        let path = self.sandbox.program().join(format!("Pulumi.{stack}.yaml"));
        let old = std::fs::read_to_string(&path)?;
        let (others, config) = old.split_once("config:\n").unwrap_or((&old, ""));
        let mut config: String = config.split_inclusive('\n').filter(|line| !line.starts_with(REGION_KEY)).collect();
        config.extend(region.map(|region| format!("{REGION_KEY} {region}\n")));
        let heading = if config.is_empty() { "" } else { "config:\n" };
        Ok(std::fs::write(&path, format!("{others}{heading}{config}"))?)
    }

    pub(super) fn state(&self) -> Result<Vec<Entry>> {
        let state: Json = std::fs::read_to_string(self.state_file())?.parse()?;
        Ok(state["checkpoint"]["latest"]["resources"].as_array().into_iter().flatten().filter_map(entry).collect())
    }

    /// Removes the provider's record of regions and accounts from the state.
    pub(super) fn forget_locations(&self) -> Result<()> {
        let mut state: Json = std::fs::read_to_string(self.state_file())?.parse()?;
        let resources = state["checkpoint"]["latest"]["resources"].as_array_mut().into_iter().flatten();
        for outputs in resources.filter_map(|resource| resource.get_mut("outputs")?.as_object_mut()) {
            outputs.retain(|name, _| name != "__region" && name != "__account");
        }
        Ok(std::fs::write(self.state_file(), state.to_string())?)
    }

    fn state_file(&self) -> PathBuf {
        self.sandbox.backend().join(format!("stacks/{PROJECT}/{STACK}.json"))
    }
}

fn entry(resource: &Json) -> Option<Entry> {
    let kind = Kind::of_token(resource["type"].as_str()?)?;
    let outputs = &resource["outputs"];
    let arn_field = |index| outputs["arn"].as_str()?.split(':').nth(index).filter(|field| !field.is_empty());
    // An unfinished create has no ARN.
    let region = arn_field(3).or(outputs["__region"].as_str());
    Some(Entry {
        urn: text(&resource["urn"]),
        kind,
        id: text(&resource["id"]),
        region: region.filter(|_| kind.has_regional_id()).map(str::to_owned),
        account: arn_field(4).unwrap_or(ACCOUNT).to_owned(),
        inputs: resource["inputs"].clone(),
        dependencies: resource["dependencies"].as_array().into_iter().flatten().map(text).collect(),
        is_replaced: resource["delete"] == true,
        is_deleted: resource["pendingReplacement"] == true,
        is_retained: resource["retainOnDelete"] == true,
        deleted_with: resource["deletedWith"].as_str().map(str::to_owned),
        has_errors: resource["initErrors"].is_array(),
    })
}

fn text(json: &Json) -> String {
    json.as_str().unwrap_or_default().to_owned()
}
