//! `pulumi convert --from cloudformation` and the arguments of `pulumi import`.

use std::fs;

use super::{QUEUE, Templates, assert_contains, assert_fails};

#[test]
fn only_template_is_found_and_deployed_with_its_warning_shown() {
    let template = format!("{QUEUE}    UpdatePolicy: {{UseOnlineResharding: true}}\n");
    let templates = Templates::new(&[("night jobs.yaml", &template), ("settings.json", "{}")]);
    let output = templates.convert(&[]);
    assert!(output.ok, "{}", output.all());
    assert_contains(&output.err, &["warning: night jobs.yaml:5,5", "UpdatePolicy", "; next step: "]);
    assert_contains(&templates.read("Pulumi.yaml"), &["name: night-jobs"]);

    templates.sandbox.init_stack().unwrap();
    templates.sandbox.up().unwrap();
    assert_eq!(templates.models("AWS::SQS::Queue")[0]["DelaySeconds"], 5);
}

mod slow {
    use super::*;
    use crate::convert::REGION;

    #[test]
    fn config_of_another_account_or_region_stops_the_program_before_any_write() {
        let template = format!(
            "Conditions:
  IsHome: !And [!Equals [!Ref 'AWS::AccountId', '123456789012'], !Equals [!Ref 'AWS::Region', {REGION}]]
Resources:
  Audit: {{Type: AWS::Logs::LogGroup, Properties: {{RetentionInDays: !If [IsHome, 3653, 1]}}}}
  Jobs: {{Type: AWS::SQS::Queue}}
"
        );
        let templates = Templates::new(&[("audit.yaml", &template)]);
        assert!(templates.convert(&[]).ok);
        templates.sandbox.init_stack().unwrap();
        let up = |account: &str, region: &str| {
            let (account, region) = (format!("awsAccountId={account}"), format!("awsRegion={region}"));
            templates.sandbox.succeed(&["config", "set-all", "--plaintext", &account, "--plaintext", &region]).unwrap();
            templates.sandbox.run(&["up", "--yes", "--skip-preview"]).unwrap()
        };

        for (account, region, key) in
            [("999999999999", REGION, "awsAccountId"), ("123456789012", "us-west-2", "awsRegion")]
        {
            let output = up(account, region);
            assert!(!output.ok, "{}", output.all());
            assert_contains(&output.all(), &[&format!("invalid config: {key} must be")]);
            assert!(
                templates.models("AWS::Logs::LogGroup").is_empty() && templates.models("AWS::SQS::Queue").is_empty()
            );
        }
        let output = up("123456789012", REGION);
        assert!(output.ok, "{}", output.all());
        assert_eq!(templates.models("AWS::Logs::LogGroup")[0]["RetentionInDays"], 3653);
    }

    #[test]
    fn errors_are_reported_together_and_leave_no_project() {
        let template = "Resources:
  First: {Type: AWS::SQS::Queue, Properties: {QueueName: !Ref Absent}}
  Second: {Type: AWS::SQS::Queue, DependsOn: Frist}
";
        let templates = Templates::new(&[("jobs.yaml", template)]);
        let expected = ["error: jobs.yaml:2,", "Absent", "error: jobs.yaml:3,", "next step: did you mean `First`?"];
        assert_fails(&templates.convert(&["jobs.yaml"]), &expected);
        assert_eq!(fs::read_dir(templates.sandbox.program()).unwrap().count(), 1);
    }

    #[test]
    fn existing_files_are_overwritten_only_with_force() {
        let templates = Templates::new(&[("jobs.yaml", QUEUE), ("Main.yaml", "mine")]);
        assert_fails(&templates.convert(&[]), &["could overwrite", "Main.yaml", "--out DIR", "--force"]);
        assert!(templates.read("Main.yaml") == "mine" && !templates.has("Pulumi.yaml"));
        assert!(templates.convert(&["--force"]).ok);
        assert_contains(&templates.read("Main.yaml"), &["aws-native:sqs:Queue"]);
    }

    #[test]
    fn wrong_arguments_are_explained() {
        let templates = Templates::new(&[]);
        assert_fails(&templates.convert(&[]), &["found no CloudFormation template", "--stack NAME"]);
        templates.write("a.yaml", QUEUE);
        templates.write("b.template", QUEUE);
        assert_fails(&templates.convert(&[]), &["found 2 templates", "a.yaml, b.template"]);
        assert_fails(&templates.convert(&["a.yaml", "--stack", "a"]), &["cannot be used with"]);
        assert_fails(&templates.convert(&["--help"]), &["Usage: pulumi convert --from cloudformation", "--profile"]);

        templates.sandbox.write_program("name: jobs\nruntime: yaml\n").unwrap();
        templates.sandbox.init_stack().unwrap();
        let import = templates.sandbox.run(&["import", "--from", "cloudformation", "--yes"]).unwrap();
        assert_fails(&import, &["--stack <NAME>"]);
    }
}
