//! Resources that are imported with the option `import`.

use serde_json::json;

use super::{REGION, order, paths, planned};

#[test]
fn imported_resource_previews_empty() {
    let (cloud, sandbox) = planned(
        "  logs:
    type: aws-native:logs:LogGroup
    properties: { logGroupName: by-hand, retentionInDays: 30, tags: [{ key: team, value: one }] }
    options: { import: by-hand }
  uploads:
    type: aws-native:events:EventBus
    properties: { name: made-by-hand, description: uploads }
    options: { import: made-by-hand }
",
    );
    let group = json!({"LogGroupName": "by-hand", "RetentionInDays": 30, "Tags": [{"Key": "team", "Value": "one"}]});
    cloud.create_resource(REGION, "AWS::Logs::LogGroup", &group).unwrap();
    let bus = json!({"Name": "made-by-hand", "Description": "uploads"});
    cloud.create_resource(REGION, "AWS::Events::EventBus", &bus).unwrap();
    let plan = sandbox.preview().unwrap();
    for name in ["logs", "uploads"] {
        assert!(plan.step("import", name).unwrap().changes.is_empty(), "{plan:?}");
    }
    sandbox.up().unwrap();
    assert_eq!(order(&cloud), Vec::<String>::new());
    // The result is the same with and without the option.
    assert!(sandbox.preview().unwrap().is_empty());
    sandbox.edit("    options: { import: by-hand }\n", "").unwrap();
    sandbox.edit("    options: { import: made-by-hand }\n", "").unwrap();
    let plan = sandbox.preview().unwrap();
    assert!(plan.is_empty(), "{plan:?}");
    sandbox.succeed(&["refresh", "--yes", "--skip-preview", "--expect-no-changes"]).unwrap();
    sandbox.edit("retentionInDays: 30", "retentionInDays: 60").unwrap();
    sandbox.up().unwrap();
    let updates = cloud.mutations().unwrap();
    assert_eq!(updates.iter().map(paths).collect::<Vec<_>>(), [["/RetentionInDays"]]);
    sandbox.succeed(&["destroy", "--yes", "--skip-preview"]).unwrap();
    assert!(cloud.all_resources().unwrap().is_empty());
}

#[test]
fn import_then_update_to_match_the_program() {
    let (cloud, sandbox) = planned(
        "  logs:
    type: aws-native:logs:LogGroup
    properties: { logGroupName: by-hand, retentionInDays: 7 }
    options: { import: by-hand }
",
    );
    cloud
        .create_resource(REGION, "AWS::Logs::LogGroup", &json!({"LogGroupName": "by-hand", "RetentionInDays": 30}))
        .unwrap();
    sandbox.up().unwrap();
    let seen = cloud.mutations().unwrap();
    assert_eq!(seen.iter().map(paths).collect::<Vec<_>>(), [["/RetentionInDays"]]);
    assert!(sandbox.preview().unwrap().is_empty());
}

#[test]
fn partial_import_id_reports_the_expected_format() {
    let (cloud, sandbox) = planned(
        "  part:
    type: aws-native:apigateway:Resource
    properties: { restApiId: api, parentId: root, pathPart: orders }
    options: { import: only-one }
",
    );
    let output = sandbox.run(&["up", "--yes", "--skip-preview"]).unwrap();
    assert!(!output.ok && output.all().contains("RestApiId|ResourceId"), "{}", output.all());
    assert_eq!(order(&cloud), Vec::<String>::new());
}

#[test]
fn the_import_option_leaves_values_that_the_program_did_not_write() {
    let (cloud, sandbox) = planned(
        "  alerts:
    type: aws-native:sns:Topic
    properties: { topicName: alerts, displayName: Alerts }
    options: { import: 'TOPIC' }
",
    );
    let topic = json!({"TopicName": "alerts", "DisplayName": "Alerts", "FifoTopic": false, "TracingConfig": "Active"});
    sandbox.edit("TOPIC", &cloud.create_resource(REGION, "AWS::SNS::Topic", &topic).unwrap()).unwrap();
    sandbox.succeed(&["up", "--yes"]).unwrap();
    assert_eq!(order(&cloud), Vec::<String>::new());
    assert!(sandbox.preview().unwrap().is_empty());
    sandbox.edit(", displayName: Alerts", "").unwrap();
    sandbox.up().unwrap();
    assert_eq!(cloud.mutations().unwrap().iter().map(paths).collect::<Vec<_>>(), [["/DisplayName"]]);
}

#[test]
fn an_entry_deleted_from_the_code_of_the_import_command_is_removed() {
    let (cloud, sandbox) = planned("  logs:\n    type: aws-native:logs:LogGroup\n    properties: {}\n");
    let tags = json!([{"Key": "a", "Value": "1"}, {"Key": "b", "Value": "2"}]);
    cloud.create_resource(REGION, "AWS::Logs::LogGroup", &json!({"LogGroupName": "by-hand", "Tags": tags})).unwrap();
    let options = ["--yes", "--skip-preview", "--protect=false", "--generate-code=false"];
    sandbox.succeed(&[["import", "aws-native:logs:LogGroup", "logs", "by-hand"], options].concat()).unwrap();
    let state = sandbox.state().unwrap();
    let mut inputs = state.iter().find(|resource| resource["id"] == "by-hand").unwrap()["inputs"].clone();
    // The printed code has no internal keys.
    inputs.as_object_mut().unwrap().retain(|name, _| !name.starts_with("__"));
    inputs["tags"].as_array_mut().unwrap().pop();
    sandbox.edit("{}", &inputs.to_string()).unwrap();
    sandbox.up().unwrap();
    assert_eq!(cloud.mutations().unwrap().iter().map(paths).collect::<Vec<_>>(), [["/Tags"]]);
}
