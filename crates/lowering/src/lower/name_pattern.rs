//! Derives length and character constraints on names from a schema's regular expression.
//!
//! An anchored expression yields both ([`constraints`]). An unanchored repeated character class yields only the
//! [`alphabet`], because services apply it to the whole name. Lookarounds are ignored: they only restrict further, so
//! the derived limits still hold.

use regex_syntax::hir::{Class, Hir, HirKind, Look};
use regex_syntax::parse;

/// Properties of all strings that an expression matches.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(crate) struct NameConstraints {
    /// In characters.
    pub(crate) shortest: u64,
    /// In characters, or `None` if unbounded.
    pub(crate) longest: Option<u64>,
    /// Whether uppercase letters may occur.
    pub(crate) uppercase: bool,
    /// Whether `-` may occur.
    pub(crate) dash: bool,
    /// Whether `_` may occur.
    pub(crate) underscore: bool,
}

/// Longer expressions are ignored. No published schema has one.
const MAX_BYTES: usize = 20_000;

/// Analyzes an anchored expression. Returns `None` if it is unanchored or unsupported.
pub(crate) fn constraints(pattern: &str) -> Option<NameConstraints> {
    let hir = parse_pattern(pattern)?;
    let properties = hir.properties();
    let is_anchored =
        properties.look_set_prefix().contains(Look::Start) && properties.look_set_suffix().contains(Look::End);
    is_anchored.then(|| analyze(&hir))
}

/// Like [`constraints`], but also accepts an unanchored repeated class. Only the character fields are meaningful.
pub(crate) fn alphabet(pattern: &str) -> Option<NameConstraints> {
    constraints(pattern).or_else(|| {
        let hir = parse_pattern(pattern)?;
        is_repeated_class(&hir).then(|| analyze(&hir))
    })
}

fn parse_pattern(pattern: &str) -> Option<Hir> {
    let pattern = without_lookarounds(pattern)?;
    if pattern.len() > MAX_BYTES || ["&&", "--", "~~"].iter().any(|operator| pattern.contains(operator)) {
        return None; // Class operators in regex-syntax, but literals in JSON Schema.
    }
    parse(&pattern).ok()
}

/// Whether the expression is a repeated character class, optionally preceded by a class for the first character.
fn is_repeated_class(hir: &Hir) -> bool {
    let parts = match hir.kind() {
        HirKind::Concat(parts) => parts.as_slice(),
        _ => std::slice::from_ref(hir),
    };
    let mut parts = parts.iter().filter(|part| !matches!(part.kind(), HirKind::Look(_))).map(without_captures);
    let is_class = |hir: &Hir| matches!(hir.kind(), HirKind::Class(_));
    let is_repeated = |hir: &Hir| match hir.kind() {
        HirKind::Repetition(repetition) => {
            repetition.max.is_none_or(|max| max > 1) && is_class(without_captures(&repetition.sub))
        }
        _ => false,
    };
    match (parts.next(), parts.next(), parts.next()) {
        (Some(only), None, None) => is_repeated(only),
        (Some(first), Some(others), None) => is_class(first) && is_repeated(others),
        _ => false,
    }
}

fn without_captures(hir: &Hir) -> &Hir {
    match hir.kind() {
        HirKind::Capture(capture) => without_captures(&capture.sub),
        _ => hir,
    }
}

/// Recursion is bounded by the parser's nesting limit.
fn analyze(hir: &Hir) -> NameConstraints {
    match hir.kind() {
        HirKind::Empty | HirKind::Look(_) => NameConstraints { longest: Some(0), ..NameConstraints::default() },
        HirKind::Literal(literal) => {
            let text = String::from_utf8_lossy(&literal.0);
            let length = text.chars().count() as u64;
            NameConstraints {
                shortest: length,
                longest: Some(length),
                uppercase: text.bytes().any(|byte| byte.is_ascii_uppercase()),
                dash: text.contains('-'),
                underscore: text.contains('_'),
            }
        }
        HirKind::Class(class) => {
            let has = |first: char, last: char| match class {
                Class::Unicode(class) => class.iter().any(|range| range.start() <= last && range.end() >= first),
                Class::Bytes(class) => {
                    class.iter().any(|range| char::from(range.start()) <= last && char::from(range.end()) >= first)
                }
            };
            NameConstraints {
                shortest: 1,
                longest: Some(1),
                uppercase: has('A', 'Z'),
                dash: has('-', '-'),
                underscore: has('_', '_'),
            }
        }
        HirKind::Repetition(repetition) => {
            let inner = analyze(&repetition.sub);
            let longest = match (inner.longest, repetition.max) {
                (Some(0), _) => Some(0),
                (Some(longest), Some(times)) => Some(longest.saturating_mul(u64::from(times))),
                _ => None,
            };
            NameConstraints { shortest: inner.shortest.saturating_mul(u64::from(repetition.min)), longest, ..inner }
        }
        HirKind::Capture(capture) => analyze(&capture.sub),
        HirKind::Concat(parts) => parts.iter().map(analyze).fold(
            NameConstraints { longest: Some(0), ..NameConstraints::default() },
            |sum, part| NameConstraints {
                shortest: sum.shortest.saturating_add(part.shortest),
                longest: sum.longest.zip(part.longest).map(|(one, other)| one.saturating_add(other)),
                ..merge_alphabets(sum, part)
            },
        ),
        HirKind::Alternation(arms) => {
            let arms = arms.iter().map(analyze);
            arms.reduce(|one, other| NameConstraints {
                shortest: one.shortest.min(other.shortest),
                longest: one.longest.zip(other.longest).map(|(one, other)| one.max(other)),
                ..merge_alphabets(one, other)
            })
            .unwrap_or_default()
        }
    }
}

