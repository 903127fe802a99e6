//! Removing an input together with the resource that it names, with the real engine in between.

use tests::harness::binaries::built;
use tests::harness::cloud::Cloud;
use tests::harness::sandbox::Sandbox;

const ROLE: &str = "
  NAME:
    type: aws-native:iam:Role
    properties:
      assumeRolePolicyDocument:
        Statement: [{Effect: Allow, Action: 'sts:AssumeRole', Principal: {Service: bedrock-agentcore.amazonaws.com}}]";
const KEY: &str = "\n  NAME: {type: 'aws-native:kms:Key'}";
const MEMORY: &str = "type: 'aws-native:bedrockagentcore:Memory', properties: {eventExpiryDuration: 7";
const SECRET: &str = "type: 'aws-native:secretsmanager:Secret', properties: {name: orders";
/// The provider has no row for its key, which AWS keeps only if the archive has no other optional input.
const ARCHIVE: &str = "type: 'aws-native:events:Archive', properties: {sourceArn: 'arn:aws:events:us-east-1:123456789012:event-bus/default'";
const STEPS: &str = "restore the input and keep the resource that it names, or set another value";

/// A program in which `user` has `input`, beside one resource of `kind` for each of `names`.
fn program(user: &str, input: &str, kind: &str, names: &[&str]) -> String {
    let named: String = names.iter().map(|name| kind.replace("NAME", name)).collect();
    format!("name: kept\nruntime: yaml\nresources:\n  user: {{{user}, {input}}}}}{named}\n")
}

fn deployed(program: &str) -> (Cloud, Sandbox) {
    let flags = ["--profile", "realistic", "--time-scale", "0", "--throttle", "off", "--seed", "1"];
    let cloud = Cloud::start_binary(&built("cloudcontrol-emulator").unwrap(), &flags).unwrap();
    let sandbox = Sandbox::of_text(program, cloud.url()).unwrap();
    sandbox.allow_losses().unwrap();
    sandbox.up().unwrap();
    (cloud, sandbox)
}

#[track_caller]
fn assert_refused(sandbox: &Sandbox, arguments: &[&str]) {
    let output = sandbox.run(arguments).unwrap();
    assert!(!output.ok && output.all().contains(STEPS), "{}", output.all());
}

#[test]
fn what_is_still_in_use_stays_and_each_step_leads_out() {
    for (user, input, kind, type_name, has_row) in [
        (MEMORY, "memoryExecutionRoleArn", ROLE, "AWS::IAM::Role", true),
        (ARCHIVE, "kmsKeyIdentifier", KEY, "AWS::KMS::Key", false),
    ] {
        let naming = |name: &str| program(user, &format!("{input}: '${{{name}.arn}}'"), kind, &[name]);
        let (cloud, sandbox) = deployed(&naming("first"));
        let ids = || Vec::from_iter(cloud.resources(type_name).unwrap().into_iter().map(|(id, _)| id));
        let first = ids();

        sandbox.write_program(&program(user, "", kind, &[])).unwrap();
        assert_eq!(sandbox.run(&["preview"]).unwrap().ok, !has_row);
        assert_refused(&sandbox, &["up", "--yes"]);
        assert_refused(&sandbox, &["up", "--yes", "--skip-preview", "--continue-on-error"]);
        assert_eq!(ids(), first);

        sandbox.write_program(&naming("first")).unwrap();
        sandbox.up().unwrap();
        sandbox.succeed(&["preview", "--refresh", "--expect-no-changes"]).unwrap();
        assert_eq!(ids(), first);

        sandbox.write_program(&program(user, "", kind, &[])).unwrap();
        assert_refused(&sandbox, &["up", "--yes"]);
        sandbox.write_program(&naming("second")).unwrap();
        sandbox.up().unwrap();
        assert!(matches!(&ids()[..], [second] if *second != first[0]));
        sandbox.succeed(&["destroy", "--yes"]).unwrap();
    }
}

#[test]
fn revert_of_a_release_that_added_a_key_ends_with_aws_own_key() {
    let original = program(SECRET, "", KEY, &[]);
    let (cloud, sandbox) = deployed(&original);
    sandbox.write_program(&program(SECRET, "kmsKeyId: '${key.arn}'", KEY, &["key"])).unwrap();
    sandbox.up().unwrap();

    sandbox.write_program(&original).unwrap();
    assert_refused(&sandbox, &["up", "--yes"]);
    assert_eq!(cloud.resources("AWS::KMS::Key").unwrap().len(), 1);

    sandbox.write_program(&program(SECRET, "kmsKeyId: alias/aws/secretsmanager", KEY, &[])).unwrap();
    sandbox.up().unwrap();
    assert!(cloud.resources("AWS::KMS::Key").unwrap().is_empty());
    sandbox.write_program(&original).unwrap();
    sandbox.up().unwrap();
    sandbox.succeed(&["preview", "--refresh", "--expect-no-changes"]).unwrap();
}
