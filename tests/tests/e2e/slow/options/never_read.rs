//! A resource whose create succeeds, but that no read finds.

use serde_json::json;
use tests::harness::cloud::Cloud;
use tests::harness::sandbox::Sandbox;

use super::planned;

const UP: &[&str] = &["up", "--yes", "--skip-preview"];
const NAMED: &str = "  logs:\n    type: aws-native:logs:LogGroup\n    properties: { logGroupName: orders }\n";

/// Runs the first `up`, and returns the empty cloud's snapshot too. Every read keeps failing.
fn created_but_not_found(resources: &str) -> (Cloud, Sandbox, serde_json::Value) {
    let (cloud, sandbox) = planned(resources);
    let empty = cloud.snapshot().unwrap();
    let missing = json!({"error": {"code": "ResourceNotFoundException"}});
    cloud.rule(&json!({"when": {"operation": "read"}, "then": missing})).unwrap();
    let output = sandbox.run(UP).unwrap();
    assert!(!output.ok && output.all().contains("cannot read it"), "{}", output.all());
    (cloud, sandbox, empty)
}

fn ids(sandbox: &Sandbox) -> Vec<String> {
    sandbox.state().unwrap().iter().map(|resource| resource["id"].as_str().unwrap().to_owned()).collect()
}

#[test]
fn resource_stays_in_the_state_until_it_is_deleted() {
    let (cloud, sandbox, _) = created_but_not_found(NAMED);
    assert!(sandbox.succeed(&["refresh", "--yes", "--skip-preview"]).unwrap().all().contains("stays in the state"));
    let output = sandbox.run(UP).unwrap().all();
    assert!(output.contains("probably exists") && !output.contains("pulumi import"), "{output}");
    assert_eq!(ids(&sandbox), ["orders"]);
    assert!(cloud.mutations().unwrap().iter().all(|call| call.operation == "CreateResource"));

    sandbox.succeed(&["destroy", "--yes", "--skip-preview"]).unwrap();
    assert!(cloud.all_resources().unwrap().is_empty() && ids(&sandbox).is_empty());
}

#[test]
fn resource_that_a_later_read_finds_is_not_replaced() {
    let (cloud, sandbox, _) = created_but_not_found(NAMED);
    sandbox.succeed(&["refresh", "--yes", "--skip-preview"]).unwrap();
    cloud.clear_rules().unwrap();
    cloud.clear_log().unwrap();
    sandbox.succeed(UP).unwrap();
    assert!(cloud.mutations().unwrap().is_empty());
    assert_eq!(ids(&sandbox), ["orders"]);
}

#[test]
fn resource_that_is_gone_is_created_again() {
    for resources in [NAMED, "  logs:\n    type: aws-native:logs:LogGroup\n"] {
        let (cloud, sandbox, empty) = created_but_not_found(resources);
        cloud.restore(&empty).unwrap();
        cloud.clear_rules().unwrap();
        sandbox.succeed(UP).unwrap();
        let existing: Vec<_> = cloud.all_resources().unwrap().into_iter().map(|(_, id, _)| id).collect();
        assert!(existing.len() == 1 && ids(&sandbox) == existing, "{existing:?}");
        sandbox.succeed(&["preview", "--expect-no-changes"]).unwrap();
    }
}
