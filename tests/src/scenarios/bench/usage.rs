//! Measures the time of a Pulumi command and the CPU and memory of its providers. Requires Linux.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use anyhow::{Result, ensure};

use super::{cpu_nanoseconds, memory_kib};
use crate::harness::engine::{Engine, plugins};
use crate::harness::sandbox::Sandbox;

/// Usage after a process's last sample is not counted.
const SAMPLE_INTERVAL: Duration = Duration::from_millis(10);
/// Scanning for new processes costs more than sampling the known ones.
const SAMPLES_PER_SCAN: usize = 5;

/// The resource usage of one command.
#[derive(Debug, Clone, Copy, Default)]
pub struct Cost {
    /// Wall-clock seconds.
    pub wall: f64,
    /// User and system time of all provider processes, in seconds.
    pub cpu: f64,
    /// The peak resident size in MiB, summed over the provider processes that ran at the same time.
    pub peak: f64,
}

/// Makes the engine save its state only once per command. Otherwise those writes would dominate a large stack's time.
pub(crate) fn skip_checkpoints(sandbox: &mut Sandbox) {
    sandbox.set_env("PULUMI_EXPERIMENTAL", "true");
    sandbox.set_env("PULUMI_SKIP_CHECKPOINTS", "true");
}

/// Runs the CLI, which must succeed.
pub(crate) fn run(sandbox: &Sandbox, arguments: &[&str]) -> Result<Cost> {
    ensure!(cfg!(target_os = "linux"), "measuring CPU time requires Linux's /proc");
    let (started, done) = (Instant::now(), AtomicBool::new(false));
    let engine = Engine::start(sandbox, arguments)?;
    let pid = engine.id();
    std::thread::scope(|scope| {
        let observer = scope.spawn(|| observe(pid, &done));
        let output = engine.wait();
        let wall = started.elapsed().as_secs_f64();
        done.store(true, Ordering::SeqCst);
        let output = output?;
        ensure!(output.ok, "pulumi {} failed:\n{}", arguments.join(" "), output.all());
        Ok(Cost { wall, ..observer.join().unwrap_or_default() })
    })
}

fn observe(engine: u32, done: &AtomicBool) -> Cost {
    let (mut nanoseconds, mut peak_kib) = (BTreeMap::<u32, u64>::new(), 0);
    for sample in (0_usize..).take_while(|_| !done.load(Ordering::SeqCst)) {
        if sample.is_multiple_of(SAMPLES_PER_SCAN) {
            for pid in plugins(engine) {
                nanoseconds.entry(pid).or_default();
            }
        }
        for (pid, used) in &mut nanoseconds {
            *used = cpu_nanoseconds(*pid).max(*used);
        }
        peak_kib = nanoseconds.keys().map(|pid| memory_kib(*pid, "VmHWM")).sum::<u64>().max(peak_kib);
        std::thread::park_timeout(SAMPLE_INTERVAL);
    }
    Cost { wall: 0.0, cpu: nanoseconds.values().sum::<u64>() as f64 / 1e9, peak: peak_kib as f64 / 1024.0 }
}
