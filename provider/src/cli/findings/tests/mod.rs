//! The states are those of `tests/states/go-1.84.0-findings`, which the Go provider wrote.

mod old_resources;

use std::collections::BTreeSet;

use lifecycle::diagnostics::Pulumi;
use serde_json::{Value as Json, json};

use super::*;

const GO: Context<'static> = Context {
    resource_by_token: generated::resource,
    has_own_providers: false,
    is_protected: false,
    consents: None,
    has_unknown_types: false,
    pulumi: Pulumi::UNKNOWN_STACK,
    now: Duration::ZERO,
};

struct State(Json);

impl State {
    fn read(name: &str) -> Self {
        let path = format!("{}/../tests/states/go-1.84.0-findings/{name}.json", env!("CARGO_MANIFEST_DIR"));
        Self(serde_json::from_slice(&std::fs::read(path).unwrap()).unwrap())
    }

    fn resources(&mut self) -> &mut Vec<Json> {
        self.0["deployment"]["resources"].as_array_mut().unwrap()
    }

    fn resource(&mut self, name: &str) -> &mut Json {
        self.resources().iter_mut().find(|it| it["urn"].as_str().unwrap().ends_with(&format!("::{name}"))).unwrap()
    }

    fn set(mut self, name: &str, pointer: &str, value: Json) -> Self {
        let (parent, key) = pointer.rsplit_once('/').unwrap();
        self.resource(name).pointer_mut(parent).unwrap()[key] = value;
        self
    }

    fn add(mut self, token: &str, name: &str, inputs: &Json) -> Self {
        let urn = format!("urn:pulumi:dev::findings::{token}::{name}");
        self.resources().push(json!({"urn": urn, "id": name, "custom": true, "inputs": inputs, "outputs": inputs}));
        self
    }

    fn without(self, name: &str) -> Self {
        self.set(name, "/custom", json!(false))
    }

    fn check(&self, context: Context<'_>) -> Findings {
        find(&Records::parse(self.0.to_string().as_bytes()).unwrap(), context)
    }

    fn findings(&self, context: Context<'_>) -> Vec<Finding> {
        self.check(context).steps
    }

    fn names_in(&self, context: Context<'_>, kind: Kind) -> Vec<String> {
        let findings = self.findings(context).into_iter().filter(|it| it.kind == kind);
        let mut names = Vec::from_iter(findings.map(|it| it.line.split('"').nth(1).unwrap().to_owned()));
        names.sort();
        names
    }

    fn names(&self, kind: Kind) -> Vec<String> {
        self.names_in(GO, kind)
    }

    fn report(&self) -> String {
        messages(&self.check(GO), Pulumi::for_stack(Some("dev"))).join("\n")
    }
}

fn secret() -> Json {
    json!({"4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270", "ciphertext": "v1:AAAA"})
}

const NONE: [&str; 0] = [];
/// The resources of `deployed.json` with a credential or a nested secret in clear.
const IN_CLEAR: [&str; 5] = ["client", "handler", "hidden", "stream", "tagged"];
const CREDENTIALS: [&str; 2] = ["client", "stream"];
const DEPLOYED: Context<'static> = Context { has_own_providers: true, ..GO };

fn empty() -> State {
    State(json!({"deployment": {"resources": []}}))
}

#[test]
fn nested_secret_is_in_clear_until_a_refresh_encrypts_it() {
    let state = State::read("deployed");
    assert_eq!(state.names(Kind::ClearSecret), IN_CLEAR);
    assert!(state.report().contains("\"handler\" (aws-native:lambda:Function): environment\n"));
    assert_eq!(State::read("state").names(Kind::ClearSecret), CREDENTIALS);
}

