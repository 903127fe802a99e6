//! `forceDestroy` and `emptyOnDelete`, over gRPC. `histories` runs them in the engine.

use serde_json::{Value as Json, json};
use tests::harness::binaries::built;
use tests::harness::cloud::Cloud;
use tests::harness::ministack::Ministack;

use crate::bucket_object::relay::{self, Action};
use crate::bucket_object::{BUCKET, Bucket};
use crate::support::{Lifecycle, Provider, REGION, Recorded, assert_error};

mod histories;

const NOT_EMPTY: &str = "The bucket you tried to delete is not empty";

fn inputs(force_destroy: impl Into<Json>) -> Json {
    json!({"bucketName": BUCKET, "forceDestroy": force_destroy.into()})
}

/// A provider with a deployed bucket.
struct Deployed {
    cloud: Cloud,
    provider: Provider,
    lifecycle: Lifecycle,
    recorded: Recorded,
    bucket: Bucket,
}

impl Deployed {
    /// The bucket has one object.
    async fn new(force_destroy: impl Into<Json>) -> Self {
        let deployed = Self::with_settings(force_destroy, json!({})).await;
        deployed.bucket.put("a%20b+%26%3C%0D%01", "foreign");
        deployed
    }

    async fn with_settings(force_destroy: impl Into<Json>, settings: Json) -> Self {
        let cloud = Cloud::start().unwrap();
        let provider = Provider::start_with(cloud.url(), settings, &[("PULUMI_AWS_NATIVE_RPC_LOG", "-")]).await;
        let lifecycle = provider.resource("s3:Bucket");
        let recorded = lifecycle.create(&inputs(force_destroy)).await.unwrap();
        Self { bucket: Bucket { endpoint: cloud.url().to_owned() }, cloud, provider, lifecycle, recorded }
    }

    /// Makes the next delete fail, for contents that the emulator does not have.
    fn fail_once(&self, code: &str, message: &str) {
        let fail = json!({"code": code, "message": message, "left": "nothing"});
        self.cloud.rule(&json!({"when": {"operation": "delete", "times": 1}, "then": {"fail": fail}})).unwrap();
    }

    async fn assert_spared(&self, recorded: &Recorded, expected: &str) {
        assert_error(self.lifecycle.delete(recorded).await, expected);
        assert_eq!(self.bucket.keys().len(), 1);
    }
}

#[tokio::test]
async fn force_destroy_counts_once_it_is_in_the_state_and_writes_nothing() {
    let mut it = Deployed::new(Json::Null).await;
    it.assert_spared(&it.recorded, "with `forceDestroy: true`").await;
    it.assert_spared(&it.recorded, "use `Bucket` from the companion package aws-native-extras").await;
    assert_eq!(it.lifecycle.changed_paths(&it.recorded, &inputs(false)).await, [""; 0]);
    assert_eq!(it.lifecycle.changed_paths(&it.recorded, &inputs(true)).await, ["forceDestroy"]);
    it.cloud.clear_log().unwrap();
    let on = it.lifecycle.update(&it.recorded, &inputs(true)).await.unwrap();
    let off = it.lifecycle.update(&on, &inputs(false)).await.unwrap();
    assert_eq!((it.cloud.requests().unwrap().len(), &off.state), (0, &it.recorded.state));
    it.assert_spared(&off, NOT_EMPTY).await;

    let renamed = json!({"bucketName": "other"});
    it.lifecycle.diff(&off, &renamed).await;
    assert!(!it.provider.0.log().unwrap().contains("will be emptied"));
    let refreshed = it.lifecycle.refresh(&on).await.unwrap();
    assert_eq!(it.lifecycle.changed_paths(&refreshed, &refreshed.inputs).await, [""; 0]);
    it.lifecycle.diff(&refreshed, &renamed).await;
    assert!(it.provider.0.log().unwrap().contains("my.files will be emptied"));
    it.lifecycle.delete(&refreshed).await.unwrap();
    assert_eq!(it.cloud.all_resources().unwrap(), []);
}

