//! Unchanged write-only values, and those for which no valid update exists.

use serde_json::{Value as Json, json};

use super::{Edit, with};

#[tokio::test]
async fn the_snapshot_of_a_database_is_not_resent() {
    let old = json!({"dbSnapshotIdentifier": "nightly", "dbInstanceClass": "db.t4g.micro", "masterUserPassword": "pw"});
    let live = json!({"DBInstanceClass": "db.t4g.micro"});
    let mut edit = Edit::new("rds:DbInstance", &old, json!({"dbInstanceClass": "db.t4g.small"}), &live);
    assert_eq!(edit.model().await, json!({"DBInstanceClass": "db.t4g.small"}));
    // A failed update may have changed the password.
    edit.stored = json!({"__unsent": true});
    assert_eq!(edit.model().await, json!({"DBInstanceClass": "db.t4g.small", "MasterUserPassword": "pw"}));
    let changed = Edit::new("rds:DbInstance", &old, json!({"dbSnapshotIdentifier": "weekly"}), &live);
    assert_eq!(changed.model().await["DBSnapshotIdentifier"], "weekly");
}

#[tokio::test]
async fn a_list_is_not_resent_for_conditionally_create_only_values() {
    let old = json!({"blockDeviceMappings": [{"deviceName": "/dev/sdb", "virtualName": "ephemeral0"}]});
    let live = json!({"BlockDeviceMappings": [{"DeviceName": "/dev/sdb"}]});
    let edit = Edit::new("ec2:Instance", &old, json!({"monitoring": true}), &live);
    assert_eq!(edit.patch().await, json!([{"op": "add", "path": "/Monitoring", "value": true}]));
}

fn function(change: Json) -> Edit {
    let old = json!({"code": {"s3Bucket": "bucket", "s3Key": "v1"}, "memorySize": 128});
    Edit::new("lambda:Function", &old, change, &json!({"Code": {}, "MemorySize": 128}))
}

#[tokio::test]
async fn ignored_code_is_never_sent() {
    let mut edit = function(json!({"memorySize": 256, "architectures": ["arm64"], "code": {"zipFile": "ignored"}}));
    edit.ignore_changes = vec!["code".to_owned()];
    let expected = json!({"Code": {}, "MemorySize": 256, "Architectures": ["arm64"]});
    assert_eq!(edit.model().await, expected);
    // Not after a failed update either, nor if the read lacks the required object.
    edit.stored = json!({"__unsent": true});
    edit.live = json!({"MemorySize": 128});
    assert_eq!(edit.model().await, expected);
}

#[tokio::test]
async fn code_is_sent_whole_and_only_if_the_update_needs_it() {
    let edit = function(json!({"memorySize": 256}));
    assert_eq!(edit.patch().await, json!([{"op": "replace", "path": "/MemorySize", "value": 256}]));
    for (edit, key) in [
        (function(json!({"code": {"s3Bucket": "bucket", "s3Key": "v2"}})), "v2"),
        (function(json!({"architectures": ["arm64"]})), "v1"),
        (Edit { stored: json!({"__unsent": true}), ..edit.clone() }, "v1"),
        (Edit { live: json!({"MemorySize": 128}), ..edit }, "v1"),
    ] {
        assert_eq!(edit.model().await["Code"], json!({"S3Bucket": "bucket", "S3Key": key}), "{}", edit.new);
    }
}

#[tokio::test]
async fn an_unchanged_definition_is_omitted_and_a_changed_one_warns() {
    let old = json!({"body": {"openapi": "3.0.1", "paths": {"/a": {}}}});
    let live = json!({"Name": "shop", "ProtocolType": "HTTP"});
    let mut tagged = Edit::new("apigatewayv2:Api", &old, json!({"tags": {"team": "web"}}), &live);
    assert_eq!(tagged.warnings(), "");
    // The second state is that after a rejected change of the definition.
    for stored in [json!({}), json!({"__unsent": true})] {
        tagged.stored = stored;
        assert_eq!(tagged.model().await, with(&live, json!({"Tags": {"team": "web"}})));
    }
    let change = json!({"body": {"openapi": "3.0.1", "paths": {"/b": {}}}});
    let changed = Edit::new("apigatewayv2:Api", &old, change, &live);
    assert!(changed.warnings().starts_with("this update may fail: Cloud Control cannot change body in place"));
    assert!(changed.next_step("InvalidRequest", "Redundant fields").await.contains("--replace"));
}

fn pipe(stream: Json, change: Json) -> Edit {
    let old = json!({"sourceParameters": {"dynamoDbStreamParameters": stream}});
    Edit::new("pipes:Pipe", &old, change, &json!({}))
}

#[tokio::test]
async fn an_object_is_never_sent_without_a_required_property() {
    let stream = |size: u8| json!({"startingPosition": "LATEST", "batchSize": size});
    let resized = json!({"sourceParameters": {"dynamoDbStreamParameters": stream(5)}});
    for (change, size) in [(json!({"description": "d"}), 1), (resized, 5)] {
        let edit = pipe(stream(1), change);
        let expected = "this update may fail: the resource may need to be replaced, because AWS requires \
             sourceParameters.dynamoDbStreamParameters.startingPosition";
        assert!(edit.warnings().starts_with(expected), "{}", edit.warnings());
        assert_eq!(
            edit.model().await["SourceParameters"],
            json!({"DynamoDBStreamParameters": {"StartingPosition": "LATEST", "BatchSize": size}})
        );
        let rejection = "createOnlyProperties [/properties/SourceParameters/DynamoDBStreamParameters/StartingPosition] \
                         cannot be updated";
        assert!(edit.next_step("NotUpdatable", rejection).await.contains("--replace"));
    }
}

#[tokio::test]
async fn an_object_with_only_create_only_properties_is_omitted() {
    let edit = pipe(json!({"startingPosition": "LATEST"}), json!({"description": "d"}));
    assert_eq!((edit.warnings(), edit.model().await), (String::new(), json!({"Description": "d"})));
}

#[tokio::test]
async fn a_secret_is_not_generated_again() {
    let old = json!({"generateSecretString": {"passwordLength": 32}});
    let edit = Edit::new("secretsmanager:Secret", &old, json!({"description": "d"}), &json!({}));
    assert_eq!(edit.model().await, json!({"Description": "d"}));
}

#[tokio::test]
async fn a_state_machine_gets_one_definition() {
    let (old, live) = (json!({"definition": {"StartAt": "own"}}), json!({"DefinitionString": "{}"}));
    let mut edit = Edit::new("stepfunctions:StateMachine", &old, json!({"roleArn": "r"}), &live);
    assert_eq!(edit.model().await, json!({"Definition": {"StartAt": "own"}, "RoleArn": "r"}));
    edit.ignore_changes = vec!["definition".to_owned()];
    assert_eq!(edit.model().await, json!({"DefinitionString": "{}", "RoleArn": "r"}));
}

#[tokio::test]
async fn a_listed_conditionally_create_only_value_is_resent() {
    let old = json!({"region": "eu-west-1", "rawMessageDelivery": false});
    let live = json!({"RawMessageDelivery": false});
    let edit = Edit::new("sns:Subscription", &old, json!({"rawMessageDelivery": true}), &live);
    assert_eq!(edit.model().await["Region"], "eu-west-1");
}