fn merge_alphabets(one: NameConstraints, other: NameConstraints) -> NameConstraints {
    NameConstraints {
        uppercase: one.uppercase || other.uppercase,
        dash: one.dash || other.dash,
        underscore: one.underscore || other.underscore,
        ..one
    }
}

/// Strips lookarounds. Returns `None` if a lookaround or class is unclosed, or a class contains `[`.
fn without_lookarounds(pattern: &str) -> Option<String> {
    const OPENINGS: [&str; 4] = ["(?=", "(?!", "(?<=", "(?<!"];
    let mut stripped = String::with_capacity(pattern.len());
    let mut rest = pattern;
    // Parenthesis depth inside a lookaround.
    let mut depth = 0_usize;
    let mut in_class = false;

    while let Some(character) = rest.chars().next() {
        let mut length = character.len_utf8();
        match character {
            '\\' => length += rest.get(1..).and_then(|rest| rest.chars().next()).map_or(0, char::len_utf8),
            '[' if in_class => return None, // A nested class in regex-syntax, but a literal in JSON Schema.
            '[' => in_class = true,
            ']' => in_class = false,
            '(' if !in_class && depth > 0 => depth += 1,
            '(' if !in_class && OPENINGS.iter().any(|opening| rest.starts_with(opening)) => depth = 1,
            ')' if !in_class && depth > 0 => {
                depth -= 1;
                rest = rest.get(1..)?;
                continue;
            }
            _ => {}
        }

        let (text, after) = rest.split_at_checked(length)?;
        if depth == 0 {
            stripped.push_str(text);
        }
        rest = after;
    }

    (depth == 0 && !in_class).then_some(stripped)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lengths() {
        check("^[a-z]{1,63}$", Some((1, Some(63))));
        check("^[a-zA-Z0-9][a-zA-Z0-9_.-]{0,100}$", Some((1, Some(101))));
        check("^[a-zA-Z0-9]([a-zA-Z0-9-_]{0,126}[a-zA-Z0-9])?$", Some((1, Some(128))));
        check("^([0-9a-zA-Z][_-]?){1,100}$", Some((1, Some(200))));
        check("^(?!aws:)(ab|c)d*$", Some((1, None)));
        check("^(?=.{2,9}$)[a-z]+$", Some((1, None)));
        check("^[^\\/#:\\n]{1,64}$", Some((1, Some(64))));
        check("^(terms-of-use|privacy-policy)$", Some((12, Some(14))));
        check("^é{2}$", Some((2, Some(2))));
        // Unanchored.
        check("[a-z]{1,63}", None);
        check("^[a-z]{1,63}", None);
        check("^a$|b", None);
        // Unsupported.
        check("^[a-z]{1,63$", None);
        check("^(?!a$", None);
        check("^[a[b]$", None);
        check("^[!--]$", None);
        check("", None);

        #[track_caller]
        fn check(pattern: &str, expected: Option<(u64, Option<u64>)>) {
            assert_eq!(
                constraints(pattern).map(|constraints| (constraints.shortest, constraints.longest)),
                expected,
                "{pattern}"
            );
        }
    }

    #[test]
    fn alphabets() {
        check("^[a-z0-9-]+$", (false, true, false));
        check("^[a-zA-Z][a-zA-Z0-9_]{0,47}$", (true, false, true));
        check("^[0-9A-Za-z]{1,20}$", (true, false, false));
        check("^[a-z]{1}(?:-?[a-z0-9])*$", (false, true, false));
        check("^[^A-Z]*$", (false, true, true));
        check("^\\w+$", (true, false, true));
        check("^(?!xn--)[a-z.-]+$", (false, true, false));
        check("^(?!A-)x_y$", (false, false, true));

        #[track_caller]
        fn check(pattern: &str, expected: (bool, bool, bool)) {
            let found = constraints(pattern)
                .map(|constraints| (constraints.uppercase, constraints.dash, constraints.underscore));
            assert_eq!(found, Some(expected), "{pattern}");
        }
    }

    #[test]
    fn alphabets_of_expressions_without_anchors() {
        check("[a-zA-Z0-9_]+", Some((true, false, true)));
        check("[a-z][a-z0-9\\-]*", Some((false, true, false)));
        check("^[a-zA-Z][a-zA-Z0-9_]*", Some((true, false, true)));
        check("[a-z0-9]{1,63}$", Some((false, false, false)));
        check("^([a-z]){1}([a-z0-9_]){2,254}", Some((false, false, true)));
        check("^[A-Z_]+$", Some((true, false, true)));
        // These may be meant to match a substring.
        check("\\S", None);
        check("[a-z]?", None);
        check("^custom-[a-z]+", None);
        check("[a-z]+_[a-z]+", None);
        check("[a-z]([a-z0-9]|_[a-z])*", None);
        check("^[a-z]+|[0-9]+", None);
        check("(", None);

        #[track_caller]
        fn check(pattern: &str, expected: Option<(bool, bool, bool)>) {
            let found =
                alphabet(pattern).map(|constraints| (constraints.uppercase, constraints.dash, constraints.underscore));
            assert_eq!(found, expected, "{pattern}");
        }
    }

    #[test]
    fn deep_nesting_is_unsupported() {
        let pattern = format!("^{}a{}$", "(".repeat(5_000), ")".repeat(5_000));
        assert_eq!(constraints(&pattern), None);
    }
}
