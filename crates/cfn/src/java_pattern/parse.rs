//! Parses a Java regular expression.

use super::class::{self, Set};
use std::sync::Arc;

/// Maximum nesting of groups and classes.
const MAX_DEPTH: usize = 64;

/// A syntax tree node.
#[derive(Debug, Clone)]
pub(super) enum Node {
    /// A character class, and whether it is case-insensitive.
    One(Arc<Set>, bool),
    /// `.`, and whether it matches line terminators.
    Any(bool),
    Start,
    /// The end, or before a final line break.
    End,
    AbsoluteEnd,
    /// `\b` if true, `\B` if false.
    WordBoundary(bool),
    Sequence(Vec<Node>),
    Choice(Vec<Node>),
    Repeat {
        node: Box<Node>,
        min: usize,
        max: Option<usize>,
        is_lazy: bool,
    },
    /// An atomic group, which is never backtracked into.
    Atomic(Box<Node>),
    Look {
        node: Box<Node>,
        is_ahead: bool,
        is_negated: bool,
    },
}

/// Returns `None` for invalid or unsupported syntax. Without `nests_classes`, `[` and `&&` in a class are literals.
pub(super) fn parse(pattern: &str, nests_classes: bool) -> Option<Node> {
    let characters: Vec<char> = pattern.chars().collect();
    let mut parser = Parser { characters: &characters, at: 0, nests_classes, flags: Flags::default() };
    let node = parser.choice(0)?;
    (parser.at == characters.len()).then_some(node)
}

#[derive(Debug, Clone, Copy, Default)]
struct Flags {
    ignores_case: bool,
    dot_matches_newline: bool,
}

struct Parser<'p> {
    characters: &'p [char],
    at: usize,
    nests_classes: bool,
    flags: Flags,
}

