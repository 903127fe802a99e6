//! Replacement triggers and ordering.

use lifecycle::ChangeKind::{self, AddReplace, DeleteReplace, Update, UpdateReplace};
use metadata::model::ReplacementStrategy;
use metadata::model::Type::String as Text;
use metadata::view::Resource;
use serde_json::{Value as Json, json};

use crate::operations::diff_detail::difference;
use crate::operations::models::*;
use crate::operations::types;

#[track_caller]
fn check(resource: Resource, old: Json, new: Json, replaces: &[&str], detailed: &[(&str, ChangeKind)]) {
    let response = difference(resource, old.clone(), old, new);
    let detailed: std::collections::BTreeMap<_, _> =
        detailed.iter().map(|(path, kind)| ((*path).to_owned(), *kind)).collect();
    assert_eq!((response.replaces, response.detailed), (paths(replaces), detailed));
}

#[test]
fn changed_create_only_property_replaces() {
    check(
        types::network(),
        json!({ "cidrBlock": "10.20.0.0/16" }),
        json!({ "cidrBlock": "10.21.0.0/16" }),
        &["cidrBlock"],
        &[("cidrBlock", UpdateReplace)],
    );
    check(
        types::network(),
        json!({ "cidrBlock": "10.20.0.0/16" }),
        json!({}),
        &["cidrBlock"],
        &[("cidrBlock", DeleteReplace)],
    );
    check(
        types::network(),
        json!({}),
        json!({ "cidrBlock": "10.20.0.0/16" }),
        &["cidrBlock"],
        &[("cidrBlock", AddReplace)],
    );
    check(
        types::network(),
        json!({ "cidrBlock": "a" }),
        json!({ "cidrBlock": "$unknown" }),
        &["cidrBlock"],
        &[("cidrBlock", UpdateReplace)],
    );
}

#[test]
fn lists_objects_and_elements_replace_too() {
    let task = resource(|model| {
        let container = object(model, [prop("name", Text), prop("image", Text)]);
        let template = object(model, [prop("templateName", Text), prop("text", Text)]);
        let entry = object(model, [prop("fixed", Text), prop("free", Text)]);
        model.properties = vec![
            prop("containerDefinitions", list(container)),
            prop("template", template),
            prop("entries", list(entry.clone())),
            prop("mapped", map(entry)),
        ];
        model.create_only =
            paths(&["containerDefinitions", "template/templateName", "entries/*/fixed", "mapped/*/fixed"]);
    });

    check(
        task,
        json!({ "containerDefinitions": [{ "name": "a", "image": "1" }] }),
        json!({ "containerDefinitions": [{ "name": "a", "image": "2" }] }),
        &["containerDefinitions"],
        &[("containerDefinitions[0].image", UpdateReplace)],
    );
    check(
        task,
        json!({ "template": { "templateName": "a" } }),
        json!({ "template": { "templateName": "b" } }),
        &["template"],
        &[("template.templateName", UpdateReplace)],
    );
    check(
        task,
        json!({ "template": { "templateName": "a", "text": "1" } }),
        json!({ "template": { "templateName": "a", "text": "2" } }),
        &[],
        &[("template.text", Update)],
    );
    check(
        task,
        json!({ "entries": [{ "fixed": "a", "free": "1" }] }),
        json!({ "entries": [{ "fixed": "a", "free": "2" }, { "fixed": "b" }] }),
        &["entries"],
        &[("entries[0].free", Update), ("entries[1]", AddReplace)],
    );
    check(
        task,
        json!({ "mapped": { "k": { "fixed": "a" } } }),
        json!({ "mapped": { "k": { "fixed": "b" }, "l": { "free": "1" } } }),
        &["mapped"],
        &[("mapped.k.fixed", UpdateReplace), ("mapped.l", ChangeKind::Add)],
    );
}

