//! Splits YAML into tokens as the parser does, just far enough to tell syntax from the text of scalars and comments.
//!
//! It reports no errors. The parser stops at the first one, so the edits after invalid text do not matter.
//! All syntax is ASCII, so the lexer steps over bytes, and edits only at character boundaries.

use super::Repaired;

/// Stands for the bytes past the end. The reader has rejected files that contain it.
const END: u8 = 0;
const BOM: &str = "\u{feff}";

/// The treatment of tabs that indent a line inside `[…]` or `{…}`.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Tabs {
    Replace,
    Keep,
}

struct Lexer<'a> {
    original: &'a str,
    tabs: Tabs,
    repaired: Repaired,
    /// The end of the part of `original` that `repaired` covers.
    copied: usize,
    at: usize,
    line_start: usize,
    /// The number of open `[` and `{`.
    flow_depth: usize,
    /// The column of the node on this line that a `:` would make a key.
    key_column: Option<usize>,
    /// The least indentation of a line that continues the value of the last `-`, `?` or key outside brackets.
    value_indent: usize,
    /// Whether the last token was a quoted scalar or a closing bracket. A `:` after those needs no space, as in JSON.
    is_after_json: bool,
}

pub(super) fn repair(original: &str, tabs: Tabs) -> Repaired {
    let mut lexer = Lexer {
        original,
        tabs,
        repaired: Repaired::default(),
        copied: 0,
        at: 0,
        line_start: 0,
        flow_depth: 0,
        key_column: None,
        value_indent: 0,
        is_after_json: false,
    };
    while lexer.byte(0) != END {
        lexer.step();
    }

    lexer.repaired.text.push_str(&original[lexer.copied..]);
    lexer.repaired
}

