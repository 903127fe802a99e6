//! Updates under `ignoreChanges`. The provider applies the engine's rule again, so the tests pass the program as written.

use serde_json::{Value as Json, json};

use super::resource;
use crate::support::calls::diff;
use crate::support::deployment::{Deployment, History, NOTHING, with};
use crate::support::fake_cloud::{Outcome, service_error};
use crate::support::stored::{DiffRequest, Failure, checkpoint};
use crate::support::values::{props, urn};

type Entries<'a> = &'a [(&'a str, u32)];

/// A list whose entries have an identifier and an ignored number.
struct List {
    token: &'static str,
    ignored: &'static str,
    program: fn(Entries<'_>) -> Json,
    live: fn(Entries<'_>) -> Json,
}

fn each(entries: Entries<'_>, entry: fn(&str, u32) -> Json) -> Json {
    entries.iter().map(|(name, number)| entry(name, *number)).collect()
}

const INDEXES: List = List {
    token: "dynamodb:Table",
    ignored: "globalSecondaryIndexes[*].provisionedThroughput.readCapacityUnits",
    program: |it| {
        let index =
            |name: &str, units| json!({"indexName": name, "provisionedThroughput": {"readCapacityUnits": units}});
        json!({"globalSecondaryIndexes": each(it, index)})
    },
    live: |it| {
        let index =
            |name: &str, units| json!({"IndexName": name, "ProvisionedThroughput": {"ReadCapacityUnits": units}});
        json!({"GlobalSecondaryIndexes": each(it, index)})
    },
};

/// Ignores an object instead of a leaf.
const THROUGHPUT: List = List { ignored: "globalSecondaryIndexes[*].provisionedThroughput", ..INDEXES };

/// An inner list with an optional identifier.
const WEIGHTS: List = List {
    token: "elasticloadbalancingv2:Listener",
    ignored: "defaultActions[*].forwardConfig.targetGroups[*].weight",
    program: |it| {
        let groups = each(it, |name, weight| json!({"targetGroupArn": name, "weight": weight}));
        json!({"defaultActions": [{"type": "forward", "forwardConfig": {"targetGroups": groups}}]})
    },
    live: |it| {
        let groups = each(it, |name, weight| json!({"TargetGroupArn": name, "Weight": weight}));
        json!({"DefaultActions": [{"Type": "forward", "ForwardConfig": {"TargetGroups": groups}}]})
    },
};

/// An identifier that is not named like one.
const STRATEGY: List = List {
    token: "ecs:Service",
    ignored: "capacityProviderStrategy[*].weight",
    program: |it| json!({"capacityProviderStrategy": each(it, |name, weight| json!({"capacityProvider": name, "weight": weight}))}),
    live: |it| json!({"CapacityProviderStrategy": each(it, |name, weight| json!({"CapacityProvider": name, "Weight": weight}))}),
};

const LISTS: [List; 4] = [INDEXES, THROUGHPUT, WEIGHTS, STRATEGY];

impl List {
    /// Creates the resource with `written`, which then changes to `live` in AWS.
    async fn deployed(&self, written: Entries<'_>, live: Entries<'_>) -> Deployment {
        let mut deployment =
            Deployment::new(History::Created, self.token, &(self.program)(written), &(self.live)(written)).await;
        deployment.ignore_changes = vec![self.ignored.to_owned()];
        deployment.cloud.set((self.live)(live));
        deployment
    }
}

#[tokio::test]
async fn a_new_entry_gets_its_value_and_the_others_keep_those_of_aws() {
    for list in LISTS {
        for number in [5, 400] {
            let mut deployment = list.deployed(&[("a", 1), ("b", 5)], &[("a", 1), ("b", number)]).await;
            let program = (list.program)(&[("a", 2), ("b", 5), ("c", 7)]);
            let model = deployment.update(&program).await.unwrap();
            assert_eq!(model, (list.live)(&[("a", 1), ("b", number), ("c", 7)]), "{}", list.ignored);
            assert_eq!(deployment.take_warnings(), "", "{}", list.ignored);
            let passed = props((list.program)(&[("a", 1), ("b", 5), ("c", 7)]));
            assert_eq!(checkpoint::inputs(&deployment.state), Some(&passed));
            assert_eq!(deployment.plan(&program), NOTHING);
            deployment.refresh().await;
            assert_eq!(deployment.plan(&program), NOTHING);
        }
    }
}

#[tokio::test]
async fn an_unchanged_list_keeps_the_values_of_aws_when_the_entry_around_it_changes() {
    let (written, live) = ([("a", 1), ("b", 5)], [("a", 1), ("b", 400)]);
    let mut deployment = WEIGHTS.deployed(&written, &live).await;
    let (mut program, mut expected) = ((WEIGHTS.program)(&written), (WEIGHTS.live)(&live));
    program["defaultActions"][0]["order"] = json!(2);
    expected["DefaultActions"][0]["Order"] = json!(2);
    assert_eq!(deployment.update(&program).await.unwrap(), expected);
}

#[tokio::test]
async fn a_value_that_the_engine_copies_to_another_entry_is_not_sent() {
    let written = [("a", 1), ("b", 2)];
    for list in LISTS {
        for (edit, expected) in [
            (&[("b", 2)][..], &[("b", 400)][..]),
            (&[("b", 2), ("a", 1), ("c", 3)], &[("b", 400), ("a", 1), ("c", 3)]),
            // The plan shows the new entry with the value of its position.
            (&[("c", 3), ("a", 1), ("b", 2)], &[("c", 1), ("a", 1), ("b", 400)]),
        ] {
            let mut deployment = list.deployed(&written, &[("a", 1), ("b", 400)]).await;
            let program = (list.program)(edit);
            assert_eq!(deployment.update(&program).await.unwrap(), (list.live)(expected), "{}", list.ignored);
            let warnings = deployment.take_warnings();
            assert!(
                warnings.contains("although the plan showed another")
                    && warnings.replace("\n  ", " ").lines().count() == 1,
                "{warnings}"
            );
            assert_eq!(deployment.plan(&program), NOTHING);
        }
    }
}

#[tokio::test]
async fn a_renamed_entry_stops_the_update_until_a_refresh_has_its_value() {
    for list in [INDEXES, WEIGHTS] {
        let program = (list.program)(&[("a", 1), ("c", 5)]);
        let mut deployment = list.deployed(&[("a", 1), ("b", 5)], &[("a", 9), ("b", 5)]).await;
        assert_eq!(deployment.update(&program).await.unwrap(), (list.live)(&[("a", 9), ("c", 5)]));
        assert_eq!(deployment.take_warnings(), "");

        let mut deployment = list.deployed(&[("a", 1), ("b", 5)], &[("a", 1), ("b", 400)]).await;
        let Err(Failure::Refused { message, .. }) = deployment.update(&program).await else { panic!("{}", list.token) };
        assert!(message.contains("an ignored value in") && message.contains("up --refresh --target"), "{message}");
        assert!(deployment.cloud.patches().is_empty());
        deployment.refresh().await;
        assert_eq!(deployment.update(&program).await.unwrap(), (list.live)(&[("a", 1), ("c", 400)]));

        // The read of another update stores the value in the outputs, but not in the inputs.
        let mut deployment = list.deployed(&[("a", 1), ("b", 5)], &[("a", 1), ("b", 400)]).await;
        let tags = json!({"tags": [{"key": "k", "value": "v"}]});
        deployment.update(&with(&(list.program)(&[("a", 1), ("b", 5)]), &tags)).await.unwrap();
        assert!(deployment.stopped(&with(&program, &tags)).await.contains("an ignored value in"), "{}", list.token);
        deployment.refresh().await;
        deployment.update(&with(&program, &tags)).await.unwrap();
    }
}

#[tokio::test]
async fn a_renamed_entry_does_not_stop_at_an_ignored_default() {
    let list = List {
        ignored: "globalSecondaryIndexes[*].provisionedThroughput",
        live: |it| {
            let throughput = |units| json!({"ReadCapacityUnits": units, "WriteCapacityUnits": 0});
            let mut live = (INDEXES.live)(it);
            for (index, (_, units)) in live["GlobalSecondaryIndexes"].as_array_mut().unwrap().iter_mut().zip(it) {
                index["ProvisionedThroughput"] = throughput(units);
            }
            live
        },
        ..INDEXES
    };
    let mut deployment = list.deployed(&[("a", 1), ("b", 5)], &[("a", 1), ("b", 5)]).await;
    let model = deployment.update(&(list.program)(&[("a", 1), ("c", 5)])).await.unwrap();
    assert_eq!(model["GlobalSecondaryIndexes"][1]["IndexName"], "c");
}

#[tokio::test]
async fn the_retry_of_a_failed_update_keeps_the_value_of_aws() {
    for list in LISTS {
        let mut deployment = list.deployed(&[("a", 5)], &[("a", 400)]).await;
        deployment.cloud.with(|script| script.outcome = Outcome::FailsAfterEffect);
        deployment.update(&(list.program)(&[("a", 5), ("b", 1)])).await.unwrap_err();
        deployment.cloud.set((list.live)(&[("a", 500), ("b", 1)]));
        let model = deployment.update(&(list.program)(&[("a", 5), ("b", 1), ("c", 2)])).await.unwrap();
        assert_eq!(model, (list.live)(&[("a", 500), ("b", 1), ("c", 2)]), "{}", list.ignored);
    }
}

#[tokio::test]
async fn a_refresh_keeps_the_order_of_entries_with_unique_identifiers() {
    let endpoints = List {
        token: "vpclattice:Listener",
        ignored: "defaultAction.forward.targetGroups[*].weight",
        program: |it| {
            let groups = each(it, |name, weight| json!({"targetGroupIdentifier": name, "weight": weight}));
            json!({"defaultAction": {"forward": {"targetGroups": groups}}})
        },
        live: |it| {
            let groups = each(it, |name, weight| json!({"TargetGroupIdentifier": name, "Weight": weight}));
            json!({"DefaultAction": {"Forward": {"TargetGroups": groups}}})
        },
    };
    let written = [("blue", 100), ("green", 0)];
    for list in [WEIGHTS, endpoints] {
        for (green, blue) in [(90, 10), (100, 0)] {
            let mut deployment = list.deployed(&written, &[("green", green), ("blue", blue)]).await;
            deployment.refresh().await;
            let refreshed = props((list.program)(&[("blue", blue), ("green", green)]));
            assert_eq!(checkpoint::inputs(&deployment.state), Some(&refreshed));
            assert_eq!(deployment.plan(&(list.program)(&written)), NOTHING);
        }
    }
}

#[tokio::test]
async fn a_shared_identifier_pairs_no_entries_in_a_refresh() {
    let mut deployment = WEIGHTS.deployed(&[("a", 1), ("b", 2), ("b", 3)], &[("b", 3), ("c", 4), ("b", 5)]).await;
    deployment.refresh().await;
    let refreshed = props((WEIGHTS.program)(&[("c", 4), ("b", 3), ("b", 5)]));
    assert_eq!(checkpoint::inputs(&deployment.state), Some(&refreshed));
}

#[tokio::test]
async fn a_value_below_a_new_object_is_sent() {
    let mut deployment = Deployment::new(History::Created, "s3:Bucket", &json!({}), &json!({})).await;
    deployment.ignore_changes = vec!["objectLockConfiguration.rule.defaultRetention.days".to_owned()];
    let program = json!({"objectLockConfiguration": {"rule": {"defaultRetention": {"days": 5}}}});
    let expected = json!({"ObjectLockConfiguration": {"Rule": {"DefaultRetention": {"Days": 5}}}});
    assert_eq!(deployment.update(&program).await.unwrap(), expected);
}

/// The program had reordered the list, which caused no update, so the checkpoint has the earlier order.
#[tokio::test]
async fn values_are_not_copied_from_a_checkpoint_in_another_order() {
    let written = [("a", 1), ("b", 2)];
    let deployment = INDEXES.deployed(&written, &written).await;
    let news = props((INDEXES.program)(&[("b", 2), ("a", 1)]));
    let request = DiffRequest {
        id: "a".to_owned(),
        urn: urn("thing"),
        olds: deployment.state.clone(),
        old_inputs: Some(news.clone()),
        news,
        ignore_changes: deployment.ignore_changes.clone(),
    };
    assert!(diff(resource(INDEXES.token), &request).detailed.is_empty());
}

#[tokio::test]
async fn an_ignored_secret_stays_marked_when_the_value_of_aws_is_sent() {
    let program = |names: &[&str]| {
        let entry = |name: &&str| json!({"key": name, "value": {"$secret": "first"}});
        json!({"targetGroupAttributes": Json::from_iter(names.iter().map(entry))})
    };
    let live = json!({"TargetGroupAttributes": [{"Key": "a", "Value": "first"}]});
    let mut deployment =
        Deployment::new(History::Created, "elasticloadbalancingv2:TargetGroup", &program(&["a"]), &live).await;
    deployment.ignore_changes = vec!["targetGroupAttributes[*].value".to_owned()];
    deployment.set("/TargetGroupAttributes/0/Value", "canary".into());
    let model = deployment.update(&program(&["a", "b"])).await.unwrap();
    assert_eq!(
        model["TargetGroupAttributes"],
        json!([{"Key": "a", "Value": "canary"}, {"Key": "b", "Value": "first"}])
    );
    // `Debug` hides exactly the marked values.
    assert!(!format!("{:?} {}", deployment.state, deployment.take_warnings()).contains("canary"));
}

#[tokio::test]
async fn an_ignored_value_in_a_policy_causes_no_warning() {
    let policy =
        |version: &str, action: &str| json!({"Version": version, "Statement": [{"Effect": "Allow", "Action": action}]});
    let (old, live) =
        (json!({"assumeRolePolicyDocument": policy("1", "a")}), json!({"AssumeRolePolicyDocument": policy("1", "a")}));
    let mut deployment = Deployment::new(History::Created, "iam:Role", &old, &live).await;
    deployment.ignore_changes = vec!["assumeRolePolicyDocument.Version".to_owned()];
    deployment.set("/AssumeRolePolicyDocument/Version", "2".into());
    let model = deployment.update(&json!({"assumeRolePolicyDocument": policy("1", "b")})).await.unwrap();
    assert_eq!(
        (model, deployment.take_warnings()),
        (json!({"AssumeRolePolicyDocument": policy("2", "b")}), String::new())
    );
}

#[tokio::test]
async fn success_is_checked_against_the_ignored_values_of_the_last_patch() {
    let mut deployment = STRATEGY.deployed(&[("a", 5)], &[("a", 400)]).await;
    let error = service_error("ValidationException", "no such path");
    deployment.cloud.with(|script| script.update_error = Some((error, true)));
    deployment.respell(|model| {
        // Another tool writes during the first request, which AWS then rejects.
        if model["CapacityProviderStrategy"][0]["Weight"] == 400 {
            *model = (STRATEGY.live)(&[("a", 500)]);
        }
    });

    let model = deployment.update(&(STRATEGY.program)(&[("a", 5), ("b", 1)])).await.unwrap();
    assert_eq!(model, (STRATEGY.live)(&[("a", 500), ("b", 1)]));
    assert_eq!(deployment.take_warnings(), "");
}

#[tokio::test]
async fn a_value_that_was_removed_in_aws_stays_out_of_a_resent_list() {
    let program = |priority: u32| {
        let login =
            json!({"type": "authenticate-oidc", "authenticateOidcConfig": {"clientId": "c", "clientSecret": "s"}});
        json!({"priority": priority, "actions": [login, {"type": "forward", "targetGroupArn": "blue"}]})
    };
    let login = json!({"Type": "authenticate-oidc", "AuthenticateOidcConfig": {"ClientId": "c"}});
    let live = json!({"Priority": 1, "Actions": [login, {"Type": "forward", "TargetGroupArn": "blue"}]});
    let groups = json!([{"TargetGroupArn": "green", "Weight": 100}, {"TargetGroupArn": "blue", "Weight": 0}]);
    let shifted = json!({"Type": "forward", "ForwardConfig": {"TargetGroups": groups}});

    for ignored in ["actions", "actions[1]", "actions[*].targetGroupArn"] {
        let mut deployment =
            Deployment::new(History::Created, "elasticloadbalancingv2:ListenerRule", &program(1), &live).await;
        deployment.ignore_changes = vec![ignored.to_owned()];
        deployment.cloud.with(|script| script.hidden = vec!["/Actions/0/AuthenticateOidcConfig/ClientSecret"]);
        deployment.set("/Actions", json!([login, shifted]));
        for priority in 2..7 {
            if priority == 5 {
                deployment.refresh().await;
            }
            let actions = &deployment.update(&program(priority)).await.unwrap()["Actions"];
            assert_eq!(actions[1], shifted, "{ignored} {priority}");
            assert_eq!(actions[0]["AuthenticateOidcConfig"]["ClientSecret"], "s");
            assert_eq!(deployment.take_warnings(), "", "{ignored} {priority}");
        }
    }
}

#[tokio::test]
async fn edits_of_a_list_send_an_absent_ignored_value_only_if_aws_never_returned_it() {
    let entries = [("a", 5), ("b", 1), ("c", 2), ("d", 3), ("e", 4)];
    let program =
        |length: usize, count: u32| with(&(STRATEGY.program)(&entries[..length]), &json!({"desiredCount": count}));
    let lose_weight: fn(&mut Json) = |model| model["CapacityProviderStrategy"][0] = json!({"CapacityProvider": "a"});

    for was_returned in [true, false] {
        let mut live = with(&(STRATEGY.live)(&entries[..1]), &json!({"DesiredCount": 1}));
        if !was_returned {
            lose_weight(&mut live);
        }
        let mut deployment = Deployment::new(History::Created, STRATEGY.token, &program(1, 1), &live).await;
        deployment.ignore_changes = vec![STRATEGY.ignored.to_owned()];
        deployment.respell(lose_weight);
        deployment.cloud.set(live);

        for (length, count) in [(2, 1), (3, 1), (4, 2), (5, 2)] {
            match length {
                4 => _ = deployment.update(&program(3, count)).await.unwrap(),
                5 => {
                    deployment.cloud.with(|script| script.outcome = Outcome::FailsAfterEffect);
                    deployment.update(&program(3, count)).await.unwrap_err();
                }
                _ => {}
            }
            let model = deployment.update(&program(length, count)).await.unwrap();
            assert_eq!(model["CapacityProviderStrategy"][0].get("Weight").is_none(), was_returned, "{length}");
        }
    }
}
