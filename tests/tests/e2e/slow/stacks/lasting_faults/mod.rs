//! A failure whose cause stays must not keep the rest of the stack from being deployed.

use serde_json::{Value as Json, json};
use tests::harness::sandbox::CliOutput;

use super::{BUCKET, FUNCTION, LOGS, Stack, advised, assert_contains, function, program, resource, with_options};

mod exclusion;
mod table;
mod taken_names;

const TOPIC: &str = "AWS::SNS::Topic";

/// A program in which another `retention` updates a topic, and only then a log group.
fn beside(subject: Option<Json>, retention: u32) -> Json {
    let logs = resource("logs:LogGroup", json!({"retentionInDays": retention}));
    let mut resources = json!({
        "slow": resource("sns:Topic", json!({"displayName": format!("v{retention}")})),
        "logs": with_options(logs, json!({"dependsOn": ["${slow}"]})),
    });
    if let Some(subject) = subject {
        resources["faulty"] = subject;
    }
    resources
}

impl Stack {
    pub(super) fn always(&self, operation: &str, type_name: &str, action: Json) {
        self.cloud.rule(&json!({"when": {"operation": operation, "type": type_name}, "then": action})).unwrap();
    }

    pub(super) fn refuse_cancellation(&self) {
        let denied = json!({"error": {"code": "AccessDeniedException"}});
        self.cloud.rule(&json!({"when": {"operation": "CancelResourceRequest"}, "then": denied})).unwrap();
    }

    pub(super) fn running_requests(&self) -> Vec<String> {
        let requests = self.cloud.accepted().unwrap();
        let running = requests.iter().filter(|request| request["event"]["OperationStatus"] == "IN_PROGRESS");
        running.map(|request| request["token"].as_str().unwrap().to_owned()).collect()
    }

    /// Cancels a request as someone with the AWS CLI would.
    pub(super) fn cancel(&self, token: &str) {
        let request = ureq::post(self.cloud.url()).header("x-amz-target", "CloudApiService.CancelResourceRequest");
        let signature = "AWS4-HMAC-SHA256 Credential=test/20260101/eu-west-1/cloudcontrolapi/aws4_request";
        let request = request.header("authorization", signature).content_type("application/x-amz-json-1.0");
        request.send(json!({"RequestToken": token}).to_string()).unwrap();
    }

    /// Runs `resources` until the create of a type times out, and returns its request, which goes on.
    pub(super) fn abandon_create(&self, type_name: &str, resources: &Json) -> String {
        self.always("create", type_name, json!({"stuck": {}}));
        self.refuse_cancellation();
        self.fail(resources, &[]);
        self.cloud.clear_rules().unwrap();
        self.running_requests().remove(0)
    }

    pub(super) fn end_faults(&self) {
        self.cloud.clear_rules().unwrap();
        self.running_requests().iter().for_each(|token| self.cloud.complete(token).unwrap());
    }

    /// Runs a plain `up` with a slow topic, and then the `--exclude` command that it prints, if any. Returns the first run.
    fn deploy_past_the_fault(&self, resources: &Json) -> CliOutput {
        self.always("update", TOPIC, json!({"delay": {"for": "2s"}}));
        self.sandbox.write_program(&program(resources)).unwrap();
        let run = self.sandbox.run(&["up", "--yes"]).unwrap();
        let output = run.all();
        if !run.ok && output.contains("up --exclude") {
            self.run(resources, &[advised(&output, "up --exclude"), vec!["--yes"]].concat(), true);
        } else {
            // Only a delete surely waits for the other steps.
            assert!(run.ok || output.contains("deleting resource"), "{output}");
        }
        run
    }

    fn retention(&self) -> Json {
        self.model(LOGS)["RetentionInDays"].take()
    }

    /// The models with their write-only values.
    fn whole_models(&self, type_name: &str) -> Vec<Json> {
        let all = self.cloud.all_resources().unwrap();
        all.into_iter().filter(|(it, ..)| it == type_name).map(|(.., model)| model).collect()
    }
}

fn failing(code: &str) -> Json {
    json!({"fail": {"code": code}})
}

fn bucket() -> Json {
    resource("s3:Bucket", json!({"bucketName": "files"}))
}

pub(super) fn impatient(resource: Json, operation: &str) -> Json {
    with_options(resource, json!({"customTimeouts": {operation: "5s"}}))
}

#[test]
fn unreadable_resource_fails_while_it_is_declared_and_is_deleted_by_the_revert() {
    let stack = Stack::deployed(&beside(None, 7));
    stack.always("read", BUCKET, failing("AccessDenied"));
    stack.fail(&beside(Some(bucket()), 7), &[]);

    let mut kept = beside(Some(bucket()), 14);
    kept["user"] = function(json!({"environment": {"variables": {"ARN": "${faulty.arn}"}}}));
    let error = stack.deploy_past_the_fault(&kept).all();
    assert_contains(&error, &["an earlier create of this resource is unfinished", "--exclude-dependents"]);
    assert!(stack.retention() == 14 && stack.ids(FUNCTION).is_empty(), "{error}");

    let output = stack.run(&beside(None, 30), &["up", "--yes"], true);
    assert_contains(&output, &["unhealthy state", "reading resource"]);
    assert!(stack.retention() == 30 && stack.ids(BUCKET).is_empty(), "{output}");
}

