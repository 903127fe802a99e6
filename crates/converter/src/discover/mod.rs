//! Discovers the resources of a region, and turns them into a program and its imports. It only reads.
//!
//! Only `calls`, `claims`, `evidence`, `walk` and this module call AWS.
//!
//! | module | purpose |
//! |---|---|
//! | `found`, `record`, `selection`, `conditions` | a resource with its model; all that is known about it; the filters; the conditions in the tables |
//! | `sources`, `plan`, `policy` | how each type is listed; the types and permissions of a run; the actions that only read |
//! | `cause`, `problem`, `queue`, `walk` | the kinds of errors; failed requests; their pace; the search |
//! | `xml`, `calls` | the lists of other services than Cloud Control |
//! | `relations`, `index`, `links` | the types that a property refers to; the keys of resources; the references |
//! | `shared_lists`, `family`, `twins` | entries that are also resources; parents and parts; one resource under several types |
//! | `aws_created`, `managed`, `place`, `stacks`, `states` | the owners of resources |
//! | `evidence`, `claims` | the calls that reveal owners, before and after the search |
//! | `reasons`, `verdicts` | the owners of one resource; what is left out |
//! | `names`, `defaults`, `derived`, `expressible`, `inputs` | the name and the inputs of a declaration |
//! | `config`, `cycles`, `guard`, `scalers`, `program` | the program |
//! | `manifest`, `own_stacks` | `discovery.json`; what the program still declares; what its stacks manage |
//! | `imports` | the imports |
//! | `coverage`, `report` | how far each type was searched; the table, the JSON and the warnings |

mod aws_created;
mod calls;
mod cause;
mod claims;
mod conditions;
mod config;
mod coverage;
mod cycles;
mod defaults;
mod derived;
mod evidence;
mod expressible;
mod family;
mod found;
mod guard;
mod imports;
mod index;
mod inputs;
mod links;
mod managed;
mod manifest;
mod names;
mod own_stacks;
mod place;
mod plan;
mod policy;
mod problem;
mod program;
mod queue;
mod reasons;
mod record;
mod relations;
mod report;
mod scalers;
mod selection;
mod shared_lists;
mod sources;
mod stacks;
mod states;
mod twins;
mod verdicts;
mod walk;
mod xml;

use std::collections::{BTreeSet, HashMap, HashSet};
use std::path::Path;
use std::pin::pin;
use std::time::Duration;

use aws::Inventory;
pub(crate) use imports::{guards_only, imports};
use indicatif::ProgressBar;
pub(crate) use selection::Filters;

use self::calls::Client;
use self::evidence::Evidence;
use self::manifest::{Entry, Manifest};
use self::own_stacks::{OwnStacks, Scope};
use self::plan::Plan;
use self::problem::{Problem, Subject};
use self::program::{Builder, Program};
use self::reasons::Judge;
use self::record::Record;
use self::relations::Relations;
use self::selection::Selection;
use self::states::States;
use self::walk::{Walk, Walked};
use crate::adopt;
use crate::adopt::cloudformation::provider_error;
use crate::commands;
use crate::diagnostic::{Diagnostic, Diagnostics, error, warning};
use crate::translate::Project;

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

/// The result of a search.
pub(crate) struct Discovery {
    account: String,
    region: String,
    selection: Selection,
    plan: Plan,
    relations: Relations,
    own: OwnStacks,
    records: Vec<Record>,
    problems: Vec<Problem>,
    /// The other regions whose stacks the organization hides.
    denied_regions: Vec<String>,
    /// The reason for an early end.
    stopped: Option<String>,
}

impl Discovery {
    /// Whether neither more permissions nor another run could find more.
    pub fn is_complete(&self) -> bool {
        self.open_problems().next().is_none() && self.stopped.is_none()
    }

    fn open_problems(&self) -> impl Iterator<Item = &Problem> {
        self.problems.iter().filter(|problem| !problem.cause.is_permanent())
    }

    fn kept(&self) -> impl Iterator<Item = usize> {
        (0..self.records.len()).filter(|position| self.records[*position].verdict.is_kept())
    }

