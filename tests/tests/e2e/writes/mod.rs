//! Drives the provider against the emulator's handler rules, which reject and ignore writes as AWS does.

use protocol::pulumirpc::CheckRequest;
use serde_json::{Value as Json, json};
use tests::harness::binaries::{built, repository};
use tests::harness::cloud::Cloud;
use tests::harness::provider::structure;

use crate::support::{Lifecycle, Provider, Recorded, assert_error};

mod rejected_reads;
mod resent_values;

const ROLE: &str = "arn:aws:iam::123456789012:role/app";

/// The realistic emulator without its delays, and a provider whose warnings can be read from its RPC log.
struct Account {
    cloud: Cloud,
    provider: Provider,
}

/// A resource with its program.
struct Deployed {
    lifecycle: Lifecycle,
    program: Json,
    recorded: Recorded,
}

impl Account {
    async fn start() -> Self {
        let flags = ["--profile", "realistic", "--time-scale", "0", "--throttle", "off", "--seed", "1"];
        let cloud = Cloud::start_binary(&built("cloudcontrol-emulator").unwrap(), &flags).unwrap();
        let provider = Provider::start_with(cloud.url(), json!({}), &[("PULUMI_AWS_NATIVE_RPC_LOG", "-")]).await;
        Self { cloud, provider }
    }

    async fn deploy(&self, token: &str, program: Json) -> Deployed {
        let lifecycle = self.provider.resource(token);
        let recorded = lifecycle.create(&program).await.unwrap();
        Deployed { lifecycle, program, recorded }
    }

    /// The stored model of the only resource of a type, with its write-only values.
    fn model(&self, type_name: &str) -> Json {
        let [(_, model)] = self.cloud.resources(type_name).unwrap().try_into().unwrap();
        model
    }

    /// Updates the resource, which must take one attempt. Returns the values of the patch by path, with null for a removal.
    async fn patch(&self, deployed: &mut Deployed, changes: Json) -> Json {
        self.cloud.clear_log().unwrap();
        deployed.update(changes).await;
        let [update] = self.cloud.mutations().unwrap().try_into().unwrap();
        update.patch.iter().map(|operation| (operation["path"].as_str().unwrap(), operation["value"].clone())).collect()
    }

    /// The warnings so far, as JSON.
    fn warnings(&mut self) -> String {
        let log = self.provider.0.log().unwrap();
        let calls = log.lines().filter_map(|line| serde_json::from_str::<Json>(line).ok());
        calls.filter_map(|call| Some(call.get("log")?.to_string())).collect()
    }

    #[track_caller]
    fn assert_warned(&mut self, expected: &str) {
        let warnings = self.warnings();
        assert!(warnings.contains(expected), "expected {expected:?} in: {warnings}");
    }
}

impl Deployed {
    /// The program with some top-level inputs replaced. A null removes the input.
    fn edited(&self, changes: Json) -> Json {
        let mut inputs = self.program.as_object().unwrap().clone();
        inputs.extend(changes.as_object().unwrap().clone());
        inputs.retain(|_, value| !value.is_null());
        inputs.into()
    }

    async fn update(&mut self, changes: Json) {
        self.program = self.edited(changes);
        self.recorded = self.lifecycle.update(&self.recorded, &self.program).await.unwrap();
    }

    /// Reduces the state to the Go provider's, which does not show which values AWS filled in.
    fn switch(&mut self) {
        self.recorded.state.as_object_mut().unwrap().retain(|key, _| key == "__inputs" || !key.starts_with("__"));
    }

    /// Replaces the state with that of an import.
    async fn import(&mut self) {
        self.recorded = self.lifecycle.import(&self.recorded.id).await.unwrap();
    }

    /// The paths that a preview shows after a refresh.
    async fn pending(&self) -> Vec<String> {
        let refreshed = self.lifecycle.refresh(&self.recorded).await.unwrap();
        self.lifecycle.changed_paths(&refreshed, &self.program).await
    }

    /// Updates the resource and asserts that nothing is left to do.
    async fn converge(&mut self, changes: Json) {
        self.update(changes).await;
        assert_eq!(self.pending().await, [""; 0]);
    }
}

/// Reads a YAML file of cases.
fn table(name: &str) -> Json {
    let path = repository().join("tests/tests/e2e/writes").join(name);
    serde_saphyr::from_str(&std::fs::read_to_string(path).unwrap()).unwrap()
}

