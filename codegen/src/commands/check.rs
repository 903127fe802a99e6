//! The `check` command: verifies that the generated files and the accepted state are current.

use std::path::Path;

use anyhow::{Result, bail};
use codegen::emit::report;

use super::accepted::{self, Accepted};
use super::console::Console;
use super::output::{Committed, Differences};
use super::timing::Stages;
use super::workspace::Workspace;
use super::{InputArgs, changes, ownership, pipeline};

/// Fails with the stale paths. Waits for a concurrent run and ignores the stamp.
pub fn check(workspace: &Workspace, console: &Console, input: &InputArgs, out: Option<&Path>) -> Result<()> {
    let generated = workspace.generated();
    let folder = out.unwrap_or(&generated);
    let mut fix_command = fix_command(input, out);

    // Do not create a lock file in a folder that the generator has never written to.
    let lock = || folder.join("report").is_dir().then(|| ownership::lock(folder, console)).transpose();
    let accepted = if input.is_default() && out.is_none() {
        let _lock = lock()?;
        Accepted::load_verified(workspace, input)?
    } else {
        Accepted::load(workspace, input)?
    };

    let mut run = pipeline::run_with(workspace, console, input, accepted, pipeline::Keep::default())?;
    let accepted_text = run.accepted.take();
    let review = changes::since_accepted(workspace, &run, accepted_text)?;
    let changes = report::review(review.as_ref())?;

    let mut committed = Vec::new();
    if input.is_default() && out.is_none() {
        committed = accepted::files(workspace, &mut run)?;
        if !Committed::find(&committed, workspace.root())?.paths().is_empty() {
            fix_command = "make accept".to_owned();
        }
        committed.extend(run.committed(workspace)?);
    }
    let files = run.into_files(console, &Stages::start(), &changes, true, input.download_url())?;

    let _lock = lock()?;
    let differences = Differences::find(&files, folder)?;
    let mut stale: Vec<String> =
        differences.paths(&files).iter().map(|path| folder.join(path).display().to_string()).collect();
    let committed_count = committed.len();
    let stale_committed = Committed::find(&committed, workspace.root())?;
    stale.extend(stale_committed.paths().iter().map(|path| workspace.root().join(path).display().to_string()));

    match stale.as_slice() {
        [] => console.summary(&format!("{} files are up to date", files.len() + committed_count)),
        [path] => bail!("1 file is out of date; run `{fix_command}`:\n  {path}"),
        paths => bail!("{} files are out of date; run `{fix_command}`:\n  {}", paths.len(), paths.join("\n  ")),
    }
    Ok(())
}

/// The command that regenerates the outputs with these options.
fn fix_command(input: &InputArgs, out: Option<&Path>) -> String {
    if input.is_default() && out.is_none() {
        return "make generate".to_owned();
    }
    let out = out.map(|out| format!(" --out {}", out.display())).unwrap_or_default();
    format!("pulumi-gen-aws-native generate{}{out}", input.as_arguments())
}