    fn scope(&self) -> Scope<'_> {
        Scope { account: &self.account, region: &self.region }
    }

    /// Gives each resource the name that it has in the project's stack, or else in `earlier`. Returns the entries of both.
    fn keep_names(&mut self, earlier: &[Entry]) -> Vec<Entry> {
        let entries = self.own.update(earlier, self.kept().map(|it| &self.records[it].found), self.scope());
        names::keep(&mut self.records, &entries);
        entries
    }

    /// Returns the flags of the filters, without a `--resource` whose id contains a credential.
    fn flags(&self, filters: &Filters) -> Vec<String> {
        let hidden: Vec<_> =
            self.records.iter().filter(|it| it.verdict.has_secret_id).map(|it| it.found.key()).collect();
        let mut filters = filters.clone();
        filters.resources.retain(|text| {
            selection::parse_resource(text).is_ok_and(|key| !hidden.contains(&key) && !found::is_secret(key.0, &key.1))
        });
        filters.flags()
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
    Ok(Plan::new(&selection, request.region.as_deref()).actions())
}

/// Searches until it is done or the user interrupts it. The files of states are relative to `directory`.
pub(crate) async fn search(
    request: &Request,
    directory: &Path,
    diagnostics: &mut Diagnostics,
) -> Result<Discovery, Diagnostic> {
    search_for(OwnStacks::default(), request, directory, diagnostics).await
}

async fn search_for(
    own: OwnStacks,
    request: &Request,
    directory: &Path,
    diagnostics: &mut Diagnostics,
) -> Result<Discovery, Diagnostic> {
    let selection = Selection::new(&request.filters)?;
    let states = States::read(directory, &request.filters.states)?;
    let mut evidence = Evidence { states, own, ..Evidence::default() };
    let (session, configuration) =
        adopt::connect(request.region.as_deref(), request.profile.as_deref(), Some(ATTEMPTS), diagnostics)?;
    let (account, region) = (session.account().await.map_err(provider_error)?.to_owned(), session.region.clone());
    evidence.caller = session.known_caller().unwrap_or_default().to_owned();
    let inventory = Inventory::new(&session, &configuration);
    let limit = Duration::from_secs(request.filters.timeout.unwrap_or(DEFAULT_TIMEOUT_SECONDS).into());
    let plan = Plan::new(&selection, Some(&region));

    let progress = ProgressBar::new_spinner().with_message("Reading the CloudFormation stacks");
    progress.enable_steady_tick(Duration::from_millis(100));
    let client = Client { inventory: &inventory, region: &region, limit };
    let walked = walk(client, (&plan, &selection), &account, &mut evidence, &progress).await;
    progress.finish_and_clear();
    let Walked { found, problems, stopped } = walked?;
    let relations = Relations::default();
    let mut records = record::of(found, &relations);
    let judge = Judge { selection: &selection, evidence: &evidence, account: &account, region: &region };
    verdicts::assign(&judge, &mut records);
    names::assign(&mut records);
    let Evidence { own, denied_regions, .. } = evidence;
    Ok(Discovery { account, region, selection, plan, relations, own, records, problems, denied_regions, stopped })
}

/// Finds the resources, and the evidence of their owners. An interrupt while that is missing leaves no resource.
async fn walk(
    client: Client<'_>,
    (plan, selection): (&Plan, &Selection),
    account: &str,
    evidence: &mut Evidence,
    progress: &ProgressBar,
) -> Result<Walked, Diagnostic> {
    let nothing = || Walked { found: Vec::new(), problems: Vec::new(), stopped: Some(INTERRUPTED.to_owned()) };
    let mut first_interrupt = pin!(interrupt());
    let mut problems = tokio::select! {
        problems = evidence.gather(client, plan) => problems,
        () = &mut first_interrupt => return Ok(nothing()),
    };

    let walk = Walk::new(plan, selection, account, &evidence.main_associations, client.limit);
    let mut walked = walk.run(client.inventory, progress, first_interrupt).await?;

    progress.set_message("Reading the owners of the resources");
    let (claims, failures) = tokio::select! {
        result = claims::gather(client, &walked.found) => result,
        () = interrupt() => return Ok(nothing()),
    };
    evidence.claims = claims;
    problems.append(&mut walked.problems);
    problems.extend(failures);
    Ok(Walked { problems, ..walked })
}

