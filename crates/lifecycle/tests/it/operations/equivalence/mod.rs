//! Diff, Read and patches all ignore values that the service only normalizes.

use lifecycle::model::convert::from_cfn;
use lifecycle::{ChangeKind, DiffResult};
use metadata::model::EqualityHint;
use metadata::model::Type::{self, Any, Boolean, Integer, Number, String as Text};
use metadata::view::Resource;
use serde_json::{Value as Json, json};

use crate::operations::diff_detail::difference;
use crate::operations::models::*;
use crate::operations::refresh::refreshed;
use crate::operations::values::{props, state};
use crate::support::calls::patch;

mod transforms;

/// Diffs `old` against `new`, with the given live model.
pub fn planned(resource: Resource, old: &Json, new: &Json, model: &Json) -> DiffResult {
    let outputs = value::json::to_json(&from_cfn(model, resource.properties()).unwrap().into()).unwrap();
    difference(resource, outputs, old.clone(), new.clone())
}

pub fn patched(resource: Resource, old: &Json, new: &Json, model: &Json) -> Json {
    let (old, new) = (props(old.clone()), props(new.clone()));
    Json::Array(patch(resource, &old, &new, model))
}

pub async fn refreshed_inputs(resource: Resource, inputs: &Json, model: &Json) -> Json {
    let outputs = value::json::to_json(&from_cfn(model, resource.properties()).unwrap().into()).unwrap();
    let found = refreshed(resource, state(outputs, inputs.clone()), model.clone()).await;
    value::json::to_json(&found.inputs.into()).unwrap()
}

/// Asserts that `model` is equivalent to `inputs`: refresh preserves them, and a state in the service's format has no
/// diff.
pub async fn assert_equivalent(resource: Resource, inputs: Json, model: Json) {
    assert_eq!(refreshed_inputs(resource, &inputs, &model).await, inputs, "refresh by {model}");
    let recorded = value::json::to_json(&from_cfn(&model, resource.properties()).unwrap().into()).unwrap();
    for old in [&inputs, &recorded] {
        let response = planned(resource, old, &inputs, &model);
        assert!(response.detailed.is_empty() && !response.record_only, "{old} {inputs} {model}: {response:?}");
        assert_eq!(patched(resource, old, &inputs, &model), json!([]), "{old} {inputs} {model}");
    }
}

/// Asserts that refresh detects drift and that reapplying `inputs` is a change.
pub async fn assert_drift(resource: Resource, inputs: Json, model: Json) {
    let found = refreshed_inputs(resource, &inputs, &model).await;
    assert_ne!(found, inputs, "refresh by {model}");
    let response = planned(resource, &found, &inputs, &model);
    assert!(!response.detailed.is_empty(), "{found} {inputs} {model}");
    assert_ne!(patched(resource, &found, &inputs, &model), json!([]), "{found} {inputs} {model}");
}

fn role() -> Resource {
    resource(|model| {
        let policy = object(model, [prop("policyName", Text), prop("policyDocument", Any)]);
        model.properties = vec![
            prop("assumeRolePolicyDocument", Any),
            prop("policies", list(policy)),
            prop("policyText", Text),
            prop("roleName", Text),
            prop("definition", Text),
        ];
        model.unordered = paths(&["policies"]);
        model.equality = vec![
            ("definition".to_owned(), EqualityHint::JsonDocument),
            ("policyText".to_owned(), EqualityHint::PolicyDocument),
        ];
    })
}

#[tokio::test]
async fn equivalent_policies_are_equal() {
    let one = json!({ "Version": "2012-10-17", "Statement": [
        { "Effect": "Allow", "Action": "s3:Get*", "Resource": ["r1", "r2"], "Principal": { "AWS": "111122223333" } },
        { "Sid": "b", "Effect": "Deny", "Action": ["s3:Put*", "s3:DeleteObject"], "Resource": "*",
          "Condition": { "Bool": { "aws:SecureTransport": false } } } ] });
    let other = json!({ "Version": "2012-10-17", "Statement": [
        { "Sid": "b", "Effect": "Deny", "Action": ["s3:DeleteObject", "s3:Put*"], "Resource": ["*"],
          "Condition": { "Bool": { "aws:SecureTransport": ["false"] } } },
        { "Effect": "Allow", "Action": ["s3:Get*"], "Resource": ["r2", "r1"],
          "Principal": { "AWS": "arn:aws:iam::111122223333:root" } } ] });
    let (text, other_text) = (one.to_string(), serde_json::to_string_pretty(&other).unwrap());
    assert_equivalent(role(), json!({ "assumeRolePolicyDocument": one }), json!({ "AssumeRolePolicyDocument": other }))
        .await;
    assert_equivalent(
        role(),
        json!({ "assumeRolePolicyDocument": text }),
        json!({ "AssumeRolePolicyDocument": other }),
    )
    .await;
    assert_equivalent(
        role(),
        json!({ "assumeRolePolicyDocument": one }),
        json!({ "AssumeRolePolicyDocument": other_text }),
    )
    .await;
    assert_equivalent(role(), json!({ "policyText": text }), json!({ "PolicyText": other_text })).await;
    let policies = |name: &str, document: &Json| json!({ "policyName": name, "policyDocument": document });
    let held = |name: &str, document: &Json| json!({ "PolicyName": name, "PolicyDocument": document });
    assert_equivalent(
        role(),
        json!({ "policies": [policies("b", &one), policies("a", &other)] }),
        json!({ "Policies": [held("a", &one), held("b", &other)] }),
    )
    .await;

    let mut less = other.clone();
    less["Statement"][1]["Resource"] = json!(["r1"]);
    assert_drift(role(), json!({ "assumeRolePolicyDocument": one }), json!({ "AssumeRolePolicyDocument": less })).await;
    assert_drift(role(), json!({ "policies": [policies("b", &one)] }), json!({ "Policies": [held("b", &less)] })).await;
}

