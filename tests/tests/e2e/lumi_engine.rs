//! The lumirpc service with the requests of its engine, pulumi/pulumi at 0a72d5360a.

use std::io::{BufRead as _, BufReader, Read as _};
use std::process::Stdio;

use protocol::lumirpc as rpc;
use serde_json::{Value as Json, json};
use tests::harness::binaries::built;
use tests::harness::cloud::Cloud;
use tests::harness::lumi::Lumi;
use tests::harness::provider::structure;
use tests::harness::sandbox::Sandbox;
use tests::harness::service::Service;

const VPC: &str = "urn:lumi:dev::app:index::aws:ec2/vpc:Vpc::main";

async fn start(token: &str) -> Lumi {
    Lumi::start(&format!("aws-native:{token}"), &json!({})).await.unwrap()
}

/// Returns the id and the properties that the engine stores after a create.
async fn create(lumi: &Lumi, inputs: &Json) -> (String, Json) {
    let id = lumi.create(inputs).await.unwrap();
    let stored = overlay(inputs, &lumi.get(&id).await.unwrap());
    (id, stored)
}

fn overlay(base: &Json, top: &Json) -> Json {
    [base, top].into_iter().flat_map(|part| part.as_object().unwrap().clone()).collect()
}

fn unchanged() -> (Vec<String>, Json) {
    (vec![], json!({}))
}

#[tokio::test]
async fn rollback_spares_a_resource_that_existed_before() {
    // The second identifier is a URL, which cannot be read in advance. The third read is denied.
    for (token, inputs, denies_read) in [
        ("logs:LogGroup", json!({"logGroupName": "orders"}), false),
        ("sqs:Queue", json!({"queueName": "orders"}), false),
        ("logs:LogGroup", json!({"logGroupName": "orders"}), true),
    ] {
        let lumi = start(token).await;
        lumi.create(&inputs).await.unwrap();
        let fail = |when, code| lumi.cloud.rule(&json!({"when": when, "then": {"fail": {"code": code}}})).unwrap();
        fail(json!({"operation": "create"}), "NotStabilized");
        if denies_read {
            fail(json!({"operation": "read", "nth": 1}), "AccessDenied");
        }
        let error = lumi.create(&inputs).await.unwrap_err().to_string();
        assert!(error.contains("NotStabilized") && !error.contains("rolled back"), "{token}: {error}");
        assert_eq!(lumi.cloud.all_resources().unwrap().len(), 1, "{token}");
    }
}

#[tokio::test]
async fn rollback_deletes_a_name_that_was_free() {
    let lumi = start("logs:LogGroup").await;
    let failure = json!({"code": "NotStabilized", "left": "everything"});
    lumi.cloud.rule(&json!({"when": {"operation": "create"}, "then": {"fail": failure}})).unwrap();
    let error = lumi.create(&json!({"logGroupName": "orders"})).await.unwrap_err().to_string();
    assert!(error.contains("rolled back"), "{error}");
    assert_eq!(lumi.cloud.all_resources().unwrap(), []);
}

#[tokio::test]
async fn create_that_would_overwrite_is_not_sent() {
    let lumi = start("cloudwatch:Dashboard").await;
    let inputs = json!({"dashboardName": "main", "dashboardBody": "{}"});
    let id = lumi.create(&inputs).await.unwrap();
    assert!(lumi.create(&inputs).await.unwrap_err().to_string().contains("would overwrite"));
    assert_eq!(lumi.cloud.accepted().unwrap().len(), 1);
    lumi.delete(&id).await.unwrap();
    lumi.create(&inputs).await.unwrap();
}

