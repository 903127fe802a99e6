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
    sandbox.allow_losses().unwrap();
    sandbox.up().unwrap();
    for (name, cause) in [("{fn::fromBase64: '%'}", "invalid base64"), ("taken", "already exists")] {
        sandbox.write_program(&PROGRAM.replace("first", name)).unwrap();
        let output = sandbox.run(&["up", "--yes", "--skip-preview", "--continue-on-error"]).unwrap();
        assert!(!output.ok && output.all().contains(cause), "{}", output.all());
        assert_eq!(sandbox.state().unwrap().len(), 3);
    }
}

/// Returns the `yaml` blocks below a heading of the manual.
fn manual_examples(heading: &str) -> Vec<String> {
    let page = fs::read_to_string(binaries::repository().join("crates/yaml/README.md")).unwrap().replace("\r\n", "\n");
    let section = page.split("\n### ").find(|section| section.starts_with(heading)).unwrap();
    section.split("```").filter_map(|block| block.strip_prefix("yaml\n")).map(str::to_owned).collect()
}

mod slow {
    use super::*;

    #[test]
    fn check_uses_the_installed_plugin() {
        let cloud = Cloud::start().unwrap();
        let sandbox = Sandbox::of_text(&PROGRAM.replace("value:", "valeu:"), cloud.url()).unwrap();
        let mut check = Command::new(binaries::built("pulumi-language-yaml").unwrap());
        let output = check.arg("check").arg(sandbox.program()).env("PULUMI_HOME", sandbox.home()).output().unwrap();
        assert!(String::from_utf8_lossy(&output.stderr).contains("did you mean `value`?"), "{output:?}");
        assert_eq!(output.status.code(), Some(1));
    }

    #[cfg(unix)]
    #[test]
    fn schema_comes_directly_from_the_plugin_that_the_project_selects() {
        use std::os::unix::fs::PermissionsExt as _;

        let version = env!("CARGO_PKG_VERSION");
        let program = format!(
            "name: host
runtime: yaml
plugins:
  providers:
    - {{name: aws-native, path: older, version: 1.0.0}}
    - {{name: aws-native, path: selected}}
resources:
  files: {{type: aws-native:s3:Bucket, properties: {{forceDestroy: true}}, options: {{version: {version}}}}}
"
        );
        let cloud = Cloud::start().unwrap();
        let sandbox = Sandbox::of_text("name: host\nruntime: yaml\n", cloud.url()).unwrap();
        sandbox.write_program(&program).unwrap();

        // Each plugin records the number of its arguments. The engine passes its address, and the host passes nothing.
        let provider = binaries::built("pulumi-resource-aws-native").unwrap();
        let log = sandbox.program().join("starts");
        for folder in ["older", "selected"] {
            let plugin = sandbox.program().join(folder).join("pulumi-resource-aws-native");
            fs::create_dir(plugin.parent().unwrap()).unwrap();
            let script =
                format!("#!/bin/sh\necho {folder} $# >>'{}'\nexec '{}' \"$@\"\n", log.display(), provider.display());
            fs::write(&plugin, script).unwrap();
            fs::set_permissions(&plugin, fs::Permissions::from_mode(0o755)).unwrap();
        }

        // Another project has filled the engine's cache from a plugin of the same version that lacks `forceDestroy`.
        let stale =
            serde_json::json!({"name": "aws-native", "version": version, "resources": {"aws-native:s3:Bucket": {}}});
        fs::create_dir_all(sandbox.home().join("schemas")).unwrap();
        fs::write(sandbox.home().join(format!("schemas/aws-native-{version}.json")), stale.to_string()).unwrap();

        let output = sandbox.command(&["preview"]).unwrap().output().unwrap();
        assert!(output.status.success(), "{output:?}");
        let starts = fs::read_to_string(log).unwrap();
        assert!(starts.contains("selected 0") && !starts.contains("older"), "{starts}");
    }

    #[test]
    fn missing_types_lead_to_their_native_equivalents() {
        let cloud = Cloud::start().unwrap();
        let program = "name: host
runtime: yaml
resources:
  a: {type: aws-native:iam:Policy}
  b: {type: aws-native:sqs:QueuePolicy}
  c: {type: aws-native:route53:RecordSetGroup}
";
        let output = Sandbox::of_text(program, cloud.url()).unwrap().run(&["preview"]).unwrap().all();
        for token in
            ["iam:RolePolicy", "iam:UserPolicy", "iam:GroupPolicy", "sqs:QueueInlinePolicy", "route53:RecordSet"]
        {
            assert!(output.contains(&format!("`aws-native:{token}`")), "{output}");
        }
    }

    #[test]
    fn classic_names_lead_to_their_equivalents_in_a_check_and_a_run() {
        let cloud = Cloud::start().unwrap();
        let program = "name: host
runtime: yaml
variables:
  zone: {fn::invoke: {function: aws-native:route53:getZone}}
resources:
  a: {type: aws-native:acm:Certificate}
  b: {type: aws:lb/loadBalancer:LoadBalancer}
  c: {type: aws:s3:BucketV2}
  d: {type: iam:RolePolicyAttachment}
";
        let sandbox = Sandbox::of_text(program, cloud.url()).unwrap();
        let mut check = Command::new(binaries::built("pulumi-language-yaml").unwrap());
        let check = check.arg("check").arg(sandbox.program()).env("PULUMI_HOME", sandbox.home()).output().unwrap();
        for output in [String::from_utf8(check.stderr).unwrap(), sandbox.run(&["preview"]).unwrap().all()] {
            for token in [
                "cloudcontrol:findResources",
                "certificatemanager:Certificate",
                "elasticloadbalancingv2:LoadBalancer",
                "s3:Bucket`?",
                "iam:Role`",
            ] {
                assert!(output.contains(&format!("`aws-native:{token}")), "{token}: {output}");
            }
            assert!(!output.contains("acmpca") && !output.contains("medialive"), "{output}");
        }
    }

