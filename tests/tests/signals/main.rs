//! Interrupts a slow create. The wait must stop, the pending request must be reported, and the next run must finish
//! without a duplicate. Requires Linux.
//!
//! `crates/aws/tests/it/waiting.rs` checks the one-second limit on a virtual clock; these tests count calls instead.
#![cfg(target_os = "linux")]
#![allow(clippy::unwrap_used, clippy::expect_used, reason = "tests panic on failure")]

use std::sync::mpsc::{Receiver, channel};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use serde_json::json;
use tests::harness::cloud::Cloud;
use tests::harness::engine::{Engine, is_running, plugin_behind, signal};
use tests::harness::proxy::{Call, Phase, Proxy, Verdict};
use tests::harness::sandbox::Sandbox;

const TIMEOUT: Duration = Duration::from_secs(60);

/// A role whose create never finishes but has an identifier from the start.
const PROGRAM: &str = "name: signals
runtime: yaml
resources:
  slow:
    type: aws-native:iam:Role
    properties: { roleName: slow, assumeRolePolicyDocument: { Version: '2012-10-17', Statement: [] } }
";

/// Such a role with a generated name.
const GENERATED: &str = "name: signals
runtime: yaml
resources:
  slow:
    type: aws-native:iam:Role
    properties: { description: one, assumeRolePolicyDocument: { Version: '2012-10-17', Statement: [] } }
";

struct Fixture {
    cloud: Cloud,
    sandbox: Sandbox,
    /// Calls whose responses were delivered.
    delivered: Receiver<Call>,
}

impl Fixture {
    fn new() -> Self {
        Self::of(GENERATED)
    }

    fn of(program: &str) -> Self {
        let cloud = Cloud::start().unwrap();
        let rule = json!({"when": {"operation": "create", "type": "AWS::IAM::Role"}, "then": {"stuck": {}}});
        cloud.rule(&rule).unwrap();
        let (sender, delivered) = channel();
        let sender = Mutex::new(sender);
        let listener = move |call: &Call, phase| {
            if phase == Phase::Delivered {
                // The receiver is gone once the test ends.
                let _ = sender.lock().map(|sender| sender.send(call.clone()));
            }
            Verdict::Go
        };
        let proxy = Proxy::start(cloud.url(), Arc::new(listener)).unwrap();
        let sandbox = Sandbox::of_text(program, proxy.url()).unwrap().with_cli();
        Self { cloud, sandbox, delivered }
    }

    /// Runs the engine until the provider polls for the role. Returns the engine and the provider's process ID.
    fn waiting(&self) -> (Engine, u32) {
        let engine = Engine::start(&self.sandbox, &["up", "--yes", "--skip-preview"]).unwrap();
        loop {
            let call = self.delivered.recv_timeout(TIMEOUT).expect("the provider polls the create");
            // A program may create other resources first.
            let accepted = self.cloud.accepted().unwrap();
            if !accepted.iter().any(|request| request["event"]["TypeName"] == "AWS::IAM::Role") {
                continue;
            }
            // If the connection has already closed, wait for the next poll.
            let plugin = (call.operation == "GetResourceRequestStatus").then(|| plugin_behind(call.peer)).flatten();
            if let Some(plugin) = plugin {
                return (engine, plugin);
            }
        }
    }

    /// The token of the pending request.
    fn token(&self) -> String {
        let accepted = self.cloud.accepted().unwrap();
        let creates: Vec<_> = accepted.iter().filter(|request| request["event"]["Operation"] == "CREATE").collect();
        assert_eq!(creates.len(), 1, "{accepted:?}");
        creates[0]["token"].as_str().unwrap().to_owned()
    }

    /// Asserts that the output has the request and the next step, and that at most one poll completed after the signal.
    fn assert_reported(&self, output: &str) {
        for part in [
            "operation CREATE was canceled while it was running; it may still finish",
            "type: AWS::IAM::Role, identifier: slow-",
            &self.token(),
            "next step: run the command again; the resource is in the state and will be refreshed first",
        ] {
            assert!(output.contains(part), "{part:?} is not in {output}");
        }
        let calls: Vec<String> = self.delivered.try_iter().map(|call| call.operation).collect();
        let stop = calls.iter().position(|call| call == "CancelResourceRequest").expect("the request is canceled");
        let polls = calls[stop..].iter().filter(|call| *call == "GetResourceRequestStatus").count();
        assert!(polls <= 1, "{calls:?}");
    }

