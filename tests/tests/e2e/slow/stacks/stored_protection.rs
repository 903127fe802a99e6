//! An explicit provider stores the stack's `protectData` and `allowDataLoss`, for runs that lack the stack's config.

use serde_json::{Value as Json, json};
use tests::harness::sandbox::Sandbox;
use tests::scenarios::package;

use super::{DESTROY, LOGS, Stack, advised, assert_contains, log_group, with_options};

const FLAG: &str = "aws-native:protectData";
const LOSSES: &str = "aws-native:allowDataLoss";
const REFUSAL: &str = "`protectData` forbids";

fn resources() -> Json {
    let provider = json!({"type": "pulumi:providers:aws-native", "properties": {"region": "eu-west-1"}});
    let logs = |name| with_options(log_group(name), json!({"provider": "${own}"}));
    json!({"own": provider, "audit": logs("audit"), "trace": logs("trace")})
}

/// Replaces both settings.
fn configure(stack: &Stack, settings: &[(&str, &str)]) {
    stack.sandbox.succeed(&["config", "rm-all", FLAG, LOSSES]).unwrap();
    settings.iter().for_each(|(key, value)| stack.sandbox.configure(key, value, false).unwrap());
}

fn deploy(stack: &Stack, settings: &[(&str, &str)]) -> String {
    configure(stack, settings);
    stack.up(&resources(), &[])
}

/// Returns the log groups that survive a destroy with these settings.
fn destroy(stack: &Stack, settings: &[(&str, &str)]) -> Vec<String> {
    configure(stack, settings);
    let output = stack.sandbox.run(&[&DESTROY[..], &["--continue-on-error"]].concat()).unwrap();
    assert!(output.ok || output.all().contains(REFUSAL), "{}", output.all());
    stack.ids(LOGS)
}

fn copies(sandbox: &Sandbox) -> Vec<Json> {
    let export = sandbox.export().unwrap();
    let records = export["deployment"]["resources"].as_array().unwrap();
    records.iter().filter_map(|record| record["inputs"].get("__stackProtection").cloned()).collect()
}

#[test]
fn stored_flag_holds_unless_the_run_sets_it() {
    let stack = Stack::deployed(&resources());
    assert_contains(&deploy(&stack, &[(FLAG, "true")]), &["1 updated"]);
    stack.up(&resources(), &["--expect-no-changes"]);
    assert_eq!(destroy(&stack, &[]), ["audit", "trace"]);
    assert_eq!(destroy(&stack, &[(LOSSES, r#"["trace"]"#)]), ["audit"]);
    assert!(destroy(&stack, &[(FLAG, "false")]).is_empty());
}

#[test]
fn stored_exemption_lapses_with_either_setting_and_can_be_withdrawn() {
    let (stack, exempting) = (Stack::new(), [(FLAG, "true"), (LOSSES, r#"[{"urn1": "trace"}]"#)]);
    deploy(&stack, &exempting);
    assert_eq!(copies(&stack.sandbox), [json!({"protectData": true, "allowDataLoss": ["trace"]})]);
    for setting in [(FLAG, "true"), (LOSSES, r#"["other"]"#), (LOSSES, "[]")] {
        assert_eq!(destroy(&stack, &[setting]), ["audit", "trace"], "{setting:?}");
    }
    deploy(&stack, &[(FLAG, "true")]);
    assert_eq!(destroy(&stack, &[]), ["audit", "trace"]);
    deploy(&stack, &exempting);
    assert_eq!(destroy(&stack, &[]), ["audit"]);
}

#[test]
fn deployment_without_the_settings_ends_the_protection_at_once() {
    for options in [json!({}), json!({"ignoreChanges": ["*"]})] {
        let (stack, mut resources) = (Stack::new(), resources());
        deploy(&stack, &[(FLAG, "true")]);
        configure(&stack, &[]);
        resources["own"]["options"] = options;
        resources.as_object_mut().unwrap().remove("trace");
        stack.up(&resources, &[]);
        assert_eq!(stack.ids(LOGS), ["audit"]);
        assert!(copies(&stack.sandbox).is_empty());
    }
}

#[test]
fn invalid_setting_does_not_erase_the_copy() {
    let stack = Stack::new();
    deploy(&stack, &[(FLAG, "true")]);
    configure(&stack, &[(FLAG, "true"), (LOSSES, "trace")]);
    assert_contains(&stack.fail(&resources(), &[]), &["expected a list of strings"]);
    assert_eq!(destroy(&stack, &[]), ["audit", "trace"]);
}

#[test]
fn flag_in_the_program_outranks_the_copy() {
    for (in_program, in_config, survivors) in [(true, "false", 2), (false, "true", 0)] {
        let (stack, mut resources) = (Stack::new(), resources());
        resources["own"]["properties"]["protectData"] = json!(in_program);
        configure(&stack, &[(FLAG, in_config), (LOSSES, r#"["trace"]"#)]);
        stack.up(&resources, &[]);
        assert_eq!(destroy(&stack, &[]).len(), survivors);
    }
}

#[test]
fn provider_that_leaves_the_program_protects_until_the_advised_command() {
    let stack = Stack::new();
    deploy(&stack, &[(FLAG, "true"), (LOSSES, r#"["trace"]"#)]);
    configure(&stack, &[]);
    let error = stack.fail(&json!({}), &["--continue-on-error"]);
    assert_contains(&error, &[REFUSAL]);
    stack.sandbox.succeed(&advised(&error, "config set")).unwrap();
    stack.up(&json!({}), &[]);
    assert!(stack.ids(LOGS).is_empty());
}

#[test]
fn explicit_provider_of_a_package_has_the_copy() {
    let (_cloud, sandbox) = package::start().unwrap();
    sandbox.succeed(&package::ADD).unwrap();
    let explicit = "resources:\n  vendor: {type: 'pulumi:providers:acme', properties: {region: us-west-2}}\n";
    sandbox.edit("resources:\n", explicit).unwrap();
    sandbox.configure(FLAG, "true", false).unwrap();
    sandbox.up().unwrap();
    assert_eq!(copies(&sandbox), [json!({"protectData": true})]);
}
