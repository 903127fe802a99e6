//! The defaults that lookups send.

use protocol::pulumirpc as pb;
use protocol::pulumirpc::resource_provider_server::ResourceProvider as _;
use serde_json::{Value as Json, json};
use tonic::Request;

use super::server::{Reply, Server};
use super::service::{configure, provider, structure};

/// Calls a function, and returns the body of its request.
async fn request_of(function: &str, arguments: Json) -> String {
    let server = Server::start(|target, _| match target {
        "describeimages" => Reply::json(200, "<R><imagesSet><item><imageId>ami-1</imageId></item></imagesSet></R>"),
        _ => Reply::json(200, r#"{"ARN": "arn", "VersionId": "v1", "SecretString": "s"}"#),
    })
    .await;
    let provider = provider();
    let settings = json!({"endpoints": {"ec2": server.url, "secretsmanager": server.url}});
    provider.configure(configure(&server.url, settings)).await.unwrap();
    let tok = format!("aws-native:{function}");
    let request = pb::InvokeRequest { tok, args: structure(arguments), ..Default::default() };
    provider.invoke(Request::new(request)).await.unwrap();
    server.seen().remove(0).body
}

/// Also covers `includeDeprecated`.
#[tokio::test]
async fn image_search_asks_for_available_images_unless_the_program_filters_on_the_state() {
    let filter = |name: &str, value: &str| json!([{"name": name, "values": [value]}]);
    for (filters, takes_newest, expected) in [
        (filter("name", "app"), true, "Filter.1.Value.1=app&Filter.2.Name=state&Filter.2.Value.1=available&Owner"),
        // A failed build would otherwise be a second match.
        (json!([]), false, "Filter.1.Name=state&Filter.1.Value.1=available&Owner"),
        (filter("state", "pending"), true, "Filter.1.Name=state&Filter.1.Value.1=pending&Owner"),
    ] {
        let arguments = json!({"owners": ["self"], "filters": filters, "mostRecent": takes_newest});
        let body = request_of("ec2:getAmi", arguments).await;
        assert!(body.contains(expected) && body.contains("IncludeDeprecated=false"), "{body}");
    }
}

#[tokio::test]
async fn secret_lookup_names_the_current_stage_unless_the_program_selects_a_version() {
    for (arguments, expected) in [
        (json!({"secretId": "db"}), json!({"SecretId": "db", "VersionStage": "AWSCURRENT"})),
        (json!({"secretId": "db", "versionId": ""}), json!({"SecretId": "db", "VersionStage": "AWSCURRENT"})),
        (json!({"secretId": "db", "versionId": "v1"}), json!({"SecretId": "db", "VersionId": "v1"})),
        (json!({"secretId": "db", "versionStage": "NEXT"}), json!({"SecretId": "db", "VersionStage": "NEXT"})),
    ] {
        let body = request_of("secretsmanager:getSecretVersion", arguments).await;
        assert_eq!(serde_json::from_str::<Json>(&body).unwrap(), expected);
    }
}
