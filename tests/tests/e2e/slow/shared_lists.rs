//! Lists that also show separate resources, with the real engine.

use serde_json::{Value as Json, json};
use tests::harness::cloud::Cloud;
use tests::harness::sandbox::Sandbox;

const ROLE: &str = "AWS::IAM::Role";
const ROLE_POLICY: &str = "AWS::IAM::RolePolicy";
const GROUP: &str = "AWS::EC2::SecurityGroup";
const TOPIC: &str = "AWS::SNS::Topic";

const LOGS: &str =
    "{policyName: logs, policyDocument: {Statement: [{Effect: Allow, Action: 'logs:Get*', Resource: '*'}]}}";
const SSH: &str = "{ipProtocol: tcp, fromPort: 22, toPort: 22, cidrIp: 10.0.0.0/16}";
const HTTPS: &str = "{ipProtocol: tcp, fromPort: 443, toPort: 443, cidrIp: 10.0.0.0/16}";

/// A role with the inline policy `logs` and the separate policy `data`.
fn role(role_options: &str, policy_options: &str) -> String {
    format!(
        "  role:
    type: aws-native:iam:Role
    properties:
      roleName: worker
      assumeRolePolicyDocument: {{Statement: []}}
      policies: [{LOGS}]
    options: {{{role_options}}}
  data:
    type: aws-native:iam:RolePolicy
    properties:
      roleName: ${{role.roleName}}
      policyName: data
      policyDocument: {{Statement: [{{Effect: Allow, Action: 's3:Get*', Resource: '*'}}]}}
    options: {{{policy_options}}}
"
    )
}

fn policy(name: &str, action: &str) -> Json {
    json!({"PolicyName": name, "PolicyDocument": {"Statement": [{"Effect": "Allow", "Action": action, "Resource": "*"}]}})
}

/// The realistic profile reorders lists and fills in their entries.
fn start(resources: &str) -> (Cloud, Sandbox) {
    let flags = ["--profile", "realistic", "--time-scale", "0", "--throttle", "off", "--seed", "1"];
    let cloud =
        Cloud::start_binary(&tests::harness::binaries::built("cloudcontrol-emulator").unwrap(), &flags).unwrap();
    let sandbox = Sandbox::of_text(&format!("name: lists\nruntime: yaml\nresources:\n{resources}"), cloud.url());
    (cloud, sandbox.unwrap())
}

fn deploy(resources: &str) -> (Cloud, Sandbox) {
    let (cloud, sandbox) = start(resources);
    sandbox.up().unwrap();
    (cloud, sandbox)
}

fn edit(sandbox: &Sandbox, from: &str, to: &str) {
    sandbox.edit(from, to).unwrap();
    sandbox.up().unwrap();
}

/// The sorted values at `pointer` in the entries of a list, over all resources of a type.
fn listed(cloud: &Cloud, type_name: &str, list: &str, pointer: &str) -> Json {
    let resources = cloud.resources(type_name).unwrap();
    let entries = resources.iter().filter_map(|(_, model)| model[list].as_array()).flatten();
    let mut values: Vec<Json> = entries.map(|entry| entry.pointer(pointer).cloned().unwrap_or_default()).collect();
    values.sort_by_key(Json::to_string);
    values.into()
}

fn actions(cloud: &Cloud) -> Json {
    listed(cloud, ROLE, "Policies", "/PolicyDocument/Statement/0/Action")
}

#[track_caller]
fn assert_exists(cloud: &Cloud, type_name: &str) {
    assert_eq!(cloud.resources(type_name).unwrap().len(), 1, "the separate {type_name} was deleted");
}

#[track_caller]
fn assert_settled(cloud: &Cloud, sandbox: &Sandbox) {
    cloud.clear_log().unwrap();
    let output = sandbox.run(&["up", "--yes", "--skip-preview", "--refresh"]).unwrap();
    assert!(output.ok, "{}", output.all());
    assert!(cloud.mutations().unwrap().is_empty(), "{:?}", cloud.mutations());
    let plan = sandbox.preview().unwrap();
    assert!(plan.is_empty(), "{plan:?}");
}

#[test]
fn editing_an_inline_policy_keeps_the_separate_one() {
    let (cloud, sandbox) = deploy(&role("", ""));
    edit(&sandbox, "logs:Get*", "logs:Put*");
    assert_exists(&cloud, ROLE_POLICY);
    assert_eq!(actions(&cloud), json!(["logs:Put*", "s3:Get*"]));
}

