//! Entries that AWS still returns after an update has removed them.

use serde_json::json;

use super::new_attributes::{BALANCER, Entries, GROUP, LISTENER, POOL};
use crate::support::deployment::{Deployment, History};

const OPTIONS: Entries = Entries { token: "opensearchservice:Domain", path: "AdvancedOptions", fields: None };
const DETAILS: Entries = Entries { token: "cognito:UserPoolIdentityProvider", path: "ProviderDetails", fields: None };
const FEATURES: Entries = Entries::list("guardduty:Detector", "Features", "Name", "Status");
const PARAMETERS: Entries = Entries::list(
    "kinesisfirehose:DeliveryStream",
    "ExtendedS3DestinationConfiguration/ProcessingConfiguration/Processors/[]/Parameters",
    "ParameterName",
    "ParameterValue",
);
const ACCEPTED: &str = "no longer count as drift";

#[tokio::test]
async fn survivor_is_accepted_only_with_the_value_that_an_update_rejects() {
    for (entries, key, off, on) in [
        (BALANCER, "access_logs.s3.prefix", "", "logs"),
        (OPTIONS, "override_main_response_version", "false", "true"),
        (FEATURES, "EKS_RUNTIME_MONITORING", "DISABLED", "ENABLED"),
    ] {
        let [off, on] = [off, on].map(|value| format!("{key}={value} a=1"));
        let mut deployment = entries.deploy(History::Created, &off, &off).await;
        assert_eq!(entries.update(&mut deployment, "a=1", &off).await, "", "{key}");
        assert_eq!(entries.drift(&mut deployment, "a=1", &off).await, 0, "{key}");
        assert_ne!(entries.drift(&mut deployment, "a=1", &on).await, 0, "{key}");

        let mut deployment = entries.deploy(History::Created, &on, &on).await;
        assert_ne!(entries.update(&mut deployment, "a=1", &on).await, "", "{key}");
        assert_ne!(entries.drift(&mut deployment, "a=1", &on).await, 0, "{key}");
    }
}

