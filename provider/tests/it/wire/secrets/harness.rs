//! Runs a provider against a cloud that echoes secrets, and captures all output.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex};

use lifecycle::model::Object;
use lifecycle::model::convert::to_cfn;
use metadata::view::Resource;
use protocol::codec::{DecodeOptions, decode};
use protocol::engine::EngineClient;
use protocol::pulumirpc::resource_provider_server::ResourceProvider as _;
use provider::catalog::Catalog;
use provider::rpc::Provider;
use serde_json::{Value as Json, json};
use tokio_util::sync::CancellationToken;
use tonic::{Response, Status};
use value::{Map, Value};

use super::values::{collect_plaintext, find, quoted, schema};
use crate::support::engine::RecordingEngine;
use crate::wire::server::{Reply, Server};
use crate::wire::service::configure;

/// The cloud's next responses.
#[derive(Default)]
struct Script {
    message: String,
    model: String,
    /// The model after an update.
    next: String,
    scenario: u64,
}

impl Script {
    fn response(&mut self, target: &str) -> Reply {
        if target == "updateresource" && ![1, 2].contains(&self.scenario) {
            self.model.clone_from(&self.next);
        }

        let event = |status: &str, more: Json| {
            let mut event = json!({"OperationStatus": status, "RequestToken": "t", "StatusMessage": self.message});
            more.as_object().unwrap().iter().for_each(|(name, value)| event[name] = value.clone());
            event
        };
        let failed = event("FAILED", json!({"Identifier": "n", "ErrorCode": "NotStabilized"}));
        let rejected = json!({"__type": "ValidationException", "Message": self.message});
        let progress = |event: Json| Reply::json(200, json!({"ProgressEvent": event}).to_string());

        match (target, self.scenario) {
            ("getresource", 4) | ("createresource" | "updateresource" | "deleteresource", 2) => {
                Reply::json(400, rejected.to_string())
            }
            ("getresource", _) => Reply::json(
                200,
                json!({"ResourceDescription": {"Identifier": "n", "Properties": self.model}}).to_string(),
            ),
            ("getresourcerequeststatus", scenario) => {
                let hook = json!({"HookTypeName": "Acme::Guard", "HookStatus": "HOOK_COMPLETE_FAILED",
                    "HookStatusMessage": self.message, "FailureMode": "FAIL"});
                let event =
                    if scenario == CANCELED { event("IN_PROGRESS", json!({"Identifier": "r-7f3"})) } else { failed };
                Reply::json(200, json!({"ProgressEvent": event, "HooksProgressEvent": [hook]}).to_string())
            }
            ("createresource" | "updateresource" | "deleteresource", 1) => progress(failed),
            ("createresource" | "updateresource" | "deleteresource", 3 | CANCELED) => {
                progress(event("IN_PROGRESS", json!({})))
            }
            ("createresource" | "updateresource" | "deleteresource", _) => {
                progress(event("SUCCESS", json!({"Identifier": "n"})))
            }
            _ => Reply::json(400, rejected.to_string()),
        }
    }
}

/// Operations never end, and cannot be stopped.
pub(super) const CANCELED: u64 = 5;

/// Captured stderr.
#[derive(Clone, Default)]
struct Lines(Arc<Mutex<Vec<u8>>>);

impl std::io::Write for Lines {
    fn write(&mut self, bytes: &[u8]) -> std::io::Result<usize> {
        self.0.lock().unwrap().extend_from_slice(bytes);
        Ok(bytes.len())
    }

    fn flush(&mut self) -> std::io::Result<()> {
        Ok(())
    }
}

impl Lines {
    /// Strips timestamps, whose digits could match a secret.
    fn text(&self) -> String {
        let text = String::from_utf8(self.0.lock().unwrap().clone()).unwrap();
        let timeless = |line: &'_ str| {
            let (time, rest) = line.split_once(' ').unwrap_or_default();
            let is_time = time.starts_with("20") && time.ends_with('Z');
            format!("{}\n", if is_time { rest } else { line })
        };
        text.lines().map(timeless).collect()
    }
}

thread_local! {
    static FOLDER: RefCell<PathBuf> = const { RefCell::new(PathBuf::new()) };
}

