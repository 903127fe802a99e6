//! The call log, which lets tests inspect the Cloud Control calls that a client sent.
//!
//! Entries store the raw request and are parsed on demand. The log is bounded by count and size, and is never printed.

use std::collections::VecDeque;
use std::sync::{Mutex, PoisonError};

use serde_json::{Map, Value, json};

use crate::api::members::lower_first;
use crate::api::name::Name;
use crate::codec::json;
use crate::config::LogLimit;
use crate::engine::injection::rules::Decision;
use crate::faults::RuleId;
use crate::model::mask::request::{CallContext, DOCUMENTS};
use crate::schema::Library;

/// One call and its result.
#[derive(Debug, Clone)]
pub(crate) struct Entry {
    /// Assigned on insertion, starting at 1.
    pub(crate) id: u64,
    /// Unix milliseconds on the emulator's clock.
    pub(crate) time: u64,
    /// The API name.
    pub(crate) operation: Box<str>,
    pub(crate) account: Name,
    pub(crate) region: Name,
    /// The raw body; empty if it was not JSON.
    pub(crate) request: Box<str>,
    /// The HTTP status.
    pub(crate) status: u16,
    /// The event or error as JSON; empty if the response has neither.
    pub(crate) result: Box<str>,
    /// The fault rules that affected the call.
    pub(crate) rules: Vec<RuleId>,
    /// The decisions of the rules that fired.
    pub(crate) decisions: Vec<Decision>,
    /// Whether the client token matched an earlier request.
    pub(crate) is_retry: bool,
    /// The duration of the call in real time.
    pub(crate) millis: f64,
}

impl Entry {
    fn size(&self) -> usize {
        let rules = size_of::<Decision>() * self.decisions.len() + size_of::<RuleId>() * self.rules.len();
        size_of::<Entry>() + self.operation.len() + self.request.len() + self.result.len() + rules
    }

    /// Formats the entry, parsing the request's embedded documents. If `library` is given, possible secrets in the
    /// request are masked.
    pub(crate) fn to_json(&self, library: Option<&Library>) -> Value {
        let mut entry = Map::new();
        let mut set = |name: &str, value: Value| entry.insert(name.to_owned(), value);
        set("id", json!(self.id));
        set("time", json!(self.time as f64 / 1000.0));
        set("operation", json!(self.operation));
        set("account", json!(&*self.account));
        set("region", json!(&*self.region));

        if let Ok(Value::Object(members)) = json::parse(&self.request) {
            let resource = library.and_then(|library| library.get(&self.type_name()?));
            let is_rejected = self.status >= 400;
            let call = CallContext { operation: &self.operation, resource: resource.as_deref(), is_rejected };
            for (name, member) in members {
                let text = member.as_str().filter(|_| DOCUMENTS.contains(&name.as_str()));
                let member = text.and_then(|text| json::parse(text).ok()).unwrap_or(member);
                let shown = if library.is_some() { call.member(&name, member) } else { member };
                set(&lower_first(&name), shown);
            }
        }

        set("status", json!(self.status));
        set("outcome", json!(if self.status < 400 { "ok" } else { "error" }));
        set("result", if self.result.is_empty() { json!({}) } else { json::stored(&self.result) });
        set("rules", Value::Array(self.rules.iter().map(|rule| json!(rule.to_string())).collect()));
        if !self.decisions.is_empty() {
            set("decisions", serde_json::to_value(&self.decisions).unwrap_or_default());
        }
        set("retry", json!(self.is_retry));
        set("millis", json!(self.millis));
        Value::Object(entry)
    }

    pub(crate) fn type_name(&self) -> Option<String> {
        let request = json::parse(&self.request).ok()?;
        request.get("TypeName")?.as_str().map(str::to_owned)
    }
}

#[derive(Debug)]
pub(crate) struct Log {
    limit: LogLimit,
    buffer: Mutex<Buffer>,
}

#[derive(Debug, Default)]
struct Buffer {
    entries: VecDeque<Entry>,
    bytes: usize,
    last: u64,
}

impl Log {
    pub(crate) fn new(limit: LogLimit) -> Log {
        Log { limit, buffer: Mutex::default() }
    }

    /// Appends an entry and returns its id.
    pub(crate) fn add(&self, mut entry: Entry) -> u64 {
        let mut buffer = self.buffer.lock().unwrap_or_else(PoisonError::into_inner);
        buffer.last += 1;
        entry.id = buffer.last;
        buffer.bytes += entry.size();
        buffer.entries.push_back(entry);
        while buffer.entries.len() > self.limit.entries || buffer.bytes > self.limit.bytes {
            let Some(oldest) = buffer.entries.pop_front() else { break };
            buffer.bytes -= oldest.size();
        }
        buffer.last
    }

    /// Returns the entries after `id`, oldest first.
    pub(crate) fn since(&self, id: u64) -> Vec<Entry> {
        let buffer = self.buffer.lock().unwrap_or_else(PoisonError::into_inner);
        buffer.entries.iter().filter(|entry| entry.id > id).cloned().collect()
    }

    /// Removes all entries. Ids are not reused.
    pub(crate) fn clear(&self) {
        let mut buffer = self.buffer.lock().unwrap_or_else(PoisonError::into_inner);
        buffer.entries.clear();
        buffer.bytes = 0;
    }

    pub(crate) fn bytes(&self) -> usize {
        self.buffer.lock().unwrap_or_else(PoisonError::into_inner).bytes
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn entry(request: &str) -> Entry {
        Entry {
            id: 0,
            time: 1_500,
            operation: "CreateResource".into(),
            account: "123456789012".into(),
            region: "eu-west-1".into(),
            request: request.into(),
            status: 200,
            result: "".into(),
            rules: vec![RuleId::new("rule-1")],
            decisions: Vec::new(),
            is_retry: false,
            millis: 0.25,
        }
    }

    #[test]
    fn the_log_is_bounded_by_entries_and_by_bytes() {
        let size = entry("x").size();
        for (limit, expected) in [
            (LogLimit { entries: 2, bytes: usize::MAX }, vec![2, 3]),
            (LogLimit { entries: 10, bytes: size }, vec![3]),
            (LogLimit { entries: 10, bytes: 0 }, vec![]),
        ] {
            let log = Log::new(limit);
            let ids: Vec<u64> = (0..3).map(|_| log.add(entry("x"))).collect();
            assert_eq!(ids, [1, 2, 3]);
            assert_eq!(log.since(0).iter().map(|entry| entry.id).collect::<Vec<_>>(), expected, "{limit:?}");
            assert_eq!(log.bytes(), expected.len() * size);
            log.clear();
            assert_eq!((log.bytes(), log.add(entry("x"))), (0, 4), "numbers go on");
        }
    }

    #[test]
    fn entries_show_documents_as_json() {
        let formatted = entry(r#"{"TypeName":"A::B::C","DesiredState":"{\"N\":1}","ClientToken":"t"}"#).to_json(None);
        let expected = json!({
            "id": 0, "time": 1.5, "operation": "CreateResource", "account": "123456789012", "region": "eu-west-1",
            "typeName": "A::B::C", "desiredState": {"N": 1}, "clientToken": "t", "status": 200, "outcome": "ok",
            "result": {}, "rules": ["rule-1"], "retry": false, "millis": 0.25,
        });
        assert_eq!(formatted, expected);
        assert_eq!(entry("no json").to_json(None).get("typeName"), None);
    }
}
