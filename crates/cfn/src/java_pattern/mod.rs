//! A matcher for Java regular expressions, the dialect of resource schemas.
//!
//! Supports ASCII classes, nested and intersected classes, possessive quantifiers, lookaround, and `$` before a final
//! line break. It only reports whether a match exists. Memoization prevents catastrophic backtracking, and a search
//! that exceeds the work limit returns no result.
//!
//! [`crate::pattern`] generates matching strings.

mod class;
mod parse;
mod program;

use program::Program;

/// Maximum input length, in characters.
pub const LONGEST_TEXT: usize = 16 * 1024;

/// A compiled regular expression.
#[derive(Debug)]
pub struct Pattern {
    program: Program,
}

impl Pattern {
    /// Whether the pattern matches anywhere in `text`, or `None` if a size or work limit is exceeded.
    pub fn is_found(&self, text: &str) -> Option<bool> {
        let mut points = Vec::with_capacity(text.len().min(LONGEST_TEXT + 1));
        points.extend(text.chars().take(LONGEST_TEXT + 1).map(u32::from));
        if points.len() > LONGEST_TEXT {
            return None;
        }
        self.program.is_found(&points)
    }
}

/// Compiles a pattern. Returns `None` if it is invalid, too large, or uses unsupported syntax such as
/// backreferences.
pub fn compile(pattern: &str) -> Option<Pattern> {
    // Some patterns were written for a dialect without nested classes.
    let tree = parse::parse(pattern, true).or_else(|| parse::parse(pattern, false))?;
    Some(Pattern { program: Program::of(&tree)? })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn matches_like_java() {
        for (pattern, text, expected) in [
            ("b", "abc", true),
            ("^b", "abc", false),
            ("", "", true),
            ("^(?!aws)[a-z]+$", "aws", false),
            ("^(?!aws)[a-z]+$", "azure", true),
            ("(?<=a)b", "ab", true),
            ("(?<!a)b", "ab", false),
            ("^[\\p{L}0-9 ]*$", "Zürich 1", true),
            ("^[\\w+=,.@-]++$", "a-b", true),
            ("^a++a$", "aaa", false),
            ("^(?>a|ab)c$", "abc", false),
            ("^a+?a$", "aaa", true),
            ("^[\\p{L}\\p{Z}\\-]+$", "Zürich-x", true),
            ("^[\\p{L}]+$", "p{L}", false),
            ("^\\P{C}*$", "a\u{1}", false),
            ("\\A[a-z]{1,3}\\Z", "abc\n", true),
            ("\\A[a-z]{1,3}\\z", "abc\n", false),
            ("^abc$", "abc\n", true),
            ("^abc$", "abc\r\n", true),
            ("^abc$", "abc\n\n", false),
            ("^.$", "\n", false),
            ("(?s).+", "a\nb", true),
            ("^(?s).+$", "a\nb", true),
            ("(?i)^abc$", "ABC", true),
            ("^(?i:a)b$", "Ab", true),
            ("^(?i:a)b$", "AB", false),
            ("(?i)^[a-c]$", "B", true),
            ("^\\p{Print}+$", "a b", true),
            ("^[\\p{Graph}\\x20]+$", "a b", true),
            ("^[a-z&&[^b]]$", "b", false),
            ("^[a-z&&[^b]]$", "c", true),
            ("^[a-c[x-z]]+$", "ax", true),
            ("^[^a-c[x-z]]+$", "x", false),
            ("^[\\w-.]+$", "a-.", true),
            ("^[-a]$", "-", true),
            ("^[a-]$", "-", true),
            ("^\\d$", "٣", false),
            ("^\\w$", "é", false),
            ("\\bfoo\\b", "a foo b", true),
            ("^[\\u0020-\\uD7FF\\uE000-\\uFFFD\\uD800\\uDC00-\\uDBFF\\uDFFF]*$", "a😀", true),
            ("^\\Qa.b\\E$", "a.b", true),
            ("^\\Qa.b\\E$", "axb", false),
            ("^\\Qab\\E*$", "abbb", true),
            ("(?i)^[^a]$", "A", false),
            ("(?i)^[^a]$", "b", true),
            ("^[\\040-\\0176]+$", "a ~", true),
            ("^\\0400$", " 0", true),
            ("^\\cJ$", "\n", true),
            ("^a{2,3}$", "aaaa", false),
            ("^(ab){2,3}$", "ababab", true),
            ("^(ab){2}$", "ababab", false),
            ("^[a-z]{1,63}$", &"a".repeat(64), false),
            ("^[a-z]{3,}$", &"a".repeat(64), true),
            ("^([a-z]|[0-9])*$", "a1b2", true),
            ("^$|^a$", "a", true),
            ("^{x}$", "{x}", true),
            ("^\\{x\\}$", "{x}", true),
            ("^[^/]+/(a|b)/?$", "x/b/", true),
        ] {
            assert_eq!(
                compile(pattern).and_then(|compiled| compiled.is_found(text)),
                Some(expected),
                "{pattern:?} in {text:?}"
            );
        }
    }

    #[test]
    fn backtracking_is_bounded() {
        let long = "a".repeat(10_000);
        for pattern in ["^([0-9a-f]+)+!$", "^(a|a)*$!", "(a*)*b", "(.*)(.*)(.*)(.*)x", "^(([a-z])+.)+[A-Z]([a-z])+$"] {
            let found = compile(pattern).and_then(|compiled| compiled.is_found(&long));
            assert_eq!(found, Some(false), "{pattern:?}");
        }
        let found = compile("^a$").and_then(|compiled| compiled.is_found(&"a".repeat(LONGEST_TEXT + 1)));
        assert_eq!(found, None);
    }

    #[test]
    fn invalid_patterns_do_not_compile() {
        let nested = "(".repeat(1_000);
        for pattern in
            ["(", ")", "[a-z", "a{3,2}", "*", "(a)\\1", "\\p{Klingon}", "[z-a]", "((a{999}){999}){999}", &nested]
        {
            assert!(compile(pattern).is_none(), "{pattern:?}");
        }
    }
}
