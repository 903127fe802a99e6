//! Compares provider processes over gRPC. `providers` is our binary, followed by the Go provider's if there is one.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use anyhow::Result;
use tests::harness::binaries::repository;
use tests::scenarios::bench::median;
use tests::scenarios::bench::provider::Provider;
use tests::scenarios::bench::table::Row;
use tests::scenarios::bench::throughput::measure;

use crate::progress;

pub(crate) async fn start(providers: &[PathBuf], runs: usize) -> Result<Vec<Row>> {
    progress("start-up");
    let metrics = [
        "exec to first RPC (ms)",
        "idle resident memory (MiB)",
        "GetSchema (ms per MB)",
        "package schema (MB)",
        "resident memory after GetSchema (MiB)",
        "provider binary (MiB)",
    ];
    let results = medians(providers, runs, async |binary| {
        let mut provider = Provider::start(binary).await?;
        let idle = provider.resident_mib();
        let (milliseconds, megabytes) = provider.schema().await?;
        let size = std::fs::metadata(binary)?.len() as f64 / f64::from(1 << 20);
        Ok([provider.first_rpc_ms, idle, milliseconds / megabytes, megabytes, provider.resident_mib(), size])
    })
    .await?;
    let schemas = sample_schemas(50)?;
    let parameterize = async |binary: &Path| Ok([Provider::start(binary).await?.parameterize(schemas.path()).await?]);
    let package = Row {
        what: "Parameterize, 50 schemas / Go's start (ms)",
        ours: medians(&providers[..1], runs, parameterize).await?[0][0],
        peer: results.get(1).map(|[start, ..]| *start),
        target: None,
    };
    Ok([rows(&metrics, &results[0], results.get(1)), vec![package]].concat())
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
    let results = medians(&[&[null_provider.to_owned()], providers].concat(), runs, async |binary| {
        let mut provider = Provider::start(binary).await?;
        provider.configure().await?;
        Ok(<[f64; 2]>::from(provider.check_and_diff(calls).await?))
    })
    .await?;
    let metrics = ["Check, CPU per call (µs)", "Diff, CPU per call (µs)"];
    let floors = ["Check, gRPC alone (µs)", "Diff, gRPC alone (µs)"];
    Ok([rows(&metrics, &results[1], results.get(2)), rows(&floors, &results[0], results.get(2))].concat())
}

pub(crate) async fn throughput(null_provider: &Path, providers: &[PathBuf]) -> Result<Vec<Row>> {
    progress("1,000 and 10,000 resources over gRPC");
    let results = medians(&[&[null_provider.to_owned()], providers].concat(), 3, async |binary| {
        measure(binary, 1000).await.map(|usage| [usage.create, usage.lifecycle, usage.peak])
    })
    .await?;
    let metrics = ["1,000 creates, CPU (s)", "1,000 lifecycles, CPU (s)", "1,000 lifecycles, peak memory (MiB)"];
    let (large, [_, small, _]) = (measure(&providers[0], 10_000).await?, results[1]);
    Ok([
        rows(&["1,000 creates, gRPC and SDK alone (s)"], &results[0], results.get(2)),
        rows(&metrics, &results[1], results.get(2)),
        rows(&["10,000 lifecycles / 1,000, CPU (s)"], &[large.lifecycle], Some(&[small])),
        rows(&["10,000 lifecycles, peak memory (MiB)"], &[large.peak], None),
    ]
    .concat())
}

/// Measures the binaries in turn, `runs` times, and returns the median of each metric for each binary.
async fn medians<const N: usize>(
    binaries: &[PathBuf],
    runs: usize,
    measure: impl AsyncFn(&Path) -> Result<[f64; N]>,
) -> Result<Vec<[f64; N]>> {
    let mut samples = vec![Vec::new(); binaries.len()];
    for _ in 0..runs {
        for (binary, samples) in binaries.iter().zip(&mut samples) {
            samples
                .push(measure(binary).await.map_err(|error| error.context(format!("measuring {}", binary.display())))?);
        }
    }
    Ok(samples
        .iter()
        .map(|runs| std::array::from_fn(|metric| median(runs.iter().map(|run| run[metric]).collect())))
        .collect())
}

/// `metrics` has the name of each leading value.
fn rows<const N: usize>(metrics: &[&'static str], ours: &[f64; N], peer: Option<&[f64; N]>) -> Vec<Row> {
    let row =
        |(index, &what): (usize, _)| Row { what, ours: ours[index], peer: peer.map(|peer| peer[index]), target: None };
    metrics.iter().enumerate().map(row).collect()
}
