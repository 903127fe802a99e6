//! The input `exclude`. The provider's unit tests cover the syntax and links.

use std::fs;
use std::os::unix::fs::symlink;

use serde_json::{Value as Json, json};

use super::sources::{listing, write};
use super::{BUCKET, Bucket, addressed, archive, at, key, members, text};
use crate::support::{assert_error, secret, unknown};

fn without(source: Json, exclude: Json) -> Json {
    json!({"bucket": BUCKET, "source": source, "exclude": exclude})
}

fn code() -> tempfile::TempDir {
    let folder = tempfile::tempdir().unwrap();
    write(&folder.path().join("main.py"), "main", 0o644);
    write(&folder.path().join(".env"), "token", 0o644);
    folder
}

#[tokio::test]
async fn only_the_remaining_files_decide_the_plan() {
    let (_cloud, bucket) = Bucket::on_emulator();
    let (_provider, object) = bucket.object().await;
    let folder = code();
    let whole = object.create(&addressed(archive(&folder))).await.unwrap();
    for patterns in [json!([]), json!(["*.pyc"]), secret(json!(["*.pyc"]))] {
        assert_eq!(object.changed_paths(&whole, &without(archive(&folder), patterns)).await, [""; 0]);
    }
    for patterns in [json!([".env"]), unknown(), json!(["*.pyc", unknown()]), secret(json!([unknown()]))] {
        assert_eq!(object.diff(&whole, &without(archive(&folder), patterns)).await.replaces, ["source"]);
    }

    let inputs = without(archive(&folder), json!([secret(".env"), ".venv/"]));
    let created = object.create(&inputs).await.unwrap();
    assert_eq!(listing(&bucket.get(key(&created)).unwrap()), ["main.py 644 main"]);
    write(&folder.path().join(".env"), "another token", 0o644);
    fs::create_dir(folder.path().join(".venv")).unwrap();
    symlink("/", folder.path().join(".venv/python")).unwrap();
    let refreshed = object.refresh(&created).await.unwrap();
    assert_eq!(refreshed.inputs["exclude"], inputs["exclude"]);
    assert_eq!(object.changed_paths(&refreshed, &inputs).await, [""; 0]);
    assert_error(object.check(&created.inputs, &addressed(archive(&folder))).await, "add `/.venv/python` or a folder");
}

#[tokio::test]
async fn zip_file_is_filtered_only_as_a_member() {
    let (_cloud, bucket) = Bucket::on_emulator();
    let (_provider, object) = bucket.object().await;
    let folder = code();
    let zip = folder.path().join("built.zip");
    object.create(&at("built", archive(&folder))).await.unwrap();
    fs::write(&zip, bucket.get("built").unwrap()).unwrap();
    for source in [archive(&zip), text("a")] {
        object.check(&json!({}), &without(source.clone(), json!([]))).await.unwrap();
        assert_error(object.check(&json!({}), &without(source, json!([".env"]))).await, "exclude does not apply");
    }
    let created = object.create(&without(members(json!({".": archive(&zip)})), json!([".env"]))).await.unwrap();
    assert_eq!(listing(&bucket.get(key(&created)).unwrap()), ["main.py 644 main"]);
}

#[tokio::test]
async fn invalid_patterns_fail_check() {
    let (_cloud, bucket) = Bucket::on_emulator();
    let (_provider, object) = bucket.object().await;
    let folder = code();
    for (patterns, expected) in [
        (json!(".env"), "exclude must be a list of strings"),
        (json!([".env", null]), "exclude[1] must be a string"),
        (json!(["./.env"]), "exclude[0] has an invalid pattern"),
        (json!(["*"]), "omits every file"),
    ] {
        assert_error(object.check(&json!({}), &without(archive(&folder), patterns)).await, expected);
    }
    assert_error(object.check(&json!({}), &without(unknown(), json!(["["]))).await, "an invalid pattern");
}
