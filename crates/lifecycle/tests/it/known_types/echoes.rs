//! Write-only secrets that a read returns under another name.

use lifecycle::change::{predict_create, predict_update};
use serde_json::{Value as Json, json};
use value::Map;

use super::resource;
use super::values::{props, state};
use crate::support::deployment::{Deployment, NOTHING, with};
use crate::support::fake_cloud::Outcome;

const MACHINE: &str = "stepfunctions:StateMachine";

fn secret(text: &str) -> Json {
    json!({"$secret": text})
}

fn definition(comment: &str) -> String {
    json!({"Comment": comment}).to_string()
}

fn machine(key: Json) -> Json {
    json!({"stateMachineName": "m", "roleArn": "r", "definitionString": definition("${key}"), "definitionSubstitutions": {"key": key}})
}

fn live_machine(comment: &str) -> Json {
    json!({"StateMachineName": "m", "RoleArn": "r", "DefinitionString": definition(comment)})
}

/// Each type with a program that has `input`, the read that repeats it as `text`, and the name of that output.
fn cases(input: &Json, text: &str) -> [(&'static str, Json, Json, &'static str); 5] {
    let flow = json!({"Name": "f", "Definition": {"Nodes": [{"Name": text, "Type": "Input"}]}});
    let template = json!({"nodes": [{"name": "${key}", "type": "Input"}]});
    let inline = json!({"stateMachineName": "m", "roleArn": "r", "definition": {"Comment": input}});
    let container = json!({"image": "i", "environment": [{"name": "KEY", "value": input}]});
    let active = json!({"PrimaryContainer": {"Image": "i", "Environment": [{"Name": "KEY", "Value": text}]}});
    [
        (MACHINE, machine(input.clone()), live_machine(text), "definitionString"),
        (MACHINE, inline, live_machine(text), "definitionString"),
        (
            "ecs:ExpressGatewayService",
            json!({"serviceName": "s", "primaryContainer": container}),
            json!({"ServiceName": "s", "ActiveConfigurations": [active]}),
            "activeConfigurations",
        ),
        ("bedrock:Flow", json!({"name": "f", "definitionString": input}), flow.clone(), "definition"),
        (
            "bedrock:Flow",
            json!({"name": "f", "definition": template, "definitionSubstitutions": {"key": input}}),
            flow,
            "definition",
        ),
    ]
}

/// The debug format of a value omits its secrets.
#[track_caller]
fn assert_hidden(stack: &Deployment) {
    let printed = format!("{:?} {:?} {}", stack.state, stack.inputs(), stack.warnings());
    assert!(!printed.contains("canary"), "{printed}");
}

#[tokio::test]
async fn echo_is_secret_after_a_create_a_rotation_and_a_refresh_and_is_no_drift() {
    let [first, second] = ["canary1", "canary2"].map(|text| cases(&secret(text), text));
    for ((token, program, live, output), (_, rotated, after, _)) in first.into_iter().zip(second) {
        let mut stack = Deployment::created(token, &program, &live).await;
        assert!(stack.state[output].is_secret(), "{program}");
        assert_hidden(&stack);

        stack.update_to(&rotated, &after).await;
        assert_hidden(&stack);
        assert_eq!(stack.warnings(), "", "{program}");

        assert_hidden(stack.refresh_to(&after).await);
        assert_eq!(stack.inputs(), props(rotated));
    }
}

#[tokio::test]
async fn echo_of_a_plain_input_stays_plain_beside_another_secret() {
    for (token, program, live, output) in cases(&json!("shown"), "shown") {
        let role = if token == MACHINE { "roleArn" } else { "executionRoleArn" };
        let mut stack = Deployment::created(token, &with(&program, &json!({role: secret("r")})), &live).await;
        assert!(!stack.refresh_to(&live).await.state[output].contains_secret(), "{program}");
    }
}

#[tokio::test]
async fn other_outputs_with_the_text_of_the_secret_stay_plain() {
    let live = with(&live_machine("us-east-1"), &json!({"Arn": "arn:aws:states:us-east-1:1:stateMachine:m"}));
    let stack = Deployment::created(MACHINE, &machine(secret("us-east-1")), &live).await;
    assert!(!stack.state["arn"].is_secret());
}

#[tokio::test]
async fn drifted_definition_is_secret_in_the_refreshed_inputs() {
    let program = machine(secret("canary"));
    let mut stack = Deployment::created(MACHINE, &program, &live_machine("canary")).await;
    assert_hidden(stack.refresh_to(&live_machine("edited canary")).await);
    assert_eq!(stack.plan(&program), ["Update definitionString"]);

    stack.update_to(&program, &live_machine("canary")).await;
    assert_eq!(stack.refresh_to(&live_machine("canary")).await.plan(&program), NOTHING);
}

#[tokio::test]
async fn refresh_encrypts_what_an_earlier_provider_stored_in_clear_but_not_the_template() {
    let program = machine(secret("canary"));
    let mut stack = Deployment::created(MACHINE, &program, &live_machine("canary")).await;
    stack.state.extend(props(json!({"definitionString": definition("canary")})));
    assert_hidden(stack.refresh_to(&live_machine("canary")).await);
    assert_eq!(stack.inputs(), props(program));

    for (input, stored, read, is_input_secret) in [
        ("${key}", "canary", "edited canary", true),
        ("edited canary", "edited canary", "edited canary", true),
        ("constant", "constant", "constant", false),
    ] {
        let inputs = with(&machine(secret("canary")), &json!({"definitionString": definition(input)}));
        let mut stack = Deployment::stored(MACHINE, state(json!({"definitionString": definition(stored)}), inputs));
        assert_hidden(stack.refresh_to(&live_machine(read)).await);
        assert_eq!(stack.inputs()["definitionString"].is_secret(), is_input_secret, "{input}; {read}");
    }
}

#[tokio::test]
async fn echo_is_secret_after_a_failed_update_that_added_the_secret() {
    let mut stack = Deployment::created(MACHINE, &machine(json!("plain")), &live_machine("plain")).await;
    stack.aws().outcome = Outcome::FailsAfterEffect;
    stack.update_to(&machine(secret("canary")), &live_machine("canary")).await;
    assert_hidden(&stack);
    assert_hidden(stack.refresh_to(&live_machine("canary")).await);
}

#[tokio::test]
async fn echo_is_secret_if_only_an_earlier_create_had_the_secret() {
    let pending = json!({"create": "unread", "sent": {"definition": {"Comment": true}}});
    let mut stack = Deployment::stored(MACHINE, state(json!({"__pending": pending}), json!({"roleArn": "r"})));
    assert_hidden(stack.refresh_to(&live_machine("canary")).await);
}

#[tokio::test]
async fn echo_is_plain_again_once_the_read_lacks_the_secret() {
    for read in ["canary", "plain"] {
        let mut stack = Deployment::created(MACHINE, &machine(secret("canary")), &live_machine("canary")).await;
        stack.update_to(&machine(json!("plain")), &live_machine(read)).await;
        assert_eq!(stack.state["definitionString"].is_secret(), read == "canary");
    }
}

#[test]
fn echo_is_secret_in_a_preview() {
    let inputs = props(machine(secret("canary")));
    assert!(predict_create(resource(MACHINE), &inputs)["definitionString"].is_secret());
    assert!(predict_update(resource(MACHINE), &Map::new(), None, &inputs)["definitionString"].is_secret());
}
