//! Tests `ExtensionResource` over gRPC.

use serde_json::{Value as Json, json};
use tests::harness::binaries;
use tests::harness::cloud::Cloud;
use tests::harness::endpoint::{Endpoint, Reply};

use crate::support::{Provider, REGION, Recorded, assert_error, secret, unknown};

const TOKEN: &str = "index:ExtensionResource";
const BUCKET: &str = "AWS::S3::Bucket";

fn last_patch(cloud: &Cloud) -> Json {
    cloud.mutations().unwrap().pop().unwrap().patch.into()
}

#[tokio::test]
async fn extension_patches_what_changed_and_owns_only_what_it_declares() {
    let (cloud, provider) = Provider::on_emulator(json!({})).await;
    let extension = provider.resource(TOKEN);
    let mut inputs = json!({"type": BUCKET, "properties": {
        "BucketName": "orders", "Tags": [{"Key": "team", "Value": "a"}], "PublicAccessBlockConfiguration": {"BlockPublicAcls": true},
    }});
    let created = extension.create(&inputs).await.unwrap();
    assert_eq!(created.state["outputs"]["Arn"], "arn:aws:s3:::orders");
    assert_error(extension.create(&inputs).await, "aws-native:index:ExtensionResource thing 'AWS::S3::Bucket#");

    inputs["properties"]["Tags"][0]["Value"] = "b".into();
    let updated = extension.update(&created, &inputs).await.unwrap();
    assert_eq!(
        last_patch(&cloud),
        json!([{"op": "replace", "path": "/Tags", "value": [{"Key": "team", "Value": "b"}]}])
    );

    let drift = json!([
        {"op": "add", "path": "/VersioningConfiguration", "value": {"Status": "Enabled"}},
        {"op": "add", "path": "/PublicAccessBlockConfiguration", "value": {"BlockPublicAcls": false, "IgnorePublicAcls": true}},
    ]);
    cloud.drift(BUCKET, "orders", &drift).unwrap();
    let refreshed = extension.refresh(&updated).await.unwrap();
    assert_eq!(refreshed.state["outputs"]["VersioningConfiguration"], json!({"Status": "Enabled"}));
    assert_eq!(
        extension.changed_paths(&refreshed, &inputs).await,
        ["properties.PublicAccessBlockConfiguration.BlockPublicAcls"]
    );

    assert_eq!(
        extension.changed_paths(&updated, &json!({"type": BUCKET, "properties": unknown()})).await,
        ["properties"]
    );
    let inputs = json!({"type": "AWS::SQS::Queue", "properties": {"Tags": inputs["properties"]["Tags"]}});
    assert_eq!(extension.diff(&updated, &inputs).await.replaces, ["type"]);
    extension.delete(&refreshed).await.unwrap();
    assert_eq!(cloud.all_resources().unwrap(), []);
}

#[tokio::test]
async fn extension_honors_nested_create_only_and_write_only_paths() {
    let (cloud, provider) = Provider::on_emulator(json!({})).await;
    let extension = provider.resource(TOKEN);
    let mut inputs = json!({
        "type": "AWS::Lambda::Function", "writeOnly": ["Code.ZipFile", "SnapStart.ApplyOn"],
        "createOnly": ["/properties/TracingConfig/Mode"],
        "properties": {
            "Role": "arn:aws:iam::123456789012:role/app", "Runtime": "nodejs22.x", "Handler": "index.handler",
            "Code": {"ZipFile": "source"}, "TracingConfig": {"Mode": "Active"}, "Timeout": 5,
            "SnapStart": {"ApplyOn": "PublishedVersions"},
        },
    });
    let refreshed = extension.refresh(&extension.create(&inputs).await.unwrap()).await.unwrap();
    assert_eq!(refreshed.inputs, inputs);
    inputs["properties"]["Timeout"] = 6.into();
    let updated = extension.update(&refreshed, &inputs).await.unwrap();
    assert!(last_patch(&cloud).to_string().contains("PublishedVersions"), "the write-only value is sent again");
    inputs["properties"]["TracingConfig"]["Mode"] = "PassThrough".into();
    let diff = extension.diff(&updated, &inputs).await;
    assert!(diff.replaces == ["properties"] && diff.delete_before_replace, "{diff:?}");
}

