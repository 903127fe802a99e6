//! Create-only values that change in AWS.

use serde_json::{Value as Json, json};

use crate::support::deployment::{Deployment, History, NOTHING, with};
use crate::support::stored::checkpoint;
use crate::support::values::props;

struct Case {
    token: &'static str,
    program: Json,
    live: Json,
    /// The change in AWS and the edit that adopts it, as merge patches.
    drift: Json,
    adoption: Json,
    path: &'static str,
}

fn cases() -> [Case; 5] {
    let own = json!({"deviceIndex": "0", "subnetId": "s", "associatePublicIpAddress": false});
    let read =
        json!({"DeviceIndex": "0", "SubnetId": "s", "AssociatePublicIpAddress": false, "NetworkInterfaceId": "eni-1"});
    let instance = |drift, adoption| Case {
        token: "ec2:Instance",
        program: json!({"networkInterfaces": [own]}),
        live: json!({"NetworkInterfaces": [read]}),
        drift: json!({"NetworkInterfaces": drift}),
        adoption: json!({"networkInterfaces": adoption}),
        path: "networkInterfaces",
    };

    [
        instance(
            json!([read, {"DeviceIndex": "1", "NetworkInterfaceId": "eni-2", "SubnetId": "s"}]),
            json!([own, {"deviceIndex": "1", "networkInterfaceId": "eni-2"}]),
        ),
        instance(
            json!([with(&read, &json!({"AssociatePublicIpAddress": true}))]),
            json!([with(&own, &json!({"associatePublicIpAddress": true}))]),
        ),
        Case {
            token: "mwaa:Environment",
            program: json!({"networkConfiguration": {"subnetIds": ["a", "b"], "securityGroupIds": ["g"]}}),
            live: json!({"NetworkConfiguration": {"SubnetIds": ["a", "b"], "SecurityGroupIds": ["g"]}}),
            drift: json!({"NetworkConfiguration": {"SubnetIds": ["a", "c"]}}),
            adoption: json!({"networkConfiguration": {"subnetIds": ["a", "c"]}}),
            path: "networkConfiguration.subnetIds",
        },
        Case {
            token: "eks:Nodegroup",
            program: json!({"diskSize": 20, "version": "1.32"}),
            live: json!({"DiskSize": 20, "Version": "1.32"}),
            drift: json!({"DiskSize": null}),
            adoption: json!({"diskSize": null}),
            path: "diskSize",
        },
        // This type has no update handler.
        Case {
            token: "lambda:Permission",
            program: json!({"action": "lambda:InvokeFunction", "sourceAccount": "111122223333"}),
            live: json!({"Action": "lambda:InvokeFunction", "SourceAccount": "111122223333"}),
            drift: json!({"SourceAccount": "444455556666"}),
            adoption: json!({"sourceAccount": "444455556666"}),
            path: "sourceAccount",
        },
    ]
}

#[tokio::test]
async fn a_refresh_warns_and_plans_nothing_and_the_program_can_adopt_the_value() {
    for Case { token, program, live, drift, adoption, path } in cases() {
        for history in [History::Created, History::Switched, History::Imported] {
            let mut deployment = Deployment::new(history, token, &program, &live).await;
            deployment.cloud.set(with(&live, &drift));
            for _ in 0..2 {
                deployment.refresh().await;
                assert!(
                    deployment.take_warnings().starts_with(&format!("{path} changed in AWS")),
                    "{token} {history:?}"
                );
                assert_eq!(deployment.plan(&program), NOTHING, "{token} {history:?}");
            }
            let adopted = with(&program, &adoption);
            assert_eq!(deployment.plan(&adopted), NOTHING, "{token} {history:?}");
            deployment.update(&adopted).await.unwrap();
            deployment.refresh().await;
            assert_eq!((deployment.take_warnings(), deployment.cloud.requests()), (String::new(), vec![]), "{token}");
            // The way back is an edit.
            assert_eq!(deployment.diff(&program).replaces.len(), 1, "{token} {history:?}");
        }
    }
}

#[tokio::test]
async fn drift_beside_a_create_only_value_is_still_planned() {
    let [_, _, Case { token, program, live, drift, .. }, ..] = cases();
    let mut deployment = Deployment::new(History::Created, token, &program, &live).await;
    deployment.cloud.set(with(&live, &drift));
    deployment.set("/NetworkConfiguration/SecurityGroupIds", json!(["h"]));
    deployment.refresh().await;
    assert_eq!(deployment.plan(&program), ["Update networkConfiguration.securityGroupIds[0]"]);
    let other = with(&program, &json!({"networkConfiguration": {"subnetIds": ["a", "d"]}}));
    assert_eq!(deployment.diff(&other).replaces, ["networkConfiguration"]);
}

#[tokio::test]
async fn only_state_of_an_earlier_provider_gets_advice_on_keeping_the_resource() {
    for Case { token, program, live, drift, adoption, .. } in cases() {
        let refreshed = with(&program, &adoption);
        for (history, is_advised) in [(History::Switched, true), (History::Created, false)] {
            let mut deployment = Deployment::new(history, token, &refreshed, &with(&live, &drift)).await;
            deployment.refresh().await;
            assert_eq!(checkpoint::inputs(&deployment.state), Some(&props(refreshed.clone())));
            let diff = deployment.diff(&program);
            assert_eq!(diff.replaces.len(), 1, "{token}");
            assert_eq!(diff.warnings.concat().contains("to keep the resource"), is_advised, "{token}");
            // Both remedies work.
            assert_eq!(deployment.plan(&refreshed), NOTHING);
            deployment.ignore_changes = diff.replaces;
            assert_eq!(deployment.plan(&program), NOTHING, "{token}");
        }
    }
}

#[tokio::test]
async fn description_does_not_stand_for_an_arn_that_ends_in_it() {
    for (token, name, cfn_name) in [
        ("ec2:SecurityGroup", "groupDescription", "GroupDescription"),
        ("rds:DbParameterGroup", "description", "Description"),
    ] {
        let (program, live) = (json!({name: "reports"}), json!({cfn_name: "reports"}));
        let mut deployment = Deployment::new(History::Created, token, &program, &live).await;
        deployment.cloud.set(json!({cfn_name: "arn:aws:s3:::reports"}));
        deployment.refresh().await;
        assert!(deployment.take_warnings().starts_with(&format!("{name} changed in AWS")), "{token}");
        assert_eq!(deployment.plan(&program), NOTHING, "{token}");
    }
}
