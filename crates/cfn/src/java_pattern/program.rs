//! A memoizing backtracking matcher.
//!
//! Each instruction is tried at most once per input position, except in lookarounds and atomic groups, which start
//! afresh each time. [`MAX_WORK`] bounds the total.

use super::class::{self, Set};
use super::parse::Node;
use std::collections::HashSet;
use std::sync::Arc;

const MAX_INSTRUCTIONS: usize = 1 << 18;
/// Work limit of one search.
const MAX_WORK: usize = 8_000_000;
/// Maximum number of memoized (instruction, position) pairs.
const MAX_STATES: usize = 1 << 26;
/// Up to this size, clearing a bit set costs less than hashing.
const MAX_NESTED_DENSE_STATES: usize = 1 << 14;
/// Single-character repetitions up to this count are unrolled.
const MAX_UNROLL: usize = 4;

#[derive(Debug)]
enum Inst {
    One(CharMatcher),
    /// A counted repetition of one character.
    Many {
        one: CharMatcher,
        min: usize,
        max: usize,
        is_lazy: bool,
    },
    /// Tries the first target, then the second.
    Split(usize, usize),
    Jump(usize),
    Start,
    End,
    AbsoluteEnd,
    WordBoundary(bool),
    /// Commits to the first match from `begin`, then continues at `next`.
    Atomic {
        begin: usize,
        next: usize,
    },
    Look {
        begin: usize,
        next: usize,
        is_ahead: bool,
        is_negated: bool,
    },
    Match,
}

#[derive(Debug, Clone)]
enum CharMatcher {
    Of(Arc<Set>),
    OfAnyCase(Arc<Set>),
    Any,
    AnyInLine,
}

impl CharMatcher {
    fn of(node: &Node) -> Option<CharMatcher> {
        match node {
            Node::One(set, false) => Some(CharMatcher::Of(Arc::clone(set))),
            Node::One(set, true) => Some(CharMatcher::OfAnyCase(Arc::clone(set))),
            Node::Any(true) => Some(CharMatcher::Any),
            Node::Any(false) => Some(CharMatcher::AnyInLine),
            _ => None,
        }
    }

    #[inline]
    fn contains(&self, point: u32) -> bool {
        match self {
            CharMatcher::Of(set) => set.contains(point),
            CharMatcher::OfAnyCase(set) => set.contains_ignore_case(point),
            CharMatcher::Any => true,
            CharMatcher::AnyInLine => !class::ends_line(point),
        }
    }
}

/// A compiled pattern.
#[derive(Debug)]
pub(super) struct Program {
    insts: Vec<Inst>,
    begin: usize,
}

impl Program {
    pub(super) fn of(tree: &Node) -> Option<Program> {
        let mut program = Program { insts: vec![Inst::Match], begin: 0 };
        program.begin = program.add(tree, 0)?;
        Some(program)
    }

    fn push(&mut self, inst: Inst) -> Option<usize> {
        (self.insts.len() < MAX_INSTRUCTIONS).then(|| {
            self.insts.push(inst);
            self.insts.len() - 1
        })
    }

    /// Compiles `node` to continue at `next`, and returns its entry point.
    ///
    /// Compilation runs back to front, so `next` already exists. Instruction 0 is `Match`, which also ends the body of
    /// a lookaround or atomic group.
    fn add(&mut self, node: &Node, next: usize) -> Option<usize> {
        let emit = |program: &mut Program, inst: Inst| {
            // An instruction without a target falls through to the preceding index.
            if next + 1 != program.insts.len() {
                program.push(Inst::Jump(next))?;
            }
            program.push(inst)
        };
        match node {
            Node::Sequence(nodes) => nodes.iter().rev().try_fold(next, |next, node| self.add(node, next)),
            Node::Choice(nodes) => {
                let mut branches = Vec::with_capacity(nodes.len());
                for node in nodes {
                    branches.push(self.add(node, next)?);
                }
                let last = branches.pop()?;
                branches.into_iter().rev().try_fold(last, |second, first| self.push(Inst::Split(first, second)))
            }
            Node::Repeat { node, min, max, is_lazy } => self.repeat(node, *min, *max, *is_lazy, next),
            Node::Atomic(node) => {
                let begin = self.add(node, 0)?;
                self.push(Inst::Atomic { begin, next })
            }
            Node::Look { node, is_ahead, is_negated } => {
                let begin = self.add(node, 0)?;
                self.push(Inst::Look { begin, next, is_ahead: *is_ahead, is_negated: *is_negated })
            }
            Node::Start => emit(self, Inst::Start),
            Node::End => emit(self, Inst::End),
            Node::AbsoluteEnd => emit(self, Inst::AbsoluteEnd),
            Node::WordBoundary(is_wanted) => emit(self, Inst::WordBoundary(*is_wanted)),
            Node::One(..) | Node::Any(_) => {
                let one = CharMatcher::of(node)?;
                emit(self, Inst::One(one))
            }
        }
    }

