//! `make live` on the emulator. Every run has an explicit endpoint, fake credentials and no instance metadata.

mod edits;
mod failed_writes;
mod features;
mod regions;

use std::os::unix::process::CommandExt as _;
use std::process::{Child, Command, Stdio};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, OnceLock};

use serde_json::{Value as Json, json};
use tests::harness::binaries::built;
use tests::harness::cloud::{ACCOUNT, Cloud};
use tests::harness::engine::signal;
use tests::harness::proxy::{Call, Phase, Proxy, Verdict};
use tests::harness::random::Random;

const REGION: &str = "eu-west-1";
const ACCESS_KEY: &str = "AKIAFAKEFAKEFAKEFAKE";
const SECRET_KEY: &str = "fake/secret+key";

const PUSH_IMAGE: &str = r#"import json, os, sys, urllib.request
patch = [{"op": "add", "path": "/Images", "value": ["index"]}]
change = {"type": "AWS::ECR::Repository", "identifier": sys.argv[4], "patch": patch}
urllib.request.urlopen(os.environ["AWS_ENDPOINT_URL"] + "/_emu/drift?check=off", json.dumps(change).encode())
"#;

/// A running command, in a process group of its own as on a terminal.
struct Live {
    child: Child,
    folder: tempfile::TempDir,
}

struct Output {
    ok: bool,
    out: String,
    err: String,
    report: String,
}

impl Live {
    /// `semantics` replaces the repository's rows with one file, given by its name and content.
    fn start(endpoint: &str, arguments: &[&str], semantics: Option<(&str, Json)>) -> Self {
        let (folder, mut command) = (tempfile::tempdir().unwrap(), Command::new(built("live").unwrap()));
        command.env_clear().envs([
            ("AWS_ENDPOINT_URL", endpoint),
            ("AWS_EC2_METADATA_DISABLED", "true"),
            ("AWS_ACCESS_KEY_ID", ACCESS_KEY),
            ("AWS_SECRET_ACCESS_KEY", SECRET_KEY),
            ("AWS_CONFIG_FILE", "/dev/null"),
            ("AWS_SHARED_CREDENTIALS_FILE", "/dev/null"),
        ]);
        // Stands in for `aws ecr put-image`, and keeps a real AWS CLI out of reach.
        let python = Command::new("python3").args(["-c", "import sys; print(sys.executable)"]).output().unwrap().stdout;
        let cli = folder.path().join("aws");
        std::fs::write(&cli, [b"#!", &python[..], PUSH_IMAGE.as_bytes()].concat()).unwrap();
        std::fs::set_permissions(&cli, std::os::unix::fs::PermissionsExt::from_mode(0o755)).unwrap();
        command.env("PATH", folder.path());
        if let Some((name, rows)) = semantics {
            std::fs::write(folder.path().join(name), rows.to_string()).unwrap();
            command.args(["--semantics", "."]);
        }
        command.args(arguments).current_dir(folder.path()).process_group(0);
        Self { child: command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap(), folder }
    }

    fn of_types(endpoint: &str, types: &str, semantics: Option<(&str, Json)>) -> Self {
        Self::start(endpoint, &["--account", ACCOUNT, "--region", REGION, "--types", types], semantics)
    }

    fn wait(self) -> Output {
        let output = self.child.wait_with_output().unwrap();
        Output {
            ok: output.status.success(),
            out: String::from_utf8(output.stdout).unwrap(),
            err: String::from_utf8(output.stderr).unwrap(),
            report: std::fs::read_to_string(self.folder.path().join("live-report.md")).unwrap_or_default(),
        }
    }
}

fn no_rows() -> Option<(&'static str, Json)> {
    Some(("writes.yaml", json!({})))
}

/// Starts an emulator with resources that resemble those of a run, and returns them too.
fn shared_account() -> (Cloud, Vec<(String, String, Json)>) {
    let flags = ["--profile", "realistic", "--time-scale", "0", "--throttle", "off", "--seed", "1"];
    let cloud = Cloud::start_binary(&built("cloudcontrol-emulator").unwrap(), &flags).unwrap();
    for (type_name, model) in [
        ("AWS::EC2::VPC", json!({"CidrBlock": "10.213.0.0/16", "Tags": [{"Key": "Name", "Value": "live00000000"}]})),
        ("AWS::SQS::Queue", json!({"QueueName": "live00000000-renamed"})),
        ("AWS::Logs::LogGroup", json!({"LogGroupName": "foreign"})),
    ] {
        cloud.create_resource(REGION, type_name, &model).unwrap();
    }
    let foreign = cloud.all_resources().unwrap();
    (cloud, foreign)
}

