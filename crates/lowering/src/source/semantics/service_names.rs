//! `service-names.tsv`: limits on names that a service's API states and its schema omits.
//!
//! The table is derived data and the same for every package, so it is embedded instead of passed in.

const TABLE: &str = include_str!("../../../../../cf-schemas/semantics/service-names.tsv");

/// The limits of one type. A length of 0 means no limit.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct ServiceName {
    pub min: u32,
    pub max: u32,
    /// Must match the whole name.
    pub pattern: Option<&'static str>,
}

impl ServiceName {
    /// Returns the limits of a property, given by its SDK name.
    pub fn of(cfn_type: &str, property: &str) -> Option<Self> {
        let start = format!("\n{cfn_type}\t{property}\t");
        let mut cells = TABLE.split_once(&start)?.1.split('\t');
        let mut length = || cells.next().and_then(|cell| cell.parse().ok()).unwrap_or(0);
        Some(Self { min: length(), max: length(), pattern: cells.next().filter(|cell| !cell.is_empty()) })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_row_applies_only_to_its_type_and_property() {
        let expected = ServiceName { min: 3, max: 28, pattern: Some(r"[a-z][a-z0-9\-]+") };
        assert_eq!(ServiceName::of("AWS::OpenSearchService::Domain", "domainName"), Some(expected));
        assert_eq!(ServiceName::of("AWS::OpenSearchService::Domain", "name"), None);
        assert_eq!(ServiceName::of("OpenSearchService::Domain", "domainName"), None);
    }
}
