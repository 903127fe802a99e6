//! The phases of a load test: create, poll, read and list.

use super::Latencies;
use super::client::Client;
use anyhow::{Context, Result};
use serde_json::{Value as Json, json};
use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Instant;

/// The resource type under test. It has a generated ARN and URL.
pub const TYPE: &str = "AWS::SQS::Queue";

/// The target and the concurrency.
#[derive(Debug, Clone, Copy)]
pub struct Load {
    /// The emulator.
    pub address: SocketAddr,
    /// Connections, each with one call at a time.
    pub connections: usize,
}

impl Load {
    /// Sends `count` requests built by `body`, and collects what `read` extracts from the responses.
    async fn send_all<T: Send + 'static>(
        self,
        count: usize,
        operation: &'static str,
        body: impl Fn(usize) -> Json + Send + Sync + 'static,
        read: impl Fn(&Json) -> Option<T> + Send + Sync + 'static,
    ) -> Result<(Latencies, Vec<T>)> {
        let next = Arc::new(AtomicUsize::new(0));
        let (body, read) = (Arc::new(body), Arc::new(read));
        let mut clients = Vec::new();
        for _ in 0..self.connections {
            clients.push(Client::connect(self.address).await?);
        }
        let began = Instant::now();
        let work = clients.into_iter().map(|mut client| {
            let (next, body, read) = (Arc::clone(&next), Arc::clone(&body), Arc::clone(&read));
            tokio::spawn(async move {
                let (mut micros, mut found) = (Vec::new(), Vec::new());
                loop {
                    let number = next.fetch_add(1, Ordering::Relaxed);
                    if number >= count {
                        return anyhow::Ok((micros, found));
                    }
                    let body = body(number);
                    let began = Instant::now();
                    let response = client.call(operation, &body).await?;
                    micros.push(u32::try_from(began.elapsed().as_micros()).unwrap_or(u32::MAX));
                    found.extend(read(&response));
                }
            })
        });
        let (mut micros, mut found) = (Vec::new(), Vec::new());
        for worker in work.collect::<Vec<_>>() {
            let (own, seen) = worker.await??;
            micros.extend(own);
            found.extend(seen);
        }
        Ok((Latencies::new(micros, began.elapsed()), found))
    }

    /// Creates resources whose names start with `prefix`, and returns the request tokens.
    pub async fn create(self, count: usize, prefix: &str) -> Result<(Latencies, Vec<String>)> {
        let prefix = prefix.to_owned();
        let body = move |number: usize| {
            let desired = json!({"QueueName": format!("{prefix}-{number}"), "DelaySeconds": number % 900});
            json!({"TypeName": TYPE, "DesiredState": desired.to_string()})
        };
        self.send_all(count, "CreateResource", body, token).await
    }

    /// Polls each request twice, which completes it in the `test` profile, and returns the identifiers.
    pub async fn finish(self, tokens: Vec<String>) -> Result<(Latencies, Vec<String>)> {
        let count = tokens.len();
        let (latencies, identifiers) = self.look(tokens, 2).await?;
        let identifiers: Vec<String> = identifiers.into_iter().flatten().collect();
        anyhow::ensure!(identifiers.len() == count, "{} of {count} resources were created", identifiers.len());
        Ok((latencies, identifiers))
    }

    /// Polls each request `times` times. Returns the distinct identifiers, and one `None` unless all were `SUCCESS`.
    pub async fn look(self, tokens: Vec<String>, times: usize) -> Result<(Latencies, Vec<Option<String>>)> {
        let (count, tokens) = (tokens.len() * times, Arc::new(tokens));
        // Poll round-robin.
        let body = move |number: usize| json!({"RequestToken": tokens.get(number % tokens.len().max(1))});
        let identifier_if_created = |response: &Json| {
            let event = &response["ProgressEvent"];
            let succeeded = event["OperationStatus"] == "SUCCESS";
            Some(event["Identifier"].as_str().filter(|_| succeeded).map(str::to_owned))
        };
        let (latencies, mut found) =
            self.send_all(count, "GetResourceRequestStatus", body, identifier_if_created).await?;
        found.sort();
        found.dedup();
        Ok((latencies, found))
    }

    /// Reads resources in a scattered order.
    pub async fn read(self, identifiers: Arc<Vec<String>>, count: usize) -> Result<Latencies> {
        let body = move |number: usize| {
            let at = number.wrapping_mul(2_654_435_761) % identifiers.len().max(1);
            json!({"TypeName": TYPE, "Identifier": identifiers.get(at)})
        };
        Ok(self.send_all(count, "GetResource", body, |_| None::<()>).await?.0)
    }

    /// Lists up to `pages` pages.
    pub async fn list(self, pages: usize) -> Result<Latencies> {
        let mut client = Client::connect(self.address).await?;
        let mut body = json!({"TypeName": TYPE});
        let (mut micros, began) = (Vec::new(), Instant::now());
        for _ in 0..pages {
            let start = Instant::now();
            let response = client.call("ListResources", &body).await.context("listing")?;
            micros.push(u32::try_from(start.elapsed().as_micros()).unwrap_or(u32::MAX));
            let Some(token) = response.get("NextToken") else { break };
            body["NextToken"] = token.clone();
        }
        Ok(Latencies::new(micros, began.elapsed()))
    }
}

fn token(response: &Json) -> Option<String> {
    response["ProgressEvent"]["RequestToken"].as_str().map(str::to_owned)
}
