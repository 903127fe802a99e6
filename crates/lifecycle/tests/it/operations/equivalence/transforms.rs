//! Property transforms.

use metadata::model::EqualityHint;
use metadata::model::Type::{Any, Integer, String as Text};
use metadata::view::Resource;
use serde_json::{Value as Json, json};

use super::{assert_drift, assert_equivalent, patched, planned, refreshed_inputs};
use crate::operations::fake_cloud::FakeCloud;
use crate::operations::models::*;
use crate::operations::refresh::refreshed;
use crate::operations::values::{props, state, urn};
use crate::support::calls;
use crate::support::stored::{ReadRequest, UpdateRequest};

/// A type with simple, alternative, pattern, constant, sibling-dependent and unparsable transforms.
fn cluster() -> Resource {
    resource(|model| {
        let encryption = object(model, [prop("keyId", Text), prop("mode", Text)]);
        let rule = object(model, [prop("protocol", Text), prop("fromPort", Integer), prop("cidr", Text)]);
        model.properties = vec![
            prop("arnOrKey", Text),
            prop("attributes", Text),
            prop("broken", Text),
            prop("domain", Text),
            prop("encryption", encryption),
            prop("function", Text),
            prop("identifier", Text),
            prop("key", Text),
            prop("mode", Text),
            prop("rules", list(rule)),
            prop("source", Text),
            prop("version", Text),
        ];

        model.unordered = paths(&["rules"]);
        model.property_transforms = [
            ("arnOrKey", "ArnOrKey $OR $join([\"arn:aws[-a-z]*:kms:[a-z0-9-]+:[0-9]{12}:key\\/\", ArnOrKey])"),
            ("attributes", "$join([\".*\", Attributes, \".*\"])"),
            ("broken", "$lowercase(Broken"),
            ("domain", "\"vpc\""),
            ("encryption/keyId", "$split(Encryption.KeyId, \"/\")[-1] $OR Encryption.KeyId"),
            (
                "function",
                "$lookup($match(Function,/(arn:aws:lambda:)?(function:)?([a-z]+)(:([a-z]+))?/)['groups'], 'groups')[2]",
            ),
            ("identifier", "$lowercase(Identifier)"),
            ("key", "\"arn:aws[-a-z]*:kms:[a-z0-9-]+:[0-9]{12}:key/[a-zA-Z0-9-]+\""),
            ("mode", "$uppercase(Mode) = 'DISABLED' ? 'REPLICATING' : $uppercase(Mode)"),
            ("rules/*/fromPort", "Protocol = \"-1\" ? -1 : FromPort"),
            (
                "rules/*/protocol",
                "($name := $lookup({\"6\": \"tcp\"}, Protocol); $name ? $name : $lowercase(Protocol))",
            ),
            ("source", "$split(Source, \"role/\")[-1]"),
            ("version", "$join([$string(Version), \".*\"])"),
        ]
        .map(|(path, expression)| (path.to_owned(), expression.to_owned()))
        .to_vec();
        model.equality = vec![("version".to_owned(), EqualityHint::VersionPrefix)];
    })
}

const KEY: &str = "arn:aws:kms:eu-west-1:111122223333:key/1234-abcd";

#[tokio::test]
async fn disabled_equals_replicating() {
    assert_equivalent(cluster(), json!({ "mode": "DISABLED" }), json!({ "Mode": "REPLICATING" })).await;
    assert_equivalent(cluster(), json!({ "mode": "DISABLED" }), json!({ "Mode": "DISABLED" })).await;
    assert_equivalent(cluster(), json!({ "mode": "ENABLED" }), json!({ "Mode": "ENABLED" })).await;
    assert_drift(cluster(), json!({ "mode": "DISABLED" }), json!({ "Mode": "ENABLED" })).await;
    assert_drift(cluster(), json!({ "mode": "ENABLED" }), json!({ "Mode": "REPLICATING" })).await;
}