    /// Asserts that another run finishes with exactly one role.
    fn assert_recovers(&self) {
        let end = &self.cloud.accepted().unwrap()[0]["event"]["OperationStatus"];
        assert!(end.as_str().unwrap().starts_with("CANCEL_"), "{end}");
        self.cloud.clear_rules().unwrap();
        // On a slow machine the cancellation is complete already, and the emulator rejects this call.
        let _ = self.cloud.complete(&self.token());
        self.sandbox.succeed(&["up", "--yes", "--skip-preview", "--refresh"]).unwrap();
        assert!(self.sandbox.preview().unwrap().is_empty());
        let roles = self.cloud.resources("AWS::IAM::Role").unwrap();
        assert_eq!(roles.len(), 1);
        assert_eq!(self.sandbox.state().unwrap()[0]["id"], roles[0].0.as_str());
    }
}

fn wait_for_exit(pid: u32) {
    let begin = Instant::now();
    while is_running(pid) {
        assert!(begin.elapsed() < TIMEOUT, "process {pid} is still running");
        std::thread::park_timeout(Duration::from_millis(5));
    }
}

#[path = "."]
mod slow {
    mod ownership;
    mod sequences;

    use super::*;

    #[test]
    fn interrupted_engine_reports_the_pending_create() {
        let fixture = Fixture::new();
        let (engine, plugin) = fixture.waiting();
        signal("INT", &engine.id().to_string()).unwrap();
        let output = engine.wait().unwrap();
        assert!(!output.ok, "{}", output.all());
        fixture.assert_reported(&output.all());
        wait_for_exit(plugin);
        // The service returned an identifier, so it is in the state.
        assert_eq!(
            fixture.sandbox.state().unwrap()[0]["id"],
            fixture.cloud.accepted().unwrap()[0]["event"]["Identifier"]
        );
        fixture.assert_recovers();
    }

    #[test]
    fn signaled_provider_reports_the_pending_create() {
        for name in ["INT", "TERM"] {
            let fixture = Fixture::new();
            let (engine, plugin) = fixture.waiting();
            signal(name, &plugin.to_string()).unwrap();
            wait_for_exit(plugin);
            let output = engine.wait().unwrap();
            assert!(!output.ok, "{name}: {}", output.all());
            fixture.assert_reported(&output.all());
            assert_eq!(
                fixture.sandbox.state().unwrap()[0]["id"],
                fixture.cloud.accepted().unwrap()[0]["event"]["Identifier"]
            );
            fixture.assert_recovers();
        }
    }

    /// The generated name is reused, so a new create would collide on every run.
    #[test]
    fn killed_create_is_updated_if_the_program_changed() {
        let fixture = Fixture::of(GENERATED);
        let (engine, plugin) = fixture.waiting();
        for process in [engine.id(), plugin] {
            signal("KILL", &process.to_string()).unwrap();
        }
        assert!(!engine.wait().unwrap().ok);
        wait_for_exit(plugin);
        fixture.cloud.complete(&fixture.token()).unwrap();
        fixture.cloud.clear_rules().unwrap();
        fixture.sandbox.repair_checkpoint().unwrap();
        fixture.sandbox.succeed(&["cancel", "--yes"]).unwrap();
        fixture.sandbox.edit("one", "two").unwrap();

        let output = fixture.sandbox.run(&["up", "--yes", "--skip-preview"]).unwrap();
        for part in [
            "created this resource with different inputs; it is now in the state",
            "next step: run the command again; the resource is in the state and will be refreshed first",
        ] {
            assert!(!output.ok && output.all().contains(part), "{part:?} is not in {}", output.all());
        }
        fixture.sandbox.up().unwrap();
        assert!(fixture.sandbox.preview().unwrap().is_empty());
        let roles = fixture.cloud.resources("AWS::IAM::Role").unwrap();
        assert_eq!(roles.len(), 1, "{roles:?}");
        assert_eq!(roles[0].1["Description"], "two");
        assert_eq!(fixture.sandbox.state().unwrap()[0]["id"], roles[0].0.as_str());
    }
}
