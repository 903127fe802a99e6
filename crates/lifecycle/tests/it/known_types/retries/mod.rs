//! The run after an update that AWS stored and then marked as failed. `every_type` sweeps the types that have such a status.

use serde_json::{Value as Json, json};

use crate::support::deployment::{Deployment, History, NOTHING, with};
use crate::support::fake_cloud::Outcome;

mod every_type;

const RUNTIME: &str = "bedrockagentcore:Runtime";
const IMAGE: &str = "/AgentRuntimeArtifact/ContainerConfiguration/ContainerUri";
const STAYS_FAILED: &str = "AWS still reports a failed status";

impl Deployment {
    /// An update that takes effect, and fails with these outputs.
    async fn break_with(&mut self, program: &Json, outputs: Json) {
        self.cloud.with(|it| (it.outcome, it.made_by_update) = (Outcome::FailsAfterEffect, Some(outputs)));
        self.up(program).await;
    }

    /// The paths of the operations that this run has sent.
    fn sent(&self) -> Vec<String> {
        let operations = self.cloud.patches().into_iter().flat_map(|patch| patch.as_array().unwrap().clone());
        operations.map(|operation| operation["path"].as_str().unwrap().to_owned()).collect()
    }
}

fn runtime(image: &str) -> Json {
    let artifact = json!({"containerConfiguration": {"containerUri": image}});
    json!({"agentRuntimeName": "support", "roleArn": "agent", "agentRuntimeArtifact": artifact})
}

fn described() -> Json {
    with(&runtime("v1"), &json!({"description": "new"}))
}

async fn failed(old: &Json, new: &Json) -> Deployment {
    let mut deployment = Deployment::deployed(RUNTIME, old).await;
    deployment.break_with(new, json!({"Status": "UPDATE_FAILED"})).await;
    deployment
}

#[tokio::test]
async fn same_program_repairs_the_resource_also_after_a_refresh_and_more_failures() {
    for (old, new, path) in [
        (runtime("v1"), runtime("v2"), IMAGE),
        (runtime("v1"), described(), "/Description"),
        // A removal cannot be repeated, so another value makes the handler run.
        (described(), runtime("v1"), "/RoleArn"),
    ] {
        let mut deployment = failed(&old, &new).await;
        for attempt in ["second", "third"] {
            deployment.refresh_to(&deployment.model()).await;
            deployment.break_with(&new, json!({"LastUpdatedAt": attempt})).await;
            assert_eq!(deployment.sent(), [path], "{attempt}");
        }
        deployment.refuse("AccessDenied", "the role cannot pull the image");
        let error = deployment.update(&new).await.unwrap_err().to_string();
        assert!(error.contains("cannot pull the image") && !error.contains("E230"), "{error}");

        let stored = deployment.model();
        deployment.aws().made_by_update = Some(json!({"Status": "READY"}));
        deployment.up(&new).await;
        assert_eq!((deployment.sent(), deployment.warnings()), (vec![path.to_owned()], String::new()));
        assert_eq!(deployment.model(), with(&stored, &json!({"Status": "READY"})));
        assert!(!deployment.diff(&new).record_only && deployment.plan(&new).is_empty());
    }
}

#[tokio::test]
async fn new_tag_goes_with_the_failed_edit_and_a_status_that_stays_is_quoted() {
    let tagged = with(&runtime("v2"), &json!({"tags": {"team": "shop"}}));
    for fails_first in [false, true] {
        let mut deployment = failed(&runtime("v1"), &runtime("v2")).await;
        if fails_first {
            deployment.break_with(&tagged, json!({})).await;
        }
        deployment.up(&tagged).await;
        assert!(deployment.sent().contains(&IMAGE.to_owned()), "{:?}", deployment.sent());
        assert_eq!(deployment.model()["Tags"], json!({"team": "shop"}));
        deployment.assert_warning(&[STAYS_FAILED, "(status: UPDATE_FAILED)", "other than its tags"]);

        deployment.up(&tagged).await;
        assert_eq!((deployment.sent().len(), deployment.warnings()), (0, String::new()));
        deployment.up(&with(&tagged, &json!({"description": "again"}))).await;
        assert_eq!(deployment.sent(), ["/Description"]);
    }
}

#[tokio::test]
async fn revert_succeeds_although_the_resource_rejects_every_update() {
    for edit in [described(), runtime("v2")] {
        // AWS has rejected the edit.
        let mut rejected = Deployment::deployed(RUNTIME, &runtime("v1")).await;
        let unchanged = with(&rejected.model(), &json!({"Status": "UPDATE_FAILED"}));
        rejected.aws().outcome = Outcome::FailsAfterEffect;
        rejected.update_to(&edit, &unchanged).await;

        // AWS has stored the edit and then its revert, and failed both.
        let mut reverted = failed(&runtime("v1"), &edit).await;
        reverted.break_with(&runtime("v1"), json!({})).await;

        for mut deployment in [rejected, reverted] {
            deployment.refresh_to(&deployment.model()).await;
            deployment.refuse("InvalidRequest", "the runtime is not ready");
            deployment.up(&runtime("v1")).await;
            assert_eq!(deployment.sent(), NOTHING);
            assert_eq!(deployment.model(), unchanged);
            deployment.assert_warning(&[STAYS_FAILED]);
        }
    }
}

