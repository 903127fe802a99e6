//! Runs one command of a history, and interrupts it.

use std::process::Child;
use std::time::{Duration, Instant};

use anyhow::{Result, bail, ensure};

use crate::harness::engine::{plugins, signal};
use crate::harness::sandbox::session::Outcome;
use crate::harness::sandbox::{CliOutput, Sandbox};

const HANG: Duration = Duration::from_secs(120);

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Interruption {
    CtrlC,
    KillProviders,
    /// The engine and its providers, as when a CI job is canceled.
    KillAll,
}

/// The command gets the first interruption that `interrupts` returns. After a kill of the engine, this unlocks the
/// stack and repairs its checkpoint.
pub(super) fn run(
    sandbox: &Sandbox,
    arguments: &[&str],
    mut interrupts: impl FnMut() -> Result<Option<Interruption>>,
) -> Result<CliOutput> {
    let started = Instant::now();
    let mut sent = None;
    let outcome = sandbox.run_watched(arguments, |engine| {
        ensure!(started.elapsed() < HANG, "pulumi {} hangs:", arguments.join(" "));
        if sent.is_none()
            && let Some(interruption) = interrupts()?
        {
            sent = Some(interruption);
            interrupt(engine, interruption)?;
        }
        Ok(())
    })?;
    match outcome {
        Outcome::Finished(output) => Ok(output),
        Outcome::Died(output) if sent == Some(Interruption::KillAll) => {
            std::fs::remove_dir_all(sandbox.backend().join("locks"))?;
            sandbox.repair_checkpoint()?;
            Ok(CliOutput { err: "the engine was killed".to_owned(), ..output })
        }
        Outcome::Died(output) => bail!("pulumi {} crashed:\n{}", arguments.join(" "), output.err),
    }
}

fn interrupt(engine: &mut Child, interruption: Interruption) -> Result<()> {
    match interruption {
        Interruption::CtrlC => signal("INT", &engine.id().to_string())?,
        Interruption::KillProviders => kill_providers(engine),
        Interruption::KillAll => {
            // Neither process may react to the death of the other.
            signal("STOP", &engine.id().to_string())?;
            kill_providers(engine);
            engine.kill()?;
        }
    }
    Ok(())
}

fn kill_providers(engine: &Child) {
    for provider in plugins(engine.id()) {
        // The engine stops the others when the first one dies.
        let _ = signal("KILL", &provider.to_string());
    }
}
