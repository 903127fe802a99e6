//! The `doctor` command. It resolves settings as Configure does and changes no AWS resources.

use std::collections::BTreeMap;
use std::io::Write;
use std::sync::{Arc, OnceLock};

use anyhow::{Result, anyhow, bail, ensure};
use aws_sdk_cloudcontrol::error::ProvideErrorMetadata;

use super::plugin_lookup::Lookup;
use super::project::{self, Project};
use super::{home, plugin_report, state_versions, variable};
use crate::aws::identity::{self, Resolver, Session};
use crate::config::{self, Configuration, Connection, redaction};
use crate::diagnostics::hints::shell_quote;
use crate::diagnostics::redact::Secrets;
use crate::process::engine::{self, OLDEST_VERSION};

const ROLE_SETTINGS: [&str; 3] = ["assumeRole", "assumeRoleWithWebIdentity", "assumeRoles"];
const LABEL_WIDTH: usize = 12;

/// Prints each check as it finishes and remembers whether any failed.
struct Report<W> {
    out: W,
    has_errors: bool,
    secrets: Secrets,
}

impl<W: Write> Report<W> {
    fn line(&mut self, label: &str, message: &str) {
        let message = self.secrets.hide(message.to_owned()).replace('\n', &format!("\n{:LABEL_WIDTH$} ", ""));
        // A closed pipe must not change the exit status.
        let _ = writeln!(self.out, "{label:<LABEL_WIDTH$} {message}");
    }

    fn check(&mut self, label: &str, result: Result<String>) {
        if let Some(message) = self.require(label, result) {
            self.line(label, &message);
        }
    }

    /// Returns the value, or reports the error.
    fn require<T>(&mut self, label: &str, result: Result<T>) -> Option<T> {
        self.has_errors |= result.is_err();
        result.map_err(|error| self.line(label, &format!("FAILED: {error:#}"))).ok()
    }
}

pub(super) fn run(stack: Option<&str>, out: &mut impl Write) -> Result<()> {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    let mut report = Report { out, has_errors: false, secrets: Secrets::NONE };
    report.line("version", &super::version());
    check_engine(&mut report);
    if let Some(warning) = home::mismatch() {
        report.line("warning", &warning);
    }

    let project = report.require("project", Project::find()).flatten();
    if let Some(version) = project.as_ref().and_then(Project::unused_copy) {
        let warning = format!(
            "the project is not switched, because `plugins.providers` has no aws-native entry for its copy of this \
             provider; add the entry that `install --project --as {version}` prints"
        );
        report.line("warning", &warning);
    }
    if let Some(lookup) = report.require("plugin", Lookup::new(project.as_ref())) {
        plugin_report::requests(&lookup).into_iter().for_each(|line| report.check("plugin", line));
        if project.is_some() || stack.is_some() {
            runtime.block_on(check_state(stack, project.is_some(), &lookup, &mut report));
        }
    }

    // Unlike the state, the settings can only be read in a project.
    let settings = project.and_then(|_| report.require("stack", project::stack_settings(stack)));
    report
        .line("settings", if settings.is_some() { "stack configuration and environment" } else { "environment only" });
    let settings = settings.unwrap_or_default();
    report.secrets = redaction::secrets(&settings);

    // With an ignored role or endpoint, the remaining checks would go to the wrong account or server.
    let ignored = Vec::from_iter(settings.iter().filter_map(|(key, value)| missing_path_flag(key, value, stack)));
    let result = match ignored.is_empty() {
        true => runtime.block_on(check_aws(&settings, &mut report)),
        false => Err(anyhow!(ignored.join("\n"))),
    };
    report.require("settings", result);
    ensure!(!report.has_errors, "some checks failed");
    Ok(())
}

/// Fails no check, because the provider also serves engines that it does not support.
fn check_engine(report: &mut Report<impl Write>) {
    let version = super::engine::version();
    match &version {
        Ok(version) => report.line("engine", &format!("Pulumi {version}")),
        Err(error) => report.line("engine", &format!("unknown ({error:#}); it must be {OLDEST_VERSION} or later")),
    }
    for warning in engine::warnings(version.is_ok_and(|version| version < OLDEST_VERSION), &variable) {
        report.line("warning", &warning);
    }
}

