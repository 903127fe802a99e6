//! Suggestions for misspelled names.

/// Longer names get no suggestion, because edit distance is quadratic.
const MAX_NAME_BYTES: usize = 256;

/// Returns the candidate that `name` most likely misspells, ignoring case and underscores.
/// Ties go to one that only adds characters, and then to the alphabetically first.
///
/// Allows one edit per three bytes after the last `:` of `name`, and at least one. The edits may be anywhere.
pub fn closest<'a>(name: &str, candidates: impl IntoIterator<Item = &'a str>) -> Option<&'a str> {
    if name.len() > MAX_NAME_BYTES {
        return None;
    }
    let fold = |name: &str| name.to_lowercase().replace('_', "");
    let name = fold(name);
    let max_distance = (name.rsplit(':').next().unwrap_or_default().len() / 3).max(1);
    candidates
        .into_iter()
        .map(|candidate| (fold(candidate), candidate))
        .filter(|(folded, _)| folded.len().abs_diff(name.len()) <= max_distance)
        .map(|(folded, candidate)| {
            let distance = strsim::osa_distance(&name, &folded);
            (distance, name.len() + distance != folded.len(), candidate)
        })
        .filter(|(distance, ..)| *distance <= max_distance)
        .min()
        .map(|(.., candidate)| candidate)
}
