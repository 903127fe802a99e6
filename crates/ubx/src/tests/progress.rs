use serde_json::json;

use crate::report::progress::{Event, Progress};

/// Each step is an engine operation after `>` (started), `<` (completed) or `!` (failed).
#[track_caller]
fn check(steps: &str, error: Option<&str>, expected: &[&str]) {
    let mut progress = Progress::default();
    let mut events = Vec::new();
    for (step, now_ms) in steps.split(' ').zip(0..) {
        let (sign, op) = step.split_at(1);
        let field = ["resourcePreEvent", "resOutputsEvent", "resOpFailedEvent"]["><!".find(sign).unwrap()];
        let event = json!({field: {"metadata": {"op": op, "urn": "urn:pulumi:s::p::a:b:C::x", "type": "a:b:C"}}});
        events.extend(progress.record(serde_json::from_value(event).unwrap(), now_ms));
    }
    events.extend(progress.finish(error.map(String::from), 9));
    assert!(matches!(events.pop(), Some(Event::Summary { success, .. }) if success == error.is_none()));
    let describe = |event: &Event| match event {
        Event::Resource(event) => format!("{:?} {:?} {}", event.operation, event.status, event.elapsed_ms),
        other => format!("{other:?}"),
    };
    assert_eq!(events.iter().map(describe).collect::<Vec<_>>(), expected);
}

#[test]
fn replacement_is_one_operation_in_either_order() {
    let (create, delete) = (">create-replacement <create-replacement", ">delete-replaced <delete-replaced");
    check(&format!("{create} >replace <replace {delete}"), None, &["Replace Pending 0", "Replace Complete 5"]);
    check(&format!("{delete} >replace <replace {create}"), None, &["Replace Pending 0", "Replace Complete 5"]);
    check(
        &format!("{create} >delete-replaced !delete-replaced"),
        Some("x"),
        &["Replace Pending 0", "Replace Failed 3"],
    );
    check(delete, None, &["Replace Pending 0", "Replace Complete 9"]);
}

#[test]
fn operation_fails_if_the_engine_exits_first() {
    check(">create", Some("killed"), &["Create Pending 0", "Create Failed 9"]);
}

#[test]
fn refresh_is_not_reported() {
    check(">refresh <update >update <update", None, &["Update Pending 0", "Update Complete 1"]);
}
