//! The plan and the patch contain the same changes.

use lifecycle::ChangeKind::{self, Add, Delete, Update as Changed};
use lifecycle::model::convert::from_cfn;
use metadata::model::Type::{Any, Boolean, Integer, String as Text};
use metadata::view::Resource;
use serde_json::{Value as Json, json};

use crate::operations::diff_detail::difference;
use crate::operations::models::*;
use crate::operations::values::props;
use crate::support::calls::patch;

/// A type with rules in every kind of collection. Rule properties have defaults.
fn rules() -> Resource {
    resource(|model| {
        let rule = object(
            model,
            [with_default("enabled", Boolean, "false"), prop("name", Text), with_default("port", Integer, "443")],
        );
        model.properties = vec![
            prop("rules", list(rule.clone())),
            prop("pages", list(list(rule.clone()))),
            prop("ruleSet", list(rule.clone())),
            prop("byKey", map(rule.clone())),
            prop("rule", rule),
            prop("free", Any),
            prop("texts", list(Text)),
            prop("files", list(Text)),
        ];
        model.unordered = paths(&["ruleSet"]);
        model.read_only = paths(&["files"]);
        tag_list(model);
    })
}

/// Asserts the planned paths and patch pointers for an edit from `old` to `new`, given the live model.
#[track_caller]
fn check(old: Json, new: Json, model: Json, planned: &[(&str, ChangeKind)], sent: &[(&str, &str)]) {
    let outputs = value::json::to_json(&from_cfn(&model, rules().properties()).unwrap().into()).unwrap();
    let response = difference(rules(), outputs, old.clone(), new.clone());
    let found: Vec<_> = response.detailed.iter().map(|(path, kind)| (path.as_str(), *kind)).collect();
    assert_eq!(found, planned, "{old} {new}");
    let (before, after) = (props(old.clone()), props(new.clone()));
    let operations = patch(rules(), &before, &after, &model);
    let text = |operation: &Json, name: &str| operation[name].as_str().unwrap_or_default().to_owned();
    let found: Vec<_> = operations.iter().map(|operation| (text(operation, "op"), text(operation, "path"))).collect();
    let found: Vec<_> = found.iter().map(|(op, path)| (op.as_str(), path.as_str())).collect();
    assert_eq!(found, sent, "{old} {new}");
}

#[test]
fn element_with_only_defaults_can_be_removed() {
    let off = || json!({ "enabled": false });
    let held = || json!({ "Enabled": false, "Port": 443 });
    let named = || json!({ "name": "a" });

    check(
        json!({ "rules": [named(), off()] }),
        json!({ "rules": [named()] }),
        json!({ "Rules": [{ "Name": "a" }, held()] }),
        &[("rules[1]", Delete)],
        &[("replace", "/Rules")],
    );
    check(
        json!({ "rules": [off(), off()] }),
        json!({ "rules": [] }),
        json!({ "Rules": [held(), held()] }),
        &[("rules[0]", Delete), ("rules[1]", Delete)],
        &[("replace", "/Rules")],
    );
    check(
        json!({ "pages": [[off()], [named()]] }),
        json!({ "pages": [[], [named()]] }),
        json!({ "Pages": [[held()], [{ "Name": "a" }]] }),
        &[("pages[0][0]", Delete)],
        &[("replace", "/Pages")],
    );
    check(
        json!({ "ruleSet": [named(), off()] }),
        json!({ "ruleSet": [named()] }),
        json!({ "RuleSet": [held(), { "Name": "a" }] }),
        &[("ruleSet[1]", Delete)],
        &[("replace", "/RuleSet")],
    );
}

#[test]
fn removed_entry_takes_service_added_fields_with_it() {
    let held = || json!({ "Enabled": false, "Name": "given by the service", "Port": 443 });
    for entry in [json!({ "enabled": false }), json!({}), json!({ "enabled": true })] {
        check(
            json!({ "byKey": { "a": entry.clone(), "b": {} } }),
            json!({ "byKey": { "b": {} } }),
            json!({ "ByKey": { "a": held(), "b": held() } }),
            &[("byKey.a", Delete)],
            &[("remove", "/ByKey/a")],
        );
        check(
            json!({ "byKey": { "a": entry } }),
            json!({ "byKey": {} }),
            json!({ "ByKey": { "a": held() } }),
            &[("byKey.a", Delete)],
            &[("remove", "/ByKey/a")],
        );
    }
    check(
        json!({ "free": { "a": { "x": 1 }, "b": 1 } }),
        json!({ "free": { "b": 1 } }),
        json!({ "Free": { "a": { "x": 1, "y": 2 }, "b": 1 } }),
        &[("free.a", Delete)],
        &[("remove", "/Free/a")],
    );
}

#[test]
fn unmanaged_values_are_not_planned() {
    // Fields that the service added go with their object, even if the program's was empty.
    let filled = json!({ "Rule": { "Name": "x", "Enabled": false } });
    check(json!({ "rule": {} }), json!({}), filled, &[("rule", Delete)], &[("remove", "/Rule")]);
    check(json!({ "rule": {} }), json!({}), json!({ "Rule": {} }), &[("rule", Delete)], &[("remove", "/Rule")]);
    check(
        json!({ "rule": { "name": "x" } }),
        json!({}),
        json!({ "Rule": { "Name": "x", "Enabled": false } }),
        &[("rule", Delete)],
        &[("remove", "/Rule")],
    );
    // An empty list of tags is never sent.
    let tags = || json!([{ "key": "a", "value": "1" }]);
    check(json!({}), json!({ "tags": [] }), json!({}), &[], &[]);
    check(json!({ "tags": tags() }), json!({ "tags": [] }), json!({}), &[], &[]);
    check(json!({}), json!({ "texts": [] }), json!({}), &[("texts", Add)], &[("add", "/Texts")]);
}

#[test]
fn removal_does_not_recreate_a_missing_parent() {
    // The live object is gone, so removing one of its fields changes nothing.
    let rule = |props: Json| json!({ "rule": props });
    check(rule(json!({ "name": "a", "enabled": true })), rule(json!({ "enabled": true })), json!({}), &[], &[]);
    check(rule(json!({ "name": "a" })), rule(json!({})), json!({}), &[], &[]);
    check(json!({ "byKey": { "a": {}, "b": {} } }), json!({ "byKey": { "b": {} } }), json!({}), &[], &[]);
    check(
        rule(json!({ "name": "a", "enabled": true })),
        rule(json!({ "name": "b" })),
        json!({}),
        &[("rule.name", Changed)],
        &[("add", "/Rule")],
    );
}

#[test]
fn adding_a_default_to_a_live_object_changes_nothing() {
    for held in [json!({}), json!({ "Name": "x" }), json!({ "Name": "x", "Enabled": false })] {
        check(json!({}), json!({ "rule": { "enabled": false } }), json!({ "Rule": held }), &[], &[]);
    }
    check(
        json!({}),
        json!({ "rule": { "enabled": false, "name": "y" } }),
        json!({ "Rule": { "Name": "x" } }),
        &[("rule.enabled", Add), ("rule.name", Add)],
        &[("add", "/Rule/Enabled"), ("replace", "/Rule/Name")],
    );
}

#[test]
fn settable_read_only_list_is_sent_whole() {
    check(
        json!({ "files": ["a", "b"] }),
        json!({ "files": ["a"] }),
        json!({ "Files": ["a", "b"] }),
        &[("files[1]", Delete)],
        &[("replace", "/Files")],
    );
    // A removed input is left to the service.
    check(json!({ "files": ["a"] }), json!({}), json!({ "Files": ["a"] }), &[], &[]);
}
