//! A scripted Cloud Control mock that runs on the test's clock.

use std::collections::VecDeque;
use std::pin::Pin;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use aws::cloud_control::api::{Api, Mutation, RequestError};
use aws::cloud_control::client::Client;
use aws::cloud_control::failure::Location;
use aws::cloud_control::notices::{NoticeKind, Notices, Once};
use aws::journal::{Journal, Place};
use aws::records::ClientRecords;
use lifecycle::cloud::{CloudErrorKind, Event, Hook, Operation, Status};
use lifecycle::diagnostics::Secrets;
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;

static NO_SECRETS: Secrets = Secrets::NONE;

/// On Windows, the lock is a file of its own.
pub const FILES_PER_JOURNAL: usize = if cfg!(windows) { 2 } else { 1 };
pub const HOUR: Duration = Duration::from_secs(3600);
pub const URN: &str = "urn:pulumi:dev::p::aws-native:sqs:Queue::q";

/// A client under test, with its recorded calls and messages.
pub struct Harness {
    pub client: Client<Script>,
    pub cancellation: CancellationToken,
    log: Arc<Log>,
    started: Instant,
    pub records: Arc<ClientRecords>,
}

#[derive(Default)]
struct Log {
    calls: Mutex<Vec<String>>,
    tokens: Mutex<Vec<String>>,
    polled: Mutex<Vec<String>>,
    notices: Mutex<Vec<String>>,
    left: Mutex<VecDeque<String>>,
}

/// One `CALL RESPONSE` per line. CALL is create, update, delete, status, get, requests or cancel. RESPONSE is:
///
/// - for events, `STATUS[@identifier][/code][+retry-after-seconds][#message]`; the messages `hook` and `warning hook`
///   add a failed hook
/// - for get, the model as JSON
/// - for requests, `OPERATION@identifier=token` for each request in progress, or `none`
/// - for any call, `!Code[#message]` (exception), `?` (network error) or `...` (hang); the prefix `~MILLISECONDS ` adds
///   a delay
pub struct Script {
    log: Arc<Log>,
}

impl Harness {
    pub fn new(script: &str, max_attempts: u32) -> Self {
        Self::with_engine(script, max_attempts, true, None)
    }

    /// Sets the caller's ARN, which is unknown under `skipCredentialsValidation`.
    pub fn of_caller(script: &str, caller: Option<&str>) -> Self {
        Self::with_engine(script, 25, true, caller)
    }

    /// Uses a journal in `folder`.
    pub fn with_journal(script: &str, folder: &std::path::Path) -> Self {
        Self::of_stack(script, folder, None)
    }

    /// [`Self::with_journal`] for a stack whose provider resource has this id.
    pub fn of_stack(script: &str, folder: &std::path::Path, provider: Option<&str>) -> Self {
        let place = Place { provider: provider.map(str::to_owned), ..Place::default() };
        let records =
            Arc::new(ClientRecords::open(Some(folder.to_owned()), &place, &place, || Duration::from_secs(1_000_000)));
        let harness = Self::new(script, 25);
        Self { client: harness.client.with_records(records.clone()), records, ..harness }
    }

    /// Sets whether the client verifies deletes.
    pub fn verifying_deletes(mut self, verify: bool) -> Self {
        self.client = self.client.verifying_deletes(verify);
        self
    }

    /// Shares the set of warnings that are only issued once.
    pub fn with_warning_filter(mut self, once: &Arc<Once>) -> Self {
        self.client = self.client.with_warning_filter(once.clone());
        self
    }

    pub fn journal(&self) -> &Journal {
        &self.records.journal
    }

    /// Uses an engine that never acknowledges log messages.
    pub fn with_unresponsive_engine(script: &str) -> Self {
        Self::with_engine(script, 25, false, None)
    }

    fn with_engine(script: &str, max_attempts: u32, responses: bool, caller: Option<&str>) -> Self {
        let log = Arc::new(Log::default());
        log.left
            .lock()
            .unwrap()
            .extend(script.lines().map(str::trim).filter(|line| !line.is_empty()).map(str::to_owned));
        let cancellation = CancellationToken::new();
        let location =
            Location { region: Some("eu-west-1".to_owned()), account: None, caller: caller.map(str::to_owned) };
        let client = Client::new(
            Script { log: log.clone() },
            location,
            Arc::new(Display { log: log.clone(), responses }),
            cancellation.clone(),
            max_attempts,
        );
        Self { client, cancellation, log, started: Instant::now(), records: Arc::default() }
    }

    /// Returns the calls so far and asserts that the script is exhausted.
    #[track_caller]
    pub fn calls(&self) -> String {
        let left = self.log.left.lock().unwrap().clone();
        assert!(left.is_empty(), "unused script lines: {left:?}");
        self.log.calls.lock().unwrap().join(" ")
    }

    /// The number of distinct client tokens.
    pub fn distinct_tokens(&self) -> usize {
        let mut tokens = self.log.tokens.lock().unwrap().clone();
        tokens.sort();
        tokens.dedup();
        tokens.len()
    }

    /// The client tokens that were sent, in order.
    pub fn client_tokens(&self) -> Vec<String> {
        self.log.tokens.lock().unwrap().clone()
    }

    /// The request token of each poll.
    pub fn polled(&self) -> Vec<String> {
        self.log.polled.lock().unwrap().clone()
    }

