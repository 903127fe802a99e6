//! An in-process provider and emulator.

use bytes::Bytes;
use emulator::{Defaults, Emulator, Options, Profile};
use protocol::codec::{DecodeOptions, EncodeOptions, decode, encode};
use protocol::engine::EngineClient;
use protocol::pulumirpc as pb;
use protocol::pulumirpc::resource_provider_server::ResourceProvider as _;
use provider::rpc::{Catalog, Knowledge, Provider};
use serde_json::json;
use tests::harness::provider::structure;
use tokio_util::sync::CancellationToken;
use tonic::Request;
use value::Map;

pub struct World {
    pub provider: Provider,
    pub cloud: Emulator,
    /// A second emulator, which generates different values.
    pub alternate: Emulator,
}

impl World {
    /// Starts the provider and an emulator that adds defaults and normalizes values.
    pub async fn start() -> Self {
        let mut options = Options::default();
        options.switches.defaults = Defaults::Full;
        options.switches.transforms = true;
        // Complete every request on its first poll, because each poll makes the provider wait.
        options.switches.concurrency = 1024;
        options.profile = Profile::test();
        options.profile.looks = 1;
        let cloud = Emulator::builder().options(options).start().await.unwrap();
        let alternate = Emulator::builder().seed(2).start().await.unwrap();
        let catalog = Catalog { resource: generated::resource, package_schema: generated::PACKAGE_SCHEMA_ZST };
        let provider = Provider::new(catalog, EngineClient::detached(), &CancellationToken::new(), |_| None)
            .with_knowledge(Knowledge { schema, ..Knowledge::NONE });
        let url = cloud.url();
        let args = structure(&json!({
            "region": "us-east-1", "accessKey": "AK", "secretKey": "SK", "skipCredentialsValidation": "true",
            "endpoints": [{"cloudcontrol": url}, {"sts": url}],
        }));
        let configure = pb::ConfigureRequest { args: Some(args), ..Default::default() };
        provider.configure(Request::new(configure)).await.unwrap();
        Self { provider, cloud, alternate }
    }
}

fn schema(type_name: &str) -> Option<String> {
    cfn::bundle::Bundle::open(generated::RESOURCE_SCHEMAS_ZST).ok()?.read(type_name).ok()?
}

pub fn wire(map: &Map) -> Bytes {
    encode(map, EncodeOptions::KEEP)
}

pub fn read(wire: &Bytes) -> Map {
    decode(wire, DecodeOptions::KEEP).unwrap()
}
