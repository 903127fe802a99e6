//! Aggregates the results of kill tests.

use std::collections::BTreeMap;
use std::fmt;

use super::point::{Step, Victim};

/// The result of rerunning a killed command.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Outcome {
    /// The command finished before the kill point.
    NotReached,
    /// The state reflected every request of the step that AWS had accepted and that had not failed.
    NothingCutOff,
    /// The interrupted work was completed and saved to the state.
    PickedUp,
    /// A resource is missing from the state, but its request token was reported.
    Named,
    /// An unreported resource is missing from the state, or the state has a stale or duplicate entry.
    Lost,
}

/// Counts of kills and affected resources.
#[derive(Debug, Default)]
pub struct Tally {
    kills: BTreeMap<(Step, Victim, Outcome), usize>,
    /// Interrupted creates that are now in the state.
    pub picked_up: usize,
    /// Untracked resources that were reported.
    pub named: usize,
    /// Untracked resources that were not reported.
    pub lost: usize,
    /// Explicitly named resources that were duplicated.
    pub doubled: usize,
    /// Reruns needed beyond the first.
    pub repeated: usize,
    /// Partly written checkpoints that the harness repaired.
    pub torn: usize,
    /// Runs that were killed or interrupted while foreign resources had their names, and that touched none of those.
    pub collisions: usize,
    /// A description of each untracked resource and each stale or duplicate entry.
    pub stories: Vec<String>,
}

impl Outcome {
    const ALL: [(Self, &str); 5] = [
        (Self::NothingCutOff, "nothing pending"),
        (Self::PickedUp, "resumed"),
        (Self::Named, "reported"),
        (Self::Lost, "lost"),
        (Self::NotReached, "not reached"),
    ];
}

impl Tally {
    /// Adds one kill.
    pub fn add(&mut self, step: Step, victim: Victim, outcome: Outcome) {
        *self.kills.entry((step, victim, outcome)).or_default() += 1;
    }

    /// The number of kills that happened.
    #[must_use]
    pub fn points(&self) -> usize {
        let reached = self.kills.iter().filter(|((.., outcome), _)| *outcome != Outcome::NotReached);
        reached.map(|(_, count)| count).sum()
    }

    /// The number of kills with this outcome.
    #[must_use]
    pub fn count(&self, wanted: Outcome) -> usize {
        self.kills.iter().filter(|((.., outcome), _)| *outcome == wanted).map(|(_, count)| count).sum()
    }
}

impl fmt::Display for Tally {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:<10}{:<22}", "step", "killed")?;
        for (_, name) in Outcome::ALL {
            write!(f, "{name:>17}")?;
        }
        writeln!(f)?;
        for step in Step::ALL {
            for victim in [Victim::Provider, Victim::Engine, Victim::EngineAlone] {
                write!(f, "{:<10}{:<22}", step.to_string(), victim.to_string())?;
                for (outcome, _) in Outcome::ALL {
                    write!(f, "{:>17}", self.kills.get(&(step, victim, outcome)).copied().unwrap_or_default())?;
                }
                writeln!(f)?;
            }
        }
        writeln!(
            f,
            "{} kills, {} creates resumed. Untracked resources: {} reported, {} lost, {} duplicated. \
             {} extra reruns, {} engine checkpoints repaired.",
            self.points(),
            self.picked_up,
            self.named,
            self.lost,
            self.doubled,
            self.repeated,
            self.torn
        )?;
        writeln!(
            f,
            "{} more runs were interrupted while foreign resources had their names; none was adopted, changed or deleted.",
            self.collisions
        )?;
        self.stories.iter().try_for_each(|line| writeln!(f, "{line}"))
    }
}

#[cfg(test)]
mod tests {
    use super::{Outcome, Step, Tally, Victim};

    #[test]
    fn unreached_point_is_not_counted() {
        let mut tally = Tally::default();
        tally.add(Step::Create, Victim::Provider, Outcome::PickedUp);
        tally.add(Step::Delete, Victim::Engine, Outcome::NotReached);
        assert_eq!((tally.points(), tally.count(Outcome::PickedUp)), (1, 1));
        assert!(tally.to_string().contains("1 kills"));
    }
}
