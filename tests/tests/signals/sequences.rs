//! Runs that fail or are interrupted, and the commands that follow them.

use serde_json::{Value as Json, json};
use tests::harness::cloud::Cloud;
use tests::harness::engine::signal;
use tests::harness::sandbox::Sandbox;

use super::{Fixture, GENERATED, PROGRAM, wait_for_exit};

const UP: &[&str] = &["up", "--yes", "--skip-preview"];
const LOGS: &str = "AWS::Logs::LogGroup";
const ORDERS: &str = "  orders:\n    type: aws-native:logs:LogGroup\n    properties: { logGroupName: orders }\n";
const ORDERS_URN: &str = "urn:pulumi:dev::signals::aws-native:logs:LogGroup::orders";

fn stack(resources: &str, rules: &[Json]) -> (Cloud, Sandbox) {
    let cloud = Cloud::start().unwrap();
    rules.iter().for_each(|rule| drop(cloud.rule(rule).unwrap()));
    let sandbox = Sandbox::of_text(&format!("name: signals\nruntime: yaml\nresources:\n{resources}"), cloud.url());
    (cloud, sandbox.unwrap())
}

/// A rule that fails the first create of a type.
fn fail_once(type_name: &str, code: &str, left: &str) -> Json {
    json!({"when": {"operation": "create", "type": type_name, "times": 1}, "then": {"fail": {"code": code, "left": left}}})
}

#[track_caller]
fn fails(sandbox: &Sandbox, arguments: &[&str]) -> String {
    let output = sandbox.run(arguments).unwrap();
    assert!(!output.ok, "{}", output.all());
    output.all()
}

/// Asserts that the state and the cloud have the same single resource of a type, and returns its model.
#[track_caller]
fn the_only(cloud: &Cloud, sandbox: &Sandbox, type_name: &str) -> Json {
    let mut found = cloud.resources(type_name).unwrap();
    assert_eq!(found.len(), 1, "{found:?}");
    let (identifier, model) = found.remove(0);
    assert_eq!(sandbox.state().unwrap().iter().filter(|resource| resource["id"] == identifier.as_str()).count(), 1);
    model
}

/// Kills the engine and the provider while the role is being created, and lets that create finish.
fn kill(fixture: &Fixture) {
    let (engine, plugin) = fixture.waiting();
    for process in [engine.id(), plugin] {
        signal("KILL", &process.to_string()).unwrap();
    }
    assert!(!engine.wait().unwrap().ok);
    wait_for_exit(plugin);
    fixture.cloud.clear_rules().unwrap();
    let accepted = fixture.cloud.accepted().unwrap();
    let role = accepted.iter().find(|request| request["event"]["TypeName"] == "AWS::IAM::Role").unwrap();
    fixture.cloud.complete(role["token"].as_str().unwrap()).unwrap();
    fixture.sandbox.repair_checkpoint().unwrap();
    fixture.sandbox.succeed(&["cancel", "--yes"]).unwrap();
}

#[test]
fn a_create_that_the_state_has_is_not_resumed_after_a_kill() {
    let net = "  net:\n    type: aws-native:ec2:Vpc\n    properties: { cidrBlock: 10.0.0.0/16 }\n";
    let fixture = Fixture::of(&format!("{GENERATED}    options: {{ dependsOn: ['${{net}}'] }}\n{net}"));
    kill(&fixture);
    let old = fixture.cloud.resources("AWS::EC2::VPC").unwrap().remove(0).0;
    fixture.sandbox.edit("/16 }", "/16, enableDnsHostnames: true }").unwrap();
    fixture
        .sandbox
        .succeed(&[UP, &["--replace", "urn:pulumi:dev::signals::aws-native:ec2:Vpc::net"]].concat())
        .unwrap();
    assert_ne!(the_only(&fixture.cloud, &fixture.sandbox, "AWS::EC2::VPC")["VpcId"], old.as_str());
}