    fn repeat(&mut self, node: &Node, min: usize, max: Option<usize>, is_lazy: bool, next: usize) -> Option<usize> {
        let split = |once: usize, end: usize| if is_lazy { Inst::Split(end, once) } else { Inst::Split(once, end) };
        if let (Some(one), Some(max)) = (CharMatcher::of(node), max.filter(|max| *max > MAX_UNROLL)) {
            self.push(Inst::Jump(next))?;
            return self.push(Inst::Many { one, min, max, is_lazy });
        }
        let mut begin = next;
        match max {
            None => {
                let head = self.push(Inst::Jump(next))?;
                let once = self.add(node, head)?;
                *self.insts.get_mut(head)? = split(once, next);
                begin = head;
            }
            Some(max) => {
                for _ in min..max {
                    let once = self.add(node, begin)?;
                    begin = self.push(split(once, next))?;
                }
            }
        }
        match (CharMatcher::of(node), min > MAX_UNROLL) {
            (Some(one), true) => {
                self.push(Inst::Jump(begin))?;
                self.push(Inst::Many { one, min, max: min, is_lazy })
            }
            _ => (0..min).try_fold(begin, |begin, _| self.add(node, begin)),
        }
    }

    /// Returns `None` if a limit is exceeded.
    pub(super) fn is_found(&self, text: &[u32]) -> Option<bool> {
        let states = self.insts.len().checked_mul(text.len() + 1).filter(|states| *states <= MAX_STATES)?;
        let mut matcher = Matcher { insts: &self.insts, text, work: 0, branches: Vec::with_capacity(2 * text.len()) };
        let mut visited = Visited::Dense(vec![0; states / 64 + 1]);
        for start in 0..=text.len() {
            if matcher.run(self.begin, start, &mut visited, None)?.is_some() {
                return Some(true);
            }
        }
        Some(false)
    }
}

/// The (instruction, position) pairs already tried.
enum Visited {
    Dense(Vec<u64>),
    Sparse(HashSet<usize>),
}

impl Visited {
    /// Returns whether the state is new.
    fn add(&mut self, state: usize) -> bool {
        match self {
            Visited::Dense(bits) => bits.get_mut(state / 64).is_some_and(|word| {
                let is_new = *word & (1 << (state % 64)) == 0;
                *word |= 1 << (state % 64);
                is_new
            }),
            Visited::Sparse(states) => states.insert(state),
        }
    }
}

struct Matcher<'w> {
    insts: &'w [Inst],
    text: &'w [u32],
    work: usize,
    /// The (instruction, position) pairs still to try.
    branches: Vec<(usize, usize)>,
}

