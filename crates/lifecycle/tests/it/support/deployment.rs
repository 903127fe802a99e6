//! One resource of a real type, driven as the engine drives it, against a fake cloud. [`Record`] makes the calls.
//!
//! The cloud applies each patch, unless a method whose name ends in `_to` dictates the model. Those methods and
//! [`Deployment::up`] start a run with an empty log. The others add to the log of the current run.

use std::ops::{Deref, DerefMut};
use std::sync::MutexGuard;

use lifecycle::{CheckResult, DiffResult, Settings};
use serde_json::{Value as Json, json};
use value::Map;

use super::fake_cloud::{FakeCloud, Outcome, Script, service_error};
use super::record::{Record, assert_outcome};
use super::stored::{Failure, checkpoint};
use super::values::{props, urn};

pub const NOTHING: [&str; 0] = [];

/// How the resource came into the state.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum History {
    Created,
    /// The state has no reserved key but the checkpoint, like that of the Go provider and of earlier releases.
    Switched,
    /// Imported, and taken over by an update.
    Imported,
}

pub struct Deployment {
    record: Record,
    pub cloud: FakeCloud,
}

impl Deployment {
    /// A resource that reads as `live`, and an empty log.
    pub async fn new(history: History, token: &str, program: &Json, live: &Json) -> Self {
        let mut deployment = Self::undeployed(token);
        if history == History::Imported {
            deployment.refresh_to(live).await;
            deployment.update(program).await.unwrap();
            deployment.aws().model = Some(live.clone());
        } else {
            deployment.create_to(program, live).await;
        }
        if history == History::Switched {
            deployment.state.retain(|key, _| key == "__inputs" || !key.starts_with("__"));
        }
        deployment.next_run();
        deployment
    }

    pub fn undeployed(token: &str) -> Self {
        Self::stored(token, Map::new())
    }

    /// A resource with this state, and an empty model.
    pub fn stored(token: &str, state: Map) -> Self {
        let resource = generated::resource(&format!("aws-native:{token}")).unwrap_or_else(|| panic!("{token}"));
        let id = vec!["a"; resource.primary_identifier().len()].join("|");
        Self { record: Record::new(resource, urn("thing"), &id, state), cloud: FakeCloud::holding(json!({})) }
    }

    /// A resource that reads as the program has written it.
    pub async fn deployed(token: &str, program: &Json) -> Self {
        let mut deployment = Self::undeployed(token);
        deployment.up(program).await;
        deployment
    }

    /// A resource that reads as `live`, with the log of its create.
    pub async fn created(token: &str, program: &Json, live: &Json) -> Self {
        let mut deployment = Self::undeployed(token);
        deployment.create_to(program, live).await;
        deployment
    }

    /// An import that no program has taken over, with its log.
    pub async fn imported(token: &str, live: &Json) -> Self {
        let mut deployment = Self::undeployed(token);
        deployment.refresh_to(live).await;
        deployment
    }

    /// The state that the Go provider stores for these inputs and this model.
    pub fn from_go(token: &str, inputs: &Json, model: Json) -> Self {
        let (mut deployment, inputs) = (Self::undeployed(token), props(inputs.clone()));
        deployment.state = super::calls::stored_outputs(deployment.resource_type, &model, &inputs);
        deployment.engine_inputs = Some(inputs);
        deployment.aws().model = Some(model);
        deployment
    }

    /// Sets `exclusiveLists` to one type.
    pub fn make_exclusive(&mut self, cfn_type: &'static str) {
        let settings = Settings { exclusive_lists: vec![cfn_type], ..Settings::default() };
        self.resource_type.settings = Box::leak(Box::new(settings));
    }

    /// Replaces both copies of the inputs, as a refresh by another provider does.
    pub fn store_inputs(&mut self, inputs: Json) {
        checkpoint::put(&mut self.state, props(inputs));
        self.engine_inputs = Some(self.inputs());
    }

