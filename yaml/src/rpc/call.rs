//! The monitor's `Call` method. It is not in the crate `protocol`, whose released server trait cannot gain a method.

use std::collections::HashMap;

use bytes::Bytes;
use protocol::MAX_MESSAGE_BYTES;
use protocol::pulumirpc::CallResponse;
use protocol::pulumirpc::call_request::ArgumentDependencies;
use tonic::client::Grpc;
use tonic::codegen::http::uri::PathAndQuery;
use tonic::transport::Channel;
use tonic::{Request, Status};
use tonic_prost::ProstCodec;

use super::messages::encode;
use crate::eval::effects::{Properties, Route};

#[derive(prost::Message)]
struct ResourceCallRequest {
    #[prost(string, tag = "1")]
    tok: String,
    /// A Struct.
    #[prost(bytes = "bytes", optional, tag = "2")]
    args: Option<Bytes>,
    #[prost(map = "string, message", tag = "3")]
    arg_dependencies: HashMap<String, ArgumentDependencies>,
    #[prost(string, tag = "4")]
    provider: String,
    #[prost(string, tag = "5")]
    version: String,
    #[prost(string, tag = "13")]
    plugin_download_url: String,
    #[prost(string, tag = "17")]
    package_ref: String,
    #[prost(bool, tag = "20")]
    accepts_byte_string: bool,
}

pub(super) async fn send(channel: Channel, route: Route, arguments: Properties) -> Result<CallResponse, Status> {
    let dependencies = arguments.dependencies.into_iter();
    let request = ResourceCallRequest {
        tok: route.token,
        args: encode(&arguments.values),
        arg_dependencies: dependencies
            .map(|(key, urns)| (key, ArgumentDependencies { urns: Vec::from_iter(urns) }))
            .collect(),
        provider: route.provider.unwrap_or_default(),
        version: route.pin.version.unwrap_or_default(),
        plugin_download_url: route.pin.download_url.unwrap_or_default(),
        package_ref: route.package_ref.unwrap_or_default(),
        accepts_byte_string: true,
    };
    let mut client = Grpc::new(channel).max_decoding_message_size(MAX_MESSAGE_BYTES);
    client.ready().await.map_err(|cause| Status::unavailable(cause.to_string()))?;
    let path = PathAndQuery::from_static("/pulumirpc.ResourceMonitor/Call");
    Ok(client.unary(Request::new(request), path, ProstCodec::default()).await?.into_inner())
}