#[tokio::test]
async fn force_destroy_is_neither_sent_nor_imported() {
    let it = Deployed::new(true).await;
    let mut tagged = inputs(true);
    tagged["tags"] = json!([{"key": "a", "value": "b"}]);
    let updated = it.lifecycle.update(&it.recorded, &tagged).await.unwrap();
    assert_eq!(updated.state["__forceDestroy"], true);
    let sent = format!("{:?}{:?}", it.cloud.requests().unwrap(), it.cloud.all_resources().unwrap());
    assert!(!sent.to_lowercase().contains("forcedestroy"), "{sent}");
    let imported = it.lifecycle.import(BUCKET).await.unwrap();
    assert!(!format!("{imported:?}").contains("orceDestroy"));
    it.assert_spared(&imported, NOT_EMPTY).await;
    assert_error(it.lifecycle.check(&json!({}), &inputs("true")).await, "forceDestroy must be a boolean");
    assert_error(
        it.lifecycle.check(&json!({}), &json!({"force_destroy": true})).await,
        r#"did you mean "forceDestroy""#,
    );
    assert_error(
        it.provider.resource("sqs:Queue").check(&json!({}), &json!({"forceDestroy": true})).await,
        "unknown property",
    );
}

#[tokio::test]
async fn bucket_is_not_emptied_if_it_would_stay_or_its_create_failed() {
    let it = Deployed::new(true).await;
    it.fail_once("AccessDenied", "not authorized to perform: s3:DeleteBucket");
    it.assert_spared(&it.recorded, "s3:DeleteBucket").await;

    let hook = json!({"type-name": "Own::Guard::Data", "message": NOT_EMPTY});
    it.cloud.rule(&json!({"when": {"operation": "delete", "times": 1}, "then": {"hook": hook}})).unwrap();
    it.assert_spared(&it.recorded, "Own::Guard::Data").await;

    let mut unproven = it.recorded.clone();
    unproven.state["__pending"] = json!({"create": "failed"});
    it.assert_spared(&unproven, NOT_EMPTY).await;

    // The update that turns it on fails, or the one that turns it off does.
    let off = it.lifecycle.update(&it.recorded, &inputs(false)).await.unwrap();
    for (old, new) in [(&off, true), (&it.recorded, false)] {
        it.cloud
            .rule(&json!({"when": {"operation": "update", "times": 1}, "then": {"fail": {"code": "NotStabilized"}}}))
            .unwrap();
        let mut tagged = inputs(new);
        tagged["tags"] = json!([{"key": "a", "value": new.to_string()}]);
        let failed = Recorded::from_failure(&it.lifecycle.update(old, &tagged).await.unwrap_err()).unwrap();
        it.assert_spared(&failed, NOT_EMPTY).await;
    }
}

#[tokio::test]
async fn bucket_of_another_account_or_endpoint_is_not_emptied() {
    let it = Deployed::new(true).await;
    let other_account = relay::start(&it.bucket, |head| {
        let owner = head.iter_mut().find(|line| *line == "x-amz-expected-bucket-owner: 123456789012").unwrap();
        *owner = owner.replace("1234", "9999");
        Action::Forward
    });
    let settings = json!({"endpoints": {"s3": other_account.endpoint}});
    let provider = Provider::start_with(it.cloud.url(), settings, &[]).await;
    assert_error(provider.resource("s3:Bucket").delete(&it.recorded).await, "must belong to account 123456789012");

    // Without the guard, this proxy would get the calls for AWS.
    let proxy = tests::harness::endpoint::closed_url().unwrap();
    let settings = json!({"endpoints": {"cloudcontrol": it.cloud.url(), "sts": it.cloud.url()}});
    let provider = Provider::start_with("", settings, &[("HTTPS_PROXY", &proxy), ("NO_PROXY", "")]).await;
    assert_error(provider.resource("s3:Bucket").delete(&it.recorded).await, "custom endpoint but s3 has none");
    assert_eq!(it.bucket.keys().len(), 1);
}