#[test]
fn secret_that_the_outputs_encrypt_mask_or_lack_is_quiet() {
    for variables in [secret(), json!({"STAGE": "prod"}), json!({"PASSWORD": secret()}), json!({"PASSWORD": "****"})] {
        let state = State::read("deployed").set("handler", "/outputs/environment/variables", variables);
        assert_eq!(state.names(Kind::ClearSecret), ["client", "hidden", "stream", "tagged"]);
    }

    let reordered = json!([{"key": "token", "value": secret()}, {"key": "team", "value": "core"}]);
    let state = State::read("deployed").set("tagged", "/outputs/tags", reordered);
    assert_eq!(state.names(Kind::ClearSecret), ["client", "handler", "hidden", "stream"]);
}

#[test]
fn secret_of_an_extension_resource_is_found() {
    let inputs = json!({"type": "AWS::SSM::Parameter", "properties": {"Value": secret()}});
    let state = State::read("state").add("aws-native:index:ExtensionResource", "parameter", &inputs);
    let state = state.set("parameter", "/outputs", json!({"outputs": {"Value": "plain"}}));
    assert_eq!(state.names(Kind::ClearSecret), ["client", "parameter", "stream"]);
}

#[test]
fn empty_on_delete_is_named_unless_the_data_is_protected() {
    let state = State::read("deployed");
    assert_eq!(state.names(Kind::EmptyOnDelete), ["cache", "images"]);
    assert_eq!(state.names_in(Context { is_protected: true, ..GO }, Kind::EmptyOnDelete), NONE);
}

#[test]
fn failed_run_is_named_by_each_of_its_signs() {
    let report = State::read("failed").report();
    for line in [
        "\"broken\" (aws-native:logs:LogGroup): its create or update failed",
        "\"renamed\" (aws-native:sqs:Queue): its old resource is not yet deleted",
    ] {
        assert!(report.contains(line), "{report}");
    }
    let deleted = State::read("deployed").set("orders", "/pendingReplacement", json!(true));
    assert_eq!(deleted.names(Kind::FailedRun), ["orders"]);
}

#[test]
fn finished_run_and_failure_of_another_provider_are_quiet() {
    let state = State::read("deployed").add("aws:sqs/queue:Queue", "classic", &json!({}));
    assert_eq!(state.set("classic", "/initErrors", json!(["failed"])).names(Kind::FailedRun), NONE);
}

#[test]
fn replace_with_is_named_only_with_an_explicit_name() {
    assert_eq!(State::read("deployed").names(Kind::ReplaceWith), ["audit", "orders"]);
}

#[test]
fn output_is_named_only_if_it_has_a_credential_in_clear() {
    assert_eq!(State::read("deployed").names(Kind::ExportedCredential), ["clientSecret", "ingest"]);
    let encrypted = State::read("deployed").set("findings-dev", "/outputs/clientSecret", secret());
    assert_eq!(encrypted.names(Kind::ExportedCredential), ["ingest"]);
}

#[test]
fn first_deployment_ends_only_the_findings_that_need_no_repair() {
    let kinds = |state: &State, context| BTreeSet::from_iter(state.findings(context).iter().map(|it| it.kind));
    let lasting = [Kind::ExportedCredential, Kind::ClearSecret];
    assert_eq!(Vec::from_iter(kinds(&State::read("deployed"), DEPLOYED)), lasting[..2]);
    assert_eq!(kinds(&State::read("state"), DEPLOYED), lasting.into());
    assert_eq!(kinds(&State::read("failed"), DEPLOYED), [Kind::OldResource, Kind::PendingCreate].into());

    let stored = |key: &str, modified: Json| {
        let state = State::read("state").set("audit", "/created", json!("2027-01-01T00:00:00Z"));
        let state = state.set("audit", "/modified", modified).set("audit", &format!("/outputs/{key}"), json!(true));
        kinds(&state, GO).contains(&Kind::EmptyOnDelete)
    };
    assert!(!stored("__region", json!("2027-01-01T00:00:00Z")), "a create");
    assert!(!stored("__written", json!("2027-01-02T00:00:00Z")), "an update");
    assert!(stored("__region", json!("2027-01-02T00:00:00Z")), "a refresh is not a deployment");
}

