//! Legacy and corrupt states are repaired without changing the resource.

use metadata::model::Type::{Any, Boolean, Integer, String as Text};
use metadata::view::Resource;
use serde_json::{Value as Json, json};
use value::{Map, Value};

use crate::operations::fake_cloud::FakeCloud;
use crate::operations::models::*;
use crate::operations::values::{props, state, urn};
use crate::support::calls::{diff, read, update};
use crate::support::stored::{DiffRequest, ReadRequest, UpdateRequest, checkpoint};

mod names;

fn database() -> Resource {
    resource(|model| {
        let user = object(model, [prop("name", Text), prop("pw", Text)]);
        let mut identifier = prop("dbInstanceIdentifier", Text);
        identifier.cfn_name = "DBInstanceIdentifier".to_owned();
        let mut key = prop("kmsKeyId", Text);
        key.cfn_name = "KMSKeyId".to_owned();
        let encryption = object(model, [key]);
        model.properties = vec![
            identifier,
            prop("encryption", encryption.clone()),
            prop("replicas", list(encryption)),
            with_default("deletionProtection", Boolean, "false"),
            prop("port", Integer),
            prop("env", map(Text)),
            prop("users", list(user)),
            prop("free", Any),
            output("arn", Text),
        ];
        tag_list(model);
        model.write_only = paths(&["users/*/pw"]);
        model.read_only = paths(&["arn"]);
    })
}

const IDENTIFIER: &str = "db";

fn inputs() -> Json {
    json!({
        "dbInstanceIdentifier": IDENTIFIER,
        "encryption": { "kmsKeyId": "k" },
        "port": 5432,
        "replicas": [{ "kmsKeyId": "r" }],
        "env": { "TOKEN": { "$secret": "t" } },
        "users": [{ "name": "u", "pw": { "$secret": "p" } }],
        "tags": [{ "key": "b", "value": "1" }, { "key": "a", "value": "2" }],
        "free": [null, "x"],
    })
}

fn model() -> Json {
    json!({
        "DBInstanceIdentifier": IDENTIFIER,
        "Encryption": { "KMSKeyId": "k" },
        "Replicas": [{ "KMSKeyId": "r" }],
        "DeletionProtection": false,
        "Port": 5432,
        "Env": { "TOKEN": "t" },
        "Users": [{ "Name": "u" }],
        "Tags": [{ "Key": "a", "Value": "2" }, { "Key": "aws:x", "Value": "y" }, { "Key": "b", "Value": "1" }],
        "Free": [null, "x"],
        "Arn": "arn",
    })
}

/// Outputs of a valid state.
fn outputs() -> Json {
    json!({
        "dbInstanceIdentifier": IDENTIFIER,
        "encryption": { "kmsKeyId": "k" },
        "port": 5432,
        "replicas": [{ "kmsKeyId": "r" }],
        "deletionProtection": false,
        "env": { "TOKEN": { "$secret": "t" } },
        "users": [{ "name": "u", "pw": { "$secret": "p" } }],
        "tags": [{ "key": "a", "value": "2" }, { "key": "aws:x", "value": "y" }, { "key": "b", "value": "1" }],
        "free": [null, "x"],
        "arn": "arn",
    })
}

fn layers(value: Value, count: usize) -> Value {
    (0..count).fold(value, |value, _| Value::Secret(Box::new(value)))
}

/// Asserts that an unchanged program plans nothing, sends nothing and records a valid state.
async fn assert_repaired(about: &str, damaged: Map, recorded: Option<Map>) {
    let request = DiffRequest {
        id: "id-1".to_owned(),
        urn: urn("thing"),
        olds: damaged.clone(),
        news: props(inputs()),
        old_inputs: recorded.clone(),
        ignore_changes: Vec::new(),
    };
    let response = diff(database(), &request);
    assert!(response.detailed.is_empty() && response.replaces.is_empty(), "{about}: {response:?}");

    let cloud = FakeCloud::holding(model());
    let request = ReadRequest {
        id: "id-1".to_owned(),
        urn: urn("thing"),
        properties: Some(damaged.clone()),
        inputs: recorded.clone(),
        timeout: None,
    };
    let found = read(database(), request, &cloud).await.unwrap().unwrap();
    let mut repaired = found.inputs.clone();
    repaired.remove("deletionProtection");
    assert_eq!(repaired, props(inputs()), "{about}");
    let mut expected = state(outputs(), inputs());
    expected.insert("__inputs".to_owned(), Value::secret(found.inputs.clone()));
    assert_eq!(found.properties, expected, "{about}");

    let request = UpdateRequest {
        id: "id-1".to_owned(),
        urn: urn("thing"),
        olds: damaged,
        news: props(inputs()),
        old_inputs: recorded,
        ignore_changes: Vec::new(),
        timeout: None,
        preview: false,
    };
    let cloud = FakeCloud::holding(model());
    assert_eq!(update(database(), request, &cloud).await.unwrap(), state(outputs(), inputs()), "{about}");
    assert!(cloud.requests().iter().all(|(name, _)| *name != "UpdateResource"), "{about}: {:?}", cloud.requests());
}

