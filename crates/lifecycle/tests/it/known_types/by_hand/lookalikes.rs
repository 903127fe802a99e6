//! Entries that differ only in write-only values, so that no read tells them apart.

use serde_json::{Value as Json, json};

use super::{Deployment, HISTORIES, History, List, RULES, assert_has, rule, with};

const TUNNELS: List =
    List { token: "ec2:VpnConnection", pointer: "/VpnTunnelOptionsSpecifications", other: "/CustomerGatewayId" };
const OMITS: &str = "removes values that AWS has";

fn tunnel(key: &str) -> Json {
    json!({"PreSharedKey": key})
}

fn ranged(key: &str, range: &str) -> Json {
    json!({"PreSharedKey": key, "TunnelInsideCidr": range})
}

fn timed(tunnel: &Json, seconds: u32) -> Json {
    with(tunnel, &json!({"DPDTimeoutSeconds": seconds}))
}

fn tunnels() -> Json {
    json!([tunnel("key1"), tunnel("key2")])
}

/// AWS has assigned the ranges, and lists the tunnels in the other order.
fn assigned() -> Json {
    json!([ranged("key2", "b"), ranged("key1", "a")])
}

fn assigned_with_timeout(seconds: u32) -> Json {
    json!([timed(&ranged("key2", "b"), seconds), ranged("key1", "a")])
}

fn cleanup(days: u32) -> Json {
    json!({"Status": "Enabled", "NoncurrentVersionExpirationInDays": days})
}

fn named(id: &str) -> Json {
    json!({"Id": id, "Status": "Enabled"})
}

#[tokio::test]
async fn an_unchanged_list_is_sent_without_live_values_and_names_them() {
    for (list, entries, read) in [
        (TUNNELS, tunnels(), assigned()),
        (TUNNELS, json!([tunnel("key1"), {}]), assigned()),
        (RULES, json!([cleanup(1), cleanup(2)]), json!([named("b"), named("a")])),
    ] {
        for history in HISTORIES {
            let mut scene = list.deploy_read_as(history, entries.clone(), &read).await;
            // The update that took the import over has removed the values, and this cloud has set them again.
            if history == History::Imported {
                scene.deployment.refresh().await;
            }
            assert_eq!(scene.edit_other().await, Ok(entries.clone()), "{history:?}");

            let warnings = scene.deployment.take_warnings();
            for part in [OMITS, "is \"a\" in AWS", "is \"b\" in AWS"] {
                assert_has(&warnings, part);
            }
            assert!(!warnings.contains("key1") && !warnings.contains("key2"), "{warnings}");
        }
    }
}

#[tokio::test]
async fn an_edited_list_is_sent_without_live_values_and_names_them() {
    let rules = json!([cleanup(1), cleanup(2)]);
    for (list, entries, read, new) in [
        (TUNNELS, tunnels(), assigned(), json!([tunnel("key1"), tunnel("key3")])),
        (TUNNELS, tunnels(), assigned(), json!([timed(&tunnel("key1"), 40), tunnel("key2")])),
        (TUNNELS, tunnels(), assigned(), json!([tunnel("key1")])),
        (RULES, rules, json!([named("b"), named("a")]), json!([cleanup(1), cleanup(2), rule("tmp", 1)])),
    ] {
        for history in [History::Created, History::Switched] {
            let mut scene = list.deploy_read_as(history, entries.clone(), &read).await;
            assert_eq!(scene.edit(new.clone()).await, Ok(new.clone()), "{history:?}");

            let warnings = scene.deployment.take_warnings();
            assert_has(&warnings, OMITS);
            assert_has(&warnings, "is \"b\" in AWS");
        }
    }
}

#[tokio::test]
async fn an_option_that_was_set_by_hand_stops_the_update_until_a_refresh() {
    for read in [assigned(), assigned_with_timeout(30)] {
        let mut scene = TUNNELS.deploy_read_as(History::Created, tunnels(), &read).await;
        scene.by_hand(assigned_with_timeout(40));
        assert_has(&scene.edit_other().await.unwrap_err(), "[0].dpdTimeoutSeconds (tunnelInsideCidr \"b\") is 40");
        scene.deployment.refresh().await;
        assert_eq!(scene.edit_other().await, Ok(tunnels()));
    }
}