#[test]
fn resource_that_can_be_neither_read_nor_deleted_fails_last() {
    const GROUP: &str = "AWS::RDS::DBProxyTargetGroup";
    let stack = Stack::deployed(&beside(None, 7));
    let message = "Value null at 'dBProxyName' failed to satisfy constraint";
    for operation in ["read", "delete"] {
        stack.always(operation, GROUP, json!({"fail": {"code": "GeneralServiceException", "message": message}}));
    }
    let group = resource("rds:DbProxyTargetGroup", json!({"dbProxyName": "shop", "targetGroupName": "default"}));
    stack.fail(&beside(Some(group), 7), &[]);

    let error = stack.deploy_past_the_fault(&beside(None, 14)).all();
    assert_eq!(stack.retention(), 14);
    stack.sandbox.succeed(&[advised(&error, "state delete"), vec!["--yes"]].concat()).unwrap();
    stack.up(&beside(None, 14), &["--expect-no-changes"]);
}

#[test]
fn passing_read_error_replaces_nothing_under_replace_on_changes() {
    let resources = json!({"files": with_options(bucket(), json!({"replaceOnChanges": ["*"]}))});
    let stack = Stack::new();
    stack.always("read", BUCKET, failing("AccessDenied"));
    stack.fail(&resources, &[]);
    assert!(stack.sandbox.preview().unwrap().step("replace", "files").is_some());

    stack.end_faults();
    assert!(stack.sandbox.preview().unwrap().step("replace", "files").is_none());
    stack.always("read", BUCKET, json!({"error": {"code": "ExpiredTokenException"}}));
    stack.fail(&resources, &[]);
    assert_eq!(stack.requests("DELETE", "files"), 0);
}

#[test]
fn name_of_a_create_whose_status_is_denied_is_neither_changed_nor_deleted() {
    let stack = Stack::deployed(&beside(None, 7));
    let token = stack.abandon_create(BUCKET, &beside(Some(impatient(bucket(), "create")), 7));
    stack.cloud.fail(&token, "ServiceLimitExceeded").unwrap();
    stack.always("poll", BUCKET, json!({"error": {"code": "AccessDeniedException"}}));
    stack.cloud.create_resource("eu-west-1", BUCKET, &json!({"BucketName": "files"})).unwrap();

    let mut tagged = bucket();
    tagged["properties"]["tags"] = json!([{"key": "team", "value": "ours"}]);
    stack.fail(&beside(Some(tagged), 7), &[]);
    let revert = stack.deploy_past_the_fault(&beside(None, 14));
    assert!(!revert.ok && stack.retention() == 14, "{}", revert.all());
    assert_eq!(["UPDATE", "DELETE"].map(|operation| stack.requests(operation, "files")), [0, 0]);
}

#[test]
fn revert_never_succeeds_while_the_update_may_still_land() {
    const DATABASE: &str = "AWS::RDS::DBInstance";
    let sized = |class: &str| {
        Some(impatient(resource("rds:DbInstance", json!({"engine": "mysql", "dbInstanceClass": class})), "update"))
    };
    let stack = Stack::deployed(&beside(sized("db.t4g.micro"), 7));
    stack.always("update", DATABASE, json!({"stuck": {}}));
    stack.refuse_cancellation();
    assert!(!stack.fail(&beside(sized("db.r6g.large"), 7), &[]).contains("--exclude"));

    // The second revert cannot even wait.
    for retention in [14, 30] {
        let error = stack.deploy_past_the_fault(&beside(sized("db.t4g.micro"), retention)).all();
        assert_contains(&error, &["an earlier update of this resource is unfinished", "3.188"]);
        assert!(stack.retention() == retention && error.contains("--exclude-dependents"), "{error}");
        assert_contains(&super::advice::explained(&error, "E229"), &["--exclude"]);
        stack.always("poll", DATABASE, json!({"error": {"code": "AccessDeniedException"}}));
    }

    stack.end_faults();
    assert_eq!(stack.model(DATABASE)["DBInstanceClass"], "db.r6g.large");
    stack.up(&beside(sized("db.t4g.micro"), 30), &[]);
    assert_eq!(stack.model(DATABASE)["DBInstanceClass"], "db.t4g.micro");
}

#[test]
fn ignoring_the_listed_inputs_ends_the_failures_and_postpones_the_restore() {
    const SECRET: &str = "AWS::SecretsManager::Secret";
    let typed: fn(&str) -> Json = |value| resource("secretsmanager:Secret", json!({"secretString": value}));
    let extension: fn(&str) -> Json = |value| {
        let inputs = json!({"type": SECRET, "properties": {"SecretString": value}, "writeOnly": ["SecretString"]});
        resource("index:ExtensionResource", inputs)
    };
    for declare in [typed, extension] {
        let original = json!({"key": declare("old")});
        let stack = Stack::deployed(&original);
        stack.always("update", SECRET, json!({"fail": {"code": "InvalidRequest", "left": "everything"}}));
        stack.fail(&json!({"key": declare("new")}), &[]);
        stack.end_faults();
        stack.always("update", SECRET, failing("InvalidRequest"));

        let error = stack.fail(&original, &[]);
        let listed = error.split_once("may have changed ").expect(&error).1.split_once(".\n").unwrap().0;
        let ignoring = json!({"key": with_options(declare("old"), json!({"ignoreChanges": [listed]}))});
        stack.up(&ignoring, &[]);
        stack.up(&ignoring, &["--expect-no-changes"]);
        stack.up(&ignoring, &["--refresh", "--expect-no-changes"]);
        assert_eq!(stack.whole_models(SECRET)[0]["SecretString"], "new");

        stack.end_faults();
        stack.up(&original, &[]);
        assert_eq!(stack.whole_models(SECRET)[0]["SecretString"], "old");
    }
}
