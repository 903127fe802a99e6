//! Adopts a running stack: converts it with its parameter values, lists its imports, and prepares its release.
//!
//! Once credentials are resolved, only `cloudformation` and `cloud_control` call AWS, and they only read.
//!
//! | module | purpose |
//! |---|---|
//! | `deployed`, `cloudformation` | a running stack, and the calls that read it |
//! | `parameters` | the deployed parameter values in the templates |
//! | `evaluate`, `unknowns`, `inputs` | the values of expressions; those that only AWS reveals; values as Pulumi inputs |
//! | `cloud_control`, `survey` | the resource that has a physical id; what each declaration is in AWS |
//! | `literal`, `masks`, `patch` | edits that give a declaration AWS's values, without its secrets |
//! | `references`, `ignored`, `checked` | references that cannot stay; `ignoreChanges`; default tags and generated names |
//! | `reconcile` | the edited templates, and the state that belongs to them |
//! | `guard` | the resource that stops a deployment before the import |
//! | `config` | the values of the program's secret config |
//! | `report`, `risks` | the report, and warnings about the release |
//! | `retain`, `release` | the retaining templates, and the script that deletes the stack |

pub(crate) mod checked;
mod cloud_control;
pub(crate) mod cloudformation;
mod config;
mod deployed;
mod evaluate;
pub(crate) mod guard;
pub(crate) mod ignored;
mod inputs;
pub(crate) mod literal;
mod masks;
mod parameters;
mod patch;
mod reconcile;
mod references;
mod release;
mod report;
mod retain;
mod risks;
mod survey;
mod unknowns;

use std::collections::{BTreeMap, HashMap, HashSet};
use std::path::Path;

use aws::CloudFormation;
use aws::config::{ConfigError, Configuration};
use aws::identity::{self, IdentityError, Session};
use value::Map;

use self::cloudformation::provider_error;
use self::deployed::Deployed;
use self::evaluate::Scope;
use self::reconcile::Adoption;
use self::survey::{Survey, Surveyor};
use crate::diagnostic::{Diagnostic, Diagnostics, Severity, error, warning};
use crate::template::{ExprKind, Resource, Stack, Template};
use crate::translate::{Options, Project, RunningStack};
use crate::withheld::{self, Values};

/// The running stack to read. An omitted region comes from the ARN, or else, like the profile, as in the provider.
#[derive(Debug, Clone, Default)]
pub(crate) struct Request {
    /// The name or ARN of a root stack.
    pub stack: String,
    pub region: Option<String>,
    pub profile: Option<String>,
}

/// A resource or component for `pulumi import`.
#[derive(Debug, Clone)]
pub(crate) struct Import {
    pub token: String,
    /// The logical name. It is unique among the imports.
    pub name: String,
    /// The Cloud Control identifier, or `None` for a component.
    pub id: Option<String>,
    /// The `name` of an earlier component.
    pub parent: Option<String>,
    /// The inputs that the converted program passes.
    pub inputs: Map,
    /// The complete state, which takes the place of the provider's read.
    pub outputs: Map,
}

/// The result of an import. It has no `Debug`, because it contains secrets.
pub(crate) struct Imports {
    /// Parents precede their children.
    pub resources: Vec<Import>,
    /// The values that the project's program reads from secret config.
    pub config: Values,
}

/// A running stack, and the program that equals it.
struct Source {
    client: CloudFormation,
    deployed: Deployed,
    /// As CloudFormation has it.
    stack: Stack,
    survey: Survey,
    /// With AWS's values.
    program: Stack,
    running: RunningStack,
    adoption: Adoption,
}

