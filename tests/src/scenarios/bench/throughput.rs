//! Measures a provider's CPU time for many resources, driven over gRPC against the emulator.

use std::path::Path;

use anyhow::{Result, ensure};
use protocol::pulumirpc as rpc;
use serde_json::json;
use tokio::task::JoinSet;

use super::provider::Provider;
use super::{cpu_nanoseconds, memory_kib};
use crate::harness::cloud::Cloud;
use crate::harness::provider::structure;

const PARALLEL: usize = 64;

/// The resource usage of one provider process.
#[derive(Debug, Clone, Copy, Default)]
pub struct Usage {
    /// CPU seconds of the Create calls.
    pub create: f64,
    /// CPU seconds of Check, Create, Read, Diff and Delete.
    pub lifecycle: f64,
    /// The peak resident size in MiB.
    pub peak: f64,
}

/// Runs the lifecycle of `count` log groups. Start-up and Configure are not counted.
pub async fn measure(binary: &Path, count: usize) -> Result<Usage> {
    let (cloud, home) = (Cloud::start()?, tempfile::tempdir()?);
    let home = home.path().to_string_lossy();
    let environment =
        [("AWS_ENDPOINT_URL", cloud.url()), ("NULL_PROVIDER_ENDPOINT", cloud.url()), ("PULUMI_HOME", &home)];
    let mut provider = Provider::start_with(binary, &environment).await?;
    provider.configure_for(cloud.url()).await?;
    let (client, pid) = (&provider.process.client, provider.process.id());
    let cpu = || cpu_nanoseconds(pid) as f64 / 1e9;

    let started = cpu();
    let checked = in_parallel(0..count, |number| {
        let mut client = client.clone();
        let urn = format!("urn:pulumi:dev::bench::aws-native:logs:LogGroup::r{number}");
        let news = json!({"logGroupName": format!("group-{number}"), "retentionInDays": 7, "tags": [{"key": "a", "value": "b"}]});
        async move {
            let request = rpc::CheckRequest { urn: urn.clone(), news: Some(structure(&news)), ..Default::default() };
            Ok((urn, client.check(request).await?.into_inner().inputs))
        }
    })
    .await?;

    let before_create = cpu();
    let created = in_parallel(checked, |(urn, inputs)| {
        let mut client = client.clone();
        async move {
            let request = rpc::CreateRequest { urn: urn.clone(), properties: inputs.clone(), ..Default::default() };
            let rpc::CreateResponse { id, properties, .. } = client.create(request).await?.into_inner();
            Ok(rpc::ReadRequest { id, urn, properties, inputs, ..Default::default() })
        }
    })
    .await?;
    let create = cpu() - before_create;
    ensure!(cloud.all_resources()?.len() == count, "{} did not create {count} resources", binary.display());

    in_parallel(created, |read| {
        let mut client = client.clone();
        async move {
            let properties = client.read(read.clone()).await?.into_inner().properties;
            let rpc::ReadRequest { id, urn, inputs, .. } = read;
            let (olds, old_inputs) = (properties.clone(), inputs.clone());
            client
                .diff(rpc::DiffRequest {
                    id: id.clone(),
                    urn: urn.clone(),
                    olds,
                    old_inputs,
                    news: inputs,
                    ..Default::default()
                })
                .await?;
            Ok(client.delete(rpc::DeleteRequest { id, urn, properties, ..Default::default() }).await.map(drop)?)
        }
    })
    .await?;
    Ok(Usage { create, lifecycle: cpu() - started, peak: memory_kib(pid, "VmHWM") as f64 / 1024.0 })
}

/// Maps `items` with up to [`PARALLEL`] calls at a time. The results are in no particular order.
async fn in_parallel<I: IntoIterator, T: Send + 'static, F: Future<Output = Result<T>> + Send + 'static>(
    items: I,
    call: impl Fn(I::Item) -> F,
) -> Result<Vec<T>> {
    let mut pending = items.into_iter().map(call);
    let (mut running, mut results): (JoinSet<_>, _) = (pending.by_ref().take(PARALLEL).collect(), Vec::new());
    while let Some(result) = running.join_next().await {
        results.push(result??);
        if let Some(next) = pending.next() {
            running.spawn(next);
        }
    }
    Ok(results)
}
