//! Sends an update, recomputing the patch at most once.
//!
//! A patch is verified against the live model before it is sent. If it does not apply, locally or in AWS after a
//! concurrent change, it is recomputed from a fresh read. A second failure is reported.

use serde_json::Value as Json;
use tokio::time::Instant;

use crate::change::patch::operation::Operation as PatchOperation;
use crate::change::patch::verify::{self, PatchError};
use crate::cloud::{CloudControl, CloudError, CloudErrorKind, Model, Operation, UpdateFailure};
use crate::operations::advice::patch_size;

/// The outcome of sending an update.
#[derive(Debug)]
pub(super) enum UpdateOutcome {
    /// The patch was empty. Holds the live model.
    Nothing(Model),
    /// Holds the model after the update.
    Updated(Model),
    Failed {
        /// The model that the patch was computed from.
        base: Model,
        failure: UpdateFailure,
    },
    /// Cloud Control rejected the request for the size of its patch.
    TooLarge { document: Json, error: CloudError },
    /// The patch does not apply, even after a second read, so it was not sent.
    PatchError(PatchError),
    /// The second read failed.
    ReadFailed(CloudError),
    /// The second read found nothing.
    Gone,
}

/// The calls of an update.
pub(super) struct Calls<'a> {
    pub(super) read: Operation<'a>,
    pub(super) update: Operation<'a>,
    pub(super) identifier: &'a str,
    /// The start of the timeout that all calls share.
    pub(super) started: Instant,
}

/// A patch that is ready to be sent.
pub(super) struct Prepared {
    pub(super) operations: Vec<PatchOperation>,
    /// It is shown before the write, so that it survives an interrupted run.
    pub(super) warning: Option<String>,
    /// Whether it is sent even if it has no operation.
    pub(super) must_be_sent: bool,
}

impl From<Vec<PatchOperation>> for Prepared {
    fn from(operations: Vec<PatchOperation>) -> Self {
        Self { operations, warning: None, must_be_sent: false }
    }
}

/// Sends the patch that `patch` computes from the live model, which is initially `model`.
pub(super) async fn converge<E>(
    cloud: &impl CloudControl,
    calls: &Calls<'_>,
    mut model: Model,
    mut patch: impl FnMut(&Model) -> Result<Prepared, E>,
) -> Result<UpdateOutcome, E> {
    let mut is_first_attempt = true;
    let mut shown = None;
    loop {
        let Prepared { operations, warning, must_be_sent } = patch(&model)?;
        if operations.is_empty() && !must_be_sent {
            return Ok(UpdateOutcome::Nothing(model));
        }

        if let Err(patch_error) = verify::applied(&model, &operations) {
            if !is_first_attempt {
                return Ok(UpdateOutcome::PatchError(patch_error));
            }
            is_first_attempt = false;
            model = match cloud.find(&calls.read.since(calls.started), calls.identifier).await {
                Ok(Some(found)) => found.model,
                Ok(None) => return Ok(UpdateOutcome::Gone),
                Err(error) => return Ok(UpdateOutcome::ReadFailed(error)),
            };
            continue;
        }

        if let Some(warning) = warning.filter(|warning| shown.as_ref() != Some(warning)) {
            cloud.warn(calls.update.urn, shown.insert(warning)).await;
        }

        let document = serde_json::json!(operations);
        let text = log(calls, &document);
        let report = async {
            if let Some(text) = &text {
                cloud.debug(calls.update.urn, text).await;
            }
        };
        // A busy engine is slow to accept a message, so the request does not wait for that.
        let operation = calls.update.since(calls.started);
        let ((), result) = tokio::join!(report, cloud.update(&operation, calls.identifier, &document));

        match result {
            Ok(model) => return Ok(UpdateOutcome::Updated(model)),
            Err(UpdateFailure { model: Some(current), unsettled: false, error, .. })
                if is_first_attempt && current != model && is_missing_path(&error) =>
            {
                is_first_attempt = false;
                model = current;
            }
            Err(failure) if failure.open_request.is_none() && patch_size::is_cause(&failure, &document) => {
                return Ok(UpdateOutcome::TooLarge { document, error: failure.error });
            }
            Err(failure) => return Ok(UpdateOutcome::Failed { base: model, failure }),
        }
    }
}

/// Whether AWS rejected the patch because one of its paths does not exist.
fn is_missing_path(error: &CloudError) -> bool {
    let CloudErrorKind::Service { code } = &error.kind else { return false };
    let code = code.strip_suffix("Exception").unwrap_or(code);
    let text = error.message.to_lowercase();
    let patterns = ["nosuchpath", "no such path", "missing or invalid"];
    matches!(code, "Validation" | "GeneralService" | "InvalidRequest")
        && patterns.iter().any(|pattern| text.contains(pattern))
}