/// Converts a running stack to a project that includes the report and the files for its release from CloudFormation.
///
/// The config keys that the project in `out` has stay.
pub(crate) async fn convert(
    request: &Request,
    out: Option<&Path>,
    project: &str,
    diagnostics: &mut Diagnostics,
) -> Option<Project> {
    let Source { client, mut deployed, stack, survey, mut program, running, mut adoption } =
        load(request, diagnostics).await?;

    let options = Options { project: project.to_owned(), running: Some(running) };
    let earlier = out.and_then(|out| crate::load::text_in(out, report::FILE));
    // A stack that was adopted by a program without a guard has none in its state, so one would block it.
    let is_repeated = earlier.as_ref().is_some_and(|text| report::is_about(text, &deployed.description.id));
    if !is_repeated || out.is_some_and(guard::is_declared_in) {
        guard::add(&mut program.template);
    }
    let earlier = earlier.map(|text| report::earlier_keys(&text, &adoption.entries)).unwrap_or_default();
    let mut record = earlier.resolve(&program, &options, &adoption.withheld);
    let (mut files, keys) = withheld::translate(&program, options, &adoption.withheld, &mut record, diagnostics);
    if diagnostics.has_errors() {
        return None;
    }

    let stored = config::parameters(&stack, &deployed, &adoption.unknowns);
    let unknowns = adoption.unknowns.remove(&deployed.description.id).unwrap_or_default();
    parameters::report(&stack, &deployed, (&keys, &unknowns, &stored), diagnostics);
    report::warn(&adoption.entries, diagnostics);
    for (key, name) in &adoption.missing_tags {
        let message = format!("the stack's tag `{key}` is not in `defaultTags`, because `{name}` does not have it");
        diagnostics.report(warning(
            None,
            message,
            "to tag every resource, add it to Pulumi.yaml after the first `pulumi up`",
        ));
    }

    retain::pin(&mut deployed, &adoption.pinned);
    let masked = risks::report((&stack, &deployed, &survey), None, diagnostics);
    risks::outputs(&deployed).into_iter().for_each(|risk| diagnostics.report(risk));
    report_exports(&client, &deployed, diagnostics).await;

    files.insert(report::FILE.to_owned(), report::text(&deployed.description.id, &adoption.entries, &record));
    // If the script may not name any id, it still looks for a type in the Pulumi stack.
    let tokens = adoption.imports.iter().filter(|it| it.id.is_some()).map(|it| it.token.clone());
    let imported = Vec::from_iter(adoption.public_ids.iter().cloned().chain(tokens));
    files.extend(release::files(&stack, &deployed, (request.profile.as_deref(), &imported, &masked), diagnostics));
    Some(files)
}

/// Returns the resources of a running stack, and the config of a program that was converted from it.
pub(crate) async fn imports(request: &Request, diagnostics: &mut Diagnostics) -> Option<Imports> {
    let Source { deployed, stack, program, running, adoption, .. } = load(request, diagnostics).await?;
    let text = crate::load::text_in_project(report::FILE);
    report::check(text.as_deref(), &deployed.description.id, &adoption.entries, diagnostics);
    if adoption.imports.is_empty() {
        let message = format!("the stack `{}` has no resource that can be imported", deployed.description.name);
        diagnostics.report(error(
            None,
            message,
            format!("see {} or the warnings for the reason of each", report::FILE),
        ));
    }
    let mut config = Values::new();
    // The keys of any other program are unknown.
    if let Some(text) = text.filter(|text| report::is_about(text, &deployed.description.id)) {
        let options = Options { project: String::new(), running: Some(running) };
        let all = &adoption.withheld;
        let record = report::earlier_keys(&text, &adoption.entries).resolve(&program, &options, all);
        let (_, keys) = withheld::translate(&program, options, all, &mut record.clone(), &mut Diagnostics::default());
        config = config::values(all, &config::parameters(&stack, &deployed, &adoption.unknowns), &record, &keys);
    }
    Some(Imports { resources: adoption.imports.into_iter().chain(guard::of_project()).collect(), config })
}

