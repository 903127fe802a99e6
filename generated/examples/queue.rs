//! Creates, reads, updates and deletes an SQS queue with the generated types and AWS's Cloud Control client.
//!
//! It uses your AWS credentials and region. Set `AWS_ENDPOINT_URL` to run it on the emulator instead.
#![allow(clippy::print_stdout, clippy::disallowed_methods, reason = "an example program")]

use std::time::Duration;

use anyhow::{Context, Result, bail};
use aws_config::BehaviorVersion;
use aws_sdk_cloudcontrol::Client;
use aws_sdk_cloudcontrol::types::{OperationStatus, ProgressEvent};
use aws_smithy_http_client::tls::{Provider, rustls_provider::CryptoMode};
use generated::typed::Resource;
use generated::types::sqs::Queue;

#[tokio::main(flavor = "current_thread")]
async fn main() -> Result<()> {
    // With the default features of `aws-config`, you can omit this HTTP client.
    let https = aws_smithy_http_client::Builder::new().tls_provider(Provider::Rustls(CryptoMode::Ring)).build_https();
    let config = aws_config::defaults(BehaviorVersion::latest()).http_client(https).load().await;
    let client = Client::new(&config);

    let id = create(&client, &Queue { visibility_timeout: Some(60), ..Default::default() }).await?;
    println!("created {id}");

    let queue = read(&client, &id).await?;
    println!("read: visibility timeout {}", queue.visibility_timeout.unwrap_or_default());

    update(&client, &id, &queue, &Queue { visibility_timeout: Some(120), ..queue.clone() }).await?;
    let queue = read(&client, &id).await?;
    println!("updated: visibility timeout {}", queue.visibility_timeout.unwrap_or_default());

    delete(&client, &id).await?;
    println!("deleted {id}");
    Ok(())
}

/// Returns the queue's identifier, which is its URL.
async fn create(client: &Client, queue: &Queue) -> Result<String> {
    let request = client.create_resource().type_name(Queue::TYPE_NAME).desired_state(serde_json::to_string(queue)?);
    let event = wait(client, request.send().await?.progress_event).await?;
    event.identifier.context("the create returned no identifier")
}

async fn read(client: &Client, id: &str) -> Result<Queue> {
    let response = client.get_resource().type_name(Queue::TYPE_NAME).identifier(id).send().await?;
    let properties = response.resource_description.and_then(|description| description.properties);
    Ok(serde_json::from_str(&properties.context("the read returned no properties")?)?)
}

/// Sends the difference between the two as a JSON Patch.
async fn update(client: &Client, id: &str, current: &Queue, desired: &Queue) -> Result<()> {
    let patch = json_patch::diff(&serde_json::to_value(current)?, &serde_json::to_value(desired)?);
    let request = client.update_resource().type_name(Queue::TYPE_NAME).identifier(id).patch_document(patch.to_string());
    wait(client, request.send().await?.progress_event).await?;
    Ok(())
}

async fn delete(client: &Client, id: &str) -> Result<()> {
    let request = client.delete_resource().type_name(Queue::TYPE_NAME).identifier(id);
    wait(client, request.send().await?.progress_event).await?;
    Ok(())
}

/// Polls an operation until it ends, and returns its last event.
async fn wait(client: &Client, mut progress: Option<ProgressEvent>) -> Result<ProgressEvent> {
    loop {
        let event = progress.context("the response has no progress event")?;
        match event.operation_status {
            Some(OperationStatus::Success) => return Ok(event),
            Some(OperationStatus::Pending | OperationStatus::InProgress) => {}
            _ => bail!("the operation failed: {}", event.status_message.unwrap_or_default()),
        }

        tokio::time::sleep(Duration::from_millis(500)).await;
        let request = client.get_resource_request_status().set_request_token(event.request_token);
        progress = request.send().await?.progress_event;
    }
}
