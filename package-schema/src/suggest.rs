//! Suggestions for misspelled names.

/// Longer names get no suggestion, because edit distance is quadratic.
const MAX_NAME_BYTES: usize = 256;

/// Returns the candidate that `name` most likely misspells, ignoring case. Ties go to the alphabetically first.
///
/// Allows one edit per three bytes after the last `:` of `name`, and at least one. The edits may be anywhere.
pub fn closest<'a>(name: &str, candidates: impl IntoIterator<Item = &'a str>) -> Option<&'a str> {
    if name.len() > MAX_NAME_BYTES {
        return None;
    }
    let name = name.to_lowercase();
    let max_distance = (name.rsplit(':').next().unwrap_or_default().len() / 3).max(1);
    candidates
        .into_iter()
        .filter(|candidate| candidate.len().abs_diff(name.len()) <= max_distance)
        .map(|candidate| (strsim::osa_distance(&name, &candidate.to_lowercase()), candidate))
        .filter(|(distance, _)| *distance <= max_distance)
        .min()
        .map(|(_, candidate)| candidate)
}
