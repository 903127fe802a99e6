//! "Did you mean" suggestions.

/// Returns the closest name within an edit distance of a third of the length (1 to 3), ignoring case and separators.
///
/// A tie goes to a name that only adds letters, because omitting a word is likelier than mistyping several letters.
pub fn closest<'n>(misspelled: &str, names: impl Iterator<Item = &'n str>) -> Option<&'n str> {
    /// Longer than any property name. Bounds the quadratic cost.
    const MAX_LENGTH: usize = 100;
    let folded = fold(misspelled);
    if folded.len() > MAX_LENGTH {
        return None;
    }
    let max_distance = (folded.len() / 3).clamp(1, 3);
    let ranked = names.map(|name| {
        let candidate = fold(name);
        let distance = strsim::generic_levenshtein(&folded, &candidate);
        (distance, folded.len() + distance != candidate.len(), name)
    });
    ranked.filter(|(distance, ..)| *distance <= max_distance).min().map(|(.., name)| name)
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

    #[test]
    fn tie_goes_to_the_name_with_an_omitted_word() {
        let names = || ["expirationDate", "expirationInDays", "transitionDate", "transitionInDays"].into_iter();
        assert_eq!(closest("expiration_days", names()), Some("expirationInDays"));
        assert_eq!(closest("TransitionDays", names()), Some("transitionInDays"));
        assert_eq!(closest("expiration_data", names()), Some("expirationDate"));
    }
}
