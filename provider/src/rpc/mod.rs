//! The gRPC service: decodes requests, passes them to [`crate::stack`], and encodes the results.
//!
//! Apart from the [`lumi`] adapter, it has no resource rules.

use std::sync::Arc;

use aws::cloud_control::client::Client;
use aws::cloud_control::sdk::SdkApi;
use aws::cloud_control::tap::{self, Tapped};
use lifecycle::Failure;
use lifecycle::inputs::{RuleSet, Schemas};
use protocol::engine::EngineClient;
use protocol::pulumirpc;
use tokio_util::sync::CancellationToken;
use tonic::Status;

use crate::catalog::Catalog;
use crate::process::parent::Parent;
use crate::published_sdk;

pub use crate::stack::InFlight;
pub use catch_panic::install_panic_hook;

mod catalog;
mod catch_panic;
mod check;
mod clients;
mod configuration;
mod configured;
mod decode;
mod diff;
pub(crate) mod functions;
mod list;
mod long_errors;
pub mod lumi;
mod notices;
mod parameterize;
mod record;
mod resolved;
mod resource;
mod run;
pub mod schema;
mod service;
mod status;
mod subject;

/// The cloud of a configured provider.
pub(crate) type Cloud = Client<Tapped<SdkApi>>;

/// Reads one environment variable.
pub type ReadVariable = fn(&str) -> Option<String>;

/// The provider of one process.
pub struct Provider {
    catalog: Catalog,
    engine: EngineClient,
    current_run: run::CurrentRun,
    shutdown: CancellationToken,
    variables: ReadVariable,
    inflight: InFlight,
    recorder: record::Recorder,
    schemas: Schemas,
    rules: RuleSet,
    /// Whether the service is `lumirpc`, which has no journal and rolls back failed creates.
    is_lumi: bool,
    /// The version of the published SDK under which the plugin was started.
    published_sdk: Option<semver::Version>,
    parent: Parent,
}

impl Provider {
    /// A provider that is not configured yet.
    ///
    /// `shutdown` ends operations like Cancel does; `variables` reads the environment.
    pub fn new(catalog: Catalog, engine: EngineClient, shutdown: &CancellationToken, variables: ReadVariable) -> Self {
        Self {
            catalog,
            engine,
            current_run: run::CurrentRun::new(shutdown),
            shutdown: shutdown.clone(),
            variables,
            inflight: InFlight::default(),
            recorder: record::Recorder::open(variables(record::VARIABLE)),
            schemas: Schemas::new(catalog.schema),
            rules: RuleSet::new(catalog.rules),
            is_lumi: false,
            published_sdk: None,
            parent: Parent::UNKNOWN,
        }
    }

    /// Adapts the schema and imports to the published SDKs if `program` is cached under one of their versions.
    #[must_use]
    pub fn started_as(self, program: &std::path::Path) -> Self {
        Self { published_sdk: published_sdk::served_by(program), ..self }
    }

    /// Lets the rules use the arguments of the CLI that started the plugin.
    #[must_use]
    pub fn started_by(self, parent: Parent) -> Self {
        Self { parent, ..self }
    }

    /// Returns a handle to the running operations, for shutdown warnings.
    pub fn inflight(&self) -> InFlight {
        self.inflight.clone()
    }

    /// Returns the streaming GetSchema handler for [`protocol::schema::WithSchema`].
    pub fn schema_source(
        &self,
    ) -> impl Fn(pb::GetSchemaRequest) -> Result<protocol::schema::SchemaText, Status> + Send + Sync + use<> {
        let (recorder, schema) = (self.recorder.clone(), self.catalog.package_schema);
        let (current_run, sdk) = (self.current_run.clone(), self.published_sdk.clone());
        move |request| {
            let line = recorder.line("GetSchema", &request);
            let result = schema::of_package(&current_run.get(), &request).and_then(|json| match json {
                Some(json) => Ok(protocol::schema::SchemaText::new(json.len(), std::io::Cursor::new(json))),
                None if let Some(sdk) = &sdk => schema::for_published_sdk(schema, &request, sdk),
                None => schema::open(schema, &request),
            });
            let result = result.map_err(long_errors::fit);
            line.into_iter().for_each(|mut line| line.end(&result, |_| serde_json::json!({"schema": "(streamed)"})));
            result
        }
    }

    fn configured(&self) -> Result<Arc<configured::Configured>, Status> {
        self.run().configured.get().ok_or_else(|| {
            Status::failed_precondition(
                "provider is not configured: Configure must succeed before resources can be created, read, updated or \
                 deleted",
            )
        })
    }

    /// Runs a read-only call until it completes or the provider is canceled.
    async fn cancelable<T>(&self, call: impl Future<Output = Result<T, Failure>>) -> Result<T, Failure> {
        self.run().operations.run_until_cancelled(call).await.ok_or_else(Failure::canceled)?
    }

    /// Shows warnings on a resource, as one message: each message waits for the engine. Cancel ends the wait.
    async fn warn(&self, urn: &str, warnings: &[String]) {
        let warnings = Vec::from_iter(warnings.iter().map(|warning| subject::named(urn, warning)));
        if warnings.is_empty() {
            return;
        }
        let run = self.run();
        let text = run.configured.secrets().hide(warnings.join("\n"));
        tap::record_message("warning", &text);
        if self.logs_warnings() {
            tracing::warn!("{text}");
        }
        tokio::select! {
            biased;
            () = Box::pin(self.engine.warning(urn, &text)) => {}
            () = run.operations.cancelled() => {}
        }
    }

    /// Redacts secret settings from the error of a call.
    async fn redacting<T>(&self, call: impl Future<Output = Result<T, Status>>) -> Result<T, Status> {
        call.await.map_err(|error| status::redacted(error, &self.run().configured.secrets()))
    }

    /// Whether warnings go to the log, because the 2017 engine has passed no address.
    fn logs_warnings(&self) -> bool {
        self.is_lumi && self.engine.address().is_none()
    }
}

/// The version of the provider and of its package.
pub const VERSION: &str = env!("CARGO_PKG_VERSION");

type Reply<T> = Result<tonic::Response<T>, Status>;

/// An optional encoded `Struct` field of a request.
type Field = Option<bytes::Bytes>;

use pulumirpc as pb;
