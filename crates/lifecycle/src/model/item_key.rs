//! The lists whose items do not depend on each other, so that an update can treat them like the entries of a map.
//!
//! Those are tags, and the `independent` rows of `updates.yaml`. In any other list, a mix of two people's items may be
//! something that neither has chosen, such as a listener's weights or the order of a firewall's rules.

use metadata::view::Resource;
use value::Value;

use super::place::Place;
use super::tags;
use super::updates::{self, INDEPENDENT};

/// What identifies an item of such a list.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum ItemKey {
    Tag,
    /// A property, by its SDK name.
    Property(&'static str),
}

impl ItemKey {
    /// Returns `None` if the items of a list at `place` may depend on each other.
    pub(crate) fn of_list(resource: Resource, place: Place) -> Option<Self> {
        if place.holds_tags() { Some(Self::Tag) } else { Self::of_row(resource, place.name?) }
    }

    /// The key that a row gives to the list with this SDK name.
    pub(crate) fn of_row(resource: Resource, name: &str) -> Option<Self> {
        let (row, list) = updates::targets(&INDEPENDENT, resource).find(|(_, list)| list.path == name)?;
        let key = updates::resolve(resource, &format!("{}/*/{}", list.property.cfn_name(), row.key?))?;
        Some(Self::Property(key.property.name()))
    }

    pub(crate) fn of(self, item: &Value) -> Option<&str> {
        match self {
            Self::Tag => tags::key(item),
            Self::Property(name) => item.unsecret().get(name)?.unsecret().as_str(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_row_names_a_top_level_list_and_a_property_of_its_items() {
        let mut count = 0;
        for resource in generated::resources() {
            for (_, list) in updates::targets(&INDEPENDENT, resource) {
                assert!(ItemKey::of_row(resource, list.property.name()).is_some(), "{}", list.path);
                count += 1;
            }
        }
        assert_eq!(count, INDEPENDENT.iter().map(|row| row.paths.len()).sum::<usize>());
    }
}
