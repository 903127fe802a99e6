//! Discovers the resources of a region, and turns them into a program and its imports. It only reads.
//!
//! Only `walk` and this module call AWS.
//!
//! | module | purpose |
//! |---|---|
//! | `found`, `selection` | a resource with its model; the filters |
//! | `sources`, `plan`, `problem`, `walk` | how each type is listed; the types and permissions of a run; its requests |
//! | `relations`, `index`, `links` | the types that a property refers to; the keys of resources; the references |
//! | `shared_lists`, `family` | entries that are also resources; parents and parts |
//! | `aws_created`, `stacks`, `states`, `verdicts` | the owners of resources, and what is left out |
//! | `names`, `defaults`, `inputs`, `cycles`, `program` | the declarations and the imports |
//! | `manifest`, `report` | `discovery.json`; the table, the JSON and the warnings |

mod aws_created;
mod cycles;
mod defaults;
mod family;
mod found;
mod index;
mod inputs;
mod links;
mod manifest;
mod names;
mod plan;
mod problem;
mod program;
mod relations;
mod report;
mod selection;
mod shared_lists;
mod sources;
mod stacks;
mod states;
mod verdicts;
mod walk;

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};
use std::path::Path;
use std::pin::pin;
use std::time::Duration;

use indicatif::ProgressBar;
use metadata::view::Operation;
use provider::aws::{CloudFormation, Inventory};
pub(crate) use selection::Filters;
use tokio::time::timeout;

use self::family::Family;
use self::found::Found;
use self::manifest::Manifest;
use self::plan::Plan;
use self::problem::{Cause, Problem};
use self::program::Builder;
use self::relations::Relations;
use self::selection::Selection;
use self::stacks::Stacks;
use self::states::States;
use self::verdicts::{Evidence, Verdict};
use self::walk::{Walk, Walked};
use crate::adopt::cloudformation::{self, provider_error};
use crate::adopt::{self, Import};
use crate::diagnostic::{Diagnostic, Diagnostics, error, warning};
use crate::template::Stack;
use crate::translate::{self, Options, Project, RunningStack};

const DEFAULT_TIMEOUT_SECONDS: u16 = 60;
/// The provider's 25 attempts would outlast the timeout, and report a throttled type as slow.
const ATTEMPTS: u32 = 6;
const INTERRUPTED: &str = "interrupted";

/// An omitted region or profile is resolved as in the provider.
#[derive(Debug, Clone, Default)]
pub(crate) struct Request {
    pub filters: Filters,
    pub region: Option<String>,
    pub profile: Option<String>,
}

/// The result of a search. `families`, `verdicts` and `names` have an item for each of `found`.
pub(crate) struct Discovery {
    account: String,
    region: String,
    plan: Plan,
    relations: Relations,
    found: Vec<Found>,
    families: Vec<Family>,
    verdicts: Vec<Verdict>,
    names: Vec<String>,
    problems: Vec<Problem>,
    /// The reason for an early end.
    stopped: Option<String>,
}

impl Discovery {
    pub fn is_complete(&self) -> bool {
        self.problems.is_empty() && self.stopped.is_none()
    }

    fn kept(&self) -> impl Iterator<Item = usize> {
        (0..self.found.len()).filter(|position| self.verdicts[*position].is_kept())
    }

    /// Warns, and fails if there is nothing to write.
    fn check(&self, diagnostics: &mut Diagnostics) -> Option<()> {
        self.warn(diagnostics);
        let message = format!("no resource in account {}, region {} matches the filters", self.account, self.region);
        let empty = || error(None, message, "check them with `pulumi-converter-cloudformation discover`");
        diagnostics.check(self.kept().next().map(drop).ok_or_else(empty))
    }
}

/// Returns the IAM actions that a search needs and that only read, and the others that AWS's schemas list for it.
pub(crate) fn actions(request: &Request) -> Result<(BTreeSet<String>, BTreeSet<String>), Diagnostic> {
    let selection = Selection::new(&request.filters)?;
    Ok(Plan::new(&selection, request.region.as_deref()).actions(&selection))
}

