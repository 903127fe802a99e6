//! Entries keep their identity through AWS's respellings, secrets and unknowns.

use serde_json::{Value as Json, json};

use super::{GROUP, INGRESS, ROLE, group, live_group_rule, live_role, live_rule, policies, role, rule, with};
use crate::support::deployment::{Deployment, NOTHING};

fn ingress(rules: Json) -> Json {
    group("securityGroupIngress", rules)
}

#[tokio::test]
async fn a_respelled_entry_is_neither_foreign_nor_left_behind() {
    let rules = [
        (
            json!({ "ipProtocol": "6", "fromPort": 22, "toPort": 22, "cidrIp": "10.0.0.0/8" }),
            live_rule(22, "10.0.0.0/8"),
        ),
        (
            json!({ "ipProtocol": "TCP", "fromPort": 22, "toPort": 22, "cidrIp": "10.1.2.3/8" }),
            live_rule(22, "10.0.0.0/8"),
        ),
        (
            json!({ "ipProtocol": "-1", "fromPort": 0, "toPort": 0, "cidrIpv6": "2001:DB8:0::/32" }),
            json!({ "IpProtocol": "-1", "FromPort": -1, "ToPort": -1, "CidrIpv6": "2001:db8::/32" }),
        ),
        (
            json!({ "ipProtocol": "58", "cidrIpv6": "::/0" }),
            json!({ "IpProtocol": "icmpv6", "FromPort": -1, "ToPort": -1, "CidrIpv6": "::/0" }),
        ),
        (named_rule("app"), live_group_rule("sg-app")),
        (named_rule("APP"), with(live_group_rule("sg-app"), "SourceSecurityGroupName", json!("app"))),
    ];
    let rules =
        rules.map(|(own, live)| (GROUP, "securityGroupIngress", INGRESS, own, live, live_rule(80, "0.0.0.0/0")));
    let target = |id: &str| json!({ "Id": id, "Port": 80 });
    let hook = |password: &str, host: &str| format!("https://user:{password}@{host}/hook");
    let subscription = |host: &str| json!({ "Protocol": "https", "Endpoint": hook("****", host) });
    let own_subscription = json!({ "protocol": "HTTPS", "endpoint": hook("pw", "a") });
    let others = [
        (
            "elasticloadbalancingv2:TargetGroup",
            "targets",
            "/Targets",
            json!({ "id": "i-1" }),
            target("i-1"),
            target("i-2"),
        ),
        ("sns:Topic", "subscription", "/Subscription", own_subscription, subscription("a"), subscription("b")),
        ("iam:User", "groups", "/Groups", json!("admins"), json!("Admins"), json!("Auditors")),
    ];
    for (token, name, pointer, own, live, foreign) in rules.into_iter().chain(others) {
        let mut stack = Deployment::from_go(token, &json!({ name: [own] }), json!({ &pointer[1..]: [foreign, live] }));
        let information = stack.next_run().refresh().await.aws().information.clone();
        assert_eq!(stack.inputs()[name].as_array().unwrap().len(), 1, "{own}");
        assert_eq!(information.len(), 1, "{own}");

        let mut stack = Deployment::from_go(token, &json!({ name: [own] }), json!({ &pointer[1..]: [foreign, live] }));
        stack.up(&json!({})).await;
        assert_eq!(*stack.list(pointer), [foreign], "{own}");
    }
}

fn named_rule(name: &str) -> Json {
    json!({ "ipProtocol": "tcp", "fromPort": 5432, "toPort": 5432, "sourceSecurityGroupName": name })
}

/// The name is write-only, and the read has the group's id instead.
fn resolve_names(model: &mut Json) {
    for rule in model["SecurityGroupIngress"].as_array_mut().into_iter().flatten() {
        if let Some(Json::String(name)) = rule.get("SourceSecurityGroupName").cloned() {
            *rule = live_group_rule(&format!("sg-{name}"));
        }
    }
}

