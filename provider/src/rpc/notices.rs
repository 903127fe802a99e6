//! Forwards the Cloud Control client's messages to the engine.

use std::pin::Pin;

use protocol::engine::EngineClient;

use super::InFlight;
use crate::aws::cloud_control::event::Event;
use crate::aws::cloud_control::notices::{NoticeKind, Notices};
use crate::aws::cloud_control::tap;

pub(super) struct EngineNotices(pub(super) EngineClient, pub(super) InFlight);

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
                Box::pin(self.0.status(urn, text))
            }
            // Not captured: the RPC log already has the request that this message describes.
            NoticeKind::Debug => Box::pin(self.0.debug(urn, text)),
            NoticeKind::Warning => {
                tap::record_message("warning", text);
                Box::pin(self.0.warning(urn, text))
            }
        }
    }

    fn observed(&self, urn: &str, event: &Event) {
        self.1.observe(urn, event.request_token.as_deref(), event.identifier.as_deref());
    }
}
