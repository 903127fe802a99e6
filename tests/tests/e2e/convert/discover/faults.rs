//! Discoveries that meet a fault, an interrupt or bad input.

use std::process::{Command, Output, Stdio};
use std::time::Duration;

use serde_json::{Value as Json, json};
use tests::harness::binaries::built;
use tests::harness::endpoint::{Endpoint, Reply};

use super::column;
use crate::convert::{CONVERTER, Templates, assert_contains, assert_fails};

const PARTIAL: Option<i32> = Some(3);

fn discover(account: &Templates, arguments: &[&str]) -> Command {
    let mut command = account.sandbox.process(&built(CONVERTER).unwrap()).unwrap();
    command.arg("discover").args(arguments).env("AWS_MAX_ATTEMPTS", "1");
    command
}

fn stdout(output: &Output) -> String {
    String::from_utf8_lossy(&output.stdout).into_owned()
}

#[test]
fn failing_types_are_reported_and_the_search_goes_on() {
    let account = Templates::new(&[]);
    account.create("AWS::Logs::LogGroup", &json!({"LogGroupName": "orders"}));
    account.create("AWS::S3::Bucket", &json!({"BucketName": "orders"}));
    for (operation, name, fault) in [
        ("read", "S3::Bucket", json!({"fail": {"code": "AccessDenied"}})),
        ("list", "SQS::Queue", json!({"throttle": {}})),
        ("list", "KMS::Key", json!({"hang": {}})),
        ("list", "ECR::Repository", json!({"error": {"code": "UnsupportedActionException"}})),
    ] {
        let rule = json!({"when": {"operation": operation, "type": format!("AWS::{name}")}, "then": fault});
        account.cloud.rule(&rule).unwrap();
    }
    let types = "logs:LogGroup,s3:Bucket,sqs:Queue,kms:Key,ecr:Repository";
    let output = discover(&account, &["--timeout", "5", "--type", types]).output().unwrap();
    assert_eq!(output.status.code(), PARTIAL);
    let table = stdout(&output);
    assert_contains(&table, &["ordersLogGroup", "Found 1 resource ", "The result is partial"]);
    assert_contains(
        &table,
        &["Bucket: denied", "Queue: throttled", "Key: too slow", "Repository: not searched: unsupported"],
    );
    assert_contains(&table, &["s3:GetBucketTagging", "sqs:ListQueues", "kms:ListKeys"]);
    assert_eq!(discover(&account, &["--type", "logs:LogGroup"]).output().unwrap().status.code(), Some(0));
}

#[test]
fn throttling_is_waited_out() {
    let account = Templates::new(&[]);
    for number in 0..30 {
        account.create("AWS::Logs::LogGroup", &json!({"LogGroupName": format!("group{number}")}));
    }
    let limit = json!({"throttle": {"rate": 5, "burst": 5}});
    account.cloud.rule(&json!({"when": {"operation": "read", "type": "AWS::Logs::LogGroup"}, "then": limit})).unwrap();
    let output = discover(&account, &["--type", "logs:LogGroup"]).output().unwrap();
    assert_eq!(output.status.code(), Some(0));
    assert_contains(&stdout(&output), &["Found 30 resources"]);
}

#[test]
#[allow(clippy::disallowed_methods, reason = "polls another process")]
fn interrupt_keeps_what_was_found() {
    let account = Templates::new(&[]);
    let api = account.create("AWS::ApiGatewayV2::Api", &json!({"Name": "shop", "ProtocolType": "HTTP"}));
    account.cloud.rule(&json!({"when": {"type": "AWS::ApiGatewayV2::Route"}, "then": {"hang": {}}})).unwrap();
    let arguments = ["--json", "--type", "apigatewayv2:Api,apigatewayv2:Route"];
    let mut search = discover(&account, &arguments).stdout(Stdio::piped()).spawn().unwrap();
    // The routes are listed only after their API has been read.
    while !account.cloud.requests().unwrap().iter().any(|call| call.type_name.ends_with("Route")) {
        assert_eq!(search.try_wait().unwrap(), None);
        std::thread::sleep(Duration::from_millis(20));
    }
    assert!(Command::new("kill").args(["-INT", &search.id().to_string()]).status().unwrap().success());
    let output = search.wait_with_output().unwrap();
    let result: Json = stdout(&output).parse().unwrap();
    assert_eq!((output.status.code(), &result["stopped"]), (PARTIAL, &json!("interrupted")));
    assert_eq!(column(&result, "resources", "id"), [api]);
}

/// Searches a Cloud Control whose list returns `page(N)` for its Nth request, and whose reads find nothing.
fn with_pages(page: impl Fn(usize) -> Json + Send + 'static) -> (Output, usize) {
    let mut count = 0;
    let endpoint = Endpoint::scripted(move |head, _| {
        count += 1;
        let (status, body) = match head.contains("ListResources") {
            true => (200, page(count)),
            false => (400, json!({"__type": "ResourceNotFoundException", "Message": "not found"})),
        };
        Reply::Says(status, "application/x-amz-json-1.0", body.to_string())
    });
    let (account, endpoint) = (Templates::new(&[]), endpoint.unwrap());
    let mut command = discover(&account, &["--type", "logs:LogGroup"]);
    (command.env("AWS_ENDPOINT_URL_CLOUDCONTROL", endpoint.url()).output().unwrap(), endpoint.requests())
}

#[test]
fn repeated_and_endless_pages_end_the_list() {
    let (output, requests) = with_pages(|_| json!({"NextToken": "same"}));
    assert_eq!((output.status.code(), requests), (PARTIAL, 2));
    assert_contains(&stdout(&output), &["the same page token twice"]);
    let (output, requests) = with_pages(|number| json!({"NextToken": number.to_string()}));
    assert_eq!((output.status.code(), requests), (PARTIAL, 200));
    assert_contains(&stdout(&output), &["200 pages in a row without a new resource"]);
}

#[test]
fn too_many_resources_are_rejected_before_they_are_read() {
    let many = (0..=25_000).map(|index| json!({"Identifier": index.to_string()})).collect::<Json>();
    let (output, requests) = with_pages(move |_| json!({"ResourceDescriptions": many}));
    assert_eq!((output.status.code(), requests), (Some(1), 1));
    assert_contains(&String::from_utf8_lossy(&output.stderr), &["limit of 25000 resources", "--service"]);
}

mod slow {
    use super::*;

    #[test]
    fn bad_filters_are_rejected_before_any_request() {
        let account = Templates::new(&[("cut.json", "{\"deployment\": {")]);
        for (flag, value, expected) in [
            ("--type", "s3:Buckett", ["unknown resource type `s3:Buckett`", "s3:Bucket`"]),
            ("--service", "lamda", ["unknown service `lamda`", "lambda"]),
            ("--tag", "=shop", ["malformed", "KEY=VALUE"]),
            ("--tag", "Key=team,Values=shop", ["malformed", "KEY=VALUE"]),
            ("--resource", "s3:Bucket", ["has no id", "TYPE=ID"]),
            ("--state", "cut.json", ["cut.json:1:16", "pulumi stack export"]),
            ("--state", "absent.json", ["failed to read the state absent.json", "pulumi stack export"]),
        ] {
            assert_fails(&account.command(&["discover", flag, value]), &expected);
        }
        assert_fails(&account.convert(&["--type", "s3:Bucket"]), &["add `--discover`"]);
        assert!(account.cloud.requests().unwrap().is_empty());
    }
}
