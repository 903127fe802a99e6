//! An SSM document that is written as YAML and always read as JSON.

use serde_json::{Value as Json, json};

use super::write_only::with;
use crate::support::deployment::{Deployment, NOTHING};
use crate::support::values::state;

const DOCUMENT: &str = "ssm:Document";

fn yaml(description: &str) -> String {
    format!("schemaVersion: '2.2'\n# A comment.\ndescription: {description}\n")
}

fn program(description: &str) -> Json {
    json!({"name": "doc", "documentFormat": "YAML", "content": yaml(description)})
}

fn live(description: &str) -> Json {
    let content = json!({"schemaVersion": "2.2", "description": description}).to_string();
    json!({"Name": "doc", "DocumentFormat": "JSON", "Content": content})
}

#[tokio::test]
async fn format_causes_no_warning_no_drift_and_no_operation() {
    let mut stack = Deployment::created(DOCUMENT, &program("one"), &live("one")).await;
    assert_eq!(stack.warnings(), "");
    assert_eq!(stack.refresh_to(&live("one")).await.plan(&program("one")), NOTHING);
    assert_eq!(stack.inputs()["documentFormat"].as_str(), Some("YAML"));
    let tagged = with(&program("one"), json!({"tags": [{"key": "k", "value": "v"}]}));
    let tags = json!([{"Key": "k", "Value": "v"}]);
    let patch = stack.update_to(&tagged, &with(&live("one"), json!({"Tags": tags}))).await;
    assert_eq!((patch, stack.warnings()), (json!([{"op": "add", "path": "/Tags", "value": tags}]), String::new()));
}

#[tokio::test]
async fn format_is_sent_whenever_the_handler_writes_the_content() {
    let versioned = |description| with(&program(description), json!({"updateMethod": "NewVersion"}));
    let mut stack = Deployment::created(DOCUMENT, &versioned("one"), &live("one")).await;
    let content = json!({"op": "replace", "path": "/Content", "value": yaml("two")});
    let format = json!({"op": "replace", "path": "/DocumentFormat", "value": "YAML"});
    let method = json!({"op": "add", "path": "/UpdateMethod", "value": "NewVersion"});
    assert_eq!(stack.update_to(&versioned("two"), &live("two")).await, json!([content, format, method]));
    assert_eq!(stack.warnings(), "");
    assert_eq!(stack.refresh_to(&live("two")).await.plan(&versioned("two")), NOTHING);

    let named = with(&versioned("two"), json!({"versionName": "v2"}));
    let name = json!({"op": "add", "path": "/VersionName", "value": "v2"});
    let after = with(&live("two"), json!({"VersionName": "v2"}));
    assert_eq!(stack.update_to(&named, &after).await, json!([content, format, name, method]));
}

#[tokio::test]
async fn changed_content_is_still_drift() {
    let mut stack = Deployment::created(DOCUMENT, &program("one"), &live("one")).await;
    assert_eq!(stack.refresh_to(&live("edited")).await.plan(&program("one")), ["Update content"]);
}

#[tokio::test]
async fn state_that_recorded_the_json_form_is_corrected_without_a_request() {
    let read = json!({"name": "doc", "documentFormat": "JSON", "content": live("one")["Content"]});
    let refreshed = |inputs: Json| Deployment::stored(DOCUMENT, state(read.clone(), inputs));
    let format_only = with(&program("one"), json!({"documentFormat": "JSON"}));
    for mut stack in
        [Deployment::imported(DOCUMENT, &live("one")).await, refreshed(read.clone()), refreshed(format_only)]
    {
        stack.aws().model = Some(live("one"));
        assert_eq!(stack.plan(&program("one")), NOTHING);
        assert_ne!(stack.plan(&program("two")), NOTHING);
        assert_eq!(
            (stack.update_to(&program("one"), &live("one")).await, stack.warnings()),
            (json!([]), String::new())
        );
        assert_eq!(stack.refresh_to(&live("one")).await.plan(&program("one")), NOTHING);
    }
}
