//! Opens what release 1.85.1007 stored.

use serde_json::Value as Json;
use tests::harness::cloud::Cloud;
use tests::harness::sandbox::Sandbox;

use super::release::{Release, assert_contains, steps};
use crate::support::{assert_destroys, assert_settled, paste_consents};

const RELEASE: Release = Release("release-1.85.1007");

fn open(folder: &str) -> (Cloud, Sandbox) {
    let cloud = RELEASE.cloud(folder);
    let sandbox = RELEASE.open_project(folder, &cloud);
    (cloud, sandbox)
}

/// Destroys the `protected` stack without the settings that it was deployed with. Returns the surviving log groups.
fn destroy_without_config(cloud: &Cloud, sandbox: &Sandbox, settings: &[(&str, &str)]) -> Vec<String> {
    sandbox.succeed(&["config", "rm-all", "aws-native:protectData", "aws-native:allowDataLoss"]).unwrap();
    settings.iter().for_each(|(key, value)| sandbox.configure(key, value, false).unwrap());
    let output = sandbox.run(&["destroy", "--yes", "--skip-preview", "--continue-on-error"]).unwrap();
    if !output.ok {
        assert_contains(&output.all(), "`protectData` forbids");
    }
    let mut survivors = Vec::from_iter(cloud.all_resources().unwrap().into_iter().map(|(_, id, _)| id));
    survivors.sort();
    survivors
}

/// The names of the resources that record their stack, sorted.
fn with_stack(sandbox: &Sandbox) -> Vec<String> {
    let name = |resource: &Json| resource["urn"].as_str().unwrap().rsplit("::").next().unwrap().to_owned();
    let state = sandbox.state().unwrap();
    let mut names = Vec::from_iter(state.iter().filter(|it| it["outputs"].get("__stack").is_some()).map(name));
    names.sort();
    names
}

mod slow {
    use super::*;

    #[test]
    fn stored_protection_plans_nothing_and_holds_without_the_config() {
        let (cloud, sandbox) = open("protected");
        assert_eq!(steps(&sandbox), [""; 0]);
        assert_eq!(destroy_without_config(&cloud, &sandbox, &[]), ["protected"]);
    }

    #[test]
    fn refresh_records_the_stack_of_regional_resources_without_a_write_or_a_plan() {
        let (cloud, sandbox) = open("stack");
        assert_eq!(steps(&sandbox), [""; 0]);
        assert_eq!(with_stack(&sandbox), [""; 0]);

        assert_settled(&sandbox);
        assert_eq!(with_stack(&sandbox), ["queue", "table"]);
        let calls = cloud.mutations().unwrap();
        assert!(calls.is_empty(), "{calls:?}");
    }

    /// The region of each resource, sorted.
    fn regions(cloud: &Cloud) -> Vec<String> {
        let snapshot = cloud.snapshot().unwrap();
        let resources = snapshot["resources"].as_array().unwrap().iter();
        let mut regions = Vec::from_iter(resources.map(|it| it["place"]["region"].as_str().unwrap().to_owned()));
        regions.sort();
        regions
    }

    #[test]
    fn settings_of_the_run_outrank_the_stored_protection() {
        let (cloud, sandbox) = open("protected");
        let survivors = destroy_without_config(&cloud, &sandbox, &[("aws-native:allowDataLoss", "[]")]);
        assert_eq!(survivors, ["allowed", "protected"]);
        assert_eq!(destroy_without_config(&cloud, &sandbox, &[("aws-native:protectData", "false")]), [""; 0]);
    }

    #[test]
    fn stack_that_is_not_recorded_can_change_its_region_and_move_a_resource() {
        let (cloud, sandbox) = open("stack");
        sandbox.configure("aws-native:region", "eu-west-2", false).unwrap();
        sandbox.edit("visibilityTimeout: 60", "visibilityTimeout: 90").unwrap();
        sandbox.up().unwrap();
        let calls = cloud.mutations().unwrap();
        assert!(matches!(&calls[..], [call] if call.operation == "UpdateResource"), "{calls:?}");
        assert_eq!(cloud.resources("AWS::SQS::Queue").unwrap()[0].1["VisibilityTimeout"], 90);
        assert_settled(&sandbox);
        // The role is global.
        assert_eq!(regions(&cloud), ["", "eu-west-1", "eu-west-1"]);
        assert_eq!(with_stack(&sandbox), [""; 0]);

        let queue = "urn:pulumi:dev::shop::aws-native:sqs:Queue::queue";
        let refused = sandbox.run(&["up", "--yes", "--replace", queue]).unwrap();
        assert_eq!(paste_consents(&sandbox, &refused.all()).len(), 1);
        sandbox.up().unwrap();
        assert_eq!(regions(&cloud), ["", "eu-west-1", "eu-west-2"]);
        assert_eq!(with_stack(&sandbox), ["queue"]);
        assert_destroys(&sandbox, &cloud);
    }

    #[test]
    fn stack_that_is_not_recorded_can_be_destroyed() {
        let (cloud, sandbox) = open("stack");
        assert_destroys(&sandbox, &cloud);
    }
}
