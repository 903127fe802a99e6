//! Continues the resources that a refresh or a failed write has left with a note.

use protocol::pulumirpc::diff_response::DiffChanges;
use serde_json::json;
use tests::harness::cloud::Cloud;
use tests::harness::provider::properties;

use super::super::release::{complete_requests, model};
use super::super::run::Run;
use super::super::state::State;
use super::RELEASE;
use crate::support::{assert_error, secret};

const FUNCTION: &str = "AWS::Lambda::Function";

async fn load(folder: &str) -> (Cloud, State, Run) {
    let (cloud, state) = (RELEASE.recent_cloud(folder), State::load(RELEASE, &format!("{folder}/state.json")));
    let run = Run::start(&cloud, &state.entry("default")).await;
    (cloud, state, run)
}

fn add_variable(cloud: &Cloud, function: &str, name: &str, value: &str) {
    let patch = json!([{"op": "add", "path": format!("/Environment/Variables/{name}"), "value": value}]);
    cloud.drift(FUNCTION, function, &patch).unwrap();
}

#[tokio::test]
async fn ignored_issuer_that_a_refresh_has_stored_does_not_get_the_secret() {
    let (cloud, state, run) = load("writes").await;
    let rule = state.entry("login");
    assert_error(run.try_update(&rule, &rule.program_with(&[("/priority", json!(2))]), &["actions"]).await, "issuer");
    assert_eq!(cloud.mutations().unwrap().len(), 0);
}

#[tokio::test]
async fn secret_that_someone_restores_is_secret_again() {
    let (cloud, state, run) = load("writes").await;
    add_variable(&cloud, "guarded", "WORD", "summertime");
    let refreshed = run.refresh(&state.entry("guarded")).await;
    assert!(properties(Some(&refreshed.outputs)).unwrap()["environment"].contains_secret());
}

#[tokio::test]
async fn drift_that_a_plain_refresh_has_accepted_plans_nothing() {
    let (_cloud, state, run) = load("writes").await;
    let queue = state.entry("drifted");
    assert_eq!(run.diff(&queue, &queue.program()).await.unwrap().changes(), DiffChanges::DiffNone);
}

#[tokio::test]
async fn revert_removes_the_key_that_a_failed_update_added_and_no_other() {
    let (cloud, state, run) = load("writes").await;
    add_variable(&cloud, "variables", "THEIRS", "kept");
    let function = state.entry("variables");
    run.update(&function, &function.program()).await;
    let variables = &model(&cloud, "variables").unwrap()["Environment"]["Variables"];
    assert_eq!(*variables, json!({"STAGE": "dev", "THEIRS": "kept"}));
}

#[tokio::test]
async fn revert_restores_the_write_only_value_that_a_failed_update_changed() {
    let (cloud, state, run) = load("writes").await;
    let password = run.refresh(&state.entry("unsent")).await;
    assert_eq!(model(&cloud, &password.id).unwrap()["SecretString"], "second-password");
    run.update(&password, &password.program_with(&[("/secretString", secret("first-password"))])).await;
    assert_eq!(model(&cloud, &password.id).unwrap()["SecretString"], "first-password");
}

#[tokio::test]
async fn revert_undoes_an_update_that_ended_after_the_stored_read() {
    let (cloud, state, run) = load("writes").await;
    complete_requests(&cloud);
    assert_eq!(model(&cloud, "running").unwrap()["RetentionInDays"], 30);
    let logs = state.entry("running");
    run.update(&logs, &logs.program()).await;
    assert_eq!(model(&cloud, "running").unwrap()["RetentionInDays"], 7);
}

#[tokio::test]
async fn resumed_create_of_a_generated_name_stays_ours_when_aws_has_forgotten_the_request() {
    let (cloud, state, run) = load("writes").await;
    complete_requests(&cloud);
    let mut snapshot = cloud.snapshot().unwrap();
    snapshot["requests"] = json!([]);
    cloud.restore(&snapshot).unwrap();

    let cluster = state.entry("generated");
    assert!(model(&cloud, &cluster.id).is_some());
    run.delete(&cluster).await.unwrap();
    assert_eq!(model(&cloud, &cluster.id), None);
}

#[tokio::test]
async fn list_of_the_go_provider_that_was_only_ignored_still_needs_an_answer() {
    let (cloud, state, run) = load("unverified").await;
    let role = state.entry("worker");
    let program = role.program_with(&[("/managedPolicyArns", json!([]))]);
    assert_error(run.try_update(&role, &program, &[]).await, "managedPolicyArns");
    assert_eq!(cloud.mutations().unwrap().len(), 0);
}

#[tokio::test]
async fn secret_that_an_adoption_kept_out_of_the_inputs_counts_as_applied() {
    let (cloud, state) = (RELEASE.cloud("adopted"), State::load(RELEASE, "adopted/state.json"));
    let run = Run::start(&cloud, &state.entry("default")).await;
    let imported = State::load(RELEASE, "adopted/imported.json");
    for name in ["Worker", "importTheStackFirst"] {
        assert_eq!(run.changed_paths(&imported.entry(name), &state.entry(name).program()).await, [""; 0], "{name}");
    }
}
