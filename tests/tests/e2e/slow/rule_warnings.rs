//! cfn-lint's rules in a preview, with the real engine in between.

use tests::harness::cloud::Cloud;
use tests::harness::sandbox::Sandbox;

const PROGRAM: &str = "
name: rules
runtime: yaml
resources:
  jobs: {type: 'aws-native:sqs:Queue', properties: {fifoQueue: true}}
  worker:
    type: aws-native:iam:Role
    properties:
      assumeRolePolicyDocument:
        Version: '2012-10-17'
        Statement: [{effect: Allow, Action: 'sts:AssumeRole', Principal: {Service: lambda.amazonaws.com}}]
      policies:
        - policyName: jobs
          policyDocument: {Statement: [{Effect: Allow, Action: 'sqs:*', Resource: '${jobs.arn}'}]}
";
const FINDING: &str = r#"assumeRolePolicyDocument.Statement[0]: has an unknown key; rename "effect" to "Effect""#;

#[test]
fn policy_with_a_lowercase_key_is_reported_until_it_is_fixed_or_silenced() {
    let cloud = Cloud::start().unwrap();
    let sandbox = Sandbox::of_text(PROGRAM, cloud.url()).unwrap();
    sandbox.configure("aws-native:strictValidation", "true", false).unwrap();
    let output = sandbox.run(&["preview"]).unwrap();
    assert!(!output.ok && output.all().contains(FINDING), "{}", output.all());
    // Neither the generated name of the FIFO queue nor its unknown ARN breaks a rule.
    assert!(!output.all().contains("E3501") && !output.all().contains("E3510"), "{}", output.all());

    sandbox.configure("aws-native:ignoreRules", r#"["E3530:worker", "E353"]"#, false).unwrap();
    let output = sandbox.up().unwrap().all();
    assert!(!output.contains("cfn-lint") && output.contains("ignoreRules[1] has no effect"), "{output}");

    // The value is deployed now, so it is not reported.
    sandbox.configure("aws-native:ignoreRules", r#"["E3530:jobs"]"#, false).unwrap();
    let output = sandbox.succeed(&["preview"]).unwrap().all();
    assert!(!output.contains("cfn-lint"), "{output}");

    // A replacement for another reason would send it again, so that only warns.
    sandbox.edit("      policies:", "      path: /jobs/\n      policies:").unwrap();
    let output = sandbox.succeed(&["preview"]).unwrap().all();
    assert!(output.contains(FINDING) && output.contains("to replace"), "{output}");

    sandbox.edit("effect:", "Effect:").unwrap();
    let output = sandbox.succeed(&["preview"]).unwrap().all();
    assert!(!output.contains("cfn-lint"), "{output}");
}
