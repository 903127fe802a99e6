//! Checks of edits beside a write-only input that the handler takes for a change if an update repeats it.

use anyhow::{Result, ensure};
use serde_json::{Value as Json, json};
use value::{Archive, ArchiveMember, Asset};

use super::Finding;
use super::network::Network;
use super::secrets::marked;
use super::stack::{Stack, bucket_access};

/// A runtime that Synthetics must still offer. `live/README.md` names it too.
const CANARY_RUNTIME: &str = "syn-nodejs-puppeteer-13.0";

/// It protects nothing: the user is off and in no group, and the endpoint has no server.
const PASSWORD: &str = "live-value-of-no-account";

/// The access string is write-only too, so the provider repeats both values.
/// No read shows a password, so this proves only that the edit of a tag succeeds.
pub(super) fn cache_user(stack: &Stack<'_>) -> Result<Finding> {
    let mut inputs = json!({
        "userId": stack.name_for("user"),
        "userName": stack.name_for("user"),
        "engine": "redis",
        "accessString": "off -@all",
        "passwords": [marked(PASSWORD)],
    });
    stack.create("AWS::ElastiCache::User", &inputs)?.add_tag(&mut inputs)?;
    Ok(Finding::Passed)
}

/// The edit of a tag omits the password. No read shows that, so this proves only that the edit succeeds.
pub(super) fn migration_endpoint(stack: &Stack<'_>) -> Result<Finding> {
    let mut inputs = json!({
        "endpointIdentifier": stack.name_for("source"),
        "endpointType": "source",
        "engineName": "mysql",
        "serverName": "database.invalid",
        "port": 3306,
        "username": "live",
        "password": marked(PASSWORD),
    });
    stack.create("AWS::DMS::Endpoint", &inputs)?.add_tag(&mut inputs)?;
    Ok(Finding::Passed)
}

/// The canary never runs. Each deployment of its code publishes a layer version, which a read names.
/// The edit of a tag omits the code.
pub(super) fn canary(stack: &Stack<'_>) -> Result<Finding> {
    let (role, _) = stack.role("lambda.amazonaws.com", &Json::Null)?;
    stack.with_bucket(|bucket| {
        let mut inputs = json!({
            "name": stack.name_for("idle"),
            "runtimeVersion": CANARY_RUNTIME,
            "code": {"handler": "index.handler", "script": "exports.handler = async () => {};"},
            "executionRoleArn": role.output("arn")?,
            "artifactS3Location": format!("s3://{}/results", bucket.state.id),
            "schedule": {"expression": "rate(0 minute)"},
            // The canary's function and layers are not in the ledger.
            "provisionedResourceCleanup": "AUTOMATIC",
        });
        let mut canary = stack.create("AWS::Synthetics::Canary", &inputs)?;
        let before = canary.await_model("the new canary", |_| true)?;
        ensure!(canary.add_tag(&mut inputs)?["Code"] == before["Code"], "the new tag changed the code");
        Ok(Finding::Passed)
    })
}

/// The edits of the comment and of a tag omit the import source.
pub(super) fn key_value_store(stack: &Stack<'_>) -> Result<Finding> {
    stack.with_bucket(|bucket| {
        let data = json!({"data": [{"key": "run", "value": "live"}]});
        stack.upload(bucket, "data.json", Asset::text(data.to_string()).into())?;
        let source = json!({"sourceType": "S3", "sourceArn": format!("{}/data.json", bucket.output("arn")?)});
        let mut inputs = json!({"name": stack.name_for("data"), "comment": "first", "importSource": source});
        let mut store = stack.create("AWS::CloudFront::KeyValueStore", &inputs)?;

        inputs["comment"] = "second".into();
        store.update(&inputs)?;
        store.await_model("the new comment", |model| model["Comment"] == "second")?;
        store.add_tag(&mut inputs)?;
        Ok(Finding::Passed)
    })
}

