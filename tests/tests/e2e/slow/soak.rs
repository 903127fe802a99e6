//! A short soak test. `make emulator-soak` runs a long one.

use std::time::Duration;

#[test]
fn clients_and_emulator_agree_under_fault_injection() {
    let outcome = tests::scenarios::soak::soak("chaos", 1, 8, Duration::from_secs(6)).unwrap();
    assert!(outcome.operations > 100 && outcome.repeated > 0, "{outcome}");
    for rule in ["chaos-throttle", "chaos-poll-error"] {
        assert!(outcome.fired[rule] > 0, "{outcome}");
    }
}
