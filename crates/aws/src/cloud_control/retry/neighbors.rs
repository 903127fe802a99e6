//! Resources that this process created, updated or deleted so recently that AWS may not see the change everywhere.
//!
//! The engine starts the next request as soon as a handler reports success. A transit gateway is then deleted while EC2 still
//! lists its attachment, and fails with "non-deleted VPC Attachments". Such a failure is retried for a bounded time, but only if a
//! recent change can explain it: the same message is final when a foreign attachment causes it.

use std::collections::HashMap;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use lifecycle::cloud::message_patterns::{
    DELETION_PROTECTED, DENIALS, INVALID_MODEL, NOT_SEEN_YET, STILL_IN_USE, STILL_TAKEN, USED_BY_LISTENER, contains_any,
};
use lifecycle::cloud::{ErrorClass, Operation};
use lifecycle::model::writes;
use tokio::time::Instant;

use super::{PROPAGATION_WINDOW, Retry, SHORT_WINDOW, is_handler_crash};
use crate::cloud_control::api::Mutation;
use crate::cloud_control::model;

/// How long before a call a change counts as recent.
const MAX_AGE: Duration = Duration::from_secs(120);
/// Network interfaces, attachments and associations take minutes to disappear.
const RELEASE_WINDOW: Duration = Duration::from_secs(180);
/// A Network Load Balancer releases what a deleted listener used after up to five minutes:
/// <https://github.com/go-to-k/cdkd/issues/9831>.
const LISTENER_RELEASE_WINDOW: Duration = Duration::from_secs(360);

#[derive(Debug, Default)]
pub(crate) struct Neighbors(Mutex<Changes>);

#[derive(Debug, Default)]
struct Changes {
    /// The times of creation and deletion, by the [`names`] in each identifier.
    created: HashMap<String, Instant>,
    deleted: HashMap<String, Instant>,
    /// The URNs of deleted resources, which a replacement creates next.
    vacated: HashMap<String, Instant>,
    /// The latest delete or update. Either can release another resource.
    released: Option<Instant>,
}

/// A request that was rejected or that failed in its handler.
#[derive(Clone, Copy)]
pub(crate) struct FailedRequest<'a> {
    pub(crate) operation: &'a Operation<'a>,
    pub(crate) mutation: Mutation<'a>,
    pub(crate) code: &'a str,
    pub(crate) message: &'a str,
    /// The start of the call, so that a slow handler does not outlast the change that explains its failure.
    pub(crate) started: Instant,
}

impl Neighbors {
    pub(crate) fn created(&self, identifier: &str) {
        self.changes().created.extend(names(identifier).map(|name| (name.to_owned(), Instant::now())));
    }

    pub(crate) fn updated(&self) {
        self.changes().released = Some(Instant::now());
    }

    pub(crate) fn deleted(&self, urn: &str, identifier: &str) {
        let (mut changes, now) = (self.changes(), Instant::now());
        changes.deleted.extend(names(identifier).map(|name| (name.to_owned(), now)));
        changes.vacated.insert(urn.to_owned(), now);
        changes.released = Some(now);
    }

    /// Returns the policy for a failure that a recent change may explain.
    pub(crate) fn verdict(&self, failed: FailedRequest<'_>) -> Retry {
        let FailedRequest { mutation, message, .. } = failed;
        let Some(class) = failed.stale_class() else { return Retry::No };
        let changes = self.changes();
        let window = match mutation {
            Mutation::Delete { .. } => changes.delete_window(failed, class),
            // In an update, the updated resource itself may be the missing one.
            Mutation::Update { .. } if class == ErrorClass::NotFound && !failed.mentions(&changes.created, message) => {
                None
            }
            Mutation::Create { desired: request } | Mutation::Update { patch: request, .. } => changes
                .missing_window(failed, class, request)
                .or_else(|| changes.conflict_window(failed, class, request)),
        };
        window.map_or(Retry::No, Retry::Within)
    }

    /// Whether a rejection names a resource that this process just created, and is not a collision.
    pub(crate) fn blames_a_new_resource(&self, failed: FailedRequest<'_>) -> bool {
        failed.stale_class().is_some_and(|class| class != ErrorClass::AlreadyExists)
            && failed.mentions(&self.changes().created, failed.message)
    }

