//! Messages about resource types that a region does not offer.

const MAX_LISTED: usize = 6;

/// Returns the warning that `region` does not offer a type.
pub fn not_offered(cfn_type: &str, region: &str, offered_in: &[&str]) -> String {
    let others = offering(offered_in).map(|regions| format!("; it is available in {regions}")).unwrap_or_default();
    format!("{cfn_type} is not known to be available in {region}{others}")
}

/// Lists the first few regions and counts the rest. Returns `None` for an empty list.
pub(crate) fn offering(regions: &[&str]) -> Option<String> {
    if regions.is_empty() {
        return None;
    }
    let shown = regions.iter().take(MAX_LISTED).copied().collect::<Vec<_>>().join(", ");
    Some(match regions.len().saturating_sub(MAX_LISTED) {
        0 => shown,
        more => format!("{shown} and {more} more"),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn at_most_six_regions_are_listed() {
        let regions = ["a-1", "b-1", "c-1", "d-1", "e-1", "f-1", "g-1", "h-1"];
        for (count, expected) in [
            (0, "AWS::X::Y is not known to be available in r-1"),
            (1, "AWS::X::Y is not known to be available in r-1; it is available in a-1"),
            (6, "AWS::X::Y is not known to be available in r-1; it is available in a-1, b-1, c-1, d-1, e-1, f-1"),
            (
                8,
                "AWS::X::Y is not known to be available in r-1; it is available in a-1, b-1, c-1, d-1, e-1, f-1 \
                 and 2 more",
            ),
        ] {
            assert_eq!(not_offered("AWS::X::Y", "r-1", &regions[..count]), expected);
        }
    }
}
