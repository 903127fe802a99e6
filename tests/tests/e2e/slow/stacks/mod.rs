//! Sequences with several resources, providers and runs, in the real engine.

use serde_json::{Value as Json, json};
use tests::harness::cloud::Cloud;
use tests::harness::sandbox::Sandbox;

mod accounts;
mod advice;
mod claims;
mod copies;
mod data;
mod failed_status;
mod failed_steps;
mod indirect_data;
mod lasting_faults;
mod pasted;
mod pitfalls;
mod recovery;
mod refused_deletes;
mod refused_updates;
mod regions;
mod reverts;
mod severity;
mod skipped;
mod stamps;
mod stored_protection;

const UP: [&str; 3] = ["up", "--yes", "--skip-preview"];
const REFRESH: [&str; 3] = ["refresh", "--yes", "--skip-preview"];
const DESTROY: [&str; 3] = ["destroy", "--yes", "--skip-preview"];
const BUCKET: &str = "AWS::S3::Bucket";
const FUNCTION: &str = "AWS::Lambda::Function";
const LOGS: &str = "AWS::Logs::LogGroup";
const VPC: &str = "AWS::EC2::VPC";
const TABLE: &str = "AWS::DynamoDB::Table";

struct Stack {
    cloud: Cloud,
    sandbox: Sandbox,
}

impl Stack {
    fn new() -> Self {
        let cloud = Cloud::start().unwrap();
        Self { sandbox: Sandbox::of_text(&program(&json!({})), cloud.url()).unwrap(), cloud }
    }

    fn deployed(resources: &Json) -> Self {
        let stack = Self::new();
        stack.up(resources, &[]);
        stack
    }

    /// Runs `up` with these resources, and returns its output.
    #[track_caller]
    fn up(&self, resources: &Json, flags: &[&str]) -> String {
        self.run(resources, &[&UP, flags].concat(), true)
    }

    #[track_caller]
    fn fail(&self, resources: &Json, flags: &[&str]) -> String {
        self.run(resources, &[&UP, flags].concat(), false)
    }

    #[track_caller]
    fn run(&self, resources: &Json, arguments: &[&str], succeeds: bool) -> String {
        self.sandbox.write_program(&program(resources)).unwrap();
        let output = self.sandbox.run(arguments).unwrap();
        assert_eq!(output.ok, succeeds, "{}", output.all());
        assert_advice_is_short(&output.all());
        output.all()
    }

    /// Makes the next such request fail.
    fn deny(&self, operation: &str, type_name: &str) {
        let when = json!({"operation": operation, "type": type_name, "times": 1});
        self.cloud.rule(&json!({"when": when, "then": {"fail": {"code": "AccessDenied"}}})).unwrap();
    }

    fn ids(&self, type_name: &str) -> Vec<String> {
        let mut ids = Vec::from_iter(self.cloud.resources(type_name).unwrap().into_iter().map(|(id, _)| id));
        ids.sort();
        ids
    }

    fn model(&self, type_name: &str) -> Json {
        self.cloud.resources(type_name).unwrap().remove(0).1
    }

    /// The number of accepted requests of an operation for an identifier.
    fn requests(&self, operation: &str, id: &str) -> usize {
        let matches =
            |request: &&Json| request["event"]["Operation"] == operation && request["event"]["Identifier"] == id;
        self.cloud.accepted().unwrap().iter().filter(matches).count()
    }

    fn delete_in_aws(&self, type_name: &str, id: &str) {
        let place = format!("account=123456789012&region=eu-west-1&type={type_name}&identifier={id}");
        ureq::delete(format!("{}/_emu/resources?{place}", self.cloud.url())).call().unwrap();
    }

    /// Edits the entries of the state, whose secrets are in plain text meanwhile.
    fn edit_state(&self, edit: impl FnOnce(&mut Vec<Json>)) {
        let mut state: Json =
            self.sandbox.succeed(&["stack", "export", "--show-secrets"]).unwrap().out.parse().unwrap();
        edit(state["deployment"]["resources"].as_array_mut().unwrap());
        std::fs::write(self.sandbox.program().join("state.json"), state.to_string()).unwrap();
        self.sandbox.succeed(&["stack", "import", "--file", "state.json"]).unwrap();
    }

    /// Removes what the Go provider does not store.
    fn forget_locations(&self) {
        self.edit_state(|entries| {
            let outputs = entries.iter_mut().filter_map(|entry| entry.get_mut("outputs")?.as_object_mut());
            outputs.for_each(|outputs| {
                outputs.retain(|key, _| !["__region", "__account", "__stack"].contains(&key.as_str()))
            });
        });
    }

