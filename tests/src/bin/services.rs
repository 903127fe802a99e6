//! `make demo-package`, `make demo-ubx`, `make demo-lumi` and `make bench-ubx`.
#![allow(clippy::print_stdout, reason = "this program prints a report")]

use std::path::Path;
use std::time::Instant;

use anyhow::{Context, Result, ensure};
use serde_json::{Value as Json, json};
use tests::harness::lumi::Lumi;
use tests::harness::ubx::{IR_FILE, Ubx, example};

/// Runs a parameterized package and the UbxPlugin and lumirpc services against the emulator.
#[derive(clap::Parser)]
enum Arguments {
    /// Takes a third-party type through its lifecycle.
    DemoPackage,
    /// Compiles, plans, applies and destroys the example stack.
    DemoUbx,
    /// Runs the lifecycle of a queue.
    DemoLumi,
    /// Compares Compile and Apply with the plain engine.
    BenchUbx {
        /// Number of resources.
        #[arg(long, default_value_t = 1000)]
        count: usize,
    },
}

fn main() -> Result<()> {
    match clap::Parser::parse() {
        Arguments::DemoPackage => tests::scenarios::package::demo(&mut std::io::stdout()),
        Arguments::DemoUbx => demo_ubx(),
        Arguments::DemoLumi => demo_lumi(),
        Arguments::BenchUbx { count } => bench_ubx(count),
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

/// Both sides create `count` resources in an existing, empty stack, and then run again without changes.
fn bench_ubx(count: usize) -> Result<()> {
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
    println!("{count} resources: pulumi preview {preview:.2} s");
    for (name, seconds) in [("first Compile", first_compile), ("Compile", compile)] {
        println!("{name}: {seconds:.3} s, {:.1}% of preview", 100.0 * seconds / preview);
    }
    for name in ["Apply", "Apply without changes"] {
        let (up, _) = timed(|| ubx.sandbox.succeed(&["up", "--json", "--yes", "--skip-preview", "--refresh"]))?;
        let (apply, _) = timed(|| ubx.run(&["apply", &uri]))?;
        println!("{name}: {apply:.2} s, {:+.1}% over the same pulumi up ({up:.2} s)", 100.0 * (apply / up - 1.0));
    }
    Ok(())
}

fn timed<T>(run: impl FnOnce() -> Result<T>) -> Result<(f64, T)> {
    let start = Instant::now();
    run().map(|result| (start.elapsed().as_secs_f64(), result))
}