#[tokio::test]
async fn transformed_values_have_no_diff() {
    assert_equivalent(cluster(), json!({ "identifier": "MyDB" }), json!({ "Identifier": "mydb" })).await;
    assert_equivalent(cluster(), json!({ "identifier": "mydb" }), json!({ "Identifier": "MYDB" })).await;
    assert_drift(cluster(), json!({ "identifier": "MyDB" }), json!({ "Identifier": "mydb2" })).await;
    assert_equivalent(cluster(), json!({ "version": "13" }), json!({ "Version": "13.7" })).await;
    assert_drift(cluster(), json!({ "version": "13" }), json!({ "Version": "14.1" })).await;
    assert_equivalent(cluster(), json!({ "arnOrKey": "1234-abcd" }), json!({ "ArnOrKey": KEY })).await;
    assert_drift(cluster(), json!({ "arnOrKey": "1234-abc" }), json!({ "ArnOrKey": KEY })).await;
    assert_equivalent(
        cluster(),
        json!({ "encryption": { "keyId": KEY } }),
        json!({ "Encryption": { "KeyId": "1234-abcd" } }),
    )
    .await;
    assert_equivalent(cluster(), json!({ "source": "a/role/r" }), json!({ "Source": "r" })).await;
    // Unmatched capture groups keep their index.
    for function in ["orders", "orders:live", "function:orders", "arn:aws:lambda:function:orders:live"] {
        assert_equivalent(cluster(), json!({ "function": function }), json!({ "Function": "orders" })).await;
    }
    assert_drift(cluster(), json!({ "function": "function:orders:live" }), json!({ "Function": "live" })).await;
    // Transforms apply inside secrets.
    let secret = json!({ "identifier": { "$secret": "MyDB" } });
    let found = refreshed(cluster(), state(json!({}), secret.clone()), json!({ "Identifier": "mydb" })).await;
    assert_eq!(found.inputs, props(secret));
}

#[tokio::test]
async fn unchanged_kms_alias_matches_its_key() {
    let disk = || {
        resource(|model| {
            model.properties = vec![prop("kmsKeyId", Text), prop("arguments", Any)];
            model.equality = vec![("kmsKeyId".to_owned(), EqualityHint::ArnOrId)];
        })
    };
    let (alias, key) = (json!({ "kmsKeyId": "alias/mine" }), json!({ "KmsKeyId": KEY }));
    assert_eq!(refreshed_inputs(disk(), &alias, &key).await, alias);
    // Switching from a key to an alias is a change.
    let response = planned(disk(), &json!({ "kmsKeyId": KEY }), &alias, &key);
    assert!(response.detailed.contains_key("kmsKeyId"), "{response:?}");
    // These values are untyped, and the service returns strings.
    let arguments = json!({ "arguments": { "--n": 7, "--on": true, "--name": "a" } });
    assert_equivalent(disk(), arguments.clone(), json!({ "Arguments": { "--n": "7", "--on": "true", "--name": "a" } }))
        .await;
    assert_drift(disk(), arguments, json!({ "Arguments": { "--n": "8", "--on": "true", "--name": "a" } })).await;
}

#[tokio::test]
async fn transforms_can_read_sibling_properties() {
    let rule = |protocol: &str, port: i32, cidr: &str| json!({ "protocol": protocol, "fromPort": port, "cidr": cidr });
    let held = |protocol: &str, port: i32, cidr: &str| json!({ "Protocol": protocol, "FromPort": port, "Cidr": cidr });
    let inputs = json!({ "rules": [rule("6", 80, "b"), rule("-1", 0, "a"), rule("TCP", 443, "c")] });
    let model = |port: i32| json!({ "Rules": [held("-1", -1, "a"), held("tcp", 443, "c"), held("tcp", port, "b")] });
    assert_equivalent(cluster(), inputs.clone(), model(80)).await;
    assert_drift(cluster(), inputs, model(81)).await;
}

