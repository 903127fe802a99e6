//! The run after a failed write, if AWS has marked the resource as failed: it rejects a create, and repeats an update.

use serde_json::{Value as Json, json};

use super::lasting_faults::impatient;
use super::{Stack, advised, assert_contains, resource, with_options};

mod every_type;

const FAILED: &str = "AWS reports this resource as failed";
const STAYS_FAILED: &str = "AWS still reports a failed status";
const NAT: &str = "AWS::EC2::NatGateway";
const POLICY: &str = "AWS::BedrockAgentCore::Policy";
const RUNTIME: &str = "AWS::BedrockAgentCore::Runtime";

impl Stack {
    /// The next such write applies `fraction` of its values, and fails with this status.
    fn break_next(&self, operation: &str, type_name: &str, fraction: u8, status: &str) {
        let when = json!({"operation": operation, "type": type_name, "times": 1});
        let left = json!({"part": {"fraction": fraction, "status": status}});
        self.cloud.rule(&json!({"when": when, "then": {"fail": {"code": "NotStabilized", "left": left}}})).unwrap();
    }

    fn statuses(&self, type_name: &str) -> Vec<Json> {
        self.cloud.resources(type_name).unwrap().iter().map(|(_, model)| model["Status"].clone()).collect()
    }

    fn follow_replacement(&self, resources: &Json, error: &str) {
        let mut resources = resources.clone();
        if error.contains("set `deleteBeforeReplace` for one run") {
            resources["subject"]["options"]["deleteBeforeReplace"] = true.into();
        }
        self.up(&resources, &advised(error, "up --replace")[1..]);
    }
}

fn policy(name: &str) -> Json {
    let definition = json!({"cedar": {"statement": "permit(principal, action, resource is AgentCore::Gateway);"}});
    let properties = json!({"name": name, "policyEngineId": "engine-abcdefghij", "definition": definition});
    json!({"subject": resource("bedrockagentcore:Policy", properties)})
}

fn runtime(version: u8) -> Json {
    let image = format!("123456789012.dkr.ecr.eu-west-1.amazonaws.com/support:{version}");
    let properties = json!({
        "agentRuntimeName": "support", "roleArn": "arn:aws:iam::123456789012:role/agent",
        "agentRuntimeArtifact": {"containerConfiguration": {"containerUri": image}},
        "networkConfiguration": {"networkMode": "PUBLIC"},
    });
    json!({"subject": resource("bedrockagentcore:Runtime", properties)})
}

fn gateway() -> Json {
    resource("ec2:NatGateway", json!({"subnetId": "subnet-0123456789abcdef0", "connectivityType": "private"}))
}

/// A stack whose policy `first` was being replaced by `second`, which is broken.
fn failed_replacement() -> (Stack, String) {
    let stack = Stack::deployed(&policy("first"));
    let old = stack.ids(POLICY).remove(0);
    stack.break_next("create", POLICY, 1, "CREATE_FAILED");
    stack.fail(&policy("second"), &[]);
    (stack, old)
}

#[test]
fn old_resource_stays_until_the_broken_replacement_is_replaced() {
    let (stack, old) = failed_replacement();
    let mut error = String::new();
    for flags in [&[][..], &["--refresh"], &["--refresh", "--run-program"], &["--continue-on-error"]] {
        error = stack.fail(&policy("second"), flags);
        assert_contains(&error, &[FAILED, "(status: CREATE_FAILED)"]);
        assert!(stack.ids(POLICY).contains(&old), "{flags:?}: {error}");
    }
    stack.up(&policy("second"), &advised(&error, "up --exclude")[1..]);
    assert!(stack.ids(POLICY).contains(&old));

    assert_contains(&super::advice::explained(&error, "E230"), &["--replace"]);
    stack.follow_replacement(&policy("second"), &error);
    assert!(stack.model(POLICY)["Name"] == "second" && stack.ids(POLICY).len() == 1);
    assert_ne!(stack.statuses(POLICY), ["CREATE_FAILED"]);
}

#[test]
fn plain_revert_of_a_broken_replacement_returns_to_the_old_resource() {
    let (stack, old) = failed_replacement();
    stack.fail(&policy("second"), &[]);
    assert_contains(&stack.up(&policy("first"), &[]), &["is taken back"]);
    assert_eq!(stack.ids(POLICY), [old]);
}

