//! Messages for schema violations.

use std::fmt::Write as _;

use serde_json::Value as Json;

use super::combinations::Validity;
use super::forbidden::ForbiddenProperties;

const MAX_LISTED: usize = 12;
const MAX_VALUE_CHARS: usize = 80;
const MAX_PATTERN_CHARS: usize = 200;

/// A value as it appears in a message.
#[derive(Debug, Clone, Copy)]
pub(super) enum DisplayValue<'v> {
    Secret,
    String(&'v str),
    Number(f64),
    Bool(bool),
}

/// A violated schema constraint.
pub(super) enum Violation<'v> {
    Kind {
        found: &'static str,
        allowed: Vec<&'v str>,
    },
    NotInEnum {
        value: DisplayValue<'v>,
        allowed: Vec<&'v Json>,
    },
    Pattern {
        value: DisplayValue<'v>,
        pattern: &'v str,
        /// What the pattern accepts, as a noun phrase.
        description: Option<&'v str>,
    },
    /// In characters; `None` for the length of a secret.
    Length {
        count: Option<usize>,
        range: Range,
    },
    Bounds {
        value: DisplayValue<'v>,
        range: Range,
    },
    Multiple {
        value: DisplayValue<'v>,
        of: f64,
    },
    Items {
        count: usize,
        range: Range,
    },
    Duplicate {
        first: usize,
        second: usize,
    },
    Keys {
        count: usize,
        range: Range,
    },
    /// A key that matches no pattern.
    Key {
        key: &'v str,
        is_secret: bool,
        patterns: Vec<&'v str>,
    },
    ExactlyOne {
        names: Vec<String>,
        /// Those that are set: none or several.
        given: Vec<String>,
    },
    AtLeastOne(Vec<String>),
    Missing(String),
    NowRequired,
    NowReadOnly,
    Removed,
    Needs {
        name: String,
        needed: String,
    },
    Excludes {
        name: String,
        excluded: String,
    },
    /// An object or array that matches a `not` schema.
    Forbidden(ForbiddenProperties),
    /// A scalar that matches a `not` schema.
    ForbiddenValue {
        value: DisplayValue<'v>,
        /// The `enum` of the `not` schema, if any.
        among: Vec<&'v Json>,
        pattern: Option<&'v str>,
    },
    NoAlternative(usize),
    ManyAlternatives(usize),
}

/// An allowed numeric range.
#[derive(Debug, Clone, Default)]
pub(super) struct Range {
    min: Option<Bound>,
    max: Option<Bound>,
}

/// One end of a range.
#[derive(Debug, Clone, Copy)]
pub(super) struct Bound {
    pub(crate) value: f64,
    pub(crate) exclusive: bool,
}

impl Range {
    pub(super) fn new(min: Option<Bound>, max: Option<Bound>) -> Self {
        Self { min, max }
    }

    #[allow(clippy::cast_precision_loss)] // no schema counts to 2^53
    pub(super) fn counts(min: Option<usize>, max: Option<usize>) -> Self {
        let bound = |count: usize| Bound { value: count as f64, exclusive: false };
        Self { min: min.map(bound), max: max.map(bound) }
    }

    pub(super) fn contains(&self, value: f64) -> bool {
        let above = self.min.is_none_or(|bound| value > bound.value || (value == bound.value && !bound.exclusive));
        let below = self.max.is_none_or(|bound| value < bound.value || (value == bound.value && !bound.exclusive));
        above && below
    }

    #[allow(clippy::cast_precision_loss)] // no list has 2^53 elements
    pub(super) fn contains_count(&self, count: usize) -> bool {
        self.contains(count as f64)
    }
}

impl std::fmt::Display for Range {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let min = |bound: Bound| format!("{} {}", if bound.exclusive { "more than" } else { "at least" }, bound.value);
        let max = |bound: Bound| format!("{} {}", if bound.exclusive { "less than" } else { "at most" }, bound.value);
        match (self.min, self.max) {
            (Some(one), Some(other)) if !one.exclusive && !other.exclusive && one.value == other.value => {
                write!(f, "exactly {}", one.value)
            }
            (Some(one), Some(other)) if !one.exclusive && !other.exclusive => {
                write!(f, "{} to {}", one.value, other.value)
            }
            (Some(one), Some(other)) => write!(f, "{} and {}", min(one), max(other)),
            (Some(one), None) => f.write_str(&min(one)),
            (None, Some(other)) => f.write_str(&max(other)),
            (None, None) => f.write_str("anything"),
        }
    }
}

impl std::fmt::Display for DisplayValue<'_> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Secret => f.write_str("the secret value"),
            Self::String(text) => write!(f, "{:?}", truncate(text, MAX_VALUE_CHARS)),
            Self::Number(number) => write!(f, "{number}"),
            Self::Bool(boolean) => write!(f, "{boolean}"),
        }
    }
}

pub(super) fn not_in_enum(
    path: &str,
    value: DisplayValue<'_>,
    allowed: impl ExactSizeIterator<Item = String>,
) -> String {
    let more = if allowed.len() > MAX_LISTED { ", …" } else { "" };
    let allowed = allowed.take(MAX_LISTED).collect::<Vec<_>>().join(", ");
    format!("{path}: {value} is not one of the allowed values: {allowed}{more}")
}

