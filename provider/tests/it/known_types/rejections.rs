//! The preview's warnings about changes that AWS may reject follow the published handlers, not the schemas.

use serde_json::{Value as Json, json};

use super::{planned, resource};

fn warnings(token: &str, old: Json, new: Json, live: Json) -> String {
    let plan = planned(resource(token), &old, &new, &live);
    assert!(plan.replaces.is_empty() && !plan.detailed.is_empty(), "{token} {new}: {plan:?}");
    plan.warnings.join("\n")
}

#[test]
fn change_that_the_handler_accepts_gets_no_warning() {
    let versioned = |content: &str| json!({"content": content, "updateMethod": "NewVersion"});
    for (token, old, new, live) in [
        ("rds:DbInstance", json!({}), json!({"multiAz": true}), json!({"MultiAZ": false})),
        ("rds:DbInstance", json!({}), json!({"backupRetentionPeriod": 7}), json!({"BackupRetentionPeriod": 1})),
        ("rds:DbInstance", json!({}), json!({"dbParameterGroupName": "p"}), json!({})),
        ("rds:DbInstance", json!({}), json!({"performanceInsightsKmsKeyId": "k"}), json!({})),
        (
            "rds:DbInstance",
            json!({"availabilityZone": "a"}),
            json!({"multiAz": true}),
            json!({"AvailabilityZone": "a"}),
        ),
        ("rds:DbInstance", json!({"dbSnapshotIdentifier": "s"}), json!({}), json!({})),
        ("rds:DbCluster", json!({"globalClusterIdentifier": "g"}), json!({}), json!({"GlobalClusterIdentifier": "g"})),
        ("ssm:Document", versioned("a"), versioned("b"), json!({"Content": "a"})),
        ("iot:ThingGroup", json!({"queryString": "a"}), json!({"queryString": "b"}), json!({"QueryString": "a"})),
    ] {
        assert_eq!(warnings(token, old, new.clone(), live), "", "{token} {new}");
    }
}

#[test]
fn change_that_needs_a_replacement_warns_even_if_the_schema_allows_it() {
    for (token, name, old, new, live) in [
        (
            "rds:DbInstance",
            "performanceInsightsKmsKeyId",
            Json::Null,
            json!("k"),
            json!({"PerformanceInsightsKMSKeyId": "j"}),
        ),
        ("rds:DbInstance", "availabilityZone", json!("a"), Json::Null, json!({"AvailabilityZone": "a"})),
        ("rds:DbCluster", "globalClusterIdentifier", Json::Null, json!("g"), json!({})),
        ("ssm:Document", "content", json!("a"), json!("b"), json!({"Content": "a"})),
        ("kms:Key", "keySpec", json!("RSA_2048"), json!("RSA_4096"), json!({"KeySpec": "RSA_2048"})),
        ("connect:User", "username", json!("a"), json!("b"), json!({"Username": "a"})),
        ("iot:ThingGroup", "queryString", Json::Null, json!("b"), json!({})),
    ] {
        let expected = format!(
            "AWS may reject the change of {name}: {} can only sometimes update it in place; if so, the resource option \
             `replaceOnChanges` helps",
            resource(token).cfn_type()
        );
        let found = warnings(token, json!({name: old}), json!({name: new}), live);
        let (advice, cost) = found.split_once("; a replacement deletes").unwrap_or((&found, ""));
        assert_eq!(advice, expected);
        assert_eq!(cost.contains("with its data"), token.starts_with("rds:") || token == "kms:Key", "{found}");
    }
}

#[test]
fn change_that_the_handler_always_rejects_gets_no_advice_to_replace() {
    for (token, name) in
        [("rds:DbInstance", "engineLifecycleSupport"), ("organizations:Account", "email"), ("connect:User", "password")]
    {
        let expected = format!(
            "this update may fail: Cloud Control cannot change {name} in place; make the change in the service and list \
             it in `ignoreChanges`"
        );
        assert_eq!(warnings(token, json!({name: "a"}), json!({name: "b"}), json!({})), expected);
    }
}
