//! "Did you mean" suggestions.

/// Returns the closest name within an edit distance of a third of the length (1 to 3), ignoring case and separators.
pub fn closest<'n>(misspelled: &str, names: impl Iterator<Item = &'n str>) -> Option<&'n str> {
    /// Longer than any property name. Bounds the quadratic cost.
    const MAX_LENGTH: usize = 100;
    let folded = fold(misspelled);
    if folded.len() > MAX_LENGTH {
        return None;
    }
    let max_distance = (folded.len() / 3).clamp(1, 3);
    let ranked = names.map(|name| (strsim::generic_levenshtein(&folded, &fold(name)), name));
    ranked.filter(|(distance, _)| *distance <= max_distance).min().map(|(_, name)| name)
}

fn fold(name: &str) -> Vec<u8> {
    name.bytes().filter(u8::is_ascii_alphanumeric).map(|byte| byte.to_ascii_lowercase()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn misspellings_get_suggestions() {
        check("BucketName", Some("bucketName"));
        check("bucket_name", Some("bucketName"));
        check("bucketNme", Some("bucketName"));
        check("tag", Some("tags"));
        check("versioning", None);
        check("", None);
        check(&"x".repeat(10_000), None);

        #[track_caller]
        fn check(wrong: &str, expected: Option<&str>) {
            assert_eq!(closest(wrong, ["bucketName", "tags", "versioningConfiguration"].into_iter()), expected);
        }
    }
}
