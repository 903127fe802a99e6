//! The types whose delete `protectData` rejects.

use protocol::codec::{EncodeOptions, encode};
use protocol::engine::EngineClient;
use protocol::pulumirpc as pb;
use protocol::pulumirpc::resource_provider_server::ResourceProvider as _;
use provider::catalog::Catalog;
use provider::rpc::Provider;
use serde_json::{Value as Json, json};
use tokio_util::sync::CancellationToken;
use tonic::Request;

use super::server::{Reply, Server};
use crate::support::values::props;

/// Deletes a resource of each type under `protectData`, and returns the types for which that succeeded.
async fn deleted(types: &[&'static str]) -> Vec<&'static str> {
    let server = Server::start(|operation, _| {
        let body = match operation {
            "getresource" => json!({"ResourceDescription": {"Identifier": "id", "Properties": "{}"}}),
            _ => json!({"ProgressEvent": {"OperationStatus": "SUCCESS", "Identifier": "id", "RequestToken": "t"}}),
        };
        Reply::json(200, body.to_string())
    })
    .await;
    let wire = |json: Json| Some(encode(&props(json), EncodeOptions::KEEP));
    let catalog = Catalog { resource: generated::resource, ..Catalog::EMPTY };
    let provider = Provider::new(catalog, EngineClient::detached(), &CancellationToken::new(), |_| None);
    let args = wire(json!({
        "region": "us-east-1", "accessKey": "AK", "secretKey": "SK", "skipCredentialsValidation": "true",
        "skipRequestingAccountId": "true", "protectData": "true", "endpoints": {"cloudcontrol": server.url},
    }));
    provider.configure(Request::new(pb::ConfigureRequest { args, ..Default::default() })).await.unwrap();

    let mut deleted = Vec::new();
    for name in types {
        let urn = format!("urn:pulumi:dev::p::{}::store", generated::resource_by_cfn(name).unwrap().token());
        let request = pb::DeleteRequest { urn, id: "id".to_owned(), properties: wire(json!({})), ..Default::default() };
        match provider.delete(Request::new(request)).await {
            Ok(_) => deleted.push(*name),
            Err(error) => assert!(error.message().contains("`protectData` forbids"), "{name}: {error}"),
        }
    }
    deleted
}

#[tokio::test]
async fn types_whose_delete_empties_another_resource_are_protected() {
    let types = [
        "AWS::Bedrock::DataSource",
        "AWS::Bedrock::KnowledgeBase",
        "AWS::BedrockAgentCore::CapacityProvider",
        "AWS::BedrockAgentCore::Harness",
        "AWS::Connect::DataTableAttribute",
        "AWS::CustomerProfiles::ObjectType",
        "AWS::Kendra::DataSource",
    ];
    assert_eq!(deleted(&types).await, [""; 0]);
}

#[tokio::test]
async fn backups_and_newer_stores_are_protected() {
    let types = [
        "AWS::BedrockAgentCore::Dataset",
        "AWS::DynamoDB::Backup",
        "AWS::ECR::PublicPremiumRepository",
        "AWS::FSx::Backup",
        "AWS::Kinesis::Queue",
        "AWS::ODB::AutonomousDatabaseBackup",
        "AWS::OpenSearchMemory::Space",
        "AWS::QuickSight::Account",
        "AWS::StorageGateway::Tape",
        "AWS::Timestream::InfluxDBBackup",
        "AWS::Wickr::Network",
    ];
    assert_eq!(deleted(&types).await, [""; 0]);
}

#[tokio::test]
async fn types_whose_delete_erases_what_a_service_has_collected_are_protected() {
    let types = ["AWS::EC2::IPAM", "AWS::Glue::Schema", "AWS::Macie::Session", "AWS::SSMIncidents::ReplicationSet"];
    assert_eq!(deleted(&types).await, [""; 0]);
    assert_eq!(deleted(&["AWS::SSMIncidents::ResponsePlan"]).await.len(), 1);
}

#[tokio::test]
async fn types_with_similar_names_and_no_data_are_deleted() {
    let types =
        ["AWS::AppSync::DataSource", "AWS::Backup::BackupPlan", "AWS::Batch::JobQueue", "AWS::ECS::CapacityProvider"];
    assert_eq!(deleted(&types).await, types);
}