impl Lexer<'_> {
    /// Consumes at least one byte: a token, or something between tokens.
    fn step(&mut self) {
        let is_line_start = self.at == self.line_start;
        match self.byte(0) {
            b' ' | b'\t' | b'\r' | b'\n' => self.whitespace(),
            b'#' => self.comment(),
            b'%' if is_line_start => {
                // The parameters of other directives may contain `#`.
                let is_version = self.has(0, "%YAML");
                self.skip_until(|byte| is_break(byte) || (is_version && byte == b'#'));
            }
            _ if is_line_start && self.has(0, BOM) => {
                self.at += BOM.len();
                self.line_start = self.at;
            }
            _ if is_line_start && self.is_document_marker(0) => {
                self.at += "---".len();
                self.value_indent = 0;
            }
            _ => self.token(),
        }
    }

    fn token(&mut self) {
        let (first, next) = (self.byte(0), self.byte(1));
        let in_flow = self.flow_depth > 0;
        let column = self.at - self.line_start;
        let key_column = *self.key_column.get_or_insert(column);
        let is_after_json = std::mem::replace(&mut self.is_after_json, matches!(first, b'"' | b'\'' | b']' | b'}'));

        match first {
            b'[' | b'{' => {
                self.flow_depth += 1;
                self.at += 1;
            }
            b']' | b'}' => {
                self.flow_depth = self.flow_depth.saturating_sub(1);
                self.at += 1;
            }
            b',' => self.at += 1,
            b'-' | b'?' | b':' if is_separator(next) => {
                if !in_flow {
                    self.value_indent = key_column + 1;
                    self.key_column = None;
                }
                self.at += 1;
            }
            b':' if in_flow && (is_after_json || is_flow_indicator(next)) => self.at += 1,
            b'-' if in_flow && is_flow_indicator(next) => self.replace(1, "\"-\""),
            b'!' if next == b'<' => self.skip_enclosed(b'>'),
            b'!' | b'&' | b'*' => self.skip_until(|byte| is_separator(byte) || is_flow_indicator(byte)),
            // An escaped `''` reads as two scalars in a row.
            b'\'' => self.skip_enclosed(b'\''),
            b'"' => self.double_quoted(),
            _ if in_flow => self.plain_in_flow(),
            b'|' | b'>' => self.block_scalar(),
            _ => self.plain_in_block(),
        }
    }

    fn whitespace(&mut self) {
        let mut is_indentation = false;
        loop {
            match self.byte(0) {
                b'\r' | b'\n' => {
                    self.at += 1;
                    self.line_start = self.at;
                    self.key_column = None;
                    is_indentation = true;
                }
                b'\t' if is_indentation && self.flow_depth > 0 && self.tabs == Tabs::Replace => self.replace(1, " "),
                b' ' | b'\t' => self.at += 1,
                _ => return,
            }
        }
    }

    fn comment(&mut self) {
        if self.at > self.line_start && !is_separator(self.original.as_bytes()[self.at - 1]) {
            self.replace(0, " ");
        }
        self.skip_until(is_break);
    }

    fn double_quoted(&mut self) {
        self.at += 1;
        loop {
            self.skip_until(|byte| matches!(byte, b'"' | b'\\'));
            match (self.byte(0), self.byte(1)) {
                (b'\\', b'\'') => self.replace(1, ""),
                (b'\\', _) => self.at += 2,
                _ => break,
            }
        }
        self.at += 1;
    }

    fn plain_in_flow(&mut self) {
        self.at += 1;
        loop {
            match self.byte(0) {
                b':' if is_separator(self.byte(1)) || is_flow_indicator(self.byte(1)) => return,
                b' ' | b'\t' | b'\r' | b'\n' => {
                    self.whitespace();
                    if self.byte(0) == b'#' {
                        return;
                    }
                }
                byte if byte == END || is_flow_indicator(byte) => return,
                _ => self.at += 1,
            }
        }
    }

    fn plain_in_block(&mut self) {
        loop {
            self.at += 1;
            match (self.byte(0), self.byte(1)) {
                (b':', next) if is_separator(next) => return,
                (END | b'\r' | b'\n', _) | (b' ' | b'\t', b'#') => break,
                _ => {}
            }
        }
        self.skip_value_lines();
    }

    fn block_scalar(&mut self) {
        self.at += 1;
        self.skip_until(|byte| !matches!(byte, b'+' | b'-' | b'0'..=b'9'));
        if self.byte(0) == b'#' {
            self.comment();
        }
        self.skip_value_lines();
    }

    /// Skips to the end of the last line of a plain or block scalar, and over comments that are indented as far.
    fn skip_value_lines(&mut self) {
        loop {
            self.skip_until(is_break);
            if self.byte(0) == END {
                return;
            }

            let mut spaces = 0;
            while self.byte(1 + spaces) == b' ' {
                spaces += 1;
            }
            // A line that is indented less and goes on with a tab is empty, a comment or an error.
            let is_empty = is_separator(self.byte(1 + spaces));
            if !is_empty && (spaces < self.value_indent || self.is_document_marker(1)) {
                return;
            }
            self.at += 1;
        }
    }

    /// Replaces the next `length` bytes, and moves past them.
    fn replace(&mut self, length: usize, replacement: &str) {
        self.repaired.text.push_str(&self.original[self.copied..self.at]);
        self.repaired.text.push_str(replacement);
        self.at += length;
        self.copied = self.at;

        if replacement.len() != length {
            self.repaired.shifts.push((self.repaired.text.len(), self.at));
        }
    }

    /// Skips an opening byte and everything through the next `closing`.
    fn skip_enclosed(&mut self, closing: u8) {
        self.at += 1;
        self.skip_until(|byte| byte == closing);
        self.at += 1;
    }

    fn skip_until(&mut self, is_stop: impl Fn(u8) -> bool) {
        while self.byte(0) != END && !is_stop(self.byte(0)) {
            self.at += 1;
        }
    }

    fn is_document_marker(&self, ahead: usize) -> bool {
        (self.has(ahead, "---") || self.has(ahead, "...")) && is_separator(self.byte(ahead + 3))
    }

    fn has(&self, ahead: usize, text: &str) -> bool {
        text.bytes().enumerate().all(|(index, byte)| self.byte(ahead + index) == byte)
    }

    fn byte(&self, ahead: usize) -> u8 {
        #[cfg(test)]
        super::tests::count_bytes(1);

        self.original.as_bytes().get(self.at + ahead).copied().unwrap_or(END)
    }
}

fn is_break(byte: u8) -> bool {
    matches!(byte, b'\r' | b'\n')
}

fn is_separator(byte: u8) -> bool {
    matches!(byte, END | b' ' | b'\t' | b'\r' | b'\n')
}

fn is_flow_indicator(byte: u8) -> bool {
    matches!(byte, b',' | b'[' | b']' | b'{' | b'}')
}
