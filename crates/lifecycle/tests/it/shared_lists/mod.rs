//! Lists that other resources also fill: the program owns only the entries that it listed.

mod failures;
mod keys;
mod ownership;
mod safeguards;

use serde_json::{Value as Json, json};

use crate::support::deployment::Deployment;

const APPEARED: &str = "has new items that this resource does not list inline";
const ROLE: &str = "iam:Role";
const GROUP: &str = "ec2:SecurityGroup";
const INGRESS: &str = "/SecurityGroupIngress";
const EGRESS: &str = "/SecurityGroupEgress";

fn document(action: &str) -> Json {
    json!({ "Version": "2012-10-17", "Statement": [{ "Effect": "Allow", "Action": action, "Resource": "*" }] })
}

/// A role with inline policies, each written as `name` or `name=action`. Without any, it lacks the list.
fn role(policies: &str) -> Json {
    let mut role = json!({ "roleName": "worker", "assumeRolePolicyDocument": document("sts:AssumeRole") });
    let policy = |text: &str| {
        let (name, action) = text.split_once('=').unwrap_or((text, "s3:GetObject"));
        json!({ "policyName": name, "policyDocument": document(action) })
    };
    if !policies.is_empty() {
        role["policies"] = policies.split(' ').map(policy).collect();
    }
    role
}

fn live_policy(name: &str) -> Json {
    json!({ "PolicyName": name, "PolicyDocument": document("s3:GetObject") })
}

fn live_role(policies: &str) -> Json {
    let policies: Json = policies.split(' ').map(live_policy).collect();
    json!({ "RoleName": "worker", "AssumeRolePolicyDocument": document("sts:AssumeRole"), "Policies": policies })
}

/// A role to which a separate resource has added the policy `data`.
async fn shared_role(policies: &str) -> Deployment {
    let mut stack = Deployment::deployed(ROLE, &role(policies)).await;
    stack.list("/Policies").insert(0, live_policy("data"));
    stack.next_run().refresh().await.assert_warning(&[APPEARED, "in policies: data.\n"]);
    stack
}

/// The sorted names of the role's policies in AWS.
fn policies(stack: &Deployment) -> String {
    let model = stack.model();
    let list = model["Policies"].as_array().into_iter().flatten();
    let mut names: Vec<_> = list.map(|policy| policy["PolicyName"].as_str().unwrap()).collect();
    names.sort_unstable();
    names.join(" ")
}

fn with(mut program: Json, name: &str, value: Json) -> Json {
    program[name] = value;
    program
}

fn group(list: &str, rules: Json) -> Json {
    json!({ "groupName": "web", "groupDescription": "web", list: rules })
}

fn rule(port: u16, range: &str) -> Json {
    json!({ "ipProtocol": "tcp", "fromPort": port, "toPort": port, "cidrIp": range })
}

fn live_rule(port: u16, range: &str) -> Json {
    json!({ "IpProtocol": "tcp", "FromPort": port, "ToPort": port, "CidrIp": range })
}

fn live_group_rule(id: &str) -> Json {
    json!({
        "IpProtocol": "tcp", "FromPort": 5432, "ToPort": 5432,
        "SourceSecurityGroupId": id, "SourceSecurityGroupOwnerId": "111111111111",
    })
}

fn default_rule() -> Json {
    json!({ "CidrIp": "0.0.0.0/0", "FromPort": -1, "ToPort": -1, "IpProtocol": "-1" })
}
