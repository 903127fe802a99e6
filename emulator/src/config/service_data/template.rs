//! Checks the syntax of value templates. `model::synthesize::placeholders` expands them.

use std::fmt;

use serde::{Deserialize, Deserializer};

/// A string whose `{placeholders}` are well formed. The names in them may not resolve.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Template(Box<str>);

impl Template {
    pub(crate) fn parse(text: &str) -> Result<Template, String> {
        let mut rest = text;
        while let Some(at) = rest.find(['{', '}']) {
            let (_, from) = rest.split_at(at);
            let inside = from.strip_prefix('{').ok_or_else(|| format!("unmatched closing brace: {text}"))?;
            let (placeholder, after) = inside.split_once('}').ok_or_else(|| format!("unclosed brace: {text}"))?;
            check(placeholder)?;
            rest = after;
        }
        Ok(Template(text.into()))
    }

    pub(crate) fn text(&self) -> &str {
        &self.0
    }
}

/// The alphabets of random placeholders.
const ALPHABETS: [&str; 5] = ["hex", "upperhex", "lower", "upper", "digits"];
/// The placeholder functions whose argument is a single name, written as `{function:name}`.
const FUNCTIONS: [&str; 10] =
    ["ref", "last", "first", "second", "third", "lowered", "dashed", "count", "table", "zone-id"];

fn check(placeholder: &str) -> Result<(), String> {
    let name = placeholder.trim_start_matches(['?', '/']);
    let name = name.split_once('|').map_or(name, |(name, _)| name);
    let is_name = |name: &str| {
        !name.is_empty() && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"/_-".contains(&byte))
    };
    let is_random = |spec: &str| {
        spec.split_once(':').is_some_and(|(alphabet, length)| {
            ALPHABETS.contains(&alphabet) && length.parse::<u8>().is_ok_and(|length| length > 0)
        })
    };
    let is_known = match name.split_once(':') {
        None => is_name(name),
        Some(("shared" | "same", spec)) => is_random(spec),
        Some(("after", argument)) => {
            argument.rsplit_once(':').is_some_and(|(separator, path)| !separator.is_empty() && is_name(path))
        }
        Some((function, argument)) if FUNCTIONS.contains(&function) => is_name(argument),
        Some(_) => is_random(name),
    };
    if is_known { Ok(()) } else { Err(format!("unknown placeholder {{{placeholder}}}")) }
}

impl fmt::Display for Template {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl<'de> Deserialize<'de> for Template {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Template, D::Error> {
        let text = String::deserialize(deserializer)?;
        Template::parse(&text).map_err(serde::de::Error::custom)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn templates_are_checked_when_they_are_read() {
        for text in [
            "",
            "plain",
            "arn:{partition}:x:{?Stream}{Path|/}{/Name}",
            "{hex:17}-{ref:Endpoint/Address|x}",
            "{shared:lower:12}",
        ] {
            assert!(Template::parse(text).is_ok(), "{text}");
        }
        for (text, expected) in [
            ("{", "unclosed brace"),
            ("}", "unmatched closing brace"),
            ("a{b}}", "unmatched closing brace"),
            ("{}", "unknown placeholder {}"),
            ("{hex}{base32:4}", "unknown placeholder {base32:4}"),
            ("{hex:0}", "unknown placeholder {hex:0}"),
            ("{shared:ref:x}", "unknown placeholder {shared:ref:x}"),
            ("{a b}", "unknown placeholder {a b}"),
        ] {
            let error = Template::parse(text).unwrap_err();
            assert!(error.starts_with(expected), "{text}: {error}");
        }
    }
}