/// Only warns about the state's contents, because the user may not have switched this stack yet.
async fn check_state(stack: Option<&str>, has_project: bool, lookup: &Lookup, report: &mut Report<impl Write>) {
    match state_versions::warnings(stack, lookup).await {
        Ok(warnings) if warnings.is_empty() => report.line("state", "has no version that another provider would serve"),
        Ok(warnings) => warnings.iter().for_each(|warning| report.line("warning", warning)),
        Err(error) if has_project => report.line("state", &format!("not checked, because {error:#}")),
        // Outside a project, no other check would notice a mistyped stack.
        Err(error) => report.check("state", Err(error)),
    }
}

/// The error for a part of a role or of `endpoints` that was set without `--path`. A deployment only warns about it.
fn missing_path_flag(key: &str, value: &value::Value, stack: Option<&str>) -> Option<String> {
    let caution = match key.split_once(['.', '['])?.0 {
        "endpoints" => "",
        setting if ROLE_SETTINGS.contains(&setting) => {
            " If the stack is already deployed, first check whether the role is in another account than its resources."
        }
        _ => return None,
    };

    let argument = shell_quote(&format!("aws-native:{key}"));
    let stack = stack.map(|stack| format!(" --stack {stack}")).unwrap_or_default();
    let secret = if value.contains_secret() { " --secret" } else { "" };
    Some(format!(
        "aws-native:{key} is ignored, because it was set without `--path`.{caution} To correct it, run:\n  \
         pulumi config rm{stack} {argument}\n  \
         pulumi config set{stack} --path{secret} {argument} VALUE"
    ))
}

async fn check_aws(settings: &value::Map, report: &mut Report<impl Write>) -> Result<()> {
    let failures = Vec::from_iter(config::check::failures(settings).into_iter().map(|failure| failure.reason));
    ensure!(failures.is_empty(), "{}", failures.join("; "));
    let no_variables = BTreeMap::new();
    let configuration = Configuration { max_attempts: Some(1), ..config::read(settings, &no_variables, &variable)? };
    let connection = Connection::read(settings, &no_variables)?;
    let mut warnings = config::warnings(settings);
    let session = match identity::connect_with(&configuration, &connection, &variable, &mut warnings) {
        Err(identity::IdentityError::Config(config::ConfigError::MissingRegion)) => {
            let cause = Resolver::load(&connection, &variable).missing_region_cause();
            anyhow::bail!(config::ConfigError::missing_region_message(&cause))
        }
        result => result?,
    };
    warnings.iter().for_each(|warning| report.line("warning", warning));

    report.line("region", &session.region);
    report.line("credentials", &Resolver::load(&connection, &variable).describe_credentials(&configuration));
    report.check("account", check_account(&session, &configuration).await);
    report.check("endpoint", check_endpoint(&session).await);
    Ok(())
}

async fn check_account(session: &Session, configuration: &Configuration) -> Result<String> {
    let account = session.account().await?;
    configuration.guard.admit(account)?;
    Ok(session.known_caller().map_or_else(|| account.to_owned(), |caller| format!("{account} ({caller})")))
}

/// Any Cloud Control response counts as reachable, because deployments do not need permission for this call.
async fn check_endpoint(session: &Session) -> Result<String> {
    let url = Arc::new(OnceLock::new());
    let resolved = Arc::clone(&url);
    let request = session.cloud_control.list_resource_requests().max_results(1).customize();
    let result =
        request.mutate_request(move |request| drop(resolved.set(config::shown_url(request.uri())))).send().await;
    let Some(url) = url.get() else { bail!("no request was sent; check the credentials and the endpoint URL") };
    match result {
        Ok(_) => Ok(format!("{url} is reachable")),
        Err(error) => match (error.code(), error.raw_response()) {
            (Some(code), _) => Ok(format!("{url} is reachable (ListResourceRequests returned {code})")),
            (None, Some(response)) => bail!("{url} is not Cloud Control (HTTP {}); check the URL", response.status()),
            (None, None) => {
                bail!("{}; check the URL and proxy settings", identity::http::describe_transport_error(&error))
            }
        },
    }
}
