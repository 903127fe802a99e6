//! A value that AWS did not confirm is sent again only until it moves.

use serde_json::{Value as Json, json};

use super::{Deployment, History, RULES, marker_rule, rule};
use crate::support::fake_cloud::Outcome;

#[tokio::test]
async fn a_value_that_has_moved_since_the_write_stays() {
    for (token, (name, cfn_name), values, (other, cfn_other)) in [
        ("ecs:Service", ("desiredCount", "DesiredCount"), json!([2, 4, 5, 20]), ("taskDefinition", "TaskDefinition")),
        (
            "rds:DbInstance",
            ("engineVersion", "EngineVersion"),
            json!(["16.3", "16.6", "16.3", "16.5"]),
            ("dbInstanceClass", "DBInstanceClass"),
        ),
    ] {
        let [first, wanted, read, moved] = [0, 1, 2, 3].map(|at| &values[at]);
        let program = |value: &Json, text: &str| json!({name: value, other: text});
        for outcome in [Outcome::Succeeds, Outcome::FailsAfterEffect] {
            let live = json!({cfn_name: first, cfn_other: "a"});
            let mut deployment = Deployment::new(History::Created, token, &program(first, "a"), &live).await;
            for text in ["a", "b"] {
                deployment.cloud.with(|script| script.made_by_update = Some(json!({cfn_name: read})));
                assert_eq!(&deployment.update(&program(wanted, text)).await.unwrap()[cfn_name], wanted, "{token}");
            }

            deployment.set(&format!("/{cfn_name}"), moved.clone());
            deployment.cloud.with(|script| script.outcome = outcome);
            assert_eq!(deployment.update(&program(wanted, "c")).await.is_ok(), outcome == Outcome::Succeeds);
            assert_eq!(&deployment.update(&program(wanted, "d")).await.unwrap()[cfn_name], moved, "{token}");

            deployment.refresh().await;
            assert_eq!(deployment.plan(&program(wanted, "d")), [format!("Update {name}")]);
        }
    }
}

#[tokio::test]
async fn each_value_of_a_list_is_decided_by_itself() {
    for last in [rule("plain", 1), marker_rule()] {
        let rules = |[ignored, moved, confirmed]: [u32; 3]| {
            json!([rule("ignored", ignored), rule("moved", moved), rule("confirmed", confirmed), last])
        };
        let mut scene = RULES.deploy_read_as(History::Created, rules([10, 20, 30]), &rules([11, 21, 30])).await;
        scene.deployment.respell(|model| model["LifecycleConfiguration"]["Rules"][0]["ExpirationInDays"] = json!(11));
        scene.by_hand(rules([11, 2000, 3000]));

        for revision in 1..4 {
            let sent = scene.deployment.update(&RULES.program(&scene.entries, revision)).await.unwrap();
            assert_eq!(sent.pointer(RULES.pointer), Some(&rules([10, 2000, 3000])), "{revision}");
        }
    }
}

#[tokio::test]
async fn the_mark_of_a_key_in_a_secret_map_is_secret() {
    let program = |value: &str, timeout: u32| json!({"environment": {"variables": {"$secret": {"IGNORED": value, "OTHER": "x"}}}, "timeout": timeout});
    let live = json!({"Environment": {"Variables": {"IGNORED": "old", "OTHER": "x"}}, "Timeout": 1});
    let mut deployment = Deployment::new(History::Created, "lambda:Function", &program("old", 1), &live).await;
    deployment.respell(|model| model["Environment"]["Variables"]["IGNORED"] = json!("old"));
    deployment.update(&program("new", 1)).await.unwrap();

    deployment.set("/Environment/Variables/OTHER", json!("rotated"));
    for timeout in [2, 4] {
        let sent = deployment.update(&program("new", timeout)).await.unwrap();
        assert_eq!(sent["Environment"]["Variables"], json!({"IGNORED": "new", "OTHER": "rotated"}));
        assert!(deployment.state["__ignored"].is_secret());
    }
}
