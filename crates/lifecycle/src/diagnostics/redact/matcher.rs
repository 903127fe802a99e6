//! Finds and replaces many secrets in one pass over a string.

use std::collections::HashMap;

use super::encodings::encodings;

/// Replacing every `on` or `42` would make a message unreadable and reveal the secret.
pub const MIN_SECRET_LENGTH: usize = 4;

/// A match: its length in bytes and its replacement.
struct Match<'a> {
    length: usize,
    replacement: &'a str,
}

/// A set of secrets that can grow between searches.
#[derive(Default)]
pub struct SecretMatcher {
    /// The replacement of each string.
    replacements: HashMap<Vec<u8>, String>,
    /// The distinct lengths of the strings with the same first bytes, longest first.
    by_start: HashMap<[u8; MIN_SECRET_LENGTH], Vec<usize>>,
    /// A bit set of the first two bytes of all strings, which rules out most positions. Allocated on first use.
    prefixes: Vec<u64>,
}

impl SecretMatcher {
    /// Adds every encoding of `text`, unless it is too short.
    pub fn learn(&mut self, text: &str, replacement: &str) {
        if text.len() >= MIN_SECRET_LENGTH {
            for encoding in encodings(text) {
                self.add(encoding, replacement);
            }
        }
    }

    /// Adds one string. An existing entry keeps its replacement.
    fn add(&mut self, text: String, replacement: &str) {
        let Some(start) = text.as_bytes().first_chunk::<MIN_SECRET_LENGTH>() else { return };
        let lengths = self.by_start.entry(*start).or_default();
        if let Err(at) = lengths.binary_search_by(|other| text.len().cmp(other)) {
            lengths.insert(at, text.len());
        }
        let (word, bit) = prefix_bit(start);
        self.prefixes.resize(BYTE_PAIRS / 64, 0);
        self.prefixes[word] |= bit;
        self.replacements.entry(text.into_bytes()).or_insert_with(|| replacement.to_owned());
    }

    /// Replaces leftmost-longest matches of at least `min_length` bytes, or returns `None` if there are none. Overlapping
    /// matches are replaced together, so that no part of a secret remains.
    pub fn replaced(&self, text: &str, min_length: usize) -> Option<String> {
        let mut replaced: Option<String> = None;
        let (mut at, mut copied) = (0, 0);
        while at < text.len() {
            let Some(found) = self.longest(&text.as_bytes()[at..], min_length) else {
                at += 1;
                continue;
            };
            let replaced = replaced.get_or_insert_default();
            replaced.push_str(&text[copied..at]);
            replaced.push_str(found.replacement);
            let mut end = at + found.length;
            at += 1;
            while at < end {
                let other = self.longest(&text.as_bytes()[at..], min_length);
                end = end.max(other.map_or(0, |other| at + other.length));
                at += 1;
            }
            copied = end;
        }
        replaced.map(|replaced| replaced + &text[copied..])
    }

    /// Returns the longest match at the start of `rest`.
    fn longest(&self, rest: &[u8], min_length: usize) -> Option<Match<'_>> {
        let mut lengths = self.candidates(rest).iter().copied().take_while(|length| *length >= min_length);
        lengths.find_map(|length| Some(Match { length, replacement: self.replacements.get(rest.get(..length)?)? }))
    }

    fn may_begin(&self, start: &[u8; MIN_SECRET_LENGTH]) -> bool {
        let (word, bit) = prefix_bit(start);
        self.prefixes.get(word).is_some_and(|word| word & bit != 0)
    }

    /// Returns the lengths to try. UTF-8 is self-synchronizing, so matches lie on character boundaries.
    fn candidates(&self, rest: &[u8]) -> &[usize] {
        match rest.first_chunk::<MIN_SECRET_LENGTH>() {
            Some(start) if self.may_begin(start) => self.by_start.get(start).map_or(&[], Vec::as_slice),
            Some(_) | None => &[],
        }
    }
}

const BYTE_PAIRS: usize = 1 << 16;

/// Returns the word index and bit mask for the first two bytes.
fn prefix_bit(start: &[u8; MIN_SECRET_LENGTH]) -> (usize, u64) {
    let pair = usize::from(start[0]) << 8 | usize::from(start[1]);
    (pair / 64, 1 << (pair % 64))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn matcher(secrets: &[&str]) -> SecretMatcher {
        let mut matcher = SecretMatcher::default();
        for (index, text) in secrets.iter().enumerate() {
            matcher.add((*text).to_owned(), &format!("<{index}>"));
        }
        matcher
    }

    #[test]
    fn leftmost_longest_match_is_replaced_with_its_overlaps() {
        let matcher = matcher(&["abcd", "abcdef", "cdefgh", "wörter", "abcd", "abc"]);
        for (text, min_length, expected) in [
            ("abcdefgh", 4, Some("<1>")),
            ("xabcdefghx", 4, Some("x<1>x")),
            ("abcdefg", 4, Some("<1>g")),
            ("xabcd", 4, Some("x<0>")),
            ("abcdabcdef", 4, Some("<0><1>")),
            ("abcdefgh", 6, Some("<1>")),
            ("abcdx", 6, None),
            ("zwei wörter, öw", 4, Some("zwei <3>, öw")),
            ("abc", 4, None),
            ("", 4, None),
        ] {
            assert_eq!(matcher.replaced(text, min_length).as_deref(), expected, "{text} {min_length}");
        }
        assert_eq!(SecretMatcher::default().replaced("abcdef", 4), None);
    }

    #[test]
    fn secrets_with_a_common_prefix_cost_one_lookup_per_length() {
        let secrets: Vec<String> = (0..10_000).map(|n| format!("10.0.{}.{}/32", n / 256, n % 256)).collect();
        let matcher = matcher(&secrets.iter().map(String::as_str).collect::<Vec<_>>());
        assert_eq!(matcher.candidates(b"10.0.").len(), 4);
        assert_eq!(matcher.replaced("at 10.0.1.2/32.", 4).as_deref(), Some("at <258>."));
    }

    #[test]
    fn only_secrets_with_a_matching_prefix_are_compared() {
        let secrets: Vec<String> = (0..300).map(|n| format!("{n:04}-canary")).collect();
        let matcher = matcher(&secrets.iter().map(String::as_str).collect::<Vec<_>>());
        let text = secrets.join(" ").repeat(40);
        assert_eq!(matcher.replaced(&text, 4).map(|text| text.matches('<').count()), Some(300 * 40));
        let compared: usize = (0..text.len()).map(|at| matcher.candidates(&text.as_bytes()[at..]).len()).sum();
        // One lookup per match instead of 300 searches.
        assert!(compared <= 2 * 300 * 40, "{compared}");
    }
}
