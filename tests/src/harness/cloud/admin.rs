//! Admin API calls for resources, requests, fault rules, stacks and snapshots.

use anyhow::{Context, Result};
use serde_json::Value as Json;

use super::{ACCOUNT, Cloud, text};

impl Cloud {
    /// All live resources: type, identifier and model.
    pub fn all_resources(&self) -> Result<Vec<(String, String, Json)>> {
        let list = self.admin_list("resources", "resources")?;
        Ok(list
            .iter()
            .map(|entry| (text(&entry["type"]), text(&entry["identifier"]), entry["model"].clone()))
            .collect())
    }

    /// All accepted requests with their current status.
    pub fn accepted(&self) -> Result<Vec<Json>> {
        self.admin_list("requests", "requests")
    }

    pub(crate) fn admin_list(&self, route: &str, key: &str) -> Result<Vec<Json>> {
        let body: Json = ureq::get(format!("{}/_emu/{route}", self.url)).call()?.body_mut().read_json()?;
        body.as_array().or_else(|| body[key].as_array()).cloned().with_context(|| format!("expected a list of {key}"))
    }

    /// Adds a fault injection rule and returns its ID.
    pub fn rule(&self, rule: &Json) -> Result<String> {
        let response: Json = ureq::post(format!("{}/_emu/rules", self.url)).send_json(rule)?.body_mut().read_json()?;
        Ok(text(&response["id"]))
    }

    /// Replaces the CloudFormation stacks of a region.
    pub(crate) fn place_stacks(&self, region: &str, stacks: &Json) -> Result<()> {
        ureq::put(format!("{}/_emu/stacks?account={ACCOUNT}&region={region}", self.url)).send_json(stacks)?;
        Ok(())
    }

    /// Finishes a request.
    pub fn complete(&self, request_token: &str) -> Result<()> {
        ureq::post(format!("{}/_emu/requests/{request_token}/complete", self.url)).send_empty()?;
        Ok(())
    }

    /// Fails a request that is in progress.
    pub fn fail(&self, request_token: &str, code: &str) -> Result<()> {
        let error = serde_json::json!({"code": code, "message": "the request failed"});
        ureq::post(format!("{}/_emu/requests/{request_token}/fail", self.url)).send_json(error)?;
        Ok(())
    }

    /// Removes all fault rules, including those of the profile.
    pub fn clear_rules(&self) -> Result<()> {
        ureq::delete(format!("{}/_emu/rules", self.url)).call()?;
        Ok(())
    }

    /// The Cloud Control state as one document, without fault rules or the data of other services.
    pub fn snapshot(&self) -> Result<Json> {
        Ok(ureq::get(format!("{}/_emu/snapshot", self.url)).call()?.body_mut().read_json()?)
    }

    /// Restores a snapshot.
    pub fn restore(&self, snapshot: &Json) -> Result<()> {
        ureq::put(format!("{}/_emu/snapshot", self.url)).send_json(snapshot)?;
        Ok(())
    }

    /// Removes all resources and requests, and the data of other services. Fault rules and the call log remain.
    pub fn reset(&self) -> Result<()> {
        ureq::post(format!("{}/_emu/reset", self.url)).send_empty()?;
        Ok(())
    }
}
