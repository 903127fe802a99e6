//! Values that AWS fills in, and that its handlers reject or require in an update.

use serde_json::{Value as Json, json};

use super::deployment::{Deployment, History, with};

const HISTORIES: [History; 3] = [History::Created, History::Switched, History::Imported];

#[tokio::test]
async fn only_a_stage_that_deploys_automatically_loses_its_deployment_id() {
    for history in HISTORIES {
        for (before, after, expected) in
            [(true, true, None), (false, true, None), (false, false, Some("second")), (true, false, Some("second"))]
        {
            let program = json!({"apiId": "a", "stageName": "a", "autoDeploy": before});
            let live = json!({"ApiId": "a", "StageName": "a", "AutoDeploy": before, "DeploymentId": "first"});
            let mut deployment = Deployment::new(history, "apigatewayv2:Stage", &program, &live).await;
            deployment.set("/DeploymentId", "second".into());

            let edit = json!({"autoDeploy": after, "defaultRouteSettings": {"throttlingRateLimit": 5}});
            let model = deployment.update(&with(&program, &edit)).await.unwrap();
            assert_eq!(model.get("DeploymentId").and_then(Json::as_str), expected, "{history:?} {before} {after}");
        }
    }
}
