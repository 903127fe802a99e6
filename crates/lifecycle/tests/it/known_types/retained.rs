//! Warnings about a removal inside a list that AWS ignores.

use serde_json::{Value as Json, json};

use super::{json_of, outputs, resource};
use crate::support::deployment::{Deployment, History, with};

const FIREWALL: &str = "route53resolver:FirewallRuleGroup";
const TRUST: Option<&str> = Some("TRUST_REDIRECTION_DOMAIN");

/// The warnings of an update between two models, after which AWS returns `read`.
async fn warnings(token: &'static str, old: &Json, new: &Json, read: &Json) -> String {
    let program = |model| json_of(outputs(resource(token), model));
    let mut deployment = Deployment::new(History::Created, token, &program(old), old).await;
    deployment.cloud.with(|script| script.dictated = Some(read.clone()));
    deployment.update(&program(new)).await.unwrap();
    deployment.take_warnings()
}

fn rules(entries: &[(&str, Option<&str>)]) -> Json {
    let rule = |(list, action): &(&str, Option<&str>)| {
        let rule = json!({"Action": "ALLOW", "Priority": 1, "FirewallDomainListId": list});
        with(&rule, &json!({"FirewallDomainRedirectionAction": action}))
    };
    json!({"FirewallRules": Json::from_iter(entries.iter().map(rule))})
}

#[tokio::test]
async fn a_removed_value_that_stays_in_an_entry_is_named() {
    let (old, new) = (rules(&[("a", TRUST), ("b", TRUST)]), rules(&[("a", TRUST), ("b", None)]));
    let found = warnings(FIREWALL, &old, &new, &rules(&[("b", TRUST), ("a", TRUST)])).await;
    let expected = r#"value of firewallRules[1].firewallDomainRedirectionAction ("TRUST_REDIRECTION_DOMAIN") after"#;
    assert!(found.contains(expected), "{found}");

    let target = |retries: Json| json!({"Targets": [{"Id": "a", "Arn": "a", "RetryPolicy": retries}]});
    let old = target(json!({"MaximumRetryAttempts": 3, "MaximumEventAgeInSeconds": 60}));
    let read = target(json!({"MaximumRetryAttempts": 3, "MaximumEventAgeInSeconds": 90}));
    let found = warnings("events:Rule", &old, &target(json!({"MaximumEventAgeInSeconds": 90})), &read).await;
    assert!(found.contains("value of targets[0].retryPolicy.maximumRetryAttempts"), "{found}");
}

#[tokio::test]
async fn a_reset_value_and_another_entry_cause_no_warning() {
    for (list, action) in [("a", None), ("a", Some("INSPECT_REDIRECTION_DOMAIN")), ("b", TRUST)] {
        let found =
            warnings(FIREWALL, &rules(&[("a", TRUST)]), &rules(&[(list, None)]), &rules(&[(list, action)])).await;
        assert_eq!(found, "", "{list} {action:?}");
    }
}
