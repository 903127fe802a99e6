//! Each test takes a command or a setting out of a message, or out of the entry that it points to, and follows it.

use std::process::Command;

use serde_json::{Value as Json, json};

use super::{
    BUCKET, DESTROY, FUNCTION, LOGS, REFRESH, Stack, TABLE, advised, assert_contains, code_spans, function, log_group,
    resource, role, table, urn, with_options,
};

const PLUGIN: &str = "pulumi-resource-aws-native";

impl Stack {
    fn reject(&self, operation: &str, type_name: &str, failure: Json) {
        let when = json!({"operation": operation, "type": type_name});
        self.cloud.rule(&json!({"when": when, "then": {"fail": failure}})).unwrap();
    }

    /// Runs the quoted `pulumi` command that starts with these words.
    #[track_caller]
    fn follow(&self, message: &str, start: &str) -> String {
        let command = quoted(message, &format!("pulumi {start}"));
        let arguments = super::arguments(command).skip(1);
        self.sandbox.succeed(&Vec::from_iter(arguments.chain(["--yes"]))).unwrap().all()
    }
}

/// The first of the [`code_spans`] that starts so.
#[track_caller]
fn quoted<'a>(message: &'a str, start: &str) -> &'a str {
    code_spans(message).find(|part| part.starts_with(start)).expect(message)
}

/// The resource option, or input, that a message names as `name` or `name: value`.
#[track_caller]
fn setting(message: &str, name: &str, default: Json) -> Json {
    match quoted(message, name).split_once(": ") {
        Some((name, value)) => json!({name: value.parse().unwrap_or_else(|_| json!(value))}),
        None => json!({quoted(message, name): default}),
    }
}

/// Pastes the `explain` command of a message whose argument starts so into a shell, where the plugin is not on `PATH`.
#[track_caller]
fn explain(message: &str, start: &str) -> String {
    let is_wanted = |part: &&str| part.contains(PLUGIN) && part.contains(&format!(" explain {start}"));
    let command = code_spans(message).find(is_wanted).expect(message);
    let output = Command::new("/bin/sh").args(["-c", command]).env("PATH", "/nonexistent").output().unwrap();
    assert!(output.status.success(), "{command}: {output:?}");
    String::from_utf8(output.stdout).unwrap()
}

fn on_one_line(text: &str) -> String {
    Vec::from_iter(text.split_whitespace()).join(" ")
}

#[track_caller]
pub(super) fn explained(message: &str, start: &str) -> String {
    on_one_line(&explain(message, start))
}

/// The row of a table in the entry that a message points to.
#[track_caller]
fn row(message: &str, start: &str) -> String {
    let entry = explain(message, "E");
    let mut rows = entry.split("\n\n").flat_map(|block| block.split("\n  - ")).map(on_one_line);
    rows.find(|row| row.split_once(": ").is_some_and(|(_, cell)| cell.starts_with(start))).expect(&entry)
}

fn bucket(name: &str) -> Json {
    resource("s3:Bucket", json!({"bucketName": name}))
}

#[test]
fn one_denied_action_is_named_and_explain_lists_the_others() {
    let stack = Stack::new();
    let message = "User: arn:aws:iam::123456789012:user/ci is not authorized to perform: s3:CreateBucket";
    stack.reject("create", BUCKET, json!({"code": "AccessDenied", "message": message}));
    let error = stack.fail(&json!({"files": bucket("files")}), &[]);
    assert_contains(&error, &["the IAM action s3:CreateBucket;"]);
    assert!(!error.contains("iam:PassRole"), "{error}");
    assert_contains(&explained(&error, "aws-native:"), &["s3:CreateBucket", "iam:PassRole"]);
    assert_contains(&explained(&error, "E"), &["Access denied"]);
}

#[test]
fn name_of_another_account_needs_another_name() {
    let stack = Stack::new();
    let message = "The requested bucket name is not available. Please select a different name and try again.";
    stack.reject("create", BUCKET, json!({"code": "AlreadyExists", "message": message, "identifier": "ghost"}));
    let error = stack.fail(&json!({"assets": bucket("assets")}), &[]);
    assert_contains(&error, &["next step: choose another name", "found no such resource"]);
    assert!(!["import", "delete", "aliases", "--target"].iter().any(|word| error.contains(word)), "{error}");
}

