//! A list whose order matters although its schema denies it, with the real engine and an emulator that reorders sets.

use serde_json::json;
use tests::harness::binaries::built;
use tests::harness::cloud::Cloud;
use tests::harness::sandbox::Sandbox;

const RESOLVER: &str = "AWS::AppSync::Resolver";
const PROGRAM: &str = "name: lists
runtime: yaml
resources:
  orders:
    type: aws-native:appsync:Resolver
    properties:
      apiId: api
      typeName: Query
      fieldName: orders
      kind: PIPELINE
      pipelineConfig: {functions: [fetch, authorize]}
      cachingConfig: {ttl: 60, cachingKeys: [first, second]}
";

#[test]
fn reordered_pipeline_is_deployed_and_repaired() {
    let flags = ["--profile", "test", "--reorder", "on"];
    let cloud = Cloud::start_binary(&built("cloudcontrol-emulator").unwrap(), &flags).unwrap();
    let sandbox = Sandbox::of_text(PROGRAM, cloud.url()).unwrap();
    let functions = || cloud.resources(RESOLVER).unwrap()[0].1["PipelineConfig"]["Functions"].clone();
    sandbox.up().unwrap();
    let (id, model) = cloud.resources(RESOLVER).unwrap().remove(0);
    assert_eq!(model["CachingConfig"]["CachingKeys"], json!(["second", "first"]));
    assert_eq!(functions(), json!(["fetch", "authorize"]));

    sandbox.edit("fetch, authorize", "authorize, fetch").unwrap();
    sandbox.up().unwrap();
    assert_eq!(functions(), json!(["authorize", "fetch"]));

    let by_hand = json!([{"op": "replace", "path": "/PipelineConfig/Functions", "value": ["fetch", "authorize"]}]);
    cloud.drift(RESOLVER, &id, &by_hand).unwrap();
    sandbox.succeed(&["up", "--yes", "--skip-preview", "--refresh"]).unwrap();
    assert_eq!(functions(), json!(["authorize", "fetch"]));
}
