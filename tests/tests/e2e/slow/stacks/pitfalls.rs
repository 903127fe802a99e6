//! Follows the advice that descriptions give for the faults of handlers, under `pitfalls` in `writes.yaml`.

use serde_json::{Value as Json, json};

use super::{BUCKET, Stack, assert_contains, resource, with_options};

const ROLE: &str = "arn:aws:iam::123456789012:role/service";

impl Stack {
    /// The operations that AWS has accepted for a type, in order.
    fn operations(&self, type_name: &str) -> Vec<Json> {
        let requests = self.cloud.accepted().unwrap();
        let events = requests.iter().map(|request| &request["event"]).filter(|event| event["TypeName"] == type_name);
        events.map(|event| event["Operation"].clone()).collect()
    }

    fn set_in_aws(&self, type_name: &str, path: &str, value: Json) {
        let patch = json!([{"op": "add", "path": path, "value": value}]);
        self.cloud.drift(type_name, &self.ids(type_name)[0], &patch).unwrap();
    }
}

#[test]
fn an_alias_is_created_again_without_its_old_version() {
    const ALIAS: &str = "AWS::Bedrock::AgentAlias";
    let alias = |description: &str, options: Json| {
        let properties = json!({"agentId": "AGENT12345", "agentAliasName": "live", "description": description});
        json!({"alias": with_options(resource("bedrock:AgentAlias", properties), options)})
    };
    let (stack, routing) = (Stack::deployed(&alias("one", json!({}))), json!([{"AgentVersion": "1"}]));
    stack.set_in_aws(ALIAS, "/RoutingConfiguration", routing.clone());

    stack.up(&alias("two", json!({})), &[]);
    assert_eq!(stack.model(ALIAS)["RoutingConfiguration"], routing);

    // An agent cannot have two aliases of one name, so the old one must go first.
    stack.up(&alias("three", json!({"replaceOnChanges": ["description"]})), &[]);
    assert_eq!(stack.operations(ALIAS), ["CREATE", "UPDATE", "DELETE", "CREATE"]);
    assert_eq!(stack.model(ALIAS).get("RoutingConfiguration"), None);
}

#[test]
fn an_endpoint_follows_the_version_of_its_runtime() {
    const RUNTIME: &str = "AWS::BedrockAgentCore::Runtime";
    const ENDPOINT: &str = "AWS::BedrockAgentCore::RuntimeEndpoint";
    let program = |tag: &str| {
        let image = format!("123456789012.dkr.ecr.eu-west-1.amazonaws.com/agent:{tag}");
        let runtime = json!({
            "agentRuntimeName": "support", "roleArn": ROLE, "networkConfiguration": {"networkMode": "PUBLIC"},
            "agentRuntimeArtifact": {"containerConfiguration": {"containerUri": image}},
        });
        let endpoint = json!({
            "name": "live", "agentRuntimeId": "${runtime.agentRuntimeId}",
            "agentRuntimeVersion": "${runtime.agentRuntimeVersion}",
        });
        json!({
            "runtime": resource("bedrockagentcore:Runtime", runtime),
            "endpoint": resource("bedrockagentcore:RuntimeEndpoint", endpoint),
        })
    };
    let stack = Stack::deployed(&program("one"));

    // The emulator does not count versions.
    stack.set_in_aws(RUNTIME, "/AgentRuntimeVersion", json!("77"));
    stack.up(&program("two"), &[]);
    assert_eq!(stack.operations(ENDPOINT), ["CREATE", "UPDATE"]);
    assert_eq!(stack.model(ENDPOINT)["AgentRuntimeVersion"], "77");
}

#[test]
fn a_location_is_registered_again_with_its_own_role() {
    const LOCATION: &str = "AWS::LakeFormation::Resource";
    let linked = json!({"resourceArn": "arn:aws:s3:::lake", "useServiceLinkedRole": true});
    let own = json!({"resourceArn": "arn:aws:s3:::lake", "useServiceLinkedRole": false, "roleArn": ROLE});
    let stack = Stack::deployed(&json!({"lake": resource("lakeformation:Resource", linked)}));

    let options = json!({"replaceOnChanges": ["useServiceLinkedRole"]});
    stack.up(&json!({"lake": with_options(resource("lakeformation:Resource", own), options)}), &[]);
    assert_eq!(stack.operations(LOCATION), ["CREATE", "DELETE", "CREATE"]);
    assert_eq!(stack.model(LOCATION)["RoleArn"], ROLE);
}

#[test]
fn a_thumbprint_that_is_put_back_ends_the_failure() {
    const PROVIDER: &str = "AWS::IAM::OIDCProvider";
    let thumbprints = json!(["a".repeat(40)]);
    let program = |thumbprints: &Json, client: &str| {
        let properties = json!({"url": "https://example.com", "clientIdList": [client], "thumbprintList": thumbprints});
        json!({"issuer": resource("iam:OidcProvider", properties)})
    };
    let stack = Stack::deployed(&program(&thumbprints, "one"));
    let message = "Value null at 'thumbprintList' failed to satisfy constraint: Member must not be null";
    let then = json!({"fail": {"code": "InvalidRequest", "message": message}});
    stack.cloud.rule(&json!({"when": {"operation": "update", "times": 1}, "then": then})).unwrap();
    assert_contains(&stack.fail(&program(&Json::Null, "two"), &[]), &["Member must not be null"]);

    stack.up(&program(&thumbprints, "two"), &[]);
    let model = stack.model(PROVIDER);
    assert_eq!((&model["ThumbprintList"], &model["ClientIdList"]), (&thumbprints, &json!(["two"])));
}

#[test]
fn a_bucket_that_cannot_notify_fails_at_once_and_the_next_run_completes_it() {
    let topic = json!({"event": "s3:ObjectCreated:*", "topic": "arn:aws:sns:eu-west-1:123456789012:uploads"});
    let properties = json!({"notificationConfiguration": {"topicConfigurations": [topic]}});
    let (stack, program) = (Stack::new(), json!({"uploads": resource("s3:Bucket", properties)}));
    let message = "Unable to validate the following destination configurations";
    let then = json!({"fail": {"code": "InvalidRequest", "message": message, "left": "everything"}});
    stack.cloud.rule(&json!({"when": {"operation": "create", "times": 1}, "then": then})).unwrap();

    assert_contains(&stack.fail(&program, &[]), &[message]);
    assert_eq!(stack.operations(BUCKET), ["CREATE"]);

    stack.set_in_aws(BUCKET, "/NotificationConfiguration", json!({}));
    stack.up(&program, &[]);
    assert_eq!(stack.operations(BUCKET), ["CREATE", "UPDATE"]);
    assert_eq!(stack.model(BUCKET)["NotificationConfiguration"]["TopicConfigurations"][0]["Topic"], topic["topic"]);
}
