//! Restates the changes that a handler could not see as changes that it can.
//!
//! The handler compares the patched model with a read, not with the previous program. A template whose substitutions
//! change must therefore be sent again.

use metadata::view::Resource;
use value::Map;

use super::Update;
use super::omit::is_ignored;
use crate::model::substitutions;

/// The inputs to build a patch from, where they differ from the stored ones and the program's.
pub(super) struct Inputs {
    old: Option<Map>,
}

impl Inputs {
    pub(super) fn of(resource: Resource, update: Update<'_>, ignore_changes: &[String]) -> Self {
        let is_sent = |name: &str| !is_ignored(name, ignore_changes);
        Self { old: update.old.and_then(|old| substitutions::invalidated(resource, old, update.new, is_sent)) }
    }

    pub(super) fn update<'a>(&'a self, update: Update<'a>) -> Update<'a> {
        Update { old: self.old.as_ref().or(update.old), ..update }
    }
}
