//! `make bench`: benchmarks the provider and the generator, optionally against the Go implementation.
#![allow(clippy::print_stdout, clippy::print_stderr, reason = "printing the table is what this program is for")]

use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use clap::Parser;
use tests::harness::binaries::{built, repository};
use tests::scenarios::bench::generator::{self, Run};
use tests::scenarios::bench::median;
use tests::scenarios::bench::provider::Provider;
use tests::scenarios::bench::table::{Row, render};

/// Measures the release binaries.
#[derive(Parser)]
struct Arguments {
    /// Directory with the Go `pulumi-resource-aws-native` and `pulumi-gen-aws-native`, and their schemas in `src/`.
    #[arg(long)]
    peer: Option<PathBuf>,
    /// Number of runs per startup and GetSchema measurement.
    #[arg(long, default_value_t = 7)]
    runs: usize,
    /// Number of sequential Check and Diff calls.
    #[arg(long, default_value_t = 3000)]
    calls: u32,
}

/// Results for one implementation.
#[derive(Default, Clone)]
struct Results {
    start: Vec<f64>,
    idle: Vec<f64>,
    schema_first: f64,
    schema: Vec<f64>,
    schema_megabytes: f64,
    after_schema: f64,
    check: f64,
    diff: f64,
    binary: f64,
    generator: Vec<Run>,
    generator_again: Vec<Run>,
    /// Without the typed modules, which the Go generator does not emit.
    generator_bare: Vec<Run>,
}

impl Results {
    /// The generator runs that are comparable between implementations.
    fn bare(&self) -> &[Run] {
        if self.generator_bare.is_empty() { &self.generator } else { &self.generator_bare }
    }
}

#[tokio::main(flavor = "current_thread")]
async fn main() -> Result<()> {
    let arguments = Arguments::parse();
    let ours = built("pulumi-resource-aws-native")?;
    let theirs = arguments.peer.as_ref().map(|folder| folder.join("pulumi-resource-aws-native"));
    let sides: Vec<PathBuf> = std::iter::once(ours).chain(theirs).collect();
    let mut results = vec![Results::default(); sides.len()];
    for _ in 0..arguments.runs {
        for (side, binary) in results.iter_mut().zip(&sides) {
            let provider = Provider::start(binary).await?;
            side.start.push(provider.first_rpc_ms);
            side.idle.push(provider.resident_mib());
        }
    }
    for (side, binary) in results.iter_mut().zip(&sides) {
        side.binary = std::fs::metadata(binary)?.len() as f64 / f64::from(1 << 20);
        measure_rpcs(side, binary, &arguments).await.with_context(|| format!("measuring {}", binary.display()))?;
    }
    for _ in 0..3 {
        measure_generators(&mut results, arguments.peer.as_deref())?;
    }
    let stages = generator_stages(arguments.peer.as_deref())?;
    println!("{}", render(&rows(&results)));
    println!("Stages of our generator:\n{stages}");
    println!("Medians; CPU is user and system time of the provider process. Targets are ratios Rust / Go.");
    Ok(())
}

async fn measure_rpcs(side: &mut Results, binary: &Path, arguments: &Arguments) -> Result<()> {
    let mut provider = Provider::start(binary).await?;
    for run in 0..arguments.runs {
        let (milliseconds, megabytes) = provider.schema().await?;
        side.schema_megabytes = megabytes;
        if run == 0 {
            side.schema_first = milliseconds;
        }
        side.schema.push(milliseconds);
    }
    side.after_schema = provider.resident_mib();
    let mut provider = Provider::start(binary).await?;
    provider.configure().await?;
    (side.check, side.diff) = provider.check_and_diff(arguments.calls).await?;
    Ok(())
}

/// Arguments for our generator, using the Go generator's schemas if available.
fn generator_arguments(out: &Path, peer: Option<&Path>) -> Vec<String> {
    // The Go generator has no documentation to read.
    let mut arguments = vec!["generate".to_owned(), "--without-docs".to_owned()];
    arguments.extend(["--out".to_owned(), out.display().to_string()]);
    if let Some(folder) = peer {
        let source = folder.join("src/aws-cloudformation-schema").display().to_string();
        arguments.extend(["--source".to_owned(), source]);
    }
    arguments
}

/// The table of our generator's stages.
fn generator_stages(peer: Option<&Path>) -> Result<String> {
    let out = tempfile::tempdir()?;
    let mut arguments = generator_arguments(out.path(), peer);
    arguments.push("--timings".to_owned());
    let arguments: Vec<&str> = arguments.iter().map(String::as_str).collect();
    generator::printed(&built("pulumi-gen-aws-native")?, &arguments, &repository())
}

/// Runs both generators on the same schemas, then ours again with nothing changed.
fn measure_generators(results: &mut [Results], peer: Option<&Path>) -> Result<()> {
    let generator = built("pulumi-gen-aws-native")?;
    let out = tempfile::tempdir()?;
    let arguments = generator_arguments(out.path(), peer);
    let arguments: Vec<&str> = arguments.iter().map(String::as_str).collect();
    results[0].generator.push(generator::run(&generator, &arguments, &repository())?);
    results[0].generator_again.push(generator::run(&generator, &arguments, &repository())?);
    let bare: Vec<&str> = arguments.iter().copied().chain(["--without-types", "--force"]).collect();
    results[0].generator_bare.push(generator::run(&generator, &bare, &repository())?);
    if let Some(folder) = peer {
        let arguments = [
            "--schema-folder",
            "aws-cloudformation-schema",
            "--version",
            "1.84.0",
            "--metadata-folder",
            "meta",
            "schema",
        ];
        results[1].generator.push(generator::run(
            &folder.join("pulumi-gen-aws-native"),
            &arguments,
            &folder.join("src"),
        )?);
    }
    Ok(())
}

fn rows(results: &[Results]) -> Vec<Row> {
    let row = |what, target, of: &dyn Fn(&Results) -> f64| Row {
        what,
        ours: of(&results[0]),
        peer: results.get(1).map(of),
        target,
    };
    vec![
        row("exec to first RPC (ms)", Some(1.0 / 30.0), &|side| median(side.start.clone())),
        row("idle resident memory (MiB)", Some(0.125), &|side| median(side.idle.clone())),
        row("GetSchema, first call (ms per MB)", Some(0.5), &|side| side.schema_first / side.schema_megabytes),
        row("GetSchema (ms per MB)", Some(0.5), &|side| median(side.schema.clone()) / side.schema_megabytes),
        row("GetSchema (ms)", None, &|side| median(side.schema.clone())),
        row("package schema (MB)", None, &|side| side.schema_megabytes),
        row("resident memory after GetSchema (MiB)", None, &|side| side.after_schema),
        row("Check, CPU per call (µs)", Some(0.125), &|side| side.check),
        row("Diff, CPU per call (µs)", Some(0.125), &|side| side.diff),
        row("provider binary (MiB)", Some(0.25), &|side| side.binary),
        row("generator without typed modules (s)", Some(1.0 / 3.0), &|side| {
            median(side.bare().iter().map(|run| run.seconds).collect())
        }),
        row("generator (s)", Some(1.0 / 3.0), &|side| median(side.generator.iter().map(|run| run.seconds).collect())),
        Row {
            peer: None,
            ..row("generator, nothing changed (s)", None, &|side| {
                median(side.generator_again.iter().map(|run| run.seconds).collect())
            })
        },
        row("generator, peak memory (MiB)", Some(0.5), &|side| {
            median(side.generator.iter().map(|run| run.mebibytes).collect())
        }),
    ]
}
