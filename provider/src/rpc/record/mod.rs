//! The RPC log: one JSON line per finished RPC, in the format of `docs/dev/transcripts.md`.
//!
//! `PULUMI_AWS_NATIVE_RPC_LOG` names the file, or `-` for stderr.
//!
//! | field | content |
//! |---|---|
//! | `id` | `log/N/METHOD`, where N starts at 1 in each process |
//! | `conf` | null, because the log includes its own `Configure` |
//! | `rpc`, `req` | the method and the request |
//! | `res` | `{"ok": response}`, `{"error": {code, text, detail?}}`, or `{"dropped": true}` if the caller disconnected |
//! | `aws` | Cloud Control calls in order, each with its `answer` or `error` |
//! | `log` | status lines and warnings for the engine: severity and text |
//!
//! Secrets are redacted. On Unix, a new file is readable only by its owner. Lines of different processes do not
//! interleave.

use std::fs::File;
use std::io::Write as _;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, PoisonError};

use aws::cloud_control::tap::{self, Observed};
use aws::config::keys;
use protocol::status::Detail;
use serde_json::{Value as Json, json};
use tonic::{Code, Status};

use redact::Redactor;

pub(super) use json::ToJson;

mod json;
mod redact;
mod secret_paths;

/// The variable that names the file.
pub(super) const VARIABLE: &str = "PULUMI_AWS_NATIVE_RPC_LOG";

/// Keys of the configuration whose values are secret, marked or not.
const CREDENTIAL_KEYS: [&str; 3] = ["accessKey", "secretKey", "token"];

/// Writes the RPC log, if enabled.
#[derive(Clone, Default)]
pub(super) struct Recorder(Option<Arc<Log>>);

struct Log {
    sink: Sink,
    next: AtomicU64,
    redactor: Mutex<Redactor>,
}

enum Sink {
    Stderr,
    File(File),
}

impl Recorder {
    /// Opens the log at `path`. On failure, warns and disables logging.
    pub(super) fn open(path: Option<String>) -> Self {
        let sink = match path.as_deref() {
            None | Some("") => return Self::default(),
            Some("-") => Sink::Stderr,
            Some(path) => match append(path) {
                Ok(file) => Sink::File(file),
                Err(error) => {
                    tracing::warn!(path, %error, "cannot open the file in {VARIABLE}; RPCs will not be logged");
                    return Self::default();
                }
            },
        };
        Self(Some(Arc::new(Log { sink, next: AtomicU64::new(1), redactor: Mutex::default() })))
    }

    /// Starts the line for a request, if logging is enabled.
    pub(super) fn line(&self, method: &'static str, request: &impl ToJson) -> Option<Line> {
        let log = self.0.clone()?;
        let request = format_safely(|| request.to_json());
        Some(Line { log, method, request, observed: Observed::default(), result: None })
    }
}

/// Runs a handler and records its result, formatted by `to_json`.
pub(super) async fn around<R>(
    line: Option<Line>,
    handler: impl Future<Output = Result<R, Status>>,
    to_json: impl FnOnce(&R) -> Json,
) -> Result<R, Status> {
    let Some(mut line) = line else { return handler.await };
    let result = tap::observing(line.observed.clone(), handler).await;
    line.end(&result, to_json);
    result
}

fn append(path: &str) -> std::io::Result<File> {
    let mut options = std::fs::OpenOptions::new();
    options.append(true).create(true);
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
    options.open(path)
}

/// A log line. It is written on drop, so that abandoned RPCs are logged too.
pub(super) struct Line {
    log: Arc<Log>,
    method: &'static str,
    request: Json,
    observed: Observed,
    result: Option<Json>,
}

impl Line {
    pub(super) fn end<R>(&mut self, result: &Result<R, Status>, to_json: impl FnOnce(&R) -> Json) {
        self.result = Some(format_safely(|| match result {
            Ok(response) => json!({ "ok": to_json(response) }),
            Err(status) => json!({ "error": failure(status) }),
        }));
    }
}

impl Drop for Line {
    /// Catches panics: one during unwinding would abort the process.
    fn drop(&mut self) {
        let _ = catch_unwind(AssertUnwindSafe(|| self.write()));
    }
}

/// Formats a message without letting a panic fail the RPC.
fn format_safely(to_json: impl FnOnce() -> Json) -> Json {
    catch_unwind(AssertUnwindSafe(to_json)).unwrap_or_else(|_| json!("(formatting failed)"))
}

impl Line {
    fn write(&mut self) {
        let seen = self.observed.seen();
        let number = self.log.next.fetch_add(1, Ordering::Relaxed);
        let mut line = json!({
            "id": format!("log/{number}/{}", self.method),
            "conf": null,
            "rpc": self.method,
        });
        let mut put = |name: &str, json: Json| line[name] = json;
        put("req", std::mem::take(&mut self.request));
        put("res", self.result.take().unwrap_or_else(|| json!({"dropped": true})));
        if !seen.calls.is_empty() {
            put("aws", Json::Array(seen.calls));
        }
        if !seen.said.is_empty() {
            put("log", json!(seen.said));
        }
        if matches!(self.method, "CheckConfig" | "DiffConfig") {
            omit_settings(&mut line);
        }
        self.log.write(line, &seen.secrets, self.method == "Configure");
    }
}

