//! A refresh reports a new foreign entry in a list of a security group or an IAM resource that the program sets.

use serde_json::{Value as Json, json};

use super::driver::{Resource, Stack, resource, role};

const READ: &str = "arn:aws:iam::aws:policy/ReadOnlyAccess";
const ADMIN: &str = "arn:aws:iam::aws:policy/AdministratorAccess";

fn reader() -> Resource {
    role("worker").with("managedPolicyArns", json!([READ]))
}

fn extension() -> Resource {
    let properties = json!({"RoleName": "worker", "AssumeRolePolicyDocument": {}, "ManagedPolicyArns": [READ]});
    resource("index:ExtensionResource", json!({"type": "AWS::IAM::Role", "properties": properties}))
}

fn attached(arns: &[&str]) -> Json {
    json!({"ManagedPolicyArns": arns})
}

/// Deploys the program and changes its resource in AWS.
fn changed(program: &Resource, change: Json) -> Stack {
    let stack = Stack::deployed(program);
    stack.cloud.change(&stack.first_id(), change);
    stack
}

#[test]
fn entry_is_reported_until_a_plain_refresh_has_stored_it_and_is_never_removed() {
    let group = |list, rules| resource("ec2:SecurityGroup", json!({"groupDescription": "web"})).with(list, rules);
    let rule = |cidr: &str| json!({"IpProtocol": "-1", "CidrIp": cidr});
    for (program, change) in [
        (reader(), attached(&[READ, ADMIN])),
        (extension(), attached(&[READ, ADMIN])),
        (role("worker").with("managedPolicyArns", json!([])), attached(&[ADMIN])),
        (
            group("securityGroupIngress", json!([{"ipProtocol": "-1", "cidrIp": "10.0.0.0/8"}])),
            json!({"SecurityGroupIngress": [rule("0.0.0.0/0"), rule("10.0.0.0/8")]}),
        ),
        // The rule looks like AWS's default, but the last read lacked it.
        (group("securityGroupEgress", json!([])), json!({"SecurityGroupEgress": [rule("0.0.0.0/0")]})),
    ] {
        let mut stack = changed(&program, change);
        let id = stack.first_id();
        stack.up(&program).changes_nothing();
        stack.run().refresh().register(&program).finish().succeeds().reports_drift(&[&id]).writes(&[]);
        stack.refresh().succeeds().reports_drift(&[&id]);
        stack.refresh().succeeds().reports_drift(&[]);
    }
}

#[test]
fn update_keeps_the_entry_and_only_a_refresh_accepts_it() {
    let mut stack = changed(&reader(), attached(&[READ, ADMIN]));
    stack.up(&reader().with("description", json!("edited"))).succeeds().warns(&[ADMIN]);
    assert_eq!(stack.cloud.model("worker")["ManagedPolicyArns"], json!([READ, ADMIN]));
    stack.refresh().succeeds().reports_drift(&["worker"]);

    let audit = "arn:aws:iam::aws:policy/SecurityAudit";
    for (arns, reported) in [(&[ADMIN, READ][..], &[][..]), (&[audit, READ], &["worker"]), (&[READ], &[])] {
        stack.cloud.change("worker", attached(arns));
        stack.refresh().succeeds().reports_drift(reported);
    }
}

#[test]
fn only_a_path_that_covers_the_whole_list_exempts_it() {
    let check = |program: Resource, path, reported: &[&str]| {
        changed(&program.ignoring(path), attached(&[READ, ADMIN])).refresh().succeeds().reports_drift(reported);
    };
    for path in ["managedPolicyArns", "managedPolicyArns[*]", "*"] {
        check(reader(), path, &[]);
    }
    for path in ["properties.ManagedPolicyArns", "properties"] {
        check(extension(), path, &[]);
    }
    for path in ["managedPolicyArns[0]", "managedPolicyArns[*].name", "policies"] {
        check(reader(), path, &["worker"]);
    }

    let program = reader().with("policies", json!([])).ignoring("managedPolicyArns");
    let both = json!({"ManagedPolicyArns": [READ, ADMIN], "Policies": [{"PolicyName": "all", "PolicyDocument": {}}]});
    changed(&program, both).refresh().succeeds().reports_drift(&["worker"]);
}

#[test]
fn unset_lists_and_those_of_other_services_only_warn() {
    changed(&role("worker"), attached(&[ADMIN])).refresh().succeeds().warns(&[ADMIN]).reports_drift(&[]);

    let cluster = resource("ecs:Cluster", json!({"clusterName": "web", "capacityProviders": ["FARGATE"]}));
    let mut stack = changed(&cluster, json!({"CapacityProviders": ["FARGATE", "spot"]}));
    stack.refresh().succeeds().warns(&["spot"]).reports_drift(&[]);
}

#[test]
fn warning_names_each_resource_that_has_the_same_new_entry() {
    let mut stack = Stack::new();
    stack.run().register(&role("api-1").named("api")).register(&role("jobs-1").named("jobs")).finish().succeeds();
    for id in ["api-1", "jobs-1"] {
        let policies = json!([{"PolicyName": "logs", "PolicyDocument": {"Statement": []}}]);
        stack.cloud.change(id, json!({"Policies": policies}));
    }

    let outcome = stack.refresh();
    for name in ["api", "jobs"] {
        outcome.warns(&[
            &format!("resource \"{name}\": AWS has new items"),
            "in policies: logs.",
            "`pulumi up --refresh` accepts those",
        ]);
    }
}
