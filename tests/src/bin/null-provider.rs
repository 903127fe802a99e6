//! A provider that serves our schema and echoes its inputs. `make bench` uses it to measure what the engine and gRPC
//! alone cost.
//!
//! If `NULL_PROVIDER_ENDPOINT` is set, Create also creates a log group there with a plain AWS SDK client, which adds the
//! cost of the SDK.

use std::convert::Infallible;
use std::process::ExitCode;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use aws_sdk_cloudcontrol::config::{Credentials, Region, StalledStreamProtectionConfig};
use aws_sdk_cloudcontrol::types::OperationStatus;
use aws_sdk_cloudcontrol::{Client, Config};
use protocol::pulumirpc as rpc;
use protocol::schema::WithSchema;
use tonic::Status;
use tonic::body::Body;
use tonic::codegen::{BoxFuture, http};
use tower::service_fn;

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// The provider's shortest delay between polls, which applies when RetryAfter is imminent.
const POLL_DELAY: Duration = Duration::from_millis(10);

#[allow(clippy::disallowed_methods, reason = "the edge of the program")]
fn main() -> ExitCode {
    protocol::plugin::main("null-provider", |_| {
        let aws = std::env::var("NULL_PROVIDER_ENDPOINT").ok().map(client);
        let schema = |request| provider::rpc::schema::open(generated::PACKAGE_SCHEMA_ZST, &request);
        WithSchema::new(service_fn(move |request| route(request, aws.clone())), schema)
    })
}

fn route(call: http::Request<Body>, aws: Option<Client>) -> BoxFuture<http::Response<Body>, Infallible> {
    match call.uri().path().rsplit('/').next().unwrap_or_default() {
        "GetPluginInfo" => {
            unary(call, |()| async { Ok(rpc::PluginInfo { version: provider::rpc::VERSION.to_owned() }) })
        }
        "Configure" => unary(call, |()| async {
            Ok(rpc::ConfigureResponse { accept_secrets: true, supports_preview: true, ..Default::default() })
        }),
        "Check" => unary(call, |request: rpc::CheckRequest| async {
            Ok(rpc::CheckResponse { inputs: request.news, failures: Vec::new() })
        }),
        // An empty response makes the engine compare the inputs.
        "Diff" => unary(call, |_: rpc::DiffRequest| async { Ok(rpc::DiffResponse::default()) }),
        "Update" => unary(call, |request: rpc::UpdateRequest| async {
            Ok(rpc::UpdateResponse { properties: request.news, ..Default::default() })
        }),
        "Create" => unary(call, move |request| create(request, aws.clone())),
        "Read" => unary(call, |rpc::ReadRequest { id, properties, inputs, .. }| async {
            Ok(rpc::ReadResponse { id, properties, inputs, ..Default::default() })
        }),
        "Delete" | "Cancel" => unary(call, |()| async { Ok(()) }),
        _ => Box::pin(async { Ok(Status::unimplemented("not needed by the benchmarks").into_http()) }),
    }
}

fn unary<Q, R, F>(
    call: http::Request<Body>,
    handler: impl Fn(Q) -> F + Send + 'static,
) -> BoxFuture<http::Response<Body>, Infallible>
where
    Q: prost::Message + Default + 'static,
    R: prost::Message + 'static,
    F: Future<Output = Result<R>> + Send,
{
    let service = service_fn(move |request: tonic::Request<Q>| {
        let response = handler(request.into_inner());
        async { response.await.map(tonic::Response::new).map_err(|error| Status::internal(format!("{error:#}"))) }
    });
    Box::pin(async {
        Ok(tonic::server::Grpc::new(tonic_prost::ProstCodec::<R, Q>::default()).unary(service, call).await)
    })
}

fn client(endpoint: String) -> Client {
    let config = Config::builder()
        .behavior_version_latest()
        .endpoint_url(endpoint)
        .region(Region::new("us-east-1"))
        .credentials_provider(Credentials::new("test", "test", None, None, "benchmark"))
        .stalled_stream_protection(StalledStreamProtectionConfig::disabled())
        .http_client(aws_smithy_http_client::Builder::new().build_http());
    Client::from_conf(config.build())
}

async fn create(request: rpc::CreateRequest, aws: Option<Client>) -> Result<rpc::CreateResponse> {
    if let Some(aws) = aws {
        Box::pin(create_log_group(aws)).await?;
    }
    let id = if request.preview { String::new() } else { request.name };
    Ok(rpc::CreateResponse { id, properties: request.properties, ..Default::default() })
}

/// Sends the same requests as our provider: a read that finds the name free, the create, polls and one more read.
async fn create_log_group(aws: Client) -> Result<()> {
    const TYPE: &str = "AWS::Logs::LogGroup";
    let existing = Box::pin(aws.get_resource().type_name(TYPE).identifier("free").send()).await;
    ensure!(existing.is_err_and(|error| error.into_service_error().is_resource_not_found_exception()), "name not free");
    let request = aws
        .create_resource()
        .type_name(TYPE)
        .desired_state(r#"{"RetentionInDays":7,"Tags":[{"Key":"a","Value":"b"}]}"#);
    let mut event = Box::pin(request.send()).await?.progress_event.context("no progress event")?;
    while matches!(event.operation_status, Some(OperationStatus::Pending | OperationStatus::InProgress)) {
        tokio::time::sleep(POLL_DELAY).await;
        let request = aws.get_resource_request_status().set_request_token(event.request_token);
        event = Box::pin(request.send()).await?.progress_event.context("no progress event")?;
    }
    Box::pin(aws.get_resource().type_name(TYPE).set_identifier(event.identifier).send()).await?;
    Ok(())
}
