//! Continues a stack with its config.

use serde_json::json;

use super::super::release::{assert_contains, model, steps};
use super::RELEASE;

mod slow {
    use super::*;

    #[test]
    fn next_update_sends_the_dropped_reorder_and_keeps_the_ignored_value() {
        let cloud = RELEASE.cloud("stack");
        let sandbox = RELEASE.open_project("stack", &cloud);
        assert_eq!(steps(&sandbox), ["reordered update"]);

        sandbox.edit("second/", "third/").unwrap();
        sandbox.up().unwrap();
        let (_, resolver) = cloud.resources("AWS::AppSync::Resolver").unwrap().remove(0);
        assert_eq!(resolver["PipelineConfig"]["Functions"], json!(["authorize", "fetch"]));
        let rule = &model(&cloud, "ignored").unwrap()["LifecycleConfiguration"]["Rules"][0];
        assert_eq!((&rule["Prefix"], &rule["ExpirationInDays"]), (&json!("third/"), &json!(90)));
    }

    #[test]
    fn separate_policy_needs_one_stored_refresh() {
        const ROLE: &str = "urn:pulumi:dev::shop::aws-native:iam:Role::role";
        const JOB: [&str; 5] = ["refresh", "--preview-only", "--expect-no-changes", "--target", ROLE];
        let cloud = RELEASE.cloud("stack");
        let sandbox = RELEASE.open_project("stack", &cloud);
        assert_contains(&sandbox.run(&JOB).unwrap().all(), "no changes were expected");

        sandbox.succeed(&["refresh", "--yes", "--skip-preview"]).unwrap();
        sandbox.succeed(&JOB).unwrap();
        assert_eq!(steps(&sandbox), ["reordered update"]);
    }

    #[test]
    fn data_loss_is_allowed_only_for_the_resources_of_the_printed_commands() {
        let cloud = RELEASE.cloud("stack");
        let sandbox = RELEASE.open_project("stack", &cloud);
        let output = sandbox.run(&["destroy", "--yes", "--skip-preview", "--continue-on-error"]).unwrap();
        assert_contains(&output.all(), "protectData");

        let groups = Vec::from_iter(cloud.resources("AWS::Logs::LogGroup").unwrap().into_iter().map(|(id, _)| id));
        assert_eq!(groups, ["protected"]);
    }
}
