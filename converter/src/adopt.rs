//! Adopts a running stack: converts it with its parameter values, lists its imports, and prepares its release.
//!
//! Once credentials are resolved, only `cloudformation` and `cloud_control` call AWS, and they only read.
//!
//! | module | purpose |
//! |---|---|
//! | `deployed`, `cloudformation` | a running stack, and the calls that read it |
//! | `parameters` | the deployed parameter values in the templates |
//! | `evaluate`, `inputs` | the deployed values of expressions; those values as Pulumi inputs |
//! | `cloud_control` | the resource that has a physical id |
//! | `state` | the imported state, with write-only values and secret marks |
//! | `resources` | the list of imports |
//! | `risks` | warnings about what cannot be carried over |
//! | `retain`, `release` | the retaining templates, and the script that deletes the stack |

mod cloud_control;
mod cloudformation;
mod deployed;
mod evaluate;
mod inputs;
mod parameters;
mod release;
mod resources;
mod retain;
mod risks;
mod state;

use std::collections::{BTreeMap, HashSet};

use provider::aws::CloudFormation;
use provider::aws::identity::{self, IdentityError, Session};
use provider::config::ConfigError;
use value::Map;

use self::cloudformation::provider_error;
use self::deployed::Deployed;
use self::evaluate::Scope;
use self::resources::Importer;
use crate::diagnostic::{Diagnostic, Diagnostics, Severity, error};
use crate::template::{ExprKind, Stack};
use crate::translate::{self, Options, Project, RunningStack};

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
    /// The inputs that belong to `outputs`, with write-only values and secret marks.
    pub inputs: Map,
    /// The complete state, which takes the place of the provider's read unless it is empty.
    pub outputs: Map,
}

/// A running stack with its parsed templates, and the clients that read it.
struct Source {
    session: Session,
    client: CloudFormation,
    deployed: Deployed,
    stack: Stack,
}

/// Converts a running stack to a project that includes the files for its release from CloudFormation.
pub(crate) async fn convert(request: &Request, project: &str, diagnostics: &mut Diagnostics) -> Option<Project> {
    let Source { session, client, deployed, stack } = load(request, diagnostics).await?;
    let mut tags = deployed.description.tags.clone();
    // Service Catalog and other services tag stacks under this prefix, which no user may write.
    tags.retain(|key, _| !key.starts_with("aws:"));
    let notification_arns = deployed.description.notification_arns.clone();
    let running = RunningStack { region: session.region.clone(), tags, notification_arns };
    let options = Options { project: project.to_owned(), running: Some(running) };
    let mut files = translate::translate(&stack, &options, diagnostics);
    if diagnostics.has_errors() {
        return None;
    }
    parameters::report(&stack, &deployed, files.get("main.pp").map_or("", String::as_str), diagnostics);
    risks::report(&stack, &deployed, None, diagnostics);
    report_exports(&client, &deployed, diagnostics).await;
    files.extend(release::files(&stack, &deployed, request.profile.as_deref(), diagnostics));
    Some(files)
}

/// Returns the resources of a running stack, with parents before their children. The list is empty only after an error.
pub(crate) async fn imports(request: &Request, diagnostics: &mut Diagnostics) -> Vec<Import> {
    let Some(Source { session, client, deployed, stack }) = load(request, diagnostics).await else { return Vec::new() };
    let exports = if imports_values(&stack) { cloudformation::exports(&client).await } else { Ok(BTreeMap::new()) };
    let Some(exports) = diagnostics.check(exports) else { return Vec::new() };
    risks::report(&stack, &deployed, None, diagnostics);
    let tokens = translate::component_tokens(&stack);
    let mut importer = Importer { client: &session.cloud_control, tokens, diagnostics, imports: Vec::new() };
    importer.add_stack(Scope::new(&stack, &deployed, &exports, &Map::new()), None).await;
    let imports = importer.imports;
    if imports.is_empty() && !diagnostics.has_errors() {
        let message = format!("the stack `{}` has no resource that can be imported", deployed.description.name);
        diagnostics.report(error(None, message, "see the warnings for the reason of each"));
    }
    if diagnostics.has_errors() { Vec::new() } else { imports }
}

async fn load(request: &Request, diagnostics: &mut Diagnostics) -> Option<Source> {
    let (session, client) = diagnostics.check(connect(request).await)?;
    let mut deployed = diagnostics.check(cloudformation::read_stack(&client, &request.stack, &session.region).await)?;
    let expanded = parameters::expand_loops(&mut deployed, diagnostics);
    diagnostics.check(expanded)?;
    parameters::pin(&mut deployed);
    let stack = parameters::parse(&deployed, diagnostics);
    (!diagnostics.has_errors()).then_some(Source { session, client, deployed, stack })
}

#[allow(clippy::disallowed_methods, reason = "the edge that resolves credentials")]
async fn connect(request: &Request) -> Result<(Session, CloudFormation), Diagnostic> {
    let region_of_arn = request.stack.strip_prefix("arn:").and_then(|rest| rest.split(':').nth(2));
    let mut settings = Map::new();
    settings.extend(request.region.as_deref().or(region_of_arn).map(|region| ("region".to_owned(), region.into())));
    settings.extend(request.profile.as_deref().map(|profile| ("profile".to_owned(), profile.into())));
    let configuration = provider::config::read(&settings, &BTreeMap::new(), &|name| std::env::var(name).ok())
        .map_err(provider_error)?;
    let session = identity::connect(&configuration).await.map_err(|failure| match failure {
        IdentityError::Config(ConfigError::MissingRegion) => {
            error(None, "the region of the stack is not set", "pass --region, or set AWS_REGION")
        }
        failure => provider_error(failure),
    })?;
    let client = CloudFormation::new(&session, &configuration);
    Ok((session, client))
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
    let mut expressions = stack.template.resources.iter().flat_map(resources::expressions);
    expressions.any(|expr| matches!(expr.kind, ExprKind::ImportValue(_))) || stack.nested.values().any(imports_values)
}
