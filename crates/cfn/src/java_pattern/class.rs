//! Character classes.

use regex_syntax::hir::{Class, HirKind};

/// A set of code points: the union of `ranges` and `nested`, intersected with each set in `and`, and then complemented
/// if `is_negated`.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct Set {
    pub(super) is_negated: bool,
    pub(super) ranges: Vec<(u32, u32)>,
    pub(super) nested: Vec<Set>,
    pub(super) and: Vec<Set>,
}

impl Set {
    pub(super) fn of(ranges: &[(u32, u32)], is_negated: bool) -> Set {
        Set { is_negated, ranges: ranges.to_vec(), ..Set::default() }
    }

    #[inline]
    pub(super) fn contains(&self, point: u32) -> bool {
        // Most sets are a literal or a plain class.
        match self.nested.is_empty() && self.and.is_empty() {
            true => in_ranges(&self.ranges, point) != self.is_negated,
            false => self.contains_spelling(&[point]),
        }
    }

    pub(super) fn contains_ignore_case(&self, point: u32) -> bool {
        self.contains_spelling(&cases(point))
    }

    /// Tests the spellings of one character together, before any negation, so that `(?i)[^a]` rejects both `a` and `A`.
    fn contains_spelling(&self, spellings: &[u32]) -> bool {
        let is_member = spellings.iter().any(|point| in_ranges(&self.ranges, *point))
            || self.nested.iter().any(|set| set.contains_spelling(spellings));
        (is_member && self.and.iter().all(|set| set.contains_spelling(spellings))) != self.is_negated
    }
}

/// A code point in both cases. By default Java folds only ASCII.
fn cases(point: u32) -> [u32; 2] {
    let other = char::from_u32(point).map_or(point, |character| {
        u32::from(if character.is_ascii_lowercase() {
            character.to_ascii_uppercase()
        } else {
            character.to_ascii_lowercase()
        })
    });
    [point, other]
}

pub(super) fn ends_line(point: u32) -> bool {
    matches!(point, 0x0A | 0x0D | 0x85 | 0x2028 | 0x2029)
}

pub(super) fn is_word(point: u32) -> bool {
    in_ranges(WORD, point)
}

fn in_ranges(ranges: &[(u32, u32)], point: u32) -> bool {
    ranges.iter().any(|(first, last)| (*first..=*last).contains(&point))
}

const DIGIT: &[(u32, u32)] = &[(0x30, 0x39)];
const WORD: &[(u32, u32)] = &[(0x30, 0x39), (0x41, 0x5A), (0x5F, 0x5F), (0x61, 0x7A)];
const SPACE: &[(u32, u32)] = &[(0x09, 0x0D), (0x20, 0x20)];
const HORIZONTAL: &[(u32, u32)] = &[
    (0x09, 0x09),
    (0x20, 0x20),
    (0xA0, 0xA0),
    (0x1680, 0x1680),
    (0x180E, 0x180E),
    (0x2000, 0x200A),
    (0x202F, 0x202F),
    (0x205F, 0x205F),
    (0x3000, 0x3000),
];
const VERTICAL: &[(u32, u32)] = &[(0x0A, 0x0D), (0x85, 0x85), (0x2028, 0x2029)];

/// The class of a shorthand escape such as `\d`. Uppercase negates it.
pub(super) fn shorthand(letter: char) -> Option<Set> {
    let ranges = match letter.to_ascii_lowercase() {
        'd' => DIGIT,
        'w' => WORD,
        's' => SPACE,
        'h' => HORIZONTAL,
        'v' => VERTICAL,
        _ => return None,
    };
    Some(Set::of(ranges, letter.is_ascii_uppercase()))
}

/// POSIX classes, which are ASCII-only in Java.
const POSIX: [(&str, &[(u32, u32)]); 13] = [
    ("Lower", &[(0x61, 0x7A)]),
    ("Upper", &[(0x41, 0x5A)]),
    ("ASCII", &[(0x00, 0x7F)]),
    ("Alpha", &[(0x41, 0x5A), (0x61, 0x7A)]),
    ("Digit", DIGIT),
    ("Alnum", &[(0x30, 0x39), (0x41, 0x5A), (0x61, 0x7A)]),
    ("Punct", &[(0x21, 0x2F), (0x3A, 0x40), (0x5B, 0x60), (0x7B, 0x7E)]),
    ("Graph", &[(0x21, 0x7E)]),
    ("Print", &[(0x20, 0x7E)]),
    ("Blank", &[(0x09, 0x09), (0x20, 0x20)]),
    ("Cntrl", &[(0x00, 0x1F), (0x7F, 0x7F)]),
    ("XDigit", &[(0x30, 0x39), (0x41, 0x46), (0x61, 0x66)]),
    ("Space", SPACE),
];

/// Looks up a POSIX class or a Unicode category, script or property.
pub(super) fn by_name(name: &str, is_negated: bool) -> Option<Set> {
    if let Some((_, ranges)) = POSIX.iter().find(|(known, _)| *known == name) {
        return Some(Set::of(ranges, is_negated));
    }
    // Reject anything that `regex_syntax` would parse as more than a name.
    if name.is_empty() || !name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"_=-".contains(&byte)) {
        return None;
    }
    let named = |name: &str| regex_syntax::parse(&format!("\\p{{{name}}}")).ok();
    let tree = named(name).or_else(|| named(name.strip_prefix("Is").or_else(|| name.strip_prefix("In"))?))?;
    let HirKind::Class(Class::Unicode(class)) = tree.kind() else { return None };
    let ranges: Vec<(u32, u32)> =
        class.ranges().iter().map(|range| (range.start().into(), range.end().into())).collect();
    Some(Set::of(&ranges, is_negated))
}
