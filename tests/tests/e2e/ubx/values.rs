//! Strings, secrets and free-form objects on their way through the compiler and both runtimes.

use std::process::Command;

use serde_json::{Value as Json, json};
use tests::harness::random::Random;
use tests::harness::ubx::{IR_FILE, Ubx};

use super::{assert_contains, assert_fails, deploy};

const PIECES: [&str; 16] =
    ["${x}", "$", "\"", "'", "\\", "\n", "\r", "\t", "- ", ": ", " #", "fn::", "\u{85}", "\u{2028}", "😀", "012"];
const NAME: &str = "--x \"${y}\",\n$$";
const SECRET: &str = "-canary \"${z}\"\n";

/// Seeded strings as keys and values, and keys that are special in YAML.
fn literals() -> Json {
    let mut random = Random::new(1);
    let mut text = || (0..=random.below(6)).map(|_| PIECES[random.below(PIECES.len())]).collect::<String>();
    let special = [json!({"fn::toBase64": "x"}), json!({"k".repeat(2000): [1.5, true, ""]})];
    (0..200).map(|_| json!({text(): text()})).chain(special).collect()
}

fn check(runtime: &str) {
    let secret = json!({"kind": "input_ref", "name": "password"});
    let props =
        json!([{"key": "name", "value": "p"}, {"key": "type", "value": "String"}, {"key": "value", "value": secret}]);
    let mut ubx = Ubx::start(&json!({
        "stack_name": "--help",
        "runtime": runtime,
        "inputs": [{"name": "password", "secret": true, "default": SECRET}],
        "providers": [{"name": "aws", "config": {"region": "eu-west-1", "access_key": "test", "secret_key": "canary"}}],
        "resources": [{"name": NAME, "type_path": ["aws", "ssm", "Parameter"], "props": props}],
        "outputs": [{"name": NAME, "value": literals()}, {"name": "password", "value": secret}],
    }))
    .unwrap();
    let uri = ubx.run(&["compile", IR_FILE]).unwrap();
    assert_eq!(ubx.run(&["compile", IR_FILE]).unwrap(), uri);
    let plan = ubx.run(&["plan", IR_FILE, &format!("--target={NAME}")]).unwrap();
    assert_contains(&plan, &["1 to create", "value: [secret]"]);

    let events = deploy(&ubx, &["apply"]);
    assert_eq!(events.operations, [format!("{NAME} create complete")]);
    let output = |name| events.diagnostics.iter().find_map(|line| line.strip_prefix(&format!("output {name} = ")));
    assert_eq!(output("password"), Some("[secret]"));
    assert_eq!(serde_json::from_str::<Json>(output(NAME).unwrap()).unwrap(), literals());
    assert_eq!(ubx.cloud.resources("AWS::SSM::Parameter").unwrap()[0].1["Value"], SECRET);

    assert!(!format!("{plan}{events:?}").contains("canary"));
    let grep = Command::new("grep").args(["-rl", "canary"]).arg(ubx.sandbox.program().join(".ubx")).output().unwrap();
    assert_eq!(grep.status.code(), Some(1), "{grep:?}");
    ubx.restart("PULUMI_CONFIG_PASSPHRASE", "wrong").unwrap();
    assert_contains(&ubx.run(&["apply", &uri]).unwrap_err().to_string(), &["incorrect passphrase for the artifact"]);
    assert_fails(&ubx, &["destroy"], "incorrect passphrase for the stack");
}

/// An IR with each top-level input whose type declares no properties, and with a nested one.
fn free_form_inputs(document: &Json) -> Json {
    let prompt = json!({"prompt_configurations": [{"additional_model_request_fields": document}]});
    let resources = [
        ("stepfunctions", "StateMachine", json!({"role_arn": "a", "definition": document})),
        ("s3tables", "TableBucketPolicy", json!({"table_bucket_arn": "a", "resource_policy": document})),
        ("s3tables", "TablePolicy", json!({"table_arn": "a", "resource_policy": document})),
        ("s3vectors", "VectorBucketPolicy", json!({"policy": document})),
        ("lex", "ResourcePolicy", json!({"resource_arn": "a", "policy": document})),
        ("sagemaker", "ModelPackage", json!({"customer_metadata_properties": document})),
        ("bedrock", "Agent", json!({"prompt_override_configuration": prompt})),
    ];
    let resources = resources.map(|(module, name, props)| {
        let props = props.as_object().unwrap().iter().map(|(key, value)| json!({"key": key, "value": value}));
        json!({"name": name, "type_path": ["aws", module, name], "props": props.collect::<Json>()})
    });
    json!({"stack_name": "s", "resources": resources})
}

#[test]
fn free_form_inputs_of_real_types_compile() {
    let document = json!({"StartAt": "A", "States": {"A": {"Type": "Succeed"}}});
    let ubx = Ubx::start(&free_form_inputs(&document)).unwrap();
    ubx.run(&["compile", IR_FILE]).unwrap();

    ubx.write(&free_form_inputs(&json!({"kind": "literal", "value": document}))).unwrap();
    ubx.run(&["compile", IR_FILE]).unwrap();

    let mut misspelled = free_form_inputs(&document);
    let logging = json!({"key": "logging_configuration", "value": {"levl": "ALL"}});
    misspelled["resources"][0]["props"].as_array_mut().unwrap().push(logging);
    ubx.write(&misspelled).unwrap();
    assert_fails(&ubx, &["compile"], r#"unknown property "levl""#);
}

mod slow {
    use super::*;

    #[test]
    fn yaml_preserves_strings_and_hides_secrets() {
        check("yaml");
    }

    #[test]
    fn python_preserves_strings_and_hides_secrets() {
        check("python");
    }
}