    /// The cloud's model, faults and log. A statement can hold only one such guard.
    pub fn aws(&self) -> MutexGuard<'_, Script> {
        self.cloud.0.try_lock().unwrap()
    }

    pub fn model(&self) -> Json {
        self.cloud.model()
    }

    /// Sets a value outside Pulumi.
    pub fn set(&self, pointer: &str, value: Json) {
        let (parent, name) = pointer.rsplit_once('/').unwrap();
        self.aws().model.as_mut().unwrap().pointer_mut(parent).unwrap()[name] = value;
    }

    /// The live list at a pointer, as another resource or a person would edit it.
    pub fn list(&mut self, pointer: &str) -> &mut Vec<Json> {
        let model = self.cloud.0.get_mut().unwrap().model.as_mut().unwrap();
        let list = pointer.split('/').skip(1).fold(model, |parent, name| &mut parent[name]);
        if list.is_null() {
            *list = json!([]);
        }
        list.as_array_mut().unwrap()
    }

    /// Makes AWS refuse the next update.
    pub fn refuse(&self, code: &str, message: &str) {
        let error = service_error(code, &format!("operation UPDATE failed with {code:?}: {message}"));
        self.aws().update_error = Some((error, false));
    }

    /// Makes every later write read as `respell` rewrites it.
    pub fn respell(&self, respell: fn(&mut Json)) {
        self.aws().respell = Some(respell);
    }

    /// Empties the log.
    pub fn next_run(&mut self) -> &mut Self {
        self.cloud.with(|it| (it.requests, it.reads, it.warnings, it.information) = Default::default());
        self
    }

    pub fn check(&self, program: &Json) -> CheckResult {
        self.record.check(props(program.clone()))
    }

    pub fn diff(&self, program: &Json) -> DiffResult {
        self.record.diff(&self.check(program).inputs)
    }

    /// The detailed diff, as in `Delete tags[1]`.
    pub fn plan(&self, program: &Json) -> Vec<String> {
        self.record.plan(&self.check(program).inputs)
    }

    /// Creates the resource, or updates it if Diff requests that. The run must fail exactly if the cloud's `outcome` does.
    pub async fn up(&mut self, program: &Json) {
        let fails = self.next_run().is_set_to_fail();
        if self.state.is_empty() {
            return assert_outcome(self.record.create(&props(program.clone()), &self.cloud).await, fails);
        }

        let (news, diff) = (self.check(program).inputs, self.diff(program));
        assert_eq!(diff.replaces, NOTHING);
        let result = if diff.record_only || !diff.detailed.is_empty() {
            self.record.update(&news, &self.cloud).await
        } else {
            self.record.skip_update(&news);
            Ok(())
        };
        self.aws().warnings.extend(diff.warnings);
        assert_outcome(result, fails);
    }

    /// Updates the resource without a Diff. Returns the model that the handler got.
    pub async fn update(&mut self, program: &Json) -> Result<Json, Failure> {
        let (mut model, sent) = (self.model(), self.cloud.patches().len());
        self.record.update(&self.check(program).inputs, &self.cloud).await?;
        if let Some(patch) = self.cloud.patches()[sent..].last() {
            let patch: json_patch::Patch = serde_json::from_value(patch.clone()).unwrap();
            json_patch::patch(&mut model, &patch).unwrap();
        }
        Ok(model)
    }

    /// The error of an update that stops before any write.
    pub async fn stopped(&mut self, program: &Json) -> String {
        let writes = self.cloud.patches().len();
        match self.update(program).await {
            Err(Failure::Refused { message, .. }) if self.cloud.patches().len() == writes => message,
            other => panic!("expected a stop, found {other:?}"),
        }
    }

    pub async fn refresh(&mut self) -> &Self {
        self.record.read(&self.cloud).await.unwrap();
        self
    }

    /// Returns the warnings of an update's preview, which the log does not get.
    pub async fn preview(&self, program: &Json) -> String {
        let cloud = FakeCloud::default();
        self.record.preview(&self.check(program).inputs, &cloud).await.unwrap();
        cloud.with(|script| script.warnings.join("\n"))
    }

    /// Returns the outputs of an update's preview.
    pub async fn predicted(&self, program: &Json) -> Map {
        self.record.preview(&self.check(program).inputs, &self.cloud).await.unwrap()
    }

    /// Creates the resource, which then reads as `after`.
    pub async fn create_to(&mut self, program: &Json, after: &Json) {
        self.write_to(after, async |record, cloud| record.create(&props(program.clone()), cloud).await).await;
    }

    /// Updates the resource, which then reads as `after`. Returns the patch.
    pub async fn update_to(&mut self, program: &Json, after: &Json) -> Json {
        let news = self.check(program).inputs;
        self.write_to(after, async |record, cloud| record.update(&news, cloud).await).await;
        self.cloud.patches().pop().unwrap_or(json!([]))
    }

    /// Refreshes or imports the resource, which now reads as `live`. The read may repeat the failure of an unfinished write.
    pub async fn refresh_to(&mut self, live: &Json) -> &Self {
        self.aws().model = Some(live.clone());
        self.next_run();
        self.record.refresh(&self.cloud).await;
        self
    }

    /// The warnings in the log.
    pub fn warnings(&self) -> String {
        self.aws().warnings.join("\n")
    }

    /// Also removes them from the log.
    pub fn take_warnings(&self) -> String {
        std::mem::take(&mut self.aws().warnings).join("\n")
    }

    /// Asserts that the log has exactly one warning, with these parts.
    #[track_caller]
    pub fn assert_warning(&self, parts: &[&str]) {
        self.assert_warnings([parts]);
    }

    /// The same for several warnings.
    #[track_caller]
    pub fn assert_warnings<const COUNT: usize>(&self, expected: [&[&str]; COUNT]) {
        let warnings = &self.aws().warnings;
        let matches = |(warning, parts): (&String, &[&str])| parts.iter().all(|part| warning.contains(part));
        assert!(warnings.len() == COUNT && warnings.iter().zip(expected).all(matches), "{warnings:?}");
    }

    fn is_set_to_fail(&self) -> bool {
        matches!(self.aws().outcome, Outcome::FailsAfterEffect | Outcome::LandsLate)
    }

    async fn write_to(
        &mut self,
        after: &Json,
        write: impl AsyncFnOnce(&mut Record, &FakeCloud) -> Result<(), Failure>,
    ) {
        let fails = self.next_run().is_set_to_fail();
        self.aws().dictated = Some(after.clone());
        assert_outcome(write(&mut self.record, &self.cloud).await, fails);
        self.cloud.with(|script| script.model = script.dictated.take());
    }
}

impl Deref for Deployment {
    type Target = Record;

    fn deref(&self) -> &Record {
        &self.record
    }
}

impl DerefMut for Deployment {
    fn deref_mut(&mut self) -> &mut Record {
        &mut self.record
    }
}

/// Applies a JSON merge patch to a copy.
pub fn with(base: &Json, changes: &Json) -> Json {
    let mut merged = base.clone();
    json_patch::merge(&mut merged, changes);
    merged
}
