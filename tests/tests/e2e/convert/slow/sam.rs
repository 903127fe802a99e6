//! SAM templates, with AWS's real translator.

use std::path::Path;

use serde_json::json;
use tests::harness::binaries::{built, repository, tools};

use super::{CONVERTER, QUEUE, Templates, assert_contains};

const FUNCTION: &str = r#"Transform: AWS::Serverless-2016-10-31
Parameters:
  Alias: {Type: String, Default: live}
  Greeting: {Type: String, Default: hello}
Globals:
  Function: {Runtime: python3.12, Handler: index.handler}
Resources:
  Jobs: {Type: AWS::SQS::Queue}
  Worker:
    Type: AWS::Serverless::Function
    Properties:
      InlineCode: "def handler(event, context): pass"
      Environment:
        Variables: {Greeting: !Ref Greeting, VERSION: 1.10, TEXT: "é😀 \"\\\n\u2028\x85"}
      Policies: [AmazonS3ReadOnlyAccess]
      Events:
        Job: {Type: SQS, Properties: {Queue: !GetAtt Jobs.Arn}}
"#;

/// Returns templates whose `python3` is that of `make test-slow`'s environment with the translator.
fn with_translator(files: &[(&str, &str)]) -> Templates {
    let target = built(CONVERTER).unwrap().ancestors().nth(2).unwrap().to_owned();
    let mut environments = [target, repository().join("target")].map(|it| it.join("sam")).into_iter();
    let environment = environments.rfind(|it| it.join("installed.txt").exists());
    let mut templates = Templates::new(files);
    let folders = [
        environment.unwrap_or_else(|| panic!("the SAM translator is not installed; run `make test-slow`")).join("bin"),
        templates.sandbox.home().with_file_name("host"),
        tools().unwrap(),
    ];
    templates.sandbox.set_env("PATH", std::env::join_paths(folders).unwrap().to_str().unwrap());
    templates
}

#[test]
fn function_with_an_event_deploys() {
    // Python must not import the project's own modules.
    let templates = with_translator(&[("worker.yaml", FUNCTION), ("json.py", "raise SystemExit('imported')")]);
    assert!(!templates.deploy("worker.yaml").contains("SAM"));
    let variables = json!({"Greeting": "hello", "VERSION": "1.10", "TEXT": "é😀 \"\\\n\u{2028}\u{85}"});
    assert_eq!(templates.models("AWS::Lambda::Function")[0]["Environment"]["Variables"], variables);
    let role = templates.models("AWS::IAM::Role")[0].to_string();
    assert_contains(&role, &["arn:aws:iam::aws:policy/AmazonS3ReadOnlyAccess", "AWSLambdaSQSQueueExecutionRole"]);
    assert_eq!(templates.models("AWS::Lambda::EventSourceMapping").len(), 1);
}

#[test]
fn what_the_program_lacks_is_reported_at_its_line() {
    let local = FUNCTION.replace("InlineCode: \"def handler(event, context): pass\"", "CodeUri: ./src/");
    let template = format!(
        "{local}      AutoPublishAlias: !Ref Alias
  Image: {{Type: AWS::Serverless::Function, Properties: {{PackageType: Image}}}}
  Published:
    Type: AWS::Serverless::Application
    Properties:
      Location: {{ApplicationId: 'arn:aws:serverlessrepo:us-east-1:123456789012:applications/a', SemanticVersion: 1.0.0}}
  Local: {{Type: AWS::Serverless::Application, Properties: {{Location: jobs.yaml}}}}
  Api:
    Type: AWS::Serverless::Api
    Properties:
      StageName: v1
      Domain: {{DomainName: !Sub '${{Greeting}}.example.com', CertificateArn: !Sub 'arn:aws:acm:${{AWS::Region}}:1:a'}}
"
    );
    let template =
        template.replace("Function: {Runtime: python3.12, Handler: index.handler}", "Function: {Timeout: 9}");
    let template =
        template.replace("CodeUri: ./src/\n", "CodeUri: ./src/\n      Runtime: python3.12\n      Handler: a.b\n");
    let templates = with_translator(&[("worker.yaml", &template), ("jobs.yaml", QUEUE)]);
    let output = templates.command(&["convert", "--out", "out", "--region", "cn-north-1", "worker.yaml"]);
    assert!(output.ok && !output.err.contains("Greeting"), "{}", output.all());
    assert_contains(
        &output.err,
        &[
            "worker.yaml:3:3: SAM needs the value of `Alias`",
            "worker.yaml:12:7: `./src/` is a local path",
            "worker.yaml:21:44: the function has no ImageUri",
            "worker.yaml:25:7: the application is not a local template",
        ],
    );
    let program = templates.read("out/main.pp");
    assert_contains(
        &program,
        &["TODO_UPLOAD", "arn:aws-cn:iam::aws:policy/", "component \"local\" ", "${greeting}.example"],
    );
    assert!(!program.contains("cn-north-1"), "{program}");
    assert_contains(&program, &["invalid config: alias must be live, for which the SAM template was expanded"]);
    assert!(!program.contains("greeting must be"), "{program}");
}

#[test]
fn errors_name_the_sam_resource() {
    let templates = with_translator(&[
        ("invalid.yaml", &FUNCTION.replace("Policies:", "Polices:")),
        ("generated.yaml", &FUNCTION.replace("Jobs.Arn", "Absent.Arn")),
        ("macro.yaml", &FUNCTION.replace("AWS::Serverless-2016-10-31", "[AWS::Serverless-2016-10-31, Count]")),
    ]);
    templates.assert_rejects("invalid.yaml", &["error: invalid.yaml:9:3: the SAM translator rejects", "Polices"]);
    templates.assert_rejects("generated.yaml", &["error: generated.yaml:9:3: ", "Absent"]);
    templates.assert_rejects("macro.yaml", &["error: macro.yaml:1:", "Count"]);
}

#[test]
fn missing_translator_is_explained() {
    let mut templates = Templates::new(&[("worker.yaml", FUNCTION)]);
    assert!(templates.execute(Path::new("python3"), &["-m", "venv", "--without-pip", "empty"]).ok);
    for (path, cause) in [("empty/bin", "No module named 'samtranslator'"), ("absent", "failed to run python3")] {
        templates.sandbox.set_env("PATH", path);
        let expected =
            ["error: worker.yaml:1:1: ", cause, "pip install aws-sam-translator", "--template-stage Processed"];
        templates.assert_rejects("worker.yaml", &expected);
    }
}