impl Matcher<'_> {
    /// Runs from instruction `begin` at position `start` and returns the end of the match, which must equal `end` if
    /// given. Returns `Some(None)` if there is no match, and `None` if the work limit is exceeded.
    fn run(&mut self, begin: usize, start: usize, visited: &mut Visited, end: Option<usize>) -> Option<Option<usize>> {
        let outer = self.branches.len();
        // The preferred branch is followed at once, so that only its alternatives pass through the stack.
        let mut preferred = Some((begin, start));
        while let Some((inst, at)) = preferred.take().or_else(|| self.backtrack(outer)) {
            self.work += 1;
            if self.work > MAX_WORK {
                return None;
            }
            if !visited.add(inst * (self.text.len() + 1) + at) {
                continue;
            }
            let step_if = |holds: bool| holds.then(|| (inst - 1, at));
            preferred = match self.insts.get(inst)? {
                Inst::Match if end.is_none_or(|end| end == at) => {
                    self.branches.truncate(outer);
                    return Some(Some(at));
                }
                Inst::Match => None,
                Inst::Jump(next) => Some((*next, at)),
                Inst::Split(first, second) if self.fails_at_once(*first, at) => Some((*second, at)),
                Inst::Split(first, second) => {
                    self.branches.push((*second, at));
                    Some((*first, at))
                }
                Inst::One(one) => self.text.get(at).filter(|point| one.contains(**point)).map(|_| (inst - 1, at + 1)),
                Inst::Many { one, min, max, is_lazy } => {
                    let rest = self.text.get(at..).unwrap_or_default().iter().take(*max);
                    let count = rest.take_while(|point| one.contains(**point)).count();
                    self.work += count;
                    let reached = (*min..=count).map(|count| (inst - 1, at + count));
                    match is_lazy {
                        true => self.branches.extend(reached.rev()),
                        false => self.branches.extend(reached),
                    }
                    None
                }
                Inst::Start => step_if(at == 0),
                Inst::End => step_if(self.is_end(at)),
                Inst::AbsoluteEnd => step_if(at == self.text.len()),
                Inst::WordBoundary(is_wanted) => step_if(self.is_boundary(at) == *is_wanted),
                Inst::Atomic { begin, next } => {
                    self.run(*begin, at, &mut self.nested_visited(), None)?.map(|end| (*next, end))
                }
                Inst::Look { begin, next, is_ahead, is_negated } => {
                    let is_found = if *is_ahead {
                        self.run(*begin, at, &mut self.nested_visited(), None)?.is_some()
                    } else {
                        self.matches_behind(*begin, at)?
                    };
                    (is_found != *is_negated).then_some((*next, at))
                }
            };
        }
        Some(None)
    }

    /// Whether a branch starts with a character that the text does not have there, as most arms of a choice do.
    fn fails_at_once(&self, inst: usize, at: usize) -> bool {
        matches!(self.insts.get(inst), Some(Inst::One(one)) if self.text.get(at).is_none_or(|point| !one.contains(*point)))
    }

    /// Takes the latest untried branch, unless it is among the `outer` ones that belong to enclosing runs.
    fn backtrack(&mut self, outer: usize) -> Option<(usize, usize)> {
        if self.branches.len() > outer { self.branches.pop() } else { None }
    }

    /// Returns an empty set for a lookaround or an atomic group, which can run once per position.
    fn nested_visited(&self) -> Visited {
        match self.insts.len() * (self.text.len() + 1) {
            states @ ..=MAX_NESTED_DENSE_STATES => Visited::Dense(vec![0; states / 64 + 1]),
            _ => Visited::Sparse(HashSet::new()),
        }
    }

    /// Evaluates a lookbehind.
    fn matches_behind(&mut self, begin: usize, at: usize) -> Option<bool> {
        let mut visited = self.nested_visited();
        for start in (0..=at).rev() {
            if self.run(begin, start, &mut visited, Some(at))?.is_some() {
                return Some(true);
            }
        }
        Some(false)
    }

    /// Whether `$` matches: at the end or before a final line break, but not between `\r` and `\n`.
    fn is_end(&self, at: usize) -> bool {
        match self.text.get(at..) {
            Some([]) => true,
            Some([0x0D, 0x0A]) => true,
            Some([last]) => {
                class::ends_line(*last) && !(*last == 0x0A && at > 0 && self.text.get(at - 1) == Some(&0x0D))
            }
            _ => false,
        }
    }

    fn is_boundary(&self, at: usize) -> bool {
        let is_word =
            |at: Option<usize>| at.and_then(|at| self.text.get(at)).is_some_and(|point| class::is_word(*point));
        is_word(at.checked_sub(1)) != is_word(Some(at))
    }
}
