//! The types of unquoted YAML scalars.

use super::Kind;

/// Resolves a scalar by YAML 1.1, as CloudFormation does, so `yes` and `off` are booleans.
///
/// Dates stay strings, as a policy's `Version: 2012-10-17` needs. So do numbers that JSON cannot write, such as the
/// account id `012345678901`; a numeric property converts them.
pub(super) fn resolve(text: &str) -> Kind {
    match text {
        "" | "~" | "null" | "Null" | "NULL" => Kind::Null,
        "true" | "True" | "TRUE" | "yes" | "Yes" | "YES" | "on" | "On" | "ON" => Kind::Boolean(true),
        "false" | "False" | "FALSE" | "no" | "No" | "NO" | "off" | "Off" | "OFF" => Kind::Boolean(false),
        _ if is_number(text) => Kind::Number(text.to_owned()),
        _ => Kind::String(text.to_owned()),
    }
}

/// Whether `text` is a finite number in JSON syntax.
pub(crate) fn is_number(text: &str) -> bool {
    text.starts_with(|first: char| first == '-' || first.is_ascii_digit())
        && text.ends_with(|last: char| last.is_ascii_digit())
        && text.parse::<serde_json::Number>().is_ok()
}
