//! Loads the selected inputs and runs the generator in memory.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use anyhow::{Context, Result, bail};
use codegen::compat::behavior::Behavior;
use codegen::compat::constraints::Constraints;
use codegen::compat::inventory::Inventory;
use codegen::emit::{self, OutputFile};
use codegen::fetch::aws::{self, Arrival, Site};
use codegen::fetch::{contents::Need, download, lock::Lock, providers, source::schema_files};
use codegen::source::overlay::Overlays;
use codegen::{Availability, Input, Output, SkipReason, Supported};

use super::accepted::Accepted;
use super::baseline::Preserved;
use super::console::Console;
use super::documentation::{self, Documentation};
use super::rules::Rules;
use super::schemas::{self, Document, Files};
use super::selection::Selection;
use super::timing::Stages;
use super::workspace::{PINS, Workspace};
use super::{InputArgs, baseline, fidelity, inventory, manifest, parallel, skips, unsupported_types};

/// Whether an input was cached or had to be downloaded or unpacked.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Download {
    Cached,
    Fetched,
}

/// A run of the generator.
#[derive(Debug)]
pub struct Run {
    /// Messages for the user.
    pub remarks: Vec<String>,
    pub output: Output,
    pub behavior: Behavior,
    pub rules: Rules,
    /// The patched schemas, by type name.
    documents: BTreeMap<String, Document>,
    /// The files of `--add`, as skipped schemas name them.
    added: BTreeSet<String>,
    /// The loaded overlays, except those whose patch failed.
    pub overlays: Overlays,
    pub failed_overlays: usize,
    /// The accepted inventory that the run preserved.
    pub accepted: Option<inventory::Text>,
}

/// Downloads or repairs the pinned schemas. Returns whether that was necessary.
pub fn fetch(workspace: &Workspace, console: &Console) -> Result<bool> {
    let lock = Lock::read(&workspace.lock())?;
    let mut spinner = None;
    let folder = workspace.download();
    let fetched = download::ensure(&lock, &folder, |need| {
        let what = match need {
            Need::Absent => format!("fetching {} {} with pip", lock.package, lock.version),
            Need::Damaged { file, what } => {
                console.summary(&format!("{}: {what}", folder.join(file).display()));
                format!("unpacking {} {} again", lock.package, lock.version)
            }
        };
        spinner = Some(console.spinner(what));
    });
    if let Some(spinner) = spinner {
        spinner.finish_and_clear();
    }
    Ok(fetched?)
}

/// Updates the cached archives for `--source aws`.
pub fn fetch_aws(workspace: &Workspace, console: &Console, selection: &Selection) -> Result<()> {
    for region in selection.aws_regions() {
        let spinner = console.spinner(format!("fetching AWS's schemas for {region}"));
        let arrival = aws::ensure(&Site::Aws, region, &workspace.aws_download());
        spinner.finish_and_clear();
        if arrival? == Arrival::Current {
            console.summary(&format!("{region}: the cached archive is current"));
        }
    }
    Ok(())
}

/// Fetches the pinned schemas if they are selected.
pub fn ensure_pinned(workspace: &Workspace, console: &Console, selection: &Selection) -> Result<Download> {
    Ok(match selection.is_pinned() && fetch(workspace, console)? {
        true => Download::Fetched,
        false => Download::Cached,
    })
}

/// Optional outputs of a run.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Keep {
    pub traces: bool,
    /// Metadata in the Go provider's format.
    pub runtime: bool,
}

/// Fetches the selected inputs and runs the generator.
pub fn run(workspace: &Workspace, console: &Console, input: &InputArgs, keep: Keep) -> Result<Run> {
    run_with(workspace, console, input, Accepted::load(workspace, input)?, keep)
}

/// Like [`run`], for a caller that has loaded the accepted state.
pub fn run_with(
    workspace: &Workspace,
    console: &Console,
    input: &InputArgs,
    accepted: Accepted,
    keep: Keep,
) -> Result<Run> {
    let selection = Selection::of(input, workspace)?;
    fetch_aws(workspace, console, &selection)?;
    ensure_pinned(workspace, console, &selection)?;
    let documentation = documentation::load(workspace, console, input)?;
    let run = run_stages(workspace, console, input, documentation, || Ok(accepted), &Stages::start(), keep)?;
    run.messages(false).iter().for_each(|line| console.summary(line));
    Ok(run)
}

/// Like [`run`] for inputs that are already fetched. Records stage timings and prints no remarks.
pub fn run_timed(
    workspace: &Workspace,
    console: &Console,
    args: &InputArgs,
    documentation: Documentation,
    load_accepted: impl FnOnce() -> Result<Accepted> + Send,
    stages: &Stages,
) -> Result<Run> {
    run_stages(workspace, console, args, documentation, load_accepted, stages, Keep::default())
}

