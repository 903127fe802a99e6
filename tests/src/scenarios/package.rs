//! `make demo-package`: the lifecycle of a third-party type in the real engine.

use std::io::Write;

use anyhow::{Context, Result, ensure};
use serde_json::{Value as Json, json};

use crate::harness::binaries::repository;
use crate::harness::cloud::Cloud;
use crate::harness::sandbox::Sandbox;

/// The example's CloudFormation type.
pub const MONITOR: &str = "Acme::Status::Monitor";
/// The command that builds the example's package.
pub const ADD: [&str; 7] = ["package", "add", "aws-native", "--", "--name", "acme", "./schemas"];

/// Copies `examples/package`, and starts an emulator in which its type is registered.
pub fn start() -> Result<(Cloud, Sandbox)> {
    let example = repository().join("examples/package");
    let cloud = Cloud::with_schemas(&example.join("schemas"))?;
    let sandbox = Sandbox::of_folder(&example, cloud.url())?;
    Ok((cloud, sandbox))
}

/// Returns the identifier and live model of the only monitor.
pub fn monitor(cloud: &Cloud) -> Result<(String, Json)> {
    let [monitor] = cloud.resources(MONITOR)?.try_into().ok().context("expected exactly one monitor")?;
    Ok(monitor)
}

/// Runs and verifies each step, and writes the CLI's output to `out`.
pub fn demo(out: &mut impl Write) -> Result<()> {
    const UP: [&str; 4] = ["up", "--yes", "--skip-preview", "--diff"];
    let (cloud, sandbox) = start()?;
    let mut step = |title: &str, arguments: &[&str]| -> Result<()> {
        writeln!(out, "\n# {title}\n$ pulumi {}", arguments.join(" "))?;
        let output = sandbox.succeed(arguments)?.out;
        // Omit the `[urn=…]` and `[provider=…]` lines.
        let mut lines = output.lines().filter(|line| !line.is_empty() && !line.trim_start().starts_with('['));
        Ok(lines.try_for_each(|line| writeln!(out, "{line}"))?)
    };

    step("Build a package from the vendor's schema", &ADD)?;
    std::fs::remove_dir_all(sandbox.program().join("schemas"))?;
    step("Create, with the schema files deleted", &UP)?;
    let (id, created) = monitor(&cloud)?;
    ensure!(created["Alert"]["TopicARN"].is_string(), "the monitor has no topic: {created}");

    sandbox.edit("intervalSeconds: 60", "intervalSeconds: 30")?;
    step("Update the interval", &UP)?;
    ensure!(monitor(&cloud)?.1["IntervalSeconds"] == 30, "the interval was not updated");

    cloud.drift(MONITOR, &id, &json!([{"op": "replace", "path": "/Alert/Severity", "value": "warning"}]))?;
    step("Refresh after a change outside Pulumi", &["refresh", "--yes", "--skip-preview", "--diff"])?;

    let url = "https://blog.example.com";
    let blog = cloud.create_resource("eu-west-1", MONITOR, &json!({"Name": "blog", "TargetURL": url}))?;
    let resource = json!({
        "type": "acme:acmestatus:Monitor", "properties": {"name": "blog", "targetUrl": url}, "options": {"import": blog},
    });
    sandbox.edit("resources:\n", &format!("resources:\n  blog: {resource}\n"))?;
    step("Import an existing monitor, and revert the outside change", &UP)?;
    let monitors = cloud.resources(MONITOR)?;
    ensure!(monitors.len() == 2, "the import created a monitor");
    ensure!(monitors.iter().any(|(_, model)| model["Alert"] == created["Alert"]), "the change was not reverted");
    ensure!(sandbox.preview()?.is_empty(), "the stack still has changes");

    step("Destroy", &["destroy", "--yes", "--skip-preview", "--diff"])?;
    ensure!(cloud.all_resources()?.is_empty(), "resources remain");
    Ok(())
}
