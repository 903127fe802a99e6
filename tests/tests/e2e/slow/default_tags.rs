//! Default tags on existing resources, with the real engine.

use serde_json::json;
use tests::harness::cloud::Cloud;
use tests::harness::sandbox::Sandbox;

const PROGRAM: &str = "name: tags
runtime: yaml
resources:
  group: {type: 'aws-native:personalize:DatasetGroup', properties: {name: first}}
  noInputs: {type: 'aws-native:ec2:PlacementGroup'}
  workflow: {type: 'aws-native:glue:Workflow'}
";

#[test]
fn default_tags_update_or_warn_and_reach_a_replacement() {
    let cloud = Cloud::start().unwrap();
    let sandbox = Sandbox::of_text(PROGRAM, cloud.url()).unwrap();
    let tags_of = |type_name: &str| cloud.resources(type_name).unwrap()[0].1["Tags"].clone();
    let writes = || cloud.mutations().unwrap().into_iter().map(|call| call.type_name).collect::<Vec<_>>();
    sandbox.up().unwrap();

    cloud.clear_log().unwrap();
    sandbox.configure("aws-native:defaultTags", r#"{"tags": {"team": "core"}}"#, false).unwrap();
    let output = sandbox.up().unwrap().all();
    assert!(output.contains("in team: AWS::EC2::PlacementGroup accepts tags only at creation"), "{output}");
    assert_eq!(writes(), ["AWS::Glue::Workflow"]);
    assert_eq!(tags_of("AWS::Glue::Workflow"), json!({"team": "core"}));
    sandbox.succeed(&["up", "--yes", "--skip-preview", "--refresh", "--expect-no-changes"]).unwrap();

    sandbox.edit("name: first", "name: second").unwrap();
    sandbox.up().unwrap();
    assert_eq!(tags_of("AWS::Personalize::DatasetGroup"), json!([{"Key": "team", "Value": "core"}]));

    cloud.clear_log().unwrap();
    sandbox.succeed(&["config", "rm", "aws-native:defaultTags"]).unwrap();
    let output = sandbox.up().unwrap().all();
    assert!(output.contains("in team: AWS::Personalize::DatasetGroup accepts"), "{output}");
    assert_eq!(writes(), ["AWS::Glue::Workflow"]);
}
