//! The update after a failed create, and the status that AWS gives the resource. The tests with the engine cover every type.

use serde_json::{Value as Json, json};
use value::Map;

use super::resource;
use crate::support::fake_cloud::{FakeCloud, Outcome, Script};
use crate::support::record::Record;
use crate::support::stored::Failure;
use crate::support::values::{props, urn};

const FAILED: &str = "AWS reports this resource as failed";

/// Also returns the error of the create, if it fails.
async fn created(token: &str, program: &Json, made: Json, outcome: Outcome) -> (Record, FakeCloud, String) {
    let cloud = FakeCloud::from(Script { made: Some(made), outcome, ..Script::default() });
    let mut record = Record::new(resource(token), urn("thing"), "id-1", Map::new());
    let error = record.create(&props(program.clone()), &cloud).await.err();
    (record, cloud, error.map(|error| error.to_string()).unwrap_or_default())
}

fn set(cloud: &FakeCloud, name: &str, value: &str) {
    cloud.with(|script| script.model.as_mut().unwrap()[name] = value.into());
}

#[tokio::test]
async fn database_that_becomes_ready_after_a_failed_create_stays() {
    let program = json!({"engine": "mysql"});
    let made = json!({"DBInstanceStatus": "failed", "StorageOperationStatus": "Failed"});
    let (mut record, cloud, _) = created("rds:DbInstance", &program, made, Outcome::FailsAfterEffect).await;
    let error = record.update(&props(program.clone()), &cloud).await.unwrap_err().to_string();
    assert!(error.contains(FAILED) && error.contains("(dbInstanceStatus: failed)"), "{error}");
    assert!(record.state.contains_key("__pending"));

    set(&cloud, "DBInstanceStatus", "available");
    record.update(&props(program), &cloud).await.unwrap();
    assert!(!record.state.contains_key("__pending") && cloud.requests().len() == 1);
}

/// A NAT gateway has no status, so only the state shows that its create has failed.
#[tokio::test]
async fn no_update_completes_the_failed_create_of_a_nat_gateway() {
    let program = json!({"subnetId": "subnet-1"});
    let (mut record, cloud, _) = created("ec2:NatGateway", &program, json!({}), Outcome::FailsAfterEffect).await;
    record.refresh(&cloud).await;

    let error = record.update(&props(program), &cloud).await.unwrap_err().to_string();
    assert!(error.contains("no update completes the failed create of an AWS::EC2::NatGateway"), "{error}");
    assert_eq!(cloud.patches(), [] as [Json; 0]);
}

#[tokio::test]
async fn accepted_patch_completes_a_failed_create_only_if_the_status_recovers() {
    for recovers in [true, false] {
        let made = json!({"Status": "CREATE_FAILED"});
        let (mut record, cloud, _) =
            created("bedrockagentcore:PolicyEngine", &json!({"name": "a"}), made, Outcome::FailsAfterEffect).await;
        cloud.with(|script| script.made_by_update = recovers.then(|| json!({"Status": "ACTIVE"})));

        let result = record.update(&props(json!({"name": "a", "description": "fixed"})), &cloud).await;
        assert_eq!(cloud.model()["Description"], "fixed");
        assert_eq!([result.is_ok(), !record.state.contains_key("__pending")], [recovers; 2], "{result:?}");
        assert!(
            result.err().is_none_or(|it| matches!(it, Failure::InitFailed { .. }) && it.to_string().contains(FAILED))
        );

        // The failure has not hidden the value from a revert.
        _ = record.update(&props(json!({"name": "a"})), &cloud).await;
        assert_eq!(cloud.model().get("Description"), None);
    }
}

#[tokio::test]
async fn other_spellings_count_after_a_failed_create_unless_they_describe_something_else() {
    for (token, made, is_failed) in [
        ("datazone:DataSource", json!({"Status": "FAILED_CREATION"}), true),
        ("bedrock:KnowledgeBase", json!({"Status": "UPDATE_UNSUCCESSFUL"}), true),
        ("securityhub:Connector", json!({"ConnectorStatus": "FAILED_TO_CONNECT"}), false),
        ("odb:AutonomousDatabase", json!({"DatabaseManagementStatus": "FAILED_ENABLING"}), false),
    ] {
        let (mut record, cloud, _) = created(token, &json!({}), made, Outcome::FailsAfterEffect).await;
        let result = record.update(&Map::new(), &cloud).await;
        assert_eq!(result.err().map(|error| error.to_string().contains(FAILED)), is_failed.then_some(true), "{token}");
    }
}

#[tokio::test]
async fn status_counts_only_after_a_failed_write() {
    let program = json!({"name": "a", "description": "one"});
    let (mut record, cloud, _) = created("bedrockagentcore:PolicyEngine", &program, json!({}), Outcome::Succeeds).await;
    set(&cloud, "Status", "UPDATE_FAILED");
    set(&cloud, "Description", "two");
    record.update(&props(json!({"name": "a", "description": "two"})), &cloud).await.unwrap();
    record.read(&cloud).await.unwrap();
}

#[tokio::test]
async fn failed_create_of_the_go_provider_is_not_accepted_but_a_take_back_is() {
    for is_take_back in [false, true] {
        let (program, made) = (json!({"name": "a"}), json!({"Status": "CREATE_FAILED"}));
        let (mut record, cloud, _) = created("bedrockagentcore:PolicyEngine", &program, made, Outcome::Succeeds).await;
        record.state.retain(|key, _| key == "__inputs" || !key.starts_with("__"));
        record.state.extend(is_take_back.then(|| ("__created".to_owned(), 1.0.into())));

        let result = record.update(&props(program), &cloud).await;
        assert_eq!(result.err().map(|error| error.to_string().contains(FAILED)), (!is_take_back).then_some(true));
    }
}

#[tokio::test]
async fn failed_create_names_the_one_time_inputs_that_it_may_not_have_applied() {
    let source = json!({"sourceType": "S3", "sourceArn": "arn:aws:s3:::keys/all.json"});
    for (token, program, named) in [
        ("cloudfront:KeyValueStore", json!({"name": "a", "importSource": source}), Some("importSource")),
        ("redshiftserverless:Workgroup", json!({"workgroupName": "a", "snapshotName": "b"}), Some("snapshotName")),
        ("cloudfront:KeyValueStore", json!({"name": "a"}), None),
        ("lightsail:Database", json!({"rotateMasterUserPassword": false}), None),
    ] {
        let (mut record, cloud, error) = created(token, &program, json!({}), Outcome::FailsAfterEffect).await;
        let guess = error.split_once("may have failed before it applied ").map(|(_, rest)| rest.split(',').next());
        assert_eq!(guess.flatten(), named, "{error}");
        assert_eq!(error.contains("has no data to keep, delete the resource"), named.is_some(), "{error}");

        // Sending it again would fail every run, or restore the snapshot again.
        if named.is_some() {
            record.update(&props(program), &cloud).await.unwrap();
            assert_eq!(cloud.patches(), [] as [Json; 0]);
        }
    }
}
