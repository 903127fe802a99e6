//! Operations for which a published type has no handler, and types that lack a create, read or delete handler.

use crate::support;

use emulator::{Emulator, Options};
use serde_json::json;
use support::{Client, published};

const ACTIONS: [(&str, &str, &str); 5] = [
    ("CreateResource", "CREATE", "create"),
    ("GetResource", "READ", "read"),
    ("UpdateResource", "UPDATE", "update"),
    ("DeleteResource", "DELETE", "delete"),
    ("ListResources", "LIST", "list"),
];

#[test]
fn operations_without_a_handler_are_rejected() {
    let (client, schemas) = published();
    let mut counts = [0; 6];
    for schema in &schemas {
        let type_name = schema["typeName"].as_str().unwrap();
        let has = |handler: &str| schema["handlers"].get(handler).is_some();
        let is_bare = ACTIONS.iter().all(|(_, _, handler)| !has(handler));
        counts[5] += usize::from(is_bare);
        for (index, (operation, action, handler)) in
            ACTIONS.iter().enumerate().filter(|(_, (_, _, handler))| !has(handler))
        {
            counts[index] += usize::from(!is_bare);
            let body = json!({"TypeName": type_name, "Identifier": "x", "DesiredState": "{}", "PatchDocument": "[]"});
            let expected =
                format!("UnsupportedActionException: Resource type {type_name} does not support {action} action");
            assert_eq!(client.rejected(operation, &body), expected, "{handler}");
        }
    }
    let [_, read, update, _, list, all] = counts;
    assert!(![read, update, list, all].contains(&0), "a kind of missing handler was not tested: {counts:?}");
    let unknown = client.rejected("GetResource", &json!({"TypeName": "AWS::No::Such", "Identifier": "x"}));
    assert_eq!(unknown, "TypeNotFoundException: The type 'AWS::No::Such' cannot be found.");
}

#[test]
fn a_type_without_a_create_read_or_delete_handler_rejects_every_action() {
    let assert_rejected = |client: &Client, type_name: &str| {
        for (operation, action, _) in ACTIONS {
            let body = json!({"TypeName": type_name, "Identifier": "x", "DesiredState": "{}", "PatchDocument": "[]"});
            let expected =
                format!("UnsupportedActionException: Resource type {type_name} does not support {action} action");
            assert_eq!(client.rejected(operation, &body), expected);
        }
    };
    let emulator = Emulator::builder().start_blocking().unwrap();
    assert_rejected(&Client { emulator, account: "123456789012", region: "eu-west-1" }, "AWS::SNS::TopicPolicy");
    for missing in ["create", "read", "delete"] {
        let mut schema = json!({
            "typeName": "Test::Partial::Thing",
            "properties": {"Id": {"type": "string"}},
            "primaryIdentifier": ["/properties/Id"],
            "handlers": {"create": {}, "read": {}, "update": {}, "delete": {}, "list": {}},
        });
        schema["handlers"].as_object_mut().unwrap().remove(missing);
        assert_rejected(&Client::start(&[schema], Options::default()), "Test::Partial::Thing");
    }
}
