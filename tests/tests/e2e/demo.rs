//! Inspects the demo's plans, patches and secrets. The tests share one run.

use std::sync::OnceLock;

use serde_json::{Value as Json, json};
use tests::harness::cloud::LoggedCall;
use tests::scenarios::demo::{API_KEY, DB_PASSWORD, Evidence, create_and_destroy, run};

fn evidence() -> &'static Evidence {
    static EVIDENCE: OnceLock<Evidence> = OnceLock::new();
    EVIDENCE.get_or_init(|| run(&mut |_| {}).expect("the demo succeeds"))
}

/// `op path` of every operation of the updates of `type_name` in `step`.
fn patches(step: &str, type_name: &str) -> Vec<Vec<String>> {
    let updates = evidence().mutations(step).into_iter();
    let updates = updates.filter(|seen| seen.operation == "UpdateResource" && seen.type_name == type_name);
    updates.map(|seen: LoggedCall| sorted(seen.patch.iter().map(line).collect())).collect()
}

fn line(operation: &Json) -> String {
    format!("{} {}", operation["op"].as_str().unwrap(), operation["path"].as_str().unwrap())
}

fn sorted(mut lines: Vec<String>) -> Vec<String> {
    lines.sort();
    lines
}

#[test]
fn creation_sends_one_create_for_each_resource() {
    let created: Vec<String> = evidence()
        .mutations("create")
        .into_iter()
        .map(|seen| format!("{} {}", seen.operation, seen.type_name))
        .collect();
    let expected = [
        "CreateResource AWS::DynamoDB::Table",
        "CreateResource AWS::IAM::Role",
        "CreateResource AWS::Lambda::Function",
        "CreateResource AWS::Logs::LogGroup",
        "CreateResource AWS::S3::Bucket",
        "CreateResource AWS::SQS::Queue",
        "CreateResource AWS::SQS::Queue",
        "CreateResource AWS::SSM::Parameter",
    ];
    assert_eq!(sorted(created), expected);
}

#[test]
fn second_preview_is_empty() {
    assert!(evidence().plan("preview").is_empty());
}

#[test]
fn one_nested_property_of_the_bucket_is_one_patch_operation() {
    let plan = evidence().plan("update");
    assert_eq!(
        plan.step("update", "uploads").unwrap().changes,
        [changed("versioningConfiguration.status", "update")].into()
    );
    assert_eq!(patches("update", "AWS::S3::Bucket"), [["replace /VersioningConfiguration/Status"]]);
}

#[test]
fn nested_function_change_patches_one_path_and_omits_unchanged_code() {
    assert_eq!(patches("replace", "AWS::Lambda::Function"), [["replace /Environment/Variables/ORDERS_TABLE"]]);
}

#[test]
fn drift_is_repaired_at_its_path() {
    assert_eq!(patches("drift", "AWS::Logs::LogGroup"), [["replace /RetentionInDays"]]);
}

#[test]
fn the_plan_names_the_property_that_forces_the_replacement() {
    let plan = evidence().plan("replace");
    let step = plan.step("replace", "orders").or_else(|| plan.step("create-replacement", "orders")).unwrap();
    assert_eq!(step.changes, [changed("tableName", "update-replace")].into());
}

#[test]
fn state_and_output_contain_no_plaintext_secrets() {
    for (step, export) in &evidence().exports {
        let text = export.to_string();
        for canary in [API_KEY, DB_PASSWORD] {
            assert!(!text.contains(canary), "{canary} appears as plaintext in the state after step {step}");
        }
    }
    for canary in [API_KEY, DB_PASSWORD] {
        assert!(!evidence().said.contains(canary), "{canary} was printed");
    }
}

#[test]
fn echoed_secrets_are_encrypted() {
    let (_, export) = &evidence().exports[0];
    let outputs = |name: &str| {
        let resources = export["deployment"]["resources"].as_array().unwrap();
        resources.iter().find(|entry| entry["urn"].as_str().unwrap().ends_with(name)).unwrap()["outputs"].clone()
    };
    for secret in [
        outputs("::worker")["environment"]["variables"]["API_KEY"].clone(),
        outputs("::dbPasswordParameter")["value"].clone(),
        outputs("::worker")["__inputs"].clone(),
    ] {
        assert!(secret["ciphertext"].is_string(), "not an encrypted secret: {secret}");
    }
    assert_eq!(outputs("::worker")["environment"]["variables"]["ORDERS_TABLE"], json!("first-steps-orders"));
}

#[test]
fn destroy_deletes_everything_that_exists() {
    let deleted = evidence().mutations("destroy");
    assert_eq!(deleted.len(), 8, "{deleted:?}");
    assert!(deleted.iter().all(|seen| seen.operation == "DeleteResource"), "{deleted:?}");
}

fn changed(path: &str, kind: &str) -> (String, String) {
    (path.to_owned(), kind.to_owned())
}

mod slow {
    use super::*;

    #[test]
    fn stack_deploys_and_destroys_under_fault_injection() {
        let mut output = String::new();
        let evidence = create_and_destroy("chaos", 4, &mut |line| output += &format!("{line}\n")).unwrap();
        assert_eq!(evidence.weather.len(), 2, "each command records its faults: {output}");
        let with_faults = evidence.weather.iter().filter(|weather| **weather != Default::default()).count();
        assert!(with_faults > 0, "no fault was injected: {output}");
        assert_eq!(output.matches("injected faults: ").count(), with_faults, "{output}");
        assert_eq!(evidence.repeated, output.matches("retrying pulumi").count());
    }
}