#[test]
fn rejected_token_of_a_handler_is_not_blamed_on_permissions() {
    let stack = Stack::deployed(&json!({"worker": function(json!({}))}));
    let message = "The security token included in the request is invalid";
    stack.reject("update", FUNCTION, json!({"code": "AccessDenied", "message": message}));
    let error = stack.fail(&json!({"worker": function(json!({"timeout": 9}))}), &[]);
    assert!(error.contains(message) && !error.contains("next step") && !error.contains("IAM"), "{error}");
    assert_contains(&explained(&error, "E"), &["security token"]);
}

#[test]
fn each_way_out_of_a_delete_that_never_succeeds_unblocks_destroy() {
    for way in ["pulumi refresh", "pulumi state delete", "deletedWith"] {
        let program = |options| json!({"owner": role(json!({})), "logs": with_options(log_group("app"), options)});
        let resources = program(json!({"dependsOn": ["${owner}"]}));
        let stack = Stack::deployed(&resources);
        stack.reject("delete", LOGS, json!({"code": "InternalFailure"}));
        let error = stack.run(&resources, &DESTROY, false);
        if way == "pulumi refresh" {
            assert_contains(
                &error,
                &["delete the resource directly in AWS, then run `pulumi refresh --stack <STACK>`"],
            );
            stack.delete_in_aws(LOGS, "app");
        }
        match way.strip_prefix("pulumi ") {
            Some(command) => stack.follow(&error, command),
            None => stack.up(&program(setting(&error, way, json!("${owner}"))), &[]),
        };
        stack.sandbox.succeed(&DESTROY).unwrap();
        assert_eq!(stack.ids(LOGS).len(), usize::from(way != "pulumi refresh"), "{way}");
    }
}

#[test]
fn resource_that_a_read_has_found_is_imported_by_the_advised_command_or_option() {
    let stack = Stack::new();
    stack.allow_losses();
    for name in ["first", "second"] {
        stack.cloud.create_resource("eu-west-1", LOGS, &json!({"LogGroupName": name})).unwrap();
    }
    let first = json!({"logs": log_group("first")});
    stack.follow(&stack.fail(&first, &[]), "import");
    stack.up(&first, &[]);

    // The command cannot replace an entry.
    let error = stack.fail(&json!({"logs": log_group("second")}), &[]);
    assert_contains(&error, &["the resource that this one replaces is deleted"]);
    stack.up(&json!({"logs": with_options(log_group("second"), setting(&error, "import: ", Json::Null))}), &[]);
    assert_eq!((stack.ids(LOGS), stack.requests("DELETE", "second")), (vec!["second".to_owned()], 0));
}

#[test]
fn name_that_the_stack_has_is_kept_or_freed_as_the_entry_says() {
    let stack = Stack::disposable(&json!({"old": log_group("app")}));
    let error = stack.fail(&json!({"new": log_group("app")}), &[]);
    assert_contains(&error, &["add its old name to `aliases`", "a new name in AWS deletes the resource and its data"]);
    let alias = setting(&row(&error, "This resource, before"), "aliases", json!([urn("logs:LogGroup", "old")]));
    stack.up(&json!({"new": with_options(log_group("app"), alias)}), &[]);
    assert_eq!(stack.requests("DELETE", "app"), 0);

    let other = json!({"other": log_group("app")});
    let remedy = row(&stack.fail(&other, &[]), "Another resource that gives up");
    let flag = quoted(&remedy, "--target ").replace("URN", &urn("logs:LogGroup", "new"));
    stack.up(&other, &Vec::from_iter(flag.split(' ')));
    stack.up(&other, &[]);
    assert_eq!(stack.requests("DELETE", "app"), 1);

    let own = urn("logs:LogGroup", "other");
    let remedy = row(&stack.fail(&other, &["--replace", &own]), "This resource, which `--replace`");
    let option = setting(&remedy, "deleteBeforeReplace", json!(true));
    stack.sandbox.write_program(&super::program(&json!({"other": with_options(log_group("app"), option)}))).unwrap();
    stack.follow(&remedy.replace("URN", &own), "up --replace");
    assert_eq!((stack.requests("DELETE", "app"), stack.ids(LOGS).len()), (2, 1));
}

