//! Import: Read without prior state.

use metadata::model::Type::String as Text;
use metadata::view::Resource;
use serde_json::json;

use crate::operations::fake_cloud::FakeCloud;
use crate::operations::models::*;
use crate::operations::types;
use crate::operations::values::{props, urn};
use crate::support::calls::{read, update};
use crate::support::stored::{Failure, ReadFound, ReadRequest, UpdateRequest, checkpoint};

fn request(id: &str) -> ReadRequest {
    ReadRequest { id: id.to_owned(), urn: urn("thing"), properties: None, inputs: None, timeout: None }
}

async fn imported(resource: Resource, cloud: &FakeCloud) -> ReadFound {
    read(resource, request("id-1"), cloud).await.unwrap().unwrap()
}

#[tokio::test]
async fn imported_inputs_contain_only_writable_properties() {
    let cloud = FakeCloud::holding(
        json!({ "RoleName": "r", "Arn": "a", "RoleId": "i", "AssumeRolePolicyDocument": { "Version": "1" },
        "Tags": [{ "Key": "aws:x", "Value": "1" }, { "Key": "k", "Value": "v" }], "Policies": [] }),
    );
    let found = imported(types::role(), &cloud).await;
    let expected = json!({ "roleName": "r", "assumeRolePolicyDocument": { "Version": "1" }, "tags": [{ "key": "k", "value": "v" }] });
    assert_eq!(found.inputs, props(expected));
    assert_eq!(cloud.with(|script| script.warnings.clone()), [""; 0]);
}

#[tokio::test]
async fn empty_object_that_selects_an_option_is_preserved() {
    let acl = resource(|model| {
        let nothing = object(model, []);
        let action = object(model, [prop("none", nothing.clone()), prop("count", nothing)]);
        model.properties = vec![prop("overrideAction", action), prop("rules", list(Text))];
    });
    let cloud = FakeCloud::holding(json!({ "OverrideAction": { "None": {} }, "Rules": [] }));
    assert_eq!(imported(acl, &cloud).await.inputs, props(json!({ "overrideAction": { "none": {} } })));
}

#[tokio::test]
async fn write_only_inputs_are_reported_and_recorded_later() {
    let rule = resource(|model| {
        model.properties = vec![prop("listenerArn", Text), prop("priority", Text), output("ruleArn", Text)];
        model.create_only = paths(&["listenerArn"]);
        model.write_only = paths(&["listenerArn"]);
        model.read_only = paths(&["ruleArn"]);
        model.primary_identifier = paths(&["ruleArn"]);
    });

    let cloud = FakeCloud::holding(json!({ "Priority": "1", "RuleArn": "r" }));
    let found = imported(rule, &cloud).await;
    assert_eq!(found.inputs, props(json!({ "priority": "1" })));
    assert_eq!(cloud.with(|script| script.warnings.clone()), ["Can't import write-only properties: listenerArn"]);

    let news = props(json!({ "priority": "1", "listenerArn": "arn:x" }));
    let request = UpdateRequest {
        id: "r".to_owned(),
        urn: urn("rule"),
        olds: found.properties,
        news: news.clone(),
        old_inputs: Some(found.inputs),
        ignore_changes: Vec::new(),
        timeout: None,
        preview: false,
    };
    let outputs = update(rule, request, &cloud).await.unwrap();
    assert!(cloud.requests().is_empty());
    assert_eq!(checkpoint::inputs(&outputs), Some(&news));
    assert_eq!(outputs["listenerArn"], "arn:x".into());
    assert!(!outputs.contains_key("__imported"));
}

#[tokio::test]
async fn wrong_id_arity_reports_the_expected_format() {
    let web_acl = resource(|model| {
        model.cfn_type = "AWS::WAFv2::WebACL".to_owned();
        model.properties = vec![prop("name", Text), output("awsId", Text), prop("scope", Text)];
        model.primary_identifier = paths(&["name", "awsId", "scope"]);
    });
    let check = async |id: &str, expected: Option<&str>| {
        let cloud = FakeCloud::holding(json!({ "Name": "n" }));
        let response = read(web_acl, request(id), &cloud).await;
        assert_eq!(cloud.with(|script| script.reads), usize::from(expected.is_none()), "{id}");
        match (response, expected) {
            (Ok(Some(_)), None) => {}
            (Err(Failure::Refused { message, .. }), Some(expected)) => assert_eq!(message, expected),
            (response, _) => panic!("{id}: {response:?}"),
        }
    };
    check("n", Some("the ID `n` has 1 part, but AWS::WAFv2::WebACL requires 3; use the format `Name|Id|Scope`")).await;
    check("n|i", Some("the ID `n|i` has 2 parts, but AWS::WAFv2::WebACL requires 3; use the format `Name|Id|Scope`"))
        .await;
    check("", Some("the ID `` has no parts, but AWS::WAFv2::WebACL requires 3; use the format `Name|Id|Scope`")).await;
    check("n|i|s", None).await;
    check("n|with|i|s", None).await;
    check("{\"Name\":\"n\"}", None).await;
}
