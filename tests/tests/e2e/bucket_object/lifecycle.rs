//! Keys, ownership, versions, refresh and import.

use serde_json::json;
use tests::harness::ministack::Ministack;

use super::relay::{self, Action};
use super::{BUCKET, Bucket, addressed, at, file, key, large_file, members, sha256, text};
use crate::support::{assert_error, secret};

#[tokio::test]
async fn lifecycle_on_the_emulator() {
    let (_cloud, bucket) = Bucket::on_emulator();
    check_everything(&bucket).await;
}

#[tokio::test]
async fn lifecycle_on_a_server_that_ignores_conditions() {
    let (_cloud, bucket) = Bucket::on_emulator();
    let careless = relay::start(&bucket, |head| {
        head.retain(|line| !line.starts_with("if-"));
        Action::Forward
    });
    check_foreign_objects(&careless).await;
    check_replacements(&careless).await;
}

#[tokio::test]
async fn lifecycle_on_a_server_that_rejects_conditions() {
    let (_cloud, bucket) = Bucket::on_emulator();
    let strict = relay::start(&bucket, |head| match head.iter().any(|line| line.starts_with("if-")) {
        true => Action::Respond(501, "", "NotImplemented"),
        false => Action::Forward,
    });
    check_foreign_objects(&strict).await;
    check_replacements(&strict).await;
}

/// Each check leaves the bucket without objects.
async fn check_everything(bucket: &Bucket) {
    check_generated_keys(bucket).await;
    check_explicit_keys(bucket).await;
    check_foreign_objects(bucket).await;
    check_replacements(bucket).await;
    check_settings(bucket).await;
    check_import(bucket).await;
    check_multipart(bucket).await;
    assert_eq!(bucket.keys(), [""; 0]);
}

async fn check_generated_keys(bucket: &Bucket) {
    let (provider, object) = bucket.object().await;
    let (a, b) = (addressed(text("A")), addressed(text("B")));
    let first = object.create(&a).await.unwrap();
    assert_eq!((bucket.text(key(&first)), &first.state["sha256"]), ("A".to_owned(), &json!(sha256(b"A"))));
    assert_eq!(object.changed_paths(&first, &a).await, [""; 0]);
    let diff = object.diff(&first, &b).await;
    assert_eq!((diff.replaces, diff.delete_before_replace), (vec!["source".to_owned()], false));

    // The same content in another resource, and again in this one while the first object awaits its deletion.
    let twin = provider.resource(super::TOKEN).named("twin");
    let (other, second, again) =
        (twin.create(&a).await.unwrap(), object.create(&b).await.unwrap(), object.create(&a).await.unwrap());
    object.delete(&first).await.unwrap();
    object.delete(&second).await.unwrap();
    assert_eq!(bucket.keys(), [key(&again), key(&other)]);
    twin.delete(&other).await.unwrap();
    object.delete(&again).await.unwrap();

    let last = object.create(&a).await.unwrap();
    assert_eq!(key(&last), key(&first));
    object.delete(&last).await.unwrap();
}

async fn check_explicit_keys(bucket: &Bucket) {
    let (_provider, object) = bucket.object().await;
    for (name, encoded) in [("a b/ü+&?#%.txt", "a%20b/%C3%BC%2B%26%3F%23%25.txt"), ("/a//b", "/a//b")] {
        let created = object.create(&at(name, text(""))).await.unwrap();
        assert_eq!((bucket.text(encoded), &created.id), (String::new(), &format!("{BUCKET}/{name}")));
        assert_eq!(object.diff(&created, &at(name, text("two"))).await.replaces, [""; 0]);
        assert_eq!(object.diff(&created, &at("moved", text(""))).await.replaces, ["key"]);
        let updated = object.update(&created, &at(name, text("two"))).await.unwrap();
        assert_eq!(bucket.text(encoded), "two");
        assert_eq!(object.refresh(&updated).await.unwrap().state, updated.state);
        object.delete(&updated).await.unwrap();
        assert_eq!(object.refresh(&updated).await.unwrap().id, "");
        object.delete(&updated).await.unwrap();
    }
}

