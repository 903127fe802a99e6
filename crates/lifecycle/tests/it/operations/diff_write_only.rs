//! Write-only values are unknown after an import and must not force a replacement.

use metadata::model::Type::String as Text;
use metadata::view::Resource;
use serde_json::{Value as Json, json};
use value::Map;

use crate::operations::models::*;
use crate::operations::values::{props, state, urn};
use crate::support::calls::diff;
use crate::support::stored::DiffRequest;

/// A rule with a write-only listener.
fn listener_rule() -> Resource {
    resource(|model| {
        model.properties = vec![
            prop("listenerArn", Text),
            prop("priority", Text),
            required("requiredArn", Text),
            output("ruleArn", Text),
        ];
        model.create_only = paths(&["listenerArn", "requiredArn"]);
        model.write_only = paths(&["listenerArn", "requiredArn"]);
        model.read_only = paths(&["ruleArn"]);
        model.primary_identifier = paths(&["ruleArn"]);
    })
}

#[test]
fn write_only_value_is_unknown_after_import() {
    let request = |imported: bool, news: Json| {
        let mut olds = state(json!({ "priority": "1", "ruleArn": "r" }), json!({ "priority": "1" }));
        if imported {
            olds.insert("__imported".to_owned(), true.into());
        }
        DiffRequest {
            id: "r".to_owned(),
            urn: urn("rule"),
            olds,
            news: props(news),
            old_inputs: None,
            ignore_changes: Vec::new(),
        }
    };
    let supplied = json!({ "priority": "1", "listenerArn": "arn:listener/x" });
    let response = diff(listener_rule(), &request(true, supplied.clone()));
    assert!(response.detailed.is_empty() && response.replaces.is_empty() && response.record_only, "{response:?}");
    // If the resource was created without the value, adding it is a real change.
    let response = diff(listener_rule(), &request(false, supplied));
    assert_eq!(response.replaces, ["listenerArn"]);
    // A required value must have been set at creation, even if the state lacks it.
    let response = diff(listener_rule(), &request(false, json!({ "priority": "1", "requiredArn": "arn:x" })));
    assert!(response.replaces.is_empty() && response.record_only, "{response:?}");
}

/// A type with write-only values nested in lists and objects.
fn nested_write_only() -> Resource {
    resource(|model| {
        let domain = object(model, [prop("domainName", Text), prop("zoneId", Text)]);
        let source = object(model, [prop("batch", Text), prop("position", Text)]);
        let mixed = object(model, [prop("hint", Text), prop("size", Text)]);
        model.properties = vec![
            prop("domains", list(domain.clone())),
            prop("domainSet", list(domain)),
            prop("source", source),
            prop("fixed", mixed),
        ];
        model.create_only = paths(&["domains", "domainSet", "source/position", "fixed"]);
        model.write_only = paths(&["domains/*/zoneId", "domainSet/*/zoneId", "source", "fixed/hint"]);
        model.unordered = paths(&["domainSet"]);
    })
}

#[test]
fn nested_write_only_values_are_unknown_after_import() {
    let domain = |name: &str| json!({ "domainName": name });
    let zoned = |name: &str| json!({ "domainName": name, "zoneId": "z" });
    // Arguments: new inputs, expected changes, expected replacements.
    check(json!({ "domains": [zoned("a"), domain("b")] }), &[], &[]);
    check(json!({ "domainSet": [zoned("a"), zoned("b")] }), &[], &[]);
    check(json!({ "source": { "position": "p" } }), &[], &[]);
    check(json!({ "source": { "position": "p", "batch": "1" } }), &["source"], &[]);
    check(json!({ "fixed": { "hint": "h" } }), &[], &[]);
    // A readable value differs.
    check(json!({ "fixed": { "hint": "h", "size": "s" } }), &["fixed"], &["fixed"]);
    check(json!({ "domains": [zoned("a"), zoned("c")] }), &["domains[1].domainName"], &["domains"]);
    check(json!({ "domains": [domain("a"), domain("b"), json!({ "zoneId": "z" })] }), &["domains[2]"], &["domains"]);
    check(json!({ "domainSet": [zoned("a"), zoned("c")] }), &["domainSet[0]", "domainSet[1]"], &["domainSet"]);

    #[track_caller]
    fn check(given: Json, changes: &[&str], replaces: &[&str]) {
        let read = json!({
            "domains": [{ "domainName": "a" }, { "domainName": "b" }],
            "domainSet": [{ "domainName": "b" }, { "domainName": "a" }],
        });
        let mut news = props(read.clone());
        news.extend(props(given.clone()));
        let mut olds = state(read.clone(), read);
        olds.insert("__imported".to_owned(), true.into());
        let (id, old_inputs) = ("i".to_owned(), None);
        let request = DiffRequest { id, urn: urn("thing"), olds, news, old_inputs, ignore_changes: Vec::new() };
        let response = diff(nested_write_only(), &request);
        assert_eq!(response.detailed.keys().collect::<Vec<_>>(), changes, "{given}");
        assert_eq!(response.replaces, replaces, "{given}");
        assert!(response.record_only || !changes.is_empty(), "{given}");
    }
}

#[test]
fn write_only_value_of_immutable_type_is_unknown_after_import() {
    let builder = resource(|model| {
        model.properties = vec![prop("name", Text), prop("image", Text)];
        model.write_only = paths(&["image"]);
        model.handlers.update = None;
    });
    let mut olds = state(json!({ "name": "n" }), json!({ "name": "n" }));
    let request = |olds: &Map, news: Json| DiffRequest {
        id: "n".to_owned(),
        urn: urn("builder"),
        olds: olds.clone(),
        news: props(news),
        old_inputs: None,
        ignore_changes: Vec::new(),
    };
    assert_eq!(diff(builder, &request(&olds, json!({ "name": "n", "image": "i" }))).replaces, ["image"]);
    olds.insert("__imported".to_owned(), true.into());
    let response = diff(builder, &request(&olds, json!({ "name": "n", "image": "i" })));
    assert!(response.replaces.is_empty() && response.record_only, "{response:?}");
    assert_eq!(diff(builder, &request(&olds, json!({ "name": "m", "image": "i" }))).replaces, ["name"]);
}
