//! The state of a resource that a converted program takes over, from a CloudFormation stack or a discovery.
//!
//! An import records what AWS returns, so its first `up` must update every resource to record the program. The converter
//! knows the program, so it stores the state that a create from that program would have left, and the first `up` finds no
//! difference. The items are `pub` only for the converter.

use aws::clock;
use lifecycle::SchemaSource;
use lifecycle::model::existence;
use lifecycle::model::place::{Object, Place};
use lifecycle::state::stored::StoredState;
use lifecycle::state::stored::annotations::{self, Annotations, Takeover};
use lifecycle::state::stored::first_program::{self, AssumedPaths};
use metadata::view::Resource;
use value::{Map, Value};

use crate::resources::custom;

/// What the engine stores for an adopted resource.
pub struct Adopted {
    /// The engine's copy of the inputs.
    pub inputs: Map,
    /// The outputs, with the reserved keys.
    pub outputs: Map,
}

/// Returns `declared` with AWS's value wherever `live` shows another one. Equivalent values keep their spelling, and
/// shared lists gain no entries.
pub fn actual_inputs(resource: Resource, declared: &Map, live: &Map) -> Map {
    StoredState::actual_inputs(resource.into(), declared, live)
}

/// Returns the inputs that an import would return for `live`.
pub fn imported_inputs(resource: Resource, live: Map, schemas: &dyn SchemaSource) -> Map {
    let state = StoredState::parse(resource.into(), &Map::new(), None);
    state.imported(live, schemas.schema(resource).as_deref()).engine_inputs(&Map::new())
}

impl Adopted {
    /// The state of a Cloud Control resource. Unknown parts of the checked `inputs` are taken from the first program.
    pub fn resource(resource: Resource, mut inputs: Map, live: Map, region: &str) -> Self {
        for (name, value) in &mut inputs {
            forget_unverifiable(value, Object::of(resource).member(name).1);
        }
        let assumed = AssumedPaths::take(&mut inputs);
        let mut outputs = StoredState::adopted(resource.into(), inputs.clone(), live).serialize();
        annotations::mark_claimed_at(&mut outputs, clock::now());
        let region = (!existence::is_global(resource.cfn_type())).then_some(region);
        Self::new(inputs, outputs, assumed, region)
    }

    /// The state of a custom resource whose function has responded with `physical_id` and `data`. Returns `None` if no
    /// event could be sent with these inputs.
    pub fn custom_resource(mut inputs: Map, physical_id: &str, data: Value, region: &str) -> Option<Self> {
        let assumed = AssumedPaths::take(&mut inputs);
        let outputs = custom::adopted(&inputs, physical_id, data)?;
        Some(Self::new(inputs, outputs, assumed, Some(region)))
    }

    /// Omits the secrets from the engine's inputs, which `pulumi import` prints. The checkpoint keeps them.
    ///
    /// The engine copies an ignored input into the program's, so those properties stay whole.
    #[must_use]
    pub fn without_secret_inputs(mut self, is_ignored: impl Fn(&str) -> bool) -> Self {
        if !first_program::omit_secrets(&mut self.inputs, is_ignored).is_empty() {
            annotations::mark_omitted_secrets(&mut self.inputs);
        }
        self
    }

    fn new(mut inputs: Map, mut outputs: Map, assumed: AssumedPaths, region: Option<&str>) -> Self {
        annotations::mark_import_inputs(&mut inputs);
        let region = region.map(str::to_owned);
        Annotations { region, takeover: Some(Takeover::Converted(assumed)), ..Annotations::default() }
            .put(&mut outputs, false);
        Self { inputs, outputs }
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
