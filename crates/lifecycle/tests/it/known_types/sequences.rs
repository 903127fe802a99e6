//! Sequences of commands in which a later one depends on what an earlier one stored.

use serde_json::{Value as Json, json};

use crate::known_types::last_write::{attributes, live_attributes};
use crate::known_types::values::state;
use crate::support::deployment::{Deployment, NOTHING};
use crate::support::fake_cloud::Outcome;

const LOGS: &str = "logs:LogGroup";

fn logs(days: u32, key: Option<&str>) -> Json {
    let mut program = json!({ "retentionInDays": days });
    key.into_iter().for_each(|key| program["kmsKeyId"] = key.into());
    program
}

fn live_logs(days: u32, key: Option<&str>) -> Json {
    let mut model = json!({ "RetentionInDays": days });
    key.into_iter().for_each(|key| model["KmsKeyId"] = key.into());
    model
}

#[tokio::test]
async fn an_unrelated_update_does_not_hide_a_removed_setting() {
    let mut stack = Deployment::created(LOGS, &logs(7, Some("k")), &live_logs(7, Some("k"))).await;
    stack.aws().model = Some(live_logs(7, None));
    stack.update_to(&logs(30, Some("k")), &live_logs(30, None)).await;
    assert_eq!(stack.refresh_to(&live_logs(30, None)).await.plan(&logs(30, Some("k"))), ["Add kmsKeyId"]);

    // The same for a property of a list element.
    let program =
        |enabled| json!({ "objectLockEnabled": enabled, "metricsConfigurations": [{ "id": "m", "prefix": "p" }] });
    let live = |enabled, entry| json!({ "ObjectLockEnabled": enabled, "MetricsConfigurations": [entry] });
    let mut stack =
        Deployment::created("s3:Bucket", &program(false), &live(false, json!({ "Id": "m", "Prefix": "p" }))).await;
    stack.aws().model = Some(live(false, json!({ "Id": "m" })));
    let after = live(true, json!({ "Id": "m" }));
    stack.update_to(&program(true), &after).await;
    assert_ne!(stack.refresh_to(&after).await.plan(&program(true)), NOTHING);
}

#[tokio::test]
async fn an_edit_that_the_stored_outputs_already_show_is_recorded() {
    let mut stack = Deployment::created(LOGS, &logs(7, None), &live_logs(7, None)).await;
    stack.aws().model = Some(live_logs(30, None));
    stack.update_to(&logs(7, Some("k")), &live_logs(30, Some("k"))).await;
    assert!(stack.diff(&logs(30, Some("k"))).record_only);
    assert_eq!(stack.update_to(&logs(30, Some("k")), &live_logs(30, Some("k"))).await, json!([]));
    assert_eq!(stack.plan(&logs(7, Some("k"))), ["Update retentionInDays"]);
}

#[tokio::test]
async fn an_update_without_a_refresh_applies_what_a_failed_create_did_not() {
    let mut stack = Deployment::undeployed(LOGS);
    stack.aws().outcome = Outcome::FailsAfterEffect;
    stack.create_to(&logs(7, Some("k")), &live_logs(7, None)).await;
    assert_eq!(stack.plan(&logs(30, Some("k"))), ["Add kmsKeyId", "Update retentionInDays"]);
    let patch = stack.update_to(&logs(30, Some("k")), &live_logs(30, Some("k"))).await;
    assert_eq!(patch[0], json!({ "op": "add", "path": "/KmsKeyId", "value": "k" }));
}

#[tokio::test]
async fn another_value_after_a_create_is_reported_and_stays_drift() {
    let tags =
        |count| json!({ "tags": Vec::from_iter((0..count).map(|n| json!({ "key": format!("k{n}"), "value": "v" }))) });
    for (token, program, live, path) in [
        (LOGS, logs(365, None), live_logs(1, None), "retentionInDays"),
        (
            "sqs:Queue",
            json!({ "sqsManagedSseEnabled": true }),
            json!({ "SqsManagedSseEnabled": false }),
            "sqsManagedSseEnabled",
        ),
        (
            LOGS,
            json!({ "logGroupClass": "INFREQUENT_ACCESS" }),
            json!({ "LogGroupClass": "STANDARD" }),
            "logGroupClass",
        ),
        (LOGS, tags(2), json!({ "Tags": [{ "Key": "k0", "Value": "v" }] }), "tags"),
    ] {
        let mut stack = Deployment::created(token, &program, &live).await;
        assert!(stack.warnings().contains(&format!("the program's value for {path}.\n")), "{}", stack.warnings());
        assert!(stack.refresh_to(&live).await.plan(&program)[0].contains(path), "{program}");
    }
}

#[tokio::test]
async fn a_failed_update_does_not_change_the_plan_of_an_import() {
    let live = json!({ "RetentionInDays": 7, "Tags": [{ "Key": "a", "Value": "1" }, { "Key": "b", "Value": "2" }] });
    let tags = json!([{ "key": "a", "value": "1" }]);
    for (program, plan) in [
        (json!({ "retentionInDays": 30, "tags": tags }), ["Update retentionInDays", "Delete tags[1]"].as_slice()),
        // This is not the code that `pulumi import` prints, so the other tag is not the program's.
        (json!({ "kmsKeyId": "k", "tags": tags }), &["Add kmsKeyId"]),
    ] {
        let mut stack = Deployment::imported(LOGS, &live).await;
        assert_eq!(stack.plan(&program), plan);
        assert_eq!(stack.refresh_to(&live).await.plan(&program), plan);
    }
}