#[tokio::test]
async fn unchanged_program_changes_nothing() {
    let policy = json!({"Version": "2012-10-17", "Statement": [
        {"Effect": "Allow", "Principal": {"Service": "lambda.amazonaws.com"}, "Action": "sts:AssumeRole"},
    ]});
    let table = json!({
        "billingMode": "PAY_PER_REQUEST",
        "keySchema": [{"attributeName": "id", "keyType": "HASH"}],
        "attributeDefinitions": [{"attributeName": "id", "attributeType": "S"}],
    });
    let function = json!({
        "role": "arn:aws:iam::111122223333:role/a", "runtime": "nodejs22.x", "handler": "index.handler",
        "code": {"zipFile": "run()"},
    });
    let filter = json!({
        "logGroupName": "a", "filterPattern": "ERROR",
        "metricTransformations": [{"metricName": "a", "metricNamespace": "b", "metricValue": "1"}],
    });
    for (token, inputs) in [
        ("ec2:Subnet", json!({"vpcId": "vpc-0a1", "cidrBlock": "10.0.1.0/24"})),
        ("ec2:Vpc", json!({"cidrBlock": "10.0.0.0/16", "tags": [{"key": "a", "value": "b"}]})),
        ("ec2:SecurityGroup", json!({"groupDescription": "web", "vpcId": "vpc-0a1"})),
        ("s3:Bucket", json!({})),
        ("sqs:Queue", json!({"delaySeconds": 1})),
        ("sns:Topic", json!({})),
        ("logs:LogGroup", json!({"retentionInDays": 7})),
        ("logs:MetricFilter", filter),
        ("iam:Role", json!({"assumeRolePolicyDocument": policy})),
        ("kms:Key", json!({"pendingWindowInDays": 7})),
        ("dynamodb:Table", table),
        ("lambda:Function", function),
    ] {
        let (lumi, inputs) = (start(token).await, overlay(&inputs, &json!({"name": "example"})));
        let (id, stored) = create(&lumi, &inputs).await;
        assert_eq!(lumi.inspect(&id, &stored, &inputs, &[]).await.unwrap(), unchanged(), "{token}: {stored}");
        // The engine calls Update whenever the two sides differ, whatever InspectChange has returned.
        let before = lumi.cloud.all_resources().unwrap();
        lumi.update(&id, &stored, &inputs).await.unwrap();
        assert_eq!(lumi.cloud.all_resources().unwrap(), before, "{token}");
        assert_eq!(lumi.cloud.accepted().unwrap().len(), 1, "{token}");
    }
}

#[tokio::test]
async fn edits_are_applied_to_olds_with_outputs() {
    let lumi = start("ec2:Subnet").await;
    let tags =
        |keys: &[&str]| json!({"tags": Json::from_iter(keys.iter().map(|key| json!({"key": key, "value": "1"})))});
    let base = json!({"vpcId": "vpc-0a1", "cidrBlock": "10.0.1.0/24"});
    let (id, stored) = create(&lumi, &overlay(&base, &tags(&["a", "b"]))).await;
    let inspect = async |edit, unknown| lumi.inspect(&id, &stored, &overlay(&base, &edit), unknown).await.unwrap();
    assert_eq!(inspect(json!({"cidrBlock": "10.0.2.0/24"}), &[]).await.0, ["cidrBlock"]);
    assert_eq!(inspect(json!({"cidrBlock": ""}), &["cidrBlock"]).await.0, ["cidrBlock"]);
    assert_eq!(inspect(json!({"ipv4IpamPoolId": "ipam-pool-1"}), &[]).await.0, ["ipv4IpamPoolId"]);
    assert_eq!(inspect(json!({}), &[]).await, (vec![], json!({"tags": null})));

    let edit = overlay(&tags(&["a"]), &json!({"mapPublicIpOnLaunch": true}));
    assert_eq!(inspect(edit.clone(), &[]).await, (vec![], edit.clone()));
    let news = overlay(&base, &edit);
    lumi.update(&id, &stored, &news).await.unwrap();
    assert_eq!(lumi.get(&id).await.unwrap(), overlay(&stored, &edit));

    // From now on the engine stores the program's properties, and an object for an output without a value.
    let stored = overlay(&news, &json!({"subnetId": {"V": ""}}));
    let removed = json!({"mapPublicIpOnLaunch": null, "tags": null});
    assert_eq!(lumi.inspect(&id, &stored, &base, &[]).await.unwrap(), (vec![], removed));
}

#[tokio::test]
async fn edit_of_a_nested_write_only_value_is_sent() {
    let lumi = start("lambda:Function").await;
    let function = |code: &str| json!({"role": "arn:aws:iam::111122223333:role/a", "code": {"zipFile": code}});
    let (id, stored) = create(&lumi, &function("old()")).await;
    let changes = json!({"code": {"zipFile": "new()"}});
    assert_eq!(lumi.inspect(&id, &stored, &function("new()"), &[]).await.unwrap(), (vec![], changes));
    lumi.update(&id, &stored, &function("new()")).await.unwrap();
    assert_eq!(lumi.cloud.accepted().unwrap().len(), 2);
}

