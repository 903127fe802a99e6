//! Stores unfinished listings under their continuation tokens, bounded in number and age.

use std::collections::VecDeque;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use tokio::sync::{Mutex as AsyncMutex, OwnedMutexGuard};
use tokio::time::Instant;

use super::{Cursor, Query};
use crate::model::requests::{Code, Failure};

const IDLE_TIMEOUT: Duration = Duration::from_secs(5 * 60);
const MAX_SESSIONS: usize = 1024;

/// Unfinished listings, least recently used first.
#[derive(Default)]
pub(crate) struct Sessions(Mutex<VecDeque<Entry>>);

struct Entry {
    token: String,
    last_used: Instant,
    /// Locked while a call uses the session.
    session: Arc<AsyncMutex<Session>>,
}

pub(super) struct Session {
    pub cursor: Cursor,
    pub returned: usize,
    limit: Option<usize>,
    token: String,
}

impl Session {
    /// Returns how many more identifiers the limit allows.
    pub(super) fn remaining(&self) -> Option<usize> {
        self.limit.map(|limit| limit.saturating_sub(self.returned))
    }
}

impl Sessions {
    /// Starts a session. It is stored only when it is suspended.
    pub(super) async fn start(query: Query, limit: Option<usize>) -> OwnedMutexGuard<Session> {
        let token = uuid::Uuid::new_v4().simple().to_string();
        Arc::new(AsyncMutex::new(Session { cursor: Cursor::new(query), returned: 0, limit, token })).lock_owned().await
    }

    pub(super) fn resume(
        &self,
        token: &str,
        query: &Query,
        limit: Option<usize>,
    ) -> Result<OwnedMutexGuard<Session>, Failure> {
        let session = self.unexpired().iter().find(|entry| entry.token == token).map(|entry| entry.session.clone());
        let session = session.ok_or_else(|| {
            Failure::invalid_argument("invalid or expired continuation_token; restart the listing without a token")
        })?;
        let session = session.try_lock_owned().map_err(|_| Failure::Refused {
            code: Code::FailedPrecondition,
            message: "continuation_token is already in use".to_owned(),
        })?;
        let differences = [
            ("resource type", session.cursor.query.resource.token() != query.resource.token()),
            ("query", session.cursor.query.model != query.model),
            ("limit", session.limit != limit),
        ];
        match differences.into_iter().find(|(_, differs)| *differs) {
            Some((field, _)) => {
                Err(Failure::invalid_argument(format!("continuation_token was created for a different {field}")))
            }
            None => Ok(session),
        }
    }

    /// Stores the session and returns its continuation token, or drops it if the listing is complete.
    pub(super) fn suspend(&self, session: OwnedMutexGuard<Session>) -> Option<String> {
        let mut entries = self.unexpired();
        entries.retain(|entry| entry.token != session.token);
        if session.cursor.is_finished() || session.remaining() == Some(0) {
            return None;
        }
        if entries.len() >= MAX_SESSIONS {
            entries.pop_front();
        }
        let token = session.token.clone();
        entries.push_back(Entry {
            token: token.clone(),
            last_used: Instant::now(),
            session: OwnedMutexGuard::mutex(&session).clone(),
        });
        Some(token)
    }

    fn unexpired(&self) -> MutexGuard<'_, VecDeque<Entry>> {
        let mut entries = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        while entries.pop_front_if(|entry| entry.last_used.elapsed() >= IDLE_TIMEOUT).is_some() {}
        entries
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn query() -> Query {
        Query {
            resource: crate::model::dynamic_type::intern(&metadata::model::Resource::default()).unwrap(),
            model: None,
        }
    }

    async fn open(sessions: &Sessions) -> String {
        sessions.suspend(Sessions::start(query(), None).await).unwrap()
    }

    fn resume_error(sessions: &Sessions, token: &str) -> Option<String> {
        sessions.resume(token, &query(), None).err().map(|error| error.to_string())
    }

    #[tokio::test(start_paused = true)]
    async fn list_sessions_are_bounded_in_number_and_age() {
        let sessions = Sessions::default();
        let (oldest, second) = (open(&sessions).await, open(&sessions).await);
        for _ in 1..MAX_SESSIONS {
            open(&sessions).await;
        }
        assert!(resume_error(&sessions, &oldest).unwrap().starts_with("invalid or expired"));
        assert_eq!(resume_error(&sessions, &second), None);
        tokio::time::advance(IDLE_TIMEOUT).await;
        assert!(resume_error(&sessions, &second).unwrap().starts_with("invalid or expired"));
        assert!(sessions.unexpired().is_empty());
    }

    #[tokio::test]
    async fn session_serves_one_call_at_a_time_and_survives_a_dropped_call() {
        let sessions = Sessions::default();
        let token = open(&sessions).await;
        let call = sessions.resume(&token, &query(), None).unwrap();
        assert_eq!(resume_error(&sessions, &token).unwrap(), "continuation_token is already in use");
        drop(call);
        assert_eq!(resume_error(&sessions, &token), None);
    }
}
