//! The `compare` command: lists what a second source specifies differently about the same types.
//!
//! It applies the overlays to the first source, and lists the differences in identifiers, handlers, marks and required
//! inputs, and the limits and enums that are stricter than the second source's. Properties that only one side has,
//! limits that the second source does not state, and patterns are not compared.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;
use std::path::PathBuf;

use anyhow::{Context, Result, ensure};
use clap::Args;
use codegen::compat::sources::{Difference, KINDS, differences};
use codegen::source::overlay::Overlays;
use serde_json::{Value, json};

use super::console::{Console, counted};
use super::schemas::{self, Document};
use super::selection::Selection;
use super::workspace::Workspace;
use super::{InputArgs, pipeline};

const AWS_LINK: &str =
    "https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/resource-type-schemas.html";

#[derive(Debug, Args)]
pub struct Options {
    /// The second source: `aws` for AWS's current archive, or a file, folder or zip archive
    #[arg(value_name = "aws|PATH")]
    with: PathBuf,
    /// The first source, to which the overlays are applied [default: the pinned package]
    #[arg(long, value_name = "PATH")]
    source: Option<PathBuf>,
    /// Regions for `aws`, in order of precedence [default: us-east-1]
    #[arg(long, value_name = "REGION", value_delimiter = ',')]
    region: Vec<String>,
    /// Print the overlays that would remove the differences
    #[arg(long, conflicts_with = "json")]
    overlays: bool,
    /// Print JSON instead of Markdown
    #[arg(long)]
    json: bool,
}

type Found<'a> = BTreeMap<&'a str, Vec<Difference>>;

pub fn compare(workspace: &Workspace, console: &Console, options: Options) -> Result<()> {
    let second = InputArgs { source: vec![options.with.clone()], region: options.region, ..InputArgs::default() };
    let second = load(workspace, console, &second, &Overlays::default())?;
    let first = InputArgs { source: Vec::from_iter(options.source), ..InputArgs::default() };
    let overlays = workspace.overlays()?;
    let first = load(workspace, console, &first, &overlays)?;

    let shared = Vec::from_iter(first.iter().filter_map(|(name, ours)| Some((name, ours, second.get(name)?))));
    let name = options.with.display();
    ensure!(!shared.is_empty(), "{name}: no schema of a type that the first source has; specify resource schemas");

    let mut found = Found::new();
    for (name, ours, theirs) in &shared {
        found.insert(name, differences(&ours.text.parse()?, &theirs.text.parse()?));
    }
    found.retain(|_, differences| !differences.is_empty());

    let totals = format!(
        "{} in {} of the {} that both sources have; {} only in the first, {} only in the second",
        counted(found.values().map(Vec::len).sum(), "difference"),
        found.len(),
        counted(shared.len(), "type"),
        first.len() - shared.len(),
        second.len() - shared.len()
    );
    let text = match (options.json, options.overlays) {
        (true, _) => serde_json::to_string_pretty(&found)? + "\n",
        (_, true) => found.iter().map(|(name, differences)| overlay(name, differences, &overlays)).collect(),
        _ => markdown(&found, &totals),
    };
    console.result(&text).context("failed to write to standard output")?;
    if options.json || options.overlays {
        console.summary(&totals);
    }
    Ok(())
}

fn load(
    workspace: &Workspace,
    console: &Console,
    input: &InputArgs,
    overlays: &Overlays,
) -> Result<BTreeMap<String, Document>> {
    let selection = Selection::of(input, workspace)?;
    pipeline::fetch_aws(workspace, console, &selection)?;
    pipeline::ensure_pinned(workspace, console, &selection)?;
    let sources = pipeline::sources(workspace, input, &selection)?;
    let bar = console.bar("reading schemas", sources.iter().map(|source| source.files.len()).sum());
    let schemas = schemas::load(sources, overlays, &bar);
    bar.finish_and_clear();
    let schemas = schemas?;
    for source in &schemas.sources {
        if let Err(reason) = &source.schema {
            console.summary(&format!("warning: {} is not compared: {reason}", source.file));
        }
    }
    schemas.stale_overlays.iter().for_each(|error| console.summary(&format!("warning: overlay not applied: {error}")));
    Ok(schemas.documents)
}

fn markdown(found: &Found<'_>, totals: &str) -> String {
    let cell = |text: &str| text.replace(['\n', '\r', '`'], " ").replace('|', "\\|");
    let mut text = format!("# Differences from the second source\n\n{totals}.\n");
    for kind in KINDS {
        let rows = found.iter().flat_map(|(name, differences)| differences.iter().map(move |it| (name, it)));
        let rows = Vec::from_iter(rows.filter(|(_, difference)| difference.kind == kind));
        if !rows.is_empty() {
            let _ = writeln!(
                text,
                "\n## {kind} ({})\n\n| Place | First source | Second source |\n|---|---|---|",
                rows.len()
            );
        }
        for (name, Difference { subject, first, second, .. }) in rows {
            let place = cell(format!("{name} {subject}").trim_end());
            let _ = writeln!(text, "| `{place}` | `{}` | `{}` |", cell(first), cell(second));
        }
    }
    text
}

/// One YAML document. Values are written as JSON, so that they stay text.
fn overlay(type_name: &str, differences: &[Difference], existing: &Overlays) -> String {
    let target = match existing.operations(type_name).next() {
        Some(correction) => format!("Append the operations to {}.", correction.place.file),
        None => format!("Save as cf-schemas/overlays/{}.yaml.", type_name.to_lowercase().replace("::", "-")),
    };
    let kinds = BTreeSet::from_iter(differences.iter().map(|difference| difference.kind.to_lowercase()));
    let reason = json!(format!("AWS's schema differs: {}.", Vec::from_iter(kinds).join(", ")));
    let mut text = format!("---\n# {target}\ntype: {type_name}\nreason: {reason}\nlink: {AWS_LINK}\npatch:\n");
    for difference in differences {
        if difference.needs_review() && !difference.patch.is_empty() {
            text.push_str("  # Can harm existing stacks; see docs/dev/refreshing-schemas.md.\n");
        }
        for operation in &difference.patch {
            let value = operation.get("value").map(|value: &Value| format!(", value: {value}")).unwrap_or_default();
            let (op, path) = (operation["op"].as_str().unwrap_or_default(), &operation["path"]);
            let _ = writeln!(text, "  - {{ op: {op}, path: {path}{value} }}");
        }
    }
    if differences.iter().all(|difference| difference.patch.is_empty()) { String::new() } else { text }
}
