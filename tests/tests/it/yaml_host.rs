//! Our YAML host with the real engine and provider.

use std::fs;
use std::process::Command;

use tests::harness::binaries;
use tests::harness::cloud::Cloud;
use tests::harness::sandbox::Sandbox;

const PROGRAM: &str = "name: host
runtime: yaml
resources:
  logs: {type: aws-native:logs:LogGroup, properties: {logGroupName: first}}
  user: {type: aws-native:ssm:Parameter, properties: {type: String, value: '${logs.arn}'}}
  other: {type: aws-native:logs:LogGroup, properties: {logGroupName: taken}}
";

#[test]
fn failed_program_deletes_nothing_that_it_skipped() {
    let cloud = Cloud::start().unwrap();
    let sandbox = Sandbox::of_text(PROGRAM, cloud.url()).unwrap();
    sandbox.up().unwrap();
    for (name, cause) in [("{fn::fromBase64: '%'}", "invalid base64"), ("taken", "already exists")] {
        sandbox.write_program(&PROGRAM.replace("first", name)).unwrap();
        let output = sandbox.run(&["up", "--yes", "--skip-preview", "--continue-on-error"]).unwrap();
        assert!(!output.ok && output.all().contains(cause), "{}", output.all());
        assert_eq!(sandbox.state().unwrap().len(), 3);
    }
}

#[test]
fn check_uses_the_installed_plugin() {
    let cloud = Cloud::start().unwrap();
    let sandbox = Sandbox::of_text(&PROGRAM.replace("value:", "valeu:"), cloud.url()).unwrap();
    let mut check = Command::new(binaries::built("pulumi-language-yaml").unwrap());
    let output = check.arg("check").arg(sandbox.program()).env("PULUMI_HOME", sandbox.home()).output().unwrap();
    assert!(String::from_utf8_lossy(&output.stderr).contains("did you mean `value`?"), "{output:?}");
    assert_eq!(output.status.code(), Some(1));
}

#[test]
fn added_component_package_is_deployed() {
    let cloud = Cloud::start().unwrap();
    let program =
        "name: host\nruntime: yaml\nresources:\n  app: {type: 'logging:Logs'}\noutputs:\n  days: ${app.days}\n";
    // A built-in type, because `package add` looks up the latest version of any other package online.
    let plugin = "name: logging
runtime: yaml
components:
  Logs:
    inputs: {days: {type: integer, default: 7}}
    resources: {stash: {type: 'pulumi:Stash', properties: {input: '${days}'}}}
    outputs: {days: '${stash.output}'}
";
    let sandbox = Sandbox::of_text(program, cloud.url()).unwrap();
    fs::create_dir(sandbox.program().join("logging")).unwrap();
    fs::write(sandbox.program().join("logging/PulumiPlugin.yaml"), plugin).unwrap();
    sandbox.succeed(&["package", "add", "./logging"]).unwrap();
    sandbox.up().unwrap();
    assert_eq!(sandbox.succeed(&["stack", "output", "days"]).unwrap().out.trim(), "7");
}

#[test]
fn code_generated_by_import_previews_empty() {
    let cloud = Cloud::start().unwrap();
    let model = serde_json::json!({"Name": "script", "Type": "String", "Value": "echo \"${HOME}\" $$\n012: #"});
    cloud.create_resource("eu-west-1", "AWS::SSM::Parameter", &model).unwrap();
    let sandbox = Sandbox::of_text("name: host\nruntime: yaml\n", cloud.url()).unwrap();
    let resource = ["import", "aws-native:ssm:Parameter", "my.script", "script"];
    sandbox.succeed(&[resource, ["--yes", "--skip-preview", "--out", "../imported.yaml"]].concat()).unwrap();
    fs::rename(sandbox.program().join("../imported.yaml"), sandbox.program().join("Main.yaml")).unwrap();
    let plan = sandbox.preview().unwrap();
    assert!(plan.is_empty(), "{plan:?}");
}
