//! Apparent differences that Diff must not report.

use lifecycle::ChangeKind;
use metadata::model::Type::String as Text;
use metadata::view::Resource;
use serde_json::{Value as Json, json};

use crate::operations::diff_detail::difference;
use crate::operations::models::*;
use crate::operations::types;
use crate::operations::values::{props, urn};
use crate::support::calls::diff;
use crate::support::stored::DiffRequest;

#[track_caller]
fn assert_no_diff(resource: Resource, outputs: Json, old: Json, new: Json) {
    let response = difference(resource, outputs, old, new);
    assert!(response.detailed.is_empty() && !response.record_only, "{response:?}");
}

fn database() -> Resource {
    resource(|model| {
        model.properties =
            vec![prop("engine", Text), prop("backup", Text), prop("name", Text), prop("pw", Text), output("arn", Text)];
        tag_map(model);
        model.write_only = paths(&["pw"]);
        model.read_only = paths(&["arn"]);
    })
}

#[test]
fn differing_outputs_are_not_a_change() {
    let database = database();
    assert_no_diff(database, json!({ "engine": "xyz" }), json!({ "engine": "abc" }), json!({ "engine": "abc" }));
    assert_no_diff(database, json!({ "backup": "region" }), json!({}), json!({}));
    assert_no_diff(
        database,
        json!({ "tags": { "o": "t", "x": "1" } }),
        json!({ "tags": { "o": "t" } }),
        json!({ "tags": { "o": "t" } }),
    );
    assert_no_diff(
        database,
        json!({ "tags": { "o": "t", "aws:m": "1" } }),
        json!({ "tags": { "o": "t" } }),
        json!({ "tags": { "o": "t" } }),
    );
    assert_no_diff(database, json!({}), json!({ "pw": "s" }), json!({ "pw": "s" }));
    assert_no_diff(database, json!({}), json!({ "engine": null }), json!({}));
}

#[test]
fn an_input_that_the_outputs_already_show_is_recorded_only_after_an_edit() {
    let program = || props(json!({ "backup": "region" }));
    // The Go provider reports no difference for this edit, so only the engine records it.
    for (old_inputs, is_recorded) in [(props(json!({ "name": null })), true), (program(), false)] {
        let request = DiffRequest {
            id: "id".to_owned(),
            urn: urn("thing"),
            olds: crate::operations::values::state(json!({ "backup": "region" }), json!({})),
            news: program(),
            old_inputs: Some(old_inputs),
            ignore_changes: Vec::new(),
        };
        let response = diff(database(), &request);
        assert_eq!((response.detailed.len(), response.record_only), (0, is_recorded));
    }
}

#[test]
fn edited_inputs_are_a_change() {
    let changed =
        |outputs, old, new| difference(database(), outputs, old, new).detailed.into_iter().collect::<Vec<_>>();
    assert_eq!(
        changed(json!({ "backup": "region" }), json!({}), json!({ "backup": "local" })),
        [("backup".to_owned(), ChangeKind::Add)]
    );
    assert_eq!(
        changed(json!({ "name": "a" }), json!({ "name": "a" }), json!({ "name": "$unknown" })),
        [("name".to_owned(), ChangeKind::Update)]
    );
    // Drift that a refresh has recorded in the inputs is repaired.
    assert_eq!(
        changed(json!({ "engine": "xyz" }), json!({ "engine": "xyz" }), json!({ "engine": "abc" })),
        [("engine".to_owned(), ChangeKind::Update)]
    );
}

#[test]
fn tags_are_a_set() {
    let tags = |keys: &[&str]| json!({ "tags": keys.iter().map(|key| json!({ "key": key, "value": "v" })).collect::<Vec<_>>() });
    assert_no_diff(types::log_group(), tags(&["A", "Z"]), tags(&["Z", "A"]), tags(&["A", "Z"]));
}

#[test]
fn aws_managed_tags_are_ignored() {
    let tags = |keys: &[&str]| {
        json!({ "tags": keys.iter().map(|key| match *key {
        "" => json!({}),
        key => json!({ "key": key, "value": "v" }),
    }).collect::<Vec<_>>() })
    };
    let group = types::log_group();
    assert_no_diff(group, tags(&["b", "a", "aws:x"]), tags(&["b", "a"]), tags(&["b", "a"]));
    assert_no_diff(group, tags(&["a", "aws:x", "b"]), tags(&["b", "a"]), tags(&["a", "b"]));
    // The Go provider's refresh leaves such tags in the inputs.
    assert_no_diff(group, tags(&["b", "a", "aws:x"]), tags(&["b", "a", ""]), tags(&["b", "a"]));
    assert_no_diff(group, tags(&["b", "aws:x"]), tags(&["b", "aws:x"]), tags(&["b"]));
    let mapped = |tags: Json| json!({ "tags": tags });
    assert_no_diff(database(), json!({}), mapped(json!({ "a": "1", "aws:x": "2" })), mapped(json!({ "a": "1" })));
}

