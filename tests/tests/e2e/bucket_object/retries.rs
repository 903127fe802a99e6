//! Temporary failures of S3, and versions that cannot be deleted.

use std::sync::atomic::{AtomicBool, Ordering};

use serde_json::json;
use tests::harness::ministack::Ministack;

use super::relay::{self, Action};
use super::{Bucket, at, file, large_file, text};
use crate::support::{Provider, assert_error};

/// A relay that applies `action` to the first request that matches.
fn once(bucket: &Bucket, matches: fn(&str) -> bool, action: fn() -> Action) -> Bucket {
    let is_first = AtomicBool::new(true);
    relay::start(bucket, move |head| {
        if matches(&head[0]) && is_first.swap(false, Ordering::SeqCst) { action() } else { Action::Forward }
    })
}

#[tokio::test]
async fn temporary_failures_of_an_upload_are_retried() {
    let large = large_file();
    let is_completion: fn(&str) -> bool = |line| line.starts_with("POST") && line.contains("uploadId=");
    let conflict: fn() -> Action = || Action::Respond(409, "", "ConditionalRequestConflict");
    for (source, matches, action) in [
        (file(&large), is_completion, (|| Action::Respond(200, "", "InternalError")) as fn() -> Action),
        (file(&large), is_completion, conflict),
        (text("x"), |line| line.starts_with("PUT"), conflict),
    ] {
        let (_cloud, bucket) = Bucket::on_emulator();
        let (_provider, object) = once(&bucket, matches, action).object().await;
        object.create(&at("k", source)).await.unwrap();
        assert_eq!((bucket.keys(), bucket.list("uploads")), (vec!["k".to_owned()], vec![]));
    }
}

#[tokio::test]
async fn locked_version_stays_with_a_warning_and_other_denials_name_their_cause() {
    let (_cloud, bucket) = Bucket::on_emulator();
    let (_creator, object) = bucket.object().await;
    let created = object.create(&at("k", text("x"))).await.unwrap();
    let is_delete = |line: &str| line.starts_with("DELETE");
    let locked = once(&bucket, is_delete, || Action::Deny("Access Denied because object protected by object lock."));
    let mut provider = Provider::start_with(&locked.endpoint, json!({}), &[("PULUMI_AWS_NATIVE_RPC_LOG", "-")]).await;
    provider.resource(super::TOKEN).delete(&created).await.unwrap();
    let log = provider.0.log().unwrap();
    assert!(
        log.contains("Object Lock protects it") && log.contains("retainOnDelete") && bucket.keys() == ["k"],
        "{log}"
    );

    let denying = once(
        &bucket,
        |line| line.starts_with("PUT"),
        || Action::Deny("a is not authorized to perform: kms:GenerateDataKey on k"),
    );
    let (_provider, object) = denying.object().await;
    assert_error(object.create(&at("other", text("x"))).await, "grant the caller the IAM action kms:GenerateDataKey");
}

mod slow {
    use super::*;

    #[tokio::test]
    async fn version_that_a_lost_response_duplicated_is_deleted() {
        let Some(mock) = Ministack::start().unwrap() else { return };
        let bucket = Bucket { endpoint: mock.url().to_owned() };
        bucket.send("PUT", "", &[], b"").unwrap();
        bucket.send(
            "PUT",
            "?versioning",
            &[],
            b"<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>",
        );
        let (_provider, object) = bucket.object().await;
        let mut inputs = at("k", text("same"));
        let created = object.create(&inputs).await.unwrap();
        inputs["contentType"] = "text/css".into();
        let (_lossy, retrying) = once(&bucket, |line| line.starts_with("PUT"), || Action::LoseResponse).object().await;
        let updated = retrying.update(&created, &inputs).await.unwrap();
        assert_eq!(bucket.list("versions").len(), 3);
        object.delete(&updated).await.unwrap();
        assert_eq!(bucket.list("versions"), [""; 0]);
    }
}
