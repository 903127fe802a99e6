//! Compares whole Pulumi commands.

use std::path::{Path, PathBuf};

use anyhow::Result;
use serde_json::{Value as Json, json};
use tests::scenarios::bench::commands::{Comparison, Scenario, time_to_create};
use tests::scenarios::bench::median;
use tests::scenarios::bench::table::Row;

use crate::rounds::combine;

/// The numbers of resources in a small and in a large stack.
const SIZES: [usize; 2] = [20, 1000];
/// With instant handlers, a command takes only seconds, so one run says little.
const ROUNDS: usize = 5;

/// Runs scenarios, and collects their results for the table and the chart.
pub(crate) struct Commands<'a> {
    pub null_provider: &'a Path,
    /// Our binary, followed by the Go provider's if there is one.
    pub providers: &'a [PathBuf],
    pub results: Vec<Comparison>,
}

impl Commands<'_> {
    pub(crate) fn stacks(&mut self) -> Result<Vec<Row>> {
        let [small, large] = SIZES.map(Scenario::Lifecycle);
        self.measure(small, &small.profile(), ROUNDS)?;
        let rounds = self.measure(large, &large.profile(), ROUNDS)?;
        let [_preview, up, refresh, destroy, update] = std::array::from_fn(|step| step);
        let cpu = |round: &[Comparison], provider: usize| -> Option<f64> {
            [up, update, refresh, destroy].iter().map(|step| Some(round[*step].providers.get(provider)?.cost.cpu)).sum()
        };
        let cpu = rounds.iter().map(|round| (cpu(round, 0).unwrap_or_default(), cpu(round, 1)));
        Ok(vec![
            combine("up, update, refresh and destroy, CPU (s)", cpu),
            beside_floor("up / floor (s)", &rounds, up),
            beside_floor("update / floor (s)", &rounds, update),
            beside_floor("destroy / floor (s)", &rounds, destroy),
        ])
    }

    /// The same commands with handlers that take one to five seconds, and under AWS's rate limits. They mostly wait.
    ///
    /// Their floor is only the engine's time, so they stay out of the chart, which shows multiples of the floor.
    pub(crate) fn realistic_stacks(&mut self) -> Result<Vec<Comparison>> {
        let charted = self.results.len();
        for (size, rounds) in SIZES.into_iter().zip([3, 1]) {
            self.measure(Scenario::Lifecycle(size), &json!({"extends": "realistic"}), rounds)?;
        }
        Ok(self.results.split_off(charted))
    }

    /// Measures a scenario that has one command.
    pub(crate) fn single(&mut self, what: &'static str, scenario: Scenario) -> Result<Row> {
        Ok(beside_floor(what, &self.measure(scenario, &scenario.profile(), 1)?, 0))
    }

    /// Returns the commands of each round. The table gets the first round, with the median times of all.
    fn measure(&mut self, scenario: Scenario, profile: &Json, rounds: usize) -> Result<Vec<Vec<Comparison>>> {
        let round = |number| {
            crate::progress(&format!("{scenario}, round {number} of {rounds}"));
            scenario.compare_in(profile, self.null_provider, self.providers)
        };
        let rounds: Vec<_> = (1..=rounds).map(round).collect::<Result<_>>()?;
        let mut commands = rounds[0].clone();
        for (step, command) in commands.iter_mut().enumerate() {
            let samples = || rounds.iter().map(|round| &round[step]);
            command.floor = median(samples().map(|sample| sample.floor).collect());
            for (provider, run) in command.providers.iter_mut().enumerate() {
                run.cost.wall = median(samples().map(|sample| sample.providers[provider].cost.wall).collect());
                run.cost.cpu = median(samples().map(|sample| sample.providers[provider].cost.cpu).collect());
            }
        }
        self.results.extend(commands);
        Ok(rounds)
    }
}

/// Compares higher values of `--parallel` with the engine's default on four cores.
pub(crate) fn parallel(provider: &Path) -> Result<Vec<Row>> {
    crate::progress("--parallel");
    let seconds = |parallel| time_to_create(provider, 200, parallel);
    let default = seconds(16)?;
    let row = |what, ours| Row { what, ours, peer: Some(default), target: None };
    Ok(vec![
        row("200 creates, --parallel 64 / 16 (s)", seconds(64)?),
        row("200 creates, --parallel 200 / 16 (s)", seconds(200)?),
    ])
}

fn beside_floor(what: &'static str, rounds: &[Vec<Comparison>], step: usize) -> Row {
    combine(what, rounds.iter().map(|round| (round[step].providers[0].cost.wall, Some(round[step].floor))))
}
