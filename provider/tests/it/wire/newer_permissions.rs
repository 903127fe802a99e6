//! `getPermissions` for types and inputs that are newer than the provider.

use protocol::codec::{DecodeOptions, decode};
use protocol::engine::EngineClient;
use protocol::pulumirpc as pb;
use protocol::pulumirpc::resource_provider_server::ResourceProvider as _;
use provider::catalog::Catalog;
use provider::rpc::Provider;
use serde_json::json;
use tokio_util::sync::CancellationToken;
use tonic::Request;

use super::server::{Reply, Server};
use super::service::{configure, structure};

const DESCRIBE: &str = "cloudformation:DescribeType";
const LIST: &str = "cloudformation:ListTypes";

/// Returns the actions or the error, and the number of calls to AWS. Every type there has the input `hue`.
async fn actions(name: &str, has_access: bool) -> (String, usize) {
    let server = Server::handling(move |request| {
        let Some(name) = request.body.split('&').find_map(|pair| pair.strip_prefix("TypeName=")).filter(|_| has_access)
        else {
            return Reply::json(403, "<ErrorResponse><Error><Code>AccessDenied</Code></Error></ErrorResponse>");
        };
        let handler = |action: &str| json!({"permissions": [format!("lantern:{action}")]});
        let schema = json!({
            "typeName": name.replace("%3A", ":"),
            "properties": {"Name": {"type": "string"}, "Hue": {"type": "string"}},
            "primaryIdentifier": ["/properties/Name"],
            "handlers": {"create": handler("Light"), "read": handler("Look"), "delete": handler("Douse")},
        });
        Reply::json(
            200,
            format!("<R><DescribeTypeResult><Schema><![CDATA[{schema}]]></Schema></DescribeTypeResult></R>"),
        )
    })
    .await;
    let provider = Provider::new(Catalog::built_in(), EngineClient::detached(), &CancellationToken::new(), |_| None);
    provider
        .configure(configure(
            &server.url,
            json!({"endpoints": {"cloudformation": server.url, "cloudcontrol": server.url, "sts": server.url}}),
        ))
        .await
        .unwrap();
    let tok = "aws-native:cloudcontrol:getPermissions".to_owned();
    let request = pb::InvokeRequest { tok, args: structure(json!({"types": [name]})), ..Default::default() };
    let text = match provider.invoke(Request::new(request)).await {
        Ok(response) => {
            let result = decode(&response.into_inner().r#return.unwrap(), DecodeOptions::KEEP).unwrap();
            result["policy"].as_str().unwrap().to_owned()
        }
        Err(error) => error.message().to_owned(),
    };
    (text, server.seen().len())
}

#[tokio::test]
async fn newer_type_or_input_gets_the_actions_of_the_registrys_schema_and_those_that_read_it() {
    for (name, needed, unneeded, calls) in [
        ("aws-native:lantern:Vault", &["lantern:Light", "lantern:Douse", DESCRIBE, LIST][..], "sqs:", 1),
        ("AWS::Lantern::Vault", &["lantern:Light", DESCRIBE, LIST], "sqs:", 1),
        ("aws-native:lantern:getVault", &["lantern:Look", DESCRIBE, LIST], "lantern:Light", 1),
        ("aws-native:sqs:Queue.hue", &["lantern:Light", DESCRIBE], LIST, 1),
        ("aws-native:sqs:Queue.hu", &[r#"unknown input "hu"; did you mean "hue"?"#], "lantern:", 1),
        ("aws-native:sqs:Queue.queueName", &["sqs:CreateQueue"], DESCRIBE, 0),
        ("aws-native:sqs:Queue", &["sqs:CreateQueue"], DESCRIBE, 0),
    ] {
        let (text, count) = actions(name, true).await;
        assert!(needed.iter().all(|part| text.contains(part)) && !text.contains(unneeded), "{name}: {text}");
        assert_eq!(count, calls, "{name}");
    }
}

#[tokio::test]
async fn denied_registry_names_its_action() {
    let (error, _) = actions("aws-native:lantern:Vault", false).await;
    assert!(["unknown resource type", "AccessDenied", DESCRIBE].iter().all(|part| error.contains(part)), "{error}");
}
