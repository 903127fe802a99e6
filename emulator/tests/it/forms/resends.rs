//! Write-only values that an update sends again: some fail it, some repeat an action, and the others are needed.

use emulator::{RequestFilter, SideEffect};
use serde_json::{Value, json};

use super::realistic::realistic;
use super::subject::{Subject, assert_contains, tags};
use super::support::Client;

fn side_effects(client: &Client) -> Vec<SideEffect> {
    let requests = client.emulator.admin().requests(&RequestFilter::default());
    requests.into_iter().flat_map(|request| request.side_effects).collect()
}

#[test]
fn a_repeated_value_is_rejected_and_stays_if_it_is_omitted() {
    let client = realistic();
    let group = Subject::new(&client, "AWS::ElastiCache::ReplicationGroup", json!({"NumNodeGroups": 3}));
    assert_contains(&group.update(json!({"/Tags": tags(), "/NumNodeGroups": 3})), "InvalidRequest");
    assert_eq!(group.update(json!({"/Tags": tags()})), "SUCCESS");
    assert_eq!(group.stored()["NumNodeGroups"], 3);
}

#[test]
fn a_nested_value_is_rejected_only_if_nothing_beside_it_changes() {
    let client = realistic();
    let replication = |regions: Value| json!({"ReplicationStrategy": "MULTI_REGION", "RegionList": regions});
    let two = replication(json!(["eu-west-1", "us-east-1"]));
    let keyspace = Subject::new(&client, "AWS::Cassandra::Keyspace", json!({"ReplicationSpecification": two}));
    let resent = json!({"/Tags": tags(), "/ReplicationSpecification": two});
    assert_contains(&keyspace.update(resent), "No new replication region");
    assert_eq!(keyspace.update(json!({"/Tags": tags()})), "SUCCESS");
    assert_eq!(keyspace.stored()["ReplicationSpecification"]["RegionList"].as_array().unwrap().len(), 2);
    let three = replication(json!(["eu-west-1", "us-east-1", "us-west-2"]));
    assert_eq!(keyspace.update(json!({"/ReplicationSpecification": three})), "SUCCESS");
}

#[test]
fn a_value_stays_in_a_list_element_but_not_below_a_removed_object() {
    let client = realistic();
    let replication = json!({"Destinations": [{"Region": "us-east-1", "AvailabilityZoneName": "us-east-1a"}]});
    let system = Subject::new(&client, "AWS::EFS::FileSystem", json!({"ReplicationConfiguration": replication}));
    assert_eq!(system.update(json!({"/FileSystemTags": tags()})), "SUCCESS");
    assert_eq!(system.stored()["ReplicationConfiguration"]["Destinations"][0]["AvailabilityZoneName"], "us-east-1a");
    assert_eq!(system.update(json!({"/ReplicationConfiguration": null})), "SUCCESS");
    assert_eq!(system.stored().get("ReplicationConfiguration"), None);
}

#[test]
fn a_successful_request_records_its_side_effects() {
    let client = realistic();
    let lock = |days: u32| json!({"MinRetentionDays": 7, "ChangeableForDays": days});
    let vault = Subject::new(&client, "AWS::Backup::BackupVault", json!({"LockConfiguration": lock(3)}));
    assert_eq!(vault.update(json!({"/BackupVaultTags": {"team": "shop"}})), "SUCCESS");
    assert_eq!(vault.stored()["LockConfiguration"], lock(3));
    let failing = json!({"/BackupVaultTags": {"aws:reserved": "shop"}, "/LockConfiguration": lock(3)});
    assert_contains(&vault.update(failing), "InvalidRequest");
    assert_eq!(side_effects(&client), []);

    assert_eq!(vault.update(json!({"/BackupVaultTags": {"team": "web"}, "/LockConfiguration": lock(3)})), "SUCCESS");
    assert_eq!(vault.update(json!({"/LockConfiguration": lock(4)})), "SUCCESS");
    let (path, effect) = ("/LockConfiguration/ChangeableForDays", "restarts the grace period");
    let restart = |is_repeated| SideEffect { path: path.to_owned(), effect: effect.to_owned(), is_repeated };
    assert_eq!(side_effects(&client), [restart(true), restart(false)]);
    let listed = client.send("GET", "/_emu/requests", "", "").text;
    assert_contains(&listed, r#""sideEffects":[{"#);
    assert_contains(&listed, r#""repeated":true"#);
}

#[test]
fn another_value_is_lost_unless_it_is_sent_again() {
    let client = realistic();
    let strategy = json!({"Name": "facts", "RecordExpirySpecification": {"RecordExpiryDurationDays": 33}});
    let strategies = json!({"MemoryStrategies": [{"SemanticMemoryStrategy": strategy}]});
    let memory = Subject::new(&client, "AWS::BedrockAgentCore::Memory", strategies);
    let has_expiry =
        || memory.stored().pointer("/MemoryStrategies/0/SemanticMemoryStrategy/RecordExpirySpecification").is_some();
    assert!(has_expiry());
    assert_eq!(memory.update(json!({"/Tags": {"team": "shop"}})), "SUCCESS");
    assert!(!has_expiry());
}
