//! Normalizes code spans, links and spaces before punctuation.

use std::borrow::Cow;
use std::collections::{BTreeSet, HashMap};
use std::ops::Range;

use super::emphasis;

/// Base URL of relative links.
const SITE: &str = "https://docs.aws.amazon.com";

/// A run of prose or code.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Span<'t> {
    /// Includes the backticks of code.
    pub(super) text: &'t str,
    pub(super) is_code: bool,
}

/// Splits text into prose and code. Code is delimited by equally long backtick runs in one paragraph.
pub(super) fn code_spans(text: &str) -> Vec<Span<'_>> {
    let runs = runs(text);
    let ends = ends(text, &runs);
    let mut spans = Vec::new();
    let mut from = 0;
    let mut at = 0;
    while let (Some(begin), Some(end)) = (runs.get(at), ends.get(at)) {
        at += 1;
        if let Some((index, end)) = end.and_then(|index| Some((index, runs.get(index)?))) {
            push(&mut spans, text, from, begin.start, false);
            push(&mut spans, text, begin.start, end.end, true);
            (from, at) = (end.end, index + 1);
        }
    }
    push(&mut spans, text, from, text.len(), false);
    spans
}

fn push<'t>(spans: &mut Vec<Span<'t>>, text: &'t str, from: usize, to: usize, is_code: bool) {
    if let Some(text) = text.get(from..to).filter(|text| !text.is_empty()) {
        spans.push(Span { text, is_code });
    }
}

/// Finds the backtick runs.
fn runs(text: &str) -> Vec<Range<usize>> {
    let mut runs: Vec<Range<usize>> = Vec::new();
    for (at, _) in text.match_indices('`') {
        match runs.last_mut().filter(|last| last.end == at) {
            Some(last) => last.end = at + 1,
            None => runs.push(at..at + 1),
        }
    }
    runs
}

/// Returns the index of each run's closing run, in one backward pass to stay linear.
fn ends(text: &str, runs: &[Range<usize>]) -> Vec<Option<usize>> {
    let mut ends = vec![None; runs.len()];
    // The next run of each length in the current paragraph.
    let mut next: HashMap<usize, usize> = HashMap::new();
    let mut following = text.len();
    for ((index, run), end) in runs.iter().enumerate().zip(&mut ends).rev() {
        if text.get(run.end..following).is_some_and(|between| between.contains("\n\n")) {
            next.clear();
        }
        *end = next.insert(run.len(), index);
        following = run.start;
    }
    ends
}

/// Replaces unmatched backtick runs, and those around blank code, with an apostrophe.
pub(super) fn without_stray_backticks(text: &str) -> Cow<'_, str> {
    if !text.contains('`') {
        return Cow::Borrowed(text);
    }
    let mut out = String::with_capacity(text.len());
    for span in code_spans(text) {
        let is_blank = span.is_code && span.text.trim_matches('`').trim().is_empty();
        match span.is_code && !is_blank {
            true => out.push_str(span.text),
            false => {
                let mut is_run = false;
                for character in span.text.chars() {
                    match character {
                        '`' if is_run => continue,
                        '`' => out.push('\''),
                        other => out.push(other),
                    }
                    is_run = character == '`';
                }
            }
        }
    }
    Cow::Owned(out)
}

pub(super) fn tidy(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for span in code_spans(text) {
        match span.is_code {
            true => {
                if out.ends_with("( ") {
                    out.pop();
                }
                out.push_str(&code(span.text));
            }
            false => prose(&links(span.text), &mut out),
        }
    }
    out
}

/// Normalizes a code span to single backticks, moving any link outside it. A span that holds a backtick is unchanged.
fn code(span: &str) -> Cow<'_, str> {
    let inside = span.trim_matches('`');
    if inside.contains('`') || inside.trim().is_empty() {
        return Cow::Borrowed(span);
    }
    let inside = inside.trim();
    if let Some(plain) = emphasis::removed(inside) {
        return Cow::Owned(format!("`{plain}`"));
    }
    if let Some((label, target)) = inside.strip_prefix('[').and_then(|link| link.strip_suffix(')')?.split_once("](")) {
        let is_link = target.starts_with("https://") && !target.contains(['(', ' ']) && !label.contains([']', '[']);
        if is_link && !label.is_empty() {
            return Cow::Owned(format!("[`{label}`]({target})"));
        }
    }
    if inside.contains("*/") {
        // This would end a block comment in an SDK.
        return Cow::Owned(format!("`{}`", inside.replace("*/", "*`/`")).replace("/``", "/"));
    }
    match inside.len() + 2 == span.len() && !inside.contains("\"\"\"") {
        true => Cow::Borrowed(span),
        false => Cow::Owned(format!("`{}`", inside.replace("\"\"\"", "\"\" \""))),
    }
}

