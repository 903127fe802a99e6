//! Runs the operations of one lumirpc call through the `pulumirpc` handlers.

use std::collections::HashMap;
use std::sync::Arc;

use protocol::codec::{DecodeOptions, EncodeOptions, Secrets, encode};
use protocol::pulumirpc as pb;
use protocol::pulumirpc::resource_provider_server::ResourceProvider as _;
use protocol::status::Detail;
use tonic::{Request, Status};
use value::{Map, Unknown, Value};

use super::configuration::ensure_configured;
use crate::rpc::catalog::Kind;
use crate::rpc::{Field, Provider, decode, status};
use crate::state::checkpoint;

/// The property that holds a resource's logical name.
const NAME: &str = "name";

pub(super) struct Resource {
    provider: Arc<Provider>,
    metadata: metadata::view::Resource,
    urn: String,
}

impl Resource {
    pub(super) fn new(provider: &Arc<Provider>, token: &str, properties: &Map) -> Result<Self, Status> {
        let token = current_token(token);
        let Kind::Standard(subject) = provider.kind(&token, "resource")? else {
            return Err(Status::unimplemented(format!("{token} needs state that lumirpc does not store; use Pulumi")));
        };
        let type_name = token.rsplit(':').next().unwrap_or_default().to_lowercase();
        let name = properties.get(NAME).and_then(Value::as_str).filter(|name| !name.is_empty()).unwrap_or(&type_name);
        // A unique stack name keeps the handlers from relating calls that only share a name.
        let urn = format!("urn:pulumi:{}::lumi::{token}::{name}", uuid::Uuid::new_v4());
        Ok(Self { provider: provider.clone(), metadata: subject.resource, urn })
    }

    pub(super) fn name(&self, properties: &Map) -> Result<String, Status> {
        let name = properties.get(NAME).or_else(|| properties.get(self.metadata.auto_name()?.property));
        name.and_then(Value::as_str).filter(|name| !name.is_empty()).map(str::to_owned).ok_or_else(|| {
            let token = self.metadata.token();
            Status::invalid_argument(format!(
                "the name of this {token} is missing or unknown; set `name` to a known string"
            ))
        })
    }

    pub(super) async fn check(&self, olds: &Map, mut news: Map) -> Result<pb::CheckResponse, Status> {
        news.retain(|key, _| key != NAME || self.is_input(NAME));
        let request =
            pb::CheckRequest { urn: self.urn.clone(), olds: field(olds), news: field(&news), ..Default::default() };
        Ok(self.provider().await?.check(Request::new(request)).await?.into_inner())
    }

    /// Returns the identifier. A resource that was only partly created is rolled back.
    pub(super) async fn create(&self, properties: Map) -> Result<String, Status> {
        let checked = self.check(&Map::new(), properties).await?;
        reject_failures(self.metadata.token(), &checked.failures)?;
        let request = pb::CreateRequest { urn: self.urn.clone(), properties: checked.inputs, ..Default::default() };
        let error = match self.provider().await?.create(Request::new(request)).await {
            Ok(response) => return Ok(response.into_inner().id),
            Err(error) => error,
        };
        // The lifecycle reports an identifier only if it is proven to belong to this request.
        let Some(Detail::InitFailed(partial)) = protocol::status::detail(&error) else { return Err(error) };
        let message = format!("{}\n{}", self.roll_back(&partial.id).await, error.message());
        Err(Status::new(error.code(), status::truncate(message)))
    }

    /// Deletes the resource of a failed Create and describes the outcome.
    pub(super) async fn roll_back(&self, id: &str) -> String {
        let resource = format!("{} {id:?}", self.metadata.token());
        match self.delete(id.to_owned()).await {
            Ok(()) => format!("Create was rolled back: {resource} was deleted"),
            Err(error) => {
                format!("{resource} still exists and must be deleted; the rollback failed: {}", error.message())
            }
        }
    }

    pub(super) async fn get(&self, id: String) -> Result<Map, Status> {
        let not_found = Status::not_found(status::truncate(format!("{} {id:?} does not exist", self.metadata.token())));
        // With a checkpoint, Read is a refresh and omits the warnings of an import.
        let request =
            pb::ReadRequest { id, urn: self.urn.clone(), properties: state(Map::new()), ..Default::default() };
        let response = self.provider().await?.read(Request::new(request)).await?.into_inner();
        let mut properties = decode::optional(&response.properties, DecodeOptions::PLAIN, "state")?.ok_or(not_found)?;
        properties.retain(|key, _| self.metadata.properties().get(key).is_some());
        Ok(properties)
    }

