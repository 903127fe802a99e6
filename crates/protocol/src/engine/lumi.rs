//! Calls to the engine of 2017, `lumirpc.Engine`.

use prost_types::value::Kind;
use tokio::time::timeout;

use super::{EngineClient, TIMEOUT};
use crate::channel::Channel;
use crate::lumirpc::engine_client::EngineClient as Client;
use crate::lumirpc::{LogRequest, ReadLocationRequest};
use crate::pulumirpc::LogSeverity;

impl EngineClient {
    /// Returns a client that logs through `lumirpc.Engine`.
    #[must_use]
    pub fn into_lumi(self) -> Self {
        Self { is_lumi: true, ..self }
    }

    /// Reads a variable through `lumirpc.Engine`. Returns `None` unless there is an engine and a non-empty string.
    ///
    /// # Errors
    ///
    /// `Unavailable` if the engine is unreachable. Other errors, as for an undefined variable, give `Ok(None)`.
    pub async fn read_location(&self, token: &str) -> Result<Option<String>, tonic::Status> {
        let Some(channel) = self.current().and_then(|engine| engine.channel()) else { return Ok(None) };
        let response = Client::new(channel).read_location(ReadLocationRequest { token: token.to_owned() }).await;
        match response.map(|value| value.into_inner().kind) {
            Ok(Some(Kind::StringValue(text))) if !text.is_empty() => Ok(Some(text)),
            Err(status) if status.code() == tonic::Code::Unavailable => Err(status),
            _ => Ok(None),
        }
    }
}

pub(super) async fn log(channel: Channel, severity: LogSeverity, message: &str) -> bool {
    let request = LogRequest { severity: severity.into(), message: message.to_owned() };
    let is_received = matches!(timeout(TIMEOUT, Client::new(channel).log(request)).await, Ok(Ok(_)));
    if !is_received {
        tracing::debug!("failed to log to the engine");
    }
    is_received
}