/// Makes links absolute, or reduces those whose base is unknown to their label.
fn links(text: &str) -> Cow<'_, str> {
    if !text.contains("](") {
        return Cow::Borrowed(text);
    }
    let mut out = LinkBuffer::default();
    let mut rest = text;
    while let Some((before, after)) = rest.split_once("](") {
        let Some((target, following)) = after.split_once(')') else { break };
        out.push(before);
        rest = following;
        if let Some(target) = absolute(target) {
            let label = if before.ends_with('[') { target.as_str() } else { "" };
            out.push(&format!("{label}]({target})"));
        } else if !out.drop_bracket() {
            // The label started before a code span.
            out.push(&format!("]({SITE})"));
        }
    }
    out.push(rest);
    Cow::Owned(out.text())
}

/// AWS's tools put their own site before every target, even one with a scheme.
fn absolute(target: &str) -> Option<String> {
    let has_scheme = |target: &&str| ["https://", "http://", "mailto:"].iter().any(|scheme| target.starts_with(scheme));
    let target = target.trim();
    match target.strip_prefix(SITE).unwrap_or(target).strip_prefix('/').map(|path| path.trim_start_matches(['/', ' ']))
    {
        Some(other_site) if has_scheme(&other_site) && !other_site.starts_with(SITE) => Some(other_site.to_owned()),
        Some(path) => Some(format!("{SITE}/{}", path.strip_prefix(SITE).map_or(path, |it| it.trim_start_matches('/')))),
        None => Some(target).filter(has_scheme).map(str::to_owned),
    }
}

/// An output buffer that can retract the last opening bracket.
#[derive(Default)]
struct LinkBuffer {
    text: String,
    /// Offsets of the remaining brackets.
    brackets: Vec<usize>,
    /// Offsets of the retracted brackets.
    dropped: BTreeSet<usize>,
}

impl LinkBuffer {
    fn push(&mut self, text: &str) {
        self.brackets.extend(text.match_indices('[').map(|(at, _)| self.text.len() + at));
        self.text.push_str(text);
    }

    /// Whether there was a bracket to drop.
    fn drop_bracket(&mut self) -> bool {
        let last = self.brackets.pop();
        self.dropped.extend(last);
        last.is_some()
    }

    fn text(self) -> String {
        if self.dropped.is_empty() {
            return self.text;
        }
        let kept = self.text.char_indices().filter(|(at, _)| !self.dropped.contains(at));
        kept.map(|(_, character)| character).collect()
    }
}

/// Appends prose, removing stray spaces before punctuation and escaping comment terminators.
fn prose(text: &str, out: &mut String) {
    let mut characters = text.chars().peekable();
    while let Some(character) = characters.next() {
        match character {
            '.' | ',' | ';' | ':' | ')' => {
                let ends_word = characters.peek().is_none_or(|next| {
                    next.is_whitespace() || *next == ')' || (character == ')' && ".,;:".contains(*next))
                });
                let mut before = out.chars().rev();
                let is_spaced = before.next() == Some(' ');
                let follows_markup = matches!(before.next(), Some('`' | ')' | '*')) && ends_word;
                if is_spaced && (follows_markup || ends_phrase(out, character, characters.clone())) {
                    out.pop();
                }
                out.push(character);
            }
            // The documentation package joins consecutive notes without a line break.
            '>' if characters.peek() == Some(&' ') && [". ", ".* "].iter().any(|end| out.ends_with(end)) => {
                out.pop();
                out.push_str("\n\n>");
            }
            '/' if out.ends_with('*') => out.push_str("&#47;"),
            '"' if out.ends_with("\"\"") => {
                out.truncate(out.len() - 2);
                out.push_str("`\"`");
            }
            other => out.push(other),
        }
    }
}

/// Whether punctuation after a space ends a phrase, rather than being part of a list of characters.
fn ends_phrase(before: &str, mark: char, mut after: impl Iterator<Item = char>) -> bool {
    let mut before = before.chars().rev().skip(1);
    let is_letter = |character: Option<char>| character.is_some_and(char::is_alphabetic);
    // Requiring three letters excludes the "or" in a list of characters, as in "_ or .".
    let has_word = (0..3).all(|_| is_letter(before.next()));
    let is_followed_by_prose = match (after.next(), mark) {
        (None | Some('\n'), '.') => true,
        (Some(' '), '.') => after.next().is_some_and(char::is_uppercase),
        (Some(' '), ',' | ';') => is_letter(after.next()),
        _ => false,
    };
    has_word && is_followed_by_prose
}
