//! Uploads under a low limit on open files.

use std::path::Path;
use std::sync::Barrier;
use std::time::Duration;

use serde_json::json;
use tests::harness::binaries::built;
use tests::harness::provider::Process;

use super::relay::{self, Action};
use super::{Bucket, TOKEN, at, file};
use crate::support::Provider;

/// Uploads `count` files, all at the same time, with a provider that a shell starts after `ulimit`.
async fn upload_at_once(ulimit: &str, count: usize) {
    let (_cloud, bucket) = Bucket::on_emulator();
    let all_arrived = Barrier::new(count);
    let relay = relay::start(&bucket, move |head| {
        if head[0].starts_with("PUT") {
            all_arrived.wait();
        }
        Action::Forward
    });
    let script = format!("ulimit {ulimit} && exec \"$0\" \"$@\"");
    let binary = built("pulumi-resource-aws-native").unwrap();
    let arguments = ["-c", &script, binary.to_str().unwrap()];
    let environment = [("AWS_ENDPOINT_URL", relay.endpoint.as_str()), ("PULUMI_AWS_NATIVE_JOURNAL", "off")];
    let mut provider = Provider(Process::start(Path::new("/bin/sh"), &arguments, &environment).await.unwrap());
    provider.0.configure(&json!({"skipCredentialsValidation": true})).await.unwrap();

    let source = tempfile::NamedTempFile::new().unwrap();
    let mut uploads = tokio::task::JoinSet::new();
    for name in (0..count).map(|index| format!("file{index}")) {
        let object = provider.resource(TOKEN).named(&name);
        let inputs = at(&name, file(&source));
        uploads.spawn(async move { object.create(&inputs).await });
    }
    // Without enough descriptors, some uploads never reach the barrier.
    while let Some(upload) = tokio::time::timeout(Duration::from_secs(120), uploads.join_next()).await.unwrap() {
        upload.unwrap().unwrap();
    }
    assert_eq!(bucket.keys().len(), count);
}

#[tokio::test]
async fn parallel_uploads_may_exceed_the_inherited_soft_limit() {
    upload_at_once("-Sn 32", 48).await;
}

#[tokio::test]
async fn hard_limit_does_not_stop_the_provider() {
    upload_at_once("-n 64", 2).await;
}
