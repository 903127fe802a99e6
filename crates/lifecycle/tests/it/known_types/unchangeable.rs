//! Warnings about edits that the schema allows and the service does not, and the advice in them.

use serde_json::{Value as Json, json};

use super::{json_of, outputs, resource};
use crate::support::deployment::{Deployment, History, with};

const HISTORIES: [History; 3] = [History::Created, History::Switched, History::Imported];

fn program(token: &str, model: &Json) -> Json {
    json_of(outputs(resource(token), model))
}

/// The warnings about an edit of a resource that reads as it was written. Both sides are models.
async fn warnings(token: &'static str, old: &Json, new: &Json) -> String {
    let deployment = Deployment::new(History::Created, token, &program(token, old), old).await;
    let plan = deployment.diff(&program(token, new));
    assert!(plan.replaces.is_empty() && !plan.detailed.is_empty(), "{token}: {plan:?}");
    plan.warnings.join("\n")
}

#[tokio::test]
async fn only_a_new_entry_of_a_list_that_cannot_shrink_is_quiet() {
    for (token, list, [key, kind], types, expected) in [
        ("cognito:UserPool", "Schema", ["Name", "AttributeDataType"], ["String", "Number"], "cannot change schema"),
        ("cassandra:Table", "RegularColumns", ["ColumnName", "ColumnType"], ["text", "int"], "cannot change regular"),
        ("bedrockagentcore:Memory", "IndexedKeys", ["Key", "Type"], ["STRING", "NUMBER"], "may reject the change of"),
    ] {
        let entry = |name: &str| json!({key: name, kind: types[0]});
        let model = |names: &[&str]| json!({list: Vec::from_iter(names.iter().copied().map(entry))});
        let old = model(&["plan", "team"]);

        let retyped = json!({list: [entry("plan"), {key: "team", kind: types[1]}]});
        let edits = [&["plan"][..], &["team"], &["plan", "site"], &["site", "zone", "plan"]].map(model);
        for new in edits.into_iter().chain([retyped, json!({})]) {
            let found = warnings(token, &old, &new).await;
            assert!(found.contains(expected), "{new}: {found}");
        }

        for names in [["plan", "team", "site"], ["site", "plan", "team"], ["team", "site", "plan"]] {
            assert_eq!(warnings(token, &old, &model(&names)).await, "", "{token} {names:?}");
        }
        assert_eq!(warnings(token, &json!({}), &old).await, "", "{token}");
    }
}

fn attributes(names: &[&str]) -> Json {
    let attribute = |name| json!({"name": name, "attributeDataType": "String"});
    json!({"schema": Vec::from_iter(names.iter().map(attribute))})
}

/// A pool whose read also has a standard attribute, and the defaults of each.
async fn pool(history: History) -> Deployment {
    let read = |name| json!({"Name": name, "AttributeDataType": "String", "Required": false});
    let live = json!({"Schema": [read("email"), read("plan"), read("team")]});
    Deployment::new(history, "cognito:UserPool", &attributes(&["plan", "team"]), &live).await
}

#[tokio::test]
async fn a_removed_attribute_gets_advice_that_keeps_the_users() {
    for history in HISTORIES {
        let mut pool = pool(history).await;
        let removal = attributes(&["plan"]);
        let warnings = pool.diff(&removal).warnings.join("\n");
        pool.refuse("InvalidRequest", "Existing schema attributes cannot be modified or deleted.");
        let error = format!("{:?}", pool.update(&removal).await.unwrap_err());
        for message in [warnings, error] {
            assert!(message.contains("keep the existing attributes as they are"), "{history:?}: {message}");
            assert!(!message.contains("--replace") && !message.contains("replaceOnChanges"), "{message}");
        }

        let addition = attributes(&["plan", "team", "site"]);
        let warnings = pool.diff(&addition).warnings.join("\n");
        assert!(!warnings.contains("may fail"), "{history:?}: {warnings}");
        let sent = pool.update(&addition).await.unwrap();
        assert!(sent["Schema"].to_string().contains("site"), "{sent}");
    }
}

#[tokio::test]
async fn an_attribute_that_a_create_did_not_apply_is_sent_again() {
    let program = attributes(&["plan"]);
    let mut pool = Deployment::new(History::Created, "cognito:UserPool", &program, &json!({})).await;
    let sent = pool.update(&with(&program, &json!({"mfaConfiguration": "OFF"}))).await.unwrap();
    assert_eq!(sent["Schema"][0]["Name"], "plan");
}

