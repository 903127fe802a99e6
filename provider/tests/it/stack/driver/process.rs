//! One provider process, whose RPCs block until they return.

use std::cell::RefCell;
use std::collections::HashMap;
use std::rc::Rc;
use std::sync::Arc;

use bytes::Bytes;
use protocol::codec::{self, DecodeOptions, EncodeOptions};
use protocol::engine::EngineClient;
use protocol::pulumirpc as pb;
use protocol::pulumirpc::resource_provider_server::ResourceProvider as _;
use provider::catalog::Catalog;
use provider::rpc::Provider;
use serde_json::json;
use tokio::runtime::Runtime;
use tokio::sync::Notify;
use tokio_util::sync::CancellationToken;
use tonic::{Request, Response, Status};
use value::Map;

use super::{Entry, Journal, Resource, Stack};
use crate::support::calls::embedded_schema;
use crate::support::values::props;

thread_local! {
    /// The environment of the providers. Each test has its own thread.
    static VARIABLES: RefCell<HashMap<&'static str, String>> = RefCell::default();
}

pub(super) struct Process {
    provider: Provider,
    /// Ends the pending call, as the death of the process would.
    killed: CancellationToken,
    /// Sends Cancel during the pending call, as the engine does on Ctrl-C.
    interrupt: Arc<Notify>,
    runtime: Rc<Runtime>,
}

impl Process {
    /// Starts and configures the process of the provider resource `id`.
    pub(super) fn start(stack: &Stack, engine: &str, id: &str, killed: CancellationToken) -> Self {
        let settings = &stack.settings;
        let journal = match settings.journal {
            Journal::On => stack.home.path().join("journal"),
            Journal::Off => "off".into(),
            Journal::Unwritable => {
                let file = stack.home.path().join("file");
                std::fs::write(&file, "").unwrap();
                file.join("journal")
            }
        };
        let mut variables = settings.environment.clone();
        variables.insert("PULUMI_AWS_NATIVE_JOURNAL", journal.to_str().unwrap().to_owned());
        VARIABLES.set(variables);
        let variable = |name: &str| VARIABLES.with_borrow(|variables| variables.get(name).cloned());
        let catalog = Catalog {
            resource: generated::resource,
            schema: embedded_schema,
            rules: generated::RULES,
            resource_by_cfn_type: generated::resource_by_cfn,
            ..Catalog::EMPTY
        };
        let provider = Provider::new(catalog, EngineClient::attached(engine), &CancellationToken::new(), variable);
        let provider = provider.started_by(settings.parent);

        let url = stack.cloud.url();
        let mut args = json!({
            "region": settings.region,
            "accessKey": format!("key{}", settings.account),
            "secretKey": "secret-of-the-test",
            "skipCredentialsValidation": false,
            "endpoints": {"cloudcontrol": url, "cloudformation": url, "sts": url, "dynamodb": url,
        "lambda": url, "logs": url, "s3": url},
        });
        json_patch::merge(&mut args, &settings.config);
        let request = pb::ConfigureRequest {
            id: Some(id.to_owned()),
            urn: Some(format!("urn:pulumi:dev::stacks::pulumi:providers:aws-native::{}", settings.provider_name)),
            args: encode(&props(args)),
            accept_secrets: true,
            ..Default::default()
        };
        let process = Self { provider, killed, interrupt: stack.cloud.interrupt(), runtime: stack.runtime.clone() };
        process.wait(process.provider.configure(Request::new(request))).unwrap();
        process
    }

    pub(super) fn check(&self, urn: &str, olds: &Map, news: &Map) -> Result<Map, Status> {
        let request = pb::CheckRequest {
            urn: urn.to_owned(),
            olds: encode(olds),
            news: encode(news),
            random_seed: uuid::Uuid::new_v4().as_bytes().repeat(2).into(),
            ..Default::default()
        };
        let response = self.wait(self.provider.check(Request::new(request)))?;
        if !response.failures.is_empty() {
            return Err(Status::invalid_argument(format!("{:?}", response.failures)));
        }
        Ok(decode(&response.inputs))
    }

    pub(super) fn diff(
        &self,
        urn: &str,
        old: &Entry,
        news: &Map,
        ignored: &[String],
    ) -> Result<pb::DiffResponse, Status> {
        let request = pb::DiffRequest {
            urn: urn.to_owned(),
            id: old.id.clone(),
            olds: encode(&old.outputs),
            old_inputs: encode(&old.inputs),
            news: encode(news),
            ignore_changes: ignored.to_vec(),
            ..Default::default()
        };
        self.wait(self.provider.diff(Request::new(request)))
    }

    pub(super) fn create(&self, urn: &str, inputs: &Map, preview: bool) -> Result<pb::CreateResponse, Status> {
        let request =
            pb::CreateRequest { urn: urn.to_owned(), properties: encode(inputs), preview, ..Default::default() };
        self.wait(self.provider.create(Request::new(request)))
    }

    /// An import has no entry.
    pub(super) fn read(&self, urn: &str, id: &str, entry: Option<&Entry>) -> Result<pb::ReadResponse, Status> {
        let request = pb::ReadRequest {
            urn: urn.to_owned(),
            id: id.to_owned(),
            properties: entry.and_then(|entry| encode(&entry.outputs)),
            inputs: entry.and_then(|entry| encode(&entry.inputs)),
            ..Default::default()
        };
        self.wait(self.provider.read(Request::new(request)))
    }

    pub(super) fn update(&self, resource: &Resource, old: &Entry, news: &Map, preview: bool) -> Result<Map, Status> {
        let request = pb::UpdateRequest {
            urn: resource.urn(),
            id: old.id.clone(),
            olds: encode(&old.outputs),
            old_inputs: encode(&old.inputs),
            news: encode(news),
            ignore_changes: resource.ignore_changes.clone(),
            preview,
            ..Default::default()
        };
        Ok(decode(&self.wait(self.provider.update(Request::new(request)))?.properties))
    }

    pub(super) fn delete(&self, entry: &Entry) -> Result<(), Status> {
        let request = pb::DeleteRequest {
            urn: entry.urn.clone(),
            id: entry.id.clone(),
            properties: encode(&entry.outputs),
            old_inputs: encode(&entry.inputs),
            ..Default::default()
        };
        self.wait(self.provider.delete(Request::new(request)))
    }

    /// Sends the Cancel with which the engine ends a run.
    pub(super) fn end(&self) {
        if !self.killed.is_cancelled() {
            self.wait(self.provider.cancel(Request::new(()))).unwrap();
        }
    }

    fn wait<T>(&self, call: impl Future<Output = Result<Response<T>, Status>>) -> Result<T, Status> {
        let mut call = std::pin::pin!(call);
        let call = async {
            tokio::select! {
                response = &mut call => response,
                () = self.interrupt.notified() => tokio::join!(self.provider.cancel(Request::new(())), call).1,
            }
        };
        match self.runtime.block_on(self.killed.run_until_cancelled(call)) {
            Some(response) => response.map(Response::into_inner),
            None => Err(Status::unavailable("the provider was killed")),
        }
    }
}

fn encode(map: &Map) -> Option<Bytes> {
    Some(codec::encode(map, EncodeOptions::KEEP))
}

pub(super) fn decode(field: &Option<Bytes>) -> Map {
    field.as_ref().map(|bytes| codec::decode(bytes, DecodeOptions::KEEP).unwrap()).unwrap_or_default()
}
