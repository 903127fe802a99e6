//! One resource of a real type, against a cloud that applies each patch.

use provider::lifecycle::{CreateRequest, DiffRequest, DiffResult, Failure, ReadRequest, UpdateRequest};
use provider::state::checkpoint;
use serde_json::Value as Json;
use value::Map;

use crate::known_types::resource;
use crate::support::fake_cloud::{FakeCloud, service_error};
use crate::support::lifecycle::{create, diff, read, update};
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
            let (urn, properties) = (urn("thing"), props(program.clone()));
            let request = CreateRequest { urn, properties, timeout: None, reads_first: false, preview: false };
            deployment.state = create(resource(token), request, &deployment.cloud).await.unwrap().properties;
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

    fn id(&self) -> String {
        vec!["a"; resource(self.token).primary_identifier().len()].join("|")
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
        let properties = Some(self.state.clone()).filter(|state| !state.is_empty());
        let request = ReadRequest { id: self.id(), urn: urn("thing"), properties, inputs: None, timeout: None };
        self.state = read(resource(self.token), request, &self.cloud).await.unwrap().unwrap().properties;
    }

    /// Makes every later write read as `respell` rewrites it.
    pub fn respell(&self, respell: fn(&mut Json)) {
        self.cloud.with(|script| script.respell = Some(respell));
    }

    /// Returns the model that the handler got.
    pub async fn update(&mut self, program: &Json) -> Result<Json, Failure> {
        let (mut model, sent) = (self.model(), self.cloud.patches().len());
        let result = update(resource(self.token), self.request(program, false), &self.cloud).await;
        if let Ok(state) | Err(Failure::InitFailed { properties: state, .. }) = &result {
            self.state = state.clone();
        }
        if let Some(patch) = self.cloud.patches()[sent..].last() {
            json_patch::patch(&mut model, &serde_json::from_value::<json_patch::Patch>(patch.clone()).unwrap())
                .unwrap();
        }
        result.map(|_| model)
    }

    /// Returns the warnings of an update's preview.
    pub async fn preview(&self, program: &Json) -> String {
        let cloud = FakeCloud::default();
        update(resource(self.token), self.request(program, true), &cloud).await.unwrap();
        cloud.with(|script| script.warnings.join("\n"))
    }

    /// Returns the outputs of an update's preview.
    pub async fn predicted(&self, program: &Json) -> Map {
        update(resource(self.token), self.request(program, true), &FakeCloud::default()).await.unwrap()
    }

    fn request(&self, program: &Json, preview: bool) -> UpdateRequest {
        UpdateRequest {
            id: self.id(),
            urn: urn("thing"),
            olds: self.state.clone(),
            news: props(program.clone()),
            old_inputs: self.engine_inputs.as_ref().or(checkpoint::inputs(&self.state)).cloned(),
            ignore_changes: self.ignore_changes.clone(),
            timeout: None,
            reads_first: false,
            preview,
        }
    }

    pub fn diff(&self, program: &Json) -> DiffResult {
        let UpdateRequest { id, urn, olds, news, old_inputs, ignore_changes, .. } = self.request(program, true);
        diff(resource(self.token), &DiffRequest { id, urn, olds, news, old_inputs, ignore_changes })
    }

    /// The detailed diff, as in `Delete tags[1]`.
    pub fn plan(&self, program: &Json) -> Vec<String> {
        self.diff(program).detailed.iter().map(|(path, kind)| format!("{kind:?} {path}")).collect()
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
