//! Handles Invoke.

use protocol::codec::{EncodeOptions, encode};
use tonic::Status;

use super::{Provider, decode, pb, status};
use crate::functions::{Context, Function};

impl Provider {
    pub(super) async fn invoke_function(&self, request: pb::InvokeRequest) -> Result<pb::InvokeResponse, Status> {
        let (run, configured) = (self.run(), self.configured()?);
        let function = Function::find(&request.tok, |token| self.resource(token));
        let function = function.ok_or_else(|| self.unknown_token("function", &request.tok))?;
        let arguments = decode::field(&request.args, decode::INPUTS, "malformed arguments")?;
        let context = Context {
            session: &configured.session,
            services: &configured.home.services,
            cloud: &configured.home.cloud,
            flags: &configured.records.flags,
            secret_results: &run.secret_results,
            catalog: &self.catalog,
        };
        let result = self.cancelable(function.invoke(&arguments, &context)).await;
        let result = result.map_err(|failure| status::failure(failure, &None, &[&request.args]))?;
        Ok(pb::InvokeResponse { r#return: Some(encode(&result, EncodeOptions::KEEP)), failures: Vec::new() })
    }
}