#[test]
fn removing_a_default_valued_input_has_no_diff() {
    let live = json!({ "logGroupName": "a", "logGroupClass": "STANDARD", "deletionProtectionEnabled": false,
        "bearerTokenAuthenticationEnabled": false, "arn": "arn" });
    let name = json!({ "logGroupName": "a" });
    assert_no_diff(types::log_group(), live.clone(), name.clone(), name.clone());
    let polluted =
        json!({ "logGroupName": "a", "bearerTokenAuthenticationEnabled": false, "logGroupClass": "STANDARD" });
    assert_no_diff(types::log_group(), live.clone(), polluted, name.clone());
    let chosen = json!({ "logGroupName": "a", "bearerTokenAuthenticationEnabled": true });
    let response = difference(types::log_group(), live, chosen, name);
    assert_eq!(response.detailed.keys().collect::<Vec<_>>(), ["bearerTokenAuthenticationEnabled"]);
}

#[test]
fn unchanged_settable_read_only_input_has_no_diff() {
    let domain = resource(|model| {
        model.properties = vec![prop("domainName", Text), prop("encryptionKey", Text)];
        model.create_only = paths(&["domainName", "encryptionKey"]);
        model.read_only = paths(&["encryptionKey"]);
    });
    let inputs = json!({ "domainName": "d", "encryptionKey": "k" });
    assert_no_diff(domain, json!({ "domainName": "d", "encryptionKey": "arn:k" }), inputs.clone(), inputs.clone());
    let response = difference(domain, inputs.clone(), inputs, json!({ "domainName": "d", "encryptionKey": "other" }));
    assert_eq!(response.replaces, ["encryptionKey"]);
    // A removed input is left to the service, unless it is create-only.
    let route = resource(|model| {
        model.properties = vec![prop("name", Text), prop("status", Text)];
        model.read_only = paths(&["status"]);
    });
    let given = json!({ "name": "n", "status": "s" });
    let response = difference(route, given.clone(), given, json!({ "name": "n" }));
    assert!(response.detailed.is_empty() && response.record_only, "{response:?}");
}

#[test]
fn secretness_change_only_updates_state() {
    let check = |old: Json, new: Json| {
        let response = difference(types::role(), old.clone(), old, new);
        assert!(response.detailed.is_empty() && response.record_only && response.replaces.is_empty(), "{response:?}");
    };
    let secret = |json: Json| json!({ "$secret": json });

    check(json!({ "description": "d" }), json!({ "description": secret(json!("d")) }));
    check(json!({ "description": secret(json!("d")) }), json!({ "description": "d" }));
    check(json!({ "roleName": "r" }), json!({ "roleName": secret(json!("r")) }));
    check(
        json!({ "tags": [{ "key": "a", "value": "1" }] }),
        json!({ "tags": [{ "key": "a", "value": secret(json!("1")) }] }),
    );
    check(
        json!({ "tags": [{ "key": "a", "value": "1" }] }),
        json!({ "tags": secret(json!([{ "key": "a", "value": "1" }])) }),
    );
    let policies = |document: Json| json!({ "policies": [{ "policyName": "p", "policyDocument": document }] });
    check(policies(json!({ "Version": "1" })), policies(secret(json!({ "Version": "1" }))));

    // A value with a property transform.
    let cluster = resource(|model| {
        model.properties = vec![prop("identifier", Text)];
        model.property_transforms = vec![("identifier".to_owned(), "$lowercase(Identifier)".to_owned())];
    });
    let (old, new) = (json!({ "identifier": "MyDB" }), json!({ "identifier": secret(json!("MyDB")) }));
    let response = difference(cluster, json!({ "identifier": "mydb" }), old, new);
    assert!(response.detailed.is_empty() && response.record_only && response.replaces.is_empty(), "{response:?}");

    // Moving a secret element is not a change.
    assert_no_diff(
        types::role(),
        json!({}),
        json!({ "managedPolicyArns": [secret(json!("A")), "B"] }),
        json!({ "managedPolicyArns": ["B", secret(json!("A"))] }),
    );
}

#[test]
fn state_without_checkpoint_diffs_only_program_inputs() {
    let check = |checkpoint: Json, new: Json, expected: &[&str]| {
        let mut olds = props(json!({ "engine": "abc", "backup": "region", "arn": "x" }));
        if checkpoint != json!("none") {
            olds.insert("__inputs".to_owned(), crate::operations::values::val(checkpoint));
        }
        let request = DiffRequest {
            id: "id-1".to_owned(),
            urn: urn("thing"),
            olds,
            news: props(new),
            old_inputs: None,
            ignore_changes: Vec::new(),
        };
        let response = diff(database(), &request);
        assert_eq!(response.detailed.keys().map(String::as_str).collect::<Vec<_>>(), expected);
    };
    check(json!("none"), json!({ "engine": "abc" }), &[]);
    check(json!("none"), json!({ "engine": "new" }), &["engine"]);
    check(json!(null), json!({ "engine": "abc" }), &[]);
    check(json!({ "engine": "abc" }), json!({ "engine": "abc" }), &[]);
    check(json!({ "$secret": { "$secret": { "engine": "abc" } } }), json!({ "engine": "abc" }), &[]);
    check(json!({ "$secret": { "engine": "abc" } }), json!({}), &["engine"]);
}
