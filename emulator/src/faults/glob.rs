//! Wildcard patterns.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// A pattern in which `*` matches zero or more characters and `?` matches one.
#[derive(Debug, Clone, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
#[serde(transparent)]
pub struct Glob(String);

impl Glob {
    /// Creates a pattern.
    pub fn new(text: impl Into<String>) -> Glob {
        Glob(text.into())
    }

    /// Returns the pattern's source.
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// Whether the pattern matches all of `text`. The cost is at most proportional to the product of their lengths.
    pub fn matches(&self, text: &str) -> bool {
        let pattern: Vec<char> = self.0.chars().collect();
        let text: Vec<char> = text.chars().collect();
        let (mut in_pattern, mut in_text) = (0, 0);
        // The backtracking point: the position of the last `*` and the end of its match.
        let mut star: Option<(usize, usize)> = None;

        while in_text < text.len() {
            match pattern.get(in_pattern) {
                Some('*') => {
                    star = Some((in_pattern, in_text));
                    in_pattern += 1;
                }
                Some(expected) if *expected == '?' || text.get(in_text) == Some(expected) => {
                    in_pattern += 1;
                    in_text += 1;
                }
                Some(_) | None => {
                    let Some((position, taken)) = star else { return false };
                    star = Some((position, taken + 1));
                    in_pattern = position + 1;
                    in_text = taken + 1;
                }
            }
        }

        pattern.iter().skip(in_pattern).all(|character| *character == '*')
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn wildcards_match_characters() {
        for (glob, text, expected) in [
            ("*", "", true),
            ("*", "anything", true),
            ("", "", true),
            ("", "a", false),
            ("AWS::SQS::*", "AWS::SQS::Queue", true),
            ("AWS::SQS::*", "AWS::SNS::Topic", false),
            ("orders-?", "orders-1", true),
            ("orders-?", "orders-", false),
            ("*a*b*", "xxaxxbxx", true),
            ("*a*b", "ab ab", true),
            ("*a*b", "ab a", false),
            ("é?", "éü", true),
        ] {
            assert_eq!(Glob::new(glob).matches(text), expected, "{glob} {text}");
        }
        assert!(!Glob::new("*a".repeat(50)).matches(&"a".repeat(2_000).replace("aa", "ab")), "no blow-up");
    }
}