async fn check_foreign_objects(bucket: &Bucket) {
    let (provider, object) = bucket.object().await;
    let inputs = at("shared", text("ours"));
    let created = object.create(&inputs).await.unwrap();
    assert_error(
        provider.resource(super::TOKEN).named("twin").create(&inputs).await,
        "was not created by this resource",
    );

    // The same bytes have the same ETag.
    bucket.put("shared", "ours");
    assert_error(object.create(&inputs).await, "import: my.files/shared");
    assert_error(object.update(&created, &at("shared", text("new"))).await, "was overwritten outside");
    let refreshed = object.refresh(&created).await.unwrap();
    assert_eq!(object.changed_paths(&refreshed, &inputs).await, ["source"]);
    assert_error(object.update(&refreshed, &inputs).await, "to give it up, run `pulumi state delete");
    object.delete(&refreshed).await.unwrap();
    assert_eq!(bucket.header("shared", "content-type"), "text/plain");

    bucket.delete("shared");
    let repaired = object.update(&refreshed, &inputs).await.unwrap();
    assert_eq!(object.changed_paths(&repaired, &inputs).await, [""; 0]);
    object.delete(&repaired).await.unwrap();
}

async fn check_replacements(bucket: &Bucket) {
    let (_provider, object) = bucket.object().await;
    let inputs = at("same", text("same"));
    let old = object.create(&inputs).await.unwrap();
    let new = object.create(&inputs).await.unwrap();
    object.delete(&old).await.unwrap();
    assert_eq!(bucket.text("same"), "same");

    // The engine never received the results of these updates.
    object.update(&new, &at("same", text("lost"))).await.unwrap();
    let updated = object.update(&new, &at("same", text("rerun"))).await.unwrap();
    object.update(&updated, &at("same", text("lost again"))).await.unwrap();
    object.delete(&updated).await.unwrap();
    assert_eq!(bucket.get("same"), None);
}

async fn check_settings(bucket: &Bucket) {
    let (_provider, object) = bucket.object().await;
    let mut inputs = at("page", text("<p>"));
    let created = object.create(&inputs).await.unwrap();
    (inputs["contentType"], inputs["kmsKeyId"]) = ("text/html".into(), "alias/site".into());
    assert_eq!(object.changed_paths(&created, &inputs).await, ["contentType", "kmsKeyId"]);
    let updated = object.update(&created, &inputs).await.unwrap();
    assert_eq!(bucket.header("page", "content-type"), "text/html");
    assert_eq!(bucket.header("page", "x-amz-server-side-encryption"), "aws:kms");
    assert_eq!(object.refresh(&updated).await.unwrap().inputs, updated.inputs);
    assert_eq!(object.import(&updated.id).await.unwrap().state["sha256"], sha256(b"<p>"));

    // The console edits headers by copying an object with its metadata.
    let write = bucket.header("page", "x-amz-meta-pulumi-write");
    bucket.send("PUT", "page", &[("content-type", "text/css"), ("x-amz-meta-pulumi-write", &write)], b"<p>").unwrap();
    let drifted = object.refresh(&updated).await.unwrap();
    assert_eq!(drifted.inputs["contentType"], "text/css");
    assert_eq!(object.changed_paths(&drifted, &inputs).await, ["contentType", "kmsKeyId"]);
    let repaired = object.update(&drifted, &inputs).await.unwrap();
    assert_eq!(bucket.header("page", "content-type"), "text/html");
    object.delete(&repaired).await.unwrap();
    bucket.delete("page");
}

async fn check_import(bucket: &Bucket) {
    let (_provider, object) = bucket.object().await;
    assert_error(object.import("no-key").await, "use BUCKET/KEY");
    assert_eq!(object.import("my.files/none").await.unwrap().id, "");
    bucket.put("old", "older");
    bucket.put("old", "by hand");
    let imported = object.import("s3://my.files/old").await.unwrap();
    assert_eq!(imported.state["sha256"], sha256(b"by hand"));
    assert_eq!(imported.inputs["contentType"], "text/plain");
    for inputs in [imported.inputs.clone(), at("old", text("by hand"))] {
        assert_eq!(object.changed_paths(&imported, &inputs).await, [""; 0]);
    }
    let without_source = json!({"bucket": BUCKET, "key": "old", "contentType": "text/css"});
    assert_error(object.update(&imported, &without_source).await, "set `source`");
    assert!(object.changed_paths(&imported, &at("old", text("new"))).await.contains(&"contentType".to_owned()));
    let updated = object.update(&imported, &at("old", text("new"))).await.unwrap();
    assert_eq!(bucket.text("old"), "new");
    object.delete(&updated).await.unwrap();
    assert_eq!(bucket.get("old"), None);
}