fn tags() -> Json {
    json!([{"key": "team", "value": "shop"}])
}

#[tokio::test]
async fn a_restored_database_can_be_updated() {
    let account = Account::start().await;
    let program = json!({"dbSnapshotIdentifier": "nightly", "dbInstanceClass": "db.t4g.micro", "engine": "postgres"});
    account.deploy("rds:DbInstance", program).await.converge(json!({"dbInstanceClass": "db.t4g.small"})).await;
    assert_eq!(account.model("AWS::RDS::DBInstance")["DBInstanceClass"], "db.t4g.small");
}

#[tokio::test]
async fn a_small_gp3_database_takes_an_edit_after_a_switch() {
    for (engine, storage, throughput) in [("postgres", "gp3", 125), ("mysql", "gp3", 125), ("postgres", "gp2", 0)] {
        let account = Account::start().await;
        let program = json!({"dbInstanceClass": "db.t4g.micro", "engine": engine, "storageType": storage, "allocatedStorage": "20"});
        let mut database = account.deploy("rds:DbInstance", program).await;
        assert_eq!(database.recorded.state["storageThroughput"], throughput, "{engine} {storage}");

        database.switch();
        database.converge(json!({"tags": tags()})).await;
    }
}

#[tokio::test]
async fn unchanged_code_is_not_deployed_again() {
    let (account, type_name) = (Account::start().await, "AWS::Lambda::Function");
    let program =
        json!({"role": ROLE, "runtime": "nodejs22.x", "handler": "index.handler", "code": {"zipFile": "placeholder"}});
    let mut function = account.deploy("lambda:Function", program).await;
    let pipeline = json!([{"op": "add", "path": "/Code", "value": {"ZipFile": "real"}}]);
    account.cloud.drift(type_name, &function.recorded.id, &pipeline).unwrap();
    function.converge(json!({"memorySize": 256})).await;
    assert_eq!(account.model(type_name)["Code"]["ZipFile"], "real");
    function.converge(json!({"code": {"zipFile": "edited"}})).await;
    assert_eq!(account.model(type_name)["Code"]["ZipFile"], "edited");
}

#[tokio::test]
async fn an_empty_description_does_not_block_an_update() {
    let account = Account::start().await;
    let visibility = json!({"cloudWatchMetricsEnabled": false, "metricName": "acl", "sampledRequestsEnabled": false});
    let program = json!({"scope": "REGIONAL", "defaultAction": {"allow": {}}, "visibilityConfig": visibility});
    account.deploy("wafv2:WebAcl", program).await.converge(json!({"defaultAction": {"block": {}}})).await;
    assert_eq!(account.model("AWS::WAFv2::WebACL")["DefaultAction"], json!({"Block": {}}));
}

#[tokio::test]
async fn empty_destinations_do_not_block_an_update() {
    let account = Account::start().await;
    let program = json!({"functionName": "app", "qualifier": "$LATEST", "maximumRetryAttempts": 1});
    let mut config = account.deploy("lambda:EventInvokeConfig", program).await;
    config.converge(json!({"maximumRetryAttempts": 2})).await;
    let queue = "arn:aws:sqs:us-east-1:123456789012:failed";
    config.converge(json!({"destinationConfig": {"onFailure": {"destination": queue}}})).await;
    let model = account.model("AWS::Lambda::EventInvokeConfig");
    assert_eq!(model["DestinationConfig"], json!({"OnFailure": {"Destination": queue}}));
    assert_eq!(model["MaximumRetryAttempts"], 2);
}

#[tokio::test]
async fn an_empty_destination_that_only_the_handler_rejects_does_not_block_an_update() {
    let account = Account::start().await;
    let stream = "arn:aws:kinesis:us-east-1:123456789012:stream/orders";
    let program = json!({"functionName": "app", "eventSourceArn": stream, "startingPosition": "LATEST"});
    account.deploy("lambda:EventSourceMapping", program).await.converge(json!({"batchSize": 5})).await;
    assert_eq!(account.model("AWS::Lambda::EventSourceMapping")["BatchSize"], 5);
}

