//! Lists that an update sends only for their write-only values.

use serde_json::{Value as Json, json};

use super::{ACTIONS, ENDPOINTS, HISTORIES, History, RULES, assert_has, marker_rule, rule, with};
use crate::support::stored::checkpoint;

fn endpoint(id: &str, weight: u32) -> Json {
    json!({"EndpointId": id, "Weight": weight, "AttachmentArn": format!("attachment-{id}")})
}

/// Such rules differ only in a write-only value.
fn lookalike(days: u32) -> Json {
    json!({"Status": "Enabled", "NoncurrentVersionExpirationInDays": days})
}

fn login(issuer: &str, endpoint: &str) -> Json {
    let config = json!({"Issuer": issuer, "TokenEndpoint": endpoint, "ClientSecret": "hunter22"});
    json!({"Type": "authenticate-oidc", "AuthenticateOidcConfig": config})
}

fn forward(group: &str) -> Json {
    json!({"Type": "forward", "TargetGroupArn": format!("arn:aws:elasticloadbalancing:us-east-1:1:targetgroup/{group}")})
}

#[tokio::test]
async fn changes_survive_unrelated_updates_until_a_refresh_shows_them() {
    let rules = json!([rule("logs", 30), marker_rule()]);
    let dated = json!({"Id": "logs", "Status": "Enabled", "ExpirationDate": "2035-01-01T00:00:00Z"});
    for (list, entries, changed) in [
        (RULES, rules.clone(), json!([rule("logs", 3650), marker_rule()])),
        (RULES, rules.clone(), json!([dated, marker_rule()])),
        (RULES, rules.clone(), json!([marker_rule()])),
        (RULES, rules.clone(), json!([rule("logs", 30)])),
        (
            RULES,
            rules.clone(),
            json!([rule("new", 1), with(&marker_rule(), &json!({"Status": "Disabled"})), rule("logs", 30)]),
        ),
        (RULES, json!([lookalike(1), lookalike(2), rule("logs", 30)]), json!([lookalike(1), lookalike(2)])),
        (ENDPOINTS, json!([endpoint("a", 1), endpoint("b", 2)]), json!([endpoint("b", 1), endpoint("a", 2)])),
        (ACTIONS, json!([login("i", "t"), forward("blue")]), json!([login("i", "t"), forward("green")])),
    ] {
        for (history, is_ignored) in HISTORIES.into_iter().flat_map(|history| [(history, false), (history, true)]) {
            let mut scene = list.deploy(history, entries.clone()).await;
            if is_ignored {
                scene.ignore_list();
            }
            scene.by_hand(changed.clone());
            for _ in 0..3 {
                assert_eq!(scene.edit_other().await, Ok(changed.clone()), "{history:?} {is_ignored}");
                scene.assert_quiet();
            }

            scene.deployment.ignore_changes.clear();
            scene.deployment.refresh().await;
            assert!(!scene.deployment.plan(&list.program(&entries, scene.revision)).is_empty(), "{changed}");
            assert_eq!(scene.edit(entries.clone()).await, Ok(entries.clone()), "{changed}");
            assert!(!scene.deployment.take_warnings().contains("overwrites"), "{changed}");
        }
    }
}

#[tokio::test]
async fn a_removed_list_is_not_brought_back() {
    let mut scene = RULES.deploy(History::Created, json!([rule("logs", 30), marker_rule()])).await;
    scene.deployment.cloud.set(with(&scene.deployment.model(), &json!({"LifecycleConfiguration": null})));
    for _ in 0..2 {
        assert_eq!(scene.edit_other().await, Ok(Json::Null));
    }
}

#[tokio::test]
async fn a_value_inside_a_derived_object_survives() {
    let entries = json!([login("i", "t"), forward("blue")]);
    let read = |is_sticky: bool| {
        let groups = json!([{"TargetGroupArn": forward("blue")["TargetGroupArn"]}]);
        let config = json!({"TargetGroups": groups, "TargetGroupStickinessConfig": {"Enabled": is_sticky}});
        json!([login("i", "t"), with(&forward("blue"), &json!({"ForwardConfig": config}))])
    };
    let mut scene = ACTIONS.deploy_read_as(History::Created, entries, &read(false)).await;
    let sticky = scene.by_hand(read(true));
    for _ in 0..2 {
        assert_eq!(scene.edit_other().await, Ok(sticky.clone()));
    }
}

