//! Plans that are rare or slow to get from the engine. `tests/tests/e2e/cli/slow/check_plan.rs` has the others.

use std::collections::HashMap;

use aws::config::consent;
use serde_json::{Value as Json, json};
use value::{Map, Urn};

use super::judge::Judge;
use super::plan::Plan;
use super::report;
use crate::catalog::Catalog;
use crate::stack::plan_check::Verdict;

const PROVIDER: &str = "urn:pulumi:dev::shop::pulumi:providers:aws-native::default";
const QUEUE: &str = "aws-native:sqs:Queue";

fn state(token: &str, name: &str, more: &Json) -> Json {
    let urn = format!("urn:pulumi:dev::shop::{token}::{name}");
    let mut state =
        json!({"urn": urn, "type": token, "custom": true, "id": name, "provider": format!("{PROVIDER}::1")});
    json_patch::merge(&mut state, more);
    state
}

fn step(op: &str, state: &Json) -> Json {
    let new = (!op.starts_with("delete")).then_some(state);
    json!({"op": op, "urn": state["urn"], "oldState": state, "newState": new})
}

fn digest(state: &Json) -> String {
    let urn = Urn::parse(state["urn"].as_str().unwrap()).unwrap();
    consent::of_record(&urn, state["id"].as_str().unwrap(), None)
}

fn printed(steps: &[Json], verdicts: &[Verdict], config: &Json) -> String {
    let message =
        |verdict| json!({"message": format!("warning: resource \"a\": for check-plan: {}\n", json!(verdict))});
    let json = json!({"steps": steps, "diagnostics": Vec::from_iter(verdicts.iter().map(message))}).to_string();
    let (plan, inputs) = (Plan::parse(json.as_bytes()).unwrap(), Map::new());
    let config = value::json::from_json(config).as_object().cloned().unwrap_or_default();
    let judge = Judge::new(&plan, Catalog::built_in(), &config, HashMap::from([(PROVIDER, &inputs)]));
    report::format(&judge.run().unwrap(), Some("dev"), false)
}

/// The logical name of each loss, and the same with a `?` for each warning.
fn listed(steps: &[Json], verdicts: &[Verdict]) -> Vec<String> {
    let name = |line: &str| line.rsplit("::").next().unwrap().split(' ').next().unwrap().to_owned();
    let entry = |line: &str| match line.split_once(": ") {
        Some(("error", _)) => Some(name(line)),
        Some(("warning", _)) => Some(name(line) + "?"),
        _ => None,
    };
    printed(steps, verdicts, &json!({})).lines().filter_map(entry).collect()
}

#[test]
fn replacement_follows_the_verdict_and_is_judged_as_a_delete_without_one() {
    for (token, without_verdict) in [(QUEUE, &["a"][..]), ("aws-native:logs:LogGroup", &[])] {
        let old = state(token, "a", &json!({"delete": true}));
        let replacement = json!({"op": "replace", "urn": old["urn"], "oldState": old, "newState": {"urn": old["urn"]}});
        let steps = [replacement, step("delete-replaced", &old)];
        assert_eq!(listed(&steps, &[Verdict::Refused(digest(&old))]), ["a"]);
        assert_eq!(listed(&steps, &[Verdict::Uncertain(digest(&old))]), ["a?"]);
        assert!(listed(&steps, &[Verdict::Gone(digest(&old))]).is_empty());
        // `pulumi state taint` causes such a replacement.
        assert_eq!(listed(&steps, &[]), without_verdict);
    }
    let function = state("aws-native:lambda:Function", "a", &json!({}));
    assert!(listed(&[step("delete-replaced", &function)], &[Verdict::Uncertain(digest(&function))]).is_empty());
}

#[test]
fn replacement_that_deletes_first_is_a_loss_although_the_engine_has_marked_it_as_pending() {
    let old = state(QUEUE, "a", &json!({"pendingReplacement": true}));
    assert_eq!(listed(&[step("delete-replaced", &old)], &[Verdict::Refused(digest(&old))]), ["a"]);
}

#[test]
fn steps_of_a_refresh_neither_hide_a_loss_nor_count_as_one() {
    let queue = state(QUEUE, "a", &json!({}));
    assert_eq!(listed(&[step("update", &queue), step("delete", &queue)], &[]), ["a"]);
    assert_eq!(listed(&[step("refresh", &queue), step("delete", &queue)], &[]), ["a"]);
    assert!(listed(&[step("delete", &queue), step("create", &queue)], &[]).is_empty());
}

