//! Fuzzes the provider's RPCs.

use std::sync::OnceLock;

use lifecycle::model::convert::from_cfn;
use prost::Message;
use protocol::codec::{EncodeOptions, encode};
use protocol::engine::EngineClient;
use protocol::pulumirpc as pb;
use protocol::pulumirpc::resource_provider_server::ResourceProvider as _;
use provider::catalog::Catalog;
use provider::rpc::Provider;
use serde_json::{Value as Json, json};
use tokio::runtime::Runtime;
use tokio_util::sync::CancellationToken;
use tonic::{Code, Request, Status};
use value::{Map, Value};

use super::{documents, feature, size, thing};
use crate::harness::endpoint::{Endpoint, Reply};

/// A configured provider and a stub that accepts every request.
struct Harness {
    runtime: Runtime,
    provider: Provider,
    _service: Endpoint,
}

const SUCCESS_RESPONSE: &str = r#"{"ProgressEvent":{"OperationStatus":"SUCCESS","RequestToken":"t","Identifier":"q"},
    "ResourceDescription":{"Identifier":"q","Properties":"{\"Name\":\"q\",\"Text\":\"t\",\"Rules\":[{\"Id\":\"1\"}]}"}}"#;

fn harness() -> Option<&'static Harness> {
    static HARNESS: OnceLock<Option<Harness>> = OnceLock::new();
    HARNESS
        .get_or_init(|| {
            let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(1).enable_all().build().ok()?;
            let service =
                Endpoint::start(Reply::Says(200, "application/x-amz-json-1.0", SUCCESS_RESPONSE.to_owned())).ok()?;
            let catalog = Catalog { resource: thing::find, schema: thing::schema, ..Catalog::EMPTY };
            let provider = Provider::new(catalog, EngineClient::detached(), &CancellationToken::new(), |_| None);
            let args = json!({
                "defaultTags": {"tags": {"env": "dev", "owner": "us"}},
                "ignoreTags": {"keys": ["owner"], "keyPrefixes": ["cost:"]},
                "region": "us-east-1", "accessKey": "AK", "secretKey": "SK", "skipCredentialsValidation": "true",
                "endpoints": [{"cloudcontrol": service.url()}], "maxRetries": 1,
            });
            let Value::Object(args) = value::json::from_json(&args) else { return None };
            let configure =
                pb::ConfigureRequest { args: Some(encode(&args, EncodeOptions::KEEP)), ..Default::default() };
            runtime.block_on(provider.configure(Request::new(configure))).ok()?;
            Some(Harness { runtime, provider, _service: service })
        })
        .as_ref()
}

/// The first byte selects the method and the rest is its request. Panics on an internal error.
pub fn run(data: &[u8]) -> u64 {
    let (Some(harness), Some((method, message))) = (harness(), data.split_first()) else { return 0 };
    let response = harness.runtime.block_on(send(&harness.provider, *method, message));
    let (code, response_size) = match response {
        None => return feature((method % METHODS, "no message")),
        Some(Ok(response_size)) => (Code::Ok, response_size),
        Some(Err(status)) => {
            assert!(status.code() != Code::Internal, "{}", status.message());
            (status.code(), 0)
        }
    };
    feature((method % METHODS, i32::from(code), response_size, size(message.len())))
}

const METHODS: u8 = 15;

/// Sends a request, or returns `None` if the bytes do not decode. The result is the response's size bucket for a Check
/// or Diff built from JSON, and otherwise 0.
async fn send(provider: &Provider, method: u8, message: &[u8]) -> Option<Result<u32, Status>> {
    fn read<M: Message + Default>(message: &[u8]) -> Option<Request<M>> {
        M::decode(message).ok().map(Request::new)
    }
    Some(match method % METHODS {
        0 => provider.check(read(message)?).await.map(|_| 0),
        1 => provider.diff(read(message)?).await.map(|_| 0),
        2 => provider.create(read(message)?).await.map(|_| 0),
        3 => provider.read(read(message)?).await.map(|_| 0),
        4 => provider.update(read(message)?).await.map(|_| 0),
        5 => provider.delete(read(message)?).await.map(|_| 0),
        6 => provider.check_config(read(message)?).await.map(|_| 0),
        7 => provider.diff_config(read(message)?).await.map(|_| 0),
        8 => provider.invoke(read(message)?).await.map(|_| 0),
        9 => provider.list(read(message)?).await.map(|_| 0),
        10 => provider.construct(read(message)?).await.map(|_| 0),
        // Mutated protobuf is rarely valid, so these methods build requests from JSON documents.
        12 => provider
            .check(Request::new(DiffInputs::of(message)?.check()))
            .await
            .map(|response| size(response.get_ref().failures.len())),
        13 => {
            provider.diff(Request::new(DiffInputs::of(message)?.diff())).await.map(|response| paths(response.get_ref()))
        }
        14 => provider.update(Request::new(DiffInputs::of(message)?.update())).await.map(|_| 0),
        // The provider is already configured, so Configure fails unless it repeats the same settings.
        _ => provider.configure(read(message)?).await.map(|_| 0),
    })
}

/// Buckets the numbers of changed and replacing paths.
fn paths(response: &pb::DiffResponse) -> u32 {
    size(response.detailed_diff.len()) * 100 + size(response.replaces.len())
}

/// Old inputs, new inputs and live outputs. The last two default to the first.
struct DiffInputs {
    old: Map,
    new: Map,
    live: Map,
}

impl DiffInputs {
    fn of(message: &[u8]) -> Option<Self> {
        let mut documents = documents(message).into_iter();
        let old = to_map(&documents.next()?);
        let new = documents.next().map_or_else(|| old.clone(), |new| to_map(&new));
        let resource = thing::find(thing::TOKEN)?;
        let live = documents.next().and_then(|model| from_cfn(&model, resource.properties()).ok());
        Some(Self { live: live.unwrap_or_else(|| old.clone()), old, new })
    }

    fn state(&self) -> Option<bytes::Bytes> {
        let mut state = self.live.clone();
        state.insert("__inputs".to_owned(), Value::secret(Value::Object(self.old.clone())));
        fields(&state)
    }

    fn check(&self) -> pb::CheckRequest {
        let random_seed = vec![7; 32].into();
        pb::CheckRequest {
            urn: URN.into(),
            olds: fields(&self.old),
            news: fields(&self.new),
            random_seed,
            ..Default::default()
        }
    }

    fn diff(&self) -> pb::DiffRequest {
        pb::DiffRequest {
            urn: URN.into(),
            id: "q".into(),
            olds: self.state(),
            news: fields(&self.new),
            ..Default::default()
        }
    }

    fn update(&self) -> pb::UpdateRequest {
        pb::UpdateRequest {
            urn: URN.into(),
            id: "q".into(),
            olds: self.state(),
            news: fields(&self.new),
            ..Default::default()
        }
    }
}

const URN: &str = "urn:pulumi:dev::p::aws-native:test:Thing::q";

fn fields(map: &Map) -> Option<bytes::Bytes> {
    Some(encode(map, EncodeOptions::KEEP))
}

fn to_map(document: &Json) -> Map {
    match value::json::from_json(document) {
        Value::Object(map) => map,
        _ => Map::new(),
    }
}
