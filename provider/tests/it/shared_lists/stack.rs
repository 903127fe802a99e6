//! One parent resource, driven as the engine drives it, in a cloud whose handler writes every list whole.

use std::collections::BTreeMap;

use provider::lifecycle::{CreateRequest, DiffRequest, Failure, ReadRequest, UpdateRequest};
use provider::model::resource_type::ResourceType;
use serde_json::{Value as Json, json};
use value::Map;

use crate::support::fake_cloud::{FakeCloud, Script};
use crate::support::lifecycle;
use crate::support::values::{props, urn};

pub const NOTHING: [&str; 0] = [];

pub struct Stack {
    resource_type: ResourceType,
    pub state: Map,
    /// The cloud, with the calls and messages of the latest command.
    pub aws: Script,
    pub ignore_changes: Vec<String>,
}

impl Stack {
    pub fn new(token: &str) -> Self {
        let resource_type = generated::resource(&format!("aws-native:{token}")).unwrap().into();
        let aws = Script { model: Some(Json::Null), ..Script::default() };
        Self { resource_type, state: Map::new(), aws, ignore_changes: Vec::new() }
    }

    pub async fn created(token: &str, program: &Json) -> Self {
        let mut stack = Self::new(token);
        stack.up(program).await;
        stack
    }

    pub async fn imported(token: &str, model: Json) -> Self {
        let mut stack = Self::new(token);
        stack.aws.model = Some(model);
        stack.refresh().await;
        stack
    }

    /// A state that has only the Go provider's keys.
    pub fn from_go(token: &str, inputs: &Json, model: Json) -> Self {
        let mut stack = Self::new(token);
        stack.state = provider::state::outputs(stack.resource_type, &model, &props(inputs.clone())).unwrap();
        stack.aws.model = Some(model);
        stack
    }

    pub fn configure(&mut self, settings: Json) {
        let configuration = provider::config::read(&props(settings), &BTreeMap::new(), &|_| None).unwrap();
        self.resource_type.tags = configuration.settings.ignore_tags.leaked();
    }

    pub fn inputs(&self) -> Map {
        provider::state::checkpoint::inputs(&self.state).cloned().unwrap_or_default()
    }

    pub fn model(&self) -> &Json {
        self.aws.model.as_ref().unwrap()
    }

    /// The live list at a pointer, as another resource or a person would edit it.
    pub fn list(&mut self, pointer: &str) -> &mut Vec<Json> {
        let list = pointer.split('/').skip(1).fold(self.aws.model.as_mut().unwrap(), |parent, name| &mut parent[name]);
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
            let result = self.run(async |it, cloud| lifecycle::create(it, request, cloud).await).await;
            return self.record(result.map(|created| created.properties));
        }
        let diff = self.diff(program);
        assert_eq!(diff.replaces, NOTHING);
        self.run(async |_, _| ()).await;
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
        self.run(async |it, cloud| lifecycle::update(it, request, cloud).await).await
    }

    pub async fn refresh(&mut self) -> &Self {
        let (properties, inputs) = (Some(self.state.clone()), Some(self.inputs()));
        let request = ReadRequest { id: "parent".to_owned(), urn: urn("parent"), properties, inputs, timeout: None };
        let result = self.run(async |it, cloud| lifecycle::read(it, request, cloud).await).await;
        self.record(result.map(|found| found.unwrap().properties));
        self
    }

    /// Asserts that the latest command warned exactly once, with these parts.
    #[track_caller]
    pub fn assert_warning(&self, parts: &[&str]) {
        self.assert_warnings([parts]);
    }

    /// The same for several warnings.
    #[track_caller]
    pub fn assert_warnings<const COUNT: usize>(&self, expected: [&[&str]; COUNT]) {
        let warnings = &self.aws.warnings;
        let matches = |(warning, parts): (&String, &[&str])| parts.iter().all(|part| warning.contains(part));
        assert!(warnings.len() == COUNT && warnings.iter().zip(expected).all(matches), "{warnings:?}");
    }

    /// Runs a command with an empty log.
    async fn run<T>(&mut self, command: impl AsyncFnOnce(ResourceType, &FakeCloud) -> T) -> T {
        let Script { model, outcome, respell, .. } = std::mem::take(&mut self.aws);
        let cloud =
            FakeCloud::from(Script { model, outcome, respell, identifier: Some("parent"), ..Script::default() });
        let result = command(self.resource_type, &cloud).await;
        self.aws = cloud.with(std::mem::take);
        assert!(self.aws.model.is_some(), "no test deletes");
        result
    }

    fn record(&mut self, result: Result<Map, Failure>) {
        self.state = match result {
            Ok(properties) | Err(Failure::InitFailed { properties, .. }) => properties,
            Err(other) => panic!("{other:?}"),
        };
    }
}
