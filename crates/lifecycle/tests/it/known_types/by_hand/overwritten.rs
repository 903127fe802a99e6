//! An update stops before it sends a changed list or document over someone's changes.

use serde_json::{Value as Json, json};

use super::{Deployment, HISTORIES, History, List, RULES, STRATEGY, assert_has, rule, with};

#[tokio::test]
async fn an_edited_list_stops_until_a_refresh_has_shown_the_change() {
    let provider = |name: &str, weight: u32| json!({"CapacityProvider": name, "Weight": weight});
    let based = |weight| json!([with(&provider("FARGATE", weight), &json!({"Base": 4}))]);
    let both = |weight| json!([provider("FARGATE", weight), provider("FARGATE_SPOT", 9)]);
    let (one, two) = (json!([rule("logs", 30)]), json!([rule("logs", 30), rule("tmp", 1)]));
    for (list, old, changed, new, named) in [
        (RULES, one.clone(), json!([rule("logs", 3650)]), two.clone(), "[0].expirationInDays (id \"logs\") is 3650"),
        (RULES, one, json!([{"Id": "logs", "Status": "Enabled"}]), two.clone(), "Days (id \"logs\") was removed"),
        (
            RULES,
            two,
            json!([rule("tmp", 1)]),
            json!([rule("logs", 30), rule("tmp", 2)]),
            "[0] (id \"logs\") was removed",
        ),
        (STRATEGY, json!([provider("FARGATE", 1)]), based(3), both(1), "capacityProviderStrategy[0].base is 4"),
    ] {
        for history in HISTORIES {
            let mut scene = list.deploy(history, old.clone()).await;
            scene.by_hand(changed.clone());
            assert_has(&scene.edit(new.clone()).await.unwrap_err(), named);

            scene.deployment.refresh().await;
            assert_eq!(
                scene.edit(new.clone()).await.map(|it| it.as_array().unwrap().len()),
                Ok(new.as_array().unwrap().len())
            );
        }
    }
}

#[tokio::test]
async fn drift_that_an_unrelated_update_has_stored_is_still_named() {
    for (changed, named) in [
        (json!([rule("logs", 3650), rule("tmp", 1)]), "is 3650"),
        (json!([rule("tmp", 1)]), "(id \"logs\") was removed"),
    ] {
        for history in HISTORIES {
            let mut scene = RULES.deploy(history, json!([rule("logs", 30), rule("tmp", 1)])).await;
            scene.by_hand(changed.clone());
            scene.edit_other().await.unwrap();
            scene.assert_quiet();

            assert_has(&scene.edit(json!([rule("logs", 30), rule("tmp", 2)])).await.unwrap_err(), named);
            let copied = Json::from_iter(changed.as_array().unwrap().iter().cloned().chain([rule("new", 2)]));
            assert_eq!(scene.edit(copied.clone()).await, Ok(copied));
        }
    }
}

#[tokio::test]
async fn the_value_of_an_entry_that_is_named_like_a_credential_is_hidden() {
    let list = List { token: "amplify:App", pointer: "/EnvironmentVariables", other: "/Description" };
    for (name, shown) in [("DB_PASSWORD", "is [secret]"), ("DB_HOST", "is \"real\"")] {
        let mut scene = list.deploy(History::Created, json!([{"Name": name, "Value": "unset"}])).await;
        scene.by_hand(json!([{"Name": name, "Value": "real"}]));
        let edit = scene.edit(json!([{"Name": name, "Value": "unset"}, {"Name": "A", "Value": "b"}])).await;
        assert_has(&edit.unwrap_err(), shown);
    }
}

#[tokio::test]
async fn a_planned_change_or_a_reordered_read_is_not_named() {
    let old = json!([rule("logs", 30), rule("tmp", 1)]);
    let raised = json!([rule("logs", 3650), rule("tmp", 1)]);
    let respelled = with(&rule("logs", 30), &json!({"ExpirationInDays": "30", "TagFilters": []}));
    for (read, new) in [
        (&raised, json!([rule("logs", 60), rule("tmp", 1)])),
        (&raised, json!([rule("logs", 3650), rule("tmp", 2)])),
        (&raised, json!([rule("tmp", 1)])),
        (&json!([rule("tmp", 1), respelled]), json!([rule("logs", 30), rule("tmp", 2)])),
    ] {
        let mut scene = RULES.deploy(History::Created, old.clone()).await;
        scene.by_hand(read.clone());
        scene.edit(new).await.unwrap();
        scene.assert_quiet();
    }
}

#[tokio::test]
async fn every_value_is_named() {
    let rules = |count: u32, days| Json::from_iter((0..count).map(|id| rule(&id.to_string(), days)));
    let mut scene = RULES.deploy(History::Created, rules(120, 30)).await;
    scene.by_hand(rules(120, 3650));
    assert_eq!(scene.edit(rules(121, 30)).await.unwrap_err().matches("is 3650").count(), 120);
}

