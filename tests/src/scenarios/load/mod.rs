//! A load generator for the emulator, using persistent connections.

pub mod client;
pub mod phases;

use anyhow::{Context, Result, ensure};
use serde_json::Value as Json;
use std::io::{BufRead, BufReader};
use std::net::SocketAddr;
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

/// Latencies and throughput of a batch of calls.
#[derive(Debug, Clone, Default)]
pub struct Latencies {
    /// Microseconds of each call, sorted.
    micros: Vec<u32>,
    /// From the first call to the end of the last.
    pub elapsed: Duration,
}

impl Latencies {
    /// Creates the statistics from unsorted latencies.
    #[must_use]
    pub fn new(mut micros: Vec<u32>, elapsed: Duration) -> Latencies {
        micros.sort_unstable();
        Latencies { micros, elapsed }
    }

    /// The number of calls.
    #[must_use]
    pub fn count(&self) -> usize {
        self.micros.len()
    }

    /// Calls per second.
    #[must_use]
    pub fn rate(&self) -> f64 {
        self.micros.len() as f64 / self.elapsed.as_secs_f64().max(f64::EPSILON)
    }

    /// The latency in milliseconds at quantile `share` (0 to 1), or 0 without calls.
    #[must_use]
    pub fn within(&self, share: f64) -> f64 {
        let last = self.micros.len().saturating_sub(1);
        let at = (last as f64 * share.clamp(0.0, 1.0)).round() as usize;
        f64::from(self.micros.get(at).copied().unwrap_or_default()) / 1000.0
    }
}

/// A running emulator.
pub struct EmulatorProcess {
    process: Child,
    /// The listen address.
    pub address: SocketAddr,
    /// From the start of the process to the ready line.
    pub ready: Duration,
}

impl EmulatorProcess {
    /// Starts an emulator and waits for its ready line.
    pub fn start(program: &Path, flags: &[&str]) -> Result<EmulatorProcess> {
        let began = Instant::now();
        let mut process = Command::new(program)
            .args(["--port", "0", "--json"])
            .args(flags)
            .stdout(Stdio::piped())
            .spawn()
            .with_context(|| format!("starting {}", program.display()))?;
        let stdout = process.stdout.take().context("the emulator has no standard output")?;
        let mut line = String::new();
        BufReader::new(stdout).read_line(&mut line)?;
        let ready = began.elapsed();
        let output: Json = serde_json::from_str(&line).with_context(|| format!("the emulator printed {line:?}"))?;
        let address = output["url"].as_str().and_then(|url| url.strip_prefix("http://")).context("no address")?;
        Ok(EmulatorProcess { address: address.parse()?, process, ready })
    }

    /// The resident memory of the process in KiB.
    #[must_use]
    pub fn memory_kib(&self) -> u64 {
        crate::scenarios::bench::memory_kib(self.process.id(), "VmRSS")
    }

    /// Stops the emulator gracefully and checks its exit status.
    pub fn stop(mut self) -> Result<()> {
        let status = Command::new("kill").arg(self.process.id().to_string()).status()?;
        ensure!(status.success(), "failed to signal the emulator");
        let ended = self.process.wait()?;
        ensure!(ended.success(), "the emulator ended with {ended}");
        Ok(())
    }
}

impl Drop for EmulatorProcess {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn computes_rate_and_quantiles() {
        let latencies = Latencies::new((1..=1_000).rev().collect(), Duration::from_secs(2));
        assert!(latencies.count() == 1_000 && (latencies.rate() - 500.0).abs() < 1e-9);
        for (share, expected) in [(0.0, 0.001), (0.5, 0.501), (0.99, 0.990), (1.0, 1.0)] {
            assert!((latencies.within(share) - expected).abs() < 0.002, "{share}");
        }
        assert!(Latencies::default().within(0.5).abs() < f64::EPSILON);
    }
}
