//! An HTTP/1.1 client for the admin endpoints.

use std::path::PathBuf;

use axum::body::{Body, to_bytes};
use axum::http::{Method, Request};
use clap::Args;
use hyper_util::rt::TokioIo;
use serde_json::Value;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::net::TcpStream;

use super::trust;

/// Connection settings for a running emulator.
#[derive(Debug, Args)]
pub(crate) struct Remote {
    /// The emulator's URL, from its ready line.
    #[arg(long, env = "CLOUDCONTROL_EMULATOR_URL")]
    url: String,
    /// The admin token, if the emulator requires one.
    #[arg(long, value_name = "TOKEN", env = "CLOUDCONTROL_EMULATOR_ADMIN_TOKEN", hide_env_values = true)]
    token: Option<String>,
    /// The PEM certificate of the emulator or its CA, for an https URL.
    #[arg(long, value_name = "FILE", env = "CLOUDCONTROL_EMULATOR_TLS_CA")]
    tls_ca: Option<PathBuf>,
}

/// Method, endpoint and body.
pub(super) type AdminRequest = (Method, String, String);

/// Calls an endpoint and formats the response. Array elements are put on separate lines.
pub(super) fn call(remote: &Remote, request: AdminRequest) -> Result<String, String> {
    let runtime =
        tokio::runtime::Builder::new_current_thread().enable_all().build().map_err(|error| error.to_string())?;
    let (status, text) = runtime.block_on(send(remote, request))?;
    let response: Value =
        serde_json::from_str(&text).map_err(|_| format!("{} is not an emulator: HTTP {status}", remote.url))?;
    if status >= 400 {
        return Err(response.get("error").and_then(Value::as_str).unwrap_or(&text).to_owned());
    }
    Ok(match &response {
        Value::Array(lines) => lines.iter().map(Value::to_string).collect::<Vec<_>>().join("\n"),
        other => other.to_string(),
    })
}

/// A connection with or without TLS.
trait Stream: AsyncRead + AsyncWrite + Unpin + Send {}

impl<S: AsyncRead + AsyncWrite + Unpin + Send> Stream for S {}

async fn send(remote: &Remote, (method, endpoint, body): AdminRequest) -> Result<(u16, String), String> {
    let url = &remote.url;
    let unreachable = |error: &dyn std::fmt::Display| format!("{url} cannot be reached: {error}");
    let (scheme, authority) = url.split_once("://").unwrap_or(("", url));
    let authority = authority.trim_end_matches('/');
    let connector = match (scheme, &remote.tls_ca) {
        ("http", _) => None,
        ("https", Some(file)) => Some(trust::connector(file)?),
        ("https", None) => {
            return Err(format!("{url}: pass --tls-ca FILE with the emulator's --tls-cert certificate"));
        }
        _ => return Err(format!("{url}: expected http://HOST:PORT or https://HOST:PORT")),
    };

    let stream = TcpStream::connect(authority).await.map_err(|error| unreachable(&error))?;
    let stream: Box<dyn Stream> = match connector {
        None => Box::new(stream),
        Some(connector) => {
            let name = trust::server_name(authority).ok_or_else(|| format!("{url}: expected https://HOST:PORT"))?;
            Box::new(connector.connect(name, stream).await.map_err(|error| unreachable(&error))?)
        }
    };
    let handshake = hyper::client::conn::http1::handshake(TokioIo::new(stream)).await;
    let (mut sender, connection) = handshake.map_err(|error| unreachable(&error))?;
    tokio::spawn(connection);

    let mut request = Request::builder().method(method).uri(format!("/_emu/{endpoint}")).header("host", authority);
    if let Some(token) = &remote.token {
        request = request.header("authorization", format!("Bearer {token}"));
    }
    let request = request.body(Body::from(body)).map_err(|error| error.to_string())?;

    let response = sender.send_request(request).await.map_err(|error| unreachable(&error))?;
    let status = response.status().as_u16();
    let bytes = to_bytes(Body::new(response.into_body()), usize::MAX).await.map_err(|error| unreachable(&error))?;
    Ok((status, String::from_utf8_lossy(&bytes).into_owned()))
}
