//! Caches compiled schema patterns. Those that `cfn::java_pattern` cannot compile are reported and accept everything.

use std::collections::HashMap;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, PoisonError};

use cfn::java_pattern::{self, Pattern};

/// The compiled expressions, `None` for those that do not compile.
#[derive(Debug, Default)]
pub(crate) struct Patterns {
    compiled: Mutex<HashMap<String, Option<Arc<Pattern>>>>,
    aborted: AtomicU64,
}

impl Patterns {
    /// Searches for a pattern in `text`. Returns true if it does not compile or exceeds a size or work limit.
    pub(crate) fn is_found(&self, pattern: &str, text: &str) -> bool {
        let Some(compiled) = self.get(pattern) else { return true };
        compiled.is_found(text).unwrap_or_else(|| {
            self.aborted.fetch_add(1, Ordering::Relaxed);
            tracing::debug!(pattern, "pattern search exceeded its work limit; assuming a match");
            true
        })
    }

    fn get(&self, pattern: &str) -> Option<Arc<Pattern>> {
        let mut compiled = self.compiled.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(known) = compiled.get(pattern) {
            return known.clone();
        }
        let result = java_pattern::compile(pattern).map(Arc::new);
        if result.is_none() {
            tracing::debug!(pattern, "pattern does not compile and is not checked");
        }
        compiled.insert(pattern.to_owned(), result.clone());
        result
    }

    /// Returns the number of searches that exceeded a size or work limit.
    pub(crate) fn aborted(&self) -> u64 {
        self.aborted.load(Ordering::Relaxed)
    }

    /// Returns the patterns that have failed to compile so far, sorted.
    pub(crate) fn skipped(&self) -> Vec<String> {
        let compiled = self.compiled.lock().unwrap_or_else(PoisonError::into_inner);
        let mut skipped: Vec<String> =
            compiled.iter().filter(|(_, regex)| regex.is_none()).map(|(pattern, _)| pattern.clone()).collect();
        skipped.sort();
        skipped
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn patterns_are_unanchored_and_invalid_ones_accept_everything() {
        let patterns = Patterns::default();
        for (pattern, text, expected) in [("b", "abc", true), ("^b", "abc", false), ("(", "whatever", true)] {
            assert_eq!(patterns.is_found(pattern, text), expected, "{pattern:?} in {text:?}");
        }
        assert_eq!(patterns.skipped(), ["("]);
        assert!(patterns.is_found("^a$", &"a".repeat(java_pattern::LONGEST_TEXT + 1)));
        assert_eq!(patterns.aborted(), 1);
    }
}
