//! Tracks running operations, to report them if the process is interrupted.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use lifecycle::advice;
use lifecycle::diagnostics::ProviderFlags;
use protocol::engine::EngineClient;

use super::RunRecords;

/// How long an engine that is shutting down may take to accept the last warnings.
const REPORT_TIMEOUT: Duration = Duration::from_millis(900);

/// The running operations of a process; clones share the list.
#[derive(Clone, Default)]
pub struct InFlight {
    list: Arc<Mutex<List>>,
}

#[derive(Default)]
struct List {
    next: u64,
    running: BTreeMap<u64, Running>,
    /// Determines whether the next run can resume a create.
    records: Option<Arc<RunRecords>>,
}

#[derive(Debug, Clone, Default)]
struct Running {
    method: &'static str,
    urn: String,
    request_token: Option<String>,
    identifier: Option<String>,
}

/// Keeps one operation on the list until it is dropped.
pub(super) struct Entry {
    inflight: InFlight,
    number: u64,
}

impl InFlight {
    /// The running operations in the order in which they began, for example `Create of urn:…`.
    pub fn names(&self) -> Vec<String> {
        self.lock().running.values().map(Running::name).collect()
    }

    /// Returns a shutdown warning for each running operation, with its request token, identifier and next step.
    pub fn shutdown_warnings(&self) -> Vec<String> {
        let list = self.lock();
        let resumes = |urn: &str| list.records.as_ref().is_some_and(|records| records.client.journal.can_resume(urn));
        let provider = list.records.as_ref().map(|records| records.client.flags.clone()).unwrap_or_default();
        list.running.values().map(|running| running.shutdown_warning(&provider, resumes(&running.urn))).collect()
    }

    /// Ends the run in the journal. Warns once about each resource that the state may lack: on stderr, and through the
    /// engine, which does not display a plugin's stderr.
    pub async fn finish_run(&self, engine: &EngineClient) {
        let records = self.lock().records.clone();
        let warnings = records.map(|records| records.finish()).unwrap_or_default().join("\n");
        if !warnings.is_empty() {
            tracing::warn!("{warnings}");
            let _ = tokio::time::timeout(REPORT_TIMEOUT, engine.warning("", &warnings)).await;
        }
    }

    pub(super) fn enter(&self, method: &'static str, urn: &str) -> Entry {
        let mut list = self.lock();
        let number = list.next;
        list.next += 1;
        list.running.insert(number, Running { method, urn: urn.to_owned(), ..Running::default() });
        Entry { inflight: self.clone(), number }
    }

    /// Records the request token and identifier of the mutation running on `urn`.
    pub(crate) fn observe(&self, urn: &str, request_token: Option<&str>, identifier: Option<&str>) {
        let mut list = self.lock();
        for running in list.running.values_mut().filter(|running| running.urn == urn && running.method != "Read") {
            let update = |reported: Option<&str>, known: &mut Option<String>| {
                if reported.is_some() && known.as_deref() != reported {
                    *known = reported.map(str::to_owned);
                }
            };
            update(request_token, &mut running.request_token);
            update(identifier, &mut running.identifier);
        }
    }

    pub(crate) fn set_records(&self, records: Arc<RunRecords>) {
        self.lock().records = Some(records);
    }

    /// Ends and drops the records of a run that was canceled or whose engine has exited.
    pub(crate) fn release_records(&self, records: &Arc<RunRecords>) {
        self.lock().records.take_if(|current| Arc::ptr_eq(current, records));
        for warning in records.finish() {
            tracing::warn!("{warning}");
        }
    }