#[tokio::test]
async fn legacy_states_are_repaired() {
    let edited = |edit: &dyn Fn(&mut Json, &mut Json)| {
        let (mut outputs, mut inputs) = (outputs(), inputs());
        edit(&mut outputs, &mut inputs);
        state(outputs, inputs)
    };
    assert_repaired("good", edited(&|_, _| {}), None).await;

    let mut deep = edited(&|_, _| {});
    deep.insert("env".to_owned(), Value::object([("TOKEN", layers("t".into(), 4))]));
    let mut deep_inputs = props(inputs());
    deep_inputs.insert("env".to_owned(), Value::object([("TOKEN", layers("t".into(), 4))]));
    deep.insert("__inputs".to_owned(), layers(deep_inputs.into(), 4));
    lifecycle::state::collapse_secrets_in(&mut deep);
    assert_repaired("layers of secrecy", deep, None).await;

    assert_repaired(
        "emptied tags",
        edited(&|_, inputs| {
            inputs["tags"] = json!([{ "key": "b", "value": "1" }, { "key": "a", "value": "2" }, {}]);
        }),
        None,
    )
    .await;
    assert_repaired(
        "gaps in lists",
        edited(&|outputs, inputs| {
            for side in [outputs, inputs] {
                side["users"] = json!([null, null, { "name": "u", "pw": { "$secret": "p" } }]);
            }
        }),
        None,
    )
    .await;
    assert_repaired(
        "old spellings",
        edited(&|outputs, inputs| {
            for side in [outputs, inputs] {
                let props = side.as_object_mut().unwrap();
                let identifier = props.remove("dbInstanceIdentifier").unwrap();
                props.insert("dBInstanceIdentifier".to_owned(), identifier);
                side["encryption"] = json!({ "kMSKeyId": "k" });
                side["replicas"] = json!([{ "KMSKeyId": "r" }]);
            }
        }),
        None,
    )
    .await;
    assert_repaired(
        "an SDK's reserved keys",
        edited(&|_, inputs| {
            inputs["__defaults"] = json!([]);
            inputs["users"] = json!([{ "name": "u", "pw": { "$secret": "p" }, "__defaults": [] }]);
        }),
        None,
    )
    .await;
    assert_repaired(
        "nulls",
        edited(&|_, inputs| {
            inputs["gone"] = Json::Null;
            inputs["deletionProtection"] = Json::Null;
            inputs["env"] = json!({ "TOKEN": { "$secret": "t" }, "OTHER": null });
            inputs["users"] = json!([{ "name": "u", "pw": { "$secret": "p" } }, null]);
        }),
        None,
    )
    .await;
    for text in ["5432", "5432.0"] {
        assert_repaired("a stringified number", edited(&|_, inputs| inputs["port"] = json!(text)), None).await;
        let recorded = edited(&|outputs, inputs| {
            outputs["port"] = json!(text);
            inputs["port"] = json!(text);
        });
        assert_repaired("a stringified number on both sides", recorded.clone(), None).await;
        let inputs = checkpoint::inputs(&recorded).cloned();
        let mut bare = recorded;
        bare.remove("__inputs");
        assert_repaired("a stringified number that the engine has", bare, inputs).await;
    }
    assert_repaired("polluted by a default", edited(&|_, inputs| inputs["deletionProtection"] = json!(false)), None)
        .await;

    let mut bare = edited(&|_, _| {});
    bare.insert("__inputs".to_owned(), props(inputs()).into());
    assert_repaired("a bare checkpoint", bare, None).await;
    for absent in [None, Some(Value::Null), Some(Value::secret(Value::Null)), Some("text".into())] {
        let mut without = props(outputs());
        without.extend(absent.map(|absent| ("__inputs".to_owned(), absent)));
        assert_repaired("no checkpoint", without, Some(props(inputs()))).await;
    }
}

#[test]
fn ignored_changes_apply_without_recorded_inputs() {
    let request = |ignored: &[&str]| DiffRequest {
        id: "id-1".to_owned(),
        urn: urn("thing"),
        olds: props(outputs()),
        news: props(json!({ "port": 1, "encryption": { "kmsKeyId": "other" } })),
        old_inputs: None,
        ignore_changes: paths(ignored),
    };
    let changes = |ignored: &[&str]| diff(database(), &request(ignored)).detailed.into_keys().collect::<Vec<_>>();
    assert_eq!(changes(&[]), ["encryption.kmsKeyId", "port"]);
    assert_eq!(changes(&["port"]), ["encryption.kmsKeyId"]);
    assert_eq!(changes(&["port", "encryption.kmsKeyId"]), Vec::<String>::new());
}

#[tokio::test]
async fn import_marker_is_preserved() {
    let mut imported = state(outputs(), inputs());
    imported.insert("__imported".to_owned(), true.into());
    let request = ReadRequest {
        id: "id-1".to_owned(),
        urn: urn("thing"),
        properties: Some(imported),
        inputs: None,
        timeout: None,
    };
    let found = read(database(), request, &FakeCloud::holding(model())).await.unwrap().unwrap();
    assert_eq!(found.properties.get("__imported"), Some(&true.into()));
}