fn run_stages(
    workspace: &Workspace,
    console: &Console,
    args: &InputArgs,
    documentation: Documentation,
    load_accepted: impl FnOnce() -> Result<Accepted> + Send,
    stages: &Stages,
    keep: Keep,
) -> Result<Run> {
    let selection = Selection::of(args, workspace)?;
    let pinned = workspace.download();
    let sources = sources(workspace, args, &selection)?;
    let added = sources.iter().take(args.add.len()).flat_map(Files::qualified_names).collect();
    let (overlays, semantics) = (workspace.overlays()?, workspace.semantics()?);

    let bar = console.bar("reading schemas", sources.iter().map(|source| source.files.len()).sum());
    let load = || schemas::load(sources, &overlays, &bar);
    let size = |schemas: &Result<schemas::Schemas>| schemas.as_ref().map_or(0, |schemas| schemas.bytes);
    let index = || Preserved::of(load_accepted()?, workspace, &selection);
    let (schemas, preserved) = parallel::join(|| stages.stage("read and patch schemas", load, size), index);
    bar.finish_and_clear();
    let (Preserved { names, baseline, version: accepted_version, text: accepted }, mut schemas) =
        (preserved?, schemas?);

    let mut version = String::new();
    if selection.is_pinned() {
        version = Lock::read(&workspace.lock())?.version;
        schemas.stale_overlays.extend(overlays.unknown_types(|name| schemas.documents.contains_key(name)));
        // Overlays can only be repaired once the new schemas are in place, so they may fail until those are accepted.
        let is_accepted = accepted_version.is_some_and(|old| old == version);
        if is_accepted && args.add.is_empty() && !schemas.stale_overlays.is_empty() {
            bail!("{}", Vec::from_iter(schemas.stale_overlays.iter().map(ToString::to_string)).join("\n"));
        }
    }

    let availability = match &selection {
        Selection::Pinned => providers::availability(&pinned)?,
        Selection::Named { places, .. } => {
            let regions = places.iter().map(|place| place.region.clone()).zip(schemas.merge.types_by_source());
            Availability::from_regions(regions.filter_map(|(region, types)| Some((region?, types))).collect())
        }
    };
    let merge = (schemas.merge.is_of_several() && !selection.is_pinned()).then(|| schemas.merge.report());

    let prefix = if selection.is_pinned() { "warning: overlay not applied" } else { "not needed for this source" };
    let mut remarks: Vec<String> = schemas.stale_overlays.iter().map(|error| format!("{prefix}: {error}")).collect();
    remarks.extend(merge.as_ref().map(|merge| {
        let (types, differing, partial) = (merge.types, merge.differing.len(), merge.partial.len());
        format!("{types} types in {} sources: {differing} differ, {partial} are not in all", merge.sources.len())
    }));
    remarks.extend(documentation.warning);

    let (docs, docs_source) = (documentation.docs, documentation.source);
    let Keep { traces: trace, runtime } = keep;
    let mut input = Input {
        availability,
        semantics,
        merge,
        docs,
        docs_source,
        names,
        trace,
        runtime,
        ..Input::new(schemas.sources)
    };
    if let Some(list) = &args.supported {
        input.supported = supported(list, &schemas.documents, &mut remarks)?;
    }

    // A folder, an archive or `--supported` may omit types on purpose.
    let has_all_types = args.supported.is_none() && (selection.is_pinned() || !selection.aws_regions().is_empty());
    let retired = match &baseline {
        Some(baseline) if has_all_types => baseline::add_retired(baseline, &mut input, &mut schemas.documents)?,
        _ => BTreeSet::new(),
    };

    let generate = move || codegen::generate(codegen::Input { baseline: baseline.as_ref(), examples: true, ..input });
    let busy = console.busy("generating");
    let output = stages.stage("derive package and metadata", generate, |_| 0);
    busy.finish_and_clear();

    // With a subset of the types, most entries are expected to be unused.
    if args.is_pinned_package() {
        remarks.extend(output.unused.iter().map(|unused| format!("warning: {unused}")));
    }

    let overlays = overlays.without_failed(&schemas.stale_overlays);
    let behavior =
        Behavior::new(version, &output.resources, &retired).with_getter_outputs(&output.resources, &output.package);

    let usable = output.resources.iter().filter(|resource| {
        let handlers = &resource.handlers;
        handlers.create.is_some() && handlers.read.is_some() && handlers.delete.is_some()
    });
    let usable = BTreeSet::from_iter(usable.map(|resource| resource.cfn_type.as_str()));
    let mut rules = Rules::load(workspace, &selection, args.is_pinned_package().then_some(&usable))?;
    remarks.append(&mut rules.warnings);

    let failed_overlays = schemas.stale_overlays.len();
    Ok(Run {
        remarks,
        output,
        behavior,
        rules,
        documents: schemas.documents,
        added,
        overlays,
        failed_overlays,
        accepted,
    })
}

