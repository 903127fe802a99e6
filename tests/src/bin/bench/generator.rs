//! Compares the generators on the same schemas.

use std::path::Path;

use anyhow::{Result, ensure};
use tests::harness::binaries::{built, repository};
use tests::scenarios::bench::generator::{Run, printed, run};
use tests::scenarios::bench::table::Row;

use crate::rounds::combine;

const GENERATOR: &str = "pulumi-gen-aws-native";
const GO_SCHEMAS: &str = "src/aws-cloudformation-schema";
const GO_OUTPUT: &str = "provider/cmd/pulumi-resource-aws-native/schema.json.gz";
/// What the Go generator needs in the peer's folder.
pub(crate) const PEER_PATHS: [&str; 6] = [
    GENERATOR,
    GO_SCHEMAS,
    "src/meta",
    "src/aws-cfn-autoname-overlay.json",
    "src/aws-cloudformation-user-guide/doc_source",
    "src/aws-cloudformation-docs/CloudFormationDocumentation.json",
];
const GO_ARGUMENTS: [&str; 7] =
    ["--schema-folder", "aws-cloudformation-schema", "--version", "1.89.0", "--metadata-folder", "meta", "schema"];

/// Returns the results, and the times of our generator's stages.
pub(crate) fn measure(peer: Option<&Path>, runs: usize) -> Result<(Vec<Row>, String)> {
    crate::progress("the generator");
    let (generator, root, folder) = (built(GENERATOR)?, repository(), tempfile::tempdir()?);
    let out = folder.path().join("out").display().to_string();
    let source = peer.map(|peer| peer.join(GO_SCHEMAS).display().to_string());
    // The Go generator has no documentation to read.
    let mut arguments = vec!["generate", "--without-docs", "--out", &out];
    arguments.extend(source.iter().flat_map(|source| ["--source", source]));
    let with = |flags: &[&'static str]| [&arguments, flags].concat();

    let [mut full, mut unchanged, mut untyped, mut go] = <[Vec<Run>; 4]>::default();
    for _ in 0..runs {
        full.push(run(&generator, &arguments, &root)?);
        unchanged.push(run(&generator, &arguments, &root)?);
        std::fs::remove_dir_all(&out)?;
        go.extend(peer.map(run_go).transpose()?);
        // The Go generator emits no typed modules.
        untyped.push(run(&generator, &with(&["--without-types"]), &root)?);
        std::fs::remove_dir_all(&out)?;
    }
    let row = |what, ours: &[Run], metric: fn(&Run) -> f64| {
        combine(what, ours.iter().enumerate().map(|(round, run)| (metric(run), go.get(round).map(metric))))
    };
    let rows = vec![
        row("generator (s)", &full, |run| run.seconds),
        row("generator without typed modules (s)", &untyped, |run| run.seconds),
        combine("generator, nothing changed (s)", unchanged.iter().map(|run| (run.seconds, None))),
        row("generator, peak memory (MiB)", &full, |run| run.mebibytes),
    ];
    Ok((rows, printed(&generator, &with(&["--timings"]), &root)?))
}

/// Runs the Go generator, which exits with 0 after some errors.
fn run_go(peer: &Path) -> Result<Run> {
    let folder = peer.join("src");
    let modified = || std::fs::metadata(folder.join(GO_OUTPUT)).and_then(|file| file.modified()).ok();
    let before = modified();
    let run = run(&peer.join(GENERATOR), &GO_ARGUMENTS, &folder)?;
    ensure!(
        modified() != before,
        "the Go generator did not write {GO_OUTPUT}; for its message, run `../{GENERATOR} {}` in {}",
        GO_ARGUMENTS.join(" "),
        folder.display()
    );
    Ok(run)
}