#[test]
fn rejected_update_is_replaced_as_advised_and_retained_only_by_an_earlier_run() {
    for way in ["up --replace", "replaceOnChanges", "retainOnDelete"] {
        let program = |tenancy: &str, options: Json| {
            let network = resource("ec2:Vpc", json!({"cidrBlock": "10.0.0.0/16", "instanceTenancy": tenancy}));
            json!({"network": with_options(network, options)})
        };
        let stack = Stack::deployed(&program("default", json!({})));
        let original = stack.ids(super::VPC).remove(0);
        stack.reject("update", super::VPC, json!({"code": "NotUpdatable"}));
        let error = stack.fail(&program("dedicated", json!({})), &[]);
        let replace = &advised(&error, "up --replace")[1..];
        match way {
            "replaceOnChanges" => {
                stack.up(&program("dedicated", setting(&error, way, json!(["instanceTenancy"]))), &[])
            }
            "retainOnDelete" => {
                stack.up(&program("default", setting(&error, way, json!(true))), &[]);
                stack.up(&program("dedicated", json!({})), replace)
            }
            _ => stack.up(&program("dedicated", json!({})), replace),
        };
        let (kept, new): (Vec<_>, Vec<_>) = stack.ids(super::VPC).into_iter().partition(|id| *id == original);
        assert_eq!((kept.len(), new.len()), (usize::from(way == "retainOnDelete"), 1), "{way}");
    }
}

#[test]
fn change_that_no_update_can_make_is_ignored_as_advised() {
    const DATABASE: &str = "AWS::RDS::DBInstance";
    let program = |support: &str, options: Json| {
        let properties =
            json!({"engine": "postgres", "dbInstanceClass": "db.t4g.micro", "engineLifecycleSupport": support});
        json!({"database": with_options(resource("rds:DbInstance", properties), options)})
    };
    let stack = Stack::deployed(&program("open-source-rds-extended-support", json!({})));
    stack.reject("update", DATABASE, json!({"code": "NotUpdatable"}));
    let changed = "open-source-rds-extended-support-disabled";
    let error = stack.fail(&program(changed, json!({})), &[]);
    let patch = json!([{"op": "add", "path": "/EngineLifecycleSupport", "value": changed}]);
    stack.cloud.drift(DATABASE, &stack.ids(DATABASE)[0], &patch).unwrap();
    stack.up(&program(changed, setting(&error, "ignoreChanges", json!(["engineLifecycleSupport"]))), &[]);
}

#[test]
fn resource_that_no_longer_exists_is_created_again_after_the_advised_refresh() {
    let program = |timeout: u32| json!({"worker": function(json!({"functionName": "worker", "timeout": timeout}))});
    let stack = Stack::deployed(&program(3));
    stack.delete_in_aws(FUNCTION, "worker");
    stack.follow(&stack.fail(&program(9), &[]), "refresh");
    stack.up(&program(9), &[]);
    assert_eq!(stack.model(FUNCTION)["Timeout"], 9);
}

#[test]
fn update_that_would_remove_unseen_entries_proceeds_with_the_advised_refresh() {
    let layer = |name: &str| format!("arn:aws:lambda:eu-west-1:123456789012:layer:{name}:1");
    let program = |name: &str| json!({"worker": function(json!({"functionName": "worker", "layers": [layer(name)]}))});
    let stack = Stack::deployed(&program("first"));
    stack
        .cloud
        .drift(FUNCTION, "worker", &json!([{"op": "add", "path": "/Layers/-", "value": layer("agent")}]))
        .unwrap();
    stack.follow(&stack.fail(&program("second"), &[]), "up --refresh");
    assert_eq!(stack.model(FUNCTION)["Layers"], json!([layer("second")]));
}

