//! The gRPC server and client of `UbxPlugin`.

pub(crate) mod client;
mod convert;
mod schemas;
pub(crate) mod server;
mod service;

use protocol::ubx::ubx_plugin_server::SERVICE_NAME;
use tonic::codegen::http::{Request, Uri};

/// The protobuf package under which the service is exposed. The generated code has none.
#[derive(Clone)]
pub(crate) struct ProtoPackage(String);

impl std::str::FromStr for ProtoPackage {
    type Err = &'static str;

    fn from_str(name: &str) -> Result<Self, Self::Err> {
        let is_identifier = |part: &str| {
            part.starts_with(|c: char| !c.is_ascii_digit())
                && part.chars().all(|c| c.is_ascii_alphanumeric() || c == '_')
        };
        match name.is_empty() || name.split('.').all(is_identifier) {
            true => Ok(Self(name.to_owned())),
            false => Err("expected identifiers separated by dots, such as ubx.v1"),
        }
    }
}

impl ProtoPackage {
    fn service_name(&self) -> String {
        if self.0.is_empty() { SERVICE_NAME.to_owned() } else { format!("{}.{SERVICE_NAME}", self.0) }
    }
}

/// Addresses a request to the same method of another service.
fn redirect<B>(mut request: Request<B>, service: &str) -> Request<B> {
    let method = request.uri().path().rsplit('/').next().unwrap_or_default();
    *request.uri_mut() = Uri::try_from(format!("/{service}/{method}")).unwrap_or_default();
    request
}
