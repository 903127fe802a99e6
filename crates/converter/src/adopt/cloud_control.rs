//! Finds the Cloud Control resource that has a physical id. Every call here is a read.

use std::cell::Cell;
use std::collections::BTreeSet;

use aws::cloud_control::api::{Api as _, RequestError};
use aws::cloud_control::sdk::SdkApi;
use aws_sdk_cloudcontrol::error::ProvideErrorMetadata as _;
use lifecycle::cloud::{CloudErrorKind, Created, ErrorClass};
use metadata::view::{Operation, Resource};
use serde_json::Value as Json;
use value::{Map, Value};

use super::evaluate::scalar;
use crate::physical_id::{self, Account};

const MAX_LIST_PAGES: usize = 200;
/// A list handler may return only identifiers. A list of at most this length is then read resource by resource.
const MAX_LISTED_READS: usize = 200;

/// Reads go through the provider's API. Lists use the SDK, because they need the models.
pub(super) struct Client {
    api: SdkApi,
    sdk: aws_sdk_cloudcontrol::Client,
}

impl Client {
    pub(super) fn new(sdk: aws_sdk_cloudcontrol::Client) -> Self {
        Self { api: SdkApi::new(sdk.clone(), None), sdk }
    }
}

/// A resource of a stack, with its evaluated properties under CloudFormation's names.
pub(super) struct Wanted {
    pub resource: Resource,
    pub physical_id: String,
    pub properties: Map,
}

pub(super) enum Miss {
    /// No single resource could be identified. The import continues without it.
    NotFound(String),
    /// A call failed. The resource may well exist, so an import without it would lead to a duplicate.
    Failed { message: String, help: String },
}

/// Returns the first candidate identifier that a read confirms, or else searches the list of the type.
pub(super) async fn find(client: &Client, wanted: &Wanted, account: &Account) -> Result<Created, Miss> {
    let zone_id = hosted_zone_id(client, wanted).await?;
    let candidates = wanted.candidates(zone_id.as_ref(), account);
    let mut reason = "its Cloud Control identifier is unknown".to_owned();
    for identifier in &candidates {
        match read(client, wanted.resource, identifier).await {
            Err(Miss::NotFound(message)) => reason = message,
            result => return result,
        }
    }
    match search(client, wanted.resource, wanted.known_parts(), &|listed| wanted.is(listed)).await?.as_slice() {
        [] => Err(Miss::NotFound(reason)),
        [identifier] => read(client, wanted.resource, identifier).await,
        several => Err(Miss::NotFound(format!("{} resources have that physical id", several.len()))),
    }
}

impl Wanted {
    fn candidates(&self, zone_id: Option<&String>, account: &Account) -> Vec<String> {
        let uses_unknown = Cell::new(false);
        let property = |path: &str| {
            let value = self.property(path);
            uses_unknown.set(uses_unknown.get() || value.is_some_and(|value| value.unsecret().is_unknown()));
            value.and_then(scalar).or_else(|| zone_id.filter(|_| path == "HostedZoneId").cloned())
        };
        let mut candidates = physical_id::identifiers(self.resource, &self.physical_id, &property, account);
        // An unknown property passes for an omitted one. Its default, such as the default bus, may name another resource.
        candidates.retain(|identifier| !uses_unknown.get() || *identifier == self.physical_id);
        candidates
    }

    /// Dots descend into objects. An unknown object stands for its properties.
    fn property(&self, path: &str) -> Option<&Value> {
        let mut keys = path.split('.');
        let first = self.properties.get(keys.next()?)?;
        keys.try_fold(
            first,
            |value, key| if value.unsecret().is_unknown() { Some(value) } else { value.unsecret().get(key) },
        )
    }

    /// Returns the parts of the identifier that the template sets, such as the API of a stage.
    fn known_parts(&self) -> Vec<(&'static str, String)> {
        let parts = self.resource.primary_identifier().iter().filter_map(|name| self.resource.properties().get(name));
        parts.filter_map(|part| Some((part.cfn_name(), scalar(self.property(part.cfn_name())?)?))).collect()
    }

    /// Many APIs have a stage `prod`, so the parent must match too.
    fn is(&self, listed: &Created) -> bool {
        let has_parts = self.known_parts().iter().all(|(name, value)| match listed.model.get(name) {
            Some(Json::String(actual)) => actual == value,
            _ => listed.identifier.contains(value.as_str()),
        });
        has_parts && physical_id::matches(self.resource, &self.physical_id, &listed.identifier, &listed.model)
    }
}