#[tokio::test]
async fn constant_transforms_suppress_drift() {
    // The program is unchanged, so refresh reports nothing.
    for (inputs, model) in [
        (json!({ "domain": "standard" }), json!({ "Domain": "vpc" })),
        (json!({ "key": "alias/mine" }), json!({ "Key": KEY })),
        (json!({ "attributes": "a=1" }), json!({ "Attributes": "x=0;a=1" })),
    ] {
        assert_eq!(refreshed_inputs(cluster(), &inputs, &model).await, inputs);
    }
    let (inputs, model) = (json!({ "domain": "vpc" }), json!({ "Domain": "standard" }));
    assert_eq!(refreshed_inputs(cluster(), &inputs, &model).await, json!({ "domain": "standard" }));
}

/// Asserts that the program's edit is planned and sent, given the live `model`.
#[track_caller]
fn changes(old: Json, new: Json, model: Json) {
    let response = planned(cluster(), &old, &new, &model);
    assert!(!response.detailed.is_empty(), "{old} {new} {model}");
    assert_ne!(patched(cluster(), &old, &new, &model), json!([]), "{old} {new} {model}");
}

#[test]
fn transforms_share_a_budget_and_exhaustion_is_reported_once() {
    let rules = |letter: &str| (0..10_000).map(|n| json!({ "protocol": format!("{letter}{n}") })).collect::<Vec<_>>();
    let held: Vec<Json> = (0..10_000).map(|n| json!({ "Protocol": format!("c{n}") })).collect();
    let (old, new) = (json!({ "rules": rules("A") }), json!({ "rules": rules("B") }));
    let response = planned(cluster(), &old, &new, &json!({ "Rules": held }));
    assert_eq!(response.detailed.len(), 10_000);
    let reported =
        response.warnings.iter().filter(|warning| warning.contains("too large to evaluate all property transforms"));
    assert_eq!(reported.count(), 1, "{:?}", response.warnings);
    let few = planned(cluster(), &json!({ "identifier": "A" }), &json!({ "identifier": "B" }), &json!({}));
    assert!(few.warnings.iter().all(|warning| !warning.contains("too large")), "{:?}", few.warnings);
}

#[tokio::test]
async fn refresh_reports_an_exhausted_budget_once() {
    for (count, expected) in [(10, 0), (10_000, 1)] {
        let rules =
            |name: &str, letter: &str| Vec::from_iter((0..count).map(|n| json!({name: format!("{letter}{n}")})));
        let inputs = json!({ "rules": rules("protocol", "A") });
        let request = ReadRequest {
            id: "id-1".to_owned(),
            urn: urn("thing"),
            properties: Some(state(json!({ "rules": rules("protocol", "a") }), inputs.clone())),
            inputs: Some(props(inputs)),
            timeout: None,
        };
        let cloud = FakeCloud::holding(json!({ "Rules": rules("Protocol", "c") }));
        let found = calls::read(cluster(), request, &cloud).await.unwrap().unwrap();

        assert_eq!(found.inputs, props(json!({ "rules": rules("protocol", "c") })));
        let warnings = cloud.with(|script| std::mem::take(&mut script.warnings));
        assert_eq!(warnings.iter().filter(|warning| warning.contains("too large to evaluate")).count(), expected);
    }
}

#[test]
fn transform_never_hides_a_program_edit() {
    // Two aliases of one function.
    changes(json!({ "function": "orders:live" }), json!({ "function": "orders:test" }), json!({}));
    let other = KEY.replace("1111", "4444");
    changes(json!({ "domain": "vpc" }), json!({ "domain": "standard" }), json!({ "Domain": "vpc" }));
    changes(json!({ "key": KEY }), json!({ "key": "alias/mine" }), json!({ "Key": KEY }));
    changes(json!({ "key": KEY }), json!({ "key": other }), json!({ "Key": KEY }));
    changes(json!({ "attributes": "a=1;b=2" }), json!({ "attributes": "a=1" }), json!({ "Attributes": "a=1;b=2" }));
    changes(json!({ "mode": "DISABLED" }), json!({ "mode": "ENABLED" }), json!({ "Mode": "REPLICATING" }));
    changes(json!({ "identifier": "MyDB" }), json!({ "identifier": "MyOther" }), json!({ "Identifier": "mydb" }));
    changes(json!({ "version": "13" }), json!({ "version": "13.7" }), json!({ "Version": "13.4" }));
    changes(json!({ "version": "13.10" }), json!({ "version": "13.1" }), json!({ "Version": "13.10" }));
    changes(json!({ "version": "13" }), json!({ "version": "14" }), json!({ "Version": "13.4" }));
    // The ARNs share a suffix but differ in account.
    let roles = ["arn:aws:iam::111122223333:role/r", "arn:aws:iam::444455556666:role/r"];
    changes(json!({ "source": roles[0] }), json!({ "source": roles[1] }), json!({ "Source": roles[0] }));
    changes(json!({ "source": roles[0] }), json!({ "source": roles[1] }), json!({ "Source": "r" }));
    // The transform ignores the port, but an explicit edit still counts.
    let rules = |port: i32| json!({ "rules": [{ "protocol": "6", "fromPort": port }] });
    changes(rules(80), rules(443), json!({ "Rules": [{ "Protocol": "tcp", "FromPort": 80 }] }));
}

