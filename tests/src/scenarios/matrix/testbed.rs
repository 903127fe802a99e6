//! The cloud in which a lifecycle runs, and the source of its programs.

use anyhow::Result;
use bytes::Bytes;
use metadata::view::Resource;
use serde_json::Value as Json;
use value::Map;

use super::engine::{Engine, State};
use crate::harness::cloud::Cloud;
use crate::scenarios::models::edits::Change;
use crate::scenarios::models::{Models, Program};

/// The surroundings of one resource under test.
pub trait Testbed {
    /// The identifier and model of each resource that the lifecycle created and that still exists.
    fn resources(&self) -> Result<Vec<(String, Json)>>;

    /// Pairs inputs with the model that the cloud must then have.
    fn program(&self, inputs: Map) -> Result<Program>;

    /// Returns `None` if no valid change of this kind is found.
    fn changed(&self, program: &Program, change: Change) -> Result<Option<Program>>;

    /// Whether Cloud Control can update the resource at all.
    fn is_patchable(&self, program: &Program) -> Result<bool>;

    /// Whether the account may have other resources of the type.
    fn is_shared(&self) -> bool {
        false
    }

    /// Pauses after a failed check that has failed `failures` times before. Returns whether to repeat it.
    fn wait_for_consistency(&self, _failures: usize) -> bool {
        false
    }

    fn create(&self, engine: &Engine<'_>, inputs: Bytes) -> Result<State> {
        engine.create(inputs)
    }

    fn delete(&self, engine: &Engine<'_>, state: &State) -> Result<()> {
        engine.delete(state)
    }
}

/// An emulator in which the resource is the only one of its type.
pub struct Emulated<'a> {
    pub cloud: &'a Cloud,
    pub models: &'a Models,
    pub resource: Resource,
    pub maximal: &'a Program,
}

impl Testbed for Emulated<'_> {
    fn resources(&self) -> Result<Vec<(String, Json)>> {
        self.cloud.resources(self.resource.cfn_type())
    }

    fn program(&self, inputs: Map) -> Result<Program> {
        self.models.program(self.resource, inputs)
    }

    fn changed(&self, program: &Program, change: Change) -> Result<Option<Program>> {
        self.models.changed(self.resource, program, self.maximal, change)
    }

    fn is_patchable(&self, program: &Program) -> Result<bool> {
        self.models.is_patchable(self.resource, program)
    }
}
