//! Runs the example package from YAML in the real engine.

use std::fs;

use serde_json::json;
use tests::scenarios::package::{ADD, MONITOR, demo, monitor, start};

use crate::support::{assert_destroys, assert_settled};

#[test]
fn demo_creates_updates_refreshes_imports_and_destroys() {
    let mut output = Vec::new();
    demo(&mut output).unwrap();
    let output = String::from_utf8(output).unwrap();
    assert!(output.contains("interval: 60") && output.contains("1 imported"), "{output}");
}

#[test]
fn only_the_default_provider_inherits_the_stack_settings() {
    const SECRET: &str = "confidential-owner";
    let (cloud, mut sandbox) = start().unwrap();
    let log = sandbox.home().join("rpc.jsonl");
    sandbox.set_env("PULUMI_AWS_NATIVE_RPC_LOG", log.to_str().unwrap());
    sandbox.succeed(&ADD).unwrap();
    let explicit = "resources:
  vendor: {type: 'pulumi:providers:acme', properties: {region: us-west-2}}
  blog: {type: 'acme:acmestatus:Monitor', properties: {targetUrl: 'https://a'}, options: {provider: '${vendor}'}}
";
    sandbox.edit("resources:\n", explicit).unwrap();
    sandbox.configure("aws-native:region", "eu-north-1", false).unwrap();
    sandbox.configure("aws-native:defaultTags", &json!({"tags": {"owner": SECRET}}).to_string(), true).unwrap();
    let output = sandbox.up().unwrap().all();

    let tags: Vec<_> =
        cloud.resources(MONITOR).unwrap().iter().filter_map(|(_, model)| model.get("Tags").cloned()).collect();
    assert_eq!(tags, [json!([{"Key": "owner", "Value": SECRET}])]);
    for written in [output, sandbox.export().unwrap().to_string()] {
        assert!(!written.contains(SECRET), "{written}");
    }
    let log = fs::read_to_string(log).unwrap();
    let configurations: Vec<_> = log.lines().filter(|line| line.contains("pulumi:providers:acme")).collect();
    assert!(!configurations.is_empty() && !configurations.concat().contains(SECRET), "{configurations:#?}");
    assert_settled(&sandbox);

    sandbox.configure("aws-native:region", "eu-south-1", false).unwrap();
    // The program's getter then looks in the new region, and fails.
    let plan = sandbox.run(&["preview"]).unwrap().all();
    assert!(plan.contains("stay in eu-north-1, although new ones are created in eu-south-1"), "{plan}");
    assert!(!plan.contains("stay in us-west-2") && !plan.contains("to replace"), "{plan}");
    // The stored provider keeps its region and ignores settings that are added later.
    sandbox.configure("aws-native:allowedAccountIds", r#"["999999999999"]"#, false).unwrap();
    assert_destroys(&sandbox, &cloud);
}

#[test]
fn regenerated_package_updates_an_existing_stack_in_place() {
    let (cloud, sandbox) = start().unwrap();
    let path = sandbox.program().join("schemas/acme-status-monitor.json");
    let current = fs::read_to_string(&path).unwrap();
    fs::write(&path, current.replace("\"Severity\"", "\"Level\"")).unwrap();
    sandbox.edit("severity: critical", "# severity").unwrap();
    sandbox.succeed(&ADD).unwrap();
    sandbox.up().unwrap();
    let (id, _) = monitor(&cloud).unwrap();

    sandbox.succeed(&[&ADD[..6], &["--type", MONITOR]].concat()).unwrap();
    sandbox.edit("# severity", "severity: warning").unwrap();
    sandbox.succeed(&["up", "--yes", "--skip-preview", "--refresh"]).unwrap();
    let (updated_id, model) = monitor(&cloud).unwrap();
    assert_eq!((updated_id, &model["Alert"]["Severity"]), (id, &json!("warning")));
    assert_destroys(&sandbox, &cloud);
}

#[test]
fn extension_is_managed_by_the_built_in_provider() {
    let (cloud, sandbox) = start().unwrap();
    let add = ["package", "add", "aws-native", "--extension", "--extension --name acme ./schemas"];
    sandbox.succeed(&add).unwrap();
    sandbox.configure("aws-native:defaultTags", r#"{"tags": {"team": "a"}}"#, false).unwrap();
    sandbox.up().unwrap();
    let (id, model) = monitor(&cloud).unwrap();
    assert_eq!(model["Tags"], json!([{"Key": "team", "Value": "a"}]));
    for resource in sandbox.state().unwrap() {
        assert!(resource["provider"].as_str().unwrap().contains("pulumi:providers:aws-native::"), "{resource}");
    }

    let path = sandbox.program().join("schemas/acme-status-monitor.json");
    fs::write(&path, fs::read_to_string(&path).unwrap().replace("The urgency", "The level")).unwrap();
    sandbox.edit("intervalSeconds: 60", "intervalSeconds: 30").unwrap();
    sandbox.succeed(&add).unwrap();
    sandbox.succeed(&["up", "--yes", "--skip-preview", "--refresh"]).unwrap();
    let (updated_id, model) = monitor(&cloud).unwrap();
    assert_eq!((updated_id, &model["IntervalSeconds"]), (id, &json!(30)));
    assert_destroys(&sandbox, &cloud);
}

#[test]
fn import_command_uses_the_stack_region() {
    let (cloud, sandbox) = start().unwrap();
    let id = cloud.create_resource("eu-north-1", MONITOR, &json!({"Name": "a", "TargetURL": "https://a"})).unwrap();
    sandbox.succeed(&ADD).unwrap();
    sandbox.configure("aws-native:region", "eu-north-1", false).unwrap();
    let import = ["import", "--yes", "--skip-preview", "--protect=false", "acme:acmestatus:Monitor", "blog", &id];
    assert!(sandbox.succeed(&import).unwrap().out.contains("targetUrl: https://a"));
    assert_destroys(&sandbox, &cloud);
}

#[test]
fn package_passes_the_schema_check() {
    let (_cloud, sandbox) = start().unwrap();
    let output = sandbox.succeed(&[&["schema", "check"], &ADD[2..]].concat()).unwrap();
    assert_eq!(output.all().trim(), "");
}
