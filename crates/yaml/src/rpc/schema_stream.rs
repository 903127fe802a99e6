//! Calls `GetSchema` without buffering the whole response, which a generated client would do.

use bytes::{BufMut as _, Bytes};
use http_body_util::{BodyExt as _, Full};
use package_schema::Compactor;
use protocol::channel::Channel;
use tonic::body::Body;
use tonic::codegen::{Service as _, http};
use tonic::{Code, Status};

/// The gRPC compression flag and message length, and the tag of the only field. The field's length follows as a varint.
const FIXED_PREFIX_BYTES: usize = 6;

/// The loader and providers use the same response format.
pub(super) async fn get_schema(
    channel: Channel,
    service: &str,
    request: impl prost::Message,
    mut compactor: Compactor,
) -> Result<Bytes, Status> {
    let response = send(channel, service, &request.encode_to_vec()).await.map_err(Status::from_error)?;
    let mut status = Status::from_header_map(response.headers());
    let mut body = response.into_body();
    let mut prefix = Vec::new();
    while let Some(frame) = body.frame().await.transpose()? {
        if let Some(data) = frame.data_ref() {
            compactor.push(strip_prefix(&mut prefix, data));
        }
        status = frame.trailers_ref().and_then(Status::from_header_map).or(status);
    }
    let status = status.unwrap_or_else(|| Status::unavailable("the response ended early"));
    if status.code() == Code::Ok { Ok(compactor.finish().into()) } else { Err(status) }
}

async fn send(
    mut channel: Channel,
    service: &str,
    message: &[u8],
) -> Result<http::Response<Body>, tonic::codegen::StdError> {
    let mut body: Vec<u8> = vec![0];
    body.put_u32(message.len().try_into()?);
    body.put_slice(message);
    let request = http::Request::post(format!("/{service}/GetSchema"))
        .version(http::Version::HTTP_2)
        .header("content-type", "application/grpc")
        .header("te", "trailers")
        .body(Body::new(Full::new(Bytes::from(body))))?;
    std::future::poll_fn(|context| channel.poll_ready(context)).await?;
    Ok(channel.call(request).await?)
}

/// Moves bytes from `data` to `prefix` until the prefix is complete, and returns the rest.
fn strip_prefix<'d>(prefix: &mut Vec<u8>, mut data: &'d [u8]) -> &'d [u8] {
    while (prefix.len() <= FIXED_PREFIX_BYTES || prefix.last().is_some_and(|byte| byte & 0x80 != 0))
        && let Some(byte) = data.split_off_first()
    {
        prefix.push(*byte);
    }
    data
}
