//! Empties a bucket of 100,000 versions on a scripted S3, which is faster to fill than a real one.

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex};

use serde_json::json;
use tests::harness::endpoint::{Endpoint, Reply};

use super::{Deployed, NOT_EMPTY};
use crate::support::{Provider, assert_error};

type Versions = BTreeSet<(String, String)>;

fn between<'t>(text: &'t str, start: &str, end: char) -> &'t str {
    text.split_once(start).and_then(|(_, rest)| rest.split(end).next()).unwrap_or_default()
}

fn respond(versions: &mut Versions, head: &str, body: &str) -> Reply {
    assert!(head.contains("x-amz-expected-bucket-owner: 123456789012") && !head.contains("bypass"), "{head}");
    let mut result = String::new();
    if head.contains("?versions") {
        let after = (format!("{}\0", between(head, "key-marker=", ' ')), String::new());
        let page = Vec::from_iter(versions.range(after..).take(1_000));
        for (index, (key, id)) in page.iter().enumerate() {
            let kind = ["Version", "Version", "DeleteMarker"][index % 3];
            result += &format!("<{kind}><Key>{key}</Key><VersionId>{id}</VersionId><Owner><ID>o</ID></Owner></{kind}>");
        }
        if let Some((key, _)) = page.get(999) {
            result += &format!("<IsTruncated>true</IsTruncated><NextKeyMarker>{key}</NextKeyMarker>");
        }
    }
    for object in body.split("<Object>").skip(1) {
        versions.remove(&(between(object, "<Key>", '<').to_owned(), between(object, "<VersionId>", '<').to_owned()));
    }
    Reply::Says(200, "application/xml", format!("<Result>{result}</Result>"))
}

#[cfg(target_os = "linux")]
#[tokio::test]
async fn emptying_takes_bounded_memory_and_resumes_after_a_kill() {
    let all = (0..100_000).map(|number| (format!("{:0>200}", number / 7), format!("{number:0>32}")));
    let (versions, (stalled, mut has_stalled)) =
        (Arc::new(Mutex::new(Versions::from_iter(all))), tokio::sync::mpsc::unbounded_channel());
    let (served, mut requests) = (Arc::clone(&versions), 0);
    let s3 = Endpoint::scripted(move |head, body| {
        requests += 1;
        let reply = respond(&mut served.lock().unwrap(), head, body);
        if requests == 11 { stalled.send(()).map(|()| Reply::Silent).unwrap() } else { reply }
    });
    let settings = json!({"endpoints": {"s3": s3.unwrap().url()}});
    let it = Deployed::with_settings(true, settings.clone()).await;
    it.fail_once("GeneralServiceException", NOT_EMPTY);
    tokio::select! {
        result = it.lifecycle.delete(&it.recorded) => panic!("{result:?}"),
        _ = has_stalled.recv() => tests::harness::engine::signal("KILL", &it.provider.0.id().to_string()).unwrap(),
    }
    assert_eq!(versions.lock().unwrap().len(), 95_000);

    let mut provider = Provider::start_with(it.cloud.url(), settings, &[("PULUMI_AWS_NATIVE_RPC_LOG", "-")]).await;
    it.fail_once("GeneralServiceException", NOT_EMPTY);
    provider.resource("s3:Bucket").delete(&it.recorded).await.unwrap();
    assert_eq!((versions.lock().unwrap().len(), it.cloud.all_resources().unwrap()), (0, vec![]));
    assert!(provider.0.log().unwrap().contains("deleted 95000 object versions"));
    let status = std::fs::read_to_string(format!("/proc/{}/status", provider.0.id())).unwrap();
    let peak_kib: u64 = between(&status, "VmHWM:", 'k').trim().parse().unwrap();
    println!("peak: {peak_kib} KiB");
    assert!(peak_kib < 100 << 10, "{peak_kib} KiB");
}

#[tokio::test]
async fn upload_with_a_version_id_is_aborted() {
    let mut upload = "<Upload><Key>k</Key><UploadId>u1</UploadId><VersionId>v1</VersionId></Upload>";
    let s3 = Endpoint::scripted(move |head, _| {
        upload = if head.starts_with("DELETE") && head.contains("/k?uploadId=u1 ") { "" } else { upload };
        let listed = if head.contains("?uploads") { upload } else { "" };
        Reply::Says(200, "application/xml", format!("<Result>{listed}</Result>"))
    });
    let it = Deployed::with_settings(true, json!({"endpoints": {"s3": s3.unwrap().url()}})).await;
    it.fail_once("GeneralServiceException", NOT_EMPTY);
    it.lifecycle.delete(&it.recorded).await.unwrap();
}

#[tokio::test]
async fn version_that_outlasts_its_deletion_ends_the_emptying() {
    let s3 = Endpoint::scripted(|head, body| respond(&mut Versions::from([("k".into(), "1".into())]), head, body));
    let it = Deployed::with_settings(true, json!({"endpoints": {"s3": s3.unwrap().url()}})).await;
    it.fail_once("GeneralServiceException", NOT_EMPTY);
    assert_error(it.lifecycle.delete(&it.recorded).await, "\"k\" keeps coming back");
}
