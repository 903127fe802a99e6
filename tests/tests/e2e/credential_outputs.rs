//! Credentials that AWS generates are secret outputs.

use serde_json::{Value as Json, json};
use tests::harness::cloud::Cloud;
use tests::harness::sandbox::Sandbox;

use crate::support::{Provider, REGION, Recorded, secret};

const CLIENT: &str = "AWS::Cognito::UserPoolClient";
const CANARY: &str = "generated-canary";

const PROGRAM: &str = "
name: credentials
runtime: yaml
resources:
  pool: {type: 'aws-native:cognito:UserPool'}
  client:
    type: aws-native:cognito:UserPoolClient
    properties: {userPoolId: '${pool.id}', generateSecret: true, authSessionValidity: 3}
";

/// Rewrites the stack's state as an earlier release stored it, or the Go provider, which has only one reserved key.
fn store_in_clear(sandbox: &Sandbox, client_secret: &str, is_go: bool) {
    let mut export = sandbox.export().unwrap();
    let resources = export["deployment"]["resources"].as_array_mut().unwrap();
    let client = resources.iter_mut().find(|it| it["type"] == "aws-native:cognito:UserPoolClient").unwrap();
    let outputs = client["outputs"].as_object_mut().unwrap();
    outputs.retain(|name, _| !is_go || !name.starts_with("__") || name == "__inputs");
    outputs["clientSecret"] = client_secret.into();
    let file = sandbox.home().join("clear.json");
    std::fs::write(&file, export.to_string()).unwrap();
    sandbox.succeed(&["stack", "import", "--file", file.to_str().unwrap()]).unwrap();
}

/// Whether the canary is in `json`, and nowhere outside a secret.
fn is_marked(json: &Json) -> bool {
    fn is_exposed(json: &Json) -> bool {
        match json {
            Json::Object(fields) => !fields.contains_key(value::json::SIGNATURE_KEY) && fields.values().any(is_exposed),
            Json::Array(items) => items.iter().any(is_exposed),
            other => other == CANARY,
        }
    }
    json.to_string().contains(CANARY) && !is_exposed(json)
}

#[tokio::test]
async fn every_way_to_read_a_credential_marks_it() {
    let peer = json!({"addressFamily": "ipv4", "asn": "65000"});
    let interface = json!({"connectionId": "dxcon-abcd1234", "virtualGatewayId": "vgw-0123abcd", "vlan": 7, "bgpPeers": [peer], "mtu": 1500});
    let ingest = json!({"ingestEndpoints": [{"Id": "a", "Password": CANARY, "Url": "https://example.com"}]});
    for (token, inputs, patch, edit, getter) in [
        (
            "apigateway:ApiKey",
            json!({"description": "a"}),
            json!({"op": "add", "path": "/Value", "value": CANARY}),
            ("description", json!("b")),
            "apiKeyId",
        ),
        (
            "mediapackage:Channel",
            json!({"awsId": "live", "description": "a"}),
            json!({"op": "add", "path": "/HlsIngest", "value": ingest}),
            ("description", json!("b")),
            "id",
        ),
        (
            "directconnect:PrivateVirtualInterface",
            interface,
            json!({"op": "add", "path": "/BgpPeers/0/AuthKey", "value": CANARY}),
            ("mtu", json!(9001)),
            "virtualInterfaceArn",
        ),
    ] {
        let (cloud, folder) = (Cloud::start().unwrap(), tempfile::tempdir().unwrap());
        let log = folder.path().join("rpc.jsonl");
        let environment = [("PULUMI_AWS_NATIVE_RPC_LOG", log.to_str().unwrap())];
        let provider = Provider::start_with(cloud.url(), json!({}), &environment).await;
        let resource = provider.resource(token);
        let created = resource.create(&inputs).await.unwrap();
        let (cfn_type, id, _) = cloud.all_resources().unwrap().remove(0);
        cloud.drift(&cfn_type, &id, &json!([patch])).unwrap();

        // The filter reads the model, and returns no secret from which the log could learn the value.
        let filter = json!({"type": cfn_type, "properties": {edit.0: inputs[edit.0]}});
        assert_eq!(provider.invoke("cloudcontrol:findResources", filter).await.unwrap()["ids"], json!([id]));
        let found = provider.invoke(&token.replace(':', ":get"), json!({getter: id})).await.unwrap();
        let refreshed = resource.refresh(&created).await.unwrap();
        let imported = resource.import(&id).await.unwrap();
        let extension = provider.resource("index:ExtensionResource").import(&format!("{cfn_type}#{id}")).await.unwrap();
        for outputs in [&found, &refreshed.state, &imported.state, &extension.state] {
            assert!(is_marked(outputs), "{token}: {outputs}");
        }
        assert!(!imported.inputs.to_string().contains(CANARY), "{}", imported.inputs);
        assert_eq!(resource.diff(&imported, &imported.inputs).await.changes, 1, "{token}: not DIFF_NONE");
        let again = resource.refresh(&refreshed).await.unwrap();
        assert_eq!((&refreshed.inputs, &again.inputs), (&created.inputs, &created.inputs), "{token}");
        assert_eq!(resource.changed_paths(&again, &inputs).await, [""; 0], "{token}");

        let mut edited = inputs.clone();
        edited[edit.0] = edit.1;
        let updated = resource.update(&again, &edited).await.unwrap();
        assert!(is_marked(&updated.state), "{token}: {}", updated.state);
        let text = std::fs::read_to_string(&log).unwrap();
        assert!(text.contains("GetResource") && !text.contains(CANARY), "{token}: {text}");
    }
}

