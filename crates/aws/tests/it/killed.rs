//! A create that is killed at any moment, even repeatedly, produces and reports exactly one resource.
//!
//! The fake service generates identifiers, so only the client token can deduplicate requests. Uses a virtual clock.

use std::collections::BTreeMap;
use std::path::Path;
use std::pin::Pin;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use aws::cloud_control::api::{Api, Mutation, RequestError};
use aws::cloud_control::client::Client;
use aws::cloud_control::failure::Location;
use aws::cloud_control::notices::{NoticeKind, Notices};
use aws::journal::{Journal, Outcome, Place};
use aws::records::ClientRecords;
use lifecycle::cloud::{CloudControl, CloudErrorKind, Event, Status};
use lifecycle::state::Outline;
use serde_json::json;
use tokio::time::{Instant, sleep};
use tokio_util::sync::CancellationToken;

use super::script::{URN, operation};

const HOUR: Duration = Duration::from_secs(3600);
/// One-way network latency.
const LATENCY: Duration = Duration::from_millis(60);
const CREATE_DURATION: Duration = Duration::from_secs(3);

/// One accepted request.
#[derive(Clone)]
struct Request {
    accepted: Instant,
    document: String,
    /// The resource that it creates, or `None` if it is throttled.
    resource: Option<String>,
}

#[derive(Clone, Default)]
struct Service(Arc<Mutex<State>>);

#[derive(Default)]
struct State {
    /// By client token, which is the request token too.
    requests: BTreeMap<String, Request>,
    /// The number of initial requests to throttle.
    throttled: usize,
}

impl Service {
    fn throttling(throttled: usize) -> Self {
        Self(Arc::new(Mutex::new(State { throttled, ..State::default() })))
    }

    /// Resources whose creation has started.
    fn resources(&self) -> Vec<String> {
        self.0.lock().unwrap().requests.values().filter_map(|request| request.resource.clone()).collect()
    }

    fn event(&self, token: &str) -> Event {
        let request = self.0.lock().unwrap().requests[token].clone();
        let running = request.accepted.elapsed();
        let status = match (running < CREATE_DURATION, &request.resource) {
            (true, _) => Status::InProgress,
            (false, Some(_)) => Status::Success,
            (false, None) => Status::Failed,
        };
        Event {
            code: (status == Status::Failed).then(|| "Throttling".to_owned()),
            // The identifier is known only when the handler is half done.
            identifier: request.resource.filter(|_| running >= CREATE_DURATION / 2),
            request_token: Some(token.to_owned()),
            ..Event::new(status)
        }
    }
}

impl Api for Service {
    async fn submit(&self, _: &str, mutation: Mutation<'_>, token: &str) -> Result<Event, RequestError> {
        let Mutation::Create { desired } = mutation else { panic!("only creates are sent") };
        sleep(LATENCY).await;
        {
            let mut state = self.0.lock().unwrap();
            let number = state.requests.len();
            let throttled = number < state.throttled;
            let request = state.requests.entry(token.to_owned()).or_insert_with(|| Request {
                accepted: Instant::now(),
                document: desired.to_owned(),
                resource: (!throttled).then(|| format!("q-{number}")),
            });
            assert_eq!(request.document, desired, "the same token with another document");
        }
        sleep(LATENCY).await;
        Ok(self.event(token))
    }

    async fn status(&self, token: &str) -> Result<Event, RequestError> {
        sleep(LATENCY).await;
        let event = self.event(token);
        sleep(LATENCY).await;
        Ok(event)
    }

    async fn get(&self, _: &str, identifier: &str) -> Result<(Option<String>, String), RequestError> {
        sleep(LATENCY * 2).await;
        assert!(self.resources().iter().any(|resource| resource == identifier));
        Ok("{}".to_owned()).map(|model| (None, model))
    }

    async fn requests(&self) -> Result<Vec<Event>, RequestError> {
        Err(RequestError {
            kind: CloudErrorKind::Service { code: "AccessDeniedException".to_owned() },
            call: "ListResourceRequests",
            message: "no".to_owned(),
            request_id: None,
            transient: false,
            request_token: None,
        })
    }

    async fn cancel(&self, _: &str) -> Result<(), RequestError> {
        Ok(())
    }
}

struct Silent;

impl Notices for Silent {
    fn show<'a>(&'a self, _: NoticeKind, _: &'a str, _: &'a str) -> Pin<Box<dyn Future<Output = ()> + Send + 'a>> {
        Box::pin(std::future::ready(()))
    }
}

/// Simulates a new process, with its own client and a journal loaded from `folder`.
async fn create(service: Service, folder: &Path) -> String {
    let place = Place::default();
    let records = ClientRecords::open(Some(folder.to_owned()), &place, &place, || Duration::from_secs(1_000_000));
    let (notices, never) = (Arc::new(Silent), CancellationToken::new());
    let client = Client::new(service, Location::default(), notices, never, 25).with_records(Arc::new(records));
    client.create(&operation(HOUR), &json!({"Size": 1}), &Outline::default()).await.0.unwrap().identifier
}

/// 250 kill times that span a create, including throttled retries.
fn moments() -> impl Iterator<Item = Duration> {
    (0..250).map(|index| Duration::from_millis(index * 31))
}

#[tokio::test(start_paused = true)]
async fn create_killed_at_any_moment_yields_one_resource() {
    for throttled in [0, 1, 2] {
        for moment in moments() {
            let folder = tempfile::tempdir().unwrap();
            let service = Service::throttling(throttled);
            // Kill two runs at different times. A run that answers the engine is the last one.
            let mut reported = None;
            for limit in [moment, moment / 2, HOUR] {
                if reported.is_none() {
                    reported = tokio::time::timeout(limit, create(service.clone(), folder.path())).await.ok();
                }
            }
            assert_eq!(service.resources(), [reported.unwrap()], "killed after {moment:?}, {throttled} throttled");
        }
    }
}

#[tokio::test(start_paused = true)]
async fn orphaned_and_new_process_yield_one_resource() {
    for throttled in [0, 1, 2] {
        // The next run starts before the orphan has finished. A finished create is reported instead of resumed.
        for moment in moments().filter(|moment| *moment < CREATE_DURATION * (throttled as u32 + 1)) {
            let folder = tempfile::tempdir().unwrap();
            let service = Service::throttling(throttled);
            let next = async {
                sleep(moment).await;
                create(service.clone(), folder.path()).await
            };
            let (orphan, next) = tokio::join!(create(service.clone(), folder.path()), next);
            assert_eq!(orphan, next, "the engine was killed after {moment:?}, {throttled} throttled");
            assert_eq!(service.resources(), [next], "the engine was killed after {moment:?}, {throttled} throttled");
        }
    }
}

#[tokio::test(start_paused = true)]
async fn without_a_journal_kills_cause_duplicates() {
    // Control: the fake service can produce duplicates.
    let service = Service::throttling(0);
    for folder in [tempfile::tempdir().unwrap(), tempfile::tempdir().unwrap()] {
        let _ = tokio::time::timeout(Duration::from_secs(1), create(service.clone(), folder.path())).await;
    }
    assert_eq!(service.resources().len(), 2);
    // A cleared entry lets the next process start over.
    let folder = tempfile::tempdir().unwrap();
    let _ = tokio::time::timeout(Duration::from_secs(1), create(service.clone(), folder.path())).await;
    let journal = Journal::open(folder.path().to_owned(), &Place::default(), &Place::default(), || {
        Duration::from_secs(1_000_000)
    });
    assert!(journal.unfinished(URN).is_some());
    journal.end(URN, Outcome::Nothing);
    assert!(journal.unfinished(URN).is_none());
}
