//! The input `forceDestroy` of a bucket. It is taken off the inputs before the lifecycle sees them, so it cannot reach
//! Cloud Control, and a successful write records it in the placement.
//!
//! An import never sets it, so an imported bucket is emptied only after an update has recorded the program's value.

use lifecycle::diagnostics::closest;
use lifecycle::model::Container;
use lifecycle::state::Placement;
use lifecycle::{ChangeKind, CheckFailure, CheckResult, DiffResult, FailureKind};
use value::{Map, Value};

use crate::resources::Kind;

const NAME: &str = Container::Bucket.input();

/// The value in one set of inputs.
#[derive(Clone, Default)]
pub(crate) struct ForceDestroy(Option<Value>);

impl ForceDestroy {
    pub(crate) fn take(kind: Kind, inputs: &mut Map) -> Self {
        if !is_bucket(kind) {
            return Self(None);
        }
        Self(inputs.remove(NAME).filter(|value| !value.unsecret().is_null()))
    }

    /// Takes it off the stored inputs of a resource that is known only by its token.
    pub(crate) fn remove(token: &str, inputs: &mut Map) {
        if token == "aws-native:s3:Bucket" {
            inputs.remove(NAME);
        }
    }

    pub(crate) fn put(self, inputs: &mut Map) {
        inputs.extend(self.0.map(|value| (NAME.to_owned(), value)));
    }

    /// Validates the value, and returns it to the checked inputs.
    pub(crate) fn check(self, kind: Kind, checked: &mut CheckResult) {
        for failure in &mut checked.failures {
            if is_bucket(kind)
                && failure.kind == (FailureKind::Unknown { has_suggestion: false })
                && closest(&failure.property, [NAME, "forceDelete", "emptyOnDelete"].into_iter()).is_some()
            {
                failure.suggest(NAME);
            }
        }
        if self.0.as_ref().is_some_and(|value| !matches!(value.unsecret(), Value::Bool(_) | Value::Unknown(_))) {
            checked.failures.push(CheckFailure::invalid(NAME, format!("{NAME} must be a boolean")));
        }
        self.put(&mut checked.inputs);
    }

    /// What the placement records after a successful write.
    pub(super) fn recorded(&self) -> Option<Value> {
        self.0.clone().filter(|value| value.unsecret().as_bool() == Some(true))
    }

    /// The value after a failed update. Such an update can turn `forceDestroy` off, but not on.
    pub(super) fn after_failure(&self, old: &Placement) -> Self {
        if old.force_destroy.is_some() { Self(self.recorded()) } else { Self(None) }
    }

    pub(crate) fn change(&self, old: &Placement) -> Option<ChangeKind> {
        match (&old.force_destroy, self.0.as_ref().map(Value::unsecret)) {
            (None, None | Some(Value::Bool(false))) | (Some(_), Some(Value::Bool(true))) => None,
            (None, Some(_)) => Some(ChangeKind::Add),
            (Some(_), None) => Some(ChangeKind::Delete),
            (Some(_), Some(_)) => Some(ChangeKind::Update),
        }
    }

    pub(crate) fn plan(&self, old: &Placement, result: &mut DiffResult) {
        result.detailed.extend(self.change(old).map(|kind| (NAME.to_owned(), kind)));
    }
}

fn is_bucket(kind: Kind) -> bool {
    matches!(kind, Kind::Standard(resource_type) if Container::of(*resource_type) == Some(Container::Bucket))
}