#[tokio::test]
async fn a_removed_input_that_stays_is_named() {
    let live = json!({ "DelaySeconds": 5, "KmsMasterKeyId": "canary" });
    let program = json!({ "delaySeconds": 5, "kmsMasterKeyId": { "$secret": "canary" } });
    let mut stack = Deployment::created("sqs:Queue", &program, &live).await;
    stack.update_to(&json!({}), &live).await;
    assert!(stack.warnings().contains("value of delaySeconds (\"5\"), kmsMasterKeyId after"), "{}", stack.warnings());
}

#[tokio::test]
async fn success_without_the_change_is_named_and_stays_a_difference() {
    let (program, live) = (json!({ "objectLockEnabled": true }), json!({}));
    let mut stack = Deployment::created("s3:Bucket", &json!({}), &live).await;
    stack.update_to(&program, &live).await;
    assert!(stack.warnings().contains("the program's value for objectLockEnabled.\n"), "{}", stack.warnings());
    assert_eq!(stack.refresh_to(&live).await.plan(&program), ["Add objectLockEnabled"]);
    stack.update_to(&program, &json!({ "ObjectLockEnabled": true })).await;
    assert_eq!(stack.warnings(), "");
}

#[tokio::test]
async fn the_first_update_of_go_state_records_what_aws_adds() {
    let (program, live) = (attributes("a=1"), live_attributes("x=0 a=1 y=0"));
    let written = || state(attributes("x=0 a=1 y=0"), program.clone());
    let mut stack = Deployment::stored("elasticloadbalancingv2:TargetGroup", written());
    // The entries could be drift that an update of the Go provider stored, so one update tries to remove them.
    assert_eq!(stack.refresh_to(&live).await.plan(&program).len(), 2);
    stack.update_to(&program, &live).await;
    assert!(
        stack.warnings().starts_with("AWS again returns a value for targetGroupAttributes"),
        "{}",
        stack.warnings()
    );
    assert_eq!(stack.refresh_to(&live).await.plan(&program), NOTHING);
    assert_eq!(stack.refresh_to(&live_attributes("x=0 a=1 y=1")).await.plan(&program).len(), 1);

    // An entry that appeared after the Go provider's last write is drift, even if an update fails to remove it.
    let (program, drifted) = (json!({ "layers": ["a"] }), json!({ "Layers": ["x", "a", "z"] }));
    let mut stack = Deployment::stored("lambda:Function", state(json!({ "layers": ["x", "a"] }), program.clone()));
    stack.refresh_to(&drifted).await;
    stack.update_to(&program, &drifted).await;
    assert_ne!(stack.refresh_to(&drifted).await.plan(&program), NOTHING);
}

#[tokio::test]
async fn an_input_for_the_delete_handler_is_reported_when_it_is_set() {
    let (live, set) = (json!({}), json!({ "name": "w", "recursiveDeleteOption": true }));
    let mut stack =
        Deployment::created("athena:WorkGroup", &json!({ "name": "w", "recursiveDeleteOption": false }), &live).await;
    assert_eq!(stack.warnings(), "");
    stack.update_to(&set, &live).await;
    assert!(stack.warnings().starts_with("recursiveDeleteOption has no effect"), "{}", stack.warnings());
    let live = json!({ "Description": "new" });
    stack.update_to(&json!({ "name": "w", "recursiveDeleteOption": true, "description": "new" }), &live).await;
    assert_eq!(stack.warnings(), "");

    for (token, program) in [
        ("athena:WorkGroup", set),
        ("rds:DbInstance", json!({ "deleteAutomatedBackups": false })),
        ("kms:Key", json!({ "pendingWindowInDays": 7 })),
        ("memorydb:Cluster", json!({ "finalSnapshotName": { "$secret": "canary" } })),
    ] {
        let warnings = Deployment::created(token, &program, &json!({})).await.warnings();
        assert!(
            warnings.contains("ignores it when it deletes the resource") && !warnings.contains("canary"),
            "{warnings}"
        );
    }
}

#[tokio::test]
async fn a_canary_warns_only_if_it_asks_to_keep_its_function() {
    for deletes in [true, false] {
        let program = json!({ "deleteLambdaResourcesOnCanaryDeletion": deletes });
        let warnings = Deployment::created("synthetics:Canary", &program, &json!({})).await.warnings();
        assert_eq!(warnings.contains("unless `provisionedResourceCleanup` is `OFF`"), !deletes, "{warnings}");
    }
}

#[tokio::test]
async fn an_input_that_hides_the_resource_is_reported_before_the_update() {
    for (group, is_reported) in [("batch", true), ("default", false)] {
        let mut schedule = Deployment::created("scheduler:Schedule", &json!({}), &json!({})).await;
        schedule.update(&json!({ "groupName": group })).await.unwrap();
        let warnings = schedule.warnings();
        assert_eq!(warnings.starts_with("with this groupName"), is_reported, "{warnings}");
    }
}