#[test]
fn report_has_no_value_and_names_every_resource() {
    let mut state = State::read("deployed");
    let credential = state.resource("client")["outputs"]["clientSecret"].as_str().unwrap().to_owned();
    for index in 0..1000 {
        state = state.add("aws-native:ecr:Repository", &format!("more{index}"), &json!({"emptyOnDelete": true}));
    }

    let report = state.report();
    assert_eq!(report.matches("(aws-native:ecr:Repository)\n").count(), 1002, "{report}");
    assert!(!report.contains("fixture-") && !report.contains(&credential), "{report}");
}

#[test]
fn odd_records_are_reported_as_not_checked() {
    let deep = format!("{}{}", "[".repeat(2000), "]".repeat(2000));
    let urn = "urn:pulumi:dev::p::aws-native:iam:Role::r";
    for resources in [
        "null".to_owned(),
        r#"[{"urn": "none"}, {}]"#.to_owned(),
        format!(r#"[{{"urn": "{urn}", "custom": true, "inputs": {{"policies": {deep}}}, "outputs": 1}}]"#),
    ] {
        let records = Records::parse(format!(r#"{{"deployment": {{"resources": {resources}}}}}"#).as_bytes()).unwrap();
        let findings = find(&records, GO);
        assert!(findings.steps.is_empty());
        let expected =
            if resources == "null" { "none needs a step" } else { "not checked in full:\n  those whose record" };
        assert!(summary(&findings).unwrap().starts_with(expected), "{resources}");
    }
}

#[test]
fn credential_is_named_while_it_is_in_clear_even_without_a_stack_output() {
    let state = || State::read("state").set("findings-dev", "/outputs", json!({"masked": "********"}));
    assert_eq!(state().names_in(DEPLOYED, Kind::ClearSecret), CREDENTIALS);
    assert!(state().report().contains("\"client\" (aws-native:cognito:UserPoolClient): clientSecret\n"));

    for value in [secret(), Json::Null, json!(""), json!("********")] {
        let state = state().set("client", "/outputs/clientSecret", value);
        assert_eq!(state.names(Kind::ClearSecret), ["stream"]);
        assert_eq!(state.names(Kind::ExportedCredential), NONE);
    }
}

#[test]
fn credential_is_found_in_a_list_and_in_an_extension_resource() {
    let peers = json!({"bgpPeers": [{"asn": "1"}, {"authKey": "generated-key"}]});
    let inputs = json!({"type": "AWS::IVS::StreamKey", "properties": {}});
    let state = empty().add("aws-native:directconnect:PrivateVirtualInterface", "link", &peers);
    let state = state.add("aws-native:index:ExtensionResource", "key", &inputs);
    let report = state.set("key", "/outputs", json!({"outputs": {"Value": "generated-value"}})).report();
    assert!(report.contains("Interface): bgpPeers\n") && report.contains("Resource): Value\n"), "{report}");
    assert!(!report.contains("generated-"), "{report}");
}

#[test]
fn pending_create_has_its_own_step_without_a_command() {
    let mut state = State::read("failed").without("broken");
    state.resources().retain(|it| it["delete"] != true);
    let report = state.report();
    assert!(report.contains("outside the state:\n  \"killed\" (aws-native:sns:Topic)\n"), "{report}");
    assert!(!report.contains("the last run failed") && !report.contains("pulumi "), "{report}");
    let manual = include_str!("../../../../../docs/user/troubleshooting.md");
    assert!(report.contains("\"After a kill\"") && manual.contains("\n## After a kill\n"), "{report}");

    for operation in ["updating", "deleting"] {
        state.0["deployment"]["pending_operations"][0]["type"] = operation.into();
        assert_eq!(state.names(Kind::PendingCreate), NONE);
        assert!(state.report().contains("\"killed\" (aws-native:sns:Topic): an operation was interrupted"));
    }
}
