//! An edit of one tag or index sends the others as AWS has them. Other lists stop.

use metadata::model::Type;
use serde_json::{Value as Json, json};

use super::{Deployment, HISTORIES, History, List, Scene, assert_has, json_of, with};
use crate::support::deployment::NOTHING;
use crate::support::fake_cloud::Outcome;
use crate::support::models::{self, list, object, paths, prop};

const TAGS: List = List { token: "iam:Role", pointer: "/Tags", other: "/Description" };
const INDEXES: List = List { token: "dynamodb:Table", pointer: "/GlobalSecondaryIndexes", other: "/TableClass" };

fn tags(entries: &[(&str, &str)]) -> Json {
    entries.iter().map(|(key, value)| json!({"Key": key, "Value": value})).collect()
}

fn release(commit: &str, owner: Option<&str>) -> Json {
    tags(&Vec::from_iter([("commit", commit)].into_iter().chain(owner.map(|owner| ("owner", owner)))))
}

fn index(name: &str, reads: u32, writes: u32) -> Json {
    json!({
        "IndexName": name,
        "KeySchema": [{"AttributeName": name, "KeyType": "HASH"}],
        "Projection": {"ProjectionType": "ALL"},
        "ProvisionedThroughput": {"ReadCapacityUnits": reads, "WriteCapacityUnits": writes},
    })
}

/// The drift job fails, and `up --refresh` restores the program's list.
async fn assert_is_drift(scene: &mut Scene) {
    let program = scene.list.program(&scene.entries, scene.revision);
    assert_eq!(json_of(scene.deployment.inputs()), program);
    assert_eq!(scene.deployment.plan(&program), NOTHING);

    scene.deployment.refresh().await;
    assert_ne!(scene.deployment.plan(&program), NOTHING);
    assert_eq!(scene.edit(scene.entries.clone()).await, Ok(scene.entries.clone()));
    scene.deployment.refresh().await;
    assert_eq!(scene.deployment.plan(&program), NOTHING);
}

#[tokio::test]
async fn a_changed_or_removed_tag_stays_through_releases_until_a_refresh() {
    let nested = List { token: "route53:HostedZone", pointer: "/HostedZoneTags", other: "/HostedZoneConfig/Comment" };
    for (list, owner) in [TAGS, nested].into_iter().flat_map(|list| [(list, Some("ops")), (list, None)]) {
        for (history, is_stored) in HISTORIES.into_iter().flat_map(|history| [(history, false), (history, true)]) {
            let mut scene = list.deploy(history, release("1", Some("dev"))).await;
            scene.by_hand(release("1", owner));
            if is_stored {
                scene.edit_other().await.unwrap();
            }
            for commit in ["2", "3"] {
                assert_eq!(scene.edit(release(commit, Some("dev"))).await, Ok(release(commit, owner)), "{history:?}");
                assert!(!["__lastWrite", "__ignored"].iter().any(|key| has_owner(&scene, key)), "{history:?}");
            }
            assert_eq!(scene.edit_other().await, Ok(release("3", owner)));
            scene.assert_quiet();
            assert_is_drift(&mut scene).await;
        }
    }
}

fn has_owner(scene: &Scene, key: &str) -> bool {
    scene.deployment.state.get(key).is_some_and(|record| {
        record.any(&|part| part.as_str().is_some_and(|text| text == "owner" || text.to_lowercase().contains("tags")))
    })
}

#[tokio::test]
async fn a_kept_tag_stands_beside_added_ones_and_beside_the_removal_of_every_other() {
    let mut scene = TAGS.deploy(History::Created, release("1", Some("dev"))).await;
    scene.by_hand(tags(&[("commit", "1"), ("cost", "7")]));
    assert_eq!(scene.edit(release("2", Some("dev"))).await, Ok(tags(&[("commit", "2"), ("cost", "7")])));
    assert_is_drift(&mut scene).await;

    scene.by_hand(release("2", None));
    assert_eq!(scene.edit(tags(&[("owner", "dev")])).await, Ok(Json::Null));
    assert_eq!(scene.edit_other().await, Ok(Json::Null));
    assert_is_drift(&mut scene).await;
}

#[tokio::test]
async fn an_edited_tag_is_sent_whatever_someone_has_done_to_it() {
    for owner in [Some("ops"), None] {
        let mut scene = TAGS.deploy(History::Created, release("1", Some("dev"))).await;
        scene.by_hand(release("1", owner));
        assert_eq!(scene.edit(release("2", Some("web"))).await, Ok(release("2", Some("web"))));
    }
}

#[tokio::test]
async fn a_tag_that_aws_did_not_apply_is_sent_again() {
    let mut scene = TAGS.deploy_read_as(History::Created, release("1", Some("dev")), &release("1", None)).await;
    assert_eq!(scene.edit(release("2", Some("dev"))).await, Ok(release("2", Some("dev"))));
}

