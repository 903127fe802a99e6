//! Admin API calls for the resources of one type, and raw AWS calls.

use anyhow::{Result, anyhow, ensure};
use serde_json::{Value as Json, json};
use ureq::http::Response;
use ureq::{Agent, Body};

use super::{ACCOUNT, Cloud, text};

const MAX_IDLE_CONNECTIONS: usize = 64;

impl Cloud {
    /// The live resources of one type: identifier and model.
    pub fn resources(&self, type_name: &str) -> Result<Vec<(String, Json)>> {
        let list = body(self.agent.get(self.route("resources")).query("type", type_name).call()?)?;
        Ok(list.as_array().into_iter().flatten().map(identifier_and_model).collect())
    }

    /// The model of a resource, with its write-only values.
    pub(crate) fn model(&self, type_name: &str, identifier: &str) -> Result<Option<Json>> {
        let request = self.agent.get(self.route("resources")).query("type", type_name).query("identifier", identifier);
        Ok(body(request.call()?)?.get_mut(0).map(|resource| resource["model"].take()))
    }

    /// Sends an AWS call, and returns the status and the body of the response.
    pub(crate) fn post(&self, headers: &[(&str, &str)], body: &[u8]) -> Result<(u16, String)> {
        let request =
            headers.iter().fold(self.agent.post(&self.url), |request, (name, value)| request.header(*name, *value));
        let mut response = request.send(body)?;
        Ok((response.status().as_u16(), response.body_mut().read_to_string()?))
    }

    /// Creates a resource out of band and returns its identifier.
    pub fn create_resource(&self, region: &str, type_name: &str, model: &Json) -> Result<String> {
        let created = self.try_create(region, type_name, model)?;
        created
            .map(|(identifier, _)| identifier)
            .map_err(|reason| anyhow!("the emulator rejected the resource: {reason}"))
    }

    /// Creates a resource out of band. Returns its identifier and stored model, or the reason for its rejection.
    pub(crate) fn try_create(
        &self,
        region: &str,
        type_name: &str,
        model: &Json,
    ) -> Result<Result<(String, Json), String>> {
        let request = json!({"account": ACCOUNT, "region": region, "type": type_name, "model": model});
        let mut response = self.agent.post(self.route("resources")).send(request.to_string())?;
        match response.status().is_client_error() {
            true => Ok(Err(response.body_mut().read_to_string()?)),
            false => Ok(Ok(identifier_and_model(&body(response)?))),
        }
    }

    pub(crate) fn remove(&self, type_name: &str, identifier: &str) -> Result<()> {
        let request =
            self.agent.delete(self.route("resources")).query("type", type_name).query("identifier", identifier);
        body(request.call()?).map(drop)
    }

    pub(crate) fn remove_all(&self, type_name: &str) -> Result<()> {
        self.resources(type_name)?.iter().try_for_each(|(identifier, _)| self.remove(type_name, identifier))
    }

    /// Returns a valid desired state whose `size` is `minimal` or `maximal`.
    pub(crate) fn generate(&self, type_name: &str, size: &str) -> Result<Json> {
        let response = self.agent.post(self.route("generate")).send_json(json!({"type": type_name, "size": size}))?;
        Ok(body(response)?["desiredState"].take())
    }

    fn route(&self, name: &str) -> String {
        format!("{}/_emu/{name}", self.url)
    }
}

pub(super) fn agent() -> Agent {
    let config = Agent::config_builder().http_status_as_error(false).proxy(None);
    config.max_idle_connections(MAX_IDLE_CONNECTIONS).max_idle_connections_per_host(MAX_IDLE_CONNECTIONS).build().into()
}

fn body(mut response: Response<Body>) -> Result<Json> {
    let body = response.body_mut().read_to_string()?;
    ensure!(response.status().is_success(), "the emulator returned {}: {body}", response.status());
    Ok(body.parse()?)
}

fn identifier_and_model(resource: &Json) -> (String, Json) {
    (text(&resource["identifier"]), resource["model"].clone())
}
