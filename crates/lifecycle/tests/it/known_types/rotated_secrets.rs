//! Errors that quote a secret whose current value only AWS has.

use serde_json::{Value as Json, json};

use super::values::props;
use crate::support::deployment::{Deployment, History, with};
use crate::support::fake_cloud::service_error;
use crate::support::stored::Failure;

async fn assert_redacted(deployment: &mut Deployment, program: &Json, is_applied: bool) {
    let error = service_error("InvalidRequest", "too long: KEY=rotated-canary, STAGE=production");
    deployment.cloud.with(|script| script.update_error = Some((error, is_applied)));

    let failure = deployment.update(program).await.unwrap_err();
    let (Failure::Refused { message, .. } | Failure::InitFailed { message, .. }) = failure;
    assert!(message.contains("KEY=[secret], STAGE=production"), "{message}");
}

#[tokio::test]
async fn error_hides_the_current_value_of_an_ignored_secret() {
    let variables = |key: Json| json!({"environment": {"variables": {"KEY": key, "STAGE": "production"}}});
    let program = variables(json!({"$secret": "first"}));
    let live = json!({"Environment": {"Variables": {"KEY": "first", "STAGE": "production"}}});
    for (history, is_applied) in [(History::Created, false), (History::Created, true), (History::Switched, false)] {
        let mut function = Deployment::new(history, "lambda:Function", &program, &live).await;
        if history == History::Switched {
            function.state.extend(props(variables(json!("first"))));
        }
        function.ignore_changes = vec!["environment.variables.KEY".to_owned()];
        function.set("/Environment/Variables/KEY", json!("rotated-canary"));

        let edited = with(&program, &json!({"environment": {"variables": {"MORE": "1"}}}));
        assert_redacted(&mut function, &edited, is_applied).await;
    }
}

#[tokio::test]
async fn error_hides_the_current_value_of_a_secret_that_the_update_leaves_alone() {
    let (program, live) = (json!({"value": {"$secret": "first"}}), json!({"Value": "first"}));
    let mut parameter = Deployment::new(History::Created, "ssm:Parameter", &program, &live).await;
    parameter.set("/Value", json!("rotated-canary"));

    assert_redacted(&mut parameter, &with(&program, &json!({"description": "production"})), false).await;
}
