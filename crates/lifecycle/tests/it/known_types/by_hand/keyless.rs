//! A value that the program does not set stays with an edited entry of an unordered list, although that has no key.

use serde_json::{Value as Json, json};

use super::{HISTORIES, History, List, STRATEGY, Scene, assert_has, with};

const METHODS: List = List { token: "apigateway:Stage", pointer: "/MethodSettings", other: "/Description" };

fn provider(name: &str, weight: u32) -> Json {
    json!({"CapacityProvider": name, "Weight": weight})
}

fn method(verb: &str, path: &str, limit: u32) -> Json {
    json!({"HttpMethod": verb, "ResourcePath": path, "ThrottlingBurstLimit": limit})
}

fn extended(entries: &Json, index: usize, more: &Json) -> Json {
    let mut entries = entries.clone();
    entries[index] = with(&entries[index], more);
    entries
}

/// AWS has filled in a value, so that the state of a create knows the origins of the others.
async fn deploy(list: List, history: History, entries: &Json, has_origins: bool) -> Scene {
    let mut scene = list.deploy(history, entries.clone()).await;
    if has_origins {
        let filled = json!({"PlatformVersion": "LATEST", "CacheClusterSize": "0.5"});
        scene.deployment.state.clear();
        scene.deployment.create_to(&list.program(entries, 0), &with(&list.model(entries, 0), &filled)).await;
        assert!(scene.deployment.state.contains_key("__foreign"));
    }
    scene
}

fn histories() -> impl Iterator<Item = (History, bool)> {
    HISTORIES.into_iter().map(|history| (history, false)).chain([(History::Created, true)])
}

#[tokio::test]
async fn a_value_stays_through_an_edit_of_a_number_that_also_changes_the_length() {
    let (base, cached) = (json!({"Base": 4}), json!({"CachingEnabled": true}));
    let (steady, spot) = (|weight| provider("FARGATE", weight), provider("FARGATE_SPOT", 1));
    let others = [method("POST", "/a", 1), method("GET", "/b", 1)];
    for (list, old, foreign, new, index) in [
        (STRATEGY, json!([steady(1)]), &base, json!([steady(2), spot]), 0),
        (STRATEGY, json!([steady(1)]), &base, json!([spot, steady(2)]), 1),
        (STRATEGY, json!([steady(1), spot]), &base, json!([steady(2)]), 0),
        // No single string identifies this entry.
        (
            METHODS,
            json!([method("GET", "/a", 1), others[0], others[1]]),
            &cached,
            json!([method("PUT", "/a", 1), others[0], others[1], method("GET", "/a", 2)]),
            3,
        ),
    ] {
        for ((history, has_origins), is_refreshed) in histories().flat_map(|it| [(it, false), (it, true)]) {
            let mut scene = deploy(list, history, &old, has_origins).await;
            scene.by_hand(extended(&old, 0, foreign));
            if is_refreshed {
                scene.deployment.refresh().await;
            }
            let plan = scene.deployment.plan(&list.program(&new, 0));
            assert!(!plan.iter().any(|line| line.ends_with(".base") || line.ends_with(".cachingEnabled")), "{plan:?}");
            assert_eq!(scene.edit(new.clone()).await, Ok(extended(&new, index, foreign)), "{history:?}");

            // The write has not made it one of AWS's defaults, which go beside a change.
            let number = if foreign == &base { "Weight" } else { "ThrottlingBurstLimit" };
            let next = extended(&new, index, &json!({number: 7}));
            assert_eq!(scene.edit(next.clone()).await, Ok(extended(&next, index, foreign)), "{history:?}");
            scene.assert_quiet();
        }
    }
}

#[tokio::test]
async fn a_replaced_entry_passes_on_no_value() {
    let old = json!([provider("FARGATE", 1)]);
    let new = json!([provider("FARGATE_SPOT", 1), provider("own", 2)]);
    for (history, has_origins) in histories() {
        let mut scene = deploy(STRATEGY, history, &old, has_origins).await;
        scene.by_hand(extended(&old, 0, &json!({"Base": 4})));
        scene.deployment.refresh().await;
        assert_eq!(scene.edit(new.clone()).await, Ok(new.clone()));
    }
}

#[tokio::test]
async fn an_edit_of_a_string_that_also_changes_the_length_stops_until_it_is_split() {
    let logged = |path, level: &str| with(&method("GET", path, 1), &json!({"LoggingLevel": level}));
    let (old, cached) = (json!([logged("/a", "INFO"), logged("/b", "INFO")]), json!({"CachingEnabled": true}));
    let step = json!([logged("/a", "ERROR"), logged("/b", "INFO")]);
    let new = json!([logged("/a", "ERROR"), logged("/b", "INFO"), logged("/c", "INFO")]);
    for (history, has_origins) in histories() {
        let mut untouched = deploy(METHODS, history, &old, has_origins).await;
        assert_eq!(untouched.edit(new.clone()).await, Ok(new.clone()));

        let mut scene = deploy(METHODS, history, &old, has_origins).await;
        scene.by_hand(extended(&old, 0, &cached));
        scene.deployment.refresh().await;
        let error = scene.edit(new.clone()).await.unwrap_err();
        assert_has(&error, "methodSettings[0].cachingEnabled");
        assert_has(&error, "next step: deploy the edit in steps");

        scene.edit(step.clone()).await.unwrap();
        assert_eq!(scene.edit(new.clone()).await, Ok(extended(&new, 0, &cached)), "{history:?}");
    }
}

#[tokio::test]
async fn a_default_that_aws_adds_late_blocks_no_edit_after_a_refresh() {
    let logged = |path, level: &str| with(&method("GET", path, 1), &json!({"LoggingLevel": level}));
    let (old, default) = (json!([logged("/a", "INFO"), logged("/b", "INFO")]), json!({"CacheTtlInSeconds": 300}));
    for new in [
        json!([with(&old[0], &json!({"ThrottlingBurstLimit": 2})), old[1], logged("/c", "INFO")]),
        json!([logged("/a", "ERROR"), old[1], logged("/c", "INFO")]),
    ] {
        for (history, has_origins) in histories() {
            let mut scene = deploy(METHODS, history, &old, has_origins).await;
            scene.by_hand(extended(&extended(&old, 0, &default), 1, &default));
            scene.deployment.refresh().await;
            assert_eq!(scene.edit(new.clone()).await.unwrap()[2], new[2], "{history:?}");
        }
    }
}