#[test]
fn a_failed_create_stays_on_record_through_a_refresh() {
    let net = "  net:
    type: aws-native:ec2:Vpc
    properties: { cidrBlock: 10.0.0.0/16 }
    options: { replaceOnChanges: ['*'] }
";
    let (cloud, sandbox) = stack(net, &[fail_once("AWS::EC2::VPC", "NotStabilized", "everything")]);
    fails(&sandbox, UP);
    let old = cloud.resources("AWS::EC2::VPC").unwrap().remove(0).0;
    sandbox.succeed(UP).unwrap();
    assert_ne!(the_only(&cloud, &sandbox, "AWS::EC2::VPC")["VpcId"], old.as_str());
}

#[test]
fn a_resumed_create_loses_what_the_program_dropped_and_keeps_its_secrets() {
    let dropped = "description: { fn::secret: canary }, tags: [{ key: a, value: b }],";
    let fixture = Fixture::of(&GENERATED.replace("description: one,", dropped));
    kill(&fixture);
    fixture.sandbox.edit(dropped, "").unwrap();
    fails(&fixture.sandbox, UP);
    assert!(!fixture.sandbox.succeed(&["stack", "export"]).unwrap().all().contains("canary"));
    fixture.sandbox.succeed(UP).unwrap();
    let role = the_only(&fixture.cloud, &fixture.sandbox, "AWS::IAM::Role");
    assert_eq!((role.get("Description"), role.get("Tags")), (None, None));
}

#[test]
fn the_read_of_a_resumed_create_is_not_taken_for_aws_form() {
    let fixture = Fixture::of(GENERATED);
    kill(&fixture);
    let name = fixture.cloud.resources("AWS::IAM::Role").unwrap().remove(0).0;
    let patch = json!([{"op": "replace", "path": "/Description", "value": "edited"}]);
    fixture.cloud.drift("AWS::IAM::Role", &name, &patch).unwrap();
    fixture.sandbox.succeed(UP).unwrap();
    fixture.sandbox.succeed(&[UP, &["--refresh"]].concat()).unwrap();
    assert_eq!(the_only(&fixture.cloud, &fixture.sandbox, "AWS::IAM::Role")["Description"], "one");
}

#[test]
fn an_interrupted_create_travels_in_the_state() {
    let mut fixture = Fixture::of(PROGRAM);
    let (engine, _) = fixture.waiting();
    signal("INT", &engine.id().to_string()).unwrap();
    assert!(!engine.wait().unwrap().ok);
    fixture.sandbox.set_env("PULUMI_AWS_NATIVE_JOURNAL", "off");
    // While the request runs, the role does not exist, but a refresh must keep it.
    fixture.sandbox.succeed(&["refresh", "--yes", "--skip-preview"]).unwrap();
    fixture.cloud.clear_rules().unwrap();
    fixture.cloud.complete(&fixture.token()).unwrap();
    fixture.sandbox.succeed(UP).unwrap();
    the_only(&fixture.cloud, &fixture.sandbox, "AWS::IAM::Role");
    assert_eq!(fixture.cloud.accepted().unwrap().len(), 1);
}

#[test]
fn a_create_that_is_throttled_after_its_effect_is_recorded() {
    let generated = ORDERS.replace("logGroupName: orders", "retentionInDays: 7");
    let (cloud, sandbox) = stack(&generated, &[fail_once(LOGS, "Throttling", "everything")]);
    fails(&sandbox, UP);
    the_only(&cloud, &sandbox, LOGS);
    assert_eq!(cloud.accepted().unwrap().len(), 1);
}

#[test]
fn a_later_run_does_not_delete_a_replacement_with_the_old_identifier() {
    let (cloud, sandbox) = stack(ORDERS, &[]);
    sandbox.succeed(UP).unwrap();
    // With the group gone, the second create succeeds like one that overwrites.
    cloud.reset().unwrap();
    cloud.rule(&fail_once("AWS::SQS::Queue", "InvalidRequest", "nothing")).unwrap();
    let queue = "  queue:\n    type: aws-native:sqs:Queue\n    options: { dependsOn: ['${orders}'] }\n";
    sandbox.edit(ORDERS, &format!("{ORDERS}{queue}")).unwrap();
    fails(&sandbox, &[UP, &["--replace", ORDERS_URN]].concat());
    sandbox.succeed(UP).unwrap();
    the_only(&cloud, &sandbox, LOGS);
    sandbox.succeed(&["destroy", "--yes", "--skip-preview"]).unwrap();
    assert!(cloud.all_resources().unwrap().is_empty());
}

