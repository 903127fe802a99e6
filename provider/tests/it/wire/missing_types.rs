//! Types that are unavailable in the region, this provider version or Cloud Control.

use std::sync::OnceLock;

use metadata::view::Resource;
use protocol::codec::{EncodeOptions, encode};
use protocol::engine::EngineClient;
use protocol::pulumirpc as pb;
use protocol::pulumirpc::resource_provider_server::ResourceProvider as _;
use provider::catalog::Catalog;
use provider::rpc::Provider;
use serde_json::{Value as Json, json};
use tokio_util::sync::CancellationToken;
use tonic::{Code, Request};

use super::server::{Reply, Server};
use super::service::models;

fn find(token: &str) -> Option<Resource> {
    static THING: OnceLock<Resource> = OnceLock::new();
    let thing = THING.get_or_init(|| {
        models::resource(|model| {
            model.properties.push(models::prop("name", metadata::model::Type::String));
            model.primary_identifier = vec!["name".to_owned()];
        })
    });
    (token == "aws-native:test:Thing").then_some(*thing)
}

fn structure(json: Json) -> Option<bytes::Bytes> {
    let value::Value::Object(map) = value::json::from_json(&json) else { return None };
    Some(encode(&map, EncodeOptions::KEEP))
}

fn urn(token: &str) -> String {
    format!("urn:pulumi:dev::p::{token}::q")
}

#[tokio::test]
async fn three_reasons_why_a_type_is_missing() {
    let server = Server::start(|_, _| {
        Reply::json(
            400,
            r#"{"__type":"TypeNotFoundException","Message":"The type 'AWS::Test::Thing' cannot be found"}"#,
        )
    })
    .await;
    let catalog = Catalog {
        resource: find,
        offered: |_, region| Some(region == "us-west-2"),
        regions: |_| Some(vec!["us-west-2"]),
        ..Catalog::EMPTY
    };
    let provider = Provider::new(catalog, EngineClient::detached(), &CancellationToken::new(), |_| None);
    let args = json!({
        "region": "us-east-2", "accessKey": "AK", "secretKey": "SK", "skipCredentialsValidation": "true",
        "endpoints": { "cloudcontrol": server.url },
    });
    let configure = pb::ConfigureRequest { args: structure(args), ..Default::default() };
    provider.configure(Request::new(configure)).await.unwrap();

    // (a) The region does not offer it.
    let create = pb::CreateRequest {
        urn: urn("aws-native:test:Thing"),
        properties: structure(json!({ "name": "q" })),
        ..Default::default()
    };
    let status = provider.create(Request::new(create)).await.unwrap_err();
    assert!(
        status.message().ends_with(
            "next step: use a region that offers AWS::Test::Thing\n  more: run `pulumi-resource-aws-native explain E84` \
             (errors.md)\n  note: AWS::Test::Thing is not known to be available in us-east-2; it is available in us-west-2"
        ),
        "{}",
        status.message()
    );

    let missing = async |token: &str| {
        let check = pb::CheckRequest { urn: urn(token), news: structure(json!({})), ..Default::default() };
        let status = provider.check(Request::new(check)).await.unwrap_err();
        assert_eq!(status.code(), Code::NotFound);
        status.message().to_owned()
    };
    // (b) This version does not have it.
    let text = missing("aws-native:test:Newer").await;
    let version = env!("CARGO_PKG_VERSION");
    assert_eq!(
        text,
        format!(
            "resource type aws-native:test:Newer not found in version {version} of the aws-native plugin; check \
             the spelling. A type that is newer than this provider needs its schema from AWS, but `endpoints` has \
             cloudcontrol and lacks cloudformation.\n  next step: allow cloudformation:DescribeType and \
             cloudformation:ListTypes, or install a newer release; see \"Newer types and inputs\" in the manual's \
             generator.md"
        )
    );
    // (c) Cloud Control does not have it.
    assert_eq!(
        missing("aws-native:appmesh:Mesh").await,
        "resource type aws-native:appmesh:Mesh not found: Cloud Control does not support AWS::AppMesh::Mesh according \
         to this build's schemas (no create, read, delete handler); use aws:appmesh:Mesh from the aws provider, or \
         declare it alone in the `templateBody` of an aws-native:cloudformation:Stack, as `pulumi convert --from \
         cloudformation` does"
    );
    assert_eq!(
        missing("aws-native:sdc:Deployment").await,
        "resource type aws-native:sdc:Deployment not found: Cloud Control does not support AMZN::SDC::Deployment \
         according to this build's schemas (no create, read, delete handler); use a provider that calls the \
         service's own API, or declare it alone in the `templateBody` of an aws-native:cloudformation:Stack, as \
         `pulumi convert --from cloudformation` does"
    );
}