/// Searches until it is done or the user interrupts it. The files of states are relative to `directory`.
pub(crate) async fn search(request: &Request, directory: &Path) -> Result<Discovery, Diagnostic> {
    let selection = Selection::new(&request.filters)?;
    let mut evidence = Evidence { states: States::read(directory, &request.filters.states)?, ..Evidence::default() };
    let (session, configuration) =
        adopt::connect(request.region.as_deref(), request.profile.as_deref(), Some(ATTEMPTS)).await?;
    let (account, region) = (session.account().await.map_err(provider_error)?.to_owned(), session.region.clone());
    let clients = (Inventory::new(&session, &configuration), CloudFormation::new(&session, &configuration));
    let limit = Duration::from_secs(request.filters.timeout.unwrap_or(DEFAULT_TIMEOUT_SECONDS).into());
    let plan = Plan::new(&selection, Some(&region));

    let progress = ProgressBar::new_spinner().with_message("Reading the CloudFormation stacks");
    progress.enable_steady_tick(Duration::from_millis(100));
    let mut interrupt = pin!(async {
        if tokio::signal::ctrl_c().await.is_err() {
            std::future::pending::<()>().await;
        }
    });
    // The owners come first, so that an interrupted search still leaves out what it should.
    let walked = tokio::select! {
        problems = gather(&mut evidence, &clients, &plan, &region, limit) => {
            let walked = Walk::new(&plan, &selection, &account).run((&clients.0, limit), &progress, interrupt).await;
            walked.map(|walked| Walked { problems: [problems, walked.problems].concat(), ..walked })
        }
        () = &mut interrupt => Ok(Walked { found: Vec::new(), problems: Vec::new(), stopped: Some(INTERRUPTED.to_owned()) }),
    };
    progress.finish_and_clear();
    let Walked { found, mut problems, stopped } = walked?;
    for name in plan.unlisted.iter().filter(|name| selection.named_types.contains(*name)) {
        let message = "it has no list handler, or one that needs an input which no other resource has";
        let resource = generated::resource_by_cfn(name);
        problems.extend(resource.map(|it| Problem::of_type(it, Operation::Read, Cause::Unsupported, message)));
    }
    let relations = Relations::default();
    let families = family::of(&found, &relations);
    let verdicts = verdicts::of(&found, &families, &selection, &evidence, &region);
    let names = names::of(&found, &families, &verdicts);
    Ok(Discovery { account, region, plan, relations, found, families, verdicts, names, problems, stopped })
}

/// Reads the stacks and the default network.
async fn gather(
    evidence: &mut Evidence,
    (inventory, client): &(Inventory, CloudFormation),
    plan: &Plan,
    region: &str,
    limit: Duration,
) -> Vec<Problem> {
    let problem = |subject, failure: Diagnostic, actions: &[&str]| {
        let actions = actions.iter().map(|action| (*action).to_owned()).collect();
        Problem::new(subject, Cause::of_message(&failure.message), &failure.message, actions)
    };
    let mut problems = Vec::new();
    match cloudformation::all_stacks(client).await {
        Ok(stacks) => evidence.stacks = Stacks::new(stacks, region),
        Err(failure) => problems.push(problem(STACKS, failure, &plan::STACK_ACTIONS)),
    }
    if plan.needs_default_network() {
        let network = timeout(limit, inventory.default_network()).await.map_err(provider_error);
        match network.and_then(|network| network.map_err(provider_error)) {
            Ok(network) => evidence.network = network,
            Err(failure) => {
                problems.push(problem("The default VPC and main route tables", failure, &plan::NETWORK_ACTIONS))
            }
        }
    }
    problems
}

const STACKS: &str = "CloudFormation stacks";

/// Without the stacks' lists, a program could take a resource that a stack owns, and either could then delete it.
fn require_owners(discovery: &Discovery, filters: &Filters) -> Result<(), Diagnostic> {
    let problem = discovery.problems.iter().find(|problem| problem.subject == STACKS);
    let Some(problem) = problem.filter(|_| !filters.include.contains(&selection::Owner::Cloudformation)) else {
        return Ok(());
    };
    let help = format!("grant {}, or pass `--include cloudformation` to take them too", problem.actions.join(", "));
    Err(error(None, format!("the resources that stacks own are unknown: {}", problem.message), help))
}

