//! `make demo-peer`: renames the queue of `examples/renamed-queue` under each provider, and prints the result.

use std::fs;
use std::io::Write;
use std::path::Path;

use anyhow::{Context, Result, ensure};

use super::interop::GO_VERSION;
use crate::harness::binaries::repository;
use crate::harness::cloud::Cloud;
use crate::harness::sandbox::Sandbox;

const PROVIDER: &str = "pulumi-resource-aws-native";
const QUEUE: &str = "AWS::SQS::Queue";
const PROGRAM: &str = "examples/renamed-queue/Pulumi.yaml";
const COMMAND: &str = "$ pulumi up --yes    # after a change of queueName from orders to orders-v2";
const NO_PEER: &str = "For the Go provider's half, download its plugin and name the folder:
    pulumi plugin install resource aws-native 1.89.0
    make demo-peer PEER=\"$HOME/.pulumi/plugins/resource-aws-native-v1.89.0\"";
const SAME_RESULTS: &str = "The results are equal. PEER probably has this provider, which `install --as` puts in the \
                            place of the Go provider.";

/// Writes the comparison to `out`, in paragraphs. `peer` is the folder with the Go provider's binary.
///
/// # Errors
///
/// The peer is missing, or the first deployment fails.
pub fn demo(peer: Option<&Path>, out: &mut impl Write) -> Result<()> {
    let peer = peer.map(|folder| folder.join(PROVIDER));
    if let Some(binary) = &peer {
        ensure!(binary.is_file(), "{} is missing. {NO_PEER}", binary.display());
    }
    let program = fs::read_to_string(repository().join(PROGRAM)).with_context(|| format!("reading {PROGRAM}"))?;
    writeln!(out, "Each provider deploys {PROGRAM} to an emulator of its own:\n\n{program}\n{COMMAND}")?;

    let theirs = peer.map(|binary| rename(&program, Some(&binary))).transpose()?;
    if let Some(result) = &theirs {
        write!(out, "\nGo provider:\n{result}")?;
    }
    let ours = rename(&program, None)?;
    write!(out, "\nThis provider:\n{ours}")?;
    match theirs {
        None => writeln!(out, "\n{NO_PEER}")?,
        Some(result) if result == ours => writeln!(out, "\n{SAME_RESULTS}")?,
        Some(_) => {}
    }
    Ok(())
}

/// Returns the README's first code block in `language`.
///
/// # Errors
///
/// The README is unreadable or has no such block.
pub fn readme_block(language: &str) -> Result<String> {
    let readme = fs::read_to_string(repository().join("README.md")).context("reading README.md")?;
    let block = readme.split_once(&format!("```{language}\n")).and_then(|(_, rest)| rest.split_once("```"));
    let (code, _) = block.with_context(|| format!("README.md has no {language} block"))?;
    Ok(code.to_owned())
}

/// Runs [`COMMAND`] under `peer`, or else under this provider. Returns its error or its summary, and what is left.
fn rename(program: &str, peer: Option<&Path>) -> Result<String> {
    let cloud = Cloud::start()?;
    let sandbox = Sandbox::of_text(program, cloud.url())?;
    if let Some(binary) = peer {
        sandbox.use_plugin(GO_VERSION, binary)?;
    }
    sandbox.succeed(&["up", "--yes"])?;
    let (original, _) = cloud.resources(QUEUE)?.pop().context("the program has created no queue")?;
    sandbox.edit("queueName: orders", "queueName: orders-v2")?;
    let output = sandbox.run(&["up", "--yes"])?;

    // The queue's URL would make the line too long for the README.
    let printed = output.all().replace(&original, ".../orders");
    let marker = if output.ok { "+-1 replaced" } else { "a change of " };
    let line = printed.lines().find_map(|line| line.find(marker).map(|start| &line[start..]));
    let line = line.with_context(|| format!("expected {marker:?} in:\n{printed}"))?;
    let (level, run) = if output.ok { ("", "succeeds") } else { ("error: ", "stops") };
    let is_kept = cloud.resources(QUEUE)?.iter().any(|(id, _)| *id == original);
    let queue = if is_kept { "stays" } else { "is deleted with its messages" };
    Ok(format!("    {level}{line}\n    (The run {run}, and the queue {queue}.)\n"))
}