    pub fn notices(&self) -> Vec<String> {
        self.log.notices.lock().unwrap().clone()
    }

    /// Elapsed virtual seconds.
    pub fn seconds(&self) -> f64 {
        self.started.elapsed().as_secs_f64()
    }
}

pub fn operation(deadline: Duration) -> Operation<'static> {
    Operation { urn: URN, type_name: "AWS::SQS::Queue", deadline, secrets: Some(&NO_SECRETS) }
}

impl Script {
    /// Takes the next line, which must be for `call`.
    async fn next(&self, call: &'static str, name: &'static str) -> Result<String, RequestError> {
        self.log.calls.lock().unwrap().push(call.to_owned());
        let line = self.log.left.lock().unwrap().pop_front();
        let line = line.unwrap_or_else(|| panic!("unexpected {call} after the end of the script"));
        let (expected, mut response) = line.split_once(' ').unwrap();
        assert_eq!(call, expected, "another call was expected");

        if let Some((pause, late)) = response.strip_prefix('~').and_then(|response| response.split_once(' ')) {
            tokio::time::sleep(Duration::from_millis(pause.parse().unwrap())).await;
            response = late;
        }

        let error = |kind, message: &str, transient| RequestError {
            kind,
            call: name,
            message: message.to_owned(),
            request_id: None,
            transient,
            // A message `names TOKEN` sets the error's request token.
            request_token: message.strip_prefix("names ").map(str::to_owned),
        };
        match response {
            "..." => std::future::pending().await,
            "?" => Err(error(CloudErrorKind::Unreachable, "no answer", true)),
            _ => match response.strip_prefix('!') {
                Some(exception) => {
                    let (code, message) = exception.split_once('#').unwrap_or((exception, "no"));
                    let transient = code == "ThrottlingException";
                    Err(error(CloudErrorKind::Service { code: code.to_owned() }, message, transient))
                }
                None => Ok(response.to_owned()),
            },
        }
    }
}

impl Api for Script {
    async fn submit(&self, _: &str, mutation: Mutation<'_>, token: &str) -> Result<Event, RequestError> {
        self.log.tokens.lock().unwrap().push(token.to_owned());
        let call = match mutation {
            Mutation::Create { .. } => "create",
            Mutation::Update { .. } => "update",
            Mutation::Delete { .. } => "delete",
        };
        self.next(call, mutation.call()).await.map(|response| event(&response))
    }

    async fn status(&self, token: &str) -> Result<Event, RequestError> {
        self.log.polled.lock().unwrap().push(token.to_owned());
        self.next("status", "GetResourceRequestStatus").await.map(|response| event(&response))
    }

    async fn get(&self, _: &str, _: &str) -> Result<(Option<String>, String), RequestError> {
        self.next("get", "GetResource").await.map(|model| (None, model))
    }

    async fn requests(&self) -> Result<Vec<Event>, RequestError> {
        let response = self.next("requests", "ListResourceRequests").await?;
        Ok(response.split_whitespace().filter(|text| *text != "none").map(request_in_progress).collect())
    }

    async fn cancel(&self, _: &str) -> Result<(), RequestError> {
        self.next("cancel", "CancelResourceRequest").await.map(drop)
    }
}

fn event(text: &str) -> Event {
    let (text, message) = text.split_once('#').map_or((text, None), |(text, message)| (text, Some(message.to_owned())));
    let (text, retry_after) = text.split_once('+').map_or((text, None), |(text, after)| (text, after.parse().ok()));
    let (text, code) = text.split_once('/').map_or((text, None), |(text, code)| (text, Some(code.to_owned())));
    let (status, identifier) = text.split_once('@').map_or((text, None), |(status, id)| (status, Some(id.to_owned())));
    let hook = Hook { name: "Acme::Guard".to_owned(), status: "HOOK_FAILED".to_owned(), ..Hook::default() };
    let hooks = match message.as_deref() {
        Some("hook") => vec![hook],
        Some("warning hook") => {
            vec![Hook { failure_mode: "WARN".to_owned(), message: "not tagged".to_owned(), ..hook }]
        }
        _ => Vec::new(),
    };
    Event {
        request_token: Some("r-1".to_owned()),
        identifier,
        code,
        message,
        retry_after: retry_after.map(Duration::from_secs),
        hooks,
        ..Event::new(Status::parse(status))
    }
}

fn request_in_progress(text: &str) -> Event {
    let (operation, rest) = text.split_once('@').unwrap();
    let (identifier, token) = rest.split_once('=').unwrap();
    Event {
        type_name: Some("AWS::SQS::Queue".to_owned()),
        operation: Some(operation.to_owned()),
        identifier: Some(identifier.to_owned()),
        ..Event::in_progress(token)
    }
}

struct Display {
    log: Arc<Log>,
    responses: bool,
}

impl Notices for Display {
    fn show<'a>(&'a self, _: NoticeKind, urn: &'a str, text: &'a str) -> Pin<Box<dyn Future<Output = ()> + Send + 'a>> {
        assert_eq!(urn, URN);
        self.log.notices.lock().unwrap().push(text.to_owned());
        if self.responses { Box::pin(std::future::ready(())) } else { Box::pin(std::future::pending()) }
    }
}
