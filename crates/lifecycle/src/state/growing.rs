//! Keeps a version or a size that has been raised in AWS out of the inputs, because an update can seldom lower it.
//!
//! For example, RDS upgrades a database from 16.3 to 16.10. If a refresh stored that, every later update would ask for
//! 16.3 and fail.

use metadata::view::Resource;
use value::{Map, Value};

use crate::compare::hints;
use crate::model::updates::{self, GROWING};

/// Whether this top-level input can only grow.
pub(crate) fn has(resource: Resource, name: &str) -> bool {
    updates::targets(&GROWING, resource).any(|(_, target)| target.path == name)
}

/// Restores the inputs that are higher in `refreshed`, and returns their names.
pub(super) fn keep(inputs: &Map, refreshed: &mut Map, resource: Resource) -> Vec<String> {
    let mut names = Vec::new();
    for (_, target) in updates::targets(&GROWING, resource) {
        if let Some((input, actual)) = inputs.get(&target.path).zip(refreshed.get_mut(&target.path))
            && numbers(actual) > numbers(input)
        {
            actual.clone_from(input);
            names.push(target.path);
        }
    }
    names
}

/// The numbers in a value, such as 8, 0, 3, 4 and 1 in `8.0.mysql_aurora.3.04.1`.
fn numbers(value: &Value) -> Vec<u64> {
    let text = hints::as_text(value.unsecret()).unwrap_or_default();
    text.split(|character: char| !character.is_ascii_digit()).filter_map(|digits| digits.parse().ok()).collect()
}