    /// The `region` or `account` of each resource of a type, sorted.
    fn places(&self, type_name: &str, part: &str) -> Vec<String> {
        let snapshot = self.cloud.snapshot().unwrap();
        let places = snapshot["resources"].as_array().unwrap().iter().map(|resource| &resource["place"]);
        let places = places.filter(|place| place["type_name"] == type_name);
        let mut places = Vec::from_iter(places.map(|place| place[part].as_str().unwrap().to_owned()));
        places.sort();
        places
    }

    #[track_caller]
    fn assert_destroys(&self) {
        crate::support::assert_destroys(&self.sandbox, &self.cloud);
    }
}

/// Bounds the line before each pointer to the manual, so that both have about 400 characters beside the identifiers.
/// This covers the errors that only the engine's steps produce.
#[track_caller]
fn assert_advice_is_short(output: &str) {
    let lines = Vec::from_iter(output.lines());
    for pair in lines.windows(2).filter(|pair| pair[1].contains("more: run `")) {
        let words = pair[0].split_whitespace().filter(|word| !word.contains([':', '/']));
        assert!(words.map(|word| word.len() + 1).sum::<usize>() <= 340, "{}", pair[0]);
    }
}

fn program(resources: &Json) -> String {
    json!({"name": "stacks", "runtime": "yaml", "resources": resources}).to_string()
}

fn resource(token: &str, properties: Json) -> Json {
    json!({"type": format!("aws-native:{token}"), "properties": properties})
}

fn with_options(mut resource: Json, options: Json) -> Json {
    resource["options"] = options;
    resource
}

fn urn(token: &str, name: &str) -> String {
    format!("urn:pulumi:dev::stacks::aws-native:{token}::{name}")
}

fn table(name: &str) -> Json {
    let (attribute, key) =
        (json!({"attributeName": "id", "attributeType": "S"}), json!({"attributeName": "id", "keyType": "HASH"}));
    let properties = json!({"tableName": name, "billingMode": "PAY_PER_REQUEST", "attributeDefinitions": [attribute], "keySchema": [key]});
    resource("dynamodb:Table", properties)
}

/// A function with these properties besides the required ones.
fn function(mut properties: Json) -> Json {
    properties["role"] = json!("arn:aws:iam::123456789012:role/service");
    (properties["runtime"], properties["handler"]) = (json!("python3.13"), json!("index.handler"));
    properties["code"] = json!({"zipFile": "pass"});
    resource("lambda:Function", properties)
}

fn role(mut properties: Json) -> Json {
    let trust =
        json!({"Effect": "Allow", "Principal": {"Service": "lambda.amazonaws.com"}, "Action": "sts:AssumeRole"});
    properties["assumeRolePolicyDocument"] = json!({"Version": "2012-10-17", "Statement": [trust]});
    resource("iam:Role", properties)
}

/// A resource, and a function that uses its id.
fn used(resource: Json) -> Json {
    json!({"used": resource, "user": function(json!({"environment": {"variables": {"ID": "${used.id}"}}}))})
}

fn vpc() -> Json {
    resource("ec2:Vpc", json!({"cidrBlock": "10.0.0.0/16"}))
}

/// The text in backticks and the `pulumi` commands on lines of their own, in the order of the output.
fn code_spans(output: &str) -> impl Iterator<Item = &str> {
    output
        .lines()
        .map(str::trim)
        .flat_map(|line| line.split('`').skip(usize::from(!line.starts_with("pulumi "))).step_by(2))
}

/// The arguments of the command in a message that starts with `pulumi` and these words.
#[track_caller]
fn advised<'a>(output: &'a str, start: &str) -> Vec<&'a str> {
    let command = code_spans(output)
        .filter_map(|part| part.strip_prefix("pulumi "))
        .find(|it| it.starts_with(start) && it.contains('\''));
    arguments(command.expect(output)).collect()
}

/// Splits a command, and fills in the stack.
fn arguments(command: &str) -> impl Iterator<Item = &str> {
    command.split(' ').map(|argument| if argument == "<STACK>" { "dev" } else { argument.trim_matches('\'') })
}

fn log_group(name: &str) -> Json {
    resource("logs:LogGroup", json!({"logGroupName": name}))
}

#[track_caller]
fn assert_contains(output: &str, expected: &[&str]) {
    assert!(expected.iter().all(|part| output.contains(part)), "expected {expected:?} in:\n{output}");
}