#[tokio::test]
async fn a_null_tag_filter_does_not_block_an_update() {
    let account = Account::start().await;
    let [logs, images] = ["logs", "images"].map(|id| json!({"id": id, "prefix": format!("{id}/")}));
    let mut bucket = account.deploy("s3:Bucket", json!({"metricsConfigurations": [logs]})).await;
    bucket.converge(json!({"tags": tags()})).await;
    bucket.converge(json!({"metricsConfigurations": [logs, images]})).await;
    let model = account.model("AWS::S3::Bucket");
    assert_eq!(
        (&model["Tags"][0]["Key"], model["MetricsConfigurations"].as_array().unwrap().len()),
        (&json!("team"), 2)
    );
}

#[tokio::test]
async fn filled_in_values_do_not_block_another_volume_type_or_health_check() {
    let account = Account::start().await;
    let program = json!({"availabilityZone": "us-east-1a", "size": 10, "volumeType": "gp3"});
    account.deploy("ec2:Volume", program).await.converge(json!({"volumeType": "gp2"})).await;
    assert_eq!(account.model("AWS::EC2::Volume")["VolumeType"], "gp2");
    let program =
        json!({"protocol": "TCP", "port": 80, "vpcId": "vpc-0123456789abcdef0", "healthCheckProtocol": "HTTP"});
    let mut group = account.deploy("elasticloadbalancingv2:TargetGroup", program).await;
    group.converge(json!({"healthCheckProtocol": "TCP"})).await;
    assert_eq!(account.model("AWS::ElasticLoadBalancingV2::TargetGroup")["HealthCheckProtocol"], "TCP");
}

#[tokio::test]
async fn filled_in_capacity_does_not_block_an_update() {
    let account = Account::start().await;
    let command = json!({"name": "glueetl", "scriptLocation": "s3://scripts/job.py"});
    let program = json!({"role": ROLE, "command": command, "workerType": "G.1X", "numberOfWorkers": 10});
    account.deploy("glue:Job", program).await.converge(json!({"timeout": 60})).await;
    assert_eq!(account.model("AWS::Glue::Job")["Timeout"], 60);
}

#[tokio::test]
async fn a_removed_input_that_stays_is_reported() {
    let mut account = Account::start().await;
    let mut queue = account.deploy("sqs:Queue", json!({"sqsManagedSseEnabled": false})).await;
    let trust = json!({"Effect": "Allow", "Principal": {"Service": "ec2.amazonaws.com"}, "Action": "sts:AssumeRole"});
    let policy = json!({"Version": "2012-10-17", "Statement": [trust]});
    let mut role =
        account.deploy("iam:Role", json!({"assumeRolePolicyDocument": policy, "maxSessionDuration": 43200})).await;
    assert_eq!(account.warnings(), "");
    queue.update(json!({"sqsManagedSseEnabled": null})).await;
    account.assert_warned("sqsManagedSseEnabled");
    role.update(json!({"maxSessionDuration": null})).await;
    account.assert_warned("maxSessionDuration");
}

#[tokio::test]
async fn a_success_without_effect_is_reported_and_stays_in_the_plan() {
    let mut account = Account::start().await;
    let mut bucket = account.deploy("s3:Bucket", json!({})).await;
    bucket.update(json!({"objectLockEnabled": true})).await;
    account.assert_warned("objectLockEnabled");
    assert_eq!(bucket.pending().await, ["objectLockEnabled"]);
}

#[tokio::test]
async fn a_schedule_in_another_group_fails_its_check() {
    let mut account = Account::start().await;
    let mut program = json!({
        "name": "nightly",
        "scheduleExpression": "rate(1 day)",
        "flexibleTimeWindow": {"mode": "OFF"},
        "target": {"arn": "arn:aws:sqs:us-east-1:123456789012:jobs", "roleArn": ROLE},
        "groupName": "default",
    });
    let schedule = account.deploy("scheduler:Schedule", program.clone()).await;
    schedule.lifecycle.delete(&schedule.recorded).await.unwrap();
    assert_eq!(account.warnings(), "");
    program["groupName"] = "batch".into();
    let check = CheckRequest {
        urn: "urn:pulumi:dev::shop::aws-native:scheduler:Schedule::thing".to_owned(),
        news: Some(structure(&program)),
        ..Default::default()
    };
    let failures = account.provider.client().check(check).await.unwrap().into_inner().failures;
    assert_eq!(Vec::from_iter(failures.iter().map(|it| it.property.as_str())), ["groupName"]);
}