#[test]
fn a_type_without_an_update_handler_replaces_on_every_change() {
    let fixed = resource(|model| {
        model.properties = vec![prop("a", Text)];
        model.handlers.update = None;
    });
    check(fixed, json!({ "a": "1" }), json!({ "a": "2" }), &["a"], &[("a", UpdateReplace)]);
    check(fixed, json!({ "a": "1" }), json!({ "a": "1" }), &[], &[]);
}

/// A repository whose name is its identifier.
fn repository(strategy: Option<ReplacementStrategy>) -> Resource {
    resource(|model| {
        model.properties = vec![prop("repositoryName", Text), prop("encryptionConfiguration", Text)];
        model.create_only = paths(&["repositoryName", "encryptionConfiguration"]);
        model.primary_identifier = paths(&["repositoryName"]);
        model.auto_name = Some(auto_name("repositoryName"));
        model.replacement_strategy = strategy;
    })
}

#[test]
fn deletes_first_only_when_required() {
    use ReplacementStrategy::{CreateThenDelete, DeleteThenCreate};
    let check = |resource, old: Json, new: Json, expected: bool| {
        let response = difference(resource, old.clone(), old.clone(), new);
        assert!(!response.replaces.is_empty());
        assert_eq!(response.delete_before_replace, expected, "{old}");
    };
    let named = |name: &str, setting: &str| json!({ "repositoryName": name, "encryptionConfiguration": setting });
    check(types::network(), json!({ "cidrBlock": "a" }), json!({ "cidrBlock": "b" }), false);
    check(repository(None), named("mine", "a"), named("mine", "b"), true);
    check(repository(None), named("mine", "a"), named("other", "b"), false);
    check(repository(None), named("thing-dd5306f", "a"), named("thing-dd5306f", "b"), false);
    check(repository(Some(DeleteThenCreate)), named("mine", "a"), named("other", "b"), true);
    check(repository(Some(CreateThenDelete)), named("mine", "a"), named("other", "b"), false);
    check(repository(Some(CreateThenDelete)), named("mine", "a"), named("mine", "b"), true);
    // An identifier that the service generates does not prove that both resources can coexist.
    let route = resource(|model| {
        model.properties = vec![prop("apiId", Text), prop("fixed", Text), output("routeId", Text)];
        model.create_only = paths(&["apiId", "fixed"]);
        model.read_only = paths(&["routeId"]);
        model.primary_identifier = paths(&["apiId", "routeId"]);
    });
    check(route, json!({ "apiId": "a", "fixed": "1" }), json!({ "apiId": "a", "fixed": "2" }), true);
}

#[test]
fn order_is_reported_for_user_forced_replacements() {
    // The engine applies `replaceOnChanges` after Diff returns.
    let check = |name: Json, new: Json, expected: bool| {
        let resource = resource(|model| {
            model.properties = vec![prop("repositoryName", Text), prop("lifecyclePolicy", Text)];
            model.create_only = paths(&["repositoryName"]);
            model.primary_identifier = paths(&["repositoryName"]);
            model.auto_name = Some(auto_name("repositoryName"));
        });
        let old = json!({ "repositoryName": name, "lifecyclePolicy": "a" });
        let new = json!({ "repositoryName": name, "lifecyclePolicy": new });
        let response = difference(resource, old.clone(), old.clone(), new);
        assert!(response.replaces.is_empty());
        assert_eq!(response.delete_before_replace, expected, "{old}");
    };
    check(json!("mine"), json!("b"), true);
    check(json!("thing-dd5306f"), json!("b"), false);
    // A state-only update counts as a change.
    check(json!("mine"), json!({ "$secret": "a" }), true);
    // Nothing to replace.
    check(json!("mine"), json!("a"), false);
    // A trailing number or year is not a generated suffix.
    check(json!("thing-1"), json!("b"), true);
    check(json!("thing-2024"), json!("b"), true);
}

