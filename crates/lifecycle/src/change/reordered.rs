//! Finds the reordered lists whose order counts only under one setting, as the table `ordered` of `updates.yaml` has them.

use metadata::view::Resource;
use value::equality::equal_ignoring_secrets;
use value::{Map, Value};

use crate::compare::is_equivalent;
use crate::model::place::lookup;
use crate::model::updates::{self, ORDERED, Target};

/// Each such list with its path of CloudFormation names, and its new value.
pub(super) fn find<'n>(resource: Resource, old: &Map, new: &'n Map) -> Vec<(&'static str, Target, &'n Value)> {
    let paths = updates::rows(&ORDERED, resource).filter(|row| row.applies_to(resource, new)).flat_map(|row| row.paths);
    let reordered = paths.filter_map(|path| {
        let target = updates::resolve(resource, path)?;
        let (old, new) = lookup(old, &target.path).zip(lookup(new, &target.path))?;
        (!equal_ignoring_secrets(old, new) && is_equivalent(old, new, target.place)).then_some((*path, target, new))
    });
    reordered.collect()
}
