//! States whose `__inputs` is missing, not secret or not an object.

use protocol::pulumirpc::diff_response::DiffChanges;
use serde_json::{Value as Json, json};
use tests::harness::cloud::Cloud;
use tests::harness::provider::{properties, structure};
use value::Value;

use crate::bad_input::calls::{BUCKET, CANARY, Calls, PARAMETER, assert_alive, configured, secret};

#[tokio::test]
async fn every_checkpoint_format_is_repaired() {
    let cloud = Cloud::start().unwrap();
    let mut provider = configured(cloud.url()).await;
    let inputs = json!({"bucketName": "healed", "tags": [{"key": "a", "value": "b"}]});
    for (form, checkpoint) in [
        ("absent", None),
        ("null", Some(Json::Null)),
        ("bare object", Some(inputs.clone())),
        ("secret", Some(secret(&inputs))),
        ("secret in a secret", Some(secret(&secret(&inputs)))),
        ("secret null", Some(secret(&Json::Null))),
        ("list", Some(json!([1]))),
        ("text", Some(json!("x"))),
        ("secret text", Some(secret(&json!("x")))),
        ("wrong types", Some(secret(&json!({"bucketName": {"a": 1}, "tags": "x"})))),
    ] {
        let mut state = inputs.clone();
        if let Some(checkpoint) = checkpoint {
            state["__inputs"] = checkpoint;
        }
        let mut calls = Calls {
            state: structure(&state),
            inputs: structure(&inputs),
            news: structure(&inputs),
            ..Calls::of(BUCKET, "healed")
        };
        let client = &mut provider.client;
        calls.create(client).await.unwrap();
        let diff = calls.diff(client).await.unwrap();
        assert_eq!(diff.changes, i32::from(DiffChanges::DiffNone), "{form}: {diff:?}");
        let read = calls.read(client).await.unwrap();
        assert_eq!(read.id, "healed", "{form}");
        assert_repaired(form, read.properties.as_ref(), &inputs);
        assert_eq!(properties(read.inputs.as_ref()).unwrap(), properties(Some(&structure(&inputs))).unwrap(), "{form}");
        let mut changed = inputs.clone();
        changed["tags"][0]["value"] = json!("c");
        calls.news = structure(&changed);
        let updated = calls.update(client).await.unwrap();
        assert_repaired(form, updated.properties.as_ref(), &changed);
        calls.delete(client).await.unwrap();
        assert!(cloud.resources("AWS::S3::Bucket").unwrap().is_empty(), "{form}");
    }
    assert_alive(&mut provider).await;
}

/// Asserts that `__inputs` is a single secret object with these inputs.
#[track_caller]
fn assert_repaired(form: &str, state: Option<&bytes::Bytes>, inputs: &Json) {
    let state = properties(state).unwrap();
    let Some(Value::Secret(checkpoint)) = state.get("__inputs") else { panic!("{form}: {:?}", state.get("__inputs")) };
    assert_eq!(**checkpoint, value::json::from_json(inputs), "{form}");
}

#[tokio::test]
async fn plain_checkpoint_preserves_secrets_from_the_engine() {
    let cloud = Cloud::start().unwrap();
    let mut provider = configured(cloud.url()).await;
    let plain = json!({"name": "/p", "type": "String", "value": CANARY});
    let mut marked = plain.clone();
    marked["value"] = secret(&json!(CANARY));
    let mut state = marked.clone();
    state["__inputs"] = secret(&plain);
    let calls = Calls {
        state: structure(&state),
        inputs: structure(&marked),
        news: structure(&marked),
        ..Calls::of(PARAMETER, "/p")
    };
    calls.create(&mut provider.client).await.unwrap();
    let read = calls.read(&mut provider.client).await.unwrap();
    for (what, wire) in [("inputs", &read.inputs), ("outputs", &read.properties)] {
        let fields = properties(wire.as_ref()).unwrap();
        assert!(fields.get("value").is_some_and(Value::is_secret), "{what}: no longer secret");
    }
}
