//! Generated names that AWS accepts.

use lifecycle::inputs::looks_generated_by;
use lifecycle::{CheckRequest, Settings};
use metadata::view::Resource;
use serde_json::{Value as Json, json};
use value::Value;

use crate::known_types::resource;
use crate::known_types::values::{props, urn, val};
use crate::support::calls::check;
use crate::support::deployment::{Deployment, NOTHING};
use crate::support::values::deployed;

fn name_with(resource: Resource, logical: &str, (olds, news): (Json, Json)) -> Option<Value> {
    let (olds, news) = (props(olds), props(news));
    let request =
        CheckRequest { urn: urn(logical), olds: deployed(olds), news, random_seed: vec![0; 32], naming: None };
    let mut inputs = check(resource, request, &Settings::default()).unwrap().inputs;
    inputs.remove(resource.auto_name().unwrap().property)
}

fn name(token: &str, logical: &str, olds: Json, news: Json) -> Option<Value> {
    name_with(resource(token), logical, (olds, news))
}

#[track_caller]
fn assert_names(cases: &[(&str, &str, &str)]) {
    for (token, logical, expected) in cases {
        assert_eq!(name(token, logical, json!({}), json!({})), Some((*expected).into()), "{token}");
    }
}

#[test]
fn an_input_that_excludes_a_name_prevents_one() {
    for (token, program) in [
        ("apigatewayv2:Api", json!({ "body": { "openapi": "3.0.1" } })),
        ("apigatewayv2:Api", json!({ "bodyS3Location": "$unknown" })),
        ("s3:Bucket", json!({ "bucketNamePrefix": "logs" })),
        ("s3:Bucket", json!({ "bucketNamespace": "account-regional" })),
        ("iam:WorkloadIdentityTemplate", json!({ "templateDefinition": "{}" })),
    ] {
        assert_eq!(name(token, "web", json!({}), program.clone()), None, "{program}");
        assert_eq!(name(token, "web", json!({}), json!({})), Some("web-dd5306f".into()), "{token}");
        let olds = json!({ resource(token).auto_name().unwrap().property: "old" });
        assert_eq!(name(token, "web", olds, program), Some("old".into()), "{token}");
    }
    assert!(name("s3:Bucket", "web", json!({}), json!({ "bucketNamespace": "global" })).is_some());
}

#[test]
fn characters_that_only_the_documentation_forbids_are_avoided() {
    for token in ["s3vectors:VectorBucket", "s3vectors:Index"] {
        assert_names(&[
            (token, "MyVectors", "myvectors-dd5306f"),
            (token, "my_store", "my-store-dd5306f"),
            (token, "_store", "store-dd5306f"),
        ]);
    }
    assert_names(&[
        ("s3vectors:VectorBucket", "docs.v1", "docs-v1-dd5306f"),
        ("s3vectors:Index", "docs.v1", "docs.v1-dd5306f"),
    ]);
    for token in [
        "elasticbeanstalk:Environment",
        "msk:Cluster",
        "msk:Configuration",
        "msk:ServerlessCluster",
        "rds:EventSubscription",
    ] {
        assert_names(&[(token, "MyVectors", "MyVectors-dd5306f"), (token, "my_store", "my-store-dd5306f")]);
    }
    for token in ["apigateway:Model", "apigatewayv2:Model"] {
        assert_names(&[(token, "MyVectors", "MyVectorsdd5306f"), (token, "my_store", "mystoredd5306f")]);
    }
    assert_names(&[("backup:BackupVault", "my_store", "my_store-dd5306f")]);
}

#[test]
fn a_reserved_prefix_is_avoided() {
    assert_names(&[
        ("ssm:Parameter", "ssmEndpoint", "r-ssmEndpoint-dd5306f"),
        ("ssm:Parameter", "AWSRegion", "r-AWSRegion-dd5306f"),
        ("ssm:Parameter", "app/db", "app-db-dd5306f"),
        ("ssm:Parameter", "/app/db", "/app/db-dd5306f"),
        ("ssm:Document", "amazonLinux", "r-amazonLinux-dd5306f"),
        ("ec2:SecurityGroup", "sg", "r-sg-dd5306f"),
        ("ec2:SecurityGroup", "sgWeb", "sgWeb-dd5306f"),
        ("ecs:CapacityProvider", "ecs", "r-ecs-dd5306f"),
        ("elasticloadbalancingv2:LoadBalancer", "internal", "r-internal-dd5306f"),
        ("elasticloadbalancingv2:LoadBalancer", "internal-balancer-of-the-shop", "r-internal-b-of-the-shop-dd5306f"),
        ("vpclattice:Service", "svc", "r-svc-dd5306f"),
    ]);
    let group = resource("ec2:SecurityGroup").auto_name().unwrap();
    assert!(looks_generated_by(group, "sg", "r-sg-dd5306f"));
    let olds = json!({ "name": "ssm-1" });
    assert_eq!(name("ssm:Parameter", "ssm", olds, json!({})), Some("ssm-1".into()));
}

