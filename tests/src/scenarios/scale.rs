//! Measures provider CPU and memory while the engine creates, updates and destroys a large stack. Requires Linux.

use std::fmt::Write as _;
use std::path::PathBuf;

use anyhow::{Result, ensure};

use crate::harness::cloud::Cloud;
use crate::harness::sandbox::Sandbox;
use crate::scenarios::bench::programs::independent as program;
pub use crate::scenarios::bench::usage::Cost;
use crate::scenarios::bench::usage::{run, skip_checkpoints};

/// A provider to measure.
#[derive(Debug, Clone)]
pub struct Side {
    /// The plugin's version, under which it is installed.
    pub version: String,
    /// The plugin's executable.
    pub binary: PathBuf,
}

/// The costs of `up`, of `up` with a change of every resource, and of `destroy`.
pub type Costs = [(&'static str, Cost); 3];

/// Creates, updates and destroys `count` resources of four types, half of them with generated names, 256 at once. `profile`
/// is the emulator's.
pub fn measure(side: &Side, count: usize, profile: &str, seed: u64) -> Result<Costs> {
    let cloud = Cloud::start_with(profile, seed)?;
    let mut sandbox = Sandbox::of_text(&program(count, "first"), cloud.url())?;
    sandbox.use_plugin(&side.version, &side.binary)?;
    skip_checkpoints(&mut sandbox);
    let up = ["up", "--yes", "--skip-preview", "--suppress-progress", "--parallel", "256"];
    let created = run(&sandbox, &up)?;
    ensure_count(&sandbox, &cloud, count)?;

    cloud.clear_log()?;
    sandbox.write_program(&program(count, "second"))?;
    let updated = run(&sandbox, &up)?;
    ensure_count(&sandbox, &cloud, count)?;
    let changed = cloud.all_resources()?.iter().filter(|(.., model)| model.to_string().contains("second")).count();
    ensure!(changed == count, "{changed} of {count} resources were updated");

    let destroyed = run(&sandbox, &["destroy", "--yes", "--skip-preview", "--suppress-progress", "--parallel", "256"])?;
    ensure_count(&sandbox, &cloud, 0)?;
    Ok([("create", created), ("update", updated), ("destroy", destroyed)])
}

fn ensure_count(sandbox: &Sandbox, cloud: &Cloud, count: usize) -> Result<()> {
    let (state, live) = (sandbox.state()?.len(), cloud.all_resources()?.len());
    ensure!((state, live) == (count, count), "the state has {state}, the cloud {live} of {count} resources");
    Ok(())
}

/// One line for each command and provider, ours first; with ratios when there are two providers.
#[must_use]
pub fn table(count: usize, sides: &[Costs]) -> String {
    let mut text = format!("{count} resources{:>24}{:>12}{:>14}\n", "wall (s)", "CPU (s)", "peak (MiB)");
    for step in 0..3 {
        for (side, costs) in ["Rust", "Go"].iter().zip(sides) {
            let (name, cost) = costs[step];
            let _ = writeln!(
                text,
                "{:<18}{:>20.2}{:>12.2}{:>14.1}",
                format!("{name}, {side}"),
                cost.wall,
                cost.cpu,
                cost.peak
            );
        }
        if let [ours, theirs] = sides {
            let (ours, theirs) = (ours[step].1, theirs[step].1);
            let _ = writeln!(
                text,
                "{:<18}{:>20.3}{:>12.3}{:>14.3}",
                "   ratio",
                ours.wall / theirs.wall,
                ours.cpu / theirs.cpu,
                ours.peak / theirs.peak
            );
        }
    }
    text
}

#[cfg(test)]
mod tests {
    use super::{Cost, program, table};

    #[test]
    fn program_has_the_requested_size() {
        assert_eq!(program(9, "first").matches("type: aws-native:").count(), 9);
    }

    #[test]
    fn ratios_are_shown_for_two_sides() {
        let costs = |cpu| ["create", "update", "destroy"].map(|name| (name, Cost { wall: 1.0, cpu, peak: 2.0 }));
        assert!(table(4, &[costs(1.0), costs(4.0)]).contains("0.250"));
        assert!(!table(4, &[costs(1.0)]).contains("ratio"));
    }
}
