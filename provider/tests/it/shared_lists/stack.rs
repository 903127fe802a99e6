//! One parent resource, driven as the engine drives it, in a cloud whose handler writes every list whole.

use std::collections::BTreeMap;
use std::sync::Mutex;

use provider::aws::cloud_control::{
    CloudControl, CloudError, CloudErrorKind, CreateFailure, Created, Model, Operation, UpdateFailure,
};
use provider::lifecycle::{CreateRequest, DiffRequest, Failure, ReadRequest, UpdateRequest};
use provider::model::resource_type::ResourceType;
use serde_json::{Value as Json, json};
use value::Map;

use crate::support::lifecycle;
use crate::support::values::{props, urn};

pub const NOTHING: [&str; 0] = [];

/// How the next write ends.
#[derive(Clone, Copy, Default, PartialEq)]
pub enum Outcome {
    #[default]
    Succeeds,
    /// It reports success and has no effect.
    IsIgnored,
    FailsAfterEffect,
    /// It is interrupted, and takes effect after the last read of the run.
    LandsLate,
}

#[derive(Default)]
pub struct Aws {
    pub model: Json,
    pub outcome: Outcome,
    /// Rewrites the model after each write.
    pub respell: Option<fn(&mut Json)>,
    /// What the latest command sent and showed.
    pub patches: Vec<Json>,
    pub reads: usize,
    pub warnings: Vec<String>,
    pub information: Vec<String>,
}

struct Cloud<'a>(Mutex<&'a mut Aws>);

fn failure() -> CloudError {
    CloudError::new(CloudErrorKind::Service { code: "NotStabilized".to_owned() }, "did not stabilize")
}

impl Aws {
    fn write(&mut self, mut model: Json) -> Json {
        self.respell.inspect(|respell| respell(&mut model));
        self.model = model.clone();
        model
    }
}

impl CloudControl for Cloud<'_> {
    async fn create(&self, _: &Operation<'_>, desired: &Json) -> Result<Created, CreateFailure> {
        let mut aws = self.0.lock().unwrap();
        let (identifier, model) = ("parent".to_owned(), aws.write(desired.clone()));
        match std::mem::take(&mut aws.outcome) {
            Outcome::Succeeds => Ok(Created { identifier, model }),
            _ => Err(CreateFailure::Partial { identifier, model: Some(model), error: failure() }),
        }
    }

    async fn read(&self, _: &Operation<'_>, _: &str) -> Result<Option<Model>, CloudError> {
        let mut aws = self.0.lock().unwrap();
        aws.reads += 1;
        Ok(Some(aws.model.clone()))
    }

    async fn update(&self, _: &Operation<'_>, _: &str, patch: &Json) -> Result<Model, UpdateFailure> {
        let mut aws = self.0.lock().unwrap();
        aws.patches.push(patch.clone());
        let (before, mut model) = (aws.model.clone(), aws.model.clone());
        json_patch::patch(&mut model, &serde_json::from_value::<json_patch::Patch>(patch.clone()).unwrap()).unwrap();
        match std::mem::take(&mut aws.outcome) {
            Outcome::Succeeds => Ok(aws.write(model)),
            Outcome::IsIgnored => Ok(before),
            Outcome::FailsAfterEffect => {
                Err(UpdateFailure { model: Some(aws.write(model)), unsettled: false, error: failure() })
            }
            Outcome::LandsLate => {
                aws.write(model);
                Err(UpdateFailure { model: Some(before), unsettled: true, error: failure() })
            }
        }
    }

    async fn delete(&self, _: &Operation<'_>, _: &str) -> Result<(), CloudError> {
        panic!("no test deletes")
    }

    async fn warn(&self, _: &str, message: &str) {
        self.0.lock().unwrap().warnings.push(message.to_owned());
    }

    async fn inform(&self, _: &str, message: &str) {
        self.0.lock().unwrap().information.push(message.to_owned());
    }
}

pub struct Stack {
    resource_type: ResourceType,
    pub state: Map,
    pub aws: Aws,
    pub ignore_changes: Vec<String>,
}

impl Stack {
    pub fn new(token: &str) -> Self {
        let resource_type = generated::resource(&format!("aws-native:{token}")).unwrap().into();
        Self { resource_type, state: Map::new(), aws: Aws::default(), ignore_changes: Vec::new() }
    }

    pub async fn created(token: &str, program: &Json) -> Self {
        let mut stack = Self::new(token);
        stack.up(program).await;
        stack
    }