/// Returns a PCL project that declares the discovered resources. Those of an earlier conversion in `out` keep their names.
pub(crate) async fn convert(
    request: &Request,
    directory: &Path,
    out: Option<&Path>,
    project: &str,
    diagnostics: &mut Diagnostics,
) -> Option<Project> {
    let earlier = out.and_then(|out| crate::load::text_in(out, manifest::FILE));
    let earlier = diagnostics.check(earlier.map(|text| Manifest::parse(&text)).transpose())?;
    let mut discovery = diagnostics.check(search(request, directory).await)?;
    diagnostics.check(require_owners(&discovery, &request.filters))?;
    if let Some(earlier) = earlier {
        diagnostics.check(earlier.require_place(&discovery.account, &discovery.region))?;
        names::keep(&mut discovery.names, &discovery.found, &earlier.resources);
        let declared: HashSet<_> = discovery.names.iter().collect();
        let dropped = earlier.resources.iter().map(|entry| &entry.name).filter(|name| !declared.contains(name));
        let dropped = Vec::from_iter(dropped.map(String::as_str));
        if !dropped.is_empty() {
            let message = format!("the program no longer declares {}", report::examples(&dropped));
            let help =
                "widen the filters, or run `pulumi state delete` for each, so that `pulumi up` does not delete it";
            diagnostics.report(warning(None, message, help));
        }
    }
    discovery.check(diagnostics)?;
    let (template, entries) = Builder::new(&discovery).template(diagnostics);
    let manifest = Manifest::new(&discovery.account, &discovery.region, request.filters.flags(), entries);
    let help = format!("run `pulumi stack init` if there is no stack, and then `{}`", manifest.import_command());
    diagnostics.report(warning(None, "`pulumi up` before the import would create these resources again", help));
    let running = RunningStack { region: discovery.region.clone(), ..RunningStack::default() };
    drop(discovery);
    let (options, mut located) =
        (Options { project: project.to_owned(), running: Some(running) }, Diagnostics::default());
    let mut files =
        translate::translate(&Stack { template, nested: BTreeMap::new(), id: None }, &options, &mut located);
    // There is no template that a location could point into.
    located.into_sorted().into_iter().for_each(|it| diagnostics.report(Diagnostic { location: None, ..it }));
    files.insert(manifest::FILE.to_owned(), manifest.text());
    Some(files)
}

/// Returns the discovered resources for `pulumi import`. In a converted project, those are the ones that it declares.
pub(crate) async fn imports(request: &Request, diagnostics: &mut Diagnostics) -> Option<Vec<Import>> {
    let manifest = crate::load::text_in_project(manifest::FILE).map(|text| Manifest::parse(&text));
    let manifest = diagnostics.check(manifest.transpose())?;
    let region = request.region.clone().or_else(|| Some(manifest.as_ref()?.region.clone()));
    let discovery = diagnostics.check(search(&Request { region, ..request.clone() }, Path::new(".")).await)?;
    diagnostics.check(require_owners(&discovery, &request.filters))?;
    if let Some(cause) = &discovery.stopped {
        diagnostics.report(error(
            None,
            format!("the search stopped early: {cause}"),
            "run again; nothing was imported",
        ));
        return None;
    }
    discovery.check(diagnostics)?;
    let builder = Builder::new(&discovery);
    match manifest {
        Some(manifest) => declared_imports(&discovery, &builder, &manifest, diagnostics),
        None => Some(discovery.kept().map(|it| builder.import(it, &discovery.names[it]).0).collect()),
    }
}

fn declared_imports(
    discovery: &Discovery,
    builder: &Builder<'_>,
    manifest: &Manifest,
    diagnostics: &mut Diagnostics,
) -> Option<Vec<Import>> {
    const FILE: &str = manifest::FILE;
    diagnostics.check(manifest.require_place(&discovery.account, &discovery.region))?;
    let key = |position: usize| (discovery.found[position].type_name(), discovery.found[position].identifier.as_str());
    let mut remaining: HashMap<_, _> = discovery.kept().map(|position| (key(position), position)).collect();
    let (mut imports, mut missing, mut changed) = (Vec::new(), Vec::new(), Vec::new());
    for entry in &manifest.resources {
        match remaining.remove(&(entry.r#type.as_str(), entry.id.as_str())).map(|it| builder.import(it, &entry.name)) {
            Some((import, checksum)) if checksum == entry.checksum => imports.push(import),
            Some(_) => changed.push(entry.name.as_str()),
            None => missing.push(entry.name.as_str()),
        }
    }
    let again = format!("overwrite the program with `{}`", manifest.convert_command());
    if !missing.is_empty() {
        let message = format!(
            "the program declares {} that the search did not find: {}",
            report::count(missing.len(), "resource"),
            report::examples(&missing)
        );
        let help = format!("run `{}`, or, if AWS no longer has them, {again}", manifest.import_command());
        diagnostics.report(error(None, message, help));
    }
    if !changed.is_empty() {
        let message = format!(
            "AWS has changed since the conversion, so the program does not match {}",
            report::examples(&changed)
        );
        let help = format!("{again}; other filters than the conversion's can cause this too");
        diagnostics.report(error(None, message, help));
    }
    let mut added: Vec<_> = remaining.into_values().map(|it| discovery.names[it].as_str()).collect();
    added.sort_unstable();
    if !added.is_empty() {
        let message = format!(
            "{FILE} lacks {}, so the import skips {}",
            report::count(added.len(), "resource"),
            report::examples(&added)
        );
        diagnostics.report(warning(None, message, format!("to include them, {again}")));
    }
    Some(imports)
}
