//! The JSON Schema for editors, judged by Python's `jsonschema`.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use tests::harness::binaries::{built, repository};
use tests::harness::service::{grpc_python, stdout_of};

/// PyYAML reads `OFF` as a boolean, unlike editors and the host.
const TO_JSON: &str = "import json, sys, yaml
for letter in 'yYnNoO':
    table = yaml.SafeLoader.yaml_implicit_resolvers
    table[letter] = [resolver for resolver in table[letter] if not resolver[0].endswith(':bool')]
print(json.dumps([yaml.safe_load(open(path, encoding='utf-8')) for path in sys.argv[1:]], default=str))";

const VALIDATE: &str = "import json, sys, jsonschema
schema, programs = (json.load(open(path, encoding='utf-8')) for path in sys.argv[1:])
jsonschema.Draft7Validator.check_schema(schema)
validator = jsonschema.Draft7Validator(schema)
for program in programs:
    error = jsonschema.exceptions.best_match(validator.iter_errors(program))
    print(f'{error.json_path}: {error.message[:200]!r}' if error else 'valid')";

fn schema_command() -> Command {
    let mut command = Command::new(built("pulumi-language-yaml").unwrap());
    command.arg("schema").env("PATH", built("pulumi-resource-aws-native").unwrap().parent().unwrap());
    command
}

/// Returns `valid` or an error for each program, under the schema for the services that they use.
fn validate(programs: &[String]) -> Vec<String> {
    let folder = tempfile::tempdir().unwrap();
    let save = |name: &str, content: &str| {
        fs::write(folder.path().join(name), content).unwrap();
        folder.path().join(name)
    };
    let tokens = programs.iter().flat_map(|program| program.split("type: aws-native:").skip(1));
    let services = tokens.filter_map(|rest| Some(format!("aws-native:{}", rest.split_once(':')?.0)));
    let schema = stdout_of(schema_command().args(services)).unwrap();
    let files = programs.iter().enumerate().map(|(index, program)| save(&format!("{index}.yaml"), program));
    let parsed = stdout_of(Command::new(grpc_python()).args(["-c", TO_JSON]).args(files)).unwrap();
    // The SAM translator's environment has the validator.
    let python = grpc_python().ancestors().nth(3).unwrap().join("sam/bin/python");
    let inputs = [save("schema.json", &schema), save("programs.json", &parsed)];
    stdout_of(Command::new(python).args(["-c", VALIDATE]).args(inputs)).unwrap().lines().map(str::to_owned).collect()
}

fn programs_in(folder: &Path) -> Vec<String> {
    let projects = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path().join("Pulumi.yaml"));
    projects.filter_map(|path| fs::read_to_string(path).ok()).collect()
}

fn assert_valid(programs: &[String]) {
    let results = validate(programs);
    assert!(programs.len() > 5 && results.len() == programs.len());
    programs.iter().zip(results).for_each(|(program, result)| assert_eq!(result, "valid", "{program}"));
}

#[test]
fn examples_and_the_manuals_programs_are_valid() {
    let read = |page: &str| fs::read_to_string(repository().join(page)).unwrap().replace("\r\n", "\n");
    let manual = ["crates/yaml/README.md", "crates/yaml/tests/operators.md"].map(read).concat();
    let blocks = manual.split("```").filter_map(|block| block.strip_prefix("yaml\n")).map(str::to_owned);
    assert_valid(&Vec::from_iter(programs_in(&repository().join("examples")).into_iter().chain(blocks)));
}

#[test]
#[ignore = "needs FACTS=DIR"]
#[allow(clippy::disallowed_methods, reason = "the environment configures the test")]
fn shared_programs_are_valid() {
    assert_valid(&programs_in(&PathBuf::from(std::env::var_os("FACTS").unwrap()).join("programs")));
}

#[test]
fn mistakes_are_invalid() {
    let queue = |rest: &str| format!("resources:\n  q:\n    type: aws-native:sqs:Queue\n    {rest}\n");
    let programs = [
        queue("properties: {queueNmae: a}"),
        queue("properties: {delaySeconds: soon}"),
        queue("properties: {queueName: 20}"),
        queue("properties: {tags: [{key: a, value: true}]}"),
        queue("properties: {tags: [{key: a}]}"),
        queue("options: {protected: true}"),
        queue("").replace("Queue", "Queeu"),
        "resources: {q: {fn::pulumi:for: {in: 2, resource: {type: 'a:B'}}}}".to_owned(),
        "resources: {q: {fn::pulumi:if: [true, {type: 'aws-native:sqs:Queue', properties: {a: 1}}]}}".to_owned(),
        "outputs: {a: [{fn::pulumi:if: [true, 1]}]}".to_owned(),
        "outputs: {a: {fn::pulumi:marge: []}}".to_owned(),
    ];
    let results = validate(&programs);
    assert!(results.len() == programs.len() && results.iter().all(|result| result != "valid"), "{results:#?}");
    let error = stdout_of(schema_command().arg("aws-native:lamda")).unwrap_err().to_string();
    assert!(error.contains("did you mean `lambda`?"), "{error}");
}
