//! The models that update handlers get, for real types with their schemas.

use protocol::codec::{EncodeOptions, encode};
use protocol::engine::EngineClient;
use protocol::pulumirpc as pb;
use protocol::pulumirpc::resource_provider_server::ResourceProvider as _;
use provider::catalog::Catalog;
use provider::rpc::Provider;
use serde_json::{Value as Json, json};
use tokio_util::sync::CancellationToken;
use tonic::Request;

use super::server::{Reply, Server};
use super::service::configure;
use crate::support::calls;
use crate::support::stored::DiffRequest;
use crate::support::values::{props, state, urn};

mod advice;
mod invalid_values;
mod rejected_changes;
mod write_only;

/// A change of one resource's program.
#[derive(Clone)]
struct Edit {
    token: String,
    old: Json,
    new: Json,
    live: Json,
    /// Stored keys other than the inputs.
    stored: Json,
    ignore_changes: Vec<String>,
}

impl Edit {
    /// `change` has the top-level inputs that differ from `old`, with null for a removal.
    fn new(token: &str, old: &Json, change: Json, live: &Json) -> Self {
        let (token, new) = (format!("aws-native:{token}"), with(old, change));
        Self { token, old: old.clone(), new, live: live.clone(), stored: json!({}), ignore_changes: Vec::new() }
    }

    /// Runs Update, which AWS ends with `event`. Returns the patch and the error message.
    async fn run(&self, event: Json) -> (Json, Option<String>) {
        let read = json!({"ResourceDescription": {"Properties": self.live.to_string()}}).to_string();
        let server = Server::start(move |target, _| match target {
            "getresource" => Reply::json(200, read.clone()),
            _ => Reply::json(200, json!({"ProgressEvent": event}).to_string()),
        })
        .await;
        let schema = |name: &str| cfn::bundle::Bundle::open(generated::RESOURCE_SCHEMAS_ZST).ok()?.read(name).ok()?;
        let catalog = Catalog { resource: generated::resource, schema, ..Catalog::EMPTY };
        let provider = Provider::new(catalog, EngineClient::detached(), &CancellationToken::new(), |_| None);
        provider.configure(configure(&server.url, json!({}))).await.unwrap();
        let request = pb::UpdateRequest {
            urn: format!("urn:pulumi:dev::p::{}::r", self.token),
            id: "a|b".to_owned(),
            olds: Some(encode(&state(self.stored.clone(), self.old.clone()), EncodeOptions::KEEP)),
            news: Some(encode(&props(self.new.clone()), EncodeOptions::KEEP)),
            ignore_changes: self.ignore_changes.clone(),
            ..Default::default()
        };
        let error = provider.update(Request::new(request)).await.err().map(|status| status.message().to_owned());
        let Some(sent) = server.seen().into_iter().find(|seen| seen.target == "updateresource") else {
            return (json!([]), error);
        };
        let body: Json = serde_json::from_str(&sent.body).unwrap();
        (serde_json::from_str(body["PatchDocument"].as_str().unwrap()).unwrap(), error)
    }

    async fn patch(&self) -> Json {
        let (patch, error) = self.run(json!({"OperationStatus": "SUCCESS"})).await;
        assert_eq!(error, None);
        patch
    }

    /// The model that the handler gets.
    async fn model(&self) -> Json {
        lifecycle::change::patched(&self.live, &self.patch().await).unwrap()
    }

    /// The next step after the handler has failed, or an empty string.
    async fn next_step(&self, code: &str, message: &str) -> String {
        let event = json!({"OperationStatus": "FAILED", "ErrorCode": code, "StatusMessage": message});
        self.run(event).await.1.unwrap().split_once("next step: ").unwrap_or_default().1.to_owned()
    }

    /// The warnings of a plan that updates in place.
    fn warnings(&self) -> String {
        let request = DiffRequest {
            id: "a|b".to_owned(),
            urn: urn("r"),
            olds: state(self.stored.clone(), self.old.clone()),
            news: props(self.new.clone()),
            old_inputs: None,
            ignore_changes: self.ignore_changes.clone(),
        };
        let plan = calls::diff(generated::resource(&self.token).unwrap(), &request);
        assert!(plan.replaces.is_empty() && !plan.detailed.is_empty(), "{plan:?}");
        plan.warnings.join("\n")
    }
}

/// Sets top-level properties, and removes those that are null.
fn with(object: &Json, change: Json) -> Json {
    let mut object = object.as_object().unwrap().clone();
    object.extend(change.as_object().unwrap().clone());
    object.retain(|_, value| !value.is_null());
    Json::Object(object)
}