#[tokio::test]
async fn an_ignored_value_stops_the_update_until_the_program_tells_the_entries_apart() {
    // The index in AWS says nothing about the one in the program.
    for ignored in ["", "[*].dpdTimeoutSeconds", "[1].dpdTimeoutSeconds"] {
        let mut scene = TUNNELS.deploy_read_as(History::Switched, tunnels(), &assigned_with_timeout(40)).await;
        scene.deployment.ignore_changes = vec![format!("vpnTunnelOptionsSpecifications{ignored}")];
        assert_has(&scene.edit_other().await.unwrap_err(), "which is under `ignoreChanges`");
        let rotated = json!([tunnel("key1"), tunnel("key3")]);
        assert_has(&scene.edit(rotated).await.unwrap_err(), "which is under `ignoreChanges`");

        scene.deployment.ignore_changes.clear();
        let sent = scene.edit(json!([ranged("key1", "a"), ranged("key2", "b")])).await;
        assert_eq!(sent, Ok(json!([ranged("key1", "a"), timed(&ranged("key2", "b"), 40)])));
        assert!(!scene.deployment.take_warnings().contains(OMITS), "{ignored}");
    }
}

#[tokio::test]
async fn only_an_ignored_value_that_is_omitted_stops_the_update() {
    let entries = json!([cleanup(1), cleanup(2), rule("logs", 30)]);
    let read = json!([named("b"), named("a"), rule("logs", 30)]);
    for (ignored, stops) in [("[*].id", true), ("[1]", true), ("[2]", false), ("[*].expirationInDays", false)] {
        let mut scene = RULES.deploy_read_as(History::Created, entries.clone(), &read).await;
        scene.deployment.ignore_changes = vec![format!("lifecycleConfiguration.rules{ignored}")];
        assert_eq!(scene.edit_other().await.is_err(), stops, "{ignored}");
    }
}

#[tokio::test]
async fn someones_new_entry_is_not_replaced_by_a_lookalike() {
    let mut scene = RULES.deploy(History::Created, json!([cleanup(1), cleanup(2)])).await;
    scene.by_hand(json!([rule("new", 1), cleanup(1), cleanup(2)]));
    assert_has(&scene.edit_other().await.unwrap_err(), "nothing was changed");
}

#[tokio::test]
async fn entries_that_a_read_tells_apart_keep_their_live_values() {
    let described = json!([ranged("key1", "a"), ranged("key2", "b")]);
    let mut scene = TUNNELS.deploy(History::Created, described.clone()).await;
    let changed = scene.by_hand(assigned_with_timeout(40));
    assert_eq!(scene.edit_other().await, Ok(changed));
    assert!(!scene.deployment.take_warnings().contains(OMITS));

    // This cloud returns the keys, although they are write-only.
    let (program, live) = (TUNNELS.program(&tunnels(), 0), TUNNELS.model(&assigned(), 0));
    let mut deployment = Deployment::new(History::Created, TUNNELS.token, &program, &live).await;
    let sent = deployment.update(&TUNNELS.program(&tunnels(), 1)).await.unwrap();
    assert_eq!(sent.pointer(TUNNELS.pointer), Some(&described));
    assert!(!deployment.take_warnings().contains(OMITS));
}

#[tokio::test]
async fn the_warning_hides_the_values_of_a_secret_list() {
    let keys = json!([{"preSharedKey": "canary1"}, {"preSharedKey": "canary2"}]);
    let program =
        |gateway: &str| json!({"vpnTunnelOptionsSpecifications": {"$secret": keys}, "customerGatewayId": gateway});
    let live = TUNNELS.model(&json!([{"TunnelInsideCidr": "canary3"}, {"TunnelInsideCidr": "canary4"}]), 0);
    let mut deployment = Deployment::new(History::Created, TUNNELS.token, &program("v0"), &live).await;
    deployment.update(&program("v1")).await.unwrap();

    let warnings = deployment.take_warnings();
    assert_has(&warnings, "tunnelInsideCidr is [secret]");
    assert!(!warnings.contains("canary"), "{warnings}");
}