#[test]
fn old_entry_is_no_loss_if_the_stack_keeps_its_resource_in_that_region() {
    let entry =
        |region: &str, delete: bool| state(QUEUE, "a", &json!({"delete": delete, "outputs": {"__region": region}}));
    let steps = |region| [step("same", &entry(region, false)), step("delete", &entry("eu-west-1", true))];
    assert!(listed(&steps("eu-west-1"), &[]).is_empty());
    assert_eq!(listed(&steps("eu-west-2"), &[]), ["a"]);
}

#[test]
fn type_of_a_package_has_the_class_of_its_namesake_only_under_this_plugin() {
    let classic = json!({"provider": "urn:pulumi:dev::shop::pulumi:providers:aws::default::1"});
    let entries = [
        state("next:sqs:Queue", "a", &json!({})),
        state("aws:sqs:Queue", "b", &classic),
        state("acme:storage:Vault", "c", &json!({})),
        state("shop:index:Component", "d", &json!({"custom": false})),
        state("aws-native:rds:DbInstance", "e", &json!({"inputs": {"dbClusterIdentifier": "cluster"}})),
    ];
    assert_eq!(listed(&entries.map(|it| step("delete", &it)), &[]), ["b?", "c", "a"]);
}

#[test]
fn unreviewed_type_is_a_loss_with_its_reason_but_a_resource_outside_cloud_control_only_warns() {
    let extension =
        |name, type_name| state("aws-native:index:ExtensionResource", name, &json!({"inputs": {"type": type_name}}));
    let entries = [
        state("aws-native:lantern:Vault", "a", &json!({})),
        extension("b", "AWS::Lantern::Vault"),
        extension("c", "AWS::IAM::Role"),
        extension("d", "[secret]"),
        state("aws-native:s3:BucketObject", "e", &json!({})),
        state("aws-native:cloudformation:CustomResourceEmulator", "f", &json!({})),
        state(QUEUE, "g", &json!({})),
    ];
    let steps = entries.map(|it| step("delete", &it));
    assert_eq!(listed(&steps, &[]), ["f?", "d?", "e?", "b", "a", "g"]);
    assert_eq!(printed(&steps, &[], &json!({})).matches("no maintainer of this provider has reviewed").count(), 2);
    assert_eq!(printed(&steps, &[], &json!({"protectData": "false"})), "No consent is missing.\n");
}

#[test]
fn store_that_goes_with_another_resource_only_warns() {
    let parent = state("aws-native:iam:Role", "a", &json!({}));
    let child = state(QUEUE, "b", &json!({"deletedWith": parent["urn"]}));
    assert_eq!(listed(&[step("delete", &child), step("delete", &parent)], &[]), ["b?"]);
    assert_eq!(listed(&[step("same", &parent), step("delete", &child)], &[]), ["b"]);
}

#[test]
fn records_of_one_urn_get_consents_that_do_not_withdraw_each_other() {
    let entries = ["old", "older"].map(|id| state(QUEUE, "a", &json!({"id": id, "delete": true})));
    let steps = [&entries[0], &entries[1], &state(QUEUE, "a", &json!({}))].map(|it| step("delete", it));
    let text = printed(&steps, &[], &json!({}));
    let commands = text.lines().filter_map(|line| line.split_once("allowDataLossOnce."));
    let words = commands.map(|(_, rest)| Vec::from_iter(rest.split('\'')));
    let consents = HashMap::<_, _>::from_iter(words.map(|words| (words[0], words[2])));
    assert_eq!(consents.len(), 3, "{text}");
    let config = json!({"allowDataLossOnce": json!(consents).to_string()});
    assert_eq!(printed(&steps, &[], &config), "No consent is missing.\n");
}

#[test]
fn names_stay_text_and_no_id_of_a_secret_is_printed() {
    let queue = state(QUEUE, "it's $(a) \"b\"", &json!({"id": "hidden", "inputs": {"queueName": "[secret]"}}));
    let text = printed(&[step("delete", &queue)], &[], &json!({"allowDataLoss": r#"["other"]"#}));
    assert!(text.contains(r#" 'it'\''s $(a) "b"@"#) && !text.contains("hidden"), "{text}");
    assert!(text.contains(r#"{value: ["it's $(a) \"b\"","other"]}"#), "{text}");
}

#[test]
fn failed_preview_shows_only_its_errors() {
    let diagnostic = |severity: &str| json!({"urn": "urn", "message": format!("{severity}\n"), "severity": severity});
    let json = json!({"diagnostics": (["warning", "error", "info"].map(diagnostic))}).to_string();
    assert_eq!(Plan::parse(json.as_bytes()).unwrap().errors(), "urn:\nerror");
}