#[tokio::test]
async fn repository_with_images_is_deleted_only_with_empty_on_delete() {
    let flags = ["--profile", "realistic", "--time-scale", "0", "--throttle", "off", "--seed", "1"];
    let cloud = Cloud::start_binary(&built("cloudcontrol-emulator").unwrap(), &flags).unwrap();
    let mut provider = Provider::start_with(cloud.url(), json!({}), &[("PULUMI_AWS_NATIVE_RPC_LOG", "-")]).await;
    let repository = provider.resource("ecr:Repository");
    let created = repository.create(&json!({"repositoryName": "app"})).await.unwrap();
    let push = json!({"type": "AWS::ECR::Repository", "identifier": "app", "patch": [{"op": "add", "path": "/Images", "value": ["v1"]}]});
    ureq::post(format!("{}/_emu/drift?check=off", cloud.url())).send_json(push).unwrap();
    assert_error(repository.delete(&created).await, "with `emptyOnDelete: true`");
    let updated = repository.update(&created, &json!({"repositoryName": "app", "emptyOnDelete": true})).await.unwrap();
    repository.diff(&updated, &json!({"repositoryName": "other"})).await;
    repository.delete(&updated).await.unwrap();
    let log = provider.0.log().unwrap();
    assert!(log.contains("app will be emptied") && !log.contains("has no effect"), "{log}");
    assert_eq!(cloud.all_resources().unwrap(), []);
}

mod slow {
    mod large;

    use super::*;

    #[tokio::test]
    async fn versions_markers_and_uploads_go_on_ministack_but_locked_versions_stay() {
        let Some(mock) = Ministack::start().unwrap() else { return };
        let bucket = Bucket { endpoint: mock.url().to_owned() };
        bucket.send("PUT", "", &[("x-amz-bucket-object-lock-enabled", "true")], b"").unwrap();
        for key in ["a%20b%2B%26%3C", "many", "z/%C3%BC"] {
            (0..if key == "many" { 1_010 } else { 2 }).for_each(|_| bucket.put(key, "x"));
            bucket.delete(key);
            bucket.send("POST", &format!("{key}?uploads"), &[], b"").unwrap();
        }
        let it = Deployed::with_settings(true, json!({"endpoints": {"s3": mock.url()}})).await;
        it.fail_once("GeneralServiceException", NOT_EMPTY);
        it.lifecycle.delete(&it.recorded).await.unwrap();
        assert_eq!((bucket.list("versions"), bucket.list("uploads")), (vec![], vec![]));

        let lock = [
            ("x-amz-object-lock-mode", "GOVERNANCE"),
            ("x-amz-object-lock-retain-until-date", "2099-01-01T00:00:00Z"),
            ("content-md5", "1B2M2Y8AsgTpgAmY7PhCfg=="),
        ];
        bucket.send("PUT", "locked", &lock, b"").unwrap();
        let recorded = it.lifecycle.create(&inputs(true)).await.unwrap();
        it.fail_once("GeneralServiceException", NOT_EMPTY);
        assert_error(it.lifecycle.delete(&recorded).await, "Object Lock protects this version");
        assert_eq!(bucket.list("versions"), ["locked"]);
    }

    #[tokio::test]
    async fn repository_with_images_is_deleted_on_ministack() {
        let Some(mock) = Ministack::start().unwrap() else { return };
        let call = |action: &str, request: Json| {
            let post =
                ureq::post(mock.url()).header("x-amz-target", format!("AmazonEC2ContainerRegistry_V20150921.{action}"));
            let authorization = format!("AWS4-HMAC-SHA256 Credential=test/20300101/{REGION}/ecr/aws4_request");
            post.header("authorization", authorization)
                .send_json(request)
                .unwrap()
                .body_mut()
                .read_json::<Json>()
                .unwrap()
        };
        call("CreateRepository", json!({"repositoryName": "app"}));
        call("PutImage", json!({"repositoryName": "app", "imageManifest": "{}", "imageTag": "v1"}));
        let it = Deployed::with_settings(false, json!({"endpoints": {"ecr": mock.url()}})).await;
        let repository = it.provider.resource("ecr:Repository");
        let created = repository.create(&json!({"repositoryName": "app", "emptyOnDelete": true})).await.unwrap();
        it.fail_once("GeneralServiceException", "The repository cannot be deleted because it still contains images");
        repository.delete(&created).await.unwrap();
        assert_eq!(call("DescribeRepositories", json!({}))["repositories"], json!([]));
    }
}