#[test]
fn revert_returns_to_the_old_resource_after_the_advised_replacement_has_failed_too() {
    for deletes_first in [false, true] {
        let (stack, old) = failed_replacement();
        let error = stack.fail(&policy("second"), &[]);
        let mut forced = policy("second");
        forced["subject"]["options"] = json!({"deleteBeforeReplace": deletes_first});
        stack.break_next("create", POLICY, 1, "CREATE_FAILED");
        stack.fail(&forced, &advised(&error, "up --replace")[1..]);

        assert_contains(&stack.up(&policy("first"), &[]), &["is taken back"]);
        assert_eq!(stack.ids(POLICY), [old]);
    }
}

#[test]
fn resource_with_a_wildcard_in_its_name_is_replaced_by_the_advised_option() {
    let named = |options: Json| json!({"*": with_options(policy("first")["subject"].take(), options)});
    let stack = Stack::new();
    stack.break_next("create", POLICY, 1, "CREATE_FAILED");
    stack.fail(&named(json!({})), &[]);
    assert_contains(&stack.fail(&named(json!({})), &[]), &[FAILED, r#"`replaceOnChanges: ["*"]`"#]);
    stack.up(&named(json!({"replaceOnChanges": ["*"]})), &[]);
    assert!(matches!(&stack.statuses(POLICY)[..], [status] if status != "CREATE_FAILED"));
}

#[test]
fn failed_create_of_the_go_provider_is_not_accepted() {
    let stack = Stack::new();
    stack.break_next("create", POLICY, 1, "CREATE_FAILED");
    stack.fail(&policy("first"), &[]);
    stack.edit_state(|entries| {
        let entry = entries.last_mut().unwrap();
        entry["refreshBeforeUpdate"] = false.into();
        entry["outputs"].as_object_mut().unwrap().retain(|key, _| key == "__inputs" || !key.starts_with("__"));
    });
    stack.fail(&policy("first"), &[]);
    let error = stack.fail(&policy("first"), &[]);
    assert_contains(&error, &[FAILED]);
    stack.follow_replacement(&policy("first"), &error);
}

/// A stack whose update to `edit` AWS has stored and failed.
fn failed_update(edit: &Json) -> Stack {
    let stack = Stack::deployed(&runtime(1));
    stack.break_next("update", RUNTIME, 1, "UPDATE_FAILED");
    stack.fail(edit, &[]);
    stack
}

fn runtime_with(input: &str, version: u8, value: Json) -> Json {
    let mut resources = runtime(version);
    resources["subject"]["properties"][input] = value;
    resources
}

#[test]
fn same_program_sends_its_failed_edit_until_the_handler_accepts_it() {
    for edit in [runtime(2), runtime_with("description", 1, "breaks it".into())] {
        let stack = failed_update(&edit);
        for flags in [&[][..], &["--refresh"]] {
            stack.break_next("update", RUNTIME, 1, "UPDATE_FAILED");
            let error = stack.fail(&edit, flags);
            assert!(
                error.contains("NotStabilized") && !error.contains("E230") && !error.contains("--replace"),
                "{error}"
            );
        }

        assert_contains(&stack.up(&edit, &["--refresh"]), &[STAYS_FAILED, "(status: UPDATE_FAILED)"]);
        assert_eq!(stack.requests("UPDATE", &stack.ids(RUNTIME)[0]), 4);
        stack.up(&edit, &["--refresh", "--expect-no-changes"]);
    }
}

#[test]
fn tag_does_not_hide_a_failed_update_and_the_advised_edit_is_sent() {
    let stack = failed_update(&runtime(2));
    let tagged = |version| runtime_with("tags", version, json!({"team": "shop"}));
    stack.cloud.clear_log().unwrap();
    assert_contains(&stack.up(&tagged(2), &[]), &[STAYS_FAILED, "deploy a change of an input other than its tags"]);
    assert_contains(&json!(stack.cloud.mutations().unwrap()[0].patch).to_string(), &["support:2", "shop"]);

    stack.up(&tagged(3), &[]);
    assert_contains(&stack.model(RUNTIME).to_string(), &["support:3"]);
}

#[test]
fn revert_or_another_edit_of_a_failed_update_succeeds() {
    for next in [1, 3] {
        let stack = failed_update(&runtime(2));
        stack.up(&runtime(next), &["--refresh"]);
        assert!(stack.model(RUNTIME).to_string().contains(&format!("support:{next}")));
        stack.up(&runtime(next), &["--refresh", "--expect-no-changes"]);
    }
}

#[test]
fn failed_revert_of_an_added_input_is_not_sent_again() {
    let stack = failed_update(&runtime_with("description", 1, "breaks it".into()));
    stack.break_next("update", RUNTIME, 1, "UPDATE_FAILED");
    stack.fail(&runtime(1), &[]);
    stack.deny("update", RUNTIME);
    assert_contains(&stack.up(&runtime(1), &["--refresh"]), &[STAYS_FAILED]);
    assert_eq!(stack.model(RUNTIME).get("Description"), None);
}

#[test]
fn revert_of_a_rejected_edit_succeeds_although_the_status_stays_failed() {
    for flags in [&[][..], &["--refresh"]] {
        let stack = Stack::deployed(&runtime(1));
        stack.break_next("update", RUNTIME, 0, "UPDATE_FAILED");
        stack.fail(&runtime(2), &[]);
        stack.up(&runtime(1), flags);
        assert_eq!(stack.statuses(RUNTIME), ["UPDATE_FAILED"]);
        stack.up(&runtime(1), &["--refresh", "--expect-no-changes"]);
    }
}

#[test]
fn no_update_completes_a_gateway_whose_handler_failed() {
    for is_abandoned in [false, true] {
        let (stack, resources) = (Stack::new(), json!({"subject": impatient(gateway(), "create")}));
        if is_abandoned {
            let then = json!({"fail": {"code": "GeneralServiceException", "left": "everything", "at": 1}});
            stack.always("create", NAT, then);
            let token = stack.abandon_create(NAT, &resources);
            ureq::post(format!("{}/_emu/requests/{token}/release", stack.cloud.url())).send_empty().unwrap();
        } else {
            stack.break_next("create", NAT, 1, "failed");
            stack.fail(&resources, &[]);
        }
        let broken = stack.ids(NAT);

        let mut tagged = resources.clone();
        tagged["subject"]["properties"]["tags"] = json!([{"key": "team", "value": "shop"}]);
        assert_contains(&stack.fail(&tagged, &[]), &[FAILED]);
        let error = stack.fail(&resources, &["--refresh"]);
        assert_contains(&error, &[FAILED, "no update completes"]);
        stack.follow_replacement(&resources, &error);
        assert!(stack.ids(NAT).len() == 1 && stack.ids(NAT) != broken);
    }
}

#[test]
fn gateway_whose_create_was_only_abandoned_stays() {
    for is_forgotten in [false, true] {
        let (stack, resources) = (Stack::new(), json!({"subject": impatient(gateway(), "create")}));
        stack.cloud.complete(&stack.abandon_create(NAT, &resources)).unwrap();
        if is_forgotten {
            stack.always("poll", NAT, json!({"error": {"code": "RequestTokenNotFoundException"}}));
        }
        let created = stack.ids(NAT);
        stack.up(&resources, &[]);
        assert_eq!(stack.ids(NAT), created);
    }
}

#[test]
fn store_whose_import_may_have_failed_is_created_again_after_the_advised_command() {
    const STORE: &str = "AWS::CloudFront::KeyValueStore";
    let source = json!({"sourceType": "S3", "sourceArn": "arn:aws:s3:::keys/all.json"});
    let store = resource("cloudfront:KeyValueStore", json!({"name": "flags", "importSource": source}));
    let (stack, resources) = (Stack::new(), json!({"subject": with_options(store, json!({}))}));
    stack.break_next("create", STORE, 1, "READY");
    let error = stack.fail(&resources, &[]);
    assert_contains(&error, &["may have failed before it applied importSource"]);

    stack.sandbox.succeed(&[advised(&error, "destroy --target"), vec!["--yes"]].concat()).unwrap();
    stack.up(&resources, &[]);
    assert_eq!(stack.requests("CREATE", "flags"), 2);
}
