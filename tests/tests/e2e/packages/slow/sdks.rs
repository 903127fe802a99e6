//! Deploys with generated Python SDKs: that of the example package, and a slim one.

use std::fs;
use std::process::Command;

use serde_json::{Value as Json, json};
use tests::harness::binaries::{built, repository, tools};
use tests::harness::cloud::Cloud;
use tests::harness::sandbox::Sandbox;
use tests::harness::service::grpc_python;
use tests::scenarios::package::{ADD, MONITOR, monitor, start};

use crate::support::{assert_destroys, assert_settled, stack_outputs};

fn stdout(command: &mut Command) -> String {
    let output = command.output().unwrap_or_else(|error| panic!("{command:?}: {error}; `make test-slow` provides it"));
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).unwrap()
}

fn schema_command(arguments: &[&str]) -> Command {
    let mut command = Command::new(built("pulumi-resource-aws-native").unwrap());
    command.arg("schema").args(arguments);
    command
}

/// Generates a Python SDK in `{name}/python`, with the distribution metadata that `pip install` would add.
fn generate_sdk(sandbox: &Sandbox, schema: &str) {
    let package: Json = serde_json::from_str(schema).unwrap();
    let [name, version] = ["name", "version"].map(|key| package[key].as_str().unwrap());
    fs::write(sandbox.program().join("schema.json"), schema).unwrap();
    let mut generator = sandbox.process(&tools().unwrap().join("gen-sdk")).unwrap();
    stdout(generator.args(["python", "--schema", "schema.json", "--out", name, "--version", version]));
    let distribution = format!("pulumi_{}", name.replace('-', "_"));
    let metadata = sandbox.program().join(format!("{name}/python/{distribution}-{version}.dist-info"));
    fs::create_dir(&metadata).unwrap();
    fs::write(metadata.join("METADATA"), format!("Name: {distribution}\nVersion: {version}\n")).unwrap();
}

/// Runs `pulumi up` on the Python version of the example, and returns the number of steps of each kind.
fn python_up(sandbox: &Sandbox, arguments: &[&str]) -> Json {
    let mut command = sandbox.process(&grpc_python()).unwrap();
    command.env("PYTHONPATH", std::env::join_paths(["acme/python", "aws-native/python"]).unwrap());
    serde_json::from_str(&stdout(command.arg(repository().join("tests/programs/package/main.py")).args(arguments)))
        .unwrap()
}

#[test]
fn python_sdk_creates_updates_refreshes_imports_and_destroys() {
    let (cloud, sandbox) = start().unwrap();
    generate_sdk(&sandbox, &sandbox.succeed(&[&["package", "get-schema"], &ADD[2..]].concat()).unwrap().out);
    generate_sdk(&sandbox, &stdout(&mut schema_command(&["--services", "sns"])));
    assert_eq!(python_up(&sandbox, &["60"]), json!({"create": 3}));
    assert_eq!(stack_outputs(&sandbox)["interval"], 60);

    // The YAML program uses the full built-in schema.
    sandbox.succeed(&ADD).unwrap();
    assert_settled(&sandbox);

    assert_eq!(python_up(&sandbox, &["30"]), json!({"same": 2, "update": 1}));
    let (id, model) = monitor(&cloud).unwrap();
    assert_eq!(model["IntervalSeconds"], 30);

    cloud.drift(MONITOR, &id, &json!([{"op": "replace", "path": "/IntervalSeconds", "value": 45}])).unwrap();
    sandbox.succeed(&["refresh", "--yes", "--skip-preview"]).unwrap();
    let blog = json!({"Name": "blog", "TargetURL": "https://blog.example.com"});
    let blog = cloud.create_resource("eu-west-1", MONITOR, &blog).unwrap();
    assert_eq!(python_up(&sandbox, &["30", &blog]), json!({"import": 1, "same": 2, "update": 1}));
    assert_destroys(&sandbox, &cloud);
}

#[test]
fn python_sets_inputs_that_accept_a_list() {
    let cloud = Cloud::start().unwrap();
    let sandbox = Sandbox::of_text("name: python\nruntime: python\n", cloud.url()).unwrap();
    generate_sdk(&sandbox, &stdout(&mut schema_command(&["--services", "dynamodb,apigatewayv2"])));
    let mut command = sandbox.process(&grpc_python()).unwrap();
    let files = ["run.py", "lists.py"].map(|file| repository().join("tests/programs/python").join(file));
    command.env("PYTHONPATH", "aws-native/python").args(files);
    for expected in [json!({"create": 4}), json!({"same": 4})] {
        assert_eq!(serde_json::from_str::<Json>(&stdout(&mut command)).unwrap(), expected);
    }
    let tables = cloud.resources("AWS::DynamoDB::Table").unwrap();
    let keys = json!([{"AttributeName": "pk", "KeyType": "HASH"}]);
    assert_eq!(Vec::from_iter(tables.iter().map(|(_, table)| &table["KeySchema"])), [&keys, &keys]);
}

#[test]
fn slim_schema_is_the_full_one_without_other_services() {
    let module = |token: &str| token.split(':').nth(1).unwrap().to_owned();
    let (full, slim) =
        (stdout(&mut schema_command(&[])), stdout(&mut schema_command(&["--services", "S3, lambda,iam"])));
    assert!(slim.len() * 20 <= full.len(), "{} of {} bytes", slim.len(), full.len());

    let mut expected: Json = serde_json::from_str(&full).unwrap();
    for section in ["resources", "functions", "types"] {
        expected[section].as_object_mut().unwrap().retain(|token, entry| {
            // Any selection is complete only if services do not refer to each other.
            for target in entry.to_string().split("\"#/types/").skip(1).map(module) {
                assert!(target == "index" || target == module(token), "{token} refers to {target}");
            }
            ["s3", "lambda", "iam", "index", "config", "cloudcontrol"].contains(&module(token).as_str())
        });
    }
    assert!(expected == serde_json::from_str::<Json>(&slim).unwrap());

    let typo = schema_command(&["--services", "s3,lamda"]).output().unwrap();
    let error = String::from_utf8_lossy(&typo.stderr);
    assert!(!typo.status.success() && error.contains("\"lamda\"") && error.contains("`lambda`"), "{error}");
}
