//! Generates strings that match a regular expression.
//!
//! Lookaround is ignored, so callers must validate each candidate. The parser is separate from
//! [`crate::java_pattern`]'s because seeded output depends on details that its tree discards, such as the order of
//! class items and whether a literal was escaped.

use std::iter::Peekable;
use std::str::Chars;

#[derive(Debug, Clone)]
enum Node {
    Literal(char),
    Class(Vec<char>),
    Sequence(Vec<Node>),
    Choice(Vec<Node>),
    Repeat { node: Box<Node>, min: usize, max: usize },
}

const MAX_REPEAT: usize = 512;
/// Maximum output length in characters, which bounds nested repetitions.
const MAX_LENGTH: usize = 4096;
/// Work limit, for repetitions that produce no output.
const MAX_STEPS: usize = 16 * MAX_LENGTH;
const MAX_DEPTH: usize = 32;
/// Characters used for negated classes. `.` uses the lowercase letters and digits at the start.
const POOL: &str = "abcdefghijklmnopqrstuvwxyz0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ-_/.: ";

/// Generates candidate strings, roughly shortest first. Returns none if the pattern cannot be parsed.
///
/// The last two candidates aim for the length `min`; the others ignore it. `random` creates the random source for each
/// numbered attempt; given `n`, the source returns an index below `n`.
pub fn samples<D: FnMut(usize) -> usize>(pattern: &str, min: usize, random: impl Fn(usize) -> D) -> Vec<String> {
    let mut parser = Parser { rest: pattern.chars().peekable() };
    let Some(node) = parser.choice(0) else { return Vec::new() };
    if parser.rest.next().is_some() {
        return Vec::new();
    }
    // Vary the length and the alternative, since other constraints may reject some candidates.
    // Each pair is the number of repetitions beyond the minimum, and the index of the alternative.
    let attempts = [
        (0, 0),
        (1, 0),
        (0, 1),
        (3, 0),
        (8, 0),
        (8, 1),
        (12, 2),
        (20, 0),
        (36, 0),
        (min, 0),
        (min.saturating_sub(1), 0),
    ];
    let write = |(index, (extra, branch)): (usize, (usize, usize))| {
        let mut writer = Writer { text: String::new(), characters: 0, steps: 0, branch, random: random(index) };
        writer.write(&node, extra);
        writer.text
    };
    attempts.into_iter().enumerate().map(write).collect()
}

struct Writer<D> {
    text: String,
    characters: usize,
    steps: usize,
    /// Index of the alternative to take.
    branch: usize,
    random: D,
}

impl<D: FnMut(usize) -> usize> Writer<D> {
    fn is_full(&self) -> bool {
        self.characters >= MAX_LENGTH || self.steps >= MAX_STEPS
    }

    fn push(&mut self, character: char) {
        self.text.push(character);
        self.characters += 1;
    }

    /// Appends a match for `node`, truncating at the limits. Outermost repetitions run up to `extra` more times.
    fn write(&mut self, node: &Node, extra: usize) {
        if self.is_full() {
            return;
        }
        self.steps += 1;
        match node {
            Node::Literal(literal) => self.push(*literal),
            Node::Class(chars) => {
                if let Some(character) = chars.get((self.random)(chars.len())) {
                    self.push(*character);
                }
            }
            Node::Sequence(nodes) => nodes.iter().for_each(|node| self.write(node, extra)),
            Node::Choice(nodes) => {
                if let Some(node) = nodes.get(self.branch.checked_rem(nodes.len()).unwrap_or_default()) {
                    self.write(node, extra);
                }
            }
            Node::Repeat { node, min, max } => {
                let times = min.saturating_add(extra).min(*max).min(MAX_REPEAT);
                for _ in 0..times {
                    if self.is_full() {
                        break;
                    }
                    self.write(node, 0);
                }
            }
        }
    }
}

struct Parser<'p> {
    rest: Peekable<Chars<'p>>,
}

