//! Takes `ExtensionResource` and `CustomResourceEmulator` through their lifecycle in the real engine.

use std::sync::mpsc::{Receiver, channel};

use serde_json::{Value as Json, json};
use tests::harness::cloud::Cloud;
use tests::harness::endpoint::{Endpoint, Reply};
use tests::harness::sandbox::Sandbox;

use crate::support::{assert_destroys, assert_settled, load_recorded_stack, stack_outputs};

/// Installs a function whose physical id is its `Name` property, and returns the events that it receives.
fn install_function(cloud: &Cloud) -> Receiver<String> {
    let (sender, events) = channel();
    let function = Endpoint::scripted(move |_, body| {
        let event: Json = serde_json::from_str(body).unwrap();
        let [kind, id, url] =
            ["RequestType", "PhysicalResourceId", "ResponseURL"].map(|key| event[key].as_str().unwrap_or("-"));
        sender.send(format!("{kind} {id}")).unwrap();
        let properties = &event["ResourceProperties"];
        ureq::put(url)
            .send_json(json!({"Status": "SUCCESS", "PhysicalResourceId": properties["Name"], "Data": properties}))
            .unwrap();
        Reply::Says(200, "application/json", "null".to_owned())
    });
    set_function(cloud, &json!({"forward": format!("{}/", function.unwrap().url())}));
    events
}

fn set_function(cloud: &Cloud, behavior: &Json) {
    ureq::put(format!("{}/_emu/functions", cloud.url()))
        .send_json(json!([{"name": "handler", "then": behavior}]))
        .unwrap();
}

fn update_replace_and_destroy(cloud: &Cloud, sandbox: &Sandbox, events: &Receiver<String>) {
    sandbox.allow_losses().unwrap();
    let received = || events.try_iter().collect::<Vec<_>>();
    let log_group = stack_outputs(sandbox)["logGroup"].as_str().unwrap().to_owned();
    assert_eq!(sandbox.preview().unwrap().steps, []);
    assert_settled(sandbox);

    sandbox.edit("RetentionInDays: 7", "RetentionInDays: 14").unwrap();
    sandbox.edit("Name: first", "Name: second").unwrap();
    sandbox.edit("/shop/one", "/shop/two").unwrap();
    sandbox.succeed(&["up", "--yes"]).unwrap();
    assert_eq!(received(), ["Update first", "Delete first"]);
    assert_eq!(stack_outputs(sandbox), json!({"physicalId": "second", "logGroup": log_group}));
    assert_eq!(cloud.resources("AWS::Logs::LogGroup").unwrap()[0].1["RetentionInDays"], 14);
    assert_eq!(cloud.resources("AWS::SSM::Parameter").unwrap()[0].0, "/shop/two");
    assert!(!sandbox.export().unwrap().to_string().contains("-password"));

    sandbox.edit("AWS::Logs::LogGroup", "AWS::SNS::Topic").unwrap();
    sandbox.edit("propertyName: LogGroupName", "propertyName: TopicName").unwrap();
    sandbox.edit("\"LogGroupName\"", "\"TopicName\"").unwrap();
    sandbox.edit("RetentionInDays: 14, ", "").unwrap();
    sandbox.succeed(&["up", "--yes", "--skip-preview", "--replace", "**::custom"]).unwrap();
    assert_eq!(received(), ["Create -"], "the replacement has the same physical id, so nothing is deleted");
    assert_eq!(cloud.resources("AWS::Logs::LogGroup").unwrap(), []);
    assert!(cloud.resources("AWS::SNS::Topic").unwrap()[0].0.contains(":logs-"));
    assert_settled(sandbox);

    assert_destroys(sandbox, cloud);
    assert_eq!(received(), ["Delete second"]);
}

#[test]
fn hand_written_resources_complete_their_lifecycle_after_a_create_without_response() {
    let cloud = Cloud::start().unwrap();
    let sandbox = Sandbox::of_program("hand-written", cloud.url()).unwrap();
    let with_timeout = "  custom:\n    options: { customTimeouts: { create: 5s } }\n";
    set_function(&cloud, &json!({"payload": {}}));
    sandbox.edit("  custom:\n", with_timeout).unwrap();
    let output = sandbox.run(&["up", "--yes"]).unwrap().all();
    assert!(output.contains("timed out before the function responded"), "{output}");

    let events = install_function(&cloud);
    sandbox.edit(with_timeout, "  custom:\n").unwrap();
    sandbox.up().unwrap();
    assert_eq!(events.try_iter().map(|event| event[..6].to_owned()).collect::<Vec<_>>(), ["Delete", "Create"]);
    update_replace_and_destroy(&cloud, &sandbox, &events);
}

#[test]
fn hand_written_resources_continue_from_the_go_providers_state() {
    let cloud = Cloud::start().unwrap();
    let sandbox = Sandbox::of_program("hand-written", cloud.url()).unwrap();
    load_recorded_stack("go-1.84.0-hand-written", &cloud, &sandbox);
    update_replace_and_destroy(&cloud, &sandbox, &install_function(&cloud));
}

#[test]
fn import_option_adopts_an_extension_resource_without_changing_it() {
    let cloud = Cloud::start().unwrap();
    cloud
        .create_resource("eu-west-1", "AWS::Logs::LogGroup", &json!({"LogGroupName": "orders", "RetentionInDays": 7}))
        .unwrap();
    let logs = json!({
        "type": "aws-native:index:ExtensionResource",
        "properties": {"type": "AWS::Logs::LogGroup", "properties": {"LogGroupName": "orders"}},
        "options": {"import": "AWS::Logs::LogGroup#orders"},
    });
    let sandbox =
        Sandbox::of_text(&format!("name: adopt\nruntime: yaml\nresources:\n  logs: {logs}\n"), cloud.url()).unwrap();
    sandbox.up().unwrap();
    assert_settled(&sandbox);
    assert!(cloud.mutations().unwrap().is_empty());
    assert_destroys(&sandbox, &cloud);
}