/// Logs the redacted operations and returns the debug message for the engine.
fn log(calls: &Calls<'_>, document: &Json) -> Option<String> {
    let Operation { urn, secrets, .. } = calls.update;
    // Log nothing unless the secrets are known.
    let secrets = secrets?;
    let identifier = calls.identifier;
    let operations = secrets.hide_json(document);
    tracing::debug!(target: "provider::patch", urn, identifier, %operations, "updating");
    Some(format!("updating {identifier}: {operations}"))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, clippy::panic, reason = "a failure here is the test's failure")]
    use std::collections::VecDeque;
    use std::convert::Infallible;
    use std::sync::Mutex;
    use std::time::Duration;

    use serde_json::json;

    use super::*;
    use crate::cloud::receipt::{Receipt, RecordedCreate};
    use crate::cloud::{CreateFailure, Created};
    use crate::diagnostics::redact::Secrets;
    use crate::state::outline::Outline;

    /// A cloud with scripted reads and updates.
    #[derive(Default)]
    struct Script {
        reads: Mutex<VecDeque<Result<Option<Model>, CloudError>>>,
        updates: Mutex<VecDeque<Result<Model, UpdateFailure>>>,
        sent: Mutex<Vec<Json>>,
        logged: Mutex<Vec<String>>,
    }

    impl CloudControl for Script {
        fn conceal(&self, _: &Secrets) {}

        async fn create(&self, _: &Operation<'_>, _: &Json, _: &Outline) -> (Result<Created, CreateFailure>, Receipt) {
            panic!("an update creates nothing")
        }
        async fn find(&self, _: &Operation<'_>, identifier: &str) -> Result<Option<Created>, CloudError> {
            let model = self.reads.lock().unwrap().pop_front().unwrap()?;
            Ok(model.map(|model| Created { identifier: identifier.to_owned(), model }))
        }
        async fn update(&self, _: &Operation<'_>, _: &str, patch: &Json) -> Result<Model, UpdateFailure> {
            self.sent.lock().unwrap().push(patch.clone());
            self.updates.lock().unwrap().pop_front().unwrap()
        }
        async fn delete(&self, _: &Operation<'_>, _: &str, _: RecordedCreate<'_>) -> Result<(), CloudError> {
            panic!("an update deletes nothing")
        }
        async fn warn(&self, _: &str, _: &str) {}
        async fn debug(&self, urn: &str, message: &str) {
            self.logged.lock().unwrap().push(format!("{urn} {message}"));
        }
    }

    fn error(code: &str, message: &str) -> CloudError {
        CloudError::new(CloudErrorKind::Service { code: code.to_owned() }, message)
    }

    fn rejected(code: &str, message: &str, now: Option<Model>) -> Result<Model, UpdateFailure> {
        Err(UpdateFailure { model: now, unsettled: false, open_request: None, error: error(code, message) })
    }

    fn prepared(operations: Vec<Json>) -> Result<Prepared, Infallible> {
        Ok(serde_json::from_value::<Vec<PatchOperation>>(operations.into()).unwrap().into())
    }

    async fn run(cloud: &Script, model: Model, patch: impl Fn(&Model) -> Vec<Json>) -> UpdateOutcome {
        let call = || Operation { urn: "u", type_name: "T", deadline: Duration::from_secs(60), secrets: None };
        let calls = Calls { read: call(), update: call(), identifier: "i", started: Instant::now() };
        converge(cloud, &calls, model, |model| prepared(patch(model))).await.unwrap()
    }

    /// Removes `/A` unconditionally, which a real patch never does.
    fn remove(_: &Model) -> Vec<Json> {
        vec![json!({"op": "remove", "path": "/A"})]
    }

    #[tokio::test]
    async fn inapplicable_patch_is_recomputed_and_never_sent() {
        let read_again = |response| {
            let cloud = Script::default();
            cloud.reads.lock().unwrap().push_back(response);
            cloud
        };
        // The second read has the path.
        let cloud = read_again(Ok(Some(json!({"A": 1}))));
        cloud.updates.lock().unwrap().push_back(Ok(json!({})));
        assert!(matches!(run(&cloud, json!({}), remove).await, UpdateOutcome::Updated(model) if model == json!({})));
        // Neither read has it.
        let cloud = read_again(Ok(Some(json!({}))));
        match run(&cloud, json!({}), remove).await {
            UpdateOutcome::PatchError(patch_error) => {
                assert_eq!(patch_error.to_string(), "remove /A: invalid path")
            }
            other => panic!("{other:?}"),
        }
        assert!(cloud.sent.lock().unwrap().is_empty());
        assert!(matches!(run(&read_again(Ok(None)), json!({}), remove).await, UpdateOutcome::Gone));
        let failed = read_again(Err(error("Throttling", "slow")));
        assert!(matches!(run(&failed, json!({}), remove).await, UpdateOutcome::ReadFailed(_)));
    }

    #[tokio::test]
    async fn reported_patch_operations_redact_secrets() {
        let inputs = [("p".to_owned(), value::Value::secret(value::Value::from("hunter22")))].into_iter().collect();
        let secrets = crate::diagnostics::redact::Secrets::of([&inputs]);
        let patch = |_: &Model| prepared(vec![json!({"op": "add", "path": "/A", "value": "x hunter22"})]);
        for (secrets, logged) in [
            (Some(&secrets), &[r#"u updating i: [{"op":"add","path":"/A","value":"x [secret]"}]"#][..]),
            // The secrets are unknown.
            (None, &[]),
        ] {
            let cloud = Script::default();
            cloud.updates.lock().unwrap().push_back(Ok(json!({})));
            let call = || Operation { urn: "u", type_name: "T", deadline: Duration::from_secs(60), secrets };
            let calls = Calls { read: call(), update: call(), identifier: "i", started: Instant::now() };
            converge(&cloud, &calls, json!({}), patch).await.unwrap();
            assert_eq!(*cloud.logged.lock().unwrap(), logged);
            assert_eq!(cloud.sent.lock().unwrap().len(), 1);
        }
        // An unsent patch is not reported.
        let cloud = Script::default();
        cloud.reads.lock().unwrap().push_back(Ok(None));
        assert!(matches!(run(&cloud, json!({}), remove).await, UpdateOutcome::Gone));
        assert!(cloud.logged.lock().unwrap().is_empty());
    }

    #[tokio::test]
    async fn concurrent_change_causes_one_retry() {
        let set = |model: &Model| match model["A"] == json!(2) {
            true => Vec::new(),
            false => vec![json!({"op": "add", "path": "/A", "value": 2})],
        };
        let no_path = "Missing or invalid path: /A (noSuchPath in target)";
        for (code, text, now, retries, sent) in [
            ("ValidationException", no_path, Some(json!({"B": 1})), 1, 2),
            ("GeneralServiceException", no_path, Some(json!({"B": 1})), 1, 2),
            ("InvalidRequest", "no such path in target JSON document", Some(json!({"B": 1})), 1, 2),
            // The concurrent change made the update unnecessary.
            ("ValidationException", no_path, Some(json!({"A": 2})), 0, 1),
            // The model is unchanged, so the same patch would fail again.
            ("ValidationException", no_path, Some(json!({"A": 1})), 0, 1),
            ("ValidationException", no_path, None, 0, 1),
            // An unrelated error.
            ("ValidationException", "the value is too long", Some(json!({"B": 1})), 0, 1),
            ("AccessDeniedException", no_path, Some(json!({"B": 1})), 0, 1),
        ] {
            let cloud = Script::default();
            cloud.updates.lock().unwrap().push_back(rejected(code, text, now.clone()));
            // A second conflict is reported.
            cloud.updates.lock().unwrap().push_back(rejected(code, no_path, Some(json!({"C": 1}))));

            let outcome = run(&cloud, json!({"A": 1}), set).await;
            assert_eq!(cloud.sent.lock().unwrap().len(), sent, "{code} {text} {now:?}");
            match outcome {
                UpdateOutcome::Failed { base, .. } if retries == 1 => assert_eq!(Some(base), now),
                UpdateOutcome::Failed { base, .. } => assert_eq!(base, json!({"A": 1})),
                UpdateOutcome::Nothing(model) => assert_eq!(model, json!({"A": 2})),
                other => panic!("{other:?}"),
            }
        }
    }

    #[test]
    fn the_log_shows_operations_without_secrets() {
        #[derive(Clone, Default)]
        struct Lines(std::sync::Arc<Mutex<Vec<u8>>>);
        impl std::io::Write for Lines {
            fn write(&mut self, bytes: &[u8]) -> std::io::Result<usize> {
                self.0.lock().unwrap().extend_from_slice(bytes);
                Ok(bytes.len())
            }
            fn flush(&mut self) -> std::io::Result<()> {
                Ok(())
            }
        }

        let inputs = [("password".to_owned(), value::Value::secret("pw"))].into_iter().collect();
        let secrets = crate::diagnostics::redact::Secrets::of([&inputs]);
        // With only one subscriber, another test's thread can register the log call as disabled for all threads.
        let _second = tracing::Dispatch::new(tracing::subscriber::NoSubscriber::default());
        let shown = |secrets, level| {
            let lines = Lines::default();
            let writer = lines.clone();
            let subscriber = tracing_subscriber::fmt()
                .with_max_level(level)
                .with_ansi(false)
                .with_writer(move || writer.clone())
                .finish();
            let call = || Operation { urn: "urn:q", type_name: "T", deadline: Duration::from_secs(60), secrets };
            let calls = Calls { read: call(), update: call(), identifier: "q-1", started: Instant::now() };
            let document = json!([{"op": "add", "path": "/Password", "value": "pw"}]);
            tracing::subscriber::with_default(subscriber, || log(&calls, &document).is_some());
            String::from_utf8(lines.0.lock().unwrap().clone()).unwrap()
        };

        let debug = tracing::Level::DEBUG;
        let text = shown(Some(&secrets), debug);
        let operations = r#"operations=[{"op":"add","path":"/Password","value":"[secret]"}]"#;
        for part in ["provider::patch", "urn:q", "q-1", operations] {
            assert!(text.contains(part), "{part} in {text}");
        }
        assert!(!text.contains("pw"), "{text}");

        // Nothing is logged at lower verbosity or with unknown secrets.
        assert_eq!(shown(Some(&secrets), tracing::Level::INFO), "");
        assert_eq!(shown(None, debug), "");
    }
}
