//! Deploys, edits and destroys the programs of `cf-schemas/examples` in the real engine, and checks that the package
//! schema has no other examples.

use std::collections::BTreeMap;
use std::fs;
use std::path::PathBuf;
use std::process::Command;

use serde_json::{Value as Json, json};
use tests::harness::binaries::repository;
use tests::harness::cloud::Cloud;
use tests::harness::sandbox::Sandbox;

use crate::support::{assert_destroys, assert_settled};

/// Values for the `config` entries, by which the programs refer to existing resources.
const CONFIG: [(&str, &str); 13] = [
    ("certificateArn", "arn:aws:acm:eu-west-1:123456789012:certificate/12345678-1234-1234-1234-123456789012"),
    ("dbSubnetGroupName", "private"),
    ("functionName", "orders"),
    ("imageUri", "123456789012.dkr.ecr.eu-west-1.amazonaws.com/support:1"),
    ("inferenceProfileArn", "arn:aws:bedrock:eu-west-1:123456789012:inference-profile/eu.amazon.nova-lite-v1:0"),
    ("modelArn", "arn:aws:bedrock:*::foundation-model/amazon.nova-lite-v1:0"),
    ("otherZonePublicSubnetId", "subnet-0123456789abcdef2"),
    ("privateSubnetId", "subnet-0123456789abcdef0"),
    ("publicSubnetId", "subnet-0123456789abcdef1"),
    ("restApiId", "a1b2c3d4e5"),
    ("securityGroupId", "sg-0123456789abcdef0"),
    ("stageName", "prod"),
    ("vpcId", "vpc-0123456789abcdef0"),
];

/// A file of `cf-schemas/examples`.
#[derive(serde::Deserialize)]
#[serde(deny_unknown_fields)]
struct Example {
    title: String,
    types: Vec<String>,
    /// The folder with the program and its files, if the program does not follow the header.
    project: Option<PathBuf>,
    edits: Vec<Edit>,
    /// The engine's operation for each resource that the edits change.
    steps: BTreeMap<String, String>,
    #[serde(skip)]
    name: String,
    #[serde(skip)]
    program: String,
}

/// Replaces a string that occurs once in the program, or in another `file` of the project.
#[derive(serde::Deserialize)]
#[serde(deny_unknown_fields)]
struct Edit {
    file: Option<PathBuf>,
    from: String,
    to: String,
}

impl Example {
    fn read(path: PathBuf) -> Self {
        let text = fs::read_to_string(&path).unwrap();
        let (header, program) = text.split_once("\n---\n").unwrap_or((&text, ""));
        let mut example: Self = codegen::source::yaml::read(path.to_str().unwrap(), header).unwrap();
        example.name = path.file_stem().unwrap().to_str().unwrap().to_owned();
        example.program = match &example.project {
            Some(folder) => {
                let project = fs::read_to_string(repository().join(folder).join("Pulumi.yaml")).unwrap();
                project.split_once("\n\n").unwrap().1.to_owned()
            }
            None => program.to_owned(),
        };
        example
    }

    /// Applies the edits to the program and to the files in the sandbox.
    fn edit(&mut self, sandbox: &Sandbox) {
        for Edit { file, from, to } in &self.edits {
            let replace = |text: &str| {
                assert_eq!(text.matches(from).count(), 1, "{}: {from:?} must occur once", self.name);
                text.replace(from, to)
            };
            match file.as_ref().map(|file| sandbox.program().join(file)) {
                Some(path) => fs::write(&path, replace(&fs::read_to_string(&path).unwrap())).unwrap(),
                None => self.program = replace(&self.program),
            }
        }
    }
}

fn examples() -> Vec<Example> {
    let files = fs::read_dir(repository().join("cf-schemas/examples")).unwrap();
    files.map(|entry| Example::read(entry.unwrap().path())).collect()
}

/// Merges the programs into one project, with each example's name before the names that it declares.
fn merge(examples: &[Example]) -> Json {
    // The deprecation of a runtime depends on the day on which the test runs.
    let settings = json!({"aws-native:ignoreRules": {"value": ["W2531"]}});
    let mut project = json!({"name": "examples", "runtime": "yaml", "config": settings});
    let config = BTreeMap::from(CONFIG);
    for Example { name: prefix, program, .. } in examples {
        let sections: BTreeMap<String, BTreeMap<String, Json>> =
            codegen::source::yaml::read(prefix, &program.replace("${", &format!("${{{prefix}-"))).unwrap();
        for (section, entries) in sections {
            for (name, mut entry) in entries {
                if section == "config" {
                    entry["default"] = json!(config.get(name.as_str()).expect("CONFIG has a value for every entry"));
                }
                let earlier = std::mem::replace(&mut project[&section][format!("{prefix}-{name}")], entry);
                assert!(earlier.is_null(), "{prefix}: rename {name}, which another example uses");
            }
        }
    }
    project
}

/// Deploys without a warning, and returns the operation for each changed resource.
fn deploy(examples: &[Example], sandbox: &Sandbox) -> BTreeMap<String, String> {
    sandbox.write_program(&format!("{:#}", merge(examples))).unwrap();
    let log = sandbox.home().join("events.jsonl");
    let printed = sandbox.succeed(&["up", "--yes", "--event-log", log.to_str().unwrap()]).unwrap().all();
    let is_warning = |line: &&str| line.to_lowercase().contains("warning:") && !line.contains(" from $PATH ");
    assert_eq!(printed.lines().filter(is_warning).collect::<Vec<_>>(), [""; 0]);
    let events = fs::read_to_string(log).unwrap();
    let steps = events.lines().filter_map(|line| {
        let event: Json = serde_json::from_str(line).unwrap();
        let step = &event["resourcePreEvent"]["metadata"];
        let name = step["urn"].as_str()?.rsplit("::").next()?;
        let operation = step["op"].as_str().filter(|op| ["create", "update", "replace", "delete"].contains(op))?;
        Some((name.to_owned(), operation.to_owned()))
    });
    steps.collect()
}

