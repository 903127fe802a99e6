//! Calls the AWS provider, without the engine, for the account and region that its settings select.

use std::path::Path;
use std::time::Duration;

use serde_json::Value as Json;
use tokio::process::Command;
use value::json::SIGNATURE_KEY;

use super::process::ChildServer;
use super::provider_client::ProviderClient;
use crate::artifact::{AWS_PACKAGE, Settings};
use crate::environment;
use crate::location::Location;

const TIMEOUT: Duration = Duration::from_secs(60);
/// Settings that select neither the account nor the region.
const UNRELATED: [&str; 7] =
    ["version", "defaultTags", "ignoreTags", "autoNaming", "roleArn", "allowedAccountIds", "forbiddenAccountIds"];
const REGION_SOURCES: [&str; 3] = ["region", "profile", "sharedCredentialsFile"];

#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Request {
    /// A JSON object, or `None` if a setting that selects the region is unknown.
    settings: Option<String>,
    /// False if some setting is unknown, such as a key that is encrypted in the state.
    wants_account: bool,
    /// False for a secret region.
    wants_region: bool,
    has_secrets: bool,
}

#[derive(Clone, Default)]
pub(super) struct Probe {
    pub location: Location,
    pub failure: Option<String>,
}

impl Request {
    pub(super) fn new(settings: &Settings, secrets: &Settings) -> Self {
        let mut request = Self { settings: None, wants_account: true, wants_region: true, has_secrets: false };
        let mut resolved = Settings::new();
        for (key, setting) in settings {
            if setting.is_null() || key.starts_with("__") || UNRELATED.contains(&key.as_str()) {
                continue;
            }
            match resolve(setting, secrets) {
                Some(value) => {
                    request.has_secrets |= value != *setting;
                    request.wants_region &= key != "region" || value == *setting;
                    resolved.insert(key.clone(), value);
                }
                None if REGION_SOURCES.contains(&key.as_str()) => return request,
                None => request.wants_account = false,
            }
        }
        resolved.insert("skipCredentialsValidation".to_owned(), true.into());
        resolved.insert("maxRetries".to_owned(), 3.into());
        Self { settings: Some(Json::Object(resolved).to_string()), ..request }
    }

    /// `folder` is the engine's, where relative paths in the settings start.
    pub(super) async fn run(&self, folder: &Path) -> Probe {
        let mut location = Location::default();
        let failure = match tokio::time::timeout(TIMEOUT, self.locate(folder, &mut location)).await {
            Ok(Ok(())) => None,
            // The provider does not know which settings to redact.
            Ok(Err(_)) if self.has_secrets => Some("check its credentials and its access to STS".to_owned()),
            Ok(Err(cause)) => Some(cause),
            Err(_) => Some("the request timed out; check the server's access to STS".to_owned()),
        };
        Probe { location, failure }
    }

    async fn locate(&self, folder: &Path, location: &mut Location) -> Result<(), String> {
        let Some(settings) = &self.settings else { return Ok(()) };
        let settings = value::json::parse(settings.as_bytes()).map_err(|error| error.to_string())?;
        let path = environment::plugin("resource", AWS_PACKAGE).ok_or("the plugin is missing; install it")?;
        let mut command = Command::new(path);
        let plugin = ChildServer::start(command.current_dir(folder).env("PULUMI_AWS_NATIVE_JOURNAL", "off")).await?;
        let mut client = ProviderClient::configure(plugin.channel()?, settings.as_object()).await?;
        if self.wants_region {
            location.region = Some(client.invoke("getRegion", "region").await?.trim().to_ascii_lowercase());
        }
        if self.wants_account {
            location.account = Some(client.invoke("getAccountId", "accountId").await?);
        }
        Ok(())
    }
}

/// Replaces the placeholders of [`Settings`]. Returns `None` if one of them is not in `secrets`.
fn resolve(setting: &Json, secrets: &Settings) -> Option<Json> {
    match setting {
        Json::Object(fields) => match fields.get(SIGNATURE_KEY) {
            Some(key) => secrets.get(key.as_str()?).cloned(),
            None => fields.iter().map(|(key, value)| Some((key.clone(), resolve(value, secrets)?))).collect(),
        },
        Json::Array(items) => items.iter().map(|item| resolve(item, secrets)).collect(),
        scalar => Some(scalar.clone()),
    }
}