/// Runs through a proxy that sends Ctrl-C to the run's process group wherever `is_point` holds.
fn interrupted(cloud: &Cloud, types: &str, is_point: impl Fn(&Call, Phase) -> bool + Send + Sync + 'static) -> Output {
    let group = Arc::new(OnceLock::<String>::new());
    let target = Arc::clone(&group);
    let listener = move |call: &Call, phase| {
        if is_point(call, phase) {
            signal("INT", target.wait()).unwrap();
        }
        Verdict::Go
    };
    let proxy = Proxy::start(cloud.url(), Arc::new(listener)).unwrap();
    let live = Live::of_types(proxy.url(), types, None);
    group.set(format!("-{}", live.child.id())).unwrap();
    live.wait()
}

#[test]
fn whole_run_passes_and_leaves_only_foreign_resources() {
    let (cloud, foreign) = shared_account();
    let Output { ok, out, err, report } = Live::of_types(cloud.url(), "", None).wait();
    assert!(ok && err.is_empty(), "{err}{report}");
    assert_eq!(cloud.all_resources().unwrap(), foreign);
    assert!(out.contains("\"iam:CreateRole\"") && out.contains("40 of 40 resources passed"), "{out}");
    // The emulator neither substitutes nor overwrites, and accepts any policy.
    assert!(out.contains("Features: 27 of 31 passed") && report.contains("without its substitutions"), "{report}");
    assert!(report.contains("overwriting, AWS::CloudWatch::Alarm: a second create"), "{report}");
    assert!(report.contains("- ok: an import by a JSON id records the plain id: Cloud Control returns"), "{report}");
    // The emulator, like AWS, rejects this type's List step without a query.
    assert!(report.lines().any(|row| row.contains("::ScalableTarget |") && row.ends_with("| ok | ok |")), "{report}");
    // Guards against steps that stop applying.
    assert!(report.matches(" n/a ").count() <= 12, "{report}");
    assert!(report.contains("may not come from AWS") && !report.contains(ACCOUNT), "{report}");
    let (tested, untested) = report.split_once("## Rows of types that this run does not create").unwrap();
    assert!(
        tested.contains("writes.yaml, extended, AWS::Cognito::UserPool schema: Schema was sent with 1 "),
        "{report}"
    );
    assert!(tested.contains("name-limits.yaml, AWS::IAM::Role RoleName: a name of 6"), "{report}");
    assert!(untested.contains("name-limits.yaml, AWS::IoTEvents::AlarmModel AlarmModelName\n"), "{report}");
}

#[test]
fn ten_interruptions_leave_nothing_behind() {
    let ((cloud, foreign), mut random) = (shared_account(), Random::new(1));
    let operations =
        ["CreateResource", "GetResourceRequestStatus", "CreateResource", "UpdateResource", "DeleteResource"];
    for (round, operation) in operations.into_iter().cycle().take(10).enumerate() {
        let types = ["AWS::EC2::RouteTable", "AWS::SNS::Subscription", "AWS::Lambda::Function"][round % 3];
        let nth = random.below(if operation == "UpdateResource" { 2 } else { 5 });
        let (point, seen) = ([Phase::Arrived, Phase::Answered][random.below(2)], AtomicUsize::new(0));
        let Output { ok, err, report, .. } = interrupted(&cloud, types, move |call, phase| {
            call.operation == operation && phase == point && seen.fetch_add(1, Ordering::SeqCst) == nth
        });
        let context = format!("{types}, {operation} {nth}, {point:?}: {err}{report}");
        assert!(!ok && err.contains("everything that it created was deleted"), "{context}");
        assert!(report.contains("The run was interrupted."), "{context}");
        assert_eq!(cloud.all_resources().unwrap(), foreign, "{context}");
    }
}

#[test]
fn interruption_deletes_children_first() {
    let (cloud, _) = shared_account();
    interrupted(&cloud, "AWS::EC2::RouteTable", |call, phase| {
        (call.operation.as_str(), call.type_name.as_str(), phase)
            == ("CreateResource", "AWS::EC2::RouteTable", Phase::Answered)
    });
    let calls = cloud.mutations().unwrap();
    let last: Vec<_> =
        calls[calls.len() - 3..].iter().map(|call| format!("{} {}", call.operation, call.type_name)).collect();
    assert_eq!(last, ["RouteTable", "Subnet", "VPC"].map(|name| format!("DeleteResource AWS::EC2::{name}")));
}

#[test]
fn second_interruption_names_the_create_in_progress() {
    let (cloud, _) = shared_account();
    cloud.rule(&json!({"when": {"operation": "create"}, "then": {"stuck": {}}})).unwrap();
    let Output { ok, err, .. } = interrupted(&cloud, "AWS::EC2::VPC", |call, phase| {
        call.operation == "GetResourceRequestStatus" && phase == Phase::Arrived
    });
    assert!(!ok && err.contains("leftover: AWS::EC2::VPC with live") && err.contains("in Tags may have been"), "{err}");
}

