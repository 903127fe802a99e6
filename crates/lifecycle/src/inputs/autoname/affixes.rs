//! Finds the text that a pattern requires at the start and the end of a name.
//!
//! The result is only a guess, so a name built from it may still not match the pattern.

/// Returns `alias/` for `^(?!aws)(alias/)[a-z]+$`. Of alternatives in a group, the first is taken.
pub(super) fn prefix(pattern: &str) -> String {
    let mut rest = pattern.strip_prefix('^').unwrap_or(pattern);
    let mut prefix = String::new();
    while let Some(first) = rest.chars().next() {
        rest = match first {
            '(' if rest.starts_with("(?:") => &rest[3..],
            '(' if rest.starts_with("(?") => after_group(&rest[1..]),
            '(' | ')' | '^' => &rest[1..],
            '|' => after_group(rest),
            '?' | '*' => {
                prefix.pop();
                break;
            }
            '\\' if rest[1..].starts_with(['.', '-', '/']) => {
                prefix.push_str(&rest[1..2]);
                &rest[2..]
            }
            _ if is_literal(first) => {
                prefix.push(first);
                &rest[1..]
            }
            _ => break,
        };
    }
    prefix
}

/// Returns `.fifo` for `^[a-z]+(\.fifo)$`.
pub(super) fn suffix(pattern: &str) -> String {
    let body = pattern.trim_end_matches(['$', ')']);
    let before = body.trim_end_matches(|character| is_literal(character) || matches!(character, '.' | '\\'));
    // The tail may start with a class or a wildcard, as in `\w-end`.
    let mut suffix = String::new();
    let mut characters = body[before.len()..].chars();
    while let Some(character) = characters.next() {
        match (character, (character == '\\').then(|| characters.next()).flatten()) {
            (_, Some(escaped)) if !escaped.is_ascii_alphanumeric() => suffix.push(escaped),
            ('\\' | '.', _) => suffix.clear(),
            _ => suffix.push(character),
        }
    }
    suffix
}

fn is_literal(character: char) -> bool {
    character.is_ascii_alphanumeric() || "-_/:".contains(character)
}

/// Skips to the end of the group that `rest` is in.
fn after_group(rest: &str) -> &str {
    let mut depth = 1;
    for (index, character) in rest.char_indices() {
        depth += i64::from(character == '(') - i64::from(character == ')');
        if depth == 0 {
            return &rest[index + 1..];
        }
    }
    ""
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn literal_text_at_either_end_is_found() {
        for (pattern, start, end) in [
            (r"^custom-[A-Za-z0-9\-]+", "custom-", ""),
            (r"^(alias/)[a-z]+$", "alias/", ""),
            (r"^view\.[a-z]{0,250}$", "view.", ""),
            (r"^(?!xn--|(a|b))[a-z]*--[a-z0-9-]+--x-s3$", "", "--x-s3"),
            (r"^(?:dev|prod)-\w+(\.fifo)$", "dev-", ".fifo"),
            (r"^abc?\w-end$", "ab", "-end"),
            (r"^é(\", "", ""),
            ("", "", ""),
        ] {
            assert_eq!((prefix(pattern).as_str(), suffix(pattern).as_str()), (start, end), "{pattern}");
        }
    }
}