#[test]
fn a_refresh_of_an_unchanged_program_keeps_the_separate_policy() {
    let (cloud, sandbox) = deploy(&role("", ""));
    assert_settled(&cloud, &sandbox);
    assert_exists(&cloud, ROLE_POLICY);
    let state = sandbox.state().unwrap().remove(0);
    let lengths = ["inputs", "outputs"].map(|part| state[part]["policies"].as_array().map(Vec::len));
    assert_eq!(lengths, [Some(1), Some(2)], "{state}");
}

#[test]
fn editing_an_imported_role_keeps_the_separate_policy() {
    let (cloud, sandbox) = start(&role("import: worker", "import: 'data|worker'"));
    let policies = [policy("logs", "logs:Get*")];
    let model = json!({"RoleName": "worker", "AssumeRolePolicyDocument": {"Statement": []}, "Policies": policies});
    cloud.create_resource("eu-west-1", ROLE, &model).unwrap();
    let mut data = policy("data", "s3:Get*");
    data["RoleName"] = json!("worker");
    cloud.create_resource("eu-west-1", ROLE_POLICY, &data).unwrap();

    sandbox.up().unwrap();
    assert_exists(&cloud, ROLE_POLICY);
    assert!(cloud.mutations().unwrap().is_empty(), "{:?}", cloud.mutations());
    edit(&sandbox, "logs:Get*", "logs:Put*");
    assert_exists(&cloud, ROLE_POLICY);
    assert_eq!(actions(&cloud), json!(["logs:Put*", "s3:Get*"]));
}

#[test]
fn a_dropped_inline_policy_goes_and_the_separate_one_stays() {
    let (cloud, sandbox) = deploy(&role("", ""));
    edit(&sandbox, LOGS, &LOGS.replace("logs", "events"));
    assert_eq!(actions(&cloud), json!(["events:Get*", "s3:Get*"]));
    edit(&sandbox, "      policies:", "#     policies:");
    assert_eq!(actions(&cloud), json!(["s3:Get*"]));
    assert_exists(&cloud, ROLE_POLICY);
}

#[test]
fn adding_and_dropping_inline_rules_keeps_the_separate_rule() {
    let (cloud, sandbox) = deploy(&format!(
        "  group:
    type: aws-native:ec2:SecurityGroup
    properties: {{groupDescription: database, securityGroupIngress: [{SSH}]}}
  clients:
    type: aws-native:ec2:SecurityGroup
    properties: {{groupDescription: clients}}
  postgres:
    type: aws-native:ec2:SecurityGroupIngress
    properties:
      groupId: ${{group.groupId}}
      sourceSecurityGroupId: ${{clients.groupId}}
      ipProtocol: tcp
      fromPort: 5432
      toPort: 5432
"
    ));
    let ports = || listed(&cloud, GROUP, "SecurityGroupIngress", "/ToPort");
    edit(&sandbox, SSH, &format!("{SSH}, {HTTPS}"));
    assert_eq!(ports(), json!([22, 443, 5432]));
    assert_settled(&cloud, &sandbox);
    edit(&sandbox, &format!("{SSH}, "), "");
    assert_eq!(ports(), json!([443, 5432]));
    assert_exists(&cloud, "AWS::EC2::SecurityGroupIngress");
}

#[test]
fn setting_egress_rules_removes_the_default_rule_only() {
    let (cloud, sandbox) =
        deploy("  group:\n    type: aws-native:ec2:SecurityGroup\n    properties: {groupDescription: web}\n");
    let ports = || listed(&cloud, GROUP, "SecurityGroupEgress", "/ToPort");
    assert_eq!(ports(), json!([-1]));
    let by_hand = json!({"IpProtocol": "udp", "FromPort": 53, "ToPort": 53, "CidrIp": "10.0.0.2/32"});
    let patch = json!([{"op": "add", "path": "/SecurityGroupEgress/-", "value": by_hand}]);
    cloud.drift(GROUP, &cloud.resources(GROUP).unwrap()[0].0, &patch).unwrap();
    edit(&sandbox, "web}", &format!("web, securityGroupEgress: [{HTTPS}]}}"));
    assert_eq!(ports(), json!([443, 53]));
}

