//! Unchanged write-only values that a handler takes for a change.

use serde_json::{Value as Json, json};

use super::{Account, Deployed, ROLE, table, tags};
use crate::support::Provider;

/// The types whose values an edit of tags omits. The file explains its fields.
fn cases() -> Vec<Json> {
    table("resent_values.yaml").as_array().unwrap().clone()
}

fn case(token: &str) -> Json {
    cases().into_iter().find(|case| case["token"] == token).unwrap()
}

/// Deploys a case in an emptied account, with `ignoreChanges` on its write-only inputs if `is_ignored`.
async fn deploy(account: &Account, case: &Json, is_ignored: bool) -> Deployed {
    account.cloud.reset().unwrap();
    let mut program = case["program"].clone();
    let inputs = case["inputs"].as_object().unwrap();
    program.as_object_mut().unwrap().extend(inputs.clone());
    let mut deployed = account.deploy(case["token"].as_str().unwrap(), program).await;
    deployed.lifecycle.ignore_changes = inputs.keys().filter(|_| is_ignored).cloned().collect();
    deployed
}

fn only_tags() -> Json {
    json!({"/Tags": [{"Key": "team", "Value": "shop"}]})
}

/// Whether `found` has all of `expected`. AWS adds a second tunnel, and defaults to each.
fn contains(found: &Json, expected: &Json) -> bool {
    match (found, expected) {
        (_, Json::Object(members)) => members.iter().all(|(name, member)| contains(&found[name], member)),
        (Json::Array(found), Json::Array(items)) => items.iter().all(|item| found.iter().any(|it| contains(it, item))),
        _ => found == expected,
    }
}

#[track_caller]
fn assert_sent(patch: &Json, case: &Json) {
    assert!(contains(patch, &case["sent"]), "expected {} in {patch}", case["sent"]);
}

#[tokio::test]
async fn a_new_tag_is_sent_alone_and_loses_no_value() {
    let account = Account::start().await;
    for case in cases() {
        for is_ignored in [false, true] {
            let mut deployed = deploy(&account, &case, is_ignored).await;
            assert_eq!(account.patch(&mut deployed, json!({"tags": tags()})).await, only_tags(), "{}", case["token"]);

            let [(_, _, model)] = account.cloud.all_resources().unwrap().try_into().unwrap();
            for (path, value) in case["sent"].as_object().unwrap() {
                assert!(model.pointer(path).is_some_and(|found| contains(found, value)), "{path} in {model}");
            }
            assert_eq!(deployed.pending().await, [""; 0]);
        }
    }
}

#[tokio::test]
async fn a_default_tag_and_its_removal_are_sent_alone() {
    let account = Account::start().await;
    let mut broker = deploy(&account, &case("amazonmq:Broker"), false).await;
    let tagging =
        Provider::start_with(account.cloud.url(), json!({"defaultTags": {"tags": {"team": "shop"}}}), &[]).await;
    for (provider, expected) in [(&tagging, only_tags()), (&account.provider, json!({"/Tags": null}))] {
        broker.lifecycle = provider.resource("amazonmq:Broker");
        assert_eq!(account.patch(&mut broker, json!({})).await, expected);
    }
}

#[tokio::test]
async fn any_other_edit_still_sends_the_values() {
    let account = Account::start().await;
    for case in cases().iter().filter(|case| case["edit"].is_object()) {
        for (is_ignored, tags) in [(false, Json::Null), (true, Json::Null), (true, tags())] {
            let mut deployed = deploy(&account, case, is_ignored).await;
            let mut edit = case["edit"].clone();
            edit["tags"] = tags;
            assert_sent(&account.patch(&mut deployed, edit).await, case);
        }
    }
}

#[tokio::test]
async fn a_tag_after_a_failed_update_still_sends_the_values() {
    let account = Account::start().await;
    for case in cases() {
        for is_ignored in [false, true] {
            let mut deployed = deploy(&account, &case, is_ignored).await;
            deployed.recorded.state["__unsent"] = true.into();
            assert_sent(&account.patch(&mut deployed, json!({"tags": tags()})).await, &case);
        }
    }
}