async fn interrupt() {
    if tokio::signal::ctrl_c().await.is_err() {
        std::future::pending::<()>().await;
    }
}

/// Without the stacks' lists, a program could take a resource that a stack owns, and either could then delete it.
fn require_owners(discovery: &Discovery) -> Result<(), Diagnostic> {
    let problem = discovery.problems.iter().find(|problem| problem.subject == Subject::Stacks);
    let Some(problem) = problem.filter(|_| !discovery.selection.include.contains(&selection::Owner::Cloudformation))
    else {
        return Ok(());
    };
    let help = format!("{}, or pass `--include cloudformation` to take them too", problem.help());
    Err(error(None, format!("the resources that stacks own are unknown: {}", problem.message), help))
}

/// Returns a PCL project that declares the discovered resources. Those that the project in `out` has keep their names.
pub(crate) async fn convert(
    request: &Request,
    directory: &Path,
    out: Option<&Path>,
    project: &str,
    diagnostics: &mut Diagnostics,
) -> Option<Project> {
    let earlier = out.and_then(|out| crate::load::text_in(out, manifest::FILE));
    let earlier = diagnostics.check(earlier.map(|text| Manifest::parse(&text)).transpose())?;
    let existing = out.filter(|out| out.join("Pulumi.yaml").is_file());
    let own = existing.map(|out| OwnStacks::read(out, earlier.as_ref(), None, diagnostics)).unwrap_or_default();

    let searched = search_for(own, request, directory, diagnostics).await;
    let mut discovery = diagnostics.check(searched)?;
    diagnostics.check(require_owners(&discovery))?;
    if let Some(earlier) = &earlier {
        diagnostics.check(earlier.require_place(&discovery.account, &discovery.region))?;
    }

    let listed = earlier.as_ref().map_or(&[][..], |it| &it.resources);
    let known = discovery.keep_names(listed);
    let names: HashSet<_> = discovery.records.iter().map(|it| &it.name).collect();
    let dropped: Vec<_> = known.iter().filter(|it| !names.contains(&it.name)).map(|it| it.name.as_str()).collect();
    if !dropped.is_empty() {
        let message = format!("the program no longer declares {}", report::examples(&dropped));
        let command = commands::STATE_DELETE;
        let help = format!("widen the filters, or run `{command}` for each, so that `pulumi up` does not delete it");
        diagnostics.report(warning(None, message, help));
    }
    discovery.check(diagnostics)?;

    // A resource that the program has already keeps its guard. Any other needs an import, and so a new guard.
    let declared = earlier.as_ref().zip(out).map(|(earlier, out)| earlier.declared_in(out)).unwrap_or_default();
    let guards = known.iter().filter(|it| declared.contains(it.name.as_str()));
    let guards: HashMap<_, _> = guards.filter_map(|it| Some((it.name.as_str(), it.guard?))).collect();
    let last_guard = listed.iter().filter_map(|it| it.guard).chain(discovery.own.last_guard()).max();
    let next_guard = last_guard.unwrap_or(0).saturating_add(1);
    let guard_of = |name: &str| guards.get(name).copied().unwrap_or(next_guard);

    let Program { stack, options, entries, withheld } =
        Builder::new(&discovery).program(project, &guard_of, diagnostics);
    let earlier_keys = earlier.as_ref().map(|it| it.keys(&entries)).unwrap_or_default();
    let mut manifest = Manifest::new(&discovery.account, &discovery.region, discovery.flags(&request.filters), entries);
    drop(discovery);

    let keys = manifest.config.insert(earlier_keys.resolve(&stack, &options, &withheld));
    let mut located = Diagnostics::default();
    let (mut files, _) = crate::withheld::translate(&stack, options, &withheld, keys, &mut located);
    // There is no template that a location could point into.
    located.into_sorted().into_iter().for_each(|it| diagnostics.report(Diagnostic { location: None, ..it }));

    // It follows the warnings about config, so that the user does not miss it.
    let help = format!(
        "choose a name for STACK, run `pulumi stack init STACK` unless it exists, then run `{}`",
        manifest.import_command()
    );
    diagnostics.report(warning(None, "`pulumi up` fails until the discovered resources are imported", help));
    files.insert(manifest::FILE.to_owned(), manifest.text());
    Some(files)
}
