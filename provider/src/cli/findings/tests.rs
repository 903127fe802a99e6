//! The states are those of `tests/states/go-1.84.0-findings`, which the Go provider wrote.

mod old_resources;

use std::collections::BTreeSet;

use serde_json::{Value as Json, json};

use super::*;
use crate::diagnostics::commands::Pulumi;
use crate::model::shared_lists;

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
fn refresh_copies_a_separate_policy_and_a_separate_rule() {
    let state = State::read("state");
    assert_eq!(state.names(Kind::CopiedEntry), ["api", "web"]);
    let report = state.report();
    assert!(report.contains(r#""api" (aws-native:iam:Role): has the items of "logs"; set the resource"#), "{report}");
    assert!(report.contains("RoleName") && report.contains(r#"has the items of "ssh""#), "{report}");

    assert_eq!(State::read("deployed").names(Kind::CopiedEntry), NONE);
}

#[test]
fn rule_is_found_whole_or_pruned() {
    let https = json!({"ipProtocol": "tcp", "fromPort": 443, "toPort": 443, "cidrIp": "0.0.0.0/0"});
    for (other, expected) in [
        (json!({"ipProtocol": "tcp"}), &["api", "web"][..]),
        (json!({"ipProtocol": "6", "fromPort": 22, "toPort": 22, "cidrIp": "10.0.0.0/8"}), &["api", "web"]),
        (json!({"ipProtocol": "udp"}), &["api"]),
        (json!({"ipProtocol": "tcp", "fromPort": 22, "toPort": 23, "cidrIp": "10.0.0.0/8"}), &["api"]),
    ] {
        let state = State::read("state").set("web", "/inputs/securityGroupIngress", json!([https, other]));
        assert_eq!(state.names(Kind::CopiedEntry), expected, "{other}");
    }
}

#[test]
fn entry_that_no_update_would_take_from_a_separate_resource_is_quiet() {
    let logs = "urn:pulumi:dev::findings::aws-native:iam:RolePolicy::logs";
    for (name, pointer, value) in [
        ("logs", "/inputs/roleName", json!("another")),
        ("logs", "/inputs/policyName", json!("another")),
        ("logs", "/external", json!(true)),
        ("logs", "/delete", json!(true)),
        ("api", "/outputs/__shared", json!({"Policies": true})),
        ("api", "/outputs/__unclaimed", json!(true)),
        ("api", "/dependencies", json!([logs])),
    ] {
        assert_eq!(State::read("state").set(name, pointer, value).names(Kind::CopiedEntry), ["web"], "{pointer}");
    }

    let other_list = State::read("state").set("api", "/outputs/__shared", json!({"ManagedPolicyArns": true}));
    assert_eq!(other_list.names(Kind::CopiedEntry), ["api", "web"]);
}

#[test]
fn separate_resource_may_be_of_the_classic_provider() {
    let mut state = State::read("state");
    let group = state.resource("web")["id"].clone();
    let names = |policy: &str, direction: &str| {
        let rule = json!({"type": direction, "securityGroupId": group, "protocol": "tcp", "fromPort": 22, "toPort": 22,
            "cidrBlocks": ["192.0.2.0/24", "10.0.0.0/8"]});
        let state = State::read("state").without("logs").without("ssh");
        let state = state.add("aws:iam/rolePolicy:RolePolicy", "policy", &json!({"role": "api", "name": policy}));
        state.add("aws:ec2/securityGroupRule:SecurityGroupRule", "rule", &rule).names(Kind::CopiedEntry)
    };
    assert_eq!(names("logs", "ingress"), ["api", "web"]);
    assert_eq!(names("another", "egress"), NONE);
}

#[test]
fn encrypted_keys_match_nothing() {
    let names = |endpoint: Json| {
        let entry = json!({"protocol": "https", "endpoint": endpoint, "topicArn": "news"});
        let state = State::read("deployed").add("aws-native:sns:Topic", "news", &json!({"subscription": [entry]}));
        state.add("aws-native:sns:Subscription", "hook", &entry).names(Kind::CopiedEntry)
    };
    assert_eq!(names(json!("https://example.com")), ["news"]);
    assert_eq!(names(secret()), NONE);
}

#[test]
fn secret_id_is_not_printed() {
    let report = State::read("state").set("api", "/inputs/roleName", secret()).report();
    assert!(report.contains("<ID AS JSON>") && !report.contains("RoleName"), "{report}");
}

#[test]
fn every_row_finds_its_entry_and_every_separate_type_has_a_row() {
    let rows = Vec::from_iter(separate_entries::rows());
    let table = include_str!("../../../compat/separate-entries.tsv");
    assert_eq!(rows.len(), table.lines().filter(|line| !line.starts_with('#')).count(), "a row names no shared list");

    for row in rows.iter().filter(|row| row.token.starts_with("aws-native:")) {
        let properties = generated::resource(row.token).unwrap_or_else(|| unreachable!("{}", row.token)).properties();
        for name in row.sources.iter().map(|(_, name)| *name).chain([row.owner]) {
            assert!(properties.get(name).is_some(), "{} has no {name}", row.token);
        }
        // Without a part of the key, an entry would match those of other resources.
        let inputs = Json::from_iter(properties.iter().map(|it| (it.name(), "x")));
        let state = empty().add(row.token, "separate", &inputs);
        let records = Records::parse(state.0.to_string().as_bytes()).unwrap();
        let entries = row.entries(records.current().next().unwrap());
        let is_whole = row.sources.iter().any(|(key, _)| *key == ".");
        assert!(is_whole || row.list.key(&entries[0]) != row.list.key(&Value::Null), "{} gives no key", row.token);
    }

    // Their services add the entries, so no property of theirs has one.
    let through_a_service = [
        "AWS::APS::Scraper",
        "AWS::AutoScaling::AutoScalingGroup",
        "AWS::ECS::Service",
        "AWS::EKS::Capability",
        "AWS::SageMaker::Cluster",
    ];
    let lists: Vec<cfn::shared_list::SharedList> =
        serde_saphyr::from_str(include_str!("../../../../cf-schemas/semantics/shared-lists.yaml")).unwrap();
    assert_eq!(lists.len(), shared_lists::all().len());
    for list in lists {
        let separate = list.filled_by.iter().filter(|name| !through_a_service.contains(&name.as_str()));
        for token in separate.filter_map(|name| Some(generated::resource_by_cfn(name)?.token())) {
            let mut own = rows.iter().filter(|row| row.list.cfn_type == list.r#type && row.list.path == list.path);
            assert!(own.any(|row| row.token == token), "separate-entries.tsv lacks {token} for {}", list.path);
        }
    }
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
    let lasting = [Kind::ExportedCredential, Kind::ClearSecret, Kind::CopiedEntry];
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
fn every_role_and_every_separate_policy_is_named_in_order_until_its_import() {
    let mut state = empty();
    for role in (0..30).rev().map(|index| format!("role{index:02}")) {
        let policies =
            Vec::from_iter((0..7).map(|index| json!({"policyName": format!("{role}-{index}"), "roleName": role})));
        state = state.add("aws-native:iam:Role", &role, &json!({"roleName": role, "policies": policies}));
        for policy in &policies {
            state = state.add("aws-native:iam:RolePolicy", policy["policyName"].as_str().unwrap(), policy);
        }
    }

    let report = state.report();
    let lines = Vec::from_iter(report.lines().filter(|line| line.contains("`import: ")));
    assert!(lines.len() == 30 && lines.is_sorted(), "{report}");
    assert!(lines.iter().all(|line| (0..7).all(|index| line.contains(&format!("-{index}\"")))), "{report}");
    assert!(report.contains("In Python, write each as `import_='<ID>'`"), "{report}");

    let imported = state.set("role00", "/outputs/__unclaimed", json!(true)).names_in(DEPLOYED, Kind::CopiedEntry);
    assert_eq!((imported.len(), imported[0].as_str()), (29, "role01"));
    let mixed = State::read("state").report();
    assert!(mixed.ends_with("lists those items inline too."), "{mixed}");
}

#[test]
fn list_that_a_secret_hides_is_reported_as_not_checked() {
    let gaps = |state: State| {
        let gaps = state.check(GO).gaps;
        Vec::from_iter(gaps.iter().map(|line| line.split('"').nth(1).unwrap().to_owned()))
    };
    assert_eq!(gaps(State::read("state")), NONE);
    for (name, pointer, value) in [
        ("api", "/inputs/policies", secret()),
        ("api", "/inputs/policies", json!([{"policyName": secret()}])),
        ("logs", "/inputs/policyName", secret()),
        ("logs", "/inputs/roleName", secret()),
    ] {
        let state = || State::read("state").without("reports").without("worker").set(name, pointer, value.clone());
        assert_eq!(gaps(state()), ["api"], "{pointer}");
        assert!(summary(&state().check(GO)).unwrap().starts_with("not checked in full:\n  \"api\" ("));
        assert_eq!(gaps(state().set("api", "/outputs/__shared", json!({"Policies": true}))), NONE, "{pointer}");
        assert_eq!(gaps(state().without("logs")), NONE, "{pointer}");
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
    let manual = include_str!("../../../../docs/user/troubleshooting.md");
    assert!(report.contains("\"After a kill\"") && manual.contains("\n## After a kill\n"), "{report}");

    for operation in ["updating", "deleting"] {
        state.0["deployment"]["pending_operations"][0]["type"] = operation.into();
        assert_eq!(state.names(Kind::PendingCreate), NONE);
        assert!(state.report().contains("\"killed\" (aws-native:sns:Topic): an operation was interrupted"));
    }
}
