//! Evaluates the conditions in the tables of `data/`.
//!
//! They are separated by ` & `, and all must hold: `PATH=PATTERN`, `tag:KEY=PATTERN`, or `!PATH` for an absent value. `*` in
//! a pattern or a tag's key stands for any text.

use serde_json::Value as Json;

use super::found::{scalar, values_at};

pub(super) fn hold(conditions: &str, model: &Json, tags: &[(String, String)]) -> bool {
    conditions.split(" & ").all(|condition| match (condition.strip_prefix('!'), condition.split_once('=')) {
        (Some(path), _) => values_at(model, path).iter().all(|value| value.is_null() || *value == ""),
        (_, Some((path, pattern))) => match path.strip_prefix("tag:") {
            Some(key) => tags.iter().any(|(name, value)| matches(key, name) && matches(pattern, value)),
            None => values_at(model, path).into_iter().filter_map(scalar).any(|value| matches(pattern, &value)),
        },
        _ => false,
    })
}

pub(super) fn matches(pattern: &str, text: &str) -> bool {
    let Some((first, rest)) = pattern.split_once('*') else { return pattern == text };
    let (middle, last) = rest.rsplit_once('*').unwrap_or(("", rest));
    let inner = text.strip_prefix(first).and_then(|text| text.strip_suffix(last));
    inner.and_then(|inner| middle.split('*').try_fold(inner, |text, piece| Some(text.split_once(piece)?.1))).is_some()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn patterns_match_the_whole_value() {
        assert!(matches("a*b*c", "a-b-c") && matches("*", "") && matches("a*", "a") && matches("a", "a"));
        assert!(!matches("a*b*c", "a-c") && !matches("a*a", "a") && !matches("a", "ab"));
    }
}
