//! Types without a read handler, under `unprovisionable=allow`.

use crate::support;

use emulator::{Options, Unprovisionable};
use serde_json::json;
use support::Client;

const POLICY: &str = "Test::Unread::Policy";

#[test]
fn update_without_a_read_handler_patches_the_stored_model() {
    let schema = json!({
        "typeName": POLICY,
        "properties": {"Id": {"type": "string"}, "Document": {"type": "string"}, "Queues": {"type": "array", "items": {"type": "string"}}},
        "required": ["Queues"],
        "primaryIdentifier": ["/properties/Id"],
        "handlers": {"create": {}, "update": {}, "delete": {}},
    });
    let mut options = Options::default();
    options.switches.unprovisionable = Unprovisionable::Allow;
    let client = Client::start(&[schema], options);
    let created = client.create(POLICY, &json!({"Id": "p", "Queues": ["a"], "Document": "old"}));
    assert_eq!(created["OperationStatus"], "SUCCESS");
    let identified = json!({"TypeName": POLICY, "Identifier": "p"});
    let rejection = format!("UnsupportedActionException: Resource type {POLICY} does not support READ action");
    assert_eq!(client.rejected("GetResource", &identified), rejection);
    let patch = json!([{"op": "test", "path": "/Queues/0", "value": "a"}, {"op": "replace", "path": "/Document", "value": "new"}]);
    assert_eq!(client.finish(&client.update(POLICY, "p", &patch))["OperationStatus"], "SUCCESS");
    let model = client.send("GET", "/_emu/resources", "", "").json()[0]["model"].clone();
    assert_eq!(model, json!({"Id": "p", "Queues": ["a"], "Document": "new"}));
}
