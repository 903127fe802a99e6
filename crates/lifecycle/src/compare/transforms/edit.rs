//! The transforms of both sides of an edit.

use value::Map;

use super::{Constants, Transforms};
use crate::compare::input_context::{At, InputPath, Step};
use crate::model::marks::Rule;
use crate::model::resource_type::ResourceType;

/// The transforms over the old and the new inputs, with one budget.
///
/// Each pass over the inputs has its own, so that none can use up the budget of another. An unused one costs nothing.
pub(crate) struct EditTransforms<'a> {
    old: Transforms<'a>,
    new: Transforms<'a>,
}

impl<'a> EditTransforms<'a> {
    pub(crate) fn of(resource_type: ResourceType, old: &'a Map, new: &'a Map) -> Self {
        // A constant result could hide the edit.
        let old = Transforms::of(resource_type, old, Constants::Refused);
        let new = Transforms::of(resource_type, new, Constants::Refused).sharing(&old);
        Self { old, new }
    }

    pub(crate) fn root(&self) -> At<'_> {
        self.at(&[])
    }

    /// The position at `steps` in the old inputs, which come first, and in the new ones.
    pub(crate) fn at<'p>(&'p self, steps: &'p [Step<'p>]) -> At<'p> {
        At { first: InputPath::at(&self.old, steps), second: InputPath::at(&self.new, steps) }
    }

    /// The rules that have failed to parse so far.
    pub(crate) fn unreadable(&self) -> Vec<Rule> {
        [self.old.unreadable(), self.new.unreadable()].concat()
    }

    pub(crate) fn is_budget_exhausted(&self) -> bool {
        self.new.is_budget_exhausted()
    }
}
