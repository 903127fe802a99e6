//! Opens what release 1.85.1006 stored.

use serde_json::json;

use super::release::{Release, assert_contains, model, steps};

const RELEASE: Release = Release("release-1.85.1006");

mod slow {
    use super::*;

    // On Windows, the plugin's file has another name.
    #[cfg(unix)]
    #[test]
    fn switched_project_stays_locked_through_an_upgrade_and_an_update() {
        use crate::stored_formats::release::run_plugin;

        let cloud = RELEASE.cloud("project");
        let sandbox = RELEASE.open_project("project", &cloud);
        let files =
            || ["Pulumi.yaml", "Pulumi.dev.yaml"].map(|name| std::fs::read(sandbox.program().join(name)).unwrap());
        let released = files();
        let output = run_plugin(&sandbox, &["switch"]);
        assert_contains(&output, "already selects this provider");
        assert_contains(&output, "dev: locked");
        assert_eq!(files(), released);

        // The stand-in for the released binary cannot run, so this plan comes from the new one.
        assert_eq!(steps(&sandbox), [""; 0]);
        sandbox.edit("days: 7", "days: 30").unwrap();
        sandbox.up().unwrap();
        for group in ["by-default", "by-explicit"] {
            assert_eq!(model(&cloud, group).unwrap()["RetentionInDays"], 30, "{group}");
        }

        // The Go provider fails on this value, and the release accepts no other.
        let providers = sandbox.export().unwrap()["deployment"]["resources"].as_array().unwrap().clone().into_iter();
        let providers = providers.filter(|resource| resource["type"] == "pulumi:providers:aws-native");
        let locks: Vec<_> = providers.map(|provider| provider["inputs"]["maxRetryRateTokens"].clone()).collect();
        assert_eq!(locks, ["rust-provider-only"; 2]);
    }

    #[test]
    fn next_run_restores_the_code_after_a_denied_update_and_completes_the_unread_create() {
        let cloud = RELEASE.recent_cloud("stack");
        let sandbox = RELEASE.load_stack("stack", &cloud);
        sandbox.up().unwrap();

        let calls = cloud.mutations().unwrap();
        assert_eq!(calls.len(), 1, "{calls:?}");
        assert_contains(&json!(calls[0].patch).to_string(), "first = 1");
        assert!(model(&cloud, "unread").is_some());
        assert_eq!(steps(&sandbox), [""; 0]);
    }

    #[test]
    fn destroy_deletes_the_bucket_that_is_still_unreadable() {
        let cloud = RELEASE.recent_cloud("stack");
        let sandbox = RELEASE.load_stack("stack", &cloud);
        let when = json!({"operation": "read", "type": "AWS::S3::Bucket"});
        cloud.rule(&json!({"when": when, "then": {"fail": {"code": "AccessDenied"}}})).unwrap();

        sandbox.succeed(&["destroy", "--yes"]).unwrap();
        assert!(cloud.all_resources().unwrap().is_empty());
    }
}
