//! Continues the writes of the stack that failed, were left running, or that AWS did not apply as sent.

use serde_json::json;
use tests::harness::cloud::{Cloud, LoggedCall};

use super::super::histories::stack::load;
use super::super::release::{complete_requests, model};
use super::super::run::Run;
use super::super::state::State;
use super::RELEASE;
use crate::support::{run_with_consents, secret};

/// The operations of all patches, as sorted `OP PATH`.
fn patches(cloud: &Cloud) -> Vec<String> {
    let operations = cloud.mutations().unwrap().into_iter().flat_map(|call| call.patch);
    let mut patches =
        Vec::from_iter(operations.map(|it| format!("{} {}", it["op"].as_str().unwrap(), it["path"].as_str().unwrap())));
    patches.sort();
    patches
}

mod slow {
    use super::*;

    #[test]
    fn up_finishes_what_was_left_and_changes_nothing_else() {
        let cloud = RELEASE.recent_cloud("stack");
        complete_requests(&cloud);
        let consents = run_with_consents(&RELEASE.load_stack("stack", &cloud), &["up", "--yes", "--skip-preview"]);
        assert!(matches!(&consents[..], [only] if only.contains("'orders@")), "{consents:?}");
        let describe = |call: LoggedCall| {
            let paths = Vec::from_iter(call.patch.iter().map(|it| it["path"].as_str().unwrap()));
            format!("{} {} {}", call.operation, call.type_name, paths.join(" ")).trim_end().to_owned()
        };
        let mut requests = Vec::from_iter(cloud.mutations().unwrap().into_iter().map(describe));
        requests.sort();
        let expected = [
            // `missing`
            "CreateResource AWS::Logs::LogGroup",
            // `orders` and `named`, which were replaced
            "DeleteResource AWS::DynamoDB::Table",
            "DeleteResource AWS::Logs::LogGroup",
            // `suspects`
            "UpdateResource AWS::EC2::SecurityGroup /SecurityGroupIngress",
            // `failed-update`, `failed-create` and `imported-secret`
            "UpdateResource AWS::SecretsManager::Secret /Description /SecretString",
            "UpdateResource AWS::SecretsManager::Secret /SecretString",
            "UpdateResource AWS::SecretsManager::Secret /SecretString",
        ];
        assert_eq!(requests, expected);
        assert_eq!(["orders", "named"].map(|identifier| model(&cloud, identifier)), [None, None]);
    }

    #[tokio::test]
    async fn value_that_the_create_ignored_is_sent_with_the_next_update() {
        let (cloud, state, run) = load(RELEASE).await;
        let group = state.entry("ignored");
        assert_eq!(run.changed_paths(&group, &group.program()).await, [""; 0]);
        run.update(&group, &group.program_with(&[("/description", json!("second"))])).await;
        assert_eq!(model(&cloud, "ignored").unwrap()["State"], "DISABLED");
    }

    #[tokio::test]
    async fn refresh_reports_a_missing_value_but_not_one_that_aws_rewrote() {
        let (_cloud, state, run) = load(RELEASE).await;
        for (name, expected) in [("rewritten", &[][..]), ("expected", &["kmsKeyId"])] {
            let entry = state.entry(name);
            assert_eq!(run.changed_paths(&run.refresh(&entry).await, &entry.program()).await, expected, "{name}");
        }
    }

    #[tokio::test]
    async fn revert_removes_the_key_that_an_open_update_added() {
        let cloud = RELEASE.recent_cloud("stack");
        complete_requests(&cloud);
        let state = State::load(RELEASE, "stack/state.json");
        let run = Run::start(&cloud, &state.entry("default")).await;
        let logs = state.entry("open-update");
        run.update(&run.refresh(&logs).await, &logs.program()).await;
        assert_eq!(patches(&cloud), ["remove /KmsKeyId"]);
    }

    #[tokio::test]
    async fn revert_of_a_failed_update_sends_the_write_only_value_again() {
        let (cloud, state, run) = load(RELEASE).await;
        let entry = state.entry("failed-update");
        let program = json!({"name": "failed-update", "description": "first", "secretString": secret("fake-password")});
        run.update(&run.refresh(&entry).await, &program).await;
        assert_eq!(patches(&cloud), ["add /SecretString", "remove /KmsKeyId", "replace /Description"]);
    }

    #[tokio::test]
    async fn default_tag_that_cannot_be_removed_replaces_nothing() {
        let cloud = RELEASE.cloud("stack");
        let state = State::load(RELEASE, "stack/state.json");
        let run = Run::start_with(&cloud, &state.entry("tagging"), &json!({"region": "eu-west-1"})).await;
        let diff = run.diff(&state.entry("default-tags"), &json!({"strategy": "cluster"})).await.unwrap();
        assert_eq!(diff.replaces, [""; 0]);
    }
}
