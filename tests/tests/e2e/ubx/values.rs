//! Strings and secrets on their way through both runtimes.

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

#[test]
fn yaml_preserves_strings_and_hides_secrets() {
    check("yaml");
}

mod slow {
    use super::*;

    #[test]
    fn python_preserves_strings_and_hides_secrets() {
        check("python");
    }
}
