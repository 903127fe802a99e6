//! Cloud Control calls with retries.

use std::time::Duration;

use anyhow::{Context, Result, bail, ensure};
use serde_json::{Value as Json, json};

use super::client::Client;

const POLL_INTERVAL: Duration = Duration::from_millis(5);

/// High enough that random faults never exhaust it.
pub(super) const MAX_ATTEMPTS: usize = 2_000;

impl Client {
    /// Submits an operation with a new client token and returns its final event.
    pub(super) fn submit_and_wait(&mut self, operation: &str, body: &Json) -> Result<Json> {
        self.sequence += 1;
        let mut body = body.clone();
        body["ClientToken"] = json!(format!("soak-{}-{}", self.index, self.sequence));
        let mut event = self.call_with_retries(operation, &body)?["ProgressEvent"].clone();
        for _ in 0..MAX_ATTEMPTS {
            if !matches!(event["OperationStatus"].as_str(), Some("PENDING" | "IN_PROGRESS")) {
                return Ok(event);
            }
            pause();
            let token = json!({"RequestToken": event["RequestToken"]});
            event = self.call_with_retries("GetResourceRequestStatus", &token)?["ProgressEvent"].clone();
        }
        bail!("{operation} did not finish: {event}")
    }

    /// Reads until the resource is visible.
    pub(super) fn read(&mut self, type_name: &str, identifier: &str) -> Result<()> {
        for _ in 0..MAX_ATTEMPTS {
            let (status, response) =
                self.call("GetResource", &json!({"TypeName": type_name, "Identifier": identifier}))?;
            if status == 200 {
                return Ok(());
            }
            ensure!(
                is_transient(&response) || has_code(&response, "ResourceNotFoundException"),
                "a read of {identifier}: {response}"
            );
            self.repeated += 1;
            pause();
        }
        bail!("{type_name} {identifier} is never found")
    }

    /// Retries transient errors.
    fn call_with_retries(&mut self, operation: &str, body: &Json) -> Result<Json> {
        for _ in 0..MAX_ATTEMPTS {
            let (status, response) = self.call(operation, body)?;
            if status == 200 {
                return Ok(response);
            }
            ensure!(is_transient(&response), "{operation} failed: {response}");
            self.repeated += 1;
            pause();
        }
        bail!("{operation} ran out of retries")
    }

    fn call(&self, operation: &str, body: &Json) -> Result<(u16, Json)> {
        let request = self
            .agent
            .post(&self.url)
            .header("content-type", "application/x-amz-json-1.0")
            .header("x-amz-target", format!("CloudApiService.{operation}"));
        let mut response = request.send(body.to_string()).with_context(|| format!("calling {operation}"))?;
        let status = response.status().as_u16();
        // `read_json` requires a different content type.
        let text = response.body_mut().read_to_string()?;
        Ok((status, serde_json::from_str(&text).with_context(|| format!("{operation} returned {text}"))?))
    }
}

#[allow(clippy::disallowed_methods, reason = "a client has a thread of its own, which ends with the soak")]
fn pause() {
    std::thread::sleep(POLL_INTERVAL);
}

fn has_code(response: &Json, code: &str) -> bool {
    response["__type"].as_str().is_some_and(|name| name.ends_with(code))
}

fn is_transient(response: &Json) -> bool {
    has_code(response, "ThrottlingException") || has_code(response, "ServiceUnavailable")
}
