//! Drift is a change since the last successful write.

use serde_json::{Value as Json, json};
use value::Map;

use crate::known_types::values::{props, state};
use crate::support::deployment::{Deployment, NOTHING};
use crate::support::fake_cloud::Outcome;

const CANARY: &str = "synthetics:Canary";
const GROUP: &str = "elasticloadbalancingv2:TargetGroup";

fn schedule(rate: &str, seconds: &str) -> Json {
    json!({ "schedule": { "expression": rate, "durationInSeconds": seconds } })
}

fn live_schedule(rate: &str, seconds: &str) -> Json {
    json!({ "Schedule": { "Expression": rate, "DurationInSeconds": seconds } })
}

/// A list of objects from `a=1 b=2`.
fn pairs(text: &str, [list, key, value]: [&str; 3]) -> Json {
    let pairs = text.split(' ').filter_map(|pair| pair.split_once('='));
    json!({ list: pairs.map(|pair| json!({ key: pair.0, value: pair.1 })).collect::<Json>() })
}

pub fn attributes(text: &str) -> Json {
    pairs(text, ["targetGroupAttributes", "key", "value"])
}

pub fn live_attributes(text: &str) -> Json {
    pairs(text, ["TargetGroupAttributes", "Key", "Value"])
}

#[tokio::test]
async fn a_rewritten_value_is_not_drift_but_a_later_change_is() {
    let (program, live) = (schedule("60 minutes", "0"), live_schedule("1 hour", "0"));
    let mut stack = Deployment::created(CANARY, &program, &live).await;
    assert_eq!(stack.refresh_to(&live).await.inputs(), props(program.clone()));
    assert_eq!(stack.plan(&schedule("5 minutes", "0")), ["Update schedule.expression"]);
    let drifted = stack.refresh_to(&live_schedule("1 hour", "9")).await;
    assert_eq!(drifted.plan(&program), ["Update schedule.durationInSeconds"]);
    for _ in 0..2 {
        assert_eq!(
            stack.refresh_to(&live_schedule("2 hours", "0")).await.plan(&program),
            ["Update schedule.expression"]
        );
    }
    assert_eq!(stack.refresh_to(&live).await.plan(&program), NOTHING, "repaired outside Pulumi");
}

#[tokio::test]
async fn entries_that_the_service_added_are_not_drift_but_later_ones_are() {
    let program = attributes("a=1");
    let mut stack = Deployment::created(GROUP, &program, &live_attributes("x=0 a=1 y=0")).await;
    for (live, inputs) in [
        ("y=0 x=0 a=1", "a=1"),
        ("x=5 a=1 y=0", "a=1 x=5"),
        ("x=0 a=2 y=0", "a=2"),
        ("x=0 y=0", ""),
        ("x=0 a=1 y=0", "a=1"),
    ] {
        assert_eq!(stack.refresh_to(&live_attributes(live)).await.inputs(), props(attributes(inputs)), "{live}");
    }
    let program = json!({ "providerDetails": { "client_id": "c" } });
    let live = json!({ "ProviderDetails": { "client_id": "c", "token_url": "u" } });
    let mut stack = Deployment::created("cognito:UserPoolIdentityProvider", &program, &live).await;
    assert_eq!(stack.refresh_to(&live).await.plan(&program), NOTHING);
    let live = json!({ "ProviderDetails": { "client_id": "c", "token_url": "u", "other": "o" } });
    assert_eq!(stack.refresh_to(&live).await.plan(&program), ["Delete providerDetails.other"]);
}

#[tokio::test]
async fn order_counts_only_if_the_service_preserved_it() {
    let program = json!({ "layers": ["a", "b", "c"] });
    let live = |order: &str| json!({ "Layers": order.chars().collect::<Vec<_>>() });
    let mut stack = Deployment::created("lambda:Function", &program, &live("cab")).await;
    for order in ["cab", "abc", "bca"] {
        assert_eq!(stack.refresh_to(&live(order)).await.plan(&program), NOTHING, "{order}");
    }
    assert_eq!(stack.refresh_to(&live("dcba")).await.plan(&program), ["Delete layers[3]"]);
    let mut stack = Deployment::created("lambda:Function", &program, &live("abc")).await;
    assert_eq!(stack.refresh_to(&live("bac")).await.plan(&program), ["Update layers[0]", "Update layers[1]"]);
}