impl Parser<'_> {
    fn choice(&mut self, depth: usize) -> Option<Node> {
        if depth > MAX_DEPTH {
            return None;
        }
        let mut branches = vec![self.sequence(depth)?];
        while self.rest.next_if_eq(&'|').is_some() {
            branches.push(self.sequence(depth)?);
        }
        Some(if branches.len() == 1 { branches.remove(0) } else { Node::Choice(branches) })
    }

    fn sequence(&mut self, depth: usize) -> Option<Node> {
        let mut nodes = Vec::new();
        while let Some(&next) = self.rest.peek() {
            if next == '|' || next == ')' {
                break;
            }
            self.rest.next();
            let node = match next {
                '^' | '$' => continue,
                '(' => match self.group(depth)? {
                    Some(node) => node,
                    None => continue,
                },
                '[' => Node::Class(self.class()?),
                '.' => Node::Class(POOL.chars().take(36).collect()),
                '\\' => match self.escape()? {
                    chars if chars.is_empty() => continue,
                    chars => Node::Class(chars),
                },
                literal => Node::Literal(literal),
            };
            nodes.push(self.repeated(node)?);
        }
        Some(Node::Sequence(nodes))
    }

    /// Parses a group, starting after its `(`. Returns `Some(None)` for lookaround and inline flags.
    fn group(&mut self, depth: usize) -> Option<Option<Node>> {
        let mut is_look_around = false;
        if self.rest.next_if_eq(&'?').is_some() {
            match self.rest.next()? {
                ':' => {}
                '=' | '!' => is_look_around = true,
                // Inline flags do not affect generation.
                'i' | 's' | 'm' => return self.rest.next_if_eq(&')').map(|_| None),
                '<' => match self.rest.next()? {
                    '=' | '!' => is_look_around = true,
                    _ => while self.rest.next()? != '>' {},
                },
                _ => return None,
            }
        }
        let node = self.choice(depth + 1)?;
        self.rest.next_if_eq(&')')?;
        Some((!is_look_around).then_some(node))
    }

    fn repeated(&mut self, node: Node) -> Option<Node> {
        let (min, max) = match self.rest.peek() {
            Some('*') => (0, usize::MAX),
            Some('+') => (1, usize::MAX),
            Some('?') => (0, 1),
            Some('{') => {
                let mut text = String::new();
                self.rest.next();
                loop {
                    match self.rest.next()? {
                        '}' => break,
                        other => text.push(other),
                    }
                }
                let (min, max) = text.split_once(',').unwrap_or((&text, &text));
                let min = min.trim().parse().unwrap_or(0);
                self.skip_modifiers();
                let max = max.trim().parse().unwrap_or(usize::MAX);
                return Some(Node::Repeat { node: Box::new(node), min, max });
            }
            _ => return Some(node),
        };
        self.rest.next();
        self.skip_modifiers();
        Some(Node::Repeat { node: Box::new(node), min, max })
    }

    /// Skips lazy and possessive modifiers.
    fn skip_modifiers(&mut self) {
        while self.rest.next_if(|c| *c == '?' || *c == '+').is_some() {}
    }

    /// Candidate characters for an escape; a class is only approximated. Empty for an anchor.
    fn escape(&mut self) -> Option<Vec<char>> {
        Some(match self.rest.next()? {
            'd' => ('0'..='9').collect(),
            'w' => ('a'..='z').chain('0'..='9').collect(),
            's' => vec![' '],
            'S' | 'D' | 'W' => ('a'..='z').collect(),
            'n' => vec!['\n'],
            't' => vec!['\t'],
            'r' => vec!['\r'],
            'b' | 'B' | 'A' | 'z' | 'Z' => Vec::new(),
            'p' => {
                self.rest.next_if_eq(&'{')?;
                while self.rest.next()? != '}' {}
                ('a'..='z').collect()
            }
            'u' => vec![self.code_point(4)?],
            'x' => vec![self.code_point(2)?],
            digit if digit.is_ascii_digit() => return None,
            literal => vec![literal],
        })
    }

    fn code_point(&mut self, digits: usize) -> Option<char> {
        let mut code = 0;
        for _ in 0..digits {
            code = code * 16 + self.rest.next()?.to_digit(16)?;
        }
        char::from_u32(code)
    }

    fn class(&mut self) -> Option<Vec<char>> {
        let is_negated = self.rest.next_if_eq(&'^').is_some();
        let mut chars = Vec::new();
        let mut is_first = true;
        loop {
            let next = self.rest.next()?;
            let start = match next {
                ']' if !is_first => break,
                '\\' => {
                    let mut escaped = self.escape()?;
                    if escaped.len() != 1 {
                        chars.append(&mut escaped);
                        is_first = false;
                        continue;
                    }
                    escaped.pop()?
                }
                other => other,
            };
            is_first = false;
            let mut ahead = self.rest.clone();
            if ahead.next() == Some('-') && ahead.peek().is_some_and(|end| *end != ']') {
                self.rest.next();
                let end = match self.rest.next()? {
                    '\\' => self.escape()?.pop()?,
                    other => other,
                };
                chars.extend((start..=end).take(256));
            } else {
                chars.push(start);
            }
        }
        let printable = |c: &char| c.is_ascii_graphic();
        let pool: Vec<char> = if is_negated {
            POOL.chars().filter(|c| !chars.contains(c)).collect()
        } else if chars.iter().any(|c| c.is_ascii_alphanumeric()) {
            chars.retain(|c| c.is_ascii_alphanumeric());
            chars
        } else if chars.iter().any(printable) {
            chars.retain(printable);
            chars
        } else {
            chars
        };
        (!pool.is_empty()).then_some(pool)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn random(attempt: usize) -> impl FnMut(usize) -> usize {
        let mut counter = attempt;
        move |limit| {
            counter += 1;
            counter.checked_rem(limit).unwrap_or_default()
        }
    }

    #[test]
    fn generated_strings_match_their_pattern() {
        for pattern in [
            "^[a-z]{3}-[0-9]{12}$",
            "^arn:(aws|aws-cn):s3:[a-z0-9-]*:[0-9]{12}:bucket/.+$",
            "^(?!sts-)[\\w+=,.@-]{1,64}$",
            "^\\d{4}(-\\d{2}){2}$",
            "[^\\s]+",
            "^(?:a|b|)$",
            "^[\\p{L}\\p{N} _-]+$",
            "^[\\u0020-\\u007e]+$",
            "^fs-[0-9a-f]{8,17}$",
        ] {
            let compiled = crate::java_pattern::compile(pattern);
            let samples = samples(pattern, 0, random);
            let matching = samples
                .iter()
                .filter(|text| compiled.as_ref().and_then(|matcher| matcher.is_found(text)) == Some(true))
                .count();
            assert!(matching >= samples.len().min(6), "{pattern}: {samples:?}");
            assert!(!samples.is_empty(), "{pattern}");
        }
    }

    #[test]
    fn nested_repetitions_are_bounded() {
        let nested = |inner: &str, depth: usize| format!("{}{inner}{}", "(".repeat(depth), "{512})".repeat(depth));
        for pattern in [nested("a", 3), nested("a", 30), nested("()", 30), nested("(a?)", 30), nested("(ü|b)", 4)] {
            let samples = samples(&pattern, 500_000, random);
            assert!(samples.iter().all(|text| text.chars().count() <= MAX_LENGTH), "{pattern}");
            assert_eq!(samples.len(), 11, "{pattern}");
        }
        assert_eq!(samples("(a{64}){64}", 0, random).first().map(String::len), Some(MAX_LENGTH));
    }

    #[test]
    fn invalid_patterns_generate_nothing() {
        for pattern in ["(", "[a", "a{2", "\\", "(a)\\1", &"(".repeat(10_000), "a)"] {
            assert!(samples(pattern, 0, random).is_empty(), "{pattern}");
        }
    }
}
