//! Availability of resource types by region.
//!
//! A region or type that is missing from the data is unknown rather than unavailable. `metadata::regions` is the
//! runtime representation.

use std::collections::{BTreeMap, BTreeSet};

use crate::package::data::Region;

/// The resource types available in each region.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Availability {
    /// Sorted.
    regions: Vec<String>,
    /// One boolean per entry of `regions`.
    by_type: BTreeMap<String, Vec<bool>>,
}

impl Availability {
    /// Builds the table from each region's type names.
    #[must_use]
    pub fn from_regions(regions: BTreeMap<String, BTreeSet<String>>) -> Self {
        let count = regions.len();
        let mut availability = Self::default();
        for (index, (region, types)) in regions.into_iter().enumerate() {
            availability.regions.push(region);
            for cfn_type in types {
                let offered = availability.by_type.entry(cfn_type).or_insert_with(|| vec![false; count]);
                if let Some(is_offered) = offered.get_mut(index) {
                    *is_offered = true;
                }
            }
        }
        availability
    }

    /// Returns the known regions, sorted.
    #[must_use]
    pub fn regions(&self) -> &[String] {
        &self.regions
    }

    /// Returns one boolean per entry of [`Self::regions`], or `None` if no region lists the type.
    #[must_use]
    pub fn offered(&self, cfn_type: &str) -> Option<&[bool]> {
        self.by_type.get(cfn_type).map(Vec::as_slice)
    }

    /// Whether the region offers the type; `None` when the region or the type is unknown.
    #[must_use]
    pub fn is_offered_in(&self, cfn_type: &str, region: &str) -> Option<bool> {
        let index = self.regions.binary_search_by(|known| known.as_str().cmp(region)).ok()?;
        self.offered(cfn_type)?.get(index).copied()
    }

    /// Adds the regions missing from `table`, with placeholder descriptions, and sorts it by name.
    #[must_use]
    pub(crate) fn complete(&self, mut table: Vec<Region>) -> Vec<Region> {
        for name in self.undescribed(&table) {
            table.push(Region { description: format!("Region {name}"), name });
        }
        table.sort_by(|one, other| one.name.cmp(&other.name));
        table
    }

    /// The regions that are not in `table`.
    #[must_use]
    pub(crate) fn undescribed(&self, table: &[Region]) -> Vec<String> {
        let known: BTreeSet<&str> = table.iter().map(|region| region.name.as_str()).collect();
        self.regions.iter().filter(|region| !known.contains(region.as_str())).cloned().collect()
    }
}

/// Whether `name` looks like a region name, such as `us-gov-west-1`.
#[must_use]
pub fn is_region_name(name: &str) -> bool {
    let Some((words, number)) = name.rsplit_once('-') else { return false };
    let is_word = |word: &str| !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_lowercase());
    words.contains('-')
        && words.split('-').all(is_word)
        && !number.is_empty()
        && number.bytes().all(|byte| byte.is_ascii_digit())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn availability(regions: &[(&str, &[&str])]) -> Availability {
        let regions = regions.iter().map(|(region, types)| {
            ((*region).to_owned(), types.iter().map(|cfn_type| (*cfn_type).to_owned()).collect())
        });
        Availability::from_regions(regions.collect())
    }

    #[test]
    fn missing_data_is_unknown() {
        let availability = availability(&[("b-c-1", &["X", "Y"]), ("a-b-1", &["X"])]);
        assert_eq!(availability.regions(), ["a-b-1", "b-c-1"]);
        let check = |cfn_type: &str, region: &str, expected: Option<bool>| {
            assert_eq!(availability.is_offered_in(cfn_type, region), expected, "{cfn_type} in {region}");
        };
        check("X", "a-b-1", Some(true));
        check("Y", "a-b-1", Some(false));
        check("Y", "b-c-1", Some(true));
        check("Y", "c-d-1", None);
        check("Z", "a-b-1", None);
    }

    #[test]
    fn undescribed_regions_are_added() {
        let table = || vec![Region { name: "b-c-1".to_owned(), description: "B (C)".to_owned() }];
        let some = availability(&[("b-c-1", &[]), ("a-b-1", &[])]);
        assert_eq!(some.undescribed(&table()), ["a-b-1"]);
        let complete = some.complete(table());
        let rows: Vec<_> = complete.iter().map(|region| (&*region.name, &*region.description)).collect();
        assert_eq!(rows, [("a-b-1", "Region a-b-1"), ("b-c-1", "B (C)")]);
        assert_eq!(Availability::default().complete(table()), table());
    }

    #[test]
    fn recognizes_region_names() {
        for name in ["us-east-1", "us-gov-west-1", "eusc-de-east-1", "ap-southeast-12"] {
            assert!(is_region_name(name), "{name}");
        }
        for name in ["", "sam", "us-east", "us-1", "us-east-", "US-EAST-1", "us--1", "us-east-1.json"] {
            assert!(!is_region_name(name), "{name}");
        }
    }
}
