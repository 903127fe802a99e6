//! Forwards the messages of the AWS clients to the engine.

use aws::cloud_control::notices::{NoticeKind, Notices};
use aws::cloud_control::{retry, tap};
use futures_util::future::BoxFuture;
use lifecycle::cloud::Event;
use lifecycle::diagnostics::Secrets;
use lifecycle::model::Object;
use lifecycle::state::secret_map_keys;
use protocol::engine::EngineClient;
use tonic::Status;
use value::Map;

use super::{Field, InFlight, Provider, decode, status, subject};

impl Provider {
    /// Runs an RPC on the resource `urn`, and shows the API calls that it retries. The messages of all its retries get
    /// the redaction of an error, with the secrets in `fields`.
    pub(super) async fn showing_retries<T>(
        &self,
        urn: String,
        fields: Vec<Field>,
        rpc: impl Future<Output = Result<T, Status>>,
    ) -> Result<T, Status> {
        let urn = urn.as_str();
        let known = decode::urn(urn).ok().and_then(|urn| self.resource(urn.type_token()));
        let (run, own_urn) = (self.run(), urn.to_owned());
        let redact = move |message: String| {
            let resource_type = run.registry.recall(&own_urn).map(|schema| schema.over(known)).or(known);
            let decoded = fields.iter().map(|field| decode::optional(field, decode::RECORDED, "malformed request"));
            let maps: Vec<Map> = decoded.filter_map(Result::transpose).collect::<Result<_, _>>().ok()?;
            let keys = resource_type.iter().flat_map(|it| maps.iter().map(|map| secret_map_keys(map, Object::of(*it))));
            let keys: Vec<Map> = keys.collect();
            Some(run.configured.secrets().hide(status::secrets(maps.into_iter().chain(keys)).hide(message)))
        };
        // These lines are not for the RPC log, whose replay has no retries of the SDK.
        let show = |line: String| {
            Box::pin(async move {
                let run = self.run();
                run.operations.run_until_cancelled(self.engine.status(urn, &line)).await;
            })
        };
        retry::status::reporting(rpc, Box::new(redact), show).await
    }
}

pub(super) struct EngineNotices {
    pub(super) engine: EngineClient,
    pub(super) inflight: InFlight,
    /// The secret settings.
    pub(super) secrets: Secrets,
    pub(super) logs_warnings: bool,
}

impl Notices for EngineNotices {
    fn show<'a>(&'a self, kind: NoticeKind, urn: &'a str, text: &'a str) -> BoxFuture<'a, ()> {
        let text = self.secrets.hide(match kind {
            NoticeKind::Info | NoticeKind::Warning => subject::named(urn, text),
            NoticeKind::Status | NoticeKind::Debug => text.to_owned(),
        });
        match kind {
            NoticeKind::Status => tap::record_message("info status", &text),
            // Not captured: the RPC log already has the request that this message describes.
            NoticeKind::Debug => {}
            NoticeKind::Info => tap::record_message("info", &text),
            NoticeKind::Warning => tap::record_message("warning", &text),
        }
        if matches!(kind, NoticeKind::Warning) && self.logs_warnings {
            tracing::warn!("{text}");
        }
        Box::pin(async move {
            match kind {
                NoticeKind::Status => self.engine.status(urn, &text).await,
                NoticeKind::Debug => self.engine.debug(urn, &text).await,
                NoticeKind::Info => self.engine.info(urn, &text).await,
                NoticeKind::Warning => self.engine.warning(urn, &text).await,
            }
        })
    }

    fn observed(&self, urn: &str, event: &Event) {
        self.inflight.observe(urn, event.request_token.as_deref(), event.identifier.as_deref());
    }
}
