//! Runs the operations of one lumirpc call through the `pulumirpc` handlers.

use std::collections::HashMap;
use std::sync::Arc;

use lifecycle::model::ResourceType;
use lifecycle::state::{Placement, StateEntry};
use protocol::codec::{DecodeOptions, EncodeOptions, Secrets, encode};
use protocol::pulumirpc as pb;
use protocol::pulumirpc::resource_provider_server::ResourceProvider as _;
use protocol::status::Detail;
use tonic::{Request, Status};
use value::{Map, Unknown, Value};

use super::configuration::ensure_configured;
use super::olds;
use crate::claims::Key;
use crate::resources::Kind;
use crate::rpc::{Field, Provider, decode};

/// The property that holds a resource's logical name.
pub(super) const NAME: &str = "name";

pub(super) struct Resource {
    provider: Arc<Provider>,
    pub(super) metadata: ResourceType,
    pub(super) urn: String,
}

impl Resource {
    pub(super) fn new(provider: &Arc<Provider>, token: &str, properties: &Map) -> Result<Self, Status> {
        super::route_log();
        let token = current_token(token);
        let kind = provider.known_kind(&token).ok_or_else(|| provider.unknown_token("resource type", &token))?;
        let Kind::Standard(resource_type) = kind else {
            return Err(Status::unimplemented(format!("{token} needs state that lumirpc does not store; use Pulumi")));
        };
        let type_name = token.rsplit(':').next().unwrap_or_default().to_lowercase();
        let name = properties.get(NAME).and_then(Value::as_str).filter(|name| !name.is_empty()).unwrap_or(&type_name);
        // A unique stack name keeps the handlers from relating calls that only share a name.
        let urn = format!("urn:pulumi:{}::lumi::{token}::{name}", uuid::Uuid::new_v4());
        Ok(Self { provider: provider.clone(), metadata: resource_type, urn })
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
            Ok(response) => {
                let id = response.into_inner().id;
                let configured = self.provider.configured()?;
                let key = Key::new(self.metadata.cfn_type(), &configured.session.region, &id);
                configured.records.claims.created(self.metadata.token(), &id, [key]);
                return Ok(id);
            }
            Err(error) => error,
        };
        // The lifecycle reports an identifier only if it is proven to belong to this request.
        let Some(Detail::InitFailed(partial)) = protocol::status::detail(&error) else { return Err(error) };
        let message = format!("{}\n{}", self.roll_back(&partial.id).await, error.message());
        Err(Status::new(error.code(), message))
    }

    /// Deletes the resource of a failed or abandoned Create, unless it existed before, and describes the outcome.
    pub(super) async fn roll_back(&self, id: &str) -> String {
        let resource = format!("{} {id:?}", self.metadata.token());
        if self
            .provider
            .configured()
            .is_ok_and(|configured| configured.home.cloud.existed_before(self.metadata.cfn_type(), id))
        {
            return format!("{resource} existed before the Create and was not deleted");
        }
        match self.delete(id.to_owned()).await {
            Ok(()) => format!("Create was rolled back: {resource} was deleted"),
            Err(error) => {
                format!("{resource} still exists and must be deleted; the rollback failed: {}", error.message())
            }
        }
    }

    /// Returns `None` if the resource does not exist.
    pub(super) async fn get(&self, id: String) -> Result<Option<Map>, Status> {
        // With a checkpoint, Read is a refresh and omits the warnings of an import.
        let properties = outputs(state(Map::new()));
        let request = pb::ReadRequest { id: id.clone(), urn: self.urn.clone(), properties, ..Default::default() };
        let response = self.provider().await?.read(Request::new(request)).await?.into_inner();
        let Some(mut properties) = decode::optional(&response.properties, DecodeOptions::PLAIN, "state")? else {
            return Ok(None);
        };
        // The engine overlays the inputs with this result, so a function's `code: {}` would erase its write-only code.
        properties.retain(|key, value| {
            self.metadata.properties().get(key).is_some() && !value.as_object().is_some_and(Map::is_empty)
        });
        if !olds::has_outputs(*self.metadata, &properties) {
            properties.insert(olds::ID.to_owned(), id.into());
        }
        Ok(Some(properties))
    }

    pub(super) async fn provider(&self) -> Result<&Provider, Status> {
        ensure_configured(&self.provider).await.and(Ok(&self.provider))
    }

    pub(super) async fn delete(&self, id: String) -> Result<(), Status> {
        let request = pb::DeleteRequest { id: id.clone(), urn: self.urn.clone(), ..Default::default() };
        self.provider().await?.delete(Request::new(request)).await?;
        self.provider.configured()?.records.claims.forget(self.metadata.token(), &id);
        Ok(())
    }

    pub(super) fn is_input(&self, key: &str) -> bool {
        self.metadata.properties().get(key).is_some_and(|property| property.input())
    }
}

pub(super) fn from_wire(properties: &Field) -> Result<Map, Status> {
    decode::field(properties, decode::RECORDED, "malformed properties")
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
        false => Err(Status::invalid_argument(format!("{subject}: {}", reasons.join("; ")))),
    }
}

/// Converts a token in the style of 2017, such as `aws:s3/bucket:Bucket`. Case is ignored, because it has
/// `VPC` for today's `Vpc`.
fn current_token(token: &str) -> String {
    match token.split(':').collect::<Vec<_>>()[..] {
        ["aws" | "aws-native", module, name] => {
            let token = format!("aws-native:{}:{name}", module.split('/').next().unwrap_or(module));
            let similar = || generated::resources().find(|known| known.token().eq_ignore_ascii_case(&token));
            generated::resource(&token).or_else(similar).map(|known| known.token().to_owned()).unwrap_or(token)
        }
        _ => token.to_owned(),
    }
}

/// Returns the state of a resource whose outputs equal its inputs.
pub(super) fn state(inputs: Map) -> StateEntry {
    StateEntry::new(inputs.clone(), Some(inputs))
}

pub(super) fn outputs(state: StateEntry) -> Field {
    field(&state.encode(Placement::default()))
}

fn field(properties: &Map) -> Field {
    Some(encode(properties, EncodeOptions::KEEP))
}
