//! Content types, headers, metadata and tags, and the example that deploys a folder as a site.

use std::fs;

use serde_json::{Value as Json, json};
use tests::harness::binaries::repository;
use tests::harness::cloud::Cloud;
use tests::harness::ministack::Ministack;
use tests::harness::sandbox::Sandbox;

use super::relay::{self, Action};
use super::{Bucket, addressed, at, file, key, large_file, text};
use crate::support::{Provider, assert_destroys, assert_error, assert_settled, stack_outputs};

const HEADERS: [(&str, &str, &str); 7] = [
    ("cacheControl", "cache-control", "max-age=60"),
    ("contentDisposition", "content-disposition", "inline"),
    ("contentEncoding", "content-encoding", "br"),
    ("contentLanguage", "content-language", "de"),
    ("expires", "expires", "Thu, 01 Jan 2032 00:00:00 GMT"),
    ("storageClass", "x-amz-storage-class", "STANDARD_IA"),
    ("websiteRedirect", "x-amz-website-redirect-location", "/new"),
];

fn with_settings(mut inputs: Json) -> Json {
    HEADERS.iter().for_each(|(name, _, value)| inputs[name] = (*value).into());
    (inputs["metadata"], inputs["tags"]) = (json!({"build.id": "7"}), json!({"team a": "x+y=z"}));
    inputs
}

async fn check_settings(bucket: &Bucket) {
    let (_provider, object) = bucket.object().await;
    let mut inputs = with_settings(at("page.html", text("<p>")));
    inputs["acl"] = "bucket-owner-full-control".into();
    let created = object.create(&inputs).await.unwrap();
    for (_, header, value) in
        HEADERS.into_iter().chain([("", "x-amz-meta-build.id", "7"), ("", "content-type", "text/html")])
    {
        assert_eq!(bucket.header("page.html", header), value);
    }
    assert!(bucket.text("page.html?tagging").contains("<Key>team a</Key><Value>x+y=z</Value>"));
    let refreshed = object.refresh(&created).await.unwrap();
    assert_eq!((&refreshed.inputs, &refreshed.state), (&created.inputs, &created.state));

    // An import records every setting, and a plan shows those that an upload drops.
    let imported = object.import(&created.id).await.unwrap();
    for name in HEADERS.map(|(name, ..)| name).into_iter().chain(["metadata", "tags"]) {
        assert_eq!(imported.inputs[name], inputs[name], "{name}");
        assert!(
            object.changed_paths(&imported, &at("page.html", text("new"))).await.contains(&name.to_owned()),
            "{name}"
        );
    }
    assert_eq!(object.changed_paths(&imported, &at("page.html", text("<p>"))).await, [""; 0]);

    let plain = object.update(&created, &at("page.html", text("<p>"))).await.unwrap();
    assert!(!bucket.send("HEAD", "page.html", &[], b"").unwrap().headers().contains_key("cache-control"));
    object.delete(&plain).await.unwrap();
}

#[tokio::test]
async fn settings_on_the_emulator() {
    let (_cloud, bucket) = Bucket::on_emulator();
    check_settings(&bucket).await;
}

#[tokio::test]
async fn content_type_follows_the_key_and_then_the_file() {
    let ((_cloud, bucket), folder) = (Bucket::on_emulator(), tempfile::tempdir().unwrap());
    let (_provider, object) = bucket.object().await;
    let (style, packed) = (folder.path().join("site.CSS"), folder.path().join("app.js.gz"));
    [&style, &packed].iter().for_each(|path| fs::write(path, "x").unwrap());
    for (inputs, expected) in [
        (addressed(file(&style)), "text/css"),
        (at("v1.0/style", file(&style)), "text/css"),
        (at("app.js", file(&packed)), "text/javascript"),
        (at("logo.svg", text("")), "image/svg+xml"),
        (at("LICENSE", text("")), "binary/octet-stream"),
    ] {
        assert_eq!(bucket.header(key(&object.create(&inputs).await.unwrap()), "content-type"), expected, "{inputs}");
    }
    for metadata in [json!({"Build": "1"}), json!({"pulumi-write": "1"}), json!({"a": "b\r\nx-amz-acl: public-read"})] {
        let mut inputs = at("k", text(""));
        inputs["metadata"] = metadata;
        assert_error(object.check(&json!({}), &inputs).await, "metadata needs lowercase keys");
    }
}