    #[test]
    fn unknown_input_without_a_close_name_leads_to_the_description() {
        let cloud = Cloud::start().unwrap();
        let program = "name: host
runtime: yaml
resources:
  database: {type: aws-native:rds:DbInstance, properties: {skipFinalSnapshot: true}}
";
        let output = Sandbox::of_text(program, cloud.url()).unwrap().run(&["preview"]).unwrap().all();
        assert!(output.contains("`pulumi-resource-aws-native explain aws-native:rds:DbInstance`"), "{output}");
        assert!(!output.contains("expected one of"), "{output}");
    }

    #[test]
    fn extended_examples_deploy_and_a_removed_key_deletes_only_its_instance() {
        let cloud = Cloud::start().unwrap();
        let [main, included] = &manual_examples("Several files")[..] else { panic!("expected two files") };
        let files = ["Repeated resources", "Conditional resources", "Components in a program"];
        let main = main.replace("[lib/logs.yaml]", "[lib/logs.yaml, 0.yaml, 1.yaml, 2.yaml]");
        let sandbox = Sandbox::of_text(&format!("name: host\nruntime: yaml\n{main}"), cloud.url()).unwrap();
        fs::create_dir(sandbox.program().join("lib")).unwrap();
        fs::write(sandbox.program().join("lib/logs.yaml"), included).unwrap();
        for (index, heading) in files.iter().enumerate() {
            fs::write(sandbox.program().join(format!("{index}.yaml")), &manual_examples(heading)[0]).unwrap();
        }
        sandbox.up().unwrap();
        let state = sandbox.state().unwrap();
        let mut names: Vec<_> =
            state.iter().map(|it| it["urn"].as_str().unwrap().rsplit("::").next().unwrap()).collect();
        names.sort_unstable();
        let expected = "access app-blue-group app-green-group debug queues-mail queues-orders queues-reports";
        assert_eq!(names.join(" "), expected);
        let plan = sandbox.preview().unwrap();
        assert!(plan.is_empty(), "{plan:?}");

        sandbox.allow_losses().unwrap();
        let repeated = manual_examples(files[0]).remove(0);
        fs::write(sandbox.program().join("0.yaml"), repeated.replace("[orders, mail, reports]", "[orders, reports]"))
            .unwrap();
        cloud.clear_log().unwrap();
        sandbox.up().unwrap();
        assert_eq!(cloud.mutations().unwrap().len(), 1);
        let mut queues: Vec<_> =
            cloud.resources("AWS::SQS::Queue").unwrap().into_iter().map(|(_, it)| it["QueueName"].clone()).collect();
        queues.sort_by_key(ToString::to_string);
        assert_eq!(queues, ["dev-orders", "dev-reports"]);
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

    #[test]
    fn code_generated_for_an_imported_component_previews_empty() {
        let cloud = Cloud::start().unwrap();
        cloud.create_resource("eu-west-1", "AWS::Logs::LogGroup", &serde_json::json!({"LogGroupName": "app"})).unwrap();
        let sandbox = Sandbox::of_text("name: host\nruntime: yaml\n", cloud.url()).unwrap();
        let resources = serde_json::json!({"resources": [
            {"type": "shop:index:Group", "name": "group", "component": true},
            {"type": "aws-native:logs:LogGroup", "name": "logs", "id": "app", "parent": "group"},
        ]});
        fs::write(sandbox.program().join("../import.json"), resources.to_string()).unwrap();
        sandbox
            .succeed(&["import", "-f", "../import.json", "--yes", "--skip-preview", "--out", "../out.yaml"])
            .unwrap();
        fs::rename(sandbox.program().join("../out.yaml"), sandbox.program().join("Main.yaml")).unwrap();
        let plan = sandbox.preview().unwrap();
        assert!(plan.is_empty(), "{plan:?}");
    }

    #[test]
    fn converted_program_is_deployed_and_its_errors_and_warnings_are_shown() {
        let cloud = Cloud::start().unwrap();
        let sandbox = Sandbox::of_text("name: host\nruntime: yaml\n", cloud.url()).unwrap();
        let convert = ["convert", "--from", "pcl", "--language", "yaml", "--strict", "--out", "../converted"];
        let converted = sandbox.program().join("../converted");
        let pcl = r#"resource logs "aws-native:logs:LogGroup" {
  options { range = ["a", "b"] }
  logGroupName = "app-${range.value}"
  retentionInDays = "7"
}
output names { value = join(",", logs[*].logGroupName) }
"#;
        fs::write(sandbox.program().join("main.pp"), pcl.replace("join", "concat")).unwrap();
        let output = sandbox.run(&convert).unwrap();
        assert!(!output.ok && output.all().contains("--> main.pp:6:24"), "{}", output.all());
        assert_eq!(fs::read_dir(&converted).unwrap().count(), 0);

        fs::write(sandbox.program().join("main.pp"), pcl).unwrap();
        let output = sandbox.succeed(&convert).unwrap();
        assert!(output.all().contains("`fn::pulumi:for`"), "{}", output.all());
        for file in ["Pulumi.yaml", "Main.yaml"] {
            fs::rename(converted.join(file), sandbox.program().join(file)).unwrap();
        }
        sandbox.up().unwrap();
        assert_eq!(sandbox.succeed(&["stack", "output", "names"]).unwrap().out.trim(), "app-a,app-b");
    }
}
