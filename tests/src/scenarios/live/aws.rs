//! Blocking Cloud Control calls that bypass the provider's lifecycle, to observe, probe and clean up.

use std::io::Write as _;
use std::time::Duration;

use anyhow::{Context, Result, anyhow, bail};
use aws::cloud_control::api::{Api as _, Mutation, RequestError};
use aws::cloud_control::sdk::SdkApi;
use aws::identity::{self, Session};
use lifecycle::cloud::Status;
use metadata::view::Resource;
use serde_json::Value as Json;
use tokio::runtime::Runtime;
use value::Map;

use super::cases::Model;
use crate::scenarios::matrix::lookups;

const FIRST_POLL: Duration = Duration::from_millis(100);
const MAX_POLL_INTERVAL: Duration = Duration::from_secs(5);
/// About half an hour, which is enough to delete an EKS cluster.
const MAX_POLLS: u32 = 360;

/// The codes with which AWS rejects the content of a request. Any other failure proves nothing about that content.
const REJECTIONS: [&str; 5] = ["AlreadyExists", "GeneralService", "InvalidRequest", "NotUpdatable", "Validation"];

pub struct Aws {
    pub runtime: Runtime,
    pub session: Session,
    api: SdkApi,
}

/// The end of a create, update or delete.
pub struct Response {
    /// Whether Cloud Control started the request.
    pub was_accepted: bool,
    pub identifier: Option<String>,
    /// The error code and message.
    pub failure: Option<(String, String)>,
}

impl Response {
    /// The reason why AWS rejected the content of the request, if it did. Any other failure is an error.
    pub fn rejection(&self) -> Result<Option<String>> {
        match &self.failure {
            None => Ok(None),
            Some((code, message)) if REJECTIONS.contains(&code.trim_end_matches("Exception")) => {
                Ok(Some(format!("{code}: {message}")))
            }
            Some((code, message)) => bail!("{code}: {message}"),
        }
    }
}

impl Aws {
    /// Resolves credentials and endpoints as the provider does. Sends no request.
    pub fn connect(runtime: Runtime, region: &str) -> Result<Self> {
        let settings = Map::from_iter([("region".to_owned(), region.into())]);
        let configuration = aws::config::read(&settings, &Default::default(), None, &super::variable)?;
        let mut warnings = Vec::new();
        let session = runtime.block_on(async { identity::connect(&configuration, &super::variable, &mut warnings) })?;
        for warning in warnings {
            writeln!(std::io::stderr(), "warning: {warning}")?;
        }
        let api = SdkApi::new(session.cloud_control.clone(), None);
        Ok(Self { runtime, session, api })
    }

    pub fn sleep(&self, duration: Duration) {
        self.runtime.block_on(async { tokio::time::sleep(duration).await });
    }

    /// Returns `None` if the resource does not exist.
    pub fn get(&self, resource: Resource, id: &str) -> Result<Option<Json>> {
        match self.runtime.block_on(self.api.get(resource.cfn_type(), id)).map(|(_, model)| model) {
            Ok(model) => Ok(Some(model.parse()?)),
            Err(error) if error.is_gone() => Ok(None),
            Err(error) => Err(describe(error)),
        }
    }

    /// The identifier that a read by `id` returns.
    pub fn identifier(&self, resource: Resource, id: &str) -> Result<Option<String>> {
        Ok(self.runtime.block_on(self.api.get(resource.cfn_type(), id)).map_err(describe)?.0)
    }

    /// Whether the region has the type. AWS is called only for a region that the package does not know.
    pub(super) fn offers(&self, resource: Resource) -> bool {
        generated::is_offered_in(resource, &self.session.region).unwrap_or_else(|| !self.lacks(resource))
    }

    /// Whether AWS reports that the region lacks the type. Any other failure is left for the steps to report.
    pub fn lacks(&self, resource: Resource) -> bool {
        let read = self.runtime.block_on(self.api.get(resource.cfn_type(), "live-absent"));
        read.is_err_and(|error| error.code() == Some("TypeNotFoundException"))
    }

    /// Sends a request and waits for its end. Fails if the outcome is unknown.
    pub fn write(&self, resource: Resource, mutation: Mutation<'_>) -> Result<Response> {
        let token = format!("{:016x}{:016x}", super::random(), super::random());
        let mut event = match self.runtime.block_on(self.api.submit(resource.cfn_type(), mutation, &token)) {
            Ok(event) => event,
            Err(error) => match error.code().filter(|_| !error.transient) {
                Some(code) => {
                    let failure = Some((code.to_owned(), error.message.clone()));
                    return Ok(Response { was_accepted: false, identifier: None, failure });
                }
                None => return Err(describe(error)),
            },
        };
        for polls in 0..MAX_POLLS {
            if matches!(event.status, Status::Success | Status::Failed | Status::CancelComplete) {
                let code = event.code.unwrap_or_else(|| event.status.name().to_owned());
                let failure = (event.status != Status::Success).then(|| (code, event.message.unwrap_or_default()));
                return Ok(Response { was_accepted: true, identifier: event.identifier, failure });
            }
            self.sleep(poll_interval(polls));
            let token = event.request_token.context("AWS returned no request token")?;
            event = self.runtime.block_on(self.api.status(&token)).map_err(describe)?;
        }
        bail!("{} is still in progress", mutation.call())
    }

    /// Waits until no create of this type is in progress in the account.
    pub fn await_creates(&self, resource: Resource) -> Result<()> {
        for polls in 0..MAX_POLLS {
            let mut running = self.runtime.block_on(self.api.requests()).map_err(describe)?;
            running.retain(|event| event.type_name.as_deref() == Some(resource.cfn_type()));
            if !running.iter().any(|event| event.operation.as_deref() == Some("CREATE")) {
                return Ok(());
            }
            self.sleep(poll_interval(polls));
        }
        bail!("a create is still in progress")
    }

    /// The identifiers of the resources that have the same parent as `desired`.
    pub fn siblings(&self, resource: Resource, desired: &Model) -> Result<Vec<String>> {
        let (handler, mut parent) = (lookups::list_inputs(resource)?, desired.clone());
        let schemas = || handler["oneOf"].as_array().into_iter().flatten().chain([&handler]);
        parent.retain(|name, _| schemas().flat_map(lookups::required).any(|required| required == name));
        let request = self.session.cloud_control.list_resources().type_name(resource.cfn_type());
        let request = request.set_resource_model((!parent.is_empty()).then(|| Json::Object(parent).to_string()));
        let (mut pages, mut ids) = (request.into_paginator().send(), Vec::new());
        while let Some(page) = self.runtime.block_on(pages.next()) {
            let listed = page.context("ListResources")?.resource_descriptions.unwrap_or_default();
            ids.extend(listed.into_iter().filter_map(|description| description.identifier));
        }
        Ok(ids)
    }
}

fn poll_interval(polls: u32) -> Duration {
    FIRST_POLL.saturating_mul(2_u32.saturating_pow(polls)).min(MAX_POLL_INTERVAL)
}

fn describe(error: RequestError) -> anyhow::Error {
    anyhow!("{}: {}: {}", error.call, error.code().unwrap_or("no response"), error.message)
}