    /// Whether a create has crashed as its type does while the role of a new parent spreads. Its name then keeps a
    /// second request from duplicating the resource.
    pub(crate) fn explains_crash(&self, failed: FailedRequest<'_>) -> bool {
        let Mutation::Create { desired } = failed.mutation else { return false };
        let Some(parent) = writes::crashes_under_new_parent(failed.operation.type_name) else { return false };
        let desired = model::parse(desired).unwrap_or_default();
        is_handler_crash(failed.code)
            && desired["Name"].is_string()
            && desired[parent].as_str().is_some_and(|parent| failed.mentions(&self.changes().created, parent))
    }

    fn changes(&self) -> MutexGuard<'_, Changes> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Changes {
    /// For a resource that a deleted or changed one still seems to use.
    fn delete_window(&self, failed: FailedRequest<'_>, class: ErrorClass) -> Option<Duration> {
        if class == ErrorClass::NotFound || contains_any(failed.message, DELETION_PROTECTED) {
            return None;
        }
        let is_in_use = class == ErrorClass::ResourceConflict || contains_any(failed.message, STILL_IN_USE);
        let may_be_released = is_in_use && failed.is_recent(self.released.as_ref());
        if may_be_released && contains_any(failed.message, USED_BY_LISTENER) {
            return Some(LISTENER_RELEASE_WINDOW);
        }
        if failed.mentions(&self.deleted, failed.message) {
            return Some(RELEASE_WINDOW);
        }
        may_be_released.then_some(PROPAGATION_WINDOW)
    }

    /// For a reference to a new resource.
    fn missing_window(&self, failed: FailedRequest<'_>, class: ErrorClass, request: &str) -> Option<Duration> {
        if class != ErrorClass::NotFound && !contains_any(failed.message, NOT_SEEN_YET) {
            return None;
        }
        if failed.mentions(&self.created, failed.message) {
            return Some(PROPAGATION_WINDOW);
        }
        failed.mentions(&self.created, request).then_some(SHORT_WINDOW)
    }

    /// For a name, range or priority that a deleted resource had.
    fn conflict_window(&self, failed: FailedRequest<'_>, class: ErrorClass, request: &str) -> Option<Duration> {
        let is_replacement = failed.is_recent(self.vacated.get(failed.operation.urn));
        let is_conflict = class == ErrorClass::ResourceConflict || contains_any(failed.message, STILL_TAKEN);
        match class {
            // Only the deleted resource's name can become free; a collision on any other name is permanent.
            ErrorClass::AlreadyExists if is_replacement && failed.mentions(&self.deleted, request) => {
                Some(PROPAGATION_WINDOW)
            }
            ErrorClass::AlreadyExists => None,
            _ if is_conflict && (is_replacement || failed.mentions(&self.deleted, failed.message)) => {
                Some(PROPAGATION_WINDOW)
            }
            _ => None,
        }
    }
}

impl FailedRequest<'_> {
    /// The class of the error, if the state of another resource can cause it.
    fn stale_class(self) -> Option<ErrorClass> {
        let class = if self.code.is_empty() { ErrorClass::GeneralService } else { ErrorClass::of(self.code) };
        let may_be_stale = matches!(
            class,
            ErrorClass::AlreadyExists
                | ErrorClass::GeneralService
                | ErrorClass::InvalidRequest
                | ErrorClass::NotFound
                | ErrorClass::ResourceConflict
        );
        (may_be_stale && !contains_any(self.message, DENIALS) && !contains_any(self.message, INVALID_MODEL))
            .then_some(class)
    }

    fn is_recent(self, change: Option<&Instant>) -> bool {
        change.is_some_and(|time| *time + MAX_AGE > self.started)
    }

    /// Whether `text` refers to one of the recent `changes`, other than by the identifier of the request itself.
    fn mentions(self, changes: &HashMap<String, Instant>, text: &str) -> bool {
        let own: Vec<_> = names(self.mutation.identifier().unwrap_or_default()).collect();
        words(text).any(|word| self.is_recent(changes.get(word)) && !own.contains(&word))
    }
}

/// The last word of each part of an identifier. Messages and requests have it in a name, an ARN or a URL.
fn names(identifier: &str) -> impl Iterator<Item = &str> {
    // A short number, such as a revision or a prefix length, identifies nothing.
    let is_name = |word: &&str| word.len() > 3 || !word.bytes().all(|byte| byte.is_ascii_digit());
    identifier.split('|').filter_map(move |part| words(part).filter(is_name).last())
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    let words = text.split(|c: char| !c.is_ascii_alphanumeric() && !"_.-".contains(c));
    words.map(|word| word.trim_end_matches('.')).filter(|word| !word.is_empty())
}
