//! Types whose data is easy to overlook: their protection, and their reverts without it.

use serde_json::{Value as Json, json};

use super::{DESTROY, FUNCTION, Stack, advised, assert_contains, resource, used, with_options};

const SOURCE: &str = "AWS::Bedrock::DataSource";
const FORBIDDEN: &str = "`protectData` forbids";

fn harness(name: &str) -> Json {
    let model = json!({"bedrockModelConfig": {"modelId": "amazon.nova-lite-v1:0"}});
    let role = "arn:aws:iam::123456789012:role/agent";
    resource("bedrockagentcore:Harness", json!({"harnessName": name, "executionRoleArn": role, "model": model}))
}

/// Fails a run after it has replaced `old` with `new`. Also returns the old resource's id.
fn failed_replacement(type_name: &str, old: Json, new: Json) -> (Stack, String) {
    let stack = Stack::disposable(&used(old));
    let original = stack.ids(type_name).remove(0);
    stack.deny("update", FUNCTION);
    stack.fail(&used(new), &[]);
    assert_eq!(stack.ids(type_name).len(), 2);
    (stack, original)
}

#[test]
fn vectors_of_a_knowledge_base_and_memory_of_a_harness_are_protected() {
    let example =
        include_str!("../../../../../cf-schemas/examples/knowledge-base.yaml").split_once("\n---\n").unwrap().1;
    let example = example.replace("${account.accountId}", "'123456789012'").replace("${current.region}", "eu-west-1");
    let mut resources = codegen::source::yaml::read::<Json>("example", &example).unwrap()["resources"].take();
    resources["agent"] = harness("support");
    resources["manuals"]["properties"]["dataDeletionPolicy"] = json!("RETAIN");
    let stack = Stack::deployed(&resources);
    stack.sandbox.configure("aws-native:protectData", "true", false).unwrap();
    let sources = stack.ids(SOURCE);

    let mut renamed = resources.clone();
    renamed["agent"] = harness("sales");
    assert_contains(&stack.run(&renamed, &["preview"], false), &["harnessName", FORBIDDEN]);
    assert_contains(&stack.run(&resources, &DESTROY, false), &[FORBIDDEN]);
    resources["manuals"]["properties"]["vectorIngestionConfiguration"] =
        json!({"chunkingConfiguration": {"chunkingStrategy": "NONE"}});
    let error = stack.run(&resources, &["preview"], false);
    assert_contains(&error, &[SOURCE, FORBIDDEN]);
    assert!(stack.cloud.mutations().unwrap().iter().all(|call| call.operation == "CreateResource"));

    stack.sandbox.succeed(&advised(&error, "config set")).unwrap();
    stack.up(&resources, &[]);
    assert!(matches!(&stack.ids(SOURCE)[..], [id] if *id != sources[0]));
}

#[test]
fn revert_takes_back_a_harness_whose_identity_is_proven() {
    const HARNESS: &str = "AWS::BedrockAgentCore::Harness";
    let (stack, original) = failed_replacement(HARNESS, harness("support"), harness("sales"));
    assert_contains(&stack.up(&used(harness("support")), &[]), &[&format!("{original} is taken back")]);
    assert_eq!(stack.requests("DELETE", &original), 0);
    assert_eq!(stack.ids(HARNESS), [original]);
}

#[test]
fn revert_of_an_opt_out_list_has_no_proof_and_the_advised_import_keeps_it() {
    const LIST: &str = "AWS::SMSVOICE::OptOutList";
    let list = |name: &str| resource("smsvoice:OptOutList", json!({"optOutListName": name}));
    let (stack, original) = failed_replacement(LIST, list("customers"), list("customers-v2"));
    assert_contains(&stack.fail(&used(list("customers")), &[]), &["cannot verify", "`import: customers`"]);
    stack.up(&used(with_options(list("customers"), json!({"import": original}))), &[]);
    stack.up(&used(list("customers")), &["--expect-no-changes"]);
    assert_eq!(stack.requests("DELETE", &original), 0);
    assert_eq!(stack.ids(LIST), [original]);
}
