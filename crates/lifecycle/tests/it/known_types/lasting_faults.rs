//! Reads and updates of a resource whose last write is unfinished, while the cause of that lasts.

use lifecycle::cloud::{CloudError, CloudErrorKind, CreateFailure};
use serde_json::{Value as Json, json};
use value::Map;

use super::resource;
use crate::support::fake_cloud::{FakeCloud, Script, service_error};
use crate::support::record::Record;
use crate::support::stored::Failure;
use crate::support::values::{props, urn};

const EXCLUDE: &str = "\n    pulumi up --exclude 'urn:pulumi:dev::test::aws-native:test:Thing::thing' ";

struct Deployed {
    record: Record,
    cloud: FakeCloud,
    original: Map,
}

impl Deployed {
    async fn new(token: &str, name: &str, program: Json, script: Script) -> Self {
        let cloud = FakeCloud::from(Script { resource: Some(resource(token)), ..script });
        let (mut record, original) = (Record::new(resource(token), urn(name), "id-1", Map::new()), props(program));
        let fails = cloud.with(|script| script.create_failure.is_some());
        assert_eq!(record.create(&original, &cloud).await.is_err(), fails);
        Self { record, cloud, original }
    }

    /// The handler applies the `edit` of top-level inputs, and then fails.
    async fn after_failed(token: &str, program: Json, edit: Json, script: Script) -> Self {
        let mut deployed = Self::new(token, "thing", program, script).await;
        let mut news = deployed.original.clone();
        news.extend(props(edit));
        let error = deployed.fail(&news, "AccessDenied", true).await;
        assert!(deployed.is_marked() && !error.contains("--exclude"), "{error}");
        deployed
    }

    async fn fail(&mut self, news: &Map, code: &str, has_effect: bool) -> String {
        let error = CloudError { accepted: true, ..service_error(code, "no") };
        self.cloud.with(|script| script.update_error = Some((error, has_effect)));
        self.record.update(news, &self.cloud).await.unwrap_err().to_string()
    }

    fn is_marked(&self) -> bool {
        self.record.state.contains_key("__unsent")
    }

    fn ignore(&mut self, paths: &[&str]) {
        self.record.ignore_changes = paths.iter().map(|path| (*path).to_owned()).collect();
    }

    fn plans_update(&self) -> bool {
        let diff = self.record.diff(&self.original);
        diff.record_only || !diff.detailed.is_empty()
    }

    /// Deploys the original program, and returns the patches.
    async fn revert(&mut self) -> Vec<Json> {
        self.cloud.with(|script| script.requests.clear());
        self.record.update(&self.original, &self.cloud).await.unwrap();
        self.cloud.patches()
    }
}

async fn function(edit: Json) -> Deployed {
    let program = json!({"functionName": "f", "code": {"s3Bucket": "b", "s3Key": "old"}, "memorySize": 256});
    Deployed::after_failed("lambda:Function", program, edit, Script::default()).await
}

fn new_code() -> Json {
    json!({"code": {"s3Bucket": "b", "s3Key": "new"}})
}

#[tokio::test]
async fn only_a_lasting_read_error_of_an_unfinished_create_is_a_warning() {
    let local = |kind| CloudError::new(kind, "no");
    for (error, is_warning) in [
        (service_error("AccessDenied", "no"), true),
        (service_error("HandlerInternalFailureException", "no"), true),
        (service_error("GeneralServiceException", "no"), true),
        (service_error("GeneralServiceException", "Rate exceeded"), false),
        (service_error("GeneralServiceException", "no (Status Code: 503)"), false),
        (service_error("AccessDenied", "The security token included in the request is invalid"), false),
        (service_error("ThrottlingException", "no"), false),
        (service_error("NetworkFailureException", "no"), false),
        (service_error("ExpiredTokenException", "no"), false),
        (local(CloudErrorKind::Credentials { next: "log in".to_owned() }), false),
        (local(CloudErrorKind::Unreachable), false),
        (local(CloudErrorKind::TimedOut), false),
        (local(CloudErrorKind::Canceled), false),
    ] {
        for is_unfinished in [true, false] {
            let failure = CreateFailure::Partial { identifier: "id-1".to_owned(), model: None, error: error.clone() };
            let script = Script { create_failure: is_unfinished.then_some(failure), ..Script::default() };
            let Deployed { mut record, cloud, .. } =
                Deployed::new("s3:Bucket", "thing", json!({"bucketName": "id-1"}), script).await;
            let stored = record.state.clone();

            cloud.with(|script| script.read_error = Some(error.clone()));
            let failure = record.read(&cloud).await.unwrap_err();
            assert_eq!(matches!(failure, Failure::InitFailed { .. }), is_warning && is_unfinished, "{error:?}");
            assert_eq!(record.state, stored);
            assert_eq!(
                failure.to_string().contains(&format!("{EXCLUDE}--exclude-dependents --stack <STACK>\n")),
                is_unfinished && !is_warning && error.kind != CloudErrorKind::Canceled,
                "{failure}"
            );
        }
    }
}

