//! The YAML program that `pulumi import` prints holds what AWS returned, and so writes nothing.

use std::fs;

use serde_json::{Value as Json, json};
use tests::harness::cloud::Cloud;
use tests::harness::sandbox::Sandbox;

const REGION: &str = "eu-west-1";

fn global_table() -> Json {
    let replica = |region| json!({"Region": region, "GlobalTableSettingsReplicationMode": "ENABLED"});
    json!({
        "TableName": "orders",
        "BillingMode": "PAY_PER_REQUEST",
        "AttributeDefinitions": [{"AttributeName": "id", "AttributeType": "S"}],
        "KeySchema": [{"AttributeName": "id", "KeyType": "HASH"}],
        "StreamSpecification": {"StreamViewType": "NEW_AND_OLD_IMAGES"},
        "Replicas": [replica(REGION), replica("eu-west-2")],
    })
}

#[test]
fn printed_documents_and_enum_values_deploy_without_a_write() {
    let cloud = Cloud::start().unwrap();
    let statement = json!({"Effect": "Allow", "Principal": {"AWS": "123456789012"}, "Action": "s3tables:GetTable"});
    let policy = json!({
        "TableBucketARN": "arn:aws:s3tables:eu-west-1:123456789012:bucket/orders",
        "ResourcePolicy": {"Version": "2012-10-17", "Statement": [statement]},
    });
    let fleet = json!({
        "LaunchTemplateConfigs": [{"LaunchTemplateSpecification": {"LaunchTemplateName": "web", "Version": "1"}}],
        "TargetCapacitySpecification": {"TotalTargetCapacity": 1},
        "SpotOptions": {"AllocationStrategy": "price-capacity-optimized"},
    });
    let models =
        [("S3Tables::TableBucketPolicy", policy), ("DynamoDB::GlobalTable", global_table()), ("EC2::EC2Fleet", fleet)];
    let resources = models.map(|(name, model)| {
        let cfn_type = format!("AWS::{name}");
        let id = cloud.create_resource(REGION, &cfn_type, &model).unwrap();
        json!({"type": generated::resource_by_cfn(&cfn_type).unwrap().token(), "name": name.replace("::", ""), "id": id})
    });
    // AWS returns this value, but rejects it in an update.
    let mode = |index| {
        let path = format!("/Replicas/{index}/GlobalTableSettingsReplicationMode");
        json!({"op": "add", "path": path, "value": "ENABLED_WITH_OVERRIDES"})
    };
    cloud.drift("AWS::DynamoDB::GlobalTable", "orders", &json!([mode(0), mode(1)])).unwrap();
    cloud.clear_log().unwrap();

    let sandbox = Sandbox::of_text("name: shop\nruntime: yaml\n", cloud.url()).unwrap();
    let file = |name: &str| sandbox.program().join(name);
    fs::write(file("import.json"), json!({"resources": resources}).to_string()).unwrap();
    sandbox.succeed(&["import", "--yes", "--skip-preview", "--file", "import.json", "--out", "printed.yaml"]).unwrap();
    fs::rename(file("printed.yaml"), file("Main.yaml")).unwrap();
    let printed = fs::read_to_string(file("Main.yaml")).unwrap();
    for value in ["Action: s3tables:GetTable", "price-capacity-optimized"] {
        assert!(printed.contains(value), "{value}: {printed}");
    }
    assert!(!printed.contains("ENABLED_WITH_OVERRIDES"), "{printed}");

    sandbox.up().unwrap();
    let calls = cloud.mutations().unwrap();
    assert!(calls.is_empty(), "{calls:?}");
}
