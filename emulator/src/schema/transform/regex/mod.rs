//! A step-limited backtracking matcher for the JavaScript regular expressions in JSONata.
//!
//! `cfn::java_pattern` does not report match positions, `regress` has no step limit, and `fancy-regex` has a different
//! dialect (`\d`, `\w` and `.`).

mod parse;

const MAX_STEPS: usize = 200_000;

/// A compiled regular expression.
#[derive(Debug)]
pub(super) struct Regex {
    program: Vec<Step>,
    groups: usize,
}

/// A match, with positions in characters.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Match {
    pub(super) start: usize,
    pub(super) end: usize,
    /// The range of each group; `None` if it did not participate.
    pub(super) groups: Vec<Option<(usize, usize)>>,
}

#[derive(Debug, Clone)]
enum Step {
    One(Set),
    Start,
    End,
    /// Tries the first target and backtracks to the second.
    Either(usize, usize),
    Jump(usize),
    /// Saves the position: even slots are group starts, odd slots are group ends.
    Save(usize),
    Ahead {
        program: Vec<Step>,
        is_positive: bool,
    },
    Done,
}

#[derive(Debug, Clone, Default)]
struct Set {
    ranges: Vec<(char, char)>,
    is_negated: bool,
}

impl Set {
    fn has(&self, character: char) -> bool {
        self.ranges.iter().any(|(first, last)| (*first..=*last).contains(&character)) != self.is_negated
    }
}

impl Regex {
    /// Finds the first match at or after `from`. Fails if the step limit is exceeded.
    pub(super) fn find(&self, text: &[char], from: usize) -> Result<Option<Match>, String> {
        let mut steps = MAX_STEPS;
        for start in from..=text.len() {
            let mut saved = vec![None; self.groups * 2];
            if let Some(end) = run(&self.program, text, start, &mut saved, &mut steps)? {
                let groups = saved.chunks(2).map(|pair| Some((*pair.first()?.as_ref()?, *pair.get(1)?.as_ref()?)));
                return Ok(Some(Match { start, end, groups: groups.collect() }));
            }
        }
        Ok(None)
    }
}

/// Runs a program from `start` and returns the end of the match.
fn run(
    program: &[Step],
    text: &[char],
    start: usize,
    saved: &mut Vec<Option<usize>>,
    steps: &mut usize,
) -> Result<Option<usize>, String> {
    let mut backtrack_stack = vec![(0, start, saved.clone())];
    while let Some((mut at, mut position, mut groups)) = backtrack_stack.pop() {
        loop {
            *steps = steps.checked_sub(1).ok_or("a regular expression exceeds the step limit")?;
            match program.get(at) {
                None => break,
                Some(Step::Done) => {
                    *saved = groups;
                    return Ok(Some(position));
                }
                Some(Step::One(set)) if text.get(position).is_some_and(|character| set.has(*character)) => {
                    position += 1
                }
                Some(Step::Start) if position == 0 => {}
                Some(Step::End) if position == text.len() => {}
                Some(Step::One(_) | Step::Start | Step::End) => break,
                Some(Step::Either(first, second)) => {
                    backtrack_stack.push((*second, position, groups.clone()));
                    at = *first;
                    continue;
                }
                Some(Step::Jump(to)) => {
                    at = *to;
                    continue;
                }
                Some(Step::Save(slot)) => {
                    if let Some(saved) = groups.get_mut(*slot) {
                        *saved = Some(position);
                    }
                }
                Some(Step::Ahead { program, is_positive }) => {
                    let is_present = run(program, text, position, &mut groups.clone(), steps)?.is_some();
                    if is_present != *is_positive {
                        break;
                    }
                }
            }
            at += 1;
        }
    }
    Ok(None)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn found(pattern: &str, text: &str) -> Option<String> {
        let characters: Vec<char> = text.chars().collect();
        let regex = Regex::parse(pattern).unwrap();
        let found = regex.find(&characters, 0).unwrap()?;
        let part = |(start, end): (usize, usize)| characters[start..end].iter().collect::<String>();
        let groups: Vec<String> = found.groups.iter().map(|group| group.map_or_else(|| "-".to_owned(), part)).collect();
        Some(format!("{}:{}", part((found.start, found.end)), groups.join(",")))
    }

    #[test]
    fn matches_and_groups_follow_javascript() {
        for (pattern, text, expected) in [
            ("b+", "abbc", Some("bb:")),
            ("b+?", "abbc", Some("b:")),
            ("^b", "ab", None),
            ("(a)|(b)", "b", Some("b:-,b")),
            ("(a|ab)(c|bcd)(d*)", "abcd", Some("abcd:a,bcd,")),
            ("(?:a)(b)?", "a", Some("a:-")),
            ("a(?!b)", "abac", Some("a:")),
            ("a(?=c)", "abac", Some("a:")),
            ("^0{1,3}", "0000", Some("000:")),
            ("x{2}", "xxx", Some("xx:")),
            ("x{2,}", "axxxx", Some("xxxx:")),
            ("a{b}", "a{b}", Some("a{b}:")),
            ("(:0)+$", "1:0:0", Some(":0:0::0")),
            ("\\s+$", "a \n\t", Some(" \n\t:")),
            ("[^\\d]", "12a", Some("a:")),
            ("[0-9a-zA-Z-_]+", "!a-_9", Some("a-_9:")),
            ("\\S\\W", "a b", Some("a :")),
            (".", "\n", None),
            ("(.*)\\.$", "a.b.", Some("a.b.:a.b")),
            ("[.]", "a.b", Some(".:")),
            ("", "a", Some(":")),
            ("é", "né", Some("é:")),
            ("(a{2})?b", "aab", Some("aab:aa")),
        ] {
            assert_eq!(found(pattern, text).as_deref(), expected, "/{pattern}/ in {text:?}");
        }
    }

    #[test]
    fn unsupported_syntax_is_rejected_and_searches_are_bounded() {
        for (pattern, expected) in [
            ("(", "has a group that is not closed"),
            (")", "closes a group that is not open"),
            ("[a", "has a class that is not closed"),
            ("*", "repeats nothing"),
            ("a{9999}", "has an invalid or excessive repetition"),
            ("(a{1000}){1000}", "has an invalid or excessive repetition"),
            ("a{3,2}", "has an invalid or excessive repetition"),
            ("(?<n>a)", "has an unsupported group type"),
            ("\\1", "has \\1, which is not supported"),
            ("a\\", "ends with a backslash"),
            ("[z-a]", "has an invalid range"),
            (&"(".repeat(99), "is nested too deep"),
        ] {
            let error = Regex::parse(pattern).map(|_| ()).unwrap_err();
            assert!(error.ends_with(expected), "/{pattern}/: {error}");
        }
        let characters: Vec<char> = "a".repeat(200).chars().collect();
        for pattern in ["(a*)*b", "(a|a)*b", "(a*)*"] {
            let outcome = Regex::parse(pattern).unwrap().find(&characters, 0);
            assert_eq!(outcome, Err("a regular expression exceeds the step limit".to_owned()), "{pattern}");
        }
    }
}
