//! A value that the program does not set stays with its entry when the list is edited.

use serde_json::{Value as Json, json};

use super::{BEHAVIORS, COLUMNS, ERROR_PAGES, EXITS, HISTORIES, History, assert_has, with};

fn behavior(path: &str, origin: &str) -> Json {
    json!({"PathPattern": path, "TargetOriginId": origin, "ViewerProtocolPolicy": "allow-all"})
}

fn page(code: u32, path: &str) -> Json {
    json!({"ErrorCode": code, "ResponsePagePath": path})
}

fn exit(code: &str, reason: &str) -> Json {
    json!({"Action": "RETRY", "OnExitCode": code, "OnReason": reason})
}

/// The list with more properties in one entry.
fn extended(entries: &Json, index: usize, more: &Json) -> Json {
    let mut entries = entries.clone();
    entries[index] = with(&entries[index], more);
    entries
}

#[tokio::test]
async fn a_foreign_value_follows_its_entry() {
    let (signed, status) = (json!({"TrustedKeyGroups": ["k"]}), json!({"OnStatusReason": "Host*"}));
    let (paid, public) = (behavior("/paid/*", "a"), behavior("/public/*", "a"));
    let secure = with(&paid, &json!({"ViewerProtocolPolicy": "https-only"}));
    for (list, old, foreign, new, index) in [
        (BEHAVIORS, json!([paid]), &signed, json!([public, secure]), 1),
        (BEHAVIORS, json!([paid]), &signed, json!([behavior("/paid/*", "b"), public]), 0),
        (BEHAVIORS, json!([paid, behavior("/public/*", "b")]), &signed, json!([behavior("/paid/*", "b"), public]), 0),
        // An entry that is renamed in place keeps its values, also when the list grows.
        (BEHAVIORS, json!([paid]), &signed, json!([behavior("/premium/*", "a")]), 0),
        (BEHAVIORS, json!([paid]), &signed, json!([behavior("/premium/*", "a"), public]), 0),
        (EXITS, json!([exit("137", "a")]), &status, json!([exit("1", "b"), exit("137", "c")]), 1),
    ] {
        for (history, is_refreshed) in HISTORIES.into_iter().flat_map(|history| [(history, false), (history, true)]) {
            let mut scene = list.deploy(history, old.clone()).await;
            scene.by_hand(extended(&old, 0, foreign));
            if is_refreshed {
                scene.deployment.refresh().await;
            }
            assert_eq!(scene.edit(new.clone()).await, Ok(extended(&new, index, foreign)), "{history:?}");
            scene.assert_quiet();
        }
    }
}

#[tokio::test]
async fn a_comment_stays_with_a_column_whose_name_aws_respells() {
    let columns = |names: &[&str]| Json::from_iter(names.iter().map(|name| json!({"Name": name, "Type": "string"})));
    let (read, comment) = (columns(&["userid", "eventtime"]), json!({"Comment": "UTC"}));
    for (new, index) in [(columns(&["userId", "country", "eventTime"]), 2), (columns(&["eventTime", "userId"]), 0)] {
        let mut scene = COLUMNS.deploy_read_as(History::Created, columns(&["userId", "eventTime"]), &read).await;
        scene.by_hand(extended(&read, 1, &comment));
        assert_eq!(scene.edit(new.clone()).await, Ok(extended(&new, index, &comment)));
    }
}

#[tokio::test]
async fn an_unclear_edit_stops_only_for_a_foreign_value() {
    for (list, old, foreign, new, named) in [
        (
            ERROR_PAGES,
            json!([page(403, "/a"), page(404, "/b")]),
            json!({"ErrorCachingMinTTL": 77}),
            json!([page(404, "/a"), page(403, "/b")]),
            "customErrorResponses[1].errorCachingMinTtl",
        ),
        (
            EXITS,
            json!([exit("1", "a"), exit("137", "b")]),
            json!({"OnStatusReason": "Host*"}),
            json!([exit("1", "a"), exit("2", "b"), exit("137", "c")]),
            "evaluateOnExit[1].onStatusReason",
        ),
        (
            BEHAVIORS,
            json!([behavior("/a", "a"), behavior("/b", "b"), behavior("/c", "c")]),
            json!({"TrustedKeyGroups": ["k"]}),
            json!([behavior("/c", "c"), behavior("/d", "d")]),
            "cacheBehaviors[1].trustedKeyGroups",
        ),
    ] {
        for history in HISTORIES {
            let mut untouched = list.deploy(history, old.clone()).await;
            assert_eq!(untouched.edit(new.clone()).await, Ok(new.clone()));
            untouched.assert_quiet();

            let mut scene = list.deploy(history, old.clone()).await;
            let adopted = scene.by_hand(extended(&old, 1, &foreign));
            assert_has(&scene.edit(new.clone()).await.unwrap_err(), &format!("{named} was set outside"));
            scene.deployment.refresh().await;
            assert_has(&scene.edit(new.clone()).await.unwrap_err(), named);

            scene.edit(adopted).await.unwrap();
            assert_eq!(scene.edit(new.clone()).await, Ok(new.clone()));
        }
    }
}

