//! Tests assets and archives as inputs.

use serde_json::{Value as Json, json};
use value::json::{ASSET_SIGNATURE, SIGNATURE_KEY};

use crate::support::{Provider, assert_error, secret};

#[tokio::test]
async fn an_asset_is_sent_as_its_content_and_an_archive_points_to_s3() {
    let (_cloud, provider) = Provider::on_emulator(json!({})).await;
    let function = provider.resource("lambda:Function");
    let inputs = |code: Json| json!({"role": "arn:aws:iam::123456789012:role/app", "runtime": "nodejs22.x", "handler": "index.handler", "code": {"zipFile": code}});
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("index.js");
    let from_file = inputs(json!({SIGNATURE_KEY: ASSET_SIGNATURE, "path": path}));
    assert_error(function.create(&from_file).await, "code.zipFile: failed to read the asset");

    std::fs::write(&path, "\u{feff}one();\r\n").unwrap();
    let created = function.create(&from_file).await.unwrap();
    assert_eq!(created.inputs["code"]["zipFile"], "one();\r\n");
    assert!(function.changed_paths(&created, &from_file).await.is_empty());
    std::fs::write(&path, "two();").unwrap();
    assert_eq!(function.changed_paths(&created, &from_file).await, ["code.zipFile"]);

    let hidden = inputs(secret(json!({SIGNATURE_KEY: ASSET_SIGNATURE, "text": "three();"})));
    assert_eq!(function.check(&json!({}), &hidden).await.unwrap()["code"]["zipFile"], secret("three();"));
    for (content, error) in [(vec![0xff], "not UTF-8"), (vec![b'a'; 2 << 20], "larger than 1 MiB")] {
        std::fs::write(&path, content).unwrap();
        assert_error(function.create(&from_file).await, error);
    }
    let archive = json!({SIGNATURE_KEY: "0def7320c3a5731c473e5ecbe6d01bc7", "path": folder.path()});
    for advice in ["upload it with the resource aws-native:s3:BucketObject", "the companion package aws-native-extras"]
    {
        assert_error(function.create(&inputs(archive.clone())).await, advice);
    }
}
