//! Inputs that identify a resource, and inputs that exclude each other.

use serde_json::{Value as Json, json};

use crate::known_types::planned;
use crate::known_types::values::state;
use crate::support::deployment::{Deployment, NOTHING};
use crate::support::models;

fn with(base: &Json, name: &str, value: Json) -> Json {
    let mut changed = base.clone();
    changed[name] = value;
    changed
}

#[test]
fn a_part_of_the_identifier_replaces_unless_it_is_respelled() {
    let record = json!({ "hostedZoneId": "Z", "name": "*.example.com", "type": "A", "setIdentifier": "a", "ttl": "1" });
    let stack = Deployment::stored("route53:RecordSet", state(record.clone(), record.clone()));
    for (name, value) in [("name", "b.example.com"), ("type", "AAAA"), ("setIdentifier", "b")] {
        assert_eq!(stack.plan(&with(&record, name, json!(value))), [format!("UpdateReplace {name}")]);
    }
    for name in ["*.example.com.", "*.Example.COM", "*.Example.com.", "\\052.example.com."] {
        assert_eq!(stack.plan(&with(&record, "name", json!(name))), NOTHING, "{name}");
    }
    assert_eq!(stack.plan(&with(&record, "ttl", json!("2"))), ["Update ttl"]);
}

#[test]
fn a_part_of_the_identifier_replaces_in_any_type() {
    let resource = models::resource(|model| {
        model.properties = ["content", "zoneId"].map(|name| models::prop(name, metadata::model::Type::String)).into();
        model.primary_identifier = vec!["zoneId".to_owned(), "awsId".to_owned()];
    });
    let (old, live) = (json!({ "zoneId": "a", "content": "x" }), json!({ "ZoneId": "a", "Content": "x" }));
    assert_eq!(planned(resource, &old, &with(&old, "zoneId", json!("b")), &live).replaces, ["zoneId"]);
    assert!(planned(resource, &old, &with(&old, "content", json!("y")), &live).replaces.is_empty());
}

#[test]
fn a_change_of_the_nested_name_replaces() {
    let program = |input| json!({ "catalogId": "1", "databaseInput": input });
    let outputs = with(&program(json!({ "name": "sales" })), "databaseName", json!("sales"));
    let stack = Deployment::stored("glue:Database", state(outputs, program(json!({ "name": "sales" }))));
    assert_eq!(stack.plan(&program(json!({ "name": "orders" }))), ["UpdateReplace databaseInput.name"]);
    assert_eq!(stack.plan(&program(json!({ "name": "Sales" }))), NOTHING);
    let moved = with(&program(json!({})), "databaseName", json!("sales"));
    assert!(stack.diff(&moved).replaces.is_empty());
    // `replaceOnChanges` would reuse the name.
    assert!(stack.diff(&program(json!({ "name": "sales", "description": "d" }))).delete_before_replace);
}