#[test]
fn a_create_that_would_overwrite_a_resource_is_not_sent() {
    let board = "  board:\n    type: aws-native:cloudwatch:Dashboard\n    properties: { dashboardName: cpu, dashboardBody: '{}' }\n";
    let (cloud, sandbox) = stack(board, &[]);
    let theirs = json!({"DashboardName": "cpu", "DashboardBody": "{\"widgets\":[]}"});
    cloud.create_resource("eu-west-1", "AWS::CloudWatch::Dashboard", &theirs).unwrap();
    cloud.clear_log().unwrap();
    assert!(fails(&sandbox, UP).contains("pulumi import aws-native:cloudwatch:Dashboard board 'cpu'"));
    assert!(cloud.mutations().unwrap().is_empty());
}

#[test]
fn a_named_resource_whose_create_fails_halfway_is_recorded_unless_it_existed() {
    let (cloud, sandbox) = stack(ORDERS, &[fail_once(LOGS, "GeneralServiceException", "everything")]);
    fails(&sandbox, UP);
    sandbox.succeed(UP).unwrap();
    the_only(&cloud, &sandbox, LOGS);

    let (cloud, sandbox) = stack(ORDERS, &[]);
    cloud.create_resource("eu-west-1", LOGS, &json!({"LogGroupName": "orders"})).unwrap();
    let denial = json!({"code": "AccessDenied", "identifier": "ghost"});
    cloud.rule(&json!({"when": {"operation": "create"}, "then": {"fail": denial}})).unwrap();
    fails(&sandbox, UP);
    assert!(sandbox.state().unwrap().is_empty());
}

#[test]
fn a_create_that_does_not_stabilize_does_not_adopt_a_resource_that_existed() {
    let (cloud, sandbox) = stack(ORDERS, &[]);
    cloud.create_resource("eu-west-1", LOGS, &json!({"LogGroupName": "orders"})).unwrap();
    let failure = json!({"code": "NotStabilized", "identifier": "ghost"});
    cloud.rule(&json!({"when": {"operation": "create"}, "then": {"fail": failure}})).unwrap();
    let output = fails(&sandbox, UP);
    assert!(output.contains("NotStabilized") && output.contains("pulumi import"), "{output}");
    sandbox.succeed(&["destroy", "--yes", "--skip-preview"]).unwrap();
    assert_eq!(cloud.resources(LOGS).unwrap().len(), 1);
}

#[test]
fn a_denied_read_does_not_stop_the_create() {
    let denial =
        json!({"when": {"operation": "read", "times": 1}, "then": {"error": {"code": "AccessDeniedException"}}});
    let (cloud, sandbox) = stack(ORDERS, &[denial]);
    sandbox.succeed(UP).unwrap();
    the_only(&cloud, &sandbox, LOGS);
}

#[test]
fn a_resource_that_was_never_readable_does_not_leave_in_silence() {
    let missing = json!({"error": {"code": "ResourceNotFoundException"}});
    let (_cloud, sandbox) = stack(ORDERS, &[json!({"when": {"operation": ["read", "delete"]}, "then": missing})]);
    assert!(fails(&sandbox, UP).contains("delete it by hand"));
    let output = sandbox.succeed(&["destroy", "--yes", "--skip-preview"]).unwrap().all();
    assert!(output.contains("orders is removed from the state, but may still exist in AWS"), "{output}");
}

#[test]
fn a_forced_replacement_that_collides_succeeds_if_it_deletes_first() {
    let (_cloud, sandbox) = stack(ORDERS, &[]);
    sandbox.succeed(UP).unwrap();
    let replace = [UP, &["--replace", ORDERS_URN]].concat();
    let output = fails(&sandbox, &replace);
    assert!(output.contains("For `--replace`, see E146. Either way, a new name in AWS deletes"), "{output}");
    sandbox.edit(ORDERS, &format!("{ORDERS}    options: {{ deleteBeforeReplace: true }}\n")).unwrap();
    sandbox.succeed(&replace).unwrap();
}