/// The environment has no queue, so it runs nothing.
/// The edit of its state omits `updatePolicy` and `replaceComputeEnvironment`.
pub(super) fn fargate_environment(stack: &Stack<'_>) -> Result<Finding> {
    let network = Network::create(stack)?;
    let (subnets, group) = (network.subnets(1, false)?, network.security_group()?);
    let mut inputs = json!({
        "computeEnvironmentName": stack.name_for("idle"),
        "type": "MANAGED",
        "state": "ENABLED",
        "computeResources": {"type": "FARGATE", "maxvCpus": 1, "subnets": subnets, "securityGroupIds": [group]},
        "replaceComputeEnvironment": false,
        "updatePolicy": {"terminateJobsOnUpdate": false, "jobExecutionTimeoutMinutes": 30},
    });
    let mut environment = stack.create("AWS::Batch::ComputeEnvironment", &inputs)?;

    inputs["state"] = "DISABLED".into();
    environment.update(&inputs)?;
    environment.await_model("the new state", |model| model["State"] == "DISABLED")?;
    Ok(Finding::Passed)
}

/// The application is never started, so it is not billed, and its jars need no code.
/// The edit of a tag omits the write-only configuration, and that of the jar omits AWS's default settings.
pub(super) fn flink_application(stack: &Stack<'_>) -> Result<Finding> {
    const JAR: &str = "/ApplicationConfiguration/ApplicationCodeConfiguration/CodeContent/S3ContentLocation/FileKey";
    stack.with_bucket(|bucket| {
        for key in ["first.jar", "second.jar"] {
            let manifest = ArchiveMember::Asset(Asset::text("Manifest-Version: 1.0\n"));
            stack.upload(bucket, key, Archive::members([("META-INF/MANIFEST.MF".to_owned(), manifest)]).into())?;
        }
        let arn = bucket.output("arn")?;
        let (role, _) = stack.role("kinesisanalytics.amazonaws.com", &bucket_access(&arn))?;
        let configuration = |key: &str| {
            let content = json!({"s3ContentLocation": {"bucketArn": arn, "fileKey": key}});
            let group = json!({"propertyGroupId": "run", "propertyMap": {"mode": "live"}});
            json!({
                "applicationCodeConfiguration": {"codeContentType": "ZIPFILE", "codeContent": content},
                "environmentProperties": {"propertyGroups": [group]},
            })
        };
        let mut inputs = json!({
            "applicationName": stack.name_for("idle"),
            "runtimeEnvironment": "FLINK-1_20",
            "serviceExecutionRole": role.output("arn")?,
            "applicationConfiguration": configuration("first.jar"),
        });
        let mut application = stack.create("AWS::KinesisAnalyticsV2::Application", &inputs)?;
        let has_jar = |model: &Json, key: &str| model.pointer(JAR).is_some_and(|found| found == key);
        ensure!(has_jar(&application.add_tag(&mut inputs)?, "first.jar"), "the new tag removed the jar");

        inputs["applicationConfiguration"] = configuration("second.jar");
        application.update(&inputs)?;
        application.await_model("the new jar", |model| has_jar(model, "second.jar"))?;
        Ok(Finding::Passed)
    })
}

/// The edit of a tag omits the definition, whose import would delete the separate response.
pub(super) fn rest_api(stack: &Stack<'_>) -> Result<Finding> {
    let name = stack.name_for("api");
    let body = json!({"openapi": "3.0.1", "info": {"title": name, "version": "1"}, "paths": {}});
    let mut inputs = json!({"name": name, "body": body});
    let mut api = stack.create("AWS::ApiGateway::RestApi", &inputs)?;
    let response = json!({"restApiId": api.state.id, "responseType": "UNAUTHORIZED", "statusCode": "418"});
    let response = stack.create("AWS::ApiGateway::GatewayResponse", &response)?;

    api.add_tag(&mut inputs)?;
    response.expect("the separate response", |model| model.is_some_and(|model| model["StatusCode"] == "418"))
}
