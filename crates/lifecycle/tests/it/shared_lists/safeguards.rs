//! Preserving foreign entries must not hide a change that matters for security.

use serde_json::{Value as Json, json};

use super::{EGRESS, GROUP, INGRESS, ROLE, default_rule, group, live_group_rule, live_policy, live_role, live_rule};
use super::{policies, role, rule, shared_role, with};
use crate::support::deployment::{Deployment, NOTHING};
use crate::support::fake_cloud::Outcome;
use crate::support::values::val;

fn egress(ports: &[u16]) -> Json {
    group("securityGroupEgress", ports.iter().map(|port| rule(*port, "10.0.0.0/8")).collect())
}

#[tokio::test]
async fn setting_egress_rules_removes_only_the_default_one() {
    for first in [group("vpcId", Json::Null), egress(&[])] {
        let mut stack = Deployment::deployed(GROUP, &first).await;
        stack.list(EGRESS).push(default_rule());
        assert_eq!(stack.next_run().refresh().await.plan(&first), NOTHING);
        assert_eq!(stack.aws().information, NOTHING);
        stack.list(EGRESS).push(live_rule(5432, "10.0.0.0/8"));
        stack.up(&with(first, "tags", json!([{ "key": "k", "value": "v" }]))).await;
        assert_eq!(stack.list(EGRESS).len(), 2);
        stack.assert_warning(&[super::APPEARED, "5432"]);
        stack.up(&egress(&[443])).await;
        let warnings = stack.aws().warnings.concat();
        assert!(
            warnings.starts_with("setting securityGroupEgress removes the default items that AWS created: {"),
            "{warnings}"
        );
        assert!(warnings.contains("0.0.0.0/0") && !warnings.contains("5432"), "{warnings}");
        assert_eq!(*stack.list(EGRESS), [443, 5432].map(|port| live_rule(port, "10.0.0.0/8")));
    }
}

#[tokio::test]
async fn a_separate_rule_for_all_traffic_is_not_the_default_one() {
    let mut stack = Deployment::deployed(GROUP, &egress(&[443])).await;
    stack.list(EGRESS).push(default_rule());
    assert_eq!(stack.next_run().refresh().await.plan(&egress(&[443])), NOTHING);
    stack.assert_warning(&[super::APPEARED, "0.0.0.0/0"]);
    stack.up(&egress(&[80])).await;
    assert_eq!(*stack.list(EGRESS), [live_rule(80, "10.0.0.0/8"), default_rule()]);

    let described = with(default_rule(), "Description", json!("separate"));
    let mut stack = Deployment::deployed(GROUP, &egress(&[])).await;
    stack.list(EGRESS).push(described.clone());
    stack.up(&egress(&[80])).await;
    assert_eq!(*stack.list(EGRESS), [live_rule(80, "10.0.0.0/8"), described]);
}

#[tokio::test]
async fn the_default_rule_goes_after_a_write_that_failed_before_removing_it() {
    for (is_create, refreshes) in [(true, true), (true, false), (false, true), (false, false)] {
        let mut stack = Deployment::undeployed(GROUP);
        stack.aws().respell = Some(|model| match model["SecurityGroupEgress"].as_array_mut() {
            Some(rules) => rules.push(default_rule()),
            None => unreachable!("every program sets the list"),
        });
        if !is_create {
            stack.up(&egress(&[])).await;
        }
        stack.aws().outcome = Outcome::FailsAfterEffect;
        stack.up(&egress(&[443])).await;
        stack.aws().respell = None;
        if refreshes {
            stack.refresh_to(&stack.model()).await;
        }
        stack.up(&egress(&[443])).await;
        assert_eq!(*stack.list(EGRESS), [live_rule(443, "10.0.0.0/8")], "{is_create} {refreshes}");
    }
}

#[tokio::test]
async fn every_refresh_lists_foreign_entries_as_information() {
    for own in ["logs", ""] {
        let mut stack = shared_role(own).await;
        for _ in 0..2 {
            stack.next_run().refresh().await;
            let expected = "policies also has items that this resource does not list inline, and updates preserve \
                 them: data";
            assert_eq!(stack.aws().information, [expected]);
            assert_eq!(stack.cloud.with(|aws| (aws.reads, aws.warnings.len())), (1, 0));
        }
    }
    assert_eq!(Deployment::deployed(ROLE, &role("logs")).await.next_run().refresh().await.aws().information, NOTHING);
}