#[tokio::test]
async fn a_write_only_value_is_never_sent_on_a_guess() {
    let marker = |change: Json| json!([with(&marker_rule(), &change)]);
    let unnamed = |prefix: &str| marker(json!({"Id": null, "Prefix": prefix}));
    let old_versions = json!([{"Id": "old", "Status": "Enabled", "NoncurrentVersionExpirationInDays": 30}]);
    let kept_longer =
        json!([{"Id": "old", "Status": "Enabled", "NoncurrentVersionExpiration": {"NoncurrentDays": 3650}}]);
    for (list, entries, changed, named) in [
        (ACTIONS, json!([login("ours", "t")]), json!([login("theirs", "t")]), "authenticateOidcConfig.issuer was"),
        (ACTIONS, json!([login("i", "ours")]), json!([login("i", "theirs")]), "authenticateOidcConfig.tokenEndpoint"),
        (RULES, json!([marker_rule()]), json!([rule("scratch", 9)]), "\"scratch\""),
        (ENDPOINTS, json!([endpoint("a", 1)]), json!([endpoint("b", 1)]), "\"b\""),
        (RULES, unnamed("a/"), unnamed("b/"), "prefix: \"b/\""),
        (RULES, json!([lookalike(1), lookalike(2)]), json!([lookalike(2)]), "matches lifecycleConfiguration.rules[1]"),
        (RULES, json!([marker_rule()]), marker(json!({"ExpirationInDays": 9})), "rules[0].expirationInDays"),
        (RULES, old_versions, kept_longer, "rules[0].noncurrentVersionExpiration"),
    ] {
        for (history, is_ignored) in HISTORIES.into_iter().flat_map(|history| [(history, false), (history, true)]) {
            let mut scene = list.deploy(history, entries.clone()).await;
            if is_ignored {
                scene.ignore_list();
            }
            scene.by_hand(changed.clone());
            let error = scene.edit_other().await.unwrap_err();
            assert_has(&error, named);
            assert!(!error.contains("hunter22"), "{error}");

            // Both steps of the error work.
            if is_ignored {
                scene.by_hand(entries.clone());
                assert_eq!(scene.edit_other().await, Ok(entries.clone()));
            } else {
                assert_eq!(scene.edit(changed.clone()).await, Ok(changed.clone()));
            }
        }
    }
}

#[tokio::test]
async fn a_changed_form_of_a_write_only_value_stops_the_update() {
    let transition = |days: u32| json!({"StorageClass": "GLACIER", "TransitionInDays": days});
    let read = |days| json!([{"Id": "cold", "Status": "Enabled", "Transitions": [transition(days)]}]);
    let entries = json!([{"Id": "cold", "Status": "Enabled", "Transition": transition(10)}]);
    for days in [0, 10, 20] {
        let mut scene = RULES.deploy_read_as(History::Created, entries.clone(), &read(10)).await;
        scene.by_hand(read(days));
        assert_eq!(scene.edit_other().await.is_ok(), days == 10, "{days}");
    }
}

#[tokio::test]
async fn an_excluded_value_still_stops_the_update_after_a_refresh() {
    let mut scene = RULES.deploy(History::Created, json!([marker_rule()])).await;
    scene.by_hand(json!([rule("markers", 9)]));
    scene.deployment.refresh().await;
    assert_has(&scene.edit_other().await.unwrap_err(), "would remove lifecycleConfiguration.rules[0].expirationInDays");
}

#[tokio::test]
async fn a_refresh_gives_a_write_only_value_only_to_its_own_entry() {
    for (id, is_kept) in [("scratch", false), ("markers", true)] {
        let mut scene = RULES.deploy(History::Created, json!([marker_rule()])).await;
        scene.by_hand(json!([{"Id": id, "Status": "Disabled"}]));
        scene.deployment.refresh().await;

        let inputs = super::json_of(checkpoint::inputs(&scene.deployment.state).unwrap().clone());
        assert_eq!(inputs.to_string().contains("expiredObjectDeleteMarker"), is_kept, "{inputs}");
    }
}

#[tokio::test]
async fn an_issuer_that_an_update_without_a_write_has_stored_does_not_get_the_secret() {
    let mut scene = ACTIONS.deploy(History::Created, json!([login("ours", "t")])).await;
    scene.by_hand(json!([login("theirs", "t")]));
    scene.deployment.set(ACTIONS.other, json!("v1"));
    scene.edit_other().await.unwrap();
    assert!(scene.deployment.cloud.patches().is_empty());

    assert_has(&scene.edit_other().await.unwrap_err(), "issuer was changed");
}

#[tokio::test]
async fn an_ignored_issuer_does_not_get_the_secret_of_an_edited_list() {
    for ignored in ["defaultActions[0]", "defaultActions[*].authenticateOidcConfig.issuer"] {
        let mut scene = ACTIONS.deploy(History::Created, json!([login("ours", "t"), forward("blue")])).await;
        scene.deployment.ignore_changes = vec![ignored.to_owned()];
        scene.by_hand(json!([login("theirs", "t"), forward("blue")]));
        assert_has(&scene.edit(json!([login("ours", "t"), forward("green")])).await.unwrap_err(), "issuer was changed");
    }
}

#[tokio::test]
async fn an_untouched_list_is_sent_as_the_program_has_it() {
    let old_versions = json!({"Id": "old", "Status": "Enabled", "NoncurrentVersionExpirationInDays": 30});
    let newer_form = with(&old_versions, &json!({"NoncurrentVersionExpiration": {"NoncurrentDays": 30}}));
    for (list, entries, read) in [
        (RULES, json!([old_versions]), json!([newer_form])),
        (RULES, json!([lookalike(1), lookalike(2)]), json!([lookalike(1), lookalike(2)])),
        (ACTIONS, json!([login("https://Example.com", "t")]), json!([login("https://example.com/", "t")])),
    ] {
        for history in [History::Created, History::Switched] {
            let mut scene = list.deploy_read_as(history, entries.clone(), &read).await;
            assert_eq!(scene.edit_other().await, Ok(entries.clone()), "{history:?}");
            scene.assert_quiet();
        }
    }
}
