//! One resource, driven through the RPCs with its real schema, against a stub that returns the model that a test dictates.

mod known_types;
mod nulls;
mod switching;

use std::sync::{Arc, Mutex};

use bytes::Bytes;
use protocol::codec::{DecodeOptions, EncodeOptions, decode, encode};
use protocol::engine::EngineClient;
use protocol::pulumirpc as pb;
use protocol::pulumirpc::resource_provider_server::ResourceProvider as _;
use provider::catalog::Catalog;
use provider::rpc::Provider;
use serde_json::{Value as Json, json};
use tokio_util::sync::CancellationToken;
use tonic::Request;
use value::Map;

use crate::support::calls::embedded_schema;
use crate::support::server::{Reply, Server};
use crate::support::values::props;

fn resource(token: &str) -> metadata::view::Resource {
    generated::resource(&format!("aws-native:{token}")).unwrap()
}

fn json_of(props: Map) -> Json {
    value::json::to_json(&props.into()).unwrap()
}

struct Served {
    provider: Provider,
    server: Server,
    urn: String,
    id: String,
    /// The model that reads return, or null.
    live: Arc<Mutex<Json>>,
    /// The model after the next write.
    next: Arc<Mutex<Json>>,
    state: Option<Bytes>,
    inputs: Option<Bytes>,
}

fn wire(json: &Json) -> Option<Bytes> {
    Some(encode(&props(json.clone()), EncodeOptions::KEEP))
}

fn plain(field: Option<&Bytes>) -> Map {
    decode(field.unwrap(), DecodeOptions::KEEP).unwrap()
}

impl Served {
    /// Validation is strict, so that a warning of Check fails the test.
    async fn new(token: &str, id: &str) -> Self {
        Self::with(token, id, json!({ "strictValidation": "true" })).await
    }

    /// Configures the provider with further `settings`.
    async fn with(token: &str, id: &str, settings: Json) -> Self {
        let (live, next): (Arc<Mutex<Json>>, Arc<Mutex<Json>>) = Default::default();
        let (model, written, identifier) = (live.clone(), next.clone(), id.to_owned());
        let server = Server::start(move |operation, _| {
            let mut model = model.lock().unwrap();
            let body = match operation {
                "getresource" if !model.is_null() => {
                    json!({ "ResourceDescription": { "Identifier": identifier, "Properties": model.to_string() } })
                }
                "createresource" | "updateresource" => {
                    *model = written.lock().unwrap().clone();
                    json!({ "ProgressEvent": { "OperationStatus": "SUCCESS", "Identifier": identifier, "RequestToken": "t" } })
                }
                _ => return Reply::json(400, r#"{"__type":"ResourceNotFoundException","Message":"not found"}"#),
            };
            Reply::json(200, body.to_string())
        })
        .await;

        let catalog = Catalog {
            resource: generated::resource,
            schema: embedded_schema,
            resource_by_cfn_type: generated::resource_by_cfn,
            ..Catalog::EMPTY
        };
        let provider = Provider::new(catalog, EngineClient::detached(), &CancellationToken::new(), |_| None);

        let mut args = json!({
            "region": "us-east-1", "accessKey": "AK", "secretKey": "SK", "skipCredentialsValidation": "true",
            "endpoints": { "cloudcontrol": server.url, "cloudformation": server.url },
        });
        args.as_object_mut().unwrap().extend(settings.as_object().unwrap().clone());
        let configure = pb::ConfigureRequest { args: wire(&args), accept_secrets: true, ..Default::default() };
        provider.configure(Request::new(configure)).await.unwrap();

        let urn = format!("urn:pulumi:dev::p::aws-native:{token}::thing");
        Self { provider, server, urn, id: id.to_owned(), live, next, state: None, inputs: None }
    }

    /// Continues with another resource, whose state an earlier run or another provider wrote.
    fn load(&mut self, token: &str, state: &Map, inputs: &Map) {
        self.urn = format!("urn:pulumi:dev::p::aws-native:{token}::thing");
        [self.state, self.inputs] = [state, inputs].map(|map| Some(encode(map, EncodeOptions::KEEP)));
    }

    fn state(&self) -> Map {
        plain(self.state.as_ref())
    }

    /// The inputs that the engine has recorded.
    fn inputs(&self) -> Json {
        json_of(plain(self.inputs.as_ref()))
    }

    /// Returns the desired state.
    async fn create(&mut self, program: &Json, after: &Json) -> Json {
        *self.next.lock().unwrap() = after.clone();
        self.inputs = self.check(program).await;
        let request =
            pb::CreateRequest { urn: self.urn.clone(), properties: self.inputs.clone(), ..Default::default() };
        self.state = self.provider.create(Request::new(request)).await.unwrap().into_inner().properties;
        self.sent("DesiredState")
    }

    /// Refreshes the resource, or imports it if it has no state.
    async fn read(&mut self, live: &Json) {
        *self.live.lock().unwrap() = live.clone();
        let (urn, id, properties, inputs) =
            (self.urn.clone(), self.id.clone(), self.state.clone(), self.inputs.clone());
        let request = pb::ReadRequest { urn, id, properties, inputs, ..Default::default() };
        let response = self.provider.read(Request::new(request)).await.unwrap().into_inner();
        (self.id, self.state, self.inputs) = (response.id, response.properties, response.inputs);
    }

    /// The detailed diff, as in `Delete tags[1]`.
    async fn plan(&self, program: &Json) -> Vec<String> {
        let (urn, id, olds, old_inputs) = (self.urn.clone(), self.id.clone(), self.state.clone(), self.inputs.clone());
        let request =
            pb::DiffRequest { urn, id, olds, old_inputs, news: self.check(program).await, ..Default::default() };
        let diff = self.provider.diff(Request::new(request)).await.unwrap().into_inner();
        let mut plan: Vec<_> =
            diff.detailed_diff.iter().map(|(path, diff)| format!("{:?} {path}", diff.kind())).collect();
        plan.sort();
        plan
    }

    /// Returns the patch.
    async fn update(&mut self, program: &Json, after: &Json) -> Json {
        *self.next.lock().unwrap() = after.clone();
        let news = self.check(program).await;
        let (urn, id, olds, old_inputs) = (self.urn.clone(), self.id.clone(), self.state.clone(), self.inputs.clone());
        let request = pb::UpdateRequest { urn, id, olds, old_inputs, news: news.clone(), ..Default::default() };
        self.state = self.provider.update(Request::new(request)).await.unwrap().into_inner().properties;
        self.inputs = news;
        self.sent("PatchDocument")
    }

    async fn check(&self, program: &Json) -> Option<Bytes> {
        let (urn, olds, news) = (self.urn.clone(), self.inputs.clone(), wire(program));
        let request = pb::CheckRequest { urn, olds, news, ..Default::default() };
        let response = self.provider.check(Request::new(request)).await.unwrap().into_inner();
        assert!(response.failures.is_empty(), "{:?}", response.failures);
        response.inputs
    }

    /// The latest value of a request field that holds JSON, or null.
    fn sent(&self, field: &str) -> Json {
        let bodies = self.server.seen().into_iter().filter_map(|seen| serde_json::from_str::<Json>(&seen.body).ok());
        let mut values = bodies.filter_map(|body| serde_json::from_str(body[field].as_str()?).ok());
        values.next_back().unwrap_or_default()
    }
}