/// The environment: a log of RPCs and a journal in the folder.
fn variable(name: &str) -> Option<String> {
    let file = |name: &str| FOLDER.with_borrow(|folder| folder.join(name).to_str().map(str::to_owned));
    match name {
        "PULUMI_AWS_NATIVE_RPC_LOG" => file("rpc.jsonl"),
        "PULUMI_AWS_NATIVE_JOURNAL" => file("journal"),
        _ => None,
    }
}

/// Reads all files under `folder`.
fn files(folder: &Path) -> BTreeMap<String, String> {
    let mut found = BTreeMap::new();
    for path in std::fs::read_dir(folder).into_iter().flatten().map(|entry| entry.unwrap().path()) {
        match path.is_dir() {
            true => found.extend(files(&path)),
            false => {
                let text = String::from_utf8_lossy(&std::fs::read(&path).unwrap()).into_owned();
                found.insert(path.file_name().unwrap().to_string_lossy().into_owned(), text);
            }
        }
    }
    found
}

/// A configured provider with captured output.
pub(super) struct Harness {
    pub(super) provider: Provider,
    script: Arc<Mutex<Script>>,
    engine: RecordingEngine,
    lines: Lines,
    folder: tempfile::TempDir,
    /// The plaintext of all responses so far.
    pub(super) responses: String,
    pub(super) server: Server,
    _log: tracing::subscriber::DefaultGuard,
}

impl Harness {
    pub(super) async fn new() -> Self {
        let (lines, folder) = (Lines::default(), tempfile::tempdir().unwrap());
        FOLDER.set(folder.path().to_owned());
        let writer = lines.clone();
        let log = tracing::subscriber::set_default(provider::process::log::subscriber(9, move || writer.clone()));
        let script: Arc<Mutex<Script>> = Arc::default();
        let shared = Arc::clone(&script);
        let server = Server::start(move |target, _| shared.lock().unwrap().response(target)).await;
        let engine = RecordingEngine::default();
        let client = EngineClient::attached(&engine.listen().await);
        let catalog = Catalog { resource: find, schema, ..Catalog::EMPTY };
        let provider = Provider::new(catalog, client, &CancellationToken::new(), variable);
        provider.configure(configure(&server.url, json!({}))).await.unwrap();
        Self { provider, script, engine, lines, folder, responses: String::new(), server, _log: log }
    }

    /// Scripts the cloud to return the first value, or the last after an update, and to quote the secrets of all.
    pub(super) fn script_responses(&self, scenario: u64, resource: Resource, maps: &[&Map]) {
        // The service returns write-only values too.
        let model =
            |map: &Map| to_cfn(map, Object::of(resource)).map_or_else(|_| "{}".to_owned(), |model| model.to_string());
        let (model, next) = (model(maps[0]), model(maps[maps.len() - 1]));
        *self.script.lock().unwrap() = Script { message: quoted(maps), model, next, scenario };
    }

    /// Records a response's plaintext and returns its state.
    pub(super) fn record_response<T>(
        &mut self,
        method: &str,
        response: Result<Response<T>, Status>,
        values: impl Fn(T) -> Vec<Option<bytes::Bytes>>,
    ) -> Option<Map> {
        self.responses.push_str(&format!("\n{method}: "));
        let mut reported = String::new();
        let values = match response {
            Ok(response) => values(response.into_inner()),
            Err(status) => {
                reported.push_str(status.message());
                match protocol::status::detail(&status) {
                    Some(protocol::status::Detail::InitFailed(detail)) => {
                        reported.push_str(&detail.reasons.join("\n"));
                        vec![detail.properties.clone(), detail.inputs.clone()]
                    }
                    _ => Vec::new(),
                }
            }
        };
        let maps: Vec<Map> =
            values.into_iter().flatten().map(|bytes| decode(&bytes, DecodeOptions::KEEP).unwrap()).collect();
        maps.iter().for_each(|map| collect_plaintext(&Value::Object(map.clone()), &mut reported));
        // One line per response, to locate leaks.
        self.responses.push_str(&reported.replace('\n', " ⏎ "));
        maps.into_iter().next()
    }

    /// All captured output, by destination.
    pub(super) fn captured(&self) -> BTreeMap<String, String> {
        let mut captured = files(self.folder.path());
        captured.insert("stderr".to_owned(), self.lines.text());
        captured.insert("engine".to_owned(), self.engine.take().into_iter().map(|log| log.message + "\n").collect());
        captured.insert("answers".to_owned(), self.responses.clone());
        captured
    }
}