#[tokio::test]
async fn a_stale_read_after_the_write_does_not_make_a_kept_tag_unapplied() {
    let mut scene = TAGS.deploy(History::Created, release("1", Some("dev"))).await;
    scene.by_hand(release("1", Some("ops")));
    let stale = scene.deployment.model();
    scene.entries = release("2", Some("dev"));
    scene.deployment.update_to(&TAGS.program(&scene.entries, 0), &stale).await;

    assert_eq!(scene.edit_other().await, Ok(release("2", Some("ops"))));
    assert_eq!(scene.edit(release("3", Some("dev"))).await, Ok(release("3", Some("ops"))));
    assert_is_drift(&mut scene).await;
}

#[tokio::test]
async fn a_kept_secret_stays_secret() {
    let program = |commit: &str| json!({"tags": [{"key": "commit", "value": commit}, {"key": "owner", "value": {"$secret": "hunter22"}}]});
    let mut role = Deployment::deployed(TAGS.token, &program("1")).await;
    role.set("/Tags", release("1", Some("rotated")));
    assert_eq!(role.update(&program("2")).await.unwrap()["Tags"], release("2", Some("rotated")));
    let owner = &role.state["tags"].unsecret().as_array().unwrap()[1];
    assert!(role.state["tags"].is_secret() || owner.contains_secret());
}

#[tokio::test]
async fn a_new_index_keeps_the_capacity_that_autoscaling_has_set() {
    let capacity = |reads: u32| json!({"ProvisionedThroughput": {"ReadCapacityUnits": reads, "WriteCapacityUnits": 5}});
    let program = |indexes: &Json, commit| {
        let model = with(&capacity(5), &json!({"GlobalSecondaryIndexes": indexes, "Tags": release(commit, None)}));
        (json_of(super::outputs(super::resource(INDEXES.token), &model)), model)
    };
    let (old, new) = (json!([index("a", 5, 5)]), json!([index("b", 5, 5), index("a", 5, 5)]));
    for history in HISTORIES {
        let (first, model) = program(&old, "1");
        let mut table = Deployment::new(history, INDEXES.token, &first, &model).await;
        table.set("/ProvisionedThroughput/ReadCapacityUnits", json!(900));
        table.set(INDEXES.pointer, json!([index("a", 400, 5)]));

        for commit in ["1", "2", "3"] {
            table.up(&program(&new, commit).0).await;
            assert_eq!(table.model()["GlobalSecondaryIndexes"], json!([index("b", 5, 5), index("a", 400, 5)]));
            assert_eq!(table.model()["ProvisionedThroughput"]["ReadCapacityUnits"], 900);
            assert_eq!(table.warnings(), "");
            assert!(!table.state.contains_key("__ignored"), "{history:?}");
        }

        table.refresh().await;
        let (last, model) = program(&new, "3");
        table.up(&last).await;
        assert_eq!(table.model(), model);
    }
}

#[tokio::test]
async fn an_edited_index_applies_and_stops_only_for_its_own_other_values() {
    let old = json!([index("a", 5, 5), index("b", 5, 5)]);
    let new = json!([index("a", 50, 5), index("b", 5, 5)]);
    for history in HISTORIES {
        let mut scene = INDEXES.deploy(history, old.clone()).await;
        scene.by_hand(json!([index("a", 400, 5), index("b", 300, 5)]));
        assert_eq!(scene.edit(new.clone()).await, Ok(json!([index("a", 50, 5), index("b", 300, 5)])));
        assert_is_drift(&mut scene).await;

        let mut scene = INDEXES.deploy(history, old.clone()).await;
        scene.by_hand(json!([index("a", 5, 70), index("b", 300, 5)]));
        let error = scene.edit(new.clone()).await.unwrap_err();
        assert_has(&error, "`ignoreChanges`: `globalSecondaryIndexes[*].provisionedThroughput.writeCapacityUnits`");
        // A refresh would also reset the other index.
        assert_has(&error, "also reverts the changes in globalSecondaryIndexes");
        assert!(!error.contains("300"), "{error}");
    }
}

#[tokio::test]
async fn an_index_that_someone_has_deleted_or_added_still_stops() {
    let old = json!([index("a", 5, 5), index("b", 5, 5)]);
    for (changed, named) in [
        (json!([old[0]]), "(indexName \"b\") was removed in AWS"),
        (json!([old[0], old[1], index("theirs", 1, 1)]), "would remove items"),
    ] {
        let mut scene = INDEXES.deploy(History::Created, old.clone()).await;
        scene.by_hand(changed);
        assert_has(&scene.edit(json!([old[0], old[1], index("c", 5, 5)])).await.unwrap_err(), named);
    }
}

