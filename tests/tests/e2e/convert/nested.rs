//! Nested stacks with local templates.

use serde_json::json;

use super::{QUEUE, Templates, assert_contains};
use crate::support::stack_outputs;

/// Returns a template with one nested stack for each URL, the first in line 2.
pub(super) fn parent_of(urls: &[&str]) -> String {
    let stack = |(index, url)| {
        format!("  Stack{index}: {{Type: AWS::CloudFormation::Stack, Properties: {{TemplateURL: '{url}'}}}}\n")
    };
    format!("Resources:\n{}", urls.iter().enumerate().map(stack).collect::<String>())
}

#[test]
fn cdk_asset_is_followed_and_a_remote_template_stays_a_stack() {
    let stack = |asset: &str| {
        json!({
            "Type": "AWS::CloudFormation::Stack",
            "Properties": {"TemplateURL": {"Fn::Sub": "https://s3.${AWS::Region}.amazonaws.com/assets/1f.json"}},
            "Metadata": {"aws:asset:path": asset},
        })
    };
    let app = json!({"Resources": {"Local": stack("Jobs.nested.template.json"), "Remote": stack("absent.json")}});
    let templates = Templates::new(&[("cdk/App.json", &app.to_string()), ("cdk/Jobs.nested.template.json", QUEUE)]);
    let output = templates.command(&["cf2pulumi", "pcl", "cdk/App.json"]);
    assert_contains(&output.out, &["component \"local\" ", "aws-native:sqs:Queue", "aws-native:cloudformation:Stack"]);
}

#[test]
fn errors_name_the_nested_file() {
    let templates = Templates::new(&[
        ("app.yaml", &parent_of(&["absent.yaml", "parts/broken.yaml", "parts/loop.yaml"])),
        ("parts/broken.yaml", "Resources:\n  Jobs: {Type: AWS::SQS::Queue, DependsOn: Absent}\n"),
        ("parts/loop.yaml", &parent_of(&["../app.yaml"])),
    ]);
    let missing = ["error: app.yaml:2:", "failed to read the template absent.yaml", "relative to this template"];
    let cycle = ["error: parts/loop.yaml:2:", "a cycle: app.yaml -> parts/loop.yaml -> app.yaml"];
    templates.assert_rejects("app.yaml", &[&missing[..], &["error: parts/broken.yaml:2:"], &cycle].concat());
}

#[test]
fn depth_and_total_size_are_limited() {
    let templates = Templates::new(&[("deep17.yaml", QUEUE), ("wide9.yaml", QUEUE)]);
    for level in 0..17 {
        templates.write(&format!("deep{level}.yaml"), &parent_of(&[&format!("deep{}.yaml", level + 1)]));
    }
    assert!(templates.command(&["convert", "--out", "deepest", "deep1.yaml"]).ok);
    templates.assert_rejects("deep0.yaml", &["error: deep16.yaml:2:", "more than 16 levels"]);

    for level in 0..9 {
        templates.write(&format!("wide{level}.yaml"), &parent_of(&[&*format!("wide{}.yaml", level + 1); 10]));
    }
    templates.assert_rejects("wide0.yaml", &["the nested stacks add up to more than 1000 stacks"]);

    // A short file whose loop yields 10 MB, used ten times.
    let keys: Vec<_> = (0..100).map(|key| key.to_string()).collect();
    let queue = json!({"Type": "AWS::SQS::Queue", "Properties": {"QueueName": "x".repeat(100_000)}});
    let resources = json!({"Fn::ForEach::Queues": ["Key", keys, {"Queue${Key}": queue}]});
    templates.write("loop.json", &json!({"Transform": "AWS::LanguageExtensions", "Resources": resources}).to_string());
    templates.write("loops.yaml", &parent_of(&["loop.json"; 10]));
    templates.assert_rejects("loops.yaml", &["error: loops.yaml:", "the nested stacks add up to more than"]);
}

mod slow {
    use super::*;

    #[test]
    fn nested_templates_deploy_as_components() {
        let app = "Resources:
  Mail:
    Type: AWS::CloudFormation::Stack
    Properties: {TemplateURL: ./parts/queue.yaml, Parameters: {Name: mail}}
  Reports:
    Type: AWS::CloudFormation::Stack
    Properties: {TemplateURL: parts/../parts/queue.yaml, Parameters: {Name: reports}}
Outputs:
  MailQueue: {Value: !GetAtt Mail.Outputs.QueueName}
";
        let queue = "Parameters:
  Name: {Type: String}
Resources:
  Queue: {Type: AWS::SQS::Queue, Properties: {QueueName: !Ref Name}}
  Logs: {Type: AWS::CloudFormation::Stack, Properties: {TemplateURL: logs.json}}
Outputs:
  QueueName: {Value: !GetAtt Queue.QueueName}
";
        let logs = json!({"Resources": {"Group": {"Type": "AWS::Logs::LogGroup"}}}).to_string();
        let templates = Templates::new(&[("app.yaml", app), ("parts/queue.yaml", queue), ("parts/logs.json", &logs)]);
        templates.deploy("app.yaml");

        let state = templates.sandbox.state().unwrap();
        let mut names: Vec<_> =
            state.iter().map(|it| it["urn"].as_str().unwrap().rsplit("::").next().unwrap()).collect();
        names.sort_unstable();
        assert_eq!(names, ["Mail-Logs-Group", "Mail-Queue", "Reports-Logs-Group", "Reports-Queue"]);
        assert_eq!(stack_outputs(&templates.sandbox).as_object().unwrap().values().collect::<Vec<_>>(), ["mail"]);
        assert_eq!(templates.read("Main.yaml").matches("aws-native:sqs:Queue").count(), 1);
    }
}
