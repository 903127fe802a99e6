//! Migrates a stack between the Go provider and this one. Switching providers must never plan a change.

use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail, ensure};
use serde_json::{Value as Json, json};

use crate::harness::binaries::{built, repository};
use crate::harness::cloud::Cloud;
use crate::harness::sandbox::Sandbox;
use changes::{BROKEN_IN_GO, CHANGES, LOG_GROUP, expected, paths_of, sent};

mod changes;

/// The version under which the Go provider is installed. The recorded states come from its source 1.74.1.
pub const GO_VERSION: &str = "1.84.0";
/// A secret that must never appear as plaintext in our state.
const API_KEY: &str = "made-up-interop-key";
const REGION: &str = "eu-west-1";

/// A stack that both providers manage in turn.
pub struct Interop<'a> {
    cloud: Cloud,
    sandbox: Sandbox,
    peer: Option<PathBuf>,
    listener: &'a mut dyn FnMut(&str),
}

impl<'a> Interop<'a> {
    /// Prepares an empty stack and resources to import. `peer` is the Go provider's binary.
    pub fn new(peer: Option<&Path>, listener: &'a mut dyn FnMut(&str)) -> Result<Self> {
        let cloud = Cloud::start()?;
        cloud.create_resource(REGION, "AWS::S3::Bucket", &json!({"BucketName": "made-by-hand"}))?;
        cloud.create_resource(REGION, LOG_GROUP, &json!({"LogGroupName": "logs-by-hand", "RetentionInDays": 30}))?;
        let sandbox = Sandbox::of_program("interop", cloud.url())?;
        sandbox.configure("apiKey", API_KEY, true)?;
        for (key, value) in [("team", "core"), ("cost-center", "seventeen")] {
            sandbox.succeed(&["config", "set", "--path", &format!("aws-native:defaultTags.tags.{key}"), value])?;
        }
        Ok(Self { cloud, sandbox, peer: peer.map(Path::to_path_buf), listener })
    }

    /// Loads a recorded stack that the Go provider created.
    pub fn recorded(listener: &'a mut dyn FnMut(&str)) -> Result<Self> {
        let interop = Self::new(None, listener)?;
        let text = std::fs::read_to_string(recordings().join("cloud.json")).context("reading the recorded cloud")?;
        interop.cloud.restore(&serde_json::from_str(&text)?)?;
        let state = recordings().join("state.json").display().to_string();
        interop.sandbox.succeed(&["stack", "import", "--file", &state])?;
        Ok(interop)
    }

    /// Creates the stack with the Go provider, updates it with each provider in turn, and destroys it with ours.
    /// `record` saves the initial state as a fixture.
    pub fn round_trip(&mut self, record: bool) -> Result<()> {
        self.use_go_provider()?;
        self.up("Go provider: up")?;
        if record {
            self.record()?;
        }
        self.under_ours()?;
        self.use_go_provider()?;
        self.ensure_no_changes("Go provider, again")?;
        self.edit_for_go(true)?;
        self.up("Go provider: up with another change")?;
        self.ours()?;
        self.ensure_no_changes("this provider, again")?;
        self.destroy("this provider")
    }

    /// Takes over a stack from the Go provider, updates it and verifies the patches.
    pub fn under_ours(&mut self) -> Result<()> {
        self.ours()?;
        self.ensure_no_changes("this provider")?;
        self.change()?;
        self.cloud.clear_log()?;
        self.up("this provider: up with a change of nearly every resource")?;
        let (expected, sent) = (expected(), sent(&self.cloud.mutations()?));
        let differs = |name: &&String| expected.get(*name) != sent.get(*name);
        let mismatches: Vec<_> =
            expected.keys().chain(sent.keys()).filter(differs).map(|name| (name, sent.get(name))).collect();
        ensure!(mismatches.is_empty(), "unexpected patches: {mismatches:?}");
        self.print(&format!("   {} updates, all with the expected paths", sent.len()));
        self.ensure_no_changes("this provider, after the change")
    }

    /// Creates the stack with this provider, then updates and destroys it with the Go provider.
    pub fn back(&mut self) -> Result<()> {
        self.ours()?;
        self.up("this provider: up")?;
        self.use_go_provider()?;
        self.ensure_no_changes("Go provider")?;
        self.edit_for_go(false)?;
        self.up("Go provider: up with a change of nearly every resource")?;
        self.ensure_no_changes("Go provider, after the change")?;
        self.destroy("Go provider")
    }

    /// Checks drift detection after repeated refreshes by the Go provider, each of which nests secrets deeper.
    pub fn after_refreshes(&mut self) -> Result<()> {
        self.use_go_provider()?;
        self.up("Go provider: up")?;
        for _ in 0..3 {
            self.sandbox.succeed(&["refresh", "--yes", "--skip-preview"])?;
        }
        self.print("Go provider: three refreshes");
        self.ours()?;
        self.only_drift()?;
        self.destroy("this provider")
    }