#[tokio::test]
async fn policy_change_is_planned_and_sent() {
    let document = |actions: Json| json!({ "Statement": [{ "Effect": "Allow", "Action": actions, "Resource": "*" }] });
    let (old, new) = (document(json!("a:A")), document(json!(["b:B"])));
    let inputs = |document: &Json| json!({ "assumeRolePolicyDocument": document });
    let model = json!({ "AssumeRolePolicyDocument": document(json!(["a:A"])) });
    let response = planned(role(), &inputs(&old), &inputs(&new), &model);
    assert_eq!(
        response.detailed.into_iter().collect::<Vec<_>>(),
        [("assumeRolePolicyDocument.Statement[0].Action".to_owned(), ChangeKind::Update)]
    );
    assert_ne!(patched(role(), &inputs(&old), &inputs(&new), &model), json!([]));
    // The live policy already matches.
    let model = json!({ "AssumeRolePolicyDocument": document(json!("b:B")) });
    assert!(planned(role(), &inputs(&old), &inputs(&new), &model).detailed.is_empty());
    assert_eq!(patched(role(), &inputs(&old), &inputs(&new), &model), json!([]));
    // An unknown may differ.
    let unknown = inputs(&document(json!(["$unknown"])));
    assert!(!planned(role(), &inputs(&old), &unknown, &model).detailed.is_empty());
}

#[test]
fn a_policy_that_becomes_secret_is_recorded() {
    let document = json!({ "Statement": [{ "Effect": "Allow", "Action": "a:A", "Resource": "*" }] });
    let other = json!({ "Statement": { "Effect": "Allow", "Action": ["a:A"], "Resource": "*" } });
    let (old, new) = (json!({ "policyText": document }), json!({ "policyText": { "$secret": other } }));
    let response = planned(role(), &old, &new, &json!({ "PolicyText": document }));
    assert!(response.detailed.is_empty() && response.record_only, "{response:?}");
}

#[tokio::test]
async fn reformatted_documents_are_equal() {
    let inputs = json!({ "definition": "{\"StartAt\": \"A\", \"States\": {}}" });
    assert_equivalent(role(), inputs.clone(), json!({ "Definition": "{\n  \"States\": {},\n  \"StartAt\": \"A\"\n}" }))
        .await;
    assert_drift(role(), inputs, json!({ "Definition": "{\"StartAt\": \"B\", \"States\": {}}" })).await;
}

fn pool() -> Resource {
    resource(|model| {
        let target = object(model, [prop("arn", Text), prop("weight", Text)]);
        model.properties = vec![
            prop("key", Text),
            prop("identities", list(Text)),
            prop("ordered", list(Text)),
            prop("targets", list(target)),
            prop("name", Text),
        ];
        model.unordered = paths(&["identities", "targets"]);
        model.equality = ["identities/*", "key", "ordered/*", "targets/*/arn"]
            .map(|path| (path.to_owned(), EqualityHint::ArnOrId))
            .to_vec();
    })
}

fn arn(id: &str) -> String {
    format!("arn:aws:sms-voice:eu-west-1:111122223333:phone-number/{id}")
}

#[tokio::test]
async fn arn_equals_its_resource_id() {
    assert_equivalent(pool(), json!({ "key": arn("a") }), json!({ "Key": "a" })).await;
    assert_equivalent(pool(), json!({ "key": "a" }), json!({ "Key": arn("a") })).await;
    assert_equivalent(pool(), json!({ "key": "phone-number/a" }), json!({ "Key": arn("a") })).await;
    assert_equivalent(pool(), json!({ "identities": [arn("b"), arn("a")] }), json!({ "Identities": ["a", "b"] })).await;
    assert_equivalent(pool(), json!({ "identities": ["b", "a"] }), json!({ "Identities": [arn("a"), arn("b")] })).await;
    assert_equivalent(pool(), json!({ "ordered": [arn("b"), "a"] }), json!({ "Ordered": ["b", arn("a")] })).await;
    assert_equivalent(
        pool(),
        json!({ "targets": [{ "arn": arn("b"), "weight": "1" }, { "arn": arn("a") }] }),
        json!({ "Targets": [{ "Arn": "a" }, { "Arn": "b", "Weight": "1" }] }),
    )
    .await;

    // No row covers this input.
    assert_drift(pool(), json!({ "name": arn("a") }), json!({ "Name": "a" })).await;
    assert_drift(pool(), json!({ "name": arn("*") }), json!({ "Name": "*" })).await;
    assert_drift(pool(), json!({ "key": arn("a") }), json!({ "Key": "b" })).await;
    assert_drift(pool(), json!({ "key": arn("a") }), json!({ "Key": "" })).await;
    assert_drift(pool(), json!({ "key": arn("a") }), json!({ "Key": arn("a").replace("1111", "4444") })).await;
    assert_drift(pool(), json!({ "identities": [arn("b"), arn("a")] }), json!({ "Identities": ["a"] })).await;
    assert_drift(pool(), json!({ "ordered": [arn("b"), arn("a")] }), json!({ "Ordered": ["a", "b"] })).await;
}

