//! `make bench-ubx` and the `make demo-*` targets.
#![allow(clippy::print_stdout, reason = "this program prints a report")]

use std::path::{Path, PathBuf};
use std::time::Instant;

use anyhow::{Context, Result, ensure};
use serde_json::{Value as Json, json};
use tests::harness::lumi::Lumi;
use tests::harness::ubx::{IR_FILE, Ubx, example};

/// Runs demos and a benchmark against the emulator.
#[derive(clap::Parser)]
enum Arguments {
    /// Renames the queue of examples/renamed-queue under this provider and the Go provider.
    DemoPeer {
        /// The folder with the Go provider's `pulumi-resource-aws-native`.
        #[arg(long, value_name = "DIR")]
        peer: Option<PathBuf>,
    },
    /// Takes a third-party type through its lifecycle.
    DemoPackage,
    /// Converts and deploys a CloudFormation template, and adopts a running stack.
    DemoConvert,
    /// Discovers the resources of an account, and imports them.
    DemoDiscover,
    /// Compiles, plans, applies and destroys the example stack.
    DemoUbx,
    /// Runs the lifecycle of a queue.
    DemoLumi,
    /// Compares Compile and Apply with the plain engine.
    BenchUbx {
        /// Number of resources.
        #[arg(long, default_value_t = 1000)]
        count: usize,
        /// Number of repetitions, which alternate the side that runs first.
        #[arg(long, default_value_t = 5, value_parser = clap::value_parser!(u8).range(1..))]
        rounds: u8,
    },
}

/// The measured methods, and the engine command that each is compared with.
const COMPARISONS: [(&str, &str); 4] =
    [("First Compile", "preview"), ("Compile", "preview"), ("Apply", "up"), ("Apply without changes", "up")];

fn main() -> Result<()> {
    match clap::Parser::parse() {
        Arguments::DemoPeer { peer } => tests::scenarios::comparison::demo(peer.as_deref(), &mut std::io::stdout()),
        Arguments::DemoPackage => tests::scenarios::package::demo(&mut std::io::stdout()),
        Arguments::DemoConvert => tests::scenarios::convert::demo(&mut std::io::stdout()),
        Arguments::DemoDiscover => tests::scenarios::discover::demo(&mut std::io::stdout()),
        Arguments::DemoUbx => demo_ubx(),
        Arguments::DemoLumi => demo_lumi(),
        Arguments::BenchUbx { count, rounds } => bench_ubx(count, rounds),
    }
}

fn demo_ubx() -> Result<()> {
    let ubx = Ubx::start(&example()?)?;
    for (command, resources) in [("compile", 0), ("plan", 0), ("apply", 4), ("plan", 4), ("destroy", 0)] {
        println!("\n$ ubx-pulumi {command} {IR_FILE}");
        ensure!(ubx.client(&[command, IR_FILE])?.status()?.success(), "{command} failed");
        ensure!(ubx.cloud.all_resources()?.len() == resources, "expected {resources} resources after {command}");
    }
    Ok(())
}

#[tokio::main]
async fn demo_lumi() -> Result<()> {
    let lumi = Lumi::start("aws-native:sqs:Queue", &json!({})).await?;
    let [olds, news] = [30, 60].map(|seconds| json!({"name": "orders", "visibilityTimeout": seconds}));
    println!("Check          {olds}: failures {:?}", lumi.check(&olds, &[]).await?);
    println!("Name           {}", lumi.name(&olds, &[]).await?);
    let id = lumi.create(&olds).await?;
    println!("Create         {id}");
    let (replaces, changes) = lumi.inspect(&id, &olds, &news, &[]).await?;
    println!("InspectChange  replaces {replaces:?}, changes {changes}");
    lumi.update(&id, &olds, &news).await?;
    println!("Update, Get    {:#}", lumi.get(&id).await?);
    lumi.delete(&id).await?;
    println!("Delete         {} resources remain", lumi.cloud.all_resources()?.len());
    Ok(())
}

/// Prints each method's time beside the plain engine's, for the round with the median ratio.
///
/// The reference of Compile is `pulumi preview`, and that of Apply is `pulumi up --skip-preview --refresh`, with
/// checkpoints. On a backend other than a folder, the server's lock adds three CLI commands to a call.
fn bench_ubx(count: usize, rounds: u8) -> Result<()> {
    let results: Vec<_> = (0..rounds).map(|round| ubx_round(count, round % 2 == 0)).collect::<Result<_>>()?;
    println!("{count} resources, {rounds} rounds");
    for (index, (method, command)) in COMPARISONS.iter().enumerate() {
        let mut pairs: Vec<_> = results.iter().map(|round| round[index]).collect();
        pairs.sort_by(|one, other| (one.0 / one.1).total_cmp(&(other.0 / other.1)));
        let (ours, plain) = pairs[pairs.len() / 2];
        let ratios: Vec<_> = pairs.iter().map(|(ours, plain)| format!("{:.3}", ours / plain)).collect();
        println!("{method}: {ours:.2} s, pulumi {command}: {plain:.2} s, ratios {}", ratios.join(" "));
    }
    Ok(())
}

/// Both sides create `count` resources in an existing, empty stack, and then run again without changes.
/// Returns the seconds of both for each of [`COMPARISONS`].
fn ubx_round(count: usize, engine_first: bool) -> Result<[(f64, f64); 4]> {
    let props = json!([{"key": "retention_in_days", "value": 7}]);
    let resource = |n| json!({"name": format!("logs{n}"), "type_path": ["aws", "logs", "LogGroup"], "props": props});
    let ubx = Ubx::start(&json!({"stack_name": "dev", "resources": []}))?;
    ubx.run(&["apply", IR_FILE])?;
    ubx.write(&json!({"stack_name": "dev", "resources": (0..count).map(resource).collect::<Json>()}))?;
    let (first_compile, _) = timed(|| ubx.run(&["compile", IR_FILE]))?;
    let (compile, uri) = timed(|| ubx.run(&["compile", IR_FILE]))?;

    let artifact = Path::new(uri.strip_prefix("file://").context("unexpected artifact URI")?);
    for file in ["Pulumi.yaml", "Main.yaml"] {
        std::fs::copy(artifact.join(file), ubx.sandbox.program().join(file))?;
    }
    ubx.sandbox.succeed(&["stack", "init", "dev"])?;
    let (preview, _) = timed(|| ubx.sandbox.succeed(&["preview"]))?;
    let creating = deploy_both(&ubx, &uri, engine_first)?;
    Ok([(first_compile, preview), (compile, preview), creating, deploy_both(&ubx, &uri, engine_first)?])
}

/// Returns the seconds of Apply and of the same engine command.
fn deploy_both(ubx: &Ubx, uri: &str, engine_first: bool) -> Result<(f64, f64)> {
    let up = || timed(|| ubx.sandbox.succeed(&["up", "--json", "--yes", "--skip-preview", "--refresh"]));
    let apply = || timed(|| ubx.run(&["apply", uri]));
    if engine_first {
        let plain = up()?.0;
        return Ok((apply()?.0, plain));
    }
    Ok((apply()?.0, up()?.0))
}

fn timed<T>(run: impl FnOnce() -> Result<T>) -> Result<(f64, T)> {
    let start = Instant::now();
    run().map(|result| (start.elapsed().as_secs_f64(), result))
}
