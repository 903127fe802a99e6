//! The totals of a search against their caps, and the expectations of a saved history.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use super::exception::{EARLY_END_CAP, EXCEPTIONS, Exception, max_count};
use super::history::{History, Step};
use super::session::CRASH;
use super::{Outcome, Summary};

/// The percentage of histories that may fail as they do on the baseline.
const BASELINE_CAP: f64 = 0.5;

/// How many histories needed an exception or ended early.
struct Total {
    count: usize,
    /// As a percentage of the histories.
    cap: f64,
    description: String,
}

impl Outcome {
    /// Describes how the outcome differs from what a saved history expects.
    #[must_use]
    pub fn mismatch(&self, saved: &History) -> Option<String> {
        let expected = BTreeMap::from_iter(saved.0.iter().filter_map(|step| match step {
            Step::Expect(Exception::UncheckedRun, _) if self.uses_cli => None,
            Step::Expect(exception, count) => Some((*exception, *count)),
            _ => None,
        }));
        let mut needed = BTreeMap::new();
        for (_, exception) in &self.exceptions {
            *needed.entry(*exception).or_default() += 1;
        }
        if self.violation.is_some() {
            self.violation.clone()
        } else if self.has_ended_early {
            Some("the history ends early".to_owned())
        } else {
            let lines = History(needed.iter().map(|(exception, count)| Step::Expect(*exception, *count)).collect());
            (needed != expected).then(|| format!("the history needs other exceptions than it lists:\n{lines}"))
        }
    }

    /// The exceptions that the Go provider did not need, although it got past the step at which we did.
    #[must_use]
    pub fn exceptions_beyond_peer(&self) -> BTreeSet<String> {
        let Some(peer) = &self.peer else { return BTreeSet::new() };
        let has_passed = |step: usize| peer.steps > step || (peer.violation.is_none() && !peer.has_ended_early);
        let beyond = self.exceptions.iter().filter(|(step, exception)| has_passed(*step) && !peer.needs(*exception));
        beyond.map(|(_, exception)| exception.name()).collect()
    }

    /// Whether both break one invariant at one step. A crash never counts, because a broken harness fails every provider.
    pub(super) fn fails_like(&self, other: &Self) -> bool {
        self.violation.as_deref().is_some_and(|violation| violation != CRASH)
            && self.violation == other.violation
            && self.steps == other.steps
    }

    fn needs(&self, exception: Exception) -> bool {
        self.exceptions.iter().any(|(_, needed)| *needed == exception)
    }
}

impl Summary<'_> {
    /// Whether no history broke an invariant, except as on the baseline, and no total exceeds its cap.
    #[must_use]
    pub fn has_passed(&self) -> bool {
        self.count(|outcome| outcome.violation.is_some() && !outcome.fails_on_baseline) == 0
            && self.totals().iter().all(|total| total.count <= self.max_count(total))
    }

    fn totals(&self) -> Vec<Total> {
        let exceptions = EXCEPTIONS.iter().map(|(exception, cap, description)| Total {
            count: self.count(|outcome| outcome.needs(*exception) && !outcome.has_ended_early),
            cap: *cap,
            description: format!("{}: {description}", exception.name()),
        });
        let early_ends = Total {
            count: self.count(|outcome| outcome.has_ended_early),
            cap: EARLY_END_CAP,
            description: "ended early, and not counted: `--continue-on-error` has left an invalid state".to_owned(),
        };
        let old_faults = Total {
            count: self.count(|outcome| outcome.fails_on_baseline),
            cap: BASELINE_CAP,
            description: "broke an invariant as the baseline does, if one is given".to_owned(),
        };
        exceptions.chain([early_ends, old_faults]).collect()
    }

    fn max_count(&self, total: &Total) -> usize {
        max_count(total.cap, self.count(|outcome| !outcome.has_ended_early))
    }

    fn count(&self, matches: impl Fn(&Outcome) -> bool) -> usize {
        self.0.iter().filter(|outcome| matches(outcome)).count()
    }

    fn write_comparison(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let compared = self.count(|outcome| outcome.peer.is_some());
        if compared == 0 {
            return Ok(());
        }
        let broken = self.count(|outcome| outcome.peer.as_ref().is_some_and(|peer| peer.violation.is_some()));
        writeln!(
            f,
            "The Go provider ran the {compared} histories that needed an exception or failed, and broke an invariant in {broken}."
        )?;
        let mut numbers = BTreeMap::<String, Vec<usize>>::new();
        for (number, outcome) in self.0.iter().enumerate() {
            let is_kept = outcome.peer.as_ref().is_some_and(|peer| peer.violation.is_none());
            let broken = outcome.violation.clone().filter(|_| is_kept);
            for name in outcome.exceptions_beyond_peer().into_iter().chain(broken) {
                numbers.entry(name).or_default().push(number);
            }
        }
        numbers.iter().try_for_each(|(name, numbers)| writeln!(f, "  only with us: {name}, in histories {numbers:?}"))
    }
}