/// The title and program of each example in the package schema, by token.
fn published() -> BTreeMap<String, (String, String)> {
    let package: Json = serde_json::from_slice(&zstd::decode_all(generated::PACKAGE_SCHEMA_ZST).unwrap()).unwrap();
    let programs = package["resources"].as_object().unwrap().iter().filter_map(|(token, resource)| {
        let (_, rest) = resource["description"].as_str()?.split_once("{{% example %}}\n### ")?;
        let (title, rest) = rest.split_once("\n\n```yaml\n").unwrap();
        Some((token.clone(), (title.to_owned(), rest.split_once("```").unwrap().0.to_owned())))
    });
    programs.collect()
}

#[test]
fn package_schema_has_exactly_the_tested_programs() {
    let mut published = published();
    assert!(published.len() >= 64, "only {} examples", published.len());
    for Example { name, title, types, program, .. } in examples() {
        assert!(!types.is_empty(), "{name} lists no type");
        for token in types.iter().map(|name| format!("aws-native:{name}")) {
            assert!(program.contains(&format!("type: {token}\n")), "{name} declares no {token}");
            let hint = "see generated/report/examples.json and the list in crates/lowering/src/docs/example/written.rs";
            assert_eq!(published.remove(&token), Some((title.clone(), program.clone())), "{name}, {token}: {hint}");
        }
    }
    assert_eq!(published.into_keys().collect::<Vec<_>>(), [""; 0]);
}

#[test]
fn examples_grant_an_inference_profile_together_with_its_model() {
    let project = merge(&examples());
    let policy = &project["resources"]["agent-runtime-role"]["properties"]["policies"][0]["policyDocument"];
    assert_eq!(
        policy["Statement"][0]["Resource"],
        json!(["${agent-runtime-inferenceProfileArn}", "${agent-runtime-modelArn}"])
    );
}

/// Only the edit of `rest-api` changes resources of these types.
fn assert_rest_api_was_published(cloud: &Cloud) {
    let calls = cloud.mutations().unwrap().into_iter().filter_map(|call| {
        let name = call.type_name.strip_prefix("AWS::ApiGateway::")?;
        ["RestApi", "Deployment", "Stage"].contains(&name).then(|| format!("{} {name}", call.operation))
    });
    assert_eq!(
        calls.collect::<Vec<_>>(),
        ["UpdateResource RestApi", "CreateResource Deployment", "UpdateResource Stage", "DeleteResource Deployment"]
    );
    let [(_, deployment)] = cloud.resources("AWS::ApiGateway::Deployment").unwrap().try_into().unwrap();
    let [(_, stage)] = cloud.resources("AWS::ApiGateway::Stage").unwrap().try_into().unwrap();
    assert_eq!(stage["DeploymentId"].as_str().unwrap(), deployment["DeploymentId"]);
}

#[test]
fn examples_have_no_wildcard_grant_plain_password_or_empty_object() {
    for Example { name, program, .. } in examples() {
        assert_safe(&name, "", &codegen::source::yaml::read(&name, &program).unwrap());
    }
}

fn assert_safe(example: &str, name: &str, value: &Json) {
    match value {
        Json::Object(_) if value["Effect"] == "Deny" => {}
        Json::Object(fields) => {
            assert!(!fields.is_empty(), "{example}: {name} is empty");
            // An image filter grants nothing.
            for (name, value) in fields.iter().filter(|(name, _)| *name != "fn::invoke") {
                assert_safe(example, name, value);
            }
        }
        Json::Array(items) => items.iter().for_each(|item| assert_safe(example, name, item)),
        Json::String(text) => {
            let is_within_one_resource = name == "Resource" && text.starts_with("${") && text.ends_with("/*");
            assert!(!text.contains('*') || is_within_one_resource, "{example}: {name} is {text}");
            assert!(!name.to_lowercase().ends_with("password"), "{example}: {name} is in the program");
        }
        Json::Null | Json::Bool(_) | Json::Number(_) => {}
    }
}

mod slow {
    use super::*;

    /// One stack has all programs, because starting the engine takes longer than deploying one.
    #[test]
    fn examples_deploy_and_accept_their_edits_without_warnings() {
        let mut examples = examples();
        let cloud = Cloud::realistic().unwrap();
        let mut sandbox = Sandbox::of_text(&merge(&examples).to_string(), cloud.url()).unwrap();
        for project in examples.iter().filter_map(|example| example.project.as_ref()) {
            let mut copy = Command::new("cp");
            copy.arg("-R").arg(repository().join(project).join(".")).arg(sandbox.program());
            assert!(copy.status().unwrap().success());
        }
        // Enables `--event-log`.
        sandbox.set_env("PULUMI_DEBUG_COMMANDS", "true");
        deploy(&examples, &sandbox);
        assert_eq!(sandbox.state().unwrap().len(), merge(&examples)["resources"].as_object().unwrap().len());
        assert_settled(&sandbox);

        let mut expected = BTreeMap::new();
        for example in &mut examples {
            assert!(!example.steps.is_empty(), "{}: the edits must update or replace a resource", example.name);
            example.edit(&sandbox);
            expected
                .extend(example.steps.iter().map(|(name, step)| (format!("{}-{name}", example.name), step.clone())));
        }
        cloud.clear_log().unwrap();
        assert_eq!(deploy(&examples, &sandbox), expected);
        assert_rest_api_was_published(&cloud);
        assert_settled(&sandbox);
        assert_destroys(&sandbox, &cloud);
    }
}
