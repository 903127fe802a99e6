//! The state of a resource that a converted program takes over, from a CloudFormation stack or a discovery.
//!
//! An import records what AWS returns, so its first `up` must update every resource to record the program. The converter
//! knows the program, so it stores the state that a create from that program would have left, and the first `up` finds no
//! difference. The items are `pub` only for the converter.

use aws::clock;
use lifecycle::SchemaSource;
use lifecycle::model::{Object, Place, existence};
use lifecycle::state::{
    AssumedPaths, ImportMark, InputMarks, Placement, StateEntry, StoredState, Takeover, omit_secrets,
};
use metadata::view::Resource;
use value::{Map, Value};

use crate::resources::custom;

pub use custom::guard::ADOPTION_GUARD;

/// An adopted resource.
pub struct Adopted {
    /// The engine's copy of the inputs.
    inputs: Map,
    mark: ImportMark,
    state: StateEntry,
    placement: Placement,
}

/// Returns `declared` with AWS's value wherever `live` shows another one. Equivalent values keep their spelling, and
/// shared lists gain no entries.
pub fn actual_inputs(resource: Resource, declared: &Map, live: &Map) -> Map {
    StoredState::actual_inputs(resource.into(), declared, live)
}

/// Returns the inputs that an import would return for `live`.
pub fn imported_inputs(resource: Resource, live: Map, schemas: &dyn SchemaSource) -> Map {
    let state = StoredState::of(resource.into(), StateEntry::default(), None);
    state.imported(live, schemas.schema(resource).as_deref()).engine_inputs(&Map::new())
}

impl Adopted {
    /// The state of a Cloud Control resource. Unknown parts of the checked `inputs` are taken from the first program.
    pub fn resource(resource: Resource, mut inputs: Map, live: Map, region: &str) -> Self {
        for (name, value) in &mut inputs {
            forget_unverifiable(value, Object::of(resource).member(name).1);
        }
        let assumed = AssumedPaths::take(&mut inputs);
        let mut state = StoredState::adopted(resource.into(), inputs.clone(), live).into_entry();
        state.claim_at(clock::now());
        let region = (!existence::is_global(resource.cfn_type())).then_some(region);
        Self::new(inputs, state, assumed, region)
    }

    /// The state of a custom resource whose function has responded with `physical_id` and `data`. Returns `None` if no
    /// event could be sent with these inputs.
    pub fn custom_resource(mut inputs: Map, physical_id: &str, data: Value, region: Option<&str>) -> Option<Self> {
        let assumed = AssumedPaths::take(&mut inputs);
        let state = custom::adopted(&inputs, physical_id, data)?;
        Some(Self::new(inputs, state, assumed, region))
    }

    /// Omits the secrets from the engine's inputs, which `pulumi import` prints. The checkpoint keeps them.
    ///
    /// The engine copies an ignored input into the program's, so those properties stay whole.
    #[must_use]
    pub fn without_secret_inputs(mut self, is_ignored: impl Fn(&str) -> bool) -> Self {
        if !omit_secrets(&mut self.inputs, is_ignored).is_empty() {
            self.mark = ImportMark::WithoutSecrets;
        }
        self
    }

    /// The inputs with their secrets.
    pub fn checkpoint(&self) -> &Map {
        self.state.inputs_or_outputs()
    }

    /// Returns the inputs and the outputs that the engine stores.
    pub fn encode(mut self) -> (Map, Map) {
        InputMarks { import: Some(self.mark), listed: None }.put(&mut self.inputs);
        (self.inputs, self.state.encode(self.placement))
    }

    fn new(inputs: Map, state: StateEntry, assumed: AssumedPaths, region: Option<&str>) -> Self {
        let (region, takeover) = (region.map(str::to_owned), Some(Takeover::Converted(assumed)));
        Self {
            inputs,
            mark: ImportMark::Whole,
            state,
            placement: Placement { region, takeover, ..Placement::default() },
        }
    }
}

/// Makes the write-only values unknown where the converter's result may differ from the program's, and a difference does
/// harm: an immutable one would replace the resource, and a secret would undo a rotation.
fn forget_unverifiable(value: &mut Value, place: Place) {
    if place.is_write_only() && (place.is_immutable() || value.is_secret()) {
        *value = value::Unknown::String.into();
        return;
    }
    let shape = place.shape(value);
    let parts: Vec<(&str, &mut Value)> = match value {
        Value::Object(members) => members.iter_mut().map(|(name, part)| (name.as_str(), part)).collect(),
        Value::Array(items) => items.iter_mut().map(|item| ("*", item)).collect(),
        _ => return,
    };
    for (name, part) in parts {
        if let Some(place) = shape.part(name) {
            forget_unverifiable(part, place);
        }
    }
}
