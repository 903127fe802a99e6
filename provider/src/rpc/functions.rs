//! Handles Invoke.

use protocol::codec::{EncodeOptions, encode};
use tonic::Status;

use super::{Provider, decode, pb, status};
use crate::functions::{Context, Function};

impl Provider {
    pub(super) async fn invoke_function(&self, request: pb::InvokeRequest) -> Result<pb::InvokeResponse, Status> {
        let (run, configured) = (self.run(), self.configured()?);
        let function = self.function(&request.tok).await?;
        let arguments = decode::field(&request.args, decode::INPUTS, "malformed arguments")?;
        let context = Context {
            session: &configured.session,
            services: &configured.home.services,
            cloud: &configured.home.cloud,
            flags: &configured.records.client.flags,
            secret_results: &run.secret_results,
            catalog: &self.catalog,
            registry: &run.registry,
        };
        let result = self.cancelable(function.invoke(&arguments, &context)).await;
        let result = result.map_err(|failure| status::failure(failure, &[&request.args]))?;
        Ok(pb::InvokeResponse { r#return: Some(encode(&result, EncodeOptions::KEEP)), failures: Vec::new() })
    }

    async fn function(&self, token: &str) -> Result<Function, Status> {
        if let Some(function) = Function::find(token, |token| self.resource(token)) {
            return Ok(function);
        }
        let unknown = || self.unknown_token("function", token);
        if !token.contains(":get") || self.resource(&token.replacen(":get", ":", 1)).is_some() {
            return Err(unknown());
        }
        let found = Box::pin(self.find_type(token, "function", None)).await?;
        Function::find(token, |_| Some(found.resource)).ok_or_else(unknown)
    }
}
