//! Compares whole Pulumi commands.

use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result};
use tests::scenarios::bench::commands::{Comparison, Scenario};
use tests::scenarios::bench::median;
use tests::scenarios::bench::table::Row;

/// The commands of a large stack take only seconds, so one run says little.
const LARGE_STACK_ROUNDS: usize = 3;

/// Runs scenarios, and collects their results for the table and the chart.
pub(crate) struct Commands<'a> {
    pub null_provider: &'a Path,
    /// Our binary, followed by the Go provider's if there is one.
    pub providers: &'a [PathBuf],
    pub results: Vec<Comparison>,
}

impl Commands<'_> {
    pub(crate) fn stacks(&mut self) -> Result<Vec<Row>> {
        self.measure(Scenario::Lifecycle(100), 1)?;
        let commands = self.measure(Scenario::Lifecycle(1000), LARGE_STACK_ROUNDS)?;
        let [_preview, up, refresh, destroy, update] = commands.first_chunk().context("a command is missing")?;
        let cpu = |provider: usize| -> Option<f64> {
            [up, update, refresh, destroy].iter().map(|command| Some(command.providers.get(provider)?.cost.cpu)).sum()
        };
        let ours = cpu(0).context("no provider was measured")?;
        Ok(vec![
            Row { what: "up, update, refresh and destroy, CPU (s)", ours, peer: cpu(1), target: None },
            beside_floor("up / floor (s)", up),
            beside_floor("update / floor (s)", update),
            beside_floor("destroy / floor (s)", destroy),
        ])
    }

    /// Measures a scenario that has one command.
    pub(crate) fn single(&mut self, what: &'static str, scenario: Scenario) -> Result<Row> {
        Ok(beside_floor(what, &self.measure(scenario, 1)?[0]))
    }

    /// Returns the first round, with the median times of all rounds.
    fn measure(&mut self, scenario: Scenario, rounds: usize) -> Result<Vec<Comparison>> {
        let round = |number| {
            crate::progress(&format!("{scenario}, round {number} of {rounds}"));
            scenario.compare(self.null_provider, self.providers)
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
        self.results.extend_from_slice(&commands);
        Ok(commands)
    }
}

fn beside_floor(what: &'static str, command: &Comparison) -> Row {
    Row { what, ours: command.providers[0].cost.wall, peer: Some(command.floor), target: None }
}
