//! Connections to Pulumi's gRPC servers, which carry the bearer token that a server may require.
//!
//! Since Pulumi 3.283, a process receives a token in [`TOKEN_VARIABLE`], and with `PULUMI_GRPC_AUTH=require` a server
//! rejects every call without its own. An older server ignores the header.

use std::sync::LazyLock;
use std::task::{Context, Poll};

use tonic::body::Body;
use tonic::codegen::Service;
use tonic::codegen::http::{HeaderValue, Request, Response, header};
use tonic::transport::{self, Endpoint};

/// The environment variable that gives a process its token.
pub const TOKEN_VARIABLE: &str = "PULUMI_RPC_TOKEN";

/// A channel that connects on first use. It must be created inside a Tokio runtime.
#[derive(Debug, Clone)]
pub struct Channel {
    inner: transport::Channel,
    authorization: Option<HeaderValue>,
}

/// The value of [`TOKEN_VARIABLE`] for the processes that this one starts.
///
/// It is random, because this process may have no token although its children inherit the demand for one, and because a
/// plugin that runs without an engine has no use for the engine's token.
pub fn child_token() -> &'static str {
    static TOKEN: LazyLock<String> = LazyLock::new(|| uuid::Uuid::new_v4().simple().to_string());
    &TOKEN
}

impl Channel {
    /// A channel to a server of the engine, such as its log, monitor or loader, with this process's token if it has one.
    #[allow(clippy::disallowed_methods, reason = "the engine passes its token only in the environment")]
    pub fn to_engine(endpoint: &Endpoint) -> Self {
        Self::new(endpoint, &std::env::var(TOKEN_VARIABLE).unwrap_or_default())
    }

    /// A channel to a plugin that was started with [`child_token`].
    pub fn to_child(endpoint: &Endpoint) -> Self {
        Self::new(endpoint, child_token())
    }

    fn new(endpoint: &Endpoint, token: &str) -> Self {
        let mut authorization = HeaderValue::try_from(format!("Bearer {token}")).ok().filter(|_| !token.is_empty());
        if let Some(value) = &mut authorization {
            value.set_sensitive(true);
        }
        Self { inner: endpoint.connect_lazy(), authorization }
    }
}

impl Service<Request<Body>> for Channel {
    type Response = Response<Body>;
    type Error = transport::Error;
    type Future = transport::channel::ResponseFuture;

    fn poll_ready(&mut self, context: &mut Context<'_>) -> Poll<Result<(), Self::Error>> {
        self.inner.poll_ready(context)
    }

    fn call(&mut self, mut request: Request<Body>) -> Self::Future {
        if let Some(value) = &self.authorization {
            request.headers_mut().insert(header::AUTHORIZATION, value.clone());
        }
        self.inner.call(request)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn channel(token: &str) -> Channel {
        Channel::new(&Endpoint::from_static("http://127.0.0.1:0"), token)
    }

    #[tokio::test]
    async fn token_that_is_empty_or_fits_no_header_is_not_sent() {
        assert_eq!(channel("abc").authorization.unwrap(), "Bearer abc");
        assert_eq!((channel("").authorization, channel("a\nb").authorization), (None, None));
    }

    #[tokio::test]
    async fn debug_output_hides_the_token() {
        assert!(!format!("{:?}", channel("canary")).contains("canary"));
    }
}
