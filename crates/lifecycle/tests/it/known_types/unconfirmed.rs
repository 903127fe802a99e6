//! Values that a write did not apply, and removals that must reach the handler.

use serde_json::{Value as Json, json};

use crate::support::deployment::{Deployment, History, NOTHING, with};
use crate::support::fake_cloud::Outcome;

#[tokio::test]
async fn a_value_that_no_read_has_returned_goes_with_the_next_update() {
    let rule = |days: u32| json!({"id": "r", "status": "Enabled", "expirationInDays": days});
    for (token, program, live, edit, pointer, expected) in [
        (
            "redshift:Cluster",
            json!({"numberOfNodes": 2, "destinationRegion": "us-west-2"}),
            json!({"NumberOfNodes": 2}),
            json!({"numberOfNodes": 3}),
            "/DestinationRegion",
            json!("us-west-2"),
        ),
        (
            "s3:Bucket",
            json!({"lifecycleConfiguration": {"rules": [rule(7)]}}),
            json!({"LifecycleConfiguration": {"Rules": [{"Id": "r", "Status": "Enabled", "Prefix": "a/"}]}}),
            json!({"accessControl": "Private"}),
            "/LifecycleConfiguration/Rules",
            json!([{"Id": "r", "Status": "Enabled", "Prefix": "a/", "ExpirationInDays": 7}]),
        ),
    ] {
        for history in [History::Created, History::Switched] {
            let mut deployment = Deployment::new(history, token, &program, &live).await;
            deployment.refresh().await;
            assert_eq!(deployment.plan(&program), NOTHING, "{token}");
            assert!(!deployment.diff(&program).record_only, "{token}");

            let model = deployment.update(&with(&program, &edit)).await.unwrap();
            assert_eq!(model.pointer(pointer), Some(&expected), "{token} {history:?}");
        }
    }
}

#[tokio::test]
async fn an_ignored_value_is_sent_until_a_read_confirms_it() {
    for (token, (name, cfn_name), (wanted, other), (unrelated, cfn_unrelated)) in [
        ("athena:WorkGroup", ("state", "State"), (json!("DISABLED"), json!("ENABLED")), ("description", "Description")),
        (
            "lambda:EventSourceMapping",
            ("enabled", "Enabled"),
            (json!(false), json!(true)),
            ("functionName", "FunctionName"),
        ),
    ] {
        let program = |text: &str| json!({name: wanted, unrelated: text});
        let live = json!({cfn_name: other, cfn_unrelated: "a"});
        let mut deployment = Deployment::new(History::Created, token, &program("a"), &live).await;
        assert!(!deployment.diff(&program("a")).record_only && deployment.plan(&program("a")).is_empty());
        deployment.cloud.with(|script| script.made_by_update = Some(json!({cfn_name: other})));
        for text in ["b", "c"] {
            assert_eq!(deployment.update(&program(text)).await.unwrap()[cfn_name], wanted, "{token} {text}");
        }
        assert!(!deployment.state.contains_key("__ignored"));
        // A change after that is drift, which no unrelated update reverts.
        deployment.set(&format!("/{cfn_name}"), other.clone());
        for text in ["d", "e"] {
            assert_eq!(deployment.update(&program(text)).await.unwrap()[cfn_name], other, "{token} {text}");
        }
    }
}

#[tokio::test]
async fn a_value_that_an_update_added_in_vain_is_sent_again() {
    let program = json!({"numberOfNodes": 2});
    let mut deployment =
        Deployment::new(History::Created, "redshift:Cluster", &program, &json!({"NumberOfNodes": 2})).await;
    let program = with(&program, &json!({"destinationRegion": "us-west-2"}));
    deployment.cloud.with(|script| script.outcome = Outcome::IsIgnored);
    deployment.update(&program).await.unwrap();
    let model = deployment.update(&with(&program, &json!({"numberOfNodes": 3}))).await.unwrap();
    assert_eq!(model["DestinationRegion"], "us-west-2");
}

#[tokio::test]
async fn a_confirmed_value_that_someone_removed_stays_away() {
    let program = |nodes| json!({"numberOfNodes": nodes, "destinationRegion": "us-west-2"});
    let live = json!({"NumberOfNodes": 2, "DestinationRegion": "us-west-2"});
    let mut deployment = Deployment::new(History::Created, "redshift:Cluster", &program(2), &live).await;
    deployment.cloud.set(json!({"NumberOfNodes": 2}));
    for nodes in [3, 4] {
        assert_eq!(deployment.update(&program(nodes)).await.unwrap(), json!({ "NumberOfNodes": nodes }));
    }
}

