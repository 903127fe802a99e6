//! Removes emphasis from code, where Markdown shows its asterisks.
//!
//! The documentation package marks a placeholder as in `arn: *partition* :s3`, with a space on each side that the
//! original lacks. A wildcard, as in `*prod*`, has no such space.

/// The punctuation that joins a placeholder to its neighbor.
const JOINS: &str = ":/=.,@_()<>[]\"^-";

/// Returns the code without emphasis, or `None` if it has none.
pub(super) fn removed(code: &str) -> Option<String> {
    let parts = split(code)?;
    // In a command, a hyphen after a space starts an option.
    let is_command = parts.iter().step_by(2).any(|text| text.trim().contains(' '));
    let joins = |it: char| JOINS.contains(it) && !(it == '-' && is_command);

    let mut out = String::with_capacity(code.len());
    for (index, part) in parts.iter().enumerate() {
        if index % 2 == 1 {
            // Punctuation that has a space before it is an operator, as in `id = *value*`.
            let mut before = out.chars().rev().skip(1);
            if before.next().is_some_and(joins) && before.next() != Some(' ') {
                out.pop();
            }
        }
        let is_joined = |rest: &&str| index > 0 && index % 2 == 0 && rest.starts_with(joins);
        out.push_str(part.strip_prefix(' ').filter(is_joined).unwrap_or(part));
    }
    Some(out)
}

/// Returns the other text and the placeholders in turn, if there is a placeholder.
fn split(code: &str) -> Option<Vec<&str>> {
    let stars = Vec::from_iter(code.match_indices('*').map(|(at, _)| at));
    let (mut parts, mut from) = (Vec::new(), 0);
    for (&start, &end) in stars.iter().zip(stars.iter().skip(1)) {
        let (before, word, after) = (code.get(..start)?, code.get(start + 1..end)?, code.get(end + 1..)?);
        let is_word = word.starts_with(|it: char| it.is_alphanumeric() || it == '<')
            && word.ends_with(|it: char| it.is_alphanumeric() || it == '>');
        let is_set_off = (before.is_empty() || before.ends_with(' '))
            && (after.is_empty() || after.starts_with(' '))
            && !(before.is_empty() && after.is_empty());
        if start >= from && is_word && is_set_off {
            parts.extend([code.get(from..start)?, word]);
            from = end + 1;
        }
    }
    parts.push(code.get(from..)?);
    (parts.len() > 1).then_some(parts)
}
