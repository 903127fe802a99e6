//! Visibility and locking of a resource while a request runs.

use crate::support;

use emulator::{Clock, Options, Profile};
use serde_json::{Value, json};
use std::path::Path;
use std::time::{Duration, SystemTime};
use support::Client;

const THING: &str = "Test::Visible::Thing";

fn start(clock: &Clock, state: Option<&Path>) -> Client {
    let schema = json!({
        "typeName": THING,
        "properties": {"Name": {"type": "string"}, "Count": {"type": "integer"}},
        "primaryIdentifier": ["/properties/Name"],
        "handlers": {"create": {}, "read": {}, "update": {}, "delete": {}, "list": {}},
    });
    let options = Options {
        clock: clock.clone(),
        profile: Profile::realistic(),
        state: state.map(Path::to_path_buf),
        ..Options::default()
    };
    Client::start(&[schema], options)
}

fn clock() -> Clock {
    Clock::manual(SystemTime::UNIX_EPOCH + Duration::from_secs(1_700_000_000))
}

fn listed(client: &Client) -> usize {
    let response = client.call("ListResources", &json!({"TypeName": THING})).json();
    response["ResourceDescriptions"].as_array().unwrap().len()
}

fn delete(client: &Client) -> Value {
    client.call("DeleteResource", &json!({"TypeName": THING, "Identifier": "a"})).json()["ProgressEvent"].clone()
}

#[test]
fn creates_and_deletes_become_visible_only_when_finished() {
    let clock = clock();
    let client = start(&clock, None);
    let is_present = || client.call("GetResource", &json!({"TypeName": THING, "Identifier": "a"})).status == 200;
    let create = client.begin(THING, &json!({"Name": "a"}));
    assert_eq!((is_present(), listed(&client)), (false, 0));
    clock.advance(Duration::from_secs(10));
    assert_eq!(client.poll(&create)["OperationStatus"], "SUCCESS");
    assert_eq!((is_present(), listed(&client)), (true, 1));
    let delete = delete(&client);
    assert_eq!(delete["OperationStatus"], "IN_PROGRESS");
    assert_eq!((is_present(), listed(&client)), (true, 1));
    clock.advance(Duration::from_secs(10));
    assert_eq!((is_present(), listed(&client)), (false, 0));
    assert_eq!(client.poll(&delete)["OperationStatus"], "SUCCESS");
}

#[test]
fn resource_lock_survives_a_restart() {
    let folder = tempfile::tempdir().unwrap();
    let clock = clock();
    let client = start(&clock, Some(folder.path()));
    let create = json!({"TypeName": THING, "DesiredState": "{\"Name\":\"a\"}"});
    let change = json!({"TypeName": THING, "Identifier": "a", "PatchDocument": "[]"});
    let remove = json!({"TypeName": THING, "Identifier": "a"});
    let rejects_everything = |client: &Client, calls: &[(&str, &Value)]| {
        for (operation, body) in calls {
            let rejection = client.rejected(operation, body);
            assert!(rejection.starts_with("ConcurrentOperationException: "), "{operation}: {rejection}");
        }
    };
    let first = client.begin(THING, &json!({"Name": "a"}));
    rejects_everything(&client, &[("CreateResource", &create), ("DeleteResource", &remove)]);
    let other = client.begin(THING, &json!({"Name": "b"}));
    assert_eq!(other["OperationStatus"], "IN_PROGRESS", "other resources are free");
    clock.advance(Duration::from_secs(10));
    assert_eq!(client.poll(&first)["OperationStatus"], "SUCCESS");

    let update = client.update(THING, "a", &json!([{"op": "add", "path": "/Count", "value": 1}])).json();
    let update = update["ProgressEvent"].clone();
    let all = [("CreateResource", &create), ("UpdateResource", &change), ("DeleteResource", &remove)];
    rejects_everything(&client, &all);
    drop(client);
    let client = start(&clock, Some(folder.path()));
    rejects_everything(&client, &all);
    clock.advance(Duration::from_secs(10));
    assert_eq!(client.poll(&update)["OperationStatus"], "SUCCESS");
    assert_eq!(client.read(THING, "a")["Count"], 1);
    assert_eq!(delete(&client)["OperationStatus"], "IN_PROGRESS");
}