#[tokio::test]
async fn references_arrive_as_urns() {
    let lumi = Lumi::start("aws:ec2/subnet:Subnet", &json!({"strictValidation": true})).await.unwrap();
    let subnet = |vpc: &str| json!({"vpcId": vpc, "cidrBlock": "10.0.1.0/24"});
    let (id, stored) = create(&lumi, &subnet("vpc-0a1")).await;
    let (replaced, other) = (format!("{VPC}#<new-id(replace)>"), format!("{VPC}2"));
    for (olds, vpc, replaces) in [
        (&stored, VPC, &[][..]),
        (&stored, &replaced, &["vpcId"]),
        (&subnet(VPC), VPC, &[]),
        (&subnet(VPC), &replaced, &["vpcId"]),
        (&subnet(VPC), &other, &["vpcId"]),
    ] {
        assert_eq!(lumi.inspect(&id, olds, &subnet(vpc), &[]).await.unwrap().0, replaces, "{olds} {vpc}");
    }
    let error = lumi.update(&id, &stored, &subnet("vpc-0b2")).await.unwrap_err().to_string();
    assert!(error.contains("vpcId cannot change in place"), "{error}");

    let lumi = Lumi::start("aws-native:logs:LogGroup", &json!({"strictValidation": true})).await.unwrap();
    assert_eq!(lumi.check(&json!({"kmsKeyId": "key"}), &[]).await.unwrap(), ["kmsKeyId"]);
    assert_eq!(lumi.check(&json!({"kmsKeyId": VPC}), &[]).await.unwrap(), [""; 0]);
    // After the key was replaced, Update has its new id on both sides.
    let group = |key, days| json!({"kmsKeyId": format!("arn:aws:kms:eu-west-1:111122223333:key/{key}"), "retentionInDays": days});
    let id = lumi.create(&group("old", 7)).await.unwrap();
    lumi.update(&id, &group("new", 7), &group("new", 30)).await.unwrap();
    assert_eq!(lumi.get(&id).await.unwrap()["kmsKeyId"], group("new", 30)["kmsKeyId"]);
}

#[tokio::test]
async fn empty_containers_that_the_engine_drops_force_no_replacement() {
    let lumi = start("ecr:Repository").await;
    let stored = json!({"repositoryName": "images"});
    let news = overlay(&stored, &json!({"encryptionConfiguration": {"encryptionType": "KMS"}}));
    assert_eq!(lumi.inspect("images", &stored, &news, &[]).await.unwrap().0, ["encryptionConfiguration"]);
    let lumi = start("ec2:Instance").await;
    let news = json!({"imageId": "ami-1", "cpuOptions": {}});
    assert_eq!(lumi.inspect("i-1", &json!({"imageId": "ami-1"}), &news, &[]).await.unwrap(), unchanged());
}

#[tokio::test]
async fn get_of_a_missing_resource_returns_no_properties() {
    assert_eq!(start("logs:LogGroup").await.get("absent").await.unwrap(), Json::Null);
}

/// The engine derives the name from the type's token, passes no address, and fails on any line on stderr.
#[tokio::test]
async fn plugin_of_package_aws_logs_to_stdout() {
    let cloud = Cloud::start().unwrap();
    let sandbox = Sandbox::empty(cloud.url()).unwrap();
    let link = sandbox.home().join("lumi-resource-aws");
    std::os::unix::fs::symlink(built("pulumi-resource-aws-native").unwrap(), &link).unwrap();
    let mut command = sandbox.process(&link).unwrap();
    command.args(["--logtostderr", "-v=7"]).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut plugin = Service { process: command.spawn().unwrap(), address: String::new() };
    let (mut stdout, mut stderr) =
        (BufReader::new(plugin.process.stdout.take().unwrap()), plugin.process.stderr.take().unwrap());
    stdout.read_line(&mut plugin.address).unwrap();

    let url = format!("http://127.0.0.1:{}", plugin.address.trim());
    let mut client = rpc::resource_provider_client::ResourceProviderClient::connect(url).await.unwrap();
    let (r#type, properties) = ("aws:logs/logGroup:LogGroup".into(), Some(structure(&json!({"logGroupName": "?"}))));
    client.check(rpc::CheckRequest { r#type, properties, ..Default::default() }).await.unwrap();
    drop(plugin);
    let (mut out, mut err) = (String::new(), String::new());
    stdout.read_to_string(&mut out).unwrap();
    stderr.read_to_string(&mut err).unwrap();
    assert!(out.contains("logGroupName") && err.is_empty(), "{out}\n{err}");
}