#[tokio::test]
async fn a_value_that_only_a_create_takes_warns_when_it_changes() {
    let (fails, may_fail) = ("revert the change, or declare a second", "AWS may reject the change of");
    let usage = |usage: &str| json!({"KeyUsage": usage});
    for (token, name, old, new, expected) in [
        ("appsync:GraphQlApi", "Visibility", json!("GLOBAL"), json!("PRIVATE"), fails),
        ("appsync:GraphQlApi", "ApiType", json!("GRAPHQL"), json!("MERGED"), fails),
        ("cloudtrail:EventDataStore", "KmsKeyId", json!("alias/a"), json!("alias/b"), fails),
        ("elasticache:CacheCluster", "TransitEncryptionEnabled", json!(false), json!(true), fails),
        ("memorydb:Cluster", "AutoMinorVersionUpgrade", json!(true), json!(false), fails),
        ("paymentcryptography:Key", "KeyAttributes", usage("TR31_B0"), usage("TR31_C0"), fails),
        ("batch:JobQueue", "SchedulingPolicyArn", Json::Null, json!("arn:a"), may_fail),
        ("gamelift:ContainerFleet", "FleetRoleArn", json!("arn:a"), json!("arn:b"), may_fail),
        ("mediaconnect:Bridge", "Name", json!("a"), json!("b"), may_fail),
        ("mediapackage:OriginEndpoint", "ChannelId", json!("a"), json!("b"), may_fail),
        ("mediapackagev2:OriginEndpoint", "ContainerType", json!("TS"), json!("CMAF"), may_fail),
        ("networkfirewall:Firewall", "TransitGatewayId", json!("tgw-a"), json!("tgw-b"), may_fail),
        ("wafv2:RuleGroup", "Capacity", json!(10), json!(20), may_fail),
    ] {
        let [old, new] = [old, new].map(|value| with(&json!({}), &json!({name: value})));
        let found = warnings(token, &old, &new).await;
        assert!(found.contains(expected), "{token} {name}: {found}");
    }

    for (token, old, new) in [
        ("appsync:GraphQlApi", json!({"Visibility": "GLOBAL"}), json!({"Visibility": "GLOBAL", "XrayEnabled": true})),
        ("batch:JobQueue", json!({"SchedulingPolicyArn": "arn:a"}), json!({"SchedulingPolicyArn": "arn:b"})),
        ("batch:JobQueue", json!({"SchedulingPolicyArn": "arn:a"}), json!({})),
        ("batch:SchedulingPolicy", json!({"FairsharePolicy": {"ShareDecaySeconds": 1}}), json!({})),
        ("cloudtrail:EventDataStore", json!({}), json!({"KmsKeyId": "alias/a"})),
        (
            "vpclattice:ResourceGateway",
            json!({"ResourceConfigDnsResolution": "PUBLIC"}),
            json!({"ResourceConfigDnsResolution": "IN_VPC"}),
        ),
    ] {
        assert_eq!(warnings(token, &old, &new).await, "", "{token}");
    }
}

#[tokio::test]
async fn a_renamed_credential_provider_warns_but_its_pool_does_not() {
    let (old, new) = (json!({"Name": "a"}), json!({"Name": "b"}));
    let found = warnings("credentialbroker:CredentialProvider", &old, &new).await;
    assert!(found.contains("cannot change name in place; revert the change, or declare a second"), "{found}");
    assert_eq!(warnings("credentialbroker:CredentialProviderPool", &old, &new).await, "");
}

#[tokio::test]
async fn a_first_visibility_warns_only_if_the_api_has_another() {
    let (program, live) = (json!({"name": "shop"}), json!({"Name": "shop", "Visibility": "GLOBAL"}));
    for history in HISTORIES {
        let mut api = Deployment::new(history, "appsync:GraphQlApi", &program, &live).await;
        let [global, private] = ["GLOBAL", "PRIVATE"].map(|it| with(&program, &json!({"visibility": it})));
        assert_eq!(api.diff(&global).warnings, [""; 0], "{history:?}");
        assert!(api.diff(&private).warnings.join("\n").contains("AWS cannot change visibility"), "{history:?}");

        api.refuse("InvalidRequest", "Property Visibility can only be set when creating a GraphQL API");
        api.update(&private).await.unwrap_err();
        api.update(&program).await.unwrap();
        assert_eq!((api.model(), api.plan(&program)), (live.clone(), Vec::new()), "{history:?}");
    }
}

#[tokio::test]
async fn no_update_after_the_advised_resharding_sends_the_old_count() {
    let program = |count: u8, text: &str| json!({"numNodeGroups": count, "replicationGroupDescription": text});
    for history in [History::Created, History::Switched] {
        let live = json!({"ReplicationGroupDescription": "first"});
        let mut group = Deployment::new(history, "elasticache:ReplicationGroup", &program(2, "first"), &live).await;
        group.cloud.with(|script| script.hidden = vec!["/NumNodeGroups"]);
        let warnings = group.diff(&program(3, "first")).warnings.join("\n");
        assert!(warnings.contains("and list the input in `ignoreChanges`"), "{warnings}");
        group.refuse("NotUpdatable", "Immutable");
        group.update(&program(3, "first")).await.unwrap_err();

        group.set("/NumNodeGroups", json!(3));
        // The engine passes the old count for the ignored input.
        group.ignore_changes = vec!["numNodeGroups".to_owned()];
        assert_eq!(group.diff(&program(2, "second")).warnings, [""; 0]);
        group.update(&program(2, "second")).await.unwrap();
        let last = group.cloud.patches().pop().unwrap();
        assert_eq!(last, json!([{"op": "replace", "path": "/ReplicationGroupDescription", "value": "second"}]));
    }
}
