//! Numbers whose unit someone has changed, and the reverse.

use serde_json::{Value as Json, json};

use super::{Case, WRITERS, case};

fn access(number: u32, unit: &str) -> Json {
    json!({"AccessTokenValidity": number, "TokenValidityUnits": {"AccessToken": unit}})
}

fn ttl(number: u32, unit: &str) -> Json {
    json!({"OnlineStoreConfig": {"TtlDuration": {"Value": number, "Unit": unit}}})
}

/// Someone has changed the lifetimes of both tokens.
fn client() -> Case {
    let drift = json!({"AccessTokenValidity": 1, "IdTokenValidity": 2, "TokenValidityUnits": {"AccessToken": "hours", "IdToken": "hours"}});
    let id_token = json!({"IdTokenValidity": 20, "TokenValidityUnits": {"IdToken": "minutes"}});
    case("cognito:UserPoolClient", access(30, "minutes")).setting(id_token).drifted(drift)
}

#[tokio::test]
async fn edit_of_a_number_or_its_unit_sends_both() {
    client().sends_only(access(15, "minutes")).await;
    client().sends_only(access(30, "days")).await;

    let retention: fn(u32, &str) -> Json =
        |number, unit| json!({"RetentionPeriod": {"RetentionPeriodValue": number, "RetentionPeriodUnit": unit}});
    let alarm: fn(u32, &str) -> Json = |number, unit| json!({"Threshold": number, "Unit": unit});
    for (token, pair) in [
        ("sagemaker:FeatureGroup", ttl as fn(u32, &str) -> Json),
        ("rbin:Rule", retention),
        ("cloudwatch:Alarm", alarm),
    ] {
        let case = case(token, pair(30, "Days")).drifted(pair(1000, "Hours"));
        case.sends_only(pair(60, "Days")).await;
        case.sends_only(pair(30, "Weeks")).await;
    }
}

#[tokio::test]
async fn other_edits_keep_the_pair() {
    client().sends_only(json!({"AuthSessionValidity": 5})).await;
    let alarm = case("cloudwatch:Alarm", json!({"Threshold": 5, "Unit": "Seconds", "Period": 60}));
    alarm.drifted(json!({"Threshold": 900, "Unit": "Milliseconds"})).sends_only(json!({"Period": 300})).await;
}

#[tokio::test]
async fn lifetime_without_a_unit_is_in_the_default_unit() {
    let client = case("cognito:UserPoolClient", json!({"AccessTokenValidity": 1})).drifted(access(60, "minutes"));
    client.sends(json!({"AccessTokenValidity": 12}), json!({"TokenValidityUnits": {"AccessToken": "hours"}})).await;
}

#[tokio::test]
async fn units_that_return_as_a_whole_bring_all_their_numbers() {
    let client = client().drifted(json!({"AccessTokenValidity": 1, "IdTokenValidity": 2, "TokenValidityUnits": null}));
    client
        .sends(access(15, "minutes"), json!({"IdTokenValidity": 20, "TokenValidityUnits": {"IdToken": "minutes"}}))
        .await;
}

#[tokio::test]
async fn ignored_unit_keeps_its_live_value() {
    let group = case("sagemaker:FeatureGroup", ttl(30, "Days")).drifted(ttl(1000, "Hours"));
    for writer in WRITERS {
        let mut deployment = group.deployed(writer).await;
        deployment.ignore_changes = vec!["onlineStoreConfig.ttlDuration.unit".to_owned()];
        assert_eq!(deployment.update(&group.edited(&ttl(60, "Days"))).await.unwrap(), ttl(60, "Hours"), "{writer:?}");
    }
}
