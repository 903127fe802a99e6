//! A deny list, used instead of IAM policies to test authorization failures.

use std::fmt;

/// Denies an action to a principal. `*` is a wildcard in both.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Denial {
    /// An API action such as `cloudformation:CreateResource`, or a handler permission such as `sqs:CreateQueue`.
    pub action: String,
    /// The ARN of the caller or of the handler's role. Defaults to `*`.
    pub principal: String,
}

impl Denial {
    /// IAM's message for a caller.
    pub(crate) fn message(action: &str, principal: &str) -> String {
        format!(
            "User: {principal} is not authorized to perform: {action} with an explicit deny in an identity-based policy"
        )
    }

    /// Parses a comma-separated list of `ACTION[@PRINCIPAL]`.
    pub(super) fn parse_list(text: &str) -> Result<Vec<Denial>, String> {
        let entries = text.split(',').map(str::trim).filter(|entry| !entry.is_empty());
        let denial = |entry: &str| {
            let (action, principal) = entry.split_once('@').unwrap_or((entry, "*"));
            let is_action = action == "*" || action.split_once(':').is_some_and(|(service, _)| !service.is_empty());
            if is_action && !principal.is_empty() {
                Ok(Denial { action: action.to_owned(), principal: principal.to_owned() })
            } else {
                Err(format!("expected SERVICE:ACTION[@PRINCIPAL], found {entry:?}"))
            }
        };
        entries.map(denial).collect()
    }

    pub(crate) fn applies_to(&self, action: &str, principal: &str) -> bool {
        matches(&self.action, action) && matches(&self.principal, principal)
    }
}

impl fmt::Display for Denial {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.principal.as_str() {
            "*" => f.write_str(&self.action),
            principal => write!(f, "{}@{principal}", self.action),
        }
    }
}

/// Matches a pattern whose only wildcard is `*`.
fn matches(pattern: &str, text: &str) -> bool {
    let Some((first, rest)) = pattern.split_once('*') else { return pattern == text };
    let Some(mut text) = text.strip_prefix(first) else { return false };
    let mut pieces: Vec<&str> = rest.split('*').collect();
    let last = pieces.pop().unwrap_or_default();
    for piece in pieces {
        let Some(at) = text.find(piece) else { return false };
        text = text.get(at + piece.len()..).unwrap_or_default();
    }
    text.ends_with(last)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests may panic")]

    use super::*;

    #[test]
    fn stars_match_any_characters() {
        for (pattern, text, expected) in [
            ("sqs:CreateQueue", "sqs:CreateQueue", true),
            ("sqs:CreateQueue", "sqs:CreateQueues", false),
            ("sqs:*", "sqs:CreateQueue", true),
            ("*", "", true),
            ("*:Create*", "sqs:CreateQueue", true),
            ("arn:*:role/reader", "arn:aws:iam::1:role/reader", true),
            ("arn:*:role/reader", "arn:aws:iam::1:role/readers", false),
            ("a*a", "a", false),
            ("a*b*c", "abbc", true),
            ("a*b*c", "acbd", false),
        ] {
            assert_eq!(matches(pattern, text), expected, "{pattern} {text}");
        }
    }

    #[test]
    fn deny_lists_round_trip() {
        let text = "cloudformation:CreateResource@arn:aws:iam::*:user/*,sqs:*";
        let read = Denial::parse_list(text).unwrap();
        assert_eq!(read.iter().map(Denial::to_string).collect::<Vec<_>>().join(","), text);
        assert!(read[0].applies_to("cloudformation:CreateResource", "arn:aws:iam::1:user/x"));
        assert!(!read[0].applies_to("cloudformation:CreateResource", "arn:aws:iam::1:role/x"));
        assert!(Denial::parse_list("").unwrap().is_empty());
        for invalid in ["CreateQueue", ":x", "sqs:x@"] {
            assert!(Denial::parse_list(invalid).unwrap_err().contains(invalid), "{invalid}");
        }
    }
}