#[tokio::test]
async fn an_update_confirms_only_the_paths_that_it_visibly_changed() {
    let (new, rate, duration) = (schedule("120 minutes", "0"), "schedule.expression", "schedule.durationInSeconds");
    for (case, program, before, after, fails, drift) in [
        ("rewritten again", &new, ("1 hour", "0"), ("2 hours", "0"), false, None),
        ("sibling changed", &schedule("60 minutes", "5"), ("1 hour", "0"), ("1 hour", "5"), false, None),
        ("stale or ignored", &new, ("1 hour", "0"), ("1 hour", "0"), false, Some(rate)),
        ("partial", &schedule("120 minutes", "5"), ("1 hour", "0"), ("2 hours", "0"), false, Some(duration)),
        ("unrefreshed drift", &new, ("1 hour", "9"), ("2 hours", "9"), false, Some(duration)),
        ("failed", &new, ("1 hour", "0"), ("3 hours", "0"), true, Some(rate)),
    ] {
        let mut stack = Deployment::created(CANARY, &schedule("60 minutes", "0"), &live_schedule("1 hour", "0")).await;
        stack.aws().model = Some(live_schedule(before.0, before.1));
        stack.aws().outcome = if fails { Outcome::FailsAfterEffect } else { Outcome::Succeeds };
        let after = live_schedule(after.0, after.1);
        stack.update_to(program, &after).await;
        let expected = Vec::from_iter(drift.map(|path| format!("Update {path}")));
        assert_eq!(stack.refresh_to(&after).await.plan(program), expected, "{case}");
    }
}

#[tokio::test]
async fn an_update_of_a_list_hides_no_element_that_it_failed_to_change() {
    // The program, the read after the update, a later read, and the refreshed inputs.
    for (program, after, later, inputs) in [
        ("a=2 b=1", "x=0 a=2 b=1", "x=0 a=2 b=1", "a=2 b=1"),
        ("a=1", "x=0 a=1 b=0", "x=0 a=1 b=0", "a=1"),
        ("a=2 b=1", "x=0 a=1 b=1", "x=0 a=2 b=1", "a=2 b=1"),
        ("a=2 b=1", "x=0 a=1 b=1", "x=0 a=1 b=1", "a=1 b=1"),
        ("a=2 b=2", "x=0 a=2 b=1", "x=0 a=2 b=1", "a=2 b=1"),
        ("a=2", "x=0 a=2 b=1", "x=0 a=2 b=1", "a=2 b=1"),
        ("a=2 b=1 c=1 d=1", "x=0 a=2 b=1", "x=0 a=2 b=1", "a=2 b=1"),
    ] {
        let mut stack = Deployment::created(GROUP, &attributes("a=1 b=1"), &live_attributes("x=0 a=1 b=1")).await;
        stack.update_to(&attributes(program), &live_attributes(after)).await;
        let found = stack.refresh_to(&live_attributes(later)).await.inputs();
        assert_eq!(found, props(attributes(inputs)), "{program}; {after}; {later}");
    }
}

#[tokio::test]
async fn a_lagging_read_after_create_is_forgotten_once_the_service_catches_up() {
    let program = attributes("a=1 b=1");
    let mut stack = Deployment::created(GROUP, &program, &live_attributes("a=1")).await;
    assert_eq!(stack.refresh_to(&live_attributes("a=1 b=1")).await.plan(&program), NOTHING);
    assert_eq!(stack.refresh_to(&live_attributes("a=1")).await.plan(&program), ["Add targetGroupAttributes[1]"]);
}

#[tokio::test]
async fn outputs_of_the_go_provider_are_trusted_only_for_create_only_properties() {
    let program = json!({ "type": "SPARK", "releaseLabel": "7" });
    let live = json!({ "Type": "Spark", "ReleaseLabel": "6" });
    let written = state(json!({ "type": "Spark", "releaseLabel": "6" }), program.clone());
    let mut stack = Deployment::stored("emrserverless:Application", written);
    assert_eq!(stack.refresh_to(&live).await.plan(&program), ["Update releaseLabel"]);
    // After a failed create, not even for those.
    stack.aws().outcome = Outcome::FailsAfterEffect;
    stack.create_to(&program, &json!({ "Type": "Hive", "ReleaseLabel": "7" })).await;
    assert_eq!(stack.plan(&program), NOTHING);
    assert_eq!(stack.refresh_to(&stack.model()).await.plan(&program), NOTHING);
    assert!(stack.warnings().starts_with("type changed in AWS"));
}

