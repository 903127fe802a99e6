//! Regions, services and types that a search cannot cover.

use serde_json::json;
use tests::harness::endpoint::Reply;

use super::{column, role};
use crate::convert::{Templates, assert_contains};

const ROLES: [&str; 3] = ["discover", "--type", "iam:Role"];
const ONE_STACK: &str =
    "<Stacks><member><StackId>arn:aws:cloudformation:us-east-1:1:stack/a/1</StackId></member></Stacks>";

fn stacks(content: &str) -> Reply {
    Reply::Says(200, "text/xml", format!("<Response><DescribeStacksResult>{content}</DescribeStacksResult></Response>"))
}

fn denial(reason: &str) -> Reply {
    let message = format!("User: a is not authorized to perform: cloudformation:DescribeStacks {reason}");
    let error = format!("<Error><Code>AccessDenied</Code><Message>{message}</Message></Error>");
    Reply::Says(403, "text/xml", format!("<ErrorResponse>{error}</ErrorResponse>"))
}

#[test]
fn region_that_the_organization_denies_is_not_in_use() {
    const DENY: &str = "with an explicit deny in a service control policy";
    let mut account = Templates::new(&[]);
    account.create("AWS::IAM::Role", &role("deploy", "/"));
    account.script("CLOUDFORMATION", |head, _| match () {
        () if head.contains("/us-east-1/") => denial(DENY),
        () if head.contains("/us-west-2/") => denial("because no service control policy allows the action"),
        () => stacks(""),
    });
    let output = account.command(&ROLES);
    assert!(output.ok && !output.out.contains("grant"), "{}", output.all());
    assert_contains(&output.out, &["deployRole", "denies the list of stacks in us-east-1, us-west-2."]);

    // The searched region is in use, and so is one that has a stack.
    assert!(!account.command(&[&ROLES[..], &["--region", "us-east-1"]].concat()).ok);
    account.script("CLOUDFORMATION", |head, body| match () {
        () if body.contains("ListStackResources") => denial(DENY),
        () if head.contains("/us-east-1/") => stacks(ONE_STACK),
        () => stacks(""),
    });
    assert_eq!(column(&account.discover(&ROLES[1..]), "problems", "cause"), ["denied"]);
}

#[test]
fn timeout_covers_each_request_for_stacks() {
    let mut account = Templates::new(&[]);
    account.create("AWS::IAM::Role", &role("deploy", "/"));
    account.script("CLOUDFORMATION", |head, body| match () {
        () if head.contains("/us-west-2/") || body.contains("ListStackResources") => Reply::Silent,
        () if head.contains("/us-east-1/") => stacks(ONE_STACK),
        () => stacks(""),
    });
    let result = account.discover(&["--type", "iam:Role", "--timeout", "5"]);
    assert_eq!(
        (column(&result, "resources", "id"), column(&result, "problems", "cause")),
        (vec!["deploy"], vec!["slow"])
    );
    assert_contains(column(&result, "problems", "message")[0], &["us-east-1", "us-west-2", "no result within 5 s"]);
}

#[test]
fn service_that_is_not_set_up_leaves_the_result_complete() {
    let account = Templates::new(&[]);
    for (name, code, message) in [
        (
            "AuditManager",
            "AccessDenied",
            "Please complete AWS Audit Manager setup from home page to enable this action",
        ),
        ("FMS", "AccessDenied", "No default admin could be found for account 1"),
        ("LicenseManager", "AccessDenied", "Service role not found."),
        ("Shield", "GeneralServiceException", "The subscription does not exist."),
    ] {
        let when = json!({"operation": "list", "type": format!("AWS::{name}::*")});
        account.cloud.rule(&json!({"when": when, "then": {"fail": {"code": code, "message": message}}})).unwrap();
    }
    let types = "auditmanager:Assessment,fms:Policy,licensemanager:License,shield:Protection";
    let output = account.command(&["discover", "--type", types]);
    assert!(output.ok && !output.out.contains("grant"), "{}", output.all());
    assert_contains(&output.out, &["Not enabled in this account: AuditManager, FMS, LicenseManager, Shield."]);
}

