//! Black-box benchmarks of a provider and a generator.
//!
//! Repeated measurements alternate between our binaries and the Go ones, so their ratios are robust to noise.

pub mod commands;
pub mod generator;
pub mod large;
pub mod mistakes;
pub(crate) mod programs;
pub mod provider;
pub mod report;
mod stack;
pub mod table;
pub mod throughput;
pub(crate) mod usage;

use std::path::{Path, PathBuf};

/// A value in KiB from `/proc/PID/status` (`VmRSS`, `VmHWM`); 0 when the process is gone.
#[must_use]
pub fn memory_kib(pid: u32, key: &str) -> u64 {
    let status = std::fs::read_to_string(format!("/proc/{pid}/status")).unwrap_or_default();
    let line = status.lines().find_map(|line| line.strip_prefix(key)?.strip_prefix(':'));
    line.and_then(|rest| rest.split_whitespace().next()?.parse().ok()).unwrap_or_default()
}

/// CPU time of a process's live threads, in nanoseconds.
#[must_use]
pub fn cpu_nanoseconds(pid: u32) -> u64 {
    threads(pid).filter_map(|thread| thread_nanoseconds(&thread)).sum()
}

/// The median (the upper one of an even count), or 0 for no values.
#[must_use]
pub fn median(mut values: Vec<f64>) -> f64 {
    values.sort_by(f64::total_cmp);
    values.get(values.len() / 2).copied().unwrap_or_default()
}

/// The folders of a process's live threads in `/proc`.
fn threads(pid: u32) -> impl Iterator<Item = PathBuf> {
    std::fs::read_dir(format!("/proc/{pid}/task")).into_iter().flatten().flatten().map(|thread| thread.path())
}

fn thread_nanoseconds(thread: &Path) -> Option<u64> {
    std::fs::read_to_string(thread.join("schedstat")).ok()?.split_whitespace().next()?.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::{cpu_nanoseconds, median};

    #[test]
    fn missing_process_has_no_cpu_time() {
        assert_eq!(cpu_nanoseconds(u32::MAX), 0);
    }

    #[test]
    fn median_is_the_middle() {
        assert!((median(vec![3.0, 1.0, 2.0]) - 2.0).abs() < f64::EPSILON);
        assert!(median(Vec::new()).abs() < f64::EPSILON);
    }
}