#[tokio::test]
async fn a_rule_by_group_name_is_not_confused_with_one_for_another_group() {
    let own = ingress(json!([named_rule("app")]));
    for first in [own.clone(), ingress(json!([]))] {
        let mut stack = Deployment::undeployed(GROUP);
        stack.aws().respell = Some(resolve_names);
        stack.up(&first).await;
        stack.list(INGRESS).insert(0, live_group_rule("sg-other"));
        stack.up(&own).await;
        assert_eq!(stack.next_run().refresh().await.plan(&own), NOTHING);
        stack.up(&ingress(json!([named_rule("app"), rule(22, "10.0.0.0/8")]))).await;
        let expected = [live_group_rule("sg-app"), live_rule(22, "10.0.0.0/8"), live_group_rule("sg-other")];
        assert_eq!(*stack.list(INGRESS), expected);
        stack.up(&ingress(json!([rule(22, "10.0.0.0/8")]))).await;
        assert_eq!(stack.aws().warnings, NOTHING);
        assert_eq!(*stack.list(INGRESS), expected[1..]);
    }
}

#[tokio::test]
async fn an_entry_that_fits_several_live_ones_removes_none() {
    let live = [live_group_rule("sg-other"), live_group_rule("sg-app")];
    let model = json!({ "GroupName": "web", "GroupDescription": "web", "SecurityGroupIngress": live });
    let mut stack = Deployment::from_go(GROUP, &ingress(json!([named_rule("app")])), model);
    stack.up(&ingress(json!([named_rule("app"), rule(22, "10.0.0.0/8")]))).await;
    assert_eq!(stack.list(INGRESS)[1..], live);
    stack.up(&ingress(json!([rule(22, "10.0.0.0/8")]))).await;
    stack.assert_warning(&["match no single item", "sourceSecurityGroupName: app"]);
    assert_eq!(stack.list(INGRESS)[1..], live);
}

#[tokio::test]
async fn secret_entries_are_matched_and_never_shown() {
    let secret = json!({ "$secret": "203.0.113.7/32" });
    let lists = [
        json!([with(rule(22, ""), "cidrIp", secret)]),
        json!([{ "$secret": rule(22, "203.0.113.7/32") }]),
        json!({ "$secret": [rule(22, "203.0.113.7/32")] }),
    ];
    for list in lists {
        let mut stack = Deployment::deployed(GROUP, &ingress(list.clone())).await;
        stack.list(INGRESS).push(live_group_rule("sg-app"));
        assert_eq!(stack.next_run().refresh().await.plan(&ingress(list.clone())), NOTHING);
        let mut shown = stack.aws().information.clone();

        // The changed entry still has the secret range.
        stack.list(INGRESS)[0]["ToPort"] = json!(23);
        stack.next_run().refresh().await.assert_warning(&["[secret]"]);
        shown.extend(stack.cloud.with(|aws| [&aws.warnings[..], &aws.information].concat()));

        stack.list(INGRESS)[0]["ToPort"] = json!(22);
        let mut stack = Deployment::from_go(GROUP, &ingress(list), stack.model());
        stack.up(&ingress(json!([]))).await;
        stack.assert_warning(&["[secret]"]);
        shown.extend(stack.aws().warnings.clone());
        assert_eq!(*stack.list(INGRESS), [live_group_rule("sg-app")]);
        assert!(!shown.concat().contains("203.0"), "{shown:?}");
    }
}

#[tokio::test]
async fn a_foreign_url_is_shown_without_its_token() {
    let subscription = json!({ "Protocol": "https", "Endpoint": "https://u:canary@a.test/canary?canary" });
    let mut stack = Deployment::deployed("sns:Topic", &json!({ "topicName": "t" })).await;
    stack.list("/Subscription").push(subscription.clone());
    stack.next_run().refresh().await.assert_warning(&["{protocol: https, endpoint: [secret]}"]);
    // An import cannot tell which entries are foreign, but the address has a password.
    let mut stack =
        Deployment::imported("sns:Topic", &json!({ "TopicName": "t", "Subscription": [subscription] })).await;
    stack.up(&json!({ "topicName": "t" })).await;
    assert!(stack.aws().warnings.concat().contains("{protocol: https, endpoint: [secret]}"));
}

#[tokio::test]
async fn unknowns_in_a_preview_remove_nothing() {
    for list in [json!("$unknown"), json!(["$unknown"]), json!([{ "policyName": "$unknown" }])] {
        let mut stack = Deployment::imported(ROLE, &live_role("data logs")).await;
        let program = with(role(""), "policies", list);
        let plan = stack.plan(&program);
        assert!(!plan.is_empty() && !plan.concat().contains("Delete"), "{plan:?}");
        stack.next_run().predicted(&program).await;
        stack.up(&role("logs audit")).await;
        assert_eq!(policies(&stack), "audit data logs");
    }
}
