//! Values that AWS fills in, and that its handlers reject or require in an update.

use serde_json::{Value as Json, json};

use crate::support::deployment::{Deployment, History, with};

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

#[tokio::test]
async fn a_cluster_keeps_the_endpoint_settings_that_its_handler_needs() {
    let program = |flags: &Json| json!({"resourcesVpcConfig": with(&json!({"subnetIds": ["a"]}), flags)});
    let live = |is_private: bool, is_public: bool| {
        json!({"ResourcesVpcConfig": {
            "SubnetIds": ["a"],
            "EndpointPrivateAccess": is_private,
            "EndpointPublicAccess": is_public,
            "PublicAccessCidrs": ["0.0.0.0/0"],
            "ControlPlaneEgressMode": "AWS_MANAGED",
        }})
    };
    let both = |is_public: bool| json!({"endpointPrivateAccess": true, "endpointPublicAccess": is_public});
    for (old, before, new, after) in [
        (json!({}), live(false, true), json!({"endpointPrivateAccess": true}), live(true, true)),
        (both(true), live(true, true), both(false), live(true, false)),
        (json!({}), live(true, true), json!({"endpointPublicAccess": false}), live(true, false)),
    ] {
        let mut deployment = Deployment::new(History::Created, "eks:Cluster", &program(&old), &before).await;
        deployment.refuse("InvalidRequest", "EndpointPrivateAccess is not valid");
        deployment.update(&program(&new)).await.unwrap_err();
        assert_eq!(deployment.update(&program(&new)).await.unwrap(), after);
    }
}

#[tokio::test]
async fn a_bucket_keeps_the_public_access_blocks_that_its_program_never_set() {
    let program = |blocks: Json| json!({"bucketName": "files", "publicAccessBlockConfiguration": blocks});
    let live = |blocks: Json| json!({"BucketName": "files", "PublicAccessBlockConfiguration": blocks});
    let before = live(json!({"BlockPublicAcls": true, "BlockPublicPolicy": true}));
    for (old, after) in [
        (json!({"bucketName": "files"}), json!({"BlockPublicAcls": true, "BlockPublicPolicy": false})),
        (program(json!({"blockPublicAcls": true})), json!({"BlockPublicPolicy": false})),
    ] {
        let mut deployment = Deployment::new(History::Created, "s3:Bucket", &old, &before).await;
        assert_eq!(deployment.update(&program(json!({"blockPublicPolicy": false}))).await.unwrap(), live(after));
    }
}

#[tokio::test]
async fn a_conditional_default_goes_only_beside_a_conditional_change() {
    let program = json!({"computeResources": {"type": "EC2", "maxvCpus": 4, "instanceTypes": ["m5"]}});
    let live = json!({"ComputeResources": {
        "Type": "EC2",
        "MaxvCpus": 4,
        "InstanceTypes": ["m5"],
        "DesiredvCpus": 0,
        "AllocationStrategy": "BEST_FIT",
        "Ec2Configuration": [{"ImageType": "ECS_AL2023"}],
    }});
    for (edit, stays) in [(json!({"maxvCpus": 8}), true), (json!({"instanceTypes": ["g5"]}), false)] {
        let mut deployment = Deployment::new(History::Created, "batch:ComputeEnvironment", &program, &live).await;
        let model = deployment.update(&with(&program, &json!({"computeResources": edit}))).await.unwrap();
        let has = |name| model["ComputeResources"].get(name).is_some();
        assert_eq!(
            ["Ec2Configuration", "AllocationStrategy", "DesiredvCpus"].map(has),
            [stays, stays, false],
            "{edit}"
        );
    }
}
