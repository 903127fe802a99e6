//! Compares provider processes over gRPC. `providers` is our binary, followed by the Go provider's if there is one.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result};
use tests::harness::binaries::repository;
use tests::scenarios::bench::provider::Provider;
use tests::scenarios::bench::table::Row;
use tests::scenarios::bench::throughput::measure;

use crate::progress;
use crate::rounds::combine;

/// The `N` metrics of each binary in one round.
type Round<const N: usize> = Vec<[f64; N]>;

pub(crate) async fn start(providers: &[PathBuf], runs: usize) -> Result<Vec<Row>> {
    progress("start-up");
    let metrics = [
        "start to first response (ms)",
        "idle memory (MiB)",
        "GetSchema (ms per MB)",
        "package schema (MB)",
        "memory after GetSchema (MiB)",
        "provider binary (MiB)",
    ];
    let (_folder, copies) = fresh_copies(providers)?;
    let results = in_turn(&copies, runs, async |binary| {
        let mut provider = Provider::start(binary).await?;
        let idle = provider.resident_mib();
        let (milliseconds, megabytes) = provider.schema().await?;
        let size = std::fs::metadata(binary)?.len() as f64 / f64::from(1 << 20);
        Ok([provider.first_rpc_ms, idle, milliseconds / megabytes, megabytes, provider.resident_mib(), size])
    })
    .await?;
    let schemas = sample_schemas(50)?;
    let parameterize = async |binary: &Path| Ok([Provider::start(binary).await?.parameterize(schemas.path()).await?]);
    let (mut all, packages) = (rows(&metrics, &results, 0, 1), in_turn(&providers[..1], runs, parameterize).await?);
    let go_start = all[0].peer;
    all.push(combine(
        "Parameterize, 50 schemas / Go's start (ms)",
        packages.iter().map(|round| (round[0][0], go_start)),
    ));
    Ok(all)
}

/// The resident size depends on how a binary got into the page cache, so memory is measured on new copies, as after an
/// installation.
fn fresh_copies(binaries: &[PathBuf]) -> Result<(tempfile::TempDir, Vec<PathBuf>)> {
    let (folder, mut copies) = (tempfile::tempdir()?, Vec::new());
    for (index, binary) in binaries.iter().enumerate() {
        let copy = folder.path().join(index.to_string());
        std::fs::copy(binary, &copy).with_context(|| format!("copying {}", binary.display()))?;
        copies.push(copy);
    }
    Ok((folder, copies))
}

/// Copies `count` pinned schemas, evenly spaced by type name, to a new folder.
fn sample_schemas(count: usize) -> Result<tempfile::TempDir> {
    let (folder, mut by_type) = (tempfile::tempdir()?, BTreeMap::new());
    for file in std::fs::read_dir(repository().join("cf-schemas/download/resources"))? {
        let path = file?.path();
        let schema: serde_json::Value = serde_json::from_slice(&std::fs::read(&path)?).unwrap_or_default();
        if ["create", "read", "delete"].iter().all(|handler| schema["handlers"][handler].is_object()) {
            by_type.insert(schema["typeName"].to_string(), path);
        }
    }
    for (index, path) in by_type.values().step_by((by_type.len() / count).max(1)).take(count).enumerate() {
        std::fs::copy(path, folder.path().join(format!("{index}.json")))?;
    }
    Ok(folder)
}

pub(crate) async fn calls(null_provider: &Path, providers: &[PathBuf], runs: usize, calls: u32) -> Result<Vec<Row>> {
    progress("Check and Diff");
    let (binaries, mut results) = ([&[null_provider.to_owned()], providers].concat(), Vec::new());
    for _ in 0..runs {
        let mut started = Vec::new();
        for binary in &binaries {
            let context = || format!("starting {}", binary.display());
            let mut provider = Provider::start(binary).await.with_context(context)?;
            provider.configure().await.with_context(context)?;
            started.push(provider);
        }
        results.push(Provider::check_and_diff(&mut started, calls).await?);
    }
    let metrics = ["Check, CPU per call (µs)", "Diff, CPU per call (µs)"];
    let floors = ["Check, gRPC alone (µs)", "Diff, gRPC alone (µs)"];
    Ok([rows(&metrics, &results, 1, 2), rows(&floors, &results, 0, 2)].concat())
}

pub(crate) async fn throughput(null_provider: &Path, providers: &[PathBuf], runs: usize) -> Result<Vec<Row>> {
    progress("1,000 and 10,000 resources over gRPC");
    let (_folder, copies) = fresh_copies(&[&[null_provider.to_owned()], providers].concat())?;
    let results = in_turn(&copies, runs, async |binary| {
        measure(binary, 1000).await.map(|usage| [usage.create, usage.lifecycle, usage.peak])
    })
    .await?;
    let metrics = ["1,000 creates, CPU (s)", "1,000 lifecycles, CPU (s)", "1,000 lifecycles, peak memory (MiB)"];
    Ok([
        rows(&["1,000 creates, gRPC and SDK alone (s)"], &results, 0, 2),
        rows(&metrics, &results, 1, 2),
        growth(&copies[1]).await?,
    ]
    .concat())
}

/// Runs ten processes with 1,000 resources, one after another, while one with 10,000 runs under the same conditions.
async fn growth(binary: &Path) -> Result<Vec<Row>> {
    let small = async {
        let mut mean = 0.0;
        for _ in 0..10 {
            mean += measure(binary, 1000).await?.lifecycle / 10.0;
        }
        Ok(mean)
    };
    let (large, small) = tokio::try_join!(measure(binary, 10_000), small)?;
    Ok(vec![
        Row { what: "10,000 lifecycles / 1,000, CPU (s)", ours: large.lifecycle, peer: Some(small), target: None },
        Row { what: "10,000 lifecycles, peak memory (MiB)", ours: large.peak, peer: None, target: None },
    ])
}

/// Measures the binaries in turn, `runs` times.
async fn in_turn<const N: usize>(
    binaries: &[PathBuf],
    runs: usize,
    measure: impl AsyncFn(&Path) -> Result<[f64; N]>,
) -> Result<Vec<Round<N>>> {
    let mut rounds = vec![Vec::new(); runs];
    for round in &mut rounds {
        for binary in binaries {
            round.push(measure(binary).await.with_context(|| format!("measuring {}", binary.display()))?);
        }
    }
    Ok(rounds)
}

/// Compares the binaries at two positions of each round. `metrics` has the name of each leading value.
fn rows<const N: usize>(metrics: &[&'static str], rounds: &[Round<N>], ours: usize, peer: usize) -> Vec<Row> {
    let row = |(metric, &what): (usize, _)| {
        combine(what, rounds.iter().map(|round| (round[ours][metric], round.get(peer).map(|peer| peer[metric]))))
    };
    metrics.iter().enumerate().map(row).collect()
}