#[tokio::test]
async fn multipart_upload_sends_the_acl_and_the_headers() {
    let ((_cloud, bucket), large) = (Bucket::on_emulator(), large_file());
    let demanding = relay::start(&bucket, |head| {
        let is_start = head[0].starts_with("POST") && head[0].contains("?uploads");
        match is_start && !head.contains(&"x-amz-acl: bucket-owner-full-control".to_owned()) {
            true => Action::Deny("Access Denied"),
            false => Action::Forward,
        }
    });
    let (_provider, object) = demanding.object().await;
    let mut inputs = with_settings(at("large", file(&large)));
    assert_error(object.create(&inputs).await, "Access Denied");
    inputs["acl"] = "bucket-owner-full-control".into();
    object.create(&inputs).await.unwrap();
    assert_eq!(bucket.header("large", "cache-control"), "max-age=60");
}

#[tokio::test]
async fn headers_that_an_earlier_import_did_not_record_are_kept_or_named() {
    let (_cloud, bucket) = Bucket::on_emulator();
    let mut provider = Provider::start_with(&bucket.endpoint, json!({}), &[("PULUMI_AWS_NATIVE_RPC_LOG", "-")]).await;
    let object = provider.resource(super::TOKEN);
    let headers = [
        ("content-encoding", "br"),
        ("x-amz-meta-a", "1"),
        ("x-amz-tagging", "a=b"),
        ("x-amz-storage-class", "GLACIER_IR"),
    ];
    bucket.send("PUT", "app.js", &headers, b"old").unwrap();
    let mut imported = object.import("my.files/app.js").await.unwrap();
    imported.state["__object"]["settings"] =
        json!({"contentType": null, "serverSideEncryption": null, "kmsKeyId": null});
    object.update(&imported, &at("app.js", text("new"))).await.unwrap();
    assert_eq!([bucket.header("app.js", "content-encoding"), bucket.header("app.js", "x-amz-meta-a")], ["br", "1"]);
    let log = provider.0.log().unwrap();
    assert!(
        log.contains("does not set: contentEncoding, metadata") && log.contains("carry over storageClass, tags"),
        "{log}"
    );
}

mod slow {
    use super::*;

    #[test]
    fn site_example_deploys_updates_and_destroys_beside_foreign_objects() {
        let cloud = Cloud::start().unwrap();
        let sandbox = Sandbox::of_folder(&repository().join("examples/static-site"), cloud.url()).unwrap();
        sandbox.succeed(&["up", "--yes"]).unwrap();
        let site = format!("{}/{}", cloud.url(), stack_outputs(&sandbox)["bucket"].as_str().unwrap());
        let kind =
            |key: &str| ureq::get(format!("{site}/{key}")).call().ok().map(|it| it.headers()["content-type"].clone());
        assert_eq!([kind("index.html").unwrap(), kind("css/site.css").unwrap()], ["text/html", "text/css"]);
        ureq::put(format!("{site}/uploads/foreign")).send("kept").unwrap();

        let www = sandbox.program().join("www");
        fs::rename(www.join("css/site.css"), www.join("about us.html")).unwrap();
        let steps = Vec::from_iter(
            sandbox.preview().unwrap().steps.into_iter().map(|step| format!("{} {}", step.operation, step.name)),
        );
        assert_eq!(steps, ["create pages-about us.html", "delete pages-css/site.css"]);
        sandbox.up().unwrap();
        assert!(
            kind("css/site.css").is_none() && kind("about%20us.html").is_some() && kind("uploads/foreign").is_some()
        );
        assert_settled(&sandbox);
        assert_destroys(&sandbox, &cloud);
    }

    #[tokio::test]
    async fn settings_on_ministack() {
        let Some(mock) = Ministack::start().unwrap() else { return };
        let bucket = Bucket { endpoint: mock.url().to_owned() };
        bucket.send("PUT", "", &[], b"").unwrap();
        check_settings(&bucket).await;
    }
}
