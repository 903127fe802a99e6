//! Lists that also show other resources.

use crate::support;

use emulator::{Emulator, Options, References, ResourceFilter, Size};
use serde_json::{Value, json};
use support::Client;

const ROLE: &str = "AWS::IAM::Role";
const ROLE_POLICY: &str = "AWS::IAM::RolePolicy";
const MANAGED_POLICY: &str = "AWS::IAM::ManagedPolicy";
const GROUP: &str = "AWS::EC2::SecurityGroup";
const EGRESS: &str = "AWS::EC2::SecurityGroupEgress";

fn start(options: Options) -> Client {
    let emulator = Emulator::builder().options(options).start_blocking().unwrap();
    Client { emulator, account: "123456789012", region: "eu-west-1" }
}

/// Creates a resource with the required properties and the given ones, and returns its identifier.
fn create(client: &Client, type_name: &str, properties: &Value) -> String {
    let mut desired = client.emulator.admin().generate(type_name, Size::Minimal).unwrap();
    desired.as_object_mut().unwrap().extend(properties.as_object().cloned().unwrap());
    let event = client.create(type_name, &desired);
    assert_eq!(event["OperationStatus"], "SUCCESS", "{event}");
    event["Identifier"].as_str().unwrap().to_owned()
}

fn set(client: &Client, type_name: &str, identifier: &str, name: &str, value: &Value) {
    let patch = json!([{"op": "add", "path": format!("/{name}"), "value": value}]);
    assert_eq!(client.finish(&client.update(type_name, identifier, &patch))["OperationStatus"], "SUCCESS");
}

fn exists(client: &Client, type_name: &str, identifier: &str) -> bool {
    client.call("GetResource", &json!({"TypeName": type_name, "Identifier": identifier})).status == 200
}

fn document(action: &str) -> Value {
    json!({"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": action, "Resource": "*"}]})
}

fn policy(name: &str, action: &str) -> Value {
    json!({"PolicyName": name, "PolicyDocument": document(action)})
}

fn role_policy(client: &Client, role: &str, name: &str) -> String {
    create(client, ROLE_POLICY, &json!({"RoleName": role, "PolicyName": name, "PolicyDocument": document("s3:*")}))
}

#[test]
fn a_child_appears_in_its_parent_and_a_list_without_it_deletes_it() {
    let client = start(Options::default());
    let rule = json!({"IpProtocol": "tcp", "FromPort": 443, "ToPort": 443, "CidrIp": "10.0.0.0/16"});
    let hook = json!({"LifecycleHookName": "drain", "LifecycleTransition": "autoscaling:EC2_INSTANCE_TERMINATING"});
    let subscription = json!({"Protocol": "email", "Endpoint": "a@example.com"});
    let volume = json!({"VolumeId": "vol-0123456789abcdef0", "Device": "/dev/sdf"});
    let stream = json!({"MediaStreamName": "video", "MediaStreamId": 1, "MediaStreamType": "video"});
    let (inline, interface) = (policy("data", "s3:*"), json!({"Name": "private"}));
    for (parent_type, list, child_type, reference, entry) in [
        ("IAM::Role", "Policies", "IAM::RolePolicy", "RoleName", &inline),
        ("IAM::User", "Policies", "IAM::UserPolicy", "UserName", &inline),
        ("IAM::Group", "Policies", "IAM::GroupPolicy", "GroupName", &inline),
        ("EC2::SecurityGroup", "SecurityGroupIngress", "EC2::SecurityGroupIngress", "GroupId", &rule),
        ("EC2::SecurityGroup", "SecurityGroupEgress", "EC2::SecurityGroupEgress", "GroupId", &rule),
        ("SNS::Topic", "Subscription", "SNS::Subscription", "TopicArn", &subscription),
        (
            "AutoScaling::AutoScalingGroup",
            "LifecycleHookSpecificationList",
            "AutoScaling::LifecycleHook",
            "AutoScalingGroupName",
            &hook,
        ),
        ("EC2::Instance", "Volumes", "EC2::VolumeAttachment", "InstanceId", &volume),
        ("MediaConnect::Flow", "MediaStreams", "MediaConnect::FlowMediaStream", "FlowArn", &stream),
        ("MediaConnect::Flow", "VpcInterfaces", "MediaConnect::FlowVpcInterface", "FlowArn", &interface),
    ] {
        let (parent_type, child_type) = (&format!("AWS::{parent_type}"), &format!("AWS::{child_type}"));
        let parent = create(&client, parent_type, &json!({}));
        let mut properties = entry.clone();
        properties[reference] = client.read(parent_type, &parent)[reference].take();

        let child = create(&client, child_type, &properties);
        let shown = client.read(parent_type, &parent)[list].take();
        let is_shown = entry.as_object().unwrap().iter().all(|(name, value)| shown[0][name] == *value);
        assert!(is_shown && shown[1].is_null(), "{child_type}: {shown}");
        set(&client, parent_type, &parent, list, &shown);
        assert!(exists(&client, child_type, &child), "{child_type}");
        set(&client, parent_type, &parent, list, &json!([]));
        assert!(!exists(&client, child_type, &child), "{child_type}");

        let child = create(&client, child_type, &properties);
        client.delete(child_type, &child);
        assert_eq!(client.read(parent_type, &parent).get(list), None, "{child_type}");
    }
}