#[test]
fn changing_an_arn_is_always_a_change() {
    let other = arn("a").replace("111122223333", "444455556666");
    let cases = [
        (json!({ "key": arn("a") }), json!({ "key": other }), json!({ "Key": "a" })),
        (json!({ "identities": [arn("a")] }), json!({ "identities": [other] }), json!({ "Identities": ["a"] })),
        (json!({ "ordered": [arn("a"), "b"] }), json!({ "ordered": [other, "b"] }), json!({ "Ordered": ["a", "b"] })),
    ];
    for (old, new, model) in cases {
        assert!(!planned(pool(), &old, &new, &model).detailed.is_empty(), "{old} {new}");
        assert_ne!(patched(pool(), &old, &new, &model), json!([]), "{old} {new}");
    }
}

fn scalars() -> Resource {
    resource(|model| {
        let inner = object(model, [prop("port", Integer), prop("protocol", Text)]);
        model.properties = vec![
            prop("count", Integer),
            prop("ratio", Number),
            prop("flag", Boolean),
            prop("label", Text),
            prop("variables", map(Text)),
            prop("rules", list(inner.clone())),
            prop("ruleSet", list(inner)),
            prop("document", Any),
            prop("either", Type::Union(vec![Integer, Text])),
        ];
        model.unordered = paths(&["ruleSet"]);
    })
}

#[tokio::test]
async fn stringified_numbers_and_booleans_are_equal() {
    let rules = || json!([{ "port": 80, "protocol": "6" }, { "port": 443, "protocol": "17" }]);
    assert_equivalent(scalars(), json!({ "count": 5 }), json!({ "Count": "5" })).await;
    assert_equivalent(scalars(), json!({ "ratio": 1.5 }), json!({ "Ratio": "1.50" })).await;
    assert_equivalent(scalars(), json!({ "flag": false }), json!({ "Flag": "False" })).await;
    assert_equivalent(scalars(), json!({ "label": "8080" }), json!({ "Label": 8080 })).await;
    assert_equivalent(
        scalars(),
        json!({ "variables": { "A": "1", "B": "true" } }),
        json!({ "Variables": { "A": 1, "B": true } }),
    )
    .await;
    let held =
        |first: &str, second: &str| json!([{ "Port": first, "Protocol": 6 }, { "Port": second, "Protocol": 17 }]);
    assert_equivalent(scalars(), json!({ "rules": rules() }), json!({ "Rules": held("80", "443") })).await;
    let turned = json!([{ "Port": "443", "Protocol": 17 }, { "Port": "80", "Protocol": 6 }]);
    assert_equivalent(scalars(), json!({ "ruleSet": rules() }), json!({ "RuleSet": turned })).await;

    assert_drift(scalars(), json!({ "count": 5 }), json!({ "Count": "6" })).await;
    assert_drift(scalars(), json!({ "label": "08" }), json!({ "Label": 8 })).await;
    assert_drift(scalars(), json!({ "rules": rules() }), json!({ "Rules": held("80", "444") })).await;
    // The service may stringify untyped values, but a type change in the program is significant.
    assert_equivalent(scalars(), json!({ "document": { "a": 1 } }), json!({ "Document": { "a": "1" } })).await;
    assert_drift(scalars(), json!({ "document": { "a": 1 } }), json!({ "Document": { "a": "2" } })).await;
    // The same holds if the schema allows both types.
    assert_eq!(
        refreshed_inputs(scalars(), &json!({ "either": 5 }), &json!({ "Either": "5" })).await,
        json!({ "either": 5 })
    );
    let (old, new) = (json!({ "either": 5 }), json!({ "either": "5" }));
    assert!(!planned(scalars(), &old, &new, &json!({})).detailed.is_empty());
}

#[tokio::test]
async fn refreshed_inputs_have_types_that_check_accepts() {
    let held =
        json!({ "Count": "7", "Flag": "true", "Label": 8, "Rules": [{ "Port": "80" }], "Variables": { "A": 2 } });
    let old = json!({ "count": 5, "flag": false, "label": "x", "rules": [], "variables": { "A": "1" } });
    let expected =
        json!({ "count": 7, "flag": true, "label": "8", "rules": [{ "port": 80 }], "variables": { "A": "2" } });
    assert_eq!(refreshed_inputs(scalars(), &old, &held).await, expected);
}
