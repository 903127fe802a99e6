//! The `tags-only` rows, beside values that no read has confirmed.

use serde_json::json;

use crate::support::deployment::Deployment;

#[tokio::test]
async fn an_unconfirmed_size_is_not_sent_without_the_users() {
    let mut program = json!({"brokerName": "b", "storageSize": 20, "users": [{"username": "app", "password": "pw"}]});
    let live = json!({"BrokerName": "b"});
    let mut broker = Deployment::created("amazonmq:Broker", &program, &live).await;

    program["tags"] = json!([{"key": "team", "value": "shop"}]);
    let patch = broker.update_to(&program, &live).await.to_string();
    assert!(patch.contains("/StorageSize") && patch.contains("/Users"), "{patch}");
}

#[tokio::test]
async fn an_unconfirmed_part_of_an_omitted_value_waits_for_another_edit() {
    let mut program = json!({"name": "c", "code": {"handler": "a.b", "script": "s", "blueprintTypes": ["multi"]}});
    let mut live = json!({"Name": "c", "Code": {"Handler": "a.b"}});
    let mut canary = Deployment::created("synthetics:Canary", &program, &live).await;

    program["tags"] = json!([{"key": "team", "value": "shop"}]);
    live["Tags"] = json!([{"Key": "team", "Value": "shop"}]);
    assert_eq!(canary.update_to(&program, &live).await, json!([{"op": "add", "path": "/Tags", "value": live["Tags"]}]));

    program["failureRetentionPeriod"] = 7.into();
    let patch = canary.update_to(&program, &live).await.to_string();
    assert!(patch.contains("/Code/BlueprintTypes") && patch.contains("/Code/Script"), "{patch}");
}
