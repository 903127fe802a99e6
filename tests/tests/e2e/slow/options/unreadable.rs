//! A type without a read handler, with the real engine. AWS is believed to reject such types, so the emulator serves
//! them only with a flag.

use serde_json::json;
use tests::harness::binaries;
use tests::harness::cloud::Cloud;
use tests::harness::sandbox::Sandbox;

const TYPE: &str = "AWS::SNS::TopicPolicy";
const PROGRAM: &str = "name: unreadable
runtime: yaml
resources:
  policy:
    type: aws-native:sns:TopicPolicy
    properties:
      topics: ['arn:aws:sns:eu-west-1:123456789012:first']
      policyDocument: { Version: '2012-10-17', Statement: [] }
";

#[test]
fn a_topic_policy_is_created_refreshed_updated_and_deleted() {
    let emulator = binaries::built("cloudcontrol-emulator").unwrap();
    let cloud = Cloud::start_binary(&emulator, &["--unprovisionable", "allow"]).unwrap();
    let sandbox = Sandbox::of_text(PROGRAM, cloud.url()).unwrap();
    sandbox.up().unwrap();
    let state = sandbox.state().unwrap().remove(0);
    assert_eq!(state["outputs"]["awsId"], state["id"]);
    sandbox.succeed(&["refresh", "--yes", "--expect-no-changes"]).unwrap();

    // A failed update is repeated by the next run, although no read can show its effect.
    sandbox.edit("first", "second").unwrap();
    cloud.rule(&json!({"when": {"operation": "update"}, "then": {"fail": {"code": "InvalidRequest"}}})).unwrap();
    assert!(sandbox.up().is_err());
    cloud.clear_rules().unwrap();
    sandbox.up().unwrap();
    assert_eq!(cloud.resources(TYPE).unwrap()[0].1["Topics"], json!(["arn:aws:sns:eu-west-1:123456789012:second"]));
    sandbox.succeed(&["preview", "--refresh", "--expect-no-changes"]).unwrap();

    sandbox.succeed(&["destroy", "--yes"]).unwrap();
    assert!(cloud.resources(TYPE).unwrap().is_empty());
}