    fn lock(&self) -> std::sync::MutexGuard<'_, List> {
        self.list.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Running {
    fn name(&self) -> String {
        format!("{} of {}", self.method, self.urn)
    }

    fn shutdown_warning(&self, provider: &ProviderFlags, resumes: bool) -> String {
        let named = |what: &str, value: &Option<String>| {
            value.as_ref().map(|value| format!("{what} {value}")).into_iter().collect::<Vec<_>>()
        };
        let known = [named("request token", &self.request_token), named("identifier", &self.identifier)].concat();
        let known = if known.is_empty() { String::new() } else { format!(": {}", known.join(", ")) };
        let next = advice::interrupted_step(
            provider,
            self.method,
            &self.urn,
            resumes,
            self.request_token.as_deref(),
            self.identifier.as_deref(),
        );
        format!("{} was interrupted{known}; {next}", self.name())
    }
}

impl Drop for Entry {
    fn drop(&mut self) {
        self.inflight.lock().running.remove(&self.number);
    }
}

#[cfg(test)]
mod tests {
    use aws::journal::{self, Place};

    use super::*;

    #[test]
    fn operations_are_tracked_until_dropped() {
        let inflight = InFlight::default();
        let first = inflight.enter("Create", "a");
        let second = inflight.enter("Delete", "b");
        assert_eq!(inflight.names(), ["Create of a", "Delete of b"]);
        drop(first);
        assert_eq!(inflight.names(), ["Delete of b"]);
        drop(second);
        assert!(inflight.names().is_empty() && inflight.shutdown_warnings().is_empty());
    }

    #[test]
    fn shutdown_warnings_name_the_request_and_next_step() {
        let inflight = InFlight::default();
        let _create = inflight.enter("Create", "urn:a");
        let _update = inflight.enter("Update", "urn:b");
        let _read = inflight.enter("Read", "urn:b");
        assert_eq!(
            inflight.shutdown_warnings(),
            [
                "Create of urn:a was interrupted; check the outcome with:\n    \
                 aws cloudcontrol list-resource-requests --region <REGION>\n  \
                 If the request succeeded and the state lacks the resource, import it:\n    \
                 pulumi import",
                "Update of urn:b was interrupted; run `pulumi refresh --stack <STACK>`, then retry; the provider will \
                 wait for the request if it is still running",
                "Read of urn:b was interrupted; run the command again",
            ]
        );

        inflight.observe("urn:a", Some("r-1"), None);
        inflight.observe("urn:b", Some("r-2"), Some("b"));
        inflight.observe("urn:c", Some("r-3"), Some("c"));
        // A later event may omit fields.
        inflight.observe("urn:a", None, Some("a"));
        let warnings = inflight.shutdown_warnings();
        assert_eq!(
            warnings[0],
            "Create of urn:a was interrupted: request token r-1, identifier a; check the outcome with:\n    \
             aws cloudcontrol get-resource-request-status --request-token r-1 --region <REGION>\n  \
             If the request succeeded and the state lacks the resource, import it:\n    \
             pulumi import"
        );
        assert!(
            warnings[1].starts_with("Update of urn:b was interrupted: request token r-2, identifier b; run `pulumi")
        );
        assert_eq!(warnings[2], "Read of urn:b was interrupted; run the command again");

        // A disabled or unwritable journal cannot resume the create.
        inflight.set_records(Arc::default());
        assert_eq!(inflight.shutdown_warnings(), warnings);
        let home = tempfile::tempdir().unwrap_or_else(|error| unreachable!("{error}"));
        let records = |folder: &str| {
            let place = Place::default();
            let records = RunRecords::open(
                Some(home.path().join(folder)),
                [&place; 2],
                ProviderFlags::default(),
                Default::default(),
            );
            records.client.journal.begin(journal::Entry::new("urn:a", "T", "t", "{}", 0));
            Arc::new(records)
        };
        assert!(std::fs::write(home.path().join("file"), "").is_ok());
        inflight.set_records(records("file"));
        assert_eq!(inflight.shutdown_warnings(), warnings);

        inflight.set_records(records("folder"));
        assert_eq!(
            inflight.shutdown_warnings()[0],
            "Create of urn:a was interrupted: request token r-1, identifier a; run the command again; the \
             provider will resume the request"
        );
    }
}
