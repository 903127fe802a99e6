//! Stores the positions of listings under their continuation tokens, bounded in number and age.

use std::collections::VecDeque;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use lifecycle::Failure;
use tokio::time::Instant;

use super::{Cursor, ListResponse, Query};

const IDLE_TIMEOUT: Duration = Duration::from_secs(5 * 60);
const MAX_POSITIONS: usize = 1024;
/// The latest responses are repeated from memory. An older page is rebuilt from its position, which may call AWS.
const MAX_RESPONSES: usize = 16;

/// The positions and latest responses of listings.
#[derive(Default)]
pub(crate) struct Sessions(Mutex<Store>);

#[derive(Default)]
struct Store {
    /// Least recently used first.
    entries: VecDeque<Entry>,
    /// By continuation token and page size, oldest first.
    responses: VecDeque<(String, Option<usize>, ListResponse)>,
}

struct Entry {
    token: String,
    last_used: Instant,
    position: Position,
    /// Whether the page at this position has been returned.
    is_served: bool,
}

#[derive(Clone)]
pub(super) struct Position {
    pub cursor: Cursor,
    pub returned: usize,
    pub limit: Option<usize>,
}

impl Position {
    /// Returns how many more identifiers the limit allows.
    pub(super) fn remaining(&self) -> Option<usize> {
        self.limit.map(|limit| limit.saturating_sub(self.returned))
    }
}

impl Store {
    fn response(&self, token: &str, page_size: Option<usize>) -> Option<ListResponse> {
        let found = self.responses.iter().find(|(other, size, _)| other == token && *size == page_size);
        found.map(|(_, _, response)| response.clone())
    }
}

impl Sessions {
    /// Returns the position of a token, and the response if the same request was served recently.
    pub(super) fn resume(
        &self,
        token: &str,
        query: &Query,
        page_size: Option<usize>,
    ) -> Result<(Position, Option<ListResponse>), Failure> {
        let mut store = self.unexpired();
        let index = store.entries.iter().position(|entry| entry.token == token);
        let entry = index.and_then(|index| store.entries.remove(index)).ok_or_else(|| {
            Failure::invalid_argument("invalid or expired continuation_token; restart the listing without a token")
        })?;
        let position = entry.position.clone();
        store.entries.push_back(Entry { last_used: Instant::now(), ..entry });
        let differences = [
            ("resource type", position.cursor.query.resource.token() != query.resource.token()),
            ("query", position.cursor.query.model != query.model),
        ];
        match differences.into_iter().find(|(_, differs)| *differs) {
            Some((field, _)) => {
                Err(Failure::invalid_argument(format!("continuation_token was created for a different {field}")))
            }
            None => Ok((position, store.response(token, page_size))),
        }
    }

    /// Stores the response to a request. Of concurrent equal requests, all get the first response.
    pub(super) fn record(&self, token: &str, page_size: Option<usize>, response: ListResponse) -> ListResponse {
        let mut store = self.unexpired();
        if let Some(first) = store.response(token, page_size) {
            return first;
        }
        if let Some(entry) = store.entries.iter_mut().find(|entry| entry.token == token) {
            entry.is_served = true;
        }
        if store.responses.len() >= MAX_RESPONSES {
            store.responses.pop_front();
        }
        store.responses.push_back((token.to_owned(), page_size, response.clone()));
        response
    }

    /// Stores a position and returns its continuation token, unless the listing is complete.
    pub(super) fn suspend(&self, position: Position) -> Option<String> {
        if position.cursor.is_finished() || position.remaining() == Some(0) {
            return None;
        }
        let entries = &mut self.unexpired().entries;
        if entries.len() >= MAX_POSITIONS {
            // The served pages of a long listing must not displace the next page of another.
            entries.remove(entries.iter().position(|entry| entry.is_served).unwrap_or(0));
        }
        let token = uuid::Uuid::new_v4().simple().to_string();
        entries.push_back(Entry { token: token.clone(), last_used: Instant::now(), position, is_served: false });
        Some(token)
    }

    fn unexpired(&self) -> MutexGuard<'_, Store> {
        let mut store = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        while store.entries.pop_front_if(|entry| entry.last_used.elapsed() >= IDLE_TIMEOUT).is_some() {}
        store
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn query() -> Query {
        Query { resource: lifecycle::model::intern_type(&metadata::model::Resource::default()).unwrap(), model: None }
    }

    fn open(sessions: &Sessions) -> String {
        sessions.suspend(Position { cursor: Cursor::new(query()), returned: 0, limit: None }).unwrap()
    }

    fn resume_error(sessions: &Sessions, token: &str) -> Option<String> {
        sessions.resume(token, &query(), None).err().map(|error| error.to_string())
    }

    #[tokio::test(start_paused = true)]
    async fn list_sessions_are_bounded_in_number_and_age() {
        let sessions = Sessions::default();
        let (oldest, second) = (open(&sessions), open(&sessions));
        for _ in 1..MAX_POSITIONS {
            open(&sessions);
        }
        assert!(resume_error(&sessions, &oldest).unwrap().starts_with("invalid or expired"));
        assert_eq!(resume_error(&sessions, &second), None);
        tokio::time::advance(IDLE_TIMEOUT).await;
        assert!(resume_error(&sessions, &second).unwrap().starts_with("invalid or expired"));
        assert!(sessions.unexpired().entries.is_empty());
    }

    #[tokio::test]
    async fn long_listing_does_not_displace_a_waiting_one() {
        let sessions = Sessions::default();
        let waiting = open(&sessions);
        for _ in 0..MAX_POSITIONS {
            sessions.record(&open(&sessions), None, ListResponse { ids: Vec::new(), continuation_token: None });
        }
        assert_eq!(resume_error(&sessions, &waiting), None);
        assert_eq!(sessions.unexpired().responses.len(), MAX_RESPONSES);
    }
}