impl Parser<'_> {
    fn peek(&self) -> Option<char> {
        self.characters.get(self.at).copied()
    }

    fn next(&mut self) -> Option<char> {
        let next = self.peek()?;
        self.at += 1;
        Some(next)
    }

    fn eat(&mut self, text: &str) -> bool {
        let length = text.chars().count();
        let is_next =
            self.characters.get(self.at..self.at + length).is_some_and(|next| text.chars().eq(next.iter().copied()));
        self.at += if is_next { length } else { 0 };
        is_next
    }

    /// Consumes input through `end` and returns the part before it.
    fn until(&mut self, end: char) -> Option<String> {
        let length = self.characters.get(self.at..)?.iter().position(|next| *next == end)?;
        let text = self.characters.get(self.at..self.at + length)?.iter().collect();
        self.at += length + 1;
        Some(text)
    }

    fn choice(&mut self, depth: usize) -> Option<Node> {
        if depth > MAX_DEPTH {
            return None;
        }
        let flags = self.flags;
        let mut branches = vec![self.sequence(depth)?];
        while self.eat("|") {
            branches.push(self.sequence(depth)?);
        }
        self.flags = flags;
        Some(if branches.len() == 1 { branches.remove(0) } else { Node::Choice(branches) })
    }

    fn sequence(&mut self, depth: usize) -> Option<Node> {
        let mut nodes = Vec::new();
        while let Some(next) = self.peek() {
            if next == '|' || next == ')' {
                break;
            }
            self.at += 1;
            let node = match next {
                '^' => Node::Start,
                '$' => Node::End,
                '.' => Node::Any(self.flags.dot_matches_newline),
                '(' => match self.group(depth)? {
                    Some(node) => node,
                    None => continue,
                },
                '[' => Node::One(Arc::new(self.set(depth)?), self.flags.ignores_case),
                '\\' if self.eat("Q") => {
                    // A quantifier applies to the last quoted character.
                    let mut quoted = self.quoted();
                    let Some(last) = quoted.pop() else { continue };
                    nodes.extend(quoted);
                    last
                }
                '\\' => self.escaped()?,
                '*' | '+' | '?' => return None,
                literal => self.literal(literal.into()),
            };
            nodes.push(self.repeated(node)?);
        }
        Some(if nodes.len() == 1 { nodes.remove(0) } else { Node::Sequence(nodes) })
    }

    fn literal(&self, point: u32) -> Node {
        Node::One(Arc::new(Set::of(&[(point, point)], false)), self.flags.ignores_case)
    }

    fn quoted(&mut self) -> Vec<Node> {
        let mut nodes = Vec::new();
        while !self.eat("\\E") {
            let Some(next) = self.next() else { break };
            nodes.push(self.literal(next.into()));
        }
        nodes
    }

    /// Parses a group. Returns `Some(None)` if it only sets flags.
    fn group(&mut self, depth: usize) -> Option<Option<Node>> {
        let flags = self.flags;
        let look = |is_ahead, is_negated| move |node| Node::Look { node: Box::new(node), is_ahead, is_negated };
        let node = if !self.eat("?") || self.eat(":") {
            self.choice(depth + 1)?
        } else if self.eat("=") {
            look(true, false)(self.choice(depth + 1)?)
        } else if self.eat("!") {
            look(true, true)(self.choice(depth + 1)?)
        } else if self.eat("<=") {
            look(false, false)(self.choice(depth + 1)?)
        } else if self.eat("<!") {
            look(false, true)(self.choice(depth + 1)?)
        } else if self.eat(">") {
            Node::Atomic(Box::new(self.choice(depth + 1)?))
        } else if self.eat("<") {
            self.until('>')?;
            self.choice(depth + 1)?
        } else {
            match self.flags_of_group()? {
                ')' => return Some(None),
                _ => self.choice(depth + 1)?,
            }
        };
        self.flags = flags;
        self.eat(")").then_some(Some(node))
    }

    /// Applies inline flags and returns their terminator, `)` or `:`.
    fn flags_of_group(&mut self) -> Option<char> {
        let mut is_on = true;
        loop {
            match self.next()? {
                'i' => self.flags.ignores_case = is_on,
                's' => self.flags.dot_matches_newline = is_on,
                'u' => {}
                '-' => is_on = false,
                end @ (')' | ':') => return Some(end),
                _ => return None,
            }
        }
    }

    /// Wraps `node` in any quantifiers that follow.
    fn repeated(&mut self, node: Node) -> Option<Node> {
        let mut node = node;
        while let Some((min, max)) = self.quantifier() {
            if max.is_some_and(|max| max < min) {
                return None;
            }
            let is_lazy = self.eat("?");
            let is_possessive = !is_lazy && self.eat("+");
            node = Node::Repeat { node: Box::new(node), min, max, is_lazy };
            if is_possessive {
                node = Node::Atomic(Box::new(node));
            }
        }
        Some(node)
    }

    /// Parses a quantifier's bounds. A brace without valid bounds is a literal.
    fn quantifier(&mut self) -> Option<(usize, Option<usize>)> {
        let quantifier = match self.peek()? {
            '*' => (0, None),
            '+' => (1, None),
            '?' => (0, Some(1)),
            '{' => return self.braces(),
            _ => return None,
        };
        self.at += 1;
        Some(quantifier)
    }

    fn braces(&mut self) -> Option<(usize, Option<usize>)> {
        let begin = self.at;
        self.at += 1;
        let quantifier = self.until('}').and_then(|text| match text.split_once(',') {
            None => text.parse().ok().map(|times| (times, Some(times))),
            Some((min, "")) => Some((min.parse().ok()?, None)),
            Some((min, max)) => Some((min.parse().ok()?, Some(max.parse().ok()?))),
        });
        if quantifier.is_none() {
            self.at = begin;
        }
        quantifier
    }

    fn escaped(&mut self) -> Option<Node> {
        let next = self.next()?;
        Some(match next {
            'A' => Node::Start,
            'Z' => Node::End,
            'z' => Node::AbsoluteEnd,
            'b' => Node::WordBoundary(true),
            'B' => Node::WordBoundary(false),
            // Backreferences, and Java extensions that no schema uses.
            '1'..='9' | 'k' | 'R' | 'X' | 'G' => return None,
            _ => match self.class_or_point(next)? {
                Escape::Class(set) => Node::One(Arc::new(set), self.flags.ignores_case),
                Escape::Point(point) => self.literal(point),
            },
        })
    }

    /// Parses an escape that is also valid inside a class.
    fn class_or_point(&mut self, letter: char) -> Option<Escape> {
        if matches!(letter, 'p' | 'P') {
            let name = if self.eat("{") { self.until('}')? } else { self.next()?.to_string() };
            return class::by_name(&name, letter == 'P').map(Escape::Class);
        }
        if let Some(set) = class::shorthand(letter) {
            return Some(Escape::Class(set));
        }
        Some(Escape::Point(match letter {
            't' => 0x09,
            'n' => 0x0A,
            'r' => 0x0D,
            'f' => 0x0C,
            'a' => 0x07,
            'e' => 0x1B,
            '0' => self.octal(),
            'c' => u32::from(self.next()?) ^ 0x40,
            'x' if self.eat("{") => u32::from_str_radix(&self.until('}')?, 16).ok()?,
            'x' => self.hex(2)?,
            'u' => self.utf16()?,
            literal => literal.into(),
        }))
    }

    /// Parses up to three digits after `\0`, as long as their value fits in a byte.
    fn octal(&mut self) -> u32 {
        let mut point = 0;
        for _ in 0..3 {
            let Some(digit) = self.peek().and_then(|next| next.to_digit(8)).filter(|_| point < 0o40) else { break };
            point = point * 8 + digit;
            self.at += 1;
        }
        point
    }

    fn hex(&mut self, length: usize) -> Option<u32> {
        let digits: String = self.characters.get(self.at..self.at + length)?.iter().collect();
        self.at += length;
        u32::from_str_radix(&digits, 16).ok()
    }

    /// Parses a `\u` escape or surrogate pair. As in Java, a lone surrogate is allowed.
    fn utf16(&mut self) -> Option<u32> {
        let high = self.hex(4)?;
        let after = self.at;
        if (0xD800..0xDC00).contains(&high)
            && self.eat("\\u")
            && let Some(low @ 0xDC00..0xE000) = self.hex(4)
        {
            return Some(0x10000 + ((high - 0xD800) << 10) + (low - 0xDC00));
        }
        self.at = after;
        Some(high)
    }

    /// Parses a class, starting after its `[`.
    fn set(&mut self, depth: usize) -> Option<Set> {
        if depth > MAX_DEPTH {
            return None;
        }
        let mut class = Set { is_negated: self.eat("^"), ..Set::default() };
        let begin = self.at;
        loop {
            match self.peek()? {
                ']' if self.at > begin => {
                    self.at += 1;
                    return Some(class);
                }
                '[' if self.nests_classes => {
                    self.at += 1;
                    class.nested.push(self.set(depth + 1)?);
                }
                '&' if self.nests_classes && self.eat("&&") => {
                    // The rest of the class is the right operand.
                    let rest = self.set_without_negation(depth + 1)?;
                    class.and.push(rest);
                    return Some(class);
                }
                _ => self.range(&mut class)?,
            }
        }
    }

    fn set_without_negation(&mut self, depth: usize) -> Option<Set> {
        let is_negated = self.peek() == Some('^');
        let set = self.set(depth)?;
        (!is_negated).then_some(set)
    }

    /// One character, class or range of characters.
    fn range(&mut self, class: &mut Set) -> Option<()> {
        let first = match self.member()? {
            Escape::Class(set) => {
                class.nested.push(set);
                return Some(());
            }
            Escape::Point(first) => first,
        };
        let is_range = self.peek() == Some('-')
            && self
                .characters
                .get(self.at + 1)
                .is_some_and(|next| *next != ']' && !(*next == '[' && self.nests_classes));
        if !is_range {
            class.ranges.push((first, first));
            return Some(());
        }
        self.at += 1;
        match self.member()? {
            // A class cannot end a range, so the hyphen is a literal.
            Escape::Class(set) => {
                class.ranges.extend([(first, first), (0x2D, 0x2D)]);
                class.nested.push(set);
            }
            Escape::Point(last) if last >= first => class.ranges.push((first, last)),
            Escape::Point(_) => return None,
        }
        Some(())
    }

    fn member(&mut self) -> Option<Escape> {
        match self.next()? {
            '\\' => {
                let letter = self.next()?;
                self.class_or_point(letter)
            }
            literal => Some(Escape::Point(literal.into())),
        }
    }
}

enum Escape {
    Class(Set),
    Point(u32),
}