#[test]
fn a_name_in_another_input_is_not_contradicted() {
    assert_eq!(
        name("glue:Database", "db", json!({}), json!({ "databaseInput": { "name": "sales" } })),
        Some("sales".into())
    );
    let secret = json!({ "tableInput": { "$secret": { "name": "a" } } });
    assert_eq!(name("glue:Table", "db", json!({}), secret), Some(Value::secret(Value::from("a"))));
    assert_eq!(name("glue:Database", "db", json!({}), json!({ "databaseInput": {} })), Some("db-dd5306f".into()));
    let source = "aws.partner/example.com/1";
    assert_eq!(name("events:EventBus", "bus", json!({}), json!({ "eventSourceName": source })), Some(source.into()));
}

#[tokio::test]
async fn name_that_is_excluded_or_given_in_a_nested_property_is_not_generated() {
    for (token, program, live) in [
        (
            "sagemaker:ModelPackage",
            json!({ "modelPackageGroupName": "models" }),
            json!({ "ModelPackageGroupName": "models", "ModelPackageName": "web-dd5306f" }),
        ),
        (
            "xray:SamplingRule",
            json!({ "samplingRule": { "ruleName": "errors" } }),
            json!({ "SamplingRule": { "RuleName": "errors" }, "RuleName": "web-dd5306f" }),
        ),
    ] {
        assert_eq!(name(token, "web", json!({}), program.clone()), None, "{token}");
        assert_eq!(name(token, "web", json!({}), json!({})), Some("web-dd5306f".into()), "{token}");
        // An earlier release or the Go provider has generated a name.
        let mut named = program.clone();
        named[resource(token).auto_name().unwrap().property] = "web-dd5306f".into();
        for inputs in [&named, &program] {
            let mut stack = Deployment::created(token, inputs, &live).await;
            assert_eq!(stack.check(&program).inputs, props(inputs.clone()), "{token}");
            assert_eq!(stack.refresh_to(&live).await.plan(&program), NOTHING, "{token}");
        }
    }
    assert_eq!(name("xray:SamplingRule", "web", json!({}), json!({ "samplingRule": "$unknown" })), None);
}

#[test]
fn nested_name_of_something_else_does_not_prevent_a_name() {
    for (token, program) in [
        ("glue:Job", json!({ "command": { "name": "glueetl" } })),
        ("auditmanager:Assessment", json!({ "awsAccount": { "name": "audit" } })),
        ("xray:SamplingRule", json!({ "samplingRule": { "priority": 1 } })),
    ] {
        assert_eq!(name(token, "web", json!({}), program), Some("web-dd5306f".into()), "{token}");
    }
}

#[test]
fn names_get_the_prefix_suffix_and_first_letter_that_aws_requires() {
    assert_names(&[
        ("gamelift:Location", "lab", "custom-lab-dd5306f"),
        ("kms:Alias", "key", "alias/key-dd5306f"),
        ("kms:Alias", "alias/key", "alias/key-dd5306f"),
        ("cloudwatch:View", "Errors", "view.errors-dd5306f"),
        ("verifiedpermissions:PolicyStoreAlias", "shop", "policy-store-alias/shop-dd5306f"),
        ("rds:OptionGroup", "8_0", "r-8-0-dd5306f"),
        ("backup:Framework", "1st", "r_1st_dd5306f"),
        ("sqs:Queue", "orders.dead", "orders-dead-dd5306f"),
        ("iotmanagedintegrations:ManagedThing", "lamp", "lampddljgmf"),
    ]);
    for (token, program, expected) in [
        ("s3express:DirectoryBucket", json!({ "locationName": "use1-az4" }), "fast-dd5306f--use1-az4--x-s3"),
        ("s3express:DirectoryBucket", json!({ "locationName": "$unknown" }), "$unknown"),
        ("s3express:AccessPoint", json!({ "bucket": "b--use1-az4--x-s3" }), "fast-dd5306f--use1-az4--xa-s3"),
    ] {
        assert_eq!(name(token, "Fast", json!({}), program), Some(val(json!(expected))));
    }
    let bucket = resource("s3express:DirectoryBucket").auto_name().unwrap();
    assert!(looks_generated_by(bucket, "Fast", "fast-dd5306f--use1-az4--x-s3"));
}