#[tokio::test]
async fn a_tag_beside_another_write_only_input_or_its_removal_still_sends_the_values() {
    let account = Account::start().await;
    for (token, name, value) in [
        ("elasticbeanstalk:Environment", "templateName", json!("base")),
        ("synthetics:Canary", "resourcesToReplicateTags", json!(["lambda-function"])),
    ] {
        let mut case = case(token);
        case["program"][name] = value;
        for is_ignored in [false, true] {
            let mut deployed = deploy(&account, &case, is_ignored).await;
            assert_sent(&account.patch(&mut deployed, json!({"tags": tags()})).await, &case);
            assert_sent(&account.patch(&mut deployed, json!({"tags": null, name: null})).await, &case);
        }
    }
}

#[tokio::test]
async fn a_tag_beside_one_changed_value_still_sends_the_others() {
    let (account, mut case) = (Account::start().await, case("amazonmq:Broker"));
    let mut broker = deploy(&account, &case, false).await;
    case["sent"]["/EngineVersion"] = "5.19".into();
    assert_sent(&account.patch(&mut broker, json!({"tags": tags(), "engineVersion": "5.19"})).await, &case);
}

#[tokio::test]
async fn a_tag_still_sends_code_without_which_the_read_is_invalid() {
    let (account, mut case) = (Account::start().await, case("kinesisanalyticsv2:Application"));
    case["inputs"]["applicationConfiguration"]["applicationCodeConfiguration"] =
        json!({"codeContentType": "ZIPFILE", "codeContent": {"zipFileContent": "UEsD"}});
    case["sent"]["/ApplicationConfiguration/ApplicationCodeConfiguration/CodeContent"] =
        json!({"ZipFileContent": "UEsD"});
    let mut application = deploy(&account, &case, false).await;
    assert_sent(&account.patch(&mut application, json!({"tags": tags()})).await, &case);
}

fn compute_environment(kind: &str) -> Json {
    json!({
        "token": "batch:ComputeEnvironment",
        "program": {
            "type": "MANAGED", "state": "ENABLED", "serviceRole": ROLE,
            "computeResources": {"type": kind, "maxvCpus": 4, "subnets": ["subnet-12345678"]},
        },
        "inputs": {"replaceComputeEnvironment": false, "updatePolicy": {"jobExecutionTimeoutMinutes": 5, "terminateJobsOnUpdate": true}},
        "sent": {"/ReplaceComputeEnvironment": false, "/UpdatePolicy": {"JobExecutionTimeoutMinutes": 5, "TerminateJobsOnUpdate": true}},
    })
}

/// The ways to the state that an update starts from.
async fn deploy_with_history(account: &Account, case: &Json, history: &str) -> Deployed {
    let mut deployed = deploy(account, case, history == "ignored").await;
    match history {
        "failed" => deployed.recorded.state["__unsent"] = true.into(),
        "imported" => deployed.import().await,
        _ => {}
    }
    deployed
}

const HISTORIES: [&str; 4] = ["created", "ignored", "failed", "imported"];

#[tokio::test]
async fn batch_omits_its_update_options_on_fargate() {
    let account = Account::start().await;
    for case in ["FARGATE", "FARGATE_SPOT"].map(compute_environment) {
        for history in HISTORIES {
            let mut deployed = deploy_with_history(&account, &case, history).await;
            assert_eq!(account.patch(&mut deployed, json!({"state": "DISABLED"})).await, json!({"/State": "DISABLED"}));
            deployed.program["computeResources"]["maxvCpus"] = 8.into();
            assert_eq!(account.patch(&mut deployed, json!({})).await["/ComputeResources/MaxvCpus"], 8);
        }
    }
}

#[tokio::test]
async fn batch_still_sends_its_update_options_on_ec2() {
    let account = Account::start().await;
    for case in ["EC2", "SPOT"].map(compute_environment) {
        for history in HISTORIES {
            let mut deployed = deploy_with_history(&account, &case, history).await;
            assert_sent(&account.patch(&mut deployed, json!({"state": "DISABLED"})).await, &case);
        }
    }
}

#[tokio::test]
async fn a_key_value_store_imports_its_source_once() {
    let account = Account::start().await;
    let source = json!({"sourceType": "S3", "sourceArn": "arn:aws:s3:::data/keys.json"});
    let case =
        json!({"token": "cloudfront:KeyValueStore", "program": {"name": "keys"}, "inputs": {"importSource": source}});
    for history in HISTORIES {
        let mut store = deploy_with_history(&account, &case, history).await;
        assert_eq!(account.patch(&mut store, json!({"comment": "new"})).await, json!({"/Comment": "new"}), "{history}");
    }
}
