//! Updates of a shared list while `ignoreChanges` names a part of an entry's key.

use serde_json::{Value as Json, json};

use super::{json_of, outputs, resource};
use crate::support::deployment::{Deployment, History, with};
use crate::support::stored::Failure;

const GROUP: &str = "ec2:SecurityGroup";
const ADDRESS: &str = "securityGroupIngress[0].cidrIp";

type Rule = (u32, &'static str);
const SSH: Rule = (22, "192.0.2.1/32");
const MOVED: Rule = (22, "192.0.2.9/32");
const WEB: Rule = (443, "0.0.0.0/0");
const NEW: Rule = (80, "10.0.0.0/8");

fn model(rules: &[Rule]) -> Json {
    let rule = |(port, range): &Rule| json!({"IpProtocol": "tcp", "FromPort": port, "ToPort": port, "CidrIp": range});
    json!({"SecurityGroupIngress": Json::from_iter(rules.iter().map(rule))})
}

fn program(rules: &[Rule]) -> Json {
    json_of(outputs(resource(GROUP), &model(rules)))
}

async fn changed_to(live: &[Rule], ignored: &str) -> Deployment {
    let mut deployment = Deployment::new(History::Created, GROUP, &program(&[SSH, WEB]), &model(&[SSH, WEB])).await;
    deployment.ignore_changes = vec![ignored.to_owned()];
    deployment.cloud.set(model(live));
    deployment
}

/// Expects the stop, and that its advice works.
async fn assert_stops(mut deployment: Deployment, program: &Json, list: &str) {
    let result = deployment.update(program).await;
    let Err(Failure::Refused { message, .. }) = result else { panic!("{result:?}") };
    assert!(message.contains(&format!("ignore the whole list ({list})")), "{message}");
    assert!(deployment.cloud.patches().is_empty());

    deployment.ignore_changes = vec![list.to_owned()];
    assert!(deployment.plan(program).is_empty());
}

#[tokio::test]
async fn a_rule_never_gets_the_address_of_the_next_one_after_a_refresh() {
    for ignored in [ADDRESS, "securityGroupIngress[*].cidrIp"] {
        for live in [&[MOVED, WEB][..], &[WEB, MOVED], &[WEB]] {
            let mut deployment = changed_to(live, ignored).await;
            deployment.refresh().await;
            assert_stops(deployment, &program(&[SSH, WEB]), "securityGroupIngress").await;
        }
    }
}

#[tokio::test]
async fn an_edit_of_the_list_does_not_restore_a_former_key() {
    assert_stops(changed_to(&[MOVED, WEB], ADDRESS).await, &program(&[SSH, WEB, NEW]), "securityGroupIngress").await;

    let (old, live) = (json!({"managedPolicyArns": ["admin"]}), json!({"ManagedPolicyArns": ["admin"]}));
    let mut role = Deployment::new(History::Created, "iam:Role", &old, &live).await;
    role.ignore_changes = vec!["managedPolicyArns[0]".to_owned()];
    role.set("/ManagedPolicyArns", json!(["reader"]));
    assert_stops(role, &json!({"managedPolicyArns": ["admin", "logs"]}), "managedPolicyArns").await;
}

#[tokio::test]
async fn other_updates_go_on() {
    let mut deployment = changed_to(&[MOVED, WEB], ADDRESS).await;
    let tagged = with(&program(&[SSH, WEB]), &json!({"tags": [{"key": "k", "value": "v"}]}));
    assert_eq!(with(&deployment.update(&tagged).await.unwrap(), &json!({"Tags": null})), model(&[MOVED, WEB]));

    // The ignored address is as the program wrote it.
    for edit in [&[SSH, WEB, NEW][..], &[(2222, SSH.1), WEB]] {
        assert_eq!(changed_to(&[SSH, WEB], ADDRESS).await.update(&program(edit)).await.unwrap(), model(edit));
    }

    // The ignored value is not in the key of the changed rule.
    for ignored in ["securityGroupIngress[*].description", "securityGroupIngress[1].cidrIp"] {
        let sent = changed_to(&[MOVED, WEB], ignored).await.update(&program(&[SSH, WEB, NEW])).await.unwrap();
        assert_eq!(sent, model(&[SSH, WEB, NEW, MOVED]), "{ignored}");
    }
}
