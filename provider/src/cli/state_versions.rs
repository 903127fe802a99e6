//! Finds the versions that a stack's state requests and that another provider would serve.
//!
//! The engine refreshes and deletes a resource with the version in its state, whichever SDK the program has now.

use std::collections::BTreeSet;
use std::process::Stdio;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use semver::Version;
use serde::Deserialize;
use serde_json::Value as Json;
use tokio::process::Command;

use super::engine;
use super::plugin_cache::{is_this_provider, tolerant_version};
use super::plugin_lookup::{Lookup, Origin, Plugin};
use super::plugin_report::switch_advice;
use super::project::PACKAGE;
use crate::published_sdk;

const EXPORT_TIMEOUT: Duration = Duration::from_secs(10);

#[derive(Deserialize)]
struct Export {
    deployment: Option<Deployment>,
}

#[derive(Deserialize)]
struct Deployment {
    resources: Option<Vec<Resource>>,
}

#[derive(Deserialize)]
struct Resource {
    r#type: String,
    #[serde(default)]
    inputs: Json,
}

/// The plugin that a provider's entry requests.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Request {
    version: Option<Version>,
    has_download_url: bool,
}

/// # Errors
///
/// The CLI cannot export the state without a prompt, or in time.
pub(super) async fn warnings(stack: Option<&str>, lookup: &Lookup) -> Result<Vec<String>> {
    let requests: BTreeSet<_> = export(stack).await?.iter().filter_map(Request::of).collect();
    Ok(requests.iter().filter_map(|request| request.warning(lookup)).collect())
}

async fn export(stack: Option<&str>) -> Result<Vec<Resource>> {
    let mut command = Command::from(engine::command());
    command.args(["stack", "export", "--non-interactive", "--color=never"]);
    command.args(stack.map(|stack| format!("--stack={stack}")));
    let output = tokio::time::timeout(EXPORT_TIMEOUT, command.stdin(Stdio::null()).kill_on_drop(true).output())
        .await
        .ok()
        .with_context(|| format!("`pulumi stack export` did not finish within {} s", EXPORT_TIMEOUT.as_secs()))?
        .context("failed to run `pulumi`")?;

    ensure!(output.status.success(), "`pulumi stack export` failed: {}", engine::failure(&output.stderr));

    let export: Export =
        serde_json::from_slice(&output.stdout).ok().context("`pulumi stack export` printed unexpected output")?;
    Ok(export.deployment.and_then(|deployment| deployment.resources).unwrap_or_default())
}

impl Request {
    fn of(Resource { r#type, inputs }: &Resource) -> Option<Self> {
        let package = r#type.strip_prefix("pulumi:providers:")?;
        let internal = &inputs["__internal"];
        if internal["name"].as_str().unwrap_or(package) != PACKAGE {
            return None;
        }

        // The outer version of a parameterized package is its own, not the plugin's.
        let plugin = if internal.get("parameterization").is_some() { internal } else { inputs };
        Some(Self {
            version: plugin["version"].as_str().and_then(|version| tolerant_version(version.trim_start_matches('v'))),
            has_download_url: [inputs, internal].iter().any(|it| it["pluginDownloadURL"].is_string()),
        })
    }

    fn warning(&self, lookup: &Lookup) -> Option<String> {
        let version = self.version.as_ref();
        let served = match lookup.resolve(version) {
            Some(Plugin { origin: Origin::Attached { .. }, .. }) => return None,
            // The check of the plugins reports an unreadable one.
            Some(Plugin { binary, .. }) if is_this_provider(binary).unwrap_or(true) => return None,
            Some(Plugin { origin, .. }) => format!("another provider, from {},", origin.name()),
            None if self.has_download_url || !version.is_none_or(published_sdk::has_version) => return None,
            None => "the Go provider, once downloaded,".to_owned(),
        };

        let request = version.map_or_else(|| "no version".to_owned(), Version::to_string);
        let advice = switch_advice(if version.is_some() { &request } else { "VERSION" });
        Some(format!(
            "the stack's state requests {request}, so {served} would refresh and delete its resources, and ignore \
             `protectData`; {advice}"
        ))
    }
}
