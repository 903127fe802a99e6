//! The decoded parts of a request that have marks of the stack's rules.

use aws::clock;
use lifecycle::Failure;
use lifecycle::state::{InputMarks, Placement, StateEntry};
use value::Map;

use super::ForceDestroy;
use crate::resources::Kind;

/// The inputs of a resource, with the parts that no implementation sees taken off.
#[derive(Default)]
pub(crate) struct Inputs {
    pub(crate) values: Map,
    pub(crate) marks: InputMarks,
    pub(crate) force_destroy: ForceDestroy,
}

/// What the engine has stored for a resource.
#[derive(Default)]
pub(crate) struct Recorded {
    pub(crate) state: StateEntry,
    pub(super) placement: Placement,
    /// The engine's copy of the inputs, which is essential only for a state without a checkpoint.
    pub(crate) inputs: Option<Inputs>,
}

/// The result of a call, with the placement of the entry that it stores. A partial failure stores one too.
pub(crate) struct Outcome<T> {
    pub(crate) result: Result<T, Failure>,
    pub(crate) placement: Placement,
}

impl Inputs {
    pub(crate) fn decode(kind: Kind, mut values: Map) -> Self {
        Self { marks: InputMarks::take(&mut values), force_destroy: ForceDestroy::take(kind, &mut values), values }
    }
}

impl Recorded {
    pub(crate) fn decode(outputs: Map) -> Self {
        let (state, placement) = StateEntry::decode(outputs, clock::now());
        Self { state, placement, inputs: None }
    }
}

impl<T> From<Result<T, Failure>> for Outcome<T> {
    fn from(result: Result<T, Failure>) -> Self {
        Self { result, placement: Placement::default() }
    }
}
