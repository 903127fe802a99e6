//! `make demo-peer`: deploys and refreshes `examples/cognito-user` under each provider, and prints the next plan.

use std::fs;
use std::io::Write;
use std::path::Path;

use anyhow::{Context, Result, ensure};

use super::interop::GO_VERSION;
use crate::harness::binaries::repository;
use crate::harness::cloud::Cloud;
use crate::harness::sandbox::Sandbox;

const PROVIDER: &str = "pulumi-resource-aws-native";
const PROGRAM: &str = "examples/cognito-user/Pulumi.yaml";
const COMMANDS: &str = "$ pulumi up --yes; pulumi refresh --yes; pulumi preview";
const NO_PEER: &str = "For the Go provider's half, download its plugin and name the folder:
    pulumi plugin install resource aws-native 1.74.1
    make demo-peer PEER=\"$HOME/.pulumi/plugins/resource-aws-native-v1.74.1\"";
const SAME_PLANS: &str = "The plans are equal. PEER has a Go provider without this false drift, or this provider, \
                          which `install --as` puts in its place.";

/// Writes the comparison to `out`, in paragraphs. `peer` is the folder with the Go provider's binary.
///
/// # Errors
///
/// The peer is missing, a command fails, or the emulator does not add the attribute that AWS adds.
pub fn demo(peer: Option<&Path>, out: &mut impl Write) -> Result<()> {
    let peer = peer.map(|folder| folder.join(PROVIDER));
    if let Some(binary) = &peer {
        ensure!(binary.is_file(), "{} is missing. {NO_PEER}", binary.display());
    }
    let program = fs::read_to_string(repository().join(PROGRAM)).with_context(|| format!("reading {PROGRAM}"))?;
    writeln!(out, "Each provider deploys {PROGRAM} to an emulator of its own:\n\n{program}\n{COMMANDS}")?;

    let theirs = peer.map(|binary| plan_after_refresh(&program, Some(&binary))).transpose()?;
    if let Some(plan) = &theirs {
        write!(out, "\nGo provider:\n{plan}")?;
    }
    let ours = plan_after_refresh(&program, None)?;
    write!(out, "\nThis provider:\n{ours}")?;
    match theirs {
        None => writeln!(out, "\n{NO_PEER}")?,
        Some(plan) if plan == ours => writeln!(out, "\n{SAME_PLANS}")?,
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

/// Runs [`COMMANDS`] under `peer`, or else under this provider, and returns the steps and the summary of the preview.
fn plan_after_refresh(program: &str, peer: Option<&Path>) -> Result<String> {
    let cloud = Cloud::start_with("realistic", 1)?;
    let sandbox = Sandbox::of_text(program, cloud.url())?;
    if let Some(binary) = peer {
        sandbox.use_plugin(GO_VERSION, binary)?;
    }
    sandbox.succeed(&["up", "--yes"])?;
    ensure_added_attribute(&cloud)?;
    sandbox.succeed(&["refresh", "--yes"])?;
    let preview = sandbox.succeed(&["preview"])?.out;

    let (rows, summary) = preview.rsplit_once("Resources:\n").context("the preview has no summary")?;
    let steps = rows.lines().filter(|row| row.trim_start().starts_with(['+', '-', '~']));
    let counts = summary.lines().take_while(|line| !line.is_empty());
    Ok(steps.chain(counts).flat_map(|line| ["    ", line.trim(), "\n"]).collect())
}

/// AWS adds `sub` to a user's attributes, as the recording `Cognito.UserPoolUser.User` shows. Without that, an empty
/// plan would prove nothing.
fn ensure_added_attribute(cloud: &Cloud) -> Result<()> {
    let users = cloud.resources("AWS::Cognito::UserPoolUser")?;
    let mut attributes = users.iter().filter_map(|(_, user)| user["UserAttributes"].as_array()).flatten();
    ensure!(attributes.any(|attribute| attribute["Name"] == "sub"), "no user has the attribute `sub`: {users:?}");
    Ok(())
}
