//! Forwards the Cloud Control client's messages to the engine.

use std::pin::Pin;

use protocol::engine::EngineClient;

use super::InFlight;
use crate::aws::cloud_control::event::Event;
use crate::aws::cloud_control::notices::{NoticeKind, Notices};
use crate::aws::cloud_control::tap;

pub(super) struct EngineNotices {
    pub(super) engine: EngineClient,
    pub(super) inflight: InFlight,
    pub(super) logs_warnings: bool,
}

impl Notices for EngineNotices {
    fn show<'a>(
        &'a self,
        kind: NoticeKind,
        urn: &'a str,
        text: &'a str,
    ) -> Pin<Box<dyn Future<Output = ()> + Send + 'a>> {
        match kind {
            NoticeKind::Status => {
                tap::record_message("info status", text);
                Box::pin(self.engine.status(urn, text))
            }
            // Not captured: the RPC log already has the request that this message describes.
            NoticeKind::Debug => Box::pin(self.engine.debug(urn, text)),
            NoticeKind::Warning => {
                tap::record_message("warning", text);
                if self.logs_warnings {
                    tracing::warn!("{text}");
                }
                Box::pin(self.engine.warning(urn, text))
            }
        }
    }

    fn inform<'a>(&'a self, urn: &'a str, text: &'a str) -> Pin<Box<dyn Future<Output = ()> + Send + 'a>> {
        tap::record_message("info", text);
        Box::pin(self.engine.info(urn, text))
    }

    fn observed(&self, urn: &str, event: &Event) {
        self.inflight.observe(urn, event.request_token.as_deref(), event.identifier.as_deref());
    }
}