async fn check_multipart(bucket: &Bucket) {
    let (_provider, object) = bucket.object().await;
    let large = large_file();
    let content = std::fs::read(&large).unwrap();
    let created = object.create(&at("large", members(json!({"data": file(&large)})))).await.unwrap();
    assert_eq!(super::sources::unzip(&bucket.get("large").unwrap())[0].2, content);
    let updated = object.update(&created, &at("large", file(&large))).await.unwrap();
    assert!(bucket.get("large").unwrap() == content);
    assert_eq!(updated.state["sha256"], sha256(&content));
    assert_eq!(object.import(&updated.id).await.unwrap().state["sha256"], sha256(&content));
    object.delete(&updated).await.unwrap();
    assert_eq!(bucket.list("uploads"), [""; 0]);
}

/// Enables versioning under an existing object.
async fn check_versions(bucket: &Bucket) {
    let (_provider, object) = bucket.object().await;
    let unversioned = object.create(&at("code", text("0"))).await.unwrap();
    assert_eq!(unversioned.state.get("versionId"), None);
    let enabled = b"<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>";
    bucket.send("PUT", "?versioning", &[], enabled).unwrap();
    let first = object.update(&unversioned, &at("code", text("1"))).await.unwrap();
    let second = object.update(&first, &at("code", text("2"))).await.unwrap();
    for (recorded, content) in [(&first, "1"), (&second, "2")] {
        assert_eq!(bucket.text(&format!("code?versionId={}", recorded.state["versionId"].as_str().unwrap())), content);
    }
    bucket.put("code", "foreign");
    object.delete(&second).await.unwrap();
    assert_eq!((bucket.list("versions").len(), bucket.text("code").as_str()), (1, "foreign"));
    bucket.delete(&format!("code?versionId={}", bucket.header("code", "x-amz-version-id")));

    check_generated_keys(bucket).await;
    check_replacements(bucket).await;
    assert_eq!(bucket.list("versions"), [""; 0]);
}

#[tokio::test]
async fn secret_content_has_a_secret_hash_and_a_random_key() {
    let (_cloud, bucket) = Bucket::on_emulator();
    let (_provider, object) = bucket.object().await;
    let (plain, hidden) = (addressed(text("1234")), addressed(secret(text("1234"))));
    let public = object.create(&plain).await.unwrap();
    assert_eq!(object.diff(&public, &hidden).await.replaces, ["source"]);
    object.delete(&public).await.unwrap();

    let created = object.create(&hidden).await.unwrap();
    assert_eq!(bucket.text(key(&created)), "1234");
    assert_eq!(object.changed_paths(&created, &hidden).await, [""; 0]);
    let refreshed = object.refresh(&created).await.unwrap();
    assert_eq!(refreshed.state["sha256"], secret(sha256(b"1234")));
    assert_eq!(refreshed.state["__object"], secret(refreshed.state["__object"]["value"].clone()));
    assert_eq!(refreshed.inputs["__sourceDigest"], secret(public.inputs["__sourceDigest"].clone()));
    object.delete(&created).await.unwrap();
    let again = object.create(&hidden).await.unwrap();
    assert!(key(&again) != key(&created) && key(&again) != key(&public));
}

#[tokio::test]
async fn bucket_problems_name_the_next_step() {
    let (_cloud, bucket) = Bucket::on_emulator();
    let (_provider, object) = bucket.object().await;
    let large = large_file();
    for source in [text("x"), file(&large)] {
        assert_error(
            object.create(&json!({"bucket": "none", "source": source})).await,
            "the bucket none does not exist",
        );
    }
    for (method, status, headers, code, advice) in [
        ("", 301, "x-amz-bucket-region: eu-west-3\r\n", "PermanentRedirect", "the bucket is in eu-west-3"),
        ("", 301, "", "PermanentRedirect", "the bucket is in another region"),
        ("", 403, "", "AccessDenied", "s3:GetObject and s3:ListBucket"),
        ("", 400, "", "ExpiredToken", "ExpiredToken"),
        ("PUT", 403, "", "AccessDenied", "IAM action s3:PutObject"),
    ] {
        let failing = relay::start(&bucket, move |head| match head[0].starts_with(method) {
            true => Action::Respond(status, headers, code),
            false => Action::Forward,
        });
        let (_provider, object) = failing.object().await;
        assert_error(object.create(&at("k", file(&large))).await, advice);
    }
    assert_eq!((bucket.keys(), bucket.list("uploads")), (vec![], vec![]));
}

mod slow {
    use super::*;

    #[tokio::test]
    async fn lifecycle_on_ministack() {
        let Some(mock) = Ministack::start().unwrap() else { return };
        let bucket = Bucket { endpoint: mock.url().to_owned() };
        bucket.send("PUT", "", &[], b"").unwrap();
        check_everything(&bucket).await;
        check_versions(&bucket).await;
        check_everything(&bucket).await;
    }
}
