//! Updates whose caller disregards a replacement that Diff has planned.

use lifecycle::Code;
use serde_json::json;

use super::{json_of, outputs, resource};
use crate::support::deployment::{Deployment, History, with};
use crate::support::stored::Failure;

#[tokio::test]
async fn an_update_that_needs_a_replacement_fails_before_it_writes() {
    for (token, live, edit, name) in [
        ("efs:FileSystem", json!({"Encrypted": false}), json!({"encrypted": true}), "encrypted"),
        ("iam:Role", json!({"Path": "/a/"}), json!({"path": "/b/", "description": "new"}), "path"),
        ("logs:LogGroup", json!({"LogGroupName": "a"}), json!({"logGroupName": "b"}), "logGroupName"),
    ] {
        let old = json_of(outputs(resource(token), &live));
        let new = with(&old, &edit);
        for mut deployment in
            [Deployment::imported(token, &live).await, Deployment::new(History::Created, token, &old, &live).await]
        {
            assert_eq!(deployment.diff(&new).replaces, [name]);
            assert_eq!(deployment.preview(&new).await, "");

            let result = deployment.update(&new).await;
            let Err(Failure::Refused { code: Code::FailedPrecondition, message }) = result else {
                panic!("{result:?}")
            };
            assert!(message.contains(&format!("AWS cannot change {name} in place")), "{message}");
            assert!(deployment.cloud.patches().is_empty());
        }
    }
}

#[tokio::test]
async fn a_drifted_or_adopted_create_only_value_does_not_fail_an_update() {
    for path in ["/a/", "/b/"] {
        let mut deployment =
            Deployment::new(History::Created, "iam:Role", &json!({"path": "/a/"}), &json!({"Path": "/a/"})).await;
        deployment.set("/Path", "/b/".into());
        deployment.refresh().await;
        let model = deployment.update(&json!({"path": path, "description": "new"})).await.unwrap();
        assert_eq!(model, json!({"Path": "/b/", "Description": "new"}));
    }
}