impl fmt::Display for Summary<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "histories  allowed    cap")?;
        for total in self.totals() {
            let allowed = self.max_count(&total);
            let Total { count, cap, description } = total;
            let excess = if count > allowed { " (OVER THE CAP)" } else { "" };
            writeln!(f, "{count:9}  {allowed:7}  {cap:4.1}%  {description}{excess}")?;
        }
        self.write_comparison(f)?;
        let mut broken = BTreeMap::<String, Vec<usize>>::new();
        for (number, outcome) in self.0.iter().enumerate() {
            let Some(violation) = &outcome.violation else { continue };
            let remark = if outcome.fails_on_baseline { " (also on the baseline)" } else { "" };
            broken.entry(format!("{violation}{remark}")).or_default().push(number);
        }
        for (violation, numbers) in &broken {
            writeln!(f, "broken: {violation}, in histories {numbers:?}")?;
        }
        let complete = self.count(|outcome| !outcome.has_ended_early);
        let commands: usize = self.0.iter().map(|outcome| outcome.commands).sum();
        let failed = self.count(|outcome| outcome.violation.is_some());
        let [consenting, keeping] = [self.count(|it| it.consents > 0), self.count(|it| it.keeps > 0)];
        writeln!(f, "The user answered a refusal with its consent in {consenting}, and kept the data in {keeping}.")?;
        writeln!(f, "{complete} stack histories, {commands} commands: {failed} broke an invariant")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn needing(exceptions: &[(usize, Exception)]) -> Outcome {
        Outcome { exceptions: exceptions.to_vec(), ..Outcome::default() }
    }

    fn broken(violation: &str, steps: usize) -> Outcome {
        Outcome { violation: Some(violation.to_owned()), steps, ..Outcome::default() }
    }

    #[test]
    fn baseline_excuses_only_the_same_violation_at_the_same_step() {
        assert!(broken("lost", 3).fails_like(&broken("lost", 3)));
        for baseline in [broken("lost", 4), broken("stray", 3), Outcome { steps: 3, ..Outcome::default() }] {
            assert!(!broken("lost", 3).fails_like(&baseline));
        }
        assert!(!broken(CRASH, 3).fails_like(&broken(CRASH, 3)));
        assert!(!Summary(&[broken("lost", 3)]).has_passed());
    }

    #[test]
    fn search_fails_above_a_cap() {
        let search = |count, outcome: fn() -> Outcome| {
            let outcomes = Vec::from_iter((0..200).map(|at| if at < count { outcome() } else { Outcome::default() }));
            Summary(&outcomes).has_passed()
        };
        let outcomes: [fn() -> Outcome; 3] = [
            || Outcome { fails_on_baseline: true, ..broken("lost", 3) },
            || needing(&[(1, Exception::SkippedDelete)]),
            || Outcome { has_ended_early: true, ..Outcome::default() },
        ];
        for outcome in outcomes {
            assert!(search(1, outcome));
            assert!(!search(20, outcome));
        }
    }

    #[test]
    fn saved_history_must_list_exactly_its_exceptions_and_finish() {
        let saved = History(vec![Step::Expect(Exception::Retained, 1)]);
        let retained = (1, Exception::Retained);
        assert_eq!(needing(&[retained]).mismatch(&saved), None);
        for exceptions in [&[][..], &[retained, retained], &[retained, (2, Exception::NameTaken)]] {
            assert!(needing(exceptions).mismatch(&saved).is_some(), "{exceptions:?}");
        }
        assert!(Outcome { has_ended_early: true, ..needing(&[retained]) }.mismatch(&saved).is_some());
    }

    #[test]
    fn comparison_covers_only_the_steps_that_the_peer_passed() {
        let peer = Outcome { steps: 5, violation: Some("broken".to_owned()), ..needing(&[(3, Exception::Retained)]) };
        let needed = [(2, Exception::Retained), (4, Exception::NameTaken), (5, Exception::RevertNeedsImport)];
        let outcome = Outcome { peer: Some(Box::new(peer)), ..needing(&needed) };
        assert_eq!(Vec::from_iter(outcome.exceptions_beyond_peer()), ["name-taken"]);
    }
}
