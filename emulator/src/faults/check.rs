//! Validates fault rules. Persisted rules are not validated again, so older state stays readable.

use super::Rule;
use super::action::{Action, Throttling};
use crate::schema::InstancePath;

/// HTTP error statuses.
const STATUSES: std::ops::RangeInclusive<u16> = 400..=599;

/// Allowed duration multipliers.
const FACTORS: std::ops::RangeInclusive<f64> = 0.0..=1000.0;

impl Rule {
    /// Validates the rule.
    ///
    /// # Errors
    ///
    /// Returns a message that starts with the name of the invalid condition or action.
    pub fn check(&self) -> Result<(), String> {
        let when = &self.when;
        ensure(when.nth != Some(0), "nth: must be at least 1")?;
        ensure(when.every != Some(0), "every: must be at least 1")?;
        ensure(when.nth.is_none_or(|nth| nth > when.after), "nth: must be greater than `after`")?;
        ensure(!when.operation.is_empty(), "operation: must not be empty; omit it to match all operations")?;
        if let (Some(from), Some(until)) = (when.from, when.until) {
            ensure(from < until, &format!("until: {until} must be later than `from`, which is {from}"))?;
        }
        ensure((0.0..=1.0).contains(&when.probability), "probability: expected a number from 0 to 1")?;
        self.then.check()
    }
}

impl Action {
    fn check(&self) -> Result<(), String> {
        match self {
            Action::Throttle(throttling) => check_throttling(throttling),
            Action::Error(error) => check_status("error", error.status),
            Action::PollError(error) => check_status("poll-error", error.status),
            Action::Slow(slow) => {
                ensure(FACTORS.contains(&slow.factor), "slow: factor: expected a number from 0 to 1000")
            }
            Action::Drop(discarded) => check_paths("drop", &discarded.paths),
            Action::RejectReadback(readback) => check_paths("reject-readback", std::slice::from_ref(&readback.path)),
            Action::Recase(recase) => check_paths("recase", &recase.paths),
            Action::Fail(_)
            | Action::AlreadyExistsLie(_)
            | Action::NotFoundAfterCreate(_)
            | Action::StaleRead(_)
            | Action::Stuck(_)
            | Action::Sparse
            | Action::Reorder
            | Action::Hook(_)
            | Action::Delay(_)
            | Action::Hang(_)
            | Action::Reset(_)
            | Action::Truncate(_)
            | Action::Twice => Ok(()),
        }
    }
}

fn check_throttling(throttling: &Throttling) -> Result<(), String> {
    let is_rate = |rate: f64| rate.is_finite() && rate > 0.0;
    let text = "throttle: rate: must be positive; omit it to reject every call";
    ensure(throttling.rate.is_none_or(is_rate), text)?;
    // A burst below 1 would reject every call.
    let is_burst = |burst: f64| burst.is_finite() && burst >= 1.0;
    ensure(throttling.burst.is_none_or(is_burst), "throttle: burst: must be at least 1")?;
    let is_useless = throttling.burst.is_some() && throttling.rate.is_none();
    ensure(!is_useless, "throttle: burst: requires a rate")
}

fn check_status(action: &str, status: Option<u16>) -> Result<(), String> {
    let is_error = status.is_none_or(|status| STATUSES.contains(&status));
    ensure(is_error, &format!("{action}: status: expected an error status from 400 to 599"))
}

fn check_paths(action: &str, paths: &[String]) -> Result<(), String> {
    ensure(!paths.is_empty(), &format!("{action}: paths: must not be empty"))?;
    match paths.iter().find(|path| InstancePath::parse(path).is_none()) {
        Some(path) => Err(format!("{action}: {path:?} is not a property path like /properties/Name")),
        None => Ok(()),
    }
}

fn ensure(condition: bool, text: &str) -> Result<(), String> {
    if condition { Ok(()) } else { Err(text.to_owned()) }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests may panic")]

    use super::*;

    #[test]
    fn invalid_rules_are_rejected() {
        for (text, expected) in [
            ("then: twice", ""),
            ("{ when: { nth: 1, every: 1, from: 1s, until: 2s }, then: { slow: { factor: 1000 } } }", ""),
            ("then: { throttle: {} }", ""),
            ("then: { throttle: { rate: 0.5 } }", ""),
            ("{ when: { nth: 0 }, then: twice }", "nth: must be at least 1"),
            ("{ when: { nth: 2, after: 2 }, then: twice }", "nth: must be greater"),
            ("{ when: { every: 0 }, then: twice }", "every: "),
            ("{ when: { operation: [] }, then: twice }", "operation: must not be empty"),
            ("{ when: { from: 5m, until: 1s }, then: twice }", "until: 1s must be later than `from`, which is 300s"),
            ("{ when: { from: 1s, until: 1s }, then: twice }", "until: "),
            ("then: { throttle: { rate: 0 } }", "throttle: rate: "),
            ("then: { throttle: { rate: -1 } }", "throttle: rate: "),
            ("then: { throttle: { rate: .nan } }", "throttle: rate: "),
            ("then: { throttle: { rate: .inf } }", "throttle: rate: "),
            ("then: { throttle: { rate: 2, burst: 0.5 } }", "throttle: burst: must be at least 1"),
            ("then: { throttle: { burst: 2 } }", "throttle: burst: requires"),
            ("then: { slow: { factor: -1 } }", "slow: factor: "),
            ("then: { slow: { factor: .nan } }", "slow: factor: "),
            ("then: { slow: { factor: 1001 } }", "slow: factor: "),
            ("then: { drop: { paths: [] } }", "drop: paths: "),
            ("then: { reject-readback: { path: '' } }", "reject-readback: \"\" is not a property path"),
            ("then: { recase: { paths: [/properties/A, ''], to: upper } }", "recase: \"\" is not a property path"),
        ] {
            check(text, expected);
        }
        for status in [0, 99, 100, 101, 199, 200, 204, 304, 399, 600, 1000] {
            check(&format!("then: {{ error: {{ code: ThrottlingException, status: {status} }} }}"), "error: status: ");
            check(&format!("then: {{ poll-error: {{ status: {status} }} }}"), "poll-error: status: ");
        }
        check("then: { poll-error: { status: 400 } }", "");
        check("then: { poll-error: { status: 599 } }", "");
    }

    #[track_caller]
    fn check(text: &str, expected: &str) {
        let rules = Rule::read(text).unwrap();
        let message = rules.iter().map(Rule::check).find_map(Result::err).unwrap_or_default();
        assert!(message.starts_with(expected) && message.is_empty() == expected.is_empty(), "{text}: {message}");
    }
}
