//! The calls that distinguish a resource from an earlier one with the same name.

use std::time::{Duration, SystemTime};

use emulator::{Clock, Options};
use serde_json::{Value, json};

use super::support::Client;

const TICK: Duration = Duration::from_millis(1);

fn start(type_name: &str) -> (Client, Clock) {
    let schema = json!({
        "typeName": type_name,
        "properties": {"Name": {"type": "string"}, "Description": {"type": "string"}},
        "primaryIdentifier": ["/properties/Name"],
        "handlers": {"create": {}, "read": {}, "update": {}, "delete": {}, "list": {}}
    });
    let clock = Clock::manual(SystemTime::UNIX_EPOCH + Duration::from_secs(1_700_000_000));
    (Client::start(&[schema], Options { clock: clock.clone(), ..Options::default() }), clock)
}

/// Returns the stamps after a create, an update, and a second create, all within one second.
fn stamps(type_name: &str, read: impl Fn(&Client) -> Option<Value>) -> [Value; 3] {
    let (client, clock) = start(type_name);
    assert_eq!(read(&client), None, "{type_name}");
    client.create(type_name, &json!({"Name": "a"}));
    let created = read(&client);

    clock.advance(TICK);
    client.finish(&client.update(type_name, "a", &json!([{"op": "add", "path": "/Description", "value": "d"}])));
    let updated = read(&client);

    clock.advance(TICK);
    client.delete(type_name, "a");
    client.create(type_name, &json!({"Name": "a"}));
    [created, updated, read(&client)].map(|stamp| stamp.expect(type_name))
}

#[test]
fn creation_stamp_survives_an_update_but_not_a_second_create() {
    for (type_name, service, target, request, pointer) in [
        (
            "AWS::DynamoDB::GlobalTable",
            "dynamodb",
            "DynamoDB_20120810.DescribeTable",
            json!({"TableName": "a"}),
            "/Table/TableId",
        ),
        (
            "AWS::ECR::Repository",
            "ecr",
            "AmazonEC2ContainerRegistry_V20150921.DescribeRepositories",
            json!({"repositoryNames": ["a"]}),
            "/repositories/0/createdAt",
        ),
        ("AWS::Events::EventBus", "events", "AWSEvents.DescribeEventBus", json!({"Name": "a"}), "/CreationTime"),
        (
            "AWS::Kinesis::Stream",
            "kinesis",
            "Kinesis_20131202.DescribeStreamSummary",
            json!({"StreamName": "a"}),
            "/StreamDescriptionSummary/StreamCreationTimestamp",
        ),
        (
            "AWS::StepFunctions::StateMachine",
            "states",
            "AWSStepFunctions.DescribeStateMachine",
            json!({"stateMachineArn": "a"}),
            "/creationDate",
        ),
    ] {
        let [created, updated, again] =
            stamps(type_name, |client| client.json_call(service, target, &request).json().pointer(pointer).cloned());
        assert!(created == updated && created != again, "{type_name}: {created} {updated} {again}");
    }
}

#[test]
fn last_modification_of_a_function_changes_with_every_write() {
    let stamps = stamps("AWS::Lambda::Function", |client| {
        let response = client.send("GET", "/2015-03-31/functions/a", &client.signed_as(client.account, "lambda"), "");
        response.json().pointer("/Configuration/LastModified").cloned()
    });
    assert_eq!(stamps, [0, 1, 2].map(|millis| json!(format!("2023-11-14T22:13:20.00{millis}+0000"))));
}
