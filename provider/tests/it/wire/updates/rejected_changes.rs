//! Changes that the schema allows and Cloud Control rejects.

use serde_json::json;

use super::Edit;

#[test]
fn a_new_type_of_a_configuration_profile_warns() {
    let (old, change) = (json!({"type": "AWS.Freeform"}), json!({"type": "AWS.AppConfig.FeatureFlags"}));
    let warnings = Edit::new("appconfig:ConfigurationProfile", &old, change, &json!({})).warnings();
    assert!(warnings.contains("AWS may reject the change of type"), "{warnings}");
}

#[tokio::test]
async fn new_shards_get_advice_that_keeps_the_cache() {
    let old = json!({"numNodeGroups": 1, "nodeGroupConfiguration": [{"replicaCount": 1}]});
    for change in [json!({"numNodeGroups": 2}), json!({"nodeGroupConfiguration": [{"replicaCount": 2}]})] {
        let edit = Edit::new("elasticache:ReplicationGroup", &old, change, &json!({}));
        for message in [edit.warnings(), edit.next_step("NotUpdatable", "Immutable").await] {
            assert!(message.contains("reshard the group in ElastiCache"), "{message}");
            assert!(!message.contains("--replace") && !message.contains("replaceOnChanges"), "{message}");
        }
    }
    let other = Edit::new("elasticache:ReplicationGroup", &old, json!({"snapshotRetentionLimit": 3}), &json!({}));
    assert_eq!(other.warnings(), "");
}

#[tokio::test]
async fn advice_names_every_change_that_aws_has_rejected() {
    let change = json!({"delaySeconds": 1, "visibilityTimeout": 1, "maximumMessageSize": 2048, "kmsMasterKeyId": "k",
        "messageRetentionPeriod": 60, "receiveMessageWaitTimeSeconds": 1, "kmsDataKeyReusePeriodSeconds": 60});
    let names = Vec::from_iter(change.as_object().unwrap().keys().cloned());
    let edit = Edit::new("sqs:Queue", &json!({}), change, &json!({}));
    let step = edit.next_step("NotUpdatable", &format!("{} cannot be updated", names.join(", "))).await;
    assert!(names.iter().all(|name| step.contains(name)), "{step}");
}
