//! Repairs after someone has exchanged one of the program's values for an alternative that excludes it.

use serde_json::{Value as Json, json};

use super::{json_of, outputs, resource};
use crate::support::deployment::{Deployment, History, with};

/// A model with `value` at a path, in which `*` is the only element of a list.
fn nested(path: &str, value: Json) -> Json {
    let names = path.rsplit('/').filter(|name| !name.is_empty());
    names.fold(value, |value, name| if name == "*" { json!([value]) } else { json!({name: value}) })
}

/// Deploys `own`, changes it to `theirs` in AWS, and returns the model that `up --refresh` sends.
async fn repaired(token: &'static str, own: &Json, theirs: &Json) -> Json {
    let program = json_of(outputs(resource(token), own));
    let mut deployment = Deployment::new(History::Created, token, &program, own).await;
    deployment.cloud.set(theirs.clone());
    deployment.refresh().await;
    deployment.update(&program).await.unwrap()
}

async fn assert_each_replaces_the_others(token: &'static str, model: impl Fn(Json) -> Json, alternatives: Json) {
    let models: Vec<_> = alternatives.as_object().unwrap().iter().map(|(name, it)| model(json!({name: it}))).collect();
    for own in &models {
        for theirs in models.iter().filter(|theirs| *theirs != own) {
            assert_eq!(repaired(token, own, theirs).await, *own, "{theirs}");
        }
    }
}

fn rule(members: Json) -> Json {
    nested("LifecycleConfiguration/Rules/*", with(&json!({"Id": "logs", "Status": "Enabled"}), &members))
}

#[tokio::test]
async fn a_repair_sends_only_the_alternative_of_the_program() {
    let date = "2030-01-01T00:00:00Z";
    let expirations = json!({"ExpirationInDays": 30, "ExpirationDate": date});
    assert_each_replaces_the_others("s3:Bucket", rule, expirations).await;

    let transition = |it| rule(json!({"Transitions": [with(&json!({"StorageClass": "GLACIER"}), &it)]}));
    assert_each_replaces_the_others("s3:Bucket", transition, json!({"TransitionInDays": 9, "TransitionDate": date}))
        .await;

    let lock = |it| nested("ObjectLockConfiguration/Rule/DefaultRetention", with(&json!({"Mode": "GOVERNANCE"}), &it));
    assert_each_replaces_the_others("s3:Bucket", lock, json!({"Days": 30, "Years": 1})).await;

    let redirect =
        |it| nested("WebsiteConfiguration/RoutingRules/*/RedirectRule", with(&json!({"HostName": "h"}), &it));
    assert_each_replaces_the_others("s3:Bucket", redirect, json!({"ReplaceKeyWith": "a", "ReplaceKeyPrefixWith": "b"}))
        .await;

    let alarm = |it| with(&json!({"MetricName": "m"}), &it);
    assert_each_replaces_the_others("cloudwatch:Alarm", alarm, json!({"Statistic": "Sum", "ExtendedStatistic": "p99"}))
        .await;
}

#[tokio::test]
async fn only_an_enabled_expiration_of_delete_markers_excludes_the_days() {
    let theirs = rule(json!({"ExpirationInDays": 7, "Status": "Disabled"}));
    for (is_enabled, days) in [(true, None), (false, Some(7))] {
        let sent = repaired("s3:Bucket", &rule(json!({"ExpiredObjectDeleteMarker": is_enabled})), &theirs).await;
        assert_eq!(sent, rule(json!({"ExpiredObjectDeleteMarker": is_enabled, "ExpirationInDays": days})));
    }
}

#[tokio::test]
async fn a_repair_keeps_the_values_that_exclude_nothing() {
    let theirs = |days: u32| rule(json!({"ExpirationInDays": days, "Prefix": "p"}));
    assert_eq!(repaired("s3:Bucket", &rule(json!({"ExpirationInDays": 30})), &theirs(7)).await, theirs(30));
}

#[tokio::test]
async fn a_key_goes_only_if_the_algorithm_returns_to_one_without_keys() {
    let default = "BucketEncryption/ServerSideEncryptionConfiguration/*/ServerSideEncryptionByDefault";
    for (token, path, key) in [
        ("s3:Bucket", default, "KMSMasterKeyID"),
        ("s3express:DirectoryBucket", default, "KMSMasterKeyID"),
        ("s3tables:TableBucket", "EncryptionConfiguration", "KMSKeyArn"),
    ] {
        let own = nested(path, json!({"SSEAlgorithm": "AES256"}));
        let theirs = nested(path, json!({"SSEAlgorithm": "aws:kms", key: "key"}));
        assert_eq!(repaired(token, &own, &theirs).await, own);
    }

    let own = nested(default, json!({"SSEAlgorithm": "aws:kms"}));
    let theirs = |algorithm: &str| nested(default, json!({"SSEAlgorithm": algorithm, "KMSMasterKeyID": "key"}));
    assert_eq!(repaired("s3:Bucket", &own, &theirs("aws:kms:dsse")).await, theirs("aws:kms"));
}