    /// Modifies a log group out of band and checks that only this drift is planned and repaired.
    pub fn only_drift(&mut self) -> Result<()> {
        let patch = json!([{"op": "replace", "path": "/RetentionInDays", "value": 1}]);
        self.cloud.drift(LOG_GROUP, "logs-by-hand", &patch)?;
        self.sandbox.succeed(&["refresh", "--yes", "--skip-preview"])?;
        let plan = self.sandbox.preview()?;
        let step = plan.step("update", "logs").context("the drift is not planned to be repaired")?;
        ensure!(plan.steps.len() == 1 && step.changes.keys().eq(["retentionInDays"]), "more than the drift: {plan:?}");
        self.cloud.clear_log()?;
        self.up("this provider: drift of one property, repaired")?;
        let sent = sent(&self.cloud.mutations()?);
        ensure!(sent == paths_of([(LOG_GROUP, ["/RetentionInDays"].as_slice())]), "{sent:?} was sent");
        self.ensure_no_changes("this provider, after the repair")
    }

    /// Destroys the stack and checks that no resource remains. `provider` only labels the output.
    pub fn destroy(&mut self, provider: &str) -> Result<()> {
        self.sandbox.succeed(&["destroy", "--yes", "--skip-preview"])?;
        let left = self.cloud.all_resources()?;
        ensure!(left.is_empty(), "resources remain after destroy: {left:?}");
        self.print(&format!("{provider}: destroy, nothing left"));
        Ok(())
    }

    fn use_go_provider(&self) -> Result<()> {
        self.sandbox.use_plugin(GO_VERSION, self.peer.as_deref().context("no Go provider was given")?)
    }

    /// Switches to this provider.
    pub fn ours(&self) -> Result<()> {
        self.sandbox.use_plugin(env!("CARGO_PKG_VERSION"), &built("pulumi-resource-aws-native")?)
    }

    /// Runs `up`. If `label` starts with "this provider", also checks that the state has no plaintext secret.
    fn up(&mut self, label: &str) -> Result<()> {
        self.sandbox.up().context(label.to_owned())?;
        if label.starts_with("this provider") {
            let state = self.sandbox.export()?.to_string();
            ensure!(!state.contains(API_KEY), "{label}: the state contains a plaintext secret");
        }
        self.print(label);
        Ok(())
    }

    /// Checks that preview, refresh and another preview find no changes. `provider` only labels the output.
    fn ensure_no_changes(&mut self, provider: &str) -> Result<()> {
        let plan = self.sandbox.preview()?;
        ensure!(plan.is_empty(), "{provider}: unexpected plan: {plan:#?}");
        let output = self.sandbox.run(&["refresh", "--yes", "--skip-preview", "--diff", "--expect-no-changes"])?;
        if !output.ok {
            bail!("{provider}: the refresh sees changes:\n{}", output.all());
        }
        let plan = self.sandbox.preview()?;
        ensure!(plan.is_empty(), "{provider}: unexpected plan after refresh: {plan:#?}");
        self.print(&format!("{provider}: no changes in preview or refresh"));
        Ok(())
    }

    /// Applies the edits that the Go provider supports, or reverts them if `back`.
    fn edit_for_go(&self, back: bool) -> Result<()> {
        let changes = CHANGES.iter().filter(|(_, _, name, _)| *name != BROKEN_IN_GO);
        changes.into_iter().try_for_each(
            |(from, to, ..)| {
                if back { self.sandbox.edit(to, from) } else { self.sandbox.edit(from, to) }
            },
        )
    }

    fn change(&self) -> Result<()> {
        CHANGES.iter().try_for_each(|(from, to, ..)| self.sandbox.edit(from, to))
    }

    fn record(&mut self) -> Result<()> {
        let output = self.sandbox.succeed(&["stack", "export", "--show-secrets"])?;
        std::fs::create_dir_all(recordings())?;
        let mut state: Json = serde_json::from_str(&output.out)?;
        strip_volatile_fields(&mut state);
        std::fs::write(recordings().join("state.json"), pretty(&state)?)?;
        std::fs::write(recordings().join("cloud.json"), pretty(&self.cloud.snapshot()?)?)?;
        self.print("   fixtures recorded");
        Ok(())
    }

    fn print(&mut self, line: &str) {
        (self.listener)(line);
    }
}

fn recordings() -> PathBuf {
    repository().join("tests/states").join(format!("go-{GO_VERSION}"))
}

fn pretty(json: &Json) -> Result<String> {
    Ok(format!("{}\n", serde_json::to_string_pretty(json)?))
}

/// Removes each resource's timestamps, source position and stack trace.
fn strip_volatile_fields(state: &mut Json) {
    let Some(resources) = state["deployment"]["resources"].as_array_mut() else { return };
    for field in ["created", "modified", "sourcePosition", "stackTrace"] {
        resources.iter_mut().filter_map(Json::as_object_mut).for_each(|resource| drop(resource.remove(field)));
    }
}