impl Log {
    fn write(&self, mut line: Json, secrets: &[String], has_configuration: bool) {
        {
            let mut redactor = self.redactor.lock().unwrap_or_else(PoisonError::into_inner);
            if has_configuration {
                learn_credentials(&line["req"], &mut redactor);
            }
            redactor.learn(&line);
            secret_paths::learn_generated_credentials(&line, &mut redactor);
            secret_paths::learn_live_values(&mut line, &mut redactor);
            secrets.iter().for_each(|secret| redactor.learn_text(secret));
            for part in ["req", "res", "aws", "log"] {
                if let Some(part) = line.get_mut(part) {
                    redactor.hide(part);
                }
            }
        }
        let mut text = line.to_string();
        text.push('\n');
        // A logging failure must not fail the RPC.
        let _ = match &self.sink {
            Sink::Stderr => std::io::stderr().lock().write_all(text.as_bytes()),
            Sink::File(file) => (&*file).write_all(text.as_bytes()),
        };
    }
}

/// Keeps only the names of the settings. The engine sends these calls without secret marks.
fn omit_settings(line: &mut Json) {
    for pointer in ["/req/news", "/req/olds", "/req/old_inputs", "/res/ok/inputs"] {
        let settings = line.pointer_mut(pointer).and_then(Json::as_object_mut).into_iter().flatten();
        settings.for_each(|(_, value)| *value = "[omitted]".into());
    }
}

/// Registers the credentials in a configuration as secrets.
fn learn_credentials(request: &Json, redactor: &mut Redactor) {
    let values = |key: &str| {
        let names = [key.to_owned(), format!("aws-native:config:{key}")];
        ["args", "variables"].into_iter().flat_map(move |field| names.clone().map(|name| &request[field][name]))
    };
    CREDENTIAL_KEYS.into_iter().flat_map(values).filter_map(Json::as_str).for_each(|text| redactor.learn_text(text));

    // External IDs are often treated as passwords.
    for (key, secret_field) in
        [("assumeRole", "externalId"), ("assumeRoles", "externalId"), ("assumeRoleWithWebIdentity", "webIdentityToken")]
    {
        for role in values(key) {
            let parsed = role.as_str().and_then(|text| serde_json::from_str::<Json>(text).ok());
            let role = parsed.as_ref().unwrap_or(role);
            let roles = role.as_array().map_or(std::slice::from_ref(role), Vec::as_slice);
            let fields = roles.iter().filter_map(Json::as_object).flatten();
            for text in
                fields.filter_map(|(name, value)| value.as_str().filter(|_| keys::is_spelling(name, secret_field)))
            {
                redactor.learn_text(text);
                // The provider trims tokens before using them.
                redactor.learn_text(text.trim());
            }
        }
    }
}

/// A status as JSON.
fn failure(status: &Status) -> Json {
    let mut error = json!({"code": name(status.code()), "text": status.message()});
    match protocol::status::detail(status) {
        Some(Detail::InitFailed(detail)) => {
            error["detail"] = json!([{"pulumirpc.ErrorResourceInitFailed": detail.to_json()}]);
        }
        Some(Detail::MissingKeys(detail)) => {
            error["detail"] = json!([{"pulumirpc.ConfigureErrorMissingKeys": detail.to_json()}]);
        }
        None => {}
    }
    error
}

/// The name of a code as gRPC spells it: `NOT_FOUND` for `NotFound`.
fn name(code: Code) -> String {
    let variant = format!("{code:?}");
    let separated = |(at, letter): (usize, char)| [(at > 0 && letter.is_uppercase()).then_some('_'), Some(letter)];
    variant.char_indices().flat_map(separated).flatten().collect::<String>().to_uppercase()
}

#[cfg(test)]
mod tests {
    use super::*;

    struct Panicking;

    impl ToJson for Panicking {
        fn to_json(&self) -> Json {
            let empty: &[u8] = &[];
            json!(empty[std::hint::black_box(0)])
        }
    }

    #[tokio::test]
    async fn logging_panic_does_not_fail_the_call() {
        let folder = tempfile::tempdir().unwrap_or_else(|error| unreachable!("{error}"));
        let path = folder.path().join("log");
        let recorder = Recorder::open(path.to_str().map(str::to_owned));
        let line = recorder.line("Check", &Panicking);
        let result = around(line, async { Ok(Panicking) }, Panicking::to_json).await;
        assert!(result.is_ok());
        let text = std::fs::read_to_string(path).unwrap_or_default();
        assert_eq!(text.matches("(formatting failed)").count(), 2, "{text}");
    }
}