#[test]
fn setting_and_extending_inline_subscriptions_keeps_the_separate_one() {
    let (cloud, sandbox) = deploy(
        "  topic:
    type: aws-native:sns:Topic
    properties: {topicName: orders}
  billing:
    type: aws-native:sns:Subscription
    properties:
      topicArn: ${topic.topicArn}
      protocol: sqs
      endpoint: arn:aws:sqs:eu-west-1:123456789012:billing
",
    );
    let protocols = || listed(&cloud, TOPIC, "Subscription", "/Protocol");
    edit(&sandbox, "orders}", "orders, subscription: [{protocol: email, endpoint: mail@example.com}]}");
    assert_eq!(protocols(), json!(["email", "sqs"]));
    edit(&sandbox, "}]}", "}, {protocol: https, endpoint: 'https://example.com/audit'}]}");
    assert_eq!(protocols(), json!(["email", "https", "sqs"]));
    assert_exists(&cloud, "AWS::SNS::Subscription");
}

#[test]
fn editing_managed_policy_arns_keeps_a_policy_that_attached_itself() {
    let (cloud, sandbox) = deploy(
        "  role:
    type: aws-native:iam:Role
    properties:
      assumeRolePolicyDocument: {Statement: []}
      managedPolicyArns: ['arn:aws:iam::aws:policy/ReadOnlyAccess']
  data:
    type: aws-native:iam:ManagedPolicy
    properties: {managedPolicyName: data, policyDocument: {Statement: []}, roles: ['${role.roleName}']}
",
    );
    edit(&sandbox, "ReadOnlyAccess", "SecurityAudit");
    let expected = json!(["arn:aws:iam::123456789012:policy/data", "arn:aws:iam::aws:policy/SecurityAudit"]);
    assert_eq!(listed(&cloud, ROLE, "ManagedPolicyArns", ""), expected);
    assert_settled(&cloud, &sandbox);
}

/// Runs the manual's drift job, and returns whether it passes.
#[track_caller]
fn job_passes(sandbox: &Sandbox, flags: &[&str]) -> bool {
    let output = sandbox.run(&[&["refresh", "--preview-only", "--expect-no-changes"], flags].concat()).unwrap();
    assert!(output.ok || output.all().contains("no changes were expected"), "{}", output.all());
    output.ok
}

#[test]
fn rule_added_by_hand_fails_the_drift_job_until_it_is_stored_and_the_strict_job_until_it_is_gone() {
    const STRICT: [&str; 3] = ["--run-program", "--config-file", "drift.yaml"];
    let (cloud, sandbox) = deploy(&format!(
        "  group:
    type: aws-native:ec2:SecurityGroup
    properties: {{groupDescription: web, securityGroupIngress: [{HTTPS}]}}
"
    ));
    std::fs::copy(sandbox.program().join("Pulumi.dev.yaml"), sandbox.program().join("drift.yaml")).unwrap();
    let setting = ["aws-native:exclusiveLists[0]", "aws-native:ec2:SecurityGroup"];
    sandbox.succeed(&[&["config", "set", "--config-file", "drift.yaml", "--path"][..], &setting].concat()).unwrap();
    assert!(job_passes(&sandbox, &[]) && job_passes(&sandbox, &STRICT));

    let id = cloud.resources(GROUP).unwrap().remove(0).0;
    let by_hand = json!({"IpProtocol": "tcp", "FromPort": 22, "ToPort": 22, "CidrIp": "0.0.0.0/0"});
    cloud.drift(GROUP, &id, &json!([{"op": "add", "path": "/SecurityGroupIngress/0", "value": by_hand}])).unwrap();
    assert!(!job_passes(&sandbox, &[]));
    sandbox.succeed(&["up", "--refresh", "--yes", "--skip-preview"]).unwrap();
    assert!(!job_passes(&sandbox, &[]));

    sandbox.succeed(&["refresh", "--yes", "--skip-preview"]).unwrap();
    assert_settled(&cloud, &sandbox);
    assert!(job_passes(&sandbox, &[]) && !job_passes(&sandbox, &STRICT));
    sandbox.up().unwrap();
    assert_eq!(listed(&cloud, GROUP, "SecurityGroupIngress", "/ToPort"), json!([22, 443]));

    cloud.drift(GROUP, &id, &json!([{"op": "remove", "path": "/SecurityGroupIngress/0"}])).unwrap();
    assert!(job_passes(&sandbox, &STRICT));
}

