//! Runs the provider as a lumirpc server against the emulator.

use anyhow::Result;
use protocol::lumirpc as rpc;
use protocol::lumirpc::resource_provider_client::ResourceProviderClient;
use serde_json::Value as Json;
use tonic::transport::Channel;

use super::binaries::built;
use super::cloud::Cloud;
use super::provider::{properties, structure};
use super::sandbox::Sandbox;
use super::service::Service;

/// A provider, and a client for one resource type.
pub struct Lumi {
    /// The emulator.
    pub cloud: Cloud,
    token: String,
    client: ResourceProviderClient<Channel>,
    _provider: (Service, Sandbox),
}

impl Lumi {
    /// Starts the provider with `settings`.
    pub async fn start(token: &str, settings: &Json) -> Result<Self> {
        let cloud = Cloud::start()?;
        let sandbox = Sandbox::empty(cloud.url())?;
        let mut command = sandbox.process(&built("pulumi-resource-aws-native")?)?;
        let server = Service::start(command.arg("--lumi").env("LUMI_AWS_NATIVE_CONFIG", settings.to_string()))?;
        let client = ResourceProviderClient::connect(format!("http://127.0.0.1:{}", server.address)).await?;
        Ok(Self { cloud, token: token.to_owned(), client, _provider: (server, sandbox) })
    }

    /// Returns the properties that fail Check.
    pub async fn check(&self, inputs: &Json, unknown: &[&str]) -> Result<Vec<String>> {
        let (r#type, properties) = (self.token.clone(), Some(structure(inputs)));
        let response =
            self.client.clone().check(rpc::CheckRequest { r#type, properties, unknowns: flags(unknown) }).await?;
        Ok(response.into_inner().failures.into_iter().map(|failure| failure.property).collect())
    }

    /// Calls Name.
    pub async fn name(&self, inputs: &Json, unknown: &[&str]) -> Result<String> {
        let (r#type, properties) = (self.token.clone(), Some(structure(inputs)));
        let response =
            self.client.clone().name(rpc::NameRequest { r#type, properties, unknowns: flags(unknown) }).await?;
        Ok(response.into_inner().name)
    }

    /// Returns the new resource's identifier.
    pub async fn create(&self, inputs: &Json) -> Result<String> {
        let request = rpc::CreateRequest { r#type: self.token.clone(), properties: Some(structure(inputs)) };
        Ok(self.client.clone().create(request).await?.into_inner().id)
    }

    /// Returns the live properties, or null if the response has none.
    pub async fn get(&self, id: &str) -> Result<Json> {
        let response = self.client.clone().get(rpc::GetRequest { id: id.into(), r#type: self.token.clone() }).await?;
        let Some(wire) = &response.get_ref().properties else { return Ok(Json::Null) };
        Ok(value::json::map_to_json(&properties(Some(wire))?)?)
    }

    /// Returns the `replaces` and `changes` of InspectChange.
    pub async fn inspect(&self, id: &str, olds: &Json, news: &Json, unknown: &[&str]) -> Result<(Vec<String>, Json)> {
        let (r#type, olds, news) = (self.token.clone(), Some(structure(olds)), Some(structure(news)));
        let request = rpc::InspectChangeRequest { id: id.into(), r#type, olds, news, unknowns: flags(unknown) };
        let response = self.client.clone().inspect_change(request).await?.into_inner();
        Ok((response.replaces, value::json::map_to_json(&properties(response.changes.as_ref())?)?))
    }

    /// Calls Update.
    pub async fn update(&self, id: &str, olds: &Json, news: &Json) -> Result<()> {
        let (r#type, olds, news) = (self.token.clone(), Some(structure(olds)), Some(structure(news)));
        self.client.clone().update(rpc::UpdateRequest { id: id.into(), r#type, olds, news }).await?;
        Ok(())
    }

    /// Calls Delete.
    pub async fn delete(&self, id: &str) -> Result<()> {
        self.client.clone().delete(rpc::DeleteRequest { id: id.into(), r#type: self.token.clone() }).await?;
        Ok(())
    }
}

fn flags(names: &[&str]) -> std::collections::HashMap<String, bool> {
    names.iter().map(|name| ((*name).to_owned(), true)).collect()
}
