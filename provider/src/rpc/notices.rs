//! Forwards the Cloud Control client's messages to the engine.

use std::pin::Pin;

use protocol::engine::EngineClient;

use super::InFlight;
use crate::aws::cloud_control::event::Event;
use crate::aws::cloud_control::notices::{NoticeKind, Notices};
use crate::aws::cloud_control::tap;
use crate::diagnostics::redact::Secrets;

pub(super) struct EngineNotices {
    pub(super) engine: EngineClient,
    pub(super) inflight: InFlight,
    /// The secret settings.
    pub(super) secrets: Secrets,
    pub(super) logs_warnings: bool,
}

impl Notices for EngineNotices {
    fn show<'a>(
        &'a self,
        kind: NoticeKind,
        urn: &'a str,
        text: &'a str,
    ) -> Pin<Box<dyn Future<Output = ()> + Send + 'a>> {
        let text = self.secrets.hide(text.to_owned());
        match kind {
            NoticeKind::Status => tap::record_message("info status", &text),
            // Not captured: the RPC log already has the request that this message describes.
            NoticeKind::Debug => {}
            NoticeKind::Warning => tap::record_message("warning", &text),
        }
        if matches!(kind, NoticeKind::Warning) && self.logs_warnings {
            tracing::warn!("{text}");
        }
        Box::pin(async move {
            match kind {
                NoticeKind::Status => self.engine.status(urn, &text).await,
                NoticeKind::Debug => self.engine.debug(urn, &text).await,
                NoticeKind::Warning => self.engine.warning(urn, &text).await,
            }
        })
    }

    fn inform<'a>(&'a self, urn: &'a str, text: &'a str) -> Pin<Box<dyn Future<Output = ()> + Send + 'a>> {
        let text = self.secrets.hide(text.to_owned());
        tap::record_message("info", &text);
        Box::pin(async move { self.engine.info(urn, &text).await })
    }

    fn observed(&self, urn: &str, event: &Event) {
        self.inflight.observe(urn, event.request_token.as_deref(), event.identifier.as_deref());
    }
}