#[tokio::test]
async fn a_rule_that_was_widened_by_hand_warns_until_it_is_repaired() {
    let program = group("securityGroupIngress", json!([rule(22, "10.0.0.0/8")]));
    let tagged = with(program.clone(), "tags", json!([{ "key": "k", "value": "v" }]));
    for (updates_first, is_listed) in [(false, false), (true, false), (false, true)] {
        let mut stack = Deployment::deployed(GROUP, &program).await;
        stack.list(INGRESS).push(live_group_rule("sg-app"));
        stack.next_run().refresh().await;
        stack.list(INGRESS)[0] = live_rule(22, "0.0.0.0/0");
        if updates_first {
            stack.up(&tagged).await;
        }
        for _ in 0..2 {
            stack
                .next_run()
                .refresh()
                .await
                .assert_warning(&["securityGroupIngress lost an item", "cidrIp: 0.0.0.0/0}.\n"]);
            assert!(stack.aws().information.concat().contains("sg-app"));
        }
        // Restoring the narrow rule leaves the wide one open.
        stack.up(&tagged).await;
        assert_eq!(stack.list(INGRESS).len(), 3);
        stack.next_run().refresh().await.assert_warning(&["0.0.0.0/0"]);
        match is_listed {
            true => stack.up(&group("securityGroupIngress", json!([rule(22, "0.0.0.0/0")]))).await,
            false => stack.list(INGRESS).retain(|rule| rule["CidrIp"] != "0.0.0.0/0"),
        }
        assert_eq!(stack.next_run().refresh().await.aws().warnings, NOTHING);
        assert_eq!(stack.state["__shared"], val(json!({ "SecurityGroupIngress": true })));
    }
}

#[tokio::test]
async fn imported_entries_that_the_program_omits_stay_and_are_named_once() {
    for own in ["logs", "logs=s3:*", "audit", ""] {
        let mut stack = Deployment::imported(ROLE, &live_role("data logs")).await;
        assert!(!stack.plan(&role(own)).concat().contains("Delete"), "{own}");
        for preview in [true, false] {
            match preview {
                true => _ = stack.next_run().predicted(&role(own)).await,
                false => _ = stack.next_run().update(&role(own)).await.unwrap(),
            }
            stack.assert_warning(&["imported items of policies", "stay in AWS: data"]);
        }
        assert!(policies(&stack).ends_with("data logs"), "{own}");
        assert_eq!(stack.next_run().refresh().await.plan(&role(own)), NOTHING);
        stack.up(&role("other")).await;
        assert_eq!(stack.aws().warnings, NOTHING, "{own}");
    }
}

#[tokio::test]
async fn a_foreign_entry_goes_once_the_program_has_listed_and_dropped_it() {
    let mut stack = shared_role("logs").await;
    stack.up(&role("logs data")).await;
    stack.up(&role("logs")).await;
    assert_eq!((policies(&stack).as_str(), &stack.aws().warnings), ("logs", &Vec::new()));
}

#[tokio::test]
async fn exclusive_lists_lose_only_the_entries_that_the_plan_showed() {
    let mut stack = shared_role("logs").await;
    stack.make_exclusive("AWS::IAM::Role");
    stack.up(&role("logs=s3:*")).await;
    assert_eq!((policies(&stack).as_str(), &stack.aws().warnings), ("data logs", &Vec::new()));
    assert_eq!(stack.next_run().refresh().await.plan(&role("logs=s3:*")), ["Delete policies[1]"]);
    stack.list("/Policies").push(live_policy("late"));
    stack.up(&role("logs=s3:*")).await;
    stack.assert_warnings([&["removes items of policies", ": data.\n"], &[super::APPEARED, "late"]]);
    assert_eq!(policies(&stack), "late logs");
    // The setting applies to neither another type nor a list that the program does not set.
    for (name, own) in [("AWS::SNS::Topic", "logs"), ("AWS::IAM::Role", "")] {
        let mut stack = shared_role(own).await;
        stack.make_exclusive(name);
        assert_eq!(stack.next_run().refresh().await.plan(&role(own)), NOTHING);
    }
}

#[tokio::test]
async fn warnings_name_every_entry_and_only_information_is_shortened() {
    let names = Vec::from_iter((0..60).map(|index| format!("extra{index:02}")));
    let parts = Vec::from_iter(names.iter().map(String::as_str));

    let mut stack = Deployment::deployed(ROLE, &role("logs")).await;
    stack.list("/Policies").extend(names.iter().map(|name| live_policy(name)));
    stack.next_run().refresh().await.assert_warning(&parts);
    assert!(stack.next_run().refresh().await.aws().information.concat().ends_with(" and 10 more in the outputs"));

    let all = format!("logs {}", names.join(" "));
    let mut stack = Deployment::from_go(ROLE, &role(&all), live_role(&all));
    stack.next_run().predicted(&role("logs")).await;
    stack.assert_warning(&[&["this update removes items"], &parts[..]].concat());
}
