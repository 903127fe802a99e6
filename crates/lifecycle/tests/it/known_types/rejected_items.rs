//! Strings that AWS adds to a list and refuses to take back.

use serde_json::{Value as Json, json};

use crate::support::deployment::{Deployment, History, NOTHING, with};

const TARGET: &str = "bedrockagentcore:GatewayTarget";
const HEADER: &str = "x-amzn-bedrock-agentcore-policy-session-id";

fn live(metadata: &Json) -> Json {
    json!({"Description": "a", "MetadataConfiguration": metadata})
}

fn listing(headers: &[&str]) -> Json {
    json!({"description": "a", "metadataConfiguration": {"allowedRequestHeaders": headers}})
}

#[tokio::test]
async fn header_goes_with_whatever_it_leaves_empty() {
    let other = format!("{HEADER}-2");
    for (metadata, sent) in [
        (json!({"AllowedRequestHeaders": [HEADER]}), Json::Null),
        (json!({"AllowedRequestHeaders": ["X-Amzn-Bedrock-AgentCore-Policy-Session-Id"]}), Json::Null),
        (json!({"AllowedRequestHeaders": ["x-a", HEADER]}), json!({"AllowedRequestHeaders": ["x-a"]})),
        (
            json!({"AllowedRequestHeaders": [HEADER], "AllowedResponseHeaders": [HEADER]}),
            json!({"AllowedResponseHeaders": [HEADER]}),
        ),
        (json!({"AllowedRequestHeaders": [other]}), json!({"AllowedRequestHeaders": [other]})),
    ] {
        for history in [History::Created, History::Switched] {
            for ignored in [vec![], vec!["metadataConfiguration".to_owned()]] {
                let mut target = Deployment::new(history, TARGET, &json!({"description": "a"}), &live(&metadata)).await;
                target.ignore_changes = ignored;
                let model = target.update(&json!({"description": "b"})).await.unwrap();
                assert_eq!(
                    (&model["Description"], &model["MetadataConfiguration"]),
                    (&json!("b"), &sent),
                    "{history:?}"
                );
                assert_eq!(target.take_warnings(), "", "{history:?} {metadata}");
            }
        }
    }
}

#[tokio::test]
async fn header_that_an_import_has_copied_into_the_program_goes_too() {
    let metadata = json!({"AllowedRequestHeaders": ["x-a", HEADER]});
    let program = listing(&["x-a", HEADER]);
    let mut target = Deployment::imported(TARGET, &live(&metadata)).await;
    assert_eq!(target.plan(&program), NOTHING);

    let model = target.update(&with(&program, &json!({"description": "b"}))).await.unwrap();
    assert_eq!(model["MetadataConfiguration"], json!({"AllowedRequestHeaders": ["x-a"]}));
}

#[tokio::test]
async fn only_the_header_of_aws_lets_an_edit_of_the_list_through() {
    for (added, expected) in [(HEADER, Some(json!(["x-a", "x-b"]))), ("x-by-hand", None)] {
        let metadata = json!({"AllowedRequestHeaders": ["x-a"]});
        let mut target = Deployment::new(History::Created, TARGET, &listing(&["x-a"]), &live(&metadata)).await;
        target.set("/MetadataConfiguration/AllowedRequestHeaders", json!(["x-a", added]));

        let model = target.update(&listing(&["x-a", "x-b"])).await.ok();
        assert_eq!(model.map(|model| model["MetadataConfiguration"]["AllowedRequestHeaders"].clone()), expected);
    }
}

#[tokio::test]
async fn header_alone_causes_no_write() {
    let program = json!({"description": "a"});
    let metadata = json!({"AllowedRequestHeaders": [HEADER]});
    let mut target = Deployment::new(History::Created, TARGET, &program, &live(&metadata)).await;
    target.update(&program).await.unwrap();
    assert_eq!(target.cloud.patches().len(), 0);
}
