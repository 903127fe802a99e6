//! Killed clients, busy stacks and server shutdown.

use std::io::{BufRead as _, BufReader};
use std::process::{Child, Stdio};
use std::time::Duration;

use serde_json::json;
use tests::harness::engine::signal;
use tests::harness::random::Random;
use tests::harness::ubx::{IR_FILE, Ubx, example};

use super::{Events, assert_contains, assert_fails, deploy};

fn start_apply(ubx: &Ubx, stack: &str) -> Child {
    let mut client = ubx.client(&["apply", IR_FILE, "--json", "--stack", stack]).unwrap();
    client.stdout(Stdio::piped()).stderr(Stdio::null()).spawn().unwrap()
}

/// Starts an Apply and waits until its first create is stuck in the emulator.
fn start_stuck_apply(ubx: &Ubx) -> Child {
    ubx.cloud.rule(&json!({"when": {"operation": "create", "times": 1}, "then": {"stuck": {}}})).unwrap();
    let mut client = start_apply(ubx, "network");
    while ubx.cloud.accepted().unwrap().is_empty() {
        assert!(client.try_wait().unwrap().is_none());
        std::thread::park_timeout(Duration::from_millis(20));
    }
    client
}

#[allow(clippy::disallowed_methods, reason = "`make kill-ubx` passes its settings in the environment")]
fn setting(name: &str, default: u64) -> u64 {
    std::env::var(name).map_or(default, |value| value.parse().unwrap())
}

#[test]
fn next_apply_finishes_after_a_killed_client() {
    let mut ir = example().unwrap();
    let ubx = Ubx::start(&ir).unwrap();
    let mut random = Random::new(setting("UBX_KILLS_SEED", 1));
    // Slow responses let the kill arrive while a create is in progress.
    ubx.cloud.rule(&json!({"when": {"operation": "create"}, "then": {"delay": {"for": "100ms"}}})).unwrap();
    for point in 0..setting("UBX_KILLS", 3) {
        let (stack, before) = (format!("point{point}"), ubx.cloud.all_resources().unwrap().len());
        ir["runtime"] = json!(if point % 3 == 2 { "python" } else { "yaml" });
        ubx.write(&ir).unwrap();
        // An Apply of the example sends two phases and eight resource events before its outputs.
        let (event, delay) = (random.below(10), Duration::from_millis(random.draw() % 100));
        let mut client = start_apply(&ubx, &stack);
        BufReader::new(client.stdout.as_mut().unwrap()).lines().nth(event).unwrap().unwrap();
        std::thread::park_timeout(delay);
        client.kill().unwrap();
        client.wait().unwrap();

        let operations = deploy(&ubx, &["apply", "--stack", &stack]).operations;
        println!("{stack}: killed {delay:?} after event {event}, then {operations:?}");
        assert_eq!((operations.len(), ubx.cloud.all_resources().unwrap().len() - before), (4, 4));
    }
}

#[test]
fn busy_stack_is_locked_until_its_client_disconnects() {
    let ubx = Ubx::start(&example().unwrap()).unwrap();
    let mut client = start_stuck_apply(&ubx);
    for command in ["plan", "apply", "destroy"] {
        assert_fails(&ubx, &[command], "stack \"network\" is locked by another operation");
    }
    client.kill().unwrap();
    client.wait().unwrap();
    assert_contains(&ubx.run(&["plan", IR_FILE]).unwrap(), &["+ create web"]);
}

#[test]
fn sigterm_cancels_the_engine_and_sends_the_summary() {
    let mut ubx = Ubx::start(&example().unwrap()).unwrap();
    let client = start_stuck_apply(&ubx);
    signal("TERM", &ubx.server.process.id().to_string()).unwrap();
    let events = Events::parse(&String::from_utf8_lossy(&client.wait_with_output().unwrap().stdout));
    assert_eq!(events.operations, ["vpc create failed"]);
    assert_contains(&events.error, &["canceled"]);
    assert!(ubx.server.process.wait().unwrap().success());
    let locks = ubx.sandbox.program().join(".ubx/state/.pulumi/locks/organization/ubx/network");
    assert_eq!(locks.read_dir().unwrap().count(), 0);
}