#[tokio::test]
async fn an_unclear_edit_goes_on_if_every_entry_has_the_same_foreign_value() {
    let cached = |code, path| with(&page(code, path), &json!({"ErrorCachingMinTTL": 77}));
    for history in HISTORIES {
        let mut scene = ERROR_PAGES.deploy(history, json!([page(403, "/a"), page(404, "/b")])).await;
        scene.by_hand(json!([cached(403, "/a"), cached(404, "/b")]));
        let edited = scene.edit(json!([page(404, "/a"), page(403, "/b")])).await;
        assert_eq!(edited, Ok(json!([cached(404, "/a"), cached(403, "/b")])), "{history:?}");
    }
}

#[tokio::test]
async fn a_stop_blames_no_one_for_a_value_of_unknown_origin() {
    let api = with(&behavior("/api/*", "a"), &json!({"AllowedMethods": ["GET", "HEAD", "PUT"]}));
    for (list, old, default, new, step) in [
        (
            BEHAVIORS,
            json!([api, behavior("/static/*", "a")]),
            json!({"AllowedMethods": ["GET", "HEAD"]}),
            json!([behavior("/img/*", "a"), api]),
            json!([api]),
        ),
        (
            ERROR_PAGES,
            json!([page(403, "/a"), page(404, "/b")]),
            json!({"ErrorCachingMinTTL": 10}),
            json!([page(404, "/a"), page(403, "/b")]),
            json!([page(403, "/a")]),
        ),
    ] {
        for history in [History::Switched, History::Imported] {
            let mut scene = list.deploy_read_as(history, old.clone(), &extended(&old, 1, &default)).await;
            let error = scene.edit(new.clone()).await.unwrap_err();
            assert_has(&error, "may be AWS's default");
            assert_has(&error, "next step: deploy the edit in steps");
            assert!(!error.contains("outside the program"), "{error}");

            scene.edit(step.clone()).await.unwrap();
            scene.edit(new.clone()).await.unwrap();
        }
    }
}

#[tokio::test]
async fn a_stop_says_that_a_value_was_set_if_the_state_shows_it() {
    let (old, default) = (json!([page(403, "/a"), page(404, "/b")]), json!({"ErrorCachingMinTTL": 10}));
    let read = extended(&extended(&old, 0, &default), 1, &default);
    let mut scene = ERROR_PAGES.deploy_read_as(History::Created, old, &read).await;
    scene.by_hand(extended(&read, 1, &json!({"ErrorCachingMinTTL": 77})));
    scene.deployment.refresh().await;

    let error = scene.edit(json!([page(404, "/a"), page(403, "/b")])).await.unwrap_err();
    assert_has(&error, "[1].errorCachingMinTtl was set outside the program");
}

#[tokio::test]
async fn defaults_do_not_stop_an_unclear_edit() {
    let default = json!({"ErrorCachingMinTTL": 10});
    let one = json!([page(403, "/a")]);
    let two = json!([page(403, "/a"), page(404, "/b")]);
    for (old, read) in
        [(&one, extended(&one, 0, &default)), (&two, extended(&extended(&two, 0, &default), 1, &default))]
    {
        for history in HISTORIES {
            let mut scene = ERROR_PAGES.deploy_read_as(history, old.clone(), &read).await;
            let sent = scene.edit(json!([page(404, "/a"), page(403, "/b")])).await.unwrap();
            assert_eq!(sent[0]["ErrorCode"], 404);
            scene.assert_quiet();
        }
    }
}
