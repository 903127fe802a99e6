//! Benchmarks a provider process over gRPC.

use std::path::Path;
use std::time::Instant;

use anyhow::Result;
use protocol::pulumirpc as rpc;
use serde_json::{Value as Json, json};

use super::{cpu_nanoseconds, memory_kib};
use crate::harness::provider::{Process, structure};

/// The calls that one provider gets before it is the next one's turn.
const CALLS_PER_TURN: u32 = 250;

/// A provider under measurement.
pub struct Provider {
    pub(super) process: Process,
    /// Milliseconds from exec to the first RPC response.
    pub first_rpc_ms: f64,
}

impl Provider {
    /// Starts `binary` with no engine and fake credentials, and waits for its first response.
    pub async fn start(binary: &Path) -> Result<Self> {
        Self::start_with(binary, &[]).await
    }

    pub(super) async fn start_with(binary: &Path, environment: &[(&str, &str)]) -> Result<Self> {
        let started = Instant::now();
        let process = Process::start(binary, &[], environment).await?;
        Ok(Self { process, first_rpc_ms: started.elapsed().as_secs_f64() * 1e3 })
    }

    /// Resident memory in MiB.
    #[must_use]
    pub fn resident_mib(&self) -> f64 {
        memory_kib(self.process.id(), "VmRSS") as f64 / 1024.0
    }

    /// GetSchema once: milliseconds and megabytes served.
    pub async fn schema(&mut self) -> Result<(f64, f64)> {
        let started = Instant::now();
        let response = self.process.client.get_schema(rpc::GetSchemaRequest::default()).await?.into_inner();
        Ok((started.elapsed().as_secs_f64() * 1e3, response.schema.len() as f64 / 1e6))
    }

    /// Builds a package from the schemas in `folder`, and returns the milliseconds taken.
    pub async fn parameterize(&mut self, folder: &Path) -> Result<f64> {
        use rpc::parameterize_request::{Parameters, ParametersArgs};
        let args = vec!["--name=bench".to_owned(), folder.display().to_string()];
        let request = rpc::ParameterizeRequest { parameters: Some(Parameters::Args(ParametersArgs { args })) };
        let started = Instant::now();
        self.process.client.parameterize(request).await?;
        Ok(started.elapsed().as_secs_f64() * 1e3)
    }

    /// Configures against an endpoint that is never called.
    pub async fn configure(&mut self) -> Result<()> {
        self.configure_for(&crate::harness::endpoint::closed_url()?).await
    }

    pub(super) async fn configure_for(&mut self, endpoint: &str) -> Result<()> {
        let endpoints = json!({"cloudcontrol": endpoint, "sts": endpoint, "ssm": endpoint}).to_string();
        let settings = json!({"region": "us-east-1", "skipCredentialsValidation": "true", "accessKey": "test",
            "secretKey": "test", "endpoints": endpoints});
        let variables = [("region", "us-east-1"), ("skipCredentialsValidation", "true")];
        let request = rpc::ConfigureRequest {
            accept_secrets: true,
            accept_resources: true,
            sends_old_inputs: true,
            sends_old_inputs_to_delete: true,
            variables: variables
                .iter()
                .map(|(key, value)| (format!("aws-native:config:{key}"), (*value).into()))
                .collect(),
            args: Some(structure(&settings)),
            ..Default::default()
        };
        self.process.client.configure(request).await?;
        Ok(())
    }

    /// CPU microseconds of one Check and of one Diff of a small bucket, averaged over `calls` sequential calls, for each
    /// of `providers`. They take short turns, so all see the same machine speed.
    pub async fn check_and_diff(providers: &mut [Self], calls: u32) -> Result<Vec<[f64; 2]>> {
        let urn = "urn:pulumi:dev::p::aws-native:s3:Bucket::b";
        let (old_inputs, new_inputs) = (bucket("b", 30), bucket("c", 31));
        let mut outputs = old_inputs.clone();
        outputs["arn"] = json!("arn:aws:s3:::demo-bucket");
        outputs["__inputs"] =
            json!({"4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270", "value": old_inputs});
        let check = rpc::CheckRequest {
            urn: urn.into(),
            olds: Some(structure(&json!({}))),
            news: Some(structure(&old_inputs)),
            random_seed: b"1234567890123456".to_vec().into(),
            ..Default::default()
        };
        let diff = rpc::DiffRequest {
            id: "demo-bucket".into(),
            urn: urn.into(),
            olds: Some(structure(&outputs)),
            old_inputs: Some(structure(&old_inputs)),
            news: Some(structure(&new_inputs)),
            ..Default::default()
        };
        let check = async |process: &mut Process| process.client.check(check.clone()).await;
        let diff = async |process: &mut Process| process.client.diff(diff.clone()).await;
        let (check, diff) = (cpu_per_call(providers, calls, check).await?, cpu_per_call(providers, calls, diff).await?);
        Ok(check.into_iter().zip(diff).map(Into::into).collect())
    }
}

/// Returns the CPU microseconds per call of each provider, including what it does between its turns.
async fn cpu_per_call<T>(
    providers: &mut [Provider],
    calls: u32,
    call: impl AsyncFn(&mut Process) -> Result<T, tonic::Status>,
) -> Result<Vec<f64>> {
    let mut before = Vec::new();
    for Provider { process, .. } in &mut *providers {
        // Warm up, to exclude one-time initialization.
        call(process).await?;
        before.push(cpu_nanoseconds(process.id()));
    }
    for done in (0..calls).step_by(CALLS_PER_TURN as usize) {
        for Provider { process, .. } in &mut *providers {
            for _ in 0..CALLS_PER_TURN.min(calls - done) {
                call(process).await?;
            }
        }
    }
    let used = providers.iter().zip(before).map(|(it, before)| cpu_nanoseconds(it.process.id()).saturating_sub(before));
    Ok(used.map(|nanoseconds| nanoseconds as f64 / f64::from(calls) / 1e3).collect())
}

fn bucket(tag: &str, days: u32) -> Json {
    json!({"bucketName": "demo-bucket", "tags": [{"key": "a", "value": tag}],
        "lifecycleConfiguration": {"rules": [{"id": "x", "status": "Enabled", "expirationInDays": days}]}})
}
