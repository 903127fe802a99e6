//! Ownership after failed writes, and in state that another provider wrote.

use serde_json::json;

use super::{ROLE, live_policy, live_role, policies, role, shared_role, with};
use crate::support::deployment::{Deployment, NOTHING};
use crate::support::fake_cloud::Outcome;
use crate::support::values::val;

#[tokio::test]
async fn the_entries_of_a_failed_update_are_still_the_programs() {
    for outcome in [Outcome::FailsAfterEffect, Outcome::LandsLate] {
        for (old, next, expected) in [
            ("logs", "logs", "data logs"),
            ("", "", "data"),
            ("logs", "audit", "audit data"),
            ("", "audit", "audit data"),
        ] {
            for refreshes in [false, true] {
                let mut stack = shared_role(old).await;
                stack.aws().outcome = outcome;
                stack.up(&role("audit")).await;
                assert_eq!(policies(&stack), "audit data");
                if refreshes {
                    assert_eq!(stack.next_run().refresh().await.aws().warnings, NOTHING);
                }
                stack.up(&role(next)).await;
                assert_eq!(
                    (policies(&stack).as_str(), &stack.aws().warnings),
                    (expected, &Vec::new()),
                    "{old} to {next}"
                );
                assert_eq!(stack.next_run().refresh().await.plan(&role(next)), NOTHING);
            }
        }
    }
}

#[tokio::test]
async fn reverting_a_failed_takeover_keeps_the_foreign_entry() {
    let mut stack = shared_role("logs").await;
    stack.aws().outcome = Outcome::FailsAfterEffect;
    stack.up(&role("logs data audit")).await;
    stack.up(&role("logs")).await;
    assert_eq!(policies(&stack), "data logs");
}

#[tokio::test]
async fn an_entry_whose_removal_was_ignored_does_not_become_foreign() {
    for new in ["logs", ""] {
        let mut stack = shared_role("logs audit").await;
        stack.aws().outcome = Outcome::IsIgnored;
        stack.up(&role(new)).await;
        stack.assert_warning(&["policies"]);
        assert!(stack.next_run().refresh().await.plan(&role(new)).concat().starts_with("Delete policies"));
        stack.up(&role(new)).await;
        assert_eq!(policies(&stack), format!("data {new}").trim());
    }
}

#[tokio::test]
async fn foreign_entries_outside_the_go_providers_inputs_stay() {
    let mut stack = Deployment::from_go(ROLE, &role("logs"), live_role("data logs"));
    assert_eq!(stack.next_run().refresh().await.plan(&role("logs")), NOTHING);
    // The Go provider's failed create leaves no record, so this update compares every input with AWS.
    let switched = stack.state.clone();
    stack.next_run().update(&role("logs")).await.unwrap();
    assert_eq!(stack.aws().patches().len(), 0);
    stack.state = switched;
    stack.up(&role("logs audit")).await;
    assert_eq!((policies(&stack).as_str(), &stack.aws().warnings), ("audit data logs", &Vec::new()));
    stack.up(&role("logs")).await;
    assert_eq!((policies(&stack).as_str(), &stack.aws().warnings), ("data logs", &Vec::new()));
}

#[tokio::test]
async fn removing_an_entry_that_an_earlier_refresh_may_have_recorded_warns_in_the_preview() {
    for own in ["logs", ""] {
        let mut stack = Deployment::from_go(ROLE, &role("logs data"), live_role("data logs"));
        stack.next_run().refresh().await;
        stack.next_run().predicted(&role(own)).await;
        stack.assert_warning(&[
            "removes items of policies",
            "data.\n",
            "if another resource",
            "up --refresh --stack dev`",
        ]);
        stack.list("/Policies").push(live_policy("late"));
        stack.up(&role(own)).await;
        stack.assert_warnings([&["removes items of policies"], &[super::APPEARED, "late"]]);
        assert_eq!(policies(&stack), format!("late {own}").trim());
    }
}

#[tokio::test]
async fn an_ignored_list_is_not_taken_for_the_programs() {
    let mut stack = Deployment::from_go(ROLE, &role("logs data"), live_role("data logs"));
    stack.ignore_changes = vec!["policies".to_owned()];
    stack.up(&with(role("logs"), "description", json!("d"))).await;
    assert_eq!((policies(&stack).as_str(), &stack.aws().warnings), ("data logs", &Vec::new()));
    stack.ignore_changes.clear();
    stack.next_run().predicted(&with(role("logs"), "description", json!("d"))).await;
    stack.assert_warning(&["removes items of policies", ": data.\n"]);
}

#[tokio::test]
async fn a_malformed_record_loses_no_entry() {
    for record in [json!(1), json!({ "Policies": [] }), json!({ "Policies": { "held": [1, null], "suspects": "x" } })] {
        let mut stack = shared_role("logs").await;
        stack.state.insert("__shared".to_owned(), val(record));
        stack.next_run().refresh().await;
        stack.up(&role("audit")).await;
        assert_eq!(policies(&stack), "audit data");
    }
}
