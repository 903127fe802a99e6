//! The documented drift job in the real engine, for a property that the program omits and for a rule that someone adds.

use serde_json::json;
use tests::harness::cloud::Cloud;
use tests::harness::sandbox::Sandbox;

const PROGRAM: &str = "name: p
runtime: yaml
resources:
  queue:
    type: aws-native:sqs:Queue
    properties: {queueName: orders, visibilityTimeout: 30}
    options: {replaceOnChanges: [messageRetentionPeriod]}
  group:
    type: aws-native:ec2:SecurityGroup
    properties:
      groupDescription: web
      securityGroupIngress: [{ipProtocol: tcp, fromPort: 443, toPort: 443, cidrIp: 10.0.0.0/8}]
      tags: [{key: team, value: one}]
  worker:
    type: aws-native:lambda:Function
    properties:
      role: arn:aws:iam::123456789012:role/worker
      runtime: python3.13
      handler: index.handler
      code: {zipFile: pass}
      environment: {variables: {LEVEL: info}}
";
const JOB: [&str; 4] = ["refresh", "--preview-only", "--expect-no-changes", "--diff"];

#[test]
fn job_fails_through_deployments_until_a_plain_refresh_and_prints_no_password() {
    let cloud = Cloud::start_with("realistic", 1).unwrap();
    let sandbox = Sandbox::of_text(PROGRAM, cloud.url()).unwrap();
    sandbox.up().unwrap();
    sandbox.succeed(&JOB).unwrap();

    let rule = json!({"IpProtocol": "tcp", "FromPort": 22, "ToPort": 22, "CidrIp": "0.0.0.0/0"});
    for (type_name, path, value) in [
        ("AWS::SQS::Queue", "/MessageRetentionPeriod", json!(60)),
        ("AWS::EC2::SecurityGroup", "/SecurityGroupIngress/-", rule),
        ("AWS::Lambda::Function", "/ReservedConcurrentExecutions", json!(0)),
        ("AWS::Lambda::Function", "/Environment/Variables/DB_PASSWORD", json!("canary")),
    ] {
        let id = cloud.resources(type_name).unwrap().remove(0).0;
        cloud.drift(type_name, &id, &json!([{"op": "add", "path": path, "value": value}])).unwrap();
    }
    let fails = || {
        let job = sandbox.run(&JOB).unwrap();
        let output = job.all().split_whitespace().collect::<Vec<_>>().join(" ");
        let shown = ["messageRetentionPeriod: 345600 => 60", "+ reservedConcurrentExecutions: 0", "+ fromPort : 22"];
        assert!(!job.ok && shown.iter().all(|it| output.contains(it)) && !output.contains("canary"), "{output}");
    };
    fails();

    sandbox.edit("visibilityTimeout: 30", "visibilityTimeout: 40").unwrap();
    sandbox.edit("value: one", "value: two").unwrap();
    sandbox.up().unwrap();
    fails();

    // A new setting makes the engine plan with another process than the one that refreshes.
    sandbox.configure("aws-native:maxRetries", "7", false).unwrap();
    cloud.clear_log().unwrap();
    let output = sandbox.succeed(&["up", "--yes", "--refresh", "--diff"]).unwrap().all();
    assert!(output.contains("neither undoes nor accepts") && !output.contains("canary"), "{output}");
    assert_eq!(cloud.mutations().unwrap().len(), 1, "only the variable is removed");
    sandbox.succeed(&["preview", "--expect-no-changes"]).unwrap();
    fails();

    sandbox.succeed(&["refresh", "--yes", "--skip-preview"]).unwrap();
    sandbox.succeed(&JOB).unwrap();
    sandbox.succeed(&["up", "--yes", "--refresh", "--expect-no-changes"]).unwrap();
}