#[test]
fn update_that_cloud_control_may_reject_warns() {
    let inputs = |name: &str, kind: &str| json!({ "name": name, "domainIdentifier": "d", "type": kind });
    let warnings = |new: Json| difference(types::data_source(), json!({}), inputs("a", "GLUE"), new).warnings;
    assert_eq!(
        warnings(inputs("b", "GLUE")),
        ["this update may fail: the resource may need to be replaced, because AWS requires domainIdentifier, \
             projectIdentifier, type in every update.\n  \
             The provider cannot send such a value: AWS accepts it only at creation and never returns it."]
    );
    assert!(warnings(inputs("a", "GLUE")).is_empty());
    assert!(warnings(inputs("b", "REDSHIFT")).is_empty(), "it is replaced anyway");
}

#[test]
fn a_conditional_property_may_replace() {
    let response = difference(
        types::network(),
        json!({}),
        json!({ "instanceTenancy": "dedicated" }),
        json!({ "instanceTenancy": "default" }),
    );
    assert_eq!(response.detailed.into_iter().collect::<Vec<_>>(), [("instanceTenancy".to_owned(), Update)]);
    assert!(response.replaces.is_empty());
    assert_eq!(
        response.warnings,
        ["AWS may reject the change of instanceTenancy: AWS::EC2::VPC can only sometimes update it in place; if so, \
          list that path in the resource option `replaceOnChanges` for one run, and remove the option afterward"]
    );
}

#[test]
fn tags_that_the_schema_calls_not_updatable_do_not_warn() {
    let fixed_tags = resource(|model| {
        tag_list(model);
        if let Some(tags) = &mut model.tags {
            tags.updatable = false;
        }
    });
    let tags = |value: &str| json!({ "tags": [{ "key": "a", "value": value }] });
    let response = difference(fixed_tags, tags("1"), tags("1"), tags("2"));
    assert_eq!((response.detailed.len(), response.warnings), (1, Vec::new()));
}

#[test]
fn adding_a_create_only_default_does_not_replace() {
    use metadata::model::Type::Boolean;
    let fixed = |updatable: bool| {
        resource(|model| {
            let config = object(model, [prop("port", Text), with_default("protocol", Text, "\"HTTP1\"")]);
            model.properties = vec![
                prop("name", Text),
                with_default("path", Text, "\"/\""),
                with_default("format", Text, "\"pem\""),
                with_default("encrypted", Boolean, "false"),
                prop("config", config),
                prop("groups", list(Text)),
            ];
            model.write_only = paths(&["format"]);
            match updatable {
                true => model.create_only = paths(&["path", "format", "encrypted", "config/protocol", "groups"]),
                false => model.handlers.update = None,
            }
        })
    };

    let old = json!({ "name": "n", "config": { "port": "80" } });
    for resource in [fixed(true), fixed(false)] {
        for (name, usual, other) in [
            ("path", json!("/"), json!("/a/")),
            ("format", json!("pem"), json!("ppk")),
            ("encrypted", json!(false), json!(true)),
            ("config", json!({ "port": "80", "protocol": "HTTP1" }), json!({ "port": "80", "protocol": "HTTP2" })),
        ] {
            let response = |value: &Json, outputs: &Json| {
                let mut new = old.clone();
                new[name] = value.clone();
                difference(resource, outputs.clone(), old.clone(), new)
            };
            let quiet = response(&usual, &old);
            assert!(quiet.detailed.is_empty() && !quiet.record_only && quiet.replaces.is_empty(), "{name}: {quiet:?}");
            assert_eq!(response(&other, &old).replaces, [name], "another value");
        }

        // An empty list is equivalent to no value.
        let mut new = old.clone();
        new["groups"] = json!([]);
        let quiet = difference(resource, old.clone(), old.clone(), new.clone());
        assert!(quiet.detailed.is_empty() && !quiet.record_only, "{quiet:?}");
        let quiet = difference(resource, new.clone(), new, old.clone());
        assert!(quiet.detailed.is_empty() && !quiet.record_only, "{quiet:?}");

        // The outputs show a different value.
        let mut outputs = old.clone();
        outputs["path"] = json!("/made/");
        let mut new = old.clone();
        new["path"] = json!("/");
        assert_eq!(difference(resource, outputs, old.clone(), new).replaces, ["path"]);
    }
}