#[tokio::test]
async fn a_kept_item_outlasts_the_retry_and_the_revert_of_a_failed_update() {
    let (a, scaled, b) = (index("a", 5, 5), index("a", 400, 5), index("b", 5, 5));
    let (dev, ops) = (Some("dev"), Some("ops"));
    for (list, old, changed, new, expected) in [
        (INDEXES, json!([a]), json!([scaled]), json!([a, b]), json!([scaled, b])),
        (TAGS, release("1", dev), release("1", ops), release("2", dev), release("2", ops)),
    ] {
        for (outcome, last, result) in [
            (Outcome::FailsAfterEffect, &new, &expected),
            (Outcome::FailsAfterEffect, &old, &changed),
            (Outcome::LandsLate, &new, &expected),
        ] {
            let mut scene = list.deploy(History::Created, old.clone()).await;
            scene.by_hand(changed.clone());
            scene.deployment.aws().outcome = outcome;
            scene.deployment.up(&list.program(&new, 0)).await;

            scene.deployment.aws().outcome = Outcome::Succeeds;
            assert_eq!(scene.edit(last.clone()).await.as_ref(), Ok(result));
            assert_eq!(scene.edit_other().await.as_ref(), Ok(result));
            assert_is_drift(&mut scene).await;
        }
    }
}

/// No real type has such a tag.
#[tokio::test]
async fn an_item_with_a_write_only_value_still_stops() {
    let thing = models::resource(|model| {
        let tag = object(model, ["key", "value", "note"].map(|name| prop(name, Type::String)));
        model.properties = vec![prop("name", Type::String), prop("tags", list(tag))];
        (model.primary_identifier, model.write_only) = (paths(&["name"]), paths(&["tags/*/note"]));
    });
    let program = |commit: &str| json!({"name": "a", "tags": [{"key": "commit", "value": commit}, {"key": "owner", "value": "dev", "note": "n"}]});
    let mut deployment = Deployment::undeployed(TAGS.token);
    deployment.resource_type = thing.into();
    deployment.create_to(&program("1"), &json!({"Name": "a", "Tags": release("1", Some("dev"))})).await;
    deployment.set("/Tags", release("1", Some("ops")));
    assert_has(&deployment.stopped(&program("2")).await, "tags[1].value (key \"owner\") is \"ops\" in AWS");
}

#[tokio::test]
async fn items_that_depend_on_each_other_still_stop() {
    let weights = |blue: u32, green: u32| json!([{"TargetGroupIdentifier": "tg-blue", "Weight": blue}, {"TargetGroupIdentifier": "tg-green", "Weight": green}]);
    let lattice = List { token: "vpclattice:Listener", pointer: "/DefaultAction/Forward/TargetGroups", other: "/Name" };
    let forward = |blue: u32, green: u32| {
        let groups = json!([{"TargetGroupArn": "blue", "Weight": blue}, {"TargetGroupArn": "green", "Weight": green}]);
        json!([{"Type": "forward", "ForwardConfig": {"TargetGroups": groups}}])
    };
    let firewall = List { token: "wafv2:WebAcl", pointer: "/Rules", other: "/Description" };
    let rule =
        |name: &str, priority: u32, action: &str| json!({"Name": name, "Priority": priority, "Action": {action: {}}});
    for (list, old, changed, new, named) in [
        (lattice, weights(100, 0), weights(0, 100), weights(50, 0), "targetGroups[1].weight"),
        (super::ACTIONS, forward(100, 0), forward(0, 100), forward(50, 0), "targetGroups[1].weight"),
        (
            firewall,
            json!([rule("office", 20, "Allow")]),
            json!([rule("office", 1, "Allow")]),
            json!([rule("bots", 10, "Block"), rule("office", 20, "Allow")]),
            "rules[0].priority (name \"office\") is 1",
        ),
    ] {
        for history in HISTORIES {
            let mut scene = list.deploy(history, old.clone()).await;
            scene.by_hand(changed.clone());
            assert_has(&scene.edit(new.clone()).await.unwrap_err(), named);
        }
    }
}

#[tokio::test]
async fn tags_inside_an_item_of_another_list_still_stop() {
    let list = List { token: "dynamodb:GlobalTable", pointer: "/Replicas", other: "/BillingMode" };
    let replicas = |tags: Json| json!([{"Region": "us-east-1", "Tags": tags}]);
    let mut scene = list.deploy(History::Created, replicas(release("1", Some("dev")))).await;
    scene.by_hand(replicas(release("1", Some("ops"))));
    assert_has(&scene.edit(replicas(release("2", Some("dev")))).await.unwrap_err(), "is \"ops\" in AWS");
}
