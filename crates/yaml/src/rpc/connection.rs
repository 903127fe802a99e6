//! Connections to the engine and to provider plugins, and delivery of diagnostics.

use std::io::Write as _;
use std::time::Duration;

use annotate_snippets::Renderer;
use protocol::channel::Channel;
use protocol::pulumirpc::engine_client::EngineClient;
use protocol::pulumirpc::{LogRequest, LogSeverity};
use tonic::Status;
use tonic::transport::Endpoint;

use crate::diagnostic::{Diagnostics, Severity};

const CONNECT_TIMEOUT: Duration = Duration::from_secs(10);

/// Returns a channel to a server of the engine, which connects on first use.
pub(super) fn channel(address: &str) -> Result<Channel, Status> {
    Ok(Channel::to_engine(&endpoint(address)?))
}

/// The same for a plugin that this host has started.
pub(super) fn plugin_channel(port: u16) -> Result<Channel, Status> {
    Ok(Channel::to_child(&endpoint(&format!("127.0.0.1:{port}"))?))
}

fn endpoint(address: &str) -> Result<Endpoint, Status> {
    let endpoint = Endpoint::from_shared(format!("http://{address}"))
        .map_err(|_| Status::invalid_argument(format!("expected an engine address as HOST:PORT, found {address:?}")))?;
    Ok(endpoint.connect_timeout(CONNECT_TIMEOUT))
}

/// Sends new diagnostics to the engine, or to stderr if the engine is gone.
pub(super) async fn show(diagnostics: &Diagnostics, engine_address: &str) {
    let mut engine = channel(engine_address).map(EngineClient::new).ok();
    for diagnostic in diagnostics.take_unshown() {
        let severity = match diagnostic.severity {
            Severity::Warning => LogSeverity::Warning,
            Severity::Error => LogSeverity::Error,
        };
        let message = diagnostics.render_for_engine(&diagnostic);
        if let Some(client) = &mut engine
            && client.log(LogRequest { severity: severity.into(), message, ..LogRequest::default() }).await.is_ok()
        {
            continue;
        }
        engine = None;
        let _ = writeln!(std::io::stderr(), "{}", diagnostics.render(&diagnostic, &Renderer::plain()));
    }
}