#[test]
fn failed_creates_are_cleaned_up_with_or_without_an_identifier() {
    for identifier in ["as-real", "nobody"] {
        let (cloud, foreign) = shared_account();
        let fail = json!({"code": "NotStabilized", "left": "everything", "identifier": identifier});
        cloud.rule(&json!({"when": {"operation": "create"}, "then": {"fail": fail}})).unwrap();
        let Output { ok, report, .. } = Live::of_types(cloud.url(), "AWS::EC2::Subnet,AWS::SQS", no_rows()).wait();
        assert!(!ok && report.contains("- AWS::EC2::VPC, Create: ") && report.contains("Leftovers: 0."), "{report}");
        assert!(report.contains("- AWS::EC2::Subnet: needs vpc.VpcId"), "{report}");
        assert_eq!(cloud.all_resources().unwrap(), foreign);
    }
}

#[test]
fn failed_delete_names_the_leftover_and_the_report_is_redacted() {
    let cloud = Cloud::start().unwrap();
    let message = format!("User: arn:aws:iam::{ACCOUNT}:user/alice with {ACCESS_KEY} and {SECRET_KEY} may not delete");
    let fail = json!({"code": "AccessDenied", "message": message});
    cloud.rule(&json!({"when": {"operation": "delete"}, "then": {"fail": fail}})).unwrap();
    let Output { ok, err, report, .. } = Live::of_types(cloud.url(), "AWS::SQS", no_rows()).wait();
    let remaining = cloud.all_resources().unwrap();
    assert!(!ok && !remaining.is_empty() && err.matches("leftover: ").count() == remaining.len(), "{err}");
    for (type_name, id, _) in remaining {
        let command = format!("delete-resource --region {REGION} --type-name {type_name} --identifier '{id}'");
        assert!(id.contains(ACCOUNT) && err.contains(&command), "{err}");
        assert!(report.contains(&command.replace(ACCOUNT, "[redacted]")), "{report}");
    }
    assert!(report.contains("may not delete"), "{report}");
    for private in [ACCOUNT, "alice", ACCESS_KEY, SECRET_KEY] {
        assert!(!report.contains(private), "{private} in {report}");
    }
}

#[test]
fn failed_feature_fails_the_run_and_leaves_nothing() {
    let (cloud, foreign) = shared_account();
    let deny = json!({"when": {"operation": "update", "type": "AWS::DynamoDB::Table"}, "then": {"error": {"code": "AccessDeniedException"}}});
    cloud.rule(&deny).unwrap();
    let Output { ok, report, .. } = Live::of_types(cloud.url(), "features", no_rows()).wait();
    assert!(!ok && report.contains("- FAILED: a table") && report.contains("Features: 26 of 31 passed"), "{report}");
    assert_eq!(cloud.all_resources().unwrap(), foreign);
}

#[test]
fn verdicts_follow_the_cloud() {
    let (cloud, foreign) = shared_account();
    let reject = |path: &str| json!({"when": {"type": "AWS::SQS::Queue"}, "then": {"reject-readback": {"path": path}}});
    cloud.rule(&reject("/properties/DelaySeconds")).unwrap();
    let row = |path: &str| json!({"type": "AWS::SQS::Queue", "paths": [path], "evidence": "inferred"});
    let rows = json!({
        "excluded": [row("DelaySeconds"), row("MaximumMessageSize"), row("RedrivePolicy")],
        "overwriting": ["AWS::SQS::Queue"],
        "unchangeable": [{"type": "AWS::ECR::Repository", "paths": ["ImageTagMutability"]}],
        "rejected-empty": [row("VisibilityTimeout")],
        "names": {"AWS::ECR::Repository": {"pattern": "^[^%]+$"}, "AWS::SQS::Queue": {"pattern": "^(?!sg-)"}},
        "new-section": [row("Tags")],
    });
    let report = Live::of_types(cloud.url(), "AWS::SQS,AWS::ECR", Some(("updates.yaml", rows))).wait().report;
    for (heading, line) in [
        ("Confirmed", "DelaySeconds: an update succeeded without /DelaySeconds"),
        ("Contradicted", "overwriting, AWS::SQS::Queue: a second create failed with AlreadyExists"),
        ("Contradicted", "ImageTagMutability: the update succeeded"),
        ("Rows that could not", "MaximumMessageSize: the control update failed too"),
        ("Rows that could not", "RedrivePolicy: AWS did not return such a value"),
        ("Rows that could not", "VisibilityTimeout: AWS did not return such a value"),
        ("Confirmed", "%x was rejected"),
        ("Contradicted", "names, AWS::SQS::Queue: the name sg-live"),
        ("Rows that could not", "Tags: there is no probe"),
    ] {
        assert!(report.split("## ").any(|part| part.starts_with(heading) && part.contains(line)), "{line}: {report}");
    }
    assert_eq!(cloud.all_resources().unwrap(), foreign);
}