#[test]
fn separate_policy_fails_the_drift_job_until_one_refresh_unless_the_list_is_ignored() {
    let (cloud, sandbox) = deploy(&role("", ""));
    assert!(!job_passes(&sandbox, &[]));
    sandbox.succeed(&["refresh", "--yes", "--skip-preview"]).unwrap();
    assert!(job_passes(&sandbox, &[]));
    assert_settled(&cloud, &sandbox);

    let (_cloud, sandbox) = deploy(&role("ignoreChanges: [policies]", ""));
    assert!(job_passes(&sandbox, &[]));
}

#[test]
fn a_policy_that_moves_inline_stays() {
    let (cloud, sandbox) = deploy(&role("", ""));
    let inline =
        role("", "").replace(LOGS, &format!("{LOGS}, {}", LOGS.replace("logs", "data").replace("data:", "s3:")));
    let (inline, _) = inline.split_once("  data:\n").unwrap();
    sandbox.write_program(&format!("name: lists\nruntime: yaml\nresources:\n{inline}")).unwrap();
    assert!(sandbox.up().unwrap().all().contains("lists the same item inline"));
    assert_eq!(actions(&cloud), json!(["logs:Get*", "s3:Get*"]));
    assert_settled(&cloud, &sandbox);
}

/// The Go provider's state does not say who listed an item.
fn forget_who_listed(sandbox: &Sandbox) {
    let mut state = sandbox.export().unwrap();
    for resource in state["deployment"]["resources"].as_array_mut().unwrap() {
        if let Some(outputs) = resource.get_mut("outputs").and_then(Json::as_object_mut) {
            outputs.remove("__shared");
        }
    }
    let file = sandbox.program().with_file_name("state.json");
    std::fs::write(&file, state.to_string()).unwrap();
    sandbox.succeed(&["stack", "import", "--file", file.to_str().unwrap()]).unwrap();
}

#[test]
fn an_unchanged_first_program_lets_the_next_one_revoke_and_adds_only_a_null_to_the_inputs() {
    let (cloud, sandbox) = deploy(&role("", ""));
    forget_who_listed(&sandbox);
    let before = sandbox.state().unwrap().remove(0)["inputs"].take();
    sandbox.succeed(&["up", "--yes", "--expect-no-changes"]).unwrap();

    // The engine compares the inputs for the Go provider, which would remove the separate policy in an update.
    let mut after = sandbox.state().unwrap().remove(0)["inputs"].take();
    after.as_object_mut().unwrap().retain(|_, input| !input.is_null());
    assert_eq!(after, before);

    edit(&sandbox, "      policies:", "#     policies:");
    assert_eq!(actions(&cloud), json!(["s3:Get*"]));
}

#[test]
fn one_preview_asks_about_every_role_and_one_run_applies_the_answers() {
    const COUNT: usize = 30;
    let roles = |policies: &dyn Fn(usize) -> String| {
        let role = |at| {
            let properties =
                format!("roleName: r{at}, assumeRolePolicyDocument: {{Statement: []}}, policies: [{}]", policies(at));
            format!("  r{at}: {{type: 'aws-native:iam:Role', properties: {{{properties}}}}}\n")
        };
        String::from_iter((0..COUNT).map(role))
    };
    let (cloud, sandbox) = deploy(&roles(&|_| format!("{LOGS}, {}", LOGS.replace("logs", "copied"))));

    forget_who_listed(&sandbox);

    let program = roles(&|at| if at == 0 { String::new() } else { LOGS.to_owned() });
    sandbox.write_program(&format!("name: lists\nruntime: yaml\nresources:\n{program}")).unwrap();
    let preview = sandbox.run(&["preview"]).unwrap();
    assert!(!preview.ok, "{}", preview.all());
    let printed = preview.all();
    let keys = printed.split([' ', '\'']).filter(|word| word.starts_with("aws-native:unlistedItems."));
    let keys = std::collections::BTreeSet::from_iter(keys);
    assert_eq!(keys.len(), COUNT + 1, "{printed}");
    assert!(!printed.contains("this update removes"), "{printed}");
    for key in keys {
        let answer = if key.contains("-copied-") { "keep" } else { "remove" };
        sandbox.succeed(&["config", "set", "--path", key, answer]).unwrap();
    }

    sandbox.up().unwrap();
    let expected = [vec!["copied:Get*"; COUNT], vec!["logs:Get*"; COUNT - 1]].concat();
    assert_eq!(actions(&cloud), json!(expected));
    sandbox.succeed(&["config", "rm", "aws-native:unlistedItems"]).unwrap();
    assert_settled(&cloud, &sandbox);
}
