//! The UbxPlugin server with the real engine and the emulator.

mod lifecycle;
mod slow;
mod values;

use std::collections::BTreeSet;

use serde_json::Value as Json;
use tests::harness::ubx::{IR_FILE, Ubx};

/// The events of one Apply or Destroy.
#[derive(Debug)]
struct Events {
    /// Sorted, each as `NAME OPERATION STATUS`.
    operations: Vec<String>,
    diagnostics: Vec<String>,
    error: String,
}

impl Events {
    /// Checks the order of events: a phase first, a pending and a terminal event per operation, one summary last.
    fn parse(lines: &str) -> Self {
        let events: Vec<Json> = lines.lines().map(|line| serde_json::from_str(line).unwrap()).collect();
        let text = |event: &Json, field| event[field].as_str().unwrap().to_owned();
        let of_kind = |kind: &'static str| events.iter().filter(move |event| event["event"] == kind);
        let (mut pending, mut operations) = (BTreeSet::new(), Vec::new());
        for event in of_kind("resource") {
            let operation = format!("{} {}", text(event, "name"), text(event, "operation"));
            if event["status"] == "pending" {
                assert!(pending.insert(operation), "{lines}");
            } else {
                assert!(pending.remove(&operation), "{lines}");
                operations.push(format!("{operation} {}", text(event, "status")));
            }
        }
        operations.sort();
        let summary = events.last().unwrap();
        assert!(pending.is_empty() && events[0]["name"] == "prepare" && of_kind("summary").eq([summary]), "{lines}");
        assert_eq!(summary["success"], summary["error"] == "");
        let diagnostics = of_kind("diagnostic").map(|event| text(event, "message")).collect();
        Self { operations, diagnostics, error: text(summary, "error") }
    }
}

#[track_caller]
fn deploy(ubx: &Ubx, arguments: &[&str]) -> Events {
    Events::parse(&ubx.run(&[arguments, &[IR_FILE, "--json"]].concat()).unwrap())
}

#[track_caller]
fn assert_fails(ubx: &Ubx, arguments: &[&str], expected: &str) {
    assert_contains(&ubx.run(&[arguments, &[IR_FILE]].concat()).unwrap_err().to_string(), &[expected]);
}

#[track_caller]
fn assert_contains(text: &str, expected: &[&str]) {
    for part in expected {
        assert!(text.contains(part), "{part:?} is not in:\n{text}");
    }
}
