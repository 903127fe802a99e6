//! Seeded kill points.

use std::fmt;

use crate::harness::random::Random;

/// The process to kill.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Victim {
    /// The plugin; the engine sees its connection break.
    Provider,
    /// The CLI, and its plugin with it.
    Engine,
    /// The CLI and its language host; the plugin keeps running.
    EngineAlone,
}

/// The command to interrupt.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Step {
    /// `up` of a new stack.
    Create,
    /// `up` after a change of nearly every resource.
    Update,
    /// `destroy`.
    Delete,
}

/// The stage of the call at which the kill happens.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Moment {
    /// Before the emulator receives the request.
    BeforeTheCloud,
    /// After the emulator accepts it, before the response.
    BeforeTheAnswer,
    /// Right after the response.
    AfterTheAnswer,
    /// At the next call or after 50 ms, once the provider has processed the response.
    Later,
}

/// One kill.
#[derive(Debug, Clone, Copy)]
pub struct Point {
    /// The process to kill.
    pub victim: Victim,
    /// The command to interrupt.
    pub step: Step,
    /// The 1-based index of the call.
    pub call: usize,
    /// The stage of the call at which the kill happens.
    pub moment: Moment,
}

impl Step {
    /// All steps, in order.
    pub const ALL: [Self; 3] = [Self::Create, Self::Update, Self::Delete];
}

impl Moment {
    const ALL: [Self; 4] = [Self::BeforeTheCloud, Self::BeforeTheAnswer, Self::AfterTheAnswer, Self::Later];
}

impl fmt::Display for Victim {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Provider => "provider",
            Self::Engine => "engine and provider",
            Self::EngineAlone => "engine alone",
        })
    }
}

impl fmt::Display for Step {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Create => "create",
            Self::Update => "update",
            Self::Delete => "delete",
        })
    }
}

impl Point {
    /// Picks one of the step's `calls` at random. Moments and victims rotate with `number`; half of the kills hit the
    /// provider.
    pub fn draw(random: &mut Random, step: Step, calls: usize, number: usize) -> Self {
        let turn = number + step as usize;
        let victim = match (turn / Moment::ALL.len()) % 4 {
            0 | 2 => Victim::Provider,
            1 => Victim::Engine,
            _ => Victim::EngineAlone,
        };
        Self { victim, step, call: 1 + random.below(calls), moment: Moment::ALL[turn % Moment::ALL.len()] }
    }
}

#[cfg(test)]
mod tests {
    use super::{Moment, Point, Random, Step, Victim};

    #[test]
    fn covers_every_victim_and_moment() {
        let mut random = Random::new(7);
        let points: Vec<_> = (0..16).map(|number| Point::draw(&mut random, Step::Update, 9, number)).collect();
        for victim in [Victim::Provider, Victim::Engine, Victim::EngineAlone] {
            for moment in Moment::ALL {
                assert!(points.iter().any(|point| point.victim == victim && point.moment == moment));
            }
        }
        assert!(points.iter().all(|point| (1..=9).contains(&point.call)));
        let mut again = Random::new(7);
        assert!((0..16).all(|number| Point::draw(&mut again, Step::Update, 9, number).call == points[number].call));
    }
}
