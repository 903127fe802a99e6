//! The `fetch`, `generate` and `accept` commands.

use std::fs::File;
use std::path::PathBuf;

use anyhow::{Context, Result, bail};
use clap::Args;
use codegen::compat::changes::{Impact, Review};
use codegen::emit::{OutputFile, report};

use super::accepted::{self, Accepted};
use super::cache::Cache;
use super::console::{Console, counted};
use super::documentation::{self, Documentation};
use super::fidelity::{Findings, LIMITS};
use super::output::{Committed, Destination, Differences};
use super::pipeline::{Download, Run};
use super::selection::Selection;
use super::summary::Summary;
use super::timing::Stages;
use super::workspace::{NAMES, Workspace};
use super::{InputArgs, changes, names, ownership, parallel, pipeline, stamp};

#[derive(Debug, Default, Args)]
pub struct Options {
    /// Fail on a defective schema or missing documentation and, with the pinned schemas, on an overlay that does not
    /// apply, an unused semantics entry, a value that the SDK types cannot hold or an unaccepted breaking change
    #[arg(long)]
    strict: bool,
    /// List every skipped schema and every warning
    #[arg(long, short)]
    verbose: bool,
    /// Generate even when nothing has changed since the last run
    #[arg(long)]
    force: bool,
    /// Print the time, output size and peak memory of each stage; implies --force
    #[arg(long)]
    timings: bool,
    /// Drop matching names from cf-schemas/names.lock so that they can be reused: TOKEN or TOKEN.NAME, with * as a
    /// wildcard. Repeatable; pinned schemas only; implies `accept`
    #[arg(long, value_name = "PATTERN")]
    forget_names: Vec<String>,
    /// Omit the typed Rust modules; requires --out
    #[arg(long, requires = "out")]
    without_types: bool,
    /// Output folder [default: generated]; unrelated files are preserved
    #[arg(long, value_name = "DIR")]
    out: Option<PathBuf>,
    #[arg(skip)]
    accept: bool,
}

/// Downloads the selected schemas and, for the pinned ones, the documentation.
pub fn fetch(workspace: &Workspace, console: &Console, input: &InputArgs) -> Result<()> {
    let selection = Selection::of(input, workspace)?;
    if !selection.is_pinned() {
        let regions = selection.aws_regions();
        if regions.is_empty() {
            bail!("nothing to fetch: the specified sources are local");
        }
        pipeline::fetch_aws(workspace, console, &selection)?;
        console.summary(&format!("{}: the archives of {}", workspace.aws_download().display(), regions.join(", ")));
        return Ok(());
    }
    let folder = workspace.download();
    match pipeline::fetch(workspace, console)? {
        true => console.summary(&format!("fetched the pinned schemas into {}", folder.display())),
        false => console.summary(&format!("the pinned schemas are in {} already", folder.display())),
    }
    let documentation = documentation::load(workspace, console, input)?;
    if let Some(warning) = documentation.warning {
        console.summary(&warning);
    }
    Ok(())
}

/// Generates, and records the result as the accepted state.
pub fn accept(workspace: &Workspace, console: &Console, input: &InputArgs) -> Result<()> {
    generate(workspace, console, input, &Options { accept: true, ..Options::default() })
}

/// Writes the `generated` crate. A plain run is skipped if its inputs and outputs are unchanged since the last one.
pub fn generate(workspace: &Workspace, console: &Console, input: &InputArgs, options: &Options) -> Result<()> {
    let generated = workspace.generated();
    let dest = Destination { folder: options.out.as_deref().unwrap_or(&generated), checkout: workspace.root() };
    ownership::validate_output_folder(dest.folder, dest.checkout)?;
    let job = Job { workspace, console, input, options, dest, stages: Stages::start() };
    if !options.forget_names.is_empty() && !job.writes_checkout() {
        bail!("--forget-names changes {NAMES}, which needs the pinned schemas; omit the source options and --out");
    }
    let selection = Selection::of(input, workspace)?;
    pipeline::fetch_aws(workspace, console, &selection)?;

    let key = format!("{input:?}, checkout: {}, without types: {}", job.writes_checkout(), options.without_types);
    let mut cache = Cache::new(workspace, input, dest, key)?;
    if job.accepts() || workspace.is_refreshing() {
        cache.disable();
    }
    let must_run = options.force || options.timings || options.verbose || options.strict;
    if !must_run && let Some(summary) = cache.lookup(console)? {
        summary.print(console, 0, &job.stages);
        return Ok(());
    }
    let documentation = job.fetch(&selection, &mut cache)?;
    job.run(documentation, cache)?;
    if options.timings {
        console.result(&job.stages.table())?;
    }
    Ok(())
}

