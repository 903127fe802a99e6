//! Objects whose only property someone has exchanged for another.

use serde_json::{Value as Json, json};

use super::{json_of, outputs, resource};
use crate::support::deployment::{Deployment, History, with};

const ACL: &str = "wafv2:WebAcl";

fn program_of(token: &str, model: &Json) -> Json {
    json_of(outputs(resource(token), model))
}

fn acl(default: &str, action: &str, limit: u32) -> Json {
    let limited = json!({ "RateBasedStatement": { "Limit": limit, "AggregateKeyType": "IP" } });
    json!({
        "DefaultAction": { default: {} },
        "Rules": [{ "Name": "bots", "Action": { action: {} } }, { "Name": "rate", "Statement": limited }],
    })
}

#[tokio::test]
async fn swap_is_drift_and_its_repair_sends_one_alternative() {
    let transformer = |parser: &str| json!({ "TransformerConfig": [{ parser: {} }] });
    let replication =
        |filter: Json| json!({ "ReplicationConfiguration": { "Rules": [{ "Id": "r", "Filter": filter }] } });
    let source = |source: Json| json!({ "RuleGroup": { "RulesSource": source } });
    let header = |name: &str| json!({ "SingleHeader": { "Name": name } });
    for (token, model, drifted) in [
        (ACL, acl("Block", "Block", 100), acl("Allow", "Block", 100)),
        (ACL, acl("Block", "Block", 100), acl("Block", "Count", 100)),
        ("logs:Transformer", transformer("ParseJSON"), transformer("ParseVPC")),
        (
            "s3:Bucket",
            replication(json!({ "Prefix": "a" })),
            replication(json!({ "TagFilter": { "Key": "k", "Value": "v" } })),
        ),
        (
            "networkfirewall:RuleGroup",
            source(json!({ "RulesString": "drop" })),
            source(json!({ "RulesSourceList": { "Targets": ["example.com"] } })),
        ),
        (
            "wafv2:LoggingConfiguration",
            json!({ "RedactedFields": [header("cookie"), { "Method": {} }, { "QueryString": {} }] }),
            json!({ "RedactedFields": [{ "Method": {} }, { "QueryString": {} }, header("other")] }),
        ),
    ] {
        let program = program_of(token, &model);
        for history in [History::Created, History::Switched, History::Imported] {
            let mut deployment = Deployment::new(history, token, &program, &model).await;
            deployment.cloud.set(drifted.clone());
            deployment.refresh().await;
            deployment.refresh().await;

            assert!(!deployment.plan(&program).is_empty(), "{drifted} {history:?}");
            assert_eq!(deployment.update(&program).await.unwrap(), model, "{history:?}");
        }
    }
}

#[tokio::test]
async fn update_without_a_refresh_restores_no_alternative() {
    let model = acl("Block", "Block", 100);
    let mut deployment = Deployment::new(History::Created, ACL, &program_of(ACL, &model), &model).await;
    deployment.cloud.set(acl("Allow", "Count", 100));

    let program = program_of(ACL, &acl("Block", "Block", 200));
    assert!(deployment.stopped(&program).await.contains("rules[0].action.block (name \"bots\") was removed"));
    deployment.cloud.set(acl("Allow", "Block", 100));
    assert_eq!(deployment.update(&program).await.unwrap(), acl("Allow", "Block", 200));

    deployment.refresh().await;
    assert_eq!(deployment.plan(&program), ["Delete defaultAction.allow", "Add defaultAction.block"]);
}

#[tokio::test]
async fn property_that_aws_never_returned_is_not_swapped() {
    let program = program_of(ACL, &acl("Block", "Block", 100));
    for history in [History::Created, History::Switched] {
        let mut deployment = Deployment::new(history, ACL, &program, &acl("Allow", "Count", 100)).await;
        deployment.refresh().await;
        assert_eq!(deployment.plan(&program), [] as [&str; 0]);
    }
}

#[tokio::test]
async fn independent_setting_stays_unless_the_plan_shows_its_removal() {
    let (token, model) = ("lambda:Function", json!({ "LoggingConfig": { "LogFormat": "Text" } }));
    let mut function = Deployment::new(History::Created, token, &program_of(token, &model), &model).await;
    let by_hand = json!({ "LoggingConfig": { "LogGroup": "audit" } });
    function.cloud.set(by_hand.clone());

    let edited = json!({ "LoggingConfig": { "LogFormat": "JSON" } });
    assert_eq!(function.update(&program_of(token, &edited)).await.unwrap(), with(&by_hand, &edited));
}
