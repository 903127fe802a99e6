//! Bounds the total cost of property transforms in one pass over the inputs, such as a plan or a patch.
//!
//! The budget counts work, so that the same inputs give the same plan on every machine. Using all of it takes a second
//! or two. The time limit is only a backstop.
#![allow(
    clippy::disallowed_methods,
    reason = "the time limit behind the budget of work stops a transform that would never end"
)]

use std::cell::Cell;
use std::time::{Duration, Instant};

use serde_json::{Map as JsonMap, Value as Json};

const MAX_EVALUATIONS: usize = 8192;

/// The total size of the evaluated inputs: one per JSON value, plus one per 64 bytes of a string.
const MAX_WORK: usize = 1 << 20;

const MAX_TIME: Duration = Duration::from_secs(10);

/// The remaining budget of one pass.
#[derive(Debug)]
pub(crate) struct Budget {
    evaluations: Cell<usize>,
    work: Cell<usize>,
    time: Cell<Duration>,
    exhausted: Cell<bool>,
}

impl Default for Budget {
    fn default() -> Self {
        Self {
            evaluations: Cell::new(MAX_EVALUATIONS),
            work: Cell::new(MAX_WORK),
            time: Cell::new(MAX_TIME),
            exhausted: Cell::new(false),
        }
    }
}

impl Budget {
    /// Whether an evaluation was skipped because the budget was exhausted.
    pub(crate) fn has_ended(&self) -> bool {
        self.exhausted.get()
    }

    /// Calls `evaluate` with the remaining milliseconds, unless the budget is exhausted.
    pub(super) fn spend<T>(&self, members: &JsonMap<String, Json>, evaluate: impl FnOnce(usize) -> T) -> Option<T> {
        let work = members.values().map(weight).fold(1, usize::saturating_add);
        let time = self.time.get();
        if self.evaluations.get() == 0 || self.work.get() < work || time.is_zero() {
            self.exhausted.set(true);
            return None;
        }
        self.evaluations.set(self.evaluations.get() - 1);
        self.work.set(self.work.get() - work);
        let start = Instant::now();
        let value = evaluate(usize::try_from(time.as_millis()).unwrap_or(usize::MAX).max(1));
        self.time.set(time.saturating_sub(start.elapsed()));
        Some(value)
    }
}

fn weight(value: &Json) -> usize {
    match value {
        Json::Null | Json::Bool(_) | Json::Number(_) => 1,
        Json::String(text) => 1 + text.len() / 64,
        Json::Array(items) => items.iter().map(weight).fold(1, usize::saturating_add),
        Json::Object(members) => members.values().map(weight).fold(1, usize::saturating_add),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn members(value: Json) -> JsonMap<String, Json> {
        JsonMap::from_iter([("A".to_owned(), value)])
    }

    #[test]
    fn evaluations_and_work_are_limited() {
        for (value, expected) in [
            (json!("a"), MAX_EVALUATIONS),
            (json!(vec!["a"; 1024]), MAX_WORK / 1026),
            (json!({ "a": { "b": [1, 2] } }), MAX_EVALUATIONS),
            (json!("x".repeat(64 * 1024)), MAX_WORK / 1026),
        ] {
            let (budget, members) = (Budget::default(), members(value));
            let evaluated = (0..2 * MAX_EVALUATIONS).filter(|_| budget.spend(&members, |_| ()).is_some()).count();
            assert_eq!(evaluated, expected);
            assert!(budget.has_ended());
        }
    }

    #[test]
    fn remaining_time_is_passed_to_the_evaluator() {
        let budget = Budget::default();
        assert_eq!(budget.spend(&members(json!(1)), |left| left), Some(10_000));
        assert!(!budget.has_ended());
        budget.time.set(Duration::from_millis(1));
        let left = budget.spend(&members(json!(1)), |left| {
            let start = Instant::now();
            while start.elapsed() < Duration::from_millis(2) {}
            left
        });
        assert_eq!((left, budget.spend(&members(json!(1)), |left| left)), (Some(1), None));
        assert!(budget.has_ended());
    }
}
