//! What a stack's state says about its `aws-native` providers: their versions, their locks, their use and the types that they manage.
//!
//! The engine refreshes and deletes a resource with the version and the settings in its state, whatever the program has now.

use std::collections::{BTreeSet, HashMap};

use aws::config::inherit::default_provider_package;
use aws::config::lock::{self, Setting};
use lifecycle::inputs::{self, find_undeclared};
use lifecycle::model::Container;
use lifecycle::state::StoredSchema;
use metadata::view;
use semver::Version;
use serde::Deserialize;
use serde_json::Value as Json;
use value::{Map, Urn};

use super::findings::{self, Records};
use super::plugin_cache::{is_this_provider, tolerant_version};
use super::plugin_lookup::{Lookup, Origin, Plugin};
use super::plugin_report::switch_advice;
use super::project::PACKAGE;
use crate::published_sdk;
use crate::resources::{custom, extension, object};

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
    #[serde(default)]
    urn: String,
    r#type: String,
    /// False for a component, which no provider manages.
    #[serde(default)]
    custom: bool,
    /// The provider's URN and id.
    provider: Option<String>,
    #[serde(default)]
    inputs: Json,
}

/// The part of a state that this plugin serves.
pub(super) struct State {
    providers: Vec<Provider>,
    /// The tokens and inputs of the `aws-native` resources that store no schema. A parameterized package's tokens start with its own name.
    resources: Vec<(String, Map)>,
    /// `None` if a record has an unexpected format, which must not fail the other checks.
    pub(super) records: Option<Records>,
}

/// The parts of a state for which a run asks the registry.
#[derive(Default)]
pub(super) struct Newer<'a> {
    pub(super) types: BTreeSet<&'a str>,
    /// A token, a dot and a top-level input.
    pub(super) inputs: BTreeSet<String>,
}

struct Provider {
    urn: String,
    name: String,
    /// With an empty secret in place of each encrypted value.
    inputs: Map,
    request: Request,
    is_default: bool,
    is_package: bool,
    has_resources: bool,
    /// `None` if the value is encrypted.
    lock: Option<Setting>,
}

/// The plugin that a provider requests.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Request {
    version: Option<Version>,
    has_download_url: bool,
}

