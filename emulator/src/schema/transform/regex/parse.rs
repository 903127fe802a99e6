//! Compiles regular expressions to matcher programs.

use super::{Regex, Set, Step};

/// Bounds the steps of a sequence, and thereby repetition counts, since repetitions are unrolled.
const MAX_PROGRAM_LENGTH: usize = 4_096;

const MAX_DEPTH: usize = 32;

impl Regex {
    /// Compiles a pattern. Unsupported syntax includes backreferences, lookbehind, named groups, `\b` and `\u`.
    pub(in crate::schema::transform) fn parse(pattern: &str) -> Result<Regex, String> {
        let mut reader = Reader { characters: pattern.chars().collect(), at: 0, groups: 0, depth: 0, pattern };
        let mut program = reader.alternatives()?;
        if reader.at < reader.characters.len() {
            return Err(reader.error("closes a group that is not open"));
        }
        program.push(Step::Done);
        Ok(Regex { program, groups: reader.groups })
    }
}

struct Reader<'p> {
    characters: Vec<char>,
    at: usize,
    groups: usize,
    depth: usize,
    pattern: &'p str,
}

impl Reader<'_> {
    fn error(&self, message: &str) -> String {
        format!("the regular expression /{}/ {message}", self.pattern)
    }

    fn peek(&self) -> Option<char> {
        self.characters.get(self.at).copied()
    }

    fn eat(&mut self, text: &str) -> bool {
        let is_next = self.characters.iter().skip(self.at).take(text.len()).copied().eq(text.chars());
        self.at += if is_next { text.len() } else { 0 };
        is_next
    }

    fn alternatives(&mut self) -> Result<Vec<Step>, String> {
        self.depth += 1;
        if self.depth > MAX_DEPTH {
            return Err(self.error("is nested too deep"));
        }
        let mut program = self.sequence()?;
        while self.eat("|") {
            let other = self.sequence()?;
            let mut both = vec![Step::Either(1, program.len() + 2)];
            append(&mut both, &program);
            both.push(Step::Jump(both.len() + 1 + other.len()));
            append(&mut both, &other);
            program = both;
        }
        self.depth -= 1;
        Ok(program)
    }

    fn sequence(&mut self) -> Result<Vec<Step>, String> {
        let mut program = Vec::new();
        while let Some(character) = self.peek().filter(|character| !matches!(character, '|' | ')')) {
            let part = self.part(character)?;
            let part = self.repeated(part)?;
            append(&mut program, &part);
            if program.len() > MAX_PROGRAM_LENGTH {
                return Err(self.error("has an invalid or excessive repetition"));
            }
        }
        Ok(program)
    }

    fn part(&mut self, character: char) -> Result<Vec<Step>, String> {
        self.at += 1;
        Ok(match character {
            '^' => vec![Step::Start],
            '$' => vec![Step::End],
            '.' => vec![Step::One(Set {
                ranges: vec![('\n', '\n'), ('\r', '\r'), ('\u{2028}', '\u{2029}')],
                is_negated: true,
            })],
            '[' => vec![Step::One(self.class()?)],
            '(' => self.group()?,
            '*' | '+' | '?' => return Err(self.error("repeats nothing")),
            '\\' => vec![Step::One(Set { ranges: self.escape()?, is_negated: false })],
            _ => vec![Step::One(Set { ranges: vec![(character, character)], is_negated: false })],
        })
    }

    fn group(&mut self) -> Result<Vec<Step>, String> {
        let ahead = if self.eat("?=") {
            Some(true)
        } else if self.eat("?!") {
            Some(false)
        } else {
            None
        };

        let program = if let Some(is_positive) = ahead {
            let mut program = self.alternatives()?;
            program.push(Step::Done);
            vec![Step::Ahead { program, is_positive }]
        } else if self.eat("?:") {
            self.alternatives()?
        } else if self.peek() == Some('?') {
            return Err(self.error("has an unsupported group type"));
        } else {
            let slot = self.groups * 2;
            self.groups += 1;
            let inner = self.alternatives()?;
            let mut program = vec![Step::Save(slot)];
            append(&mut program, &inner);
            program.push(Step::Save(slot + 1));
            program
        };

        if self.eat(")") { Ok(program) } else { Err(self.error("has a group that is not closed")) }
    }

    fn repeated(&mut self, part: Vec<Step>) -> Result<Vec<Step>, String> {
        let bounds = match self.peek() {
            _ if self.eat("*") => Some((0, None)),
            _ if self.eat("+") => Some((1, None)),
            _ if self.eat("?") => Some((0, Some(1))),
            Some('{') => self.bounds(),
            _ => None,
        };
        let Some((min, max)) = bounds else { return Ok(part) };
        let is_lazy = self.eat("?");
        let copies = max.unwrap_or(min.saturating_add(1)).max(1);
        if max.is_some_and(|max| max < min) || copies.saturating_mul(part.len() + 2) > MAX_PROGRAM_LENGTH {
            return Err(self.error("has an invalid or excessive repetition"));
        }

        let either = |go: usize, stop: usize| if is_lazy { Step::Either(stop, go) } else { Step::Either(go, stop) };
        let mut program = Vec::new();
        (0..min).for_each(|_| append(&mut program, &part));
        match max {
            None => {
                let begin = program.len();
                program.push(either(begin + 1, begin + part.len() + 2));
                append(&mut program, &part);
                program.push(Step::Jump(begin));
            }
            Some(max) => {
                let end = program.len() + (max - min) * (part.len() + 1);
                for _ in min..max {
                    program.push(either(program.len() + 1, end));
                    append(&mut program, &part);
                }
            }
        }
        Ok(program)
    }

    /// Consumes a `{min,max}` quantifier. Returns `None` for a literal brace.
    fn bounds(&mut self) -> Option<(usize, Option<usize>)> {
        let inside: String =
            self.characters.iter().skip(self.at + 1).take_while(|character| **character != '}').collect();
        let number = |text: &str| text.parse::<usize>().ok();
        let bounds = match inside.split_once(',') {
            None => number(&inside).map(|count| (count, Some(count))),
            Some((min, "")) => number(min).map(|min| (min, None)),
            Some((min, max)) => number(min).zip(number(max)).map(|(min, max)| (min, Some(max))),
        }?;
        self.at += inside.chars().count() + 2;
        Some(bounds)
    }

    fn class(&mut self) -> Result<Set, String> {
        let is_negated = self.eat("^");
        let mut ranges = Vec::new();
        while !self.eat("]") {
            let first = self.class_item()?;
            let is_range =
                self.peek() == Some('-') && self.characters.get(self.at + 1).is_some_and(|next| *next != ']');
            match (first.as_slice(), is_range) {
                ([(low, high)], true) if low == high => {
                    self.at += 1;
                    let last = self.class_item()?;
                    let [(last, _)] = last.as_slice() else { return Err(self.error("has an invalid range")) };
                    if last < low {
                        return Err(self.error("has an invalid range"));
                    }
                    ranges.push((*low, *last));
                }
                _ => ranges.extend(first),
            }
        }
        Ok(Set { ranges, is_negated })
    }

    fn class_item(&mut self) -> Result<Vec<(char, char)>, String> {
        let character = self.peek().ok_or_else(|| self.error("has a class that is not closed"))?;
        self.at += 1;
        if character == '\\' { self.escape() } else { Ok(vec![(character, character)]) }
    }

    /// Parses an escape sequence after its backslash.
    fn escape(&mut self) -> Result<Vec<(char, char)>, String> {
        let character = self.peek().ok_or_else(|| self.error("ends with a backslash"))?;
        self.at += 1;

        let one = |character: char| vec![(character, character)];
        let digits = vec![('0', '9')];
        let word_characters = vec![('0', '9'), ('A', 'Z'), ('_', '_'), ('a', 'z')];
        let spaces = vec![
            ('\t', '\r'),
            (' ', ' '),
            ('\u{a0}', '\u{a0}'),
            ('\u{2000}', '\u{200a}'),
            ('\u{2028}', '\u{2029}'),
            ('\u{3000}', '\u{3000}'),
            ('\u{feff}', '\u{feff}'),
        ];

        Ok(match character {
            'd' => digits,
            'w' => word_characters,
            's' => spaces,
            'D' => complement(&digits),
            'W' => complement(&word_characters),
            'S' => complement(&spaces),
            'n' => one('\n'),
            'r' => one('\r'),
            't' => one('\t'),
            'f' => one('\u{c}'),
            'v' => one('\u{b}'),
            character if character.is_alphanumeric() => {
                return Err(self.error(&format!("has \\{character}, which is not supported")));
            }
            character => one(character),
        })
    }
}

/// Returns the complement of sorted ranges.
fn complement(ranges: &[(char, char)]) -> Vec<(char, char)> {
    let mut gaps = Vec::new();
    let mut from = '\0';
    for (first, last) in ranges {
        if let Some(before) = char::from_u32(u32::from(*first).wrapping_sub(1)).filter(|before| *before >= from) {
            gaps.push((from, before));
        }
        from = char::from_u32(u32::from(*last) + 1).unwrap_or(char::MAX);
    }
    gaps.push((from, char::MAX));
    gaps
}

/// Appends a program, relocating its jumps.
fn append(program: &mut Vec<Step>, part: &[Step]) {
    let by = program.len();
    program.extend(part.iter().cloned().map(|step| match step {
        Step::Either(first, second) => Step::Either(first + by, second + by),
        Step::Jump(to) => Step::Jump(to + by),
        step => step,
    }));
}
