//! Static tables from `crates/lowering/data/`.

use serde::Deserialize;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::OnceLock;

/// An AWS region.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
pub struct Region {
    /// For example `us-east-1`.
    pub name: String,
    /// Geographic location.
    pub(crate) description: String,
}

/// The regions in `regions.json`, of all partitions. The schemas may name newer ones.
pub fn regions() -> Vec<Region> {
    #[derive(Deserialize)]
    struct File {
        regions: Vec<Region>,
    }
    read::<File>(include_str!("../../data/regions.json")).regions
}

/// Types that are generated although their schemas lack handlers.
pub(crate) fn supported_extras() -> BTreeSet<String> {
    #[derive(Deserialize)]
    struct File {
        types: BTreeMap<String, String>,
    }
    read::<File>(include_str!("../../data/supported-extras.json")).types.into_keys().collect()
}

/// Returns the meaning of `Ref` by CloudFormation type, in the Go provider's format. Most types have no entry.
pub(crate) fn references() -> &'static BTreeMap<String, Value> {
    #[derive(Deserialize)]
    struct File {
        types: BTreeMap<String, Value>,
    }
    static REFERENCES: OnceLock<BTreeMap<String, Value>> = OnceLock::new();
    REFERENCES.get_or_init(|| read::<File>(include_str!("../../data/ref-returns.json")).types)
}

#[allow(clippy::expect_used, reason = "the tables are compiled in")]
fn read<T: for<'de> Deserialize<'de>>(text: &'static str) -> T {
    serde_json::from_str(text).expect("the committed tables match their Rust types")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tables_parse_and_regions_are_sorted() {
        let regions = regions();
        assert!(regions.windows(2).all(|pair| matches!(pair, [a, b] if a.name < b.name)));
        assert!(regions.iter().any(|region| region.name == "us-east-1"));
        assert!(!supported_extras().is_empty());
        assert!(references().contains_key("AWS::S3::Bucket"));
    }
}