#[test]
fn either_side_changes_an_entry_and_other_parents_are_unaffected() {
    let client = start(Options::default());
    let role = create(&client, ROLE, &json!({"RoleName": "worker", "Policies": [policy("logs", "logs:*")]}));
    let other_role = create(&client, ROLE, &json!({"RoleName": "other"}));
    let (data, other_data) = (role_policy(&client, &role, "data"), role_policy(&client, &other_role, "data"));

    set(&client, ROLE_POLICY, &data, "PolicyDocument", &document("sqs:*"));
    assert_eq!(client.read(ROLE, &role)["Policies"], json!([policy("logs", "logs:*"), policy("data", "sqs:*")]));
    set(&client, ROLE, &role, "Policies", &json!([policy("data", "sns:*")]));
    assert_eq!(client.read(ROLE_POLICY, &data)["PolicyDocument"], document("sns:*"));

    let drift = json!([{"op": "remove", "path": "/Policies"}]);
    client.emulator.admin().change(&ResourceFilter::one(ROLE, &role), &drift, emulator::Check::On).unwrap();
    assert!(!exists(&client, ROLE_POLICY, &data));
    assert_eq!(client.read(ROLE_POLICY, &other_data)["PolicyDocument"], document("s3:*"));
    client.emulator.admin().remove(&ResourceFilter::one(ROLE_POLICY, &other_data)).unwrap();
    assert_eq!(client.read(ROLE, &other_role).get("Policies"), None);
}

#[test]
fn a_running_update_neither_deletes_a_new_child_nor_restores_a_deleted_one() {
    let clock = emulator::Clock::manual(std::time::SystemTime::UNIX_EPOCH);
    let client = start(Options { clock, ..Options::default() });
    let role = create(&client, ROLE, &json!({"RoleName": "worker"}));
    let old = role_policy(&client, &role, "old");
    let patch = json!([{"op": "add", "path": "/Policies/-", "value": policy("logs", "logs:*")}]);
    let running = client.update(ROLE, &role, &patch);
    let new = role_policy(&client, &role, "new");
    client.delete(ROLE_POLICY, &old);
    assert_eq!(client.finish(&running)["OperationStatus"], "SUCCESS");
    assert_eq!(client.read(ROLE, &role)["Policies"], json!([policy("logs", "logs:*"), policy("new", "s3:*")]));
    assert!(exists(&client, ROLE_POLICY, &new));
}

#[test]
fn only_a_new_group_without_egress_rules_gets_the_default_rule() {
    let client = start(Options::default());
    let default = json!([{"CidrIp": "0.0.0.0/0", "FromPort": -1, "ToPort": -1, "IpProtocol": "-1"}]);
    let https = json!({"IpProtocol": "tcp", "FromPort": 443, "ToPort": 443, "CidrIp": "10.0.0.0/16"});
    for (properties, expected) in [
        (json!({}), &default),
        (json!({"SecurityGroupEgress": []}), &default),
        (json!({"SecurityGroupEgress": [https]}), &json!([https])),
    ] {
        assert_eq!(client.read(GROUP, &create(&client, GROUP, &properties))["SecurityGroupEgress"], *expected);
    }

    let group = create(&client, GROUP, &json!({}));
    let mut rule = https.clone();
    rule["GroupId"] = json!(group);
    let rule = create(&client, EGRESS, &rule);
    assert_eq!(client.read(GROUP, &group)["SecurityGroupEgress"], json!([https]));
    client.delete(EGRESS, &rule);
    set(&client, GROUP, &group, "Tags", &json!([{"Key": "team", "Value": "one"}]));
    assert_eq!(client.read(GROUP, &group).get("SecurityGroupEgress"), None);
}

#[test]
fn both_ends_show_and_remove_an_attachment() {
    let mut options = Options::default();
    options.switches.refs = References::Enforce;
    let client = start(options);
    let worker = create(&client, ROLE, &json!({"RoleName": "worker"}));
    let arn = create(&client, MANAGED_POLICY, &json!({"PolicyDocument": document("s3:*"), "Roles": [worker]}));
    let other = create(&client, ROLE, &json!({"RoleName": "other", "ManagedPolicyArns": [arn]}));
    assert_eq!(client.read(ROLE, &worker)["ManagedPolicyArns"], json!([arn]));
    assert_eq!(client.read(MANAGED_POLICY, &arn)["Roles"], json!([worker, other]));

    set(&client, ROLE, &worker, "ManagedPolicyArns", &json!([]));
    assert_eq!(client.read(MANAGED_POLICY, &arn)["Roles"], json!([other]));
    set(&client, MANAGED_POLICY, &arn, "Roles", &json!([worker]));
    assert_eq!(client.read(ROLE, &other).get("ManagedPolicyArns"), None);

    assert_eq!(client.delete(ROLE, &worker)["OperationStatus"], "SUCCESS");
    assert_eq!(client.read(MANAGED_POLICY, &arn).get("Roles"), None);
}