#[test]
fn wrong_account_and_bad_arguments_are_rejected_before_any_cloud_control_call() {
    let cloud = Cloud::start().unwrap();
    for (arguments, expected) in [
        ("--account 999999999999 --region eu-west-1", "belong to account 123456789012, but ACCOUNT is 999999999999"),
        ("--account 1234-5678-9012 --region eu-west-1", "ACCOUNT must be the 12 digits"),
        ("--account 123456789012 --region eu-west-1a", "REGION must be the name of an AWS region"),
        ("--account 123456789012", "--region <REGION>"),
        ("--region eu-west-1", "--account <ACCOUNT>"),
        ("--account 123456789012 --region eu-west-1 --types AWS::RDS", "no tested type starts with \"AWS::RDS\""),
        ("--account 123456789012 --region eu-west-1 --report missing/report.md", "cannot write the report"),
    ] {
        let Output { ok, err, .. } = Live::start(cloud.url(), &Vec::from_iter(arguments.split(' ')), None).wait();
        assert!(!ok && err.contains(expected), "{arguments}: {err}");
    }
    assert!(cloud.requests().unwrap().iter().all(|call| call.operation == "GetCallerIdentity"));
}

#[test]
fn policy_needs_no_credentials_and_fits_managed_policies() {
    let cloud = Cloud::start().unwrap();
    let environment = [("AWS_ENDPOINT_URL", cloud.url()), ("AWS_EC2_METADATA_DISABLED", "true")];
    let policy = |arguments: &[&str]| {
        let mut command = Command::new(built("live").unwrap());
        let output = command.env_clear().envs(environment).arg("--policy").args(arguments).output().unwrap();
        assert!(output.status.success(), "{output:?}");
        let mut actions = Vec::new();
        for document in String::from_utf8(output.stdout).unwrap().lines() {
            assert!(document.len() <= 6144);
            actions.extend(document.parse::<Json>().unwrap()["Statement"][0]["Action"].as_array().unwrap().clone());
        }
        actions
    };
    let actions = policy(&[]);
    let paid = policy(&["--paid"]);
    for action in [
        "eks:CreateCluster",
        "eks:UpdateNodegroupVersion",
        "ec2:ReleaseAddress",
        "ec2:TerminateInstances",
        "elasticloadbalancing:ModifyRule",
        "ec2:DeleteNatGateway",
        "ec2:ModifyVpcEndpoint",
        "ec2:DeleteVpcEndpointServiceConfigurations",
    ] {
        assert!(paid.contains(&action.into()) && !actions.contains(&action.into()), "{action}");
    }
    for action in [
        "cloudformation:CreateResource",
        "cloudformation:ListResourceRequests",
        "ec2:DeleteVpc",
        "wafv2:GetIPSet",
        "ec2:DescribeInternetGateways",
        "s3:PutObject",
        "athena:UpdateWorkGroup",
        "autoscaling:CreateOrUpdateTags",
        "cloudformation:UpdateStack",
        "ec2:AssociateVpcCidrBlock",
        "datasync:UpdateTask",
        "bedrock-agentcore:DeletePolicy",
        "bedrock-agentcore:DeletePolicyEngine",
        "bedrock-agentcore:ManageResourceScopedPolicy",
        "events:AllowVendedLogDeliveryForResource",
    ] {
        assert!(actions.contains(&action.into()), "{action}");
    }
}

#[test]
fn create_of_an_unsupported_type_is_tried_once() {
    let (cloud, foreign) = shared_account();
    let rows = || Some(("equivalents.yaml", json!({"AWS::SNS::TopicPolicy": {"evidence": "inferred"}})));
    for (code, heading) in [("UnsupportedActionException", "Confirmed"), ("AccessDeniedException", "Rows that could")] {
        cloud.clear_rules().unwrap();
        cloud.rule(&json!({"when": {"type": "AWS::SNS::TopicPolicy"}, "then": {"error": {"code": code}}})).unwrap();
        let report = Live::of_types(cloud.url(), "AWS::SNS::Topic", rows()).wait().report;
        let has_row = |part: &str| part.starts_with(heading) && part.contains("AWS::SNS::TopicPolicy: ");
        assert!(report.split("## ").any(has_row) && report.contains("Leftovers: 0."), "{report}");
    }
    assert_eq!(cloud.all_resources().unwrap(), foreign);
}