async fn load(request: &Request, diagnostics: &mut Diagnostics) -> Option<Source> {
    let region_of_arn = request.stack.strip_prefix("arn:").and_then(|rest| rest.split(':').nth(2));
    let region = request.region.as_deref().or(region_of_arn);
    let connected = connect(region, request.profile.as_deref(), None, diagnostics);
    let (session, configuration) = diagnostics.check(connected)?;
    let client = CloudFormation::new(&session, &configuration);

    let mut deployed = diagnostics.check(cloudformation::read_stack(&client, &request.stack, &session.region).await)?;
    let expanded = parameters::expand_loops(&mut deployed, diagnostics);
    diagnostics.check(expanded)?;
    parameters::pin(&mut deployed);
    let stack = parameters::parse(&deployed, diagnostics);
    if diagnostics.has_errors() {
        return None;
    }

    let exports = if imports_values(&stack) { cloudformation::exports(&client).await } else { Ok(BTreeMap::new()) };
    let exports = diagnostics.check(exports)?;
    let reader = cloud_control::Client::new(session.cloud_control.clone());
    let mut surveyor = Surveyor { client: &reader, diagnostics, owners: HashMap::new() };
    let survey = surveyor.stack(Scope::new(&stack, &deployed, &exports, &Map::new()), None).await;
    if diagnostics.has_errors() {
        return None;
    }

    let mut tags = deployed.description.tags.clone();
    // Service Catalog and other services tag stacks under this prefix, which no user may write.
    tags.retain(|key, _| !key.starts_with("aws:"));
    let (program, adoption) = reconcile::run((&stack, &deployed, &survey), &exports, &mut tags);

    let notification_arns = deployed.description.notification_arns.clone();
    let running = RunningStack { region: session.region, tags, notification_arns, ..RunningStack::default() };
    Some(Source { client, deployed, stack, survey, program, running, adoption })
}

/// Resolves the region and the credentials as the provider does. `attempts` applies unless the environment sets a number.
pub(crate) fn connect(
    region: Option<&str>,
    profile: Option<&str>,
    attempts: Option<u32>,
    diagnostics: &mut Diagnostics,
) -> Result<(Session, Configuration), Diagnostic> {
    #[allow(clippy::disallowed_methods, reason = "the edge that resolves credentials")]
    let variable = |name: &str| std::env::var(name).ok();
    let mut settings = Map::new();
    settings.extend(region.map(|region| ("region".to_owned(), region.into())));
    settings.extend(profile.map(|profile| ("profile".to_owned(), profile.into())));
    let attempts = attempts.filter(|_| variable("AWS_MAX_ATTEMPTS").is_none());
    settings.extend(attempts.map(|attempts| ("maxRetries".to_owned(), f64::from(attempts).into())));
    let configuration = aws::config::read(&settings, &BTreeMap::new(), None, &variable).map_err(provider_error)?;

    let mut warnings = Vec::new();
    let session = identity::connect(&configuration, &variable, &mut warnings);
    for message in warnings {
        // The converter reads no stack's settings.
        let message = message.replace("set `aws-native:profile`", "pass --profile");
        diagnostics.report(Diagnostic { severity: Severity::Warning, ..provider_error(message) });
    }
    let session = session.map_err(|failure| match failure {
        IdentityError::Config(ConfigError::MissingRegion { .. }) => {
            error(None, "the region is not set", "pass --region, or set AWS_REGION")
        }
        failure => provider_error(failure),
    })?;
    Ok((session, configuration))
}

async fn report_exports(client: &CloudFormation, root: &Deployed, diagnostics: &mut Diagnostics) {
    let stacks = root.tree();
    let own: HashSet<&str> = stacks.iter().map(|stack| stack.description.name.as_str()).collect();
    for stack in &stacks {
        for name in &stack.description.exports {
            diagnostics.report(match cloudformation::importers(client, name).await {
                Ok(importers) => risks::export(name, &importers, &own),
                // The program does not depend on the result, and CloudFormation itself protects an export in use.
                Err(failure) => Diagnostic { severity: Severity::Warning, ..failure },
            });
        }
    }
}

fn imports_values(stack: &Stack) -> bool {
    let Template { resources, outputs, .. } = &stack.template;
    let values = resources.iter().flat_map(Resource::values).chain(outputs.iter().map(|output| &output.value));
    let mut expressions = values.flat_map(evaluate::parts);
    expressions.any(|expr| matches!(expr.kind, ExprKind::ImportValue(_))) || stack.nested.values().any(imports_values)
}
