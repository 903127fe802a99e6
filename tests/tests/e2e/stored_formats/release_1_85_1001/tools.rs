//! Opens the constraints of an accepted inventory, and the manifest of a discovery.

use std::fs;
use std::process::Command;

use serde_json::{Value as Json, json};
use tests::harness::binaries::built;
use tests::scenarios::convert;

use super::super::release::assert_contains;
use super::super::tools::copy_folder;
use super::RELEASE;

#[test]
fn accepted_constraints_show_changes_that_only_a_deployment_notices() {
    let checkout = tempfile::tempdir().unwrap();
    copy_folder(&RELEASE.path("accepted"), &checkout.path().join("cf-schemas"));
    fs::create_dir(checkout.path().join("cf-schemas/overlays")).unwrap();
    fs::write(checkout.path().join("cf-schemas/lock.json"), "{}").unwrap();
    let report = |schema: &Json| {
        fs::write(checkout.path().join("schema.json"), schema.to_string()).unwrap();
        let mut command = Command::new(built("pulumi-gen-aws-native").unwrap());
        command.args(["report", "--source", "schema.json", "--fail-on", "deployment"]);
        let output = command.current_dir(checkout.path()).output().unwrap();
        (output.status.success(), String::from_utf8(output.stderr).unwrap())
    };
    let mut schema = RELEASE.json("accepted/schema.json");
    let (is_unchanged, error) = report(&schema);
    assert!(is_unchanged, "{error}");

    schema["required"] = json!(["Zone"]);
    schema["propertyTransform"] = json!({});
    schema["properties"]["Note"]["pattern"] = json!("^[a-c]+$");
    schema["properties"]["Ports"]["items"]["maximum"] = json!(10);
    schema["definitions"]["Rule"]["properties"]["Code"]["maxLength"] = json!(4);
    let (is_unchanged, error) = report(&schema);
    assert!(!is_unchanged);
    for change in [
        "Thing.zone: now required by AWS",
        "Thing.zone: comparison changed",
        "Thing.note: pattern or rule changed",
        "Thing.ports: limit tightened",
        "Thing.rule/code: limit tightened",
    ] {
        assert_contains(&error, change);
    }
}

mod slow {
    use super::*;

    #[test]
    fn import_adds_exactly_the_discovered_resources_and_names_one_that_has_changed() {
        const LOG_GROUP: &str = "AWS::Logs::LogGroup";
        let cloud = RELEASE.cloud("discovered");
        cloud.create_resource("eu-west-1", LOG_GROUP, &json!({"LogGroupName": "later"})).unwrap();
        let mut sandbox = convert::sandbox(&cloud).unwrap();
        sandbox.write_program("name: shop\nruntime: yaml\n").unwrap();
        fs::copy(RELEASE.path("discovered/discovery.json"), sandbox.program().join("discovery.json")).unwrap();
        sandbox.init_stack().unwrap();
        // The search takes its region from the manifest.
        sandbox.set_env("AWS_REGION", "us-east-1");
        let preview = ["import", "--from", "cloudformation", "--generate-code=false", "--preview-only", "--"];
        let import = [&preview[..], &["--discover", "--type", "logs:LogGroup,sqs:Queue"]].concat();
        let output = sandbox.succeed(&import).unwrap().all();
        assert!(!output.contains("AWS has changed"), "{output}");
        for expected in ["ordersLogGroup import", "jobsQueue import", "2 to import"] {
            assert_contains(&output, expected);
        }

        cloud.drift(LOG_GROUP, "orders", &json!([{"op": "replace", "path": "/RetentionInDays", "value": 30}])).unwrap();
        let output = sandbox.succeed(&import).unwrap().all();
        for expected in ["the program may not match ordersLogGroup", "2 to import", "--discover --type"] {
            assert_contains(&output, expected);
        }
    }
}
