//! Operations for which a published type has no handler.

use crate::support;

use serde_json::json;
use support::published;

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
