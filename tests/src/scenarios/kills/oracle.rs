//! The test oracle: compares the emulator's resources with the stack state and the CLI output.

use std::collections::BTreeSet;

use anyhow::{Context, Result};
use serde_json::Value as Json;

use super::point::Step;
use crate::harness::cloud::Cloud;
use crate::harness::sandbox::Sandbox;

/// Cloud and state at one moment.
pub struct Snapshot {
    /// Type and identifier of each live resource.
    pub cloud: BTreeSet<(String, String)>,
    /// Type and identifier of each resource in the state.
    pub state: BTreeSet<(String, String)>,
    /// The number of state entries, including duplicates.
    pub entries: usize,
    requests: Vec<Request>,
}

/// A request that the cloud accepted.
#[derive(Debug, Clone)]
struct Request {
    operation: String,
    type_name: String,
    token: String,
    identifier: String,
    failed: bool,
}

impl Snapshot {
    /// Completes pending requests, then takes a snapshot.
    pub fn of(cloud: &Cloud, sandbox: &Sandbox) -> Result<Self> {
        for request in cloud.accepted()? {
            let status = request["event"]["OperationStatus"].as_str().unwrap_or_default();
            if matches!(status, "PENDING" | "IN_PROGRESS" | "CANCEL_IN_PROGRESS") {
                cloud.complete(request["token"].as_str().context("a request without a token")?)?;
            }
        }
        let state = sandbox.state()?;
        let entries = state.len();
        let known =
            |resource: &Json| Some((cloud_type(resource["type"].as_str()?)?, resource["id"].as_str()?.to_owned()));
        Ok(Self {
            cloud: cloud.all_resources()?.into_iter().map(|(name, identifier, _)| (name, identifier)).collect(),
            state: state.iter().filter_map(known).collect(),
            entries,
            requests: cloud.accepted()?.iter().map(Request::from_json).collect(),
        })
    }

    /// The tokens of `step`'s requests that have not failed and that the state does not reflect.
    pub fn unrecorded_requests(cloud: &Cloud, sandbox: &Sandbox, step: Step) -> Result<BTreeSet<String>> {
        let state = sandbox.state()?;
        let is_unrecorded = |request: &Request| {
            let known = state.iter().find(|resource| resource["id"] == request.identifier.as_str());
            match step {
                Step::Create => known.is_none(),
                Step::Update => known.is_some_and(|resource| resource["inputs"].to_string().contains("\"first\"")),
                Step::Delete => known.is_some(),
            }
        };
        let requests = cloud.accepted()?;
        let begun = requests.iter().filter(|request| request["event"]["OperationStatus"] != "FAILED");
        let begun =
            begun.map(Request::from_json).filter(|request| request.operation.eq_ignore_ascii_case(&step.to_string()));
        Ok(begun.filter(is_unrecorded).map(|request| request.token).collect())
    }

    /// Counts the requests whose resource is now in the state.
    #[must_use]
    pub fn resumed(&self, tokens: &BTreeSet<String>) -> usize {
        let requests = self.requests.iter().filter(|request| tokens.contains(&request.token));
        requests.filter(|request| self.state.contains(&(request.type_name.clone(), request.identifier.clone()))).count()
    }

    /// Live resources missing from the state.
    pub fn untracked(&self) -> impl Iterator<Item = &(String, String)> {
        self.cloud.difference(&self.state)
    }

    /// State entries with no live resource.
    pub fn stale_entries(&self) -> impl Iterator<Item = &(String, String)> {
        self.state.difference(&self.cloud)
    }

    /// Whether `printed` contains the token of the request that created the resource.
    #[must_use]
    pub fn is_reported(&self, resource: &(String, String), printed: &str) -> bool {
        let creates = self.requests.iter().filter(|request| {
            let is_create = request.operation == "CREATE" && !request.failed;
            is_create && request.type_name == resource.0 && request.identifier == resource.1
        });
        creates.into_iter().any(|request| !request.token.is_empty() && printed.contains(&request.token))
    }
}

impl Request {
    fn from_json(request: &Json) -> Self {
        let text = |value: &Json| value.as_str().unwrap_or_default().to_owned();
        let event = &request["event"];
        Self {
            operation: text(&event["Operation"]),
            type_name: text(&event["TypeName"]),
            token: text(&request["token"]),
            identifier: text(&event["Identifier"]),
            failed: event["OperationStatus"] == "FAILED",
        }
    }
}

/// Types whose identifier is an explicit name in the program, which must never be duplicated.
pub const EXPLICITLY_NAMED: [&str; 3] = ["AWS::S3::Bucket", "AWS::DynamoDB::Table", "AWS::SSM::Parameter"];

/// The number of resources in `programs/kills`.
pub const RESOURCES: usize = 8;

fn cloud_type(token: &str) -> Option<String> {
    generated::resource(token).map(|resource| resource.cfn_type().to_owned())
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::{Request, Snapshot};

    #[test]
    fn resource_is_reported_only_by_its_create_token() {
        let resource = || ("AWS::SQS::Queue".to_owned(), "q-1".to_owned());
        let is_reported = |token: &str, operation: &str, identifier: &str, status: &str, printed: &str| {
            let event = json!({"Operation": operation, "TypeName": "AWS::SQS::Queue", "Identifier": identifier,
                "OperationStatus": status});
            let requests = vec![Request::from_json(&json!({"token": token, "event": event}))];
            let snapshot = Snapshot { cloud: [resource()].into(), state: [].into(), entries: 0, requests };
            snapshot.is_reported(&resource(), printed)
        };
        let printed = "request token r-1; look for it at AWS";
        assert!(is_reported("r-1", "CREATE", "q-1", "SUCCESS", printed));
        for (token, operation, identifier, status, printed) in [
            // An empty token is a substring of any output.
            ("", "CREATE", "q-1", "SUCCESS", printed),
            ("r-2", "CREATE", "q-1", "SUCCESS", printed),
            ("r-1", "UPDATE", "q-1", "SUCCESS", printed),
            ("r-1", "CREATE", "q-2", "SUCCESS", printed),
            ("r-1", "CREATE", "q-1", "FAILED", printed),
            ("r-1", "CREATE", "q-1", "SUCCESS", ""),
        ] {
            assert!(
                !is_reported(token, operation, identifier, status, printed),
                "{token} {operation} {identifier} {status}"
            );
        }
    }
}
