//! A change of region moves regional resources, and only those.

use serde_json::{Value as Json, json};

use super::{Stack, assert_contains, log_group, resource, role, with_options};

const LOGS: &str = "AWS::Logs::LogGroup";

impl Stack {
    fn set_region(&self, region: &str) {
        self.sandbox.configure("aws-native:region", region, false).unwrap();
    }

    /// Removes what the Go provider and earlier releases do not store.
    fn forget_regions(&self) {
        let mut state = self.sandbox.export().unwrap();
        for resource in state["deployment"]["resources"].as_array_mut().unwrap() {
            resource["outputs"].as_object_mut().map(|outputs| outputs.remove("__region"));
        }
        std::fs::write(self.sandbox.program().join("state.json"), state.to_string()).unwrap();
        self.sandbox.succeed(&["stack", "import", "--file", "state.json"]).unwrap();
    }

    fn log_group_region(&self) -> String {
        assert_eq!(self.ids(LOGS).len(), 1);
        self.model(LOGS)["Arn"].as_str().unwrap().split(':').nth(3).unwrap().to_owned()
    }
}

/// The bucket has no region in its ARN.
fn mixed() -> Json {
    json!({"logs": log_group("app"), "files": resource("s3:Bucket", json!({})), "role": role(json!({"roleName": "app"}))})
}

#[test]
fn global_resource_is_not_replaced_by_a_provider_in_another_region() {
    let zone = resource("route53:HostedZone", json!({"name": "example.com."}));
    let stack = Stack::deployed(&json!({"zone": zone}));
    stack.cloud.clear_log().unwrap();
    let east = json!({"type": "pulumi:providers:aws-native", "properties": {"region": "us-east-1"}});
    stack.up(&json!({"east": east, "zone": with_options(zone, json!({"provider": "${east}"}))}), &[]);
    assert_eq!(stack.cloud.mutations().unwrap().len(), 0);
}

#[test]
fn move_survives_a_failed_run_with_and_without_recorded_regions() {
    for is_recorded in [true, false] {
        let stack = Stack::new();
        stack.set_region("eu-west-1");
        stack.up(&mixed(), &[]);
        let bucket = stack.ids("AWS::S3::Bucket");
        if !is_recorded {
            stack.forget_regions();
        }
        stack.set_region("eu-west-2");
        stack.deny("create", LOGS);
        stack.deny("create", "AWS::S3::Bucket");
        stack.fail(&mixed(), &[]);
        stack.cloud.clear_rules().unwrap();
        assert_contains(&stack.up(&mixed(), &["--refresh"]), &["move from eu-west-1 to eu-west-2"]);
        assert_eq!((stack.log_group_region().as_str(), stack.requests("DELETE", "app")), ("eu-west-2", 1));
        assert!(stack.ids("AWS::S3::Bucket").len() == 1 && stack.ids("AWS::S3::Bucket") != bucket);
        stack.assert_destroys();
    }
}

#[test]
fn region_from_the_environment_moves_nothing_and_loses_nothing() {
    let mut stack = Stack::deployed(&mixed());
    stack.sandbox.set_env("AWS_REGION", "eu-west-2");
    assert_contains(&stack.up(&mixed(), &["--refresh"]), &["existing resources stay in eu-west-1"]);
    assert_eq!(stack.log_group_region(), "eu-west-1");
    stack.assert_destroys();
}

#[test]
fn unknown_region_fails_before_any_change() {
    let stack = Stack::deployed(&mixed());
    stack.forget_regions();
    stack.set_region("eu-west-2");
    stack.cloud.clear_log().unwrap();
    assert_contains(&stack.run(&mixed(), &["up", "--yes"], false), &["run `pulumi refresh` to record it"]);
    assert_eq!(stack.cloud.mutations().unwrap().len(), 0);
    stack.set_region("eu-west-1");
    stack.up(&mixed(), &[]);
    stack.sandbox.succeed(&["refresh", "--yes", "--skip-preview"]).unwrap();
    stack.set_region("eu-west-2");
    stack.up(&mixed(), &[]);
    stack.assert_destroys();
}
