//! Templates whose placeholders the handler fills in from write-only substitutions.

use serde_json::{Value as Json, json};

use super::{patched, resource};
use crate::support::deployment::{Deployment, NOTHING};

const TEMPLATE: &str = r#"{"StartAt":"A","States":{"A":{"Type":"Task","Resource":"${fn}","End":true}}}"#;

fn program(function: &str) -> Json {
    json!({"stateMachineName": "m", "roleArn": "r", "definitionString": TEMPLATE, "definitionSubstitutions": {"fn": function}})
}

fn live(function: &str) -> Json {
    json!({"StateMachineName": "m", "RoleArn": "r", "DefinitionString": TEMPLATE.replace("${fn}", function)})
}

#[tokio::test]
async fn changed_substitution_sends_the_template_and_leaves_no_drift() {
    let mut stack = Deployment::created("stepfunctions:StateMachine", &program("one"), &live("one")).await;
    assert_eq!(stack.refresh_to(&live("one")).await.plan(&program("two")), ["Update definitionSubstitutions.fn"]);
    assert_eq!(
        stack.update_to(&program("two"), &live("two")).await,
        json!([
            {"op": "replace", "path": "/DefinitionString", "value": TEMPLATE},
            {"op": "add", "path": "/DefinitionSubstitutions", "value": {"fn": "two"}},
        ])
    );
    assert_eq!(stack.warnings(), "");
    assert_eq!(stack.refresh_to(&live("two")).await.plan(&program("two")), NOTHING);
    // A return to the earlier expansion is drift.
    assert_ne!(stack.refresh_to(&live("one")).await.plan(&program("two")), NOTHING);
}

#[test]
fn removed_substitutions_send_the_template() {
    let new = json!({"stateMachineName": "m", "roleArn": "r", "definitionString": TEMPLATE});
    assert_eq!(
        patched(resource("stepfunctions:StateMachine"), &program("one"), &new, &live("one")),
        json!([{"op": "replace", "path": "/DefinitionString", "value": TEMPLATE}])
    );
}

#[test]
fn unchanged_substitutions_leave_the_template_alone() {
    let mut new = program("one");
    new["roleArn"] = json!("s");
    assert_eq!(
        patched(resource("stepfunctions:StateMachine"), &program("one"), &new, &live("one")),
        json!([
            {"op": "replace", "path": "/RoleArn", "value": "s"},
            {"op": "add", "path": "/DefinitionSubstitutions", "value": {"fn": "one"}},
        ])
    );
}

#[test]
fn changed_substitution_sends_a_structured_template() {
    let flow = |node: &str| json!({"definition": {"nodes": [{"name": "${node}", "type": "Input"}]}, "definitionSubstitutions": {"node": node}});
    let live = json!({"Definition": {"Nodes": [{"Name": "one", "Type": "Input"}]}});
    assert_eq!(
        patched(resource("bedrock:Flow"), &flow("one"), &flow("two"), &live),
        json!([
            {"op": "replace", "path": "/Definition/Nodes", "value": [{"Name": "${node}", "Type": "Input"}]},
            {"op": "add", "path": "/DefinitionSubstitutions", "value": {"node": "two"}},
        ])
    );
}