#[tokio::test]
async fn attribute_that_survives_is_drift_until_the_program_lists_it() {
    let live = "a=1 prefix= waf.fail_open.enabled=true";
    for history in [History::Created, History::Imported] {
        let mut balancer = BALANCER.deploy(history, live, live).await;
        for _ in 0..2 {
            let warnings = BALANCER.update(&mut balancer, "a=1", live).await;
            assert!(warnings.contains(r#"remove: "waf.fail_open.enabled"."#), "{warnings}");
            assert!(warnings.contains("list each of them in the program"), "{warnings}");
            assert_eq!(BALANCER.drift(&mut balancer, "a=1", live).await, 1);
        }
        assert_eq!(BALANCER.drift(&mut balancer, "a=1 waf.fail_open.enabled=true", live).await, 0);
    }
}

#[tokio::test]
async fn only_the_first_update_after_the_go_provider_accepts_and_names_survivors() {
    let live = "b=1 x=0 a=1";
    for entries in [BALANCER, LISTENER, GROUP, POOL, DETAILS, PARAMETERS] {
        for refreshes_first in [false, true] {
            // The Go provider's refresh has copied the read to the inputs.
            let mut deployment = entries.deploy(History::Switched, live, live).await;
            if refreshes_first {
                deployment.refresh().await;
            }

            let warnings = entries.update(&mut deployment, "a=1 b=1", live).await;
            assert!(warnings.contains(r#"remove: "x"."#) && warnings.contains(ACCEPTED), "{entries:?}: {warnings}");
            assert_eq!(warnings.lines().count(), 3, "{entries:?}: {warnings}");
            assert_ne!(entries.drift(&mut deployment, "a=1 b=1", "b=1 x=5 a=1").await, 0, "{entries:?}");
            assert_eq!(entries.drift(&mut deployment, "a=1 b=1", live).await, 0, "{entries:?}");

            assert!(!entries.update(&mut deployment, "a=1", live).await.contains(ACCEPTED), "{entries:?}");
            assert_ne!(entries.drift(&mut deployment, "a=1", live).await, 0, "{entries:?}");
        }
    }
}

#[tokio::test]
async fn survivor_stays_drift_if_no_refresh_of_the_go_provider_has_extended_the_inputs() {
    let (before, after) = ("x=0 waf.fail_open.enabled=true a=1", "x=0 waf.fail_open.enabled=true a=2");
    for entries in [BALANCER, GROUP, POOL, DETAILS, PARAMETERS] {
        let mut deployment = entries.deploy(History::Switched, "waf.fail_open.enabled=true a=1", before).await;
        let warnings = entries.update(&mut deployment, "a=2", after).await;
        assert!(!warnings.contains(ACCEPTED), "{entries:?}: {warnings}");
        assert_ne!(entries.drift(&mut deployment, "a=2", after).await, 0, "{entries:?}");
    }
}

#[tokio::test]
async fn new_attribute_in_our_refresh_does_not_keep_survivors_from_being_accepted() {
    for entries in [BALANCER, GROUP] {
        let live = "x=0 new=0 a=1";
        let mut deployment = entries.deploy(History::Switched, "x=0 a=1", "x=0 a=1").await;
        entries.drift(&mut deployment, "a=1", live).await;

        assert!(entries.update(&mut deployment, "a=1", live).await.contains(ACCEPTED), "{entries:?}");
        assert_eq!(entries.drift(&mut deployment, "a=1", live).await, 0, "{entries:?}");
    }
}

#[tokio::test]
async fn warning_names_the_keys_that_the_go_provider_did_not_store_unless_they_are_secret() {
    let live = "x=0 canary=0 a=1";
    for (entries, name) in [(BALANCER, "loadBalancerAttributes"), (GROUP, "targetGroupAttributes")] {
        for (second, label) in [
            (json!({}), r#""canary""#),
            (json!({"key": {"$secret": "canary"}, "value": "0"}), "the item at index 1"),
            (json!({"$secret": {"key": "canary", "value": "0"}}), "the item at index 1"),
        ] {
            let mut deployment = entries.deploy(History::Switched, "a=1", live).await;
            // Its refresh stores an empty object for an entry that the program lacks.
            deployment.store_inputs(json!({name: [{}, second, {"key": "a", "value": "1"}]}));

            let warnings = entries.update(&mut deployment, "a=1", live).await;
            assert!(warnings.contains(&format!(r#"remove: "x", {label}."#)), "{entries:?}: {warnings}");
            assert_eq!(warnings.contains("canary"), label.contains("canary"), "{warnings}");
        }
    }
}

#[tokio::test]
async fn ignored_edit_stays_drift_beside_an_accepted_survivor() {
    for entries in [BALANCER, DETAILS] {
        for program in ["a=2", "a=1 b=1"] {
            let mut deployment = entries.deploy(History::Switched, "x=0 y=0 a=1", "x=0 y=0 a=1").await;
            entries.update(&mut deployment, program, "x=0 y=0 a=1").await;
            assert_eq!(entries.drift(&mut deployment, program, "x=0 y=0 a=1").await, 1, "{entries:?} {program}");
        }
    }
}

#[tokio::test]
async fn survivor_that_may_be_a_persons_stays_drift_after_the_go_provider() {
    let mappings = Entries::list("ec2:Instance", "BlockDeviceMappings", "DeviceName", "NoDevice");
    for entries in [mappings, OPTIONS, Entries { path: "Tags", ..BALANCER }] {
        let mut deployment = entries.deploy(History::Switched, "a=1 x=0", "a=1 x=0").await;
        assert!(!entries.update(&mut deployment, "a=1", "a=1 x=0").await.contains(ACCEPTED), "{entries:?}");
        assert_ne!(entries.drift(&mut deployment, "a=1", "a=1 x=0").await, 0, "{entries:?}");
    }
}

#[tokio::test]
async fn user_pool_that_this_provider_created_is_not_taken_for_the_go_providers() {
    let mut pool = POOL.deploy(History::Created, "a=1 b=1", "x=0 a=1 b=1").await;
    POOL.update(&mut pool, "a=1", "x=0 a=1 b=1").await;
    assert_eq!(POOL.drift(&mut pool, "a=1", "x=0 a=1 b=1").await, 1);
}

#[tokio::test]
async fn warning_omits_the_keys_of_a_secret_list_or_map() {
    for (entries, name) in [(BALANCER, "loadBalancerAttributes"), (DETAILS, "providerDetails")] {
        let old = json!({name: {"$secret": entries.program("a=1 canary=0")[name]}});
        let mut deployment =
            Deployment::new(History::Switched, entries.token, &old, &entries.model("a=1 canary=0")).await;

        let warnings = entries.update(&mut deployment, "a=1", "a=1 canary=0").await;
        assert!(warnings.contains(ACCEPTED) && !warnings.contains("canary"), "{warnings}");
    }
}