/// A record set may name its zone, but its identifier has the zone's id.
async fn hosted_zone_id(client: &Client, wanted: &Wanted) -> Result<Option<String>, Miss> {
    let name = wanted.property("HostedZoneName").and_then(scalar);
    let name = name.filter(|_| wanted.resource.cfn_type() == "AWS::Route53::RecordSet");
    let Some((name, zones)) = name.zip(generated::resource_by_cfn("AWS::Route53::HostedZone")) else { return Ok(None) };
    let has_name = |zone: &Created| {
        let actual = zone.model.get("Name").and_then(Json::as_str).unwrap_or_default();
        actual.trim_end_matches('.').eq_ignore_ascii_case(name.trim_end_matches('.'))
    };
    match search(client, zones, Vec::new(), &has_name).await?.as_slice() {
        [id] => Ok(Some(id.clone())),
        ids => Err(Miss::NotFound(format!("{} hosted zones have its HostedZoneName", ids.len()))),
    }
}

/// Returns the identifiers of the listed resources that match. `parent` is for a list handler that requires one.
async fn search(
    client: &Client,
    resource: Resource,
    parent: Vec<(&'static str, String)>,
    matches: &(dyn Fn(&Created) -> bool + Sync),
) -> Result<Vec<String>, Miss> {
    if resource.handler(Operation::List).is_none() {
        return Ok(Vec::new());
    }

    let mut listed = list(client, resource, None).await?;
    if listed.is_empty() && !parent.is_empty() {
        listed = list(client, resource, Some(Json::from_iter(parent).to_string())).await?;
    }

    if listed.len() <= MAX_LISTED_READS && !listed.iter().any(matches) {
        for summary in &mut listed {
            match read(client, resource, &summary.identifier).await {
                Ok(complete) => *summary = complete,
                Err(Miss::NotFound(_)) => {}
                Err(failure) => return Err(failure),
            }
        }
    }

    let identifiers: BTreeSet<_> = listed.into_iter().filter(matches).map(|it| it.identifier).collect();
    Ok(identifiers.into_iter().collect())
}

async fn read(client: &Client, resource: Resource, identifier: &str) -> Result<Created, Miss> {
    let response = client.api.get(resource.cfn_type(), identifier).await;
    let (primary, properties) = response.map_err(|error| read_miss(resource, &error))?;
    match serde_json::from_str(&properties) {
        Ok(model) => Ok(Created { identifier: primary.unwrap_or_else(|| identifier.to_owned()), model }),
        Err(_) => Err(Miss::NotFound("GetResource returned invalid JSON".to_owned())),
    }
}

/// Returns nothing if the handler rejects the request, as many do without the key of a parent.
async fn list(client: &Client, resource: Resource, parent: Option<String>) -> Result<Vec<Created>, Miss> {
    let (mut listed, mut token) = (Vec::new(), None);
    for _ in 0..MAX_LIST_PAGES {
        let request = client.sdk.list_resources().type_name(resource.cfn_type()).set_resource_model(parent.clone());
        let page = match Box::pin(request.set_next_token(token).send()).await {
            Ok(page) => page,
            Err(error) => {
                let message = format!("ListResources failed: {}", error.message().unwrap_or("AWS did not respond"));
                return match classify(resource, Operation::List, error.code(), message) {
                    Miss::NotFound(_) => Ok(Vec::new()),
                    failure => Err(failure),
                };
            }
        };

        for description in page.resource_descriptions.into_iter().flatten() {
            let model = description.properties.and_then(|text| serde_json::from_str(&text).ok()).unwrap_or_default();
            listed.extend(description.identifier.map(|identifier| Created { identifier, model }));
        }
        token = page.next_token.filter(|token| !token.is_empty());
        if token.is_none() {
            return Ok(listed);
        }
    }
    Err(Miss::NotFound(format!("the list of its type has more than {MAX_LIST_PAGES} pages")))
}

fn read_miss(resource: Resource, error: &RequestError) -> Miss {
    let message = format!("GetResource failed: {}", error.message);
    match &error.kind {
        _ if error.is_gone() => Miss::NotFound("Cloud Control does not find it".to_owned()),
        CloudErrorKind::Credentials { next } => Miss::Failed { message, help: next.clone() },
        _ => classify(resource, Operation::Read, error.code(), message),
    }
}

/// The SDK has already retried throttling and transient failures.
fn classify(resource: Resource, operation: Operation, code: Option<&str>, message: String) -> Miss {
    let help = match code.map(ErrorClass::of) {
        Some(ErrorClass::AccessDenied) => {
            let call = if operation == Operation::List { "ListResources" } else { "GetResource" };
            let actions = resource.handler(operation).into_iter().flat_map(|handler| handler.permissions.iter());
            format!("grant the caller cloudformation:{call}{}", actions.map(|it| format!(", {it}")).collect::<String>())
        }
        Some(ErrorClass::InvalidCredentials) => "renew the credentials, then run again".to_owned(),
        None | Some(ErrorClass::Throttling | ErrorClass::ServiceFailure) => {
            "run again; nothing was imported".to_owned()
        }
        // A handler responds to a candidate of the wrong format with all kinds of errors.
        Some(_) => return Miss::NotFound(message),
    };
    Miss::Failed { message, help }
}
