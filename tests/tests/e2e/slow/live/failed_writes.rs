//! The checks of `make live` for failed writes and for an endpoint's default policy, with each answer that AWS may give.

use std::sync::{Arc, Once};
use tests::harness::proxy::Phase;

use serde_json::{Value as Json, json};
use tests::harness::cloud::Cloud;

use super::features::{assert_line, run};
use super::{Output, shared_account};

const POLICY: &str = "AWS::BedrockAgentCore::Policy";
const NAT_GATEWAY: &str = "AWS::EC2::NatGateway";
const ENDPOINT: &str = "AWS::EC2::VPCEndpoint";

const CREATE: &str = "the run after a failed create accepts no failed policy";
const UPDATE: &str = "the run after a failed update repairs the policy";
const NAT: &str = "the run after a failed create accepts no failed NAT gateway";
const EDIT: &str = "an endpoint of a service without policies can be updated";

/// Returns the values to set in a model before a read, by their JSON pointer.
type Change = fn(&Cloud, &Json) -> Option<(&'static str, Json)>;

/// Runs all checks under `rules`, and asserts that they leave nothing behind.
///
/// `update_failures` decide the first updates of the policy in the check of a failed update.
fn check(rules: &[Json], update_failures: Vec<Json>, changes: Vec<(&'static str, Change)>) -> Output {
    let (cloud, foreign) = shared_account();
    let (cloud, once) = (Arc::new(cloud), Once::new());
    for rule in rules {
        cloud.rule(rule).unwrap();
    }
    let output = run(&cloud, &["--paid"], move |cloud, type_name, model| {
        if type_name == POLICY && is_updated(model) {
            once.call_once(|| {
                for failure in &update_failures {
                    cloud.rule(&fail("update", POLICY, failure)).unwrap();
                }
            });
        }
        let values = changes.iter().filter(|(name, _)| *name == type_name).filter_map(|(_, it)| it(cloud, model));
        values.map(|(pointer, value)| (pointer.to_owned(), value)).collect()
    });
    assert!(output.report.contains("Leftovers: 0."), "{}{}", output.err, output.report);
    assert_eq!(cloud.all_resources().unwrap(), foreign);
    output
}

/// Fails the first such call that no earlier rule has failed.
fn fail(operation: &str, type_name: &str, failure: &Json) -> Json {
    json!({"when": {"operation": operation, "type": type_name, "times": 1}, "then": {"fail": failure}})
}

/// A failure that applies this fraction of the inputs, and sets the status if the type has one.
fn leaving(fraction: f64, status: &str) -> Json {
    json!({"code": "NotStabilized", "left": {"part": {"fraction": fraction, "status": status}}, "identifier": "ghost"})
}

fn reject_endpoint_policy() -> Json {
    json!({"when": {"type": ENDPOINT}, "then": {"reject-readback": {"path": "/properties/PolicyDocument"}}})
}

/// Whether the policy belongs to the check of a failed update.
fn is_updated(policy: &Json) -> bool {
    policy["Name"].as_str().unwrap().contains("_revert_")
}

/// Makes the policy of that check healthy while it names this target.
fn healthy_with(target: &str, policy: &Json) -> Option<(&'static str, Json)> {
    let names_target = policy["Definition"].to_string().contains(&format!("-{target}___"));
    (is_updated(policy) && names_target).then(|| ("/Status", "ACTIVE".into()))
}

/// Whether the policy of that check has got its edit in an update that has not failed.
fn is_retried(cloud: &Cloud, policy: &Json) -> bool {
    let mut calls = cloud.mutations().unwrap().into_iter();
    is_updated(policy)
        && calls.any(|call| call.type_name == POLICY && json!(call.patch).to_string().contains("-late___"))
}

#[test]
fn checks_pass_if_aws_behaves_as_inferred() {
    let rules = [
        fail("create", POLICY, &leaving(1.0, "CREATE_FAILED")),
        fail("create", NAT_GATEWAY, &leaving(1.0, "failed")),
        reject_endpoint_policy(),
    ];
    let repair: Change = |cloud, policy| is_retried(cloud, policy).then(|| ("/Status", "ACTIVE".into()));
    let Output { ok, err, report, .. } = check(&rules, vec![leaving(1.0, "UPDATE_FAILED")], vec![(POLICY, repair)]);
    assert!(ok, "{err}{report}");
    for (claim, status, remedy) in
        [(CREATE, "Status CREATE_FAILED", "; a replacement succeeds"), (NAT, "no status", "")]
    {
        let read = format!("a read has {status} and all inputs; the next run refuses the resource");
        assert_line(&report, &format!("- ok: {claim}: {read}"), &format!("succeeds and leaves {status}{remedy}"));
    }
    let read = format!("- ok: {UPDATE}: a read has Status UPDATE_FAILED and all inputs");
    assert_line(&report, &read, "sends the unchanged model, which reaches the handler");
    assert_line(&report, &format!("- ok: {EDIT}"), r#"rejects an update that keeps the policy {"Statement""#);
}

#[test]
fn check_fails_if_the_unchanged_model_leaves_the_policy_failed() {
    let frozen: Change = |_, policy| is_updated(policy).then(|| ("/UpdatedAt", "2030-01-01T00:00:00Z".into()));
    let Output { ok, report, .. } = check(&[], vec![leaving(1.0, "UPDATE_FAILED")], vec![(POLICY, frozen)]);
    assert!(!ok, "{report}");
    assert_line(&report, &format!("- FAILED: {UPDATE}"), "sends the unchanged model, which has no effect");
}

#[test]
fn writes_that_leave_nothing_are_untested_and_an_unapplied_update_is_sent_again() {
    let nothing = json!({"code": "InvalidRequest", "identifier": "nobody"});
    let rules = [fail("create", POLICY, &nothing), fail("create", NAT_GATEWAY, &nothing)];
    let repair: Change = |_, policy| healthy_with("late", policy);
    let Output { ok, report, .. } = check(&rules, vec![leaving(0.0, "UPDATE_FAILED")], vec![(POLICY, repair)]);
    assert!(ok, "{report}");
    for claim in [CREATE, NAT] {
        assert_line(&report, &format!("- not tested: {claim}: the create left no resource"), "InvalidRequest");
    }
    assert_line(&report, &format!("- ok: {UPDATE}"), "but not the sent Definition; the next run succeeds");
    assert_line(&report, &format!("- ok: {EDIT}"), "also accepts an update that keeps the policy");
}

#[test]
fn checks_fail_if_the_next_run_accepts_a_failed_policy_or_the_second_attempt_is_rejected() {
    let message = "Service vpce-svc-1 only supports the full-access endpoint policy.";
    let refusal = json!({"fail": {"code": "GeneralServiceException", "message": message}});
    let rules = [
        fail("create", POLICY, &leaving(1.0, "CREATE_FAILED")),
        json!({"when": {"operation": "update", "type": ENDPOINT}, "then": refusal}),
    ];
    let hide_status: Change = |_, policy| (!is_updated(policy)).then_some(("/Status", Json::Null));
    let Output { ok, report, .. } = check(&rules, vec![leaving(0.0, "UPDATE_FAILED")], vec![(POLICY, hide_status)]);
    assert!(!ok, "{report}");
    assert_line(&report, &format!("- FAILED: {CREATE}"), "the next run succeeds: AWS then shows no status");
    assert_line(&report, &format!("- FAILED: {UPDATE}"), "succeeds: AWS then shows Status UPDATE_FAILED");
    assert_line(&report, &format!("- FAILED: {EDIT}: Cloud Control rejects an update"), message);
    assert_line(&report, &format!("- not tested: {NAT}"), "the create succeeded");
}

#[test]
fn empty_patch_that_repairs_or_fails_is_reported_and_advice_must_work() {
    let refusal = json!({"code": "InvalidRequest", "message": "nothing to update"});
    let rules = [
        fail("create", POLICY, &leaving(1.0, "CREATE_FAILED")),
        fail("create", NAT_GATEWAY, &leaving(1.0, "failed")),
        fail("update", NAT_GATEWAY, &refusal),
        reject_endpoint_policy(),
    ];
    let repair: Change = |cloud, policy| {
        let mut calls = cloud.mutations().unwrap().into_iter();
        let is_patched = calls.any(|call| call.type_name == POLICY && call.operation == "UpdateResource");
        (is_patched && !is_updated(policy)).then(|| ("/Status", "ACTIVE".into()))
    };
    let restrict: Change = |cloud, _| {
        let calls = cloud.mutations().unwrap();
        let is_removed = calls.iter().flat_map(|call| &call.patch).any(|it| it["path"] == "/PolicyDocument");
        is_removed.then(|| ("/PolicyDocument", json!({"Statement": []})))
    };
    let failures = vec![leaving(1.0, "UPDATE_FAILED"), refusal];
    let Output { ok, report, .. } = check(&rules, failures, vec![(POLICY, repair), (ENDPOINT, restrict)]);
    assert!(!ok, "{report}");
    assert_line(&report, &format!("- ok: {CREATE}"), "an empty patch succeeds and leaves Status ACTIVE");
    let refused = "an empty patch fails (InvalidRequest: nothing to update) and leaves";
    assert_line(&report, &format!("- ok: {NAT}"), &format!("{refused} no status"));
    assert_line(&report, &format!("- FAILED: {UPDATE}"), "sends the unchanged model, which AWS rejects");
    assert_line(&report, &format!("- FAILED: {EDIT}"), "the update changed the policy");
}

#[test]
fn failed_resources_without_an_identifier_are_deleted_and_a_healthy_status_is_accepted() {
    let lost = json!({"code": "NotStabilized", "left": "everything", "identifier": "nobody"});
    let rules = [POLICY, NAT_GATEWAY, ENDPOINT].map(|type_name| fail("create", type_name, &lost));
    let Output { report, .. } = check(&rules, vec![leaving(1.0, "ACTIVE")], Vec::new());
    for claim in [CREATE, NAT] {
        assert_line(&report, &format!("- not tested: {claim}: the create left no resource"), "NotStabilized");
    }
    assert_line(&report, &format!("- ok: {UPDATE}"), "Status ACTIVE and all inputs; the next run succeeds");
    assert_line(&report, &format!("- FAILED: {EDIT}"), "NotStabilized");
}

#[test]
fn vanished_gateway_refused_updates_and_an_endpoint_without_a_policy_are_reported() {
    let when = json!({"operation": "read", "type": NAT_GATEWAY, "after": 1});
    let rules = [
        fail("create", POLICY, &leaving(1.0, "CREATE_FAILED")),
        fail("create", POLICY, &json!({"code": "InvalidRequest", "identifier": "nobody"})),
        fail("create", NAT_GATEWAY, &leaving(1.0, "failed")),
        json!({"when": when, "then": {"fail": {"code": "NotFound"}}}),
    ];
    let hide_policy: Change = |_, _| Some(("/PolicyDocument", Json::Null));
    let refusals = vec![json!({"code": "InvalidRequest", "message": "unknown action"}); 2];
    let Output { ok, report, .. } = check(&rules, refusals, vec![(ENDPOINT, hide_policy)]);
    assert!(!ok, "{report}");
    assert_line(&report, &format!("- FAILED: {CREATE}"), "a replacement fails");
    assert_line(&report, &format!("- ok: {UPDATE}: a read has Status ACTIVE, but not"), "the next run fails (");
    assert_line(&report, &format!("- ok: {NAT}"), "a read does not find the resource; the next run creates another");
    assert_line(&report, &format!("- ok: {EDIT}"), "a read has no policy, and Cloud Control accepts");
}

#[test]
fn interruption_of_a_failing_create_leaves_nothing_behind() {
    let (cloud, foreign) = shared_account();
    cloud.rule(&fail("create", POLICY, &leaving(1.0, "CREATE_FAILED"))).unwrap();
    let Output { ok, err, .. } = super::interrupted(&cloud, "features", |call, phase| {
        call.operation == "CreateResource" && call.type_name == POLICY && phase == Phase::Arrived
    });
    assert!(!ok && err.contains("everything that it created was deleted"), "{err}");
    assert_eq!(cloud.all_resources().unwrap(), foreign);
}
