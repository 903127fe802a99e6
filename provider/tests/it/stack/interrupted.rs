//! The run after an update that Ctrl-C has interrupted.

use serde_json::json;

use super::driver::{Fault, Resource, Stack, function};

fn layer(version: u8) -> String {
    format!("arn:aws:lambda:eu-west-1:123456789012:layer:tools:{version}")
}

fn with_layer(version: u8) -> Resource {
    function("worker").with("layers", json!([layer(version)]))
}

fn with_group(number: u8) -> Resource {
    function("worker")
        .with("vpcConfig", json!({"subnetIds": ["subnet-1"], "securityGroupIds": [format!("sg-{number}")]}))
}

fn after_interrupted_update(version: fn(u8) -> Resource) -> Stack {
    let mut stack = Stack::deployed(&version(1));
    stack.cloud.fail_next("update", Fault::Interrupted);
    stack.up(&version(2)).fails_with(&["was canceled while it was running"]).writes(&["update worker"]);
    stack
}

#[test]
fn entry_that_the_interrupted_update_wrote_is_replaced_without_a_refresh() {
    for version in [with_layer, with_group] {
        for next in [1, 3] {
            let mut stack = after_interrupted_update(version);
            stack.up(&version(next)).succeeds().writes(&["update worker"]);
            assert_eq!(stack.cloud.model("worker"), Stack::deployed(&version(next)).cloud.model("worker"));
        }
    }
}

#[test]
fn entry_that_someone_adds_afterward_still_stops_the_update() {
    let mut stack = after_interrupted_update(with_layer);
    stack.cloud.change("worker", json!({"Layers": [layer(2), layer(9)]}));
    stack.up(&with_layer(3)).fails_with(&[&layer(9)]).writes(&[]);
}
