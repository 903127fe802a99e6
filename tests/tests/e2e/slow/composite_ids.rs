//! A composite `id` in place of one of its parts, with the real engine in between.

use tests::harness::cloud::Cloud;
use tests::harness::sandbox::Sandbox;

const PROGRAM: &str = "
name: ids
runtime: yaml
resources:
  api: {type: 'aws-native:apigatewayv2:Api', properties: {protocolType: HTTP}}
  integration:
    type: aws-native:apigatewayv2:Integration
    properties: {apiId: '${api.id}', integrationType: HTTP_PROXY}
  route:
    type: aws-native:apigatewayv2:Route
    properties: {apiId: '${api.id}', routeKey: $default, target: 'integrations/${integration.id}'}
  rest: {type: 'aws-native:apigateway:RestApi', properties: {name: shop}}
  deployment: {type: 'aws-native:apigateway:Deployment', properties: {restApiId: '${rest.id}'}}
  stage:
    type: aws-native:apigateway:Stage
    properties: {restApiId: '${rest.id}', stageName: prod, deploymentId: '${deployment.id}'}
";

#[test]
fn warning_names_the_output_and_ends_once_the_program_uses_it() {
    let cloud = Cloud::start().unwrap();
    let sandbox = Sandbox::of_text(PROGRAM, cloud.url()).unwrap();
    // The first run learns the ids from Create, and the second from Diff.
    for output in [sandbox.up().unwrap().all(), sandbox.succeed(&["preview"]).unwrap().all()] {
        for expected in [
            "target contains the `id` of \"integration\", which is `apiId|integrationId`; pass its `integrationId` output",
            "deploymentId contains the `id` of \"deployment\", which is `deploymentId|restApiId`; pass its `deploymentId`",
        ] {
            assert!(output.contains(expected), "{output}");
        }
    }
    sandbox.configure("aws-native:ignoreRules", r#"["composite-id:stage"]"#, false).unwrap();
    let output = sandbox.succeed(&["preview"]).unwrap().all();
    assert!(output.contains("target contains") && !output.contains("deploymentId"), "{output}");
    assert!(!output.contains("no effect"), "{output}");
    sandbox.configure("aws-native:ignoreRules", "[]", false).unwrap();
    sandbox.edit("integration.id", "integration.integrationId").unwrap();
    sandbox.edit("deployment.id", "deployment.deploymentId").unwrap();
    let output = sandbox.up().unwrap().all();
    assert!(!output.contains("`id`"), "{output}");
}