#[tokio::test]
async fn write_only_values_of_a_failed_create_are_sent_once_by_the_next_update() {
    let (program, live) = (json!({ "name": "n", "secretString": { "$secret": "p" } }), json!({ "Name": "n" }));
    let mut failed = Deployment::undeployed("secretsmanager:Secret");
    failed.aws().outcome = Outcome::FailsAfterEffect;
    failed.create_to(&program, &live).await;
    assert_eq!(failed.state, fixture("failed create"));
    for mut stack in [failed, Deployment::stored("secretsmanager:Secret", fixture("failed create of 1.85.1000"))] {
        assert!(stack.refresh_to(&live).await.diff(&program).record_only);
        let patch = stack.update_to(&program, &live).await;
        assert_eq!(patch, json!([{ "op": "add", "path": "/SecretString", "value": "p" }]));
        assert!(!stack.diff(&program).record_only);
    }
}

#[tokio::test]
async fn a_former_secret_that_a_stale_read_returns_stays_secret() {
    let variables = |variables: Json| json!({ "environment": { "variables": variables } });
    let live = json!({ "Environment": { "Variables": { "A": "canary" } } });
    for (new, is_public) in [(json!({ "A": "b" }), false), (json!({}), false), (json!({ "A": "canary" }), true)] {
        let old = variables(json!({ "A": { "$secret": "canary" } }));
        let mut stack = Deployment::created("lambda:Function", &old, &live).await;
        stack.update_to(&variables(new), &live).await;
        for _ in 0..2 {
            let printed = format!("{:?} {:?}", stack.state, stack.inputs());
            assert_eq!(printed.contains("canary"), is_public, "{printed}");
            stack.refresh_to(&live).await;
        }
    }
}

/// Stacks contain these states, so later versions must keep reading them.
pub fn fixture(name: &str) -> Map {
    props(serde_json::from_str::<Json>(include_str!("../../fixtures/known/state-keys.json")).unwrap()[name].take())
}

#[tokio::test]
async fn the_stored_record_keeps_its_format_and_a_damaged_one_hides_nothing() {
    let (program, live) = (schedule("60 minutes", "0"), live_schedule("1 hour", "0"));
    assert_eq!(Deployment::created(CANARY, &program, &live).await.state, fixture("rewritten"));
    assert_eq!(Deployment::stored(CANARY, fixture("rewritten")).refresh_to(&live).await.state, fixture("rewritten"));
    for damaged in [json!(1), json!({ "inputs": [] }), json!({ "inputs": program, "outputs": { "schedule": [1] } })] {
        let mut stack = Deployment::stored(CANARY, fixture("rewritten"));
        stack.state.extend(props(json!({ "__lastWrite": damaged })));
        assert_eq!(stack.refresh_to(&live).await.plan(&program), ["Update schedule.expression"]);
    }
}

#[tokio::test]
async fn entries_that_a_map_had_before_the_program_set_it_are_not_drift() {
    let live = |options: Json| json!({ "AdvancedOptions": options });
    let mut stack = Deployment::created("opensearchservice:Domain", &json!({}), &live(json!({ "default": "0" }))).await;
    let (program, after) = (json!({ "advancedOptions": { "a": "1" } }), live(json!({ "default": "0", "a": "1" })));
    stack.update_to(&program, &after).await;
    assert_eq!(stack.refresh_to(&after).await.plan(&program), NOTHING);
    let drifted = live(json!({ "default": "0", "a": "1", "later": "2" }));
    assert_eq!(stack.refresh_to(&drifted).await.plan(&program), ["Delete advancedOptions.later"]);
}

#[tokio::test]
async fn elements_that_an_update_returns_rewritten_and_reordered_are_not_drift() {
    let rule = |cidr| json!({ "cidrIp": cidr, "ipProtocol": "-1", "fromPort": 0, "toPort": 0 });
    let live_rule = |cidr| json!({ "CidrIp": cidr, "IpProtocol": "-1", "FromPort": -1, "ToPort": -1 });
    let program = |cidr| json!({ "groupDescription": "d", "securityGroupEgress": [rule(cidr), rule("b")] });
    let live = |cidr| json!({ "GroupDescription": "d", "SecurityGroupEgress": [live_rule("b"), live_rule(cidr)] });
    let mut stack = Deployment::created("ec2:SecurityGroup", &program("a"), &live("a")).await;
    stack.update_to(&program("c"), &live("c")).await;
    assert_eq!(stack.refresh_to(&live("c")).await.inputs(), props(program("c")));
    assert_ne!(stack.refresh_to(&live("d")).await.plan(&program("c")), NOTHING);
}
