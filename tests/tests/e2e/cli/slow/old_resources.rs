//! The steps with which `doctor` returns to the old resources of a failed run, taken as printed.

use serde_json::json;

use super::*;
use crate::support::run_with_consents;

const PROGRAM: &str = "name: shop
runtime: yaml
resources:
  table:
    type: aws-native:dynamodb:Table
    properties:
      tableName: orders
      billingMode: PAY_PER_REQUEST
      attributeDefinitions: [{attributeName: id, attributeType: S}]
      keySchema: [{attributeName: id, keyType: HASH}]
  bucket:
    type: aws-native:s3:Bucket
    properties: {bucketName: files}
  network:
    type: aws-native:ec2:Vpc
    properties: {cidrBlock: 10.0.0.0/16}
  queue:
    type: aws-native:sqs:Queue
  names:
    type: aws-native:ssm:Parameter
    properties: {name: names, type: String, value: '${table.id} ${bucket.id} ${network.id} ${queue.id}'}
";
const UP: [&str; 3] = ["up", "--yes", "--skip-preview"];

fn deployed() -> Project {
    let cloud = Cloud::start().unwrap();
    let sandbox = Sandbox::of_text(PROGRAM, cloud.url()).unwrap();
    sandbox.up().unwrap();
    Project { sandbox, cloud }
}

impl Project {
    /// Runs an `up` that replaces resources, with the consents for that, and fails before it deletes the old ones.
    fn fail_late(&self, flags: &[&str]) {
        let when = json!({"operation": "update", "type": "AWS::SSM::Parameter"});
        self.cloud.rule(&json!({"when": when, "then": {"fail": {"code": "AccessDenied"}}})).unwrap();
        run_with_consents(&self.sandbox, &[&["preview"], flags].concat());
        assert_contains(&self.sandbox.run(&[&UP[..], flags].concat()).unwrap().all(), &["AccessDenied"]);
        self.cloud.clear_rules().unwrap();
    }

    /// Reverts the program and takes every printed step in one run. Returns the names of the resources that it imports.
    fn take_steps(&self) -> Vec<String> {
        let report = self.run(&["doctor", "--stack", "dev"], 0);
        self.sandbox.write_program(PROGRAM).unwrap();
        let (mut command, mut imported) = (vec!["up"], Vec::new());
        for line in report.lines().filter(|line| line.contains("to return to")) {
            let (name, step) = (line.split('"').nth(1).unwrap(), line.split('`').nth(1).unwrap());
            if let Some((_, rest)) = line.split_once("region to ") {
                self.sandbox.configure("aws-native:region", rest.split(',').next().unwrap(), false).unwrap();
            }
            if let Some(arguments) = step.strip_prefix("pulumi ") {
                command = arguments.split(' ').collect();
            } else {
                self.sandbox.edit(&format!("  {name}:\n"), &format!("  {name}:\n    options: {{{step}}}\n")).unwrap();
                imported.push(name.to_owned());
            }
        }
        command.push("--yes");
        run_with_consents(&self.sandbox, &command);
        self.sandbox.write_program(PROGRAM).unwrap();
        imported
    }

    /// Asserts that AWS and the state have just the resources of the first deployment.
    #[track_caller]
    fn assert_returned_to(&self, original: &[(String, String, Json)]) {
        assert_eq!(self.cloud.all_resources().unwrap(), original);
        assert_eq!(self.sandbox.preview().unwrap().steps, []);
        assert_contains(&self.run(&["doctor"], 0), &["none needs a step"]);
        let creates = self.cloud.mutations().unwrap().into_iter().filter(|call| call.operation == "CreateResource");
        assert_eq!(creates.count(), 0);
    }
}

#[test]
fn renamed_stores_return_by_a_refresh_and_the_others_by_an_import() {
    let project = deployed();
    let original = project.cloud.all_resources().unwrap();
    let renamed = PROGRAM.replace("orders", "orders-v2").replace("files", "files-v2").replace("10.0.", "10.1.");
    project.sandbox.write_program(&renamed).unwrap();
    project.fail_late(&["--replace", "urn:pulumi:dev::shop::aws-native:sqs:Queue::queue"]);
    project.cloud.clear_log().unwrap();

    let report = project.run(&["doctor"], 0);
    assert_eq!(report.matches("to return to").count(), 4, "{report}");
    assert!(project.take_steps().contains(&"queue".to_owned()), "{report}");
    assert_contains(&report, &["orders, revert the program and run `pulumi up --refresh --stack "]);
    assert_contains(&report, &["files, revert the program and run `pulumi up --refresh --stack "]);
    project.assert_returned_to(&original);
}

#[test]
fn records_without_the_keys_of_this_provider_return_by_an_import() {
    let project = deployed();
    let original = project.cloud.all_resources().unwrap();
    project.sandbox.write_program(&PROGRAM.replace("orders", "orders-v2")).unwrap();
    project.fail_late(&[]);
    project.cloud.clear_log().unwrap();

    // The Go provider stores no other key than `__inputs`.
    let mut state: Json =
        serde_json::from_str(&project.sandbox.succeed(&["stack", "export", "--show-secrets"]).unwrap().out).unwrap();
    let records = state["deployment"]["resources"].as_array_mut().unwrap().iter_mut();
    for outputs in records.filter_map(|record| record.get_mut("outputs")?.as_object_mut()) {
        outputs.retain(|key, _| !key.starts_with("__") || key == "__inputs" || key == "__internal");
    }
    fs::write(project.sandbox.program().join("state.json"), state.to_string()).unwrap();
    project.sandbox.succeed(&["stack", "import", "--file", "state.json"]).unwrap();

    assert_eq!(project.take_steps(), ["table"]);
    project.assert_returned_to(&original);
}

#[test]
fn moved_table_returns_by_an_import_in_its_region() {
    let project = deployed();
    project.sandbox.configure("aws-native:region", "eu-west-1", false).unwrap();
    project.sandbox.up().unwrap();
    let original = project.cloud.all_resources().unwrap();
    project.sandbox.configure("aws-native:region", "eu-west-2", false).unwrap();
    project.sandbox.edit("${table.id}", "${table.arn}").unwrap();
    project.fail_late(&["--replace", "urn:pulumi:dev::shop::aws-native:dynamodb:Table::table"]);
    project.cloud.clear_log().unwrap();

    assert_eq!(project.take_steps(), ["table"]);
    project.assert_returned_to(&original);
}
