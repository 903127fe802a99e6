//! Creates that the provider warns about or does not send.

use serde_json::json;

use super::{REGION, planned};

#[test]
fn preview_names_the_equivalent_of_a_type_that_lacks_a_handler() {
    let (_cloud, sandbox) = planned(
        "
  policy:
    type: aws-native:sns:TopicPolicy
    properties:
      topics: ['arn:aws:sns:eu-west-1:123456789012:first']
      policyDocument: { Statement: [{ Effect: Allow, Principal: '*', Action: 'sns:Publish', Resource: '*' }] }
",
    );
    sandbox.configure("aws-native:strictValidation", "true", false).unwrap();
    let output = sandbox.succeed(&["preview"]).unwrap().all();
    assert!(output.contains("(no read handler); use aws-native:sns:TopicInlinePolicy"), "{output}");
}

#[test]
fn existing_invocation_settings_are_not_overwritten() {
    let (cloud, sandbox) = planned(
        "
  settings:
    type: aws-native:lambda:EventInvokeConfig
    properties: { functionName: api, qualifier: live, maximumRetryAttempts: 2 }
",
    );
    let theirs = json!({"FunctionName": "api", "Qualifier": "live", "MaximumRetryAttempts": 0});
    cloud.create_resource(REGION, "AWS::Lambda::EventInvokeConfig", &theirs).unwrap();
    cloud.clear_log().unwrap();
    let output = sandbox.run(&["up", "--yes", "--skip-preview"]).unwrap();
    assert!(!output.ok && output.all().contains("creating it again would overwrite it"), "{}", output.all());
    assert!(cloud.mutations().unwrap().is_empty());
}
