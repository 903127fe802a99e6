//! `make bench-emulator`: measures the emulator's throughput, latency, memory and startup time.
//!
//! It reports them with the state in memory and on disk; `LOAD="--held 1000 --kept 10000"` makes the run smaller. It uses
//! SQS queues, the `test` profile and 16 keep-alive connections with one call at a time on each; ListResources uses only
//! one. Latency runs from the first byte sent to the last received. It also polls 10,000 open requests at once, in a slowed
//! `realistic` profile.
//!
//! Schemas are parsed on first use. `make emulator-types` prints the time and memory that parsing and validation take.
#![allow(clippy::print_stdout, clippy::print_stderr, reason = "printing the table is what this program is for")]

use anyhow::{Context, Result};
use clap::Parser;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use tests::scenarios::load::phases::Load;
use tests::scenarios::load::{EmulatorProcess, Latencies};

/// Measures an emulator.
#[derive(Parser)]
struct Arguments {
    /// Path to the emulator, preferably a release build.
    #[arg(long)]
    emulator: PathBuf,
    /// Number of existing resources during throughput measurements.
    #[arg(long, default_value_t = 10_000)]
    held: usize,
    /// Number of persisted resources for the restart measurement.
    #[arg(long, default_value_t = 100_000)]
    kept: usize,
    /// Number of concurrent connections.
    #[arg(long, default_value_t = 16)]
    connections: usize,
}

#[tokio::main]
async fn main() -> Result<()> {
    let arguments = Arguments::parse();
    println!("Machine: {}; the load generator shares these cores.\n", machine());
    println!("{} resources, {} connections:\n", arguments.held, arguments.connections);
    println!("| state | call | calls | calls/s | p50 ms | p95 ms | p99 ms | max ms |");
    println!("|---|---|---|---|---|---|---|---|");
    let folder = tempfile::tempdir()?;
    let state = |name: &str| folder.path().join(name);
    let mut notes = Vec::new();
    for (name, durability) in [("memory", None), ("folder, os", Some("os")), ("folder, fsync", Some("fsync"))] {
        notes.push(rates(&arguments, name, durability, &state(name)).await?);
    }
    println!();
    for note in notes {
        println!("{note}");
    }
    println!("{}", pending_requests(&arguments).await?);
    println!("\n{} resources in a state folder (os):\n", arguments.kept);
    restart(&arguments, &state("kept")).await
}

fn row(state: &str, call: &str, latencies: &Latencies) {
    println!(
        "| {state} | {call} | {} | {:.0} | {:.2} | {:.2} | {:.2} | {:.2} |",
        latencies.count(),
        latencies.rate(),
        latencies.within(0.5),
        latencies.within(0.95),
        latencies.within(0.99),
        latencies.within(1.0)
    );
}

fn flags<'f>(durability: Option<&'f str>, folder: &'f Path) -> Result<Vec<&'f str>> {
    let folder = folder.to_str().context("the state path is not valid UTF-8")?;
    Ok(durability.map_or_else(Vec::new, |durability| vec!["--state", folder, "--durability", durability]))
}

/// Prints throughput rows and returns a summary of memory and startup time.
async fn rates(arguments: &Arguments, name: &str, durability: Option<&str>, folder: &Path) -> Result<String> {
    let emulator = EmulatorProcess::start(&arguments.emulator, &flags(durability, folder)?)?;
    let load = Load { address: emulator.address, connections: arguments.connections };
    let idle = emulator.memory_kib();
    let (_, tokens) = load.create(arguments.held, "held").await?;
    let (polls, identifiers) = load.finish(tokens).await?;
    let held = emulator.memory_kib();
    let identifiers = Arc::new(identifiers);
    let (created, more) = load.create(arguments.held, "more").await?;
    row(name, "CreateResource", &created);
    row(name, "GetResourceRequestStatus", &polls);
    let reads = arguments.held * 4;
    row(name, "GetResource", &load.read(Arc::clone(&identifiers), reads).await?);
    row(name, "ListResources", &load.list(100).await?);
    load.finish(more).await?;
    let (ready, bytes_per_resource) =
        (emulator.ready.as_secs_f64(), (held.saturating_sub(idle) * 1024) as f64 / arguments.held as f64);
    emulator.stop()?;
    Ok(format!(
        "- {name}: ready after {ready:.2} s with {:.1} MiB; {:.1} MiB with {} resources, {:.1} kB each with its request \
         and log entries.",
        idle as f64 / 1024.0,
        held as f64 / 1024.0,
        arguments.held,
        bytes_per_resource / 1000.0
    ))
}

