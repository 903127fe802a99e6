//! A resource whose name was taken is also served under the token of the published SDKs.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use lowering::compat::inventory::Inventory;
use lowering::compat::names::NameLock;
use lowering::{Input, Output, Source};
use metadata::view::{Record, Resource};
use protocol::codec::{DecodeOptions, EncodeOptions, decode, encode};
use protocol::engine::EngineClient;
use protocol::pulumirpc as pb;
use protocol::pulumirpc::resource_provider_client::ResourceProviderClient;
use protocol::pulumirpc::resource_provider_server::{ResourceProvider as _, ResourceProviderServer};
use protocol::schema::WithSchema;
use provider::catalog::Catalog;
use provider::rpc::Provider;
use serde_json::{Value as Json, json};
use tokio_util::sync::CancellationToken;
use tonic::Request;

use super::server::{Reply, Server};
use crate::support::values::props;

/// The package after AWS has added a type named like the cage's door, and one whose getter is hand-written.
static REFRESHED: LazyLock<Output> = LazyLock::new(|| {
    let before = generate(&["AWS::Zoo::Cage"], NameLock::default());
    let lock = NameLock::default().after(&before.claims, &Inventory::of(&before));
    generate(&["AWS::EC2::Ami", "AWS::Zoo::Cage", "AWS::Zoo::CageDoor"], lock)
});

fn generate(types: &[&str], lock: NameLock) -> Output {
    let sources = types.iter().map(|name| {
        let schema = json!({
            "typeName": name, "primaryIdentifier": ["/properties/Arn"], "readOnlyProperties": ["/properties/Arn"],
            "properties": {"Arn": {"type": "string"}, "Door": {"$ref": "#/definitions/Door"}},
            "definitions": {"Door": {"type": "object", "properties": {"Color": {"type": "string"}}}},
            "handlers": {"create": {}, "read": {}, "delete": {}},
        });
        Source::from_document(*name, schema)
    });
    lowering::generate(Input { names: Some(lock), ..Input::new(sources.collect()) })
}

/// Does for this package what `generated::resource` does for the built-in one.
fn find(token: &str) -> Option<Resource> {
    let mut resources = REFRESHED.resources.iter();
    let model =
        resources.find(|it| it.token == token || REFRESHED.package.resources[&it.token].alias() == Some(token))?;
    Some(Resource::from(metadata::encode(model).unwrap().leak() as &'static Record))
}

fn provider(version: &str) -> Provider {
    let package_schema = zstd::bulk::compress(&serde_json::to_vec(&REFRESHED.package).unwrap(), 1).unwrap().leak();
    let catalog = Catalog { resource: find, package_schema, ..Catalog::EMPTY };
    let provider = Provider::new(catalog, EngineClient::detached(), &CancellationToken::new(), |_| None);
    provider.started_as(format!("resource-aws-native-v{version}/plugin").as_ref())
}

async fn schema(version: &str) -> Json {
    let provider = provider(version);
    let source = provider.schema_source();
    let mut client = ResourceProviderClient::new(WithSchema::new(ResourceProviderServer::new(provider), source));
    let response = client.get_schema(pb::GetSchemaRequest::default()).await.unwrap().into_inner();
    serde_json::from_slice(&response.schema).unwrap()
}

#[tokio::test]
async fn both_tokens_deploy_and_get_the_resource() {
    let server = Server::start(|operation, _| {
        let model = json!({"Arn": "front", "Door": {"Color": "red"}}).to_string();
        let body = match operation {
            "getresource" => json!({"ResourceDescription": {"Identifier": "front", "Properties": model}}),
            _ => json!({"ProgressEvent": {"OperationStatus": "SUCCESS", "Identifier": "front", "RequestToken": "t"}}),
        };
        Reply::json(200, body.to_string())
    })
    .await;
    let wire = |json: Json| Some(encode(&props(json), EncodeOptions::KEEP));
    for name in ["CageDoor", "CageDoor2"] {
        let provider = provider("1.84.0");
        let args = wire(json!({
            "region": "us-east-1", "accessKey": "AK", "secretKey": "SK", "skipCredentialsValidation": "true",
            "skipRequestingAccountId": "true", "endpoints": {"cloudcontrol": server.url, "cloudformation": server.url},
        }));
        provider.configure(Request::new(pb::ConfigureRequest { args, ..Default::default() })).await.unwrap();

        let urn = format!("urn:pulumi:dev::p::aws-native:zoo:{name}::front");
        let check =
            pb::CheckRequest { urn: urn.clone(), news: wire(json!({"door": {"color": "red"}})), ..Default::default() };
        let checked = provider.check(Request::new(check)).await.unwrap().into_inner();
        assert!(checked.failures.is_empty(), "{name}");
        let create = pb::CreateRequest { urn, properties: checked.inputs, ..Default::default() };
        assert_eq!(provider.create(Request::new(create)).await.unwrap().into_inner().id, "front");

        let invoke = |tok: String| {
            provider.invoke(Request::new(pb::InvokeRequest {
                tok,
                args: wire(json!({"arn": "front"})),
                ..Default::default()
            }))
        };
        let result = invoke(format!("aws-native:zoo:get{name}")).await.unwrap().into_inner().r#return.unwrap();
        assert_eq!(
            decode(&result, DecodeOptions::KEEP).unwrap(),
            props(json!({"arn": "front", "door": {"color": "red"}}))
        );
        let error = invoke("aws-native:zoo:getCageDo".to_owned()).await.unwrap_err();
        assert!(error.message().contains("not found"), "{error}");
    }
}

#[tokio::test]
async fn only_the_schema_of_a_published_sdk_has_the_published_tokens() {
    let (own, served) = (schema(env!("CARGO_PKG_VERSION")).await, schema("1.84.0").await);
    let added = |section: &str| -> BTreeMap<String, Json> {
        let entries = served[section].as_object().unwrap().clone().into_iter();
        entries.filter(|(token, _)| own[section].get(token).is_none()).collect()
    };
    assert_eq!(Vec::from_iter(added("resources").into_keys()), ["aws-native:ec2:Ami", "aws-native:zoo:CageDoor"]);
    for (token, copy) in added("resources") {
        let original = &served["resources"][format!("{token}2")];
        assert_eq!(copy["inputProperties"], original["inputProperties"]);
        assert_eq!(copy["aliases"], json!([{"type": format!("{token}2")}]));
        assert_eq!(original["aliases"], json!([{"type": token}]));
    }
    let getter = own["functions"]["aws-native:zoo:getCageDoor2"].clone();
    assert_eq!(added("functions"), BTreeMap::from([("aws-native:zoo:getCageDoor".to_owned(), getter)]));
    for (section, token) in [("functions", "aws-native:ec2:getAmi"), ("types", "aws-native:zoo:CageDoor")] {
        assert_eq!(served[section].get(token), Some(&own[section][token]), "{token}");
    }
}