#[tokio::test]
async fn the_plan_shows_the_removal_of_a_value_that_a_refresh_has_stored() {
    let provider = |name: &str, weight: u32| json!({"CapacityProvider": name, "Weight": weight});
    let mut deployment = Deployment::undeployed(STRATEGY.token);
    let model = |entries| with(&STRATEGY.model(&entries, 0), &json!({"PlatformVersion": "LATEST"}));
    let old = json!([provider("FARGATE", 1)]);
    deployment.create_to(&STRATEGY.program(&old, 0), &model(old.clone())).await;
    deployment.refresh_to(&model(json!([with(&old[0], &json!({"Base": 4}))]))).await;

    let removal = "Delete capacityProviderStrategy[0].base".to_owned();
    assert!(!deployment.plan(&STRATEGY.program(&json!([provider("FARGATE", 2)]), 0)).contains(&removal));
    let new = STRATEGY.program(&json!([provider("FARGATE", 1), provider("FARGATE_SPOT", 9)]), 0);
    let plan = deployment.plan(&new);
    let sent = deployment.update(&new).await.unwrap();
    assert_eq!(plan.contains(&removal), sent["CapacityProviderStrategy"][0].get("Base").is_none(), "{plan:?}");
}

#[tokio::test]
async fn a_value_in_the_place_of_a_secret_is_hidden() {
    let secret = |value: Json| json!({"$secret": value});
    let entry = |name: &str, value: Json| json!({"name": name, "value": value});
    let programs: [&dyn Fn(&str) -> Json; 3] = [
        &|text| json!([entry("a", secret(json!("hunter22"))), entry("b", json!(text))]),
        &|text| json!([secret(entry("a", json!("hunter22"))), entry("b", json!(text))]),
        &|text| secret(json!([entry("a", json!("hunter22")), entry("b", json!(text))])),
    ];
    for variables in programs {
        let program = |text| json!({"environmentVariables": variables(text)});
        let live = json!({"EnvironmentVariables": [{"Name": "a", "Value": "hunter22"}, {"Name": "b", "Value": "one"}]});
        let mut deployment = Deployment::new(History::Created, "amplify:App", &program("one"), &live).await;
        deployment.set("/EnvironmentVariables/0/Value", json!("rotated"));
        let error = deployment.stopped(&program("two")).await;
        assert_has(&error, "is [secret]");
        assert!(!error.contains("rotated") && !error.contains("hunter22"), "{error}");
    }
}

#[tokio::test]
async fn a_stop_names_the_path_to_ignore_and_that_keeps_the_value() {
    let (old, new) = (json!([rule("logs", 30)]), json!([rule("logs", 30), rule("tmp", 1)]));
    let path = "lifecycleConfiguration.rules[*].expirationInDays";
    let mut scene = RULES.deploy(History::Created, old.clone()).await;
    scene.by_hand(json!([rule("logs", 3650)]));
    assert_has(&scene.edit(new.clone()).await.unwrap_err(), &format!("list it in `ignoreChanges`: `{path}`."));
    scene.deployment.ignore_changes = vec![path.to_owned()];
    assert_eq!(scene.edit(new.clone()).await, Ok(json!([rule("logs", 3650), rule("tmp", 1)])));

    // No path keeps an item removed.
    let mut scene = RULES.deploy(History::Created, new).await;
    scene.by_hand(old);
    let error = scene.edit(json!([rule("logs", 60), rule("tmp", 1)])).await.unwrap_err();
    assert!(error.contains("was removed") && !error.contains("ignoreChanges"), "{error}");
}

#[tokio::test]
async fn a_stop_prints_no_command_that_would_scale_the_service_back() {
    let provider = |name: &str, weight: u32| json!({"capacityProvider": name, "weight": weight});
    let program = |strategy: Json| json!({"desiredCount": 2, "capacityProviderStrategy": strategy});
    let new = program(json!([provider("FARGATE", 1), provider("FARGATE_SPOT", 9)]));
    let added = json!([{"CapacityProvider": "FARGATE", "Weight": 1}, {"CapacityProvider": "theirs", "Weight": 1}]);
    for change in [json!([{"CapacityProvider": "FARGATE", "Weight": 3}]), added] {
        let mut service = Deployment::deployed(STRATEGY.token, &program(json!([provider("FARGATE", 1)]))).await;
        service.set(STRATEGY.pointer, change);
        assert_has(&service.stopped(&new).await, "pulumi up --refresh --target");

        service.set("/DesiredCount", json!(9));
        let error = service.stopped(&new).await;
        assert_has(&error, "also reverts the changes in desiredCount, so first list the values that must stay in");
        assert!(!error.contains("pulumi up --refresh"), "{error}");

        service.ignore_changes = vec!["desiredCount".to_owned()];
        assert_has(&service.stopped(&new).await, "pulumi up --refresh --target");
    }
}