#[tokio::test]
async fn a_gateway_is_deleted_right_after_its_attachment() {
    let account = Account::start().await;
    let gateway = account.deploy("ec2:TransitGateway", json!({})).await;
    let (vpc, subnet) = ("vpc-0123456789abcdef0", "subnet-0123456789abcdef0");
    let program = json!({"transitGatewayId": gateway.recorded.id, "vpcId": vpc, "subnetIds": [subnet]});
    let attachment = account.deploy("ec2:TransitGatewayAttachment", program).await;
    account.cloud.clear_log().unwrap();
    attachment.lifecycle.delete(&attachment.recorded).await.unwrap();
    gateway.lifecycle.delete(&gateway.recorded).await.unwrap();
    assert_eq!(account.cloud.all_resources().unwrap(), []);
    assert_eq!(account.cloud.mutations().unwrap().len(), 3, "the gateway needs a second attempt");
}

fn definition(paths: Json) -> Json {
    json!({"body": {"openapi": "3.0.1", "info": {"title": "shop", "version": "1"}, "paths": paths}})
}

#[tokio::test]
async fn an_api_with_a_definition_gets_no_generated_name() {
    let account = Account::start().await;
    let api = account.deploy("apigatewayv2:Api", definition(json!({}))).await;
    assert_eq!(account.model("AWS::ApiGatewayV2::Api")["Name"], "shop");
    assert_eq!(api.pending().await, [""; 0]);
}

#[tokio::test]
async fn an_unchanged_definition_is_omitted_and_a_changed_one_is_reported_in_the_plan() {
    let mut account = Account::start().await;
    let mut api = account.deploy("apigatewayv2:Api", definition(json!({}))).await;
    api.converge(json!({"tags": {"team": "shop"}})).await;
    assert_eq!(account.model("AWS::ApiGatewayV2::Api")["Tags"]["team"], "shop");
    assert_eq!(account.warnings(), "");
    let changed = api.edited(definition(json!({"/orders": {"get": {}}})));
    api.lifecycle.diff(&api.recorded, &changed).await;
    account.assert_warned("body");
    assert_error(api.lifecycle.update(&api.recorded, &changed).await, "Redundant fields");
}

#[tokio::test]
async fn generated_names_avoid_reserved_prefixes() {
    let account = Account::start().await;
    for (token, name, program) in [
        ("ssm:Parameter", "ssmEndpoint", json!({"type": "String", "value": "v"})),
        ("ec2:SecurityGroup", "sg", json!({"groupDescription": "web"})),
        ("elasticloadbalancingv2:LoadBalancer", "internal", json!({"subnets": ["subnet-0123456789abcdef0"]})),
    ] {
        account.provider.resource(token).named(name).create(&program).await.unwrap();
    }
    assert_eq!(account.cloud.all_resources().unwrap().len(), 3);
}

#[tokio::test]
async fn misspelled_key_under_an_untyped_union_is_named() {
    let mut account = Account::start().await;
    let table = account.provider.resource("dynamodb:Table");
    let check = async |key: Json| {
        let definitions = json!([{"attributeName": "pk", "attributeType": "S"}]);
        let inputs = json!({"keySchema": [key], "attributeDefinitions": definitions, "billingMode": "PAY_PER_REQUEST"});
        table.check(&json!({}), &inputs).await
    };
    for valid in [json!({"attributeName": "pk", "keyType": "HASH"}), json!({"AttributeName": "pk", "KeyType": "HASH"})]
    {
        check(valid).await.unwrap();
    }
    assert!(!account.provider.0.log().unwrap().contains("unknown property"));
    // A warning, because the schema may be what is wrong.
    for (key, expected) in [("kind", "unknown property keySchema[0].kind"), ("keyTyp", "did you mean")] {
        check(json!({"attributeName": "pk", key: "HASH"})).await.unwrap();
        assert!(account.provider.0.log().unwrap().contains(expected), "{key}");
    }
}

#[tokio::test]
async fn archive_as_inline_code_names_the_object_resource() {
    let account = Account::start().await;
    let code = json!({value::json::SIGNATURE_KEY: crate::support::ARCHIVE_SIGNATURE, "path": "./code"});
    let checked =
        account.provider.resource("lambda:Function").check(&json!({}), &json!({"role": ROLE, "code": code})).await;
    assert_error(checked, "aws-native:s3:BucketObject");
}
