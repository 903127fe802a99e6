//! Checks the settings, the credentials and the endpoint. It resolves settings as Configure does.

use std::collections::BTreeMap;
use std::io::Write;
use std::sync::{Arc, OnceLock};

use anyhow::{Result, anyhow, bail, ensure};
use aws::config::{self, Configuration};
use aws::http::guard;
use aws::identity::{self, Resolver, Session};
use aws_sdk_cloudcontrol::error::ProvideErrorMetadata;
use lifecycle::diagnostics::{Argument, Pulumi};

use super::report::Report;
use super::{INVALID_SETTINGS, UNREAD_SETTINGS};
use crate::classic_settings::InEffect;
use crate::cli::stack::{Settings, Stack};
use crate::cli::state::State;
use crate::cli::variable;

pub(super) const LABELS: [&str; 4] = ["region", "credentials", "account", "endpoint"];
const ROLE_SETTINGS: [&str; 3] = ["assumeRole", "assumeRoleWithWebIdentity", "assumeRoles"];

/// Outside a project or without a stack, checks the settings of the environment.
pub(super) async fn check(stack: Option<&Stack>, report: &mut Report<impl Write>) {
    // The environment alone may select another region or account than the stack.
    if stack.is_some_and(Stack::has_unreadable_settings) {
        return report.omit(&LABELS, UNREAD_SETTINGS);
    }
    if let Err(error) = check_connection(stack, report).await {
        report.fail("settings", &error);
        report.omit(&LABELS, INVALID_SETTINGS);
    }
}

/// Fails only before it has reported any of [`LABELS`].
async fn check_connection(stack: Option<&Stack>, report: &mut Report<impl Write>) -> Result<()> {
    let none = Settings::default();
    let Settings { own: settings, classic } = stack.and_then(Stack::settings).unwrap_or(&none);

    // With an ignored role or endpoint, the remaining checks would go to the wrong account or server.
    let pulumi = stack.map_or(Pulumi::UNKNOWN_STACK, Stack::commands);
    let ignored = Vec::from_iter(settings.iter().filter_map(|(key, value)| missing_path_flag(key, value, pulumi)));
    ensure!(ignored.is_empty(), "{}", ignored.join("\n"));
    let failures = Vec::from_iter(config::check::failures(settings).into_iter().map(|failure| failure.reason));
    ensure!(failures.is_empty(), "{}", failures.join("; "));

    let no_variables = BTreeMap::new();
    let configuration =
        Configuration { max_attempts: Some(1), ..config::read(settings, &no_variables, None, &variable)? };
    let resolver = Resolver::load(&configuration.connection, &variable);
    let is_explicit = stack.is_some_and(|stack| stack.state.as_ref().is_ok_and(State::has_only_explicit_providers));
    let has_unread_state = stack.is_some_and(|stack| stack.state.is_err());
    let mut warnings = config::warnings(settings);
    let connected = identity::connect(&configuration, &variable, &mut warnings);

    warnings.iter().for_each(|warning| report.line("warning", warning));

    let session = match connected {
        Err(identity::IdentityError::Config(config::ConfigError::MissingRegion { .. })) if is_explicit => {
            report.line("region", "not set, and not needed, because every resource has an explicit provider");
            report.omit(&LABELS[1..], "no region is set; to check those of the environment, set AWS_REGION");
            return Ok(());
        }
        Err(identity::IdentityError::Config(config::ConfigError::MissingRegion { .. })) if has_unread_state => {
            report.line("region", "not set; the state was not read, so it is unknown whether a resource needs it");
            report.omit(&LABELS[1..], "no region is set");
            return Ok(());
        }
        result => result?,
    };

    report.line("region", &session.region);
    report.line("credentials", &resolver.describe_credentials(&configuration));
    let account = check_account(&session, &configuration).await;
    let has_account = account.is_ok();
    report.check("account", account);
    let in_effect = InEffect {
        configuration: &configuration,
        session: &session,
        account: session.known_account(),
        variables: variable,
    };
    if !is_explicit && let Some(mismatch) = classic.compare(in_effect).await {
        report.line("warning", &mismatch.message(pulumi));
    }
    match check_endpoint(&session).await.transpose() {
        Some(result) => report.check("endpoint", result),
        None if has_account => {
            report.fail("endpoint", &anyhow!("no request was sent; check the credentials and the endpoint URL"));
        }
        None => report.omit(&["endpoint"], "no request can be sent until the check of the account passes"),
    }
    Ok(())
}

/// The error for a part of a role or of `endpoints` that was set without `--path`. A deployment only warns about it.
fn missing_path_flag(key: &str, value: &value::Value, pulumi: Pulumi<'_>) -> Option<String> {
    let caution = match key.split_once(['.', '['])?.0 {
        "endpoints" => "",
        setting if ROLE_SETTINGS.contains(&setting) => {
            " If the stack is already deployed, first check whether the role is in another account than its resources."
        }
        _ => return None,
    };

    let key = format!("aws-native:{key}");
    let flags: &[&str] = if value.contains_secret() { &["--path", "--secret"] } else { &["--path"] };
    Some(format!(
        "{key} is ignored, because it was set without `--path`.{caution} To correct it, run:\n  {}\n  {}",
        pulumi.remove_config(&key),
        pulumi.set_config(flags, &key, Argument::Placeholder("VALUE"))
    ))
}

async fn check_account(session: &Session, configuration: &Configuration) -> Result<String> {
    let account = session.account().await?;
    configuration.guard.admit(account)?;
    Ok(session.known_caller().map_or_else(|| account.to_owned(), |caller| format!("{account} ({caller})")))
}

/// Any Cloud Control response counts as reachable, because deployments do not need permission for this call.
///
/// Returns `None` if no request was sent.
async fn check_endpoint(session: &Session) -> Result<Option<String>> {
    let url = Arc::new(OnceLock::new());
    let resolved = Arc::clone(&url);
    let request = session.cloud_control.list_resource_requests().max_results(1).customize();
    let result =
        request.mutate_request(move |request| drop(resolved.set(config::shown_url(request.uri())))).send().await;
    let Some(url) = url.get() else { return Ok(None) };
    match result {
        Ok(_) => Ok(Some(format!("{url} is reachable"))),
        Err(error) => match (error.code(), error.raw_response()) {
            (Some(code), _) => Ok(Some(format!("{url} is reachable (ListResourceRequests returned {code})"))),
            (None, Some(response)) => bail!("{url} is not Cloud Control (HTTP {}); check the URL", response.status()),
            (None, None) => {
                bail!("{}; check the URL and proxy settings", guard::describe_transport_error(&error))
            }
        },
    }
}
