//! One resource, driven as the engine drives it, against a cloud that returns the models that a test dictates.

use metadata::view::Resource;
use provider::lifecycle::{
    CheckRequest, CheckResult, CreateRequest, DiffRequest, DiffResult, Failure, ReadRequest, Settings, UpdateRequest,
};
use serde_json::{Value as Json, json};
use value::Map;

use crate::known_types::resource;
use crate::known_types::values::{props, urn};
use crate::support::fake_cloud::{FakeCloud, Outcome, Script};
use crate::support::lifecycle::{self};

/// Has enough parts for every type.
const ID: &str = "a|b|c";
pub const NOTHING: [&str; 0] = [];

pub struct Stack {
    resource: Resource,
    pub state: Map,
    /// The model that reads return.
    pub live: Json,
    /// Whether the next write fails after it has taken effect.
    pub fails: bool,
    /// The cloud of the latest command.
    cloud: FakeCloud,
}

impl Stack {
    pub fn new(token: &str, state: Map) -> Self {
        Self { resource: resource(token), state, live: json!({}), fails: false, cloud: FakeCloud::default() }
    }

    pub async fn created(token: &str, program: &Json, live: &Json) -> Self {
        let mut stack = Self::new(token, Map::new());
        stack.create(program, live).await;
        stack
    }

    pub async fn imported(token: &str, live: &Json) -> Self {
        let mut stack = Self::new(token, Map::new());
        stack.refresh(live).await;
        stack
    }

    pub fn inputs(&self) -> Map {
        provider::state::checkpoint::inputs(&self.state).cloned().unwrap_or_default()
    }

    /// The warnings of the latest command.
    pub fn warnings(&self) -> String {
        self.cloud.with(|script| script.warnings.join("\n"))
    }

    pub fn check(&self, program: &Json) -> CheckResult {
        let (olds, news) = (self.inputs(), props(program.clone()));
        let request = CheckRequest { urn: urn("thing"), olds, news, random_seed: vec![1; 32], naming: None };
        lifecycle::check(self.resource, request, &Settings::default()).unwrap()
    }

    pub async fn create(&mut self, program: &Json, after: &Json) {
        let properties = props(program.clone());
        let request = CreateRequest { urn: urn("thing"), properties, timeout: None, reads_first: true, preview: false };
        let result = lifecycle::create(self.resource, request, self.cloud(after)).await;
        self.record(result.map(|created| created.properties));
    }

    pub async fn refresh(&mut self, live: &Json) -> &Self {
        self.live = live.clone();
        let (properties, inputs) = (Some(self.state.clone()), Some(self.inputs()));
        let request = ReadRequest { id: ID.to_owned(), urn: urn("thing"), properties, inputs, timeout: None };
        self.state = match lifecycle::read(self.resource, request, self.cloud(live)).await {
            Err(Failure::InitFailed { properties, .. }) => properties,
            found => found.unwrap().unwrap().properties,
        };
        self
    }

    pub fn diff(&self, program: &Json) -> DiffResult {
        let request = DiffRequest {
            id: ID.to_owned(),
            urn: urn("thing"),
            olds: self.state.clone(),
            news: self.check(program).inputs,
            old_inputs: Some(self.inputs()),
            ignore_changes: Vec::new(),
        };
        lifecycle::diff(self.resource, &request)
    }

    /// The detailed diff, as in `Delete tags[1]`.
    pub fn plan(&self, program: &Json) -> Vec<String> {
        self.diff(program).detailed.iter().map(|(path, kind)| format!("{kind:?} {path}")).collect()
    }

    /// Updates the resource, which then reads as `after`. Returns the patch.
    pub async fn update(&mut self, program: &Json, after: &Json) -> Json {
        let request = UpdateRequest {
            id: ID.to_owned(),
            urn: urn("thing"),
            olds: self.state.clone(),
            news: self.check(program).inputs,
            old_inputs: Some(self.inputs()),
            ignore_changes: Vec::new(),
            timeout: None,
            reads_first: true,
            preview: false,
        };
        let result = lifecycle::update(self.resource, request, self.cloud(after)).await;
        self.record(result);
        self.cloud.patches().pop().unwrap_or(json!([]))
    }

    fn cloud(&mut self, after: &Json) -> &FakeCloud {
        self.cloud = FakeCloud::from(Script {
            model: Some(std::mem::replace(&mut self.live, after.clone())),
            dictated: Some(after.clone()),
            identifier: Some(ID),
            outcome: if self.fails { Outcome::FailsAfterEffect } else { Outcome::Succeeds },
            ..Script::default()
        });
        &self.cloud
    }

    fn record(&mut self, result: Result<Map, Failure>) {
        assert!(self.cloud.with(|script| script.model.is_some()), "no test deletes");
        self.state = match (result, std::mem::take(&mut self.fails)) {
            (Ok(properties), false) | (Err(Failure::InitFailed { properties, .. }), true) => properties,
            (other, _) => panic!("{other:?}"),
        };
    }
}