#[tokio::test]
async fn failed_restore_lists_its_inputs_and_offers_to_ignore_them_unless_it_was_denied() {
    for (code, offers) in [("AccessDenied", false), ("InvalidRequest", true)] {
        let mut function = function(new_code()).await;
        let error = function.fail(&function.original.clone(), code, false).await;
        assert!(error.contains("only restores write-only inputs") && error.contains("changed code."), "{error}");
        assert!(error.contains(&format!("{EXCLUDE}--exclude-dependents --stack dev\n")), "{error}");
        assert_eq!(error.contains("`ignoreChanges`, which also hides"), offers, "{error}");

        assert_eq!(function.cloud.model()["Code"]["S3Key"], "new");
        function.revert().await;
        assert!(function.cloud.model()["Code"]["S3Key"] == "old" && !function.is_marked());
    }
}

#[tokio::test]
async fn mark_is_dormant_only_while_every_input_that_it_sends_is_ignored() {
    for (ignored, is_dormant) in [
        (&["code"][..], true),
        (&["*"], true),
        (&["code.s3Bucket", "code.s3Key"], true),
        (&["code.s3Key"], false),
        (&["memorySize"], false),
    ] {
        let mut function = function(new_code()).await;
        function.record.refresh(&function.cloud).await;
        function.ignore(ignored);
        assert_eq!(function.plans_update(), !is_dormant, "{ignored:?}");
        assert_eq!((function.revert().await.is_empty(), function.is_marked()), (is_dormant, is_dormant), "{ignored:?}");
        assert!(!function.plans_update());
    }
}

#[tokio::test]
async fn edit_of_a_readable_neighbor_is_reverted_although_the_password_is_ignored() {
    let profile = |resets: bool| json!({"loginProfile": {"password": "hunter22", "passwordResetRequired": resets}});
    let mut user = Deployed::after_failed("iam:User", profile(false), profile(true), Script::default()).await;
    user.ignore(&["loginProfile.password"]);
    assert!(user.plans_update());

    let error = user.fail(&user.original.clone(), "InvalidRequest", false).await;
    assert!(error.contains(EXCLUDE) && !error.contains("only restores"), "{error}");
    user.revert().await;
    assert_eq!(user.cloud.model()["LoginProfile"]["PasswordResetRequired"], false);
}

#[tokio::test]
async fn dormant_mark_overwrites_no_drift_that_the_plan_does_not_show() {
    for ignored in [&["code"][..], &[]] {
        let mut function = function(new_code()).await;
        function.ignore(&["code"]);
        assert!(function.revert().await.is_empty());
        function.cloud.with(|script| script.model.as_mut().unwrap()["MemorySize"] = json!(1024));

        function.ignore(ignored);
        function.original.insert("timeout".to_owned(), value::Value::Number(9.0));
        assert_eq!(function.record.plan(&function.original), ["Add timeout"]);
        function.revert().await;
        assert_eq!([&function.cloud.model()["MemorySize"], &function.cloud.model()["Timeout"]], [1024, 9]);

        // The update has ended the mark, so it must have restored the code or have said that it did not.
        let is_restored = function.cloud.model()["Code"]["S3Key"] == "old";
        let warnings = function.cloud.with(|script| script.warnings.join("\n"));
        assert_eq!([is_restored, !warnings.contains("changed code, which")], [ignored.is_empty(); 2], "{warnings}");
    }
}

#[tokio::test]
async fn masked_input_is_restored_unless_it_is_ignored_too() {
    for refreshes in [false, true] {
        let parameters = |password: &str| json!({"Password": password, "Size": "1"});
        let program =
            json!({"stackName": "a", "templateUrl": "https://example.com/t", "parameters": parameters("old")});
        let script =
            Script { respell: Some(|model| model["Parameters"]["Password"] = "****".into()), ..Script::default() };
        let edit = json!({"parameters": parameters("new")});
        let mut stack = Deployed::after_failed("cloudformation:Stack", program, edit, script).await;

        stack.ignore(&["templateUrl", "parameters.Password"]);
        if refreshes {
            stack.record.refresh(&stack.cloud).await;
        } else {
            assert!(stack.revert().await.is_empty());
        }
        assert!(!stack.plans_update());

        stack.ignore(&["templateUrl"]);
        assert!(stack.plans_update());
        assert!(json!(stack.revert().await).to_string().contains("\"old\""));
    }
}

#[tokio::test]
async fn failed_first_read_names_the_command_but_a_vanished_resource_needs_only_its_refresh() {
    let mut function = function(new_code()).await;
    function.cloud.with(|script| script.read_error = Some(service_error("AccessDenied", "no")));
    let error = function.record.update(&function.original, &function.cloud).await.unwrap_err().to_string();
    assert!(error.contains(EXCLUDE) && !error.contains("state delete") && !error.contains("--continue"), "{error}");

    function.cloud.with(|script| script.model = None);
    let error = function.record.update(&function.original, &function.cloud).await.unwrap_err().to_string();
    assert!(error.contains("pulumi refresh --target") && !error.contains("--exclude"), "{error}");
}

#[tokio::test]
async fn urn_with_a_wildcard_is_never_excluded() {
    let program = json!({"secretString": "old"});
    let mut secret = Deployed::new("secretsmanager:Secret", "*.example.com", program, Script::default()).await;
    secret.fail(&props(json!({"secretString": "new"})), "AccessDenied", false).await;
    let error = secret.fail(&secret.original.clone(), "AccessDenied", false).await;
    assert!(error.contains("select each with `--target`") && !error.contains("example.com"), "{error}");
}
