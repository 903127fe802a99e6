//! Records the Create and Update events of custom resources.
//!
//! A function has no client token, so an event cannot be resumed. But if the process dies before it responds to the
//! engine, the function may create a resource that no state lists. The next run reports the entry once, with the
//! physical id or else the response's location.

use super::{Entry, Journal, Outcome};

/// Stands in for the type name of an entry.
const EVENT: &str = "CustomResourceEvent";

impl Journal {
    /// Persists an event before it is sent. `response` is where the function uploads its response.
    pub fn begin_event(&self, urn: &str, request_id: &str, response: &str) {
        let mut entry = Entry::new(&key(urn, request_id), EVENT, request_id, "", self.now());
        // An event has no request token, so that field holds the location of the response.
        entry.request_token = Some(response.to_owned());
        self.begin(entry);
    }

    /// Persists the physical id of a response, which is deleted from the bucket next.
    pub fn note_response(&self, urn: &str, request_id: &str, physical_id: &str) {
        self.note(&key(urn, request_id), None, Some(physical_id));
    }

    /// Removes an event whose outcome is being returned to the engine.
    pub fn end_event(&self, urn: &str, request_id: &str) {
        self.end(&key(urn, request_id), Outcome::Nothing);
    }

    /// Removes an abandoned entry if it is an event, and returns its warning.
    pub(super) fn report_event(&self, entry: &Entry) -> Option<String> {
        let (urn, request_id) = entry.urn.rsplit_once(' ').filter(|_| entry.type_name == EVENT)?;
        let mut cache = self.cache()?;
        let key = cache.key(entry);
        self.remove(&mut cache, &key);
        let outcome = match &entry.identifier {
            Some(id) => format!("the function responded with the physical id {id}"),
            None => format!("a response at {} names the physical id", entry.request_token.as_deref()?),
        };
        Some(format!(
            "an event for {urn} was interrupted at {} (request {request_id}); {outcome}; if the state does not have \
             that id, delete its resource manually",
            super::decide::time(entry.began)
        ))
    }
}

/// The URN of an entry's resource.
pub(super) fn resource(entry: &Entry) -> &str {
    entry.urn.rsplit_once(' ').filter(|_| entry.type_name == EVENT).map_or(&entry.urn, |(urn, _)| urn)
}

/// One call can send several events, and a later run's events must not replace an entry before it is reported.
fn key(urn: &str, request_id: &str) -> String {
    format!("{urn} {request_id}")
}
