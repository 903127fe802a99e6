//! AWS's copy of a value that an update keeps is not reported as overwritten.

use serde_json::{Value as Json, json};

use super::{ACTIONS, History, List, assert_has, with};

const FIREWALL: List = List { token: "wafv2:WebAcl", pointer: "/Rules", other: "/Description" };
const CONDITIONS: List =
    List { token: "elasticloadbalancingv2:ListenerRule", pointer: "/Conditions", other: "/ListenerArn" };
const TARGET: &str = "defaultActions[*].targetGroupArn";

fn search(strings: Json) -> Json {
    json!({"Name": "a", "Statement": {"ByteMatchStatement": strings}})
}

fn encoded(plain: &str, base64: &str) -> Json {
    search(json!({"SearchString": plain, "SearchStringBase64": base64}))
}

fn other_rule(priority: u32) -> Json {
    json!({"Name": "b", "Priority": priority})
}

fn arn(group: &str) -> String {
    format!("arn:aws:elasticloadbalancing:us-east-1:1:targetgroup/{group}")
}

fn forward(group: &str) -> Json {
    json!({"Type": "forward", "TargetGroupArn": arn(group)})
}

fn forward_as_read(group: &str, is_sticky: bool) -> Json {
    let groups = json!([{"TargetGroupArn": arn(group), "Weight": 1}]);
    let config = json!({"TargetGroups": groups, "TargetGroupStickinessConfig": {"Enabled": is_sticky}});
    with(&forward(group), &json!({"ForwardConfig": config}))
}

fn other_action(order: u32) -> Json {
    json!({"Type": "authenticate-cognito", "Order": order})
}

fn host(name: &str) -> Json {
    json!({"Field": "host-header", "HostHeaderConfig": {"Values": [name]}})
}

fn host_as_read(name: &str) -> Json {
    with(&host(name), &json!({"Values": [name]}))
}

fn other_condition(page: u32) -> Json {
    json!({"Field": "path-pattern", "PathPatternConfig": {"Values": [format!("/{page}")]}})
}

/// A job changes the first entry, which was `written`, from `read` to `changed`. The program then edits the other entry.
/// Returns the first entry as it was sent and the warnings, or else null and the error.
async fn edit_beside(
    list: List,
    other: fn(u32) -> Json,
    history: History,
    ignored: &str,
    [written, read, changed]: &[Json; 3],
) -> (Json, String) {
    let mut scene = list.deploy_read_as(history, json!([written, other(1)]), &json!([read, other(1)])).await;
    scene.deployment.ignore_changes = vec![ignored.to_owned()];
    scene.by_hand(json!([changed, other(1)]));

    let sent = scene.edit(json!([written, other(2)])).await;
    sent.map_or_else(|error| (Json::Null, error), |sent| (sent[0].clone(), scene.deployment.take_warnings()))
}

#[tokio::test]
async fn the_other_encoding_of_an_ignored_value_is_not_named() {
    for (name, cfn_name, first, second) in
        [("searchString", "SearchString", "one", "two"), ("searchStringBase64", "SearchStringBase64", "b25l", "dHdv")]
    {
        let ignored = format!("rules[*].statement.byteMatchStatement.{name}");
        let versions = [search(json!({cfn_name: first})), encoded("one", "b25l"), encoded("two", "dHdv")];
        for history in [History::Created, History::Switched] {
            let found = edit_beside(FIREWALL, other_rule, history, &ignored, &versions).await;
            assert_eq!(found, (search(json!({cfn_name: second})), String::new()), "{history:?}");
        }
    }
}

#[tokio::test]
async fn the_other_shape_of_an_ignored_value_is_not_named() {
    for history in [History::Created, History::Switched] {
        let versions = [forward("blue"), forward_as_read("blue", false), forward_as_read("green", false)];
        let found = edit_beside(ACTIONS, other_action, history, TARGET, &versions).await;
        assert_eq!(found, (forward("green"), String::new()), "{history:?}");

        let versions = [host("blue"), host_as_read("blue"), host_as_read("green")];
        let ignored = "conditions[*].hostHeaderConfig";
        let (sent, _) = edit_beside(CONDITIONS, other_condition, history, ignored, &versions).await;
        assert_eq!(sent, host("green"));
    }
}

#[tokio::test]
async fn a_copy_that_has_more_than_the_kept_value_is_named() {
    for group in ["blue", "green"] {
        let versions = [forward("blue"), forward_as_read("blue", false), forward_as_read(group, true)];
        let (_, warnings) = edit_beside(ACTIONS, other_action, History::Created, TARGET, &versions).await;
        assert_has(&warnings, "defaultActions[0].forwardConfig");
    }

    // No string represents these bytes.
    let versions = [search(json!({"SearchString": "one"})), encoded("one", "b25l"), encoded("?", "/w==")];
    let ignored = "rules[*].statement.byteMatchStatement.searchString";
    let (_, warnings) = edit_beside(FIREWALL, other_rule, History::Created, ignored, &versions).await;
    assert_has(&warnings, "searchStringBase64 (name \"a\") is");
}

#[tokio::test]
async fn the_copy_of_a_value_that_is_not_kept_is_named() {
    let versions = [search(json!({"SearchString": "one"})), encoded("one", "b25l"), encoded("two", "dHdv")];
    let (_, warnings) = edit_beside(FIREWALL, other_rule, History::Created, "tokenDomains", &versions).await;
    assert_has(&warnings, "searchStringBase64 (name \"a\") is");
}

#[tokio::test]
async fn a_value_that_merely_equals_a_kept_one_is_named() {
    let rate = |statement: Json| json!([{"Name": "a", "Statement": {"RateBasedStatement": statement}}]);
    let by = |key: &str| json!({"Limit": 600, "AggregateKeyType": key});
    let mut scene = FIREWALL.deploy(History::Created, rate(by("IP"))).await;
    scene.by_hand(rate(with(&by("IP"), &json!({"EvaluationWindowSec": 600}))));

    assert_has(&scene.edit(rate(by("CONSTANT"))).await.unwrap_err(), "evaluationWindowSec (name \"a\") is 600");
}