#[test]
fn types_of_a_service_that_cannot_be_searched_are_named() {
    let account = Templates::new(&[]);
    let filters = ["--service", "opensearchservice,sqs"];
    let output = account.command(&[&["discover"], &filters[..]].concat());
    assert_contains(&output.out, &["AWS::OpenSearchService::Domain", "does not manage: AWS::SQS::QueuePolicy"]);
    let result = account.discover(&filters);
    let policy = result["types"].as_array().unwrap().iter().find(|it| it["type"] == "AWS::SQS::QueuePolicy").unwrap();
    assert_eq!(policy["status"], "not searched");
    account.create("AWS::SQS::Queue", &json!({"QueueName": "jobs"}));
    let converted = account.command(&[&["convert", "--discover", "--out", "pcl"], &filters[..]].concat());
    assert_contains(&converted.err, &["some types were not searched", "AWS::OpenSearchService::Domain"]);
}

#[test]
fn list_that_needs_an_undeclared_parent_is_sent_for_each() {
    let account = Templates::new(&[]);
    account.create(
        "AWS::AutoScaling::AutoScalingGroup",
        &json!({"AutoScalingGroupName": "web", "MinSize": "0", "MaxSize": "1"}),
    );
    let hook = json!({"AutoScalingGroupName": "web", "LifecycleTransition": "autoscaling:EC2_INSTANCE_LAUNCHING"});
    let hook = account.create("AWS::AutoScaling::LifecycleHook", &hook);
    let accelerator = account.create("AWS::GlobalAccelerator::Accelerator", &json!({"Name": "web"}));
    let listener =
        json!({"AcceleratorArn": accelerator, "Protocol": "TCP", "PortRanges": [{"FromPort": 80, "ToPort": 80}]});
    let listener = account.create("AWS::GlobalAccelerator::Listener", &listener);
    // The list without a parent is the first.
    for (name, code) in
        [("AutoScaling::LifecycleHook", "InvalidRequest"), ("GlobalAccelerator::Listener", "InternalFailure")]
    {
        let when = json!({"operation": "list", "type": format!("AWS::{name}"), "times": 1});
        account.cloud.rule(&json!({"when": when, "then": {"fail": {"code": code}}})).unwrap();
    }
    let result = account.discover(&["--type", "autoscaling:LifecycleHook,globalaccelerator:Listener"]);
    assert_eq!(column(&result, "resources", "id"), [hook, listener]);
    assert_eq!(column(&result, "types", "status"), ["searched"; 2]);
}

#[test]
fn id_with_a_credential_is_in_no_file_or_output() {
    let account = Templates::new(&[]);
    account.create("AWS::AppSync::GraphQLApi", &json!({"Name": "shop", "AuthenticationType": "API_KEY"}));
    let id = account
        .create("AWS::AppSync::ApiKey", &json!({"ApiId": account.models("AWS::AppSync::GraphQLApi")[0]["ApiId"]}));
    let key = id.rsplit('|').next().unwrap();
    let named = format!("appsync:ApiKey={id}");
    let filters = ["--type", "appsync:GraphQlApi,appsync:ApiKey", "--resource", &named];
    let converted = account.command(&[&["convert", "--discover", "--out", "pcl"], &filters[..]].concat());
    assert_contains(&converted.all(), &["AWS::AppSync::ApiKey: its id contains a credential"]);
    let mut outputs = vec![converted.all(), account.read("pcl/main.pp"), account.read("pcl/discovery.json")];
    outputs.push(account.discover(&filters).to_string());

    let failure = json!({"fail": {"code": "InternalFailure", "message": format!("failed to read {key}")}});
    account
        .cloud
        .rule(&json!({"when": {"operation": "read", "type": "AWS::AppSync::ApiKey"}, "then": failure}))
        .unwrap();
    outputs.push(account.discover(&filters).to_string());
    assert_contains(&outputs[4], &["failed to read [secret]"]);
    assert_eq!(outputs.iter().find(|it| it.contains(key)), None);
}
