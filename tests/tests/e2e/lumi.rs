//! The lumirpc service, over gRPC against the emulator.

use std::time::Duration;

use serde_json::{Value as Json, json};
use tests::harness::binaries::{built, repository};
use tests::harness::cloud::Cloud;
use tests::harness::lumi::Lumi;
use tests::harness::sandbox::Sandbox;
use tests::harness::service::{grpc_python, stdout_of};
use tonic::{Code, Status};

fn status<T: std::fmt::Debug>(result: anyhow::Result<T>) -> Status {
    result.unwrap_err().downcast().unwrap()
}

fn with(properties: &Json, key: &str, value: Json) -> Json {
    let mut properties = properties.clone();
    properties[key] = value;
    properties
}

async fn lifecycle(token: &str, inputs: Json, (mutable, new_value): (&str, Json), immutable: &str) {
    let lumi = Lumi::start(token, &json!({})).await.unwrap();
    let olds = with(&inputs, "name", json!("example"));
    let (news, placeholder) = (with(&olds, mutable, new_value.clone()), with(&olds, mutable, json!([])));
    assert_eq!(lumi.check(&placeholder, &[]).await.unwrap(), [mutable]);
    assert!(lumi.check(&placeholder, &[mutable, immutable]).await.unwrap().is_empty());
    assert_eq!(lumi.name(&placeholder, &[mutable]).await.unwrap(), "example");
    assert_eq!(status(lumi.name(&olds, &["name"]).await).code(), Code::InvalidArgument);
    assert_eq!(status(lumi.create(&placeholder).await).code(), Code::InvalidArgument);

    let id = lumi.create(&olds).await.unwrap();
    let inspect = async |news, unknown| lumi.inspect(&id, &olds, news, unknown).await.unwrap();
    let (unknown_mutable, unknown_immutable) = ([mutable], [immutable]);
    assert_eq!(inspect(&olds, &[]).await, (vec![], json!({})), "{token}");
    assert_eq!(inspect(&news, &[]).await, (vec![], json!({mutable: new_value})));
    assert_eq!(inspect(&placeholder, &unknown_mutable).await, (vec![], json!({mutable: []})));
    assert_eq!(inspect(&olds, &unknown_immutable).await.0, [immutable]);
    let replacement = with(&olds, immutable, json!("other"));
    assert_eq!(status(lumi.update(&id, &olds, &replacement).await).code(), Code::FailedPrecondition);

    lumi.update(&id, &olds, &news).await.unwrap();
    let live = lumi.get(&id).await.unwrap();
    assert!(live[mutable] == new_value && !live.to_string().contains("__"), "{live}");
    lumi.delete(&id).await.unwrap();
    assert_eq!(lumi.get(&id).await.unwrap(), Json::Null);
    lumi.delete(&id).await.unwrap();
}

#[tokio::test]
async fn lifecycle_of_five_types_with_unknowns() {
    let (vpc, parameter) = (json!({"cidrBlock": "10.0.0.0/16"}), json!({"type": "String", "value": "a"}));
    lifecycle("aws-native:sqs:Queue", json!({"delaySeconds": 1}), ("delaySeconds", json!(5)), "queueName").await;
    lifecycle("aws-native:logs:LogGroup", json!({}), ("retentionInDays", json!(7)), "logGroupName").await;
    lifecycle("aws:ec2/vpc:VPC", vpc, ("enableDnsHostnames", json!(true)), "cidrBlock").await;
    lifecycle("aws-native:ssm:Parameter", parameter, ("value", json!("b")), "name").await;
    lifecycle("aws:sns/topic:Topic", json!({"topicName": "news"}), ("displayName", json!("News")), "topicName").await;
}

#[tokio::test]
async fn equal_creates_are_distinct_and_default_tags_are_not_a_change() {
    let lumi = Lumi::start("aws-native:ec2:Vpc", &json!({"defaultTags": {"tags": {"team": "a"}}})).await.unwrap();
    let inputs = json!({"cidrBlock": "10.0.0.0/16"});
    let (id, other) = tokio::try_join!(lumi.create(&inputs), lumi.create(&inputs)).unwrap();
    assert_ne!(id, other);
    assert_eq!(lumi.get(&id).await.unwrap()["tags"], json!([{"key": "team", "value": "a"}]));
    let olds = with(&inputs, "vpcId", json!(id));
    assert_eq!(lumi.inspect(&id, &olds, &inputs, &[]).await.unwrap(), (vec![], json!({})));
}

