//! One resource of a real type, against a cloud that applies each patch. [`Record`] makes the calls.
//!
//! Unlike in a `Stack`, the program skips Check, and the engine's inputs follow the checkpoint.

use provider::lifecycle::{DiffResult, Failure};
use provider::state::checkpoint;
use serde_json::Value as Json;
use value::Map;

use crate::known_types::resource;
use crate::support::fake_cloud::{FakeCloud, service_error};
use crate::support::record::Record;
use crate::support::values::{props, urn};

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
    token: &'static str,
    pub cloud: FakeCloud,
    pub state: Map,
    pub ignore_changes: Vec<String>,
    /// The engine's copy of the old inputs, if it differs from the checkpoint.
    pub engine_inputs: Option<Map>,
}

impl Deployment {
    pub async fn new(history: History, token: &'static str, program: &Json, live: &Json) -> Self {
        let cloud = FakeCloud::holding(live.clone());
        let mut deployment = Self { token, cloud, state: Map::new(), ignore_changes: Vec::new(), engine_inputs: None };
        if history == History::Imported {
            deployment.refresh().await;
            deployment.update(program).await.unwrap();
            deployment.cloud.with(|script| script.model = Some(live.clone()));
        } else {
            deployment.cloud.with(|script| script.dictated = Some(live.clone()));
            let mut record = deployment.record();
            record.create(&props(program.clone()), &deployment.cloud).await.unwrap();
            deployment.state = record.state;
        }
        deployment.cloud.with(|script| script.dictated = None);
        if history == History::Switched {
            deployment.state.retain(|key, _| key == "__inputs" || !key.starts_with("__"));
        }
        assert_eq!(deployment.model(), *live);
        deployment.cloud.with(|script| (script.requests, script.warnings) = Default::default());
        deployment
    }

    /// An import that no program has taken over.
    pub async fn import(token: &'static str, live: &Json) -> Self {
        let cloud = FakeCloud::holding(live.clone());
        let mut deployment = Self { token, cloud, state: Map::new(), ignore_changes: Vec::new(), engine_inputs: None };
        deployment.refresh().await;
        deployment.warnings();
        deployment
    }

    /// The engine's record for the next call. Tests edit the state between calls.
    fn record(&self) -> Record {
        let resource = resource(self.token);
        let id = vec!["a"; resource.primary_identifier().len()].join("|");
        let mut record = Record::new(resource, urn("thing"), &id, self.state.clone());
        record.engine_inputs = self.engine_inputs.as_ref().or(checkpoint::inputs(&self.state)).cloned();
        record.ignore_changes = self.ignore_changes.clone();
        record
    }

    pub fn model(&self) -> Json {
        self.cloud.model()
    }

    /// Sets a value outside Pulumi.
    pub fn set(&self, pointer: &str, value: Json) {
        let (parent, name) = pointer.rsplit_once('/').unwrap();
        self.cloud.with(|script| script.model.as_mut().unwrap().pointer_mut(parent).unwrap()[name] = value);
    }

    /// Makes AWS refuse the next update.
    pub fn refuse(&self, code: &str, message: &str) {
        let error = service_error(code, &format!("operation UPDATE failed with {code:?}: {message}"));
        self.cloud.with(|script| script.update_error = Some((error, false)));
    }

    pub async fn refresh(&mut self) {
        let mut record = self.record();
        record.engine_inputs = None;
        record.read(&self.cloud).await.unwrap();
        self.state = record.state;
    }

    /// Makes every later write read as `respell` rewrites it.
    pub fn respell(&self, respell: fn(&mut Json)) {
        self.cloud.with(|script| script.respell = Some(respell));
    }

    /// Returns the model that the handler got.
    pub async fn update(&mut self, program: &Json) -> Result<Json, Failure> {
        let (mut model, sent) = (self.model(), self.cloud.patches().len());
        let mut record = self.record();
        let result = record.update(&props(program.clone()), &self.cloud).await;
        self.state = record.state;
        if let Some(patch) = self.cloud.patches()[sent..].last() {
            json_patch::patch(&mut model, &serde_json::from_value::<json_patch::Patch>(patch.clone()).unwrap())
                .unwrap();
        }
        result.map(|()| model)
    }

    /// Returns the warnings of an update's preview.
    pub async fn preview(&self, program: &Json) -> String {
        let cloud = FakeCloud::default();
        self.record().preview(&props(program.clone()), &cloud).await.unwrap();
        cloud.with(|script| script.warnings.join("\n"))
    }

    /// Returns the outputs of an update's preview.
    pub async fn predicted(&self, program: &Json) -> Map {
        self.record().preview(&props(program.clone()), &FakeCloud::default()).await.unwrap()
    }

    pub fn diff(&self, program: &Json) -> DiffResult {
        self.record().diff(&props(program.clone()))
    }

    /// The detailed diff, as in `Delete tags[1]`.
    pub fn plan(&self, program: &Json) -> Vec<String> {
        self.record().plan(&props(program.clone()))
    }

    /// Takes the warnings since the last call.
    pub fn warnings(&self) -> String {
        self.cloud.with(|script| std::mem::take(&mut script.warnings).join("\n"))
    }
}

/// Applies a JSON merge patch to a copy.
pub fn with(base: &Json, changes: &Json) -> Json {
    let mut merged = base.clone();
    json_patch::merge(&mut merged, changes);
    merged
}