/// One invocation of `generate` or `accept`.
struct Job<'a> {
    workspace: &'a Workspace,
    console: &'a Console,
    input: &'a InputArgs,
    options: &'a Options,
    dest: Destination<'a>,
    stages: Stages,
}

impl Job<'_> {
    /// Whether the run may update version-controlled files.
    fn writes_checkout(&self) -> bool {
        self.input.is_default() && self.options.out.is_none()
    }

    /// Whether the result becomes the accepted state, as it does in a checkout that has none yet.
    fn accepts(&self) -> bool {
        let is_requested = self.options.accept || !self.options.forget_names.is_empty();
        self.writes_checkout() && (is_requested || !self.workspace.names().exists())
    }

    fn fetch(&self, selection: &Selection, cache: &mut Cache<'_>) -> Result<Documentation> {
        let Self { workspace, console, input, stages, .. } = self;
        let ensure = || pipeline::ensure_pinned(workspace, console, selection);
        let schema_download = stages.stage("verify the pinned schemas", ensure, |_| 0)?;
        let load = || documentation::load(workspace, console, input);
        let documentation = stages.stage("read the documentation", load, |_| 0)?;
        if schema_download == Download::Fetched || documentation.download == Download::Fetched {
            cache.rescan(workspace, input)?;
        }
        if let Some(warning) = &documentation.warning {
            if self.options.strict {
                bail!(
                    "{warning}; --strict forbids that, nothing was written. Make it available, or use --without-docs"
                );
            }
            // Retry the download on the next run.
            cache.disable();
        }
        Ok(documentation)
    }

    fn run(&self, documentation: Documentation, cache: Cache<'_>) -> Result<()> {
        let Self { workspace, console, input, options, dest, stages } = self;
        let (mut names_digest, mut forgotten) = (None, None);
        let load_accepted = || {
            let mut accepted;
            (accepted, names_digest) = self.load_accepted()?;
            forgotten = accepted.names.as_mut().map(|names| names::forget(names, &options.forget_names)).transpose()?;
            Ok(accepted)
        };
        let mut run = pipeline::run_timed(workspace, console, input, documentation, load_accepted, stages)?;
        if !self.accepts() {
            // Free the lock before the comparison, when memory use peaks.
            run.output.names = None;
        }
        let accepted_text = run.accepted.take();
        let compare = || changes::since_accepted(workspace, &run, accepted_text);
        let (review, fidelity) = parallel::join(
            || stages.stage("inventory and change report", compare, |_| 0),
            || stages.stage("fidelity check", || run.fidelity(workspace), |_| 0),
        );
        let (mut review, fidelity) = (review?, self.with_warnings(fidelity?, &mut run));
        self.enforce(&run, review.as_ref(), &fidelity)?;

        let mut summary = Summary::new(&run, dest.folder);
        let mut committed = if self.writes_checkout() { run.committed(workspace)? } else { Vec::new() };
        if self.accepts() {
            committed.extend(accepted::files(workspace, &mut run)?);
            if let Some(review) = review.replace(changes::none()) {
                summary.add_accepted(&review);
            }
        } else if let Some(review) = &review {
            summary.add_pending(review, dest.folder, self.writes_checkout());
        }
        // Accepting a state does not accept its limits.
        if let Some(review) = &mut review {
            review.add_gaps(fidelity.new);
        }
        let changes = report::review(review.as_ref())?;
        let remarks = run.messages(options.verbose);
        drop(review);

        let files = run.into_files(console, stages, &changes, !options.without_types, input.download_url())?;
        let write = || self.write(&files, &committed, names_digest);
        let (changed, _lock) = stages.stage("compare and replace files", write, |_| 0)?;
        cache.store(&files, &committed, &summary)?;
        stamp::touch(dest.folder)?;
        summary.hints.extend(forgotten.into_iter().flatten());
        Summary { remarks, ..summary }.print(console, changed, stages);
        Ok(())
    }

    /// Adds a warning for each finding of the fidelity check.
    fn with_warnings(&self, mut findings: Findings, run: &mut Run) -> Findings {
        // Other schemas need not have the limits of the pinned ones.
        if !self.input.is_pinned_package() {
            findings.obsolete.clear();
        }
        run.remarks.extend(findings.new.iter().chain(&findings.obsolete).map(|line| format!("warning: {line}")));
        if !findings.new.is_empty() {
            run.remarks.push(format!(
                "correct such a schema or its type with an overlay, or list the quoted place under its kind in {LIMITS}"
            ));
        }
        findings
    }

    /// Fails if the result must not be written.
    fn enforce(&self, run: &Run, review: Option<&Review>, fidelity: &Findings) -> Result<()> {
        if self.workspace.is_refreshing() {
            run.require_readable().context("the new version has a malformed schema, so the pins are unchanged")?;
        }

        let reject = |problem: String, rule: &str| {
            run.messages(self.options.verbose).iter().for_each(|line| self.console.summary(line));
            bail!("{problem}, and {rule} forbids that; nothing was written")
        };
        let defects = run.output.report.counts.defective;
        if self.options.strict && defects > 0 {
            return reject(format!("{} skipped as defective", counted(defects, "type")), "--strict");
        }

        if run.defective_additions() > 0 {
            let files = counted(run.defective_additions(), "added schema");
            return reject(format!("{files} skipped as defective"), "--add");
        }

        let is_gated = self.options.strict && self.input.is_pinned_package();
        if (is_gated || self.accepts()) && run.failed_overlays > 0 {
            let rule = if is_gated { "--strict" } else { "accept" };
            return reject(format!("{} did not apply", counted(run.failed_overlays, "overlay")), rule);
        }
        if is_gated && !run.output.unused.is_empty() {
            return reject("cf-schemas/semantics has unused entries".to_owned(), "--strict");
        }
        if is_gated && !fidelity.new.is_empty() {
            return reject(format!("the SDK types cannot hold {}", counted(fidelity.new.len(), "value")), "--strict");
        }
        if is_gated && !fidelity.obsolete.is_empty() {
            return reject(format!("{LIMITS} has unused entries"), "--strict");
        }

        let breaking = review.map(|review| review.lines(Impact::Breaking)).unwrap_or_default();
        if is_gated && !breaking.is_empty() {
            bail!(
                "{}, and --strict forbids that; nothing was written. `pulumi-gen-aws-native report` explains \
                 them:\n  {}",
                counted(breaking.len(), "breaking change"),
                breaking.join("\n  ")
            );
        }
        Ok(())
    }

    /// Reads the accepted state and, for the pinned schemas, verifies it. The digest detects a concurrent `accept`.
    fn load_accepted(&self) -> Result<(Accepted, Option<names::Digest>)> {
        let may_race = self.writes_checkout() && self.dest.folder.join("report").is_dir();
        let _lock = may_race.then(|| ownership::lock(self.dest.folder, self.console)).transpose()?;
        let accepted = Accepted::load(self.workspace, self.input)?;
        if self.input.is_pinned_package() {
            accepted.require_consistent()?;
        }
        Ok((accepted, names::digest(self.workspace)?))
    }

    /// Writes the outputs. Returns the number of changed files and the folder's lock.
    fn write(
        &self,
        files: &[OutputFile],
        committed: &[OutputFile],
        names_digest: Option<names::Digest>,
    ) -> Result<(usize, File)> {
        let folder = self.dest.folder;
        // Check before creating the lock file, because the folder may not be ours.
        Differences::find(files, folder)?.reject_foreign(folder)?;
        let lock = ownership::lock(folder, self.console)?;
        if self.writes_checkout() && names::digest(self.workspace)? != names_digest {
            bail!("{NAMES} was modified concurrently, so nothing was written; run it again");
        }
        let differences = Differences::find(files, folder)?;
        let committed = Committed::find(committed, self.dest.checkout)?;
        differences.apply(files, &committed, self.dest)?;
        Ok((differences.paths(files).len() + committed.paths().len(), lock))
    }
}
