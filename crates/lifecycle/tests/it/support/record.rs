//! Drives one resource through its lifecycle, and stores what the engine stores.

use lifecycle::model::ResourceType;
use lifecycle::{CheckRequest, CheckResult, CreateRequest, DiffResult, Settings};
use value::{Map, Urn};

use super::calls;
use super::fake_cloud::FakeCloud;
use super::stored::{DiffRequest, Failure, ReadRequest, UpdateRequest, checkpoint};
use super::values::deployed;

/// The engine's state record of a resource. A call that fails with partial state stores it and returns the failure.
#[derive(Clone)]
pub struct Record {
    pub resource_type: ResourceType,
    urn: Urn,
    id: String,
    /// The outputs. They are empty before a create or an import.
    pub state: Map,
    /// The engine's copy of the inputs, which can differ from the checkpoint. A revert's calls have none.
    pub engine_inputs: Option<Map>,
    pub ignore_changes: Vec<String>,
}

impl Record {
    /// The engine starts with the inputs of the state's checkpoint.
    pub fn new(resource_type: impl Into<ResourceType>, urn: Urn, id: &str, state: Map) -> Self {
        let engine_inputs = Some(checkpoint::inputs(&state).cloned().unwrap_or_default());
        let (resource_type, id) = (resource_type.into(), id.to_owned());
        Self { resource_type, urn, id, state, engine_inputs, ignore_changes: Vec::new() }
    }

    /// The inputs in the checkpoint.
    pub fn inputs(&self) -> Map {
        checkpoint::inputs(&self.state).cloned().unwrap_or_default()
    }

    pub fn check(&self, news: Map) -> CheckResult {
        let olds = self.engine_inputs.clone().unwrap_or_default();
        let request =
            CheckRequest { urn: self.urn.clone(), olds: deployed(olds), news, random_seed: vec![1; 32], naming: None };
        calls::check(self.resource_type, request, &Settings::default()).unwrap()
    }

    pub fn diff(&self, news: &Map) -> DiffResult {
        let UpdateRequest { id, urn, olds, news, old_inputs, ignore_changes, .. } = self.request(news);
        calls::diff(self.resource_type, &DiffRequest { id, urn, olds, news, old_inputs, ignore_changes })
    }

    /// The detailed diff, as in `Delete tags[1]`.
    pub fn plan(&self, news: &Map) -> Vec<String> {
        self.diff(news).detailed.iter().map(|(path, kind)| format!("{kind:?} {path}")).collect()
    }

    /// Stores new inputs without a call, as the engine does after a Diff without changes.
    pub fn skip_update(&mut self, news: &Map) {
        self.engine_inputs = Some(news.clone());
    }

    pub async fn create(&mut self, inputs: &Map, cloud: &FakeCloud) -> Result<(), Failure> {
        let (urn, properties) = (self.urn.clone(), inputs.clone());
        let request = CreateRequest { urn, properties, timeout: None, preview: false };
        let result = calls::create(self.resource_type, request, cloud).await;
        self.store(result.map(|created| (created.properties, inputs.clone())))
    }

    /// Refreshes the resource, or imports it if there is no state.
    pub async fn read(&mut self, cloud: &FakeCloud) -> Result<(), Failure> {
        let properties = Some(self.state.clone()).filter(|state| !state.is_empty());
        let inputs = self.engine_inputs.clone().filter(|_| properties.is_some());
        let request = ReadRequest { id: self.id.clone(), urn: self.urn.clone(), properties, inputs, timeout: None };
        let result = calls::read(self.resource_type, request, cloud).await;
        self.store(result.map(|found| found.map(|it| (it.properties, it.inputs)).expect("the resource exists")))
    }

    /// A read that must succeed, except that it may repeat the failure of an unfinished write.
    pub async fn refresh(&mut self, cloud: &FakeCloud) {
        let is_unfinished = self.state.contains_key("__pending");
        let result = self.read(cloud).await;
        let fails = is_unfinished && result.is_err();
        assert_outcome(result, fails);
    }

    pub async fn update(&mut self, news: &Map, cloud: &FakeCloud) -> Result<(), Failure> {
        let result = calls::update(self.resource_type, self.request(news), cloud).await;
        // The engine stores only the outputs of a failed update, and keeps its old inputs.
        if let Err(Failure::InitFailed { properties, .. }) = &result {
            self.state = properties.clone();
        }
        (self.state, self.engine_inputs) = (result?, Some(news.clone()));
        Ok(())
    }

    /// Like [`Self::update`], but takes the printed step of an error about a removed value that AWS keeps.
    pub async fn update_past_kept_values(&mut self, news: &Map, cloud: &FakeCloud) -> Result<(), Failure> {
        let (writes, mut result) = (cloud.patches().len(), self.update(news, cloud).await);
        let says = |result: &Result<(), Failure>, part| result.as_ref().is_err_and(|it| it.to_string().contains(part));
        if says(&result, "to `ignoreRules`") && cloud.patches().len() == writes {
            calls::IGNORES_RULES.set(true);
            result = self.update(news, cloud).await;
            calls::IGNORES_RULES.set(false);
        }
        if says(&result, "The next `pulumi up` succeeds") { self.update(news, cloud).await } else { result }
    }

    /// Returns the outputs of an update's preview.
    pub async fn preview(&self, news: &Map, cloud: &FakeCloud) -> Result<Map, Failure> {
        calls::update(self.resource_type, UpdateRequest { preview: true, ..self.request(news) }, cloud).await
    }

    fn request(&self, news: &Map) -> UpdateRequest {
        UpdateRequest {
            id: self.id.clone(),
            urn: self.urn.clone(),
            olds: self.state.clone(),
            news: news.clone(),
            old_inputs: self.engine_inputs.clone(),
            ignore_changes: self.ignore_changes.clone(),
            timeout: None,
            preview: false,
        }
    }

    fn store(&mut self, result: Result<(Map, Map), Failure>) -> Result<(), Failure> {
        if let Ok((properties, inputs)) | Err(Failure::InitFailed { properties, inputs, .. }) = &result {
            (self.state, self.engine_inputs) = (properties.clone(), Some(inputs.clone()));
        }
        result.map(drop)
    }
}

/// Asserts that a call has failed with partial state if `fails` is set, and that it has succeeded otherwise.
#[track_caller]
pub fn assert_outcome(result: Result<(), Failure>, fails: bool) {
    match (result, fails) {
        (Ok(()), false) | (Err(Failure::InitFailed { .. }), true) => {}
        (other, _) => panic!("expected {}, found {other:?}", if fails { "partial state" } else { "success" }),
    }
}