impl Violation<'_> {
    /// The violation of a group in which one member, or at least one, must be set. `results` has the result of each.
    pub(super) fn of_group(names: Vec<String>, results: &[Validity], exactly_one: bool) -> Self {
        let given = names.iter().zip(results).filter(|(_, result)| **result == Validity::Yes);
        let given = given.map(|(name, _)| name.clone()).collect();
        if exactly_one { Self::ExactlyOne { names, given } } else { Self::AtLeastOne(names) }
    }

    /// Identifies the violation among those of one value, whatever its secretness and the order of its elements. The
    /// result must not be printed.
    pub(super) fn identity(&self) -> String {
        match self {
            Self::Key { key, .. } => format!("key {key}"),
            Self::ExactlyOne { names, .. } => format!("one of {names:?}"),
            Self::NotInEnum { .. }
            | Self::Pattern { .. }
            | Self::Length { .. }
            | Self::Bounds { .. }
            | Self::Multiple { .. }
            | Self::Duplicate { .. }
            | Self::ForbiddenValue { .. } => format!("{:?}", std::mem::discriminant(self)),
            _ => self.text(""),
        }
    }

    /// Formats the message. `path` is empty for the inputs as a whole.
    pub(super) fn text(&self, path: &str) -> String {
        let mut text = String::new();
        if !path.is_empty() {
            text.push_str(path);
            text.push_str(": ");
        }

        // Writing to a string does not fail.
        let _ = match self {
            Self::Kind { found, allowed } => {
                write!(text, "found {found}, but the schema allows {}", allowed.join(" or "))
            }
            Self::NotInEnum { value, allowed } => {
                return not_in_enum(path, *value, allowed.iter().map(|value| value.to_string()));
            }
            Self::Pattern { value, description: Some(description), .. } => write!(text, "{value} is not {description}"),
            Self::Pattern { value, pattern, description: None } => {
                let pattern = truncate(pattern, MAX_PATTERN_CHARS);
                write!(text, "{value} does not match the pattern {pattern}")
            }
            Self::Length { count: Some(count), range } => {
                write!(text, "has {count} {}, but the schema allows {range}", plural(*count, "character", "characters"))
            }
            Self::Length { count: None, range } => {
                write!(text, "the length of the secret value must be {range} characters")
            }
            Self::Bounds { value, range } => write!(text, "{value} is out of range; the schema allows {range}"),
            Self::Multiple { value, of } => write!(text, "{value} is not a multiple of {of}"),
            Self::Items { count, range } => {
                write!(text, "has {count} {}, but the schema allows {range}", plural(*count, "element", "elements"))
            }
            Self::Duplicate { first, second } => {
                write!(text, "elements [{first}] and [{second}] are equal, but elements must be unique")
            }
            Self::Keys { count, range } => {
                write!(text, "has {count} {}, but the schema allows {range}", plural(*count, "key", "keys"))
            }
            Self::Key { key, is_secret, patterns } => {
                let key =
                    if *is_secret { "a key".to_owned() } else { format!("the key {}", DisplayValue::String(key)) };
                let patterns = truncate(&patterns.join(" or "), MAX_PATTERN_CHARS);
                write!(text, "{key} does not match the pattern {patterns}")
            }
            Self::ExactlyOne { names, given } if given.is_empty() => {
                write!(text, "exactly one of {} must be set", names.join(", "))
            }
            Self::ExactlyOne { names, given } => {
                write!(text, "exactly one of {} must be set, but {} are set", names.join(", "), given.join(" and "))
            }
            Self::AtLeastOne(names) => write!(text, "at least one of {} must be set", names.join(", ")),
            Self::Missing(name) => write!(text, "{name} must be set"),
            Self::NowRequired => write!(text, "the current schema requires this property, although the SDK does not"),
            Self::NowReadOnly => write!(text, "this property is read-only in the current schema; remove it"),
            Self::Removed => write!(text, "this property is no longer in the schema, so AWS may reject it; remove it"),
            Self::Needs { name, needed } => write!(text, "{name} requires {needed}"),
            Self::Excludes { name, excluded } => write!(text, "{name} conflicts with {excluded}"),
            Self::Forbidden(ForbiddenProperties { names, by_value }) => match (names.as_slice(), by_value) {
                ([], _) => write!(text, "the schema forbids this value"),
                ([name], false) => write!(text, "{name} must not be set here"),
                (names, false) => write!(text, "{} must not be set together", names.join(", ")),
                ([name], true) => write!(text, "the schema forbids this value of {name}"),
                (names, true) => write!(text, "the schema forbids this combination of {}", names.join(", ")),
            },
            // A one-element list would reveal the secret.
            Self::ForbiddenValue { value: DisplayValue::Secret, .. } => {
                write!(text, "the secret value is forbidden by the schema")
            }
            Self::ForbiddenValue { value, among, .. } if !among.is_empty() => {
                let more = if among.len() > MAX_LISTED { ", …" } else { "" };
                let among = among.iter().take(MAX_LISTED).map(ToString::to_string).collect::<Vec<_>>().join(", ");
                write!(text, "{value} is one of the forbidden values: {among}{more}")
            }
            Self::ForbiddenValue { value, pattern: Some(pattern), .. } => {
                let pattern = truncate(pattern, MAX_PATTERN_CHARS);
                write!(text, "{value} matches the forbidden pattern {pattern}")
            }
            Self::ForbiddenValue { value, .. } => write!(text, "{value} is forbidden by the schema"),
            Self::NoAlternative(total) => write!(text, "matches none of the {total} alternatives in the schema"),
            Self::ManyAlternatives(total) => {
                write!(text, "matches more than one of the {total} alternatives in the schema")
            }
        };
        text
    }
}

fn plural<'t>(count: usize, one: &'t str, many: &'t str) -> &'t str {
    if count == 1 { one } else { many }
}

pub(super) fn truncate(text: &str, max: usize) -> String {
    match text.char_indices().nth(max) {
        Some((end, _)) => format!("{}…", text.get(..end).unwrap_or_default()),
        None => text.to_owned(),
    }
}
