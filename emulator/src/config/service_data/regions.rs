//! Regional data: availability zones and lookup tables, such as the hosted zones of load balancers.

#![allow(dead_code, reason = "`reason` and `link` only document the data")]

use std::collections::BTreeMap;

use serde::Deserialize;

use crate::api::scope::Scope;

/// The content of `data/regions.yaml`.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Regions {
    pub(crate) regions: KnownRegions,
    pub(crate) zones: Zones,
    /// Keyed by the name used in `{table:NAME}`.
    pub(crate) tables: BTreeMap<String, Table>,
}

/// The known regions.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct KnownRegions {
    pub(crate) reason: String,
    pub(crate) link: String,
    pub(crate) entries: Vec<String>,
}

/// An availability zone.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Zone {
    /// `eu-west-1a`.
    pub(crate) name: String,
    /// `euw1-az1`.
    pub(crate) id: String,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Zones {
    pub(crate) reason: String,
    pub(crate) link: String,
    /// Regions whose zones differ from the default `a`, `b`, `c` with the IDs 1, 2, 3.
    pub(crate) entries: BTreeMap<String, ZoneLetters>,
}

/// Zone letters and the corresponding numbers in zone IDs.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct ZoneLetters {
    pub(crate) letters: String,
    pub(crate) numbers: Vec<u8>,
}

/// Values by region.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Table {
    pub(crate) reason: String,
    pub(crate) link: String,
    pub(crate) entries: BTreeMap<String, String>,
}

impl Regions {
    /// Returns the regions in a scope's partition.
    pub(crate) fn in_partition(&self, scope: &Scope) -> Vec<&str> {
        let names = self.regions.entries.iter().map(String::as_str);
        names.filter(|name| Scope::new("", *name).partition() == scope.partition()).collect()
    }

    /// Returns a region's availability zones. An unknown region has three.
    pub(crate) fn zones(&self, region: &str) -> Vec<Zone> {
        let usual = || ZoneLetters { letters: "abc".to_owned(), numbers: vec![1, 2, 3] };
        let layout = self.zones.entries.get(region).cloned().unwrap_or_else(usual);
        let code = code(region);
        let zone =
            |(letter, number): (char, u8)| Zone { name: format!("{region}{letter}"), id: format!("{code}-az{number}") };
        layout.letters.chars().zip(layout.numbers).map(zone).collect()
    }
}

/// Abbreviates a region as in zone IDs: `us-east-1` is `use1`, `ap-northeast-2` is `apne2`, `us-gov-west-1` is `usgw1`.
pub(crate) fn code(region: &str) -> String {
    let mut words = region.split('-');
    let mut code = words.next().unwrap_or_default().to_owned();
    for word in words {
        let second_direction = ["north", "south"].iter().find_map(|first| word.strip_prefix(first)?.chars().next());
        if word.bytes().all(|byte| byte.is_ascii_digit()) {
            code.push_str(word);
        } else {
            code.extend(word.chars().next());
            code.extend(second_direction);
        }
    }
    code
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests may panic")]

    use super::*;
    use crate::config::service_data::ServiceData;

    #[test]
    fn regions_are_abbreviated_as_in_zone_ids() {
        for (region, expected) in [
            ("us-east-1", "use1"),
            ("eu-central-1", "euc1"),
            ("ap-northeast-2", "apne2"),
            ("ap-southeast-5", "apse5"),
            ("us-gov-west-1", "usgw1"),
            ("cn-northwest-1", "cnnw1"),
            ("me-central-1", "mec1"),
        ] {
            assert_eq!(code(region), expected, "{region}");
        }
    }

    #[test]
    fn zones_have_names_and_ids() {
        let regions = ServiceData::load().unwrap().regions;
        let zones = |region: &str| regions.zones(region);
        assert_eq!(zones("eu-west-1")[1], Zone { name: "eu-west-1b".to_owned(), id: "euw1-az2".to_owned() });
        assert_eq!(zones("us-east-1").len(), 6);
        assert_eq!(zones("us-west-1")[1].id, "usw1-az3");
        assert_eq!(regions.in_partition(&Scope::new("1", "cn-north-1")), ["cn-north-1", "cn-northwest-1"]);
        assert_eq!(regions.in_partition(&Scope::new("1", "eu-west-1")).len(), 34);
        assert_eq!(zones("zz-new-9").len(), 3, "an unknown region has zones too");
        for (region, layout) in &regions.zones.entries {
            assert_eq!(layout.letters.len(), layout.numbers.len(), "{region}");
        }
        for (name, table) in &regions.tables {
            assert!(table.link.starts_with("https://docs.aws.amazon.com/"), "{name} must cite its source");
        }
    }
}
