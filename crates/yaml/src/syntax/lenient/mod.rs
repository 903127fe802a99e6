//! Rewrites text that is not YAML 1.2, but that the reference host's parser accepts.
//!
//! | text | read as |
//! |---|---|
//! | `"x"# note` | `"x" # note` |
//! | `[tar, -]` | `[tar, "-"]` |
//! | `"it\'s"` | `"it's"` |
//! | a tab that indents a line inside `[…]` or `{…}` | a space |
//!
//! The parser stops at its first error, so [`lexer`] finds all of these in one pass of its own.

mod lexer;

use granit_parser::{ErrorKind, Options, Parser};

use lexer::Tabs;

#[derive(Default)]
pub(super) struct Repaired {
    pub text: String,
    /// For each edit that changes the length, its end in `text` and in the original. In ascending order.
    shifts: Vec<(usize, usize)>,
}

impl Repaired {
    /// Returns `None` if no edit applies.
    pub fn new(original: &str, options: &Options) -> Option<Self> {
        let mut repaired = lexer::repair(original, Tabs::Replace);
        // In a block, a tab has no defined width, and the reference host rejects it too. The error for a file that is
        // indented with tabs is at the first one.
        if repaired.text.contains('\t') && fails_at_tab(&repaired.text, options) {
            repaired = lexer::repair(original, Tabs::Keep);
        }
        (repaired.text != original).then_some(repaired)
    }

    pub fn original_offset(&self, offset: usize) -> usize {
        let edits_before = self.shifts.partition_point(|(end, _)| *end <= offset);
        self.shifts[..edits_before].last().map_or(offset, |(end, original)| original + offset - end)
    }
}

fn fails_at_tab(text: &str, options: &Options) -> bool {
    #[cfg(test)]
    tests::count_bytes(text.len());

    let failure = Parser::new_from_str_with_options(text, options.clone()).find_map(Result::err);
    failure.is_some_and(|it| matches!(it.kind(), ErrorKind::TabInBlockIndentation | ErrorKind::TabInPlainScalar))
}

#[cfg(test)]
mod tests;