    pub async fn imported(token: &str, model: Json) -> Self {
        let mut stack = Self::new(token);
        stack.aws.model = model;
        stack.refresh().await;
        stack
    }

    /// A state that has only the Go provider's keys.
    pub fn from_go(token: &str, inputs: &Json, model: Json) -> Self {
        let mut stack = Self::new(token);
        stack.state = provider::state::outputs(stack.resource_type, &model, &props(inputs.clone())).unwrap();
        stack.aws.model = model;
        stack
    }

    pub fn configure(&mut self, settings: Json) {
        let configuration = provider::config::read(&props(settings), &BTreeMap::new(), &|_| None).unwrap();
        self.resource_type.tags = configuration.settings.ignore_tags.leaked();
    }

    pub fn inputs(&self) -> Map {
        provider::state::checkpoint::inputs(&self.state).cloned().unwrap_or_default()
    }

    /// The live list at a pointer, as another resource or a person would edit it.
    pub fn list(&mut self, pointer: &str) -> &mut Vec<Json> {
        let list = pointer.split('/').skip(1).fold(&mut self.aws.model, |parent, name| &mut parent[name]);
        if list.is_null() {
            *list = json!([]);
        }
        list.as_array_mut().unwrap()
    }

    fn diff(&self, program: &Json) -> provider::lifecycle::DiffResult {
        let request = DiffRequest {
            id: "parent".to_owned(),
            urn: urn("parent"),
            olds: self.state.clone(),
            news: props(program.clone()),
            old_inputs: Some(self.inputs()),
            ignore_changes: self.ignore_changes.clone(),
        };
        lifecycle::diff(self.resource_type, &request)
    }

    /// The detailed diff, as in `Delete policies[1]`.
    pub fn plan(&self, program: &Json) -> Vec<String> {
        self.diff(program).detailed.iter().map(|(path, kind)| format!("{kind:?} {path}")).collect()
    }

    /// Creates the resource, or updates it if Diff requests that.
    pub async fn up(&mut self, program: &Json) {
        if self.state.is_empty() {
            let properties = props(program.clone());
            let request =
                CreateRequest { urn: urn("parent"), properties, timeout: None, reads_first: false, preview: false };
            let result = lifecycle::create(self.resource_type, request, &self.cloud()).await;
            return self.record(result.map(|created| created.properties));
        }
        let diff = self.diff(program);
        assert_eq!(diff.replaces, NOTHING);
        _ = self.cloud();
        if diff.record_only || !diff.detailed.is_empty() {
            let result = self.update(program, false).await;
            self.record(result);
        }
        self.aws.warnings.extend(diff.warnings);
    }

    pub async fn update(&mut self, program: &Json, preview: bool) -> Result<Map, Failure> {
        let request = UpdateRequest {
            id: "parent".to_owned(),
            urn: urn("parent"),
            olds: self.state.clone(),
            news: props(program.clone()),
            old_inputs: Some(self.inputs()),
            ignore_changes: self.ignore_changes.clone(),
            timeout: None,
            reads_first: true,
            preview,
        };
        lifecycle::update(self.resource_type, request, &self.cloud()).await
    }

    pub async fn refresh(&mut self) -> &Self {
        let (properties, inputs) = (Some(self.state.clone()), Some(self.inputs()));
        let request = ReadRequest { id: "parent".to_owned(), urn: urn("parent"), properties, inputs, timeout: None };
        let result = lifecycle::read(self.resource_type, request, &self.cloud()).await;
        self.record(result.map(|found| found.unwrap().properties));
        self
    }

    /// Asserts that the latest command warned exactly once, with these parts.
    #[track_caller]
    pub fn assert_warning(&self, parts: &[&str]) {
        let matches = |warning: &String| parts.iter().all(|part| warning.contains(part));
        assert!(matches!(self.aws.warnings.as_slice(), [only] if matches(only)), "{:?}", self.aws.warnings);
    }

    fn cloud(&mut self) -> Cloud<'_> {
        let Aws { model, outcome, respell, .. } = std::mem::take(&mut self.aws);
        self.aws = Aws { model, outcome, respell, ..Aws::default() };
        Cloud(Mutex::new(&mut self.aws))
    }

    fn record(&mut self, result: Result<Map, Failure>) {
        self.state = match result {
            Ok(properties) | Err(Failure::InitFailed { properties, .. }) => properties,
            Err(other) => panic!("{other:?}"),
        };
    }
}
