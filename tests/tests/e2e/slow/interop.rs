//! Continues a recorded Go provider stack with default tags, secrets, generated names and imports. `make interop` runs
//! the Go provider itself.

use tests::scenarios::interop::Interop;

#[test]
fn go_provider_stack_can_be_continued() {
    let mut tell = |line: &str| eprintln!("{line}");
    let mut stack = Interop::recorded(&mut tell).unwrap();
    stack.under_ours().unwrap();
    stack.destroy("this provider").unwrap();
}

#[test]
fn go_provider_stack_shows_only_real_drift() {
    let mut tell = |line: &str| eprintln!("{line}");
    let mut stack = Interop::recorded(&mut tell).unwrap();
    stack.ours().unwrap();
    stack.only_drift().unwrap();
}