impl State {
    /// Parses the output of `pulumi stack export`.
    pub(super) fn parse(export: &[u8]) -> Option<Self> {
        let records = Records::parse(export);
        let export: Export = serde_json::from_slice(export).ok()?;
        let resources = export.deployment.and_then(|deployment| deployment.resources).unwrap_or_default();
        let references = resources.iter().filter_map(|resource| resource.provider.as_ref()?.rsplit_once("::"));
        let used: BTreeSet<_> = references.map(|(urn, _)| urn).collect();
        let providers = resources.iter().filter_map(|it| Provider::of(it, used.contains(it.urn.as_str()))).collect();
        let own = resources.iter().filter(|it| it.custom && it.r#type.split(':').next() == Some(PACKAGE));
        let inputs = |it: &Resource| findings::sealed(value::json::from_json(&it.inputs)).unwrap_or_default();
        let mut resources = Vec::from_iter(own.map(|it| (it.r#type.clone(), inputs(it))));
        resources.retain_mut(|(_, inputs)| StoredSchema::take(inputs, |inputs, key| inputs.remove(key)).is_none());
        Some(Self { providers, resources, records })
    }

    /// The resources whose type, or one of whose inputs, this provider lacks, and whose records store no schema.
    pub(super) fn newer(&self, resource_by_token: fn(&str) -> Option<view::Resource>) -> Newer<'_> {
        let mut newer = Newer::default();
        for (token, inputs) in &self.resources {
            match resource_by_token(token) {
                Some(resource) => {
                    let lacking = find_undeclared(resource.properties(), inputs, inputs::Origin::State);
                    // The provider implements this input itself.
                    let lacking = lacking.into_iter().filter(|name| *name != Container::Bucket.input());
                    newer.inputs.extend(lacking.map(|name| format!("{token}.{name}")));
                }
                None if [custom::TOKEN, extension::TOKEN, object::TOKEN].contains(&token.as_str()) => {}
                None => _ = newer.types.insert(token),
            }
        }
        newer
    }

    /// The inputs of each provider, by its URN.
    pub(super) fn provider_inputs(&self) -> HashMap<&str, &Map> {
        self.providers.iter().map(|provider| (provider.urn.as_str(), &provider.inputs)).collect()
    }

    pub(super) fn has_encrypted_lock(&self) -> bool {
        self.sdk_providers().any(|provider| provider.lock.is_none())
    }

    /// The names of the providers whose setting of the lock is `setting`.
    pub(super) fn providers_with(&self, setting: Setting) -> Vec<&str> {
        let providers = self.sdk_providers().filter(|provider| provider.lock == Some(setting));
        providers.map(|provider| provider.name.as_str()).collect()
    }

    pub(super) fn is_locked(&self) -> bool {
        self.sdk_providers().all(|provider| provider.lock == Some(Setting::Lock))
    }

    /// The versions of the SDK with which the stack is deployed.
    pub(super) fn versions(&self) -> impl Iterator<Item = &Version> {
        self.sdk_providers().filter_map(|provider| provider.request.version.as_ref())
    }

    /// Whether the stack is deployed, and only with versions that the Go provider does not have.
    pub(super) fn has_only_own_versions(&self) -> bool {
        let is_own = |it: &Provider| it.request.version.as_ref().is_some_and(|it| !published_sdk::has_version(it));
        !self.providers.is_empty() && self.providers.iter().all(is_own)
    }

    /// Whether this provider has deployed the stack, as the lock or the versions in the state show.
    pub(super) fn has_own_providers(&self) -> bool {
        self.has_only_own_versions() || (self.is_locked() && self.sdk_providers().next().is_some())
    }

    /// Whether there are resources, and none of them uses a default provider.
    pub(super) fn has_only_explicit_providers(&self) -> bool {
        let mut used = self.providers.iter().filter(|provider| provider.has_resources).peekable();
        used.peek().is_some() && used.all(|provider| !provider.is_default)
    }

    /// A warning for each version for which the engine would load another provider.
    ///
    /// `configured` is the setting of the lock in the stack's configuration, which only a project has.
    pub(super) fn warnings(&self, lookup: &Lookup, configured: Option<Setting>) -> Vec<String> {
        let effect = match (self.is_locked(), configured) {
            (false, _) => None,
            (true, None | Some(Setting::Lock)) => Some("would run, and fail on the lock"),
            (true, Some(Setting::Unset | Setting::Other)) => Some(
                "would run. The configuration lacks the lock, so its `up` would remove the lock from the state, and \
                 ignore `protectData`",
            ),
        };
        let requests: BTreeSet<_> = self.providers.iter().map(|provider| &provider.request).collect();
        requests.iter().filter_map(|request| request.warning(lookup, effect)).collect()
    }

    /// The providers that the Go provider could serve, which excludes those of parameterized packages.
    fn sdk_providers(&self) -> impl Iterator<Item = &Provider> {
        self.providers.iter().filter(|provider| !provider.is_package)
    }
}

impl Provider {
    fn of(Resource { urn, r#type, inputs, .. }: &Resource, has_resources: bool) -> Option<Self> {
        let package = r#type.strip_prefix("pulumi:providers:")?;
        let internal = &inputs["__internal"];
        if internal["name"].as_str().unwrap_or(package) != PACKAGE {
            return None;
        }

        // The outer version of a parameterized package is its own, not the plugin's.
        let plugin = if internal.get("parameterization").is_some() { internal } else { inputs };
        let request = Request {
            version: plugin["version"].as_str().and_then(|version| tolerant_version(version.trim_start_matches('v'))),
            has_download_url: [inputs, internal].iter().any(|it| it["pluginDownloadURL"].is_string()),
        };

        let (text, urn) = (urn.clone(), Urn::parse(urn).ok());
        Some(Self {
            urn: text,
            inputs: findings::sealed(value::json::from_json(inputs)).unwrap_or_default(),
            name: urn.as_ref().map(|urn| urn.name().to_owned()).unwrap_or_default(),
            request,
            is_default: urn.as_ref().and_then(default_provider_package).is_some(),
            is_package: package != PACKAGE,
            has_resources,
            lock: stored_lock(&inputs[lock::KEY]),
        })
    }
}

/// A secret is an object with a `ciphertext`, or under `--show-secrets` with its JSON as `plaintext`.
fn stored_lock(stored: &Json) -> Option<Setting> {
    let plain = match stored {
        Json::Object(secret) => &serde_json::from_str::<Json>(secret.get("plaintext")?.as_str()?).ok()?,
        plain => plain,
    };
    Some(Setting::of(Some(&value::json::from_json(plain))))
}

impl Request {
    /// `effect` is what the other provider would do to a locked stack.
    fn warning(&self, lookup: &Lookup, effect: Option<&str>) -> Option<String> {
        let version = self.version.as_ref();
        let is_published = version.is_none_or(published_sdk::has_version);
        let served = match lookup.resolve(version) {
            Some(Plugin { origin: Origin::Attached { .. }, .. }) => return None,
            // The check of the plugins reports an unreadable one.
            Some(Plugin { binary, .. }) if is_this_provider(binary).unwrap_or(true) => return None,
            Some(Plugin { origin, .. }) => format!("another provider, from {},", origin.name()),
            None if self.has_download_url || !is_published => return None,
            None => "the Go provider, once downloaded,".to_owned(),
        };

        let request = version.map_or_else(|| "no version".to_owned(), Version::to_string);
        let advice = switch_advice(if version.is_some() { &request } else { "VERSION" });
        let other = if is_published { "the Go provider" } else { "another provider" };
        Some(match effect {
            Some(effect) => format!("the stack's state requests {request}, so {served} {effect}; {advice}"),
            None => format!(
                "the stack is not switched: its state requests {request}, so {other} still manages it and ignores \
                 `protectData`. To switch it, {advice}"
            ),
        })
    }
}