/// Measures many simultaneously pending requests.
async fn pending_requests(arguments: &Arguments) -> Result<String> {
    let slow = ["--profile", "realistic", "--time-scale", "1000", "--throttle", "off"];
    let emulator = EmulatorProcess::start(&arguments.emulator, &slow)?;
    let load = Load { address: emulator.address, connections: arguments.connections };
    let (created, tokens) = load.create(arguments.held, "open").await?;
    let (polls, ended) = load.look(tokens, 2).await?;
    anyhow::ensure!(ended == [None], "expected all requests to be pending");
    let memory = emulator.memory_kib() as f64 / 1024.0;
    emulator.stop()?;
    Ok(format!(
        "- {} pending requests: {:.0} creates/s, {:.0} polls/s, p99 {:.2} ms; {memory:.1} MiB.",
        arguments.held,
        created.rate(),
        polls.rate(),
        polls.within(0.99)
    ))
}

/// Measures a restart with many persisted resources.
async fn restart(arguments: &Arguments, folder: &Path) -> Result<()> {
    let flags = flags(Some("os"), folder)?;
    let emulator = EmulatorProcess::start(&arguments.emulator, &flags)?;
    let load = Load { address: emulator.address, connections: arguments.connections };
    let idle = emulator.memory_kib() as f64 / 1024.0;
    let (_, tokens) = load.create(arguments.kept, "kept").await?;
    let (_, identifiers) = load.finish(tokens).await?;
    let identifiers = Arc::new(identifiers);
    let before = emulator.memory_kib() as f64 / 1024.0;
    emulator.stop()?;
    let size = std::fs::metadata(folder.join("state.redb")).map_or(0, |file| file.len()) as f64 / f64::from(1 << 20);
    let again = EmulatorProcess::start(&arguments.emulator, &flags)?;
    let load = Load { address: again.address, ..load };
    let ready = again.ready;
    let memory = again.memory_kib() as f64 / 1024.0;
    println!("| state | call | calls | calls/s | p50 ms | p95 ms | p99 ms | max ms |");
    println!("|---|---|---|---|---|---|---|---|");
    let reads = arguments.kept;
    row("folder, os", "GetResource", &load.read(Arc::clone(&identifiers), reads).await?);
    let alone = Load { connections: 1, ..load };
    row("folder, os", "GetResource, one connection", &alone.read(identifiers, reads / 10).await?);
    row("folder, os", "ListResources", &load.list(arguments.kept / 50).await?);
    let kb_per_resource = (memory - idle) * f64::from(1 << 20) / 1000.0 / arguments.kept as f64;
    println!(
        "\n- ready after {:.2} s with {memory:.1} MiB ({before:.1} MiB before, with the call log): {kb_per_resource:.1} kB for each \
         resource with its request; the file has {size:.0} MiB.",
        ready.as_secs_f64()
    );
    again.stop()
}

/// Describes the CPU and the load average.
fn machine() -> String {
    let text = |path: &str| std::fs::read_to_string(path).unwrap_or_default();
    let cpus = text("/proc/cpuinfo");
    let model =
        cpus.lines().find_map(|line| line.strip_prefix("model name")?.split(':').nth(1)).unwrap_or("unknown").trim();
    let load = text("/proc/loadavg");
    let load = load.split(' ').next().unwrap_or("?");
    let count = std::thread::available_parallelism().map_or(1, std::num::NonZero::get);
    format!("{count} × {model}, load average {load}")
}