#[tokio::test]
async fn extension_imports_by_type_name_and_identifier() {
    let (cloud, provider) = Provider::on_emulator(json!({})).await;
    let extension = provider.resource(TOKEN);
    cloud
        .create_resource(REGION, "AWS::Logs::LogGroup", &json!({"LogGroupName": "a#b", "RetentionInDays": 7}))
        .unwrap();
    let imported = extension.import("AWS::Logs::LogGroup#a#b").await.unwrap();
    let properties = &imported.inputs["properties"];
    assert_eq!(
        (imported.id.as_str(), &properties["RetentionInDays"], &properties["Arn"]),
        ("a#b", &json!(7), &Json::Null)
    );
    assert!(extension.changed_paths(&imported, &imported.inputs).await.is_empty());
    assert_eq!(extension.import("AWS::Logs::LogGroup#absent").await.unwrap().id, "");
    assert_error(extension.import("a#b").await, "invalid import id");
}

#[tokio::test]
async fn extension_sends_its_generated_name_and_keeps_secrets_under_default_tags() {
    let (cloud, provider) = Provider::on_emulator(json!({"defaultTags": {"tags": {"env": "dev"}}})).await;
    let extension = provider.resource(TOKEN);
    let whole = secret(json!({"DisplayName": "hidden"}));
    for properties in [json!({"DisplayName": secret("hidden")}), whole] {
        let inputs = json!({"type": "AWS::SNS::Topic", "tagsProperty": "Tags", "autoNaming": {"propertyName": "TopicName"}, "properties": properties});
        let created = extension.create(&inputs).await.unwrap();
        let (_, model) = cloud.resources("AWS::SNS::Topic").unwrap().remove(0);
        assert!(model["TopicName"].as_str().unwrap().starts_with("thing-"), "{model}");
        assert_eq!(model["Tags"], json!([{"Key": "env", "Value": "dev"}]));
        let refreshed = extension.refresh(&created).await.unwrap();
        assert_eq!(refreshed.state["outputs"]["DisplayName"], secret("hidden"));
        assert_eq!(refreshed.inputs["properties"]["DisplayName"], properties["DisplayName"]);
        assert_eq!(refreshed.inputs, created.inputs);
        assert!(extension.changed_paths(&refreshed, &inputs).await.is_empty());
        extension.delete(&refreshed).await.unwrap();
    }
}

#[tokio::test]
async fn partly_created_extension_stays_in_the_state() {
    let event =
        json!({"OperationStatus": "FAILED", "ErrorCode": "NotStabilized", "Identifier": "id-1", "RequestToken": "r"});
    let response = json!({"ProgressEvent": event, "ResourceDescription": {"Properties": r#"{"Size":1,"ID":"id-1"}"#}});
    let endpoint = Endpoint::start(Reply::Says(200, "application/json", response.to_string())).unwrap();
    let provider = Provider::start_with(endpoint.url(), json!({}), &[]).await;
    let inputs = json!({"type": "Vendor::Service::Thing", "properties": {"Size": 1}});
    let partial =
        Recorded::from_failure(&assert_error(provider.resource(TOKEN).create(&inputs).await, "NotStabilized")).unwrap();
    assert_eq!((partial.id.as_str(), partial.inputs), ("id-1", inputs));
    assert_eq!(partial.state["outputs"], json!({"Size": 1, "ID": "id-1"}));
}

#[tokio::test]
async fn invalid_extension_inputs_name_the_input() {
    let (_cloud, provider) = Provider::on_emulator(json!({})).await;
    for (inputs, error) in [
        (json!({"properties": {}}), "missing required property type"),
        (json!({"type": BUCKET, "properties": []}), "properties must be an object"),
        (json!({"type": BUCKET, "createOnly": "Name"}), "createOnly must be a list of strings"),
        (json!({"type": BUCKET, "autoNaming": {"minLength": 1e12}}), "autoNaming.minLength must be at most"),
    ] {
        assert_error(provider.resource(TOKEN).create(&inputs).await, error);
    }
}

#[tokio::test]
async fn extension_manages_a_type_without_a_read_handler() {
    let emulator = binaries::built("cloudcontrol-emulator").unwrap();
    let cloud = Cloud::start_binary(&emulator, &["--unprovisionable", "allow"]).unwrap();
    let provider = Provider::start_with(cloud.url(), json!({}), &[]).await;
    let extension = provider.resource(TOKEN);
    let mut inputs =
        json!({"type": "AWS::SQS::QueuePolicy", "properties": {"Queues": ["a"], "PolicyDocument": {"Id": "p"}}});
    let refreshed = extension.refresh(&extension.create(&inputs).await.unwrap()).await.unwrap();
    assert_eq!(refreshed.state["outputs"], inputs["properties"]);
    inputs["properties"]["Queues"] = json!(["b"]);
    extension.update(&refreshed, &inputs).await.unwrap();
    assert_eq!(last_patch(&cloud), json!([{"op": "replace", "path": "/Queues", "value": ["b"]}]));
}