#[tokio::test]
async fn revert_after_a_failed_retry_still_undoes_the_edit() {
    for (old, new) in [(runtime("v1"), described()), (described(), runtime("v1")), (runtime("v1"), runtime("v2"))] {
        let mut deployment = failed(&old, &new).await;
        deployment.break_with(&new, json!({"LastUpdatedAt": "later"})).await;
        deployment.aws().made_by_update = Some(json!({"LastUpdatedAt": null, "Status": null}));
        deployment.up(&old).await;
        assert_eq!(deployment.model(), Deployment::deployed(RUNTIME, &old).await.model());
    }
}

#[tokio::test]
async fn only_a_failed_status_of_the_resource_itself_causes_a_second_update() {
    let (target, database) = ("bedrockagentcore:GatewayTarget", "odb:AutonomousDatabase");
    for (token, input, output, value, is_resent) in [
        (target, "description", "Status", "UPDATE_UNSUCCESSFUL", true),
        ("datazone:DataSource", "description", "Status", "FAILED_UPDATE", true),
        ("securityhub:ConnectorV2", "description", "EnablementStatus", "FAILED_TO_UPDATE", true),
        (database, "displayName", "Status", "FAILED", true),
        (target, "description", "Status", "READY", false),
        (target, "description", "Status", "ERROR", false),
        ("securityhub:ConnectorV2", "description", "ConnectorStatus", "FAILED_TO_CONNECT", false),
        (database, "displayName", "DatabaseManagementStatus", "FAILED_ENABLING", false),
        (database, "displayName", "OperationsInsightsStatus", "FAILED_ENABLING", false),
    ] {
        let mut deployment = Deployment::deployed(token, &json!({input: "one"})).await;
        deployment.break_with(&json!({input: "two"}), json!({output: value})).await;
        deployment.up(&json!({input: "two"})).await;
        let found = [!deployment.sent().is_empty(), deployment.warnings().contains(value)];
        assert_eq!(found, [is_resent; 2], "{token} {output} {value}");
    }
}

#[tokio::test]
async fn resend_keeps_what_others_have_set_and_sends_no_mask() {
    let program = |level: &str, team: &str| {
        with(&runtime("v1"), &json!({"environmentVariables": {"LEVEL": level, "KEY": "k"}, "tags": {"team": team}}))
    };
    let mut deployment = failed(&program("info", "a"), &program("debug", "b")).await;
    deployment.set("/Tags/owner", "ops".into());
    deployment.set("/RoleArn", "by-hand".into());
    let expected = deployment.model();
    deployment.set("/EnvironmentVariables/KEY", "****".into());

    deployment.up(&program("debug", "b")).await;
    assert!(deployment.sent().iter().any(|path| path.starts_with("/EnvironmentVariables")));
    assert_eq!(deployment.model(), expected);
}

#[tokio::test]
async fn removal_of_the_only_updatable_input_is_sent_again_as_an_empty_patch() {
    let tagged = json!({"tags": [{"key": "team", "value": "shop"}]});
    let mut backup = Deployment::deployed("fsx:Backup", &tagged).await;
    backup.break_with(&json!({}), json!({"Lifecycle": "FAILED"})).await;

    let expected = backup.model();
    backup.up(&json!({})).await;
    assert_eq!((backup.cloud.patches(), backup.model()), (vec![json!([])], expected));
}

#[tokio::test]
async fn status_of_an_earlier_upgrade_does_not_block_an_edit_that_aws_has_completed() {
    let (old, new) = (json!({"description": "one"}), json!({"description": "two"}));
    let live = json!({"Description": "one", "Status": "VERSION_UPDATE_FAILED"});
    let mut workspace = Deployment::new(History::Created, "grafana:Workspace", &old, &live).await;
    workspace.aws().outcome = Outcome::LandsLate;
    workspace.up(&new).await;

    workspace.up(&new).await;
    workspace.assert_warning(&[STAYS_FAILED, "VERSION_UPDATE_FAILED"]);
    assert!(!workspace.state.contains_key("__pending") && workspace.model()["Description"] == "two");
}

#[tokio::test]
async fn variable_that_was_added_after_the_failure_survives_a_retry_and_a_revert() {
    let program = |variables: Json| with(&runtime("v1"), &json!({"environmentVariables": variables}));
    let (old, new) = (program(json!({"MODE": "one"})), program(json!({"MODE": "two", "ADDED": "yes"})));
    for status in ["UPDATE_FAILED", "READY"] {
        for (next, expected) in [
            (&new, json!({"MODE": "two", "ADDED": "yes", "LATE": "by hand"})),
            // The variable that the failed update has added still goes.
            (&old, json!({"MODE": "one", "LATE": "by hand"})),
        ] {
            let mut deployment = Deployment::deployed(RUNTIME, &old).await;
            deployment.break_with(&new, json!({"Status": status})).await;
            deployment.set("/EnvironmentVariables/LATE", json!("by hand"));
            deployment.up(next).await;
            assert_eq!(deployment.model()["EnvironmentVariables"], expected, "{status}");
            if *next == new {
                assert_eq!(deployment.sent().len(), usize::from(status != "READY"), "{:?}", deployment.sent());
            }

            deployment.refresh_to(&deployment.model()).await;
            assert!(deployment.plan(next).concat().contains("LATE"), "{status}: {:?}", deployment.plan(next));
        }
    }
}
