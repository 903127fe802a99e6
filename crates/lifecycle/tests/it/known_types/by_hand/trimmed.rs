//! An entry that someone has added, and that an update keeps without a value that AWS rejects.

use serde_json::{Value as Json, json};

use super::{HISTORIES, History, List, assert_has, with};

const CONDITIONS: List =
    List { token: "elasticloadbalancingv2:ListenerRule", pointer: "/Conditions", other: "/ListenerArn" };
const DISTRIBUTIONS: List =
    List { token: "imagebuilder:DistributionConfiguration", pointer: "/Distributions", other: "/Description" };

fn path(pattern: &str) -> Json {
    json!({"Field": "path-pattern", "PathPatternConfig": {"Values": [pattern]}})
}

fn header() -> Json {
    json!({"Field": "http-header", "HttpHeaderConfig": {"HttpHeaderName": "X-Origin", "Values": ["cdn"]}})
}

fn host() -> Json {
    json!({"Field": "host-header", "HostHeaderConfig": {"Values": ["example.com"]}})
}

fn read(condition: &Json, values: Json) -> Json {
    with(condition, &json!({"Values": values}))
}

/// Someone adds a condition, and the program changes the priority. Returns the sent conditions and the warnings, or
/// else null and the error.
async fn new_priority(history: History, added: &Json, is_first: bool) -> (Json, String) {
    let own = read(&path("/a"), json!(["/a"]));
    let mut scene = CONDITIONS.deploy_read_as(history, json!([path("/a")]), &json!([own])).await;
    scene.by_hand(if is_first { json!([added, own]) } else { json!([own, added]) });

    let program = with(&CONDITIONS.program(&scene.entries, 0), &json!({"priority": 20}));
    match scene.deployment.update(&program).await {
        Ok(sent) => (sent["Conditions"].clone(), scene.deployment.take_warnings()),
        Err(error) => (Json::Null, error.to_string()),
    }
}

#[tokio::test]
async fn a_condition_that_stays_is_not_reported() {
    for history in HISTORIES {
        for (added, values) in [(header(), json!([])), (host(), json!(["example.com"]))] {
            let as_read = read(&added, values);
            let found = new_priority(history, &as_read, false).await;
            assert_eq!(found, (json!([path("/a"), added]), String::new()), "{history:?}");
            let found = new_priority(history, &as_read, true).await;
            assert_eq!(found, (json!([added, path("/a")]), String::new()), "{history:?}");
        }
    }
}

#[tokio::test]
async fn a_distribution_that_stays_is_not_reported() {
    let own = json!({"Region": "us-east-1"});
    let added = json!({"Region": "eu-west-1", "AmiDistributionConfiguration": {"Name": "copy"}});
    for history in HISTORIES {
        let mut scene = DISTRIBUTIONS.deploy(history, json!([own])).await;
        scene.by_hand(json!([own, with(&added, &json!({"AmiDistributionConfiguration": {"TargetAccountIds": []}}))]));
        assert_eq!(scene.edit_other().await.unwrap(), json!([own, added]), "{history:?}");
        scene.assert_quiet();
    }
}

#[tokio::test]
async fn a_dropped_value_that_says_more_than_the_rest_is_reported() {
    let (_, warnings) = new_priority(History::Created, &read(&host(), json!(["other.example.com"])), false).await;
    assert_has(&warnings, "conditions[1].values");
}

#[tokio::test]
async fn a_condition_that_would_be_removed_is_reported() {
    for history in HISTORIES {
        // The second edit puts an entry of the program where the other's is.
        for edit in [json!([path("/b")]), json!([path("/a"), host()])] {
            let own = read(&path("/a"), json!(["/a"]));
            let mut scene = CONDITIONS.deploy_read_as(history, json!([path("/a")]), &json!([own])).await;
            scene.by_hand(json!([own, read(&header(), json!([]))]));
            assert_has(&scene.edit(edit).await.unwrap_err(), "http-header");
        }
    }
}