    /// Checks both sides of a change, so that both have the default tags.
    pub(super) async fn change(&self, id: String, mut olds: Map, news: Map) -> Result<pb::DiffRequest, Status> {
        olds.retain(|key, _| self.is_input(key));
        // Check generates a name if the old inputs are empty, so they get a placeholder.
        let existing =
            if olds.is_empty() { [(String::new(), true.into())].into_iter().collect() } else { olds.clone() };
        let checked = self.check(&existing, news).await?;
        reject_failures(self.metadata.token(), &checked.failures)?;
        let checked_olds = self.check(&existing, olds.clone()).await?.inputs;
        let olds = state(decode::optional(&checked_olds, decode::INPUTS, "olds")?.unwrap_or(olds));
        Ok(pb::DiffRequest { id, urn: self.urn.clone(), olds, news: checked.inputs, ..Default::default() })
    }

    pub(super) async fn diff(&self, change: pb::DiffRequest) -> Result<pb::DiffResponse, Status> {
        Ok(self.provider().await?.diff(Request::new(change)).await?.into_inner())
    }

    pub(super) async fn update(&self, change: pb::DiffRequest) -> Result<(), Status> {
        let replaces = self.diff(change.clone()).await?.replaces.join(", ");
        if !replaces.is_empty() {
            return Err(Status::failed_precondition(format!(
                "{replaces} cannot change in place; use Create and Delete"
            )));
        }
        let pb::DiffRequest { id, urn, olds, news, .. } = change;
        let request = Request::new(pb::UpdateRequest { id, urn, olds, news, ..Default::default() });
        // The details of a partial update are a pulumirpc message.
        self.provider()
            .await?
            .update(request)
            .await
            .map(drop)
            .map_err(|error| Status::new(error.code(), error.message()))
    }

    pub(super) async fn delete(&self, id: String) -> Result<(), Status> {
        let request = pb::DeleteRequest { id, urn: self.urn.clone(), ..Default::default() };
        self.provider().await?.delete(Request::new(request)).await.map(drop)
    }

    async fn provider(&self) -> Result<&Provider, Status> {
        ensure_configured(&self.provider).await.and(Ok(&self.provider))
    }

    fn is_input(&self, key: &str) -> bool {
        self.metadata.properties().get(key).is_some_and(|property| property.input())
    }
}

pub(super) fn from_wire(properties: &Field) -> Result<Map, Status> {
    decode::field(properties, decode::RECORDED, "malformed properties").map_err(status::truncate_status)
}

pub(super) fn to_wire(properties: &Map) -> Field {
    Some(encode(properties, EncodeOptions { secrets: Secrets::Unwrap, ..EncodeOptions::KEEP }))
}

/// Replaces the placeholders of unknown properties.
pub(super) fn with_unknowns(properties: Map, unknowns: HashMap<String, bool>) -> Map {
    let unknowns =
        unknowns.into_iter().filter_map(|(key, unknown)| unknown.then_some((key, Value::Unknown(Unknown::String))));
    properties.into_iter().chain(unknowns).collect::<std::collections::BTreeMap<_, _>>().into_iter().collect()
}

pub(super) fn reject_failures(subject: &str, failures: &[pb::CheckFailure]) -> Result<(), Status> {
    let reasons: Vec<_> = failures.iter().map(|failure| failure.reason.as_str()).collect();
    match reasons.is_empty() {
        true => Ok(()),
        false => Err(Status::invalid_argument(status::truncate(format!("{subject}: {}", reasons.join("; "))))),
    }
}

/// Converts a token in the style of 2017, such as `aws:s3/bucket:Bucket`.
fn current_token(token: &str) -> String {
    match token.split(':').collect::<Vec<_>>()[..] {
        ["aws" | "aws-native", module, name] => {
            format!("aws-native:{}:{name}", module.split('/').next().unwrap_or(module))
        }
        _ => token.to_owned(),
    }
}

/// Returns the state of a resource whose outputs equal its inputs.
fn state(inputs: Map) -> Field {
    let mut state = inputs.clone();
    checkpoint::put(&mut state, inputs);
    field(&state)
}

fn field(properties: &Map) -> Field {
    Some(encode(properties, EncodeOptions::KEEP))
}