#[tokio::test]
async fn failed_create_is_rolled_back_or_named() {
    let lumi = Lumi::start("aws-native:logs:LogGroup", &json!({})).await.unwrap();
    let fail =
        |operation, how| lumi.cloud.rule(&json!({"when": {"operation": operation}, "then": {"fail": how}})).unwrap();
    fail("create", json!({"code": "NotStabilized", "left": "everything"}));
    let error = status(lumi.create(&json!({})).await);
    assert!(error.message().contains("rolled back") && error.message().contains("NotStabilized"), "{error}");
    assert_eq!(lumi.cloud.all_resources().unwrap(), []);

    fail("delete", json!({"code": "AccessDenied"}));
    let error = status(lumi.create(&json!({})).await);
    let (_, id, _) = &lumi.cloud.all_resources().unwrap()[0];
    assert!(error.message().contains(&format!("{id:?} still exists")), "{error}");
}

#[tokio::test]
async fn existing_resource_is_not_rolled_back() {
    let lumi = Lumi::start("aws-native:logs:LogGroup", &json!({})).await.unwrap();
    let inputs = json!({"logGroupName": "taken"});
    lumi.create(&inputs).await.unwrap();
    assert_eq!(status(lumi.create(&inputs).await).code(), Code::AlreadyExists);
    assert_eq!(lumi.cloud.all_resources().unwrap().len(), 1);
}

#[tokio::test(flavor = "multi_thread")]
async fn abandoned_create_is_rolled_back() {
    let lumi = Lumi::start("aws-native:logs:LogGroup", &json!({})).await.unwrap();
    lumi.cloud.rule(&json!({"when": {"operation": "create"}, "then": {"stuck": {}}})).unwrap();
    let accepted = async |count| {
        while lumi.cloud.accepted().unwrap().len() < count {
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
    };
    let inputs = json!({});
    tokio::select! {
        result = lumi.create(&inputs) => panic!("{result:?}"),
        () = accepted(1) => {}
    }
    // A later call on the same connection shows that the server has seen the reset.
    lumi.check(&inputs, &[]).await.unwrap();
    lumi.cloud.complete(lumi.cloud.accepted().unwrap()[0]["token"].as_str().unwrap()).unwrap();
    tokio::time::timeout(Duration::from_secs(60), accepted(2)).await.unwrap();
    assert!(lumi.cloud.mutations().unwrap().iter().any(|call| call.operation == "DeleteResource"));
}

#[tokio::test]
async fn bad_types_and_settings_are_rejected() {
    for (token, settings, code) in [
        ("aws-native:sqs:Qeue", json!({}), Code::NotFound),
        ("aws-native:index:ExtensionResource", json!({}), Code::Unimplemented),
        ("aws-native:s3:BucketObject", json!({}), Code::Unimplemented),
        ("aws-native:sqs:Queue", json!([]), Code::InvalidArgument),
    ] {
        let lumi = Lumi::start(token, &settings).await.unwrap();
        assert_eq!(status(lumi.create(&json!({})).await).code(), code);
    }
}

mod slow {
    use super::*;

    #[test]
    fn python_engine_starts_the_provider_by_its_2017_name() {
        let cloud = Cloud::start().unwrap();
        let sandbox = Sandbox::empty(cloud.url()).unwrap();
        let link = sandbox.home().join("lumi-resource-aws-native");
        std::os::unix::fs::symlink(built("pulumi-resource-aws-native").unwrap(), &link).unwrap();
        let mut python = sandbox.process(&grpc_python()).unwrap();
        stdout_of(python.arg(repository().join("tests/python/grpc_clients.py")).arg("lumi").arg(link)).unwrap();
        assert_eq!((cloud.accepted().unwrap().len(), cloud.all_resources().unwrap().len()), (3, 0));
    }
}
