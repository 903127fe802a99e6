//! Rewrites text that is not YAML 1.2, but that the reference host's parser accepts.
//!
//! | text | read as |
//! |---|---|
//! | `"x"# note` | `"x" # note` |
//! | `[tar, -]` | `[tar, "-"]` |
//! | `"it\'s"` | `"it's"` |
//! | a tab that indents a line inside `[…]` or `{…}` | a space |
//!
//! Only the parser knows whether such text is syntax or part of a string, so each of its errors selects one edit.

use std::ops::Range;

use granit_parser::{ErrorKind, Event, Options, Parser, ScanError, StructureStyle};

/// Each edit costs one more pass. Past this many bytes in total, the next error is reported.
const MAX_SCANNED_BYTES: usize = 256 << 20;

#[derive(Default)]
pub(super) struct Repaired {
    pub text: String,
    /// The end of each edit in `text`, with the same position in the original. In ascending order.
    shifts: Vec<(usize, usize)>,
    /// The positions in `text` of the tabs that were replaced.
    tabs: Vec<usize>,
}

impl Repaired {
    /// Returns `None` if no edit applies.
    pub fn new(original: &str, options: &Options) -> Option<Self> {
        let (mut repaired, flows) = Self::edit_all(original, options, true);
        // In a block, a tab has no defined width, and the reference host rejects it too.
        if !repaired.tabs.iter().all(|tab| flows.iter().any(|flow| flow.contains(tab))) {
            (repaired, _) = Self::edit_all(original, options, false);
        }
        (!repaired.shifts.is_empty()).then_some(repaired)
    }

    pub fn original_offset(&self, offset: usize) -> usize {
        let edits_before = self.shifts.partition_point(|(end, _)| *end <= offset);
        self.shifts[..edits_before].last().map_or(offset, |(end, original)| original + offset - end)
    }

    /// Also returns the outermost flow collections of the result.
    fn edit_all(original: &str, options: &Options, replace_tabs: bool) -> (Self, Vec<Range<usize>>) {
        let mut repaired = Self { text: original.to_owned(), ..Self::default() };
        let mut scanned = 0;
        loop {
            let (flows, failure) = scan(&repaired.text, options);
            scanned += repaired.text.len();
            let edit = failure.and_then(|failure| repaired.edit_for(&failure, replace_tabs));
            let last_edit_end = repaired.shifts.last().map_or(0, |(end, _)| *end);
            let Some((range, text)) =
                edit.filter(|(range, _)| range.start >= last_edit_end && scanned < MAX_SCANNED_BYTES)
            else {
                return (repaired, flows);
            };
            repaired.shifts.push((range.start + text.len(), repaired.original_offset(range.end)));
            repaired.tabs.extend(repaired.text[range.clone()].contains('\t').then_some(range.start));
            repaired.text.replace_range(range, &text);
        }
    }

    fn edit_for(&self, failure: &ScanError, replace_tabs: bool) -> Option<(Range<usize>, String)> {
        let at = failure.marker().byte_offset()?;
        let (before, rest) = self.text.split_at_checked(at)?;

        match failure.kind() {
            ErrorKind::CommentNotSeparated if rest.starts_with('#') => Some((at..at, " ".to_owned())),
            ErrorKind::PlainScalarStartsWithDashFlowIndicator if rest.starts_with('-') => {
                Some((at..at + 1, "\"-\"".to_owned()))
            }
            // The error is at the opening quote.
            ErrorKind::UnknownQuotedScalarEscape => {
                let backslash = at + escaped_apostrophe(rest)?;
                Some((backslash..backslash + 1, String::new()))
            }
            ErrorKind::TabInBlockIndentation if replace_tabs => {
                let start = before.trim_end_matches([' ', '\t']).len();
                Some((start..at, " ".repeat(at - start))).filter(|_| start < at)
            }
            // The error is at the start of the scalar, and the tab is on a later line.
            ErrorKind::TabInPlainScalar if replace_tabs => {
                let is_indentation = |tab: &usize| rest[..*tab].trim_end_matches(' ').ends_with('\n');
                let tab = at + rest.match_indices('\t').map(|(tab, _)| tab).find(is_indentation)?;
                Some((tab..tab + 1, " ".to_owned()))
            }
            _ => None,
        }
    }
}

/// Returns the outermost flow collections up to the first error, and that error.
fn scan(text: &str, options: &Options) -> (Vec<Range<usize>>, Option<ScanError>) {
    let mut flows: Vec<Range<usize>> = Vec::new();
    let mut depth = 0_usize;

    for next in Parser::new_from_str_with_options(text, options.clone()) {
        let (event, span) = match next {
            Ok(next) => next,
            Err(failure) => return (flows, Some(failure)),
        };
        let range = span.byte_range().unwrap_or_default();
        match event {
            Event::SequenceStart(style, ..) | Event::MappingStart(style, ..)
                if depth > 0 || style == StructureStyle::Flow =>
            {
                flows.extend((depth == 0).then_some(range.start..usize::MAX));
                depth += 1;
            }
            Event::SequenceEnd | Event::MappingEnd if depth > 0 => {
                depth -= 1;
                if let (0, Some(flow)) = (depth, flows.last_mut()) {
                    flow.end = range.end;
                }
            }
            _ => {}
        }
    }
    (flows, None)
}

/// Returns the position of the first `\'` in the double-quoted scalar that `text` starts with.
fn escaped_apostrophe(text: &str) -> Option<usize> {
    let mut characters = text.char_indices().skip(1);
    while let Some((offset, character)) = characters.next().filter(|(_, character)| *character != '"') {
        if character == '\\' && characters.next()?.1 == '\'' {
            return Some(offset);
        }
    }
    None
}