#[test]
fn create_only_drift_is_accepted_as_the_warning_says() {
    let program = |cidr: &str| json!({"network": resource("ec2:Vpc", json!({"cidrBlock": cidr}))});
    let stack = Stack::deployed(&program("10.0.0.0/16"));
    let original = stack.ids(super::VPC);
    let patch = json!([{"op": "replace", "path": "/CidrBlock", "value": "10.1.0.0/16"}]);
    stack.cloud.drift(super::VPC, &original[0], &patch).unwrap();
    let warning = stack.run(&program("10.0.0.0/16"), &["preview", "--refresh"], true);
    stack.sandbox.write_program(&super::program(&program("10.1.0.0/16"))).unwrap();
    stack.follow(&warning, "up --refresh");
    assert_eq!(stack.ids(super::VPC), original);
}

#[test]
fn drift_job_fails_on_a_create_only_value_until_a_refresh_has_stored_it() {
    const JOB: [&str; 3] = ["refresh", "--preview-only", "--expect-no-changes"];
    let properties = json!({"repositoryName": "app", "encryptionConfiguration": {"encryptionType": "KMS"}});
    let resources = json!({"images": resource("ecr:Repository", properties)});
    let stack = Stack::deployed(&resources);
    stack.run(&resources, &JOB, true);
    let patch = json!([{"op": "replace", "path": "/EncryptionConfiguration/EncryptionType", "value": "AES256"}]);
    stack.cloud.drift("AWS::ECR::Repository", "app", &patch).unwrap();
    let report = stack.run(&resources, &[&JOB[..], &["--diff"]].concat(), false);
    assert_contains(&report, &["changed in AWS", r#""KMS" => "AES256""#]);
    stack.up(&resources, &["--expect-no-changes"]);
    stack.run(&resources, &JOB, false);
    stack.up(&resources, &["--refresh"]);
    stack.run(&resources, &JOB, true);
    assert_eq!(stack.cloud.accepted().unwrap().len(), 1);
}

#[test]
fn bucket_with_objects_is_deleted_once_the_advised_input_is_deployed() {
    let logs = with_options(log_group("app"), json!({"dependsOn": ["${files}"]}));
    let mut resources = json!({"files": bucket("files"), "logs": logs});
    let stack = Stack::deployed(&resources);
    ureq::put(format!("{}/files/report", stack.cloud.url())).send("data").unwrap();
    let error = stack.run(&resources, &DESTROY, false);
    assert_contains(&explained(&error, "E"), &["is not empty"]);
    resources["files"]["properties"]["forceDestroy"] =
        setting(&error, "forceDestroy", Json::Null)["forceDestroy"].take();
    // As the message says, the program alone is not enough.
    stack.run(&resources, &DESTROY, false);
    stack.follow(&error, "up --target");
    assert_eq!((stack.requests("CREATE", "app"), stack.ids(LOGS).len()), (1, 0));
    stack.assert_destroys();
}

#[test]
fn longer_timeout_of_a_delete_is_recorded_without_creating_the_destroyed_resources_again() {
    let program = |timeout: &str| {
        json!({
            "files": with_options(bucket("files"), json!({"customTimeouts": {"delete": timeout}})),
            "logs": with_options(log_group("app"), json!({"dependsOn": ["${files}"]})),
        })
    };
    let stack = Stack::deployed(&program("1s"));
    let when = json!({"operation": "delete", "type": BUCKET, "times": 1});
    stack.cloud.rule(&json!({"when": when, "then": {"stuck": {}}})).unwrap();
    let error = stack.run(&program("1s"), &DESTROY, false);
    stack.sandbox.write_program(&super::program(&program("10m"))).unwrap();
    stack.follow(&error, "up --target");
    assert_eq!((stack.requests("CREATE", "app"), stack.ids(LOGS).len()), (1, 0));
    assert_contains(&stack.sandbox.succeed(&["stack", "export"]).unwrap().all(), &["\"delete\": 600"]);
}

#[test]
fn half_created_resource_starts_over_with_the_advised_destroy() {
    let resources =
        json!({"logs": resource("logs:LogGroup", json!({"logGroupName": "app"})), "orders": table("orders")});
    let stack = Stack::deployed(&resources);
    let mut extended = resources.clone();
    extended["owner"] = role(json!({"roleName": "owner", "path": "/team/"}));
    let when = json!({"operation": "create", "times": 1});
    let failure = json!({"code": "NotStabilized", "left": {"part": {"fraction": 0.0}}});
    stack.cloud.rule(&json!({"when": when, "then": {"fail": failure}})).unwrap();
    stack.follow(&stack.fail(&extended, &[]), "destroy --target");
    stack.up(&extended, &[]);
    assert_eq!((&stack.model("AWS::IAM::Role")["Path"], stack.requests("DELETE", "orders")), (&json!("/team/"), 0));
    assert_eq!(stack.ids(TABLE), ["orders"]);
}

#[test]
fn slow_create_and_delete_finish_as_advised() {
    let program = |options| json!({"logs": with_options(log_group("app"), options)});
    let stack = Stack::new();
    for operation in ["create", "delete"] {
        stack.cloud.rule(&json!({"when": {"operation": operation, "times": 1}, "then": {"stuck": {}}})).unwrap();
    }
    let error = stack.fail(&program(json!({"customTimeouts": {"create": "1s"}})), &[]);
    assert_contains(&error, &["run the command again"]);
    let longer = program(setting(&error, "customTimeouts", json!({"create": "10m", "delete": "2s"})));
    stack.up(&longer, &[]);
    stack.follow(&stack.run(&longer, &DESTROY, false), "refresh");
    // The retry may meet the request that the timeout is canceling, and then gets the same advice.
    let retry = stack.sandbox.run(&DESTROY).unwrap();
    if !retry.ok {
        stack.follow(&retry.all(), "refresh");
    }
    stack.assert_destroys();
}

#[test]
fn separate_policy_that_an_exclusive_list_removed_returns_as_the_warning_says() {
    const POLICY: &str = "AWS::IAM::RolePolicy";
    let document = json!({"Statement": [{"Effect": "Allow", "Action": "logs:Get*", "Resource": "*"}]});
    let separate = json!({"roleName": "${owner.roleName}", "policyName": "data", "policyDocument": document});
    let resources = json!({
        "owner": role(json!({"policies": [{"policyName": "logs", "policyDocument": document}]})),
        "data": resource("iam:RolePolicy", separate),
    });
    let stack = Stack::new();
    stack.sandbox.configure("aws-native:exclusiveLists", r#"["aws-native:iam:Role"]"#, false).unwrap();
    stack.up(&resources, &[]);
    stack.run(&resources, &REFRESH, true);
    let warning = stack.up(&resources, &[]);
    assert_eq!(stack.ids(POLICY).len(), 0);
    stack.sandbox.succeed(&["config", "rm", &format!("aws-native:{}", quoted(&warning, "exclusiveLists"))]).unwrap();
    stack.follow(&warning, "up");
    stack.follow(&warning, "up --refresh");
    stack.up(&resources, &["--refresh"]);
    assert_eq!(stack.ids(POLICY).len(), 1);
}

#[test]
fn object_that_another_writer_has_taken_is_left_to_it() {
    let program = |key: &str, content: &str| {
        let properties = json!({"bucket": "${files.bucketName}", "key": key, "source": {"fn::stringAsset": content}});
        json!({"files": bucket("files"), "page": resource("s3:BucketObject", properties)})
    };
    let stack = Stack::deployed(&program("index", "one"));
    let url = format!("{}/files/index", stack.cloud.url());
    ureq::put(&url).send("theirs").unwrap();
    stack.follow(&stack.fail(&program("index", "two"), &[]), "state delete");
    stack.up(&program("home", "two"), &[]);
    assert_eq!(ureq::get(&url).call().unwrap().body_mut().read_to_string().unwrap(), "theirs");
}