#[tokio::test]
async fn state_in_clear_stays_out_of_the_log_and_of_a_preview() {
    let (cloud, folder) = (Cloud::start().unwrap(), tempfile::tempdir().unwrap());
    let log = folder.path().join("rpc.jsonl");
    let environment = [("PULUMI_AWS_NATIVE_RPC_LOG", log.to_str().unwrap())];
    let provider = Provider::start_with(cloud.url(), json!({"region": REGION}), &environment).await;
    let inputs = json!({"name": "key", "description": "a"});
    let state = json!({"name": "key", "description": "a", "value": CANARY, "__inputs": secret(inputs.clone())});
    let old = Recorded { id: "id".to_owned(), inputs, state };
    let edited = json!({"name": "key", "description": "b"});
    let key = provider.resource("apigateway:ApiKey");
    assert_eq!(key.changed_paths(&old, &edited).await, ["description"]);
    assert_eq!(key.preview_update(&old, &edited).await["value"], secret(CANARY));
    let text = std::fs::read_to_string(&log).unwrap();
    assert!(text.contains("\"Diff\"") && !text.contains(CANARY), "{text}");
}

mod slow {
    use super::*;

    #[test]
    fn client_secret_is_encrypted_and_old_state_shows_no_diff() {
        let cloud = Cloud::start().unwrap();
        let sandbox = Sandbox::of_text(PROGRAM, cloud.url()).unwrap();
        let output = sandbox.succeed(&["up", "--yes", "--skip-preview", "--diff"]).unwrap().all();
        let (id, model) = cloud.resources(CLIENT).unwrap().remove(0);
        let client_secret = model["ClientSecret"].as_str().unwrap();
        let is_in_clear = || sandbox.export().unwrap().to_string().contains(client_secret);
        assert!(!output.contains(client_secret) && !is_in_clear(), "{output}");
        let client = sandbox.state().unwrap().into_iter().find(|resource| resource["id"] == id.as_str()).unwrap();
        assert_eq!(client["outputs"]["clientId"], model["ClientId"]);

        for is_go in [false, true] {
            store_in_clear(&sandbox, client_secret, is_go);
            sandbox.succeed(&["up", "--yes", "--skip-preview", "--expect-no-changes"]).unwrap();
            assert!(is_in_clear());
            let refresh =
                sandbox.succeed(&["refresh", "--yes", "--skip-preview", "--expect-no-changes"]).unwrap().all();
            assert!(!refresh.contains(client_secret) && !is_in_clear(), "{refresh}");
            assert_eq!(sandbox.preview().unwrap().steps, []);
        }

        store_in_clear(&sandbox, client_secret, true);
        sandbox.edit("authSessionValidity: 3", "authSessionValidity: 5").unwrap();
        sandbox.up().unwrap();
        assert!(!is_in_clear());
    }
}
