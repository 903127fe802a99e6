//! Bounds-checked access to a record's words and strings.

use std::cmp::Ordering;
use std::fmt;
use std::ops::Range;

use crate::layout;

/// The packed metadata of one resource; read it through [`super::Resource`].
#[derive(Clone, Copy)]
pub struct Record {
    strings: &'static str,
    words: &'static [u32],
}

impl Record {
    /// Creates a record from the output of [`crate::encode()`].
    #[must_use]
    pub const fn new(strings: &'static str, words: &'static [u32]) -> Self {
        Self { strings, words }
    }

    /// The string pool.
    #[must_use]
    pub const fn strings(&self) -> &'static str {
        self.strings
    }

    /// The words as they are stored, which is usually packed.
    #[must_use]
    pub const fn words(&self) -> &'static [u32] {
        self.words
    }

    /// The word at `offset`, or 0 if out of bounds.
    #[inline]
    pub(super) fn word(&self, offset: usize) -> u32 {
        match self.words {
            [layout::PACKED, pairs @ ..] => {
                pairs.get(offset / 2).map_or(0, |pair| (pair >> (offset % 2 * 16)) & 0xffff)
            }
            words => words.get(offset).copied().unwrap_or(0),
        }
    }

    /// The number of unpacked words.
    #[inline]
    pub(super) fn word_count(&self) -> usize {
        match self.words {
            [layout::PACKED, pairs @ ..] => pairs.len() * 2,
            words => words.len(),
        }
    }

    /// The word at `offset` as an offset or index.
    #[inline]
    pub(super) fn offset(&self, offset: usize) -> usize {
        self.word(offset) as usize
    }

    /// The string at `index`, or `""` if out of bounds.
    #[inline]
    pub(super) fn text(&self, index: u32) -> &'static str {
        self.strings.get(self.span(index)).unwrap_or("")
    }

    #[inline]
    fn span(&self, index: u32) -> Range<usize> {
        let entry = self.offset(layout::STRING_TABLE).saturating_add(index as usize);
        self.offset(entry)..self.offset(entry.saturating_add(1))
    }

    /// Compares [`Self::text_at`] with `text`. In a search, the first bytes nearly always differ, which spares the rest.
    #[inline(always)] // so that a search finds the string table once
    pub(super) fn compare_at(&self, offset: usize, text: &str) -> Ordering {
        let own = self.strings.as_bytes().get(self.span(self.word(offset))).unwrap_or_default();
        own.first().cmp(&text.as_bytes().first()).then_with(|| own.cmp(text.as_bytes()))
    }

    /// The string whose index is the word at `offset`.
    #[inline]
    pub(super) fn text_at(&self, offset: usize) -> &'static str {
        self.text(self.word(offset))
    }

    /// Clamps `count` to the number of `stride`-word items that fit after `offset`.
    #[inline]
    pub(super) fn clamp_count(&self, count: u32, offset: usize, stride: usize) -> u32 {
        let room = self.word_count().saturating_sub(offset) / stride;
        count.min(u32::try_from(room).unwrap_or(u32::MAX))
    }

    /// The string list at `offset`; 0 is the empty list.
    #[inline]
    pub(super) fn list(&'static self, offset: usize) -> StrList {
        match offset {
            0 => StrList { record: self, start: 0, len: 0 },
            _ => StrList { record: self, start: offset + 1, len: self.clamp_count(self.word(offset), offset + 1, 1) },
        }
    }
}

/// Prints only the sizes.
impl fmt::Debug for Record {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Record").field("string_bytes", &self.strings.len()).field("words", &self.words.len()).finish()
    }
}

/// A list of strings.
#[derive(Clone, Copy)]
pub struct StrList {
    record: &'static Record,
    start: usize,
    len: u32,
}

impl StrList {
    /// The number of strings.
    #[must_use]
    pub fn len(self) -> usize {
        self.len as usize
    }

    /// Whether it is empty.
    #[must_use]
    pub fn is_empty(self) -> bool {
        self.len == 0
    }

    /// The string at `index`.
    #[must_use]
    pub fn get(self, index: usize) -> Option<&'static str> {
        (index < self.len()).then(|| self.record.text_at(self.start + index))
    }

    /// Whether the list contains `text`. Linear search.
    #[must_use]
    pub fn contains(self, text: &str) -> bool {
        (0..self.len()).any(|index| self.record.compare_at(self.start + index, text).is_eq())
    }

    /// Iterates over the strings.
    pub fn iter(self) -> impl ExactSizeIterator<Item = &'static str> + DoubleEndedIterator + Clone {
        (0..self.len()).map(move |index| self.record.text_at(self.start + index))
    }

    /// Copies the strings into a vector.
    #[must_use]
    pub(crate) fn to_vec(self) -> Vec<String> {
        self.iter().map(str::to_owned).collect()
    }
}

impl fmt::Debug for StrList {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.iter()).finish()
    }
}