#[test]
fn edit_with_the_same_transformed_value_has_no_diff() {
    for (old, new, model) in [
        (json!({ "identifier": "MyDB" }), json!({ "identifier": "MYDB" }), json!({ "Identifier": "mydb" })),
        (json!({ "version": "13.4" }), json!({ "version": "13" }), json!({ "Version": "13.4" })),
        (json!({ "arnOrKey": KEY }), json!({ "arnOrKey": "1234-abcd" }), json!({ "ArnOrKey": KEY })),
    ] {
        let response = planned(cluster(), &old, &new, &model);
        assert!(response.detailed.is_empty() && !response.record_only, "{old} {new} {model}: {response:?}");
        assert_eq!(patched(cluster(), &old, &new, &model), json!([]), "{old} {new} {model}");
    }
}

#[test]
fn unknown_operands_do_not_suppress_a_diff() {
    let rules = |protocol: &str, port: i32| json!({ "rules": [{ "protocol": protocol, "fromPort": port }] });
    let model = json!({ "Rules": [{ "Protocol": "-1", "FromPort": -1 }] });
    let response = planned(cluster(), &rules("6", 0), &rules("$unknown", 0), &model);
    assert!(!response.detailed.is_empty());
    // Properties that the transform does not read may be unknown.
    let inputs = |domain: &str| json!({ "domain": domain, "identifier": "MyDB" });
    let old = json!({ "domain": "a", "identifier": "mydb" });
    let response = planned(cluster(), &old, &inputs("$unknown"), &json!({ "Domain": "a", "Identifier": "mydb" }));
    assert_eq!(response.detailed.keys().collect::<Vec<_>>(), ["domain"]);
}

#[tokio::test]
async fn unparsable_transform_is_reported_by_diff_read_and_update() {
    let reported =
        ["AWS::Test::Thing: ignoring the property transform for broken, which cannot be parsed: $lowercase(Broken"];
    let (old, new) = (json!({ "broken": "a" }), json!({ "broken": "b" }));
    let response = planned(cluster(), &old, &new, &json!({ "Broken": "A" }));
    assert_eq!(response.detailed.keys().collect::<Vec<_>>(), ["broken"]);
    assert!(response.warnings.is_empty());
    assert_eq!(response.warnings_once, reported);

    let cloud = FakeCloud::holding(json!({ "Broken": "A" }));
    let recorded = state(json!({ "broken": "A" }), old.clone());
    let request = UpdateRequest {
        id: "id-1".to_owned(),
        urn: urn("thing"),
        olds: recorded.clone(),
        news: props(new),
        old_inputs: None,
        ignore_changes: Vec::new(),
        timeout: None,
        preview: false,
    };
    calls::update(cluster(), request, &cloud).await.unwrap();
    assert_eq!(cloud.with(|script| std::mem::take(&mut script.warnings)), reported);

    let request = ReadRequest {
        id: "id-1".to_owned(),
        urn: urn("thing"),
        properties: Some(recorded),
        inputs: Some(props(old)),
        timeout: None,
    };
    calls::read(cluster(), request, &cloud).await.unwrap();
    assert_eq!(cloud.with(|script| std::mem::take(&mut script.warnings)), reported);
}