/// Reads the `--supported` list and warns about names without a schema.
fn supported(list: &Path, documents: &BTreeMap<String, Document>, remarks: &mut Vec<String>) -> Result<Supported> {
    let text = fs::read_to_string(list).with_context(|| format!("{}: cannot read", list.display()))?;
    let supported = Supported::parse(&text);
    if let Supported::Listed(names) = &supported {
        let absent: Vec<&str> =
            names.iter().filter(|name| !documents.contains_key(*name)).map(String::as_str).collect();
        if names.is_empty() {
            bail!("{}: names no type; write one CloudFormation type name per line", list.display());
        }
        if !absent.is_empty() {
            remarks.push(format!("{}: no schema for {}", list.display(), absent.join(", ")));
        }
    }
    Ok(supported)
}

/// Lists the files of the selected sources, in order of precedence.
pub fn sources(workspace: &Workspace, args: &InputArgs, selection: &Selection) -> Result<Vec<Files>> {
    let files = |source: String, path: &Path| Ok(Files { source, files: schema_files(path)? });
    match selection {
        Selection::Pinned => {
            args.add.iter().chain([&workspace.download()]).map(|path| files(path.display().to_string(), path)).collect()
        }
        Selection::Named { places, .. } => places.iter().map(|place| files(place.to_string(), &place.path)).collect(),
    }
}

impl Run {
    /// Renders the output files. Consumes the run to free memory early.
    pub fn into_files(
        self,
        console: &Console,
        stages: &Stages,
        changes: &[OutputFile],
        types: bool,
        download_url: Option<&str>,
    ) -> Result<Vec<OutputFile>> {
        let Run { mut output, mut documents, rules, .. } = self;
        output.claims.clear();
        // The emulator also serves types that lack handlers, for programs that manage them with ExtensionResource.
        let unprovisionable =
            output.skips.iter().filter(|skip| matches!(skip.reason, SkipReason::NotProvisionable { .. }));
        let mut bundled: BTreeSet<&str> = unprovisionable.filter_map(|skip| skip.type_name.as_deref()).collect();
        bundled.extend(output.resources.iter().map(|resource| resource.cfn_type.as_str()));
        documents.retain(|cfn_type, _| bundled.contains(cfn_type.as_str()));
        let schemas = documents.into_iter().map(|(cfn_type, document)| (cfn_type, document.text));
        let rendered = [changes, &[rules.output()]].concat();
        let around: emit::Around<'_> = &|part, work| _ = stages.stage(part, work, |bytes| *bytes);
        let input = emit::Input { types, download_url, around, ..emit::Input::of(&output, &rendered) };
        let busy = console.busy("printing");
        let files = emit::emit(input, schemas);
        busy.finish_and_clear();
        // Freeing the package takes longer than writing the files, and the process ends after that.
        std::mem::forget(output);
        Ok(files?)
    }

    /// Returns the version-controlled files that are maintained even without `accept`.
    pub fn committed(&self, workspace: &Workspace) -> Result<Vec<OutputFile>> {
        let mut files = Vec::from_iter(manifest::manifest(workspace, &self.output.resources)?);
        files.extend(unsupported_types::table(workspace, &self.output.skips)?);
        if workspace.is_refreshing() {
            files.push(OutputFile::new(PINS, fs::read(workspace.lock()).context("failed to read the new pins")?));
        }
        Ok(files)
    }

    /// Returns the remarks and the notable skipped schemas or, if `verbose`, all skipped schemas and warnings.
    pub fn messages(&self, verbose: bool) -> Vec<String> {
        let mut lines = self.remarks.clone();
        lines.extend(skips::messages(&self.output.skips, &self.added, verbose));
        for (token, warnings) in self.output.report.warnings.iter().filter(|_| verbose) {
            lines.extend(warnings.iter().map(|warning| format!("warning: {token}: {warning}")));
        }
        lines
    }

    /// Fails with the first file that is so malformed that its type is unknown.
    pub fn require_readable(&self) -> Result<()> {
        match self.output.skips.iter().find(|skip| skip.type_name.is_none()) {
            Some(skip) => bail!("{}: {}", skip.file, skip.reason),
            None => Ok(()),
        }
    }

    /// Counts the files of `--add` that are skipped as defective. Such a file also hides the built-in type of its name.
    pub fn defective_additions(&self) -> usize {
        self.output.skips.iter().filter(|skip| skip.reason.is_defect() && self.added.contains(&skip.file)).count()
    }

    pub fn inventory(&self) -> Inventory {
        Inventory::of(&self.output)
    }

    pub fn fidelity(&self, workspace: &Workspace) -> Result<fidelity::Findings> {
        fidelity::check(workspace, &self.output, |name| Some(&self.documents.get(name)?.text))
    }

    pub fn constraints(&self) -> Constraints {
        Constraints::of(&self.output.resources, |name| Some(&self.documents.get(name)?.text))
    }
}