#[tokio::test]
async fn create_only_ignored_and_acting_values_are_not_sent_again() {
    let program = |nodes| json!({"numberOfNodes": nodes, "dbName": "d", "resourceAction": "reboot-cluster", "destinationRegion": "us-west-2"});
    let mut deployment =
        Deployment::new(History::Created, "redshift:Cluster", &program(2), &json!({"NumberOfNodes": 2})).await;
    deployment.ignore_changes = vec!["destinationRegion".to_owned()];
    assert_eq!(deployment.update(&program(3)).await.unwrap(), json!({"NumberOfNodes": 3}));
}

fn with_read_only_members() -> [(&'static str, Json, Json, &'static str); 2] {
    let (module, stored) = (
        json!({"enabled": true, "logLevel": "ERROR"}),
        json!({"Enabled": true, "LogLevel": "ERROR", "CloudWatchLogGroupArn": "g"}),
    );
    [
        (
            "mwaa:Environment",
            json!({"loggingConfiguration": {"schedulerLogs": module, "taskLogs": module}}),
            json!({"LoggingConfiguration": {"SchedulerLogs": stored, "TaskLogs": stored}}),
            "loggingConfiguration",
        ),
        (
            "lightsail:Container",
            json!({"privateRegistryAccess": {"ecrImagePullerRole": {"isActive": true}}}),
            json!({"PrivateRegistryAccess": {"EcrImagePullerRole": {"IsActive": true, "PrincipalArn": "p"}}}),
            "privateRegistryAccess",
        ),
    ]
}

#[tokio::test]
async fn a_removed_object_takes_its_read_only_members() {
    for (token, program, live, _) in with_read_only_members() {
        let mut deployment = Deployment::new(History::Created, token, &program, &live).await;
        assert_eq!(deployment.update(&json!({})).await.unwrap(), json!({}), "{token}");
    }
}

/// Cloud Control may reject the removal of an object that has read-only properties.
#[tokio::test]
async fn an_object_whose_removal_is_refused_stays_whole() {
    for (token, program, live, name) in with_read_only_members() {
        for rest in [
            json!({}),
            json!({"tags": if token.starts_with("mwaa") { json!({"a": "b"}) } else { json!([{"key": "a"}]) }}),
        ] {
            let mut deployment = Deployment::new(History::Created, token, &program, &live).await;
            deployment.refuse(
                "ValidationException",
                "Invalid patch update: readOnlyProperties [/properties/A/B] cannot be updated",
            );
            deployment.update(&rest).await.unwrap();
            assert_eq!(with(&deployment.model(), &json!({"Tags": null})), live, "{token}");
            assert_eq!(deployment.model().get("Tags").is_some(), rest != json!({}), "{token}");
            assert!(deployment.take_warnings().contains(&format!("rejected the removal of {name}, so")), "{token}");
        }
    }
}

#[tokio::test]
async fn the_removal_of_a_write_only_value_reaches_the_handler() {
    let headers = json!({"headerParameters": [{"key": "k", "value": "v"}]});
    let basic = json!({"username": "u", "password": "p"});
    for (token, program, removal, live, expected) in [
        (
            "events:Connection",
            json!({"authParameters": {"basicAuthParameters": basic, "invocationHttpParameters": headers}}),
            json!({"authParameters": {"invocationHttpParameters": null}}),
            json!({"AuthParameters": {"BasicAuthParameters": {"Username": "u"}}}),
            json!({"AuthParameters": {"BasicAuthParameters": {"Username": "u", "Password": "p"}}}),
        ),
        (
            "athena:WorkGroup",
            json!({"description": "a", "workGroupConfiguration": {"additionalConfiguration": "{}", "executionRole": "r"}}),
            json!({"workGroupConfiguration": {"additionalConfiguration": null}}),
            json!({"Description": "a", "WorkGroupConfiguration": {"ExecutionRole": "r"}}),
            json!({"Description": "a", "WorkGroupConfiguration": {"ExecutionRole": "r"}}),
        ),
    ] {
        let mut deployment = Deployment::new(History::Created, token, &program, &live).await;
        assert_eq!(deployment.update(&with(&program, &removal)).await.unwrap(), expected, "{token}");
        assert_eq!(deployment.cloud.requests().len(), 1, "{token}");
    }
}

#[tokio::test]
async fn an_unchanged_secret_string_does_not_undo_a_rotation() {
    let program = |value: &str, text: &str| json!({"secretString": {"$secret": value}, "description": text});
    let live = json!({"Description": "a"});
    let mut deployment = Deployment::new(History::Created, "secretsmanager:Secret", &program("one", "a"), &live).await;
    assert_eq!(deployment.update(&program("one", "b")).await.unwrap(), json!({"Description": "b"}));
    assert_eq!(deployment.update(&program("two", "b")).await.unwrap()["SecretString"], "two");
}
