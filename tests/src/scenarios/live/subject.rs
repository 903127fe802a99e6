//! One case in an AWS account, as the matrix's steps and the probes see it.

use std::time::Duration;

use anyhow::{Context, Result, ensure};
use aws::cloud_control::api::Mutation;
use bytes::Bytes;
use lifecycle::model::convert::{from_cfn, to_cfn};
use lifecycle::model::{Object, Place};
use metadata::view::Resource;
use serde_json::Value as Json;
use value::Map;

use super::aws::Response;
use super::cases::{Case, Model};
use super::runner::Runner;
use crate::harness::provider::properties;
use crate::scenarios::matrix::engine::{Engine, PartialCreate, State};
use crate::scenarios::matrix::testbed::Testbed;
use crate::scenarios::models::Program;
use crate::scenarios::models::edits::{self, Change};

/// The pauses in seconds between reads that may be stale. SQS documents a delay of up to a minute.
const CONSISTENCY_PAUSES: [u64; 6] = [1, 2, 4, 8, 15, 30];

pub struct Subject<'a> {
    pub runner: &'a Runner,
    /// Without placeholders.
    pub case: Case,
    pub resource: Resource,
}

impl Subject<'_> {
    /// The driver of a resource whose generated names start with the run's prefix and the case's name.
    pub fn engine(&self) -> Engine<'_> {
        let name = &self.case.name;
        let urn = format!("urn:pulumi:dev::live::{}::{}-{name}", self.resource.token(), self.runner.ledger.prefix);
        Engine { runtime: &self.runner.aws.runtime, client: &self.runner.client, urn }
    }

    /// Converts a model to SDK names.
    pub fn inputs(&self, model: &Model) -> Result<Map> {
        Ok(from_cfn(&Json::Object(model.clone()), self.resource.properties())?)
    }

    /// Converts checked inputs to CloudFormation names.
    pub fn desired(&self, inputs: Option<&Bytes>) -> Result<Model> {
        let model = to_cfn(&properties(inputs)?, Object::of(self.resource))?;
        model.as_object().cloned().context("the model is not an object")
    }

    /// Creates a resource without the provider, which would validate the model first.
    pub fn create_directly(&self, desired: &Model) -> Result<Response> {
        let (Runner { aws, ledger, .. }, index) = (self.runner, self.begin(desired.clone())?);
        let response = aws.write(self.resource, Mutation::Create { desired: &serde_json::to_string(desired)? })?;
        // A failed create may repeat a name that is invalid or taken, so the clean-up searches for its resource.
        if let (Some(id), None) = (&response.identifier, &response.failure) {
            ledger.identify(index, id);
        }
        Ok(response)
    }

    /// Deletes the case's resources. The ledger records any failure.
    pub fn clean_up(&self) {
        self.runner.ledger.clean_up(&self.runner.aws, Some(&self.case.name));
    }

    /// Records a create in the ledger, and returns its index there.
    pub(super) fn begin(&self, desired: Model) -> Result<usize> {
        ensure!(!self.runner.stop.is_cancelled(), "interrupted");
        self.runner.ledger.begin(&self.case.name, self.resource, desired)
    }
}

impl Testbed for Subject<'_> {
    fn resources(&self) -> Result<Vec<(String, Json)>> {
        self.runner.ledger.observe(&self.runner.aws, &self.case.name)
    }

    /// The models are written as AWS returns them, and Cloud Control returns no write-only values.
    fn program(&self, inputs: Map) -> Result<Program> {
        Ok(Program { reference: edits::without(self.resource, &inputs, Place::is_write_only), inputs })
    }

    fn changed(&self, program: &Program, change: Change) -> Result<Option<Program>> {
        let changes = match change {
            Change::Update => &self.case.update,
            Change::Replacement => &self.case.replace,
        };
        let mut inputs = program.inputs.clone();
        inputs.extend(self.inputs(changes)?);
        (!changes.is_empty()).then(|| self.program(inputs)).transpose()
    }

    fn is_patchable(&self, _: &Program) -> Result<bool> {
        Ok(true)
    }

    fn is_shared(&self) -> bool {
        true
    }

    fn wait_for_consistency(&self, failures: usize) -> bool {
        let Some(seconds) = CONSISTENCY_PAUSES.get(failures) else { return false };
        let pause = async { tokio::time::timeout(Duration::from_secs(*seconds), self.runner.stop.cancelled()).await };
        self.runner.aws.runtime.block_on(pause).is_err()
    }

    fn create(&self, engine: &Engine<'_>, inputs: Bytes) -> Result<State> {
        let index = self.begin(self.desired(Some(&inputs))?)?;
        let result = engine.create(inputs);
        let id = match &result {
            Ok(state) => Some(&state.id),
            Err(error) => error.downcast_ref::<PartialCreate>().map(|partial| &partial.id),
        };
        if let Some(id) = id.filter(|id| !id.is_empty()) {
            self.runner.ledger.identify(index, id);
        }
        result
    }

    fn delete(&self, engine: &Engine<'_>, state: &State) -> Result<()> {
        engine.delete(state)?;
        self.runner.ledger.deleted(self.resource, &state.id);
        Ok(())
    }
}
